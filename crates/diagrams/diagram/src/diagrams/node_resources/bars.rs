//! The bars of the Node resources diagram, one for CPU and one for memory.
//!
//! A Pod's block is as wide as its request, and the dark line in it shows its usage. What a Pod uses above
//! its request gets a dashed block in the free space. A pending Pod starts at the free space too, and
//! overhangs the node by the amount that is missing.

use i18n::t;
use protocol::model::node_resources::{Capacity, Demand, PodResources};
use protocol::{Item, Model};

use crate::area::Area;
use crate::diagrams::fitting::Slots;
use crate::painter::Painter;
use crate::shapes::{Look, is_muted};
use crate::style::{Ink, T12, T13, T14, TextStyle};
use crate::text::width_of;

/// The height of the caption above a bar.
pub const CAPTION_H: f64 = 23.0;
const RADIUS: f64 = 7.0;
/// The space between two blocks.
const BLOCK_GAP: f64 = 1.5;
/// From this height, a block has more padding and a thicker line.
const ROOMY_FROM_H: f64 = 40.0;
/// From this height, a block has a second line of text.
const TWO_LINES_FROM_H: f64 = 52.0;
/// A shorter line of usage would look like a scratch.
const USAGE_W_MIN: f64 = 3.0;
/// The index of memory in the models' arrays.
const MEMORY: usize = 1;

/// One resource of the node.
pub struct Bar<'a> {
    /// The index of the resource in the models' arrays.
    pub index: usize,
    pub capacity: &'a Capacity,
    /// The area of the bar, below its caption.
    pub area: Area,
}

/// What a block shows.
struct Contents<'a> {
    name: &'a str,
    name_style: TextStyle,
    amount: &'a str,
    /// The second line. May be empty.
    note: &'a str,
    /// How much of the block is in use, from 0 to 1.
    used_share: f64,
    has_failed: bool,
}

/// Returns a Pod's requests, limits and usage.
pub fn resources_of(pod: &Item) -> Option<&PodResources> {
    if let Model::PodResources(resources) = &pod.model { Some(resources) } else { None }
}

