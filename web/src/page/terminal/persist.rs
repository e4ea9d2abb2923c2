//! The format in which the terminal's output is saved with its run.
//!
//! Records are separated by U+001E and their fields by U+001F. The first field is a tag:
//! - `t` starts the next tab.
//! - `$`, `!` and `#` start a successful, failed or echoed command. Its branch and time may follow.
//! - `n` is a note among the commands of a link.
//! - `p` is a piece of that command's output: its text, its link's key and field, and its style.
//!   Empty fields at the end are left out. A style is `attributes,foreground,background`, where a
//!   color is a palette index or 2^24 plus its RGB value. The text has no escape sequences, so the
//!   export review reads it as the user does.
//! - `?` marks that command as one that hadn't responded yet.
//! - `r` marks that command as one that was still running.
//! - `f` ends that command with the target of its Follow button: the number of a change, or a
//!   decision's diagram, time and number. A request's trace doesn't outlive the worker, so it has none.
//! - `o` gives the open tab.
//!
//! Unknown tags are ignored.

use std::rc::Rc;

use protocol::output::{Color, Link, Piece, Style};
use protocol::{Annotations, DecisionId, FollowCommand, View};

use super::entry::Entry;
use super::screen::{COMMANDS_MAX, TerminalAction, TerminalScreen, TerminalTab, When};
use crate::platform::{deferred, storage};
use crate::runs::run_address;

const RECORD: char = Annotations::RECORD;
const FIELD: char = Annotations::FIELD;
/// The size limit in bytes, shared equally by the tabs. Each keeps its newest output.
const BYTES_MAX: usize = 200_000;
/// An upper bound on the tags, branch, time, Follow target and separators in a command's records.
const COMMAND_OVERHEAD_BYTES: usize = 100;
/// An upper bound on the tag and separators in a piece's record.
const PIECE_OVERHEAD_BYTES: usize = 6;
const STYLE_BYTES_MAX: usize = "255,33554431,33554431".len();
/// JavaScript's numbers, in which a Follow target reaches the worker, are exact below this.
const NUMBER_LIMIT: u64 = 1 << 53;
/// A damaged run file could have any number of tabs.
const TABS_MAX: usize = 100;

impl TerminalScreen {
    /// Returns the tabs and their newest output, as text.
    pub fn save(&self) -> String {
        write(self)
    }

    /// Returns whether a tab's oldest output is missing from a save, or is about to be discarded.
    pub fn is_full(&self) -> bool {
        self.tabs.iter().any(|tab| {
            let bytes: usize = tab.entries.iter().map(|entry| entry_bytes(entry)).sum();
            bytes >= BYTES_MAX / self.tabs.len()
                || tab.entries.len() >= COMMANDS_MAX
                || tab.entries.iter().any(|entry| entry.is_too_long())
        })
    }

    /// Puts saved output before the commands that were entered while its run opened.
    pub fn restore(&mut self, text: &str) {
        // If the worker crashed, the finished commands are on screen as well as in `text`.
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

        // The emulator is in a later module. If that hasn't loaded yet, `receive` does this later.
        self.may_have_raw_output = true;
        deferred::SCENE.run(|| self.interpret_restored());
    }

    /// Restores the output that an earlier release kept in local storage for this URL and student.
    pub fn restore_legacy(&mut self) {
        let key = run_address::key();
        let name = if key.is_empty() { "terminal" } else { run_address::TERMINAL_OF_LINK };
        if let Some(text) = storage::get(name).and_then(|entry| storage::value_for(&key, &entry)) {
            self.restore(&text);
        }
    }
}

fn write(screen: &TerminalScreen) -> String {
    let tabs = screen.tabs.iter().map(|tab| write_tab(tab, BYTES_MAX / screen.tabs.len()));
    tabs.collect::<Vec<_>>().join(&record(&["t"])) + &record(&["o", &screen.open.to_string()])
}

/// Returns the newest commands and lines of a tab that fit in `room` bytes.
fn write_tab(tab: &TerminalTab, mut room: usize) -> String {
    let mut commands = Vec::new();
    for entry in tab.entries.iter().rev() {
        if command_bytes(entry) > room {
            break;
        }
        let bytes = entry_bytes(entry);
        let output = write_output(entry, bytes.saturating_sub(room));
        commands.push(command_record(entry) + &output + &follow_record(entry));
        room = room.saturating_sub(bytes);
    }
    commands.into_iter().rev().collect()
}

/// Returns a command's output with at least `surplus` bytes removed from its start. It removes whole
/// lines, because a cut within a line could separate a credential from the name that reveals it.
fn write_output(entry: &Entry, mut surplus: usize) -> String {
    // A command that waits for its run to open isn't in the log yet, so this is its only copy.
    if entry.is_unanswered() {
        return record(&["?"]);
    }

    let mut pieces = entry.pieces();
    let mut records = String::new();
    if surplus > 0 {
        for piece in pieces.by_ref() {
            if let Some((end, _)) = piece.text.match_indices('\n').find(|(at, _)| *at >= surplus) {
                records = piece_record(piece, &piece.text[end + 1..]);
                break;
            }
            surplus = surplus.saturating_sub(piece_bytes(piece));
        }
    }
    records.extend(pieces.map(|piece| piece_record(piece, &piece.text)));

    if entry.code.is_none() || entry.is_detached {
        records += &record(&["r"]);
    }
    records
}

