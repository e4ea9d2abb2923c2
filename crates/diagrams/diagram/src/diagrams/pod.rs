//! Lays out the Pod diagram: the open Pod with its IP address, containers and volumes, and beside or
//! below it a time panel with each container's history.

mod container;
mod history;
mod layers;

use std::cmp::Reverse;
use std::rc::Rc;

use i18n::t;
use protocol::model::pod::PodDetail;
use protocol::{Item, Kind, StatusIcon};

use self::history::Lane;
use super::area::{children, model};
use super::overflow::left_out;
use super::severity;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Heading, Look, PillStyle};
use crate::style::{T12, T13, T15, T18};
use crate::text::{fitting_style, width_of};

/// Below this width, the time panel is below the Pod. If the height is low too, it's left out.
const STACKED_BELOW_W: f64 = 520.0;
const STACKED_FROM_H: f64 = 300.0;
const POD_H_MIN: f64 = 150.0;
/// The heights of a container with one line, and with its knob.
const ROW_H_MIN: f64 = 24.0;
const ROW_H_KNOB: f64 = 34.0;
const ROW_GAP_MIN: f64 = 4.0;
/// The distance between the containers that are only dots.
const DOT_PITCH: f64 = 19.0;
const VOLUME_H_MIN: f64 = 54.0;
const VOLUMES_MAX: usize = 4;
const COUNT_H: f64 = 24.0;

/// An item with its place.
type Placed<'a> = (&'a Rc<Item>, Area);

/// Lays out the Pod diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(pod) = children(board, None, Kind::Pod).next() else { return scene };
    let detail = model!(pod, PodDetail);
    let area = Area::of(board, size).at_least(POD_H_MIN);

    let is_beside = area.w >= STACKED_BELOW_W;
    let (pod_area, panel) = if is_beside {
        let (panel, rest) =
            area.split_right(area.w * if area.w < 700.0 { 0.3 } else { 0.38 }, 14.0);
        (rest, Some(panel))
    } else if area.h >= STACKED_FROM_H {
        let containers = children(board, Some(&pod.key), Kind::Container).count() as f64;
        let (panel, rest) = area.split_bottom((72.0 + containers * 52.0).min(area.h * 0.42), 12.0);
        (rest, Some(panel))
    } else {
        (area, None)
    };

    let containers: Vec<_> = children(board, Some(&pod.key), Kind::Container).collect();
    let pod_area = match containers[..] {
        [only] => layers::draw_failed_pull(scene.painter(), pod_area, only),
        _ => pod_area,
    };

    let head_h = (pod_area.h * 0.18).clamp(42.0, 64.0);
    let padding = if pod_area.w < 480.0 { 10.0 } else { 18.0 };
    let body = scene.open_pod(pod, pod_area, head_h, PillStyle::default()).inset(padding);
    scene.offer_choices(board, pod, &pod.label);
    let rows = draw_contents(
        &mut scene,
        board,
        pod,
        &detail,
        Area { h: body.h - padding.max(14.0), ..body },
    );

    if let Some(panel) = panel {
        let lanes = rows.into_iter().map(|(container, row)| Lane::new(container, row)).collect();
        if is_beside {
            history::draw_beside(scene.painter(), panel, head_h, &detail, lanes);
        } else {
            history::draw_below(scene.painter(), panel, &detail, lanes);
        }
    }
    area.finish(scene, board, area.bottom())
}

