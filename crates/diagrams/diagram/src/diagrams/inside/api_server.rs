//! The API server: the stages of one request.
//!
//! A wide pane has the sender on the left and etcd on the right. A smaller one has both below the
//! stages, and a phone has the stages from top to bottom.

mod neighbors;
mod stages;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::api_server::{
    Part, REJECTION, REQUEST, Request, SENDER, STAGES, STORE,
};
use protocol::{Item, Model, View};

use self::stages::Course;
use super::Frame;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::Look;
use crate::style::Ink;

/// The height of a row of neighbors, in a smaller pane, and the sizes of what is in it.
const ROW_H: f64 = 38.0;
const SENDER_W: f64 = 116.0;
const STATUS_W: f64 = 104.0;
const STORE_W: f64 = 60.0;
const WATCHER_COUNT_W: f64 = 88.0;
/// The height of the status and of the Send button, which is as wide if it has no label.
const BUTTON_H: f64 = 28.0;
const GAP: f64 = 6.0;

/// The steps of the motion that follow those of the six stages.
const STORE_STEP: usize = 7;
const WATCH_STEP: usize = 8;
const RESPONSE_STEP: usize = 9;

/// The diagram's items.
struct Parts<'a> {
    sender: &'a Rc<Item>,
    stages: Vec<&'a Rc<Item>>,
    store: &'a Rc<Item>,
    request: Option<Sent<'a>>,
    object: Option<&'a Rc<Item>>,
    rejection: Option<Sent<'a>>,
    watchers: Vec<(&'a Rc<Item>, u32)>,
    hides_causes: bool,
}

/// A request with its item.
#[derive(Clone, Copy)]
struct Sent<'a> {
    item: &'a Rc<Item>,
    model: &'a Request,
}

fn part_of(item: &Item) -> Option<&Part> {
    match &item.model {
        Model::ApiServer(part) => Some(part),
        _ => None,
    }
}

impl<'a> Parts<'a> {
    fn of(board: &'a Board) -> Option<Parts<'a>> {
        let sent = |key| {
            let item = board.item(key)?;
            let Part::Request(model) = part_of(item)? else { return None };
            Some(Sent { item, model })
        };
        let watcher = |item: &'a Rc<Item>| match part_of(item)? {
            Part::Watcher(count) => Some((item, *count)),
            _ => None,
        };
        let mut watchers: Vec<_> = board.items().filter_map(watcher).collect();
        base::sort::by_key(&mut watchers, |(item, count)| (*count == 0, -item.rank));

        Some(Parts {
            sender: board.item(SENDER)?,
            stages: STAGES.iter().map(|key| board.item(key)).collect::<Option<_>>()?,
            store: board.item(STORE)?,
            request: sent(REQUEST),
            object: board.items().find(|item| part_of(item) == Some(&Part::Object)),
            rejection: sent(REJECTION),
            watchers,
            hides_causes: board.hides_causes,
        })
    }

    /// Returns the key that the request wrote. Empty if it wrote none.
    fn written_key(&self) -> &str {
        match part_of(self.store) {
            Some(Part::Store(key)) => key,
            _ => "",
        }
    }

    fn notified(&self) -> usize {
        self.watchers.iter().filter(|(_, count)| *count > 0).count()
    }
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::ApiServer, board, size);

    match Parts::of(board) {
        Some(parts) if frame.body.is_wide() => draw_wide(&mut scene, &frame, &parts),
        Some(parts) if frame.is_narrow() => draw_narrow(&mut scene, &frame, &parts),
        Some(parts) => draw_compact(&mut scene, &frame, &parts),
        None => scene.painter().component_body(frame.body, frame.is_running),
    }
    frame.finish(scene)
}

fn draw_wide(scene: &mut Scene, frame: &Frame<'_>, parts: &Parts<'_>) {
    const LEFT_W: f64 = 128.0;
    const RIGHT_W: f64 = 122.0;
    const SENDER_H: f64 = 34.0;
    const OBJECT_H: f64 = 40.0;
    const STATUS_H: f64 = 24.0;
    const SEND_H: f64 = 26.0;
    const STORE_SHARE: f64 = 0.52;

    let (left, rest) = frame.body.split_left(LEFT_W, 14.0);
    let (right, component) = rest.split_right(RIGHT_W, 32.0);
    let course = Course::across(component, 8.0);
    let y = course.badge(0).1;

    course.draw_body(scene, frame, parts);
    course.draw_way(scene, parts, &[(component.x, y)], &[(component.right(), y)]);
    let cache = course.draw_stages(scene, frame, parts);

    let object = Area { y: y - OBJECT_H / 2.0, h: OBJECT_H, ..left };
    let status = Area { y: object.bottom() + GAP, h: STATUS_H, ..left };
    let send = Area { y: status.bottom() + 10.0, h: SEND_H, ..left };
    course.draw_rejection(scene, parts, Some(left.below(send.bottom())));

    neighbors::draw_sender(scene, parts.sender, Area { h: SENDER_H, ..left });
    neighbors::draw_send_button(scene, parts.sender, send);
    if let Some(request) = parts.request {
        draw_outside_wire(scene, (left.right(), y), (component.x, y));
        neighbors::draw_object(scene, parts, object);
        neighbors::draw_status(scene, request, status);
    } else if !frame.is_running {
        let x = left.center_x();
        scene
            .painter()
            .wire(&[(x, left.y + (SENDER_H + 4.0)), (x, y), (component.x, y)], Look::Failed);
        scene.painter().failure((component.x, y));
    }

    // etcd leaves space for the watchers, but always reaches below the request's line.
    let store_h =
        (right.h * STORE_SHARE).min(right.h - neighbors::watchers_h(parts)).max(y - right.y + 26.0);
    let (store, watchers) = right.split_top(store_h, 4.0);
    draw_write(scene, parts, (component.right(), y), (right.x, y));
    neighbors::draw_store(scene, parts, store);
    if let Some(cache) = cache {
        neighbors::draw_watchers(scene, parts, watchers, (component.right(), cache.center_y()));
    }
}

