//! Arrow-key navigation for lists in which only one button is a tab stop (roving tabindex).

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Moves focus to the previous or next button in the list when an arrow key is pressed.
pub fn move_focus(event: KeyboardEvent) {
    let back = match event.key().as_str() {
        "ArrowUp" | "ArrowLeft" => true,
        "ArrowDown" | "ArrowRight" => false,
        _ => return,
    };
    let Some(button) = event.target_dyn_into::<Element>() else { return };
    let list = button.closest("ol, pre, dl").ok().flatten();
    let Some(all) = list.and_then(|list| list.query_selector_all("button").ok()) else { return };
    let at = (0..all.length()).find(|at| all.item(*at).as_ref() == Some(button.as_ref()));
    let next = at.and_then(|at| if back { at.checked_sub(1) } else { Some(at + 1) });
    if let Some(next) = next.and_then(|at| all.item(at)?.dyn_into::<HtmlElement>().ok()) {
        event.prevent_default();
        // Focusing a button can't fail.
        let _ = next.focus();
    }
}
