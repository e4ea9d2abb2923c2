//! A waterfall layout: a lane per step, with an arrow from the step that caused it. The longest
//! wait is amber, and its period is shaded.

use std::rc::Rc;

use protocol::model::pod::Window;
use protocol::{Item, Kind, StatusIcon, TimeRange};

use super::{DOT, Lanes, NEAR};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Card, Look};
use crate::text::width_of;

/// The fewest lanes that the height is divided into, so that the first steps don't jump as much.
const LANES_MIN: usize = 4;
const ARROW_HEAD: f64 = 7.0;
/// How far to the left an arrow swings to pass other lanes.
const DETOUR: f64 = 15.0;
/// The space before the text in a bar, and on both sides of it together.
const BAR_PADDING: f64 = 8.0;
const BAR_MARGINS: f64 = 14.0;

/// A step in its lane.
#[derive(Clone, Copy)]
struct Step<'a> {
    lane: usize,
    item: &'a Item,
}

/// Draws the steps below the lane of `head`. Returns the bottom y.
pub fn draw(scene: &mut Scene, board: &Board, head: &Rc<Item>, window: Window, area: Area) -> f64 {
    let mut items = vec![head];
    items.extend(children(board, Some(&head.key), Kind::Cell));
    base::sort::by_key(&mut items[1..], |item| -item.rank);

    let lanes = Lanes::draw(scene.painter(), area, items.len().max(LANES_MIN), window);
    for span in items.iter().filter(|item| is_longest(item)).flat_map(|item| &item.spans) {
        lanes.shade(scene.painter(), lanes.axis.ends(span), Look::Normal);
    }

    for (lane, item) in items.iter().enumerate() {
        let cause =
            item.edges.first().and_then(|edge| items.iter().position(|other| other.key == edge.to));
        if let Some(cause) = cause {
            draw_cause(
                scene,
                &lanes,
                Step { lane: cause, item: items[cause] },
                Step { lane, item },
            );
        }
    }
    for (lane, item) in items.iter().enumerate() {
        let captions = [item.state.note.as_str()];
        let card = Card { name: &item.label, captions: &captions, ..Card::default() };
        lanes.draw_item(scene, lane, item, card);
        draw_marks(scene.painter(), &lanes, lane, item);
    }
    lanes.panel.bottom()
}

fn is_longest(item: &Item) -> bool {
    item.kind == Kind::Cell && item.state.mark == StatusIcon::Pending
}

/// Returns the x coordinates of a span. Both are equal if it is drawn as a point.
fn ends(lanes: &Lanes, span: &TimeRange) -> (f64, f64) {
    let (from, to) = lanes.axis.ends(span);
    (from, if span.mark == StatusIcon::Plain || to - from < DOT { from } else { to })
}

/// Draws the arrow to the start of a step from the end of its cause.
fn draw_cause(scene: &mut Scene, lanes: &Lanes, cause: Step<'_>, step: Step<'_>) {
    let Some(first) = step.item.spans.first() else { return };
    let Some(last) = cause.item.spans.iter().rfind(|span| span.from <= first.from) else { return };

    let (x, y) = (ends(lanes, last).1, lanes.y(cause.lane));
    let (to_x, to_end) = ends(lanes, first);
    let to_y = lanes.y(step.lane);
    let half = if to_end > to_x { lanes.bar_h() / 2.0 } else { DOT };
    let detour = x - DETOUR;

    let points: &[Point] = if to_x - x >= NEAR {
        &[(x, y), (x, to_y), (to_x - DOT, to_y)]
    } else if cause.lane + 1 < step.lane {
        // The arrow goes around the unrelated lanes in between.
        &[(x, y), (detour, y), (detour, to_y), (to_x - DOT, to_y)]
    } else {
        &[(to_x, y), (to_x, to_y - half)]
    };
    scene.painter().pointed(points, ARROW_HEAD, "on-time");
    scene.route_only(&cause.item.key, &step.item.key, points);
}

/// Draws the bars and dots of a lane. A caption goes inside its bar if it fits, and otherwise
/// beside the marks, except in the first lane.
fn draw_marks(painter: &mut Painter, lanes: &Lanes, lane: usize, item: &Item) {
    let y = lanes.y(lane);
    let bar_style = lanes.text_style().bold();
    let mut marks_left = lanes.right();
    let mut marks_right = f64::MIN;
    let mut outside = "";

    for span in &item.spans {
        let (from, to) = ends(lanes, span);
        let look = match span.mark {
            StatusIcon::Failed => Look::Failed,
            StatusIcon::Ready => Look::Ready,
            _ if is_longest(item) => Look::Warning,
            _ => Look::Normal,
        };
        if to > from {
            painter.time_bar(lanes.bar(lane, (from, to)), &[], look);
        } else if from > marks_right + 0.5 {
            painter.circle(from, y, DOT, "time-event");
        }

        let is_named = painter.label_if_fits(
            (from + BAR_PADDING, y),
            to - from - BAR_MARGINS,
            &span.word,
            bar_style,
        );
        if !is_named && outside.is_empty() && lane > 0 {
            outside = &span.word;
        }
        marks_left = marks_left.min(from);
        marks_right = to;
    }

    // If the caption is too long, only the duration after its colon is kept.
    let style = lanes.text_style();
    let before = marks_left - lanes.left() - 10.0;
    let after = lanes.right() - marks_right;
    let room = before.max(after);
    let duration = outside.rsplit(": ").next().unwrap_or_default();
    let text = if width_of(outside, style) <= room { outside } else { duration };
    if after >= before.min(width_of(text, style)) {
        painter.label((marks_right + 11.0, y), after, text, style)
    } else {
        painter.label((marks_left - 20.0, y), before, text, style.right())
    }
}
