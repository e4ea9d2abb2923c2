//! Shows that a scene's clock runs ahead, and skips the wait after an improvised failure.

use i18n::t;
use protocol::{Clock, Command, Speed};
use yew::prelude::*;

use crate::kit::display::minutes;
use crate::kit::icon::{self, icon};
use crate::page::{Bus, Page};
use crate::platform::query;

/// Plays the time from a node's failure to the eviction of its Pods in three seconds. Skipping to
/// the next timer instead would stop at every restart and every CronJob on the way.
const SKIP: Clock = Clock::SpeedFor(Speed::Times(128.0), 370_000_000);

/// Renders the time that has passed while the clock runs ahead. Where the user has speed controls,
/// their own choice needs no explanation.
pub fn indicator(page: &Page) -> Option<Html> {
    let is_skipping = page.activity.scene()?.status.skipping.is_some();
    if !is_skipping && !page.is_story() && !query::is_bare() {
        return None;
    }

    // The time changes too often to be announced.
    let passed = minutes(page.run.time.time_ahead()?);
    Some(html! {
        <span class="skipping" role="status">
            { icon(icon::FAST_FORWARD) }{ t!("present-clock-ahead") }<b aria-hidden="true">{ passed }</b>
        </span>
    })
}

/// Renders the button, once the user has changed a scene's cluster.
pub fn button(page: &Page, bus: &Bus) -> Html {
    let is_improvised = page.activity.scene().is_some_and(|scene| scene.status.is_improvised);
    let is_live = page.run.time.look().is_none() && page.run.time.story().is_none();

    html! {
        if is_improvised && is_live {
            <button type="button" id="skip-wait" class="button soft skip-wait" aria-label={t!("present-skip-wait")}
                title={t!("present-skip-wait-hint")} onclick={on_click(bus)}>
                { icon(icon::FAST_FORWARD) }<span>{ t!("present-skip-wait") }</span>
            </button>
        }
    }
}

/// Returns a click handler that skips the wait.
pub fn on_click(bus: &Bus) -> Callback<MouseEvent> {
    bus.send.reform(|_| Command::Clock(SKIP))
}
