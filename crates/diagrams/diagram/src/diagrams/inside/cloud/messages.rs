//! The wires between the API server, the controllers and the provider.

use std::rc::Rc;

use protocol::model::inside::cloud::{Controller, Part, Progress, Role};
use protocol::{Item, StatusIcon};

use super::{Plan, parts};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Anchor, T12};
use crate::text::width_of;

const LABEL_H: f64 = 18.0;
const LINE_H: f64 = 14.0;
const RADIUS: f64 = 4.0;
/// The width of a label beside a vertical arrow, and the gap before it.
const STACKED_LABEL_W: f64 = 80.0;
const STACKED_LABEL_GAP: f64 = 13.0;
/// The gap between a horizontal arrow and its label.
const LABEL_GAP: f64 = 10.0;
/// How far above and below the load balancer's middle the horizontal arrows are.
const OUTWARD_RISE: f64 = 13.0;
const RETURN_DROP: f64 = 17.0;
/// The number of the message to the provider. The later ones lead back.
const TO_PROVIDER: u8 = 2;

/// The place of one message.
struct Lane {
    from: Point,
    to: Point,
    label: Area,
}

/// Draws the service controller's four messages, and the wires of the other controllers.
pub fn draw(scene: &mut Scene, board: &Board, plan: &Plan, provider: &Item, is_running: bool) {
    let idle = if is_running { Look::Normal } else { Look::Absent };
    let is_cut = provider.state.mark == StatusIcon::Off;

    for (item, part) in parts(board) {
        match *part {
            Part::Message(number, Progress::Idle) => {
                draw_message(scene, item, number, plan.lane(number), idle);
            }
            Part::Message(number, progress) => {
                scene.result_at_step(2 * usize::from(number.saturating_sub(1)), |scene| {
                    draw_message(scene, item, number, plan.lane(number), look_of(progress, idle));
                });
            }
            Part::Controller(ref controller) if !plan.is_stacked => {
                let inner = look_of(controller.progress, idle);
                let outer = if is_cut { Look::Failed } else { inner };
                draw_side_wires(scene, plan, controller, [inner, outer]);
            }
            _ => {}
        }
    }

    if is_cut {
        let Lane { from, to, label } = plan.lane(TO_PROVIDER);
        let x = if plan.is_stacked { from.0 } else { label.center_x() };
        scene.painter().failure((x, (from.1 + to.1) / 2.0));
    }
}

fn look_of(progress: Progress, idle: Look) -> Look {
    match progress {
        Progress::Idle => idle,
        Progress::Done => Look::Active,
        Progress::Failed => Look::Failed,
    }
}

impl Plan {
    /// Returns the place of a message. The first two lead to the provider, and the others back.
    fn lane(&self, number: u8) -> Lane {
        let is_outward = number <= TO_PROVIDER;
        let (near, far, start, end) = match number {
            1 | 4 => (self.api_server, self.component, self.objects.service, self.component),
            _ => (self.component, self.provider, self.component, self.balancer),
        };

        let (from, to, label) = if self.is_stacked {
            let column = self.controllers.service;
            let x = column.x + if is_outward { 14.0 } else { column.w * 0.6 };
            let gap = Area {
                x: x + STACKED_LABEL_GAP,
                y: near.bottom(),
                w: STACKED_LABEL_W,
                h: far.y - near.bottom(),
            };
            ((x, near.bottom()), (x, far.y), gap.centered(gap.w, LABEL_H))
        } else {
            let y = self.balancer.center_y() + if is_outward { -OUTWARD_RISE } else { RETURN_DROP };
            let label_y = if is_outward { y - LABEL_GAP - LABEL_H } else { y + LABEL_GAP };
            let label = Area { x: near.right(), y: label_y, w: far.x - near.right(), h: LABEL_H };
            ((start.right() + 3.0, y), (end.x - 2.0, y), label)
        };
        if is_outward { Lane { from, to, label } } else { Lane { from: to, to: from, label } }
    }
}

fn draw_message(scene: &mut Scene, item: &Rc<Item>, number: u8, lane: Lane, look: Look) {
    let Lane { from, to, label } = lane;
    match look {
        Look::Active => scene.painter().bold_arrow(from, to, look),
        _ => scene.painter().arrow(&[from, to], look),
    }

    let is_vertical = from.0 == to.0;
    let numbered = format!("{number}. {}", item.label);
    let style =
        T12.bold().ink(look.ink()).anchor(if is_vertical { Anchor::Left } else { Anchor::Center });
    if is_vertical || width_of(&numbered, style) <= label.w - 4.0 {
        return scene.object(item, label, RADIUS, &mut |painter, area| {
            let x = if is_vertical { area.x } else { area.center_x() };
            painter.label((x, area.center_y()), area.w, &numbered, style);
        });
    }

    // In a narrow gap, the number is on a line of its own.
    let y = if number <= TO_PROVIDER { label.y - LINE_H } else { label.y };
    scene.object(item, Area { y, h: LABEL_H + LINE_H, ..label }, RADIUS, &mut |painter, area| {
        let (x, y) = (area.center_x(), LABEL_H / 2.0);
        painter.label((x, y), area.w, &format!("{number}."), style);
        painter.label_if_fits((x, y + LINE_H), area.w, &item.label, style);
    });
}

/// Draws the wires of the node controller, which copies from the provider, or of the route
/// controller, which copies to it.
fn draw_side_wires(scene: &mut Scene, plan: &Plan, controller: &Controller, looks: [Look; 2]) {
    let Controller { role, progress, .. } = *controller;
    let row = plan.objects.of(role);
    let y = row.center_y();
    let inner = [(row.right() + 1.0, y), (plan.component.x - 1.0, y)];
    let end_x = if role == Role::Route { plan.route_table.x } else { plan.provider.x };
    let outer = [(plan.component.right() + 1.0, y), (end_x - 1.0, y)];

    let mut wires = [(inner, looks[0]), (outer, looks[1])];
    match role {
        Role::Service => return,
        Role::Node => {
            wires.reverse();
            for (points, _) in &mut wires {
                points.reverse();
            }
        }
        Role::Route => {}
    }

    for ((points, look), step) in wires.into_iter().zip([0, 2]) {
        match progress {
            Progress::Idle => scene.painter().arrow(&points, look),
            _ => scene.painter().at_step(step, |painter| painter.arrow(&points, look)),
        }
    }
}
