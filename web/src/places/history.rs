//! The History tab, and Present mode's menu of branches.

pub mod bookmarks;

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Micros, Milestone, Sort, TimeCommand};
use yew::prelude::*;

use crate::kit::display::minutes;
use crate::kit::field::Field;
use crate::operations::notice;
use crate::page::{Bus, NoticeAction, Page, Tab, Track};
use crate::platform::deferred;
use crate::runs::presentation::Presentation;
use crate::widgets::buttons::{futures_button, time_button};

/// The maximum number of steps in the History tab.
const STEPS_MAX: usize = 200;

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
                { deferred::panel(|| branch_list(track, props.look.unwrap_or(track.running_branch), &bus)) }
            </div>
        </details>
    }
}

/// Renders each branch with its buttons. `shown` is the branch being viewed.
fn branch_list(track: &Track, shown: u32, bus: &Bus) -> Html {
    let row = |branch: &protocol::Branch| {
        let protocol::Branch { id, end, .. } = *branch;
        let typed =
            bus.send.reform(move |name| Command::Time(TimeCommand::Rename { branch: id, name }));
        let delete = {
            let bus = bus.clone();
            let action = NoticeAction::DeleteBranch { id, name: branch.name.clone() };
            move |_: MouseEvent| notice::perform(&action, &bus)
        };
        let from = branch
            .from
            .map_or_else(String::new, |(_, at)| t!("web-history-branch-start", time = minutes(at)));
        html! {
            <li key={id}>
                <Field value={branch.name.clone()} {typed} label={t!("web-history-branch-name", number = id + 1)} />
                <span class="quiet">{ from }</span>
                if id == track.running_branch {
                    <span class="quiet">{ t!("web-history-branch-current") }</span>
                } else {
                    if shown != id {
                        { time_button(bus, t!("web-history-compare"), TimeCommand::Compare(Some(id))) }
                    }
                    { time_button(bus, t!("web-view"), TimeCommand::Go { branch: Some(id), at: end }) }
                    { time_button(bus, t!("web-history-switch"), TimeCommand::Switch(id)) }
                    <button type="button" class="button plain" onclick={delete}>{ t!("web-history-delete") }</button>
                }
            </li>
        }
    };
    html! { <ul>{ for track.branches.iter().map(row) }</ul> }
}

/// Properties of [`HistoryTab`].
#[derive(Clone, PartialEq, Properties)]
pub struct HistoryTabProps {
    track: Rc<Track>,
    presentation: Rc<Presentation>,
    /// The branch being viewed.
    branch: u32,
    /// The simulated time being shown, if that is in the past.
    past: Option<Micros>,
}

impl HistoryTabProps {
    /// Returns the tab's content if the tab is open.
    pub fn of(page: &Page) -> Option<HistoryTabProps> {
        page.shows(Tab::History).then(|| HistoryTabProps {
            track: page.run.time.track.clone(),
            presentation: page.present.presentation.clone(),
            branch: page.shown().0,
            past: page.run.time.look().map(|look| look.at),
        })
    }
}

/// Renders the run's branches, its bookmarks and the displayed branch's actions, newest first.
#[component]
pub fn HistoryTab(HistoryTabProps { track, presentation, branch, past }: &HistoryTabProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let steps: Vec<_> =
        track.branch(*branch).into_iter().flat_map(|branch| &branch.milestones).rev().collect();
    let current = past.and_then(|past| steps.iter().position(|step| step.at <= past));

    let row = |(index, step): (usize, &&Milestone)| {
        let go = TimeCommand::Go { branch: Some(*branch), at: step.at };
        html! {
            <li aria-current={(Some(index) == current).then_some("step")}>
                <button type="button" title={t!("web-history-go")} onclick={bus.send.reform(move |_| Command::Time(go.clone()))}>
                    <span class="when">{ minutes(step.at) }</span>
                    <span class={classes!((step.sort == Sort::UserAction).then_some("command"))}>{ &step.text }</span>
                </button>
            </li>
        }
    };

    let note = match past {
        Some(_) => t!("web-history-read-only"),
        None if steps.is_empty() => t!("web-history-empty"),
        None => t!("web-history-note"),
    };

    html! {
        <div class="history">
            <header>
                <button type="button" class="button outlined" onclick={bookmarks::on_add(&bus)}>{ t!("web-bookmark-add") }</button>
                { futures_button(&bus) }
            </header>
            if track.branches.len() > 1 {
                <section class="branch-list">
                    <h2>{ t!("web-history-branch-list") }</h2>
                    { branch_list(track, *branch, &bus) }
                </section>
            }
            if !presentation.bookmarks.is_empty() {
                <section class="bookmark-list">
                    <h2>{ t!("web-bookmark-menu") }</h2>
                    { bookmarks::list(presentation, &bus) }
                </section>
            }
            <h2>{ t!("web-history-actions") }</h2>
            <p class="quiet">{ note }</p>
            <ol>{ for steps.iter().enumerate().take(STEPS_MAX).map(row) }</ol>
            if steps.len() > STEPS_MAX {
                <p class="quiet">{ t!("guide-link-more", count = steps.len() - STEPS_MAX) }</p>
            }
        </div>
    }
}
