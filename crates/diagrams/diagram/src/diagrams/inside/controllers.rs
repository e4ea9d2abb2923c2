//! The controller manager: one reconcile of one controller.
//!
//! The loop runs through the component from Watch to Act, and closes through the API server.

mod comparison;
mod list;
mod objects;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::FRAME;
use protocol::model::inside::controllers::{Part, Stage};
use protocol::{Item, Model, StatusIcon, View};

use super::Frame;
use super::managers::{draw_api_server, tall_enough};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::painter::{Painter, n};
use crate::scene::{Scene, Size};
use crate::shapes::{BOLD_HEAD, COMPONENT_RADIUS, Look, Steel};
use crate::style::{Ink, T12, T13, T15, T18, TextStyle};
use crate::text::{fitting_style, width_of};

const PADDING: f64 = 8.0;
const STAGE_RADIUS: f64 = 12.0;
const EVENT_RADIUS: f64 = 7.0;
/// On a phone, the watch runs this far to the right of the component, in a margin of this width.
const WATCH_OFFSET: f64 = 10.0;
const WATCH_MARGIN: f64 = 14.0;
/// The width that a stage's text leaves free.
const TEXT_MARGINS: f64 = 8.0;
/// How far a stage's name and note are from its middle, as shares of its height.
const NAME_RISE_SHARE: f64 = 0.18;
const NOTE_DROP_SHARE: f64 = 0.22;
/// An object counts as level with Act within this share of its height.
const LEVEL_SHARE: f64 = 0.4;
/// The least distances of the write's wire from the watch's: below it, and beside it.
const WATCH_CLEARANCE: f64 = 20.0;
const WRITE_OFFSET: f64 = 4.0;

/// The steps of the motion. The key travels in the steps between the stages.
mod step {
    pub const EVENT: usize = 0;
    pub const WATCH: usize = 1;
    pub const QUEUE: usize = 3;
    pub const COMPARE: usize = 5;
    pub const ACT: usize = 7;
    pub const WRITE: usize = 8;
    pub const WRITTEN: usize = 9;
}

/// The places of the loop's parts.
struct Loop {
    watch: Area,
    queue: Area,
    compare: Area,
    act: Area,
    /// The space between the stages.
    middle: Area,
    /// The x of the track between Queue and Compare.
    turn_x: f64,
}

/// How the loop is drawn.
#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Decided,
    /// A later pass, in which the controller didn't act.
    Rechecked,
    Idle,
    Stopped,
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::Controllers, board, tall_enough(board, size));
    let component = parts(board).find_map(|(item, part)| match part {
        Part::Component { directory_from } => Some((item, *directory_from)),
        _ => None,
    });
    let Some((item, directory_from)) = component else { return frame.finish(scene) };

    let (component, api_server) = divide(&frame);
    let component = if directory_from.is_some() { frame.body } else { component };
    frame.beam(&mut scene, component);
    scene.object(item, component, COMPONENT_RADIUS, &mut |painter, area| {
        painter.component_body(area, frame.is_running);
    });

    let inside = component.padded(PADDING, PADDING);
    if let Some(first) = directory_from {
        list::draw_directory(&mut scene, board, inside, first as usize, frame.is_running);
        return frame.finish(scene);
    }

    let mode = mode_of(board);
    let well = if frame.body.is_wide() {
        list::draw_column(&mut scene, board, inside, frame.is_running)
    } else {
        list::draw_row(&mut scene, board, inside, frame.is_running)
    };
    if mode != Mode::Stopped && !frame.is_running {
        scene.painter().steel_well(well);
    }

    let places = Loop::within(well.padded(PADDING, PADDING));
    places.draw_track(&mut scene, mode, component);
    places.draw_stages(&mut scene, board, mode);
    match mode {
        Mode::Stopped => draw_stopped(scene.painter(), places.middle, &frame),
        _ => comparison::draw(&mut scene, board, places.middle, places.compare),
    }

    let column = draw_api_server(&mut scene, board, api_server);
    let ends = objects::draw(&mut scene, board, column, frame.is_narrow());
    let wires = Wires { places: &places, component, api_server, ends, mode };
    if frame.is_narrow() {
        wires.draw_below(&mut scene)
    } else {
        wires.draw_beside(&mut scene)
    }
    frame.finish(scene)
}

fn parts(board: &Board) -> impl Iterator<Item = (&Rc<Item>, &Part)> {
    board.items().filter_map(|item| match &item.model {
        Model::Controllers(part) => Some((item, &**part)),
        _ => None,
    })
}

