//! Buttons that several places have.

use i18n::t;
use protocol::{Command, FuturesCommand, Key, TimeCommand, UserAction, Value};
use yew::prelude::*;

use crate::gate::Cleared;
use crate::gate::clipboard::copy;
use crate::page::{Action, Bus, DialogAction, use_language};
use crate::platform::focus::{self, focus};
use crate::platform::language::tag;
use crate::platform::menus::{close_menu, close_menus};

/// Renders a toggle button that switches to the language `code`.
pub fn language_button(code: &str, label: &str, bus: &Bus) -> Html {
    let is_current = bus.language == code;
    let lang = tag(code).to_owned();
    let code = AttrValue::from(code.to_owned());
    let onclick = bus.set_language.reform(move |_: MouseEvent| code.clone());

    html! {
        <button type="button" class={classes!(is_current.then_some("open"))} aria-pressed={is_current.to_string()}
                {lang} {onclick}>{ label }</button>
    }
}

/// Renders the button of an action on the cluster.
pub fn action_button(action: &protocol::Action, bus: &Bus) -> Html {
    let class = classes!("button", (!action.expect.is_empty()).then_some("harm"));
    let title = match &action.deed {
        UserAction::Run(line) | UserAction::Open(line) => line.clone(),
        UserAction::Fault(_) => action.expect.clone(),
    };

    let label = action.label.clone();
    let bus = bus.clone();
    let action = action.clone();
    html! { <button type="button" {class} {title} onclick={move |_| bus.act_on(&action)}>{ label }</button> }
}

/// Renders a button that changes only the page.
pub fn page_button(class: &'static str, label: &str, action: Action, bus: &Bus) -> Html {
    html! { <button type="button" {class} onclick={bus.act.reform(move |_| action.clone())}>{ label }</button> }
}

/// Renders a value as a button that shows who set it. A list of them has one tab stop.
pub fn value_button(text: &str, key: &Key, value: Value, is_tab_stop: bool, bus: &Bus) -> Html {
    if bus.diagnosis.is_off() {
        return html! { text };
    }

    let bus = bus.clone();
    let key = key.clone();
    let onclick = move |_| bus.who(&key, &value);
    html! {
        <button type="button" class="link value" title={t!("web-details-who")} tabindex={if is_tab_stop { "0" } else { "-1" }} {onclick}>
            { text }
        </button>
    }
}

/// Properties of [`CopyButton`].
#[derive(Clone, PartialEq, Properties)]
pub struct CopyButtonProps {
    /// The text to copy.
    pub text: Cleared,
    /// The button's label.
    pub label: AttrValue,
    /// Whether to style it as the primary button.
    #[prop_or_default]
    pub primary: bool,
}

/// Renders a button that copies text and confirms it.
#[component]
pub fn CopyButton(props: &CopyButtonProps) -> Html {
    use_language();
    let copied = use_state(|| None::<Cleared>);
    let onclick = {
        let copied = copied.setter();
        let text = props.text.clone();
        Callback::from(move |_: MouseEvent| {
            copied.set(copy(&text).then(|| text.clone()));
        })
    };

    let is_copied = copied.as_ref() == Some(&props.text);
    html! {
        <>
            <button type="button" class={classes!("button", props.primary.then_some("primary"))} {onclick}>{ &props.label }</button>
            <span role="status">{ if is_copied { t!("web-copied") } else { "" } }</span>
        </>
    }
}

/// Returns a click handler that sends a command and closes any open menu.
pub fn on_futures_click(bus: &Bus, command: FuturesCommand) -> Callback<MouseEvent> {
    bus.send.reform(move |_| {
        close_menus();
        Command::Time(TimeCommand::Futures(command))
    })
}

/// Renders the button that forks the displayed moment.
pub fn futures_button(bus: &Bus) -> Html {
    // The button's panel steps aside for the futures.
    let onclick = on_futures_click(bus, FuturesCommand::Open).reform(|event| {
        focus::focus("#end-futures");
        event
    });

    html! {
        <button type="button" class="button outlined" title={t!("futures-open-hint")} {onclick}>
            { t!("futures-open") }
        </button>
    }
}

/// Returns the click handler of an item that opens a dialog. `summary` selects its menu's button.
pub fn open_dialog(summary: &'static str, action: DialogAction, bus: &Bus) -> Callback<MouseEvent> {
    bus.act.reform(move |_| {
        close_menu(summary);
        Action::Dialog(action.clone())
    })
}

/// Renders a button that sends a time command and closes any open menu.
pub fn time_button(bus: &Bus, label: &'static str, command: TimeCommand) -> Html {
    let send = bus.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        send.emit(Command::Time(command.clone()));
        close_menus();
        // The button's pane steps aside for a comparison.
        if matches!(command, TimeCommand::Compare(_)) {
            focus("#end-futures");
        }
    });
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}
