//! Measures a finished scene: its handles, the space that it spans, and what overlaps in it.

use super::{Part, Scene};
use crate::area::Area;
use crate::painter::Shape;
use crate::shapes::Knob;

/// A handle at its position in a scene.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedKnob {
    /// The key of the item that the knob is drawn on. Empty if there is none.
    pub item: String,
    /// The knob, in the scene's coordinates.
    pub knob: Knob,
}

impl Scene {
    /// Returns the drawn handles, in drawing order.
    pub fn knobs(&self) -> Vec<PlacedKnob> {
        let place = |(item, origin, shape): (&str, Area, &Shape)| {
            let Shape::Knob(knob) = shape else { return None };
            let moved = |area: Area| area.moved(origin.x, origin.y);
            let knob = Knob {
                area: moved(knob.area),
                body: knob.body.map(moved),
                chip: knob.chip.clone().map(|(area, text)| (moved(area), text)),
                ..Knob::clone(knob)
            };
            Some(PlacedKnob { item: item.into(), knob })
        };
        self.shapes().filter_map(place).collect()
    }

    /// Returns every line of text with its bounding box. A name that wraps counts as one line.
    pub fn texts(&self) -> Vec<(String, Area)> {
        let text = |(_, origin, shape): (&str, Area, &Shape)| {
            let Shape::Text { runs, .. } = shape else { return None };
            let words: Vec<&str> = runs.iter().map(|run| run.text.as_str()).collect();
            let [left, top, right, bottom] = shape.text_box()?;
            let area = Area { x: left, y: top, w: right - left, h: bottom - top };
            (area.w > 0.0)
                .then(|| (words.join(" ").replace('\n', ""), area.moved(origin.x, origin.y)))
        };
        self.shapes().filter_map(text).collect()
    }

    /// Returns the font size of the smallest text.
    pub fn smallest_text(&self) -> f64 {
        let runs = self.shapes().flat_map(|(_, _, shape)| match shape {
            Shape::Text { runs, .. } => runs.as_slice(),
            _ => &[],
        });
        runs.map(|run| run.style.size()).fold(f64::INFINITY, f64::min)
    }

    /// Returns the bounding box of the items and boxes, or `None` if there are none. Buttons and
    /// text don't count.
    pub fn extent(&self) -> Option<Area> {
        let items = self.figures().filter(|figure| figure.item.is_some());
        let loose = self.parts.iter().flat_map(|part| match part {
            Part::Loose(shapes) => shapes.as_slice(),
            Part::Figure(_) => &[],
        });
        let boxes = loose.filter_map(|shape| match *shape {
            Shape::Rect { x, y, w, h, .. } => Some(Area { x, y, w, h }),
            _ => None,
        });
        items.map(|figure| figure.area()).chain(boxes).reduce(Area::union)
    }

    /// Describes the figures that overlap without one containing the other, and the knobs and text
    /// that cover each other or cross the edge of a figure. Tests assert that there are none.
    pub fn overlaps(&self) -> Vec<String> {
        let name = |key: Option<&str>| key.unwrap_or("a button").to_owned();
        let figures: Vec<_> =
            self.figures().map(|figure| (name(figure.key()), figure.area())).collect();
        let knobs = self.knobs().into_iter();
        let knobs: Vec<_> =
            knobs.map(|placed| (placed.knob.handle.label.clone(), placed.knob.area)).collect();
        let texts = self.texts();

        let mut found = Vec::new();
        for (index, (name, area)) in figures.iter().enumerate() {
            for (other, other_area) in figures[index + 1..].iter().chain(&knobs).chain(&texts) {
                let is_nested = area.contains(*other_area) || other_area.contains(*area);
                if area.overlaps(*other_area) && !is_nested {
                    found.push(format!("{other:?} crosses the edge of {name}"));
                }
            }
        }
        for (index, (name, area)) in knobs.iter().enumerate() {
            let others = knobs[index + 1..].iter().chain(&texts);
            for (other, _) in others.filter(|(_, other_area)| area.overlaps(*other_area)) {
                found.push(format!("the knob {name:?} covers {other:?}"));
            }
        }
        found
    }

    /// Returns every shape with the key and the area of its figure.
    pub(super) fn shapes(&self) -> impl Iterator<Item = (&str, Area, &Shape)> {
        self.parts.iter().flat_map(|part| {
            let (key, origin, shapes) = match part {
                Part::Loose(shapes) => ("", Area::default(), shapes.as_slice()),
                Part::Figure(figure) => {
                    (figure.key().unwrap_or_default(), figure.area(), figure.shapes.as_slice())
                }
            };
            shapes.iter().map(move |shape| (key, origin, shape))
        })
    }
}
