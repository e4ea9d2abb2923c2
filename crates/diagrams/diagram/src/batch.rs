//! Batches many chips (compact Pod icons) into a few SVG paths, because a browser's cost depends
//! mostly on the number of elements. Unlike a canvas, paths keep themes, zoom and printing.
//!
//! The chips remain figures in the scene, so keyboard navigation, selection, tables and exports are
//! unaffected. [`Scene::chip_at`] does the hit testing.

use std::rc::Rc;

use crate::marks::DEFS;
use crate::painter::{Painter, Shape, n};
use crate::scene::{Figure, Part, Scene};
use crate::shapes::CHIP;

/// The number of chips from which they are batched.
pub const BATCH_FROM: usize = 150;
/// The CSS class of every batched path.
pub const CHIPS: &str = "chips";

/// A figure that consists of a single chip.
struct Chip<'a> {
    /// The symbol's name and scale factor.
    look: (&'a str, f64),
    /// The top-left corner of the symbol.
    at: (f64, f64),
}

impl Chip<'_> {
    fn of(figure: &Figure) -> Option<Chip<'_>> {
        let [Shape::Glyph { name, x, y, w, h, .. }] = figure.shapes.as_slice() else { return None };
        // A symbol keeps its aspect ratio and is centered in its box.
        let scale = (w / CHIP.0).min(h / CHIP.1);
        let (dx, dy) = ((w - scale * CHIP.0) / 2.0, (h - scale * CHIP.1) / 2.0);
        let chip = Chip { look: (name, scale), at: (figure.x + x + dx, figure.y + y + dy) };
        (name.starts_with("c-") && figure.class == "capsule").then_some(chip)
    }

    fn in_part(part: &Part) -> Option<Chip<'_>> {
        if let Part::Figure(figure) = part { Chip::of(figure) } else { None }
    }
}

impl Scene {
    /// Returns the parts to render. If there are many chips, consecutive ones are merged into one
    /// part.
    pub fn merged(&self) -> Vec<Part> {
        if self.parts.iter().filter_map(Chip::in_part).count() < BATCH_FROM {
            return self.parts.clone();
        }
        let is_chip = |part: &Part| Chip::in_part(part).is_some();
        let runs = self.parts.chunk_by(|previous, next| is_chip(previous) && is_chip(next));
        runs.map(|run| if is_chip(&run[0]) { merge(run) } else { run[0].clone() }).collect()
    }

    /// Returns the chip at a point.
    pub fn chip_at(&self, x: f64, y: f64) -> Option<&Rc<Figure>> {
        self.figures().find(|figure| {
            (0.0..=figure.w).contains(&(x - figure.x))
                && (0.0..=figure.h).contains(&(y - figure.y))
                && Chip::of(figure).is_some()
        })
    }
}

/// Merges chips into one path per stroke of each symbol and scale.
fn merge(run: &[Part]) -> Part {
    let mut chips: Vec<Chip> = run.iter().filter_map(Chip::in_part).collect();
    let mut painter = Painter::default();
    while let Some(look) = chips.first().map(|chip| chip.look) {
        let alike = chips.extract_if(.., |chip| chip.look == look);
        let places: Vec<String> =
            alike.map(|Chip { at: (x, y), .. }| format!("M{} {}", n(x), n(y))).collect();
        let (name, scale) = look;
        for (class, d) in strokes(name) {
            let d = scaled(d, scale);
            painter.path(places.join(&d) + &d, format!("{CHIPS} {class}"));
        }
    }
    Part::Loose(Rc::new(painter.shapes))
}

/// Returns the classes and path data of each stroke of a chip's symbol. The path data is relative,
/// with spaces between all tokens.
fn strokes(name: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let begins = format!("<symbol id=\"{name}\"");
    let symbol = DEFS.lines().find(|line| line.starts_with(&begins)).unwrap_or_default();
    symbol.split("<path class=\"").skip(1).filter_map(|path| {
        let (class, rest) = path.split_once("\" d=\"")?;
        Some((class, rest.split_once('"')?.0))
    })
}

/// Scales relative path data by a factor.
fn scaled(d: &str, scale: f64) -> String {
    let mut words = Vec::new();
    let mut command = "";
    let mut parameter = 0;
    for word in d.split(' ') {
        let Some(value) = number(word) else {
            command = word;
            parameter = 0;
            words.push(word.to_owned());
            continue;
        };

        // An arc's third to fifth parameters are its rotation and flags, not lengths.
        parameter += 1;
        let is_length = command != "a" || !(3..=5).contains(&parameter);
        words.push(if is_length { n(value * scale) } else { word.to_owned() });
    }
    words.join(" ")
}

