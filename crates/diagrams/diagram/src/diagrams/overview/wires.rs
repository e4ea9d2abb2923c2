//! Draws the lines of a whole application: solid for requests and storage, dashed for
//! configuration.

use std::rc::Rc;

use protocol::model::application::{CallStatus, Wire, WireKind};
use protocol::{Item, Kind, StatusIcon};

use super::router::{Router, segment};
use super::{Overview, Plan, cards};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::scene::{Figure, Scene, along};
use crate::shapes::Look;

/// How far a wire may reach into the diagram's margin.
const OVERHANG: f64 = 6.0;
/// The distance between a failing wire's cross and its end.
const CROSS_DISTANCE: f64 = 14.0;
/// How far from a selector's wire the pointer still counts as on it.
const HIT_MARGIN: f64 = 4.0;

/// A wire between two figures.
struct Line {
    from: Rc<Item>,
    to: Rc<Item>,
    kind: WireKind,
    look: Look,
    points: Vec<Point>,
}

impl Overview<'_> {
    /// Draws the wires between the cards. Those of the `selected` item are highlighted.
    pub fn draw_wires(&self, scene: &mut Scene, plan: &Plan<'_>, selected: Option<&str>) {
        let selected = selected.and_then(|key| self.figure_of(scene, key)?.item.clone());
        let mut lines = self.route(scene, plan);
        for line in lines.iter_mut().filter(|line| line.look != Look::Failed) {
            if selected
                .as_ref()
                .is_some_and(|item| item.key == line.from.key || item.key == line.to.key)
            {
                line.look = Look::Active;
            }
        }

        // A shared trunk is green if any of its requests work.
        base::sort::by_key(&mut lines, |line| {
            (line.look == Look::Active, line.look == Look::Ready)
        });
        for line in &lines {
            let Line { points, look, .. } = line;
            match line.kind {
                _ if *look == Look::Failed => scene.painter().wire(points, *look),
                WireKind::Request | WireKind::Selector => scene.painter().arrow(points, *look),
                WireKind::Config | WireKind::Backend => scene.painter().config_arrow(points, *look),
                WireKind::Storage => scene.painter().wire(points, *look),
            }
            add_routes(scene, &line.from, &line.to, points);
            if line.kind == WireKind::Selector {
                for pair in points.windows(2) {
                    let area = segment(pair[0], pair[1]).padded(-HIT_MARGIN, -HIT_MARGIN);
                    scene.painter().shows_of(area, &line.from.key, "spec.selector");
                }
            }
        }

        for line in &lines {
            if let (Look::Failed, [.., before, end]) = (line.look, line.points.as_slice()) {
                let last = segment(*before, *end);
                let share = CROSS_DISTANCE / (last.w + last.h);
                scene.painter().failure(along(&[*end, *before], share).unwrap_or(*end));
            }
            // A pulse goes from workload to workload, through the Service.
            let onward = lines.iter().filter(|next| next.kind == WireKind::Selector);
            for next in onward.filter(|next| next.from.key == line.to.key) {
                let points = [line.points.as_slice(), &next.points].concat();
                add_routes(scene, &line.from, &next.to, &points);
            }
        }
    }

    /// Finds a route for each wire. Requests come first, and get the straightest.
    fn route(&self, scene: &Scene, plan: &Plan<'_>) -> Vec<Line> {
        // Wires avoid the outermost boxes, and the three sides of the region that have no header.
        let mut boxes: Vec<Area> = Vec::new();
        let texts = scene.texts().into_iter().map(|(_, area)| area);
        for area in scene.figures().map(|figure| figure.area()).chain(texts) {
            if !boxes.iter().any(|outer| outer.contains(area)) {
                boxes.push(area);
            }
        }
        let region = plan.frame.region;
        let outline = [
            Area { w: 0.0, ..region },
            region.split_right(0.0, 0.0).0,
            region.split_bottom(0.0, 0.0).0,
        ];
        let bounds = plan.frame.area.inset(-OVERHANG);

        let mut wires: Vec<(&Wire, &Figure, &Figure)> = Vec::new();
        for wire in self.wires {
            if let (Some(from), Some(to)) =
                (self.figure_of(scene, &wire.from), self.figure_of(scene, &wire.to))
            {
                wires.push((wire, from, to));
            }
        }
        base::sort::by_key(&mut wires, |(wire, from, to)| {
            let span = segment(from.center(), to.center());
            (wire.kind, (span.w + span.h) as i64, !wire.status.is_failing())
        });

        let mut lines: Vec<Line> = Vec::new();
        for (wire, start, end) in wires {
            let (Some(from), Some(to)) = (start.item.clone(), end.item.clone()) else { continue };
            let is_drawn =
                lines.iter().any(|line| line.from.key == from.key && line.to.key == to.key);
            // The controller's requests already show where an entry point leads.
            let is_served = wire.kind == WireKind::Backend && self.is_entered(&to);
            if from.key == to.key || is_drawn || is_served {
                continue;
            }

            // Lines of one kind that start at the same card may share a trunk.
            let look = look_of(self.board, wire, &from);
            let others =
                lines.iter().filter(|line| (&line.from.key, line.kind) != (&from.key, wire.kind));
            let segments = others
                .flat_map(|line| line.points.windows(2))
                .map(|pair| segment(pair[0], pair[1]));
            let router = Router { bounds, boxes: &boxes, taken: segments.chain(outline).collect() };
            let points = router.route(start.area(), end.area());
            lines.push(Line { from, to, kind: wire.kind, look, points });
        }
        lines
    }

    /// Returns the figure at which an object's wires end: its own, or that of what contains it.
    fn figure_of<'s>(&self, scene: &'s Scene, key: &str) -> Option<&'s Figure> {
        let mut cards = self.outside.items().chain(self.cards.iter().copied());
        if let Some(card) =
            cards.find(|card| card.key == key || protocol::object_of(&card.key) == key)
        {
            return scene.figure(&card.key).map(Rc::as_ref);
        }

        let parent = self.board.item(key).and_then(|item| item.parent.as_ref());
        let card = self.cards.iter().find(|card| Some(&card.key) == parent);
        let namespace = key.split('/').nth(1);
        let row = self.outside.namespaces.iter().find(|row| Some(row.name.as_str()) == namespace);
        scene.figure(&card.or(row)?.key).map(Rc::as_ref)
    }
}

/// Registers a wire for pulses. That of a folded namespace also serves the cards in its row.
fn add_routes(scene: &mut Scene, from: &Item, to: &Item, points: &[Point]) {
    let ends = |end: &Item| -> Vec<Rc<Item>> {
        let is_in_row = |item: &Item| end.kind == Kind::Namespace && item.namespace == end.name;
        scene.items().filter(|item| item.key == end.key || is_in_row(item)).cloned().collect()
    };
    let starts = ends(from);
    let targets = ends(to);
    for start in &starts {
        for target in &targets {
            scene.route_only(&start.key, &target.key, points);
        }
    }
}

fn look_of(board: &Board, wire: &Wire, from: &Item) -> Look {
    let is_ready = |item: &Item| item.state.mark == StatusIcon::Ready;
    let is_idle = cards::is_workload(from)
        && !is_ready(from)
        && !children(board, Some(&from.key), Kind::Pod).any(|pod| is_ready(pod));
    match (wire.kind, wire.status) {
        (_, status) if status.is_failing() => Look::Failed,
        (WireKind::Request | WireKind::Selector, CallStatus::Ok) if !is_idle => Look::Ready,
        _ => Look::Normal,
    }
}
