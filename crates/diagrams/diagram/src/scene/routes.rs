//! The routes that pulses follow between items, and their positions in a static image.

use std::rc::Rc;

use base::BTreeMap;
use protocol::{Kind, Pulse, Tone};

use super::{Figure, Scene};
use crate::area::Point;
use crate::style::{Ink, T12};
use crate::text::width_of;

/// The radius of a pulse's dot, and the least distance between two dots or two labels.
const DOT_RADIUS: f64 = 5.0;
const PITCH_MIN: f64 = 26.0;
/// The height of a write's label, the space beside its text, and the space that it keeps free.
const LABEL_H: f64 = 22.0;
const LABEL_PADDING: f64 = 8.0;
const LABEL_CLEARANCE: f64 = 12.0;

/// The label of a write, beside the line that it travels along.
struct WriteMarker<'a> {
    word: &'a str,
    center: Point,
    line_x: f64,
}

impl Scene {
    /// Returns the polyline through a path of items, following registered routes where they exist.
    pub fn route(&self, path: &[String]) -> Vec<Point> {
        let mut points: Vec<Point> = Vec::new();
        for pair in path.windows(2) {
            let (Some(a), Some(b)) = (self.figure(&pair[0]), self.figure(&pair[1])) else {
                continue;
            };
            // Both items are represented by the same figure.
            if Rc::ptr_eq(a, b) {
                continue;
            }
            let between = self.between(a, b);
            if between.is_empty() {
                points.extend([a.center(), b.center()]);
            }
            points.extend(between);
        }
        points.dedup();
        points
    }

    /// Returns a copy of the scene with pulses drawn along their routes, for a static image.
    pub fn still(&self, pulses: &[Pulse]) -> Scene {
        const DOTS_MAX: usize = 24;
        /// The positions of the first three dots on a segment, as fractions of its length.
        const SHARES: [f64; 3] = [0.5, 0.2, 0.8];
        /// The positions below a Service, chosen to avoid its numbered step badges.
        const SERVICE_SHARES: [f64; 3] = [0.5, 0.86, 0.2];

        let mut scene = self.clone();
        let mut legs: BTreeMap<&[String], usize> = BTreeMap::new();
        let mut dots: Vec<Point> = Vec::new();
        let write_markers = self.write_markers(pulses);

        let visible =
            pulses.iter().filter(|pulse| pulse.tone != Tone::Watch && pulse.word.is_empty());
        let visible = visible.take(DOTS_MAX).flat_map(|pulse| {
            pulse
                .path
                .windows(2)
                .map(|leg| (leg, pulse.tone))
                .filter(|(leg, _)| !self.is_within(leg))
        });

        for (leg, tone) in visible {
            let taken = legs.entry(leg).or_default();
            // Writes come in bursts, so draw only one per segment.
            let from = self.figure(&leg[0]).and_then(|figure| figure.item.as_ref());
            let shares = match (tone, from.map(|item| item.kind)) {
                (Tone::Write, _) => &SHARES[..1],
                (_, Some(Kind::Service)) => &SERVICE_SHARES[..],
                _ => &SHARES[..],
            };
            let share = shares.get(*taken);
            let Some((x, y)) = share.and_then(|share| self.visible_point(&self.route(leg), *share))
            else {
                continue;
            };
            *taken += 1;

            // Skip a dot that would overlap another on a shared route.
            if dots.iter().any(|dot| (dot.0 - x).hypot(dot.1 - y) < PITCH_MIN) {
                continue;
            }
            dots.push((x, y));
            let class = match tone {
                Tone::Write => "dot tone-write",
                Tone::Watch => "dot tone-watch",
                Tone::Request => "dot tone-request",
                Tone::Failed => "dot tone-failed",
            };
            scene.painter.circle(x, y, DOT_RADIUS, class);
        }

        for WriteMarker { word, center: (x, y), line_x } in write_markers {
            let half = width_of(word, T12.bold()) / 2.0 + LABEL_PADDING;
            scene.painter.across(line_x, x, y, "lit");
            scene.painter.rect(
                x - half,
                y - LABEL_H / 2.0,
                2.0 * half,
                LABEL_H,
                4.0,
                "write-label",
            );
            scene.painter.text(x, y + 4.5, word, T12.bold().centered().ink(Ink::OnWrite));
        }
        scene.flush();
        scene
    }

