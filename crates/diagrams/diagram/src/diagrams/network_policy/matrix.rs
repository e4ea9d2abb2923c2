//! The matrix of connections, with sources as rows and destinations as columns. External hosts come
//! first, then DNS (as a column only), then the groups of Pods.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::Highlight;
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, model, of_kind};
use crate::diagrams::fitting::{Slots, cut, slots};
use crate::diagrams::overflow::{left_out, listing, unsent};
use crate::diagrams::severity;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Card, Look, PillStyle};
use crate::style::{Ink, T12, T13, T14};
use crate::text::width_of;

/// The minimum distance between columns, and the minimum and maximum between rows.
const PITCH_X_MIN: f64 = 25.0;
const PITCH_Y_MIN: f64 = 24.0;
const PITCH_Y_MAX: f64 = 84.0;
const GAP: f64 = 4.0;
/// The height of one line of column names.
const NAMES_H: f64 = 17.0;
/// The width of the number before a row, when the columns are numbered.
const NUMBER_W: f64 = 20.0;
/// The range of widths of the row names, and the range of their share of the matrix.
const SOURCES_W_MIN: f64 = 92.0;
const SOURCES_W_MAX: f64 = 220.0;
const SOURCES_SHARE_MIN: f64 = 0.2;
const SOURCES_SHARE_MAX: f64 = 0.34;
/// The width of a source's pill apart from its name.
const SOURCE_FRAME_W: f64 = 64.0;
const SOURCE_H_MAX: f64 = 52.0;
const RADIUS: f64 = 8.0;
/// From this distance between columns, even shortened names are better than numbers.
const STAGGERED_FROM_PITCH: f64 = 64.0;
/// The height above the cells if the column names are in one line.
const LEVEL_NAMES_H: f64 = 23.0;
const CORNER_PADDING: f64 = 8.0;
/// The distance between the middle of the column names and the cells.
const NAMES_RISE: f64 = 11.0;
/// How far the ports and the sign above them are from the middle of a cell.
const PORTS_DROP: f64 = 9.0;
const SIGN_RISE: f64 = 7.0;

const NAME_OVERHANG: f64 = 10.0;
const CLIENT_PADDING: f64 = 7.0;
const CLIENT_TEXT_H: f64 = 38.0;

/// How the columns are named.
#[derive(Clone, Copy, PartialEq)]
enum Naming {
    /// In one line.
    Level,
    /// In two lines by turns, so that each name has the width of two columns.
    Staggered,
    /// By the number of the group's row.
    Numbered,
}

/// The geometry of the matrix.
struct Matrix {
    /// The space of the row names.
    sources: Area,
    /// The space of the cells, with the gap after the last ones.
    cells: Area,
    pitch_x: f64,
    pitch_y: f64,
    naming: Naming,
}

/// Draws as many groups as fit in an area, and counts the others. Returns the bottom y.
pub fn draw(
    scene: &mut Scene,
    board: &Board,
    namespace: &str,
    area: Area,
    highlight: Option<Highlight<'_>>,
) -> f64 {
    let unsent = unsent(board, None, listing("Pod", namespace, ""));
    let mut groups = slots(board, None, &[Kind::Pod]);
    let widest =
        groups.iter().flatten().map(|group| width_of(&group.label, T13.bold())).fold(0.0, f64::max);
    let w_max = (area.w * SOURCES_SHARE_MAX).clamp(SOURCES_W_MIN, SOURCES_W_MAX);
    let sources_w =
        (widest + SOURCE_FRAME_W).max(area.w * SOURCES_SHARE_MIN).clamp(SOURCES_W_MIN, w_max);

    // External hosts take a row and a column, and DNS another column.
    let columns_max = (area.w - sources_w) / PITCH_X_MIN - 2.0;
    let rows_max = (area.h - 2.0 * NAMES_H) / PITCH_Y_MIN - 1.0;
    cut(&mut groups, (columns_max.min(rows_max) as usize).max(2), &|group| group.rank as u8);

    let mut rows: Slots<'_> = vec![children(board, None, Kind::Client).next()];
    rows.extend(groups);
    let mut columns = rows.clone();
    if let Some(dns) = children(board, None, Kind::Service).next() {
        columns.insert(1, Some(dns));
    }

    let matrix = Matrix::of(area, sources_w, rows.len(), &columns);
    matrix.draw_column_names(scene, &columns, rows.len(), highlight.map(|highlight| highlight.to));
    for (row, from) in rows.iter().enumerate() {
        let Some(from) = from else { continue };
        matrix.draw_source(
            scene,
            from,
            row,
            highlight.is_some_and(|highlight| highlight.from == *from),
        );
        matrix.draw_cells(scene, board, from, row, &columns);
    }

    // The corner of the matrix counts the groups that are left out, or else explains the axes.
    let hidden = left_out(scene, &mut of_kind(board, Kind::Pod), unsent);
    let corner =
        Area { y: matrix.cells.y - LEVEL_NAMES_H, h: LEVEL_NAMES_H - 2.0, ..matrix.sources };
    if hidden.hidden == 0 {
        let at = (corner.x + CORNER_PADDING, corner.center_y() + 1.5);
        let w = corner.w - 2.0 * CORNER_PADDING;
        scene.painter().label_if_fits(at, w, t!("network-policy-label-axes"), T12.quiet());
    }
    scene.more([corner.x, corner.y, corner.w - CORNER_PADDING, corner.h], hidden);

    (matrix.cell(0, rows.len()).y - GAP).max(area.bottom())
}

