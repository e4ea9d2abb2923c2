//! Tests where a card goes, which lines it shows and how large they are.

use protocol::{CardSpace, Phrase};

use super::*;
use crate::Size;
use crate::still::{NARROW, PHONE, PROJECTOR, WIDE};

const WIDE_NODES: &str = "\
NAME            STATUS   ROLES           AGE   VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE                         KERNEL-VERSION   CONTAINER-RUNTIME
control-plane   Ready    control-plane   20s   v1.36.0   172.18.0.2    <none>        Debian GNU/Linux 12 (bookworm)   6.8.0            containerd://2.1.1
node-1          Ready    <none>          20s   v1.36.0   172.18.0.3    <none>        Debian GNU/Linux 12 (bookworm)   6.8.0            containerd://2.1.1
";

/// Lays out the output of a stage whose sentence names these words.
fn layout(output: &str, named: &[&str], figure: Size, space: CardSpace) -> CardLayout {
    let part = |words: &&str| PartSelector::Text { within: String::new(), words: (*words).into() };
    let sentence = vec![Phrase { text: "it".into(), parts: named.iter().map(part).collect() }];
    let stage = StageOutline { sentence, card: Some(StageCard::Output), ..Default::default() };
    Card::of_stage(&stage, output).unwrap().layout(FigureAreas::new(figure, Some(space)).card)
}

/// Checks the rows on a phone. `|` separates them.
#[track_caller]
fn check(output: &str, named: &[&str], expected: &str) {
    let rows = layout(output, named, PHONE, CardSpace::Lines(5)).rows;
    assert_eq!(Vec::from_iter(rows.into_iter().map(|row| row.text)).join("|"), expected);
}

#[test]
fn the_card_is_beside_a_wide_diagram_and_below_a_narrow_one() {
    for space in [CardSpace::Lines(1), CardSpace::Lines(100), CardSpace::Half] {
        let areas = [PROJECTOR, WIDE, PHONE, NARROW].map(|it| FigureAreas::new(it, Some(space)));
        assert_eq!(areas.map(|it| it.is_stacked()), [false, false, true, true]);
        assert!(areas.iter().all(|it| !it.diagram.overlaps(it.card)));
    }
    assert_eq!(FigureAreas::new(PHONE, None).diagram_size(), PHONE);
}

#[test]
fn short_output_is_large() {
    assert_eq!(layout("s3cret\n", &[], PROJECTOR, CardSpace::Lines(5)).font_size, 28.0);
}

#[test]
fn a_long_message_is_wrapped_instead_of_shrunk() {
    for word_count in 1..40 {
        let layout = layout(&"word ".repeat(word_count), &[], PROJECTOR, CardSpace::Half);
        assert!(layout.font_size >= 20.0, "{layout:?}");
    }
}

#[test]
fn a_wide_table_is_folded_instead_of_shrunk() {
    let layout = layout(WIDE_NODES, &[], PROJECTOR, CardSpace::Half);
    assert!(layout.font_size >= 18.0 && !layout.overflows, "{layout:?}");

    for line in WIDE_NODES.lines() {
        let (name, values) = line.split_once(' ').unwrap();
        let own_rows = layout.rows.iter().filter_map(|row| row.text.strip_prefix(name));
        assert!(
            own_rows.flat_map(str::split_whitespace).eq(values.split_whitespace()),
            "{layout:?}"
        );
    }
}

#[test]
fn a_folded_table_keeps_each_value_below_its_name() {
    let table = format!("{:<48}LAST SEEN   AGE\n{:<48}5s          1m", "NAME", "n".repeat(45));
    check(
        &table,
        &[],
        &format!("NAME|{}|(more columns)|LAST SEEN  AGE|5s         1m", "n".repeat(45)),
    );
}

#[test]
fn long_output_is_reduced_to_the_named_lines_and_their_keys() {
    let labels = "    a: b\n".repeat(12);
    let object = format!("metadata:\n{labels}spec:\n  replicas: 3\n  template:\n    spec:\n");
    check(&object, &["spec:", "replicas"], "···|spec:|  replicas: 3|  ···");
}

#[test]
fn an_excerpt_of_a_table_has_its_header() {
    let table = format!("NAME   STATUS\n{}db     Pending\n", "web    Running\n".repeat(6));
    check(&table, &["Pending"], "NAME   STATUS|···|db     Pending");
}

#[test]
fn an_excerpt_of_a_diff_has_the_key_of_its_change() {
    let diff = "diff -u a b\n--- a\n+++ b\n@@ -1 +1 @@\n spec:\n-  replicas: 2\n+  replicas: 3\n";
    check(diff, &["replicas"], "  ···|  spec:|−   replicas: 2|+   replicas: 3");
}

#[test]
fn output_that_names_nothing_scrolls_and_loses_no_text() {
    for output in ["evicting\n".repeat(200), "ä".repeat(9_000)] {
        let layout = layout(&output, &[], PHONE, CardSpace::IMPROVISED);
        let shown = String::from_iter(layout.rows.iter().map(|row| row.text.trim()));
        assert!(layout.overflows && shown == output.replace('\n', ""));
    }
}

#[test]
fn the_values_of_a_description_wrap_within_their_column() {
    let field = format!(
        "Annotations:        {}\n{:20}{}\n  Image:            {}\n",
        "a".repeat(70),
        "",
        "b".repeat(70),
        "some words ".repeat(8),
    );
    for figure in [PROJECTOR, PHONE] {
        let rows = layout(&field.repeat(20), &[], figure, CardSpace::IMPROVISED).rows;
        let starts = ["Annotations:        a", "  Image:            s", "                    b"];
        for row in rows {
            let indent = row.text.len() - row.text.trim_start().len();
            let is_first = starts.iter().any(|start| row.text.starts_with(start));
            assert!(is_first || indent == 22, "{row:?}");
        }
    }
}

#[test]
fn a_card_without_output_does_not_scroll() {
    let area = FigureAreas::new(PHONE, Some(CardSpace::IMPROVISED)).card;
    assert!(!Card::awaiting_output().layout(area).overflows);
}

#[test]
fn a_deeply_indented_word_gets_no_blank_row() {
    let word = "x".repeat(40);
    let layout = layout(&format!("{:30}{word}", ""), &[], PHONE, CardSpace::Lines(5));
    assert!(layout.rows.iter().all(|row| !row.text.trim().is_empty()), "{layout:?}");
}

#[test]
fn a_figure_without_a_size_has_a_layout() {
    assert!(layout(WIDE_NODES, &[], Size { w: 0.0, h: 0.0 }, CardSpace::Half).overflows);
}