    /// Returns the center of a label beside a vertical line, where `half` is half the label's
    /// width. The label goes on the right if it fits there.
    pub fn beside(&self, line: f64, half: f64) -> f64 {
        const AWAY: f64 = 6.0;
        let right = line + AWAY + half;
        if right + half + LABEL_CLEARANCE <= self.w { right } else { line - AWAY - half }
    }

    /// Returns the point at a fraction of the visible part of a route.
    fn visible_point(&self, way: &[Point], share: f64) -> Option<Point> {
        const STEPS: usize = 100;
        /// The clearance that a pulse needs around its center.
        const HALF: f64 = 10.0;

        let hidden = |(x, y): (f64, f64)| {
            self.covers
                .iter()
                .any(|[l, t, r, b]| x > l - HALF && x < r + HALF && y > t - HALF && y < b + HALF)
        };
        if !way.iter().any(|point| self.is_covered(*point)) {
            return along(way, share).filter(|point| !self.is_covered(*point));
        }
        let points = (0..=STEPS).filter_map(|step| along(way, step as f64 / STEPS as f64));
        let seen: Vec<Point> = points.filter(|point| !hidden(*point)).collect();
        seen.get((seen.len() as f64 * share) as usize).copied()
    }

    /// Returns the write markers that don't overlap. Each is placed on the first segment of its
    /// path, and duplicate labels are skipped.
    fn write_markers<'a>(&self, pulses: &'a [Pulse]) -> Vec<WriteMarker<'a>> {
        let half_w = |word: &str| width_of(word, T12.bold()) / 2.0 + LABEL_CLEARANCE;

        let mut found: Vec<WriteMarker<'a>> = Vec::new();
        for pulse in pulses.iter().filter(|pulse| !pulse.word.is_empty()) {
            let Some((line_x, y)) = along(&self.route(&pulse.path[..2]), 0.5) else { continue };
            let word = pulse.word.as_str();
            let x = self.beside(line_x, half_w(word));

            let collides = |other: &WriteMarker<'_>| {
                let (other_x, other_y) = other.center;
                (x - other_x).abs() < half_w(word) + half_w(other.word)
                    && (y - other_y).abs() < PITCH_MIN
            };
            if !found.iter().any(|other| other.word == word || collides(other)) {
                found.push(WriteMarker { word, center: (x, y), line_x });
            }
        }
        found
    }

    /// Returns whether a segment lies inside a node, where a dot would cover the content.
    fn is_within(&self, leg: &[String]) -> bool {
        let (Some(a), Some(b)) = (self.figure(&leg[0]), self.figure(&leg[1])) else { return false };
        let holds = |a: &Figure, b: &Figure| {
            b.item
                .as_ref()
                .is_some_and(|item| item.parent.is_some() && item.parent.as_deref() == a.key())
        };
        let node =
            |figure: &Figure| figure.item.as_ref().is_some_and(|item| item.kind == Kind::Node);
        node(a) && holds(a, b) || node(b) && holds(b, a)
    }

    fn between(&self, a: &Figure, b: &Figure) -> Vec<Point> {
        let is_exactly = |figure: &Figure, end: &str| figure.key() == Some(end);
        let within = |figure: &Figure, end: &str| {
            let parent = figure.item.as_ref().and_then(|item| item.parent.as_deref());
            is_exactly(figure, end) || parent == Some(end)
        };
        // Prefer a route between the items themselves over one between their parents.
        self.ways_of(a, b, is_exactly).or_else(|| self.ways_of(a, b, within)).unwrap_or_default()
    }

    /// Returns the points of the first route that connects two figures, ordered from `a` to `b`.
    fn ways_of(
        &self,
        a: &Figure,
        b: &Figure,
        is_end: impl Fn(&Figure, &str) -> bool,
    ) -> Option<Vec<Point>> {
        self.ways.iter().find_map(|way| {
            if is_end(a, &way.from) && is_end(b, &way.to) {
                Some(way.points.clone())
            } else if is_end(a, &way.to) && is_end(b, &way.from) {
                Some(way.points.iter().rev().copied().collect())
            } else {
                None
            }
        })
    }
}

