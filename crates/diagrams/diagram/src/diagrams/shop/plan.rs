//! Divides the pane among the Shop diagram's parts.
//!
//! The customers and the Service are in a column beside the nodes, which also takes whatever else fits
//! there. On a phone, they are in a row above the nodes.

use super::Shop;
use crate::area::{Area, count_fitting};

/// From this height, the strip, the cards and the gaps are larger.
const TALL_FROM_H: f64 = 380.0;
/// The share of the width that the column beside the nodes takes: with a Service, and without one in a
/// narrow pane.
const SIDE_SHARE: f64 = 0.46;
const NARROW_SIDE_SHARE: f64 = 0.36;
/// The width from which that column has room for more than the customers and the Service.
const ROOMY_SIDE_W: f64 = 270.0;
/// The height that those two keep there.
const ENTRANCE_H: f64 = 110.0;
/// The space before the nodes, in which the wires branch.
const GUTTER_W: f64 = 56.0;
const NARROW_GUTTER_W: f64 = 20.0;
/// The width that the customers and the Service take in a row.
const ROW_CUSTOMERS_W: f64 = 44.0;
const ROW_WIRE_W: f64 = 26.0;
const ROW_SERVICE_W_MAX: f64 = 170.0;
const ROW_DEPLOYMENT_W: f64 = 192.0;
/// The gap below that row, in which a wire runs.
const ROW_GAP: f64 = 13.0;

/// The width that a card needs, for several to share a row.
const DEPLOYMENT_W_MIN: f64 = 280.0;
const CLAIM_W_MIN: f64 = 170.0;
/// The greatest width of a PVC in the column beside the nodes.
const SIDE_CLAIM_W: f64 = 200.0;
/// The heights of the parts in the column beside the nodes.
const SIDE_CONTROL_PLANE_H: f64 = 178.0;
const SIDE_CLAIM_H: f64 = 120.0;
const SIDE_WAITING_H: f64 = 100.0;

/// The height below which a node makes the diagram scroll, and its greatest height.
const NODE_H_MIN: f64 = 32.0;
const NODE_H_MAX: f64 = 200.0;
/// Nodes beyond this number are drawn only if all get the height after it.
const NODES_ALWAYS: usize = 3;
const FURTHER_NODE_H_MIN: f64 = 54.0;

/// The sizes that depend on the pane's height.
struct Sizes {
    /// How much of the usual margins above and below is used too.
    into_margin: f64,
    gap: f64,
    strip_h: f64,
    strip_gap: f64,
    deployment_h: f64,
    /// The row with the customers, the Service and a Deployment.
    entrance_h: f64,
    /// A row for the PVCs or the waiting Pods, and a node's row for a Pod with a file.
    row_h: f64,
    control_plane_h: f64,
}

const TALL: Sizes = Sizes {
    into_margin: 0.0,
    gap: 8.0,
    strip_h: 50.0,
    strip_gap: 12.0,
    deployment_h: 62.0,
    entrance_h: 48.0,
    row_h: 52.0,
    control_plane_h: 80.0,
};
const LOW: Sizes = Sizes {
    into_margin: 6.0,
    gap: 4.0,
    strip_h: 29.0,
    strip_gap: 4.0,
    deployment_h: 44.0,
    entrance_h: 40.0,
    row_h: 36.0,
    control_plane_h: 52.0,
};

/// The area of each part that is drawn.
#[derive(Default)]
pub struct Plan {
    pub customers: Option<Area>,
    pub service: Option<Area>,
    pub deployments: Vec<Area>,
    /// The index of each node that is drawn, and its area.
    pub nodes: Vec<(usize, NodeArea)>,
    pub waiting: Option<Area>,
    pub claims: Vec<Area>,
    pub control_plane: Option<Area>,
    pub strip: Option<Area>,
    /// Whether the customers and the Service are above the nodes, instead of beside them.
    pub is_stacked: bool,
    /// The space before the nodes, in which the wires branch.
    pub gutter: Area,
    /// The top of the counts of what isn't drawn.
    pub counts_y: f64,
    pub bottom: f64,
}

/// The area of a node.
#[derive(Clone, Copy)]
pub struct NodeArea {
    pub whole: Area,
    /// The height of each row of Pods after the first.
    pub row_h: f64,
}

