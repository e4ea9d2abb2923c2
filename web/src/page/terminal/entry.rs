//! One command of the terminal, and its output.

use std::rc::Rc;

use protocol::output::{Emulator, Link, Piece, Update};
use protocol::{FollowCommand, Mention, Reads};

use super::screen::When;

/// The most lines of output that are joined into one.
const JOINED_LINES_MAX: usize = 2;

/// The number of output lines per block. Only the last blocks change, so the others render once.
pub const BLOCK_ROWS: usize = 100;
/// The maximum number of blocks per command, which bounds long-running watches.
pub(super) const BLOCKS_MAX: usize = 50;
/// The exit code after Ctrl-C.
pub(super) const INTERRUPTED: i32 = 130;
/// What `clear` prints.
pub(super) const CLEAR_SCREEN: &str = "\x1b[H\x1b[J";

/// Up to [`BLOCK_ROWS`] lines of output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// The block's content.
    pub pieces: Vec<Piece>,
    /// The number of complete lines.
    pub rows: usize,
}

/// A command and its output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The command's ID, or 0 if it's only displayed (see `echo`).
    pub id: u32,
    /// The command as typed, or the command that corresponds to a UI action.
    pub line: String,
    /// Whether the command is only displayed to illustrate a UI action, and didn't run in the
    /// terminal.
    pub echo: bool,
    /// Whether the line is no command, but a heading or a remark among those of a link.
    pub is_note: bool,
    /// The output so far.
    pub blocks: Vec<Rc<Block>>,
    /// The number of lines discarded from the start of the output.
    pub dropped: usize,
    /// The cursor and the lines that can still change, once the command has printed something.
    pub emulator: Option<Rc<Emulator>>,
    /// Whether the command has cleared the screen.
    pub has_cleared: bool,
    /// What the command takes the next line as, if it reads input.
    pub reads: Option<Reads>,
    /// The exit code, or `None` while the command is running.
    pub code: Option<i32>,
    /// Whether it was restored from a run that was saved before it had responded. It may have been
    /// waiting for a replay to end, so the terminal offers to run it.
    pub was_unanswered: bool,
    /// Whether it was running when its run was saved or its worker was replaced, and the worker has
    /// yet to say if it still is.
    pub is_detached: bool,
    /// The target of the command's Follow button: the change that it made, or else its last
    /// request.
    pub follow: Option<FollowCommand>,
    /// When the command was entered, or `None` if that was in another run.
    pub when: Option<When>,
}

impl Entry {
    /// Returns whether the command has never responded, so that it may not have run.
    pub(super) fn is_unanswered(&self) -> bool {
        self.was_unanswered || (self.code.is_none() && self.emulator.is_none())
    }

    /// Appends output, turning the object names and values in `mentions` into links.
    pub(super) fn print(&mut self, text: &str, mentions: &[Mention]) {
        let update = Rc::make_mut(self.emulator.get_or_insert_default()).write(text, mentions);
        self.update(update);
    }

    /// Applies a change that the emulator has made to the output.
    pub(super) fn update(&mut self, update: Update) {
        if update.clears {
            self.blocks.clear();
            self.dropped = 0;
            self.has_cleared = true;
        }
        self.split_off(update.erased_bytes);
        for piece in &update.pieces {
            self.add(piece);
        }
    }

    /// Removes the last `bytes` of the output, and returns them.
    pub fn split_off(&mut self, mut bytes: usize) -> Vec<Piece> {
        let mut removed = Vec::new();
        while bytes > 0
            && let Some(block) = self.blocks.last_mut().map(Rc::make_mut)
            && let Some(mut piece) = block.pieces.pop()
        {
            let text = piece.text.split_off(piece.text.len().saturating_sub(bytes));
            bytes -= text.len();
            block.rows -= text.matches('\n').count();
            removed.push(Piece { text, style: piece.style, link: piece.link.clone() });

            if !piece.text.is_empty() {
                block.pieces.push(piece);
            } else if block.pieces.is_empty() {
                self.blocks.pop();
            }
        }
        removed.reverse();
        removed
    }

