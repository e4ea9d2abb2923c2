//! Tests emphasis on three Pods, with an arrow from the first to each of the others.

use std::rc::Rc;

use protocol::{Kind, Phrase, StageCard};

use super::*;
use crate::painter::Shape;
use crate::sample::item;
use crate::style::T12;
use crate::{Size, svg};

const PANE_H: f64 = 400.0;

fn diagram() -> Scene {
    let mut scene = Scene::default();
    for (name, x, y) in [("a", 20.0, 100.0), ("b", 300.0, 100.0), ("c", 20.0, 600.0)] {
        let pod = Rc::new(item(name, Kind::Pod, None));
        scene.object(&pod, Area { x, y, w: 100.0, h: 40.0 }, 8.0, &mut |painter, _| {
            painter.rounded(Area { x: 0.0, y: 0.0, w: 100.0, h: 40.0 }, 8.0, "shape-panel");
            painter.text(10.0, 24.0, format!("{name} is Ready"), T12);
        });
    }
    scene.painter().pointed(&[(120.0, 120.0), (300.0, 120.0)], 8.0, "to-b");
    scene.painter().pointed(&[(70.0, 140.0), (70.0, 600.0)], 8.0, "to-c");
    scene.painter().text(180.0, 112.0, "label of to-b", T12);
    scene.painter().at_step(5, |painter| painter.text(500.0, 300.0, "Bound", T12));
    scene.close(Size { w: 900.0, h: PANE_H });
    scene
}

/// Returns a stage whose sentence names these items.
fn naming(keys: &[&str]) -> StageOutline {
    let phrase = |key: &&str| Phrase { text: (*key).into(), parts: items(key) };
    StageOutline { sentence: keys.iter().map(phrase).collect(), ..StageOutline::default() }
}

fn items(key: &str) -> Vec<PartSelector> {
    vec![PartSelector::Item(key.into())]
}

fn finished(stage: StageOutline, output: &str) -> Emphasized {
    diagram().emphasize(&Emphasis { stage, output: output.into(), is_finished: true }, PANE_H)
}

fn count(shown: &Emphasized, markup: &str) -> usize {
    svg(&shown.scene, &Default::default(), "").matches(markup).count()
}

#[test]
fn other_parts_and_their_arrows_are_pale() {
    let shown = finished(naming(&["a", "b"]), "");
    let is_pale = |key| shown.scene.figure(key).unwrap().class.ends_with("pale");

    assert_eq!(["a", "b", "c"].map(is_pale), [false, false, true]);
    assert_eq!(
        ["to-b pale", "to-c pale", "part-1", "part-2"].map(|it| count(&shown, it)),
        [0, 2, 1, 1]
    );
    assert_eq!(count(&finished(naming(&[]), ""), " pale"), 0);
}

#[test]
fn a_hidden_part_takes_its_arrow_and_its_label_along_and_nothing_moves() {
    let shown = finished(StageOutline { hide: items("b"), ..naming(&["b"]) }, "");

    assert_eq!((count(&shown, "to-b"), count(&shown, "to-c")), (0, 2));
    assert_eq!(shown.scene.figure("c"), diagram().figure("c"));
    assert_eq!(shown.missing, [Missing::NotDrawn("b".into())]);
}

#[test]
fn a_decision_is_drawn_up_to_a_step() {
    let held_at = |step| finished(StageOutline { decision: Some(step), ..naming(&[]) }, "");
    assert_eq!([4, 5].map(|step| count(&held_at(step), ">Bound<")), [0, 1]);
}

#[test]
fn a_tall_diagram_scrolls_to_the_named_part() {
    let shown = finished(naming(&["c"]), "");
    assert_eq!((shown.scroll_top, shown.missing), (640.0 - PANE_H - TOP, vec![]));
    assert_eq!(finished(naming(&["a", "c"]), "").missing, [Missing::Covered("c".into())]);
}

fn text(within: &str, words: &str) -> Vec<PartSelector> {
    vec![PartSelector::Text { within: within.into(), words: words.into() }]
}

#[test]
fn a_shape_has_one_outline_on_its_own_edge() {
    let shown = finished(naming(&["a", "a"]), "");
    let rings = shown.scene.shapes().filter_map(|(_, _, shape)| match shape {
        Shape::Rect { class, .. } if class.contains("part-ring") => Some(geometry::bounds(shape)),
        _ => None,
    });
    assert_eq!(Vec::from_iter(rings), [diagram().figure("a").unwrap().area()]);
}

#[test]
fn a_named_text_is_colored_instead_of_outlined() {
    let sentence = vec![Phrase { text: "ready".into(), parts: text("b", "Ready") }];
    let shown = finished(StageOutline { sentence, ..naming(&[]) }, "");
    assert_eq!(["part-text part-1", "part-ring"].map(|it| count(&shown, it)), [1, 0]);
}

#[test]
fn the_point_grows_in_its_place_as_far_as_there_is_room() {
    let shown = finished(StageOutline { point: text("b", "Ready"), ..naming(&["b"]) }, "");
    assert_eq!((count(&shown, ">b is Ready<"), &shown.missing[..]), (1, &[][..]));

    let area_in = |scene: &Scene| scene.find_parts(&text("b", "Ready"))[0].area;
    let (before, after) = (area_in(&diagram()), area_in(&shown.scene));
    assert!(after.contains(before) && after.h > before.h, "{after:?}");
    assert!(shown.scene.figure("b").unwrap().area().contains(after), "{after:?}");
}

#[test]
fn a_point_that_is_not_drawn_is_missing() {
    let shown = finished(StageOutline { point: text("b", "Pending"), ..naming(&[]) }, "");
    assert_eq!(shown.missing, [Missing::Point]);
}

#[test]
fn a_part_that_is_on_the_card_is_not_missing() {
    let sentence = vec![Phrase { text: "it".into(), parts: text("", "Pending") }];
    let stage = StageOutline { sentence, card: Some(StageCard::Output), ..naming(&[]) };

    assert_eq!(finished(stage.clone(), "web   Pending").missing, []);
    assert_eq!(finished(stage, "web   Running").missing, [Missing::NotDrawn("it".into())]);
}

#[test]
fn a_path_can_have_relative_commands() {
    let points = geometry::path_points("M10 20h5V3q1 1 2-2z");
    assert_eq!(points, [(10.0, 20.0), (15.0, 20.0), (15.0, 3.0), (17.0, 1.0)]);
}