fn command_record(entry: &Entry) -> String {
    let tag = if entry.echo {
        if entry.is_note { "n" } else { "#" }
    } else if entry.has_failed() {
        "!"
    } else {
        "$"
    };
    match entry.when {
        Some((branch, at)) => record(&[tag, &entry.line, &branch.to_string(), &at.to_string()]),
        None => record(&[tag, &entry.line]),
    }
}

fn read_command(tag: &str, line: &str, when: &[&str]) -> Entry {
    let when = match when {
        [branch, at] => branch.parse().ok().zip(at.parse().ok()),
        _ => None,
    };
    let code = Some(i32::from(tag == "!"));
    Entry { line: line.into(), echo: tag == "#", code, when, ..Entry::default() }
}

fn follow_record(entry: &Entry) -> String {
    match entry.follow {
        Some(FollowCommand::Change(Some(number))) => record(&["f", &number.to_string()]),
        Some(FollowCommand::Decision(DecisionId { view, at, number })) => {
            record(&["f", view.row().name, &at.to_string(), &number.to_string()])
        }
        _ => String::new(),
    }
}

fn read_follow(fields: &[&str]) -> Option<FollowCommand> {
    match fields {
        [number] => Some(FollowCommand::Change(Some(number.parse().ok()?))),
        [view, at, number] => Some(FollowCommand::Decision(DecisionId {
            view: View::named(view).filter(|view| view.is_inside())?,
            at: at.parse().ok().filter(|at| *at < NUMBER_LIMIT)?,
            number: number.parse().ok().filter(|number| *number < NUMBER_LIMIT)?,
        })),
        _ => None,
    }
}

/// Returns the record of `text`, with the style and link of `piece`.
fn piece_record(piece: &Piece, text: &str) -> String {
    let (key, field) = piece.link.as_ref().map_or(("", ""), |link| (&link.key, &link.field));
    let fields = ["p", text, key, field, &write_style(piece.style)];
    let unused = fields.iter().rev().take_while(|field| field.is_empty()).count();
    record(&fields[..fields.len() - unused])
}

fn read_piece(fields: &[&str]) -> Piece {
    let field = |at: usize| fields.get(at).copied().unwrap_or_default();
    let link = Link { key: field(1).into(), field: field(2).into() };
    let link = (!link.key.is_empty()).then(|| Rc::new(link));
    Piece { text: field(0).into(), style: read_style(field(3)), link }
}

fn write_style(style: Style) -> String {
    if style == Style::default() {
        return String::new();
    }

    let color = |color| match color {
        None => String::new(),
        Some(Color::Indexed(index)) => u32::from(index).to_string(),
        Some(Color::Rgb([red, green, blue])) => {
            u32::from_be_bytes([1, red, green, blue]).to_string()
        }
    };
    format!("{},{},{}", style.attributes, color(style.foreground), color(style.background))
}

fn read_style(text: &str) -> Style {
    let mut numbers = text.split(',');
    let mut next = || numbers.next()?.parse::<u32>().ok();
    let color = |number: u32| match number.to_be_bytes() {
        [0, .., index] => Color::Indexed(index),
        [_, rgb @ ..] => Color::Rgb(rgb),
    };
    let attributes = next().unwrap_or(0) as u8;
    Style { attributes, foreground: next().map(color), background: next().map(color) }
}

fn entry_bytes(entry: &Entry) -> usize {
    command_bytes(entry) + entry.pieces().map(piece_bytes).sum::<usize>()
}

fn command_bytes(entry: &Entry) -> usize {
    entry.line.len() + COMMAND_OVERHEAD_BYTES
}

/// Returns an upper bound on the size of a piece's record, which is quicker than writing it.
fn piece_bytes(piece: &Piece) -> usize {
    let link = piece.link.as_ref().map_or(0, |link| link.key.len() + link.field.len());
    let style = if piece.style == Style::default() { 0 } else { STYLE_BYTES_MAX };
    PIECE_OVERHEAD_BYTES + piece.text.len() + link + style
}

fn record(fields: &[&str]) -> String {
    let fields: Vec<String> =
        fields.iter().map(|field| field.replace([RECORD, FIELD], "")).collect();
    format!("{}{RECORD}", fields.join(&FIELD.to_string()))
}

