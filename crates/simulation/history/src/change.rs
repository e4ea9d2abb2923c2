//! Field-level diff of two JSON documents.

use api::Json;

use diagnosis::{Path, Step};

/// A field that differs. A subtree that only one side has counts as one change.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    /// The path of the field.
    pub path: Path,
    /// The old value, or `None` if the field was added.
    pub before: Option<Json>,
    /// The new value, or `None` if the field was removed.
    pub after: Option<Json>,
}

/// Fields that change with every write or duplicate other fields.
const NOISE_FIELDS: [&str; 8] = [
    "resourceVersion",
    "uid",
    "managedFields",
    "generation",
    "observedGeneration",
    // Deprecated alias of `serviceAccountName`.
    "serviceAccount",
    "kubectl.kubernetes.io/last-applied-configuration",
    "deployment.kubernetes.io/revision",
];

/// Returns at most `most` changed fields, in the order of the newer document.
pub(crate) fn changes(before: &Json, after: &Json, most: usize) -> Vec<Change> {
    let mut found = Vec::new();
    compare(Path::default(), Some(before), Some(after), most, &mut found);
    found
}

/// Returns whether a change at `path` is only bookkeeping: a version, UID or timestamp.
pub(crate) fn is_noise(path: &Path) -> bool {
    path.steps().iter().map(Step::name).any(|name| {
        NOISE_FIELDS.contains(&name.as_str())
            || name.ends_with("Time")
            || name.ends_with("Timestamp")
    })
}

fn compare<'a>(
    path: Path,
    before: Option<&'a Json>,
    after: Option<&'a Json>,
    most: usize,
    found: &mut Vec<Change>,
) {
    if found.len() >= most || before == after {
        return;
    }
    let (was, is) = match (before, after) {
        (Some(before @ Json::Object(_)), Some(after @ Json::Object(_)))
        | (Some(before @ Json::Array(_)), Some(after @ Json::Array(_))) => {
            (path.parts(before), path.parts(after))
        }
        _ => return found.push(Change { path, before: before.cloned(), after: after.cloned() }),
    };
    let of = |parts: &[(Path, &'a Json)], path: &Path| {
        parts.iter().find(|(other, _)| other == path).map(|(_, value)| *value)
    };
    for (path, value) in &is {
        compare(path.clone(), of(&was, path), Some(value), most, found);
    }
    for (path, value) in was.iter().filter(|(path, _)| of(&is, path).is_none()) {
        compare(path.clone(), Some(value), None, most, found);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(before: &str, after: &str, wanted: &[&str]) {
        let read = |text: &str| Json::parse(text.as_bytes()).unwrap();
        let found = changes(&read(before), &read(after), 3);
        let side = |value: &Option<Json>| value.as_ref().map_or("-".into(), Json::to_string);
        let words = |c: &Change| format!("{}: {} {}", c.path, side(&c.before), side(&c.after));
        assert_eq!(found.iter().map(words).collect::<Vec<_>>(), wanted);
    }

    #[test]
    fn list_items_are_matched_by_name() {
        check(
            r#"{"c": [{"name": "a", "v": 1}, {"name": "b", "v": 2}]}"#,
            r#"{"c": [{"name": "b", "v": 3}, {"name": "a", "v": 1}]}"#,
            &["c[b].v: 2 3"],
        );
    }

    #[test]
    fn an_added_or_removed_subtree_is_one_change() {
        check(r#"{"a": {"b": 1}}"#, r#"{"d": [1]}"#, &["d: - [1]", "a: {\"b\":1} -"]);
    }

    #[test]
    fn the_number_of_changes_is_limited() {
        check("[1, 2, 3, 4]", "[5, 6, 7, 8]", &["[0]: 1 5", "[1]: 2 6", "[2]: 3 7"]);
    }
}
