//! Keyboard shortcuts. Most work only while the diagram or the timeline has focus.

use i18n::{Message, msg};
use protocol::{Clock, Command, TimeCommand};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use crate::platform::dom::matches_selector;
use crate::platform::storage;

const SINGLE_KEYS_SETTING: &str = "single-keys";
/// Selects the elements in which keys are text, and not shortcuts.
const TEXT_TARGETS: &str = "input, textarea, select, dialog, [contenteditable], .editor .rich";

/// The direction of an arrow key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// The left arrow.
    Left,
    /// The right arrow.
    Right,
    /// The up arrow.
    Up,
    /// The down arrow.
    Down,
}

/// A playback shortcut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Playback {
    /// Plays or pauses.
    Toggle,
    /// Steps to the next event.
    Step,
    /// Steps to the previous event.
    Back,
}

impl Playback {
    /// Returns the worker command for this shortcut.
    pub fn command(self, playing: bool) -> Command {
        match self {
            Playback::Toggle if playing => Command::Clock(Clock::Pause),
            Playback::Toggle => Command::Clock(Clock::Play),
            Playback::Step => Command::Clock(Clock::Step),
            Playback::Back => Command::Time(TimeCommand::Event { back: true, about: None }),
        }
    }
}

/// A shortcut that works while the diagram has focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortcut {
    /// Selects the neighboring item.
    Go(Direction),
    /// Selects the parent item.
    Parent,
    /// Selects the first child item.
    Child,
    /// Focuses Details.
    Inspect,
    /// Clears the selection.
    Close,
    /// Focuses the fault menu.
    FaultMenu,
    /// Follows the last change, or advances to its next hop.
    Follow,
    /// Enters Present mode.
    Present,
    /// Bookmarks the current time.
    Bookmark,
    /// Focuses the Browser tab's address field.
    AddressBar,
    /// Focuses the object tree.
    ObjectTree,
    /// Opens the selected object's diagram.
    OpenDiagram,
    /// Zooms in (1), out (-1) or to fit (0).
    Zoom(i32),
    /// Shows the list of shortcuts.
    Help,
    /// Opens the next diagram of those with this number key.
    Diagram(usize),
    /// Controls playback.
    Time(Playback),
    /// Speeds the clock up (1) or slows it down (-1).
    Speed(i32),
}

/// Returns the shortcut for a key press, or `None` if the browser should handle it.
pub fn shortcut_for(event: &KeyboardEvent) -> Option<Shortcut> {
    parse_key(&plain_key(event)?)
}

/// Returns the pressed key, unless Ctrl, Meta or Alt is held or it's a disabled single-key
/// shortcut.
pub fn plain_key(event: &KeyboardEvent) -> Option<String> {
    let key = event.key();
    let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
    let is_character = key.chars().count() == 1 && key != " ";
    if has_modifier || (is_character && !enabled()) { None } else { Some(key) }
}

/// Returns the undo or redo command for Ctrl-Z or Ctrl-Shift-Z outside a text field.
pub fn undoes(event: &KeyboardEvent) -> Option<TimeCommand> {
    let is_ctrl_z = (event.ctrl_key() || event.meta_key()) && event.key().eq_ignore_ascii_case("z");
    if !is_ctrl_z || is_typing(event) {
        return None;
    }
    Some(if event.shift_key() { TimeCommand::Redo } else { TimeCommand::Undo })
}

/// Returns whether an event comes from a form field, the editor or a dialog.
pub fn is_typing(event: &Event) -> bool {
    // The editor is in a shadow DOM, so `event.target` would show only its host element.
    let path = event.composed_path();
    let mut elements = path.iter().filter_map(|target| target.dyn_into::<Element>().ok());
    elements.any(|element| matches_selector(&element, TEXT_TARGETS))
}

/// Returns whether a key press is the terminal shortcut: `/` outside a text field.
pub fn wants_terminal(event: &KeyboardEvent) -> bool {
    plain_key(event).as_deref() == Some("/") && !is_typing(event)
}

/// Returns whether a key press is Ctrl-K and no field has already handled it.
pub fn wants_to_find(event: &KeyboardEvent) -> bool {
    (event.ctrl_key() || event.meta_key()) && event.key() == "k" && !event.default_prevented()
}

/// Returns whether single-key shortcuts are enabled. They can interfere with speech input.
pub fn enabled() -> bool {
    storage::get(SINGLE_KEYS_SETTING).as_deref() != Some("off")
}

/// Enables or disables single-key shortcuts, and saves the choice.
pub fn set_enabled(on: bool) {
    storage::set(SINGLE_KEYS_SETTING, if on { "on" } else { "off" });
}

