//! Incremental history search, as with Ctrl-R and Ctrl-S.

use super::{Line, command_at};

/// Where a search goes in the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Older,
    Newer,
}

/// A search in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Search {
    /// The latest match, with the cursor at its start. At first, it's the line being edited.
    pub found: Line,
    pub(super) query: Line,
    pub(super) age: usize,
    direction: Direction,
    pub(super) has_failed: bool,
}

impl Search {
    pub(super) fn new(found: Line, age: usize, direction: Direction) -> Search {
        Search { found, query: Line::default(), age, direction, has_failed: false }
    }

    /// Returns what bash displays instead of its prompt.
    pub fn prompt(&self) -> String {
        let failed = if self.has_failed { "failed " } else { "" };
        let reverse = if self.direction == Direction::Older { "reverse-" } else { "" };
        format!("({failed}{reverse}i-search)`{}': ", self.query.text)
    }

    pub(super) fn set_query(&mut self, query: Line, history: &[String]) {
        self.query = query;
        self.has_failed = false;
        if !self.found.after().starts_with(&self.query.text) {
            self.advance(history);
        }
    }

    /// Finds the next match. Without a query, it uses that of the previous search.
    pub(super) fn repeat(&mut self, direction: Direction, last_query: &str, history: &[String]) {
        if std::mem::replace(&mut self.direction, direction) != direction {
            self.set_query(self.query.clone(), history);
        } else if self.query.text.is_empty() {
            self.set_query(Line::new(last_query), history);
        } else {
            self.advance(history);
        }
    }

    fn advance(&mut self, history: &[String]) {
        let next = self.next_match(history);
        self.has_failed = next.is_none();
        if let Some(next) = next {
            (self.age, self.found) = next;
        }
    }

    fn next_match(&self, history: &[String]) -> Option<(usize, Line)> {
        let query = self.query.text.as_str();
        let Line { text, cursor } = &self.found;

        let offsets = text.char_indices().map(|(offset, _)| offset);
        let mut matches = offsets.filter(|offset| text[*offset..].starts_with(query));
        let on_same_line = match self.direction {
            Direction::Older => matches.rfind(|offset| offset < cursor),
            Direction::Newer => matches.find(|offset| offset > cursor),
        };
        if let Some(cursor) = on_same_line {
            return Some((self.age, Line { text: text.clone(), cursor }));
        }

        let mut age = self.age;
        loop {
            let is_backward = self.direction == Direction::Older;
            age = if is_backward { age + 1 } else { age.checked_sub(1)? };
            let command = command_at(history, age)?;
            let offset = if is_backward { command.rfind(query) } else { command.find(query) };
            if command != text
                && let Some(cursor) = offset
            {
                return Some((age, Line { text: command.into(), cursor }));
            }
        }
    }
}
