//! A laid-out diagram: figures for items, background shapes, and the routes between items.

mod buttons;
mod emphasis;
mod fields;
mod left_out;
mod links;
mod measure;
mod reveal;
mod routes;
mod text_fit;

use std::rc::Rc;

use base::BTreeMap;
use protocol::{DecisionId, Item, Key, Overflow};

use crate::area::Area;
use crate::cells::Cells;
use crate::diagrams::TOP;
use crate::painter::{Class, Painter, Shape};
pub use emphasis::{Emphasis, Emphasized, Missing};
pub use fields::ShownField;
pub use left_out::LeftOut;
pub use links::{Link, LinkTarget};
pub use measure::PlacedKnob;
pub use routes::along;

/// The space available to a diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    /// The width.
    pub w: f64,
    /// The height. A taller scene scrolls.
    pub h: f64,
}

/// A drawn item or button.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// The item, or `None` for a button.
    pub item: Option<Rc<Item>>,
    /// The command that a click runs in the terminal.
    pub run: Option<String>,
    /// The objects that a "+N more" button stands for.
    pub overflow: Option<Overflow>,
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub w: f64,
    /// The height.
    pub h: f64,
    /// The corner radius, which the selection ring follows.
    pub r: f64,
    /// The CSS classes of the SVG group.
    pub class: Class,
    /// The shapes, relative to the figure's top-left corner.
    pub shapes: Vec<Shape>,
}

/// One layer of a scene.
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    /// Lines, text and backgrounds that belong to no item.
    Loose(Rc<Vec<Shape>>),
    /// An item or button.
    Figure(Rc<Figure>),
}

/// A route between two items, which pulses follow.
#[derive(Clone, Debug, PartialEq)]
pub struct Way {
    /// The key of the first item.
    pub from: Rc<str>,
    /// The key of the second item.
    pub to: Rc<str>,
    /// The points of the polyline, from `from` to `to`.
    pub points: Vec<(f64, f64)>,
}

/// How much detail a scene has given up, from the least to the most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Folding {
    /// Every object has its name.
    #[default]
    None,
    /// Some Pods are only dots.
    Dots,
    /// Some objects are only counted.
    Counts,
}

/// How a scene's pulses look and move.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PulseStyle {
    /// Small and quick, for a diagram that is about something else.
    #[default]
    Brisk,
    /// Large and slow, for a diagram whose reader follows each one.
    Calm,
}

/// A laid-out diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// The total width.
    pub w: f64,
    /// The total height.
    pub h: f64,
    /// The layers, back to front.
    pub parts: Vec<Part>,
    /// The routes that pulses follow.
    pub ways: Vec<Way>,
    /// How those pulses look and move.
    pub pulse_style: PulseStyle,
    /// The grid cells, for diagrams that have a grid.
    pub cells: Option<Rc<Cells>>,
    /// How much detail was given up for lack of space.
    pub folding: Folding,
    /// The areas that lead to another diagram or decision.
    pub links: Vec<Link>,
    /// The decision that is drawn. The page plays its steps when it changes.
    pub decision: Option<DecisionId>,
    /// The counts of left-out objects that a caption gives, because there is no room for their
    /// buttons.
    pub(crate) caption_counts: Vec<Overflow>,
    /// The places, such as counts, that stand for the items with these keys.
    pub(crate) counted_in: Vec<(Area, Vec<Key>)>,
    pub(crate) name_area: Option<Area>,
    /// Whether the layout has a footer, which is the only place that shows a summary's cause.
    pub(crate) has_footer: bool,
    painter: Painter,
    /// The boxes that hide pulses, as left, top, right and bottom.
    covers: Vec<[f64; 4]>,
    index: BTreeMap<Rc<str>, usize>,
    stand_ins: BTreeMap<Rc<str>, Rc<str>>,
}

/// A scene contains no NaN. `Eq` lets `Rc<Scene>` compare pointers before contents.
impl Eq for Scene {}

/// Returns the cost of an offset for arrow-key navigation, with sideways distance counted twice.
/// `None` if the offset is not in that direction.
pub(crate) fn far((x, y): (f64, f64), dx: f64, dy: f64) -> Option<f64> {
    /// More than any distance in a diagram.
    const LAST_RESORT: f64 = 1e6;

    let ahead = x * dx + y * dy;
    let aside = (x * dy).abs() + (y * dx).abs();
    // Items are wide, so the one above can be much closer than the next one in the row.
    let leaves_row = dx != 0.0 && aside > ahead;
    (ahead > 1.0).then_some(ahead + 2.0 * aside + if leaves_row { LAST_RESORT } else { 0.0 })
}

