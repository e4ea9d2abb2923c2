//! The primitives of a drawing, and the pen that puts them down.

use std::borrow::Cow;

use crate::text::width_of;

/// The classes of an element, as `web/styles/stage.css` names them: `t13 b q`.
pub type Class = Cow<'static, str>;

/// Words of one look in a line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The words.
    pub text: String,
    /// Their classes.
    pub class: Class,
    /// The distance to the words before.
    pub gap: f64,
}

/// One element of a drawing.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Shape {
    Rect {
        x: f64,
        y: f64,
        w: f64,
        h: f64,
        r: f64,
        class: Class,
    },
    Circle {
        x: f64,
        y: f64,
        r: f64,
        class: Class,
    },
    /// A path in the notation of SVG.
    Path {
        d: String,
        class: Class,
    },
    /// A line of text with its baseline at `y`; `m` and `e` in the class centre it and end it at `x`.
    Text {
        x: f64,
        y: f64,
        class: Class,
        runs: Vec<Run>,
    },
    /// A symbol of the family: `k-pod`, `m-ready`, `c-ready`.
    Glyph {
        name: Class,
        x: f64,
        y: f64,
        w: f64,
        h: f64,
        class: Class,
    },
}

/// Collects what is drawn, in order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Painter {
    /// The elements so far.
    pub ink: Vec<Shape>,
}

/// A length with at most one decimal, as it stands in a path.
pub fn n(length: f64) -> String {
    let rounded = (length * 10.0).round() / 10.0;
    format!("{}", if rounded == 0.0 { 0.0 } else { rounded })
}

impl Painter {
    /// A rectangle with round corners.
    pub fn rect(&mut self, x: f64, y: f64, w: f64, h: f64, r: f64, class: impl Into<Class>) {
        self.ink.push(Shape::Rect { x, y, w: w.max(0.0), h: h.max(0.0), r, class: class.into() });
    }

    /// A circle.
    pub fn circle(&mut self, x: f64, y: f64, r: f64, class: impl Into<Class>) {
        self.ink.push(Shape::Circle { x, y, r, class: class.into() });
    }

    /// A path.
    pub fn path(&mut self, d: impl Into<String>, class: impl Into<Class>) {
        self.ink.push(Shape::Path { d: d.into(), class: class.into() });
    }

    /// A vertical line.
    pub fn down(&mut self, x: f64, y1: f64, y2: f64, class: impl Into<Class>) {
        self.path(format!("M{} {}V{}", n(x), n(y1), n(y2)), class);
    }

    /// A horizontal line.
    pub fn across(&mut self, x1: f64, x2: f64, y: f64, class: impl Into<Class>) {
        self.path(format!("M{} {}H{}", n(x1), n(y), n(x2)), class);
    }

    /// A line with corners.
    pub fn line(&mut self, points: &[(f64, f64)], class: impl Into<Class>) {
        let mut d = String::new();
        for (i, (x, y)) in points.iter().enumerate() {
            d.push_str(&format!("{}{} {}", if i == 0 { 'M' } else { 'L' }, n(*x), n(*y)));
        }
        self.path(d, class);
    }

    /// A line of text.
    pub fn text(&mut self, x: f64, y: f64, text: impl Into<String>, class: impl Into<Class>) {
        let run = Run { text: text.into(), class: Class::Borrowed(""), gap: 0.0 };
        self.ink.push(Shape::Text { x, y, class: class.into(), runs: vec![run] });
    }

    /// A line of text that is cut to a width; its end stays.
    pub fn fitted(&mut self, x: f64, y: f64, w: f64, text: &str, class: &'static str) {
        self.text(x, y, crate::text::fit(text, w, class), class);
    }

    /// Words of several looks that follow each other, whatever the font.
    pub fn words(&mut self, x: f64, y: f64, gap: f64, words: &[(&str, &'static str)]) {
        self.words_as(x, y, gap, "", words);
    }

    /// The same with a class for the whole line.
    pub fn words_as(
        &mut self,
        x: f64,
        y: f64,
        gap: f64,
        class: impl Into<Class>,
        words: &[(&str, &'static str)],
    ) {
        let runs = words.iter().enumerate().map(|(i, (text, class))| Run {
            text: (*text).into(),
            class: Class::Borrowed(class),
            gap: if i == 0 { 0.0 } else { gap },
        });
        self.ink.push(Shape::Text { x, y, class: class.into(), runs: runs.collect() });
    }

    /// A square symbol of the family.
    pub fn glyph(&mut self, name: impl Into<Class>, x: f64, y: f64, size: f64) {
        self.glyph_as(name, x, y, (size, size), "");
    }

    /// A symbol with a size and classes of its own.
    pub fn glyph_as(
        &mut self,
        name: impl Into<Class>,
        x: f64,
        y: f64,
        (w, h): (f64, f64),
        class: impl Into<Class>,
    ) {
        self.ink.push(Shape::Glyph { name: name.into(), x, y, w, h, class: class.into() });
    }
}

impl Shape {
    /// The box of a text: left, top, right, bottom; none for what is no text.
    pub fn text_box(&self) -> Option<[f64; 4]> {
        let Shape::Text { x, y, class, runs } = self else { return None };
        let (mut w, mut high) = (0.0, 0.0_f64);
        for run in runs {
            let both = format!("{class} {}", run.class);
            w += run.gap + width_of(&run.text, &both);
            high = high.max(crate::text::size_of(&both));
        }
        let left = match class.split(' ').find(|word| matches!(*word, "m" | "e")) {
            Some("m") => x - w / 2.0,
            Some(_) => x - w,
            None => *x,
        };
        Some([left, y - high * 0.74, left + w, y + high * 0.21])
    }

    /// The point of a text that stays where it is when the text becomes shorter.
    pub fn anchor(&self) -> f64 {
        if let Shape::Text { x, .. } = self { *x } else { 0.0 }
    }

    /// Shortens a text until it stands between two borders: its widest words first.
    pub fn shorten(&mut self, left: f64, right: f64) {
        for _ in 0..4 {
            let Some([l, _, r, _]) = self.text_box() else { return };
            let Shape::Text { class, runs, .. } = self else { return };
            // Centred words lose on both sides.
            let sides = if class.split(' ').any(|word| word == "m") { 2.0 } else { 1.0 };
            let excess = sides * (left - l).max(r - right);
            if excess <= 0.0 {
                return;
            }
            let wide = |run: &Run| width_of(&run.text, &format!("{class} {}", run.class));
            let Some(run) = runs.iter_mut().max_by(|a, b| wide(a).total_cmp(&wide(b))) else {
                return;
            };
            let room = (wide(run) - excess).max(0.0);
            run.text = crate::text::fit(&run.text, room, &format!("{class} {}", run.class));
        }
    }
}
