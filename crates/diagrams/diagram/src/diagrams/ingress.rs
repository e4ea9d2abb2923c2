//! Lays out the Ingress diagram. Requests come from a client outside the cluster, and pass through
//! the controller's Pod to Services and their Pods. The Ingress or Gateway and its TLS Secrets
//! configure the controller, along dashed lines.

mod backends;
mod places;
mod rules;

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::Entrypoint;
use protocol::{Item, Kind};

use super::area::{children, model};
use super::fitting::{cut, priority, slots};
use super::overflow::{MORE_H, hide, listing, unsent};
use super::subject::first_fitting;
use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Card, Heading, Look, PANEL_RADIUS};
use crate::style::{Ink, T12, T13, T15, T18};
use crate::text::width_of;
use places::{Places, SECRET_GAP, SECRET_H};

/// The distance of the cluster's label from the top right corner of its boundary.
const CLUSTER_LABEL_DX: f64 = 12.0;
const CLUSTER_LABEL_DY: f64 = 13.0;
/// The [severity](super::severity) of an item that is failing.
const SEVERITY_FAILING: u8 = 2;

/// Lays out the Ingress diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(ingress) = children(board, None, Kind::Ingress).next() else { return scene };
    let model = model!(ingress, Entrypoint);
    let area = Area::of(board, size);
    let backends = backends::all(board, ingress);
    let places = Places::of(board, ingress, backends.len(), area);

    scene.painter().line(&places.boundary(), "boundary");
    let corner = (places.cluster.right() - CLUSTER_LABEL_DX, places.cluster.y + CLUSTER_LABEL_DY);
    let style = T12.bold().quiet().right();
    scene.painter().label(corner, places.cluster.w, t!("ingress-label-cluster"), style);

    rules::draw(&mut scene, board, ingress, &model, places.card);
    let route = places.rules_wire();
    draw_config(&mut scene, &route, t!("ingress-label-rules"), Look::Normal);
    draw_secrets(&mut scene, board, ingress, &model, &places);

    draw_controller(&mut scene, board, ingress, &model, places.controller);
    if let Some(client) = children(board, None, Kind::Client).next() {
        draw_client(&mut scene, client, &model, &places);
        draw_protocol(&mut scene, board, ingress, &model, places.protocol);
    }
    backends::draw(&mut scene, board, &model, backends, &places);
    area.finish(scene, board, places.cluster.bottom())
}

/// Draws the Pod that serves objects of a `kind`, under the name of its role.
pub fn controller_pill(scene: &mut Scene, pod: &Rc<Item>, area: Area, kind: &str) {
    const CAPTIONED_H_MIN: f64 = 44.0;
    const MARK_PER_HEIGHT: f64 = 0.32;
    const MARK_MIN: f64 = 14.0;
    const MARK_GAP: f64 = 7.0;
    const TITLE_RISE: f64 = 8.0;

    let role = t!("ingress-label-controller", kind);
    scene.cover([area.x, area.y, area.w, area.h]);
    scene.object(pod, area, area.h / 2.0, &mut |painter, pill| {
        let has_caption = pill.h >= CAPTIONED_H_MIN;
        painter.raised(pill, pill.h / 2.0, if has_caption { Look::Active } else { Look::Normal });

        let mark_size = (pill.h * MARK_PER_HEIGHT).max(MARK_MIN);
        let padding = mark_size * 0.7;
        let (icon, text) = pill.inset(padding).split_left(mark_size, MARK_GAP);
        painter.mark(pod.state.mark, icon.x, icon.center_y() - mark_size / 2.0, mark_size);

        // The title gets smaller before it gets shorter.
        let fitting = [T18, T15].into_iter().find(|style| width_of(&role, style.bold()) <= text.w);
        let style = fitting.unwrap_or(T13).bold();
        let title = first_fitting(&[&role, t!("ingress-label-controller-short")], text.w, style);
        let y = text.center_y();
        let title_y = if has_caption { y - TITLE_RISE } else { y };
        painter.label((text.x, title_y), text.w, title, style);
        if has_caption {
            let captions = [t!("ingress-label-proxy"), "Pod"];
            let caption_y = y + style.size() * 0.65;
            painter.first_label((text.x, caption_y), text.w, &captions, T12.quiet());
        }
    });
}

