//! Measures and draws the cards. A workload's card has its Services as bands on top, then its name,
//! its Pods, its problem and its chips.

use std::rc::Rc;

use i18n::t;
use protocol::model::application::{Card, MapItem, ProblemSource, Readiness, Role};
use protocol::{Item, Kind, Listing, Model, Overflow, StatusIcon};

use super::Level;
use super::graph::{ABOVE, BELOW, Body, Node};
use super::stubs::{STUB_GAP, STUB_H};
use crate::board::Board;
use crate::marks::{glyph_of, mark_name};
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::style::{Ink, T12, T13, TextStyle};
use crate::text::{fit, width_of};

/// The height of a band or chip row, and of a line of text.
const BAND: f64 = 22.0;
const LINE: f64 = 20.0;
const COMPACT_LINE: f64 = 18.0;
/// The height of a pill.
pub const PILL_H: f64 = 24.0;
/// The most rows of bands or of chips. The last row counts the rest.
const ROWS_MAX: usize = 3;
const PADDING: f64 = 10.0;
const NAME: TextStyle = T13.bold();
const SMALL_NAME: TextStyle = T12.bold();

/// The levels of [`severity`].
const HEALTHY: u8 = 0;
const WARNING: u8 = 1;
const FAILING: u8 = 2;

const RADIUS: f64 = 8.0;
const ENTRY_RADIUS: f64 = 14.0;
/// The minimum width of a compact card, and of any card that isn't a workload.
const SMALL_W_MIN: f64 = 124.0;
/// The height of a card with two lines.
const TWO_LINES_H: f64 = 42.0;
/// The line height on an entry point's card.
const ENTRY_LINE: f64 = 17.0;
const CHIP_H: f64 = 18.0;
/// The width of a chip apart from its name.
const CHIP_FRAME_W: f64 = 26.0;
/// The space below the last row of chips.
const CHIPS_MARGIN: f64 = 3.0;
const COMPACT_PADDING: f64 = 8.0;
/// The width of a compact card apart from its name and icons.
const COMPACT_FRAME_W: f64 = 33.0;
/// The distance between the icons that stand for chips, and their size.
const ICON_PITCH: f64 = 16.0;
const ICON_SIZE: f64 = 13.0;
const COMPACT_DOT_PITCH: f64 = 12.0;

/// A card with its children, each kind with the most severe first.
pub struct CardView<'a> {
    pub item: &'a Rc<Item>,
    pub card: &'a Card,
    services: Vec<&'a Rc<Item>>,
    pods: Vec<&'a Rc<Item>>,
    chips: Vec<&'a Rc<Item>>,
}

/// Returns how serious an item's status is.
fn severity(item: &Item) -> u8 {
    match item.state.mark {
        StatusIcon::CrashLoop | StatusIcon::Failed => FAILING,
        StatusIcon::NotReady | StatusIcon::Pending => WARNING,
        _ => HEALTHY,
    }
}

