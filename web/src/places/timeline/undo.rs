//! The Undo and Redo buttons.

use i18n::t;
use protocol::{Command, TimeCommand};
use yew::prelude::*;

use crate::page::Bus;

const UNDO_ICON: &str = "M6 2 2 6l4 4M2.5 6H10a4 4 0 0 1 0 8H7";
const REDO_ICON: &str = "m10 2 4 4-4 4M13.5 6H6a4 4 0 0 0 0 8h3";

/// Properties of [`Undo`].
#[derive(Clone, PartialEq, Properties)]
pub struct UndoProps {
    /// Descriptions of the action to undo and the action to redo.
    pub undo: [Option<String>; 2],
}

/// Renders the Undo and Redo buttons.
#[component]
pub fn Undo(props: &UndoProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let [undo, redo] = &props.undo;

    let undo = undo.as_ref().map(|action| {
        button(TimeCommand::Undo, t!("web-history-undo", action), "Ctrl-Z", UNDO_ICON, &bus)
    });
    let redo = redo.as_ref().map(|action| {
        button(TimeCommand::Redo, t!("web-history-redo", action), "Ctrl-Shift-Z", REDO_ICON, &bus)
    });
    html! { <div class="undo">{ for undo.into_iter().chain(redo) }</div> }
}

fn button(command: TimeCommand, label: String, keys: &str, icon: &'static str, bus: &Bus) -> Html {
    let is_undo = matches!(command, TimeCommand::Undo);
    let onclick = bus.send.reform(move |_: MouseEvent| Command::Time(command.clone()));

    html! {
        <button type="button" class="button" {onclick} title={format!("{label} ({keys})")} aria-label={label}>
            <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d={icon} /></svg>
            if is_undo {
                <span>{ t!("web-undo") }</span>
            }
        </button>
    }
}
