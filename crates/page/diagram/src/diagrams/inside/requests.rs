//! The shapes that the kube-proxy and request path diagrams share.

use std::rc::Rc;

use protocol::Item;

use crate::area::{Area, Point};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PillStyle};
use crate::style::{T12, T13, TextStyle};
use crate::text::width_of;

/// The number of characters at the end of a Pod's name that tell it from its siblings.
const SUFFIX_LEN: usize = 5;

impl Painter {
    /// Draws the thick arrow of a request, along which its packet travels.
    pub(super) fn request_arrow(&mut self, points: &[Point], look: Look) {
        self.pointed(points, 12.0, &format!("carries flush {}", look.class()));
        self.traveler(points, look.class());
    }

    /// Centers a label in an area. One that is too wide breaks at a space, or before its port.
    pub(super) fn wrapped_label(&mut self, area: Area, text: &str, style: TextStyle) {
        let style = style.centered();
        let (x, y) = (area.center_x(), area.center_y());
        let fits = |line: &str| width_of(line, style) <= area.w;
        let at_space = text.rsplit_once(' ').filter(|(first, second)| fits(first) && fits(second));
        let at_port = text.rfind(':').map(|at| text.split_at(at));

        match at_space.or(at_port).filter(|_| !fits(text)) {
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
        36.0.. => 44.0,
        _ => 37.0,
    }
}

/// Draws a Pod without its Delete knob. `label` replaces the item's, and is shortened to fit.
pub fn draw_pod(scene: &mut Scene, pod: &Rc<Item>, label: &str, area: Area, style: PillStyle<'_>) {
    let label = shortened(label, area.w - pill_frame_w(area.h.min(47.0)), area.h);
    let pod =
        if label == pod.label { pod.clone() } else { Rc::new(Item { label, ..(**pod).clone() }) };
    scene.pod(&pod, area, PillStyle { is_background: true, ..style });
}

/// Shortens the first part of a Pod's name, so that it keeps the form `web-…x7k2p`.
fn shortened(label: &str, width: f64, pill_h: f64) -> String {
    let style = if pill_h >= 36.0 { T13.bold() } else { T12.bold() };
    if width_of(label, style) <= width {
        return label.into();
    }

    let letters: Vec<char> = label.chars().collect();
    let (start, suffix) = letters.split_at(letters.len().saturating_sub(SUFFIX_LEN));
    let suffix: String = suffix.iter().collect();
    let start: Vec<char> = start.iter().copied().take_while(|letter| *letter != '…').collect();

    let with_start = |length: usize| {
        let start: String = start[..length].iter().collect();
        format!("{}-…{suffix}", start.trim_end_matches('-'))
    };
    let mut forms = (1..=start.len().min(24)).rev().map(with_start);
    forms.find(|form| width_of(form, style) <= width).unwrap_or(suffix.clone())
}
