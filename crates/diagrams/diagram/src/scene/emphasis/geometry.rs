//! Measures shapes.

use crate::area::{Area, Point};
use crate::painter::Shape;

impl Area {
    /// Returns the area with a margin added on all four sides.
    pub(super) fn grown(self, margin: f64) -> Area {
        self.padded(-margin, -margin)
    }
}

/// Returns the size of the overlap of two areas, in square pixels.
pub(super) fn shared_surface(a: Area, b: Area) -> f64 {
    let w = a.right().min(b.right()) - a.x.max(b.x);
    let h = a.bottom().min(b.bottom()) - a.y.max(b.y);
    w.max(0.0) * h.max(0.0)
}

/// Returns the point of an area that is closest to another point.
fn nearest(area: Area, (x, y): Point) -> Point {
    (x.min(area.right()).max(area.x), y.min(area.bottom()).max(area.y))
}

pub(super) fn distance(area: Area, point: Point) -> f64 {
    let (x, y) = nearest(area, point);
    (x - point.0).hypot(y - point.1)
}

/// Returns a shape's bounding box. That of a path ignores how far its curves bulge.
pub(super) fn bounds(shape: &Shape) -> Area {
    match shape {
        &Shape::Rect { x, y, w, h, .. } | &Shape::Glyph { x, y, w, h, .. } => Area { x, y, w, h },
        &Shape::Circle { x, y, r, .. } => Area { x: x - r, y: y - r, w: 2.0 * r, h: 2.0 * r },
        Shape::Knob(knob) => knob.area,
        Shape::Text { .. } => {
            let [x, y, right, bottom] = shape.text_box().unwrap_or_default();
            Area { x, y, w: right - x, h: bottom - y }
        }
        Shape::Path { d, .. } => span_of(&path_points(d)),
    }
}

/// Returns whether a shape is a small closed path.
pub(super) fn is_arrowhead(shape: &Shape) -> bool {
    const SIZE_MAX: f64 = 36.0;
    let is_small = |area: Area| area.w.max(area.h) < SIZE_MAX;
    matches!(shape, Shape::Path { d, .. } if d.ends_with(['Z', 'z'])) && is_small(bounds(shape))
}

/// Returns the smallest area that contains all points.
pub(super) fn span_of(points: &[Point]) -> Area {
    let areas = points.iter().map(|&(x, y)| Area { x, y, w: 0.0, h: 0.0 });
    areas.reduce(Area::union).unwrap_or_default()
}

/// Returns the point at which each command of an SVG path ends.
pub(super) fn path_points(data: &str) -> Vec<Point> {
    let commands = data.chars().filter(char::is_ascii_alphabetic);
    let operands = data.split(|c: char| c.is_ascii_alphabetic()).skip(1);

    let mut points: Vec<Point> = Vec::new();
    for (command, operands) in commands.zip(operands) {
        let operands = operands.replace('-', " -");
        let numbers: Vec<f64> =
            operands.split([' ', ',']).filter_map(crate::batch::number).collect();
        let current = points.last().copied().unwrap_or_default();
        let origin = if command.is_ascii_lowercase() { current } else { (0.0, 0.0) };

        points.push(match (command.to_ascii_uppercase(), &numbers[..]) {
            ('H', [.., x]) => (origin.0 + x, current.1),
            ('V', [.., y]) => (current.0, origin.1 + y),
            (_, [.., x, y]) => (origin.0 + x, origin.1 + y),
            _ => continue,
        });
    }
    points
}