fn mode_of(board: &Board) -> Mode {
    let is_decided = |(item, part): (&Rc<Item>, &Part)| {
        *part == Part::Stage(Stage::Watch) && !item.state.word.is_empty()
    };
    let frame = board.item(FRAME).map(|item| &item.model);
    if matches!(frame, Some(Model::Frame(frame)) if frame.later_pass.is_some()) {
        Mode::Rechecked
    } else if parts(board).any(is_decided) {
        Mode::Decided
    } else if parts(board).any(|(_, part)| matches!(part, Part::Comparison(_))) {
        Mode::Idle
    } else {
        Mode::Stopped
    }
}

/// Returns the areas of the component and of the API server.
fn divide(frame: &Frame<'_>) -> (Area, Area) {
    /// The API server's share of the height on a phone, and of the width in a wide and a medium
    /// pane.
    const NARROW_SHARE: f64 = 0.385;
    const WIDE_SHARE: f64 = 0.295;
    const MEDIUM_SHARE: f64 = 0.37;
    /// The length of the wires between the two, in each of those panes.
    const NARROW_GAP: f64 = 22.0;
    const WIDE_GAP: f64 = 38.0;
    const MEDIUM_GAP: f64 = 26.0;

    let body = frame.body;
    let (api_server, component) = if frame.is_narrow() {
        // The watch runs up the right edge.
        Area { w: body.w - WATCH_MARGIN, ..body }.split_bottom(body.h * NARROW_SHARE, NARROW_GAP)
    } else if body.is_wide() {
        body.split_right(body.w * WIDE_SHARE, WIDE_GAP)
    } else {
        body.split_right(body.w * MEDIUM_SHARE, MEDIUM_GAP)
    };
    (component, api_server)
}

/// Draws parts of a decision at their step. Without a decision, nothing moves.
fn reveal(scene: &mut Scene, mode: Mode, step: usize, draw: impl FnOnce(&mut Scene)) {
    if mode == Mode::Decided { scene.at_step(step, draw) } else { draw(scene) }
}

/// The horizontal distances in the loop.
struct Spacing {
    /// The space before the stages, for the track's turn.
    indent: f64,
    /// The gap between two stages, for the arrow.
    gap: f64,
    turn_x: f64,
    /// The gap between the turn and what is inside the loop.
    middle_gap: f64,
}

impl Spacing {
    fn for_width(w: f64) -> Spacing {
        const ROOMY_FROM_W: f64 = 380.0;

        if w >= ROOMY_FROM_W {
            Spacing { indent: w * 0.18, gap: w * 0.14, turn_x: 16.0, middle_gap: 28.0 }
        } else {
            Spacing { indent: 30.0, gap: 32.0, turn_x: 6.0, middle_gap: 16.0 }
        }
    }
}

impl Loop {
    fn within(area: Area) -> Loop {
        const STAGE_H_SHARE: f64 = 0.2;
        const STAGE_H_MIN: f64 = 40.0;
        const STAGE_H_MAX: f64 = 64.0;
        const ROW_GAP_SHARE: f64 = 0.06;
        const ROW_GAP_MAX: f64 = 20.0;

        let Spacing { indent, gap, turn_x, middle_gap } = Spacing::for_width(area.w);
        let stage_h = (area.h * STAGE_H_SHARE).clamp(STAGE_H_MIN, STAGE_H_MAX);
        let row_gap = (area.h * ROW_GAP_SHARE).min(ROW_GAP_MAX);

        let (_, stages) = area.split_left(indent, 0.0);
        let (top, rest) = stages.split_top(stage_h, row_gap);
        let (bottom, middle) = rest.split_bottom(stage_h, row_gap);
        let (queue, watch) = top.split_left((top.w - gap) / 2.0, gap);
        let (compare, act) = bottom.split_left(queue.w, gap);

        let turn_x = area.x + turn_x;
        let middle_x = turn_x + middle_gap;
        let middle = Area { x: middle_x, w: area.right() - middle_x, ..middle };
        Loop { watch, queue, compare, act, middle, turn_x }
    }

