//! A line of text with its cursor, and the edits that can be undone.

use std::ops::Range;

/// Readline undoes typed text in runs of up to this many bytes.
const TYPED_RUN_MAX: usize = 20;
const BLANKS: [char; 2] = [' ', '\t'];

/// Text and a cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The text, which can contain newlines.
    pub text: String,
    /// A byte offset on a character boundary.
    pub cursor: usize,
}

/// A place relative to the cursor. A word consists of letters and digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Motion {
    Left,
    Right,
    WordStart,
    WordEnd,
    /// The start of a word that only whitespace delimits.
    ArgumentStart,
    LineStart,
    LineEnd,
}

impl Line {
    /// Returns a line with the cursor at its end.
    pub fn new(text: &str) -> Line {
        Line { text: text.into(), cursor: text.len() }
    }

    /// Returns the text before the cursor.
    pub fn before(&self) -> &str {
        &self.text[..self.cursor]
    }

    /// Returns the text after the cursor.
    pub fn after(&self) -> &str {
        &self.text[self.cursor..]
    }

    pub(super) fn target(&self, motion: Motion) -> usize {
        self.target_from(self.cursor, motion)
    }

    /// Returns the range between the cursor and a motion's target.
    pub(super) fn span(&self, motion: Motion) -> Range<usize> {
        let target = self.target(motion);
        target.min(self.cursor)..target.max(self.cursor)
    }

    /// Returns the range of the spaces and tabs around the cursor.
    pub(super) fn blanks(&self) -> Range<usize> {
        let rest = self.after().trim_start_matches(BLANKS);
        self.before().trim_end_matches(BLANKS).len()..self.text.len() - rest.len()
    }

    fn target_from(&self, offset: usize, motion: Motion) -> usize {
        let (before, after) = self.text.split_at(offset);
        let is_gap = |c: char| !c.is_alphanumeric();

        match motion {
            Motion::Left => offset - before.chars().next_back().map_or(0, char::len_utf8),
            Motion::Right => offset + after.chars().next().map_or(0, char::len_utf8),
            Motion::WordStart => {
                before.trim_end_matches(is_gap).trim_end_matches(char::is_alphanumeric).len()
            }
            Motion::WordEnd => {
                let word = after.trim_start_matches(is_gap);
                self.text.len() - word.trim_start_matches(char::is_alphanumeric).len()
            }
            Motion::ArgumentStart => {
                before.trim_end().trim_end_matches(|c: char| !c.is_whitespace()).len()
            }
            Motion::LineStart => before.rfind('\n').map_or(0, |newline| newline + 1),
            Motion::LineEnd => offset + after.find('\n').unwrap_or(after.len()),
        }
    }
}

/// A line and the edits that led to it.
#[derive(Default)]
pub(super) struct Buffer {
    pub line: Line,
    edits: Vec<Edit>,
}

struct Edit {
    inserted: Range<usize>,
    removed: String,
}

impl Buffer {
    pub fn new(text: &str) -> Buffer {
        Buffer { line: Line::new(text), edits: Vec::new() }
    }

    /// Replaces a range, and puts the cursor after the new text.
    pub fn replace(&mut self, range: Range<usize>, text: &str) {
        let inserted = range.start..range.start + text.len();
        let removed = self.line.text[range.clone()].to_owned();
        self.line.text.replace_range(range, text);
        self.line.cursor = inserted.end;

        let is_typed = removed.is_empty() && text.len() == 1;
        if is_typed
            && let Some(run) = self.edits.last_mut()
            && run.removed.is_empty()
            && run.inserted.end == inserted.start
            && run.inserted.len() < TYPED_RUN_MAX
        {
            run.inserted.end = inserted.end;
        } else if removed != text {
            self.edits.push(Edit { inserted, removed });
        }
    }

    /// Makes the one edit that results in `new`.
    pub fn change_to(&mut self, new: Line) {
        // An edit ends at the cursor, which tells the two l's of "hello" apart.
        let old = &self.line.text;
        let suffix = shared_bytes(old.chars().rev(), new.after().chars().rev());
        let old_head = &old[..old.len() - suffix];
        let new_head = &new.text[..new.text.len() - suffix];
        let prefix = shared_bytes(old_head.chars(), new_head.chars());

        self.replace(prefix..old_head.len(), &new_head[prefix..]);
        self.line.cursor = new.cursor;
    }

    /// Takes back the last edit, and returns whether there was one.
    pub fn undo(&mut self) -> bool {
        let Some(edit) = self.edits.pop() else { return false };
        self.line.cursor = edit.inserted.start + edit.removed.len();
        self.line.text.replace_range(edit.inserted, &edit.removed);
        true
    }

    pub fn transpose_characters(&mut self) {
        let end = self.line.target(Motion::Right);
        let middle = self.line.target_from(end, Motion::Left);
        self.swap(self.line.target_from(middle, Motion::Left)..middle, middle..end);
    }

    pub fn transpose_words(&mut self) {
        let second_end = self.line.target(Motion::WordEnd);
        let second_start = self.line.target_from(second_end, Motion::WordStart);
        let first_start = self.line.target_from(second_start, Motion::WordStart);
        let first_end = self.line.target_from(first_start, Motion::WordEnd);
        self.swap(first_start..first_end, second_start..second_end);
    }

    fn swap(&mut self, first: Range<usize>, second: Range<usize>) {
        if first.is_empty() || second.start < first.end {
            return;
        }

        let whole = first.start..second.end;
        let between = first.end..second.start;
        let swapped = [second, between, first].map(|range| &self.line.text[range]).concat();
        self.replace(whole, &swapped);
    }
}

fn shared_bytes(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    left.zip(right).take_while(|(left, right)| left == right).map(|(c, _)| c.len_utf8()).sum()
}
