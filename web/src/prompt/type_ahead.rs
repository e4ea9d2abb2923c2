//! Keeps what is typed between asking for a prompt and its appearance. On a first visit, the
//! terminal's code can still be downloading. `web/loader/type-ahead.js` keeps the keys that wait for
//! an editor.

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
            } else if is_for_prompt(&event, !held.borrow().is_empty()) {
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

fn is_for_prompt(event: &KeyboardEvent, has_typed: bool) -> bool {
    let key = event.key();
    let is_shortcut = event.meta_key() || (event.ctrl_key() && !event.alt_key());
    match key.as_str() {
        _ if is_shortcut => false,
        // As at the prompt, Tab leaves only an empty line.
        "Tab" => has_typed && !event.shift_key(),
        "Enter" | "Backspace" => true,
        _ => key.starts_with("Arrow") || key.chars().count() == 1,
    }
}