impl<'a> CardView<'a> {
    /// Returns the view of an item that is a card.
    pub fn of(board: &'a Board, item: &'a Rc<Item>) -> Option<CardView<'a>> {
        let Model::Application(MapItem::Card(card)) = &item.model else { return None };
        let children = |kinds: &[Kind]| {
            let slots = kinds.iter().flat_map(|kind| board.children(Some(&item.key), *kind));
            let mut found: Vec<&Rc<Item>> = slots.map(|slot| &slot.item).collect();
            base::sort::by_key(&mut found, |child| FAILING - severity(child));
            found
        };
        let services = children(&[Kind::Service]);
        let pods = children(&[Kind::Pod]);
        let chips = children(&[Kind::ConfigMap, Kind::Secret, Kind::Claim]);
        Some(CardView { item, card, services, pods, chips })
    }

    /// Counts the card and those of its children that affect the layout.
    pub fn parts(&self) -> usize {
        1 + self.card.calls.len() + self.services.len() + self.chips.len()
    }

    /// Returns whether the card calls the one with this key.
    pub fn calls(&self, key: &str) -> bool {
        self.card.calls.iter().any(|call| call.to == key)
    }

    /// Returns whether the card is a workload without a Service.
    pub fn is_client(&self) -> bool {
        self.card.role == Role::Workload && self.services.is_empty()
    }

    /// Returns how serious the card's status is. It's failing only if the cause is in this card.
    pub fn severity(&self) -> u8 {
        let source = self.card.problem.as_ref().map(|problem| problem.source);
        let is_stuck =
            self.item.state.mark == StatusIcon::Pending && self.card.role == Role::Workload;
        if source == Some(ProblemSource::Call) || is_stuck {
            return FAILING;
        }
        let parts = self.services.iter().chain([&self.item]).map(|item| severity(item));
        parts.max().unwrap_or(HEALTHY).max(u8::from(self.card.is_failing()))
    }

    /// Returns the text and style of the line that names the card's problem.
    fn problem(&self, level: Level) -> Option<(&'a str, TextStyle)> {
        let problem = self.card.problem.as_ref()?;
        let is_compact = level == Level::Compact;
        let style = match problem.source {
            ProblemSource::Callee if is_compact => return None,
            // The band or the Pods' icons already say it.
            ProblemSource::Service if !is_compact && !self.services.is_empty() => return None,
            ProblemSource::Object
                if !is_compact && self.item.state.mark == StatusIcon::NotReady =>
            {
                if self.card.role == Role::Workload {
                    return None;
                }
                T12.bold().ink(Ink::Warning)
            }
            ProblemSource::Callee => T12.ink(Ink::Failed),
            _ if self.severity() == FAILING => T12.bold().ink(Ink::Failed),
            _ => T12.bold().ink(Ink::Warning),
        };
        Some((&problem.text, style))
    }

    pub fn glyph(&self) -> &'static str {
        let is_gateway_api = self.card.role == Role::Entry && self.card.kind != "Ingress";
        if is_gateway_api { "k-gateway" } else { glyph_of(self.item.kind) }
    }

    /// Returns the width at which the card shows all names whole, within reason.
    pub fn named_w(&self) -> f64 {
        const W_MAX: f64 = 380.0;
        self.content_w().min(W_MAX)
    }

    fn content_w(&self) -> f64 {
        // What a chip, a band and the title need besides their text.
        const CHIP_EXTRA_W: f64 = 48.0;
        const BAND_EXTRA_W: f64 = 46.0;
        const TITLE_EXTRA_W: f64 = 42.0;

        let chips = self.chips.iter().map(|chip| width_of(&chip.name, T12) + CHIP_EXTRA_W);
        let bands = self.services.iter().map(|service| {
            width_of(self.band_name(service), T12) + width_of(&port(service), T12) + BAND_EXTRA_W
        });
        chips.chain(bands).fold(width_of(&self.item.name, NAME) + TITLE_EXTRA_W, f64::max)
    }

    fn pod_count(&self) -> usize {
        self.card.pods.iter().map(|(_, number)| *number as usize).sum()
    }

    /// Returns the ready and desired Pods, or the status of a workload that has none.
    pub fn readiness(&self, is_short: bool) -> String {
        let desired = self.card.desired;
        match self.card.readiness {
            Readiness::Ready(ready) if is_short => format!("{ready}/{desired}"),
            Readiness::Ready(ready) => t!("map-card-ready", ready, desired),
            Readiness::Status if self.card.role != Role::Workload => String::new(),
            Readiness::Status if severity(self.item) > HEALTHY => String::new(),
            Readiness::Status => self.item.state.word.clone(),
        }
    }

    /// Returns the label of a healthy Service on a workload's card.
    fn band_name(&self, service: &'a Item) -> &'a str {
        if service.name == self.item.name { "Service" } else { &service.name }
    }

    /// Returns the class of the card's outline.
    pub fn outline(&self) -> &'static str {
        match self.severity() {
            FAILING => "map-card failing",
            WARNING => "map-card warning",
            _ => "map-card",
        }
    }
}

fn port(service: &Item) -> String {
    match &service.model {
        Model::Application(MapItem::Service { ports }) if !ports.is_empty() => format!(":{ports}"),
        _ => String::new(),
    }
}

/// Returns the name of a card as seen from the namespace `here`.
pub fn pill_label(namespace: &str, name: &str, here: &str) -> String {
    if namespace == here { name.into() } else { format!("{namespace}/{name}") }
}

