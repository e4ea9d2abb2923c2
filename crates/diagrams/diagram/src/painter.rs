//! Drawing primitives, and the [`Painter`] that collects them.

use std::borrow::Cow;

use crate::scene::ShownField;
use crate::shapes::Knob;
use crate::style::{Anchor, TextStyle};
use crate::text::{fit, name_pitch, width_of};

/// An element's CSS classes from `web/styles/stage.css`, such as `wire is-failed`.
pub type Class = Cow<'static, str>;

/// A run of uniformly styled text within a line.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The text. A name can have line breaks, and its lines are then centered on the baseline.
    pub text: String,
    /// The style.
    pub style: TextStyle,
    /// The horizontal gap after the previous run.
    pub gap: f64,
    /// The space that the text has, if it may be a name.
    pub name_box: Option<NameBox>,
}

/// A name, and the space that a layout has for it.
#[derive(Clone, Debug, PartialEq)]
pub struct NameBox {
    /// The name before it's shortened.
    pub whole: String,
    /// The width of a line.
    pub width: f64,
    /// The most lines.
    pub lines: usize,
}

impl Run {
    /// Returns how far the first line is above the baseline, and the last one below it.
    pub(crate) fn spread(&self) -> f64 {
        let breaks = self.text.bytes().filter(|byte| *byte == b'\n').count();
        breaks as f64 * name_pitch(self.style) / 2.0
    }
}

/// One SVG element.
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
    /// An SVG path.
    Path {
        d: String,
        class: Class,
    },
    /// A line of text with its baseline at `y`. The first run's style anchors it at `x`. `class`
    /// only says when it is visible.
    Text {
        x: f64,
        y: f64,
        class: Class,
        runs: Vec<Run>,
    },
    /// A reference to a symbol, such as `k-pod`, `m-ready` or `c-ready`.
    Glyph {
        name: Class,
        x: f64,
        y: f64,
        w: f64,
        h: f64,
        class: Class,
    },
    /// A handle.
    Knob(Box<Knob>),
}

/// Collects shapes in drawing order. A size that a tiny pane makes negative becomes zero, because
/// SVG rejects it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Painter {
    /// The shapes drawn so far.
    pub shapes: Vec<Shape>,
    /// The areas that show fields.
    pub(crate) fields: Vec<ShownField>,
}

/// Formats a length for path data, with at most one decimal.
pub fn n(length: f64) -> String {
    let rounded = (length * 10.0).round() / 10.0;
    format!("{}", if rounded == 0.0 { 0.0 } else { rounded })
}

impl Painter {
    /// Draws a rounded rectangle.
    pub fn rect(&mut self, x: f64, y: f64, w: f64, h: f64, r: f64, class: impl Into<Class>) {
        self.shapes.push(Shape::Rect {
            x,
            y,
            w: w.max(0.0),
            h: h.max(0.0),
            r: r.max(0.0),
            class: class.into(),
        });
    }

    /// Draws a circle.
    pub fn circle(&mut self, x: f64, y: f64, r: f64, class: impl Into<Class>) {
        self.shapes.push(Shape::Circle { x, y, r: r.max(0.0), class: class.into() });
    }

    /// Draws a path.
    pub fn path(&mut self, d: impl Into<String>, class: impl Into<Class>) {
        self.shapes.push(Shape::Path { d: d.into(), class: class.into() });
    }

    /// Draws a vertical line.
    pub fn down(&mut self, x: f64, y1: f64, y2: f64, class: impl Into<Class>) {
        self.path(format!("M{} {}V{}", n(x), n(y1), n(y2)), class);
    }

    /// Draws a horizontal line.
    pub fn across(&mut self, x1: f64, x2: f64, y: f64, class: impl Into<Class>) {
        self.path(format!("M{} {}H{}", n(x1), n(y), n(x2)), class);
    }

    /// Draws a polyline, with its right angles rounded.
    pub fn line(&mut self, points: &[(f64, f64)], class: impl Into<Class>) {
        const RADIUS: f64 = 8.0;

        let mut d = String::new();
        for (index, &point) in points.iter().enumerate() {
            let (x, y) = point;
            let previous = points[index.saturating_sub(1)];
            let next = *points.get(index + 1).unwrap_or(&point);

            // A corner may take at most half of each line that meets there.
            let turns = (previous.0 == x && next.1 == y) || (previous.1 == y && next.0 == x);
            let length = |(px, py): (f64, f64)| (px - x).abs() + (py - y).abs();
            let r = if turns { RADIUS.min(length(previous).min(length(next)) / 2.0) } else { 0.0 };
            let toward = |(px, py): (f64, f64)| {
                format!("{} {}", n(x + (px - x).clamp(-r, r)), n(y + (py - y).clamp(-r, r)))
            };

            d.push(if index == 0 { 'M' } else { 'L' });
            d.push_str(&toward(previous));
            if r > 0.0 {
                d.push_str(&format!("Q{} {} {}", n(x), n(y), toward(next)));
            }
        }
        self.path(d, class);
    }

