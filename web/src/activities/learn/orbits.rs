//! The course drawn as an orrery: an orbit per track, and a dot per lesson.

use std::f64::consts::TAU;

use protocol::LessonCard;
use yew::prelude::*;

/// The horizontal radii of the innermost and outermost orbits.
const RADII: (f64, f64) = (70.0, 256.0);
/// The ratio of an orbit's height to its width.
const TILT: f64 = 0.27;

/// Renders the picture. `state` returns a lesson's CSS class.
pub fn orbits(course: &[&LessonCard], state: &dyn Fn(&LessonCard) -> &'static str) -> Html {
    let tracks: Vec<_> = course.chunk_by(|a, b| a.track == b.track).collect();
    let spacing = (RADII.1 - RADII.0) / (tracks.len().max(2) - 1) as f64;
    let length = |value: f64| (value.round() as i32).to_string();
    let orbit = |(index, cards): (usize, &&[&LessonCard])| {
        let radius = RADII.0 + spacing * index as f64;
        let dot = |(at, card): (usize, &&LessonCard)| {
            let angle = 2.9 - 0.4 * index as f64 - TAU * at as f64 / cards.len() as f64;
            let (x, y) =
                (radius * js_sys::Math::cos(angle), radius * TILT * js_sys::Math::sin(angle));
            html! { <circle class={state(card)} cx={length(x)} cy={length(y)} r="3" /> }
        };
        html! { <><ellipse rx={length(radius)} ry={length(radius * TILT)} />{ for cards.iter().enumerate().map(dot) }</> }
    };
    html! {
        <svg class="orbits" viewBox="-270 -82 540 164" aria-hidden="true">
            <g transform="rotate(-4)">{ for tracks.iter().enumerate().map(orbit) }</g>
            <circle class="sun" r="10" />
        </svg>
    }
}
