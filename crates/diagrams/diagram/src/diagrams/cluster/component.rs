//! The look of a Kubernetes component: a closed, dark box, which is a dashed outline while the
//! component is stopped.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Model};

use super::runs;
use crate::area::Area;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::style::{Ink, T12, T13, T14, T15, T18, TextStyle};
use crate::text::{fitting_style, lines, width_of};

pub const RADIUS: f64 = 8.0;
const NAME: TextStyle = T13.bold();
const SHORT_NAME: TextStyle = T12.bold();
/// From this height, a box has space for a caption below the name.
const CAPTION_FROM_H: f64 = 32.0;
/// From this height, its name is larger.
const LARGE_FROM_H: f64 = 48.0;
/// The width of an etcd member, with its full and its short name.
const MEMBER_W: f64 = 68.0;
const MEMBER_W_SHORT: f64 = 30.0;
/// The space on both sides of a full and of a short name together.
const NAME_MARGINS: f64 = 20.0;
const SHORT_NAME_MARGINS: f64 = 9.0;
/// The same for any text, at the least.
const TEXT_MARGINS: f64 = 4.0;
/// From this height, a pill on a node has the usual size of name.
const LARGE_PILL_FROM_H: f64 = 24.0;

/// How a component is named.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Naming {
    /// By its process, with its role: `kube-scheduler`.
    Full,
    /// As in a sentence, on up to two lines: `scheduler`.
    Short,
}

/// Returns the width of a box that shows a component's whole name.
pub fn width(item: &Item, naming: Naming) -> f64 {
    match naming {
        Naming::Full if is_etcd_member(item) => MEMBER_W,
        Naming::Full => width_of(&item.label, NAME).max(width_of(role(item), T12)) + NAME_MARGINS,
        Naming::Short if is_etcd_member(item) => MEMBER_W_SHORT,
        Naming::Short => {
            let name = short_name(item);
            let (first, last) = name.rsplit_once(' ').unwrap_or((&name, ""));
            width_of(first, SHORT_NAME).max(width_of(last, SHORT_NAME)) + SHORT_NAME_MARGINS
        }
    }
}

/// Draws a component with its name, and its role if that fits.
pub fn draw(scene: &mut Scene, item: &Rc<Item>, area: Area, naming: Naming) {
    scene.item(item, [area.x, area.y, area.w, area.h, RADIUS], "part", |painter| {
        let area = area.local();
        let [name_color, caption_color] = draw_box(painter, item, area, RADIUS);
        let x = area.center_x();
        let y = area.center_y();
        let text_w = area.w - TEXT_MARGINS;

        let (name, style) = match naming {
            Naming::Full if area.h >= LARGE_FROM_H => {
                (item.label.clone(), fitting_style(&item.label, text_w - 12.0, &[T15.bold(), NAME]))
            }
            Naming::Full => (item.label.clone(), NAME),
            Naming::Short
                if width_of(&item.label, SHORT_NAME) <= text_w && is_etcd_member(item) =>
            {
                (item.label.clone(), SHORT_NAME)
            }
            Naming::Short => (short_name(item), SHORT_NAME),
        };

        let style = style.centered().ink(name_color);
        let name = lines(&name, text_w, style, 2);
        if let [first, second] = name.as_slice() {
            painter.label((x, y - 7.0), text_w, first, style);
            return painter.label((x, y + 6.5), text_w, second, style);
        }

        let offset = (area.h * 0.2).clamp(7.0, 10.0);
        let caption = match naming {
            _ if !runs(item) => t!("plane-unplugged"),
            // Some roles wouldn't fit, and the row looks better with none.
            Naming::Short if !is_etcd_member(item) => "",
            _ => role(item),
        };
        let caption_style = T12.centered().ink(caption_color);
        let has_caption = area.h >= CAPTION_FROM_H
            && painter.label_if_fits(
                (x, y + offset),
                text_w - TEXT_MARGINS,
                caption,
                caption_style,
            );
        painter.label((x, if has_caption { y - offset } else { y }), text_w, &name[0], style);
    });
}

/// Draws a kubelet or kube-proxy as a pill with its name.
pub fn draw_on_node(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let radius = area.h / 2.0;
    scene.item(item, [area.x, area.y, area.w, area.h, radius], "part", |painter| {
        let area = area.local();
        let [color, _] = draw_box(painter, item, area, radius);
        let style = if area.h >= LARGE_PILL_FROM_H { NAME } else { SHORT_NAME };
        let at = area.center();
        painter.label(at, area.w - TEXT_MARGINS, &item.label, style.centered().ink(color));
    });
}

/// Draws the API server as a wide bar, with its role beside its name if both fit in `text_w`.
/// Returns the width that they take, which doesn't change when it stops.
pub fn draw_api_server(scene: &mut Scene, item: &Rc<Item>, area: Area, text_w: f64) -> f64 {
    const GAP: f64 = 12.0;

    let (style, caption_style) = match area.h {
        44.0.. => (T18.bold(), T14),
        36.0.. => (T15.bold(), T13),
        _ => (NAME, T12),
    };

    let name_end = GAP + width_of(&item.label, style);
    let caption_end = |caption| name_end + GAP + width_of(caption, caption_style);
    let stopped = t!("plane-unplugged");
    let has_role = caption_end(role(item)) <= text_w;
    let end = caption_end(if has_role { role(item) } else { stopped });

    scene.item(item, [area.x, area.y, area.w, area.h, RADIUS], "part", |painter| {
        let [name_color, caption_color] = draw_box(painter, item, area.local(), RADIUS);
        let y = area.h / 2.0;
        painter.label((GAP, y), area.w - GAP, &item.label, style.ink(name_color));

        let caption = if runs(item) { role(item) } else { stopped };
        let x = name_end + GAP;
        painter.label_if_fits((x, y + 1.0), end - x, caption, caption_style.ink(caption_color));
    });
    end
}

/// Draws the box, and returns the colors of its name and its caption.
fn draw_box(painter: &mut Painter, item: &Item, area: Area, radius: f64) -> [Ink; 2] {
    if !runs(item) {
        painter.rounded(area, radius, "machine off");
        return [Ink::Normal, Ink::Failed];
    }

    painter.rounded(area, radius, if is_leader(item) { "machine leader" } else { "machine" });
    [Ink::OnSteel, Ink::OnSteelQuiet]
}

/// Returns whether an etcd member is the Raft leader.
pub fn is_leader(member: &Item) -> bool {
    member.model == Model::EtcdLeader
}

/// Returns whether a component is one of several etcd members.
fn is_etcd_member(item: &Item) -> bool {
    item.kind == Kind::Etcd && item.key != super::plane::ETCD
}

fn role(item: &Item) -> &str {
    match item.kind {
        Kind::ApiServer => t!("plane-api-server-role"),
        Kind::ControllerManager => t!("plane-controller-manager-role"),
        Kind::Scheduler => t!("plane-scheduler-role"),
        Kind::CloudControllerManager => t!("plane-cloud-controller-manager-role"),
        Kind::Etcd if is_etcd_member(item) => &item.state.word,
        Kind::Etcd => t!("plane-etcd-role"),
        _ => "",
    }
}

fn short_name(item: &Item) -> String {
    match item.kind {
        Kind::ControllerManager => t!("plane-controller-manager-short").into(),
        Kind::Scheduler => t!("plane-scheduler-short").into(),
        Kind::CloudControllerManager => t!("plane-cloud-short").into(),
        // The member's number can then go on a second line.
        Kind::Etcd => item.label.replace('-', " "),
        _ => item.label.clone(),
    }
}