impl Figure {
    /// Returns the center point.
    pub fn center(&self) -> (f64, f64) {
        (self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Returns the figure's box.
    pub fn area(&self) -> Area {
        Area { x: self.x, y: self.y, w: self.w, h: self.h }
    }

    /// Returns the key of the figure's item.
    pub fn key(&self) -> Option<&str> {
        self.item.as_ref().map(|item| item.key.as_str())
    }
}

impl Scene {
    /// Returns the painter for shapes that belong to no item. It draws on top of everything so far.
    pub fn painter(&mut self) -> &mut Painter {
        &mut self.painter
    }

    fn flush(&mut self) {
        if !self.painter.shapes.is_empty() {
            self.parts.push(Part::Loose(Rc::new(std::mem::take(&mut self.painter.shapes))));
        }
    }

    /// Draws an item. `ink` uses coordinates relative to the item's top-left corner.
    pub fn item(
        &mut self,
        item: &Rc<Item>,
        [x, y, w, h, r]: [f64; 5],
        class: impl Into<Class>,
        shapes: impl FnOnce(&mut Painter),
    ) {
        self.flush();
        let mut painter = Painter::default();
        shapes(&mut painter);
        self.place_fields(&item.key, (x, y), painter.fields);

        self.index.insert(Rc::from(item.key.as_str()), self.parts.len());
        // The page draws rings around a figure, and SVG rejects negative sizes.
        let w = w.max(0.0);
        let h = h.max(0.0);
        let r = r.max(0.0);
        let item = Some(item.clone());
        let class = class.into();
        let figure = Figure {
            item,
            run: None,
            overflow: None,
            x,
            y,
            w,
            h,
            r,
            class,
            shapes: painter.shapes,
        };
        self.parts.push(Part::Figure(Rc::new(figure)));
    }

    /// Draws an item that fills an area. `draw` gets that area relative to its own top-left corner.
    pub fn object(
        &mut self,
        item: &Rc<Item>,
        area: Area,
        radius: f64,
        draw: &mut dyn FnMut(&mut Painter, Area),
    ) {
        let Area { x, y, w, h } = area;
        self.item(item, [x, y, w, h, radius], "object", |painter| draw(painter, area.local()));
    }

    /// Returns where the subject's name is, if the diagram has other objects to choose from.
    pub fn name_area(&self) -> Option<Area> {
        self.name_area
    }

    /// Returns whether the whole scene is visible in a pane at a scale.
    pub fn fits(&self, pane: Size, scale: f64) -> bool {
        self.w * scale <= pane.w + 1.0 && (self.h - TOP) * scale <= pane.h + 1.0
    }

    /// Makes the figure of `by` represent the item `key`, which is not drawn.
    pub fn stand_in(&mut self, key: &str, by: &str) {
        self.stand_ins.insert(key.into(), by.into());
    }

    /// Draws a line between two items and registers it as a route for pulses.
    pub fn way(&mut self, from: &str, to: &str, points: &[(f64, f64)], class: impl Into<Class>) {
        self.painter.line(points, class);
        self.route_only(from, to, points);
    }

    /// Registers a route for pulses without drawing it.
    pub fn route_only(&mut self, from: &str, to: &str, points: &[(f64, f64)]) {
        self.ways.push(Way { from: from.into(), to: to.into(), points: points.to_vec() });
    }

    /// Hides pulses inside this box, so that they don't cross its text.
    pub fn cover(&mut self, [x, y, w, h]: [f64; 4]) {
        self.covers.push([x, y, x + w, y + h]);
    }

    /// Returns whether pulses are hidden at a point.
    pub fn is_covered(&self, (x, y): (f64, f64)) -> bool {
        self.covers
            .iter()
            .any(|[left, top, right, bottom]| x > *left && x < *right && y > *top && y < *bottom)
    }

    /// Finishes the scene: computes its size and shortens overflowing text.
    pub fn close(&mut self, size: Size) {
        self.flush();
        let figures = self.figures().map(|figure| (figure.x + figure.w, figure.y + figure.h));
        let (w, h) = figures.fold((0.0_f64, 0.0_f64), |(w, h), (x, y)| (w.max(x), h.max(y)));
        // A layout may have reserved more space than its figures need, for text below them.
        self.w = self.w.max(size.w).max(w);
        self.h = self.h.max(h);
        self.shorten();
    }

    /// Returns the items and buttons, back to front.
    pub fn figures(&self) -> impl Iterator<Item = &Rc<Figure>> {
        self.parts.iter().filter_map(|part| match part {
            Part::Figure(figure) => Some(figure),
            Part::Loose(_) => None,
        })
    }

    /// Returns the items, back to front.
    pub fn items(&self) -> impl Iterator<Item = &Rc<Item>> {
        self.figures().filter_map(|figure| figure.item.as_ref())
    }

    /// Returns the figure that represents an item.
    pub fn figure(&self, key: &str) -> Option<&Rc<Figure>> {
        let key = self.stand_ins.get(key).map_or(key, |by| by);
        match self.parts.get(*self.index.get(key)?)? {
            Part::Figure(figure) => Some(figure),
            Part::Loose(_) => None,
        }
    }

    /// Returns the nearest item in a direction from `key`, or the first item if `key` is not drawn.
    pub fn neighbour(&self, key: Option<&str>, dx: f64, dy: f64) -> Option<&Rc<Figure>> {
        let mut items = self.figures().filter(|figure| figure.item.is_some());
        let Some(from) = key.and_then(|key| self.figure(key)) else { return items.next() };
        let current = from.item.as_ref()?;

        let (x, y) = from.center();
        let score = |figure: &Figure| {
            let (px, py) = figure.center();
            far((px - x, py - y), dx, dy)
        };
        items
            .filter(|figure| {
                // Skip the parent and the children, which other keys navigate to.
                figure.item.as_ref().is_some_and(|item| {
                    item.key != current.key
                        && item.parent.as_ref() != Some(&current.key)
                        && current.parent.as_ref() != Some(&item.key)
                })
            })
            .filter_map(|figure| score(figure).map(|score| (score, figure)))
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, figure)| figure)
    }
}
