//! A container in the Pod diagram. It shows more as its box gets higher.

use i18n::t;
use protocol::Item;
use protocol::model::pod::{ContainerLane, ContainerRole};

use super::{layers, pod_of};
use crate::area::Area;
use crate::diagrams::area::model;
use crate::diagrams::containers::{notable_status, restart_button};
use crate::painter::Painter;
use crate::shapes::{CONTROL_H, Look};
use crate::style::{T12, T13, T15, T18, T20, T24, T28};
use crate::text::{fitting_style, width_of};

/// From these heights, a container shows its role, and the name of its image.
const ROLE_FROM_H: f64 = 52.0;
const IMAGE_FROM_H: f64 = 140.0;
/// Below this width, a container has less padding.
const NARROW_BELOW_W: f64 = 220.0;
/// The height of a container's role and name together.
const TITLE_H: f64 = 62.0;
const TITLE_GAP: f64 = 4.0;
/// The space around the layers of its files.
const LAYERS_MARGIN: f64 = 10.0;

/// Draws a container.
pub fn draw(painter: &mut Painter, area: Area, container: &Item) {
    let lane = model!(container, ContainerLane);
    let path = path_of(container, lane.role);
    painter.inner_box(area, Look::of_problem(container.state.mark));
    painter.shows_of(area, pod_of(container), &path);

    let (left, right) = if area.w < NARROW_BELOW_W { (7.0, 4.0) } else { (13.0, 8.0) };
    let inner = Area { x: area.x + left, w: area.w - left - right, ..area };

    // The title gives up its margin if that makes room for the layers.
    let spare_h = (area.h - TITLE_GAP - layers::H_MIN - LAYERS_MARGIN).floor();
    let (title, rest) = inner.split_top(spare_h.clamp(TITLE_H, TITLE_H + LAYERS_MARGIN), TITLE_GAP);
    let files_area = Area { y: rest.y, h: rest.h - LAYERS_MARGIN, ..area.inset(LAYERS_MARGIN) };

    let image_area = if layers::fit(files_area) {
        draw_with_role(painter, title, container, lane.role);
        layers::draw(painter, files_area, &lane)
    } else if area.h >= IMAGE_FROM_H {
        draw_centered(painter, area.inset(8.0), container, &lane)
    } else if area.h >= ROLE_FROM_H {
        return draw_with_role(painter, inner, container, lane.role);
    } else {
        let [_, short_role] = role_names(lane.role);
        let caption = if lane.role == ContainerRole::Application { "" } else { short_role };
        return painter.container_row(inner, container, caption);
    };
    painter.shows_of(image_area, pod_of(container), &format!("{path}.image"));
}

/// Returns a role's full name and its short one.
fn role_names(role: ContainerRole) -> [&'static str; 2] {
    match role {
        ContainerRole::Init => [t!("pod-label-init"), "Init"],
        ContainerRole::Sidecar => [t!("pod-label-sidecar"), "Sidecar"],
        ContainerRole::Application => [t!("pod-label-application"), "Container"],
    }
}

/// Draws a container's role or status above its name.
fn draw_with_role(painter: &mut Painter, area: Area, container: &Item, role: ContainerRole) {
    const ICON: f64 = 20.0;
    const CAPTION_H: f64 = 16.0;

    // The gap keeps a long caption off the Restart button.
    let gap = (area.h - 60.0).clamp(0.0, 8.0);
    let (caption, row) =
        area.centered(area.w, TITLE_H + gap).padded(0.0, 2.0).split_top(CAPTION_H, gap);
    draw_caption(painter, caption, container, role);

    let name_w = ICON + 6.0 + width_of(&container.label, T18.bold());
    let (icon, text) = painter.restart_at_end(row, container, name_w).split_left(ICON, 5.0);
    painter.mark(container.state.mark, icon.x, row.center_y() - ICON / 2.0, ICON);

    let styles = [T20.bold(), T18.bold(), T15.bold(), T13.bold(), T12.bold()];
    let style = fitting_style(&container.label, text.w, &styles);
    painter.name((text.x, row.center_y()), text.w, &container.label, style);
}

/// Draws as much of the role and the status as fits. The status matters more.
fn draw_caption(painter: &mut Painter, area: Area, container: &Item, role: ContainerRole) {
    // An init container runs only briefly, so show its status even while it runs.
    let status = match role {
        ContainerRole::Init => container.state.word.as_str(),
        _ => notable_status(container),
    };
    let at = (area.x, area.center_y() + 2.0);
    let style = T13.ink(Look::of_problem(container.state.mark).ink());

    if status.is_empty() {
        painter.first_label(at, area.w, &role_names(role), style);
        return;
    }
    let [long, short] = role_names(role).map(|name| format!("{name} · {status}"));
    if !painter.first_label(at, area.w, &[&long, &short, status], style) {
        painter.label_if_fits(at, area.w, status, style.sized(T12));
    }
}

/// Draws a container's role, name, image and status as centered lines. Returns the line of the image.
fn draw_centered(
    painter: &mut Painter,
    area: Area,
    container: &Item,
    lane: &ContainerLane,
) -> Area {
    const ICON: f64 = 22.0;
    const ICON_GAP: f64 = 6.0;
    const TEXT_H: f64 = 112.0;

    let button = restart_button(container);
    let button_h = if button.width() > 0.0 { CONTROL_H + 8.0 } else { 0.0 };
    let (button_area, text) =
        area.centered(area.w, TEXT_H + button_h).padded(0.0, 4.0).split_bottom(button_h, 0.0);
    let lines = text.rows(&[1.0, 1.7, 1.0, 1.0], 0.0);
    let (role_line, name_line, image_line, status_line) = (lines[0], lines[1], lines[2], lines[3]);
    let middle = |line: Area| (area.center_x(), line.center_y());

    painter.first_label(middle(role_line), area.w, &role_names(lane.role), T13.quiet().centered());

    let name_w = area.w - ICON - ICON_GAP;
    let styles = [T28.bold(), T24.bold(), T18.bold(), T15.bold(), T13.bold()];
    let style = fitting_style(&container.label, name_w, &styles);
    let title = name_line.centered(ICON + ICON_GAP + width_of(&container.label, style), ICON);
    painter.mark(container.state.mark, title.x, title.y, ICON);
    painter.name((title.x + ICON + ICON_GAP, title.center_y()), name_w, &container.label, style);

    let image = layers::short_image(lane);
    let styles = [T13, T12].map(|style| style.mono().quiet().centered());
    painter.name(middle(image_line), area.w, image, fitting_style(image, area.w, &styles));

    let style = T13.centered().ink(Look::of_problem(container.state.mark).ink());
    painter.label(middle(status_line), area.w, &container.state.word, style);
    painter.control(button_area.centered(button.width(), button_h).moved(0.0, 4.0), &button);
    image_line
}

/// Returns the path of a container in its Pod.
fn path_of(container: &Item, role: ContainerRole) -> String {
    match role {
        ContainerRole::Application => format!("spec.containers[{}]", container.name),
        ContainerRole::Init | ContainerRole::Sidecar => {
            format!("spec.initContainers[{}]", container.name)
        }
    }
}
