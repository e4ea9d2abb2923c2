//! The members of an etcd cluster: the leader on the left, and the others in a column.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::etcd::{Member, Part};
use protocol::{Effect, Fault, HandleKind, Item};

use super::{APPEND_STEP, COMMIT_STEP, Parts, STORED_STEP, Spacing, WRITE_STEP, part_of};
use crate::area::{Area, Point};
use crate::diagrams::inside::wrapped::{draw_lines, height_of, wrap};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Badge, STEEL_HEAD, Steel};
use crate::style::{Ink, T12, T13, T14, T15, T20, T24};
use crate::text::fitting_style;

/// The height of a member's role.
const ROLE_H: f64 = 17.0;
/// The radius of a member: its limits, and the most as a share of the panel's width.
const RADIUS_MIN: f64 = 28.0;
const RADIUS_MAX: f64 = 40.0;
const RADIUS_SHARE: f64 = 0.17;
const LARGE_NAME_FROM_RADIUS: f64 = 34.0;
/// The least width of a member with its role.
const CELL_W_MIN: f64 = 76.0;
/// The size of a member that is a row.
const ROW_W: f64 = 104.0;
const ROW_H: f64 = 30.0;
/// The length of the wire from the trunk to a row.
const BRANCH_W: f64 = 18.0;
const SWITCH_W: f64 = 38.0;
const SWITCH_H: f64 = 21.0;
/// The most followers that are drawn as circles. More are rows.
const CIRCLES_MAX: usize = 2;
/// The least width of the panel, with circles and with rows.
const CIRCLES_PANEL_W: f64 = 200.0;
const ROWS_PANEL_W: f64 = 228.0;
const COUNT_H: f64 = 46.0;
/// How far a message and its answer are from the middle of their link, and their labels from them.
const MESSAGE_OFFSET: f64 = 7.0;
const LABEL_OFFSET: f64 = 13.0;
/// How far before the first member a write without a quorum stops.
const REFUSAL_GAP: f64 = 18.0;
/// How far left of the first member's center a write enters, as a share of its radius.
const ENTRY_SHARE: f64 = 0.55;
/// The gaps at the ends of a link.
const LINK_START_GAP: f64 = 6.0;
const LINK_END_GAP: f64 = 3.0;
/// How far a circle's name and switch are from its center, as a share of its radius.
const LINE_OFFSET_SHARE: f64 = 0.32;
/// The badge of a member that is a row, and the start of its name.
const ROW_BADGE_RADIUS: f64 = 7.5;
const ROW_BADGE_X: f64 = 11.0;
const ROW_NAME_X: f64 = 21.0;

const CELL_FRAME_W: f64 = 14.0;
const ROW_GAP: f64 = 3.0;
const LOWER_LINK_DROP_SHARE: f64 = 0.5;
const MEMBER_FOCUS_RADIUS: f64 = 10.0;
const ENTRY_CLEARANCE: f64 = 12.0;
const ENTRY_HEAD: f64 = 14.0;
const REFUSAL_RADIUS: f64 = 12.0;
const BADGE_RADIUS: f64 = 9.0;

/// Returns the least width of the panel for a number of members.
pub fn width_min(members: usize) -> f64 {
    if members <= CIRCLES_MAX + 1 { CIRCLES_PANEL_W } else { ROWS_PANEL_W }
}

