//! The choice between the whole first lecture and the route that fits in an hour.

use std::ops::Range;

use i18n::t;
use protocol::{LECTURES, SECONDS_PER_PRESS, minutes_to_present};
use yew::prelude::*;

use crate::page::{Action, Bus, LectureState, PresentAction, Route};
use crate::platform::storage;

/// The entry in `sessionStorage` that says whether the short route is chosen.
const IS_ONE_HOUR: &str = "one-hour-route";

/// Renders the length of the built-in lecture that has these slides, with the first lecture's choice
/// of route.
pub fn length(lecture: &LectureState, slides: Range<usize>, bus: &Bus) -> Html {
    let describe = |route: Route| {
        let slides = lecture.slides_on(route, slides.clone());
        let minutes = minutes_to_present(lecture.press_count(&slides));
        t!("present-length", count = slides.len(), minutes)
    };
    let method = t!("present-length-method", seconds = SECONDS_PER_PRESS);

    if slides != LECTURES[0] {
        return html! { <p title={method}>{ describe(Route::Whole) }</p> };
    }

    let choice = |route: Route| {
        let onchange = bus.act.reform(move |_| {
            storage::set_in_session(IS_ONE_HOUR, &(route == Route::OneHour).to_string());
            Action::Present(PresentAction::Route(route))
        });
        html! {
            <label><input type="radio" name="route" checked={lecture.route == route} {onchange} />{ describe(route) }</label>
        }
    };
    html! {
        <p class="routes" role="radiogroup" aria-label={t!("present-route")} title={method}>
            { choice(Route::Whole) }{ choice(Route::OneHour) }
        </p>
    }
}

/// Restores the route that was chosen in this tab, so that it outlasts a reload.
#[hook]
pub fn use_remembered_route(bus: &Bus) {
    let act = bus.act.clone();
    use_effect_with((), move |()| {
        if storage::get_from_session(IS_ONE_HOUR).as_deref() == Some("true") {
            act.emit(Action::Present(PresentAction::Route(Route::OneHour)));
        }
    });
}
