//! A terminal's screen, as tmux emulates it behind a pseudo-terminal.
//!
//! Known deviations:
//! - The size is fixed, because the browser wraps lines.
//! - Every character takes one column, even a wide or a combining one.
//! - Clearing the screen also clears the scrollback, and erased cells have no background color.
//! - Text never blinks and is never concealed.
//! - There are no scroll regions, alternate screen, character sets, hyperlinks or replies to
//!   queries. Their sequences are ignored, like all unknown ones.

use std::collections::VecDeque;
use std::rc::Rc;

use vte::{Params, Parser, Perform};

use super::row::{Ending, Row, next_tab_stop};
use super::{ESCAPE, Link, Piece, Style, is_text};
use crate::Mention;

/// The number of rows that the cursor can reach.
const ROWS: usize = 50;
/// A longer line continues in the next row, which bounds the cost of changing a row.
const COLUMNS: usize = 1_000;
/// The column up to which a sequence can add blanks to a row.
const PADDED_COLUMNS_MAX: usize = 160;
/// The longest unfinished sequence that the next write can continue.
const UNFINISHED_BYTES_MAX: usize = 4_096;

/// Turns one program's output into styled text. It stores only the rows that can still change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emulator {
    /// The screen, down to the last row that was written.
    rows: VecDeque<Row>,
    cursor: Cursor,
    saved_cursor: Cursor,
    /// The sequence that the last write ended in. It stands for the parser, which can't be cloned.
    unfinished: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Cursor {
    row: usize,
    column: usize,
    style: Style,
}

/// How a write changes the text that the earlier ones produced.
#[derive(Debug, Default)]
pub struct Update {
    /// Whether to remove all of that text.
    pub clears: bool,
    /// How much to remove from its end.
    pub erased_bytes: usize,
    /// What to append then.
    pub pieces: Vec<Piece>,
}

impl Emulator {
    /// Prints `text`, and turns the ranges in `mentions` into links.
    pub fn write(&mut self, text: &str, mentions: &[Mention]) -> Update {
        let unfinished = std::mem::take(&mut self.unfinished);
        let mut parser = Parser::new();
        let mut writer = Writer {
            unchanged_rows: self.rows.len(),
            screen: self,
            buffer: Piece::default(),
            update: Update::default(),
        };
        writer.feed(&mut parser, &unfinished, None);

        let mut at = 0;
        for mention in mentions {
            let (start, end) = (mention.start as usize, mention.end as usize);
            // Skip a mention with an invalid range. Its text is still printed.
            let (Some(before), Some(name)) = (text.get(at..start), text.get(start..end)) else {
                continue;
            };
            let link = Link { key: mention.key.clone(), field: mention.field.clone() };
            writer.feed(&mut parser, before, None);
            writer.feed(&mut parser, name, Some(Rc::new(link)));
            at = end;
        }
        writer.feed(&mut parser, &text[at..], None);
        let update = writer.finish();

        if !is_text(&mut parser, ' ') {
            self.keep_unfinished(&(unfinished + text));
        }
        update
    }

    /// Forgets all rows but an unfinished last one, such as a prompt.
    pub fn clear_above_prompt(&mut self) -> Update {
        self.rows.retain(|row| row.ending == Ending::Open);
        self.cursor.row = 0;

        let mut update = Update { clears: true, ..Update::default() };
        for row in &self.rows {
            row.append_to(&mut update.pieces);
        }
        update
    }

    fn keep_unfinished(&mut self, text: &str) {
        let Some((_, sequence)) = text.rsplit_once(ESCAPE) else { return };

        // A stray sequence in binary data must not swallow the rest of the session.
        if sequence.len() < UNFINISHED_BYTES_MAX && !sequence.contains('\n') {
            self.unfinished.push(ESCAPE);
            // Control characters inside a sequence have already had their effect.
            self.unfinished.extend(sequence.chars().filter(|character| !character.is_control()));
        }
    }
}

