//! Rectangles, and the ways in which layouts divide them.
//!
//! Layouts use no containers such as rows and columns. An area already splits space in one line, and
//! most of a layout chooses what to show, so containers would shorten it very little.

/// A point in a scene, as x and y.
pub type Point = (f64, f64);

/// A rectangle in a scene.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub w: f64,
    /// The height.
    pub h: f64,
}

impl Area {
    /// Returns the right edge.
    pub fn right(self) -> f64 {
        self.x + self.w
    }

    /// Returns the bottom edge.
    pub fn bottom(self) -> f64 {
        self.y + self.h
    }

    /// Returns the x of the center.
    pub fn center_x(self) -> f64 {
        self.x + self.w / 2.0
    }

    /// Returns the y of the center.
    pub fn center_y(self) -> f64 {
        self.y + self.h / 2.0
    }

    /// Returns the center.
    pub(crate) fn center(self) -> Point {
        (self.center_x(), self.center_y())
    }

    /// Returns the middle of the left edge.
    pub(crate) fn left_center(self) -> Point {
        (self.x, self.center_y())
    }

    /// Returns the middle of the right edge.
    pub(crate) fn right_center(self) -> Point {
        (self.right(), self.center_y())
    }

    /// Returns the same size at the origin: the coordinates inside a figure.
    pub fn local(self) -> Area {
        Area { x: 0.0, y: 0.0, ..self }
    }

    /// Returns the area moved right and down.
    pub fn moved(self, dx: f64, dy: f64) -> Area {
        Area { x: self.x + dx, y: self.y + dy, ..self }
    }

    /// Returns the part from `y` down.
    pub fn below(self, y: f64) -> Area {
        Area { y, h: self.bottom() - y, ..self }
    }

    /// Returns the area less `padding` on the left and right.
    pub fn inset(self, padding: f64) -> Area {
        self.padded(padding, 0.0)
    }

    /// Returns the area less `dx` on the left and right, and `dy` at the top and bottom.
    pub fn padded(self, dx: f64, dy: f64) -> Area {
        Area { x: self.x + dx, y: self.y + dy, w: self.w - 2.0 * dx, h: self.h - 2.0 * dy }
    }

    /// Returns an area with the same center that is at most `w` wide and `h` high.
    pub fn centered(self, w: f64, h: f64) -> Area {
        self.padded((self.w - w).max(0.0) / 2.0, (self.h - h).max(0.0) / 2.0)
    }

    /// Returns the area with a height of at least `h`. A scene that is taller than its pane
    /// scrolls.
    pub fn at_least(self, h: f64) -> Area {
        Area { h: self.h.max(h), ..self }
    }

    /// Returns the top `h` of the area, and the rest after a gap.
    pub fn split_top(self, h: f64, gap: f64) -> (Area, Area) {
        (Area { h, ..self }, self.below(self.y + h + gap))
    }

    /// Returns the bottom `h` of the area, and the rest before a gap.
    pub fn split_bottom(self, h: f64, gap: f64) -> (Area, Area) {
        (self.below(self.bottom() - h), Area { h: self.h - h - gap, ..self })
    }

    /// Returns the left `w` of the area, and the rest after a gap.
    pub fn split_left(self, w: f64, gap: f64) -> (Area, Area) {
        (Area { w, ..self }, Area { x: self.x + w + gap, w: self.w - w - gap, ..self })
    }

    /// Returns the right `w` of the area, and the rest before a gap.
    pub fn split_right(self, w: f64, gap: f64) -> (Area, Area) {
        (Area { x: self.right() - w, w, ..self }, Area { w: self.w - w - gap, ..self })
    }

    /// Divides the area into columns whose widths are in proportion to `weights`.
    pub fn columns(self, weights: &[f64], gap: f64) -> Vec<Area> {
        let spans = divide(self.x, self.w, weights, gap);
        spans.into_iter().map(|(x, w)| Area { x, w, ..self }).collect()
    }

    /// Divides the area into rows whose heights are in proportion to `weights`.
    pub fn rows(self, weights: &[f64], gap: f64) -> Vec<Area> {
        let spans = divide(self.y, self.h, weights, gap);
        spans.into_iter().map(|(y, h)| Area { y, h, ..self }).collect()
    }

    /// Returns the smallest area that contains both.
    pub fn union(self, other: Area) -> Area {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        let w = self.right().max(other.right()) - x;
        Area { x, y, w, h: self.bottom().max(other.bottom()) - y }
    }

    /// Returns whether the areas overlap by more than a pixel in both directions.
    pub fn overlaps(self, other: Area) -> bool {
        self.right().min(other.right()) - self.x.max(other.x) > 1.0
            && self.bottom().min(other.bottom()) - self.y.max(other.y) > 1.0
    }

    /// Returns whether `other` is inside the area, to within a pixel.
    pub fn contains(self, other: Area) -> bool {
        let both = self.union(other);
        both.w <= self.w + 1.0 && both.h <= self.h + 1.0
    }
}

/// Returns how many parts of length `each` fit in `length` with gaps between them.
pub fn count_fitting(length: f64, each: f64, gap: f64) -> usize {
    // The small addition keeps a rounding error from losing a part that fits exactly.
    ((length + gap + 0.01) / (each + gap)) as usize
}

/// Returns the start and length of each part.
fn divide(start: f64, length: f64, weights: &[f64], gap: f64) -> Vec<(f64, f64)> {
    let gaps = gap * weights.len().saturating_sub(1) as f64;
    let unit = (length - gaps) / weights.iter().sum::<f64>();

    let mut next = start;
    let part = |weight: &f64| {
        let span = (next, weight * unit);
        next += span.1 + gap;
        span
    };
    weights.iter().map(part).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const AREA: Area = Area { x: 10.0, y: 20.0, w: 100.0, h: 50.0 };

    #[test]
    fn columns_fill_the_area_by_weight() {
        let columns = AREA.columns(&[1.0, 2.0], 10.0);
        assert_eq!(columns, [Area { w: 30.0, ..AREA }, Area { x: 50.0, w: 60.0, ..AREA }]);
    }

    #[test]
    fn areas_that_only_touch_do_not_overlap() {
        assert!(!AREA.overlaps(AREA.moved(100.0, 0.0)));
        assert!(AREA.overlaps(AREA.moved(90.0, 40.0)));
        assert!(AREA.contains(AREA.centered(20.0, 500.0)));
    }
}
