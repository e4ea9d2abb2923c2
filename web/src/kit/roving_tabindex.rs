//! Arrow-key navigation for lists in which only one button is a tab stop (roving tabindex).

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::platform::dom::descendants;

/// Moves focus to the previous or next button in the list when an arrow key is pressed.
///
/// The list is the ancestor with `data-roving`, or else the nearest list element. From a tab stop
/// that contains buttons, Down leads to the first of them.
pub fn move_focus(event: KeyboardEvent) {
    if let Some(button) = next_button(&event) {
        event.prevent_default();
        // Focusing a button can't fail.
        let _ = button.focus();
    }
}

fn next_button(event: &KeyboardEvent) -> Option<HtmlElement> {
    let key = event.key();
    let is_backward = match key.as_str() {
        "ArrowUp" | "ArrowLeft" => true,
        "ArrowDown" | "ArrowRight" => false,
        _ => return None,
    };

    let focused: Element = event.target_dyn_into()?;
    let closest = |selector| focused.closest(selector).ok().flatten();
    let list = closest("[data-roving]").or_else(|| closest("ol, pre, dl"))?;
    let buttons = descendants(&list, "button");

    let next = match buttons.iter().position(|button| *button == focused) {
        Some(index) if is_backward => buttons.get(index.checked_sub(1)?),
        Some(index) => buttons.get(index + 1),
        None if key == "ArrowDown" => buttons.iter().find(|button| focused.contains(Some(button))),
        None => None,
    };
    next?.clone().dyn_into().ok()
}