fn parse_key(key: &str) -> Option<Shortcut> {
    Some(match key {
        "ArrowLeft" => Shortcut::Go(Direction::Left),
        "ArrowRight" => Shortcut::Go(Direction::Right),
        "ArrowUp" => Shortcut::Go(Direction::Up),
        "ArrowDown" => Shortcut::Go(Direction::Down),
        "o" => Shortcut::Parent,
        "i" => Shortcut::Child,
        "Enter" => Shortcut::Inspect,
        "Escape" => Shortcut::Close,
        "b" => Shortcut::FaultMenu,
        "t" => Shortcut::AddressBar,
        "n" => Shortcut::Follow,
        "p" => Shortcut::Present,
        "m" => Shortcut::Bookmark,
        "f" => Shortcut::ObjectTree,
        "d" => Shortcut::OpenDiagram,
        "+" | "=" => Shortcut::Zoom(1),
        "-" => Shortcut::Zoom(-1),
        "0" => Shortcut::Zoom(0),
        "?" => Shortcut::Help,
        " " => Shortcut::Time(Playback::Toggle),
        "." => Shortcut::Time(Playback::Step),
        "," => Shortcut::Time(Playback::Back),
        "[" => Shortcut::Speed(-1),
        "]" => Shortcut::Speed(1),
        _ => {
            let digit = key.parse::<usize>().ok().filter(|n| (1..=9).contains(n))?;
            Shortcut::Diagram(digit)
        }
    })
}

/// The keys and descriptions in the Help dialog.
pub const HELP: [(&str, Message); 31] = [
    ("Space", msg!("web-shortcut-play")),
    (",  .", msg!("web-shortcut-step")),
    ("Ctrl-Z, Ctrl-Shift-Z", msg!("web-shortcut-undo")),
    ("← →, Home, End", msg!("web-shortcut-seek")),
    ("Shift-← →", msg!("web-shortcut-range")),
    ("o, Shift-O", msg!("web-shortcut-object-event")),
    ("[  ]", msg!("web-shortcut-speed")),
    ("← → ↑ ↓", msg!("web-shortcut-neighbor")),
    ("o  i", msg!("web-shortcut-parent")),
    ("Enter", msg!("web-shortcut-inspect")),
    ("d", msg!("web-shortcut-diagram")),
    ("+  -  0", msg!("web-shortcut-zoom")),
    ("Esc", msg!("web-close")),
    ("b", msg!("web-shortcut-break")),
    ("t", msg!("web-shortcut-traffic")),
    ("n", msg!("web-shortcut-follow")),
    ("Page Up, Page Down", msg!("web-shortcut-hop")),
    ("p", msg!("web-present")),
    ("o  s  r", msg!("web-shortcut-lecture")),
    ("x  w", msg!("web-shortcut-improvise")),
    ("b  .", msg!("web-shortcut-blank")),
    ("F5", msg!("web-shortcut-full-screen")),
    ("Shift-Page Up, Shift-Page Down", msg!("web-shortcut-scene")),
    ("m", msg!("web-shortcut-bookmark")),
    ("/", msg!("web-shortcut-terminal")),
    ("f", msg!("web-shortcut-tree")),
    ("1–9", msg!("web-shortcut-group")),
    ("?", msg!("web-shortcut-help")),
    ("Ctrl-K", msg!("web-shortcut-find")),
    ("Ctrl-`", msg!("web-shortcut-terminal-global")),
    ("Ctrl-Enter", msg!("web-shortcut-apply")),
];

#[cfg(test)]
mod tests {
    use super::*;

    fn check(key: &str, want: Option<Shortcut>) {
        assert_eq!(parse_key(key), want, "{key}");
    }

    #[test]
    fn digits_choose_diagrams() {
        check("1", Some(Shortcut::Diagram(1)));
        check("9", Some(Shortcut::Diagram(9)));
        check("0", Some(Shortcut::Zoom(0)));
    }
    #[test]
    fn space_comma_and_dot_move_time() {
        check(" ", Some(Shortcut::Time(Playback::Toggle)));
        check(".", Some(Shortcut::Time(Playback::Step)));
        check(",", Some(Shortcut::Time(Playback::Back)));
        assert_eq!(Playback::Toggle.command(true), Command::Clock(Clock::Pause));
        assert_eq!(Playback::Toggle.command(false), Command::Clock(Clock::Play));
    }
    #[test]
    fn ignores_browser_keys() {
        check("Tab", None);
        check("F5", None);
    }
}
