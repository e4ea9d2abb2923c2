//! The spotlight, which dims the diagram except around the pointer or the selected item.

use std::rc::Rc;

use diagram::{Scene, diagrams::TOP};
use protocol::Key;
use yew::prelude::*;

/// The spotlight's radius in pixels.
const RADIUS: f64 = 130.0;
/// The width of its soft edge.
const BLUR: f64 = 6.0;
/// How far down it starts, until the pointer moves or something is selected.
const START_Y: f64 = 200.0;

/// Properties of [`Spotlight`].
#[derive(Clone, PartialEq, Properties)]
pub struct SpotlightProps {
    /// The scene that provides the item positions.
    pub scene: Rc<Scene>,
    /// The diagram's display scale.
    pub zoom: f64,
    /// The selected object.
    pub selected: Option<Key>,
}

/// Renders the dimming overlay.
#[component]
pub fn Spotlight(props: &SpotlightProps) -> Html {
    let pointer = use_state(|| None::<(f64, f64)>);
    let figure = props.selected.as_deref().and_then(|key| props.scene.figure(key));
    let chosen =
        figure.map(|figure| figure.center()).map(|(x, y)| (x * props.zoom, (y - TOP) * props.zoom));

    {
        // A new selection moves the spotlight away from the pointer.
        let pointer = pointer.setter();
        use_effect_with(props.selected.clone(), move |_| pointer.set(None));
    }
    let onmousemove = {
        let pointer = pointer.setter();
        Callback::from(move |event: MouseEvent| {
            pointer.set(Some((f64::from(event.offset_x()), f64::from(event.offset_y()))));
        })
    };

    let (x, y) = pointer.or(chosen).unwrap_or((props.scene.w * props.zoom / 2.0, START_Y));
    let style = format!(
        "background:radial-gradient(circle at {x:.0}px {y:.0}px,transparent {:.0}px,var(--dark) {RADIUS:.0}px)",
        RADIUS - BLUR
    );
    html! { <div class="spot" aria-hidden="true" {style} {onmousemove}></div> }
}
