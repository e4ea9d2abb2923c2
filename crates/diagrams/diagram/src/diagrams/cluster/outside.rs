//! What talks to the control plane from outside the cluster: kubectl, and the cloud provider with
//! its load balancers.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::runs;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PANEL_RADIUS, REGION_RADIUS};
use crate::style::{Ink, T12, T13, TextStyle};
use crate::text::width_of;

const KUBECTL: &str = "client/kubectl";
/// The size of kubectl beside the control plane, and above it.
const KUBECTL_W: f64 = 54.0;
const STACKED_KUBECTL_W: f64 = 84.0;
const STACKED_KUBECTL_H: f64 = 22.0;
const KUBECTL_RADIUS: f64 = 6.0;
/// The cloud provider's share of the width beside the control plane, and its limits.
const PROVIDER_W_SHARE: f64 = 0.18;
const PROVIDER_W_MIN: f64 = 112.0;
const PROVIDER_W_MAX: f64 = 200.0;
const STACKED_PROVIDER_H: f64 = 46.0;
/// The length of the arrow to the cloud provider.
const ARROW_W: f64 = 16.0;
const PADDING: f64 = 6.0;
const GAP: f64 = 8.0;
/// The share of the provider that its title gets, beside and above the load balancer.
const TITLE_W_SHARE: f64 = 0.48;
const TITLE_H_SHARE: f64 = 0.46;
/// Where kubectl's wire meets the API server, from its left edge.
const STACKED_WIRE_X: f64 = 6.0;
const WIRE_X: f64 = 16.0;

const KUBECTL_NAME_H: f64 = 16.0;
const KUBECTL_ICON_MAX: f64 = 30.0;
const TIGHT_PADDING: f64 = 4.0;

/// The places of the control plane and its neighbors.
pub struct Places {
    pub plane: Area,
    kubectl: Area,
    provider: Area,
    /// Whether the neighbors are above the control plane instead of beside it.
    is_stacked: bool,
}

impl Places {
    /// Divides the top of an area, for a control plane that is `height` high.
    pub fn around(board: &Board, area: Area, height: f64) -> Places {
        let has_provider = board.root(Kind::Provider).is_some();

        if area.is_narrow() {
            let (above, rest) = area.split_top(
                if has_provider { STACKED_PROVIDER_H } else { STACKED_KUBECTL_H },
                PADDING,
            );
            let (kubectl, provider) = above.split_left(STACKED_KUBECTL_W, GAP);
            return Places {
                plane: Area { h: height, ..rest },
                kubectl,
                provider,
                is_stacked: true,
            };
        }

        let (kubectl, rest) = Area { h: height, ..area }.split_left(KUBECTL_W, GAP);
        let (provider, plane) = if has_provider {
            rest.split_right(
                (area.w * PROVIDER_W_SHARE).clamp(PROVIDER_W_MIN, PROVIDER_W_MAX),
                ARROW_W,
            )
        } else {
            (Area::default(), rest)
        };
        Places { plane, kubectl, provider, is_stacked: false }
    }
}

/// Draws kubectl with its wire to the API server's bar.
pub fn draw_kubectl(
    scene: &mut Scene,
    board: &Board,
    api_server: &Item,
    places: &Places,
    bar: Area,
    wire_h: f64,
) {
    let Some(kubectl) = board.item(KUBECTL) else { return };

    let (area, points) = if places.is_stacked {
        let area = places.kubectl.split_bottom(STACKED_KUBECTL_H, 0.0).0;
        let x = bar.x + STACKED_WIRE_X;
        (area, vec![(x, area.bottom()), (x, bar.y + 2.0)])
    } else {
        // The labels of writes follow the wire, so it stays between the rows of text.
        let area = Area { h: bar.y - wire_h - places.kubectl.y, ..places.kubectl };
        let area = area.split_bottom(area.h.min(KUBECTL_W), 0.0).0;
        let x = area.center_x();
        let y = bar.y - wire_h / 2.0;
        let end_x = bar.x + WIRE_X;
        (area, vec![(x, area.bottom()), (x, y), (end_x, y), (end_x, bar.y)])
    };
    scene.way(KUBECTL, &api_server.key, &points, super::wire_class(runs(api_server)));

    scene.item(kubectl, [area.x, area.y, area.w, area.h, KUBECTL_RADIUS], "client", |painter| {
        let area = area.local();
        painter.rounded(area, KUBECTL_RADIUS, "hit");
        if places.is_stacked {
            painter.icon((12.0, area.center_y()), STACKED_KUBECTL_H, "k-client");
            const NAME_X: f64 = 27.0;
            return painter.label(
                (NAME_X, area.center_y()),
                area.w - NAME_X,
                &kubectl.label,
                T13.bold(),
            );
        }

        let (name, above) = area.split_bottom(KUBECTL_NAME_H, 0.0);
        let size = (above.h - 2.0).min(KUBECTL_ICON_MAX);
        painter.icon((area.center_x(), name.y - size / 2.0), size, "k-client");
        let at = (area.center_x(), name.center_y());
        painter.label(at, area.w, &kubectl.label, T13.bold().centered());
    });
}

