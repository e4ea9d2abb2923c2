//! The Back and Next buttons, and the steps between them: the hops of Follow, the steps of a scene or
//! the bookmarks. A presentation remote presses the buttons by their IDs.

use i18n::t;
use protocol::{Command, FollowCommand, FollowState};
use yew::prelude::*;

use super::on_move;
use crate::kit::icon::{self, icon};
use crate::page::{Bus, LectureState, Move, Page, Position};
use crate::places::history::bookmarks;

/// The most steps that have room for their names.
const NAMES_MAX: usize = 6;

/// The steps, and what the buttons do. A button without a handler is disabled.
pub struct Steps {
    label: String,
    all: Vec<Step>,
    current: Option<usize>,
    /// How much of the current step has been played, in percent.
    progress: usize,
    /// What Back does.
    pub back: Option<Callback<MouseEvent>>,
    /// What Next does.
    pub next: Option<Callback<MouseEvent>>,
    next_label: &'static str,
}

struct Step {
    name: String,
    is_failure: bool,
    onclick: Callback<MouseEvent>,
}

/// Renders the buttons and the steps.
pub fn steps(page: &Page, bus: &Bus) -> Html {
    render(&current(page, bus))
}

/// Returns the steps being presented: Follow's hops, a scene's steps, or else the bookmarks.
pub fn current(page: &Page, bus: &Bus) -> Steps {
    match (page.run.time.story(), page.lecture()) {
        (_, Some(lecture)) if lecture.text_slide().is_some() => scene_steps(lecture, bus),
        (Some(story), lecture) => hops(story, lecture, bus),
        (None, Some(lecture)) => scene_steps(lecture, bus),
        (None, None) => bookmark_steps(page, bus),
    }
}

/// Renders these steps between their buttons.
pub fn render(steps: &Steps) -> Html {
    let has_names = steps.all.len() <= NAMES_MAX;
    let step = |(index, step): (usize, &Step)| {
        let is_done = steps.current.is_some_and(|current| index < current);
        html! {
            <button type="button" class={classes!(is_done.then_some("done"), step.is_failure.then_some("failure"))}
                aria-current={(steps.current == Some(index)).then_some("step")} title={step.name.clone()} onclick={step.onclick.clone()}>
                <span class={classes!((!has_names).then_some("unseen"))}>{ &step.name }</span>
            </button>
        }
    };

    html! {
        <>
            <button type="button" id="last-hop" class="key" aria-label={t!("web-back")} disabled={steps.back.is_none()} onclick={steps.back.clone()}>
                { icon(icon::LEFT) }
            </button>
            if !steps.all.is_empty() {
                <div class={classes!("present-steps", (!has_names).then_some("many"))} role="group" aria-label={steps.label.clone()}
                    style={format!("--played: {}%", steps.progress)}>
                    { for steps.all.iter().enumerate().map(step) }
                </div>
            }
            <button type="button" id="next-hop" class="key forward" aria-label={steps.next_label} title={steps.next_label} aria-describedby="told"
                disabled={steps.next.is_none()} onclick={steps.next.clone()}>
                { icon(icon::RIGHT) }
            </button>
        </>
    }
}

fn scene_steps(lecture: &LectureState, bus: &Bus) -> Steps {
    let Position { slide, step: current, stage } = lecture.position;
    let stage_count = lecture.step().map_or(1, |step| step.stages.len().max(1));
    let all = (0..lecture.step_count(slide)).map(|step| {
        let outline = lecture.step_at(slide, step);
        let is_text = lecture.slide().is_some_and(|slide| slide.scene_step(step).is_none());
        let name = if is_text {
            t!("present-slide-step")
        } else {
            outline.map_or("…", |it| it.name.as_str())
        };
        Step {
            name: name.into(),
            is_failure: outline.is_some_and(|it| it.is_failure),
            onclick: on_move(bus, Move::To(Position { slide, step, stage: 0 })),
        }
    });

    Steps {
        label: t!("present-steps").into(),
        all: all.collect(),
        current: Some(current),
        progress: 100 * (stage + 1) / stage_count,
        back: move_if_possible(lecture, Move::Previous, bus),
        next: move_if_possible(lecture, Move::Next, bus),
        next_label: t!("web-next"),
    }
}

fn move_if_possible(
    lecture: &LectureState,
    movement: Move,
    bus: &Bus,
) -> Option<Callback<MouseEvent>> {
    lecture.target(movement).map(|_| on_move(bus, movement))
}

fn hops(story: &FollowState, lecture: Option<&LectureState>, bus: &Bus) -> Steps {
    let go =
        |index: usize| bus.send.reform(move |_| Command::Follow(FollowCommand::Go(index as u32)));
    let current = story.at as usize;
    let count = story.stops.len();
    let label = |index: usize| t!("web-follow-hop", number = index + 1, count);

    let previous_step = || move_if_possible(lecture?, Move::Previous, bus);
    let hop = |index| Step { name: label(index), is_failure: false, onclick: go(index) };
    Steps {
        label: label(current),
        all: (0..count).map(hop).collect(),
        current: Some(current),
        progress: 100,
        back: current.checked_sub(1).map(go).or_else(previous_step),
        // Going past the last hop ends Follow.
        next: Some(go(current + 1)),
        next_label: if current + 1 == count { t!("web-follow-resume") } else { t!("web-next") },
    }
}

fn bookmark_steps(page: &Page, bus: &Bus) -> Steps {
    let presentation = &page.present.presentation;
    let go = |index: Option<usize>| {
        let (bus, presentation) = (bus.clone(), presentation.clone());
        Callback::from(move |_| bookmarks::go(&bus, &presentation, index))
    };
    let all = presentation.bookmarks.iter().enumerate().map(|(index, bookmark)| Step {
        name: bookmark.name.clone(),
        is_failure: false,
        onclick: go(Some(index)),
    });

    let count = presentation.bookmarks.len();
    let label = match presentation.at {
        Some(index) => t!("web-bookmark-position", number = index + 1, count),
        None => t!("web-bookmark-count", count),
    };
    let follow_last = bus.send.reform(|_| Command::Follow(FollowCommand::Change(None)));
    let (next, next_label) = match presentation.next(false) {
        _ if count == 0 => (follow_last, t!("web-follow-last")),
        Some(index) => (go(Some(index)), t!("web-next")),
        None => (go(None), t!("web-follow-now")),
    };

    Steps {
        label,
        all: all.collect(),
        current: presentation.at,
        progress: 100,
        back: (count > 0).then(|| go(presentation.next(true))),
        next: Some(next),
        next_label,
    }
}
