//! The Nodes, Filter and Score stages, and each node's lane through them.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::inside::scheduler::{FILTER, Lane, Load, NODES, SCORE, Verdict};

use super::scores::{self, Bars};
use super::{
    CAPTION_Y, Drawing, HEADER_H, STEP_FILTER, STEP_NODES, STEP_SCORE, STEP_TOTAL, TITLE_PADDING,
    WELL_RADIUS,
};
use crate::area::{Area, Point};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Badge;
use crate::style::{Ink, T12, T13, T14, T15, T18, TextStyle};
use crate::text::{lines, width_of};

const LANE_H_MAX: f64 = 56.0;
/// The most that spare height adds to the distance between lanes.
const LANE_SPREAD_MAX: f64 = 22.0;
/// The share of the width after the nodes that the filters may take from the scores.
const FILTER_SHARE_MAX: f64 = 0.55;
/// The share of a node's bar that stands for its allocatable amount. The rest shows an excess.
const ALLOCATABLE_SHARE: f64 = 0.88;
/// A node's allocatable amount, in the unit of its [`Load`].
const FULL: u32 = 1000;
/// From this size, a node's card has a larger name. From the last, it has its bar.
const WIDE_NODE_W: f64 = 150.0;
const HIGH_NODE_H: f64 = 44.0;
const BAR_FROM_H: f64 = 25.0;
/// How much larger the badge of the filter that rejects a node is.
const REFUSAL_SCALE: f64 = 1.35;
/// The distance between the lines of a long reason.
const REASON_PITCH: f64 = 13.0;
const HEADER_RADIUS: f64 = 6.0;
/// The gap below a stage's header.
const HEADER_GAP: f64 = 2.0;
/// Where the wires to the nodes bend, as a share of their length from the nodes.
const FAN_BEND_SHARE: f64 = 0.42;
/// The gap between lanes as a share of their distance, and its limits.
const LANE_GAP_SHARE: f64 = 0.15;
const LANE_GAP_MIN: f64 = 2.0;
const LANE_GAP_MAX: f64 = 10.0;
/// The height of a node's bar as a share of its card's, and its limits.
const BAR_SHARE: f64 = 0.25;
const BAR_H_MIN: f64 = 5.0;
const BAR_H_MAX: f64 = 13.0;
/// The largest radius of a filter's badge, as a share of its lane's height.
const BADGE_SHARE_MAX: f64 = 0.4;

const BAR_RADIUS: f64 = 1.5;
const TICK_OVERHANG: f64 = 2.0;
const POST_MARGIN: f64 = 3.0;
const TEXT_GAP: f64 = 10.0;
const NOTE_H: f64 = 16.0;
const SCORE_MARGIN: f64 = 3.0;

/// The sizes that depend on whether the pane is roomy.
struct Metrics {
    name_style: TextStyle,
    /// The width of the Nodes stage apart from the longest name.
    nodes_frame_w: f64,
    /// The gaps before and after the Filter stage.
    filter_gap: f64,
    score_gap: f64,
    filter_w_min: f64,
    post_w: f64,
    badge_radius: f64,
}

impl Metrics {
    const ROOMY: Metrics = Metrics {
        name_style: T15.bold(),
        nodes_frame_w: 24.0,
        filter_gap: 10.0,
        score_gap: 12.0,
        filter_w_min: 84.0,
        post_w: 10.0,
        badge_radius: 11.0,
    };
    const TIGHT: Metrics = Metrics {
        name_style: T12.bold(),
        nodes_frame_w: 16.0,
        filter_gap: 6.0,
        score_gap: 8.0,
        filter_w_min: 54.0,
        post_w: 7.0,
        badge_radius: 9.0,
    };

    fn of(drawing: &Drawing<'_>) -> Metrics {
        if drawing.is_roomy { Metrics::ROOMY } else { Metrics::TIGHT }
    }
}

/// The areas of the three stages.
struct Stages {
    nodes: Area,
    filter: Area,
    score: Area,
    /// The part of `filter` that each column has.
    gates: Vec<Area>,
}

