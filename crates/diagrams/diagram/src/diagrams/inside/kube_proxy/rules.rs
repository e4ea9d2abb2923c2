//! The kernel in the kube-proxy diagram: the rules, and the packet's way through them.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::inside::kube_proxy::{Action, Branch, Kernel};

use super::backends::Slot;
use super::plan::Plan;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PANEL_RADIUS};
use crate::style::{Anchor, Ink, T12, T13, T14, T15, T18};
use crate::text::{fitting_style, width_of};

/// The steps of the motion. Each rule that is tried takes one, from `STEP_PICK` on.
pub const STEP_PACKET: usize = 1;
const STEP_MATCH: usize = 2;
const STEP_PICK: usize = 3;
const STEP_REWRITE: usize = 6;
const STEP_LEAVE: usize = 7;
/// The step at which the packet reaches its Pod.
pub const STEP_ARRIVAL: usize = 8;

/// The number of rows of rules.
const ROWS: usize = 3;
const RULE_RADIUS: f64 = 6.0;

/// The places of the rules inside the kernel.
pub struct Rules<'a> {
    board: &'a Board,
    kernel: &'a Kernel,
    plan: &'a Plan,
    /// The packet as it arrives.
    pub packet: Area,
    entry: Area,
    header: Area,
    rows: Vec<Row>,
}

/// The places of one endpoint's rules.
#[derive(Clone, Copy)]
struct Row {
    pick: Area,
    rewrite: Area,
    /// The packet after DNAT. Without space for it, the rule takes its color.
    packet: Option<Area>,
}

impl<'a> Rules<'a> {
    /// Divides the kernel's box.
    pub fn new(board: &'a Board, kernel: &'a Kernel, plan: &'a Plan) -> Rules<'a> {
        let inner = plan.kernel.inset(if plan.is_roomy { 13.0 } else { 7.0 });
        let has_verbs = plan.is_roomy && inner.h >= 195.0;
        let (header, rest) = inner.split_top(if has_verbs { 42.0 } else { 25.0 }, 0.0);
        let rules =
            Rules { board, kernel, plan, packet: rest, entry: rest, header, rows: Vec::new() };
        if plan.is_stacked { rules.stacked(inner) } else { rules.in_a_row(rest) }
    }

    fn in_a_row(self, area: Area) -> Rules<'a> {
        let is_roomy = self.plan.is_roomy;
        let extra = (area.w - if is_roomy { 560.0 } else { 306.0 }).max(0.0);
        let (entry_w, gap) = if is_roomy { (146.0, 34.0) } else { (110.0, 20.0) };
        let (column, rest) = area.split_left(entry_w + extra * 0.2, gap + extra * 0.15);

        let rows = self.rows_in(Area { h: rest.h - 3.0, ..rest }, extra);
        let (first, last) = (rows[0].rewrite, rows[ROWS - 1].rewrite);
        let entry = Area { y: first.y, h: first.h, ..column };
        let packet = Area { y: last.y - 12.0, h: last.h + 4.0, ..column };
        Rules { packet, entry, rows, ..self }
    }

