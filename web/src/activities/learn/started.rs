//! Remembers where the user left each lesson that they haven't completed.

use crate::platform::storage;

const STORAGE_KEY: &str = "lessons-started";

/// A lesson that the user has opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Started {
    /// The name under which the lesson is listed.
    pub name: String,
    /// The 1-based number of the current step.
    pub step: u32,
    /// The URL fragment under which its run is saved.
    pub fragment: String,
}

/// Returns the started lessons, the most recent first.
pub fn all() -> Vec<Started> {
    parse(&storage::get(STORAGE_KEY).unwrap_or_default())
}

/// Records the step that the user is at.
pub fn record(lesson: Started) {
    storage::set(STORAGE_KEY, &with_first(lesson, all()));
}

fn parse(text: &str) -> Vec<Started> {
    let entry = |line: &str| {
        let mut fields = line.split(' ');
        Some(Started {
            name: fields.next()?.into(),
            step: fields.next()?.parse().ok()?,
            fragment: fields.next()?.into(),
        })
    };
    text.lines().filter_map(entry).collect()
}

/// Writes one line per lesson. Names and URL fragments contain no spaces.
fn with_first(first: Started, mut others: Vec<Started>) -> String {
    others.retain(|other| other.name != first.name);

    let line = |Started { name, step, fragment }| format!("{name} {step} {fragment}\n");
    [first].into_iter().chain(others).map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn started(name: &str, step: u32) -> Started {
        Started { name: name.into(), step, fragment: format!("#lesson/{name}") }
    }

    #[test]
    fn the_latest_lesson_comes_first_and_only_once() {
        let stored =
            with_first(started("service", 4), vec![started("job", 2), started("service", 3)]);
        assert_eq!(parse(&stored), [started("service", 4), started("job", 2)]);
    }

    #[test]
    fn damaged_lines_are_ignored() {
        assert_eq!(parse("a\nb x #b\njob 2 #lesson/job"), [started("job", 2)]);
    }
}
