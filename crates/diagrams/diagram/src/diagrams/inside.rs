//! The layouts that show one decision of a component, and the frame around each.
//!
//! A layout starts with [`Frame::new`], fills [`Frame::body`], and ends with [`Frame::finish`].
//!
//! It orders the animation with `Scene::at_step`. An object stays visible throughout, so only what the
//! decision produces uses `Scene::result_at_step`.

pub mod api_server;
pub mod cloud;
pub mod controllers;
pub mod etcd;
pub mod kube_proxy;
pub mod kubelet;
mod managers;
pub mod request_path;
mod requests;
pub mod scheduler;
mod strip;
mod wrapped;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::{self as model, FRAME};
use protocol::{Handle, HandleKind, Item, Model, View};

use super::area::{Area, stand_in_for_hidden};
use super::{TOP, namespace_caption};
use crate::board::Board;
use crate::painter::{Shape, n};
use crate::scene::{LinkTarget, Scene, Size};
use crate::shapes::small_button_width;
use crate::style::{Ink, T12};

/// The height of the strip and of the row of controls.
const ROW_H: f64 = 26.0;
/// The bottom edge of the strip.
pub const STRIP_BOTTOM: f64 = TOP + 7.0 + ROW_H;
/// The gap between the strip and the body, which the beam crosses.
const BEAM_H: f64 = 9.0;
/// The least height at which the controls get their own row, with the command.
const TALL_FROM: f64 = 340.0;
/// The least width at which the controls fit beside the strip.
const WIDE_FROM: f64 = 520.0;
/// The least height in a narrow pane, where the stages are one above the other. A lower pane
/// scrolls.
const STACKED_H_MIN: f64 = 300.0;
const GAP: f64 = 6.0;
/// The width of the two buttons that step through the decisions.
const STEPS_W: f64 = 2.0 * ROW_H + 4.0;
/// A component's diagram has narrower margins than others, and reaches this much lower.
const MARGIN_MAX: f64 = 12.0;
const OVERHANG: f64 = 5.0;
const PREVIEW_TAG_W: f64 = 64.0;
const STEP_ICON: f64 = 14.0;
/// The width of a Pod's pill without a knob apart from its text: with only a name, and with a
/// status.
const PILL_FRAME_W: f64 = 37.0;
const STATUS_PILL_FRAME_W: f64 = 44.0;

/// The frame of a component's diagram: the strip of components above, and the controls.
pub struct Frame<'a> {
    /// The space for the diagram itself.
    pub body: Area,
    /// Whether the open component runs.
    pub is_running: bool,
    board: &'a Board,
    item: Option<&'a Rc<Item>>,
    model: model::Frame,
    whole: Area,
    /// The open component's place in the strip.
    open_chip: Option<Area>,
}

/// Where a frame has its controls.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Controls {
    /// In a row below the body, unless the pane is low and wide.
    InRowIfPossible,
    /// Beside the strip, which leaves that row to the body.
    BesideStrip,
}

impl<'a> Frame<'a> {
    /// Draws the strip and the controls.
    pub fn new(scene: &mut Scene, view: View, board: &'a Board, size: Size) -> Frame<'a> {
        Frame::with_controls(scene, view, board, size, Controls::InRowIfPossible)
    }

    fn with_controls(
        scene: &mut Scene,
        view: View,
        board: &'a Board,
        size: Size,
        controls: Controls,
    ) -> Frame<'a> {
        let item = board.item(FRAME);
        let model = match item.map(|item| &item.model) {
            Some(Model::Frame(model)) => (**model).clone(),
            _ => model::Frame::default(),
        };
        // Replaying each preview would hide what the slider changes.
        scene.decision = if model.is_preview { None } else { model.later_pass.or(model.decision) };

        let inside = Area::of(board, size);
        let margin = (inside.x - MARGIN_MAX).max(0.0);
        let mut whole = inside.padded(-margin, -OVERHANG).below(STRIP_BOTTOM - ROW_H);
        if whole.w < WIDE_FROM {
            whole = whole.at_least(STACKED_H_MIN);
        }

        // The strip stays in its place when the next decision is in another namespace.
        let (strip, body) = whole.split_top(ROW_H, BEAM_H + namespace_caption::height(board));
        let is_running =
            model.components.iter().all(|component| component.view != view || component.is_running);
        let mut frame = Frame { body, is_running, board, item, model, whole, open_chip: None };

        let suits_row = whole.h >= TALL_FROM || whole.w < WIDE_FROM;
        let strip = if controls == Controls::InRowIfPossible && suits_row {
            let (row, body) = body.split_bottom(ROW_H, GAP);
            frame.body = body;
            frame.draw_control_row(scene, row);
            strip
        } else {
            let rest = frame.draw_plug(scene, strip, whole.is_wide());
            let (steps, rest) = rest.split_right(STEPS_W, GAP);
            draw_steps(scene, steps);
            rest
        };
        frame.open_chip = strip::draw(scene, strip, view, &frame.model);
        frame
    }

