//! Compares the index with [`Document::locate`], which parses the text for each field.

use api::json::Json;
use proptest::prelude::*;

use super::*;

fn index_of(text: &str) -> FieldIndex {
    FieldIndex::new(crate::parse(text).unwrap().pop().unwrap())
}

fn paths_below(value: &Json, path: &str) -> Vec<String> {
    let fields = value.fields().iter().map(|(key, field)| (format!("{path}.{key}"), field));
    let items = value.items().iter().zip(0..).map(|(item, at)| (format!("{path}[{at}]"), item));

    let mut paths = Vec::new();
    for (path, child) in fields.chain(items) {
        paths.extend(paths_below(child, &path));
        paths.push(path);
    }
    paths
}

/// Checks the line of every field and element of the last document, and the column of every key.
#[track_caller]
fn check(text: &str) {
    let index = index_of(text);
    for path in paths_below(&index.document.value, "") {
        let located = index.document.locate(&path).unwrap();
        let position = index.position(&path).expect(&path);
        assert_eq!(position.line, located.mark().line, "{path}");
        assert_eq!(position, located.key.unwrap_or(position), "{path}");
    }
}

#[test]
fn block_and_flow_style_are_indexed() {
    check("a:\n- b: 1\n  c: [x, {d: é, e: 2}]\n- {}\n- []\n- - z\nf: {g: {}}\n");
    check("{\"a\": [1,\n {\"b\": null}]}");
}

#[test]
fn every_kind_of_scalar_is_indexed() {
    check("- 1\n- 1.5\n- true\n- ~\n-\n- \"a\\nb\"\n- |\n  a\n- a\n  b\n- 99999999999999999999\n");
    check("a collection at line 9 column 9:\n- a collection\n- \"\\x62\": 1\n");
}

#[test]
fn tags_and_aliases_are_followed() {
    check("a: &x {b: [1]}\nc: *x\nd: !tag {e: !tag f}\ng: 1\n");
}

#[test]
fn lines_count_from_the_start_of_the_input() {
    check("a: 1\n---\n# b\nb: [2]\n");
}

#[test]
fn a_missing_or_merged_field_has_no_position() {
    let index = index_of("a: &x {b: 1}\nc: {<<: *x}\n");
    assert_eq!(["a.c", "a[0]", "c.b"].map(|path| index.position(path)), [None; 3]);
}

proptest! {
    #[test]
    fn no_text_makes_it_panic(text in "([-?:,\\[\\]{}#&*!|>'\" \na-c01~]{0,3}|: |- |<<: |&a |\\*a ){0,20}") {
        for document in crate::documents(&text).flatten() {
            let paths = paths_below(&document.value, "");
            let index = FieldIndex::new(document);
            for path in paths {
                index.position(&path);
            }
        }
    }
}
