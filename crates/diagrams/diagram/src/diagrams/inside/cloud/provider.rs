//! The provider: its load balancer, the VMs behind it, and its route table.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::cloud::{Balancer, Part, Progress, Targets};
use protocol::{HandleKind, Item, StatusIcon};

use super::{Plan, TITLE_H, parts, step};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::inside::managers::ranked;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{COMPONENT_RADIUS, Look, PANEL_RADIUS, STEEL_HEAD, small_button_width};
use crate::style::{Ink, T12, T13, T14, T15, T18, T20};
use crate::text::{fitting_style, width_of};

const REGION_RADIUS: f64 = 20.0;
/// The least width of a VM. If there are too many for that, they are counted by zone.
const MACHINE_W_MIN: f64 = 42.0;
/// From this height, a VM's switch is below its name instead of beside it.
const STACKED_FROM_H: f64 = 38.0;
const SWITCH_W: f64 = 38.0;
const PORT_H: f64 = 18.0;
const ROUTE_TABLE_RADIUS: f64 = 8.0;
/// From this width, the load balancer has an icon, and the VMs are further apart.
const ROOMY_FROM_W: f64 = 260.0;
const BALANCER_TEXT_H_MAX: f64 = 72.0;
const BALANCER_ICON_MAX: f64 = 48.0;
/// The shares of the load balancer's address, bar and status.
const BALANCER_ROWS: [f64; 3] = [2.4, 1.0, 1.8];
/// The address gets smaller rather than take more than this share of its row.
const ADDRESS_SHARE: f64 = 0.68;
/// The share of the VMs' height that the wires to them take, and its limit.
const WIRES_SHARE: f64 = 0.26;
const WIRES_H_MAX: f64 = 40.0;
const MACHINE_W_MAX: f64 = 150.0;
const MACHINE_H_MAX: f64 = 96.0;
const ZONE_LINE_H: f64 = 19.0;
/// From this height, a zone also counts its VMs that are off.
const THREE_LINES_FROM_H: f64 = 42.0;

const TITLE_INSET_MIN: f64 = 11.0;
const TITLE_ICON: f64 = 23.0;
const TEXT_GAP: f64 = 6.0;
const LARGE_ADDRESS_FROM_H: f64 = 26.0;
const PROGRESS_H: f64 = 8.0;
const ROOMY_MACHINE_GAP: f64 = 7.0;
const MACHINE_GAP: f64 = 3.0;
const ROUTE_HEAD: f64 = 7.0;
const PORT_FRAME_W: f64 = 12.0;
const PORT_RADIUS: f64 = 6.0;
const STACKED_H_MAX: f64 = 50.0;

/// Draws the provider and what it runs.
pub fn draw(scene: &mut Scene, board: &Board, provider: &Rc<Item>, plan: &Plan) {
    scene.object(provider, plan.provider, REGION_RADIUS, &mut |painter, area| {
        painter.rounded(area, REGION_RADIUS, "provider-region");
        let inset = (plan.balancer.x - plan.provider.x).max(TITLE_INSET_MIN);
        draw_title(painter, Area { y: 5.0, h: TITLE_H - 2.0, ..area.inset(inset) }, provider);
    });

    let is_asked = parts(board).any(|(_, part)| *part == Part::Message(2, Progress::Done));
    let mut balancer = None;
    let mut has_routes = false;
    for (item, part) in parts(board) {
        match part {
            Part::Balancer(model) => {
                balancer = model.as_ref();
                let draw = |scene: &mut Scene| {
                    scene.object(item, plan.balancer, COMPONENT_RADIUS, &mut |painter, area| {
                        match balancer {
                            Some(balancer) => draw_balancer(painter, area, item, balancer),
                            None => draw_no_balancer(painter, area, item),
                        }
                    });
                };
                if is_asked { scene.at_step(step::BALANCER, draw) } else { draw(scene) }
            }
            Part::RouteTable => {
                has_routes = true;
                scene.object(item, plan.route_table, ROUTE_TABLE_RADIUS, &mut |painter, area| {
                    draw_route_table(painter, area, item);
                });
            }
            _ => {}
        }
    }
    draw_targets(scene, board, plan, balancer, has_routes);
}

