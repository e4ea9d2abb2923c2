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

/// The levels of [`severity`].
const HEALTHY: u8 = 0;
const WARNING: u8 = 1;
const FAILING: u8 = 2;

const NAME: TextStyle = T13.bold();
const SMALL_NAME: TextStyle = T12.bold();
const RADIUS: f64 = 8.0;
const PADDING: f64 = 10.0;
/// How far the glow of a failing card reaches.
const GLOW: f64 = 4.0;
/// The range of widths of a standard workload, and of any other card.
const STANDARD_W_MIN: f64 = 144.0;
const STANDARD_W_MAX: f64 = 208.0;
const SMALL_W_MIN: f64 = 124.0;
const SMALL_W_MAX: f64 = 184.0;
/// The height of a card with two lines, and their baselines.
const TWO_LINES_H: f64 = 42.0;
const FIRST_BASELINE: f64 = 17.0;
const SECOND_BASELINE: f64 = 34.0;
/// The icon of a compact card or an entry point.
const SMALL_KIND_ICON: f64 = 14.0;
/// The width of a missing Service's card apart from its name.
const MISSING_FRAME_W: f64 = 22.0;

// A standard workload. Positions are measured from the bottom of its bands.
const BODY_H: f64 = 48.0;
const LINE: f64 = 20.0;
const KIND_ICON: f64 = 16.0;
const KIND_ICON_W: f64 = 22.0;
const KIND_ICON_Y: f64 = 6.0;
const NAME_BASELINE: f64 = 18.5;
const READINESS_BASELINE: f64 = 38.0;
/// Where wires meet it, without bands and with them.
const ANCHOR_Y: f64 = 24.0;
const BANDED_ANCHOR_Y: f64 = 13.0;

// The Pods' icons, or the bar that replaces them.
const DOTS_Y: f64 = 27.0;
const DOTS_GAP: f64 = 4.0;
const DOT_PITCH: f64 = 16.0;
const DOT_SIZE_MAX: f64 = 14.0;
const BAR_H: f64 = 8.0;

/// The height of a row with a band or a chip.
const BAND: f64 = 22.0;
/// The most rows of bands or of chips. The last row counts the rest.
const ROWS_MAX: usize = 3;

// A Service's band.
const BAND_RADIUS: f64 = 6.0;
const BAND_BASELINE: f64 = 15.5;
const BAND_TEXT_X: f64 = 29.0;
const BAND_FRAME_W: f64 = 36.0;
const PORT_GAP: f64 = 6.0;

// The chip of a ConfigMap, Secret or PVC.
const CHIP_H: f64 = 18.0;
const CHIP_RADIUS: f64 = 4.0;
const CHIP_ICON: f64 = 12.0;
const CHIP_TEXT_X: f64 = 20.0;
const CHIP_BASELINE: f64 = 13.0;
const CHIP_FRAME_W: f64 = 26.0;
/// The space below the last row of chips.
const CHIPS_MARGIN: f64 = 3.0;

// A compact workload.
const COMPACT_PADDING: f64 = 8.0;
const COMPACT_MARGIN: f64 = 5.0;
const COMPACT_LINE: f64 = 18.0;
const COMPACT_NAME_X: f64 = 27.0;
const COMPACT_NAME_BASELINE: f64 = 16.0;
const COMPACT_PROBLEM_BASELINE: f64 = 52.0;
/// Its width apart from its name and icons.
const COMPACT_FRAME_W: f64 = 33.0;

// The second line of a compact workload.
const COMPACT_DOTS_Y: f64 = 24.0;
const COMPACT_DOT_PITCH: f64 = 12.0;
const COMPACT_BAR_W: f64 = 24.0;
const COMPACT_COUNT_W: f64 = 64.0;
const COMPACT_PORT_Y: f64 = 22.0;
const COMPACT_PORT_H: f64 = 16.0;

// The icons that stand for its chips, on its first line or its second.
const ICON_SIZE: f64 = 13.0;
const ICON_PITCH: f64 = 16.0;
const COMPACT_ICONS_INSET: f64 = 21.0;
const COMPACT_ICONS_Y: f64 = 5.0;
const COMPACT_ICONS_BELOW_Y: f64 = 23.5;

// An entry point, or a Service with its own card.
const ENTRY_RADIUS: f64 = 14.0;
const ENTRY_ICON_W: f64 = 20.0;
const ENTRY_TITLE_H: f64 = 28.0;
const ENTRY_TITLE_Y: f64 = 14.0;
const ENTRY_TITLE_FRAME_W: f64 = 48.0;
const ENTRY_LINE: f64 = 17.0;
const ENTRY_LINES_BASELINE: f64 = 35.5;
const ENTRY_LINE_FRAME_W: f64 = 28.0;

