//! The course drawn as an orrery: an orbit per track, and a dot per lesson.

use std::f64::consts::TAU;

use protocol::LessonCard;
use yew::prelude::*;

/// The horizontal radius of the innermost orbit.
const RADIUS_MIN: f64 = 70.0;
/// The horizontal radius of the outermost orbit.
const RADIUS_MAX: f64 = 256.0;
/// The ratio of an orbit's height to its width.
const TILT: f64 = 0.27;
/// The angle of the first lesson on the innermost orbit, which is near its left end.
const START_RADIANS: f64 = 2.9;
/// How much further each orbit starts than the last, so that their first dots don't line up.
const STAGGER_RADIANS: f64 = 0.4;

/// Renders the picture. `class_of` returns a lesson's CSS class.
pub fn orbits(course: &[&LessonCard], class_of: &dyn Fn(&LessonCard) -> &'static str) -> Html {
    let tracks: Vec<_> = course.chunk_by(|a, b| a.track == b.track).collect();
    let spacing = (RADIUS_MAX - RADIUS_MIN) / (tracks.len().max(2) - 1) as f64;

    let mut ellipses = Vec::new();
    for (index, lessons) in tracks.into_iter().enumerate() {
        let radius = RADIUS_MIN + spacing * index as f64;
        let start_radians = START_RADIANS - STAGGER_RADIANS * index as f64;
        ellipses.push(orbit(lessons, radius, start_radians, class_of));
    }

    html! {
        <svg class="orbits" viewBox="-270 -82 540 164" aria-hidden="true">
            <g transform="rotate(-4)">{ for ellipses.into_iter() }</g>
            <circle class="sun" r="10" />
        </svg>
    }
}

/// Renders a track's ellipse, with its lessons spaced evenly and counterclockwise.
fn orbit(
    lessons: &[&LessonCard],
    radius: f64,
    start_radians: f64,
    class_of: &dyn Fn(&LessonCard) -> &'static str,
) -> Html {
    let mut dots = Vec::new();
    for (index, &lesson) in lessons.iter().enumerate() {
        let angle = start_radians - TAU * index as f64 / lessons.len() as f64;
        let x = radius * js_sys::Math::cos(angle);
        let y = radius * TILT * js_sys::Math::sin(angle);
        dots.push(
            html! { <circle class={class_of(lesson)} cx={rounded(x)} cy={rounded(y)} r="3" /> },
        );
    }

    html! {
        <>
            <ellipse rx={rounded(radius)} ry={rounded(radius * TILT)} />
            { for dots.into_iter() }
        </>
    }
}

/// Formats a length as a whole number, for an SVG attribute.
fn rounded(length: f64) -> String {
    (length.round() as i32).to_string()
}
