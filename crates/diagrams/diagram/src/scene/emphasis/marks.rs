//! Marks parts where they stand: a text gets a color and may grow, and a shape gets one outline.

use std::rc::Rc;

use super::geometry::{bounds, is_arrowhead, path_points, span_of};
use super::parts::Found;
use crate::area::Area;
use crate::painter::Shape;
use crate::scene::{Part, Scene};
use crate::style::{T13, T14, T15, T18, T20, T24, T28, TextStyle};

/// The gap between an outline and a part that has no edge of its own.
pub(super) const RING_GAP: f64 = 3.5;
/// How far outside of an outline its halo is.
const HALO_GAP: f64 = 1.0;
/// The height below which a part without an edge is a row, whose outline would cross the text of the next one.
const ROW_H_MAX: f64 = 32.0;
/// How far apart the edges of two parts may be, to count as the same part.
const EDGE_TOLERANCE: f64 = 2.0;
/// How far a box's edge may be from a part's, to count as that part's own.
const OWN_EDGE_TOLERANCE: f64 = 6.0;
/// How far the plate behind a text reaches to each side of it, and above and below it.
const PLATE_PADDING: (f64, f64) = (3.0, 1.5);
/// The sizes that a text may grow to, and the most that it grows.
const LARGER_SIZES: [TextStyle; 7] = [T28, T24, T20, T18, T15, T14, T13];
const GROWTH_MAX: f64 = 1.7;

/// How a part is marked.
#[derive(Clone, Debug)]
pub(super) struct Mark {
    pub part: Found,
    /// The number of its color, if the sentence names it.
    pub color: Option<usize>,
    /// Whether it's the stage's `point`, which grows as far as there is room.
    pub grows: bool,
}

impl Scene {
    /// Draws the marks. A part that has several gets the first one's color.
    pub(super) fn mark(&mut self, marks: Vec<Mark>) {
        let mut merged: Vec<Mark> = Vec::new();
        for mut mark in marks {
            mark.part = self.visible_form(mark.part);
            let is_same =
                |it: &&mut Mark| edge_distance(it.part.area, mark.part.area) <= EDGE_TOLERANCE;
            match merged.iter_mut().find(is_same) {
                Some(earlier) => earlier.grows |= mark.grows,
                None => merged.push(mark),
            }
        }

        for mark in &merged {
            match mark.color {
                Some(color) if mark.part.text.is_none() => self.outline(&mark.part, color),
                _ => self.mark_text(mark),
            }
        }
    }

    /// Returns the text that an area shows, if it has no box and no other text. Otherwise, returns
    /// the area.
    fn visible_form(&self, part: Found) -> Found {
        if part.text.is_some() || part.area.h >= ROW_H_MAX || self.own_box(part.area).is_some() {
            return part;
        }

        let mut texts = self.texts();
        texts.retain(|(_, area)| part.area.grown(EDGE_TOLERANCE).contains(*area));
        match <[_; 1]>::try_from(texts) {
            Ok([(text, area)]) => Found { area, text: Some(text), ..part },
            Err(_) => part,
        }
    }

