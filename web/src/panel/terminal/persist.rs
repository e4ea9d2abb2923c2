//! The format in which the terminal's output is saved with its run.
//!
//! Records are separated by U+001E and their fields by U+001F. The first field is a tag:
//! - `t` starts the next tab.
//! - `$`, `!` and `#` start a successful, failed or echoed command. Its branch and time may follow.
//! - `p` is a piece of that command's output.
//! - `o` gives the open tab.
//!
//! Unknown tags are ignored.

use std::rc::Rc;

use protocol::Annotations;

use super::screen::{Entry, LINES_MAX, Piece, Screen, TerminalAction, When};
use crate::{autosave, storage};

const RECORD: char = Annotations::RECORD;
const FIELD: char = Annotations::FIELD;
/// The size limit in bytes, shared equally by the tabs. Each keeps its newest output.
const BYTES_MAX: usize = 200_000;
/// An upper bound on the tag, branch, time and separators in a command's record.
const COMMAND_OVERHEAD_BYTES: usize = 35;
/// A damaged run file could have any number of tabs.
const TABS_MAX: usize = 100;

impl Screen {
    /// Returns the tabs and their newest output, as text.
    pub fn save(&self) -> String {
        write(self)
    }

    /// Returns whether a tab's oldest output is missing from a save, or is about to be discarded.
    pub fn is_full(&self) -> bool {
        self.tabs.iter().any(|tab| {
            let bytes: usize = tab.entries.iter().map(|entry| entry_bytes(entry)).sum();
            bytes >= BYTES_MAX / self.tabs.len()
                || tab.entries.len() >= LINES_MAX
                || tab.entries.iter().any(|entry| entry.is_too_long())
        })
    }

    /// Puts saved output before the commands that were entered while its run opened.
    pub fn restore(&mut self, text: &str) {
        // After a lost worker, the screen still has the saved commands.
        for tab in &mut self.tabs {
            Rc::make_mut(tab).entries.retain(|entry| entry.code.is_none());
        }

        let saved = read(text);
        let typed_in = (!self.tab().entries.is_empty()).then_some(self.open);
        for _ in self.tabs.len()..saved.tabs.len() {
            self.act(TerminalAction::Add, When::default());
        }

        for (tab, saved) in self.tabs.iter_mut().zip(&saved.tabs) {
            Rc::make_mut(tab).entries.splice(0..0, saved.entries.iter().cloned());
        }
        self.act(TerminalAction::Open(typed_in.unwrap_or(saved.open)), When::default());
    }

    /// Restores the output that an earlier release kept in local storage for this URL and student.
    pub fn restore_legacy(&mut self) {
        let key = autosave::key();
        let name = if key.is_empty() { "terminal" } else { autosave::TERMINAL_OF_LINK };
        if let Some(text) = storage::get(name).and_then(|entry| autosave::of(&key, &entry)) {
            self.restore(&text);
        }
    }
}

fn write(screen: &Screen) -> String {
    let tabs = screen.tabs.iter().map(|tab| {
        let (mut room, mut records) = (BYTES_MAX / screen.tabs.len(), Vec::new());
        let mut fits = |bytes: usize| {
            room = room.saturating_sub(bytes);
            room > 0
        };
        for entry in tab.entries.iter().rev() {
            if !fits(command_bytes(entry)) {
                break;
            }
            let kept = pieces(entry).rev().take_while(|piece| fits(piece_bytes(piece)));
            records.extend(kept.map(|piece| with_fields(piece, record)));
            records.push(command_record(entry));
        }
        records.into_iter().rev().collect::<String>()
    });
    tabs.collect::<Vec<_>>().join(&record(&["t"])) + &record(&["o", &screen.open.to_string()])
}

fn command_record(entry: &Entry) -> String {
    let letter = match entry.code {
        _ if entry.echo => "#",
        None | Some(0) => "$",
        Some(_) => "!",
    };
    match entry.when {
        Some((branch, at)) => record(&[letter, &entry.line, &branch.to_string(), &at.to_string()]),
        None => record(&[letter, &entry.line]),
    }
}