/// The height of the pill that stands for a card elsewhere.
pub const PILL_H: f64 = 24.0;
const PILL_BASELINE: f64 = 16.0;
/// Its width apart from its label, and the least that is left of that in a narrow pill.
const PILL_FRAME_W: f64 = 40.0;
const PILL_FRAME_W_MIN: f64 = 32.0;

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
        Level::Standard => (STANDARD_W_MIN, STANDARD_W_MAX),
        _ => (SMALL_W_MIN, SMALL_W_MAX),
    };
    let view = match body {
        Body::Lane => return (0.0, 2.0, 1.0),
        Body::Pill { namespace, name, .. } => {
            let w = width_of(&pill_label(namespace, name, here), T12) + PILL_FRAME_W;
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
            let anchor = if top > 0.0 { top + BANDED_ANCHOR_Y } else { ANCHOR_Y };
            (w, top + BODY_H + LINE * problem_lines + chips_h, anchor)
        }
        Role::Missing => (width_of(name, T12) + MISSING_FRAME_W, TWO_LINES_H, TWO_LINES_H / 2.0),
        Role::Entry | Role::Service => {
            let kind_w =
                if view.card.role == Role::Entry { width_of(&view.card.kind, T12) } else { 0.0 };
            let lines = view.card.lines.iter().map(|line| width_of(line, T12) + ENTRY_LINE_FRAME_W);
            let w = lines.fold(kind_w + width_of(name, SMALL_NAME) + ENTRY_TITLE_FRAME_W, f64::max);
            let h = ENTRY_TITLE_H + ENTRY_LINE * view.card.lines.len() as f64;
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
    painter.fitted(x + PADDING, y + PILL_BASELINE, w - PILL_FRAME_W_MIN, label, text);
    painter.path(format!("M{} {}l6-6m-5 0h5v5", n(x + w - 18.0), n(y + 15.0)), "map-icon");
}

/// Draws a card's shadow and outline.
pub fn frame(painter: &mut Painter, view: &CardView<'_>, w: f64, h: f64, radius: f64) {
    match view.severity() {
        FAILING => {
            painter.rect(-GLOW, -GLOW, w + 2.0 * GLOW, h + 2.0 * GLOW, radius + GLOW, "map-glow")
        }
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
        painter.fitted(PADDING, FIRST_BASELINE, w - 2.0 * PADDING, &view.item.name, T12);
        painter.fitted(PADDING, SECOND_BASELINE, w - 2.0 * PADDING, &view.item.state.word, style);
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
        let left = ((w - ENTRY_ICON_W - kind_w - name_w) / 2.0).floor();
        painter.glyph(view.glyph(), left, 7.0, SMALL_KIND_ICON);
        painter.label_if_fits((left + ENTRY_ICON_W, ENTRY_TITLE_Y), kind_w, kind, T12.quiet());
        painter.name(
            (left + ENTRY_ICON_W + kind_w, ENTRY_TITLE_Y),
            name_w,
            &view.item.name,
            SMALL_NAME,
        );

        let lines = view.card.lines.iter().map(|line| (line.as_str(), T12.quiet()));
        for (row, (line, style)) in lines.chain(view.problem(level)).enumerate() {
            let text = fit(line, w - 16.0, style);
            painter.text(
                w / 2.0,
                ENTRY_LINES_BASELINE + ENTRY_LINE * row as f64,
                text,
                style.centered(),
            );
        }
    });
}

