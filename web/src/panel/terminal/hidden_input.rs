//! The terminal's field for an answer that must not be displayed. It has no history or completion.

use i18n::t;
use protocol::{Command, TerminalCommand};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::input::InputProps;
use crate::canvas::found;
use crate::page::Bus;

/// Renders a password field, which screen readers and on-screen keyboards don't give away either.
#[component]
pub fn HiddenInput(props: &InputProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let onkeydown = {
        let props = props.clone();
        move |event: KeyboardEvent| press_key(&bus, &props, &event.target_unchecked_into(), &event)
    };

    html! {
        <div class="line">
            <input id={props.id} type="password" autocomplete="off"
                placeholder={t!("web-terminal-hidden-input")} {onkeydown} />
        </div>
    }
}

/// Handles a key that was pressed in the field, or in the output above it.
pub fn press_key(bus: &Bus, props: &InputProps, field: &HtmlInputElement, event: &KeyboardEvent) {
    let Some(id) = props.reads else { return };
    let text = field.value();
    let is_control = event.ctrl_key() && !event.alt_key();

    let command = match event.key().as_str() {
        "Enter" => Some(TerminalCommand::Input { id, text: text + "\n" }),
        "c" if is_control => Some(TerminalCommand::Interrupt { id }),
        "d" if is_control && text.is_empty() => {
            Some(TerminalCommand::Input { id, text: "\u{4}".into() })
        }
        "u" if is_control => None,
        _ => return,
    };

    event.prevent_default();
    field.set_value("");
    if let Some(command) = command {
        props.sends.emit(());
        bus.send.emit(Command::Terminal(command));
    }
}

/// Keeps the focus in the field with this ID when the hidden and the ordinary one replace each other.
#[hook]
pub fn use_kept_focus(id: &'static str, is_hidden: bool) {
    let active = web_sys::window().and_then(|window| window.document()?.active_element());
    let had_focus = active.is_some_and(|element| element.id() == id);

    use_effect_with(is_hidden, move |_| {
        let field = found(&format!("#{id}")).and_then(|field| field.dyn_into::<HtmlElement>().ok());
        if had_focus && let Some(field) = field {
            // A timer would lose keys to the page's shortcuts. Focusing a text field can't fail.
            let _ = field.focus();
        }
    });
}