fn draw_title(painter: &mut Painter, mut row: Area, provider: &Item) {
    /// The width of the title apart from its name and its button.
    const FRAME_W: f64 = 34.0;

    let name_w = width_of(&provider.label, T14.bold());
    if let Some(handle) = provider.handles.first() {
        let is_cut = handle.kind == HandleKind::Plug;
        let short = if is_cut { t!("provider-reconnect") } else { t!("provider-cut") };
        let fits = |label: &&str| small_button_width(label, row.h) + name_w + FRAME_W <= row.w;
        let label = [handle.label.as_str(), short].into_iter().find(fits);

        let (button, rest) =
            row.split_right(label.map_or(row.h, |label| small_button_width(label, row.h)), 4.0);
        painter.small_button(button, label.unwrap_or(short), Some(handle));
        row = rest;
    }

    let (icon, text) = row.split_left(TITLE_ICON, TEXT_GAP);
    let y = row.center_y();
    painter.icon((icon.center_x(), y), icon.w, "k-cloud");
    painter.label((text.x, y), text.w, &provider.label, T14.bold());

    let (_, rest) = text.split_left(name_w, TEXT_GAP);
    let (note, style) = match provider.state.mark {
        StatusIcon::Off => (provider.state.word.as_str(), T12.bold().ink(Ink::Failed)),
        _ => (t!("provider-role"), T13.quiet()),
    };
    painter.label_if_fits((rest.x, y), rest.w, note, style);
}

fn draw_balancer(painter: &mut Painter, area: Area, item: &Item, balancer: &Balancer) {
    let look = match item.state.mark {
        StatusIcon::Ready => Look::Ready,
        StatusIcon::NotReady => Look::Warning,
        _ => Look::Active,
    };
    painter.raised(area, COMPONENT_RADIUS, look);

    let mut text = area.padded(10.0, 5.0).centered(area.w, BALANCER_TEXT_H_MAX);
    if area.w >= ROOMY_FROM_W {
        let (icon, rest) = text.split_left(text.h.min(BALANCER_ICON_MAX), 12.0);
        painter.icon((icon.center_x() + 2.0, icon.center_y()), icon.w, "k-load-balancer");
        text = rest;
    }

    let rows = text.rows(&BALANCER_ROWS, 0.0);
    let title = rows[0];
    let y = rows[0].center_y();
    let fonts = [T20.bold(), T18.bold(), T15.bold(), T13.bold(), T12.bold()];
    let fonts = if title.h < LARGE_ADDRESS_FROM_H { &fonts[2..] } else { &fonts };
    let font = fitting_style(&item.label, title.w * ADDRESS_SHARE, fonts);
    painter.name((title.x, y), title.w, &item.label, font);
    if let Some((port, _)) = balancer.ports {
        let free_w = title.w - width_of(&item.label, font) - TEXT_GAP;
        let text = t!("provider-port", port);
        painter.label_if_fits((title.right(), y), free_w, &text, T12.quiet().right());
    }

    painter.progress(rows[1].centered(rows[1].w, PROGRESS_H), balancer.in_use, balancer.targets);
    let style = T12.bold().ink(look.ink());
    painter.label((rows[2].x, rows[2].center_y() + 1.0), rows[2].w, &item.state.word, style);
}

fn draw_no_balancer(painter: &mut Painter, area: Area, item: &Item) {
    let error = &item.state.note;
    let (class, text, font) = if error.is_empty() {
        ("shape-panel is-absent", &item.state.word, T14.quiet())
    } else {
        ("shape-panel is-absent is-rejected", error, T12.ink(Ink::Failed))
    };
    painter.rounded(area, COMPONENT_RADIUS, class);
    painter.paragraph(area.padded(8.0, 3.0), text, font);
}

fn draw_route_table(painter: &mut Painter, area: Area, item: &Item) {
    painter.raised(area, ROUTE_TABLE_RADIUS, Look::Normal);
    let both = format!("{}: {}", item.label, item.state.word);
    let center = area.center();
    painter.first_label(center, area.w - 12.0, &[&both, &item.label], T12.quiet().centered());
}

/// Draws the VMs or their zones in a row, each with the wire from the load balancer.
fn draw_targets(
    scene: &mut Scene,
    board: &Board,
    plan: &Plan,
    balancer: Option<&Balancer>,
    has_routes: bool,
) {
    let gap = if plan.machines.w >= ROOMY_FROM_W { ROOMY_MACHINE_GAP } else { MACHINE_GAP };
    let (wires, row) =
        plan.machines.split_top((plan.machines.h * WIRES_SHARE).min(WIRES_H_MAX), 0.0);
    let (targets, are_zones) = targets_for(board, row, gap);
    let count = targets.len() as f64;
    let row = Area { h: row.h.min(MACHINE_H_MAX), ..row.centered(count * MACHINE_W_MAX, row.h) };
    let node_port = balancer.and_then(|balancer| balancer.ports).map(|(_, node_port)| node_port);

    let cells = row.columns(&vec![1.0; targets.len()], gap);
    for ((item, counts), cell) in targets.into_iter().zip(cells) {
        let look = match (counts, balancer) {
            (Targets { targets: 0, .. }, _) | (_, None) => None,
            (_, Some(Balancer { is_active: false, .. })) => Some(Look::Active),
            (Targets { in_use: 1.., .. }, _) => Some(Look::Ready),
            (Targets { off: 1.., .. }, _) => Some(Look::Failed),
            _ => Some(Look::Warning),
        };

        let x = cell.center_x();
        if let Some(look) = look {
            let dashes = if look == Look::Ready { "" } else { "is-absent" };
            let points = [(x, wires.y + 2.0), (x, cell.y - 1.0)];
            scene.painter().pointed(&points, STEEL_HEAD, &format!("{} {dashes}", look.class()));
        }
        if has_routes {
            let points = [(x, plan.route_table.y - 1.0), (x, cell.bottom() + 1.0)];
            scene.painter().pointed(&points, ROUTE_HEAD, "");
        }

        scene.object(item, cell, PANEL_RADIUS, &mut |painter, area| {
            let body = area.below(PORT_H / 2.0);
            let is_off = counts.off == counts.machines;
            let class = if is_off { "machine off" } else { "shape-region" };
            painter.rounded(body, PANEL_RADIUS, class);
            if let (Some(look), Some(port)) = (look, node_port) {
                draw_port(painter, area, port, look);
            }

            let content = content_of(area);
            if are_zones {
                draw_zone(painter, content, item, counts)
            } else {
                draw_machine(painter, content, item, !is_off)
            }
        });
    }
}

