//! The open Pod of the ConfigMap and Secret diagrams: its containers, with their files and
//! variables.

use std::cmp::Reverse;
use std::rc::Rc;

use i18n::t;
use protocol::model::config::{ConfigSource, Delivery};
use protocol::{Item, Kind, StatusIcon};

use super::Placed;
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::overflow::left_out;
use crate::diagrams::severity;
use crate::painter::{Painter, Shape};
use crate::scene::Scene;
use crate::shapes::{INNER_RADIUS, Look, PillStyle};
use crate::style::{Ink, T12, T13, T14, T15, T20, T24, TextStyle};
use crate::text::{fitting_style, lines, width_of};

const GAP: f64 = 4.0;
const ROW_H_MIN: f64 = 34.0;
const ROW_H_MAX: f64 = 96.0;
/// From this height, a row has larger text.
const ROW_H_ROOMY: f64 = 52.0;
/// The space around a container's rows.
const PADDING: f64 = 7.0;
/// From this height, the Pod has larger titles.
const ROOMY_FROM_H: f64 = 260.0;
/// The share of a row that a long name leaves to its value, and the gap between them.
const VALUE_SHARE_MAX: f64 = 0.45;
const VALUE_GAP: f64 = 10.0;
const STATUS_LINE_H: f64 = 15.0;

/// The sizes of the open Pod.
#[derive(Clone, Copy)]
struct PodSize {
    /// The height of the row with the Pod's name, and of that with a container's.
    head_h: f64,
    title_h: f64,
    margin: f64,
}

const ROOMY: PodSize = PodSize { head_h: 54.0, title_h: 44.0, margin: 14.0 };
const COMPACT: PodSize = PodSize { head_h: 42.0, title_h: 34.0, margin: 9.0 };

/// A container with the files and variables that are drawn in it.
struct Group<'a> {
    container: &'a Rc<Item>,
    rows: Vec<&'a Rc<Item>>,
}

/// Returns how the kubelet treats a value, for the wire that carries it.
pub fn delivery_caption(delivery: Delivery) -> &'static str {
    match delivery {
        Delivery::Variable => t!("config-label-set-at-start"),
        Delivery::File => t!("config-label-kept-in-sync"),
        Delivery::SubPath => t!("config-label-sub-path"),
        Delivery::ImmutableFile => t!("config-label-immutable"),
    }
}

/// Draws the Pod. Returns its files and variables with their places. With `names_delivery`, each
/// says how it's delivered, because its wire can't.
pub fn draw<'a>(
    scene: &mut Scene,
    board: &'a Board,
    pod: &Rc<Item>,
    source: &ConfigSource,
    area: Area,
    names_delivery: bool,
) -> Vec<Placed<'a>> {
    let is_roomy = area.h >= ROOMY_FROM_H;
    let size = if is_roomy { ROOMY } else { COMPACT };
    let PodSize { head_h, title_h, margin } = size;
    let body = scene.open_pod(pod, area, head_h, PillStyle::default()).inset(margin);
    let body = Area { h: body.h - margin, ..body };

    let all: Vec<Group<'a>> = children(board, Some(&pod.key), Kind::Container)
        .map(|container| Group {
            container,
            rows: children(board, Some(&container.key), Kind::Cell).collect(),
        })
        .collect();
    let frame_h = title_h + PADDING;
    let groups = keep_fitting(&all, body.h, frame_h);

    let count: usize = groups.iter().map(|group| group.rows.len()).sum();
    let row_h = (body.h + GAP - groups.len() as f64 * frame_h) / count.max(1) as f64 - GAP;
    let heights: Vec<f64> = groups
        .iter()
        .map(|group| frame_h - GAP + group.rows.len() as f64 * (row_h + GAP))
        .collect();

    let mut placed = Vec::new();
    for (group, area) in groups.iter().zip(body.rows(&heights, GAP)) {
        scene.object(group.container, area, INNER_RADIUS, &mut |painter, local| {
            painter.inner_box(local, Look::Normal);
            let title = Area { h: title_h, ..local.inset(PADDING + 2.0) };
            painter.container_row(title, group.container, "Container");
        });

        let space = Area { h: area.h - frame_h, ..area.inset(PADDING).below(area.y + title_h) };
        let space = space.centered(space.w, group.rows.len() as f64 * (ROW_H_MAX + GAP));
        for (row, area) in group.rows.iter().zip(space.rows(&vec![1.0; group.rows.len()], GAP)) {
            scene.object(row, area, INNER_RADIUS, &mut |painter, local| {
                draw_row(painter, local, row, names_delivery)
            });
            scene.painter().shows_of(area, &pod.key, &model!(row, ConfigReference).path);
            placed.push((*row, area));
        }
    }

    let mut rows = all.iter().flat_map(|group| &group.rows).copied();
    let hidden = left_out(scene, &mut rows, source.omitted_references.clone());
    if let Some(place) = count_place(scene, pod, groups.first(), area, size) {
        scene.count_context(place, hidden);
    }
    placed
}

