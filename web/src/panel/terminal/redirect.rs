//! Sends what is typed while the output has focus to the input field, as in any terminal.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::hidden_input;
use super::input::{InputProps, press_key};
use crate::canvas::found;
use crate::page::Bus;

/// The circumstances of a key press in the output.
#[derive(Clone, Copy, Default)]
struct KeyContext {
    ctrl: bool,
    meta: bool,
    is_on_button: bool,
    has_selection: bool,
    has_input: bool,
}

/// Returns the output's `keydown` handler.
pub fn redirect_typing(bus: Bus, input: InputProps) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let field = found(&format!("#{}", input.id));
        let Some(field) = field.and_then(|field| field.dyn_into::<HtmlElement>().ok()) else {
            return;
        };
        let ordinary = field.dyn_ref::<HtmlTextAreaElement>();
        let hidden = field.dyn_ref::<HtmlInputElement>();
        let text = ordinary.map(HtmlTextAreaElement::value).or(hidden.map(HtmlInputElement::value));

        let target = event.target_dyn_into::<Element>();
        let selection = web_sys::window().and_then(|window| window.get_selection().ok().flatten());
        let context = KeyContext {
            // Windows reports AltGr, which types characters, as Ctrl-Alt.
            ctrl: event.ctrl_key() && !event.alt_key(),
            meta: event.meta_key(),
            is_on_button: target.is_some_and(|target| target.tag_name() == "BUTTON"),
            has_selection: selection.is_some_and(|selection| !selection.is_collapsed()),
            has_input: text.is_some_and(|text| !text.is_empty()),
        };
        if !is_for_input(&event.key(), context) {
            return;
        }

        // The browser types into whatever has focus after this event, so focus can't wait for a
        // timer. Focusing a text field can't fail.
        let _ = field.focus();
        if let Some(field) = ordinary {
            press_key(&bus, &input, field, &event);
        } else if let Some(field) = hidden {
            hidden_input::press_key(&bus, &input, field, &event);
        }

        // The page would take `/` for its shortcut.
        event.stop_propagation();
    })
}

/// Returns whether a key belongs to the input field. Those that scroll, copy or press a button don't.
fn is_for_input(key: &str, context: KeyContext) -> bool {
    match key {
        "v" => true,
        _ if context.meta => false,
        "c" if context.ctrl => !context.has_selection,
        _ if context.ctrl => matches!(key, "d" | "l" | "u"),
        "Enter" => !context.is_on_button,
        " " => !context.is_on_button && context.has_input,
        "Backspace" | "Dead" | "Process" => true,
        _ => key.chars().count() == 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(context: KeyContext, for_input: &[&str], for_output: &[&str]) {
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
        check(KeyContext::default(), &["l", "/", "ä", "Backspace", "Enter"], &scrolling);
    }

    #[test]
    fn space_continues_a_command() {
        check(KeyContext { has_input: true, ..KeyContext::default() }, &[" "], &[]);
    }

    #[test]
    fn a_link_keeps_the_keys_that_press_it() {
        let on_link = KeyContext { is_on_button: true, has_input: true, ..KeyContext::default() };
        check(on_link, &["l"], &["Enter", " "]);
    }

    #[test]
    fn ctrl_c_copies_a_selection_and_otherwise_interrupts() {
        let ctrl = KeyContext { ctrl: true, ..KeyContext::default() };
        check(ctrl, &["c", "d", "v"], &["a", "f", "k"]);
        check(KeyContext { has_selection: true, ..ctrl }, &["v"], &["c"]);
        check(KeyContext { meta: true, ..KeyContext::default() }, &["v"], &["c", "a"]);
    }
}
