//! The timeline bar: playback controls, event markers and the simulated clock.

mod past;
mod slider;
mod speed_menu;
mod undo;

use std::rc::Rc;

use i18n::t;
use protocol::{ClockState, Command, FollowState, Key, Look, Micros, Speed};
use yew::prelude::*;

use crate::kit::display::moment;
use crate::operations::speed::nudge_speed;
use crate::page::{Bus, Filter, Track};
use crate::platform::deferred;
use crate::platform::keys::{Playback, Shortcut, shortcut_for};
use crate::widgets::follow::Caption;
pub use slider::Slider;
use speed_menu::SpeedMenu;
use undo::Undo;

/// Below this share of the chosen speed, the timeline shows the actual one.
const LAG_SHARE: f64 = 0.8;

/// Properties of [`Timeline`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimelineProps {
    /// The simulated time being shown.
    pub at: Micros,
    /// Whether the clock is running, and its speed.
    pub clock: ClockState,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// Which events get a marker.
    pub filter: Filter,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the controls are enabled.
    pub enabled: bool,
    /// The change or request being followed.
    pub story: Option<Rc<FollowState>>,
}

/// Renders the timeline bar.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let onkeydown = {
        let send = bus.send.clone();
        let clock = props.clock;
        Callback::from(move |event: KeyboardEvent| on_key(&event, &send, clock))
    };

    html! {
        <section class="timeline" aria-label={t!("web-timeline-label")} {onkeydown}>
            <div class="hands">
                { play(props.clock.playing, !props.enabled, &bus) }
                <SpeedMenu speed={props.clock.speed} enabled={props.enabled} />
            </div>
            if let Some(story) = props.story.clone() {
                { deferred::html(|| html! { <Caption {story} /> }) }
            } else {
                <Slider at={props.at} look={props.look.clone()} track={props.track.clone()} filter={props.filter}
                    selected={props.selected.clone()} playing={props.clock.playing} />
            }
            <div class="clock">
                <output class="time" aria-label={t!("web-timeline-clock")}>{ moment(props.at) }</output>
                if let Some(look) = &props.look {
                    { deferred::html(|| past::past(look, props.at, &props.track, &bus)) }
                } else {
                    <span class={classes!("pace", props.clock.playing.then_some("live"))}>{ pace(&props.clock) }</span>
                    <Undo undo={props.track.undo.clone()} />
                }
            </div>
        </section>
    }
}

fn pace(clock: &ClockState) -> String {
    match clock.speed {
        _ if !clock.playing => t!("web-timeline-paused").into(),
        // Show the actual speed when the simulator can't keep up.
        Speed::Times(times) if clock.rate > 0.0 && clock.rate < times * LAG_SHARE => {
            t!("web-timeline-rate", rate = format!("{:.1}", clock.rate))
        }
        Speed::Times(_) => t!("web-timeline-live").into(),
        Speed::Max => t!("web-timeline-rate", rate = format!("{:.0}", clock.rate)),
    }
}

/// Renders the button that pauses or resumes the clock.
pub fn play(playing: bool, disabled: bool, bus: &Bus) -> Html {
    let onclick = bus.send.reform(move |_: MouseEvent| Playback::Toggle.command(playing));
    let d = if playing { "M3.5 2h3v12h-3zM9.5 2h3v12h-3z" } else { "M4 1.5 14 8 4 14.5z" };
    html! {
        <button type="button" class="hand play" {onclick} {disabled} aria-label={if playing { t!("web-timeline-pause") } else { t!("web-timeline-resume") }}>
            <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path {d} /></svg>
        </button>
    }
}

fn on_key(event: &KeyboardEvent, send: &Callback<Command>, clock: ClockState) {
    match shortcut_for(event) {
        Some(Shortcut::Time(playback)) if event.key() != " " => {
            send.emit(playback.command(clock.playing));
        }
        Some(Shortcut::Speed(by)) => nudge_speed(clock.speed, by, send),
        _ => return,
    }
    event.prevent_default();
}