    /// Prints restored output again if it has control characters, which earlier releases saved.
    pub(super) fn interpret_raw_output(&mut self) {
        let is_raw = |c: char| c.is_control() && c != '\n' && c != '\t';
        if !self.pieces().any(|piece| piece.text.contains(is_raw)) {
            return;
        }

        let mut text = String::new();
        let mut mentions = Vec::new();
        for piece in self.pieces() {
            let start = text.len() as u32;
            // That release showed what came before a clearing too, so it stays.
            text +=
                &piece.text.replace(CLEAR_SCREEN, "").replace("\x1b[2J", "").replace("\x1b[H", "");
            if let Some(Link { key, field }) = piece.link.as_deref().cloned() {
                mentions.push(Mention { start, end: text.len() as u32, key, field });
            }
        }
        self.blocks.clear();
        self.print(&text, &mentions);
    }

    /// Returns whether the command has ended with an error. Ctrl-C is the usual way to end a watch.
    pub fn has_failed(&self) -> bool {
        self.code.is_some_and(|code| code != 0 && code != INTERRUPTED)
    }

    /// Returns the output so far, without its styles.
    pub fn text(&self) -> String {
        self.pieces().map(Piece::text).collect()
    }

    /// Returns the output so far.
    pub fn pieces(&self) -> impl Iterator<Item = &Piece> {
        self.blocks.iter().flat_map(|block| &block.pieces)
    }

    /// Returns whether the command has printed more lines than it can keep.
    pub(super) fn is_too_long(&self) -> bool {
        self.blocks.len() > BLOCKS_MAX
    }

    /// Discards the oldest blocks beyond [`BLOCKS_MAX`].
    pub(super) fn drop_old_lines(&mut self) {
        let surplus = self.blocks.len().saturating_sub(BLOCKS_MAX);
        self.dropped += self.blocks.drain(..surplus).map(|block| block.rows).sum::<usize>();
    }

    /// Appends one span of output.
    pub fn add(&mut self, piece: &Piece) {
        let mut text = piece.text();
        while !text.is_empty() {
            let block = self.block();

            // The block takes the text up to the newline that fills it, or else all of it.
            let mut newlines = text.match_indices('\n');
            let last_newline = newlines.nth(BLOCK_ROWS - block.rows - 1);
            let (taken, rest) = text.split_at(last_newline.map_or(text.len(), |(at, _)| at + 1));

            piece.append_like(taken, &mut block.pieces);
            block.rows += taken.matches('\n').count();
            text = rest;
        }
    }

    /// Returns the last block, starting a new one if it's full.
    fn block(&mut self) -> &mut Block {
        if self.blocks.last().is_none_or(|block| block.rows == BLOCK_ROWS) {
            self.blocks.push(Rc::default());
        }
        Rc::make_mut(self.blocks.last_mut().expect("one was pushed"))
    }
}

/// Returns commands and their output as plain text for copying.
pub fn transcript(entries: &[Rc<Entry>]) -> String {
    let mut text = String::new();
    for entry in entries {
        text.push_str(if entry.echo { "# " } else { "$ " });
        text.push_str(&entry.line);
        text.push('\n');
        text.extend(entry.pieces().map(Piece::text));
        if !text.ends_with('\n') {
            text.push('\n');
        }
    }
    text
}

/// Returns a command's output as one line, or `None` if it needs the terminal.
pub fn one_line(entry: &Entry) -> Option<String> {
    if entry.reads.is_some() || entry.blocks.len() > 1 {
        return None;
    }

    let output = entry.text();
    let lines: Vec<&str> = output.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    // Joining a table's header and row would lose its columns.
    let is_table = lines.len() > 1 && lines[0].contains("  ");
    (lines.len() <= JOINED_LINES_MAX && !is_table).then(|| lines.join(" · "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cursor_can_return_to_a_full_block() {
        let mut redrawn = Entry::default();
        redrawn.print(&"äö\n".repeat(BLOCK_ROWS + 1), &[]);
        redrawn.print("\x1b[2Ax\n\x1b[J", &[]);

        let mut expected = Entry::default();
        expected.print(&("äö\n".repeat(BLOCK_ROWS - 1) + "xö\n"), &[]);
        assert_eq!(redrawn.blocks, expected.blocks);
    }

    #[test]
    fn an_interrupted_command_has_not_failed() {
        let has_failed = |code| Entry { code: Some(code), ..Entry::default() }.has_failed();
        assert_eq!([0, 1, INTERRUPTED].map(has_failed), [false, true, false]);
    }
}
