//! The past on the stage: what one looks at, and the way back; and the branches that the run took.

use std::rc::Rc;

use i18n::{Message, msg, t};
use protocol::{Command, Look, Micros, TimeCommand};
use yew::prelude::*;

use crate::app::close_menus;
use crate::field::Field;
use crate::page::Bus;
use crate::track::Track;
use crate::words::{minutes, moment, span};

/// Properties of [`Past`].
#[derive(Clone, PartialEq, Properties)]
pub struct PastProps {
    /// What one looks at.
    pub look: Look,
    /// The moment that is shown.
    pub at: Micros,
    /// The branches.
    pub track: Rc<Track>,
    /// Another branch stands beside it.
    pub compares: bool,
}

/// A button that does something with time.
fn button(bus: &Bus, words: &'static str, class: &'static str, command: TimeCommand) -> Html {
    let send = bus.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        send.emit(Command::Time(command.clone()));
        close_menus();
    });
    html! { <button type="button" class={classes!("button", class)} {onclick}>{ words }</button> }
}

/// The words above the stage while it shows another moment.
#[component]
pub fn Past(props: &PastProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let PastProps { look, at, track, compares } = props;
    let other = track.branch(look.branch).filter(|branch| branch.id != track.runs);
    let place = match other {
        Some(branch) => t!("web-history-on-branch", name = branch.name),
        None => match look.now.saturating_sub(*at) {
            ..1_000_000 => t!("web-time-moment-ago").into(),
            ago => span(ago),
        },
    };
    html! {
        <div class="bygone" role="group" aria-label={t!("web-history-label")}>
            if let Some(progress) = look.progress {
                <strong>{ t!("web-history-seeking", time = moment(look.at)) }</strong>
                <progress aria-label={t!("web-history-progress")} value={format!("{progress:.2}")}></progress>
            } else {
                <strong>{ t!("web-history-viewing", time = moment(*at)) }</strong>
                <p>{ place }{ " " }{ t!("web-history-read-only") }</p>
            }
            <span class="space"></span>
            if let Some(branch) = other {
                { button(&bus, t!("web-history-switch-here"), "", TimeCommand::Switch(branch.id)) }
            }
            if *compares {
                { button(&bus, t!("web-history-stop-comparing"), "", TimeCommand::Compare(None)) }
            }
            { button(&bus, t!("web-history-now"), "primary", TimeCommand::Now) }
        </div>
    }
}

/// Properties of [`Undo`].
#[derive(Clone, PartialEq, Properties)]
pub struct UndoProps {
    /// What can be taken back, and what can be done again.
    pub undo: [Option<String>; 2],
}

/// The last thing that was done, to be taken back; and what was taken back, to be done again.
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
    let way = |(text, (word, title, command, d)): (&Option<String>, _)| {
        let words = Message::format(word, &[("action", text.as_ref()?)]);
        let send = bus.send.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            send.emit(Command::Time(TimeCommand::clone(&command)));
        });
        Some(html! {
            <button type="button" class="button" {onclick} {title} aria-label={words.clone()}>
                <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path {d} /></svg>
                <span>{ words }</span>
            </button>
        })
    };
    html! { <div class="undo">{ for props.undo.iter().zip(ways).filter_map(way) }</div> }
}

/// Properties of [`Branches`].
#[derive(Clone, PartialEq, Properties)]
pub struct BranchesProps {
    /// The branches.
    pub track: Rc<Track>,
    /// The one that is looked at.
    pub look: Option<u32>,
}

/// The list of all branches, once there are two: their names, and the ways to them.
#[component]
pub fn Branches(props: &BranchesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let track = &props.track;
    let shown = props.look.unwrap_or(track.runs);
    if track.branches.len() < 2 {
        return Html::default();
    }
    let row = |branch: &protocol::Branch| {
        let (send, id, end) = (bus.send.clone(), branch.id, branch.end);
        let typed = Callback::from(move |name: String| {
            send.emit(Command::Time(TimeCommand::Rename { branch: id, name }));
        });
        let from = branch
            .from
            .map_or_else(String::new, |(_, at)| t!("web-history-branch-start", time = minutes(at)));
        html! {
            <li key={id}>
                <Field value={branch.name.clone()} {typed} label={t!("web-history-branch-name", number = id + 1)} />
                <span class="quiet">{ from }</span>
                if id == track.runs {
                    <span class="quiet">{ t!("web-history-branch-current") }</span>
                } else {
                    if shown != id {
                        { button(&bus, t!("web-history-compare"), "", TimeCommand::Compare(Some(id))) }
                    }
                    { button(&bus, t!("web-view"), "", TimeCommand::Go { branch: Some(id), at: end }) }
                    { button(&bus, t!("web-history-switch"), "", TimeCommand::Switch(id)) }
                }
            </li>
        }
    };
    html! {
        <details class="menu branches">
            <summary class="button" aria-label={t!("web-history-branches", count = track.branches.len())}>
                <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d="M1 4h14M4 4l3 8h7" /></svg>
                { track.branches.len() }
            </summary>
            <div class="popup up"><ul>{ for track.branches.iter().map(row) }</ul></div>
        </details>
    }
}
