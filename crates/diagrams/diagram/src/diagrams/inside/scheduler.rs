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
use crate::shapes::{Badge, Steel};
use crate::style::{Ink, T12, T13, T14, T18, TextStyle};
use crate::text::width_of;

/// The space between the component's edge and its stages.
const PADDING: f64 = 7.0;
/// The space for the arrow on which a Pod returns to the queue.
const RETURN_H: f64 = 14.0;
const WELL_RADIUS: f64 = 9.0;
/// The least size of the component at which its stages and filters have captions.
const CAPTIONS_FROM: Size = Size { w: 680.0, h: 260.0 };

/// The steps in which a cycle plays.
const STEP_POD: usize = 0;
const STEP_NODES: usize = 1;
/// The first of the steps of the filter columns.
const STEP_FILTER: usize = 2;
const STEP_SCORE: usize = 5;
const STEP_TOTAL: usize = 7;
const STEP_BIND: usize = 8;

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
    let is_stopped = drawing.as_ref().is_some_and(|it| it.cycle.outcome == Outcome::Stopped);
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

    fn header_h(&self) -> f64 {
        if self.has_captions { 50.0 } else { 28.0 }
    }

    /// Draws a stage's title at the top left of its area. Returns the x where it ends.
    fn title(&self, painter: &mut Painter, area: Area, title: &str) -> f64 {
        let y = if self.has_captions { 17.0 } else { 14.0 };
        let style = if self.is_roomy { T18 } else { T14 }.bold().ink(Ink::OnSteel);
        painter.label((area.x, area.y + y), area.w, title, style);
        area.x + width_of(title, style)
    }

    /// Draws the caption below a stage's title, if there is space for captions.
    fn caption(&self, painter: &mut Painter, area: Area, text: &str) {
        if self.has_captions {
            painter.label_if_fits(
                (area.x, area.y + 39.0),
                area.w,
                text,
                T12.ink(Ink::OnSteelQuiet),
            );
        }
    }

    fn draw_in_a_row(&self, scene: &mut Scene, area: Area) {
        // The queue's width depends on nothing that changes, so that the slider stays in its place.
        let (queue_w, fan_w) = if self.is_roomy { (148.0, 26.0) } else { (104.0, 16.0) };
        let (queue, rest) = area.split_left(queue_w, fan_w);
        let (bind, mut stages) = rest.split_right(self.bind_w(), 6.0);

        if self.cycle.outcome == Outcome::Requeued {
            stages.h -= RETURN_H;
        }
        let card = queue::draw_column(scene, self, queue);
        let source = card.map(|card| (card.right(), card.center_y()));
        let winner = lanes::draw(scene, self, stages, source);
        self.draw_bind_column(scene, bind, winner);

        if self.cycle.outcome == Outcome::Requeued {
            let y = area.bottom() - 5.0;
            let way = [(bind.x, y), (queue.right() + 1.0, y)];
            scene.painter().at_step(STEP_BIND + 1, |painter| {
                painter.pointed(&way, 10.0, Steel::Failed.class());
            });
        }
    }

    fn draw_stacked(&self, scene: &mut Scene, area: Area) {
        let is_tall = area.h >= 330.0;
        let (queue, rest) = area.split_top(if is_tall { 104.0 } else { 40.0 }, 4.0);
        let (bind, stages) = rest.split_bottom(if is_tall { 50.0 } else { 28.0 }, 6.0);

        queue::draw_row(scene, self, queue);
        lanes::draw(scene, self, stages, None);
        self.draw_bind_row(scene, bind);
    }

    fn bind_w(&self) -> f64 {
        let pod = self.pod.map_or("", |pod| &pod.label);
        let (names_w, limits) = match self.is_roomy {
            true => (
                width_of(pod, T13.bold()).max(width_of(&self.cycle.node, T13.bold())),
                (112.0, 170.0),
            ),
            false => (
                width_of(pod, T12.bold()).max(width_of(&self.cycle.node, T12.bold())),
                (68.0, 104.0),
            ),
        };
        (names_w + if self.is_roomy { 32.0 } else { 20.0 }).clamp(limits.0, limits.1)
    }

    /// Draws the Pod above its node. `winner` is where the chosen node's lane ends.
    fn draw_bind_column(&self, scene: &mut Scene, well: Area, winner: Option<(f64, f64)>) {
        let Some(item) = self.board.item(BIND) else { return };
        let (pill_h, node_h) = if self.is_roomy { (32.0, 42.0) } else { (26.0, 32.0) };
        let inside = well.below(well.y + self.header_h()).padded(5.0, 5.0);

        // The node is level with its lane, unless that leaves no space for the arrow.
        let lowest = inside.bottom() - node_h / 2.0;
        let highest = (inside.y + pill_h + 46.0 + node_h / 2.0).min(lowest);
        let node_y = winner.map_or(lowest, |(_, y)| y.clamp(highest, lowest));
        let node = Area { y: node_y - node_h / 2.0, h: node_h, ..inside };
        let pill = Area { h: pill_h, ..inside };

        scene.object(item, well, WELL_RADIUS, &mut |painter, local| {
            painter.steel_well(local);
            self.title(painter, local.inset(9.0), &item.label);
            self.caption(painter, local.inset(9.0), &item.state.word);
        });
        if self.cycle.outcome == Outcome::None {
            return;
        }

        let x = well.center_x();
        scene.painter().at_step(STEP_BIND, |painter| {
            if let Some((from, y)) = winner {
                let bend = well.x - 3.0;
                let way = [(from, y), (bend, y), (bend, node_y), (node.x, node_y)];
                match (y - node_y).abs() < node_h / 2.0 - 5.0 {
                    true => painter.pointed(&[(from, y), (node.x, y)], 11.0, "lane steel-active"),
                    false => painter.line(&way, "wire lane steel-active"),
                }
            }
            self.draw_bound_pod(painter, pill);
        });
        scene.painter().at_step(STEP_BIND + 1, |painter| {
            let way = [(x, pill.bottom() + 4.0), (x, node.y - 3.0)];
            match self.cycle.outcome {
                Outcome::Bound => painter.steel_arrow(&way, Steel::Active),
                Outcome::Requeued if self.cycle.node.is_empty() => {
                    let y = pill.bottom() + 34.0;
                    painter.line(&[way[0], (x, y)], "wire is-absent steel-idle");
                    painter.badge((x, y), 14.0, Badge::Refused);

                    let style = T12.bold().ink(Ink::SteelFailed);
                    let text = inside.below((y + 18.0).max(inside.bottom() - 52.0));
                    return painter.paragraph(text, t!("scheduler-label-requeued"), style);
                }
                _ => painter.pointed(&way, 10.0, "is-absent steel-idle"),
            }
            self.draw_node(painter, node);
        });
    }

    fn draw_bind_row(&self, scene: &mut Scene, well: Area) {
        let Some(item) = self.board.item(BIND) else { return };
        scene.object(item, well, WELL_RADIUS, &mut |painter, local| {
            painter.steel_well(local);
            let (title, rest) = local.inset(9.0).split_left(44.0, 0.0);
            painter.label(
                (title.x, title.center_y()),
                title.w,
                &item.label,
                T14.bold().ink(Ink::OnSteel),
            );
            if self.cycle.outcome == Outcome::None {
                return;
            }

            let columns =
                rest.centered(rest.w, (rest.h - 4.0).min(32.0)).columns(&[1.0, 1.0], 36.0);
            let (pill, node) = (columns[0], columns[1]);
            let y = rest.center_y();
            let way = [(pill.right() + 4.0, y), (node.x - 3.0, y)];
            painter.at_step(STEP_BIND, |painter| self.draw_bound_pod(painter, pill));
            painter.at_step(STEP_BIND + 1, |painter| {
                match self.cycle.outcome {
                    Outcome::Bound => painter.steel_arrow(&way, Steel::Active),
                    Outcome::Requeued if self.cycle.node.is_empty() => {
                        painter.badge((pill.right() + 18.0, y), 11.0, Badge::Refused);
                        let style = T12.bold().ink(Ink::SteelFailed);
                        let text = t!("scheduler-label-requeued");
                        return painter.label((node.x, y), node.w, text, style);
                    }
                    _ => painter.pointed(&way, 10.0, "is-absent steel-idle"),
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
        painter.name(
            (pill.center_x(), pill.center_y()),
            pill.w - 10.0,
            &pod.label,
            self.name_style(),
        );
    }

    /// Draws the chosen node: filled if the Pod is bound to it, and otherwise dashed.
    fn draw_node(&self, painter: &mut Painter, area: Area) {
        let is_bound = self.cycle.outcome == Outcome::Bound;
        let (fill, ink) = match is_bound {
            true => ("steel-fill steel-active", Ink::OnLamp),
            false => ("steel-waiting", Ink::OnSteel),
        };
        painter.rounded(area, WELL_RADIUS - 1.0, fill);

        let name = &self.cycle.node;
        let is_large = self.is_roomy && width_of(name, T18.bold()) <= area.w - 12.0;
        let style = (if is_large { T18.bold().centered() } else { self.name_style() }).ink(ink);
        painter.name((area.center_x(), area.center_y()), area.w - 8.0, name, style);
    }

    fn is_only_feasible(&self, lane: &Lane) -> bool {
        lane.verdict == Verdict::Chosen && lane.total.is_none()
    }
}
