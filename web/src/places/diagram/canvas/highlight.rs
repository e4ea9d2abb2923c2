//! Highlights the current hop in Follow mode: its path, its label and the object that it affects.

use std::rc::Rc;

use diagram::style::T13;
use diagram::{Scene, along, width_of};
use protocol::{Stop, Tone};
use yew::prelude::*;

/// The height of a hop's label. `PAD` is its horizontal padding.
pub const MARKER_HEIGHT: f64 = 24.0;
const PAD: f64 = 10.0;

/// Properties of [`HopHighlight`].
#[derive(Clone, PartialEq, Properties)]
pub struct HopHighlightProps {
    /// The scene that provides the paths.
    pub scene: Rc<Scene>,
    /// The hop to highlight.
    pub stop: Option<Stop>,
}

/// Renders the highlight layer.
#[component]
pub fn HopHighlight(props: &HopHighlightProps) -> Html {
    let Some(stop) = &props.stop else { return Html::default() };
    // A component's diagram shows the way itself.
    let way = if stop.inside.is_some() { Vec::new() } else { props.scene.route(&stop.path) };
    let tone = match stop.tone {
        Tone::Failed => "failed",
        Tone::Request => "request",
        Tone::Write | Tone::Watch => "",
    };
    let d: String = way
        .iter()
        .enumerate()
        .map(|(at, (x, y))| format!("{}{x:.1} {y:.1}", if at == 0 { "M" } else { "L" }))
        .collect();
    let about = stop.about.as_deref().and_then(|key| props.scene.figure(key));
    let about = about.map(|figure| {
        let (x, y) = (figure.x - 3.5, figure.y - 3.5);
        html! {
            <rect class={classes!("about", tone)} x={format!("{x:.1}")} y={format!("{y:.1}")}
                width={format!("{:.1}", figure.w + 7.0)} height={format!("{:.1}", figure.h + 7.0)} rx={format!("{:.1}", figure.r + 3.5)} />
        }
    });
    html! {
        <g class="hold" aria-hidden="true">
            { about.unwrap_or_default() }
            if way.len() > 1 {
                <path class={classes!("lit", tone)} {d} />
                if !stop.word.is_empty() {
                    { marker(&props.scene, &stop.word, middle(&way)) }
                }
            }
        </g>
    }
}

fn marker(scene: &Scene, word: &str, (x, y): (f64, f64)) -> Html {
    let half = half_width(word);
    let x = within(scene, x, half);
    html! {
        <g class="ticket" transform={format!("translate({x:.1} {y:.1})")}>
            <rect x={format!("{:.1}", -half)} y={format!("{}", -MARKER_HEIGHT / 2.0)} width={format!("{:.1}", 2.0 * half)}
                height={MARKER_HEIGHT.to_string()} rx="4" />
            <text y="4.5" class="m b">{ word.to_owned() }</text>
        </g>
    }
}

/// Returns half the width of the label for `word`.
pub fn half_width(word: &str) -> f64 {
    width_of(word, T13.bold()) / 2.0 + PAD
}

/// Clamps `x` so that a label of half-width `half` stays inside the diagram.
pub fn within(scene: &Scene, x: f64, half: f64) -> f64 {
    x.min(scene.w - half - 2.0).max(half + 2.0)
}

/// Returns the midpoint of a path.
pub fn middle(way: &[(f64, f64)]) -> (f64, f64) {
    along(way, 0.5).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_midpoint_of_a_path() {
        assert_eq!(middle(&[(0.0, 0.0), (0.0, 10.0)]), (0.0, 5.0));
        assert_eq!(middle(&[(0.0, 0.0), (0.0, 10.0), (30.0, 10.0)]), (10.0, 10.0));
        assert_eq!(middle(&[(4.0, 4.0), (4.0, 4.0)]), (4.0, 4.0));
    }
}