/// The state of one write.
struct Writer<'a> {
    screen: &'a mut Emulator,
    /// How many rows from the top are still as the caller has them.
    unchanged_rows: usize,
    /// The characters before the cursor that aren't in their row yet.
    buffer: Piece,
    update: Update,
}

impl Perform for Writer<'_> {
    fn print(&mut self, character: char) {
        if !character.is_control() {
            self.wrap_if_full();
            self.buffer.text.push(character);
            self.screen.cursor.column += 1;
        }
    }

    fn execute(&mut self, byte: u8) {
        const BACKSPACE: u8 = 8;
        const VERTICAL_TAB: u8 = 11;
        const FORM_FEED: u8 = 12;

        self.flush();
        let cursor = &mut self.screen.cursor;
        match byte {
            b'\r' => cursor.column = 0,
            b'\n' => self.next_line(),
            b'\t' => self.tab(),
            BACKSPACE => cursor.column = cursor.column.saturating_sub(1),
            VERTICAL_TAB | FORM_FEED => self.line_feed(),
            _ => {}
        }
    }

    fn csi_dispatch(&mut self, params: &Params, intermediates: &[u8], ignore: bool, action: char) {
        if ignore || !intermediates.is_empty() {
            return;
        }

        self.flush();
        let mut numbers = params.iter().filter_map(<[u16]>::first).copied().map(usize::from);
        let mode = numbers.next().unwrap_or(0);
        let count = mode.max(1);
        let Cursor { row, column, .. } = self.screen.cursor;

        match (action, mode) {
            ('m', _) => self.screen.cursor.style.select(params),
            ('A', _) => self.move_to(row.saturating_sub(count), column),
            ('B', _) => self.move_to(row + count, column),
            ('C', _) => self.move_to(row, column + count),
            ('D', _) => self.move_to(row, column.saturating_sub(count)),
            ('E', _) => self.move_to(row + count, 0),
            ('F', _) => self.move_to(row.saturating_sub(count), 0),
            ('G' | '`', _) => self.move_to(row, count - 1),
            ('d', _) => self.move_to(count - 1, column),
            ('H' | 'f', _) => self.move_to(count - 1, numbers.next().unwrap_or(1).max(1) - 1),
            ('s', _) => self.screen.saved_cursor = self.screen.cursor,
            ('u', _) => self.screen.cursor = self.screen.saved_cursor,
            ('J', 0) if (row, column) != (0, 0) => self.erase_below(),
            ('J', 0 | 2) => self.clear(),
            ('J', 1) => self.erase_above(),
            ('K', 0) => self.row().erase(column..COLUMNS),
            ('K', 1) => self.row().erase(0..column + 1),
            ('K', 2) => self.row().erase(0..COLUMNS),
            ('X', _) => self.row().erase(column..column + count),
            ('P', _) => self.row().splice(column..column + count, &Piece::default()),
            ('@', _) => self.insert_blanks(count),
            ('L', _) => self.insert_rows(count),
            ('M', _) => self.delete_rows(count),
            _ => {}
        }
    }

    fn esc_dispatch(&mut self, intermediates: &[u8], _: bool, byte: u8) {
        if !intermediates.is_empty() {
            return;
        }

        self.flush();
        match byte {
            b'7' => self.screen.saved_cursor = self.screen.cursor,
            b'8' => self.screen.cursor = self.screen.saved_cursor,
            b'D' => self.line_feed(),
            b'E' => self.next_line(),
            b'M' if self.screen.cursor.row == 0 => self.insert_rows(1),
            b'M' => self.screen.cursor.row -= 1,
            b'c' => {
                self.clear();
                *self.screen = Emulator::default();
            }
            _ => {}
        }
    }
}

