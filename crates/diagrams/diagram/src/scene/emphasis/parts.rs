//! Finds the areas that selectors stand for.

use protocol::{Field, PartSelector, object_of};

use crate::area::Area;
use crate::painter::Shape;
use crate::scene::Scene;

/// The corner radius of a part that has no shape of its own.
const RADIUS: f64 = 4.0;

/// A part of a diagram.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Found {
    pub area: Area,
    pub radius: f64,
    /// The whole line, if the part is a text.
    pub text: Option<String>,
}

impl Found {
    fn new(area: Area, radius: f64) -> Found {
        Found { area, radius, text: None }
    }
}

impl Scene {
    /// Returns the parts that any of the selectors matches.
    pub(super) fn find_parts(&self, selectors: &[PartSelector]) -> Vec<Found> {
        let find = |selector: &PartSelector| match selector {
            PartSelector::All => {
                vec![Found::new(Area { x: 0.0, y: 0.0, w: self.w, h: self.h }, RADIUS)]
            }
            PartSelector::Item(key) => self.find_items(key),
            PartSelector::Field(field) => self.find_fields(field),
            PartSelector::Text { within, words } => self.find_texts(within, words),
            PartSelector::BoxAround(words) => {
                let texts = self.find_texts("", words);
                texts.iter().filter_map(|text| self.box_around(text.area)).collect()
            }
        };
        selectors.iter().flat_map(find).collect()
    }

    /// Returns the figures that match a pattern, and the counts of only such items.
    fn find_items(&self, pattern: &str) -> Vec<Found> {
        let matches = |key: &str| base::glob::matches(pattern, key);
        let figures = self.figures().filter(|figure| figure.key().is_some_and(matches));
        let counts = self.counted_in.iter().filter(|(_, keys)| keys.iter().all(|key| matches(key)));

        let mut found: Vec<Found> = figures.map(|it| Found::new(it.area(), it.r)).collect();
        found.extend(counts.map(|(area, _)| Found::new(*area, RADIUS)));
        found
    }

    fn find_fields(&self, wanted: &Field) -> Vec<Found> {
        self.fields()
            .iter()
            .filter(|shown| base::glob::matches(&wanted.object, object_of(&shown.field.object)))
            .filter(|shown| Field::path_contains(&wanted.path, &shown.field.path))
            .map(|shown| Found::new(shown.area, RADIUS))
            .collect()
    }

    fn find_texts(&self, within: &str, words: &str) -> Vec<Found> {
        let items = self.find_items(within);
        let is_within = |area| within.is_empty() || items.iter().any(|it| it.area.contains(area));
        self.texts()
            .into_iter()
            .filter(|(text, area)| text.contains(words) && is_within(*area))
            .map(|(text, area)| Found { area, radius: RADIUS, text: Some(text) })
            .collect()
    }

    fn box_around(&self, inner: Area) -> Option<Found> {
        let boxes = self.shapes().filter_map(|(_, origin, shape)| match *shape {
            Shape::Rect { x, y, w, h, r, .. } => {
                Some(Found::new(Area { x, y, w, h }.moved(origin.x, origin.y), r))
            }
            _ => None,
        });
        // A panel's shadow has its size and is drawn first.
        boxes.filter(|it| it.area.contains(inner)).reduce(|smallest, next| {
            let surface = |it: &Found| it.area.w * it.area.h;
            if surface(&next) <= surface(&smallest) { next } else { smallest }
        })
    }
}
