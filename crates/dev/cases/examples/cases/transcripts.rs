//! Compares our output with recordings of the real kubectl for the same objects.
//!
//! For each recorded `kubectl describe`, `get -o custom-columns`, `rollout history` and similar
//! command, our output must match for one of the run's snapshots, at a time close to that snapshot.

#[path = "../../../../workstation/terminal/tests/it/line.rs"]
mod line;
mod recorded;

use std::path::Path;

use api::Json;
use base::{Duration, Instant};
use kubectl::{Call, Home, Session};
use recorded::Recorded;

use crate::case::{Report, text};

/// Commands whose output depends only on a snapshot's objects and the time.
const FORMS: &[&str] = &[
    "kubectl describe ",
    "kubectl rollout history ",
    "kubectl get events --field-selector reason=FailedScheduling -o custom-columns",
];

/// Cases that were recorded at a time for which there is no snapshot.
const UNSEEN: &[(&str, &str)] = &[
    ("02-deployment-rollout", "kubectl rollout history deployment/web"),
    ("06-job", "kubectl describe job suspended"),
    ("10-configmap-secret", "kubectl describe cm frozen"),
];

/// Checks the commands of the recorded run in `folder`.
pub fn run(folder: &Path, report: &mut Report<'_>) {
    let snapshots = Recorded::read_all(folder);
    let transcript = std::fs::read_to_string(folder.join("transcript.jsonl")).unwrap_or_default();

    for entry in transcript.lines().flat_map(|line| Json::parse(line.as_bytes())) {
        let command = text(&entry, "cmd");
        let expected = text(&entry, "stdout");

        let is_unseen =
            UNSEEN.iter().any(|(name, unseen)| folder.ends_with(name) && command == *unseen);
        if is_unseen || expected.is_empty() || !FORMS.iter().any(|form| command.starts_with(form)) {
            continue;
        }

        let mismatch = closest(&snapshots, command, expected);
        report(command, mismatch.map_or(Ok(()), |actual| Err(differences(expected, &actual))));
    }
}

/// Returns `None` if some snapshot gives the expected output, and otherwise the closest output.
fn closest(snapshots: &[Recorded], command: &str, wanted: &str) -> Option<String> {
    let mut best: Option<(usize, String)> = None;
    for snapshot in snapshots {
        for step in -80..80 {
            let now = snapshot.last + Duration::millis(step * 250);
            let ours = run_at(snapshot, command, now);
            if ours == wanted {
                return None;
            }
            let wrong = lines_that_differ(wanted, &ours);
            if best.as_ref().is_none_or(|(least, _)| wrong < *least) {
                best = Some((wrong, ours));
            }
        }
    }
    best.map(|(_, text)| text)
}

fn run_at(snapshot: &Recorded, command: &str, now: Instant) -> String {
    let words = line::parse(command).map(|line| line.words).unwrap_or_default();
    let mut session = Session::start(Call { words, ..Call::default() });
    session.advance(now, &mut snapshot.clone(), &mut Home::default()).text()
}

fn lines_that_differ(wanted: &str, ours: &str) -> usize {
    let ours: Vec<&str> = ours.lines().collect();
    wanted.lines().filter(|line| !ours.contains(line)).count()
        + ours.len().abs_diff(wanted.lines().count())
}

fn differences(expected: &str, actual: &str) -> String {
    let mut expected = expected.lines();
    let mut actual = actual.lines();
    let mut text = String::new();

    loop {
        match (expected.next(), actual.next()) {
            (None, None) => return text,
            (old, new) if old == new => {}
            (old, new) => {
                let [old, new] = [old, new].map(|line| line.unwrap_or("(nothing)"));
                text += &format!("\n  - {old}\n  + {new}");
            }
        }
    }
}