/// Draws the stages and lanes. The wires to the nodes start at `source`. Returns where the chosen
/// node's lane ends.
pub fn draw(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    area: Area,
    source: Option<Point>,
) -> Option<Point> {
    let stages = Stages::new(drawing, area);
    let body = area.below(area.y + drawing.header_h());
    let rows = rows(Area { h: body.h - 4.0, ..body }, drawing.lanes.len());
    let bars = Bars::new(drawing, stages.score);
    stages.draw(scene, drawing, &bars);

    if drawing.lanes.is_empty() {
        let note = drawing.board.item(NODES).map_or("", |item| &item.state.note);
        let text = Area { x: stages.score.x, w: stages.score.w, ..body };
        scene.painter().paragraph(text.inset(6.0), note, T14.ink(Ink::OnSteelQuiet));
    }

    let mut winner = None;
    for ((item, lane), row) in drawing.lanes.iter().zip(rows) {
        let card = Area { w: stages.nodes.w, ..row };
        let y = row.center_y();
        if let Some(source) = source {
            let bend = card.x - (card.x - source.0) * FAN_BEND_SHARE;
            let way = [source, (bend, source.1), (bend, y), (card.x, y)];
            let painter = scene.painter();
            painter.at_step(STEP_NODES, |painter| painter.line(&way, "wire fan steel-idle"));
        }
        stages.draw_filters(scene.painter(), drawing, lane, row);
        scene.at_step(STEP_NODES, |scene| draw_node(scene, item, lane, card));

        let result = Area { x: stages.score.x, w: stages.score.w, ..row };
        let end = match lane.verdict {
            Verdict::Excluded | Verdict::Rejected(_) => {
                let draw = |painter: &mut Painter| draw_reason(painter, drawing, item, result);
                scene.painter().at_step(STEP_SCORE - 1, draw);
                continue;
            }
            _ if drawing.is_only_feasible(lane) => draw_unscored(scene.painter(), result),
            _ => bars.draw(scene.painter(), lane, result),
        };
        if lane.verdict == Verdict::Chosen {
            winner = Some((end, y));
        }
    }
    winner
}

/// Divides the height among the lanes. A few lanes are spread out, but don't grow without limit.
fn rows(area: Area, count: usize) -> Vec<Area> {
    let pitch = (area.h / count.max(1) as f64).min(LANE_H_MAX + LANE_SPREAD_MAX);
    let h = (pitch - (pitch * LANE_GAP_SHARE).clamp(LANE_GAP_MIN, LANE_GAP_MAX)).min(LANE_H_MAX);
    let block = area.centered(area.w, pitch * count as f64);

    let row = |index: usize| Area { y: block.y + pitch * index as f64, h: pitch, ..area };
    (0..count).map(|index| row(index).centered(area.w, h)).collect()
}

impl Stages {
    fn new(drawing: &Drawing<'_>, area: Area) -> Stages {
        const ROOMY_NODES_W: (f64, f64) = (156.0, 210.0);
        const CAPTIONED_NODES_W: (f64, f64) = (116.0, 170.0);
        const NODES_W_MIN: f64 = 98.0;
        const NODES_SHARE_MAX: f64 = 0.34;
        /// The least width of a filter with a caption, and the width of one without it.
        const CAPTIONED_GATE_W_MIN: f64 = 40.0;
        const GATE_W: f64 = 24.0;
        const FILTER_PADDING: f64 = 4.0;

        let metrics = Metrics::of(drawing);

        // The nodes' width follows their names, within limits.
        let (w_min, w_max) = if drawing.is_roomy {
            ROOMY_NODES_W
        } else if drawing.has_captions {
            CAPTIONED_NODES_W
        } else {
            (NODES_W_MIN, (area.w * NODES_SHARE_MAX).max(NODES_W_MIN))
        };
        let names = drawing.lanes.iter().map(|(item, _)| width_of(&item.label, metrics.name_style));
        let nodes_w = (names.fold(0.0, f64::max) + metrics.nodes_frame_w).clamp(w_min, w_max);
        let (nodes, rest) = area.split_left(nodes_w, metrics.filter_gap);

        let gate_w = |caption: &String| {
            if drawing.has_captions {
                (width_of(caption, T12) + 8.0).max(CAPTIONED_GATE_W_MIN)
            } else {
                GATE_W
            }
        };
        let widths: Vec<f64> = drawing.cycle.filters.iter().map(gate_w).collect();
        let filter_w =
            (widths.iter().sum::<f64>() + 2.0 * FILTER_PADDING).min(rest.w * FILTER_SHARE_MAX);
        let filter_w = filter_w.max(metrics.filter_w_min);

        let (filter, score) = rest.split_left(filter_w, metrics.score_gap);
        Stages { nodes, filter, score, gates: filter.inset(FILTER_PADDING).columns(&widths, 0.0) }
    }

