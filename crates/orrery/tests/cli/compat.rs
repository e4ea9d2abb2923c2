//! Compares `--json` output and exit codes with those of earlier releases. See `tests/compat/README.md`.

use std::mem::discriminant;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compat");
/// The fields that hold prose or depend on timing, and so only have to keep their type.
const VARIABLE_FIELDS: [&str; 6] = ["assumptions", "at", "detail", "reason", "revision", "said"];

/// Runs `orrery` among a release's fixtures, and returns its output after checking the exit code.
fn run(release: &str, line: &str, code: i32) -> Vec<u8> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    command.args(line.split(' ')).current_dir(Path::new(FIXTURES).join(release));
    let output = command.output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{line}: {output:?}");
    output.stdout
}

/// Like [`run`], and compares the output with the release's.
fn check(release: &str, line: &str, code: i32, fixture: &str) {
    let output = run(release, line, code);
    let released = std::fs::read(Path::new(FIXTURES).join(release).join(fixture)).unwrap();
    let parse = |json: &[u8]| serde_json::from_slice::<Value>(json).unwrap();
    assert_extends(&parse(&output), &parse(&released), fixture);
}

/// Asserts that `actual` has everything in `released`. Objects may have gained fields.
fn assert_extends(actual: &Value, released: &Value, path: &str) {
    match (actual, released) {
        (Value::Object(actual), Value::Object(released)) => {
            for (key, expected) in released {
                let path = format!("{path}.{key}");
                let value = actual.get(key).unwrap_or_else(|| panic!("{path} is missing"));
                if VARIABLE_FIELDS.contains(&key.as_str()) {
                    assert_eq!(discriminant(value), discriminant(expected), "{path} is {value}");
                } else {
                    assert_extends(value, expected, &path);
                }
            }
        }
        (Value::Array(actual), Value::Array(released)) => {
            assert_eq!(actual.len(), released.len(), "{path}");
            for (index, (item, expected)) in actual.iter().zip(released).enumerate() {
                assert_extends(item, expected, &format!("{path}[{index}]"));
            }
        }
        _ => assert_eq!(actual, released, "{path}"),
    }
}

#[test]
fn course_check_keeps_its_fields_and_verdicts() {
    check("f14bd5c7", "course check verdicts --json", 1, "course-check.json");
}

#[test]
fn why_keeps_its_fields_and_names_a_restore() {
    let line = "why restore.yaml configmap/berths data.free --after 100s --json";
    check("f14bd5c7", line, 0, "why.json");
}

#[test]
fn with_verdicts_only_a_failing_chapter_fails_the_check() {
    run("d3f79be5", "course check announced-error", 1);
    let line = "course check announced-error --verdicts --json";
    check("d3f79be5", line, 0, "announced-error-check.json");

    run("f14bd5c7", "course check verdicts --verdicts", 1);
}

#[test]
fn a_new_course_still_passes_the_checks_of_its_workflow() {
    run("d3f79be5", "lesson check new-course/scenes", 0);
    check("d3f79be5", "course check new-course --verdicts --json", 0, "new-course-check.json");
}

#[test]
fn a_scene_still_finds_the_parts_that_it_names() {
    run("d3f79be5", "lesson check decks/ferry.yaml", 0);
}
