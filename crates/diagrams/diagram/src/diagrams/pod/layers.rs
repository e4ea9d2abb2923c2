//! Where a container's files come from: its writable layer, the image below that, and the registry.

use i18n::t;
use protocol::Item;
use protocol::model::pod::{ContainerLane, FileNames};

use crate::area::Area;
use crate::diagrams::area::model;
use crate::painter::Painter;
use crate::shapes::{FILE_STYLES, File, Heading, Look, PANEL_RADIUS, file_width};
use crate::style::{Ink, T12, T13, T15, T18, T20};
use crate::text::{fitting_style, width_of};

const LAYER_W_MIN: f64 = 170.0;
const LAYER_H_MIN: f64 = 58.0;
const LAYER_H_MAX: f64 = 120.0;
const GAP: f64 = 6.0;
/// The least height of both layers together.
pub const H_MIN: f64 = 2.0 * LAYER_H_MIN + GAP;
const PADDING: f64 = 9.0;
/// The height of a layer's first line, which names it.
const NAME_H: f64 = 22.0;
const FILE_H_MAX: f64 = 40.0;

const REGISTRY_H: f64 = 46.0;
const REGISTRY_W_MAX: f64 = 240.0;
/// The length of the arrow from the registry to the Pod.
const PULL_H: f64 = 40.0;
/// The registry is drawn only if it leaves the Pod this height.
const POD_H_MIN: f64 = 220.0;

/// Returns whether an area has space for both layers.
pub fn fit(area: Area) -> bool {
    area.w >= LAYER_W_MIN && area.h >= H_MIN
}

/// Draws the writable layer above the image, at the bottom of an area. Returns the image's area.
pub fn draw(painter: &mut Painter, area: Area, lane: &ContainerLane) -> Area {
    let layer_h = ((area.h - GAP) / 2.0).min(LAYER_H_MAX);
    let (image, rest) = area.split_bottom(layer_h, GAP);
    let (writable, _) = rest.split_bottom(layer_h, 0.0);

    // Only a running container has a writable layer.
    let is_read_only = lane.files.as_ref().is_some_and(|files| files.is_read_only);
    let look = if lane.files.is_some() && !is_read_only { Look::Normal } else { Look::Absent };
    painter.panel(writable, look);
    let (name, written) = writable.padded(PADDING, GAP).split_top(NAME_H, 2.0);
    let captions = if is_read_only {
        [t!("pod-label-read-only-root-long"), t!("pod-label-read-only-root")]
    } else {
        [t!("pod-label-writable-long"), t!("pod-label-writable")]
    };
    painter.first_label((name.x, name.center_y()), name.w, &captions, T13.quiet());

    if lane.failed_registry.is_some() {
        painter.panel(image, Look::Lost);
    } else {
        painter.rounded(image, PANEL_RADIUS, "fill-tray");
    }
    let (name, shipped) = image.padded(PADDING, GAP).split_top(NAME_H, 2.0);
    draw_image_name(painter, name, short_image(lane));

    if let Some(files) = &lane.files {
        draw_files(painter, written, &files.written);
        draw_files(painter, shipped, &files.of_image);
    }
    image
}

/// Returns the name of a container's image, without its registry and directories.
pub fn short_image(lane: &ContainerLane) -> &str {
    lane.image.rsplit('/').next().unwrap_or_default()
}

fn draw_image_name(painter: &mut Painter, area: Area, image: &str) {
    let y = area.center_y();
    let caption = t!("pod-label-image");
    painter.label((area.x, y), area.w, caption, T13.quiet());

    let (_, rest) = area.split_left(width_of(caption, T13), PADDING);
    let styles = [T20, T18, T15, T12].map(|style| style.mono().bold());
    let style = fitting_style(image, rest.w, &styles);
    painter.name((rest.x, y), rest.w, image, style);

    let (_, end) = rest.split_left(width_of(image, style), PADDING);
    painter.label_if_fits((end.right(), y), end.w, t!("pod-label-read-only"), T13.quiet().right());
}

/// Draws as many files as fit in a row, and counts the others.
fn draw_files(painter: &mut Painter, area: Area, files: &FileNames) {
    let row = area.centered(area.w, area.h.min(FILE_H_MAX));
    let more = |shown: usize| t!("shared-label-more", count = files.count as usize - shown);

    // Smaller type is better than leaving out a file.
    let [large, small] = FILE_STYLES;
    let large_w: f64 = files.first.iter().map(|name| file_width(name, large) + GAP).sum();
    let style = if large_w - GAP <= row.w { large } else { small };

    let mut rest = row;
    let mut shown = 0;
    for name in &files.first {
        let is_last = shown + 1 == files.count as usize;
        let count_w = if is_last { 0.0 } else { GAP + width_of(&more(shown + 1), T12) };
        let w = file_width(name, style);
        if w + count_w > rest.w {
            break;
        }

        let file;
        (file, rest) = rest.split_left(w, GAP);
        painter.file(file, File { name, styles: &[style], has_icon: true, is_highlighted: false });
        shown += 1;
    }

    if shown < files.count as usize {
        painter.label_if_fits((rest.x, row.center_y()), rest.w, &more(shown), T12.quiet());
    }
}

/// Draws the registry at the bottom of an area, if the container's image can't be pulled from it.
/// Returns the area that is left for the Pod.
pub fn draw_failed_pull(painter: &mut Painter, area: Area, container: &Item) -> Area {
    let lane = model!(container, ContainerLane);
    let Some(host) = &lane.failed_registry else { return area };
    let (strip, pod) = area.split_bottom(REGISTRY_H, PULL_H);
    if pod.h < POD_H_MIN {
        return area;
    }

    let registry = strip.centered(strip.w.min(REGISTRY_W_MAX), strip.h);
    painter.panel(registry, Look::Normal);
    let heading = Heading { glyph: "k-cloud", caption: t!("pod-label-registry"), name: host };
    painter.heading(registry.padded(PADDING, 2.0), heading);

    let (x, y) = (registry.center_x(), registry.y - PULL_H / 2.0 + 4.0);
    painter.arrow(&[(x, registry.y), (x, pod.bottom() + 2.0)], Look::Failed);
    painter.failure((x, y));
    let style = T13.bold().ink(Ink::Failed);
    painter.label_if_fits(
        (x + 16.0, y),
        area.right() - x - 16.0,
        t!("pod-label-pull-failed"),
        style,
    );
    pod
}