    fn draw(&self, scene: &mut Scene, drawing: &Drawing<'_>, bars: &Bars<'_>) {
        let header_h = drawing.header_h();
        let item = |key| drawing.board.item(key);

        if let Some(item) = item(NODES) {
            let header = Area { h: header_h - HEADER_GAP, ..self.nodes };
            scene.object(item, header, HEADER_RADIUS, &mut |painter, local| {
                drawing.title(painter, local, &item.label);
                drawing.caption(painter, local, &item.state.word);
            });
        }

        if let Some(item) = item(FILTER) {
            scene.object(item, self.filter, WELL_RADIUS, &mut |painter, local| {
                painter.steel_well(local);
                drawing.title(painter, local.inset(TITLE_PADDING), &item.label);

                let post_w = Metrics::of(drawing).post_w;
                for (gate, caption) in self.gates.iter().zip(&drawing.cycle.filters) {
                    let gate = gate.moved(-self.filter.x, -self.filter.y);
                    let post = gate.below(header_h).padded((gate.w - post_w) / 2.0, POST_MARGIN);
                    painter.rounded(
                        Area { h: post.h - POST_MARGIN, ..post },
                        POST_MARGIN,
                        "steel-part",
                    );
                    if drawing.has_captions {
                        let style = T12.centered().ink(Ink::OnSteelQuiet);
                        painter.label_if_fits(
                            (gate.center_x(), CAPTION_Y),
                            gate.w - 2.0,
                            caption,
                            style,
                        );
                    }
                }
            });
        }

        if let Some(item) = item(SCORE) {
            let header = Area { h: header_h - HEADER_GAP, ..self.score };
            scene.object(item, header, HEADER_RADIUS, &mut |painter, local| {
                const CAPTION_H: f64 = 18.0;

                // The legend takes the place of the caption, or else follows the title.
                let title_end = drawing.title(painter, local, &item.label);
                let legend = if drawing.has_captions {
                    Area { y: CAPTION_Y - CAPTION_H / 2.0, h: CAPTION_H, ..local }
                } else {
                    Area { h: HEADER_H, ..local.split_left(title_end, TEXT_GAP).1 }
                };
                scores::draw_legend(painter, bars, legend);
                if drawing.cycle.scorers.is_empty() {
                    drawing.caption(painter, local, &item.state.word);
                }
            });
        }
    }

    /// Draws a lane's wire, with a badge at each filter that it reached.
    fn draw_filters(&self, painter: &mut Painter, drawing: &Drawing<'_>, lane: &Lane, row: Area) {
        let y = row.center_y();
        let reached = match lane.verdict {
            Verdict::Excluded => 0,
            Verdict::Rejected(column) => usize::from(column) + 1,
            Verdict::Feasible | Verdict::Chosen => self.gates.len(),
        };
        let gates = &self.gates[..reached.min(self.gates.len())];
        let is_rejected = matches!(lane.verdict, Verdict::Excluded | Verdict::Rejected(_));

        let end = match gates.last() {
            _ if !is_rejected => self.score.x - SCORE_MARGIN,
            Some(last) => last.center_x(),
            None => return,
        };
        let way = [(self.nodes.right(), y), (end, y)];
        painter.at_step(STEP_FILTER, |painter| painter.line(&way, "wire steel-idle"));
        if lane.verdict == Verdict::Chosen {
            painter.at_step(STEP_TOTAL, |painter| painter.line(&way, "wire lane steel-active"));
        }

        let radius = Metrics::of(drawing).badge_radius.min(row.h * BADGE_SHARE_MAX);
        for (index, gate) in gates.iter().enumerate() {
            let (badge, radius) = if is_rejected && index + 1 == gates.len() {
                (Badge::Refused, radius * REFUSAL_SCALE)
            } else {
                (Badge::Passed, radius)
            };
            let step = (STEP_FILTER + index).min(STEP_SCORE - 1);
            painter.at_step(step, |painter| painter.badge((gate.center_x(), y), radius, badge));
        }
    }
}

