//! Changes the speed of the clock.

use protocol::{Clock, Command, Speed};
use yew::prelude::*;

use crate::kit::display::SPEEDS;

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
