//! The hops of one network request.
//!
//! The request passes a line of stops. The lookups that decided its way are beside that line.

mod arrange;
mod client;
mod lookups;
mod stops;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::request_path::{Part, Path};
use protocol::{EXTERNAL_CLIENT, Item, Model, View};

use super::Frame;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Look, THIN_HEAD};
use crate::style::T12;
use crate::text::width_of;
use arrange::Plan;

/// The least height for a second path.
const TWO_PATHS_FROM: f64 = 250.0;
/// The greatest height of one path in a row.
const PATH_H_MAX: f64 = 270.0;
const LEGEND_H: f64 = 22.0;
/// The key that Follow uses for the terminal.
const TERMINAL: &str = "client/kubectl";
/// The gap between two paths.
const PATHS_GAP: f64 = 11.0;

/// One request on the board.
#[derive(Clone, Copy)]
struct Request<'a> {
    board: &'a Board,
    client: &'a Rc<Item>,
    path: &'a Path,
    /// Whether it's the last success, which is only there for comparison.
    is_last_success: bool,
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::RequestPath, board, arrange::at_least(size));
    let Some(request) = Request::find(board, false) else { return frame.finish(scene) };
    let body = frame.body;

    if frame.is_narrow() {
        request.draw(&mut scene, &arrange::column(request, body));
    } else if let Some(pair) = with_last_success(request, body) {
        scene.painter().across(body.x, body.right(), body.center_y(), "divider");
        for (request, plan) in pair.iter() {
            request.draw(&mut scene, plan);
        }
    } else {
        let has_legend = body.h >= PATH_H_MAX + LEGEND_H && request.path.is_sent;
        let area = body.centered(body.w, PATH_H_MAX + if has_legend { LEGEND_H } else { 0.0 });
        let (path, legend) = area.split_top(area.h.min(PATH_H_MAX), 0.0);

        // A short path stays together in the middle, instead of stretching its arrows.
        let middle = path.centered(arrange::comfortable_width(request, path.w), path.h);
        let plan =
            arrange::beside_card(request, middle).or_else(|| arrange::beside_card(request, path));
        request.draw(&mut scene, &plan.unwrap_or_else(|| arrange::under_bar(request, path)));
        if has_legend {
            draw_legend(&mut scene, legend);
        }
    }

    scene.stand_in(TERMINAL, &request.client.key);
    if board.item(EXTERNAL_CLIENT).is_none() {
        scene.stand_in(EXTERNAL_CLIENT, &request.client.key);
    }
    frame.finish(scene)
}

/// Arranges the last success above a failed request, if there is one and both fit.
fn with_last_success(request: Request<'_>, body: Area) -> Option<[(Request<'_>, Plan); 2]> {
    if body.h < TWO_PATHS_FROM {
        return None;
    }
    let success = Request::find(request.board, true)?;
    let rows = body.centered(body.w, 2.0 * PATH_H_MAX).rows(&[1.0, 1.0], PATHS_GAP);

    let mut plans =
        [arrange::beside_card(success, rows[0])?, arrange::beside_card(request, rows[1])?];
    arrange::align(&mut plans, [success, request], [rows[0], rows[1]]);
    let [upper, lower] = plans;
    Some([(success, upper), (request, lower)])
}

fn draw_legend(scene: &mut Scene, row: Area) {
    const ARROW_W: f64 = 30.0;
    /// The width of an entry apart from its text.
    const ENTRY_W: f64 = ARROW_W + 8.0;
    const GAP: f64 = 18.0;

    let lookup = t!("drawing-path-legend-lookup");
    let request = t!("drawing-path-legend-request");
    let (second, rest) = row.split_right(ENTRY_W + width_of(request, T12), GAP);
    let (first, _) = rest.split_right(ENTRY_W + width_of(lookup, T12), 0.0);

    let painter = scene.painter();
    let y = row.center_y() + 2.0;
    painter.pointed(&[(first.x, y), (first.x + ARROW_W, y)], THIN_HEAD, "looks-up");
    painter.request_arrow(&[(second.x, y), (second.x + ARROW_W, y)], Look::Normal);
    for (area, label) in [(first, lookup), (second, request)] {
        painter.label((area.x + ARROW_W + 6.0, y), area.w, label, T12.quiet());
    }
}

