//! The cluster's side: the objects in the API server, and the controllers.

use i18n::t;
use protocol::model::inside::cloud::{Controller, Part, Progress, Role, Service};
use protocol::{HandleKind, Item, StatusIcon};

use super::{Frame, Plan, Rows, TITLE_H, parts, step};
use crate::area::Area;
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{COMPONENT_RADIUS, ChipFill, Look, PANEL_RADIUS};
use crate::style::{Ink, T12, T13, T14, T15, T18, T20, T24};
use crate::text::{fitting_style, width_of};

/// From this width, an object has more padding. From the second, a Service names its fields.
const ROOMY_FROM_W: f64 = 180.0;
const FIELDS_FROM_W: f64 = 178.0;
const FIELD_NAME_W: f64 = 54.0;
/// The shares of a Service's height: its name, its type, and its two addresses.
const SERVICE_ROWS: [f64; 4] = [1.15, 1.25, 0.9, 0.9];
const SERVICE_ICON: f64 = 16.0;
const CHIP_H: f64 = 26.0;
const BUTTON_H: f64 = 32.0;
/// From this height, a controller has larger text.
const LARGE_TEXT_FROM_H: f64 = 100.0;
/// The line height in the service controller, and in the others.
const SERVICE_LINE_H: f64 = 30.0;
const LINE_H: f64 = 20.0;
/// The share of a stopped controller's height that is kept for its Plug in button.
const PLUG_SHARE: f64 = 0.55;
/// The height of the text and the button that stand in for a Service.
const NO_SERVICE_H: f64 = 70.0;
/// How far a note and the name above it are from the middle of their card.
const NOTE_DROP: f64 = 9.0;
const NAME_RISE: f64 = 8.0;
/// The width that a controller's name, status and ports leave free before they get smaller.
const NAME_MARGINS: f64 = 20.0;
const STATUS_MARGINS: f64 = 12.0;
const PORTS_MARGINS: f64 = 8.0;
/// The share of the space for Plug in that the button takes.
const PLUG_BUTTON_SHARE: f64 = 0.7;

const ROOMY_PADDING: f64 = 10.0;
const PADDING: f64 = 7.0;
const ICON_GAP: f64 = 6.0;
const FIELD_GAP: f64 = 8.0;

impl Rows {
    pub(super) fn of(&self, role: Role) -> Area {
        match role {
            Role::Service => self.service,
            Role::Node => self.node,
            Role::Route => self.route,
        }
    }
}

/// Draws the Service, the Nodes and their Pod CIDRs.
pub fn draw_objects(scene: &mut Scene, board: &Board, rows: Rows) {
    let look_of = |role: Role| {
        let has_acted = |(_, part): (_, &Part)| match part {
            Part::Controller(controller) => {
                controller.role == role && controller.progress != Progress::Idle
            }
            _ => false,
        };
        if parts(board).any(has_acted) { Look::Active } else { Look::Normal }
    };

    for (item, part) in parts(board) {
        let role = match part {
            Part::Service(_) => Role::Service,
            Part::Objects(role) => *role,
            _ => continue,
        };
        let look = if *part == Part::Service(None) { Look::Absent } else { look_of(role) };

        scene.object(item, rows.of(role), PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, look);
            let area =
                area.padded(if area.w >= ROOMY_FROM_W { ROOMY_PADDING } else { PADDING }, 4.0);
            match part {
                Part::Service(Some(service)) => draw_service(painter, area, item, service),
                Part::Service(None) => draw_no_service(painter, area, item),
                _ => draw_summary(painter, area, item),
            }
        });
    }
}

fn draw_service(painter: &mut Painter, area: Area, item: &Item, service: &Service) {
    let rows = area.rows(&SERVICE_ROWS, 0.0);
    let is_deleted = item.state.mark == StatusIcon::Terminating;
    let (icon, name) = rows[0].split_left(SERVICE_ICON, ICON_GAP);
    if is_deleted {
        painter.mark(item.state.mark, icon.x, icon.center_y() - SERVICE_ICON / 2.0, icon.w)
    } else {
        painter.icon(icon.center(), icon.w, "k-service")
    }
    let kind = if is_deleted { &item.state.word } else { "Service" };
    painter.kind_and_name(name.left_center(), name.w, kind, &item.label);

    // A narrow card has only the values.
    let has_fields = area.w >= FIELDS_FROM_W;
    let mut value_of = |row: Area, field: &str, name_w: f64| {
        if !has_fields {
            return row;
        }
        let (name, value) = row.split_left(name_w, FIELD_GAP);
        painter.label(name.left_center(), row.w, field, T12.quiet());
        value
    };
    let type_ = value_of(rows[1], t!("provider-type"), width_of(t!("provider-type"), T12));
    let cluster_ip = value_of(rows[2], t!("provider-cluster-ip"), FIELD_NAME_W);
    let external = value_of(rows[3], t!("provider-external"), FIELD_NAME_W);

    let chip = type_.centered(type_.w, CHIP_H.min(type_.h - 1.0));
    painter.small_chip(chip, &service.type_, ChipFill::Plain, item.handle(HandleKind::ServiceType));
    painter.label_if_fits(cluster_ip.left_center(), cluster_ip.w, &service.cluster_ip, T12);

    let style = match item.state.mark {
        StatusIcon::Ready => T12.bold().ink(Ink::Accent),
        StatusIcon::Pending => T12.bold().ink(Ink::Warning),
        _ => T12.quiet(),
    };
    painter.name(external.left_center(), external.w, &service.external, style);
}