/// Draws the IP address, the containers and the volumes. Returns the containers that have a row.
fn draw_contents<'a>(
    scene: &mut Scene,
    board: &'a Board,
    pod: &Item,
    detail: &PodDetail,
    body: Area,
) -> Vec<Placed<'a>> {
    let of_kind = |kind| children(board, Some(&pod.key), kind);
    let volumes: Vec<_> =
        [Kind::Volume, Kind::ConfigMap, Kind::Secret].into_iter().flat_map(of_kind).collect();
    let (containers, body) = fold(scene, of_kind(Kind::Container).collect(), body);

    let gap = (body.w * 0.055).clamp(10.0, 32.0);
    let side_w = (body.w * 0.2).max(66.0);
    let (address, rest) = body.split_left(side_w.max(width_of(&detail.ip, T12.bold()) + 8.0), gap);
    let (shelf, column) = if volumes.is_empty() && detail.omitted.hidden == 0 {
        (Area::default(), rest)
    } else {
        rest.split_right(side_w, gap + 4.0)
    };

    let row_gap = (column.h / containers.len().max(1) as f64 / 8.0).clamp(ROW_GAP_MIN, 12.0);
    let places = column.rows(&vec![1.0; containers.len()], row_gap);
    let rows: Vec<Placed<'a>> = containers.into_iter().zip(places).collect();

    draw_address(scene.painter(), address, &detail.ip);
    scene.painter().shows_of(address, &pod.key, "status.podIP");
    let drawn = draw_volumes(scene, &volumes, detail, shelf);
    for (container, row) in &rows {
        draw_wires(scene.painter(), (container, *row), address, &drawn);
        scene.object(container, *row, 9.0, &mut |painter, area| {
            container::draw(painter, area, container)
        });
    }
    rows
}

/// Draws the containers for which there is no row as dots at the bottom. Those with a problem keep
/// their rows. Returns the other containers, and the space that is left.
fn fold<'a>(
    scene: &mut Scene,
    containers: Vec<&'a Rc<Item>>,
    body: Area,
) -> (Vec<&'a Rc<Item>>, Area) {
    if containers.len() <= count_fitting(body.h, ROW_H_MIN, ROW_GAP_MIN) {
        return (containers, body);
    }

    let columns = count_fitting(body.w, DOT_PITCH, 0.0).max(1);
    let dots_h = (containers.len() - 1).div_ceil(columns) as f64 * DOT_PITCH;
    let (dots, rest) = body.split_bottom(dots_h, 6.0);

    let mut named = containers.clone();
    base::sort::by_key(&mut named, |container| Reverse(severity(container)));
    named.truncate(count_fitting(rest.h, ROW_H_KNOB, ROW_GAP_MIN).max(1));
    let (named, hidden): (Vec<_>, Vec<_>) =
        containers.into_iter().partition(|it| named.contains(it));

    let columns = hidden.len().div_ceil(hidden.len().div_ceil(columns));
    let dots = dots
        .centered(columns as f64 * DOT_PITCH, hidden.len().div_ceil(columns) as f64 * DOT_PITCH);
    for (at, container) in hidden.iter().enumerate() {
        let x = dots.x + ((at % columns) as f64 + 0.5) * DOT_PITCH;
        let y = dots.y + ((at / columns) as f64 + 0.5) * DOT_PITCH;
        scene.pod_dot(container, (x, y), 15.0);
    }
    (named, rest)
}

fn draw_address(painter: &mut Painter, area: Area, ip: &str) {
    let (look, name) = match ip {
        "" => (Look::Absent, t!("pod-label-no-ip")),
        ip => (Look::Normal, ip),
    };
    painter.inner_box(area, look);
    draw_side_heading(
        painter,
        area,
        Heading { glyph: "k-port", caption: t!("pod-label-ip"), name },
    );
}

/// Draws an icon above a caption and a name, in a narrow box.
fn draw_side_heading(painter: &mut Painter, area: Area, heading: Heading<'_>) {
    const TEXT_H: f64 = 36.0;
    let icon = (area.h - TEXT_H - 10.0).min(36.0);
    let icon_h = if icon >= 18.0 { icon + 8.0 } else { 0.0 };
    let (top, text) = area.centered(area.w - 6.0, icon_h + TEXT_H).split_top(icon_h, 0.0);

    let x = area.center_x();
    if icon_h > 0.0 {
        painter.icon((x, top.y + icon / 2.0), icon, heading.glyph);
    }
    let style = fitting_style(
        heading.caption,
        text.w - 16.0,
        &[T13.quiet().centered(), T12.quiet().centered()],
    );
    painter.label_if_fits((x, text.y + 9.0), text.w, heading.caption, style);
    let style = fitting_style(
        heading.name,
        text.w - 10.0,
        &[
            T18.bold().centered(),
            T15.bold().centered(),
            T13.bold().centered(),
            T12.bold().centered(),
        ],
    );
    painter.name((x, text.y + 27.0), text.w, heading.name, style);
}