impl<'a> Request<'a> {
    fn find(board: &'a Board, is_last_success: bool) -> Option<Request<'a>> {
        board.items().find_map(|client| {
            let Model::RequestPath(part) = &client.model else { return None };
            match (&**part, is_last_success) {
                (Part::Request(path), false) | (Part::LastSuccess(path), true) => {
                    Some(Request { board, client, path, is_last_success })
                }
                _ => None,
            }
        })
    }

    fn draw(self, scene: &mut Scene, plan: &Plan) {
        stops::draw_trays(scene, self, plan);
        client::draw(scene, self, plan);
        stops::draw(scene, self, plan);
        lookups::draw(scene, self, plan);
    }

    /// Returns the label of an item.
    fn label(self, key: &str) -> &'a str {
        self.board.item(key).map_or("", |item| &item.label)
    }

    /// Returns the step of the motion at which the request reaches a stop. Lookups take steps too.
    fn step_of_stop(self, index: usize) -> usize {
        let earlier = self.path.lookups.iter().filter(|lookup| lookup.by < Some(index));
        1 + index + earlier.count()
    }

    fn step_of_lookup(self, index: usize) -> usize {
        1 + index + self.path.lookups[index].by.map_or(0, |stop| stop + 1)
    }

    /// Draws something at a step of the motion. Only a request that was just sent moves.
    fn reveal(self, scene: &mut Scene, step: usize, draw: impl FnOnce(&mut Scene)) {
        /// The last step for a hop, which leaves one for the response.
        const HOP_STEP_MAX: usize = 8;
        if self.is_last_success || !self.path.is_sent {
            return draw(scene);
        }

        let hops = self.path.stops.len() + self.path.lookups.len();
        scene.at_step(if hops > HOP_STEP_MAX { step * HOP_STEP_MAX / hops } else { step }, draw);
    }
}

/// Returns a vertical wire between two areas, with a bend if they aren't above each other.
fn vertical_wire(from: Area, to: Area) -> Vec<Point> {
    /// The least distance between a straight wire and the corners of its areas.
    const CORNER: f64 = 22.0;

    let is_down = from.y < to.y;
    let (start, end) =
        if is_down { (from.bottom() + 2.0, to.y - 1.0) } else { (from.y - 2.0, to.bottom() + 2.0) };
    let left = from.x.max(to.x);
    let right = from.right().min(to.right());
    if right - left >= 2.0 * CORNER {
        // Left of the middle, it stays clear of a node's name.
        let x = left + ((right - left) * 0.35).max(CORNER);
        return vec![(x, start), (x, end)];
    }

    let (from_x, to_x) = if from.x < to.x {
        (from.x + from.w * 0.4, to.x + 30.0)
    } else {
        (from.x + 24.0, to.right() - 24.0)
    };
    let lane = if is_down { start + 6.0 } else { end + 13.0 };
    vec![(from_x, start), (from_x, lane), (to_x, lane), (to_x, end)]
}

/// Returns a horizontal wire between two areas, with a bend if they aren't beside each other.
fn horizontal_wire(from: Area, to: Area) -> Vec<Point> {
    /// The height that the areas must share for a straight wire.
    const OVERLAP_MIN: f64 = 16.0;

    let (start, end) = if from.x < to.x {
        (from.right() + 2.0, to.x - 1.0)
    } else {
        (from.x - 2.0, to.right() + 1.0)
    };
    let top = from.y.max(to.y);
    let bottom = from.bottom().min(to.bottom());
    if bottom - top >= OVERLAP_MIN {
        let y = (top + bottom) / 2.0;
        return vec![(start, y), (end, y)];
    }

    let lane = start + (end - start) * 0.4;
    vec![
        (start, from.center_y()),
        (lane, from.center_y()),
        (lane, to.center_y()),
        (end, to.center_y()),
    ]
}