fn draw_compact(scene: &mut Scene, frame: &Frame<'_>, parts: &Parts<'_>) {
    const MARGIN: f64 = 17.0;
    const LABELED_SEND_W: f64 = 130.0;

    let (row, component) = frame.body.split_bottom(ROW_H, 9.0);
    let course = Course::across(component, MARGIN);
    let y = course.badge(0).1;
    let in_x = component.x + MARGIN / 2.0 + 1.0;
    let out_x = component.right() - MARGIN / 2.0 - 1.0;

    course.draw_body(scene, frame, parts);
    course.draw_way(
        scene,
        parts,
        &[(in_x, component.bottom()), (in_x, y)],
        &[(out_x, y), (out_x, component.bottom())],
    );
    course.draw_stages(scene, frame, parts);
    course.draw_rejection(scene, parts, None);

    let (store, rest) = row.split_right(STORE_W, GAP);
    let (watchers, rest) = rest.split_right(WATCHER_COUNT_W, GAP);
    let (send, rest) =
        rest.split_right(if parts.request.is_some() { BUTTON_H } else { LABELED_SEND_W }, GAP);
    if parts.request.is_some() {
        draw_outside_wire(scene, (in_x, row.y + 2.0), (in_x, component.bottom()));
    }
    draw_write(scene, parts, (out_x, component.bottom()), (out_x, row.y + 2.0));
    draw_request_row(scene, parts, rest);
    neighbors::draw_send_button(scene, parts.sender, send.centered(send.w, BUTTON_H));
    neighbors::draw_store(scene, parts, store);
    neighbors::draw_watcher_count(scene, parts, watchers, component.bottom());
}

fn draw_narrow(scene: &mut Scene, frame: &Frame<'_>, parts: &Parts<'_>) {
    const LABELED_SEND_W: f64 = 124.0;

    let (top, rest) = frame.body.split_top(ROW_H, GAP);
    let (row, component) = rest.split_bottom(ROW_H, 12.0);
    let course = Course::down(component, parts);
    let x = course.badge(0).0;

    course.draw_body(scene, frame, parts);
    course.draw_way(scene, parts, &[(x, component.y)], &[(x, component.bottom())]);
    course.draw_stages(scene, frame, parts);
    course.draw_rejection(scene, parts, None);

    let (send, rest) =
        row.split_right(if parts.notified() > 0 { BUTTON_H } else { LABELED_SEND_W }, GAP);
    let (watchers, store) =
        rest.split_right(if parts.notified() > 0 { WATCHER_COUNT_W } else { 0.0 }, GAP);
    if parts.request.is_some() {
        draw_outside_wire(scene, (x, top.bottom()), (x, component.y));
    }
    draw_write(scene, parts, (x, component.bottom()), (x, row.y));
    draw_request_row(scene, parts, top);
    neighbors::draw_send_button(scene, parts.sender, send.centered(send.w, BUTTON_H));
    neighbors::draw_store(scene, parts, store);
    neighbors::draw_watcher_count(scene, parts, watchers, component.bottom());
}

/// Draws the sender, the object and the response beside each other.
fn draw_request_row(scene: &mut Scene, parts: &Parts<'_>, row: Area) {
    let (sender, rest) = row.split_left(SENDER_W, GAP);
    neighbors::draw_sender(scene, parts.sender, sender);

    let Some(request) = parts.request else { return };
    let (status, object) = rest.split_right(STATUS_W, GAP);
    neighbors::draw_object(scene, parts, object);
    neighbors::draw_status(scene, request, status.centered(STATUS_W, BUTTON_H));
}

fn draw_outside_wire(scene: &mut Scene, from: Point, to: Point) {
    scene.painter().at_step(0, |painter| painter.line(&[from, to], "wire bold flush is-active"));
}

fn draw_write(scene: &mut Scene, parts: &Parts<'_>, from: Point, to: Point) {
    if !parts.written_key().is_empty() {
        scene.painter().at_step(STORE_STEP, |painter| {
            painter.pointed(&[from, to], 13.0, "bold flush is-active")
        });
    }
}

/// Returns the sentence for stages without a request, and its color.
fn idle_text(frame: &Frame<'_>, parts: &Parts<'_>) -> (&'static str, Ink) {
    match (frame.is_running, Look::of_problem(parts.store.state.mark)) {
        (false, _) => (t!("drawing-apiserver-refused"), Ink::Failed),
        (true, Look::Failed) => (t!("drawing-apiserver-waiting"), Ink::SteelFailed),
        (true, _) => (t!("drawing-apiserver-idle"), Ink::OnSteelQuiet),
    }
}
