//! Finds and shortens text that overflows its item or overlaps other text.

use std::rc::Rc;

use super::{Part, Scene};
use crate::painter::Shape;

/// Text may overflow or overlap by this much, because its width is an estimate.
const TOLERANCE: f64 = 1.0;
/// The space between a shortened text and the border to its neighbor.
const MARGIN: f64 = 3.0;

/// The edges of a text.
#[derive(Clone, Copy)]
struct Bounds {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
}

impl Bounds {
    /// Returns the edges of a shape that is a text.
    fn of(shape: &Shape) -> Option<Bounds> {
        let [left, top, right, bottom] = shape.text_box()?;
        Some(Bounds { left, top, right, bottom })
    }

    fn moved(self, x: f64, y: f64) -> Bounds {
        Bounds {
            left: self.left + x,
            top: self.top + y,
            right: self.right + x,
            bottom: self.bottom + y,
        }
    }

    fn overflows(self, width: f64) -> bool {
        self.left < -TOLERANCE || self.right > width + TOLERANCE
    }

    fn crosses(self, other: Bounds) -> bool {
        self.right > other.left + TOLERANCE
            && other.right > self.left + TOLERANCE
            && self.bottom > other.top + TOLERANCE
            && other.bottom > self.top + TOLERANCE
    }
}

/// A text with its indexes in a scene, and its edges in the scene's coordinates.
struct PlacedText {
    part: usize,
    shape: usize,
    bounds: Bounds,
}

impl Scene {
    /// Shortens text that overflows its item or the scene, or overlaps other text. Layouts reserve
    /// space for typical names, and this handles arbitrary ones.
    pub(super) fn shorten(&mut self) {
        let mut texts = Vec::new();
        for part in 0..self.parts.len() {
            let (x, y, w, shapes) = self.place(part);
            for (index, shape) in shapes.iter_mut().enumerate() {
                let Some(mut bounds) = Bounds::of(shape) else { continue };
                if bounds.overflows(w) {
                    shape.shorten(0.0, w);
                    bounds = Bounds::of(shape).unwrap_or(bounds);
                }
                if bounds.right > bounds.left {
                    texts.push(PlacedText { part, shape: index, bounds: bounds.moved(x, y) });
                }
            }
        }

        for i in 0..texts.len() {
            for j in i + 1..texts.len() {
                if texts[i].bounds.crosses(texts[j].bounds) {
                    let (left, right) =
                        if texts[i].bounds.left <= texts[j].bounds.left { (i, j) } else { (j, i) };
                    let border = self.border(&texts[left], &texts[right]);
                    self.keep_between(&mut texts[left], f64::MIN, border - MARGIN);
                    self.keep_between(&mut texts[right], border + MARGIN, f64::MAX);
                }
            }
        }
    }

    /// Returns a part's position, width and shapes.
    pub(crate) fn place(&mut self, at: usize) -> (f64, f64, f64, &mut [Shape]) {
        match &mut self.parts[at] {
            Part::Loose(shapes) => (0.0, 0.0, self.w, Rc::make_mut(shapes).as_mut_slice()),
            Part::Figure(figure) => {
                let figure = Rc::make_mut(figure);
                (figure.x, figure.y, figure.w, &mut figure.shapes)
            }
        }
    }

    /// Returns the x coordinate that separates two overlapping texts. The shorter text stays intact
    /// if it can.
    fn border(&mut self, left: &PlacedText, right: &PlacedText) -> f64 {
        let middle = (self.anchor_of(left) + self.anchor_of(right)) / 2.0;
        if left.bounds.right <= middle {
            left.bounds.right + MARGIN
        } else if right.bounds.left >= middle {
            right.bounds.left - MARGIN
        } else {
            middle
        }
    }

    fn anchor_of(&mut self, text: &PlacedText) -> f64 {
        let (x, _, _, shapes) = self.place(text.part);
        shapes[text.shape].anchor() + x
    }

    /// Shortens a text to fit between `left` and `right`.
    fn keep_between(&mut self, text: &mut PlacedText, left: f64, right: f64) {
        if text.bounds.left >= left && text.bounds.right <= right {
            return;
        }

        let (x, y, _, shapes) = self.place(text.part);
        let shape = &mut shapes[text.shape];
        shape.shorten(left - x, right - x);
        if let Some(bounds) = Bounds::of(shape) {
            text.bounds = bounds.moved(x, y);
        }
    }

    /// Returns the layout errors: text that overlaps, or overflows its item or the scene. Tests
    /// assert that there are none.
    pub fn faults(&self) -> Vec<String> {
        let mut texts: Vec<(Bounds, String)> = Vec::new();
        let mut faults = Vec::new();

        for part in &self.parts {
            let (x, y, w, shapes) = match part {
                Part::Loose(shapes) => (0.0, 0.0, self.w, shapes.as_slice()),
                Part::Figure(figure) => (figure.x, figure.y, figure.w, figure.shapes.as_slice()),
            };
            for shape in shapes {
                let (Some(bounds), Shape::Text { runs, .. }) = (Bounds::of(shape), shape) else {
                    continue;
                };

                let words: String = runs.iter().map(|run| run.text.as_str()).collect();
                if !words.trim().is_empty() {
                    if bounds.overflows(w) {
                        faults.push(format!("{words:?} is wider than its place"));
                    }
                    texts.push((bounds.moved(x, y), words));
                }
            }
        }

        for (index, (bounds, words)) in texts.iter().enumerate() {
            if bounds.overflows(self.w)
                || bounds.top < -TOLERANCE
                || bounds.bottom > self.h + TOLERANCE
            {
                faults.push(format!("{words:?} leaves the drawing"));
            }
            for (other_bounds, others) in &texts[index + 1..] {
                if bounds.crosses(*other_bounds) {
                    faults.push(format!("{words:?} and {others:?} cross"));
                }
            }
        }
        faults
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sample::item;
    use crate::scene::Size;
    use crate::style::T12;
    use protocol::Kind;

    const SIZE: Size = Size { w: 200.0, h: 100.0 };

    fn words(scene: &Scene) -> Vec<&str> {
        let shapes = scene.parts.iter().flat_map(|part| match part {
            Part::Loose(shapes) => shapes.iter(),
            Part::Figure(figure) => figure.shapes.iter(),
        });
        let runs = shapes.filter_map(|shapes| {
            if let Shape::Text { runs, .. } = shapes { Some(runs) } else { None }
        });
        runs.flatten().map(|run| run.text.as_str()).collect()
    }

    #[test]
    fn the_longer_of_two_overlapping_texts_is_shortened() {
        let mut scene = Scene::default();
        scene.painter().text(0.0, 20.0, "a name that is much too long for it", T12);
        scene.painter().text(200.0, 20.0, "3 pods", T12.right());
        scene.h = SIZE.h;
        scene.close(SIZE);
        assert_eq!(scene.faults(), [""; 0]);
        assert_eq!(words(&scene)[1], "3 pods");
        assert!(words(&scene)[0].starts_with("a name") && words(&scene)[0].contains('…'));
    }
    #[test]
    fn text_is_shortened_to_fit_its_item() {
        let mut scene = Scene::default();
        let pod = Rc::new(item("pod/a", Kind::Pod, None));
        scene.item(&pod, [10.0, 10.0, 60.0, 20.0, 4.0], "capsule", |painter| {
            painter.text(30.0, 14.0, "wider than its capsule", T12.centered());
        });
        scene.h = SIZE.h;
        scene.close(SIZE);
        assert_eq!(scene.faults(), [""; 0]);
    }
}
