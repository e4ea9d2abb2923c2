//! The scheduler: the filters and scores of one scheduling cycle.

mod lanes;
mod queue;
mod scores;
mod stopped;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::scheduler::{BIND, Cycle, Lane, NODES, Outcome, Part, QUEUE, Verdict};
use protocol::{Item, Kind, Model, View};

use super::Frame;
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Badge, HEAD, INNER_RADIUS, Steel};
use crate::style::{Ink, T12, T13, T14, T18, TextStyle};
use crate::text::width_of;

/// The space between the component's edge and its stages.
const PADDING: f64 = 7.0;
/// The space for the arrow on which a Pod returns to the queue.
const RETURN_H: f64 = 14.0;
const WELL_RADIUS: f64 = INNER_RADIUS;
/// The space beside the title of a stage.
const TITLE_PADDING: f64 = 9.0;
/// The height of a stage's header, with and without a caption, and the y of that caption.
const CAPTIONED_HEADER_H: f64 = 50.0;
const HEADER_H: f64 = 28.0;
const CAPTION_Y: f64 = 39.0;
/// The least size of the component at which its stages and filters have captions.
const CAPTIONS_FROM: Size = Size { w: 680.0, h: 260.0 };
/// The gap before the Bind stage, and the padding inside it.
const BIND_GAP: f64 = 6.0;
const BIND_PADDING: f64 = 5.0;
/// The gaps at the ends of the arrow from the Pod to its node.
const ARROW_START_GAP: f64 = 4.0;
const ARROW_END_GAP: f64 = 3.0;

const CAPTIONED_TITLE_Y: f64 = 17.0;
const TITLE_Y: f64 = 14.0;
const LANE_HEAD: f64 = 11.0;
const REFUSAL_RADIUS: f64 = 14.0;
const ROW_REFUSAL_RADIUS: f64 = 11.0;

/// The steps in which a cycle plays.
const STEP_POD: usize = 0;
const STEP_NODES: usize = 1;
/// The first of the steps of the filter columns.
const STEP_FILTER: usize = 2;
const STEP_SCORE: usize = 5;
const STEP_TOTAL: usize = 7;
const STEP_BIND: usize = 8;

/// The sizes that depend on whether the pane is roomy.
struct Metrics {
    /// The queue's width depends on nothing that changes, so that the slider stays in its place.
    queue_w: f64,
    /// The width of the wires from the queue to the nodes.
    fan_w: f64,
    /// The width of the Bind stage apart from the names in it, and its limits.
    bind_frame_w: f64,
    bind_w_min: f64,
    bind_w_max: f64,
    pill_h: f64,
    node_h: f64,
}

const ROOMY: Metrics = Metrics {
    queue_w: 148.0,
    fan_w: 26.0,
    bind_frame_w: 32.0,
    bind_w_min: 112.0,
    bind_w_max: 170.0,
    pill_h: 32.0,
    node_h: 42.0,
};
const TIGHT: Metrics = Metrics {
    queue_w: 104.0,
    fan_w: 16.0,
    bind_frame_w: 20.0,
    bind_w_min: 68.0,
    bind_w_max: 104.0,
    pill_h: 26.0,
    node_h: 32.0,
};

/// A cycle's items, and how much space there is for them.
struct Drawing<'a> {
    board: &'a Board,
    queue: &'a Rc<Item>,
    cycle: &'a Cycle,
    pod: Option<&'a Rc<Item>>,
    lanes: Vec<(&'a Rc<Item>, &'a Lane)>,
    /// Whether there is space for large text.
    is_roomy: bool,
    /// Whether the stages have captions below their titles.
    has_captions: bool,
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::Scheduler, board, size);
    frame.beam(&mut scene, frame.body);

    let drawing = Drawing::new(board, frame.body);
    let is_stopped =
        drawing.as_ref().is_some_and(|drawing| drawing.cycle.outcome == Outcome::Stopped);
    scene.painter().component_body(frame.body, !is_stopped);

    let inside = frame.body.padded(PADDING, PADDING);
    match drawing {
        Some(drawing) if is_stopped => stopped::draw(&mut scene, &drawing, &frame),
        Some(drawing) if frame.is_narrow() => drawing.draw_stacked(&mut scene, inside),
        Some(drawing) => drawing.draw_in_a_row(&mut scene, inside),
        None => {}
    }
    frame.finish(scene)
}

fn part_of(item: &Item) -> Option<&Part> {
    let Model::Scheduler(part) = &item.model else { return None };
    Some(part)
}

impl<'a> Drawing<'a> {
    fn new(board: &'a Board, body: Area) -> Option<Drawing<'a>> {
        let queue = board.item(QUEUE)?;
        let Part::Cycle(cycle) = part_of(queue)? else { return None };

        let lane = |item: &'a Rc<Item>| match part_of(item)? {
            Part::Lane(lane) => Some((item, lane)),
            Part::Cycle(_) => None,
        };
        let mut lanes: Vec<_> = children(board, Some(NODES), Kind::Node).filter_map(lane).collect();
        base::sort::by_key(&mut lanes, |(item, _)| item.rank);

        let pod = children(board, None, Kind::Pod).next();
        let is_roomy = body.is_roomy();
        let has_captions = is_roomy || (body.w >= CAPTIONS_FROM.w && body.h >= CAPTIONS_FROM.h);
        Some(Drawing { board, queue, cycle, pod, lanes, is_roomy, has_captions })
    }

