//! Draws the Pods of a node, and those that wait for one.
//!
//! The pills have the usual shape. Unlike other diagrams' pills, they can do without Kubernetes' words,
//! keep their knob at any size, and can contain a file.

use std::rc::Rc;

use i18n::t;
use protocol::model::shop::{self, Failure, Part, VERSIONS};
use protocol::{Item, Kind, Overflow, StatusIcon};

use super::{Shop, files, part};
use crate::area::{Area, count_fitting};
use crate::diagrams::area::of_kind;
use crate::diagrams::fitting::{Slots, cut, priority};
use crate::diagrams::overflow::{hide, listing};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, REGION_RADIUS, VERSION_COLORS, pod_status, short_status};
use crate::style::{Ink, T12, T13, T14, T15, T18, T24, TextStyle};
use crate::text::width_of;

/// The gap between two Pods, in which a wire ends: in a wide row, and in a narrow one.
const GAP: f64 = 20.0;
const NARROW_GAP: f64 = 13.0;
const WIDE_ROW_FROM_W: f64 = 330.0;
const POD_W_MIN: f64 = 70.0;
/// The greatest width of a Pod, as a multiple of its height, and in any case.
const ASPECT_MAX: f64 = 3.6;
const POD_W_ALLOWED: f64 = 190.0;
const MORE_W: f64 = 34.0;
const MORE_H: f64 = 26.0;
/// With less space for its text, a pill leaves out its icon.
const TEXT_W_MIN: f64 = 50.0;
const TEXT_GAP: f64 = 5.0;
/// The most of its text's width that a pill with a file keeps for its name.
const NAME_SHARE: f64 = 0.5;

/// The sizes inside a pill that is at least `height` high.
struct PillSize {
    height: f64,
    padding: f64,
    icon: f64,
    name: TextStyle,
    status: TextStyle,
    knob_radius: f64,
}

/// The sizes of pills, largest first. Below the height of the last, a pill has only one line.
const SIZES: [PillSize; 4] = [
    PillSize { height: 68.0, padding: 20.0, icon: 28.0, name: T24, status: T18, knob_radius: 17.0 },
    PillSize { height: 42.0, padding: 11.0, icon: 18.0, name: T15, status: T13, knob_radius: 14.0 },
    PillSize { height: 36.0, padding: 8.0, icon: 15.0, name: T13, status: T12, knob_radius: 13.0 },
    PillSize { height: 30.0, padding: 7.0, icon: 14.0, name: T12, status: T12, knob_radius: 11.0 },
];

/// What a pill says about its Pod.
struct Pill<'a> {
    item: &'a Item,
    model: &'a shop::Pod,
    name: String,
    /// The image's tag, if that is shown.
    version: Option<&'a str>,
    status: Status<'a>,
}

/// A Pod's state as its customers experience it.
struct Status<'a> {
    icon: StatusIcon,
    look: Look,
    ink: Ink,
    /// The words for it, longest first.
    words: [&'a str; 2],
}

/// Returns a Pod's model.
pub fn model(item: &Item) -> Option<&shop::Pod> {
    match part(item)? {
        Part::Pod(pod) => Some(pod),
        _ => None,
    }
}

/// Draws Pods side by side, followed by the count of those that don't fit or weren't sent.
pub fn row(scene: &mut Scene, shop: &Shop<'_>, pods: &[&Rc<Item>], area: Area, unsent: Overflow) {
    let gap = if area.w >= WIDE_ROW_FROM_W { GAP } else { NARROW_GAP };
    let mut hidden = unsent;
    let mut free = area;
    let mut slots: Slots<'_> = pods.iter().copied().map(Some).collect();
    if hidden.hidden > 0 || pods.len() > count_fitting(area.w, POD_W_MIN, gap).max(1) {
        let (more, rest) = area.split_right(MORE_W, TEXT_GAP);
        free = rest;
        for pod in cut(&mut slots, count_fitting(free.w, POD_W_MIN, gap).max(1), &priority) {
            hide(&mut hidden, pod);
        }
        let more = more.centered(MORE_W, MORE_H);
        scene.more([more.x, more.y, more.w, more.h], hidden);
    }

    let count = slots.len() as f64;
    let has_file = pods.iter().any(|pod| model(pod).is_some_and(|pod| pod.file.is_some()));
    let w_max = if has_file { free.w } else { (ASPECT_MAX * area.h).max(POD_W_ALLOWED) };
    let w = ((free.w + gap) / count - gap).min(w_max);
    for (index, pod) in slots.into_iter().flatten().enumerate() {
        draw(scene, shop, pod, Area { x: free.x + index as f64 * (w + gap), w, ..free });
    }
}

