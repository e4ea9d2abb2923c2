//! The line editor of every prompt, which follows GNU Readline's Emacs mode as bash sets it up.
//!
//! The browser's text field types, deletes and selects by itself, so that input methods and screen
//! readers work. The editor is told the result, and carries out the keys that the field lacks.
//!
//! Known deviations:
//! - There is no vi mode, `.inputrc`, numeric argument, mark, macro or Ctrl-X prefix.
//! - In a command of several lines, Ctrl-A, E, K and U act on the cursor's line.
//! - Edits to a recalled command are forgotten when a line is entered.
//! - Escape acts as Alt only for a key that then has an effect. Any other key is typed.
//! - Alt-W does what Ctrl-W does, because most browsers keep that key. Ctrl-Z also undoes.
//!
//! The page expands `!!` before it sends a line, so a log never depends on the history.

mod expansion;
mod history;
mod keymap;
mod line;
mod search;
#[cfg(test)]
mod tests;

use std::ops::Range;

pub use expansion::{ExpansionError, expand, needs_history};
pub use history::History;
pub use keymap::KeyPress;
use keymap::{Case, Command};
pub use line::Line;
use line::{Buffer, Motion};
pub use search::Search;

const KILL_RING_MAX: usize = 10;

/// The state of one prompt. Its methods take the history, oldest command first.
#[derive(Default)]
pub struct Editor {
    buffer: Buffer,
    /// How many commands back in the history the buffer is. A new line has age 0.
    age: usize,
    /// The other lines that have been visited, each with its age.
    visited: Vec<(usize, Buffer)>,
    /// Killed texts. The last one is yanked next.
    kill_ring: Vec<String>,
    previous: Previous,
    is_after_escape: bool,
    search: Option<Search>,
    last_query: String,
}

/// What the previous key did, for the keys that continue it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Previous {
    #[default]
    Other,
    Kill,
    Yank {
        start: usize,
    },
    LastArgument {
        start: usize,
        age: usize,
    },
}

impl Editor {
    /// Returns what the text field should hold: the line, or the query during a search.
    pub fn field(&self) -> &Line {
        self.search.as_ref().map_or(&self.buffer.line, |search| &search.query)
    }

    /// Returns the history search in progress.
    pub fn search(&self) -> Option<&Search> {
        self.search.as_ref()
    }

    /// Takes over what the user did in the text field.
    pub fn observe(&mut self, field: Line, history: &[String]) {
        if field == *self.field() {
            return;
        }

        self.previous = Previous::Other;
        self.is_after_escape = false;
        match &mut self.search {
            Some(search) => search.set_query(field, history),
            None => self.buffer.change_to(field),
        }
    }

    /// Starts an empty line. The kill ring stays.
    pub fn start_line(&mut self) {
        let Editor { kill_ring, last_query, .. } = std::mem::take(self);
        *self = Editor { kill_ring, last_query, ..Editor::default() };
    }

    /// Handles a key, and returns whether it's used up. One that isn't can still end a search.
    pub fn press(&mut self, key: &KeyPress, history: &[String]) -> bool {
        if key.is_modifier() {
            return false;
        }

        let mut command = key.command();
        if std::mem::take(&mut self.is_after_escape)
            && let Some(escaped) = key.command_after_escape()
            && (escaped == Command::LastArgument || !self.buffer.line.text.is_empty())
        {
            command = Some(escaped);
        }

        if let Some(search) = &mut self.search {
            match command {
                Some(Command::Search(direction)) => {
                    search.repeat(direction, &self.last_query, history)
                }
                Some(Command::Abort) => self.search = None,
                _ if key.name == "Escape" || key.is_control("j") => self.end_search(history),
                None if !key.ends_search() => return false,
                _ => {
                    self.end_search(history);
                    return self.press(key, history);
                }
            }
            return true;
        }

        self.is_after_escape = key.name == "Escape";
        let line = &self.buffer.line;
        let is_for_field = match key.name.as_str() {
            "ArrowUp" => line.before().contains('\n'),
            "ArrowDown" => line.after().contains('\n'),
            _ => key.is_control("d") && line.text.is_empty(),
        };
        match command {
            Some(command) if !is_for_field => self.execute(command, history),
            _ => return false,
        }
        true
    }

    /// Ends a search, and makes its match the line.
    pub fn end_search(&mut self, history: &[String]) {
        let Some(search) = self.search.take() else { return };
        self.recall(search.age, history);
        self.buffer.change_to(search.found);
        if search.has_failed && search.age > 0 {
            self.buffer.line.cursor = 0;
        }
        self.last_query = search.query.text;
    }

