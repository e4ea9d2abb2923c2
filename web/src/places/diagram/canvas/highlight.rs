//! Highlights the current hop in Follow mode: its path, its label and the object that it affects.

use std::rc::Rc;

use diagram::style::T13;
use diagram::{Figure, Scene, along, width_of};
use protocol::{Stop, Tone};
use yew::prelude::*;

use super::draw::RING_GAP;

/// The height of a hop's label.
pub const MARKER_HEIGHT: f64 = 24.0;
/// The space on each side of its text.
const MARKER_PADDING: f64 = 10.0;
/// The least space between it and the diagram's edge.
const EDGE_MARGIN: f64 = 2.0;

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
    let route = if stop.inside.is_some() { Vec::new() } else { props.scene.route(&stop.path) };
    let tone = match stop.tone {
        Tone::Failed => "failed",
        Tone::Request => "request",
        Tone::Write | Tone::Watch => "",
    };
    let about = stop.about.as_deref().and_then(|key| props.scene.figure(key));

    html! {
        <g class="hold" aria-hidden="true">
            { about.map(|figure| outline(figure, tone)).unwrap_or_default() }
            if route.len() > 1 {
                <path class={classes!("lit", tone)} d={path_data(&route)} />
                if !stop.word.is_empty() {
                    { marker(&props.scene, &stop.word, middle(&route)) }
                }
            }
        </g>
    }
}

fn path_data(route: &[(f64, f64)]) -> String {
    let points: Vec<String> = route.iter().map(|(x, y)| format!("{x:.1} {y:.1}")).collect();
    format!("M{}", points.join("L"))
}

/// Renders the outline around the object that the hop affects.
fn outline(figure: &Figure, tone: &'static str) -> Html {
    let length = |length: f64| format!("{length:.1}");
    html! {
        <rect class={classes!("about", tone)} x={length(figure.x - RING_GAP)} y={length(figure.y - RING_GAP)}
            width={length(figure.w + 2.0 * RING_GAP)} height={length(figure.h + 2.0 * RING_GAP)} rx={length(figure.r + RING_GAP)} />
    }
}

/// Renders the label at a point, or as near to it as the diagram's edges allow.
fn marker(scene: &Scene, word: &str, (x, y): (f64, f64)) -> Html {
    let half = half_width(word);
    let x = x.min(scene.w - half - EDGE_MARGIN).max(half + EDGE_MARGIN);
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
    width_of(word, T13.bold()) / 2.0 + MARKER_PADDING
}

/// Returns the midpoint of a path.
pub fn middle(route: &[(f64, f64)]) -> (f64, f64) {
    along(route, 0.5).unwrap_or_default()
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