/// Returns where the hidden rows are counted: between the Pod's name and its knob, or else beside
/// the first container's knob.
fn count_place(
    scene: &Scene,
    pod: &Item,
    first: Option<&Group<'_>>,
    area: Area,
    size: PodSize,
) -> Option<Area> {
    const H: f64 = 24.0;
    const SHORT_W: f64 = 44.0;
    const LONG_W: f64 = 96.0;
    const LONG_FROM_W: f64 = 420.0;
    const POD_KNOB_W: f64 = 50.0;
    const CONTAINER_KNOB_W: f64 = 44.0;

    let w = if area.w >= LONG_FROM_W { LONG_W } else { SHORT_W };
    let in_head =
        Area { x: area.right() - POD_KNOB_W - w, y: area.y + size.head_h / 2.0 - H / 2.0, w, h: H };
    let shapes = scene.figure(&pod.key).into_iter().flat_map(|figure| &figure.shapes);
    let name_right =
        shapes.filter_map(Shape::text_box).map(|[_, _, right, _]| right).fold(0.0, f64::max);
    if area.x + name_right < in_head.x {
        return Some(in_head);
    }

    let container = scene.figure(&first?.container.key)?.area();
    let x = container.right() - (CONTAINER_KNOB_W + SHORT_W);
    Some(Area { x, y: container.y + size.title_h / 2.0 - H / 2.0, w: SHORT_W, h: H })
}

/// Returns the rows that fit a height, in their order. Those with a problem or a change come first.
fn keep_fitting<'a>(all: &[Group<'a>], height: f64, frame_h: f64) -> Vec<Group<'a>> {
    let mut wanted: Vec<&Rc<Item>> = all.iter().flat_map(|group| &group.rows).copied().collect();
    base::sort::by_key(&mut wanted, |row| {
        Reverse((severity(row), row.state.mark != StatusIcon::Plain))
    });

    let mut kept: Vec<&Rc<Item>> = Vec::new();
    let mut left = height + GAP;
    for row in wanted {
        let has_frame = kept.iter().any(|other| other.parent == row.parent);
        let needed = ROW_H_MIN + GAP + if has_frame { 0.0 } else { frame_h };
        if needed <= left || kept.is_empty() {
            left -= needed;
            kept.push(row);
        }
    }

    let shorten = |group: &Group<'a>| {
        let rows: Vec<_> = group.rows.iter().copied().filter(|row| kept.contains(row)).collect();
        (!rows.is_empty()).then_some(Group { container: group.container, rows })
    };
    all.iter().filter_map(shorten).collect()
}