/// Draws the members in a panel. Returns the x at which a write enters it from below.
pub(super) fn draw(
    scene: &mut Scene,
    parts: &Parts<'_>,
    quorum: &Rc<Item>,
    panel: Area,
    has_entry: bool,
    spacing: Spacing,
) -> f64 {
    scene.painter().steel_well(panel);
    let inside = panel.padded(6.0, 4.0);
    let radius = (inside.h / 4.0 - ROLE_H / 2.0 - 2.0)
        .min(inside.w * RADIUS_SHARE)
        .clamp(RADIUS_MIN, RADIUS_MAX);

    // Without a leader on the API server's side, the first member on that side gets the request.
    let mut members = parts.members.clone();
    base::sort::by_key(&mut members, |(_, member)| (!member.is_reachable(), !member.is_leader));
    let Some((&(first, contact), _)) = members.split_first() else { return panel.center_x() };
    let others: Vec<_> = parts.members.iter().filter(|(item, _)| item.key != first.key).collect();

    let has_circles = others.len() <= CIRCLES_MAX;
    let cell = Area {
        w: (2.0 * radius + CELL_FRAME_W).max(CELL_W_MIN),
        h: 2.0 * radius + ROLE_H + 2.0,
        ..inside
    };
    let (column, left) = if has_circles {
        inside.split_right(cell.w, 0.0)
    } else {
        inside.split_right(ROW_W, BRANCH_W + 2.0)
    };
    let center = (cell.center_x(), cell.bottom() - radius - 1.0);
    let is_led = contact.is_leader && contact.is_reachable();

    for (index, (item, member)) in others.iter().enumerate() {
        let is_first = index == 0;
        let (area, target) = if has_circles {
            let area = Area {
                x: column.x,
                y: if is_first { cell.y } else { inside.bottom() - cell.h },
                ..cell
            };
            let y = if is_first { center.1 } else { area.y + radius + 1.0 };
            (area, End { center: (area.center_x(), y), radius })
        } else {
            let row = column.rows(&vec![1.0; others.len()], ROW_GAP)[index];
            let area = row.centered(row.w, ROW_H);
            (area, End { center: area.left_center(), radius: 0.0 })
        };

        if is_led && !has_circles {
            let start = (center.0 + radius + 4.0, center.1);
            draw_branch(scene.painter(), start, target.center, *member);
        } else if is_led {
            // The lower link starts lower, to keep clear of the upper one's messages.
            let drop = if is_first { 0.0 } else { radius * LOWER_LINK_DROP_SHARE };
            let source = End { center: (center.0, center.1 + drop), radius: radius - drop * 0.3 };
            draw_link(scene.painter(), source, target, *member, contact.has_stored);
        }
        scene.object(item, area, MEMBER_FOCUS_RADIUS, &mut |painter, area| {
            if has_circles {
                draw_circle(painter, item, *member, area, radius, is_first, spacing)
            } else {
                draw_row(painter, item, *member, area)
            }
        });
    }
    scene.object(first, cell, MEMBER_FOCUS_RADIUS, &mut |painter, area| {
        draw_circle(painter, first, contact, area, radius, true, spacing)
    });

    let is_met = matches!(part_of(quorum), Some(Part::Quorum(quorum)) if quorum.is_met);
    let x = center.0 - radius * ENTRY_SHARE;
    if has_entry {
        draw_entry(scene.painter(), (x, panel.bottom()), cell.bottom() - 4.0, is_met);
    }

    let (_, beside_entry) =
        left.split_left(if has_entry { x + ENTRY_CLEARANCE - left.x } else { 6.0 }, 0.0);
    let (count, _) = beside_entry.split_bottom(COUNT_H, 0.0);
    draw_count(scene, quorum, count, is_met);
    x
}

/// One end of a link.
#[derive(Clone, Copy)]
struct End {
    center: Point,
    radius: f64,
}

/// Draws the leader's link to another member, with the messages of a write that it has stored.
fn draw_link(painter: &mut Painter, from: End, to: End, member: Member, is_commit: bool) {
    let (dx, dy) = (to.center.0 - from.center.0, to.center.1 - from.center.1);
    let length = dx.hypot(dy);
    let along_x = dx / length;
    let along_y = dy / length;
    let point = |distance: f64, aside: f64| {
        (
            from.center.0 + along_x * distance - along_y * aside,
            from.center.1 + along_y * distance + along_x * aside,
        )
    };
    let start = from.radius + LINK_START_GAP;
    let end = length - to.radius - LINK_END_GAP;

    if !member.is_reachable() {
        return painter.line(&[point(start, 0.0), point(end, 0.0)], "wire is-absent steel-idle");
    }
    if !is_commit {
        return painter.steel_wire(&[point(start, 0.0), point(end, 0.0)], Steel::Idle);
    }

    let has_answer = member.has_stored;
    let aside = if has_answer { MESSAGE_OFFSET } else { 0.0 };
    let label = |painter: &mut Painter, aside: f64, text: &str, color: Steel| {
        let style = T12.bold().centered().ink(color.ink());
        if dy.abs() < 1.0 {
            let middle = point((start + end) / 2.0, aside);
            painter.label_if_fits(middle, end - start - 14.0, text, style);
        }
    };

    painter.at_step(APPEND_STEP, |painter| {
        painter.pointed(
            &[point(start, -aside), point(end, -aside)],
            STEEL_HEAD,
            Steel::Active.class(),
        );
        label(painter, -aside - LABEL_OFFSET, t!("drawing-etcd-append"), Steel::Active);
    });
    if has_answer {
        painter.at_step(STORED_STEP, |painter| {
            painter.pointed(
                &[point(end, aside), point(start, aside)],
                STEEL_HEAD,
                Steel::Passed.class(),
            );
            label(painter, aside + LABEL_OFFSET, t!("drawing-etcd-stored"), Steel::Passed);
        });
    }
}

/// Draws the leader's link to a member that is a row.
fn draw_branch(painter: &mut Painter, from: Point, to: Point, member: Member) {
    let trunk = to.0 - BRANCH_W;
    let points = [from, (trunk, from.1), (trunk, to.1), to];
    if member.has_stored {
        painter.at_step(APPEND_STEP, |painter| {
            painter.pointed(&points, STEEL_HEAD, Steel::Active.class())
        });
    } else if member.is_reachable() {
        painter.steel_wire(&points, Steel::Idle);
    }
}

