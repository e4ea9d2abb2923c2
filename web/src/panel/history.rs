//! History controls: the banner shown while viewing the past, undo and redo, and the branch menu.

use std::rc::Rc;

use i18n::{Message, msg, t};
use protocol::{Command, Look, Micros, TimeCommand};
use yew::prelude::*;

use crate::app::close_menus;
use crate::display::{minutes, moment, span};
use crate::field::Field;
use crate::page::Bus;
use crate::track::Track;

/// Properties of [`HistoryBanner`].
#[derive(Clone, PartialEq, Properties)]
pub struct HistoryBannerProps {
    /// The point in history being viewed.
    pub look: Look,
    /// The simulated time being shown.
    pub at: Micros,
    /// The run's branches.
    pub track: Rc<Track>,
    /// Whether two branches are being compared.
    pub is_comparing: bool,
}

/// Renders a button that sends a time command and closes any open menu.
fn button(bus: &Bus, words: &'static str, class: &'static str, command: TimeCommand) -> Html {
    let send = bus.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        send.emit(Command::Time(command.clone()));
        close_menus();
    });
    html! { <button type="button" class={classes!("button", class)} {onclick}>{ words }</button> }
}

/// Renders the banner above the diagram while it shows the past or another branch.
#[component]
pub fn HistoryBanner(props: &HistoryBannerProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let HistoryBannerProps { look, at, track, is_comparing } = props;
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
            if *is_comparing {
                { button(&bus, t!("web-history-stop-comparing"), "", TimeCommand::Compare(None)) }
            }
            { button(&bus, t!("web-history-now"), "primary", TimeCommand::Now) }
        </div>
    }
}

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
    /// The run's branches.
    pub track: Rc<Track>,
    /// The branch being viewed, or `None` for the present.
    pub look: Option<u32>,
}

/// Renders the menu for renaming, comparing, viewing and switching branches, if there are at least
/// two.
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