impl Writer<'_> {
    fn feed(&mut self, parser: &mut Parser, text: &str, link: Option<Rc<Link>>) {
        self.buffer.link = link;
        parser.advance(self, text.as_bytes());
        self.flush();
    }

    fn finish(mut self) -> Update {
        for row in self.screen.rows.iter().skip(self.unchanged_rows) {
            row.append_to(&mut self.update.pieces);
        }
        self.update
    }

    fn flush(&mut self) {
        if self.buffer.text.is_empty() {
            return;
        }

        let Cursor { column, style, .. } = self.screen.cursor;
        let mut piece = Piece { style, ..std::mem::take(&mut self.buffer) };
        self.row().splice(column - piece.text.chars().count()..column, &piece);
        piece.text.clear();
        self.buffer = piece;
    }

    /// Takes back the rows from `first` on. Call it before changing any of them.
    fn invalidate(&mut self, first: usize) {
        while self.unchanged_rows > first {
            self.unchanged_rows -= 1;
            self.update.erased_bytes += self.screen.rows[self.unchanged_rows].bytes();
        }
    }

    /// Returns the cursor's row for a change, and creates it if necessary.
    fn row(&mut self) -> &mut Row {
        let index = self.screen.cursor.row;
        while self.screen.rows.len() <= index {
            if let Some(last) = self.screen.rows.len().checked_sub(1) {
                self.end_row(last);
            }
            self.screen.rows.push_back(Row::default());
        }

        self.invalidate(index);
        &mut self.screen.rows[index]
    }

    fn end_row(&mut self, index: usize) {
        if self.screen.rows[index].ending == Ending::Open {
            self.invalidate(index);
            self.screen.rows[index].ending = Ending::Newline;
        }
    }

    fn move_to(&mut self, row: usize, column: usize) {
        let Emulator { rows, cursor, .. } = self.screen;
        cursor.row = row.min(ROWS - 1);
        let width = rows.get(cursor.row).map_or(0, |row| row.width);
        cursor.column = column.min(width.max(PADDED_COLUMNS_MAX));
    }

    fn wrap_if_full(&mut self) {
        if self.screen.cursor.column >= COLUMNS {
            self.flush();
            self.row().ending = Ending::Wrapped;
            self.next_line();
        }
    }

    fn tab(&mut self) {
        self.wrap_if_full();
        let column = self.screen.cursor.column;
        let row = self.row();
        if column == row.width {
            row.push_tab();
        }
        self.screen.cursor.column = next_tab_stop(column);
    }

    fn next_line(&mut self) {
        self.screen.cursor.column = 0;
        self.line_feed();
    }

    fn line_feed(&mut self) {
        let Cursor { row, column, .. } = self.screen.cursor;
        self.row();
        self.end_row(row);

        if row + 1 == ROWS
            && let Some(top) = self.screen.rows.pop_front()
        {
            match self.unchanged_rows {
                0 => top.append_to(&mut self.update.pieces),
                _ => self.unchanged_rows -= 1,
            }
        }
        self.move_to(row + 1, column);
    }

    fn clear(&mut self) {
        self.screen.rows.clear();
        self.unchanged_rows = 0;
        self.update = Update { clears: true, ..Update::default() };
    }

    fn erase_below(&mut self) {
        let Cursor { row, column, .. } = self.screen.cursor;
        self.row().erase(column..COLUMNS);
        self.row().ending = Ending::Open;
        self.screen.rows.truncate(row + 1);
    }

    fn erase_above(&mut self) {
        let Cursor { row, column, .. } = self.screen.cursor;
        self.invalidate(0);
        self.row().erase(0..column + 1);
        for above in self.screen.rows.iter_mut().take(row) {
            above.erase(0..COLUMNS);
        }
    }

    fn insert_blanks(&mut self, count: usize) {
        let column = self.screen.cursor.column;
        let row = self.row();
        row.splice(column..column, &Piece::plain(&" ".repeat(count.min(PADDED_COLUMNS_MAX))));
        row.erase(COLUMNS..row.width);
    }

    fn insert_rows(&mut self, count: usize) {
        let index = self.screen.cursor.row;
        self.row();
        for _ in 0..count.min(ROWS) {
            self.screen.rows.insert(index, Row::default());
            self.end_row(index);
        }
        self.screen.rows.truncate(ROWS);
    }

    fn delete_rows(&mut self, count: usize) {
        let index = self.screen.cursor.row;
        self.invalidate(index);
        for _ in 0..count.min(ROWS) {
            self.screen.rows.remove(index);
        }
    }
}