/// Draws the write's way up to the first member, or to a cross if there is no quorum.
fn draw_entry(painter: &mut Painter, (x, bottom): Point, top: f64, has_quorum: bool) {
    painter.at_step(WRITE_STEP, |painter| {
        if has_quorum {
            painter.pointed(&[(x, bottom), (x, top)], ENTRY_HEAD, "bold flush steel-active")
        } else {
            painter.line(&[(x, bottom), (x, top + REFUSAL_GAP)], "wire bold flush steel-active");
            painter.badge((x, top + REFUSAL_GAP), REFUSAL_RADIUS, Badge::Refused);
        }
    });
}

fn draw_count(scene: &mut Scene, quorum: &Rc<Item>, area: Area, is_met: bool) {
    let color = if is_met { Steel::Passed } else { Steel::Failed };
    let size =
        fitting_style(&quorum.label, area.w, &[T24.bold(), T20.bold(), T15.bold(), T13.bold()]);
    let mut lines = wrap(&quorum.label, area.w, size.ink(color.ink()), 1);
    let size = fitting_style(&quorum.state.word, area.w, &[T14, T12]);
    lines.extend(wrap(&quorum.state.word, area.w, size.ink(Ink::OnSteel), 2));

    let (area, _) = area.split_bottom(height_of(&lines), 0.0);
    scene.result_at_step(COMMIT_STEP, |scene| {
        scene.object(quorum, area, 6.0, &mut |painter, area| draw_lines(painter, area, &lines));
    });
}

fn outline_of(member: Member) -> String {
    let reach = if !member.is_running {
        "unreachable steel-failed"
    } else if member.is_partitioned {
        "unreachable steel-working"
    } else {
        "steel-active"
    };
    format!("steel-part etcd-member {reach} {}", if member.is_leader { "leads" } else { "" })
}

fn draw_circle(
    painter: &mut Painter,
    item: &Item,
    member: Member,
    area: Area,
    radius: f64,
    has_role_above: bool,
    spacing: Spacing,
) {
    let (role, rest) =
        if has_role_above { area.split_top(ROLE_H, 0.0) } else { area.split_bottom(ROLE_H, 0.0) };
    let (x, y) = rest.center();
    painter.circle(x, y, radius - 1.0, outline_of(member));

    let size = if radius >= LARGE_NAME_FROM_RADIUS { T14 } else { T12 };
    let style = size.bold().centered().ink(Ink::OnSteel);
    painter.label((x, y - radius * LINE_OFFSET_SHARE), 2.0 * radius - 8.0, &item.label, style);
    draw_switch(painter, item, member, (x, y + radius * LINE_OFFSET_SHARE));
    if member.has_stored {
        // The name fills the smallest circle, so the badge is farther out.
        let (right, up) = if spacing == Spacing::Tight { (0.88, 0.78) } else { (0.78, 0.68) };
        let at = (x + radius * right, y - radius * up);
        painter.at_step(STORED_STEP, |painter| painter.badge(at, BADGE_RADIUS, Badge::Passed));
    }

    let color = if !member.is_running {
        Ink::SteelFailed
    } else if member.is_partitioned {
        Ink::SteelWorking
    } else {
        Ink::OnSteel
    };
    let style = T12.centered().ink(color).bold_if(member.is_leader);
    let short_role = if member.is_leader { t!("drawing-etcd-leader") } else { "" };
    painter.first_label((x, role.center_y() - 1.0), area.w, &[&item.state.word, short_role], style);
}

fn draw_row(painter: &mut Painter, item: &Item, member: Member, area: Area) {
    painter.rounded(area, area.h / 2.0, &outline_of(member));

    let y = area.center_y();
    painter.label(
        (ROW_NAME_X, y),
        area.w - SWITCH_W - 25.0,
        &item.label,
        T12.bold().ink(Ink::OnSteel),
    );
    draw_switch(painter, item, member, (area.right() - SWITCH_W / 2.0 - 3.0, y));
    if member.has_stored {
        painter.at_step(STORED_STEP, |painter| {
            painter.badge((ROW_BADGE_X, y), ROW_BADGE_RADIUS, Badge::Passed)
        });
    }
}

fn draw_switch(painter: &mut Painter, item: &Item, member: Member, (x, y): Point) {
    // The member may be drawn as it was at an earlier write, but its switch acts on the present.
    let handle = item.handle(HandleKind::Power);
    let is_on = handle.map_or(member.is_running, |handle| {
        matches!(handle.effect, Effect::Fault(Fault::Unplug(_)))
    });

    let area = Area { x: x - SWITCH_W / 2.0, y: y - SWITCH_H / 2.0, w: SWITCH_W, h: SWITCH_H };
    painter.small_switch(area, is_on, handle);
}