/// Draws the Pods that have no node, with the scheduler's reason for the first.
pub fn waiting_area(scene: &mut Scene, shop: &Shop<'_>, area: Area) {
    const TITLE_FROM_H: f64 = 80.0;
    const TEXT_H: f64 = 38.0;
    const PODS_SHARE: f64 = 0.52;

    let (text, pods) = if area.h >= TITLE_FROM_H {
        area.padded(12.0, 8.0).split_top(TEXT_H, 2.0)
    } else {
        let (pods, text) = area.padded(6.0, 3.0).split_left(area.w * PODS_SHARE, 8.0);
        (text, pods)
    };

    let painter = scene.painter();
    painter.rounded(area, REGION_RADIUS, "shape-region is-absent");
    let reason = if shop.has_names { shop.waiting[0].state.note.as_str() } else { "" };
    let title =
        if shop.has_names { t!("shop-label-waiting") } else { t!("shop-label-waiting-plain") };
    let style = if text.h >= TEXT_H { T14 } else { T12 };
    let (first, second) =
        text.split_top(if reason.is_empty() { text.h } else { text.h / 2.0 }, 0.0);
    painter.label(first.left_center(), first.w, title, style.bold());
    painter.label(second.left_center(), second.w, reason, style.ink(Ink::Warning));

    let unsent = Overflow { listing: listing("Pod", shop.namespace(), ""), ..Overflow::default() };
    row(scene, shop, &shop.waiting, pods, unsent);
}

fn draw(scene: &mut Scene, shop: &Shop<'_>, item: &Rc<Item>, area: Area) {
    let Some(pill) = Pill::of(shop, item) else { return };
    let class = match pill.version {
        Some(version) => {
            scene.counted_in.push((area, vec![VERSIONS.into()]));
            let sum: i64 = version.bytes().map(i64::from).sum();
            format!("capsule version version-{}", (sum + 2) % VERSION_COLORS)
        }
        None => "capsule".into(),
    };

    let radius = area.h / 2.0;
    scene.item(item, [area.x, area.y, area.w, area.h, radius], class, |painter| {
        painter.raised(area.local(), radius, pill.status.look);
        pill.draw(painter, area.local());
    });
}

impl<'a> Pill<'a> {
    fn of(shop: &Shop<'a>, item: &'a Item) -> Option<Pill<'a>> {
        let model = model(item)?;
        let is_sibling =
            |other: &&Rc<Item>| self::model(other).is_some_and(|it| it.family == model.family);
        let name = if shop.has_names {
            item.label.clone()
        } else if of_kind(shop.board, Kind::Pod).filter(is_sibling).count() > 1 {
            format!("{} {}", model.family, model.suffix).trim_end().to_owned()
        } else {
            model.family.clone()
        };

