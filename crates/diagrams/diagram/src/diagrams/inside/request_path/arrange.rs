//! Places the client, the stops and the lookups of a path: in a row, or in a column on a phone.

use protocol::model::inside::request_path::{Failure, Link, Role, Source};

use super::{Request, client, lookups, stops};
use crate::area::Area;
use crate::scene::Size;

/// The padding between a node box and the stops inside it.
pub const TRAY_PADDING: f64 = 5.0;
/// The height of the row for a node's name.
pub const TRAY_NAME_H: f64 = 18.0;
/// The least gap between two lookups, which an arrow may have to cross.
const LOOKUP_GAP: f64 = 24.0;
/// The width of the column of a server's calls.
const CALLS_W: f64 = 160.0;
/// The length of the arrow from the client's card to the first stop.
const FIRST_ARROW_W: f64 = 36.0;
/// The gaps between stops: with a cross, with a label, usual, and the least.
const CROSS_GAP: f64 = 38.0;
const LABELED_GAP: f64 = 50.0;
const GAP: f64 = 34.0;
const TIGHT_GAP: f64 = 24.0;
/// The most that spare space adds to a stop in a row, and to a gap in a column.
const GROWTH_MAX: f64 = 44.0;
const GAP_GROWTH_MAX: f64 = 80.0;
/// The heights of a stop and of the folded stops in a column.
const COLUMN_STOP_H: f64 = 44.0;
const COLUMN_FOLDED_H: f64 = 28.0;
/// From this height, a row can have large stops, and longer arrows to its lookups.
const LARGE_FROM_H: f64 = 140.0;

/// How large the stops are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Density {
    /// With large text.
    Large,
    /// With small text.
    Small,
    /// With the smallest text and short labels.
    Tight,
}

/// The places of a path's parts.
pub struct Plan {
    /// The client.
    pub client: Area,
    /// Whether the client is a card at the left, instead of a bar at the top.
    pub has_card: bool,
    /// Whether the request goes down.
    pub is_column: bool,
    /// The size of the stops.
    pub density: Density,
    /// The box that counts the first stops, if they don't fit.
    pub folded: Option<Area>,
    /// The stops, of which the folded ones have no place.
    pub stops: Vec<Option<Area>>,
    /// The space for listing the last server's calls, instead of only counting them.
    pub calls: Option<Area>,
    /// The lookups, of which those that don't fit have no place.
    pub lookups: Vec<Option<Area>>,
}

/// The stops of a row or column: how many are folded, and the length of each box and of the gap
/// before it.
struct Line {
    density: Density,
    folded: usize,
    lengths: Vec<f64>,
    gaps: Vec<f64>,
}

/// Returns a size that is high enough for the diagram. A lower pane scrolls.
pub fn at_least(size: Size) -> Size {
    // A path is a column, a row below its client, or a row beside it.
    let height_min = match size.w {
        ..544.0 => 468.0,
        ..900.0 => 340.0,
        _ => 268.0,
    };
    Size { h: size.h.max(height_min), ..size }
}

/// Returns the width beyond which a path would only get longer arrows.
pub fn comfortable_width(request: Request<'_>, row_w: f64) -> f64 {
    const SPARE_PER_STOP: f64 = 120.0;
    const LEAST_W: f64 = 380.0;

    let line = Line::in_a_row(request, Density::Large, 0, FIRST_ARROW_W);
    let stops_w = line.length() + SPARE_PER_STOP * line.lengths.len() as f64;
    client::card_width(request, row_w) + stops_w.max(LEAST_W)
}

/// Arranges a path to the right of its client's card. Returns `None` if it would have to be folded.
pub fn beside_card(request: Request<'_>, area: Area) -> Option<Plan> {
    let (card, rest) = area.split_left(client::card_width(request, area.w), 0.0);
    let densities: &[Density] = match area.h {
        LARGE_FROM_H.. => &[Density::Large, Density::Small],
        _ => &[Density::Small],
    };

    let mut lines =
        densities.iter().map(|density| Line::in_a_row(request, *density, 0, FIRST_ARROW_W));
    let line = lines.find(|line| line.length() <= rest.w - TRAY_PADDING)?;
    let plan = row(request, line, card, rest);
    plan.lookups.iter().all(Option::is_some).then_some(plan)
}

