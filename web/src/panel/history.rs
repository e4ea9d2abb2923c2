//! History controls: the banner shown while viewing the past, undo and redo, the branch menu and the
//! History tab.

use std::rc::Rc;

use i18n::{Message, msg, t};
use protocol::{Command, Look, Micros, Milestone, Sort, TimeCommand};
use yew::prelude::*;

use crate::app::close_menus;
use crate::display::{minutes, moment, span};
use crate::field::Field;
use crate::notice_action::NoticeAction;
use crate::page::{Bus, Page, Tab};
use crate::panel::futures::open_button;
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
                if let Some(seconds) = look.seconds_left {
                    <p>{ t!("web-history-time-left", seconds) }</p>
                }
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
            } else if !crate::query::is_figure() {
                { open_button(&bus) }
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
    if track.branches.len() < 2 {
        return Html::default();
    }
    html! {
        <details class="menu branches">
            <summary class="button" aria-label={t!("web-history-branches", count = track.branches.len())}>
                <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d="M1 4h14M4 4l3 8h7" /></svg>
                { track.branches.len() }
            </summary>
            <div class="popup up">
                { crate::deferred::panel(|| branch_list(track, props.look.unwrap_or(track.runs), &bus)) }
                if !crate::query::is_figure() {
                    { open_button(&bus) }
                }
            </div>
        </details>
    }
}

/// Renders each branch with its buttons. `shown` is the branch being viewed.
fn branch_list(track: &Track, shown: u32, bus: &Bus) -> Html {
    let row = |branch: &protocol::Branch| {
        let (send, id, end) = (bus.send.clone(), branch.id, branch.end);
        let typed = Callback::from(move |name: String| {
            send.emit(Command::Time(TimeCommand::Rename { branch: id, name }));
        });
        let delete = {
            let bus = bus.clone();
            let action = NoticeAction::DeleteBranch { id, name: branch.name.clone() };
            move |_: MouseEvent| action.go(&bus)
        };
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
                        { button(bus, t!("web-history-compare"), "", TimeCommand::Compare(Some(id))) }
                    }
                    { button(bus, t!("web-view"), "", TimeCommand::Go { branch: Some(id), at: end }) }
                    { button(bus, t!("web-history-switch"), "", TimeCommand::Switch(id)) }
                    <button type="button" class="button plain" onclick={delete}>{ t!("web-history-delete") }</button>
                }
            </li>
        }
    };
    html! { <ul>{ for track.branches.iter().map(row) }</ul> }
}

/// The maximum number of steps in the History tab.
const STEPS_MAX: usize = 200;

/// Properties of [`HistoryTab`].
#[derive(Clone, PartialEq, Properties)]
pub struct History {
    track: Rc<Track>,
    /// The branch being viewed.
    branch: u32,
    /// The simulated time being shown, if that is in the past.
    past: Option<Micros>,
}

impl History {
    /// Returns the tab's content if the tab is open.
    pub fn of(page: &Page) -> Option<History> {
        page.shows(Tab::History).then(|| History {
            track: page.run.time.track.clone(),
            branch: page.shown().0,
            past: page.run.time.look().map(|look| look.at),
        })
    }
}

/// Renders the branch's actions, newest first, and the run's branches. A time seeks to its action.
#[component]
pub fn HistoryTab(History { track, branch, past }: &History) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let steps =
        track.branch(*branch).into_iter().flat_map(|it| &it.milestones).rev().collect::<Vec<_>>();
    let current = steps.iter().position(|step| past.is_none_or(|past| step.at <= past));
    let row = |(index, step): (usize, &&Milestone)| {
        let go = TimeCommand::Go { branch: Some(*branch), at: step.at };
        html! {
            <li aria-current={(Some(index) == current).then_some("step")}>
                <button type="button" class="link when" title={t!("web-history-go")}
                    onclick={bus.send.reform(move |_| Command::Time(go.clone()))}>{ minutes(step.at) }</button>
                <span class={classes!((step.sort == Sort::UserAction).then_some("command"))}>{ &step.text }</span>
            </li>
        }
    };
    html! {
        <div class="body link-steps history" tabindex="0" role="region" aria-label={t!("web-history-tab")}>
            { open_button(&bus) }
            if track.branches.len() > 1 {
                { branch_list(track, *branch, &bus) }
            }
            <p class="quiet">{ if steps.is_empty() { t!("web-history-empty") } else { t!("web-history-note") } }</p>
            <ol>{ for steps.iter().enumerate().take(STEPS_MAX).map(row) }</ol>
            if steps.len() > STEPS_MAX {
                <p class="quiet">{ t!("guide-link-more", count = steps.len() - STEPS_MAX) }</p>
            }
        </div>
    }
}
