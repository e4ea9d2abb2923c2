//! The shapes that the kube-proxy and request path diagrams share.

use std::rc::Rc;

use protocol::Item;

use super::{PILL_FRAME_W, STATUS_PILL_FRAME_W};
use crate::area::{Area, Point};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PillStyle, STATUS_PILL_H};
use crate::style::TextStyle;
use crate::text::width_of;

/// The length of a request's arrowhead.
const REQUEST_HEAD: f64 = 12.0;

impl Painter {
    /// Draws the thick arrow of a request, along which its packet travels.
    pub(super) fn request_arrow(&mut self, points: &[Point], look: Look) {
        self.pointed(points, REQUEST_HEAD, &format!("carries flush {}", look.class()));
        self.traveler(points, look.class());
    }

    /// Centers a label in an area. One that is too wide breaks at a space, or before its port.
    pub(super) fn wrapped_label(&mut self, area: Area, text: &str, style: TextStyle) {
        let style = style.centered();
        let (x, y) = area.center();
        let fits = |line: &str| width_of(line, style) <= area.w;
        if fits(text) {
            return self.name((x, y), area.w, text, style);
        }

        let at_space = text.rsplit_once(' ').filter(|(first, second)| fits(first) && fits(second));
        let at_port = text.rfind(':').map(|at| text.split_at(at));

        match at_space.or(at_port) {
            Some((first, second)) => {
                let offset = style.size() * 0.58;
                self.name((x, y - offset), area.w, first, style);
                self.name((x, y + offset), area.w, second, style);
            }
            None => self.name((x, y), area.w, text, style),
        }
    }
}

/// Returns the width of a pill without a knob, apart from its text.
pub fn pill_frame_w(height: f64) -> f64 {
    match height {
        48.0.. => 56.0,
        STATUS_PILL_H.. => STATUS_PILL_FRAME_W,
        _ => PILL_FRAME_W,
    }
}

/// Draws a Pod without its Delete knob. `label` replaces the item's.
pub fn draw_pod(scene: &mut Scene, pod: &Rc<Item>, label: &str, area: Area, style: PillStyle<'_>) {
    let pod = if label == pod.label {
        pod.clone()
    } else {
        Rc::new(Item { label: label.into(), ..(**pod).clone() })
    };
    scene.pod(&pod, area, PillStyle { is_background: true, ..style });
}