fn draw_no_service(painter: &mut Painter, area: Area, item: &Item) {
    let handle = item.handles.first();
    let (button, text) =
        area.centered(area.w, NO_SERVICE_H).split_bottom(handle.map_or(0.0, |_| BUTTON_H), 0.0);
    painter.paragraph(text, &item.label, T13.quiet());
    painter.centered_button(button.inset(-5.0), handle.map_or("", |handle| &handle.label), handle);
}

/// Draws a name, with a note below it if one fits.
fn draw_summary(painter: &mut Painter, area: Area, item: &Item) {
    let notes = [item.state.note.as_str(), &item.state.word];
    let has_note =
        painter.first_label((area.x, area.center_y() + NOTE_DROP), area.w, &notes, T12.quiet());
    let y = area.center_y() - if has_note { NAME_RISE } else { 0.0 };
    painter.label((area.x, y), area.w, &item.label, T14.bold());
}

/// Draws the component with its controllers.
pub fn draw_component(scene: &mut Scene, board: &Board, plan: &Plan, frame: &Frame<'_>) {
    let is_running = frame.is_running;
    for (item, _) in parts(board).filter(|(_, part)| **part == Part::Component) {
        scene.object(item, plan.component, COMPONENT_RADIUS, &mut |painter, area| {
            painter.component_body(area, is_running);

            let color = if is_running { Ink::OnSteel } else { Ink::Failed };
            let w = area.w - 8.0;
            let style =
                fitting_style(&item.label, w, &[T13.bold(), T12.bold()]).centered().ink(color);
            let (x, y) = (area.center_x(), TITLE_H / 2.0 + 4.0);
            if plan.is_stacked || painter.label_if_fits((x, y), w, &item.label, style) {
                return;
            }

            // The name breaks after its last dash.
            let (start, end) = item.label.split_at(item.label.rfind('-').map_or(0, |at| at + 1));
            painter.label_if_fits((x, y - 6.0), w, start, style);
            painter.label_if_fits((x, y + 7.0), w, end, style);
        });
    }

    for (item, part) in parts(board) {
        let Part::Controller(controller) = part else { continue };
        let draw = |scene: &mut Scene| {
            let area = plan.controllers.of(controller.role);
            scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
                draw_controller(painter, area, item, controller, frame);
            });
        };
        match controller.progress {
            Progress::Idle => draw(scene),
            _ => scene.at_step(step::CONTROLLER, draw),
        }
    }

    if !parts(board).any(|(_, part)| *part == Part::RouteTable) {
        let color = if is_running { Ink::OnSteelQuiet } else { Ink::Quiet };
        let area = plan.controllers.route;
        scene.painter().rounded(area, PANEL_RADIUS, "outline-absent");
        scene.painter().paragraph(area.inset(4.0), t!("provider-no-routes"), T12.ink(color));
    }
}

fn draw_controller(
    painter: &mut Painter,
    area: Area,
    item: &Item,
    controller: &Controller,
    frame: &Frame<'_>,
) {
    let (fill, color) = match controller.progress {
        Progress::Done => ("steel-fill steel-active", Ink::OnLamp),
        Progress::Failed => ("steel-fill steel-failed", Ink::OnLamp),
        Progress::Idle if frame.is_running => ("steel-part", Ink::OnSteel),
        Progress::Idle => ("shape-panel is-absent", Ink::Quiet),
    };
    painter.rounded(area, PANEL_RADIUS, fill);

    let width = area.w - 4.0;
    let is_service = controller.role == Role::Service;
    // Only the service controller can have the largest name.
    let fonts = [T18.bold(), T15.bold(), T14.bold(), T13.bold(), T12.bold()];
    let name_font =
        fitting_style(&item.label, width - NAME_MARGINS, &fonts[usize::from(!is_service)..]);

    let mut lines = vec![(item.label.clone(), name_font)];
    let word = &item.state.word;
    let word_font = fitting_style(word, width - STATUS_MARGINS, &[T14, T12]);
    if !word.is_empty() && width_of(word, word_font) <= width {
        lines.push((word.clone(), if area.h < LARGE_TEXT_FROM_H { T12 } else { word_font }));
    }
    if let Some((port, node_port)) = controller.ports {
        let text = format!("{port} → {node_port}");
        let fonts = [T24.bold(), T20.bold(), T18.bold(), T15.bold(), T12.bold()];
        let font = fitting_style(
            &text,
            width - PORTS_MARGINS,
            &fonts[usize::from(area.h < LARGE_TEXT_FROM_H)..],
        );
        lines.push((text, font));
    }
    lines.extend(controller.nodes.map(|count| (t!("provider-on-nodes", count), T13)));

    let is_unplugged = is_service && controller.progress == Progress::Idle;
    let plug = if is_unplugged { frame.plug_handle() } else { None };
    let (button, text) =
        area.padded(0.0, 3.0).split_bottom(plug.map_or(0.0, |_| area.h * PLUG_SHARE), 0.0);
    let text = text
        .centered(text.w, lines.len() as f64 * if is_service { SERVICE_LINE_H } else { LINE_H });
    for ((line, font), row) in lines.iter().zip(text.rows(&vec![1.0; lines.len()], 0.0)) {
        painter.label(row.center(), width, line, font.centered().ink(color));
    }
    painter.centered_button(
        Area { h: button.h * PLUG_BUTTON_SHARE, ..button },
        t!("inside-plug"),
        plug,
    );
}
