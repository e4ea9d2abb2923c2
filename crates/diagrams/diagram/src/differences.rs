//! Marks the objects that differ between two compared branches, in any diagram: a ring, and a badge
//! with a plus, a minus or a tilde.

use base::BTreeMap;
use protocol::Difference;

use crate::board::Board;
use crate::painter::n;
use crate::scene::Scene;

/// The radius of a badge, and of the badge on a figure that is lower than `SMALL_BELOW_H`.
const BADGE: f64 = 8.0;
const SMALL_BADGE: f64 = 5.0;
const SMALL_BELOW_H: f64 = 20.0;

/// Marks every figure whose object differs. A figure that represents several objects is marked
/// as changed.
pub fn mark(scene: &mut Scene, board: &Board) {
    let mut marks = BTreeMap::new();
    for (key, difference) in &*board.differences {
        let Some(figure) = scene.figure(key).cloned() else { continue };
        let Some(drawn) = figure.key() else { continue };
        let difference = if drawn == key { *difference } else { Difference::Changed };
        if drawn == key || !marks.contains_key(drawn) {
            marks.insert(drawn.to_owned(), (figure, difference));
        }
    }

    for (figure, difference) in marks.values() {
        let radius = if figure.h < SMALL_BELOW_H { SMALL_BADGE } else { BADGE };
        let x = figure.x + figure.w - radius / 2.0;
        let y = figure.y + 1.0;
        let arm = radius / 2.0;

        let minus = format!("M{} {}h{}", n(x - arm), n(y), n(radius));
        let (name, sign) = match difference {
            Difference::Added => {
                ("added", format!("{minus}M{} {}v{}", n(x), n(y - arm), n(radius)))
            }
            Difference::Removed => ("removed", minus),
            Difference::Changed => {
                let wave = format!("q{} {} {2} 0t{2} 0", n(arm / 2.0), n(-arm), n(arm));
                ("changed", format!("M{} {}{wave}", n(x - arm), n(y)))
            }
        };

        let painter = scene.painter();
        let [left, top, w, h] = [figure.x - 1.0, figure.y - 1.0, figure.w + 2.0, figure.h + 2.0];
        painter.rect(left, top, w, h, figure.r + 1.0, format!("diff-ring diff-{name}"));
        let size = radius * 2.0;
        painter.rect(x - radius, y - radius, size, size, radius, format!("diff-badge diff-{name}"));
        painter.path(sign, "diff-sign");
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use protocol::{Kind, Op};

    use super::*;
    use crate::sample::{board, item};
    use crate::scene::Size;

    /// Draws `a` and `b`, with `b` standing in for `c`, and checks the classes of their rings.
    fn check(differences: &[(&str, Difference)], want: &[&str]) {
        let items = ["a", "b"].map(|key| Op::Upsert(Box::new(item(key, Kind::Pod, None))));
        let (mut board, mut scene) = (board(items.into()), Scene::default());
        board.differences = Rc::new(differences.iter().map(|(k, d)| ((*k).into(), *d)).collect());
        for (item, x) in board.items().zip([0.0, 100.0]) {
            scene.item(item, [x, 50.0, 80.0, 30.0, 8.0], "capsule", |_| {});
        }
        scene.stand_in("c", "b");
        mark(&mut scene, &board);
        scene.close(Size { w: 300.0, h: 200.0 });
        let svg = crate::svg(&scene, &board.answer, "");
        let rings = svg.split("diff-ring diff-").skip(1).filter_map(|rest| rest.split('"').next());
        assert_eq!(rings.collect::<Vec<_>>(), want);
    }

    #[test]
    fn each_drawn_object_gets_its_own_mark() {
        check(&[("a", Difference::Added), ("b", Difference::Removed)], &["added", "removed"]);
        check(&[("elsewhere", Difference::Added)], &[]);
    }

    #[test]
    fn a_stand_in_is_marked_as_changed_unless_it_differs_itself() {
        check(&[("c", Difference::Added)], &["changed"]);
        check(&[("b", Difference::Added), ("c", Difference::Removed)], &["added"]);
    }
}