impl Plan {
    /// Divides an area, and leaves `counts_h` free above the strip. The plan is higher than the area if
    /// the nodes don't fit otherwise.
    pub fn new(shop: &Shop<'_>, area: Area, counts_h: f64) -> Plan {
        let sizes = if area.h >= TALL_FROM_H { &TALL } else { &LOW };
        let area = area.padded(0.0, -sizes.into_margin);

        let (plan, missing_h) = Plan::within(shop, area, counts_h, sizes);
        if missing_h > 0.0 {
            return Plan::within(shop, Area { h: area.h + missing_h, ..area }, counts_h, sizes).0;
        }
        plan
    }

    /// Returns a plan for exactly this area, and the height that its nodes lack.
    fn within(shop: &Shop<'_>, area: Area, counts_h: f64, sizes: &Sizes) -> (Plan, f64) {
        let has_cards = shop.service.is_some() || !shop.deployments.is_empty();
        let is_stacked = area.is_compact() && (has_cards || shop.nodes.len() > 1);
        let mut plan = Plan { is_stacked, bottom: area.bottom(), ..Plan::default() };

        let mut body = area;
        if shop.strip.is_some() {
            plan.strip = Some(take_bottom(&mut body, sizes.strip_h, sizes.strip_gap));
        }
        plan.counts_y = take_bottom(&mut body, counts_h, 0.0).y;

        let has_side = !is_stacked && (shop.customers.is_some() || shop.service.is_some());
        let share = if area.is_compact() { NARROW_SIDE_SHARE } else { SIDE_SHARE };
        let side_w = if has_side { area.w * share } else { 0.0 };
        let gutter_w = if has_side && !area.is_compact() { GUTTER_W } else { NARROW_GUTTER_W };
        let mut side = Area { w: side_w - gutter_w, ..body };
        let has_room = |side: Area, h: f64| side.w >= ROOMY_SIDE_W && side.h - h >= ENTRANCE_H;

        if shop.control_plane.is_some() && has_room(side, SIDE_CONTROL_PLANE_H) {
            plan.control_plane = Some(take_top(&mut side, SIDE_CONTROL_PLANE_H, sizes.gap));
        } else if shop.control_plane.is_some() {
            plan.control_plane = Some(take_bottom(&mut body, sizes.control_plane_h, sizes.gap));
            side.h = body.h;
        }

        if is_stacked {
            plan.place_entrance_row(shop, &mut body, sizes);
        }
        let (before_nodes, mut column) = body.split_left(side_w.max(gutter_w), 0.0);
        plan.gutter = before_nodes.split_right(gutter_w, 0.0).0;
        if !is_stacked && !shop.deployments.is_empty() {
            let row = take_top(&mut column, sizes.deployment_h, 1.5 * sizes.gap);
            plan.deployments = share_row(row, shop.deployments.len(), DEPLOYMENT_W_MIN, sizes.gap);
        }

        let mut take_row = |side_h: f64| {
            if has_room(side, side_h) {
                take_bottom(&mut side, side_h, sizes.gap)
            } else {
                take_bottom(&mut column, sizes.row_h, sizes.gap)
            }
        };
        if !shop.claims.is_empty() {
            let row = take_row(SIDE_CLAIM_H);
            let count = shop.claims.len();
            let row = if row.h == SIDE_CLAIM_H {
                row.split_right(row.w.min(count as f64 * SIDE_CLAIM_W), 0.0).0
            } else {
                row
            };
            plan.claims = share_row(row, count, CLAIM_W_MIN, sizes.gap);
        }
        if !shop.waiting.is_empty() {
            plan.waiting = Some(take_row(SIDE_WAITING_H));
        }

        let missing_h = plan.place_nodes(shop, column, sizes);
        if has_side {
            plan.place_entrance_column(shop, side);
        }
        (plan, missing_h)
    }