/// Returns a node's width, height and anchor line. The width never depends on a status.
pub fn measure(body: Body<'_>, here: &str, level: Level) -> (f64, f64, f64) {
    let (w_min, w_max) = match level {
        Level::Standard => (144.0, 208.0),
        _ => (SMALL_W_MIN, 184.0),
    };
    let view = match body {
        Body::Lane => return (0.0, 2.0, 1.0),
        Body::Pill { namespace, name, .. } => {
            let w = width_of(&pill_label(namespace, name, here), T12) + 40.0;
            return (w.min(w_max).ceil(), PILL_H, PILL_H / 2.0);
        }
        Body::Card(view) => view,
    };

    let name = &view.item.name;
    let problem_lines = f64::from(u8::from(view.problem(level).is_some()));
    let (w, h, anchor) = match view.card.role {
        Role::Workload if level == Level::Compact => {
            let icons = chip_icons(view).len() as f64;
            (
                width_of(name, SMALL_NAME) + 36.0 + ICON_PITCH * icons,
                TWO_LINES_H + COMPACT_LINE * problem_lines,
                TWO_LINES_H / 2.0,
            )
        }
        Role::Workload => {
            let w = view.content_w();
            let top = rows_height(&view.services);
            let chips_h = rows_height(&view.chips);
            let anchor = if top > 0.0 { top + 13.0 } else { 24.0 };
            (w, top + 48.0 + LINE * problem_lines + chips_h, anchor)
        }
        Role::Missing => (width_of(name, T12) + 22.0, TWO_LINES_H, TWO_LINES_H / 2.0),
        Role::Entry | Role::Service => {
            let kind_w =
                if view.card.role == Role::Entry { width_of(&view.card.kind, T12) } else { 0.0 };
            let lines = view.card.lines.iter().map(|line| width_of(line, T12) + 28.0);
            let w = lines.fold(kind_w + width_of(name, SMALL_NAME) + 48.0, f64::max);
            let h = 28.0 + ENTRY_LINE * view.card.lines.len() as f64;
            (w, h + ENTRY_LINE * problem_lines, (h / 2.0).floor())
        }
    };

    let w_min = if view.card.role == Role::Workload { w_min } else { SMALL_W_MIN };
    (w.clamp(w_min, w_max).ceil(), h, anchor)
}

/// Draws a node with its stubs.
pub fn draw(scene: &mut Scene, node: &Node<'_>, here: &str, level: Level) {
    let at @ [x, y, w, h] = [node.x, node.y - node.anchor, node.w, node.h];
    match node.body {
        Body::Lane => {}
        Body::Pill { namespace, name, is_failing, .. } => {
            pill(scene.painter(), &pill_label(namespace, name, here), is_failing, [x, y, w]);
        }
        Body::Card(view) => match view.card.role {
            Role::Workload if level == Level::Compact => compact(scene, view, at),
            Role::Workload => workload(scene, view, at, level),
            Role::Missing => missing(scene, view, at),
            Role::Entry | Role::Service => entry(scene, view, at, level),
        },
    }

    if let Some(stub) = &node.stubs[ABOVE] {
        pill(scene.painter(), &stub.label, false, [x, y - STUB_H, w]);
    }
    if let Some(stub) = &node.stubs[BELOW] {
        pill(scene.painter(), &stub.label, stub.status.is_failing(), [x, y + h + STUB_GAP, w]);
    }
}

fn pill(painter: &mut Painter, label: &str, is_failing: bool, [x, y, w]: [f64; 3]) {
    let (frame, text) = if is_failing {
        ("map-pill failing", T12.ink(Ink::Failed))
    } else {
        ("map-pill", T12.quiet())
    };
    painter.rect(x, y, w, PILL_H, PILL_H / 2.0, frame);
    painter.fitted(x + 10.0, y + 16.0, w - 32.0, label, text);
    painter.path(format!("M{} {}l6-6m-5 0h5v5", n(x + w - 18.0), n(y + 15.0)), "map-icon");
}

/// Draws a card's shadow and outline.
pub fn frame(painter: &mut Painter, view: &CardView<'_>, w: f64, h: f64, radius: f64) {
    match view.severity() {
        FAILING => painter.rect(-4.0, -4.0, w + 8.0, h + 8.0, radius + 4.0, "map-glow"),
        _ => painter.rect(-0.5, 1.0, w + 1.0, h + 1.5, radius + 1.0, "map-shadow"),
    }
    painter.rect(0.0, 0.0, w, h, radius, view.outline());
}

fn missing(scene: &mut Scene, view: &CardView<'_>, [x, y, w, h]: [f64; 4]) {
    let (outline, style) = match view.severity() {
        HEALTHY => ("map-pill", T12.quiet()),
        _ => ("map-pill failing", T12.bold().ink(Ink::Failed)),
    };
    scene.item(view.item, [x, y, w, h, RADIUS], "map-node", |painter| {
        painter.rect(0.0, 0.0, w, h, RADIUS, outline);
        painter.fitted(PADDING, 17.0, w - 2.0 * PADDING, &view.item.name, T12);
        painter.fitted(PADDING, 34.0, w - 2.0 * PADDING, &view.item.state.word, style);
    });
}