/// Draws the controller's Pod, or its empty place with the reason.
fn draw_controller(
    scene: &mut Scene,
    board: &Board,
    ingress: &Item,
    model: &Entrypoint,
    area: Area,
) {
    let field = if model.is_gateway { "spec.gatewayClassName" } else { "spec.ingressClassName" };
    scene.painter().shows_of(area, &ingress.key, field);
    if let Some(pod) = model.controller.as_ref().and_then(|key| board.item(key)) {
        return controller_pill(scene, pod, area, rules::kind(model));
    }

    let reason = match model.class.as_str() {
        _ if board.hides_causes => t!("workload-label-cause-hidden").into(),
        _ if model.is_accepted => t!("ingress-label-no-response").into(),
        "" => t!("ingress-label-no-class").into(),
        class => t!("ingress-label-class-unserved", class),
    };
    scene.painter().placeholder(area, "");
    scene.painter().paragraph(area.inset(16.0), &reason, T13.bold().ink(Ink::Failed));
}

/// Draws the external client, and its wire to the controller.
fn draw_client(scene: &mut Scene, client: &Rc<Item>, model: &Entrypoint, places: &Places) {
    const CONTENT_H_MAX: f64 = 72.0;
    const NAME_H: f64 = 20.0;
    const HOST_H: f64 = 16.0;
    const ICON_MAX: f64 = 36.0;

    let route = places.client_wire();
    match &model.controller {
        Some(controller) => {
            scene.painter().arrow(&route, Look::Ready);
            scene.route_only(&client.key, controller, &route);
        }
        None => scene.painter().wire(&route, Look::Absent),
    }

    let heading = Heading { glyph: "k-client", caption: &model.host, name: &client.label };
    scene.object(client, places.client, PANEL_RADIUS, &mut |painter, card| {
        painter.panel(card, Look::Normal);
        let is_wide = card.w > 2.0 * card.h;
        if is_wide {
            painter.heading(card.padded(10.0, 2.0), heading);
            return;
        }

        // A narrow card stacks the icon, the host if it fits, and the name.
        let x = card.center_x();
        let content = card.centered(card.w - 2.0, (card.h - 8.0).min(CONTENT_H_MAX));
        let (name, mut icon) = content.split_bottom(NAME_H, 0.0);
        if painter.label_if_fits((x, name.y - 7.0), name.w, &model.host, T12.quiet().centered()) {
            icon.h -= HOST_H;
        }
        painter.icon((x, icon.center_y()), icon.h.min(ICON_MAX), heading.glyph);
        painter.name((x, name.center_y()), name.w, heading.name, T15.bold().centered());
    });
}

/// Names the protocol that the client uses, with a lock for HTTPS.
fn draw_protocol(scene: &mut Scene, board: &Board, ingress: &Item, model: &Entrypoint, area: Area) {
    const LOCK: f64 = 14.0;
    let children = |kind| children(board, Some(&ingress.key), kind);
    let has_tls = children(Kind::Rule).any(|rule| model!(rule, Route).is_tls);
    let has_plain = children(Kind::Rule).any(|rule| !model!(rule, Route).is_tls);
    let is_untrusted =
        children(Kind::Secret).any(|secret| super::severity(secret) >= SEVERITY_FAILING);

    let ink = match model.controller {
        None => Ink::Quiet,
        Some(_) if has_tls && is_untrusted => Ink::Failed,
        Some(_) => Ink::Ready,
    };
    let (text, lock_w) = match (has_tls, has_plain) {
        (true, false) => ("HTTPS", LOCK + 2.0),
        (true, true) => ("HTTP(S)", 0.0),
        (false, _) => ("HTTP", 0.0),
    };
    let style = T12.bold().ink(ink);
    let area = area.centered(lock_w + width_of(text, style), area.h);
    if lock_w > 0.0 {
        scene.painter().icon((area.x + LOCK / 2.0, area.center_y()), LOCK, "m-lock");
    }
    scene.painter().label((area.x + lock_w, area.center_y()), area.w, text, style);
    scene.painter().shows_of(area, &ingress.key, tls_field(model));
}

