//! The column of Pods in the kube-proxy diagram, grouped into one box per node.

use i18n::t;
use protocol::model::inside::kube_proxy::{Action, Backend, Kernel};
use protocol::{HandleKind, Kind, StatusIcon};

use super::draw_node_name;
use super::plan::Plan;
use super::rules::STEP_ARRIVAL;
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::inside::requests::draw_pod;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{ChipFill, Look, PillStyle, REGION_RADIUS};
use crate::style::{Ink, T12, T13, T24};
use crate::text::{fitting_style, width_of};

/// The number of places in the column.
const PLACES: usize = 3;
const NAME_H: f64 = 18.0;
const CHIP_H: f64 = 20.0;
const GAP: f64 = 4.0;

/// A Pod's place in the column.
pub struct Slot<'a> {
    backend: &'a Backend,
    /// The Pod's pill.
    pub pill: Area,
    /// The place of its count of requests, if that has a column.
    count: Option<Area>,
}

/// Draws the node boxes. Returns the places of the rules' Pods, then of those without a rule.
pub fn draw_trays<'a>(
    scene: &mut Scene,
    board: &Board,
    kernel: &'a Kernel,
    plan: &Plan,
) -> Vec<Slot<'a>> {
    let with_rule = kernel.branches.iter().map(|branch| &branch.backend);
    let backends: Vec<&Backend> = with_rule.chain(&kernel.spare).take(PLACES).collect();

    // The second place is nearest to the first rule.
    let places = plan.pods.rows(&[1.0; PLACES], GAP);
    let places = &places[usize::from(backends.len() < PLACES)..];
    if backends.is_empty() {
        let area = places[0].centered(places[0].w, 44.0);
        let is_refused = kernel.action != Action::None;
        if is_refused {
            scene.painter().placeholder(area, t!("drawing-proxy-no-pods"));
        }
    }

    let placed: Vec<(&Backend, Area)> = backends.into_iter().zip(places.iter().copied()).collect();
    for group in placed.chunk_by(|(a, _), (b, _)| a.node == b.node) {
        let Some(node) = &group[0].0.node else { continue };
        let tray = group[0].1.union(group[group.len() - 1].1);

        if *node == kernel.node {
            // Extend the box of kube-proxy's own node to enclose its Pods.
            let x = plan.kernel.right() - 2.0 * REGION_RADIUS;
            scene.painter().rounded(
                Area { x, w: tray.right() - x, ..tray },
                REGION_RADIUS,
                "fill-tray",
            );
            continue;
        }
        scene.painter().rounded(tray, REGION_RADIUS, "fill-tray");
        let name = Area { y: tray.y + 2.0, h: NAME_H - 3.0, ..tray.inset(6.0) };
        match scene.figure(node) {
            None => draw_node_name(scene, board, node, name),
            Some(_) => {
                let label = board.item(node).map_or("", |node| &node.label);
                scene.painter().name(
                    (name.x + 4.0, name.center_y()),
                    name.w - 4.0,
                    label,
                    T12.bold().quiet(),
                );
            }
        }
    }

    let slot = |(backend, place): (&'a Backend, Area)| {
        let free = place.below(place.y + NAME_H + CHIP_H + 1.0);
        let h = (free.h - GAP).clamp(36.0, 46.0);
        let row = Area { y: free.y + (free.h - GAP - h) / 2.0, h, ..free.inset(GAP) };
        let (count, pill) = row.split_right(plan.counts_w, 0.0);
        Slot { backend, pill, count: (count.w > 0.0).then_some(count) }
    };
    placed.into_iter().map(slot).collect()
}

