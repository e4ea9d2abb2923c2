//! Writes a laid-out diagram as the SVG elements of a still.

use protocol::Effect;

use crate::painter::n;
use crate::svg::{escaped, put_parts};
use crate::{Area, PlacedKnob, Scene, Size};

/// Returns the area that fills a pane.
pub(super) fn area_of(pane: Size) -> Area {
    Area { x: 0.0, y: 0.0, w: pane.w, h: pane.h }
}

/// Shows some elements in `area`, enlarged by `scale`, from their coordinate `top` down.
pub(super) fn viewport(area: Area, scale: f64, top: f64, content: &str) -> String {
    let view_box = format!("0 {} {} {}", n(top), n(area.w / scale), n(area.h / scale));
    format!("<svg {} viewBox=\"{view_box}\">{content}</svg>", position(area))
}

/// Returns the elements of a diagram's shapes.
pub(super) fn parts(scene: &Scene) -> String {
    let mut elements = String::new();
    put_parts(&mut elements, &scene.merged());
    elements
}

/// Returns a transparent target over each knob that is visible and does something.
pub(super) fn handles(scene: &Scene) -> String {
    let mut elements = String::new();
    for PlacedKnob { knob, .. } in scene.knobs() {
        if knob.is_on_demand || matches!(knob.handle.effect, Effect::Disabled(_)) {
            continue;
        }

        let area = knob.body.unwrap_or(knob.area);
        let label = escaped(&knob.handle.label);
        elements += &format!(
            "<rect class=\"still-handle\" {} rx=\"{}\" data-handle=\"{label}\"><title>{label}</title></rect>",
            position(area),
            n(area.w.min(area.h) / 2.0),
        );
    }
    elements
}

fn position(Area { x, y, w, h }: Area) -> String {
    format!("x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"", n(x), n(y), n(w), n(h))
}
