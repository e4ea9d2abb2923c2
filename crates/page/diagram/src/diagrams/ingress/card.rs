//! The card of an Ingress or Gateway: its name, address, controller and TLS certificates.

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::Entrypoint;
use protocol::{Item, Kind};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::fitting::{cut, priority, slots};
use crate::diagrams::overflow::{MORE_H, hide, listing, unsent};
use crate::diagrams::severity;
use crate::diagrams::subject::{SubjectCard, first_fitting};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Ink, T12, T13};
use crate::text::width_of;

const PADDING: f64 = 10.0;
const TITLE_H: f64 = 50.0;
/// The height of the line with the address or the fault.
const STATUS_H: f64 = 24.0;
const BOTTOM_H: f64 = 6.0;
/// From this width, a certificate takes one line instead of two.
const ONE_LINE_FROM_W: f64 = 300.0;

/// Returns the height of a certificate, with the gap below it.
fn certificate_h(card_w: f64) -> f64 {
    if card_w >= ONE_LINE_FROM_W { 28.0 } else { 42.0 }
}

/// Returns the height that the card takes of the available space, or more if it has to.
pub fn height(board: &Board, ingress: &Item, space: Area) -> f64 {
    let count = board.capacity(Some(&ingress.key), Kind::Secret);
    let fixed_h = TITLE_H + STATUS_H + BOTTOM_H;
    let each = certificate_h(space.w);
    if count == 0 {
        return fixed_h + STATUS_H;
    }

    let least = fixed_h + (count as f64 * each).min(each + MORE_H);
    (fixed_h + count as f64 * each).min(space.h).max(least)
}

pub fn draw(scene: &mut Scene, board: &Board, ingress: &Rc<Item>, model: &Entrypoint, area: Area) {
    let (title, rest) = area.local().inset(PADDING).split_top(TITLE_H, 0.0);
    let (status, certificates) = rest.split_top(STATUS_H, 0.0);
    let has_certificates = children(board, Some(&ingress.key), Kind::Secret).next().is_some();

    let card = SubjectCard {
        item: ingress,
        caption: if model.is_gateway { "Gateway" } else { "Ingress" },
        look: if model.controller.is_empty() { Look::Failed } else { Look::Normal },
        title: title.centered(title.w, 40.0).moved(0.0, 2.0),
        delete: ingress.delete_handle(),
    };
    card.draw(scene, board, area, &|painter| {
        let rest = Area { h: STATUS_H, ..certificates };
        if model.controller.is_empty() {
            let fault = if has_certificates { status } else { status.union(rest) };
            return painter.paragraph(
                fault,
                &fault_text(board, model),
                T12.bold().ink(Ink::Failed),
            );
        }

        painter.name((status.x, status.center_y()), status.w, &model.address, T13.mono());
        if !has_certificates {
            let text = if model.is_gateway {
                t!("ingress-label-no-listener")
            } else {
                t!("ingress-label-no-tls")
            };
            painter.label_if_fits((rest.x, rest.center_y() - 2.0), rest.w, text, T12.quiet());
        }
    });

    let list = Area { h: certificates.h - BOTTOM_H, ..certificates.moved(area.x, area.y) };
    draw_certificates(scene, board, ingress, list, certificate_h(area.w));
}

/// Says why no controller responds.
fn fault_text(board: &Board, model: &Entrypoint) -> String {
    match model.class.as_str() {
        _ if board.hides_causes => t!("workload-label-cause-hidden").into(),
        "" => t!("ingress-label-no-class").into(),
        class => t!("ingress-label-class-unserved", class),
    }
}

/// Draws the certificates that fit, failing ones first, and counts the others.
fn draw_certificates(scene: &mut Scene, board: &Board, ingress: &Item, area: Area, pitch: f64) {
    let mut secrets = slots(board, Some(&ingress.key), &[Kind::Secret]);
    secrets.retain(Option::is_some);
    let mut hidden = unsent(board, Some(&ingress.key), listing("Secret", &ingress.namespace, ""));

    let capacity = |height: f64| ((height + 0.01) / pitch) as usize;
    if hidden.hidden > 0 || secrets.len() > capacity(area.h) {
        for secret in cut(&mut secrets, capacity(area.h - MORE_H), &priority) {
            hide(&mut hidden, secret);
        }
    }

    let mut rest = area;
    for secret in secrets.into_iter().flatten() {
        let row;
        (row, rest) = rest.split_top(pitch - 4.0, 4.0);
        scene.object(secret, row, 9.0, &mut |painter, row| draw_certificate(painter, secret, row));
    }
    scene.more([rest.x, rest.y, rest.w, MORE_H - 4.0], hidden);
}

fn draw_certificate(painter: &mut Painter, secret: &Item, area: Area) {
    let look = Look::of_problem(secret.state.mark);
    painter.inner_box(area, look);

    let (icon, text) = area.inset(6.0).split_left(14.0, 4.0);
    match severity(secret) {
        0 => painter.glyph("m-lock", icon.x, icon.center_y() - 7.0, 14.0),
        _ => painter.mark(secret.state.mark, icon.x, icon.center_y() - 7.0, 14.0),
    }

    let status = secret.state.word.as_str();
    let style = T12.ink(look.ink());
    let y = text.center_y();
    if area.h >= 34.0 {
        painter.name((text.x, y - 7.5), text.w, &secret.label, T12.bold());
        painter.label(
            (text.x, y + 7.5),
            text.w,
            first_fitting(&[status, "TLS"], text.w, T12),
            style,
        );
        return;
    }

    let status_w = width_of(status, T12).min(text.w * 0.55);
    painter.name((text.x, y), text.w - status_w - 8.0, &secret.label, T12.bold());
    painter.label((text.right(), y), status_w, status, style.right());
}
