//! The timeline's menu of speeds.

use i18n::t;
use protocol::{Clock, Command, Speed};
use yew::prelude::*;

use crate::app::close_menus;
use crate::canvas::focus_now;
use crate::display::{self, SPEEDS};
use crate::page::Bus;

/// Properties of [`SpeedMenu`].
#[derive(Clone, PartialEq, Properties)]
pub struct SpeedMenuProps {
    /// The clock's speed. A scene or a lesson can set one that the menu doesn't offer.
    pub speed: Speed,
    /// Whether the menu's buttons are enabled.
    pub enabled: bool,
}

/// Renders the menu.
#[component]
pub fn SpeedMenu(props: &SpeedMenuProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let disabled = !props.enabled;

    let speed_button = |speed: Speed| {
        let onclick = bus.send.reform(move |_: MouseEvent| {
            close_menus();
            focus_now("#speed-menu > summary");
            Command::Clock(Clock::Speed(speed))
        });
        let is_chosen = speed == props.speed;
        html! {
            <button type="button" class={classes!(is_chosen.then_some("open"))} aria-pressed={is_chosen.to_string()}
                {disabled} {onclick}>{ display::speed(speed) }</button>
        }
    };

    let current = display::speed(props.speed);
    html! {
        <details class="menu speed" id="speed-menu">
            <summary class="more" aria-label={t!("web-timeline-speed-menu", speed = current)}>{ current }</summary>
            <div class="popup up">
                <div class="choice" role="group" aria-label={t!("web-timeline-speed")}>{ for SPEEDS.map(speed_button) }</div>
            </div>
        </details>
    }
}

/// Changes to the next faster speed of the menu if `by` is positive, and otherwise to the next slower one.
pub fn nudge_speed(current: Speed, by: i32, send: &Callback<Command>) {
    if let Some(speed) = next_speed(current, by) {
        send.emit(Command::Clock(Clock::Speed(speed)));
    }
}

fn next_speed(current: Speed, by: i32) -> Option<Speed> {
    let factor = |speed: Speed| match speed {
        Speed::Times(times) => times,
        Speed::Max => f64::INFINITY,
    };

    let mut speeds = SPEEDS.into_iter();
    if by > 0 {
        speeds.find(|speed| factor(*speed) > factor(current))
    } else {
        speeds.rfind(|speed| factor(*speed) < factor(current))
    }
}

#[cfg(test)]
mod tests {
    use protocol::Speed::{Max, Times};

    use super::*;

    fn check(current: Speed, slower: Option<Speed>, faster: Option<Speed>) {
        assert_eq!([next_speed(current, -1), next_speed(current, 1)], [slower, faster]);
    }

    #[test]
    fn the_keys_stop_at_the_slowest_and_the_fastest_speed() {
        check(Times(1.0), None, Some(Times(4.0)));
        check(Max, Some(Times(16.0)), None);
    }

    #[test]
    fn the_keys_lead_from_any_other_speed_into_the_menu() {
        check(Times(0.25), None, Some(Times(1.0)));
        check(Times(64.0), Some(Times(16.0)), Some(Max));
    }
}