/// Draws as many volumes as fit, and counts the rest. Returns the sides of their cylinders.
fn draw_volumes<'a>(
    scene: &mut Scene,
    volumes: &[&'a Rc<Item>],
    detail: &PodDetail,
    shelf: Area,
) -> Vec<Placed<'a>> {
    const GAP: f64 = 6.0;
    let capacity = |area: Area| count_fitting(area.h, VOLUME_H_MIN, GAP).min(VOLUMES_MAX);
    let has_count = volumes.len() > capacity(shelf) || detail.omitted.hidden > 0;
    let (count, space) = if has_count { shelf.split_bottom(COUNT_H, GAP) } else { (shelf, shelf) };

    let shown = &volumes[..volumes.len().min(capacity(space))];
    let mut sides = Vec::new();
    for (volume, area) in shown.iter().zip(space.rows(&vec![1.0; shown.len()], GAP)) {
        scene.object(volume, area, 9.0, &mut |painter, local| {
            // The label is that of the volume's source, and the key ends in its own name.
            let name = volume.key.rsplit('/').next().unwrap_or_default();
            painter.shows_of(local, pod_of(volume), &format!("spec.volumes[{name}]"));

            let side = painter.cylinder(local, Look::Normal);
            let glyph = if volume.kind == Kind::Volume { "k-file" } else { glyph_of(volume.kind) };
            draw_side_heading(
                painter,
                side,
                Heading { glyph, caption: &volume.state.word, name: &volume.label },
            );
        });
        sides.push((*volume, area.padded(0.0, 18.0)));
    }

    let hidden = left_out(scene, &mut volumes.iter().copied(), detail.omitted.clone());
    scene.count_context(count, hidden);
    sides
}

/// Connects a container to the IP address, and to the volumes that it mounts.
fn draw_wires(
    painter: &mut Painter,
    (container, row): Placed<'_>,
    address: Area,
    volumes: &[Placed<'_>],
) {
    let is_running = matches!(container.state.mark, StatusIcon::Ready | StatusIcon::NotReady);
    let look = if is_running { Look::Normal } else { Look::Absent };
    painter.wire(&[(address.right(), row.center_y()), (row.x, row.center_y())], look);

    let is_mounted = |volume: &Item| container.edges.iter().any(|edge| edge.to == volume.key);
    let mounted: Vec<_> =
        volumes.iter().enumerate().filter(|(_, (volume, _))| is_mounted(volume)).collect();
    for (number, (index, (_, side))) in mounted.iter().enumerate() {
        // Each volume has its own track, so that two wires meet only if they lead to the same one.
        let from_y = row.y + row.h * (number + 1) as f64 / (mounted.len() + 1) as f64;
        let track =
            row.right() + (side.x - row.right()) * (index + 1) as f64 / (volumes.len() + 1) as f64;
        let to_y = if (side.y - 8.0..side.bottom() + 8.0).contains(&from_y) {
            from_y
        } else {
            side.center_y()
        };

        let mut points =
            vec![(row.right(), from_y), (track, from_y), (track, to_y), (side.x, to_y)];
        points.dedup();
        painter.wire(&points, look);
    }
}

/// Returns the key of the Pod that a container or a volume belongs to.
fn pod_of(part: &Item) -> &str {
    part.parent.as_deref().unwrap_or_default()
}
