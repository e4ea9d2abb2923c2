//! The terminal's field for an answer that must not be displayed. It has no history or completion.

use i18n::t;
use yew::prelude::*;

use super::input::InputProps;
use crate::platform::dom::found;
use crate::widgets::prompt::{key_press, use_prompt};

/// Renders a password field, which screen readers and on-screen keyboards don't give away either.
#[component]
pub fn HiddenInput(props: &InputProps) -> Html {
    let prompt = use_prompt(props.prompt_options(true));
    let node = prompt.node.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let Some(key) = key_press(&event) else { return };
        if key.is_enter() {
            prompt.enter();
        } else if !prompt.press(&key) {
            return;
        }
        event.prevent_default();
    };

    html! {
        <div class="line">
            <input id={props.id} ref={node} type="password" autocomplete="off"
                placeholder={t!("web-terminal-hidden-input")} {onkeydown} />
        </div>
    }
}

/// Keeps the focus in the field with this ID when the hidden and the ordinary one replace each other.
#[hook]
pub fn use_kept_focus(id: &'static str, is_hidden: bool) {
    let active = web_sys::window().and_then(|window| window.document()?.active_element());
    let had_focus = active.is_some_and(|element| element.id() == id);

    use_effect_with(is_hidden, move |_| {
        if had_focus && let Some(field) = found(&format!("#{id}")) {
            // A timer would lose keys to the page's shortcuts. Focusing a text field can't fail.
            let _ = field.focus();
        }
    });
}
