//! Keeps what is typed between asking for a prompt and its appearance. Its pane can be hidden, or
//! its code can still be downloading. `web/loader/type-ahead.js` keeps the keys that wait for an editor.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::field::{forward, insert_text, simulate};
use crate::operations::import::text_of;
use crate::platform::dom::{found, matches_selector};
use crate::platform::focus::{awaited_focus, focus_now};
use crate::platform::keys::is_typing;
use crate::platform::window_events::{use_window_capture, use_window_event};

const PROMPTS: [&str; 2] = ["#command", "#present-command"];

enum HeldInput {
    Key(KeyboardEvent),
    Pasted(String),
}

/// Holds keys back while the focus is on its way to a prompt, and presses them when it arrives.
#[hook]
pub fn use_type_ahead() {
    let held = use_mut_ref(Vec::new);

    {
        let held = held.clone();
        use_window_capture("keydown", move |event| {
            let Some(prompt) = awaited_prompt() else { return };
            let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };

            if focus_now(prompt)
                && let Some(field) = found(prompt)
            {
                forward(&event, &field);
            } else if is_for_prompt(&event, !held.borrow().is_empty()) {
                event.prevent_default();
                event.stop_immediate_propagation();
                held.borrow_mut().push(HeldInput::Key(event));
            }
        });
    }

    {
        let held = held.clone();
        use_window_capture("paste", move |event| {
            if awaited_prompt().is_some()
                && !is_typing(&event)
                && let Some(text) = text_of(&event, "clipboardData")
            {
                event.stop_immediate_propagation();
                held.borrow_mut().push(HeldInput::Pasted(text));
            }
        });
    }

    use_window_event("focusin", move |event| {
        let inputs = held.take();
        let target: Element = event.target_unchecked_into();
        if PROMPTS.iter().any(|prompt| matches_selector(&target, prompt)) {
            for input in inputs {
                match input {
                    HeldInput::Key(key) => simulate(&key, &target),
                    HeldInput::Pasted(text) => insert_text(&text),
                }
            }
        }
    });
}

fn awaited_prompt() -> Option<&'static str> {
    awaited_focus().filter(|selector| PROMPTS.contains(selector))
}

fn is_for_prompt(event: &KeyboardEvent, has_typed: bool) -> bool {
    let key = event.key();
    let is_shortcut = event.meta_key() || (event.ctrl_key() && !event.alt_key());
    match key.as_str() {
        _ if is_shortcut => false,
        // As at the prompt, Tab completes what was typed, and moves the focus if the line is empty.
        "Tab" => has_typed && !event.shift_key(),
        "Enter" | "Backspace" | "Delete" | "Home" | "End" => true,
        _ => key.starts_with("Arrow") || key.chars().count() == 1,
    }
}