    fn execute(&mut self, command: Command, history: &[String]) {
        let previous = std::mem::take(&mut self.previous);
        let line = &self.buffer.line;

        match command {
            Command::Move(motion) => self.buffer.line.cursor = line.target(motion),
            Command::Delete(motion) => self.buffer.replace(line.span(motion), ""),
            Command::DeleteBlanks => self.buffer.replace(line.blanks(), ""),
            Command::Kill(motion) => self.kill(line.span(motion), previous),
            Command::Yank => self.yank(line.cursor),
            Command::YankOlder => {
                if let Previous::Yank { start } = previous {
                    self.kill_ring.rotate_right(1);
                    self.yank(start);
                }
            }
            Command::LastArgument => self.insert_last_argument(previous, history),
            Command::TransposeCharacters => self.buffer.transpose_characters(),
            Command::TransposeWords => self.buffer.transpose_words(),
            Command::ChangeCase(case) => self.change_case(case),
            Command::Undo => {
                self.buffer.undo();
            }
            Command::Revert => while self.buffer.undo() {},
            Command::Older => self.recall(self.age + 1, history),
            Command::Newer => self.recall(self.age.saturating_sub(1), history),
            Command::Oldest => self.recall(history.len(), history),
            Command::Newest => self.recall(0, history),
            Command::Search(direction) => {
                self.search = Some(Search::new(line.clone(), self.age, direction))
            }
            Command::Abort => {}
        }
    }

    /// Moves text to the kill ring. Consecutive kills join into one entry.
    fn kill(&mut self, range: Range<usize>, previous: Previous) {
        if range.is_empty() {
            return;
        }

        let line = &self.buffer.line;
        let text = &line.text[range.clone()];
        match (previous, self.kill_ring.last_mut()) {
            (Previous::Kill, Some(last)) if range.start < line.cursor => last.insert_str(0, text),
            (Previous::Kill, Some(last)) => last.push_str(text),
            _ => self.kill_ring.push(text.into()),
        }
        if self.kill_ring.len() > KILL_RING_MAX {
            self.kill_ring.remove(0);
        }

        self.buffer.replace(range, "");
        self.previous = Previous::Kill;
    }

    /// Replaces the text from `start` to the cursor with the latest kill.
    fn yank(&mut self, start: usize) {
        if let Some(text) = self.kill_ring.last() {
            self.buffer.replace(start..self.buffer.line.cursor, text);
            self.previous = Previous::Yank { start };
        }
    }

    fn insert_last_argument(&mut self, previous: Previous, history: &[String]) {
        let cursor = self.buffer.line.cursor;
        let (start, age) = match previous {
            Previous::LastArgument { start, age } => (start, age + 1),
            _ => (cursor, self.age + 1),
        };

        let word = command_at(history, age).and_then(|command| expansion::words(command).pop());
        self.buffer.replace(start..cursor, word.unwrap_or_default());
        self.previous = Previous::LastArgument { start, age };
    }

    fn change_case(&mut self, case: Case) {
        let range = self.buffer.line.span(Motion::WordEnd);
        let mut changed = String::new();
        let mut is_in_word = false;
        for character in self.buffer.line.text[range.clone()].chars() {
            if case == Case::Upper || (case == Case::Capital && !is_in_word) {
                changed.extend(character.to_uppercase());
            } else {
                changed.extend(character.to_lowercase());
            }
            is_in_word = character.is_alphanumeric();
        }
        self.buffer.replace(range, &changed);
    }

    /// Switches to the line of this age, if there is one.
    fn recall(&mut self, age: usize, history: &[String]) {
        if age == self.age {
            return;
        }

        let visited = self.visited.iter().position(|(other, _)| *other == age);
        let mut buffer = match (visited, command_at(history, age)) {
            (Some(index), _) => self.visited.swap_remove(index).1,
            (None, Some(command)) => Buffer::new(command),
            (None, None) => return,
        };
        buffer.line.cursor = buffer.line.text.len();

        self.visited.push((self.age, std::mem::replace(&mut self.buffer, buffer)));
        self.age = age;
    }
}

/// Returns the command that was entered `age` commands ago.
fn command_at(history: &[String], age: usize) -> Option<&str> {
    history.get(history.len().checked_sub(age)?).map(String::as_str)
}