/// Draws the cloud provider, and the arrow to it from the cloud controller manager. Returns where
/// the wire from its load balancers starts, if one of them has an address.
pub fn draw_provider(scene: &mut Scene, board: &Board, places: &Places) -> Option<Point> {
    let provider = &board.root(Kind::Provider)?.item;
    let area = places.provider;
    let divide = |area: Area| {
        if places.is_stacked {
            area.padded(PADDING, TIGHT_PADDING).split_left(area.w * TITLE_W_SHARE, TIGHT_PADDING)
        } else {
            area.padded(PADDING, PADDING).split_top((area.h - 2.0 * PADDING) * TITLE_H_SHARE, 2.0)
        }
    };

    let balancers: Vec<&Rc<Item>> = children(board, Some(&provider.key), Kind::Object).collect();
    scene.object(provider, area, REGION_RADIUS, &mut |painter, area| {
        painter.region(area, Look::Absent);

        let (title, rest) = divide(area);
        let caption = if runs(provider) {
            (t!("plane-provider-role"), T12.quiet())
        } else {
            (t!("plane-unplugged"), T12.ink(Ink::Failed))
        };
        draw_title(painter, title, "k-cloud", &provider.label, caption);
        if balancers.is_empty() {
            painter.paragraph(rest, t!("plane-no-load-balancer"), T12.quiet());
        }
    });
    draw_cloud_arrow(scene, board, provider, places);

    // One card stands for all load balancers, and shows one that has no address yet, if any.
    let (_, card) = divide(area);
    let is_pending = |balancer: &Item| balancer.state.mark == StatusIcon::Pending;
    let shown = balancers.iter().find(|balancer| is_pending(balancer)).or(balancers.first())?;
    scene.object(shown, card, PANEL_RADIUS, &mut |painter, card| {
        painter.panel(card, if is_pending(shown) { Look::Absent } else { Look::Normal });

        let name = match balancers.len() - 1 {
            _ if is_pending(shown) => format!("{}: {}", shown.label, shown.state.word),
            0 => shown.label.clone(),
            others => format!("{} +{others}", shown.label),
        };
        let caption = (t!("plane-load-balancer"), T12.quiet());
        draw_title(painter, card.inset(TIGHT_PADDING), "k-load-balancer", &name, caption);
    });

    balancers.iter().any(|balancer| !is_pending(balancer)).then_some(card.right_center())
}

fn draw_cloud_arrow(scene: &mut Scene, board: &Board, provider: &Item, places: &Places) {
    let Some(manager) = board.root(Kind::CloudControllerManager).map(|slot| &slot.item) else {
        return;
    };
    let Some(from) = scene.figure(&manager.key).map(|figure| figure.area()) else { return };

    let points = if places.is_stacked {
        [(from.center_x(), from.y), (from.center_x(), places.provider.bottom())]
    } else {
        [from.right_center(), (places.provider.x, from.center_y())]
    };
    let look = if runs(manager) && runs(provider) { Look::Normal } else { Look::Failed };
    scene.painter().arrow(&points, look);
    scene.route_only(&manager.key, &provider.key, &points);
}

/// Draws a name below a caption with its style, after an icon if there is space for one.
fn draw_title(
    painter: &mut Painter,
    area: Area,
    glyph: &'static str,
    name: &str,
    (caption, style): (&str, TextStyle),
) {
    const ICON: f64 = 24.0;
    /// How far the caption and the name are from the middle.
    const CAPTION_RISE: f64 = 7.5;
    const NAME_DROP: f64 = 7.0;

    let y = area.center_y();
    let (icon, mut text) = area.split_left(ICON + PADDING, TIGHT_PADDING);
    if width_of(caption, style) <= text.w {
        painter.icon((icon.center_x(), y), ICON, glyph);
    } else {
        text = area.inset(3.0);
    }

    let has_caption = painter.label_if_fits((text.x, y - CAPTION_RISE), text.w, caption, style);
    painter.name((text.x, if has_caption { y + NAME_DROP } else { y }), text.w, name, T13.bold());
}
