//! The Undo and Redo buttons.

use i18n::{Message, msg, t};
use protocol::{Command, TimeCommand};
use yew::prelude::*;

use crate::page::Bus;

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
    let ways = [
        (
            msg!("web-history-undo"),
            "Ctrl-Z",
            TimeCommand::Undo,
            "M6 2 2 6l4 4M2.5 6H10a4 4 0 0 1 0 8H7",
        ),
        (
            msg!("web-history-redo"),
            "Ctrl-Shift-Z",
            TimeCommand::Redo,
            "m10 2 4 4-4 4M13.5 6H6a4 4 0 0 0 0 8h3",
        ),
    ];
    let way = |(text, (word, keys, command, d)): (&Option<String>, _)| {
        let words = Message::format(word, &[("action", text.as_ref()?)]);
        let is_undo = matches!(command, TimeCommand::Undo);
        let send = bus.send.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            send.emit(Command::Time(TimeCommand::clone(&command)));
        });
        Some(html! {
            <button type="button" class="button" {onclick} title={format!("{words} ({keys})")} aria-label={words}>
                <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path {d} /></svg>
                if is_undo {
                    <span>{ t!("web-undo") }</span>
                }
            </button>
        })
    };
    html! { <div class="undo">{ for props.undo.iter().zip(ways).filter_map(way) }</div> }
}
