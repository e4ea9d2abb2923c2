//! The tests of the conformance suite that a script can ask, and where each is asked.
//!
//! `tests/scenarios/conformance.tsv` has a line for each: its class, its name, and the script with the heading below which
//! its questions stand, or the file and the name of another test. A `-` stands where it is not asked yet.

use std::collections::BTreeSet;
use std::path::Path;

/// So many are asked at least.
const ASKED_MIN: usize = 283;

#[test]
fn every_test_of_the_suite_is_asked_where_the_table_says() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests");
    let read = |path: &str| std::fs::read_to_string(tests.join(path)).unwrap_or_default();
    let table = read("scenarios/conformance.tsv");
    let (mut names, mut asked) = (BTreeSet::new(), 0);
    for line in table.lines() {
        let [_, name, place] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        assert!(names.insert(name), "{name} is there twice");
        if place == "-" {
            println!("not asked: {name}");
            continue;
        }
        let (file, heading) = place.split_once('#').expect("a file and a heading");
        let is_asked = if file.contains('/') {
            read(file).contains(&format!("(\"{heading}\""))
        } else {
            let text = read(&format!("scenarios/{file}.md"));
            let below = text.split_once(&format!("\n## {heading}\n")).map(|(_, below)| below);
            below.is_some_and(|below| {
                below.split("\n## ").next().is_some_and(|part| part.contains("\n$ "))
            })
        };
        assert!(is_asked, "{name}: nothing is asked at {place}");
        asked += 1;
    }
    println!("{asked} of {} are asked", names.len());
    assert!(asked >= ASKED_MIN, "only {asked} are asked");
}