    /// Draws a line of text.
    pub fn text(&mut self, x: f64, y: f64, text: impl Into<String>, style: TextStyle) {
        self.runs(x, y, vec![Run { text: text.into(), style, gap: 0.0, name_box: None }]);
    }

    /// Like [`Painter::name`], with the baseline at `y`.
    pub fn fitted(&mut self, x: f64, y: f64, w: f64, text: &str, style: TextStyle) {
        self.name_in_box(x, y, NameBox { whole: text.into(), width: w, lines: 1 }, style);
    }

    /// Draws a text that is cut in the middle if it's too wide. For a name, `Scene::fit_names`
    /// later replaces that with a better label.
    pub(crate) fn name_in_box(&mut self, x: f64, y: f64, name_box: NameBox, style: TextStyle) {
        let text = fit(&name_box.whole, name_box.width, style);
        self.runs(x, y, vec![Run { text, style, gap: 0.0, name_box: Some(name_box) }]);
    }

    /// Draws differently styled runs of text in sequence, independent of font metrics.
    pub fn words(&mut self, x: f64, y: f64, gap: f64, words: &[(&str, TextStyle)]) {
        let runs = words.iter().enumerate().map(|(i, &(text, style))| Run {
            text: text.into(),
            style,
            gap: if i == 0 { 0.0 } else { gap },
            name_box: None,
        });
        self.runs(x, y, runs.collect());
    }

    fn runs(&mut self, x: f64, y: f64, mut runs: Vec<Run>) {
        // A line break in a user's value would take space that the layout doesn't have.
        for run in runs.iter_mut().filter(|run| run.text.contains('\n')) {
            run.text = run.text.replace('\n', " ");
        }
        self.shapes.push(Shape::Text { x, y, class: Class::Borrowed(""), runs });
    }

    /// Draws a square symbol.
    pub fn glyph(&mut self, name: impl Into<Class>, x: f64, y: f64, size: f64) {
        self.glyph_as(name, x, y, (size, size), "");
    }

    /// Draws a symbol with a custom size and classes.
    pub fn glyph_as(
        &mut self,
        name: impl Into<Class>,
        x: f64,
        y: f64,
        (w, h): (f64, f64),
        class: impl Into<Class>,
    ) {
        let w = w.max(0.0);
        let h = h.max(0.0);
        self.shapes.push(Shape::Glyph { name: name.into(), x, y, w, h, class: class.into() });
    }
}

impl Shape {
    /// Returns the CSS classes. A knob has none.
    pub(crate) fn class_mut(&mut self) -> Option<&mut Class> {
        match self {
            Shape::Rect { class, .. }
            | Shape::Circle { class, .. }
            | Shape::Path { class, .. }
            | Shape::Text { class, .. }
            | Shape::Glyph { class, .. } => Some(class),
            Shape::Knob(_) => None,
        }
    }

    /// Returns a text's bounding box as left, top, right and bottom, or `None` for other shapes.
    pub fn text_box(&self) -> Option<[f64; 4]> {
        /// How far text reaches above and below its baseline, as fractions of the font size.
        const ASCENT: f64 = 0.74;
        const DESCENT: f64 = 0.21;

        let Shape::Text { x, y, runs, .. } = self else { return None };
        let mut w = 0.0;
        let mut size = 0.0_f64;
        for run in runs {
            let widths = run.text.split('\n').map(|line| width_of(line, run.style));
            w += run.gap + widths.fold(0.0, f64::max);
            size = size.max(run.style.size());
        }

        let left = match runs.first()?.style.anchored_at() {
            Anchor::Left => *x,
            Anchor::Center => x - w / 2.0,
            Anchor::Right => x - w,
        };
        let spread = runs[0].spread();
        Some([left, y - spread - size * ASCENT, left + w, y + spread + size * DESCENT])
    }

    /// Returns the x coordinate of a text's anchor, which stays fixed when the text is shortened.
    pub fn anchor(&self) -> f64 {
        if let Shape::Text { x, .. } = self { *x } else { 0.0 }
    }

    /// Shortens a text to fit between `left` and `right`, starting with its widest run.
    pub fn shorten(&mut self, left: f64, right: f64) {
        /// Each attempt shortens one run.
        const ATTEMPTS: usize = 4;

        for _ in 0..ATTEMPTS {
            let Some([text_left, _, text_right, _]) = self.text_box() else { return };
            let Shape::Text { runs, .. } = self else { return };

            // Centered text shrinks on both sides.
            let sides = if runs[0].style.anchored_at() == Anchor::Center { 2.0 } else { 1.0 };
            let excess = sides * (left - text_left).max(text_right - right);
            if excess <= 0.0 {
                return;
            }

            let width_of_run = |run: &Run| width_of(&run.text, run.style);
            let Some(run) =
                runs.iter_mut().max_by(|a, b| width_of_run(a).total_cmp(&width_of_run(b)))
            else {
                return;
            };
            let width = (width_of_run(run) - excess).max(0.0);
            run.text = fit(&run.text, width, run.style);
            if let Some(name_box) = &mut run.name_box {
                name_box.width = width;
            }
        }
    }
}