impl Matrix {
    fn of(area: Area, sources_w: f64, rows: usize, columns: &Slots<'_>) -> Matrix {
        let (sources, cells) = area.split_left(sources_w, GAP + 2.0);
        let pitch_x = (cells.w + GAP) / columns.len() as f64;

        let widths = columns.iter().flatten().map(|column| width_of(&column.label, T12.bold()));
        let widest = widths.fold(0.0, f64::max);
        let naming = if widest <= pitch_x - GAP {
            Naming::Level
        } else if widest <= 2.0 * pitch_x - 2.0 * GAP || pitch_x >= STAGGERED_FROM_PITCH {
            Naming::Staggered
        } else {
            Naming::Numbered
        };

        let names_h = if naming == Naming::Staggered { 2.0 * NAMES_H } else { LEVEL_NAMES_H };
        let cells = cells.below(area.y + names_h);
        let pitch_y = ((cells.h + GAP) / rows as f64).clamp(PITCH_Y_MIN, PITCH_Y_MAX);
        Matrix { sources, cells, pitch_x, pitch_y, naming }
    }

    fn cell(&self, column: usize, row: usize) -> Area {
        let first = Area { w: self.pitch_x - GAP, h: self.pitch_y - GAP, ..self.cells };
        first.moved(column as f64 * self.pitch_x, row as f64 * self.pitch_y)
    }

    fn draw_column_names(
        &self,
        scene: &mut Scene,
        columns: &Slots<'_>,
        rows: usize,
        highlighted: Option<&Rc<Item>>,
    ) {
        const DNS_W: f64 = 34.0;
        const LABEL_H: f64 = 14.0;

        let y = self.cells.y - NAMES_RISE;
        let fits_large = |item: &&Rc<Item>| width_of(&item.label, T14.bold()) <= self.pitch_x - GAP;
        let size = if columns.iter().flatten().all(fits_large) { T14 } else { T12 };

        for (column, item) in columns.iter().enumerate() {
            let Some(item) = item else { continue };
            let color = if highlighted == Some(item) { Ink::Failed } else { Ink::Normal };
            let style = size.bold().centered().ink(color);

            let cell = self.cell(column, 0);
            let is_raised = self.naming == Naming::Staggered && column % 2 == 0;
            let at = (cell.center_x(), if is_raised { y - NAMES_H + 2.0 } else { y });
            match (item.kind, self.naming) {
                (Kind::Service, _) => {
                    let area = Area {
                        x: at.0 - DNS_W / 2.0,
                        y: at.1 - LABEL_H / 2.0,
                        w: DNS_W,
                        h: LABEL_H,
                    };
                    scene.object(item, area, 4.0, &mut |painter, area| {
                        painter.name(area.center(), area.w, &item.label, style);
                    });
                }
                (Kind::Client, Naming::Numbered) => scene.painter().icon(at, LABEL_H, "k-client"),
                (_, Naming::Numbered) => {
                    let number = column + rows - columns.len();
                    scene.painter().label(at, cell.w, &number.to_string(), style);
                }
                _ => {
                    // The last name may reach into the gap after the matrix, but no further.
                    let room =
                        2.0 * (self.cells.right() + NAME_OVERHANG - at.0).min(self.pitch_x - GAP);
                    scene.painter().name(at, room, &item.label, style);
                }
            }
        }
    }

    fn draw_source(&self, scene: &mut Scene, source: &Rc<Item>, row: usize, is_highlighted: bool) {
        let Area { y, h, .. } = self.cell(0, row);
        let mut area = Area { y, h, ..self.sources }.centered(self.sources.w, SOURCE_H_MAX);
        if self.naming == Naming::Numbered {
            let number;
            (number, area) = area.split_left(NUMBER_W, 0.0);
            if row > 0 {
                let at = (number.right() - 4.0, number.center_y());
                scene.painter().label(at, NUMBER_W, &row.to_string(), T12.quiet().right());
            }
        }

        let look = is_highlighted.then_some(Look::Failed);
        if source.kind == Kind::Client {
            let card = Card { glyph: "k-client", name: &source.label, ..Card::default() };
            return scene.object(source, area, RADIUS, &mut |painter, area| {
                painter.raised(area, RADIUS, look.unwrap_or_default());
                painter.card_contents(
                    area.inset(CLIENT_PADDING).centered(area.w, CLIENT_TEXT_H),
                    card,
                );
            });
        }

        let count = t!("network-policy-label-pods", count = model!(source, Peer).pods);
        let detail = (severity(source) == 0).then_some(count.as_str());
        scene.pod(
            source,
            area,
            PillStyle { look, detail, is_background: true, ..PillStyle::default() },
        );
    }

