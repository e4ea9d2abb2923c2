//! Fits the names of a diagram to their space together, so that no two objects get the same label.
//!
//! A layout only says how much space each name has, with [`Painter::name`](crate::Painter::name). A
//! name that doesn't fit wraps, then loses its hash, then the words that it shares with other
//! names, and only then letters.

mod forms;
mod selector;
mod set;

use std::rc::Rc;

use base::BTreeMap;
use protocol::{Item, Kind};

use crate::board::Board;
use crate::painter::{NameBox, Run, Shape};
use crate::scene::{Part, Scene};
use crate::text::{break_lines, width_of};
pub use selector::{fit_selector, without_prefix};
use set::Name;

/// A name in a finished scene.
#[derive(Clone, Debug)]
pub struct DrawnName {
    /// The item that has this name, if the name is drawn on it.
    pub item: Option<Rc<Item>>,
    /// The name that the layout asked for.
    pub whole: String,
    /// What is drawn of it, without line breaks.
    pub shown: String,
}

/// A name with its place in a scene.
struct Placed<'a> {
    part: usize,
    shape: usize,
    item: Option<&'a Rc<Item>>,
    whole: &'a str,
    /// The count of further objects that follows the name, such as ` +2`.
    count: &'a str,
    run: &'a Run,
    name_box: &'a NameBox,
}

impl Placed<'_> {
    /// Returns the text for a label, with its line breaks, or `None` if it does not fit.
    fn text(&self, label: &str) -> Option<String> {
        let name_box = self.name_box;
        let style = self.run.style;
        let text = [label, self.count].concat();
        let width = width_of(&text, style);
        if width <= name_box.width {
            return Some(text);
        }
        if width > name_box.width * name_box.lines as f64 {
            return None;
        }

        let lines = break_lines(&text, name_box.width, style, name_box.lines);
        lines.iter().all(|line| width_of(line, style) <= name_box.width).then(|| lines.join("\n"))
    }
}

impl Scene {
    /// Returns the names of objects and hosts, in drawing order.
    pub fn names(&self) -> Vec<DrawnName> {
        let drawn = |name: Placed<'_>| DrawnName {
            item: name.item.cloned(),
            whole: name.name_box.whole.clone(),
            shown: name.run.text.replace('\n', ""),
        };
        self.placed_names().into_iter().map(drawn).collect()
    }

    /// Gives each name of a closed scene its label.
    pub(crate) fn fit_names(&mut self, board: &Board) {
        let placed = self.placed_names();
        if placed.iter().all(|name| name.run.text == name.name_box.whole) {
            return;
        }

        let names = placed.iter().map(|name| Name {
            whole: name.whole,
            kind: name.item.map(|item| item.kind),
            fits: Box::new(|label| name.text(label).is_some()),
        });
        let choices = board.choices.iter().filter_map(|choice| choice.key.rsplit('/').next());
        let neighbors = board.items().map(|item| item.label.as_str()).chain(choices);
        let labels = set::labels(&names.collect::<Vec<_>>(), &neighbors.collect::<Vec<_>>());

        let mut texts = Vec::new();
        for (name, label) in placed.iter().zip(labels) {
            texts.push((name.part, name.shape, name.text(&label)));
        }
        for (part, shape, text) in texts {
            let (.., shapes) = self.place(part);
            if let Shape::Text { runs, .. } = &mut shapes[shape] {
                runs[0].text = text.unwrap_or_default();
            }
        }
    }

    fn placed_names(&self) -> Vec<Placed<'_>> {
        let mut placed = Vec::new();
        for (part, contents) in self.parts.iter().enumerate() {
            let (item, shapes) = match contents {
                Part::Loose(shapes) => (None, shapes.as_slice()),
                Part::Figure(figure) => (figure.item.as_ref(), figure.shapes.as_slice()),
            };
            for (shape, text) in shapes.iter().enumerate() {
                let Shape::Text { runs, .. } = text else { continue };
                let [run @ Run { name_box: Some(name_box), .. }] = runs.as_slice() else {
                    continue;
                };

                let name_end = name_box.whole.find(" +").unwrap_or(name_box.whole.len());
                let (whole, count) = name_box.whole.split_at(name_end);

                // Phrases, labels, images and addresses keep the text that they were drawn with.
                let item =
                    item.filter(|item| item.label == name_box.whole || item.name == name_box.whole);
                let is_own = item.is_some() && !name_box.whole.contains([' ', '=']);
                if is_own || (is_dns_name(whole) && is_count(count)) {
                    placed.push(Placed { part, shape, item, whole, count, run, name_box });
                }
            }
        }
        placed
    }
}

