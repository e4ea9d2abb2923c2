//! Keeps what is typed between asking for a prompt and its appearance. On a first visit, the
//! terminal's code can still be downloading.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::field::{forward, simulate};
use crate::canvas::{awaited_focus, focus_now, found};
use crate::deferred;
use crate::window_events::{use_window_capture, use_window_event};

const PROMPTS: [&str; 2] = ["#command", "#present-command"];

/// Holds keys back while the focus is on its way to a prompt, and presses them when it arrives.
#[hook]
pub fn use_type_ahead() {
    let held = use_mut_ref(Vec::<KeyboardEvent>::new);
    {
        let held = held.clone();
        use_window_capture("keydown", move |event| {
            let Some(prompt) = awaited_focus().filter(|it| PROMPTS.contains(it)) else { return };
            let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };

            if focus_now(prompt)
                && let Some(field) = found(prompt)
            {
                forward(&event, &field);
            } else if is_text(&event) {
                event.prevent_default();
                event.stop_immediate_propagation();
                held.borrow_mut().push(event);
            }
        });
    }

    use_window_event("focusin", move |event| {
        let keys = held.take();
        let target: Element = event.target_unchecked_into();
        if PROMPTS.iter().any(|prompt| target.matches(prompt).unwrap_or(false)) {
            deferred::run(|| keys.iter().for_each(|key| simulate(key, &target)));
        }
    });
}

fn is_text(event: &KeyboardEvent) -> bool {
    let key = event.key();
    let is_shortcut = event.meta_key() || (event.ctrl_key() && !event.alt_key());
    !is_shortcut && (key.chars().count() == 1 || key == "Enter" || key == "Backspace")
}