fn read(text: &str) -> TerminalScreen {
    let mut screen = TerminalScreen::default();
    let mut entry = None::<Entry>;
    for record in text.split(RECORD) {
        let fields: Vec<&str> = record.split(FIELD).collect();
        let continues_entry = matches!(fields[0], "p" | "?" | "r" | "f");
        if !continues_entry && let Some(complete) = entry.take() {
            screen.push(complete);
        }

        match (&fields[..], &mut entry) {
            (["t"], _) if screen.tabs.len() < TABS_MAX => {
                screen.act(TerminalAction::Add, When::default())
            }
            (["o", at], _) => {
                screen.act(TerminalAction::Open(at.parse().unwrap_or(0)), When::default())
            }
            (&[tag @ ("$" | "!" | "#"), line, ref when @ ..], _) => {
                entry = Some(read_command(tag, line, when));
            }
            (&["n", text], _) => entry = Some(Entry::note(text.into())),
            (["p", fields @ ..], Some(entry)) => entry.add(&read_piece(fields)),
            (["f", fields @ ..], Some(entry)) => entry.follow = read_follow(fields),
            (["?"], Some(entry)) => entry.was_unanswered = true,
            (["r"], Some(entry)) => entry.is_detached = true,
            _ => {}
        }
    }
    screen
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::terminal::entry::transcript;

    fn kept(text: &str) -> String {
        text.replace('|', "\u{1e}").replace(':', "\u{1f}")
    }

    fn offers(screen: &TerminalScreen) -> Vec<bool> {
        screen.tab().entries.iter().map(|entry| entry.was_unanswered).collect()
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
    fn restores_the_follow_buttons_of_changes_and_decisions() {
        let refusal = DecisionId { view: View::ApiServer, at: 50, number: 3 };
        let (change, decision) = (FollowCommand::Change(Some(7)), FollowCommand::Decision(refusal));
        let mut screen = TerminalScreen::default();
        for follow in [change, decision, FollowCommand::Request(1)] {
            screen.push(Entry { code: Some(0), follow: Some(follow), ..Entry::default() });
        }

        let restored = read(&screen.save());
        let targets: Vec<_> = restored.tab().entries.iter().map(|entry| entry.follow).collect();
        assert_eq!(targets, [Some(change), Some(decision), None]);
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
    fn a_few_very_long_lines_are_cut_between_lines() {
        let value = "ü".repeat(15_000);
        let line = format!("p:TOKEN=:::1,1,|p:{value}\n|");
        let text = write(&read(&kept(&format!("$:env|{}", line.repeat(20)))));

        assert!(text.len() < BYTES_MAX);
        let newest = format!("TOKEN={value}\n").repeat(6);
        assert_eq!(transcript(&read(&text).tab().entries), format!("$ env\n{newest}"));
    }
    #[test]
    fn output_with_raw_sequences_opens_and_is_saved_with_styles() {
        let mut screen = TerminalScreen::default();
        screen.restore(&kept(
            "$:x|p:old\n\x1b[H\x1b[J\x1b[1;31m|p:web:pod/a/web|p:\x1b[;48;2;0;0;1m!|",
        ));

        let saved = kept("$:x|p:old\n|p:web:pod/a/web::1,1,|p:!:::0,,16777217|o:0|");
        assert_eq!(screen.save(), saved);
        assert_eq!(read(&saved).tab().entries[0].blocks, screen.tab().entries[0].blocks);
    }
    #[test]
    fn the_export_review_reads_a_colored_credential_whole() {
        let mut screen = TerminalScreen::default();
        screen.restore(&kept("$:env|p:DB_\x1b[31mPASS\x1b[mWORD=sword\x1b[1mfish42|"));
        let annotations = Annotations { terminal: screen.save(), ..Annotations::default() };
        assert_eq!(annotations.terminal_text(), "\nenv\nDB_PASSWORD=swordfish42");
    }
    #[test]
    fn an_unanswered_command_is_offered_until_it_is_entered_again() {
        let run = || TerminalAction::Run { id: 1, line: "ls".into() };
        let mut screen = read(&kept("$:ls|"));
        screen.act(run(), When::default());

        for _reload in 0..2 {
            screen = read(&screen.save());
            assert_eq!(offers(&screen), [false, true]);
        }

        screen.act(run(), When::default());
        assert_eq!(offers(&screen), [false, false]);
    }
    #[test]
    fn the_commands_of_a_closed_page_are_offered_once_each() {
        let mut closed = read(&kept("$:done|$:ls|?|"));
        for line in ["ls", " export A=1"] {
            closed.push(Entry { id: 1, line: line.into(), ..Entry::default() });
        }
        let lines = closed.unanswered_lines(false).into_iter().map(str::to_owned).collect();

        let mut screen = read(&kept("$:done|$:ls|?|"));
        screen.act(TerminalAction::Offer(lines), When::default());
        assert_eq!(screen.save(), kept("$:done|$:ls|?|$:ls|?|$: export A=1|?|o:0|"));
    }
    #[test]
    fn the_export_review_reads_an_unanswered_command() {
        let terminal = read(&kept("$:export TOKEN=swordfish42|?|")).save();
        let annotations = Annotations { terminal, ..Annotations::default() };
        assert_eq!(annotations.terminal_text(), "\nexport TOKEN=swordfish42\n");
    }
    #[test]
    fn ignores_malformed_records() {
        assert_eq!(read(&kept("p:lost|o:9|x|$|")), TerminalScreen::default());
    }
}
