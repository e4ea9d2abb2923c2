//! The steps that a shared link's author took, with buttons that replay them.

use std::rc::Rc;

use i18n::t;
use protocol::{Clock, Command, Micros, Milestone, Sort, Speed, TimeCommand};
use yew::prelude::*;

use crate::display::minutes;
use crate::page::{Action, Bus, SideAction};
use crate::panel::guide_links;

const SECOND: Micros = 1_000_000;
/// How long before and after each step a replay runs at the normal speed.
const WATCH: (Micros, Micros) = (3 * SECOND, 6 * SECOND);
/// The maximum number of steps listed.
const STEPS_MAX: usize = 100;

/// Properties of [`LinkSteps`] and [`ReplayButton`].
#[derive(Clone, PartialEq, Properties)]
pub struct LinkStepsProps {
    /// The author's actions, oldest first. There is at least one.
    pub steps: Rc<Vec<Milestone>>,
    /// The simulated time being shown, in seconds.
    pub now_s: u64,
}

/// Renders the steps, and marks the last one before the time being shown.
#[component]
pub fn LinkSteps(props: &LinkStepsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let steps = &props.steps;
    let Replay { done, start, .. } = use_replay(props, &bus);
    let replay = |at: Micros| start.reform(move |_: MouseEvent| at);
    let row = |(index, step): (usize, &Milestone)| {
        html! {
            <li aria-current={(index + 1 == done).then_some("step")}>
                <button type="button" class="link when" title={t!("guide-replay-from")} onclick={replay(step.at)}>{ minutes(step.at) }</button>
                <span class={classes!((step.sort == Sort::UserAction).then_some("command"))}>{ &step.text }</span>
            </li>
        }
    };
    let back = guide_links::back_to_chapter();
    let (title, lead) = if back.is_some() {
        (t!("guide-own-title"), String::from(t!("guide-own-steps")))
    } else {
        (t!("guide-link-title"), t!("guide-link-steps", count = steps.len()))
    };
    html! {
        <div class="body hello link-steps">
            <h2>{ title }</h2>
            <p class="lead">{ lead }</p>
            <p>
                <button type="button" class="button primary" onclick={replay(steps[0].at)}>{ t!("guide-replay") }</button>
                <button type="button" class="button" onclick={bus.act.reform(|_| Action::Side(SideAction::CloseLinkSteps))}>{ t!("web-close") }</button>
                { for back }
            </p>
            <ol>{ for steps.iter().enumerate().take(STEPS_MAX).map(row) }</ol>
            if steps.len() > STEPS_MAX {
                <p class="quiet">{ t!("guide-link-more", count = steps.len() - STEPS_MAX) }</p>
            }
        </div>
    }
}

/// Renders the button that replays the steps in an embedded figure, and the step being replayed.
#[component]
pub fn ReplayButton(props: &LinkStepsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let Replay { done, is_running, start } = use_replay(props, &bus);
    let first = props.steps[0].at;
    let step = props.steps[..done].last().filter(|_| is_running);

    html! {
        <>
            <button type="button" class="button" onclick={start.reform(move |_| first)}>{ t!("guide-replay") }</button>
            <code class="replayed-step" role="status">{ for step.map(|step| step.text.as_str()) }</code>
        </>
    }
}

/// A replay of a link's steps.
struct Replay {
    /// The number of steps up to the time being shown.
    done: usize,
    is_running: bool,
    /// Plays the run from just before this time.
    start: Callback<Micros>,
}

#[hook]
fn use_replay(props: &LinkStepsProps, bus: &Bus) -> Replay {
    let (steps, now) = (&props.steps, props.now_s * SECOND);
    let replays = use_state(|| false);
    let done = steps.partition_point(|step| step.at < now + SECOND);
    {
        // Fast-forward through a long pause between two steps.
        let is_idle = steps[..done].last().is_some_and(|last| now >= last.at + WATCH.1);
        let pause = steps.get(done).and_then(|next| next.at.checked_sub(now + WATCH.0));
        let (send, replays) = (bus.send.clone(), replays.clone());
        use_effect_with((done, is_idle), move |_| match pause {
            Some(pause) if is_idle && *replays => {
                let speed =
                    Speed::Times((pause as f64 / 8e6).clamp(4.0, 64.0).log2().ceil().exp2());
                send.emit(Command::Clock(Clock::SpeedFor(speed, pause)));
            }
            _ if is_idle && pause.is_none() => replays.set(false),
            _ => {}
        });
    }

    let is_running = *replays;
    let send = bus.send.clone();
    let start = Callback::from(move |at: Micros| {
        let at = at.saturating_sub(2 * SECOND);
        send.emit(Command::Time(TimeCommand::Go { branch: None, at }));
        send.emit(Command::Clock(Clock::Play));
        replays.set(true);
    });
    Replay { done, is_running, start }
}