/// Returns the point at a fraction of a polyline's length, or `None` if it has fewer than two
/// points.
pub fn along(way: &[Point], share: f64) -> Option<Point> {
    let length = |pair: &[Point]| (pair[0].0 - pair[1].0).hypot(pair[0].1 - pair[1].1);

    let mut left = share * way.windows(2).map(length).sum::<f64>();
    for pair in way.windows(2) {
        let leg = length(pair);
        if left <= leg && leg > 0.0 {
            let t = left / leg;
            let (ax, ay) = pair[0];
            let (bx, by) = pair[1];
            return Some((ax + (bx - ax) * t, ay + (by - ay) * t));
        }
        left -= leg;
    }
    if way.len() > 1 { way.last().copied() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::painter::Shape;
    use crate::sample::item;
    use crate::scene::{Part, Size};

    const SIZE: Size = Size { w: 200.0, h: 100.0 };

    /// Returns a scene with two items and a route between them.
    fn two() -> Scene {
        let mut scene = Scene::default();
        scene.way("a", "b", &[(0.0, 0.0), (100.0, 0.0)], "edge");
        for (key, x) in [("a", 0.0), ("b", 100.0)] {
            let at = [x, 0.0, 10.0, 10.0, 0.0];
            scene.item(&Rc::new(item(key, Kind::Pod, None)), at, "capsule", |_| {});
        }
        scene.close(SIZE);
        scene
    }

    #[test]
    fn a_route_visits_a_stand_in_once() {
        let mut scene = two();
        scene.stand_in("end", "b");
        let path = ["a", "end", "b"].map(String::from);
        assert_eq!(scene.route(&path), [(0.0, 0.0), (100.0, 0.0)]);
    }
    #[test]
    fn a_direct_route_is_preferred_over_the_parents_route() {
        let mut scene = Scene::default();
        scene.route_only("a", "b", &[(0.0, 0.0), (10.0, 0.0)]);
        scene.route_only("b", "c", &[(10.0, 0.0), (20.0, 0.0)]);
        for (key, parent) in [("a", None), ("b", Some("a")), ("c", Some("b"))] {
            let at = [0.0, 0.0, 10.0, 10.0, 0.0];
            scene.item(&Rc::new(item(key, Kind::Pod, parent)), at, "capsule", |_| {});
        }
        assert_eq!(scene.route(&["b", "c"].map(String::from)), [(10.0, 0.0), (20.0, 0.0)]);
    }
    #[test]
    fn covers_hide_pulses() {
        let mut scene = two();
        scene.cover([40.0, -10.0, 20.0, 20.0]);
        assert!(scene.is_covered((50.0, 0.0)) && !scene.is_covered((30.0, 0.0)));
    }
    #[test]
    fn a_static_image_shows_pulses_on_their_routes() {
        let scene = two();
        let pulse = |tone| Pulse {
            path: vec!["a".into(), "b".into()],
            tone,
            caption: String::new(),
            word: String::new(),
            took: 0,
            count: 1,
        };
        let dots = |tone| {
            let still = scene.still(&[pulse(tone)]);
            let Some(Part::Loose(shapes)) = still.parts.last() else { return Vec::new() };
            shapes
                .iter()
                .filter_map(
                    |shapes| if let Shape::Circle { x, .. } = shapes { Some(*x) } else { None },
                )
                .collect()
        };
        assert_eq!(dots(Tone::Request), [50.0]);
        assert_eq!(dots(Tone::Watch), [0.0; 0], "watch events are not drawn");
    }
}
