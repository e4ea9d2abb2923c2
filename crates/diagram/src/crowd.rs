//! A crowd of chips as a few paths: a browser takes longer for a thousand elements than for all that is drawn in them.
//!
//! The chips stay figures of their scene, so keys, rings, tables and exports know nothing of this; which one a pointer is
//! at is [worked out](Scene::chip_at).

use std::rc::Rc;

use crate::marks::DEFS;
use crate::pen::{Painter, Shape, n};
use crate::scene::{Figure, Part, Scene};
use crate::shapes::CHIP;

/// So many things are a crowd.
pub const CROWD_FROM: usize = 150;
/// The class that each path of a crowd has.
pub const CHIPS: &str = "chips";

/// A figure that is nothing but a chip.
struct Chip<'a> {
    /// Its symbol, and how many times as large as that it is.
    look: (&'a str, f64),
    /// The left top corner of the symbol.
    at: (f64, f64),
}

impl Chip<'_> {
    fn of(figure: &Figure) -> Option<Chip<'_>> {
        let [Shape::Glyph { name, x, y, w, h, .. }] = figure.ink.as_slice() else { return None };
        // A symbol keeps its form, in the middle of its room.
        let times = (w / CHIP.0).min(h / CHIP.1);
        let (dx, dy) = ((w - times * CHIP.0) / 2.0, (h - times * CHIP.1) / 2.0);
        let chip = Chip { look: (name, times), at: (figure.x + x + dx, figure.y + y + dy) };
        (name.starts_with("c-") && figure.class == "capsule").then_some(chip)
    }

    fn in_part(part: &Part) -> Option<Chip<'_>> {
        if let Part::Figure(figure) = part { Chip::of(figure) } else { None }
    }
}

impl Scene {
    /// The parts as a page shows them: in a crowd, chips that follow each other are one part.
    pub fn merged(&self) -> Vec<Part> {
        if self.parts.iter().filter_map(Chip::in_part).count() < CROWD_FROM {
            return self.parts.clone();
        }
        let is_chip = |part: &Part| Chip::in_part(part).is_some();
        let runs = self.parts.chunk_by(|one, next| is_chip(one) && is_chip(next));
        runs.map(|run| if is_chip(&run[0]) { merge(run) } else { run[0].clone() }).collect()
    }

    /// The chip at a point.
    pub fn chip_at(&self, x: f64, y: f64) -> Option<&Rc<Figure>> {
        self.figures().find(|figure| {
            (0.0..=figure.w).contains(&(x - figure.x))
                && (0.0..=figure.h).contains(&(y - figure.y))
                && Chip::of(figure).is_some()
        })
    }
}

/// A path for each stroke of each look.
fn merge(run: &[Part]) -> Part {
    let mut chips: Vec<Chip> = run.iter().filter_map(Chip::in_part).collect();
    let mut pen = Painter::default();
    while let Some(look) = chips.first().map(|chip| chip.look) {
        let alike = chips.extract_if(.., |chip| chip.look == look);
        let places: Vec<String> =
            alike.map(|Chip { at: (x, y), .. }| format!("M{} {}", n(x), n(y))).collect();
        for (class, d) in strokes(look.0) {
            let d = scaled(d, look.1);
            pen.path(places.join(&d) + &d, format!("{CHIPS} {class}"));
        }
    }
    Part::Loose(Rc::new(pen.ink))
}

/// The classes and the path of each stroke of a chip's symbol. Those paths are relative, with a space between all words.
fn strokes(name: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let begins = format!("<symbol id=\"{name}\"");
    let symbol = DEFS.lines().find(|line| line.starts_with(&begins)).unwrap_or_default();
    symbol.split("<path class=\"").skip(1).filter_map(|path| {
        let (class, rest) = path.split_once("\" d=\"")?;
        Some((class, rest.split_once('"')?.0))
    })
}

/// Such a path, so many times as large.
fn scaled(d: &str, times: f64) -> String {
    let (mut command, mut nth) = ("", 0);
    let words = d.split(' ').map(|word| {
        nth += 1;
        match number(word) {
            // The third to fifth number of an arc tell which way it goes.
            Some(length) if command != "a" || !(3..=5).contains(&nth) => return n(length * times),
            Some(_) => {}
            None => (command, nth) = (word, 0),
        }
        word.to_owned()
    });
    words.collect::<Vec<_>>().join(" ")
}

/// A number with one decimal at most. To read any, the page would load a table of 10 KB.
fn number(word: &str) -> Option<f64> {
    let digits: i32 = word.replace('.', "").parse().ok()?;
    Some(f64::from(digits) / if word.contains('.') { 10.0 } else { 1.0 })
}

#[cfg(test)]
mod tests {
    use protocol::{Kind, StatusIcon};

    use super::*;
    use crate::sample::item;

    /// Nodes in a row, each with ten chips; the first of each has failed.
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
                scene.item(&pod, at, "capsule", |pen| pen.chip(0.0, 0.0, mark));
            }
        }
        scene
    }

    #[test]
    fn a_few_chips_stay_apart() {
        assert_eq!(nodes(14).merged(), nodes(14).parts);
    }
    #[test]
    fn in_a_crowd_those_of_a_node_are_a_path_for_each_stroke() {
        let merged = nodes(15).merged();
        assert_eq!(merged.len(), 2 * 15);
        let Part::Loose(ink) = &merged[3] else { panic!("{:?}", merged[3]) };
        let paths = ink.iter().map(|ink| match ink {
            Shape::Path { d, class } => (&**class, d.matches('M').count(), d.split('m').next()),
            other => panic!("{other:?}"),
        });
        let want = [
            ("chips s-bad", 1, Some("M34 0")),
            ("chips mi", 1, Some("M34 0")),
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
    fn each_chip_is_made_of_paths_that_can_stand_anywhere() {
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
    fn a_smaller_arc_goes_the_same_way() {
        assert_eq!(scaled("m 7 1 a 6 6 0 0 1 0 12 z", 0.5), "m 3.5 0.5 a 3 3 0 0 1 0 6 z");
    }
}
