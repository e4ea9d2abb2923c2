//! The course drawn as an orrery: an orbit per section, and a dot per chapter, lesson or incident.

use std::f64::consts::TAU;

use yew::prelude::*;

/// The horizontal radius of the innermost orbit.
const RADIUS_MIN: f64 = 70.0;
/// The horizontal radius of the outermost orbit.
const RADIUS_MAX: f64 = 256.0;
/// The ratio of an orbit's height to its width.
const TILT: f64 = 0.27;
/// The angle of the first dot on the innermost orbit, which is near its left end.
const START_RADIANS: f64 = 2.9;
/// How much further each orbit starts than the last, so that their first dots don't line up.
const STAGGER_RADIANS: f64 = 0.4;

/// Renders the picture. `groups` has the keys of each orbit, and `class_of` returns a key's CSS class.
pub fn orbits(groups: &[Vec<String>], class_of: &dyn Fn(&str) -> &'static str) -> Html {
    let spacing = (RADIUS_MAX - RADIUS_MIN) / (groups.len().max(2) - 1) as f64;

    let mut ellipses = Vec::new();
    for (index, keys) in groups.iter().enumerate() {
        let radius = RADIUS_MIN + spacing * index as f64;
        let start_radians = START_RADIANS - STAGGER_RADIANS * index as f64;
        ellipses.push(orbit(keys, radius, start_radians, class_of));
    }

    html! {
        <svg class="orbits" viewBox="-270 -82 540 164" aria-hidden="true">
            <g transform="rotate(-4)">{ for ellipses.into_iter() }</g>
            <circle class="sun" r="10" />
        </svg>
    }
}

/// Renders an ellipse, with its dots spaced evenly and counterclockwise.
fn orbit(
    keys: &[String],
    radius: f64,
    start_radians: f64,
    class_of: &dyn Fn(&str) -> &'static str,
) -> Html {
    let mut dots = Vec::new();
    for (index, key) in keys.iter().enumerate() {
        let angle = start_radians - TAU * index as f64 / keys.len() as f64;
        let x = radius * js_sys::Math::cos(angle);
        let y = radius * TILT * js_sys::Math::sin(angle);
        dots.push(html! { <circle class={class_of(key)} cx={rounded(x)} cy={rounded(y)} r="3" /> });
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
