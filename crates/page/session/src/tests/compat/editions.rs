//! Checks that `cargo xtask archive` has run for every release that has fixtures.

use std::fs;
use std::path::Path;

use grading::Submission;
use scenario::{Fragment, Origin, catalog, parse_fragment};

/// Returns the editions of built-in lessons that these submissions name, such as `quota@1`.
fn editions_in(submissions: &str) -> Vec<String> {
    let mut editions = Vec::new();
    for submission in Submission::read_all(submissions) {
        let link = submission.expect("the code is valid").link;
        let Ok(Fragment::Share(share)) = parse_fragment(&link) else { panic!("{link}") };
        let Origin::Lesson(address) = &share.origin else { continue };

        let edition = catalog::for_link(address.split(['~', '.']).next().unwrap_or_default());
        editions.push(if edition.contains('@') { edition } else { format!("{edition}@1") });
    }
    editions
}

#[test]
fn the_archive_has_the_edition_of_every_submission() {
    let root = Path::new("../../..");
    let mut editions = Vec::new();
    let entries = |folder: &Path| fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    for release in entries(&root.join("tests/compat")).filter(|path| path.is_dir()) {
        for path in entries(&release) {
            if path.to_string_lossy().ends_with("submissions.txt") {
                editions.extend(editions_in(&fs::read_to_string(path).unwrap()));
            }
        }
    }
    assert!(!editions.is_empty());

    let exists = |name: String| root.join("content/archive").join(name).exists();
    editions.retain(|name| !exists(format!("{name}.yaml")) && !exists(format!("{name}.patch")));
    assert_eq!(editions, [""; 0], "run `cargo xtask archive` with the commit of their release");
}
