//! Which key runs which editing command.

use super::line::Motion;
use super::search::Direction;

/// A key press, as the browser reports it.
#[derive(Clone, Debug, Default)]
pub struct KeyPress {
    /// The character, or a name such as `Enter`.
    pub name: String,
    /// The key's place on a US keyboard, such as `KeyA`.
    pub code: String,
    /// Whether Ctrl is held. Windows reports AltGr as Ctrl and Alt.
    pub ctrl: bool,
    /// Whether Alt or Option is held.
    pub alt: bool,
    /// Whether Shift is held.
    pub shift: bool,
    /// Whether Cmd or the Windows key is held.
    pub meta: bool,
    /// Whether Alt types characters, as Option and AltGr do.
    pub alt_types: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Move(Motion),
    Delete(Motion),
    DeleteBlanks,
    Kill(Motion),
    Yank,
    YankOlder,
    LastArgument,
    TransposeCharacters,
    TransposeWords,
    ChangeCase(Case),
    Undo,
    Revert,
    Older,
    Newer,
    Oldest,
    Newest,
    Search(Direction),
    Abort,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Case {
    Upper,
    Lower,
    Capital,
}

impl KeyPress {
    /// Returns whether this is Ctrl alone with a letter, which is given in lowercase.
    pub fn is_control(&self, letter: &str) -> bool {
        self.ctrl && !self.alt && !self.meta && !self.shift && self.binding_name() == letter
    }

    /// Returns whether the key enters the line.
    pub fn is_enter(&self) -> bool {
        self.name == "Enter" || self.is_control("j") || self.is_control("m")
    }

    /// Returns whether the key only modifies others.
    pub fn is_modifier(&self) -> bool {
        matches!(&*self.name, "Shift" | "Control" | "Alt" | "AltGraph" | "Meta" | "CapsLock")
    }

    pub(super) fn ends_search(&self) -> bool {
        self.is_enter()
            || matches!(&*self.name, "Tab" | "ArrowLeft" | "ArrowRight" | "Home" | "End")
    }

    pub(super) fn command(&self) -> Option<Command> {
        // With Shift, arrows select and letters are the browser's shortcuts.
        if self.meta || (self.shift && self.name.starts_with(char::is_alphabetic)) {
            return None;
        }

        let is_typed_with_alt = self.alt_types && self.name.chars().count() == 1;
        if self.ctrl {
            // Ctrl with Alt is AltGr on Windows.
            if self.alt { None } else { control_binding(&self.binding_name()) }
        } else if self.alt {
            if is_typed_with_alt { None } else { alt_binding(&self.binding_name()) }
        } else {
            plain_binding(&self.name)
        }
    }

    pub(super) fn command_after_escape(&self) -> Option<Command> {
        if self.ctrl || self.meta || self.name.starts_with("Arrow") {
            return None;
        }
        alt_binding(&self.name.to_ascii_lowercase())
    }

    /// Returns the name in lowercase. A layout without Latin letters uses those of the US layout.
    fn binding_name(&self) -> String {
        match self.code.strip_prefix("Key") {
            Some(letter) if !self.name.is_ascii() => letter.to_ascii_lowercase(),
            _ => self.name.to_ascii_lowercase(),
        }
    }
}

fn plain_binding(name: &str) -> Option<Command> {
    match name {
        "ArrowUp" => Some(Command::Older),
        "ArrowDown" => Some(Command::Newer),
        _ => None,
    }
}

fn control_binding(name: &str) -> Option<Command> {
    Some(match name {
        "a" => Command::Move(Motion::LineStart),
        "e" => Command::Move(Motion::LineEnd),
        "b" => Command::Move(Motion::Left),
        "f" => Command::Move(Motion::Right),
        "arrowleft" => Command::Move(Motion::WordStart),
        "arrowright" => Command::Move(Motion::WordEnd),
        "h" => Command::Delete(Motion::Left),
        "d" => Command::Delete(Motion::Right),
        "k" => Command::Kill(Motion::LineEnd),
        "u" => Command::Kill(Motion::LineStart),
        "w" => Command::Kill(Motion::ArgumentStart),
        "y" => Command::Yank,
        "t" => Command::TransposeCharacters,
        "_" | "/" | "z" => Command::Undo,
        "p" => Command::Older,
        "n" => Command::Newer,
        "r" => Command::Search(Direction::Older),
        "s" => Command::Search(Direction::Newer),
        "g" => Command::Abort,
        _ => return None,
    })
}

fn alt_binding(name: &str) -> Option<Command> {
    Some(match name {
        "b" | "arrowleft" => Command::Move(Motion::WordStart),
        "f" | "arrowright" => Command::Move(Motion::WordEnd),
        "\\" => Command::DeleteBlanks,
        "d" => Command::Kill(Motion::WordEnd),
        "backspace" => Command::Kill(Motion::WordStart),
        "w" => Command::Kill(Motion::ArgumentStart),
        "y" => Command::YankOlder,
        "." | "_" => Command::LastArgument,
        "t" => Command::TransposeWords,
        "u" => Command::ChangeCase(Case::Upper),
        "l" => Command::ChangeCase(Case::Lower),
        "c" => Command::ChangeCase(Case::Capital),
        "r" => Command::Revert,
        "<" => Command::Oldest,
        ">" => Command::Newest,
        _ => return None,
    })
}