    /// Returns whether the pane is too narrow for a row of stages, as on a phone.
    pub fn is_narrow(&self) -> bool {
        self.body.w < WIDE_FROM
    }

    /// Returns the handle that plugs the stopped component in, for a layout that repeats it.
    pub fn plug_handle(&self) -> Option<&'a Handle> {
        self.item?.handle(HandleKind::Plug)
    }

    /// Joins the open component in the strip to its enlargement. Call it before drawing that.
    pub fn beam(&self, scene: &mut Scene, component: Area) {
        let Some(chip) = self.open_chip else { return };
        let [left, right] = [chip.x + 3.0, chip.right() - 3.0].map(n);
        let [low_left, low_right] = [component.x + 9.0, component.right() - 9.0].map(n);
        let [top, edge, low] = [chip.bottom(), self.whole.y + ROW_H, component.y + 1.0].map(n);

        let outline =
            format!("M{left} {top}H{right}V{edge}L{low_right} {low}H{low_left}L{left} {edge}z");
        scene.painter().path(outline, "beam");
    }

    /// Ends the layout.
    pub fn finish(self, mut scene: Scene) -> Scene {
        let edges = [self.whole.x, self.whole.right()];
        let end = scene.footer(&self.board.answer, edges, self.whole.bottom() + OVERHANG);
        scene.h = end + 2.0;
        stand_in_for_hidden(&mut scene, self.board);
        scene
    }

    fn draw_control_row(&self, scene: &mut Scene, row: Area) {
        let (steps, rest) = row.split_left(STEPS_W, 2.0 * GAP);
        draw_steps(scene, steps);
        let mut rest = self.draw_plug(scene, rest, true);
        if self.model.command.is_empty() || self.is_narrow() {
            return;
        }

        if self.model.is_preview {
            let (tag, line) = rest.split_left(PREVIEW_TAG_W, GAP);
            let style = T12.bold().ink(Ink::Time);
            scene.painter().label(tag.left_center(), tag.w, t!("inside-preview"), style);
            rest = line;
        }

        // The start of a command says what it is, so a long one is left out rather than cut. A
        // piped manifest can go, though.
        let line = format!("$ {}", self.model.command);
        let piped = self.model.command.rsplit_once(" | kubectl ");
        let short = piped.map_or(String::new(), |(_, words)| format!("$ kubectl {words}"));
        let at = rest.left_center();
        let painter = scene.painter();
        let is_drawn = painter.first_label(at, rest.w, &[&line, &short], T12.mono().ink(Ink::Time));
        // Present hides a command that has run, because its own command line shows it.
        if is_drawn
            && !self.model.is_preview
            && let Some(Shape::Text { class, .. }) = painter.shapes.last_mut()
        {
            *class = "past-command".into();
        }
    }

    /// Draws Unplug or Plug in at the right end of a row, and returns the rest of the row.
    fn draw_plug(&self, scene: &mut Scene, row: Area, has_label: bool) -> Area {
        let Some(handle) = self.item.and_then(|item| item.handles.first()) else { return row };
        let label = match handle.kind {
            HandleKind::Plug => t!("inside-plug"),
            _ => t!("inside-unplug"),
        };

        let width = if has_label { small_button_width(label, row.h) } else { row.h };
        let (button, rest) = row.split_right(width, GAP);
        scene.painter().small_button(button, label, Some(handle));
        rest
    }
}

/// Draws the buttons for the previous and the next decision.
fn draw_steps(scene: &mut Scene, area: Area) {
    let (previous, rest) = area.split_left(area.h, 0.0);
    let (next, _) = rest.split_right(area.h, 0.0);

    for (button, icon, label, target) in [
        (previous, "h-left", t!("inside-previous"), LinkTarget::Previous),
        (next, "h-right", t!("inside-next"), LinkTarget::Next),
    ] {
        let Area { x, y, w, h } = button.centered(STEP_ICON, STEP_ICON);
        scene.painter().rounded(button, button.h / 2.0, "shape-panel");
        scene.painter().glyph_as(icon, x, y, (w, h), "line-icon heavy");
        scene.lead(button, label, target);
    }
}
