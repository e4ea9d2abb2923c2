//! Places Pods in an area that is too low for more than one row of pills.

use std::rc::Rc;

use protocol::Item;

use super::{BUTTON_H, DOT_PITCH_MIN, Placement, PodGrid, dot_positions};
use crate::area::Area;
use crate::diagrams::fitting::{cut, priority, promote};
use crate::diagrams::overflow::hide;
use crate::shapes::DOT_SIZE;

const PITCH: f64 = DOT_PITCH_MIN;
const PILL_W_MIN: f64 = 112.0;
const PILL_W_MAX: f64 = 176.0;
const GAP: f64 = 4.0;
/// The width of a "+N" button.
const BUTTON_W: f64 = 38.0;

impl<'a> PodGrid<'a> {
    /// Places pills, then dots, then a count, from left to right.
    pub fn place_in_row(self, area: Area) -> Placement<'a> {
        self.squeeze_into_row(area, PILL_W_MIN)
    }

    /// Like [`Self::place_in_row`], but pills can be as narrow as `w_min` if no Pod is then a dot.
    pub(super) fn squeeze_into_row(mut self, mut area: Area, w_min: f64) -> Placement<'a> {
        self.slots.retain(Option::is_some);
        let rows = ((area.h / PITCH) as usize).max(1);
        let dots_w = |count: usize| count.div_ceil(rows) as f64 * PITCH;

        let mut more = None;
        if self.unsent.hidden > 0 || dots_w(self.slots.len()) > area.w {
            let button;
            (button, area) = area.split_right(BUTTON_W.min(area.w), 1.0);
            for pod in cut(&mut self.slots, rows * (area.w / PITCH) as usize, &priority) {
                hide(&mut self.unsent, pod);
            }
            more = Some((button.centered(button.w, BUTTON_H), self.unsent));
        }

        // As many Pods get pills as leave space for the others' dots.
        let count = self.slots.len();
        let fits = |named: &usize| {
            let pill_w = if *named == count { w_min } else { PILL_W_MIN };
            *named as f64 * (pill_w + GAP) + dots_w(count - named) <= area.w
        };
        let named = if area.h >= BUTTON_H { (1..=count).rev().find(fits).unwrap_or(0) } else { 0 };
        promote(&mut self.slots, named, &priority);
        let pods: Vec<&Rc<Item>> = self.slots.into_iter().flatten().collect();

        let pill_w = ((area.w - dots_w(count - named)) / named as f64 - GAP).min(PILL_W_MAX);
        let mut pills = Vec::new();
        for pod in &pods[..named] {
            let pill;
            (pill, area) = area.split_left(pill_w, GAP);
            pills.push((*pod, pill));
        }

        // Rounding errors must not cost a column of dots.
        let dots_area = Area { w: area.w.max(dots_w(count - named) + 0.01), ..area };
        let dots = dot_positions(&pods[named..], dots_area, PITCH);
        Placement { pills, dots, dot_size: DOT_SIZE, more, ..Placement::default() }
    }

    /// Places the Pods as dots, centered in an area that has space for all of them.
    pub fn place_dots(self, area: Area) -> Placement<'a> {
        let pods: Vec<&Rc<Item>> = self.slots.into_iter().flatten().collect();
        let dots = dot_positions(&pods, area, PITCH);
        Placement { dots, dot_size: DOT_SIZE, ..Placement::default() }
    }
}