/// Returns a copy of the board with longer labels for objects of one kind that have the same one,
/// or `None` if there are none. They get their namespaces, or the generated parts of their names.
pub fn with_distinct_labels(board: &Board) -> Option<Board> {
    let mut alike: BTreeMap<(Kind, &str), Vec<&Item>> = BTreeMap::new();
    for item in board.items().filter(|item| item.label == item.name || item.label.contains('…')) {
        alike.entry((item.kind, &item.label)).or_default().push(item);
    }

    let mut distinct = None;
    for items in alike.values().filter(|items| items.len() > 1) {
        let has_other_name = items.iter().any(|item| item.name != items[0].name);
        let has_other_namespace = items.iter().any(|item| item.namespace != items[0].namespace);
        for &item in items {
            let name = if has_other_name { &item.name } else { &item.label };
            let label = if has_other_namespace && !item.namespace.is_empty() {
                format!("{}/{name}", item.namespace)
            } else {
                name.clone()
            };
            if label != item.label {
                distinct
                    .get_or_insert_with(|| board.clone())
                    .upsert(&Item { label, ..item.clone() });
            }
        }
    }
    distinct
}

fn is_count(text: &str) -> bool {
    text.trim_start_matches(" +").bytes().all(|byte| byte.is_ascii_digit())
}

fn is_dns_name(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_lowercase())
        && text.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-' | '.' | '…'))
}

#[cfg(test)]
mod tests {
    use protocol::Op;

    use super::*;
    use crate::sample::{board, item};
    use crate::shapes::PillStyle;
    use crate::{Area, Size};

    /// Returns the text of each name in a column of pills.
    fn pills(names: &[&str], w: f64, h: f64) -> Vec<String> {
        let mut scene = Scene::default();
        for (row, name) in names.iter().enumerate() {
            let area = Area { x: 0.0, y: row as f64 * h, w, h };
            scene.pod(&Rc::new(item(name, Kind::Pod, None)), area, PillStyle::default());
        }
        scene.close(Size { w, h });
        scene.fit_names(&Board::default());

        assert_eq!([scene.faults(), scene.overlaps()].concat(), [""; 0]);
        scene.placed_names().iter().map(|name| name.run.text.clone()).collect()
    }

    #[test]
    fn a_name_uses_its_space_and_wraps_before_it_loses_its_prefix() {
        let names = ["monitoring-server-…t64tk", "monitoring-postgresql-0"];
        assert_eq!(pills(&names, 300.0, 36.0), names);
        assert_eq!(
            pills(&names, 160.0, 52.0),
            ["monitoring-\nserver-…t64tk", "monitoring-\npostgresql-0"]
        );
        assert_eq!(pills(&names, 160.0, 36.0), ["…server-…t64tk", "…postgresql-0"]);
    }

    #[test]
    fn objects_with_one_label_get_the_part_that_differs() {
        let object = |kind, namespace: &str, name: &str, label: &str| {
            let item = item(&format!("{kind:?}/{namespace}/{name}"), kind, None);
            Op::Upsert(Box::new(Item { namespace: namespace.into(), label: label.into(), ..item }))
        };
        let board = board(vec![
            object(Kind::Pod, "dev", "db", "db"),
            object(Kind::Pod, "prod", "db", "db"),
            object(Kind::Service, "prod", "db", "db"),
            object(Kind::Volume, "", "pvc-81d2a", "pvc-81d2…"),
            object(Kind::Volume, "", "pvc-81d2b", "pvc-81d2…"),
        ]);

        let distinct = with_distinct_labels(&board).unwrap();
        let labels: Vec<&str> = distinct.items().map(|item| item.label.as_str()).collect();
        assert_eq!(labels, ["dev/db", "prod/db", "db", "pvc-81d2a", "pvc-81d2b"]);
    }
}
