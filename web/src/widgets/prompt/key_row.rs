//! The keys that an on-screen keyboard lacks or hides, for the terminal and the editor.

use i18n::t;
use serde::Serialize;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::field::simulate;
use crate::page::use_language;
use crate::platform::dom;
use crate::platform::js::property;

const PUNCTUATION: [&str; 21] = [
    "-", "/", "|", ":", "=", ".", "'", "\"", "$", "~", "_", "*", ">", "<", "&", "!", "\\", "{",
    "}", "[", "]",
];

/// The options of a `KeyboardEvent`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct KeyOptions {
    key: &'static str,
    ctrl_key: bool,
    bubbles: bool,
    cancelable: bool,
    composed: bool,
}

/// Renders the row. The style sheet shows it on a touch screen, while its pane has the focus.
#[component]
pub fn KeyRow() -> Html {
    use_language();
    let button = |label: &'static str, key: &'static str, has_ctrl: bool| {
        html! { <button type="button" onclick={move |_| press(key, has_ctrl)}>{ label }</button> }
    };

    // If the field lost the focus, the keyboard would close.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! {
        <div class="key-row" role="group" aria-label={t!("web-terminal-key-row")} {onmousedown}>
            { button("Esc", "Escape", false) }
            { button("Tab", "Tab", false) }
            { button("Ctrl-C", "c", true) }
            { button("↑", "ArrowUp", false) }
            { button("↓", "ArrowDown", false) }
            { for PUNCTUATION.map(|key| button(key, key, false)) }
            { button("Ctrl-D", "d", true) }
            { button("Ctrl-R", "r", true) }
        </div>
    }
}

fn press(key: &'static str, ctrl_key: bool) {
    let options = KeyOptions { key, ctrl_key, bubbles: true, cancelable: true, composed: true };
    if let (Ok(options), Some(field)) = (serde_wasm_bindgen::to_value(&options), focused_element())
    {
        simulate(&options, &field);
    }
}

/// Returns the element with the focus, also inside the editor's shadow DOM.
fn focused_element() -> Option<Element> {
    let outer = dom::document()?.active_element()?;
    let inner = property(&property(&outer, "shadowRoot"), "activeElement");
    Some(inner.dyn_into().unwrap_or(outer))
}
