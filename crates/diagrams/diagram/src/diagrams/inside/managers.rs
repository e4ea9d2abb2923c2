//! What the diagrams of the controller manager and the cloud controller manager share.

use std::rc::Rc;

use i18n::t;
use protocol::{Handle, Item, Kind, StatusIcon};

use super::WIDE_FROM;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::of_kind;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::small_button_width;
use crate::style::{T12, T13, T14, T15, TextStyle};
use crate::text::{fitting_style, width_of};

/// The height of the API server's title.
pub const TITLE_H: f64 = 26.0;
/// The least height of a diagram on a phone, and in a wider pane.
const STACKED_H_MIN: f64 = 536.0;
const WIDE_H_MIN: f64 = 262.0;

/// Returns a pane's size, made taller if the layout can't fit in it. The page then scrolls.
pub fn tall_enough(board: &Board, size: Size) -> Size {
    let area = Area::of(board, size);
    let height_min = if area.w < WIDE_FROM { STACKED_H_MIN } else { WIDE_H_MIN };
    Size { h: size.h + (height_min - area.h).max(0.0), ..size }
}

/// Returns items in the order of their ranks, the highest first.
pub fn ranked<T>(mut items: Vec<(&Rc<Item>, T)>) -> Vec<(&Rc<Item>, T)> {
    base::sort::by_key(&mut items, |(item, _)| -item.rank);
    items
}

/// Draws the API server as a frame. Returns the area for its objects.
pub fn draw_api_server(scene: &mut Scene, board: &Board, area: Area) -> Area {
    let mut inner = area.local();
    if let Some(item) = of_kind(board, Kind::ApiServer).next() {
        let title = match item.state.mark {
            StatusIcon::Ready => item.label.clone(),
            _ => t!("loop-api-stopped", name = item.label),
        };
        // The stopped title is longer, and only the lower bar has a font that is small enough.
        let title_h =
            if width_of(&title, T14.bold()) > area.w - 20.0 { TITLE_H - 1.0 } else { TITLE_H };
        scene.object(item, area, 12.0, &mut |painter, area| {
            inner = painter.titled_frame(area, &title, title_h);
        });
    }
    inner.moved(area.x, area.y)
}

impl Painter {
    /// Draws a quiet word and a bold name on one line. The word is left out if both don't fit.
    pub(crate) fn kind_and_name(&mut self, (x, y): Point, width: f64, kind: &str, name: &str) {
        const GAP: f64 = 5.0;
        let name_x = |size: TextStyle| width_of(kind, size) + GAP;
        let fits = |size: &TextStyle| name_x(*size) + width_of(name, size.bold()) <= width;

        match [T15, T14, T13, T12].into_iter().find(fits) {
            Some(size) => {
                self.label((x, y), width, kind, size.quiet());
                self.label((x + name_x(size), y), width, name, size.bold());
            }
            None => {
                let style = fitting_style(name, width, &[T13.bold(), T12.bold()]);
                self.name((x, y), width, name, style);
            }
        }
    }

    /// Draws a small button in the middle of an area, if there is a handle.
    pub(super) fn centered_button(&mut self, area: Area, label: &str, handle: Option<&Handle>) {
        const HEIGHT: f64 = 28.0;
        let width = small_button_width(label, HEIGHT);
        let width = if width <= area.w { width } else { HEIGHT };
        self.small_button(area.centered(width, HEIGHT), label, handle);
    }
}