    fn draw_track(&self, scene: &mut Scene, mode: Mode, component: Area) {
        let Loop { watch, queue, compare, act, turn_x, .. } = *self;
        let top = watch.center_y();
        let bottom = act.center_y();
        let radius = (queue.x - turn_x).min((bottom - top) / 2.0);
        let class = match mode {
            Mode::Decided | Mode::Rechecked => format!("bold flush {}", Steel::Active.class()),
            Mode::Idle => format!("bold flush {}", Steel::Idle.class()),
            Mode::Stopped => Look::Absent.class().into(),
        };

        let turn = format!(
            "M{x} {top}H{bend}Q{left} {top} {left} {high}V{low}Q{left} {bottom} {bend} {bottom}H{x}",
            x = n(queue.x),
            bend = n(turn_x + radius),
            left = n(turn_x),
            high = n(top + radius),
            low = n(bottom - radius),
            top = n(top),
            bottom = n(bottom),
        );
        let painter = scene.painter();
        painter.path(turn.clone(), format!("wire {class}"));
        painter.across(queue.right(), watch.x, top, format!("wire {class}"));
        painter.across(compare.right(), act.x, bottom, format!("wire {class}"));
        if mode != Mode::Stopped {
            painter.across(watch.right(), component.right(), top, format!("wire {class}"));
        }

        let between_x = (queue.right() + watch.x) / 2.0;
        draw_head(painter, (between_x, top), (-1.0, 0.0), &class);
        draw_head(painter, (turn_x, (top + bottom) / 2.0), (0.0, 1.0), &class);
        draw_head(painter, (between_x, bottom), (1.0, 0.0), &class);
        if matches!(mode, Mode::Idle | Mode::Stopped) {
            return;
        }

        let to_queue = [(watch.x, top), (queue.right(), top)];
        let to_act = [(compare.right(), bottom), (act.x, bottom)];
        painter.at_step(step::WATCH + 1, |painter| painter.traveler(&to_queue, ""));
        painter.at_step(step::QUEUE + 1, |painter| painter.path(turn, "traveler"));
        painter.at_step(step::COMPARE + 1, |painter| painter.traveler(&to_act, ""));
    }

    fn draw_stages(&self, scene: &mut Scene, board: &Board, mode: Mode) {
        for (item, part) in parts(board) {
            let Part::Stage(stage) = *part else { continue };
            let area = match stage {
                Stage::Watch => self.watch,
                Stage::Queue => self.queue,
                Stage::Compare => self.compare,
                Stage::Act => self.act,
            };
            let draw = |scene: &mut Scene| {
                scene.object(item, area, STAGE_RADIUS, &mut |painter, area| {
                    draw_stage(painter, area, item, stage, mode);
                });
            };
            match (mode, stage) {
                (Mode::Decided, Stage::Act) => scene.result_at_step(step::ACT, draw),
                _ => draw(scene),
            }
        }
    }
}

/// Draws an arrowhead on the track, centered on a point.
fn draw_head(painter: &mut Painter, (x, y): Point, (dx, dy): Point, class: &str) {
    const SIZE: f64 = 8.5;
    let corner = |ahead: f64, aside: f64| {
        let along = ahead * SIZE;
        let across = aside * SIZE;
        format!("{} {}", n(x + dx * along - dy * across), n(y + dy * along + dx * across))
    };
    let outline = format!("M{}L{}L{}z", corner(1.1, 0.0), corner(-0.9, 1.2), corner(-0.9, -1.2));
    painter.path(outline, format!("wire-head {class}"));
}

fn draw_stage(painter: &mut Painter, area: Area, item: &Item, stage: Stage, mode: Mode) {
    const LARGE_NAME_FROM_H: f64 = 48.0;

    let (fill, name_color, note_color) = match (mode, stage, item.state.mark) {
        (Mode::Stopped, ..) => ("shape-panel is-absent", Ink::Quiet, Ink::Quiet),
        (_, _, StatusIcon::Failed) => ("steel-fill steel-failed", Ink::OnLamp, Ink::OnLamp),
        (Mode::Decided, Stage::Act, _) => ("steel-fill steel-active", Ink::OnLamp, Ink::OnLamp),
        _ => ("steel-part", Ink::OnSteel, Ink::OnSteelQuiet),
    };
    painter.rounded(area, STAGE_RADIUS, fill);

    let x = area.center_x();
    let y = area.center_y();
    let width = area.w - TEXT_MARGINS;
    let fonts: &[TextStyle] =
        if area.h >= LARGE_NAME_FROM_H { &[T18.bold(), T15.bold()] } else { &[T15.bold()] };
    let name_style = fitting_style(&item.label, width, fonts).centered().ink(name_color);
    let word = &item.state.word;
    let shorter = &item.state.note;
    if word.is_empty() {
        return painter.label((x, y), width, &item.label, name_style);
    }
    painter.label((x, y - area.h * NAME_RISE_SHARE), width, &item.label, name_style);

    let size = fitting_style(word, width - TEXT_MARGINS, &[T13.bold(), T12]);
    let style = size.bold_if(note_color == Ink::OnLamp).centered().ink(note_color);
    let note = if width_of(word, style) > width && !shorter.is_empty() { shorter } else { word };
    painter.name((x, y + area.h * NOTE_DROP_SHARE), width, note, style);
}