fn pieces(entry: &Entry) -> impl DoubleEndedIterator<Item = &Piece> {
    entry.blocks.iter().flat_map(|block| &block.pieces)
}

/// Calls `visit` with the fields of a piece's record. Measuring a piece then allocates nothing.
fn with_fields<T>(piece: &Piece, visit: impl FnOnce(&[&str]) -> T) -> T {
    match piece {
        Piece::Text(text) => visit(&["p", text]),
        Piece::Name(text, key) => visit(&["p", text, key]),
        Piece::Value(text, key, field) => visit(&["p", text, key, field]),
    }
}

fn entry_bytes(entry: &Entry) -> usize {
    command_bytes(entry) + pieces(entry).map(piece_bytes).sum::<usize>()
}

fn command_bytes(entry: &Entry) -> usize {
    entry.line.len() + COMMAND_OVERHEAD_BYTES
}

fn piece_bytes(piece: &Piece) -> usize {
    // Each field ends with a separator.
    with_fields(piece, |fields| fields.iter().map(|field| field.len() + 1).sum())
}

fn record(fields: &[&str]) -> String {
    let fields: Vec<String> =
        fields.iter().map(|field| field.replace([RECORD, FIELD], "")).collect();
    format!("{}{RECORD}", fields.join(&FIELD.to_string()))
}

fn read(text: &str) -> Screen {
    let (mut screen, mut entry) = (Screen::default(), None::<Entry>);
    for record in text.split(RECORD) {
        let fields: Vec<&str> = record.split(FIELD).collect();
        if let Some(whole) = entry.take_if(|_| fields[0] != "p") {
            screen.push(whole);
        }
        match (&fields[..], &mut entry) {
            (["t"], _) if screen.tabs.len() < TABS_MAX => {
                screen.act(TerminalAction::Add, When::default())
            }
            (["o", at], _) => {
                screen.act(TerminalAction::Open(at.parse().unwrap_or(0)), When::default())
            }
            (&[letter @ ("$" | "!" | "#"), line, ref when @ ..], _) => {
                let when = match when {
                    [branch, at] => branch.parse().ok().zip(at.parse().ok()),
                    _ => None,
                };
                let code = Some(i32::from(letter == "!"));
                entry = Some(Entry {
                    line: line.into(),
                    echo: letter == "#",
                    code,
                    when,
                    ..Entry::default()
                });
            }
            (&["p", text], Some(entry)) => entry.add(Piece::Text(text.into())),
            (&["p", text, key], Some(entry)) => entry.add(Piece::Name(text.into(), key.into())),
            (&["p", text, key, field], Some(entry)) => {
                entry.add(Piece::Value(text.into(), key.into(), field.into()))
            }
            _ => {}
        }
    }
    screen
}

#[cfg(test)]
mod tests {
    use super::super::screen::transcript;
    use super::*;

    fn kept(text: &str) -> String {
        text.replace('|', "\u{1e}").replace(':', "\u{1f}")
    }

    #[test]
    fn restores_tabs_commands_and_links() {
        let text =
            kept("$:get|p:web:pod/a/web|p: |p:Ready:pod/a/web:status|p:\n|t|!:no:1:50|#:same|o:0|");
        let screen = read(&text);
        assert_eq!(transcript(&screen.tab().entries), "$ get\nweb Ready\n");
        assert_eq!(transcript(&screen.tabs[1].entries), "$ no\n# same\n");
        assert_eq!(write(&screen), text);
    }
    #[test]
    fn long_output_keeps_its_command_and_tail() {
        let text =
            write(&read(&kept(&format!("$:old|$:seq|p:{}last\n|", "a row\n".repeat(90_000)))));
        assert!(text.len() < BYTES_MAX + 10);
        let shown = transcript(&read(&text).tab().entries);
        assert!(shown.starts_with("$ seq\na row\n") && shown.ends_with("last\n"));
    }
    #[test]
    fn ignores_malformed_records() {
        assert_eq!(read(&kept("p:lost|o:9|x|$|")), Screen::default());
    }
}