fn draw_node(scene: &mut Scene, item: &Rc<Item>, lane: &Lane, card: Area) {
    let radius = (card.h / 3.0).min(WELL_RADIUS);
    scene.object(item, card, radius, &mut |painter, local| {
        painter.rounded(local, radius, "cycle-node");
        if lane.verdict == Verdict::Chosen {
            painter.at_step(STEP_TOTAL, |painter| painter.rounded(local, radius, "cycle-winner"));
        }

        let inside = local.inset(if card.w >= WIDE_NODE_W { 11.0 } else { 8.0 });
        let fits = |style: &TextStyle| width_of(&item.label, *style) <= inside.w;
        let sizes =
            if card.h >= HIGH_NODE_H { &[T15.bold(), T13.bold()][..] } else { &[T13.bold()] };
        let style = sizes
            .iter()
            .copied()
            .find(|size| card.w >= WIDE_NODE_W && fits(size))
            .unwrap_or(T12.bold());

        let load = if card.h >= BAR_FROM_H { lane.load } else { None };
        let Some(load) = load else {
            return painter.name(inside.left_center(), inside.w, &item.label, style);
        };

        let bar_h = (card.h * BAR_SHARE).clamp(BAR_H_MIN, BAR_H_MAX);
        let margin = (card.h - style.size() - bar_h) / 3.0;
        painter.name((inside.x, margin + style.size() / 2.0), inside.w, &item.label, style);
        let bar = Area { y: card.h - margin - bar_h, h: bar_h, ..inside };
        draw_load(painter, bar, load, lane);
    });
}

/// Draws a node's requests, then the Pod's, and a tick at the allocatable amount.
fn draw_load(painter: &mut Painter, area: Area, load: Load, lane: &Lane) {
    let full_w = area.w * ALLOCATABLE_SHARE;
    let x_of = |share: u32| area.x + (full_w * f64::from(share) / f64::from(FULL)).min(area.w);
    let mut span = |from: u32, to: u32, class: &str| {
        let left = x_of(from);
        let right = x_of(to);
        if right > left {
            painter.rounded(
                Area { x: left, w: (right - left).max(BAR_RADIUS), ..area },
                BAR_RADIUS,
                class,
            );
        }
    };

    span(0, FULL, "cycle-free");
    span(0, load.requested, "fill-edge");
    let end = load.requested + load.added;
    // On a node that something else has rejected, a Pod that fits would look placed.
    if end > FULL || matches!(lane.verdict, Verdict::Feasible | Verdict::Chosen) {
        span(load.requested, end.min(FULL), "cycle-request");
        span(load.requested.max(FULL), end, "fill-failed");
    }
    painter.down(x_of(FULL), area.y - TICK_OVERHANG, area.bottom() + TICK_OVERHANG, "cycle-limit");
}

/// Draws why a node was rejected, with the details beside or below that if they fit.
fn draw_reason(painter: &mut Painter, drawing: &Drawing<'_>, item: &Item, area: Area) {
    let reason = &item.state.word;
    let note = &item.state.note;
    let sizes =
        if drawing.is_roomy { &[T18.bold(), T15.bold(), T13.bold()][..] } else { &[T14.bold()] };
    let fits = |style: &TextStyle| width_of(reason, *style) <= area.w && style.size() <= area.h;
    let color = Ink::SteelFailed;

    let Some(size) = sizes.iter().copied().find(fits) else {
        let lines =
            lines(reason, area.w, T12.bold(), ((area.h + 2.0) / REASON_PITCH).max(1.0) as usize);
        for (index, line) in lines.iter().enumerate() {
            let y =
                area.center_y() + REASON_PITCH * (index as f64 - (lines.len() - 1) as f64 / 2.0);
            painter.label((area.x, y), area.w, line, T12.bold().ink(color));
        }
        return;
    };

    const NOTE: TextStyle = T12.ink(Ink::OnSteelQuiet);
    let beside = area.split_left(width_of(reason, size), TEXT_GAP).1;
    let is_beside = painter.label_if_fits((beside.x, area.center_y() + 1.0), beside.w, note, NOTE);
    let is_below = !is_beside
        && area.h >= size.size() + NOTE_H
        && painter.label_if_fits((area.x, area.center_y() + 10.0), area.w, note, NOTE);

    let y = area.center_y() - if is_below { 7.0 } else { 0.0 };
    painter.label((area.x, y), area.w, reason, size.ink(color));
}

/// Says that the only feasible node needs no score. Returns the x where that ends.
fn draw_unscored(painter: &mut Painter, area: Area) -> f64 {
    const STYLE: TextStyle = T13.ink(Ink::OnSteel);
    let long = t!("scheduler-label-no-scoring");
    let fits = width_of(long, STYLE) + 20.0 <= area.w;
    let text = if fits { long } else { t!("scheduler-label-no-scoring-short") };

    painter.at_step(STEP_SCORE, |painter| {
        painter.label((area.x + SCORE_MARGIN, area.center_y()), area.w - SCORE_MARGIN, text, STYLE);
    });
    (area.x + width_of(text, STYLE) + 12.0).min(area.right())
}
