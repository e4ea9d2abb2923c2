//! The timeline's menu of speeds.

use i18n::t;
use protocol::{Clock, Command, Speed};
use yew::prelude::*;

use crate::kit::display::{self, SPEEDS};
use crate::page::Bus;
use crate::platform::focus::focus_now;
use crate::platform::menus::close_menus;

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