fn tls_field(model: &Entrypoint) -> &'static str {
    if model.is_gateway { "spec.listeners[*].tls" } else { "spec.tls" }
}

/// Draws a dashed arrow to the controller, with a label beside its last stretch if that is long.
fn draw_config(scene: &mut Scene, route: &[Point], label: &str, look: Look) {
    const LABEL_W: f64 = 70.0;
    const LABEL_GAP: f64 = 9.0;
    const LABEL_RISE_MAX: f64 = 20.0;
    const STRETCH_MIN: f64 = 20.0;

    scene.painter().config_arrow(route, look);
    if let [.., (_, top), (x, bottom)] = *route
        && bottom - top >= STRETCH_MIN
    {
        let y = bottom - ((bottom - top) / 2.0).min(LABEL_RISE_MAX);
        let style = T12.bold().ink(look.ink());
        scene.painter().label_if_fits((x + LABEL_GAP, y), LABEL_W, label, style);
    }
}

/// Draws the TLS Secrets that fit, failing ones first, and counts the others.
fn draw_secrets(
    scene: &mut Scene,
    board: &Board,
    ingress: &Item,
    model: &Entrypoint,
    places: &Places,
) {
    let mut secrets = slots(board, Some(&ingress.key), &[Kind::Secret]);
    secrets.retain(Option::is_some);
    let Some(worst) = secrets.iter().flatten().max_by_key(|secret| super::severity(secret)) else {
        return;
    };
    let look = Look::of_problem(worst.state.mark);

    let mut rest = places.secrets;
    let mut more = unsent(board, Some(&ingress.key), listing("Secret", &ingress.namespace, ""));
    let capacity = |h: f64| count_fitting(h, SECRET_H, SECRET_GAP).max(1);
    if more.hidden > 0 || secrets.len() > capacity(rest.h) {
        for secret in cut(&mut secrets, capacity(rest.h - MORE_H), &priority) {
            hide(&mut more, secret);
        }
    }

    for secret in secrets.into_iter().flatten() {
        let area;
        (area, rest) = rest.split_top(SECRET_H, SECRET_GAP);
        draw_secret(scene, secret, area);
        scene.painter().shows_of(area, &ingress.key, tls_field(model));
    }

    let more_h = if more.hidden > 0 { MORE_H } else { 0.0 };
    let bottom = rest.y - SECRET_GAP + more_h;
    scene.more([rest.x, rest.y, rest.w, MORE_H - SECRET_GAP], more);
    draw_config(scene, &places.certificate_wire(bottom), t!("ingress-label-certificate"), look);
}

fn draw_secret(scene: &mut Scene, secret: &Rc<Item>, area: Area) {
    const STATUS_H: f64 = 16.0;

    let look = Look::of_problem(secret.state.mark);
    let captions = [t!("ingress-label-tls-secret")];
    let card =
        Card { glyph: "k-secret", name: &secret.label, captions: &captions, ..Card::default() };
    scene.object(secret, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, look);
        let (status, title) = area.padded(8.0, 3.0).split_bottom(STATUS_H, 0.0);
        painter.card_contents(title, card);

        let short = if look == Look::Failed { t!("ingress-label-unusable") } else { "" };
        let texts = [secret.state.word.as_str(), short];
        let at = status.left_center();
        painter.first_label(at, status.w + 4.0, &texts, T12.ink(look.ink()));
    });
}
