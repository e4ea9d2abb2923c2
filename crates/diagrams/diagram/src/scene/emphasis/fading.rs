//! Hides parts of a diagram or makes them pale, along with the lines that lead to them.

use std::rc::Rc;

use super::geometry::{bounds, distance, is_arrowhead, path_points, span_of};
use super::parts::Found;
use crate::area::{Area, Point};
use crate::painter::{Class, Shape};
use crate::scene::reveal::is_revealed_after;
use crate::scene::{Part, Scene};

/// How far from an item a line to it may end, which leaves space for an arrowhead.
const LINE_REACH: f64 = 18.0;
/// How far from a line its label may be.
const LABEL_REACH: f64 = 12.0;
/// How far a part's shadow and badges reach beyond it.
const RIM: f64 = 5.0;

impl Scene {
    /// Removes these parts, and what a component's decision produces after the step `decision`.
    pub(super) fn hide(&mut self, hidden: &[Found], decision: Option<u8>) {
        if hidden.is_empty() && decision.is_none() {
            return;
        }
        let is_later = |class: &Class| decision.is_some_and(|step| is_revealed_after(class, step));
        let boxes = self.boxes_with(hidden);

        self.parts.retain_mut(|part| match part {
            Part::Figure(figure) => !is_inside(figure.area(), hidden) && !is_later(&figure.class),
            Part::Loose(shapes) => {
                let ends = line_ends(shapes, &boxes);
                let mut is_kept =
                    ends.iter().map(|it| !it.iter().any(|end| is_inside(*end, hidden)));
                Rc::make_mut(shapes).retain(|_| is_kept.next() == Some(true));
                true
            }
        });
        self.retain_shapes(&|shape, area| {
            !is_inside(area, hidden) && !shape.class_mut().is_some_and(|class| is_later(class))
        });

        self.links.retain(|link| !is_inside(link.area, hidden));
        self.painter.fields.retain(|shown| !is_inside(shown.area, hidden));
        self.name_area.take_if(|area| is_inside(*area, hidden));
        self.index.clear();
        for (index, part) in self.parts.iter().enumerate() {
            if let Part::Figure(figure) = part {
                self.index.extend(figure.key().map(|key| (key.into(), index)));
            }
        }
    }

    /// Makes everything pale but these parts, what is inside and behind them, and what connects them.
    pub(super) fn fade_all_but(&mut self, shown: &[Found]) {
        let is_kept =
            |area: Area| is_inside(area, shown) || shown.iter().any(|it| area.contains(it.area));
        let boxes = self.boxes_with(shown);
        let pale_boxes: Vec<Area> = boxes.iter().copied().filter(|it| !is_kept(*it)).collect();
        let span = shown.iter().map(|it| it.area.grown(RIM)).reduce(Area::union);

        let is_shape_kept = |shape: &Shape, ends: &[Area]| {
            let area = bounds(shape);
            // Text between the parts needs its background, even one that reaches further.
            let is_between = span.is_some_and(|span| match shape {
                Shape::Rect { .. } => span.overlaps(area),
                _ => span.contains(area),
            });
            let belongs_to_pale = !ends.iter().all(|end| is_kept(*end))
                || pale_boxes.iter().any(|it| it.grown(RIM).contains(area));
            is_inside(area, shown)
                || !belongs_to_pale && (is_between || ends.len() == 2 || is_kept(area))
        };

        for part in &mut self.parts {
            match part {
                Part::Figure(figure) if is_kept(figure.area()) => {}
                Part::Figure(figure) => fade(&mut Rc::make_mut(figure).class),
                Part::Loose(shapes) => {
                    let ends = line_ends(shapes, &boxes);
                    for (shape, ends) in Rc::make_mut(shapes).iter_mut().zip(ends) {
                        if !is_shape_kept(shape, &ends) {
                            shape.class_mut().into_iter().for_each(fade);
                        }
                    }
                }
            }
        }
    }

    fn retain_shapes(&mut self, is_kept: &dyn Fn(&mut Shape, Area) -> bool) {
        for part in &mut self.parts {
            let (origin, shapes) = match part {
                Part::Loose(shapes) => (Area::default(), Rc::make_mut(shapes)),
                Part::Figure(figure) => (figure.area(), &mut Rc::make_mut(figure).shapes),
            };
            shapes.retain_mut(|shape| {
                let area = bounds(shape).moved(origin.x, origin.y);
                is_kept(shape, area)
            });
        }
    }

    /// Returns what a line can lead to: the figures, and those of `parts` that aren't text.
    fn boxes_with(&self, parts: &[Found]) -> Vec<Area> {
        let parts = parts.iter().filter(|part| part.text.is_none()).map(|part| part.area);
        self.figures().map(|figure| figure.area()).chain(parts).collect()
    }
}

fn is_inside(area: Area, parts: &[Found]) -> bool {
    parts.iter().any(|part| part.area.grown(RIM).contains(area))
}

fn fade(class: &mut Class) {
    class.to_mut().push_str(" pale");
}

/// Returns the boxes at the ends of each shape that is a line. An arrowhead, a badge or a label has
/// those of its line.
fn line_ends(shapes: &[Shape], boxes: &[Area]) -> Vec<Vec<Area>> {
    let mut all: Vec<Vec<Area>> = Vec::new();
    let mut segments = Vec::new();
    for (index, shape) in shapes.iter().enumerate() {
        let Shape::Path { d, .. } = shape else {
            all.push(Vec::new());
            continue;
        };
        let points = path_points(d);
        let area = span_of(&points);
        let is_closed = d.ends_with(['Z', 'z']) || points.first() == points.last();
        if is_closed {
            all.push(all.last().filter(|_| is_arrowhead(shape)).cloned().unwrap_or_default());
        } else {
            let ends = points.first().into_iter().chain(points.last());
            all.push(ends.filter_map(|end| box_at(*end, area, boxes)).collect());
            segments.extend(points.windows(2).map(|pair| (index, span_of(pair))));
        }
    }

    for (index, shape) in shapes.iter().enumerate() {
        if matches!(shape, Shape::Text { .. } | Shape::Circle { .. } | Shape::Glyph { .. }) {
            let area = bounds(shape);
            let mut near = segments.iter().filter(|(_, it)| it.grown(LABEL_REACH).overlaps(area));
            let Some((line, _)) = near.next() else { continue };
            if near.all(|(other, _)| other == line) {
                all[index] = all[*line].clone();
            }
        }
    }
    all
}

/// Returns the smallest box at one end of a line, apart from those that contain the whole line.
fn box_at(end: Point, line: Area, boxes: &[Area]) -> Option<Area> {
    let near: Vec<Area> = boxes
        .iter()
        .copied()
        .filter(|it| distance(*it, end) <= LINE_REACH && !it.contains(line))
        .collect();
    // A line that stops at the outermost box's edge leads to that box.
    let is_entered = near.iter().any(|it| distance(it.grown(-RIM), end) == 0.0);
    let is_innermost = |it: &&Area| {
        !is_entered || near.iter().all(|other| other.contains(**it) || !it.contains(*other))
    };
    let innermost = near.iter().filter(is_innermost).copied();
    innermost.min_by(|a, b| distance(*a, end).total_cmp(&distance(*b, end)))
}
