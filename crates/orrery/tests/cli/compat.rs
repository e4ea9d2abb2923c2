//! Compares `--json` output with that of release f14bd5c7. See `tests/compat/README.md`.

use std::mem::discriminant;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compat/f14bd5c7");
/// The fields that hold prose or depend on timing, and so only have to keep their type.
const VARIABLE_FIELDS: [&str; 6] = ["assumptions", "at", "detail", "reason", "revision", "said"];

/// Runs `orrery` among the fixtures, and compares its exit code and output with the release's.
fn check(line: &str, code: i32, fixture: &str) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    let output = command.args(line.split(' ')).current_dir(FIXTURES).output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{output:?}");

    let released = std::fs::read(Path::new(FIXTURES).join(fixture)).unwrap();
    let parse = |json: &[u8]| serde_json::from_slice::<Value>(json).unwrap();
    assert_extends(&parse(&output.stdout), &parse(&released), fixture);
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
    check("course check verdicts --json", 1, "course-check.json");
}

#[test]
fn why_keeps_its_fields_and_names_a_restore() {
    check("why restore.yaml configmap/berths data.free --after 100s --json", 0, "why.json");
}