/// Draws an entry point or a Service that has its own card.
fn entry(scene: &mut Scene, view: &CardView<'_>, [x, y, w, h]: [f64; 4], level: Level) {
    let is_entry = view.card.role == Role::Entry;
    let radius = if is_entry { ENTRY_RADIUS } else { RADIUS };
    scene.item(view.item, [x, y, w, h, radius], "map-node", |painter| {
        frame(painter, view, w, h, radius);

        // The icon, the kind and the name are centered together.
        let kind = if is_entry { view.card.kind.as_str() } else { "" };
        let kind_w = if is_entry { width_of(kind, T12) + 4.0 } else { 0.0 };
        let name_w = width_of(&view.item.name, SMALL_NAME).ceil().min(w - 40.0 - kind_w);
        let left = ((w - 20.0 - kind_w - name_w) / 2.0).floor();
        painter.glyph(view.glyph(), left, 7.0, 14.0);
        painter.label_if_fits((left + 20.0, 14.0), kind_w, kind, T12.quiet());
        painter.name((left + 20.0 + kind_w, 14.0), name_w, &view.item.name, SMALL_NAME);

        let lines = view.card.lines.iter().map(|line| (line.as_str(), T12.quiet()));
        for (row, (line, style)) in lines.chain(view.problem(level)).enumerate() {
            let text = fit(line, w - 16.0, style);
            painter.text(w / 2.0, 35.5 + ENTRY_LINE * row as f64, text, style.centered());
        }
    });
}

/// Draws a workload at the standard level.
fn workload(scene: &mut Scene, view: &CardView<'_>, [x, y, w, h]: [f64; 4], level: Level) {
    let top = rows_height(&view.services);
    let inner = w - 2.0 * PADDING;
    let chips_top = h - CHIPS_MARGIN - rows_height(&view.chips);
    let readiness = view.readiness(false);
    let dots_w = inner - width_of(&readiness, T12) - 4.0;

    scene.item(view.item, [x, y, w, h, RADIUS], "map-node", |painter| {
        frame(painter, view, w, h, RADIUS);
        painter.glyph(view.glyph(), PADDING, top + 6.0, 16.0);
        painter.fitted(PADDING + 22.0, top + 18.5, inner - 20.0, &view.item.name, NAME);

        let ink = match (&view.card.readiness, severity(view.item)) {
            (Readiness::Ready(0), FAILING) => Ink::Failed,
            (Readiness::Ready(0), WARNING) => Ink::Warning,
            _ => Ink::Quiet,
        };
        painter.text(w - PADDING, top + 38.0, readiness, T12.right().ink(ink));
        if let Some((text, style)) = view.problem(level) {
            painter.fitted(PADDING, chips_top - 6.0, inner, text, style);
        }
    });

    for (row, service) in shown(&view.services).iter().enumerate() {
        band(scene, view, service, [x, y + BAND * row as f64, w], row == 0);
    }
    more(scene, view, &view.services, [x + PADDING, y + top - BAND + 2.0, inner]);

    dots(scene, view, &view.pods, [x + PADDING, y + top + 27.0, dots_w], 16.0);

    for (row, item) in shown(&view.chips).iter().enumerate() {
        chip(scene, item, [x + PADDING, y + chips_top + BAND * row as f64, inner]);
    }
    more(scene, view, &view.chips, [x + PADDING, y + h - CHIPS_MARGIN - BAND, inner]);
}

/// Returns the height of the rows for these bands or chips.
fn rows_height(all: &[&Rc<Item>]) -> f64 {
    BAND * all.len().min(ROWS_MAX) as f64
}

/// Returns the bands or chips that get a row.
fn shown<'a, 'b>(all: &'b [&'a Rc<Item>]) -> &'b [&'a Rc<Item>] {
    if all.len() > ROWS_MAX { &all[..ROWS_MAX - 1] } else { all }
}

