//! The keys of the stage and the timeline. They work only while one of the two has the focus.

use i18n::{Message, msg};
use protocol::{Clock, Command, TimeCommand};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use crate::kept;

/// A direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// To the left.
    Left,
    /// To the right.
    Right,
    /// Up.
    Up,
    /// Down.
    Down,
}

/// A hand on the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hand {
    /// Play, or pause.
    Toggle,
    /// One event.
    Step,
    /// The event before.
    Back,
}

impl Hand {
    /// The command it means.
    pub fn command(self, playing: bool) -> Command {
        Command::Clock(match self {
            Hand::Toggle if playing => Clock::Pause,
            Hand::Toggle => Clock::Play,
            Hand::Step => Clock::Step,
            Hand::Back => return Command::Time(TimeCommand::Event { back: true, about: None }),
        })
    }
}

/// What a key means on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageKey {
    /// To the neighbour.
    Go(Move),
    /// To what it sits in.
    Owner,
    /// To the first that sits in it.
    Child,
    /// Read about it.
    Inspect,
    /// Read no more.
    Close,
    /// The menu of faults.
    Break,
    /// The last change hop by hop, and its next hop.
    Follow,
    /// The stage alone.
    Present,
    /// The moment gets a name.
    Name,
    /// Requests.
    Trace,
    /// The outline.
    Outline,
    /// The diagram of the selected object.
    Closer,
    /// Larger (1), smaller (-1), or as it fits (0).
    Zoom(i32),
    /// The keys.
    Help,
    /// A diagram, from 0.
    Diagram(usize),
    /// Time.
    Time(Hand),
    /// Faster (1) or slower (-1).
    Speed(i32),
}

/// What a key press means; none for keys that belong to the browser.
pub fn stage_key(event: &KeyboardEvent) -> Option<StageKey> {
    meaning(&plain_key(event)?)
}

/// The key that was pressed, unless it belongs to the browser or is turned off.
pub fn plain_key(event: &KeyboardEvent) -> Option<String> {
    let key = event.key();
    let single = key.chars().count() == 1 && key != " ";
    let own = event.ctrl_key() || event.meta_key() || event.alt_key() || (single && !enabled());
    (!own).then_some(key)
}

/// What a key press takes back or does again, wherever no text is typed.
pub fn undoes(event: &KeyboardEvent) -> Option<TimeCommand> {
    let pressed = (event.ctrl_key() || event.meta_key()) && event.key().eq_ignore_ascii_case("z");
    let undo = if event.shift_key() { TimeCommand::Redo } else { TimeCommand::Undo };
    (pressed && !is_typing(event)).then_some(undo)
}

/// Whether an event belongs to a field or to a window over the page.
pub fn is_typing(event: &Event) -> bool {
    // The editor has a tree of its own, of which the target of an event tells nothing.
    event.composed_path().iter().filter_map(|step| step.dyn_into::<Element>().ok()).any(|element| {
        element
            .matches("input, textarea, select, dialog, [contenteditable], .editor .code")
            .unwrap_or(false)
    })
}

/// Whether a key press asks for the terminal: a slash, wherever no text is typed.
pub fn wants_terminal(event: &KeyboardEvent) -> bool {
    plain_key(event).as_deref() == Some("/") && !is_typing(event)
}

/// Whether a key press asks to find something: Ctrl-K, unless a field has taken it for itself.
pub fn wants_to_find(event: &KeyboardEvent) -> bool {
    (event.ctrl_key() || event.meta_key()) && event.key() == "k" && !event.default_prevented()
}

const SETTING: &str = "single-keys";

/// Whether keys without Ctrl or Alt mean something. Who speaks to the computer may not want that.
pub fn enabled() -> bool {
    kept::get(SETTING).as_deref() != Some("off")
}

/// Turns them on or off, and keeps the choice in the browser.
pub fn set_enabled(on: bool) {
    kept::set(SETTING, if on { "on" } else { "off" });
}

fn meaning(key: &str) -> Option<StageKey> {
    Some(match key {
        "ArrowLeft" => StageKey::Go(Move::Left),
        "ArrowRight" => StageKey::Go(Move::Right),
        "ArrowUp" => StageKey::Go(Move::Up),
        "ArrowDown" => StageKey::Go(Move::Down),
        "o" => StageKey::Owner,
        "i" => StageKey::Child,
        "Enter" => StageKey::Inspect,
        "Escape" => StageKey::Close,
        "b" => StageKey::Break,
        "t" => StageKey::Trace,
        "n" => StageKey::Follow,
        "p" => StageKey::Present,
        "m" => StageKey::Name,
        "f" => StageKey::Outline,
        "d" => StageKey::Closer,
        "+" | "=" => StageKey::Zoom(1),
        "-" => StageKey::Zoom(-1),
        "0" => StageKey::Zoom(0),
        "?" => StageKey::Help,
        " " => StageKey::Time(Hand::Toggle),
        "." => StageKey::Time(Hand::Step),
        "," => StageKey::Time(Hand::Back),
        "[" => StageKey::Speed(-1),
        "]" => StageKey::Speed(1),
        _ => {
            let digit = key.parse::<usize>().ok().filter(|n| (1..=9).contains(n))?;
            StageKey::Diagram(digit - 1)
        }
    })
}

/// The keys and what they do, for the help.
pub const HELP: [(&str, Message); 26] = [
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
    ("p", msg!("web-header-present")),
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

    fn check(key: &str, want: Option<StageKey>) {
        assert_eq!(meaning(key), want, "{key}");
    }

    #[test]
    fn digits_choose_diagrams() {
        check("1", Some(StageKey::Diagram(0)));
        check("9", Some(StageKey::Diagram(8)));
        check("0", Some(StageKey::Zoom(0)));
    }
    #[test]
    fn space_comma_and_dot_move_time() {
        check(" ", Some(StageKey::Time(Hand::Toggle)));
        check(".", Some(StageKey::Time(Hand::Step)));
        check(",", Some(StageKey::Time(Hand::Back)));
        assert_eq!(Hand::Toggle.command(true), Command::Clock(Clock::Pause));
        assert_eq!(Hand::Toggle.command(false), Command::Clock(Clock::Play));
    }
    #[test]
    fn tab_stays_with_the_browser() {
        check("Tab", None);
        check("F5", None);
    }
}
