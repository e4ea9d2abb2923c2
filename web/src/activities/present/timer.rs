//! The lecturer's timer in the notes window. It shows real time, unlike the cluster's clock.

use gloo_timers::callback::Interval;
use i18n::t;
use js_sys::Date;
use yew::prelude::*;

use crate::kit::display::minutes;
use crate::platform::storage;

/// The entry in `sessionStorage` with the timer's start, so that it outlasts a reload.
const STARTED_AT: &str = "timer-started-at";
/// Shorter than a second, so that the display skips none.
const TICK_MS: u32 = 250;

/// Properties of [`Timer`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimerProps {
    /// The estimated time for the rest of the lecture, if there is an estimate.
    pub minutes_left: Option<usize>,
}

/// Renders the time since the notes were first opened in this tab, or since the timer was restarted.
#[component]
pub fn Timer(props: &TimerProps) -> Html {
    let started_at_ms = use_state_eq(|| saved_start().unwrap_or_else(start_now));
    let elapsed_seconds = use_state_eq(|| 0);
    {
        let elapsed_seconds = elapsed_seconds.setter();
        use_effect_with(*started_at_ms, move |&started_at_ms| {
            let update =
                move || elapsed_seconds.set(unix_time_ms().saturating_sub(started_at_ms) / 1000);
            update();

            let ticks = Interval::new(TICK_MS, update);
            move || drop(ticks)
        });
    }

    html! {
        <div class="notes-timer">
            <b role="timer" aria-label={t!("present-timer")}>{ minutes(*elapsed_seconds * 1_000_000) }</b>
            <span class="quiet">{ for props.minutes_left.map(|minutes| t!("present-minutes-left", minutes)) }</span>
            <button type="button" class="button" onclick={move |_| started_at_ms.set(start_now())}>{ t!("present-timer-restart") }</button>
        </div>
    }
}

fn saved_start() -> Option<u64> {
    storage::get_from_session(STARTED_AT)?.parse().ok()
}

/// Saves the present time as the timer's start, and returns it.
fn start_now() -> u64 {
    let started_at_ms = unix_time_ms();
    storage::set_in_session(STARTED_AT, &started_at_ms.to_string());
    started_at_ms
}

/// Unlike `performance.now()`, this doesn't start again after a reload.
fn unix_time_ms() -> u64 {
    Date::now() as u64
}