/// Draws the button for the bands or chips that get no row.
fn more(scene: &mut Scene, view: &CardView<'_>, all: &[&Rc<Item>], [x, y, w]: [f64; 3]) {
    let hidden = &all[shown(all).len()..];
    let Some(first) = hidden.first() else { return };
    let kind = match first.kind {
        Kind::Service => "Service",
        Kind::Secret => "Secret",
        Kind::Claim => "PersistentVolumeClaim",
        _ => "ConfigMap",
    };

    let listing =
        Listing { kind: kind.into(), namespace: first.namespace.clone(), ..Listing::default() };
    let failing = hidden.iter().filter(|item| severity(item) > HEALTHY).count() as u32;
    scene.more([x, y, w, CHIP_H], Overflow { hidden: hidden.len() as u32, failing, listing });
    for item in hidden.iter() {
        scene.stand_in(&item.key, &view.item.key);
    }
}

fn band(scene: &mut Scene, view: &CardView<'_>, service: &Rc<Item>, at: [f64; 3], is_first: bool) {
    let [x, y, w] = at;
    let (fill, style, text) = match severity(service) {
        FAILING => ("map-band failing", T12.bold().ink(Ink::OnFill), service.state.word.as_str()),
        WARNING => ("map-band warning", T12.bold().ink(Ink::Warning), service.state.word.as_str()),
        _ => ("map-band", T12.quiet(), view.band_name(service)),
    };

    scene.item(service, [x, y, w, BAND, 6.0], fill, |painter| {
        // Only the first band follows the card's rounded corners.
        let r = if is_first { 7 } else { 0 };
        let right = n(w - 0.5);
        let d =
            format!("M.5 22V{r}.5q0 -{r} {r} -{r}H{}q{r} 0 {r} {r}V22Z", n(w - 0.5 - f64::from(r)));
        painter.path(d, "map-fill");
        painter.path(format!("M.5 21.5H{right}"), "map-rule");
        painter.path("M10 7h13v3h-2v6h-1.5v-6h-6v6H12v-6h-2z", "map-gate");

        // A problem matters more than the port.
        let port = port(service);
        let mut room = w - 36.0;
        let port_w = width_of(&port, style) + 6.0;
        if severity(service) == HEALTHY || width_of(text, style) + port_w <= room {
            painter.text(w - PADDING, 15.5, port, style.right());
            room -= port_w;
        }
        painter.fitted(29.0, 15.5, room, text, style);
    });
}

fn chip(scene: &mut Scene, item: &Rc<Item>, [x, y, room]: [f64; 3]) {
    let (outline, style) = match item.state.mark {
        StatusIcon::Failed => ("map-chip failing", T12.ink(Ink::Failed)),
        StatusIcon::Pending => ("map-chip warning", T12.ink(Ink::Warning)),
        StatusIcon::Off => ("map-chip absent", T12.quiet().struck()),
        _ => ("map-chip", T12.quiet()),
    };
    let w = (width_of(&item.name, style) + CHIP_FRAME_W).ceil().min(room);
    scene.item(item, [x, y, w, CHIP_H, 4.0], "map-part", |painter| {
        painter.rect(0.0, 0.0, w, CHIP_H, 4.0, outline);
        painter.glyph(chip_glyph(item), 4.0, 3.0, 12.0);
        painter.fitted(20.0, 13.0, w - CHIP_FRAME_W, &item.name, style);
    });
}

fn chip_glyph(chip: &Item) -> &'static str {
    match (severity(chip), chip.kind) {
        (FAILING, _) => "m-failed",
        (WARNING, _) => "m-pending",
        (_, Kind::Claim) => "k-volume",
        (_, kind) => glyph_of(kind),
    }
}

/// Draws one icon for each of `pods`, or a bar for all of the card's Pods if they don't fit `w`.
fn dots(scene: &mut Scene, view: &CardView<'_>, pods: &[&Rc<Item>], at: [f64; 3], pitch: f64) {
    let [x, y, w] = at;
    let total = view.pod_count();
    let side = pitch.min(14.0);
    let glyph = |mark: StatusIcon| format!("m-{}", mark_name(mark));
    if !pods.is_empty() && pods.len() as f64 * pitch <= w {
        for (i, pod) in pods.iter().enumerate() {
            let at = [x + pitch * i as f64, y, side, side, side / 2.0];
            scene.item(pod, at, "map-part", |painter| {
                painter.glyph(glyph(pod.state.mark), 0.0, 0.0, side)
            });
        }
        return;
    }

    for pod in pods.iter() {
        scene.stand_in(&pod.key, &view.item.key);
    }
    let painter = scene.painter();
    let mut left = x;
    if let ([(mark, _)], 1) = (&view.card.pods[..], total) {
        return painter.glyph_as(glyph(*mark), x, y, (side, side), "map-inert");
    }

    // Every status gets a visible share, however few Pods have it.
    const BAR_W_MAX: f64 = 96.0;
    const SEGMENT_W_MIN: f64 = 4.0;
    let shared = (w.min(BAR_W_MAX) - SEGMENT_W_MIN * view.card.pods.len() as f64).max(0.0);
    for (mark, number) in &view.card.pods {
        let part = SEGMENT_W_MIN + shared * f64::from(*number) / total as f64;
        let class = format!("map-inert map-bar {}", mark_name(*mark));
        painter.rect(left, y + side / 2.0 - 4.0, part - 1.0, 8.0, 2.5, class);
        left += part;
    }
}

