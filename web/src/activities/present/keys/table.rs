//! Decides what a key does in Present mode.
//!
//! A presentation remote sends Page Up, Page Down, `b` or `.`, and F5 and Escape in turn.

/// What a key does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyAction {
    Next,
    Previous,
    Blank(Blank),
    Unblank,
    /// Shows the screen again, because the key that blanked it was the start of a command.
    KeepTyping,
    FullScreen,
    /// Closes what is open, without leaving Present mode.
    Close,
    /// Clicks the button with this selector.
    Press(&'static str),
    Notes,
    CommandLine,
    Faults,
}

/// Why the screen is blank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Blank {
    Requested,
    /// The key was also typed into the empty command line. Only the next key shows whether it came
    /// from a remote, or began a command such as `base64`.
    Typed,
}

/// What has the keyboard focus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Focus {
    #[default]
    Diagram,
    /// A button that Tab has reached.
    Button,
    /// A slider, or output that scrolls sideways.
    Slider,
    /// A dialog or a drop-down list.
    Popup,
    EmptyCommandLine,
    Text,
    NotesWindow,
}

/// The circumstances of a key press.
#[derive(Clone, Copy, Default)]
pub struct KeyContext {
    pub focus: Focus,
    pub blank: Option<Blank>,
    /// Whether leaving would lose the place in a lecture or a prepared demo.
    pub has_place: bool,
}

/// Returns what a key does, or `None` if it belongs to the focused element.
pub fn action_for(key: &str, context: KeyContext) -> Option<KeyAction> {
    let is_typed = key.chars().count() == 1 || matches!(key, "Enter" | "Backspace" | "Tab");
    let is_from_remote = matches!(
        key,
        "PageDown" | "PageUp" | "ArrowRight" | "ArrowLeft" | "b" | "B" | "." | "F5" | "Escape"
    );

    match context.blank {
        None => action_on_visible_screen(key, context),
        Some(_) if is_from_remote => Some(KeyAction::Unblank),
        Some(Blank::Typed) => is_typed.then_some(KeyAction::KeepTyping),
        Some(Blank::Requested) => is_typed.then_some(KeyAction::Unblank),
    }
}

fn action_on_visible_screen(key: &str, context: KeyContext) -> Option<KeyAction> {
    Some(match (key, context.focus) {
        ("PageDown", _) => KeyAction::Next,
        ("PageUp", _) => KeyAction::Previous,
        ("F5", _) => KeyAction::FullScreen,
        (_, Focus::Text) => return None,

        ("b" | "B" | ".", Focus::EmptyCommandLine) => KeyAction::Blank(Blank::Typed),
        ("b" | "B" | ".", _) => KeyAction::Blank(Blank::Requested),
        ("Escape", Focus::Popup) if context.has_place => KeyAction::Close,
        (_, Focus::Popup) | ("ArrowLeft" | "ArrowRight", Focus::Slider) | (" ", Focus::Button) => {
            return None;
        }

        ("ArrowRight", _) => KeyAction::Next,
        ("ArrowLeft", _) => KeyAction::Previous,
        (" ", _) => KeyAction::Press(".present-bar .play"),
        (_, Focus::EmptyCommandLine) => return None,

        ("Escape", focus) if context.has_place || focus == Focus::NotesWindow => KeyAction::Close,
        ("o", _) => KeyAction::Press("#overview"),
        ("r", _) => KeyAction::Press("#reset-step"),
        ("w", _) => KeyAction::Press("#skip-wait"),
        ("m", _) => KeyAction::Press("#add-bookmark"),
        ("s", _) => KeyAction::Notes,
        ("/", _) => KeyAction::CommandLine,
        ("x", _) => KeyAction::Faults,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::Focus::*;
    use super::*;

    const ANYWHERE: &[Focus] =
        &[Diagram, Button, Slider, Popup, EmptyCommandLine, Text, NotesWindow];

    #[track_caller]
    fn check(keys: &[&str], places: &[Focus], blank: Option<Blank>, expected: Option<KeyAction>) {
        for key in keys {
            for &focus in places {
                let context = KeyContext { focus, blank, has_place: true };
                assert_eq!(action_for(key, context), expected, "{key} in {focus:?}");
            }
        }
    }

    #[test]
    fn a_bookmark_needs_no_focus_in_the_diagram() {
        check(&["m"], &[Diagram, Button, Slider], None, Some(KeyAction::Press("#add-bookmark")));
        check(&["m"], &[EmptyCommandLine, Text], None, None);
    }

    #[test]
    fn the_page_keys_and_f5_work_whatever_has_the_focus() {
        check(&["PageDown"], ANYWHERE, None, Some(KeyAction::Next));
        check(&["PageUp"], ANYWHERE, None, Some(KeyAction::Previous));
        check(&["F5"], ANYWHERE, None, Some(KeyAction::FullScreen));
    }

    #[test]
    fn b_and_period_blank_the_screen_except_in_text() {
        let places = [Diagram, Button, Slider, Popup, NotesWindow];
        check(&["b", "."], &places, None, Some(KeyAction::Blank(Blank::Requested)));
        check(&["b", "."], &[Text], None, None);
    }

    #[test]
    fn on_a_blank_screen_a_remote_only_unblanks() {
        for blank in [Some(Blank::Requested), Some(Blank::Typed)] {
            let keys = ["PageDown", "PageUp", "b", ".", "F5", "Escape"];
            check(&keys, ANYWHERE, blank, Some(KeyAction::Unblank));
            check(&["Shift", "ArrowDown"], ANYWHERE, blank, None);
        }
    }

    #[test]
    fn a_command_can_start_with_a_blanking_key() {
        check(&["b", "."], &[EmptyCommandLine], None, Some(KeyAction::Blank(Blank::Typed)));
        check(&["a", "/", "Enter"], &[Text], Some(Blank::Typed), Some(KeyAction::KeepTyping));
    }

    #[test]
    fn escape_leaves_only_if_there_is_no_place_to_lose() {
        check(
            &["Escape"],
            &[Diagram, Button, Slider, Popup, NotesWindow],
            None,
            Some(KeyAction::Close),
        );
        assert_eq!(action_for("Escape", KeyContext::default()), None);
    }

    #[test]
    fn controls_keep_their_own_keys() {
        check(&["x", "w", "s", "Escape"], &[Text, EmptyCommandLine], None, None);
        check(&["ArrowLeft", "ArrowRight"], &[Text, Slider, Popup], None, None);
        check(&[" "], &[Text, Button, Popup], None, None);
    }
}