/// Parses a number of an SVG path. The standard float parser would add a 10 KB table to the page.
pub(crate) fn number(word: &str) -> Option<f64> {
    const DECIMALS_MAX: usize = 9;

    let (whole, decimals) = word.split_once('.').unwrap_or((word, ""));
    let decimals = decimals.get(..DECIMALS_MAX).unwrap_or(decimals);
    let digits: i64 = [whole, decimals].concat().parse().ok()?;
    Some(digits as f64 / 10_f64.powi(decimals.len() as i32))
}

#[cfg(test)]
mod tests {
    use protocol::{Kind, StatusIcon};

    use super::*;
    use crate::sample::item;

    #[test]
    fn a_number_can_have_any_decimals() {
        let words = ["12", "-0.5", ".25", "0.30000000000000004"];
        assert_eq!(words.map(number), [12.0, -0.5, 0.25, 0.3].map(Some));
        assert_eq!(["", "-", "M"].map(number), [None; 3]);
    }

    /// Returns a row of nodes with ten chips each. The first chip of each node has failed.
    fn nodes(count: usize) -> Scene {
        let mut scene = Scene::default();
        for node in 0..count {
            let x = node as f64 * 30.0;
            let tray = Rc::new(item(&format!("node/{node}"), Kind::Node, None));
            scene.item(&tray, [x, 0.0, 30.0, 200.0, 0.0], "node", |_| {});
            for slot in 0..10 {
                let pod = Rc::new(item(&format!("pod/{node}-{slot}"), Kind::Pod, None));
                let mark = if slot == 0 { StatusIcon::Failed } else { StatusIcon::Ready };
                let at = [x + 4.0, f64::from(slot) * 20.0, CHIP.0, CHIP.1, 7.0];
                let dot = crate::marks::dot_of(mark);
                scene.item(&pod, at, "capsule", |painter| painter.glyph(dot, 0.0, 0.0, CHIP.0));
            }
        }
        scene
    }

    #[test]
    fn a_few_chips_stay_apart() {
        assert_eq!(nodes(14).merged(), nodes(14).parts);
    }
    #[test]
    fn batches_the_chips_of_a_node_into_one_path_per_stroke() {
        let merged = nodes(15).merged();
        assert_eq!(merged.len(), 2 * 15);
        let Part::Loose(shapes) = &merged[3] else { panic!("{:?}", merged[3]) };
        let paths = shapes.iter().map(|shapes| match shapes {
            Shape::Path { d, class } => (&**class, d.matches('M').count(), d.split('m').next()),
            other => panic!("{other:?}"),
        });
        let want = [
            ("chips s-bad", 1, Some("M34 0")),
            ("chips status-sign", 1, Some("M34 0")),
            ("chips s-ok", 9, Some("M34 20")),
        ];
        assert_eq!(paths.collect::<Vec<_>>(), want);
    }
    #[test]
    fn a_point_finds_its_chip_and_none_between_them() {
        let scene = nodes(15);
        let key = |x, y| scene.chip_at(x, y).and_then(|figure| figure.key());
        assert_eq!(key(40.0, 45.0), Some("pod/1-2"));
        assert_eq!(key(40.0, 57.0), None);
    }
    #[test]
    fn chip_symbols_use_only_relative_paths() {
        let symbols = DEFS.lines().filter_map(|line| line.strip_prefix("<symbol id=\"c-"));
        let symbols: Vec<&str> = symbols.collect();
        assert!(!symbols.is_empty());
        for symbol in symbols {
            let name = format!("c-{}", symbol.split('"').next().unwrap());
            assert_eq!(strokes(&name).count(), symbol.matches("/>").count(), "{name}");
            for (_, d) in strokes(&name) {
                let is_word = |word: &str| match word.parse() {
                    Ok(length) => number(word) == Some(length),
                    Err(_) => "mlhvaz".contains(word),
                };
                assert!(d.starts_with("m ") && d.split(' ').all(is_word), "{name}: {d}");
            }
        }
    }
    #[test]
    fn scaling_keeps_arc_flags() {
        assert_eq!(scaled("m 7 1 a 6 6 0 0 1 0 12 z", 0.5), "m 3.5 0.5 a 3 3 0 0 1 0 6 z");
    }
}