/// Draws a file or variable: its kind and name on the left, its value and status on the right.
fn draw_row(painter: &mut Painter, area: Area, row: &Item, names_delivery: bool) {
    let model = model!(row, ConfigReference);
    let look = match row.state.mark {
        StatusIcon::Ready => Look::Ready,
        StatusIcon::Creating => Look::Selected,
        mark => Look::of_problem(mark),
    };
    match look {
        Look::Normal => painter.rounded(area, INNER_RADIUS, "shape-panel"),
        _ => painter.inner_box(area, look),
    }

    let is_roomy = area.h >= ROW_H_ROOMY;
    let text = draw_icon(painter, area, model.delivery);
    let status_style = T12.right().ink(look.ink());
    let lines_max = if area.h >= ROW_H_ROOMY + STATUS_LINE_H { 2 } else { 1 };
    let status = lines(&row.state.word, text.w, status_style, lines_max);

    let middle = area.center_y() - STATUS_LINE_H * (status.len() - 1) as f64 / 2.0;
    let offset = if is_roomy { 11.0 } else { 7.5 };
    let top = middle - offset;
    let bottom = middle + offset;

    let name_styles: &[TextStyle] = if is_roomy {
        &[T15.mono().bold(), T13.mono().bold(), T12.mono().bold()]
    } else {
        &[T13.mono().bold(), T12.mono().bold()]
    };
    let value_w = width_of(&model.value, T13.bold()).min(text.w * VALUE_SHARE_MAX);
    let name_style = fitting_style(&row.label, text.w - value_w - VALUE_GAP, name_styles);
    let name_w = width_of(&row.label, name_style).min(text.w - value_w - VALUE_GAP);
    painter.name((text.x, top), name_w, &row.label, name_style);

    let color = if look == Look::Normal { Ink::Normal } else { look.ink() };
    let value_w = text.w - name_w - VALUE_GAP;
    let value_styles: &[TextStyle] = if is_roomy {
        &[T20.bold().right(), T15.bold().right(), T13.bold().right()]
    } else {
        &[T15.bold().right(), T13.bold().right()]
    };
    let style = fitting_style(&model.value, value_w, value_styles).ink(color);
    painter.label((text.right(), top), value_w, &model.value, style);

    let status_w = width_of(&row.state.word, status_style).min(text.w);
    for (index, line) in status.iter().enumerate() {
        let y = bottom + 0.5 + STATUS_LINE_H * index as f64;
        painter.label((text.right(), y), status_w, line, status_style);
    }

    let kind = if model.delivery == Delivery::Variable {
        t!("config-label-env")
    } else {
        t!("config-label-file")
    };
    let delivery = delivery_caption(model.delivery);
    let captions =
        if names_delivery { [&format!("{kind} · {delivery}"), delivery] } else { [kind, ""] };
    painter.first_label((text.x, bottom + 0.5), text.w - status_w - 8.0, &captions, T12.quiet());
}

/// Draws the icon of a file or a variable at the start of a row. Returns the space for text.
fn draw_icon(painter: &mut Painter, area: Area, delivery: Delivery) -> Area {
    const LARGE_FROM_W: f64 = 320.0;

    let is_large = area.h >= ROW_H_ROOMY && area.w >= LARGE_FROM_W;
    let (size, style) = if is_large { (24.0, T24) } else { (16.0, T15) };
    let (icon, text) = area.inset(size / 2.0).split_left(size, size / 3.0);
    let center = icon.center();

    match delivery {
        Delivery::Variable => painter.label(center, size, "$", style.mono().centered()),
        _ => painter.icon(center, size, "k-file"),
    }
    text
}

/// Draws a dashed Pod with the two ways to read an object that no Pod uses yet. It has no rows.
pub fn draw_placeholder<'a>(painter: &mut Painter, area: Area) -> Vec<Placed<'a>> {
    const RADIUS: f64 = 26.0;
    const CONTENT_H_MAX: f64 = 230.0;
    const TITLE_H: f64 = 30.0;

    let content = area.padded(14.0, 12.0).centered(area.w, CONTENT_H_MAX);
    let (title, rest) = content.split_top(TITLE_H, 6.0);
    painter.raised(area, RADIUS, Look::Absent);
    painter.paragraph(title, t!("config-label-no-pod"), T15.bold().quiet());

    let ways = [
        (Delivery::File, t!("config-label-file"), t!("config-label-file-detail")),
        (Delivery::Variable, t!("config-label-env"), t!("config-label-env-detail")),
    ];
    for ((delivery, kind, detail), row) in ways.into_iter().zip(rest.rows(&[1.0, 1.0], 8.0)) {
        painter.inner_box(row, Look::Absent);
        let text = draw_icon(painter, row, delivery);
        let style = T14.bold().quiet();
        if width_of(kind, style) > text.w {
            painter.paragraph(text, kind, style);
            continue;
        }
        painter.label((text.x, row.center_y() - 8.0), text.w, kind, style);
        painter.label_if_fits((text.x, row.center_y() + 9.0), text.w, detail, T12.quiet());
    }
    Vec::new()
}