/// Returns the most severe chip of each kind.
fn chip_icons<'a>(view: &CardView<'a>) -> Vec<&'a Rc<Item>> {
    let first = |kind: Kind| view.chips.iter().copied().find(|chip| chip.kind == kind);
    [Kind::Claim, Kind::Secret, Kind::ConfigMap].into_iter().filter_map(first).collect()
}

/// Draws a workload at the compact level, where one icon or port stands for all of its kind.
fn compact(scene: &mut Scene, view: &CardView<'_>, [x, y, w, h]: [f64; 4]) {
    const DOTS_MAX: usize = 5;

    let icons = chip_icons(view);
    let port = view.services.first().map(|service| port(service)).unwrap_or_default();
    let port_w = if view.services.is_empty() { 0.0 } else { width_of(&port, T12).ceil() + 6.0 };
    let dots_w = match view.pod_count() {
        count @ 0..=DOTS_MAX => COMPACT_DOT_PITCH * count as f64,
        _ => 24.0,
    };
    let has_count =
        !(1..=DOTS_MAX).contains(&view.pod_count()) || view.card.readiness == Readiness::Status;

    // The icons move to the second line if the name needs their space.
    let icons_w = ICON_PITCH * icons.len() as f64;
    let used = 16.0 + dots_w + port_w + if has_count { 64.0 } else { 0.0 };
    let is_below = width_of(&view.item.name, SMALL_NAME) + COMPACT_FRAME_W + icons_w > w
        && used + icons_w <= w;
    let [above_w, below_w] = if is_below { [0.0, icons_w] } else { [icons_w, 0.0] };
    let (icon_x, icon_y) = if is_below { (w - 21.0 - port_w, 23.5) } else { (w - 21.0, 5.0) };

    scene.item(view.item, [x, y, w, h, RADIUS], "map-node", |painter| {
        frame(painter, view, w, h, RADIUS);
        painter.glyph(view.glyph(), COMPACT_PADDING, 5.0, 14.0);
        painter.fitted(27.0, 16.0, w - COMPACT_FRAME_W - above_w, &view.item.name, SMALL_NAME);
        if has_count {
            let left = COMPACT_PADDING + dots_w + dots_w.min(4.0);
            painter.fitted(
                left,
                34.0,
                w - left - 5.0 - port_w - below_w,
                &view.readiness(true),
                T12.quiet(),
            );
        }
        if let Some((text, style)) = view.problem(Level::Compact) {
            painter.fitted(COMPACT_PADDING, 52.0, w - 14.0, text, style);
        }
    });

    dots(scene, view, &view.pods, [x + COMPACT_PADDING, y + 24.0, dots_w], COMPACT_DOT_PITCH);
    for (index, chip) in icons.iter().enumerate() {
        let bounds =
            [x + icon_x - ICON_PITCH * index as f64, y + icon_y, ICON_SIZE, ICON_SIZE, 3.0];
        scene.item(chip, bounds, "map-part", |painter| {
            painter.glyph(chip_glyph(chip), 0.0, 0.0, ICON_SIZE)
        });
    }

    if let Some(service) = view.services.first() {
        let bounds = [x + w - 5.0 - port_w, y + 22.0, port_w, 16.0, 4.0];
        scene.item(service, bounds, "map-part", |painter| {
            painter.rect(0.0, 0.0, port_w, 16.0, 4.0, "hit");
            painter.text(port_w - 3.0, 12.0, port, T12.right().quiet());
        });
    }

    let other_chips =
        view.chips.iter().filter(|chip| icons.iter().all(|icon| icon.key != chip.key));
    for item in other_chips.chain(view.services.iter().skip(1)) {
        scene.stand_in(&item.key, &view.item.key);
    }
}
