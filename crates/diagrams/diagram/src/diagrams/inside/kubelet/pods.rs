//! The opened Pods below the kubelet: their volumes, sandbox and containers, and the runtime.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::kubelet::{Creates, OpenPod, Part, Progress};
use protocol::{HandleKind, Item, Kind, StatusIcon};

use super::{Bands, Column, Drawing, STEP_CREATED, part_of};
use crate::area::Area;
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{INNER_RADIUS, Look, THIN_HEAD, short_status, small_button_width};
use crate::style::{Ink, T12, T13, T15};
use crate::text::{ROUNDING, fitting_style, width_of};

const CONTAINER_W_MAX: f64 = 150.0;
const BUTTON_H: f64 = 24.0;
const RUNTIME: &str = "containerd";
const RUNTIME_H: f64 = 20.0;
/// The heights from which a container has its Crash button, and a third line.
const BUTTON_FROM_H: f64 = 58.0;
const NOTE_FROM_H: f64 = 50.0;
const LINE_H: f64 = 19.0;
const MARK: f64 = 14.0;
const LARGE_CAPTION_FROM_W: f64 = 170.0;

/// Draws the Pod that the steps are about. If its last container is probed, that reaches to the end
/// of the outline, and its area is returned.
pub fn draw_first(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    bands: &Bands,
    outline: Area,
    columns: &[Column<'_>],
) -> Option<Area> {
    let (item, pod) = drawing.first?;
    draw_outline(scene, drawing, item, outline, Look::Active);
    draw_caption(scene.painter(), item, pod, Area { x: outline.x, w: outline.w, ..bands.captions });

    let probed_key = drawing.probes.and_then(|panel| match part_of(panel)? {
        Part::Probes { container } => Some(container),
        _ => None,
    });
    let mut probed = None;
    for (index, column) in columns.iter().enumerate() {
        let mut area = content_of(column.area).inset(if drawing.is_roomy { 4.0 } else { 1.5 });
        area = area.centered(CONTAINER_W_MAX, area.h);
        if index + 1 == columns.len() && column.created.map(|item| &item.key) == probed_key {
            let margin = if drawing.is_roomy { 26.0 } else { 10.0 };
            area.w = area.w.max(outline.right() - area.x - margin);
            probed = Some(area);
        }

        let draw = |scene: &mut Scene| draw_column(scene, drawing, column, area, bands.arrows.y);
        if column.step.is_current { scene.at_step(STEP_CREATED, draw) } else { draw(scene) }
    }
    draw_runtime(scene.painter(), item, bands.arrows, columns);
    probed
}

/// Draws the container runtime across the arrows to the sandbox and the containers, if there is
/// space. The kubelet mounts the volumes itself.
fn draw_runtime(painter: &mut Painter, pod: &Item, arrows: Area, columns: &[Column<'_>]) {
    let created = columns.iter().filter(|column| column.step.creates != Creates::Volumes);
    let Some(span) = created.map(|column| column.area).reduce(Area::union) else { return };
    if arrows.h < RUNTIME_H {
        return;
    }

    let bar = Area { x: span.x, w: span.w, ..arrows }.centered(span.w, RUNTIME_H);
    let look = if pod.state.mark == StatusIcon::Off { Look::Absent } else { Look::Normal };
    painter.inner_box(bar, look);

    let label = t!("kubelet-label-runtime", name = RUNTIME);
    let at = bar.center();
    painter.first_label(at, bar.w, &[&label, RUNTIME], T12.bold().centered());
}

/// Draws the second Pod, if there is one. Returns the area of its container.
pub fn draw_second(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    area: Area,
    captions: Area,
) -> Option<Area> {
    let (item, pod) = drawing.second?;
    draw_outline(scene, drawing, item, area, Look::Normal);
    draw_caption(scene.painter(), item, pod, Area { x: area.x, w: area.w, ..captions });

    let container = children(drawing.board, Some(&item.key), Kind::Container).next()?;
    let inside = content_of(area).inset(if drawing.is_roomy { 30.0 } else { 12.0 });
    draw_container(scene, drawing, container, inside);
    Some(inside)
}

/// Returns the part of a Pod's height that its contents take.
fn content_of(area: Area) -> Area {
    /// Beyond this height, a share of the Pod is padding.
    const CONTENT_H: f64 = 60.0;
    const PADDING_SHARE: f64 = 0.3;
    const PADDING_MIN: f64 = 4.0;
    const PADDING_MAX: f64 = 22.0;

    area.padded(0.0, ((area.h - CONTENT_H) * PADDING_SHARE).clamp(PADDING_MIN, PADDING_MAX))
}

fn draw_outline(scene: &mut Scene, drawing: &Drawing<'_>, pod: &Rc<Item>, area: Area, look: Look) {
    let radius = (area.h / 2.0).min(if drawing.is_roomy { 44.0 } else { 20.0 });
    let look = if pod.state.mark == StatusIcon::Off { Look::Absent } else { look };
    scene.object(pod, area, radius, &mut |painter, local| painter.raised(local, radius, look));
}

fn draw_caption(painter: &mut Painter, item: &Item, pod: &OpenPod, area: Area) {
    if area.h <= 0.0 {
        return;
    }
    let OpenPod { running, containers, .. } = pod;
    let name = &item.label;
    let long = format!("Pod {name}: {}", t!("kubelet-label-running", running, containers));
    let short = format!("{name}: {}", t!("kubelet-label-running-short", running, containers));

    let at = (area.center_x(), area.center_y() + 1.0);
    let style = if area.w >= LARGE_CAPTION_FROM_W {
        T13.centered().quiet()
    } else {
        T12.centered().quiet()
    };
    if !painter.first_label(at, area.w, &[&long, &format!("Pod {short}"), &short], style) {
        painter.name(at, area.w, name, style);
    }
}

/// Draws what a step creates, and the arrow to it from `top`.
fn draw_column(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    column: &Column<'_>,
    area: Area,
    top: f64,
) {
    let exists = !matches!(column.step.progress, Progress::Waiting | Progress::Ended);
    if drawing.kubelet.is_running {
        let x = column.area.center_x();
        let class = if exists { "thin" } else { "thin is-absent" };
        scene.painter().pointed(&[(x, top), (x, area.y - 1.0)], THIN_HEAD, class);
    }

    match (column.created, column.step.creates) {
        (Some(item), Creates::Container(_)) => draw_container(scene, drawing, item, area),
        (Some(item), _) => draw_resource(scene, drawing, item, column, area),
        (None, _) => {
            let look = match column.step.progress {
                Progress::Failed => Look::Failed,
                _ if exists => Look::Normal,
                _ => Look::Absent,
            };
            let count = format!("+{}", column.folded);
            scene.painter().inner_box(area, look);
            scene.painter().label(area.center(), area.w, &count, T15.bold().centered().quiet());
        }
    }
}

/// Draws the volumes as a cylinder, or the sandbox as its IP address.
fn draw_resource(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    item: &Rc<Item>,
    column: &Column<'_>,
    area: Area,
) {
    const RADIUS: f64 = 8.0;
    const LABEL_H: f64 = 20.0;
    const ICON_MIN: f64 = 18.0;
    const ICON_MAX: f64 = 36.0;
    const LARGE_ICON: f64 = 30.0;

    let look = match column.step.progress {
        Progress::Done => Look::Normal,
        Progress::Failed => Look::Failed,
        _ => Look::Absent,
    };
    let figure = Area { x: column.area.x, w: column.area.w, ..area };
    scene.object(item, figure, RADIUS, &mut |painter, local| {
        painter.rounded(local, RADIUS, "hit");
        let icon_h = (local.h - LABEL_H).min(ICON_MAX);
        let (icon, label) = local.centered(local.w, icon_h + LABEL_H).split_top(icon_h, 2.0);
        let icon = icon.centered(icon_h, icon_h);

        if icon_h >= ICON_MIN && column.step.creates == Creates::Volumes {
            painter.cylinder(icon.inset(2.0), look);
        } else if icon_h >= ICON_MIN {
            let size = if icon_h >= LARGE_ICON { T15 } else { T12 };
            painter.inner_box(icon, look);
            painter.label(icon.center(), icon.w, "IP", size.bold().centered());
        }

        let color = if look == Look::Absent { Ink::Quiet } else { Ink::Normal };
        let largest = if drawing.is_roomy { T13 } else { T12 };
        let style = fitting_style(&item.label, label.w + ROUNDING, &[largest.bold(), T12]);
        painter.label_if_fits(label.center(), label.w, &item.label, style.centered().ink(color));
    });
}

fn draw_container(scene: &mut Scene, drawing: &Drawing<'_>, item: &Rc<Item>, area: Area) {
    let (look, color) = match item.state.mark {
        StatusIcon::Ready => (Look::Ready, Ink::Ready),
        StatusIcon::NotReady | StatusIcon::Terminating => (Look::Warning, Ink::Warning),
        StatusIcon::Failed => (Look::Failed, Ink::Failed),
        StatusIcon::Succeeded => (Look::Normal, Ink::Quiet),
        StatusIcon::Off => (Look::Absent, Ink::Quiet),
        _ => (Look::Absent, Ink::Creating),
    };

    scene.object(item, area, INNER_RADIUS, &mut |painter, local| {
        painter.inner_box(local, look);

        let mut text = local.padded(1.0, 3.0);
        if local.h >= BUTTON_FROM_H
            && let Some(handle) = item.handle(HandleKind::Crash)
        {
            let label = t!("kubelet-label-crash");
            let (row, above) = text.split_bottom(BUTTON_H, 0.0);
            let width = small_button_width(label, BUTTON_H);
            let button = row.centered(if width <= row.w { width } else { BUTTON_H }, BUTTON_H);
            painter.small_button(button, label, Some(handle));
            text = above;
        }
        draw_container_text(painter, drawing, item, text, color);
    });
}

fn draw_container_text(
    painter: &mut Painter,
    drawing: &Drawing<'_>,
    item: &Item,
    area: Area,
    color: Ink,
) {
    let has_note = !item.state.note.is_empty() && area.h >= NOTE_FROM_H;
    let rows = if has_note { &[1.15, 1.0, 1.0][..] } else { &[1.15, 1.0] };
    let rows = area.centered(area.w, LINE_H * rows.len() as f64).rows(rows, 0.0);
    let at = |row: usize| (area.center_x(), rows[row].center_y());

    let is_large = drawing.is_roomy && width_of(&item.label, T15.bold()) <= area.w - 4.0;
    let size = if is_large { T15 } else { T12 };
    painter.name(at(0), area.w, &item.label, size.bold().centered());

    // Without a line of its own, the note follows the status. If no text fits, the icon has to do.
    let has_both = !has_note && !item.state.note.is_empty();
    let both =
        if has_both { format!("{}, {}", item.state.word, item.state.note) } else { String::new() };
    let words = [&both, &*item.state.word, short_status(item)];
    let mut styles =
        [T12.bold().centered(), T12.centered()].into_iter().map(|size| size.ink(color));
    if !styles.any(|style| painter.first_label(at(1), area.w, &words, style)) {
        let (x, y) = at(1);
        painter.mark(item.state.mark, x - MARK / 2.0, y - MARK / 2.0, MARK);
    }
    if has_note {
        painter.label_if_fits(at(2), area.w, &item.state.note, T12.centered().quiet());
    }
}