/// Draws a workload at the standard level.
fn workload(scene: &mut Scene, view: &CardView<'_>, [x, y, w, h]: [f64; 4], level: Level) {
    let top = rows_height(&view.services);
    let inner = w - 2.0 * PADDING;
    let chips_top = h - CHIPS_MARGIN - rows_height(&view.chips);
    let readiness = view.readiness(false);
    let dots_w = inner - width_of(&readiness, T12) - DOTS_GAP;

    scene.item(view.item, [x, y, w, h, RADIUS], "map-node", |painter| {
        frame(painter, view, w, h, RADIUS);
        painter.glyph(view.glyph(), PADDING, top + KIND_ICON_Y, KIND_ICON);
        painter.fitted(
            PADDING + KIND_ICON_W,
            top + NAME_BASELINE,
            inner - 20.0,
            &view.item.name,
            NAME,
        );

        let ink = match (&view.card.readiness, severity(view.item)) {
            (Readiness::Ready(0), FAILING) => Ink::Failed,
            (Readiness::Ready(0), WARNING) => Ink::Warning,
            _ => Ink::Quiet,
        };
        painter.text(w - PADDING, top + READINESS_BASELINE, readiness, T12.right().ink(ink));
        if let Some((text, style)) = view.problem(level) {
            painter.fitted(PADDING, chips_top - 6.0, inner, text, style);
        }
    });

    for (row, service) in shown(&view.services).iter().enumerate() {
        band(scene, view, service, [x, y + BAND * row as f64, w], row == 0);
    }
    more(scene, view, &view.services, [x + PADDING, y + top - BAND + 2.0, inner]);

    dots(scene, view, &view.pods, [x + PADDING, y + top + DOTS_Y, dots_w], DOT_PITCH);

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

    scene.item(service, [x, y, w, BAND, BAND_RADIUS], fill, |painter| {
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
        let mut room = w - BAND_FRAME_W;
        let port_w = width_of(&port, style) + PORT_GAP;
        if severity(service) == HEALTHY || width_of(text, style) + port_w <= room {
            painter.text(w - PADDING, BAND_BASELINE, port, style.right());
            room -= port_w;
        }
        painter.fitted(BAND_TEXT_X, BAND_BASELINE, room, text, style);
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
    scene.item(item, [x, y, w, CHIP_H, CHIP_RADIUS], "map-part", |painter| {
        painter.rect(0.0, 0.0, w, CHIP_H, CHIP_RADIUS, outline);
        painter.glyph(chip_glyph(item), 4.0, 3.0, CHIP_ICON);
        painter.fitted(CHIP_TEXT_X, CHIP_BASELINE, w - CHIP_FRAME_W, &item.name, style);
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
    let side = pitch.min(DOT_SIZE_MAX);
    let glyph = |mark: StatusIcon| format!("m-{}", mark_name(mark));
    if !pods.is_empty() && pods.len() as f64 * pitch <= w {
        for (index, pod) in pods.iter().enumerate() {
            let at = [x + pitch * index as f64, y, side, side, side / 2.0];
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
        painter.rect(left, y + side / 2.0 - BAR_H / 2.0, part - 1.0, BAR_H, 2.5, class);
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
    let port_w =
        if view.services.is_empty() { 0.0 } else { width_of(&port, T12).ceil() + PORT_GAP };
    let dots_w = match view.pod_count() {
        count @ 0..=DOTS_MAX => COMPACT_DOT_PITCH * count as f64,
        _ => COMPACT_BAR_W,
    };
    let has_count =
        !(1..=DOTS_MAX).contains(&view.pod_count()) || view.card.readiness == Readiness::Status;

    // The icons move to the second line if the name needs their space.
    let icons_w = ICON_PITCH * icons.len() as f64;
    let used =
        2.0 * COMPACT_PADDING + dots_w + port_w + if has_count { COMPACT_COUNT_W } else { 0.0 };
    let is_below = width_of(&view.item.name, SMALL_NAME) + COMPACT_FRAME_W + icons_w > w
        && used + icons_w <= w;
    let [above_w, below_w] = if is_below { [0.0, icons_w] } else { [icons_w, 0.0] };
    let (icon_x, icon_y) = if is_below {
        (w - COMPACT_ICONS_INSET - port_w, COMPACT_ICONS_BELOW_Y)
    } else {
        (w - COMPACT_ICONS_INSET, COMPACT_ICONS_Y)
    };

    scene.item(view.item, [x, y, w, h, RADIUS], "map-node", |painter| {
        frame(painter, view, w, h, RADIUS);
        painter.glyph(view.glyph(), COMPACT_PADDING, COMPACT_ICONS_Y, SMALL_KIND_ICON);
        painter.fitted(
            COMPACT_NAME_X,
            COMPACT_NAME_BASELINE,
            w - COMPACT_FRAME_W - above_w,
            &view.item.name,
            SMALL_NAME,
        );
        if has_count {
            let left = COMPACT_PADDING + dots_w + dots_w.min(DOTS_GAP);
            painter.fitted(
                left,
                SECOND_BASELINE,
                w - left - COMPACT_MARGIN - port_w - below_w,
                &view.readiness(true),
                T12.quiet(),
            );
        }
        if let Some((text, style)) = view.problem(Level::Compact) {
            painter.fitted(COMPACT_PADDING, COMPACT_PROBLEM_BASELINE, w - 14.0, text, style);
        }
    });

    dots(
        scene,
        view,
        &view.pods,
        [x + COMPACT_PADDING, y + COMPACT_DOTS_Y, dots_w],
        COMPACT_DOT_PITCH,
    );
    for (index, chip) in icons.iter().enumerate() {
        let bounds =
            [x + icon_x - ICON_PITCH * index as f64, y + icon_y, ICON_SIZE, ICON_SIZE, 3.0];
        scene.item(chip, bounds, "map-part", |painter| {
            painter.glyph(chip_glyph(chip), 0.0, 0.0, ICON_SIZE)
        });
    }

    if let Some(service) = view.services.first() {
        let bounds = [
            x + w - COMPACT_MARGIN - port_w,
            y + COMPACT_PORT_Y,
            port_w,
            COMPACT_PORT_H,
            CHIP_RADIUS,
        ];
        scene.item(service, bounds, "map-part", |painter| {
            painter.rect(0.0, 0.0, port_w, COMPACT_PORT_H, CHIP_RADIUS, "hit");
            painter.text(port_w - 3.0, 12.0, port, T12.right().quiet());
        });
    }

    let other_chips =
        view.chips.iter().filter(|chip| icons.iter().all(|icon| icon.key != chip.key));
    for item in other_chips.chain(view.services.iter().skip(1)) {
        scene.stand_in(&item.key, &view.item.key);
    }
}