    /// Puts the customers, the Service and the first Deployment in a row at the top of `body`.
    fn place_entrance_row(&mut self, shop: &Shop<'_>, body: &mut Area, sizes: &Sizes) {
        if shop.customers.is_none() && shop.service.is_none() && shop.deployments.is_empty() {
            return;
        }

        let mut row = take_top(body, sizes.entrance_h, ROW_GAP);
        if !shop.deployments.is_empty() {
            let (card, rest) = row.split_right(ROW_DEPLOYMENT_W, sizes.gap);
            self.deployments.push(card);
            row = rest;
        }
        if shop.customers.is_some() {
            let (crowd, rest) = row.split_left(ROW_CUSTOMERS_W, ROW_WIRE_W);
            self.customers = Some(crowd);
            row = rest;
        }
        if shop.service.is_some() {
            self.service = Some(Area { w: row.w.min(ROW_SERVICE_W_MAX), ..row });
        }
    }

    /// Puts the customers and the Service in the column beside the nodes, level with the middle Pods.
    fn place_entrance_column(&mut self, shop: &Shop<'_>, side: Area) {
        const CUSTOMERS_SHARE: f64 = 0.32;
        const SERVICE_SHARE: f64 = 0.52;
        const CUSTOMERS_W_MIN: f64 = 56.0;
        const CUSTOMERS_H: f64 = 150.0;
        const SERVICE_H: f64 = 76.0;

        let entrance_y =
            |(index, area): &(usize, NodeArea)| shop.nodes[*index].entrance_y(shop, *area);
        let ends = self.nodes.first().zip(self.nodes.last());
        let middle = ends
            .map_or(side.center_y(), |(first, last)| (entrance_y(first) + entrance_y(last)) / 2.0);
        let reach = ENTRANCE_H.min(side.h) / 2.0;
        let y = middle.max(side.y + reach).min(side.bottom() - reach);

        let free_h = 2.0 * (y - side.y).min(side.bottom() - y);
        let band = |h: f64| Area { y: y - h.min(free_h) / 2.0, h: h.min(free_h), ..side };
        if shop.customers.is_some() {
            let w = (side.w * CUSTOMERS_SHARE).max(CUSTOMERS_W_MIN);
            self.customers = Some(Area { w, ..band(CUSTOMERS_H) });
        }
        if shop.service.is_some() {
            self.service = Some(band(SERVICE_H).split_right(side.w * SERVICE_SHARE, 0.0).0);
        }
    }

    /// Gives the nodes equal shares of a column. Returns the height that they lack.
    fn place_nodes(&mut self, shop: &Shop<'_>, column: Area, sizes: &Sizes) -> f64 {
        let further_h = |index: usize| shop.nodes[index].further_rows() as f64 * sizes.row_h;
        let first_rows_h = |indexes: &[usize]| {
            let taken: f64 = indexes.iter().map(|index| further_h(*index) + sizes.gap).sum();
            (column.h + sizes.gap - taken) / indexes.len() as f64
        };

        let mut indexes: Vec<usize> = (0..shop.nodes.len()).collect();
        if indexes.is_empty() {
            return 0.0;
        }
        base::sort::by_key(&mut indexes, |index| std::cmp::Reverse(shop.nodes[*index].priority()));
        while indexes.len() > NODES_ALWAYS && first_rows_h(&indexes) < FURTHER_NODE_H_MIN {
            indexes.pop();
        }
        base::sort::naturally(&mut indexes);

        let count = indexes.len() as f64;
        let fitting_h = first_rows_h(&indexes);
        let h = fitting_h.clamp(NODE_H_MIN, NODE_H_MAX);
        let mut y = column.y + (fitting_h - h).max(0.0) * count / 2.0;
        for index in indexes {
            let whole = Area { y, h: h + further_h(index), ..column };
            self.nodes.push((index, NodeArea { whole, row_h: sizes.row_h }));
            y = whole.bottom() + sizes.gap;
        }
        (h - fitting_h).max(0.0) * count
    }
}

fn take_top(area: &mut Area, h: f64, gap: f64) -> Area {
    let (top, rest) = area.split_top(h, gap);
    *area = rest;
    top
}

fn take_bottom(area: &mut Area, h: f64, gap: f64) -> Area {
    let (bottom, rest) = area.split_bottom(h, gap);
    *area = rest;
    bottom
}

/// Divides a row among as many of `count` cards as fit, and at least one.
fn share_row(row: Area, count: usize, w_min: f64, gap: f64) -> Vec<Area> {
    let count = count.min(count_fitting(row.w, w_min, gap)).max(1);
    row.columns(&vec![1.0; count], gap)
}