/// Returns the VMs if they fit in a row, or else their zones, and whether they are zones.
fn targets_for(board: &Board, row: Area, gap: f64) -> (Vec<(&Rc<Item>, Targets)>, bool) {
    let mut machines = Vec::new();
    let mut zones = Vec::new();
    for (item, part) in parts(board) {
        match *part {
            Part::Machine(counts) => machines.push((item, counts)),
            Part::Zone(counts) => zones.push((item, counts)),
            _ => {}
        }
    }

    let is_stacked = content_of(row.local()).h >= STACKED_FROM_H;
    let machine_w = MACHINE_W_MIN + if is_stacked { 0.0 } else { SWITCH_W };
    let fit = (1..=count_fitting(row.w, machine_w, gap)).contains(&machines.len());
    if fit { (ranked(machines), false) } else { (zones, true) }
}

/// Returns the part of a VM or zone that is below its port.
fn content_of(area: Area) -> Area {
    area.below(PORT_H).padded(1.0, 2.0)
}

fn draw_port(painter: &mut Painter, area: Area, port: u16, look: Look) {
    let long = t!("provider-port", port);
    let text = if width_of(&long, T12.bold()) + 20.0 <= area.w { long } else { port.to_string() };
    let tag =
        Area { h: PORT_H, ..area }.centered(width_of(&text, T12.bold()) + PORT_FRAME_W, PORT_H);

    painter.rounded(tag, PORT_RADIUS, &format!("shape-panel {}", look.class()));
    let style = T12.bold().centered().ink(look.ink());
    painter.label_if_fits(tag.center(), tag.w, &text, style);
}

fn draw_machine(painter: &mut Painter, area: Area, item: &Item, is_on: bool) {
    const SWITCH_H: f64 = 22.0;
    let (switch, name) = if area.h >= STACKED_FROM_H {
        area.centered(area.w, STACKED_H_MAX).split_bottom(SWITCH_H + 2.0, 0.0)
    } else {
        area.inset(5.0).split_right(SWITCH_W, 2.0)
    };

    let font = fitting_style(&item.label, name.w - 6.0, &[T15.bold(), T13.bold(), T12.bold()]);
    painter.name(name.center(), name.w, &item.label, font.centered());
    let handle = item.handle(HandleKind::Power);
    painter.small_switch(switch.centered(SWITCH_W, SWITCH_H), is_on, handle);
}

fn draw_zone(painter: &mut Painter, area: Area, item: &Item, counts: Targets) {
    // The zones of a region differ only in their last part.
    let suffix = item.label.rsplit('-').next().unwrap_or_default();
    let ratio = format!("{}/{}", counts.in_use, counts.targets);
    let off = t!("provider-off", count = counts.off);

    let is_complete = counts.in_use == counts.targets;
    let color = if is_complete { Ink::Ready } else { Ink::Warning };
    let mut lines = vec![([item.label.as_str(), suffix], T12.bold().centered())];
    lines.push(match counts.targets {
        0 => ([item.state.word.as_str(), ""], T12.quiet().centered()),
        _ => (
            [&ratio, ""],
            fitting_style(&ratio, area.w - 4.0, &[T15.bold(), T12.bold()]).centered().ink(color),
        ),
    });
    if counts.off > 0 && area.h >= THREE_LINES_FROM_H {
        lines.push(([&off, ""], T12.centered().ink(Ink::Failed)));
    }

    let rows =
        area.centered(area.w, ZONE_LINE_H * lines.len() as f64).rows(&vec![1.0; lines.len()], 0.0);
    for ((texts, style), row) in lines.iter().zip(rows) {
        painter.first_label(row.center(), row.w, texts, *style);
    }
}
