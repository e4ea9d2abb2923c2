//! The button with which an embedded figure replays the steps of its link.

use std::rc::Rc;

use i18n::t;
use protocol::{Clock, Command, Micros, Milestone, Speed, TimeCommand};
use yew::prelude::*;

use crate::page::Bus;

const SECOND: Micros = 1_000_000;
/// How long before and after each step a replay runs at the normal speed.
const WATCH: (Micros, Micros) = (3 * SECOND, 6 * SECOND);

/// Properties of [`ReplayButton`].
#[derive(Clone, PartialEq, Properties)]
pub struct ReplayButtonProps {
    /// The author's actions, oldest first. There is at least one.
    pub steps: Rc<Vec<Milestone>>,
    /// The simulated time being shown, in seconds.
    pub now_s: u64,
}

/// Renders the button that replays the steps in an embedded figure, and the step being replayed.
#[component]
pub fn ReplayButton(props: &ReplayButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let Replay { done, is_running, start } = use_replay(props, &bus);
    let first = props.steps[0].at;
    let step = if is_running { props.steps[..done].last() } else { None };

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
fn use_replay(props: &ReplayButtonProps, bus: &Bus) -> Replay {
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