    fn draw_cells(
        &self,
        scene: &mut Scene,
        board: &Board,
        from: &Item,
        row: usize,
        columns: &Slots<'_>,
    ) {
        let connections: Vec<&Rc<Item>> = children(board, Some(&from.key), Kind::Cell).collect();
        for (column, to) in columns.iter().enumerate() {
            let Some(to) = to else { continue };
            let area = self.cell(column, row);

            match connections.iter().find(|cell| cell.edges.iter().any(|edge| edge.to == to.key)) {
                Some(connection) => {
                    scene.object(connection, area, RADIUS, &mut |painter, area| {
                        draw_connection(painter, connection, area);
                    });
                }
                None => scene.painter().circle(area.center_x(), area.center_y(), 2.0, "fill-edge"),
            }
        }
    }
}

/// Draws an arrow if a connection is allowed, a cross if it's denied, and a question mark if it
/// couldn't be checked. The arrow is amber if only some ports are allowed.
fn draw_connection(painter: &mut Painter, connection: &Item, area: Area) {
    const KNOB_FROM_W: f64 = 30.0;
    const SIGN_AND_KNOB_FROM_W: f64 = 44.0;
    /// From this size, a cell has a larger knob.
    const LARGE_FROM_W: f64 = 64.0;
    const LARGE_FROM_H: f64 = 34.0;
    const LARGE_KNOB_RADIUS: f64 = 12.0;
    const KNOB_RADIUS: f64 = 10.0;
    const PADDING_SHARE: f64 = 0.05;

    let is_open = connection.edges.iter().any(|edge| edge.live);
    let model = model!(connection, Connection);
    for rule in model.rules.iter().flatten() {
        painter.shows_of(area, &rule.object, &rule.path);
    }

    let ports = model.only_ports;
    let (look, class) = match (connection.state.mark, is_open) {
        (StatusIcon::Failed, _) => (Look::Failed, "shape-inner is-failed"),
        (StatusIcon::Unknown, _) => (Look::Absent, "shape-inner is-absent"),
        (_, false) => (Look::Failed, "fill-failed-soft"),
        (_, true) if ports.is_empty() => (Look::Ready, "shape-panel"),
        (_, true) => (Look::Warning, "shape-inner is-warning"),
    };
    painter.rounded(area, RADIUS.min(area.h / 4.0), class);

    let mut sign = area;
    if area.w >= KNOB_FROM_W
        && let Some(handle) = connection.handles.first()
    {
        let is_large = area.h >= LARGE_FROM_H && area.w >= LARGE_FROM_W;
        let radius = if is_large { LARGE_KNOB_RADIUS } else { KNOB_RADIUS };
        // The cell's color still tells whether the connection is allowed.
        if area.w < SIGN_AND_KNOB_FROM_W {
            return painter.knob(area.center(), radius, Some(handle));
        }

        let knob;
        (knob, sign) = area.inset(area.w * PADDING_SHARE).split_right(2.0 * radius, 0.0);
        painter.knob(knob.center(), radius, Some(handle));
    }
    draw_sign(painter, sign, look, &ports);
}

/// Draws the sign for a connection's look, above the `ports` if only those are allowed.
fn draw_sign(painter: &mut Painter, area: Area, look: Look, ports: &str) {
    const CAPTION_FROM_H: f64 = 36.0;
    /// The length of the arrow to each side: its share of the width, and its limits.
    const REACH_SHARE: f64 = 0.3;
    const REACH_MIN: f64 = 7.0;
    const REACH_MAX: f64 = 15.0;
    /// The same for the size of the cross.
    const CROSS_SHARE: f64 = 0.6;
    const CROSS_MIN: f64 = 14.0;
    const CROSS_MAX: f64 = 20.0;

    let (x, mut y) = area.center();
    if look == Look::Warning && area.h >= CAPTION_FROM_H {
        let caption = t!("network-policy-label-ports", ports);
        if painter.label_if_fits(
            (x, y + PORTS_DROP),
            area.w - 2.0,
            &caption,
            T12.quiet().centered(),
        ) {
            y -= SIGN_RISE;
        }
    }

    match look {
        Look::Absent => painter.label((x, y), area.w, "?", T14.bold().quiet().centered()),
        Look::Failed => {
            let size = (area.h.min(area.w) * CROSS_SHARE).clamp(CROSS_MIN, CROSS_MAX);
            painter.mark(StatusIcon::Failed, x - size / 2.0, y - size / 2.0, size);
        }
        _ => {
            let reach = (area.w * REACH_SHARE).clamp(REACH_MIN, REACH_MAX);
            painter.arrow(&[(x - reach, y), (x + reach, y)], look);
        }
    }
}
