//! A laid-out diagram: figures for items, background shapes, and the routes between items.

use std::rc::Rc;

use base::BTreeMap;
use protocol::{Item, Kind, Overflow, Pulse, Tone};

use crate::cells::Cells;
use crate::painter::{Class, Painter, Shape};
use crate::text::width_of;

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
    /// The grid cells, for diagrams that have a grid.
    pub cells: Option<Rc<Cells>>,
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
    let (ahead, aside) = (x * dx + y * dy, (x * dy).abs() + (y * dx).abs());
    (ahead > 1.0).then_some(ahead + 2.0 * aside)
}

impl Figure {
    /// Returns the center point.
    pub fn center(&self) -> (f64, f64) {
        (self.x + self.w / 2.0, self.y + self.h / 2.0)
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
        self.index.insert(Rc::from(item.key.as_str()), self.parts.len());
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

    /// Draws a button that runs a command in the terminal.
    pub fn act(&mut self, x: f64, y: f64, w: f64, label: &str, line: &str) {
        const H: f64 = 28.0;
        self.flush();
        let mut painter = Painter::default();
        painter.rect(0.0, 0.0, w, H, 8.0, "act");
        painter.text(w / 2.0, 18.5, crate::text::fit(label, w - 12.0, "t13 b"), "t13 b m acc");
        let (run, class) = (Some(line.to_owned()), Class::Borrowed("press"));
        let figure = Figure {
            item: None,
            run,
            overflow: None,
            x,
            y,
            w,
            h: H,
            r: 8.0,
            class,
            shapes: painter.shapes,
        };
        self.parts.push(Part::Figure(Rc::new(figure)));
    }

    /// Draws a "+N more" button, which opens the Resources table. Draws nothing if no object is
    /// left out.
    pub fn more(&mut self, [x, y, w, h]: [f64; 4], overflow: Overflow) {
        let Overflow { hidden, failing, .. } = overflow;
        if hidden == 0 {
            return;
        }
        self.flush();
        let (label, class) = match failing {
            0 => (i18n::t!("drawing-overflow", hidden), "t12 b m acc"),
            _ => (i18n::t!("drawing-overflow-failing", hidden, failing), "t12 b m badt"),
        };
        let mut painter = Painter::default();
        painter.rect(0.0, 0.0, w, h, 8.0, "act");
        // A narrow button keeps the number, and its color still shows that objects are failing.
        let labels = [label, i18n::t!("drawing-overflow", hidden), format!("+{hidden}")];
        let label = labels.iter().find(|label| width_of(label, class) <= w - 8.0);
        painter.fitted(w / 2.0, h / 2.0 + 4.0, w - 4.0, label.unwrap_or(&labels[2]), class);
        let (overflow, class, shapes) = (Some(overflow), Class::Borrowed("press"), painter.shapes);
        let figure = Figure { item: None, run: None, overflow, x, y, w, h, r: 8.0, class, shapes };
        self.parts.push(Part::Figure(Rc::new(figure)));
    }

    /// Draws a text link that runs a command in the terminal, right-aligned at `right`.
    pub fn link(&mut self, right: f64, base: f64, label: &str, line: &str) {
        const H: f64 = 24.0;
        self.flush();
        let (mut painter, w) = (Painter::default(), width_of(label, "t12 b") + 16.0);
        painter.rect(0.0, 0.0, w, H, 4.0, "hit");
        painter.text(w - 8.0, 16.5, label, "t12 b e acc");
        let (run, class) = (Some(line.to_owned()), Class::Borrowed("press"));
        let (x, y) = (right + 8.0 - w, base - 16.5);
        let figure = Figure {
            item: None,
            run,
            overflow: None,
            x,
            y,
            w,
            h: H,
            r: 4.0,
            class,
            shapes: painter.shapes,
        };
        self.parts.push(Part::Figure(Rc::new(figure)));
    }

    /// Draws the buttons for a summary's suggested commands, right-aligned at `x` with their bottom
    /// at `y`.
    pub fn help(&mut self, answer: &protocol::Answer, mut x: f64, y: f64) {
        for help in answer.help.iter().rev() {
            let w = crate::text::width_of(&help.label, "t13 b") + 28.0;
            x -= w;
            self.act(x, y - 28.0, w, &help.label, &help.line);
            x -= 12.0;
        }
    }

    /// Returns the total width of the buttons for a summary's suggested commands.
    pub fn help_w(answer: &protocol::Answer) -> f64 {
        answer.help.iter().map(|help| crate::text::width_of(&help.label, "t13 b") + 40.0).sum()
    }

    /// Draws a summary's explanation and buttons from `y` down, between `left` and `right`. They
    /// share a line if they fit. Returns the bottom y.
    pub fn footer(
        &mut self,
        answer: &protocol::Answer,
        [left, right]: [f64; 2],
        mut y: f64,
    ) -> f64 {
        const LINE: f64 = 18.0;
        const ROW: f64 = 36.0;
        let (w, buttons) = (right - left, Scene::help_w(answer));
        let mut x = left;
        if buttons > 0.0 && !answer.why.is_empty() && width_of(&answer.why, "t13") + buttons <= w {
            self.painter.text(left, y + 18.5, answer.why.as_str(), "t13");
            x += width_of(&answer.why, "t13") + 12.0;
        } else if !answer.why.is_empty() {
            for line in crate::text::lines(&answer.why, w, "t13", 3) {
                self.painter.text(left, y + 13.0, line, "t13");
                y += LINE;
            }
            y += 6.0;
        }
        for help in &answer.help {
            let button_w = (width_of(&help.label, "t13 b") + 28.0).min(w);
            if x > left && x + button_w > right {
                (x, y) = (left, y + ROW);
            }
            self.act(x, y, button_w, &help.label, &help.line);
            x += button_w + 8.0;
        }
        if answer.help.is_empty() { y } else { y + ROW }
    }

    /// Returns the height that [`Scene::footer`] needs at width `w`.
    pub fn footer_h(answer: &protocol::Answer, w: f64) -> f64 {
        Scene::default().footer(answer, [0.0, w], 0.0)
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
        self.covers.iter().any(|[l, t, r, b]| x > *l && x < *r && y > *t && y < *b)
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

    /// Shortens text that overflows its item or the scene, or overlaps other text. Layouts reserve
    /// space for typical names, and this handles arbitrary ones.
    fn shorten(&mut self) {
        let mut texts: Vec<(usize, usize, [f64; 4])> = Vec::new();
        for at in 0..self.parts.len() {
            let (x, y, w, shapes) = self.place(at);
            for (i, shapes) in shapes.iter_mut().enumerate() {
                let Some(seen) = shapes.text_box() else { continue };
                let [l, t, r, b] = if seen[0] < -1.0 || seen[2] > w + 1.0 {
                    shapes.shorten(0.0, w);
                    shapes.text_box().unwrap_or(seen)
                } else {
                    seen
                };
                if r > l {
                    texts.push((at, i, [l + x, t + y, r + x, b + y]));
                }
            }
        }
        for i in 0..texts.len() {
            for j in i + 1..texts.len() {
                if cross(&texts[i].2, &texts[j].2) {
                    let (a, b) = if texts[i].2[0] <= texts[j].2[0] { (i, j) } else { (j, i) };
                    let border = self.border(&texts[a], &texts[b]);
                    self.keep(&mut texts[a], f64::MIN, border - 3.0);
                    self.keep(&mut texts[b], border + 3.0, f64::MAX);
                }
            }
        }
    }

    /// Returns a part's position, width and shapes.
    fn place(&mut self, at: usize) -> (f64, f64, f64, &mut [Shape]) {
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
    fn border(&mut self, a: &(usize, usize, [f64; 4]), b: &(usize, usize, [f64; 4])) -> f64 {
        let anchor = |scene: &mut Scene, text: &(usize, usize, [f64; 4])| {
            let (x, _, _, shapes) = scene.place(text.0);
            shapes[text.1].anchor() + x
        };
        let (from, to) = (anchor(self, a), anchor(self, b));
        let middle = (from + to) / 2.0;
        match () {
            () if a.2[2] <= middle => a.2[2] + 3.0,
            () if b.2[0] >= middle => b.2[0] - 3.0,
            () => middle,
        }
    }

    /// Shortens a text to fit between `left` and `right`.
    fn keep(&mut self, text: &mut (usize, usize, [f64; 4]), left: f64, right: f64) {
        if text.2[0] >= left && text.2[2] <= right {
            return;
        }
        let (x, y, _, shapes) = self.place(text.0);
        shapes[text.1].shorten(left - x, right - x);
        if let Some([l, t, r, b]) = shapes[text.1].text_box() {
            text.2 = [l + x, t + y, r + x, b + y];
        }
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

    /// Returns the polyline through a path of items, following registered routes where they exist.
    pub fn route(&self, path: &[String]) -> Vec<(f64, f64)> {
        let mut points: Vec<(f64, f64)> = Vec::new();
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
        let mut dots: Vec<(f64, f64)> = Vec::new();
        let write_markers = self.write_markers(pulses);
        let seen = pulses.iter().filter(|pulse| pulse.tone != Tone::Watch && pulse.word.is_empty());
        let seen = seen.take(DOTS_MAX).flat_map(|pulse| {
            pulse
                .path
                .windows(2)
                .map(|leg| (leg, pulse.tone))
                .filter(|(leg, _)| !self.is_within(leg))
        });
        for (leg, tone) in seen {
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
            if dots.iter().any(|dot| (dot.0 - x).hypot(dot.1 - y) < 26.0) {
                continue;
            }
            dots.push((x, y));
            let class = match tone {
                Tone::Write => "dot tone-write",
                Tone::Watch => "dot tone-watch",
                Tone::Request => "dot tone-request",
                Tone::Failed => "dot tone-failed",
            };
            scene.painter.circle(x, y, 5.0, class);
        }
        for (x, y, word, line) in write_markers {
            let half = width_of(word, "t12 b") / 2.0 + 8.0;
            scene.painter.across(line, x, y, "lit");
            scene.painter.rect(x - half, y - 11.0, 2.0 * half, 22.0, 4.0, "ticketf");
            scene.painter.text(x, y + 4.5, word, "t12 b m tickett");
        }
        scene.flush();
        scene
    }

    /// Returns the center of a label beside a vertical line, where `half` is half the label's
    /// width. The label goes on the right if it fits there.
    pub fn beside(&self, line: f64, half: f64) -> f64 {
        const AWAY: f64 = 6.0;
        let right = line + AWAY + half;
        if right + half + 12.0 <= self.w { right } else { line - AWAY - half }
    }

    /// Returns the point at a fraction of the visible part of a route.
    fn visible_point(&self, way: &[(f64, f64)], share: f64) -> Option<(f64, f64)> {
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
        let seen: Vec<(f64, f64)> = points.filter(|point| !hidden(*point)).collect();
        seen.get((seen.len() as f64 * share) as usize).copied()
    }

    /// Returns the non-overlapping write markers as center x, y, label and the x of their line.
    /// Each is placed on the first segment of its path, and duplicate labels are skipped.
    fn write_markers<'a>(&self, pulses: &'a [Pulse]) -> Vec<(f64, f64, &'a str, f64)> {
        let mut found: Vec<(f64, f64, &str, f64)> = Vec::new();
        for pulse in pulses.iter().filter(|pulse| !pulse.word.is_empty()) {
            let Some((line, y)) = along(&self.route(&pulse.path[..2]), 0.5) else { continue };
            let half = |word: &str| width_of(word, "t12 b") / 2.0 + 12.0;
            let half_w = half(&pulse.word);
            let x = self.beside(line, half_w);
            let covers = |(other_x, other_y, word, _): &(f64, f64, &str, f64)| {
                *word == pulse.word
                    || (x - other_x).abs() < half_w + half(word) && (y - other_y).abs() < 26.0
            };
            if !found.iter().any(covers) {
                found.push((x, y, &pulse.word, line));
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

    fn between(&self, a: &Figure, b: &Figure) -> Vec<(f64, f64)> {
        let is = |figure: &Figure, end: &str| figure.key() == Some(end);
        let within = |figure: &Figure, end: &str| {
            let parent = figure.item.as_ref().and_then(|item| item.parent.as_deref());
            is(figure, end) || parent == Some(end)
        };
        // Prefer a route between the items themselves over one between their parents.
        self.ways_of(a, b, is).or_else(|| self.ways_of(a, b, within)).unwrap_or_default()
    }

    /// Returns the points of the first route that connects two figures, ordered from `a` to `b`.
    fn ways_of(
        &self,
        a: &Figure,
        b: &Figure,
        is: impl Fn(&Figure, &str) -> bool,
    ) -> Option<Vec<(f64, f64)>> {
        self.ways.iter().find_map(|way| match () {
            () if is(a, &way.from) && is(b, &way.to) => Some(way.points.clone()),
            () if is(a, &way.to) && is(b, &way.from) => {
                Some(way.points.iter().rev().copied().collect())
            }
            () => None,
        })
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

    /// Returns the layout errors: text that overlaps, or overflows its item or the scene. Tests
    /// assert that there are none.
    pub fn faults(&self) -> Vec<String> {
        let mut texts: Vec<([f64; 4], String)> = Vec::new();
        let mut faults = Vec::new();
        for part in &self.parts {
            let (x, y, w, shapes) = match part {
                Part::Loose(shapes) => (0.0, 0.0, self.w, shapes.as_slice()),
                Part::Figure(figure) => (figure.x, figure.y, figure.w, figure.shapes.as_slice()),
            };
            for shapes in shapes {
                let (Some([l, t, r, b]), Shape::Text { runs, .. }) = (shapes.text_box(), shapes)
                else {
                    continue;
                };
                let words: String = runs.iter().map(|run| run.text.as_str()).collect();
                if !words.trim().is_empty() {
                    if l < -1.0 || r > w + 1.0 {
                        faults.push(format!("{words:?} is wider than its place"));
                    }
                    texts.push(([l + x, t + y, r + x, b + y], words));
                }
            }
        }
        for (i, (a, words)) in texts.iter().enumerate() {
            if a[0] < -1.0 || a[1] < -1.0 || a[2] > self.w + 1.0 || a[3] > self.h + 1.0 {
                faults.push(format!("{words:?} leaves the drawing"));
            }
            for (b, others) in &texts[i + 1..] {
                if cross(a, b) {
                    faults.push(format!("{words:?} and {others:?} cross"));
                }
            }
        }
        faults
    }
}

/// Returns whether two boxes overlap by more than a pixel.
fn cross(a: &[f64; 4], b: &[f64; 4]) -> bool {
    a[2] > b[0] + 1.0 && b[2] > a[0] + 1.0 && a[3] > b[1] + 1.0 && b[3] > a[1] + 1.0
}

/// Returns the point at a fraction of a polyline's length, or `None` if it has fewer than two
/// points.
pub fn along(way: &[(f64, f64)], share: f64) -> Option<(f64, f64)> {
    let length = |pair: &[(f64, f64)]| (pair[0].0 - pair[1].0).hypot(pair[0].1 - pair[1].1);
    let mut left = share * way.windows(2).map(length).sum::<f64>();
    for pair in way.windows(2) {
        let leg = length(pair);
        if left <= leg && leg > 0.0 {
            let (t, (ax, ay), (bx, by)) = (left / leg, pair[0], pair[1]);
            return Some((ax + (bx - ax) * t, ay + (by - ay) * t));
        }
        left -= leg;
    }
    way.last().copied().filter(|_| way.len() > 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sample::item;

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
        scene.painter().text(0.0, 20.0, "a name that is much too long for it", "t12");
        scene.painter().text(200.0, 20.0, "3 pods", "t12 e");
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
            painter.text(30.0, 14.0, "wider than its capsule", "t12 m");
        });
        scene.h = SIZE.h;
        scene.close(SIZE);
        assert_eq!(scene.faults(), [""; 0]);
    }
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
