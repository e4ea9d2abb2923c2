//! Checks that the conformance index has no broken references. This doesn't run the Kubernetes conformance suite, and says
//! nothing about whether Orrery would pass it.
//!
//! `tests/scenarios/conformance.tsv` has one line per upstream test: its class, its name, and where Orrery exercises the same
//! behavior. That is a script and heading, a test file and test name, or `-` for nowhere. This test only verifies that the
//! target exists and that a script's section has a command. The `scenarios` test checks the scripts' output.

use std::collections::BTreeSet;
use std::path::Path;

/// Minimum number of upstream tests that have an entry.
const INDEXED_MIN: usize = 283;

#[test]
fn every_index_entry_points_to_an_existing_section() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests");
    let read = |path: &str| std::fs::read_to_string(tests.join(path)).unwrap_or_default();
    let table = read("scenarios/conformance.tsv");
    let (mut names, mut indexed) = (BTreeSet::new(), 0);
    for line in table.lines() {
        let [_, name, place] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        assert!(names.insert(name), "{name} is listed twice");
        if place == "-" {
            println!("not indexed: {name}");
            continue;
        }
        let (file, heading) = place.split_once('#').expect("a file and a heading");
        let exists = if file.contains('/') {
            read(file).contains(&format!("(\"{heading}\""))
        } else {
            let text = read(&format!("scenarios/{file}.md"));
            let below = text.split_once(&format!("\n## {heading}\n")).map(|(_, below)| below);
            below.is_some_and(|below| {
                below.split("\n## ").next().is_some_and(|part| part.contains("\n$ "))
            })
        };
        assert!(exists, "{name}: {place} is missing or has no commands");
        indexed += 1;
    }
    println!("{indexed} of {} upstream tests are indexed", names.len());
    assert!(indexed >= INDEXED_MIN, "only {indexed} upstream tests are indexed");
}