impl Bar<'_> {
    /// Draws the caption, and a block for each Pod that requests the resource.
    pub fn draw(&self, painter: &mut Painter, pods: &Slots<'_>) {
        painter.rounded(self.area, RADIUS, "well");
        // This also covers the Pods that the worker didn't send.
        painter.rounded(
            Area { w: self.width_of(self.capacity.requested), ..self.area },
            RADIUS,
            "fill-track",
        );

        let mut x = self.area.x;
        for pod in pods.iter().flatten() {
            let Some(resources) = resources_of(pod) else { continue };
            let w = self.width_of(resources.resources[self.index].request);
            if w > 0.0 {
                let block = Area { x, w: (w - BLOCK_GAP).max(1.0), ..self.area };
                self.draw_request(painter, pod, resources, block);
            }
            x += w;
        }
        self.draw_caption(painter);
    }

    /// Draws in the free space what each Pod uses above its request, as far as that space reaches.
    pub fn draw_excess(&self, painter: &mut Painter, pods: &Slots<'_>) {
        let (_, mut free) = self.area.split_left(self.width_of(self.capacity.requested), 0.0);

        for resources in pods.iter().flatten().filter_map(|pod| resources_of(pod)) {
            let demand = &resources.resources[self.index];
            let w = self.width_of(demand.used.saturating_sub(demand.request)).min(free.w);
            // A Pod without a request has no block to exceed.
            if demand.request == 0 || w < USAGE_W_MIN + BLOCK_GAP {
                continue;
            }

            let block;
            (block, free) = free.split_left(w - BLOCK_GAP, BLOCK_GAP);
            painter.rounded(block, RADIUS.min(block.w / 4.0), "shape-panel is-absent");

            let is_at_limit = demand.limit > 0 && demand.used >= demand.limit;
            let note = if is_at_limit {
                t!("node-resources-label-at-limit")
            } else {
                t!("node-resources-label-above-request")
            };
            let contents = Contents {
                name: &resources.workload,
                name_style: T13.bold(),
                amount: &format!("+{}", demand.excess_text),
                note,
                used_share: 1.0,
                has_failed: false,
            };
            draw_contents(painter, block, &contents);
        }
    }

    /// Draws a pending Pod's request from the start of the free space, at most up to `right`. Returns
    /// its block.
    pub fn draw_pending(
        &self,
        painter: &mut Painter,
        demand: &Demand,
        wall: f64,
        right: f64,
    ) -> Area {
        let x = self.area.x + self.width_of(self.capacity.requested);
        // The overhang is measured from the edge of the node, and is always visible.
        let end = (x + self.width_of(demand.request) + wall - self.area.right()).max(wall + 44.0);
        let block = Area { x, w: end.min(right) - x, ..self.area };

        painter.rounded(block, RADIUS, "shape-panel is-absent is-failed");
        painter.rounded(
            Area { x: wall, w: block.right() - wall, ..block },
            RADIUS,
            "over-capacity",
        );
        let text = t!("node-resources-label-requests", amount = demand.text);
        let center = ((x + wall) / 2.0, block.center_y());
        let style = T12.bold().centered().ink(Ink::Failed);
        painter.first_label(center, wall - x - 8.0, &[&text, &demand.text], style);
        block
    }

    fn width_of(&self, amount: u64) -> f64 {
        // Static Pods can request more than the node has.
        let total = self.capacity.allocatable.max(self.capacity.requested).max(1);
        self.area.w * amount as f64 / total as f64
    }

    /// Draws the resource's name and amounts, and at the right end what is free.
    fn draw_caption(&self, painter: &mut Painter) {
        const STYLE: TextStyle = T14.bold();

        let y = self.area.y - CAPTION_H + 8.0;
        let name = if self.index == MEMORY { t!("node-resources-label-memory") } else { "CPU" };
        let free = t!("node-resources-label-amount-free", amount = self.capacity.free);
        let (_, rest) = self.area.split_left(width_of(name, STYLE), 8.0);
        let (_, middle) = rest.split_right(width_of(&free, STYLE), 8.0);

        painter.label((self.area.x, y), self.area.w, name, STYLE);
        painter.label_if_fits((middle.x, y + 0.5), middle.w, &self.capacity.caption, T12.quiet());
        painter.label((rest.right(), y), rest.w, &free, STYLE.right());
    }

    fn draw_request(
        &self,
        painter: &mut Painter,
        pod: &Item,
        resources: &PodResources,
        block: Area,
    ) {
        let demand = &resources.resources[self.index];
        let has_failed = self.index == MEMORY && resources.oom_killed;
        let look = if has_failed { Look::Failed } else { Look::Normal };
        painter.rounded(block, RADIUS.min(block.w / 4.0), &format!("shape-panel {}", look.class()));

        // A killed container uses nothing now, so its line shows the limit that it had reached.
        let used = if has_failed { demand.limit.max(demand.used) } else { demand.used };
        let note = match demand.limit {
            0 => String::new(),
            _ => t!("node-resources-label-limit", amount = demand.limit_text),
        };
        let contents = Contents {
            name: &resources.workload,
            name_style: if is_muted(pod) { T12.quiet() } else { T13.bold() },
            amount: &demand.text,
            note: &note,
            used_share: (used as f64 / demand.request as f64).min(1.0),
            has_failed,
        };
        draw_contents(painter, block, &contents);
    }
}

/// Draws a block's text above its line of usage.
fn draw_contents(painter: &mut Painter, block: Area, contents: &Contents<'_>) {
    let line_h = if block.h >= ROOMY_FROM_H { 6.0 } else { 3.0 };
    let inner = block.padded(8.0_f64.min(block.w / 6.0), line_h);
    let (usage, text) = inner.split_bottom(line_h, 1.0);

    let has_two_lines = block.h >= TWO_LINES_FROM_H;
    let (first, second) = text.split_top(if has_two_lines { text.h / 2.0 } else { text.h }, 0.0);
    let Contents { name, name_style, amount, note, .. } = *contents;
    if painter.label_if_fits((first.x, first.center_y()), first.w, name, name_style) {
        let amount_w = first.w - width_of(name, name_style) - 6.0;
        let at = (first.right(), first.center_y());
        painter.label_if_fits(at, amount_w, amount, T12.quiet().right());
    }
    if has_two_lines && !note.is_empty() {
        let style = if contents.has_failed { T12.bold().ink(Ink::Failed) } else { T12.quiet() };
        painter.label_if_fits((second.x, second.center_y() - 1.0), second.w, note, style);
    }

    let used = Area { w: usage.w * contents.used_share, ..usage };
    if used.w >= USAGE_W_MIN {
        let class = if contents.has_failed { "fill-failed" } else { "fill-bar" };
        painter.rounded(used, used.h / 2.0, class);
    }
}

/// Draws the legend of the line for usage, centered in an area.
pub fn draw_legend(painter: &mut Painter, area: Area) {
    const SAMPLE_W: f64 = 18.0;
    const GAP: f64 = 6.0;

    let label = t!("node-resources-label-in-use");
    let legend = area.centered(SAMPLE_W + GAP + width_of(label, T12), 6.0);
    let (sample, text) = legend.split_left(SAMPLE_W, GAP);
    painter.rounded(sample, sample.h / 2.0, "fill-bar");
    painter.label((text.x, area.center_y()), area.w, label, T12.quiet());
}
