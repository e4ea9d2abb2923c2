//! Sends typing to the prompt while the terminal is open: from its output, as in any terminal, and
//! from whatever was clicked. Someone who moves the focus with the keyboard keeps the shortcuts.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom::found;
use crate::platform::focus::focus_now;
use crate::platform::keys::is_typing;
use crate::platform::window_events::use_window_capture;
use crate::widgets::prompt::{Field, forward};

/// The prompt, unless a pager covers it.
const PROMPT: &str = ".shell:not(:has(> .pager)) #command";
/// What has its own use for letters, apart from text fields and dialogs.
const OWN_KEYS: &str = ".menu[open], .pager, .app.present, .scene-stage";

/// Where a key was pressed.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum KeyOrigin {
    #[default]
    Terminal,
    Timeline,
    Elsewhere,
}

/// The circumstances of a key press.
#[derive(Clone, Copy, Default)]
struct RedirectContext {
    place: KeyOrigin,
    ctrl: bool,
    meta: bool,
    is_on_button: bool,
    has_selection: bool,
    has_input: bool,
}

/// Takes the prompt's keys before any shortcut sees them.
#[hook]
pub fn use_redirected_typing() {
    let is_after_click = use_memo((), |()| Cell::new(false));

    {
        let is_after_click = is_after_click.clone();
        use_window_capture("pointerdown", move |_| is_after_click.set(true));
    }

    use_window_capture("keydown", move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        let Some(target) = event.target_dyn_into::<Element>() else { return };
        if target.id() == "command" || key.key() == "Tab" {
            is_after_click.set(false);
        } else if !is_typing(key) {
            redirect(key, &target, is_after_click.get());
        }
    });
}

fn redirect(event: &KeyboardEvent, target: &Element, is_after_click: bool) {
    let is_in = |selector| target.closest(selector).is_ok_and(|ancestor| ancestor.is_some());
    let Some(field) = found(PROMPT) else { return };
    if is_in(OWN_KEYS) || !(is_after_click || is_in(".terminal") || target.tag_name() == "BODY") {
        return;
    }

    let place = if is_in(".terminal") {
        KeyOrigin::Terminal
    } else if is_in(".timeline") {
        KeyOrigin::Timeline
    } else {
        KeyOrigin::Elsewhere
    };

    let selection = web_sys::window().and_then(|window| window.get_selection().ok().flatten());
    let context = RedirectContext {
        place,
        // Windows reports AltGr, which types characters, as Ctrl-Alt.
        ctrl: event.ctrl_key() && !event.alt_key(),
        meta: event.meta_key(),
        is_on_button: is_in("button, summary"),
        has_selection: selection.is_some_and(|selection| !selection.is_collapsed()),
        has_input: !Field::new(field.clone().into()).line().text.is_empty(),
    };

    // The prompt of a closed terminal can't take the focus.
    if is_for_input(&event.key(), context) && focus_now(PROMPT) {
        forward(event, &field);
    }
}

/// Returns whether a key belongs to the input field. Those that scroll, copy or press a button don't.
fn is_for_input(key: &str, context: RedirectContext) -> bool {
    let is_in_terminal = context.place == KeyOrigin::Terminal;
    match key {
        "v" if is_in_terminal => true,
        _ if context.meta => false,
        "c" if context.ctrl => !context.has_selection,
        _ if context.ctrl => is_in_terminal && matches!(key, "d" | "l" | "p" | "r" | "u"),
        "," | "." | "[" | "]" if context.place == KeyOrigin::Timeline => false,
        // As a shortcut, it leads to the prompt too.
        "/" => is_in_terminal || context.has_input,
        "Enter" => is_in_terminal && !context.is_on_button,
        " " => !context.is_on_button && context.has_input,
        "Backspace" | "Dead" | "Process" => true,
        _ => key.chars().count() == 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(context: RedirectContext, for_input: &[&str], for_output: &[&str]) {
        for key in for_input {
            assert!(is_for_input(key, context), "{key}");
        }
        for key in for_output {
            assert!(!is_for_input(key, context), "{key}");
        }
    }

    #[test]
    fn text_is_typed_and_navigation_keys_scroll() {
        let scrolling = ["ArrowUp", "PageDown", "Home", " ", "Tab", "Shift"];
        check(RedirectContext::default(), &["l", "/", "ä", "Backspace", "Enter"], &scrolling);
    }

    #[test]
    fn after_a_click_letters_are_typed_and_playback_keys_stay() {
        let diagram = RedirectContext { place: KeyOrigin::Elsewhere, ..RedirectContext::default() };
        check(diagram, &["b", "p", "v", "3", "."], &[" ", "/", "Enter", "Escape", "ArrowLeft"]);
        check(RedirectContext { ctrl: true, ..diagram }, &["c"], &["k", "r", "v", "z"]);
        check(RedirectContext { place: KeyOrigin::Timeline, ..diagram }, &["k"], &[".", "]"]);
    }

    #[test]
    fn space_continues_a_command() {
        check(RedirectContext { has_input: true, ..RedirectContext::default() }, &[" "], &[]);
    }

    #[test]
    fn a_link_keeps_the_keys_that_press_it() {
        let on_link =
            RedirectContext { is_on_button: true, has_input: true, ..RedirectContext::default() };
        check(on_link, &["l"], &["Enter", " "]);
    }

    #[test]
    fn ctrl_c_copies_a_selection_and_otherwise_interrupts() {
        let ctrl = RedirectContext { ctrl: true, ..RedirectContext::default() };
        check(ctrl, &["c", "d", "v"], &["a", "f", "k"]);
        check(RedirectContext { has_selection: true, ..ctrl }, &["v"], &["c"]);
        check(RedirectContext { meta: true, ..RedirectContext::default() }, &["v"], &["c", "a"]);
    }
}
