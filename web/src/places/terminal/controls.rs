//! The terminal's buttons. They lie over the free end of the prompt's line.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, TerminalCommand};
use yew::prelude::*;

use crate::gate::Cleared;
use crate::gate::clipboard::copy;
use crate::kit::icon::{self, icon};
use crate::page::terminal::entry::transcript;
use crate::page::terminal::screen::{TerminalAction, TerminalScreen, TerminalTab};
use crate::page::{Action, Bus, use_language};
use crate::platform::focus::{PROMPT, focus};

/// Properties of [`Controls`].
#[derive(Clone, PartialEq, Properties)]
pub struct ControlsProps {
    pub screen: Rc<TerminalScreen>,
    /// The index of the tab.
    pub at: usize,
    /// The IDs of its running commands.
    pub running: Rc<[u32]>,
}

/// Renders Stop while a command runs, and the other buttons in the open tab once they are of use.
#[component]
pub fn Controls(props: &ControlsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let ControlsProps { screen, at, running } = props;
    let tab = &screen.tabs[*at];

    let stop = {
        let send = bus.send.clone();
        let running = running.clone();
        Callback::from(move |_: MouseEvent| {
            for &id in running.iter() {
                send.emit(Command::Terminal(TerminalCommand::Interrupt { id }));
            }
        })
    };

    // Like a real terminal's, a tab that closes ends its commands.
    let close = {
        let stop = stop.clone();
        let close = act(TerminalAction::Close(*at), &bus);
        Callback::from(move |event: MouseEvent| {
            close.emit(event.clone());
            stop.emit(event);
        })
    };

    html! {
        <div class="terminal-controls">
            if !running.is_empty() {
                <button type="button" class="stop" onclick={stop}>{ t!("web-terminal-stop") }</button>
            }
            if *at == screen.open {
                if !tab.entries.is_empty() {
                    <CopyOutput tab={tab.clone()} />
                }
                if screen.tabs.len() > screen.shown().len() {
                    { tab_buttons(screen, &bus) }
                }
                if screen.tabs.len() > 1 {
                    { icon_button(icon::CLOSE, t!("web-terminal-close"), close) }
                } else if !tab.entries.is_empty() {
                    { icon_button(icon::SPLIT, t!("web-terminal-split"), act(TerminalAction::Add, &bus)) }
                }
            }
        </div>
    }
}

/// Returns a click handler that changes the terminal, and returns the focus to its prompt.
pub fn act(action: TerminalAction, bus: &Bus) -> Callback<MouseEvent> {
    let act = bus.act.clone();
    Callback::from(move |_| {
        act.emit(Action::Terminal(action.clone()));
        focus(PROMPT);
    })
}

fn icon_button(path: &'static str, label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button icon" aria-label={label} title={label} {onclick}>{ icon(path) }</button> }
}

/// Renders a button for each tab. A reopened run can have more tabs than are on screen.
fn tab_buttons(screen: &TerminalScreen, bus: &Bus) -> Html {
    html! {
        <div class="shells" role="group" aria-label={t!("web-terminal-tabs")}>
            { for screen.tabs.iter().enumerate().map(|(at, tab)| html! {
                <button key={tab.number} type="button" aria-pressed={(at == screen.open).to_string()}
                    aria-label={t!("web-terminal-tab", number = tab.number)}
                    onclick={act(TerminalAction::Open(at), bus)}>{ tab.number }</button>
            }) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyOutputProps {
    tab: Rc<TerminalTab>,
}

/// Renders the button that copies a tab. The text is built on click, because it can be long.
#[component]
fn CopyOutput(props: &CopyOutputProps) -> Html {
    use_language();
    let copied = use_state(|| None::<Rc<TerminalTab>>);
    let tab = props.tab.clone();
    let set_copied = copied.setter();
    let onclick = Callback::from(move |_: MouseEvent| {
        set_copied.set(copy(&Cleared::on_screen(transcript(&tab.entries))).then(|| tab.clone()))
    });

    html! {
        <>
            <span role="status">{ if copied.as_ref() == Some(&props.tab) { t!("web-copied") } else { "" } }</span>
            <button type="button" {onclick}>{ t!("web-copy") }</button>
        </>
    }
}