    fn stacked(self, inner: Area) -> Rules<'a> {
        let (packet, rest) = inner.below(inner.y + 14.0).split_top(30.0, 18.0);
        let (entry, rest) = rest.split_top(30.0, 14.0);
        let (header, rest) = rest.split_bottom(24.0, 0.0);
        Rules { packet, entry, header, rows: self.rows_in(rest, 0.0), ..self }
    }

    fn rows_in(&self, area: Area, extra: f64) -> Vec<Row> {
        let is_roomy = self.plan.is_roomy;
        let pick_h =
            (area.h / ROWS as f64 - 14.0).clamp(30.0, 42.0).min(if is_roomy { 42.0 } else { 34.0 });
        let widths =
            self.kernel.branches.iter().map(|it| width_of(&self.odds(it), T12.bold()) + 8.0);
        let pick_w = widths.fold(pick_h, f64::max);

        let row = |row: Area| {
            let gap = if is_roomy { 44.0 } else { 28.0 } + extra * 0.15;
            let (pick, rest) = row.split_left(pick_w, gap - (pick_w - pick_h).min(10.0));
            let (rewrite, packet) = if is_roomy {
                rest.split_left((rest.w - 12.0) * 0.53, 12.0)
            } else {
                (Area { w: rest.w.min(190.0), ..rest }, rest)
            };
            Row {
                pick: pick.centered(pick_w, pick_h),
                rewrite: rewrite.centered(rewrite.w, 34.0),
                packet: is_roomy.then(|| packet.centered(packet.w, 42.0)),
            }
        };
        area.rows(&[1.0; ROWS], 0.0).into_iter().map(row).collect()
    }

    /// Returns the condition of an endpoint's rule.
    fn odds(&self, branch: &Branch) -> String {
        match (self.kernel.action, branch.one_in) {
            (Action::Affinity, _) => t!("drawing-proxy-seen").into(),
            (_, 1) => "1".into(),
            (_, odds) => format!("1/{odds}"),
        }
    }

    /// Draws the kernel with everything in it, and the wires to the Pods.
    pub fn draw(&self, scene: &mut Scene, item: &Rc<Item>, slots: &[Slot<'_>]) {
        scene.object(item, self.plan.kernel, PANEL_RADIUS, &mut |painter, area| {
            painter.rounded(area, PANEL_RADIUS, "kernel");
        });
        if self.plan.is_roomy {
            self.draw_headings(scene.painter())
        } else {
            self.draw_title(scene.painter())
        }
        self.draw_packet(scene.painter());
        self.draw_entry(scene);

        // The way that the packet took lies on top.
        let branches = || self.kernel.branches.iter().zip(slots).enumerate().take(ROWS);
        for is_taken in [false, true] {
            for (index, (branch, slot)) in branches() {
                if (branch.has_matched == Some(true)) == is_taken {
                    self.draw_exit(scene.painter(), index, branch, slot.pill);
                }
            }
        }
        for (index, (branch, _)) in branches() {
            self.draw_pick(scene.painter(), index, branch);
            self.draw_rewrite(scene, self.rows[index], branch);
        }

        match self.kernel.action {
            Action::Reject => self.draw_refusal(scene.painter(), "REJECT"),
            Action::Drop => self.draw_refusal(scene.painter(), "DROP"),
            Action::None if self.kernel.packet.is_some() => self.draw_loss(scene.painter()),
            _ => {}
        }
    }

    /// Returns how many of the rules are shown, if not all are.
    fn share_shown(&self) -> Option<String> {
        let (shown, count) = (self.kernel.branches.len(), self.kernel.branch_count as usize);
        (shown < count).then(|| t!("drawing-proxy-shown", shown, count))
    }

    fn draw_title(&self, painter: &mut Painter) {
        let (header, y) = (self.header, self.header.center_y() + 1.0);
        let title = t!("drawing-proxy-kernel");
        painter.label((header.x + 2.0, y), header.w, title, T13.bold());

        let (_, rest) = header.split_left(width_of(title, T13.bold()) + 2.0, 7.0);
        match self.share_shown() {
            Some(share) => {
                painter.label_if_fits((rest.right(), y), rest.w, &share, T12.bold().quiet().right())
            }
            None => painter.label_if_fits(
                (rest.x, y),
                rest.w,
                t!("drawing-proxy-carries"),
                T12.ink(Ink::Ready),
            ),
        };
    }

    fn draw_headings(&self, painter: &mut Painter) {
        let (header, row) = (self.header, self.rows[0]);
        let has_verbs = header.h >= 40.0;
        let mut heading = |x: f64, chain: &str, verb: &str| {
            painter.label(
                (x, header.y + 14.0),
                190.0,
                chain,
                T12.bold().centered().ink(Ink::Accent),
            );
            if has_verbs && !chain.is_empty() {
                painter.label((x, header.y + 30.0), 130.0, verb, T12.centered().quiet());
            }
        };

        let picker = match self.kernel.action {
            Action::Pick => Some(("KUBE-SVC", t!("drawing-proxy-pick"))),
            Action::PickLocal => Some(("KUBE-SVL", t!("drawing-proxy-pick"))),
            Action::Affinity => Some(("recent", t!("drawing-proxy-pick-seen"))),
            _ => None,
        };
        heading(self.entry.center_x(), &self.kernel.entry_chain, t!("drawing-proxy-match"));
        if let Some((chain, verb)) = picker {
            let share = self.share_shown();
            heading(row.pick.center_x(), chain, verb);
            heading(
                row.rewrite.center_x(),
                share.as_deref().unwrap_or("KUBE-SEP"),
                t!("drawing-proxy-rewrite"),
            );
        }

        let (x, width) = (header.right(), 150.0);
        let style = if has_verbs { T18.bold().right() } else { T15.bold().right() };
        painter.label((x, header.y + 15.0), width, t!("drawing-proxy-kernel"), style);
        if has_verbs {
            painter.label_if_fits(
                (x, header.y + 33.0),
                width,
                t!("drawing-proxy-carries"),
                T12.bold().right().ink(Ink::Ready),
            );
        }
    }

    /// Draws a thin wire, which becomes thick at the step at which the packet takes it.
    pub fn draw_wire(painter: &mut Painter, points: &[Point], step: Option<usize>) {
        painter.pointed(points, 8.0, "unused");
        if let Some(step) = step {
            painter.at_step(step, |painter| painter.request_arrow(points, Look::Ready));
        }
    }

    fn step(&self, step: usize) -> Option<usize> {
        self.kernel.packet.as_ref().map(|_| step)
    }

    fn draw_packet(&self, painter: &mut Painter) {
        let (area, x) = (self.packet, self.packet.center_x());
        let wire = if self.plan.is_stacked {
            [(x, area.bottom()), (x, self.entry.y - 1.0)]
        } else {
            [(x, area.y), (x, self.entry.bottom() + 1.0)]
        };
        Rules::draw_wire(painter, &wire, self.step(STEP_MATCH));

        let Some(packet) = &self.kernel.packet else {
            painter.rounded(area, RULE_RADIUS, "shape-panel is-absent");
            return painter.wrapped_label(
                area.inset(4.0),
                t!("drawing-proxy-no-packet"),
                T12.quiet(),
            );
        };
        let text = draw_envelope(painter, area, width_of(&packet.to, T12.bold()));
        let style = fitting_style(&packet.to, text.w, &[T14.bold(), T13.bold(), T12.bold()]);
        painter.wrapped_label(text, &packet.to, style.ink(Ink::OnFill));
    }

    fn draw_entry(&self, scene: &mut Scene) {
        let Some(entry) = self.board.item(&self.kernel.entry) else { return };
        let has_packet = self.kernel.packet.is_some();
        let mut draw = |painter: &mut Painter, area: Area| {
            let (class, text_style) = match self.kernel.action {
                Action::None => ("shape-panel is-absent", T12.bold().quiet()),
                _ if has_packet => ("iptables-rule is-selected", T12.bold()),
                _ => ("iptables-rule", T12),
            };
            painter.rounded(area, RULE_RADIUS, class);
            painter.wrapped_label(area.inset(3.0), &entry.label, text_style);
        };

        match self.step(STEP_MATCH) {
            Some(step) => {
                scene.at_step(step, |scene| scene.object(entry, self.entry, RULE_RADIUS, &mut draw))
            }
            None => scene.object(entry, self.entry, RULE_RADIUS, &mut draw),
        }
    }

    /// Returns the wire from the first rule to something in the first row.
    fn wire_from_entry(&self, to: Area) -> Vec<Point> {
        let (entry, pick) = (self.entry, self.rows[0].pick);
        match (self.plan.is_stacked, to == pick) {
            (true, true) => vec![(to.center_x(), entry.bottom()), (to.center_x(), to.y - 1.0)],
            (true, false) => {
                let x = pick.center_x();
                vec![(x, entry.bottom()), (x, to.center_y()), (to.x - 1.0, to.center_y())]
            }
            (false, _) => vec![(entry.right(), entry.center_y()), (to.x - 1.0, to.center_y())],
        }
    }

    /// Draws a rule's condition, and the wires into it and on to its DNAT rule.
    fn draw_pick(&self, painter: &mut Painter, index: usize, branch: &Branch) {
        let Row { pick, rewrite, .. } = self.rows[index];
        if self.kernel.action == Action::Tracked {
            Rules::draw_wire(painter, &self.wire_from_entry(rewrite), Some(STEP_PICK));
            if self.plan.is_roomy {
                let at = ((self.entry.right() + rewrite.x) / 2.0, pick.center_y() - 16.0);
                painter.label_if_fits(
                    at,
                    rewrite.x - self.entry.right(),
                    t!("drawing-proxy-untried"),
                    T12.centered().quiet(),
                );
            }
            return;
        }

        let step = branch.has_matched.map(|_| STEP_PICK + index);
        let (x, y) = (pick.center_x(), pick.center_y());
        match (index.checked_sub(1).map(|above| self.rows[above].pick), step) {
            (None, _) => Rules::draw_wire(painter, &self.wire_from_entry(pick), step),
            (Some(above), None) => {
                painter.line(&[(x, above.bottom()), (x, pick.y)], "wire unused flush")
            }
            (Some(above), Some(step)) => painter.at_step(step, |painter| {
                painter.line(&[(x, above.bottom()), (x, pick.y)], "wire carries flush is-ready");
                painter.traveler(&[(x, above.bottom()), (x, pick.y)], Look::Ready.class());
                let (x, anchor) = if self.plan.is_stacked {
                    (x + 9.0, Anchor::Left)
                } else {
                    (x - 12.0, Anchor::Right)
                };
                let at = (x, (above.bottom() + pick.y) / 2.0 - 1.0);
                painter.label(
                    at,
                    30.0,
                    t!("drawing-proxy-no"),
                    T12.bold().ink(Ink::Ready).anchor(anchor),
                );
            }),
        }

        let is_taken = branch.has_matched == Some(true);
        let wire = [(pick.right(), y), (rewrite.x - 1.0, y)];
        Rules::draw_wire(painter, &wire, is_taken.then_some(STEP_REWRITE));
        if is_taken {
            let at = ((pick.right() + rewrite.x) / 2.0 - 2.0, y - 16.0);
            painter.at_step(STEP_REWRITE, |painter| {
                painter.label(
                    at,
                    30.0,
                    t!("drawing-proxy-yes"),
                    T12.bold().centered().ink(Ink::Ready),
                );
            });
        }

        let odds = self.odds(branch);
        let size =
            fitting_style(&odds, pick.w - 8.0, &[T18.bold(), T15.bold(), T13.bold(), T12.bold()]);
        let draw = |painter: &mut Painter, class: &str, color: Ink| {
            painter.rounded(pick, pick.h / 2.0, class);
            painter.label((x, y), pick.w, &odds, size.centered().ink(color));
        };
        match step {
            Some(step) => painter.outline_at_step(step, |painter| {
                draw(painter, "iptables-rule is-selected", Ink::Normal)
            }),
            None => draw(painter, "iptables-rule", Ink::Quiet),
        }
    }

    fn draw_rewrite(&self, scene: &mut Scene, row: Row, branch: &Branch) {
        let Some(rule) = self.board.item(&branch.key) else { return };
        let is_taken = branch.has_matched == Some(true);
        let (class, style) = match (branch.is_stale, is_taken) {
            (true, _) => ("iptables-rule is-failed", T12.bold().ink(Ink::Failed)),
            (false, true) if row.packet.is_none() => ("fill-ready", T12.bold().ink(Ink::OnFill)),
            (false, true) => ("iptables-rule is-selected", T12.bold()),
            (false, false) => ("iptables-rule", T12.quiet()),
        };

        let verb = if branch.is_stale { t!("drawing-proxy-stale") } else { "DNAT" };
        let mut draw = |painter: &mut Painter, area: Area| {
            painter.rounded(area, RULE_RADIUS, class);
            painter.wrapped_label(area.inset(2.0), &format!("{verb} {}", rule.label), style);
        };
        if !is_taken {
            return scene.object(rule, row.rewrite, RULE_RADIUS, &mut draw);
        }
        scene
            .at_step(STEP_REWRITE, |scene| scene.object(rule, row.rewrite, RULE_RADIUS, &mut draw));

        let (Some(area), Some(packet)) = (row.packet, &self.kernel.packet) else { return };
        scene.painter().at_step(STEP_LEAVE, |painter| {
            let text_w = width_of(&packet.to, T12).max(width_of(&rule.label, T12.bold()));
            let text = draw_envelope(painter, area, text_w);
            let class = fitting_style(&rule.label, text.w, &[T14.bold(), T13.bold(), T12.bold()]);

            let (x, y) = (text.center_x(), text.center_y());
            painter.name(
                (x, y - 9.0),
                text.w,
                &packet.to,
                T12.centered().struck().ink(Ink::OnFill),
            );
            painter.name((x, y + 8.0), text.w, &rule.label, class.centered().ink(Ink::OnFill));
        });
    }

    /// Draws the wire from a DNAT rule to its Pod.
    fn draw_exit(&self, painter: &mut Painter, index: usize, branch: &Branch, pod: Area) {
        let rewrite = self.rows[index].rewrite;
        let (from_y, to_y) = (rewrite.center_y(), pod.center_y());
        let (start, end) = ((rewrite.right(), from_y), (pod.x - 1.0, to_y));
        let lane = self.plan.kernel.right() + if self.plan.is_roomy { 13.0 } else { 7.0 };
        let wire = if (from_y - to_y).abs() < pod.h / 2.0 - 9.0 {
            vec![start, (end.0 + 1.0, from_y)]
        } else {
            vec![start, (lane, from_y), (lane, to_y), end]
        };

        let is_taken = branch.has_matched == Some(true);
        Rules::draw_wire(painter, &wire, is_taken.then_some(STEP_LEAVE));
        if is_taken && self.kernel.packet.as_ref().is_some_and(|packet| !packet.is_accepted) {
            let y = wire[wire.len() - 1].1;
            painter.at_step(STEP_ARRIVAL, |painter| painter.failure((pod.x - 6.0, y)));
        }
    }

    fn draw_refusal(&self, painter: &mut Painter, target: &str) {
        let rule = self.rows[0].rewrite;
        let area = Area { y: rule.y - 5.0, h: rule.h + 10.0, ..rule };
        let reason = self.board.item(&self.kernel.entry).map_or("", |entry| &entry.state.word);
        Rules::draw_wire(painter, &self.wire_from_entry(area), self.step(STEP_PICK));

        let draw = |painter: &mut Painter| {
            painter.rounded(area, RULE_RADIUS, "iptables-rule is-failed");
            let (x, y) = (area.center_x(), area.center_y());
            painter.label((x, y - 8.0), area.w, target, T15.bold().centered().ink(Ink::Failed));
            painter.label_if_fits(
                (x, y + 10.0),
                area.w - 2.0,
                reason,
                T12.centered().ink(Ink::Failed),
            );
        };
        match self.step(STEP_PICK + 1) {
            Some(step) => {
                painter.outline_at_step(step, draw);
                painter.at_step(step, |it| it.failure((area.right() - 5.0, area.y + 1.0)));
            }
            None => draw(painter),
        }
    }

    /// Draws a packet that leaves unchanged, for an address that no host has.
    fn draw_loss(&self, painter: &mut Painter) {
        let end = self.rows[0].rewrite;
        Rules::draw_wire(painter, &self.wire_from_entry(end), Some(STEP_PICK));
        painter.at_step(STEP_PICK + 1, |painter| {
            let (cross, text) = end.split_left(22.0, 2.0);
            painter.failure((cross.center_x(), end.center_y()));
            painter.paragraph(text, t!("drawing-proxy-lost"), T12.bold().ink(Ink::Failed));
        });
    }
}

/// Draws a packet, with its icon if that leaves `text_w` for text. Returns the area for the text.
fn draw_envelope(painter: &mut Painter, area: Area, text_w: f64) -> Area {
    const ICON: f64 = 22.0;
    painter.rounded(area, RULE_RADIUS, "fill-ready");

    let (icon, text) = area.inset(4.0).split_left(ICON + 2.0, 0.0);
    if text.w < text_w {
        return area.inset(2.0);
    }
    let icon = icon.centered(ICON, ICON);
    painter.glyph_as("h-packet", icon.x, icon.y, (ICON, ICON), "line-icon on-packet");
    text
}