fn draw_stopped(painter: &mut Painter, area: Area, frame: &Frame<'_>) {
    const CONTENT_H: f64 = 62.0;
    const TEXT_H: f64 = 26.0;

    let (text, button) = area.centered(area.w, CONTENT_H).split_top(TEXT_H, 4.0);
    painter.paragraph(text, t!("loop-stopped"), T15.bold().ink(Ink::Failed));
    painter.centered_button(button, t!("inside-plug"), frame.plug_handle());
}

/// The two wires that close the loop through the API server.
struct Wires<'a> {
    places: &'a Loop,
    component: Area,
    api_server: Area,
    ends: objects::Ends,
    mode: Mode,
}

impl Wires<'_> {
    fn draw_beside(&self, scene: &mut Scene) {
        let top = self.places.watch.center_y();
        let bottom = self.places.act.center_y();
        let edge = self.component.right();
        let between = (edge + self.api_server.x) / 2.0;

        let source = self.ends.subject.map(|card| card.left_center());
        let (x, y) = source.unwrap_or((self.api_server.x, top));
        self.draw_watch(scene, [(x, y), (between, y), (between, top), (edge, top)]);

        if self.mode != Mode::Stopped {
            let color = if self.mode == Mode::Decided { Steel::Active } else { Steel::Idle };
            let class = format!("wire bold flush {}", color.class());
            scene.painter().across(self.places.act.right(), edge, bottom, class);
        }

        let start = (edge, bottom);
        match self.ends.written {
            // An object that is nearly level with Act gets a straight arrow.
            Some(object) if (object.center_y() - bottom).abs() < object.h * LEVEL_SHARE => {
                self.draw_write(scene, &[start, (object.x, bottom)]);
            }
            // The write doesn't climb to where the watch runs.
            Some(object) if object.center_y() > y + WATCH_CLEARANCE => {
                let end_y = object.center_y();
                let bend_x = between - WRITE_OFFSET;
                let points = [start, (bend_x, bottom), (bend_x, end_y), (object.x, end_y)];
                self.draw_write(scene, &points);
            }
            _ => self.draw_write(scene, &[start, (self.api_server.x, bottom)]),
        }
    }

    fn draw_below(&self, scene: &mut Scene) {
        let top = self.places.watch.center_y();
        let edge = self.component.right();
        let source = self.ends.subject.map(|card| card.right_center());
        let (x, y) = source.unwrap_or((edge, self.api_server.center_y()));
        self.draw_watch(
            scene,
            [(x, y), (edge + WATCH_OFFSET, y), (edge + WATCH_OFFSET, top), (edge, top)],
        );

        let x = self.places.act.center_x();
        let low = self.component.bottom();
        if self.mode == Mode::Decided {
            let class = format!("wire bold flush {}", Steel::Active.class());
            scene.painter().down(x, self.places.act.bottom(), low, class);
        }
        self.draw_write(scene, &[(x, low), (x, self.api_server.y)]);
    }

    fn draw_watch(&self, scene: &mut Scene, points: [Point; 4]) {
        let [_, (x, from_y), (_, to_y), _] = points;
        let middle = (x, (from_y + to_y) / 2.0);

        reveal(scene, self.mode, step::EVENT, |scene| {
            let painter = scene.painter();
            match self.mode {
                Mode::Decided if self.ends.has_event => {
                    painter.line(&points, "wire bold flush is-active");
                    painter.circle(middle.0, middle.1, EVENT_RADIUS, "loop-event");
                }
                Mode::Decided | Mode::Rechecked | Mode::Idle => painter.wire(&points, Look::Normal),
                Mode::Stopped => {
                    painter.wire(&points, Look::Failed);
                    painter.failure(middle);
                }
            }
        });
    }

    fn draw_write(&self, scene: &mut Scene, points: &[Point]) {
        reveal(scene, self.mode, step::WRITE, |scene| match self.mode {
            Mode::Decided => scene.painter().pointed(points, BOLD_HEAD, "bold flush is-active"),
            Mode::Rechecked | Mode::Idle => scene.painter().arrow(points, Look::Normal),
            Mode::Stopped => scene.painter().arrow(points, Look::Absent),
        });
    }
}