    /// Returns the Pods that wait in the queue.
    fn waiting(&self) -> Vec<&'a Rc<Item>> {
        let mut pods: Vec<_> = children(self.board, Some(QUEUE), Kind::Pod).collect();
        base::sort::by_key(&mut pods, |pod| pod.rank);
        pods
    }

    fn metrics(&self) -> Metrics {
        if self.is_roomy { ROOMY } else { TIGHT }
    }

    fn header_h(&self) -> f64 {
        if self.has_captions { CAPTIONED_HEADER_H } else { HEADER_H }
    }

    /// Draws a stage's title at the top left of its area. Returns the x where it ends.
    fn title(&self, painter: &mut Painter, area: Area, title: &str) -> f64 {
        let y = if self.has_captions { CAPTIONED_TITLE_Y } else { TITLE_Y };
        let size = if self.is_roomy { T18 } else { T14 };
        let style = size.bold().ink(Ink::OnSteel);
        painter.label((area.x, area.y + y), area.w, title, style);
        area.x + width_of(title, style)
    }

    /// Draws the caption below a stage's title, if there is space for captions.
    fn caption(&self, painter: &mut Painter, area: Area, text: &str) {
        if self.has_captions {
            let at = (area.x, area.y + CAPTION_Y);
            painter.label_if_fits(at, area.w, text, T12.ink(Ink::OnSteelQuiet));
        }
    }

    fn draw_in_a_row(&self, scene: &mut Scene, area: Area) {
        let Metrics { queue_w, fan_w, .. } = self.metrics();
        let (queue, rest) = area.split_left(queue_w, fan_w);
        let (bind, mut stages) = rest.split_right(self.bind_w(), BIND_GAP);

        if self.cycle.outcome == Outcome::Requeued {
            stages.h -= RETURN_H;
        }
        let card = queue::draw_column(scene, self, queue);
        let source = card.map(|card| card.right_center());
        let winner = lanes::draw(scene, self, stages, source);
        self.draw_bind_column(scene, bind, winner);

        if self.cycle.outcome == Outcome::Requeued {
            let y = area.bottom() - 5.0;
            let way = [(bind.x, y), (queue.right() + 1.0, y)];
            scene.painter().at_step(STEP_BIND + 1, |painter| {
                painter.pointed(&way, HEAD, Steel::Failed.class());
            });
        }
    }

    fn draw_stacked(&self, scene: &mut Scene, area: Area) {
        const TALL_FROM_H: f64 = 330.0;
        /// The heights of the queue and of the Bind stage.
        const TALL: (f64, f64) = (104.0, 50.0);
        const LOW: (f64, f64) = (40.0, 28.0);

        let (queue_h, bind_h) = if area.h >= TALL_FROM_H { TALL } else { LOW };
        let (queue, rest) = area.split_top(queue_h, 4.0);
        let (bind, stages) = rest.split_bottom(bind_h, BIND_GAP);

        queue::draw_row(scene, self, queue);
        lanes::draw(scene, self, stages, None);
        self.draw_bind_row(scene, bind);
    }

    /// Returns the width of the Bind stage, which follows the names in it within limits.
    fn bind_w(&self) -> f64 {
        let Metrics { bind_frame_w, bind_w_min, bind_w_max, .. } = self.metrics();
        let pod = self.pod.map_or("", |pod| &pod.label);
        let names_w =
            width_of(pod, self.name_style()).max(width_of(&self.cycle.node, self.name_style()));
        (names_w + bind_frame_w).clamp(bind_w_min, bind_w_max)
    }

    /// Draws the Pod above its node. `winner` is where the chosen node's lane ends.
    fn draw_bind_column(&self, scene: &mut Scene, well: Area, winner: Option<(f64, f64)>) {
        const ARROW_H_MIN: f64 = 46.0;
        /// How far below the Pod its cross is, and the greatest height of the text below that.
        const REFUSAL_DROP: f64 = 34.0;
        const REFUSAL_TEXT_H: f64 = 52.0;

        let Some(item) = self.board.item(BIND) else { return };
        let Metrics { pill_h, node_h, .. } = self.metrics();
        let inside = well.below(well.y + self.header_h()).padded(BIND_PADDING, BIND_PADDING);

        // The node is level with its lane, unless that leaves no space for the arrow.
        let lowest = inside.bottom() - node_h / 2.0;
        let highest = (inside.y + pill_h + ARROW_H_MIN + node_h / 2.0).min(lowest);
        let node_y = winner.map_or(lowest, |(_, y)| y.clamp(highest, lowest));
        let node = Area { y: node_y - node_h / 2.0, h: node_h, ..inside };
        let pill = Area { h: pill_h, ..inside };

        scene.object(item, well, WELL_RADIUS, &mut |painter, local| {
            painter.steel_well(local);
            self.title(painter, local.inset(TITLE_PADDING), &item.label);
            self.caption(painter, local.inset(TITLE_PADDING), &item.state.word);
        });
        if self.cycle.outcome == Outcome::None {
            return;
        }

        let x = well.center_x();
        scene.painter().at_step(STEP_BIND, |painter| {
            if let Some((from, y)) = winner {
                let bend = well.x - BIND_GAP / 2.0;
                let way = [(from, y), (bend, y), (bend, node_y), (node.x, node_y)];
                if (y - node_y).abs() < node_h / 2.0 - 5.0 {
                    painter.pointed(&[(from, y), (node.x, y)], LANE_HEAD, "lane steel-active")
                } else {
                    painter.line(&way, "wire lane steel-active")
                }
            }
            self.draw_bound_pod(painter, pill);
        });
        scene.painter().at_step(STEP_BIND + 1, |painter| {
            let way = [(x, pill.bottom() + ARROW_START_GAP), (x, node.y - ARROW_END_GAP)];
            match self.cycle.outcome {
                Outcome::Bound => painter.steel_arrow(&way, Steel::Active),
                Outcome::Requeued if self.cycle.node.is_empty() => {
                    let y = pill.bottom() + REFUSAL_DROP;
                    painter.line(&[way[0], (x, y)], "wire is-absent steel-idle");
                    painter.badge((x, y), REFUSAL_RADIUS, Badge::Refused);

                    let style = T12.bold().ink(Ink::SteelFailed);
                    let text = inside.below((y + 18.0).max(inside.bottom() - REFUSAL_TEXT_H));
                    return painter.paragraph(text, t!("scheduler-label-requeued"), style);
                }
                _ => painter.pointed(&way, HEAD, "is-absent steel-idle"),
            }
            self.draw_node(painter, node);
        });
    }

    fn draw_bind_row(&self, scene: &mut Scene, well: Area) {
        const TITLE_W: f64 = 44.0;
        const PILL_H_MAX: f64 = 32.0;
        const ARROW_W: f64 = 36.0;

        let Some(item) = self.board.item(BIND) else { return };
        scene.object(item, well, WELL_RADIUS, &mut |painter, local| {
            painter.steel_well(local);
            let (title, rest) = local.inset(TITLE_PADDING).split_left(TITLE_W, 0.0);
            painter.label(title.left_center(), title.w, &item.label, T14.bold().ink(Ink::OnSteel));
            if self.cycle.outcome == Outcome::None {
                return;
            }

            let columns =
                rest.centered(rest.w, (rest.h - 4.0).min(PILL_H_MAX)).columns(&[1.0, 1.0], ARROW_W);
            let pill = columns[0];
            let node = columns[1];
            let y = rest.center_y();
            let way = [(pill.right() + ARROW_START_GAP, y), (node.x - ARROW_END_GAP, y)];
            painter.at_step(STEP_BIND, |painter| self.draw_bound_pod(painter, pill));
            painter.at_step(STEP_BIND + 1, |painter| {
                match self.cycle.outcome {
                    Outcome::Bound => painter.steel_arrow(&way, Steel::Active),
                    Outcome::Requeued if self.cycle.node.is_empty() => {
                        painter.badge(
                            (pill.right() + ARROW_W / 2.0, y),
                            ROW_REFUSAL_RADIUS,
                            Badge::Refused,
                        );
                        let style = T12.bold().ink(Ink::SteelFailed);
                        let text = t!("scheduler-label-requeued");
                        return painter.label((node.x, y), node.w, text, style);
                    }
                    _ => painter.pointed(&way, HEAD, "is-absent steel-idle"),
                }
                self.draw_node(painter, node);
            });
        });
    }

    fn name_style(&self) -> TextStyle {
        if self.is_roomy { T13.bold().centered() } else { T12.bold().centered() }
    }

    fn draw_bound_pod(&self, painter: &mut Painter, pill: Area) {
        let Some(pod) = self.pod else { return };
        painter.rounded(pill, pill.h / 2.0, "cycle-pod");
        painter.name(pill.center(), pill.w - 10.0, &pod.label, self.name_style());
    }

    /// Draws the chosen node: filled if the Pod is bound to it, and otherwise dashed.
    fn draw_node(&self, painter: &mut Painter, area: Area) {
        let is_bound = self.cycle.outcome == Outcome::Bound;
        let (fill, ink) = if is_bound {
            ("steel-fill steel-active", Ink::OnLamp)
        } else {
            ("steel-waiting", Ink::OnSteel)
        };
        painter.rounded(area, WELL_RADIUS - 1.0, fill);

        let name = &self.cycle.node;
        let is_large = self.is_roomy && width_of(name, T18.bold()) <= area.w - 12.0;
        let style = (if is_large { T18.bold().centered() } else { self.name_style() }).ink(ink);
        painter.name(area.center(), area.w - 8.0, name, style);
    }

    fn is_only_feasible(&self, lane: &Lane) -> bool {
        lane.verdict == Verdict::Chosen && lane.total.is_none()
    }
}
