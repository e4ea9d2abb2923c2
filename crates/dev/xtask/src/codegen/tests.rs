//! Checks that the API types, and the tables that describe their fields, fit the pinned document.

mod tables;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{Definitions, OUT, pin};
use crate::{kubernetes, process};

fn pinned() -> Value {
    serde_json::from_slice(&fs::read(pin::path()).unwrap()).unwrap()
}

fn definitions(document: &Value) -> &Definitions {
    document["definitions"].as_object().unwrap()
}

/// Returns the files below a folder, relative to it.
fn files(folder: &Path) -> BTreeSet<PathBuf> {
    let mut paths = BTreeSet::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let name = PathBuf::from(entry.file_name());
        if entry.path().is_dir() {
            paths.extend(files(&entry.path()).iter().map(|inner| name.join(inner)));
        } else {
            paths.insert(name);
        }
    }
    paths
}

#[test]
fn the_pinned_document_is_of_the_simulated_release() {
    let hint = "run `cargo xtask codegen OPENAPI_JSON --pin`";
    assert_eq!(pinned()["info"]["version"], kubernetes::FULL, "{hint}");
}

#[test]
fn pinning_the_pinned_document_keeps_its_definitions() {
    let extract = pin::extract(&fs::read(pin::path()).unwrap()).unwrap();
    let extract: Value = serde_json::from_str(&extract).unwrap();
    assert!(definitions(&extract) == definitions(&pinned()), "it has unused definitions or text");
}

#[test]
fn regenerating_the_api_types_changes_nothing() {
    let committed = process::root().join(OUT);
    let fresh = std::env::temp_dir().join(format!("orrery-codegen-{}", std::process::id()));
    super::generate(&pin::path(), &fresh).unwrap();

    let mut changed = &files(&committed) | &files(&fresh);
    changed.retain(|path| {
        let read = |folder: &Path| {
            fs::read_to_string(folder.join(path)).ok().map(|text| text.replace('\r', ""))
        };
        read(&committed) != read(&fresh)
    });
    fs::remove_dir_all(&fresh).unwrap();
    assert!(changed.is_empty(), "{OUT}: run `cargo xtask codegen`, which changes {changed:?}");
}

#[test]
fn every_table_has_the_pinned_fields() {
    let edits = tables::edits(definitions(&pinned()));
    assert!(edits.is_empty(), "these files need an edit:\n{}", edits.join("\n"));
}

/// Plants a field in a type of the core group, and checks which files are named for it.
fn check_named(type_name: &str, expected: &str) {
    let mut document = pinned();
    let definition = &mut document["definitions"][format!("io.k8s.api.core.v1.{type_name}")];
    definition["properties"]["sampleField"] = json!({"type": "string"});

    // During an upgrade, there are also edits for real fields.
    let mut edits = tables::edits(definitions(&document));
    edits.retain(|edit| {
        [".sampleField", "new fields", "REVISED_FOR"].iter().any(|it| edit.contains(it))
    });
    let named: BTreeSet<&str> = edits.iter().filter_map(|edit| edit.split(':').next()).collect();
    assert_eq!(named, expected.split_whitespace().collect());
}

/// The files that any new field may concern.
const FOR_ANY_FIELD: &str = "
    content/data/fields.txt
    content/data/values.txt
    crates/dev/xtask/src/codegen/facts.rs
    crates/dev/xtask/src/codegen/tests/tables.rs
    crates/kubernetes/apiserver/src/defaults/
    crates/kubernetes/apiserver/src/validation/
    crates/model/api/src/go_types.rs
    crates/orrery/src/protobuf/fields.txt";

#[test]
fn a_new_field_of_a_container_names_every_table() {
    let for_pods = "
        crates/kubernetes/apiserver/src/field_support/table.txt
        crates/model/api/src/hash/shapes.rs";
    check_named("Container", &[FOR_ANY_FIELD, for_pods].concat());
}

#[test]
fn a_new_field_of_a_secret_names_no_table_of_pods() {
    check_named("Secret", FOR_ANY_FIELD);
}
