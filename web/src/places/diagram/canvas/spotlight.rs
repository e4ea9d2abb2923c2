//! The spotlight, which dims the diagram except around the pointer or the selected item.

use std::rc::Rc;

use diagram::{Scene, diagrams::TOP};
use protocol::Key;
use yew::prelude::*;

/// The spotlight's radius in pixels.
const REACH: f64 = 130.0;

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
    let at = use_state(|| None::<(f64, f64)>);
    let figure = props.selected.as_deref().and_then(|key| props.scene.figure(key));
    let chosen =
        figure.map(|figure| figure.center()).map(|(x, y)| (x * props.zoom, (y - TOP) * props.zoom));
    {
        // A new selection moves the spotlight away from the pointer.
        let at = at.setter();
        use_effect_with(props.selected.clone(), move |_| at.set(None));
    }
    let onmousemove = {
        let at = at.setter();
        Callback::from(move |event: MouseEvent| {
            at.set(Some((f64::from(event.offset_x()), f64::from(event.offset_y()))));
        })
    };
    let (x, y) = at.or(chosen).unwrap_or((props.scene.w * props.zoom / 2.0, 200.0));
    let style = format!(
        "background:radial-gradient(circle at {x:.0}px {y:.0}px,transparent {:.0}px,var(--dark) {REACH:.0}px)",
        REACH - 6.0
    );
    html! { <div class="spot" aria-hidden="true" {style} {onmousemove}></div> }
}