        let node = item.parent.as_deref().and_then(|key| shop.board.item(key));
        let is_lost = node.is_some_and(|node| node.state.mark == StatusIcon::Off);
        let status = if is_lost { Status::lost(shop) } else { Status::of(shop, item, model) };
        let version = (shop.has_versions && !model.version.is_empty()).then_some(&*model.version);
        Some(Pill { item, model, name, version, status })
    }

    fn draw(&self, painter: &mut Painter, area: Area) {
        let handle = self.item.delete_handle();
        let size = self.size(area, handle.is_some());
        let radius = size.knob_radius.min(area.h / 2.0 - 1.0);
        let knob_x = area.right() - (area.h / 2.0).min(radius + size.padding / 2.0);
        painter.knob((knob_x, area.center_y()), radius, handle.as_ref());

        let right =
            if handle.is_some() { knob_x - radius - 1.0 } else { area.right() - size.padding };
        let mut text = Area { x: size.padding, w: right - size.padding, ..area };
        let (icon, after_icon) = text.split_left(size.icon, TEXT_GAP);
        // The second line shows the status too, so there the icon gives way to the whole name.
        let name_w = width_of(&self.name, size.name.bold());
        let is_in_the_way = area.h >= size.height && after_icon.w < name_w && name_w <= text.w;
        if after_icon.w >= TEXT_W_MIN && !is_in_the_way {
            painter.mark(self.status.icon, icon.x, icon.center_y() - size.icon / 2.0, size.icon);
            text = after_icon;
        }

        if let Some(file) = &self.model.file
            && text.w * NAME_SHARE >= TEXT_W_MIN
        {
            let name_w = name_w.max(2.0 * TEXT_W_MIN);
            let (name, rest) = text.split_left(name_w.min(text.w * NAME_SHARE), TEXT_GAP);
            files::in_box(painter, Area { w: rest.w - TEXT_GAP, ..rest.padded(0.0, 4.0) }, file);
            text = name;
        }
        self.draw_text(painter, text, size);
    }

    fn draw_text(&self, painter: &mut Painter, area: Area, size: &PillSize) {
        let ink = if self.status.look == Look::Absent { Ink::Quiet } else { Ink::Normal };
        let name_style = size.name.bold().ink(ink);
        let y = area.center_y();
        if area.h < size.height {
            return painter.name((area.x, y), area.w, &self.name, name_style);
        }
        painter.name((area.x, y - size.status.size() * 0.6), area.w, &self.name, name_style);

        // The version matters more than the words, because the icon shows the status too.
        let [long, short] = self.status.words;
        let texts = match self.version {
            Some(tag) => vec![format!("{tag} · {long}"), format!("{tag} · {short}"), tag.into()],
            None => vec![long.into(), short.into()],
        };
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        let at = (area.x, y + size.name.size() * 0.6);
        painter.first_label(at, area.w, &texts, size.status.ink(self.status.ink));
    }

    /// Returns the largest size at which the whole name fits, or else the smallest.
    fn size(&self, area: Area, has_knob: bool) -> &'static PillSize {
        let fits = |size: &&PillSize| {
            let knob_w = if has_knob { 2.0 * size.knob_radius } else { 0.0 };
            let frame_w = 2.0 * size.padding + size.icon + TEXT_GAP + knob_w;
            size.height <= area.h && frame_w + width_of(&self.name, size.name.bold()) <= area.w
        };
        SIZES.iter().find(fits).unwrap_or(&SIZES[SIZES.len() - 1])
    }
}

impl<'a> Status<'a> {
    /// Returns the status of a Pod whose node has no power, whatever the API says about it.
    fn lost(shop: &Shop<'_>) -> Status<'a> {
        let words = if shop.has_names {
            [t!("shop-label-lost"), t!("shop-label-lost-short")]
        } else {
            [t!("shop-label-closed"); 2]
        };
        Status { icon: StatusIcon::Off, look: Look::Absent, ink: Ink::Quiet, words }
    }

    fn of(shop: &Shop<'_>, item: &'a Item, model: &shop::Pod) -> Status<'a> {
        let icon = item.state.mark;
        if icon == StatusIcon::Ready
            && let Some(failure) = model.failure
        {
            let [long, short] = match failure {
                Failure::Refused => [t!("shop-label-ready-refusing"), t!("shop-label-refusing")],
                Failure::Late => [t!("shop-label-ready-slow"), t!("shop-label-slow")],
                Failure::Error => [t!("shop-label-ready-failing"), t!("shop-label-failing")],
            };
            // "Ready" is one of Kubernetes' words.
            let words = [if shop.has_names { long } else { short }, short];
            return Status { icon, look: Look::Failed, ink: Ink::Failed, words };
        }

        let words = match icon {
            StatusIcon::Creating if !item.state.word.starts_with("Init:") || !shop.has_names => {
                [t!("drawing-pod-starting"); 2]
            }
            _ if shop.has_names => [pod_status(item), short_status(item)],
            StatusIcon::Ready => [t!("shop-label-open"); 2],
            StatusIcon::Pending => [t!("shop-label-pending"); 2],
            StatusIcon::Terminating => [t!("shop-label-closing"); 2],
            _ => [t!("shop-label-closed"); 2],
        };
        let problem = Look::of_problem(icon);
        let look = match icon {
            StatusIcon::Terminating => Look::Absent,
            _ if problem == Look::Failed => Look::Failed,
            _ => Look::Normal,
        };
        let ink = if icon == StatusIcon::Creating { Ink::Creating } else { problem.ink() };
        Status { icon, look, ink, words }
    }
}