    /// Returns the box that is drawn at the edge of an area, with its corner radius.
    fn own_box(&self, area: Area) -> Option<(Area, f64)> {
        let boxes = self.shapes().filter_map(|(_, origin, shape)| match *shape {
            Shape::Rect { r, .. } => Some((bounds(shape).moved(origin.x, origin.y), r)),
            _ => None,
        });
        let distance = |(drawn, _): &(Area, f64)| edge_distance(*drawn, area);
        let near = boxes.filter(|it| distance(it) <= OWN_EDGE_TOLERANCE);
        near.min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    /// Draws over the part's own outline, or around it if it has none.
    fn outline(&mut self, part: &Found, color: usize) {
        let gap = if part.area.h < ROW_H_MAX { 1.0 } else { RING_GAP };
        let around = (part.area.grown(gap), part.radius + gap);
        let (area, radius) = self.own_box(part.area).unwrap_or(around);
        // The halo keeps the outline visible on a component's dark background.
        self.painter().rounded(area.grown(HALO_GAP), radius + HALO_GAP, "part-halo");
        self.painter().rounded(area, radius, &format!("part-ring part-{color}"));

        // Without its tip, an arrow would look like a blocked line.
        let crosses = |it: Area| area.grown(RING_GAP).overlaps(it) && !part.area.contains(it);
        for layer in &self.parts {
            let Part::Loose(shapes) = layer else { continue };
            let heads = shapes.iter().filter(|it| is_arrowhead(it) && crosses(bounds(it)));
            self.painter.shapes.extend(heads.cloned());
        }
    }

    /// Colors a text, and puts a plate behind it, so that the color is readable on any background.
    fn mark_text(&mut self, mark: &Mark) {
        let obstacles = if mark.grows { self.edges_around(mark.part.area) } else { Vec::new() };
        let look = mark.color.map_or("part-point".into(), |color| format!("part-{color}"));

        for layer in &mut self.parts {
            let (origin, shapes) = match &*layer {
                Part::Loose(shapes) => (Area::default(), shapes.as_slice()),
                Part::Figure(figure) => (figure.area(), figure.shapes.as_slice()),
            };
            let placed = |shape: &Shape| bounds(shape).moved(origin.x, origin.y);
            let is_marked = |shape: &Shape| {
                matches!(shape, Shape::Text { .. }) && placed(shape) == mark.part.area
            };
            let Some(index) = shapes.iter().position(is_marked) else { continue };

            let has_room = |text: &Shape| {
                let plate = plate_of(placed(text));
                !obstacles.iter().any(|obstacle| obstacle.overlaps(plate))
            };
            let mut text = shapes[index].clone();
            if mark.grows {
                let mut larger =
                    LARGER_SIZES.iter().filter_map(|size| enlarged(&shapes[index], *size));
                text = larger.find(has_room).unwrap_or(text);
            }

            // The plate appears at the same step of a decision as its text.
            let Area { x, y, w, h } = plate_of(bounds(&text));
            let Some(class) = text.class_mut() else { continue };
            let plate_class = format!("{class} part-plate {look}").into();
            *class = format!("{class} part-text {look}").into();
            let plate = Shape::Rect { x, y, w, h, r: mark.part.radius, class: plate_class };

            let shapes = match layer {
                Part::Loose(shapes) => Rc::make_mut(shapes),
                Part::Figure(figure) => &mut Rc::make_mut(figure).shapes,
            };
            shapes.splice(index..=index, [plate, text]);
        }
    }

    /// Returns what a text must not touch when it grows: the edges of the diagram, its items and the
    /// boxes that the text is in, all lines, and every other shape.
    fn edges_around(&self, text: Area) -> Vec<Area> {
        let mut obstacles = sides(Area { x: 0.0, y: 0.0, w: self.w, h: self.h });
        obstacles.extend(self.figures().flat_map(|figure| sides(figure.area())));
        obstacles.extend(self.name_area.filter(|name| name.overlaps(text)));

        for (_, origin, shape) in self.shapes() {
            let area = bounds(shape).moved(origin.x, origin.y);
            match shape {
                Shape::Text { .. } if area == text => {}
                Shape::Path { d, .. } if !area.contains(text) || !d.ends_with(['Z', 'z']) => {
                    let points = path_points(d);
                    let segments = points.windows(2).map(span_of);
                    obstacles.extend(segments.map(|it| it.moved(origin.x, origin.y).grown(2.0)));
                }
                _ if area.contains(text) => obstacles.extend(sides(area)),
                _ => obstacles.push(area.grown(2.0)),
            }
        }
        obstacles
    }
}

/// Returns the greatest distance between the corresponding sides of two areas.
fn edge_distance(a: Area, b: Area) -> f64 {
    let offsets = [a.x - b.x, a.y - b.y, a.right() - b.right(), a.bottom() - b.bottom()];
    offsets.into_iter().map(f64::abs).fold(0.0, f64::max)
}

fn plate_of(text: Area) -> Area {
    text.padded(-PLATE_PADDING.0, -PLATE_PADDING.1)
}

/// Returns thin areas along the four sides of a box.
fn sides(area: Area) -> Vec<Area> {
    let (top, left) = (Area { h: 0.0, ..area }, Area { w: 0.0, ..area });
    let sides = [top, top.moved(0.0, area.h), left, left.moved(area.w, 0.0)];
    sides.map(|side| side.grown(2.0)).into()
}

/// Returns a text at a larger size, around the same middle line. `None` if that size isn't larger,
/// or is too large, or if the text has several styles.
fn enlarged(text: &Shape, size: TextStyle) -> Option<Shape> {
    let mut larger = text.clone();
    let Shape::Text { runs, .. } = &mut larger else { return None };
    let [run] = &mut runs[..] else { return None };
    let growth = size.size() / run.style.size();
    if growth <= 1.0 || growth > GROWTH_MAX {
        return None;
    }
    run.style = run.style.sized(size).bold();

    let shift = bounds(text).center_y() - bounds(&larger).center_y();
    if let Shape::Text { y, .. } = &mut larger {
        *y += shift;
    }
    Some(larger)
}