/// Lines the stops of two paths up, as far as the longer one's places suit the shorter one.
pub fn align(plans: &mut [Plan; 2], requests: [Request<'_>; 2], rows: [Area; 2]) {
    let card_w = plans[0].client.w.max(plans[1].client.w);
    let density =
        if plans[0].density == plans[1].density { plans[0].density } else { Density::Small };
    let [upper, lower] = requests.map(|request| Line::in_a_row(request, density, 0, FIRST_ARROW_W));

    let widest = |upper: &[f64], lower: &[f64]| -> Vec<f64> {
        let at = |list: &[f64], index: usize| list.get(index).copied().unwrap_or_default();
        (0..upper.len().max(lower.len()))
            .map(|index| at(upper, index).max(at(lower, index)))
            .collect()
    };
    let shared = || Line {
        density,
        folded: 0,
        lengths: widest(&upper.lengths, &lower.lengths),
        gaps: widest(&upper.gaps, &lower.gaps),
    };
    if shared().length() > rows[0].w - card_w - TRAY_PADDING {
        return;
    }

    for ((plan, request), area) in plans.iter_mut().zip(requests).zip(rows) {
        let (card, rest) = area.split_left(card_w, 0.0);
        let aligned = row(request, shared(), card, rest);
        if aligned.lookups.iter().all(Option::is_some) {
            *plan = aligned;
        }
    }
}

/// Arranges a path in a row under its client's bar, and folds the stops that don't fit.
pub fn under_bar(request: Request<'_>, area: Area) -> Plan {
    const BAR_H: f64 = 42.0;
    const ARROW_H: f64 = 22.0;

    let (bar, rest) = area.split_top(BAR_H, ARROW_H);
    let whole = [Density::Large, Density::Small].map(|density| (density, 0));
    let folded = foldable(request).map(|count| (Density::Tight, count));

    let lines = whole.into_iter().chain(folded);
    let lines = lines.map(|(density, count)| Line::in_a_row(request, density, count, 0.0));
    let line = first_fitting(lines, rest.w - 2.0 * TRAY_PADDING);
    row(request, line, bar, rest)
}

/// Arranges a path in a column under its client's bar, with the lookups to its right.
pub fn column(request: Request<'_>, area: Area) -> Plan {
    const BAR_H: f64 = 68.0;
    const COLUMN_GAP: f64 = 28.0;

    let (bar, rest) = area.split_top(BAR_H, 0.0);
    let (left, right) = rest.split_left((rest.w - COLUMN_GAP) * 0.5, COLUMN_GAP);

    let lines = foldable(request).map(|count| Line::in_a_column(request, count));
    let mut line = first_fitting(lines, left.h - TRAY_PADDING);
    let spare = (left.h - TRAY_PADDING - line.length()) / line.gaps.len() as f64;
    for gap in &mut line.gaps {
        *gap += spare.clamp(0.0, GAP_GROWTH_MAX);
    }

    let boxes =
        line.spans(left.y).map(|(y, h)| Area { y, h, ..left.inset(TRAY_PADDING) }).collect();
    let mut plan = line.plan(request, bar, boxes);
    plan.is_column = true;

    let height = |index: usize| lookups::tall_height(&request.path.lookups[index]);
    let lane = right.below(right.y + LOOKUP_GAP);
    let spans = place_lookups(request, &plan, (lane.y, lane.h), &height, Area::center_y);
    plan.lookups = spans.into_iter().map(|span| span.map(|(y, h)| Area { y, h, ..lane })).collect();
    plan
}

/// Returns the numbers of stops that may be folded. The last two stay, and a failure is among them.
fn foldable(request: Request<'_>) -> impl Iterator<Item = usize> {
    0..=request.path.stops.len().saturating_sub(2)
}

fn first_fitting(lines: impl Iterator<Item = Line>, length: f64) -> Line {
    let mut lines: Vec<Line> = lines.collect();
    let fitting = lines.iter().position(|line| line.length() <= length);
    lines.swap_remove(fitting.unwrap_or(lines.len() - 1))
}

/// Arranges a line of stops at the bottom of an area, and the lookups above it.
fn row(request: Request<'_>, mut line: Line, client: Area, area: Area) -> Plan {
    /// The heights from which the calls are listed, the stops are higher, and their node box too.
    const CALLS_FROM_H: f64 = 160.0;
    const HIGH_STOPS_FROM_H: f64 = 180.0;
    const HIGH_TRAY_FROM_H: f64 = 220.0;
    /// The free height from which lookups are enlarged, and the height of one with two lines.
    const ENLARGED_FROM_H: f64 = 130.0;
    const LOW_LOOKUP_H: f64 = 52.0;

    let path = request.path;
    let has_card = client.right() <= area.x;
    let stop_h = match line.density {
        Density::Large if area.h >= HIGH_STOPS_FROM_H => 56.0,
        Density::Large => 48.0,
        _ => 42.0,
    };
    let below = if area.h >= HIGH_TRAY_FROM_H { 14.0 } else { TRAY_PADDING };
    let lane = Area { y: area.bottom() - below - stop_h, h: stop_h, ..area.inset(TRAY_PADDING) };
    let lane = if has_card { Area { x: area.x, w: lane.w + TRAY_PADDING, ..lane } } else { lane };

    let is_last_calls = path.stops.last().is_some_and(|stop| stop.role == Role::Calls);
    let calls_w = line.lengths.last().map_or(0.0, |last| CALLS_W.max(*last) - last);
    let lists_calls = is_last_calls && area.h >= CALLS_FROM_H && line.length() + calls_w <= lane.w;
    if lists_calls && let Some(last) = line.lengths.last_mut() {
        *last += calls_w;
    }
    line.stretch(lane.w);

    let boxes = line.spans(lane.x).map(|(x, w)| Area { x, w, ..lane }).collect();
    let mut plan = line.plan(request, client, boxes);
    plan.has_card = has_card;
    let last = if lists_calls { plan.stops.last().copied().flatten() } else { None };
    plan.calls = last.map(|last| Area { x: last.x, w: last.w, ..area });

    // The request's first arrow passes to the left of the lookups.
    let left = area.x + if has_card { FIRST_ARROW_W } else { 2.0 * FIRST_ARROW_W };
    let right = plan.calls.map_or(area.right(), |calls| calls.x - LOOKUP_GAP);
    let free_h = lane.y - TRAY_NAME_H - area.y - if area.h >= LARGE_FROM_H { 18.0 } else { 12.0 };
    let is_tall = free_h >= lookups::TALL_H;

    let natural = |index: usize| lookups::width(request, &path.lookups[index], is_tall);
    let enlarged_w: f64 =
        (0..path.lookups.len()).map(|index| natural(index) * lookups::ENLARGED + LOOKUP_GAP).sum();
    let is_enlarged = free_h >= ENLARGED_FROM_H && enlarged_w <= right - left;
    let scale = if is_enlarged { lookups::ENLARGED } else { 1.0 };
    let width = |index: usize| natural(index) * scale;
    let spans = place_lookups(request, &plan, (left, right - left), &width, Area::center_x);

    let card = |(span, lookup): (Option<(f64, f64)>, _)| {
        let h = if is_tall { lookups::tall_height(lookup) } else { LOW_LOOKUP_H };
        span.map(|(x, w)| Area { x, y: area.y, w, h: (h * scale).min(free_h) })
    };
    plan.lookups = spans.into_iter().zip(&path.lookups).map(card).collect();
    plan
}

/// Returns the start and length of each lookup within a span, as near to its stop as the others
/// allow.
fn place_lookups(
    request: Request<'_>,
    plan: &Plan,
    (start, length): (f64, f64),
    size: &dyn Fn(usize) -> f64,
    middle: fn(Area) -> f64,
) -> Vec<Option<(f64, f64)>> {
    let lookups = &request.path.lookups;
    let stop = |index: usize| plan.stops.get(index).copied().flatten();
    let is_visible = |index: &usize| lookups[*index].by.is_none_or(|by| stop(by).is_some());
    let mut shown: Vec<usize> = (0..lookups.len()).filter(is_visible).collect();

    // DNS is left out first. The later lookups are nearer to where the request ended.
    let needed = |shown: &[usize]| {
        shown.iter().map(|index| size(*index) + LOOKUP_GAP).sum::<f64>() - LOOKUP_GAP
    };
    while shown.len() > 1 && needed(&shown) > length {
        let dns =
            shown[..shown.len() - 1].iter().position(|index| lookups[*index].source == Source::Dns);
        shown.remove(dns.unwrap_or(0));
    }

    let mut spans = vec![None; lookups.len()];
    let mut next = start;
    for (position, &index) in shown.iter().enumerate() {
        let own = size(index).min(length);
        let over = match (lookups[index].source, lookups[index].by) {
            (Source::Backend, Some(by)) => stop(by + 1).or(stop(by)),
            (_, by) => by.and_then(stop),
        };

        let wanted = over.map_or(start, |stop| middle(stop) - own / 2.0);
        let latest = start + length - needed(&shown[position..]);
        let at = wanted.min(latest).max(next);
        spans[index] = Some((at, own));
        next = at + own + LOOKUP_GAP;
    }
    spans
}

impl Line {
    fn in_a_row(request: Request<'_>, density: Density, folded: usize, first_gap: f64) -> Line {
        let path = request.path;
        let mut line = Line { density, folded, lengths: Vec::new(), gaps: Vec::new() };
        if folded > 0 {
            line.lengths.push(stops::FOLDED_W);
            line.gaps.push(first_gap);
        }

        for (index, stop) in path.stops.iter().enumerate().skip(folded) {
            let is_labeled = stop.link == Link::Http && density != Density::Tight;
            let gap = match density {
                _ if line.gaps.is_empty() => first_gap,
                _ if is_labeled && path.stops[index - 1].link != Link::Http => LABELED_GAP,
                _ if path.failure == Some(Failure::Before(index)) => CROSS_GAP,
                Density::Tight => TIGHT_GAP,
                _ => GAP,
            };
            line.gaps.push(gap);
            line.lengths.push(stops::width(request, stop, density));
        }
        line
    }

    fn in_a_column(request: Request<'_>, folded: usize) -> Line {
        let path = request.path;
        let mut line =
            Line { density: Density::Small, folded, lengths: Vec::new(), gaps: Vec::new() };
        if folded > 0 {
            line.lengths.push(COLUMN_FOLDED_H);
            line.gaps.push(TIGHT_GAP);
        }

        for (index, stop) in path.stops.iter().enumerate().skip(folded) {
            let has_new_tray = index == folded || path.stops[index - 1].node != stop.node;
            let has_cross = path.failure == Some(Failure::Before(index));
            line.gaps.push(if has_new_tray || has_cross { CROSS_GAP } else { TIGHT_GAP });
            line.lengths.push(COLUMN_STOP_H);
        }
        line
    }

    fn length(&self) -> f64 {
        self.lengths.iter().chain(&self.gaps).sum()
    }

    /// Widens the boxes a little and the gaps by the rest, to fill a length. Narrows the boxes if
    /// it must.
    fn stretch(&mut self, length: f64) {
        let spare = length - self.length();
        let growth = (spare * 0.5 / self.lengths.len() as f64).min(GROWTH_MAX);
        let growth = if spare < 0.0 { 2.0 * growth } else { growth };
        for length in &mut self.lengths {
            *length += growth;
        }

        let spare = length - self.length();
        let count = self.gaps.iter().filter(|gap| **gap > 0.0).count();
        for gap in self.gaps.iter_mut().filter(|gap| **gap > 0.0) {
            *gap += spare / count as f64;
        }
    }

    /// Returns the start and length of each box.
    fn spans(&self, mut next: f64) -> impl Iterator<Item = (f64, f64)> {
        self.gaps.iter().zip(&self.lengths).map(move |(gap, length)| {
            next += gap + length;
            (next - length, *length)
        })
    }

    fn plan(&self, request: Request<'_>, client: Area, boxes: Vec<Area>) -> Plan {
        let mut boxes = boxes.into_iter();
        let folded = if self.folded > 0 { boxes.next() } else { None };
        let stops = std::iter::repeat_n(None, self.folded).chain(boxes.map(Some));
        Plan {
            client,
            has_card: false,
            is_column: false,
            density: self.density,
            folded,
            stops: stops.take(request.path.stops.len()).collect(),
            calls: None,
            lookups: Vec::new(),
        }
    }
}