/// Draws the Pods with their labels.
pub fn draw(scene: &mut Scene, board: &Board, kernel: &Kernel, slots: &[Slot<'_>]) {
    for (index, slot) in slots.iter().enumerate() {
        let is_taken = kernel.branches.get(index).is_some_and(|it| it.has_matched == Some(true));
        match &kernel.packet {
            Some(packet) if is_taken => {
                let look = if packet.is_accepted { Look::Ready } else { Look::Failed };
                scene.at_step(STEP_ARRIVAL, |scene| draw_backend(scene, board, slot, Some(look)));
            }
            _ => draw_backend(scene, board, slot, None),
        }
        let chip_x = draw_label(scene, board, slot).map_or(slot.pill.right(), |chip| chip.x);
        draw_count(scene.painter(), slot, chip_x);
    }
}

fn draw_backend(scene: &mut Scene, board: &Board, slot: &Slot<'_>, look: Option<Look>) {
    let Slot { backend, pill, .. } = *slot;
    let Some(item) = board.item(&backend.key) else { return };

    if item.kind == Kind::Pod {
        // A Pod's problem matters more than its address, which its rule shows too.
        let is_fine = item.state.mark == StatusIcon::Ready && !backend.ip.is_empty();
        let style =
            PillStyle { look, detail: is_fine.then_some(&backend.ip), ..PillStyle::default() };
        return draw_pod(scene, item, &item.label, pill, style);
    }

    let is_absent = item.state.mark == StatusIcon::Off;
    scene.object(item, pill, pill.h / 2.0, &mut |painter, area| {
        let look = if is_absent { Look::Absent } else { look.unwrap_or_default() };
        painter.raised(area, area.h / 2.0, look);

        let (x, y, width) = (area.center_x(), area.center_y(), area.w - 16.0);
        let class =
            if is_absent { T13.bold().centered().ink(Ink::Failed) } else { T13.bold().centered() };
        painter.name((x, y - 7.5), width, &item.label, class);
        painter.name((x, y + 8.0), width, &backend.ip, T12.quiet().centered());
    });
}

/// Draws how many requests a Pod has received lately: in its own column, or else above the Pod, up to
/// `chip_x`.
fn draw_count(painter: &mut Painter, slot: &Slot<'_>, chip_x: f64) {
    let count = slot.backend.requests;
    if count == 0 {
        return;
    }

    let Some(area) = slot.count else {
        let at = (slot.pill.x, slot.pill.y - CHIP_H / 2.0);
        painter.label_if_fits(at, chip_x - at.0, &format!("{count}×"), T13.bold());
        return;
    };
    let (x, y) = (area.center_x() + GAP / 2.0, area.center_y());
    let number = count.to_string();
    let style = fitting_style(&number, area.w, &[T24.bold(), T13.bold()]).centered();
    painter.label((x, y - 7.0), area.w, &number, style);

    let unit = t!("drawing-proxy-requests", count);
    painter.label_if_fits((x, y + 14.0), area.w, &unit, T12.quiet().centered());
}

/// Draws the selector's label above a Pod, and returns its chip. A long one keeps only its value, or
/// only its knob.
fn draw_label(scene: &mut Scene, board: &Board, slot: &Slot<'_>) -> Option<Area> {
    let Slot { backend, pill, .. } = *slot;
    if backend.label.is_empty() {
        return None;
    }
    let pod = board.item(&backend.key)?;
    let (fill, handle) = if backend.has_label {
        (ChipFill::Plain, pod.handle(HandleKind::RemoveLabel))
    } else {
        (ChipFill::Empty, Some(pod.handle(HandleKind::AddLabel)?))
    };

    let chip_w = |text: &str| width_of(text, T12.mono()) + 9.0 + handle.map_or(7.0, |_| CHIP_H);
    let without_prefix = backend.label.rsplit('/').next().unwrap_or_default();
    let value = backend.label.find('=').map_or("", |at| &backend.label[at..]);
    let forms = [backend.label.as_str(), without_prefix, value];
    let text = forms.into_iter().find(|form| chip_w(form) <= pill.w).unwrap_or("label");

    let w = chip_w(text);
    let x = (pill.right() - w - 8.0).max(pill.x);
    let chip = Area { x, y: pill.y - CHIP_H - 1.0, w, h: CHIP_H };
    scene.painter().small_chip(chip, text, fill, handle);
    Some(chip)
}
