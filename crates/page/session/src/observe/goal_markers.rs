//! Converts a lesson's unmet checks into goal markers on the diagram.

use api::Key;
use protocol::GoalMarker;
use scenario::Mismatch;
use viewmodel::{component_key, key_of, kind_of};

/// Maximum number of goal markers shown.
const MARKERS_MAX: usize = 12;

/// Returns a diagram marker for each unmet check, skipping unknown kinds.
pub fn of(mismatches: &[Mismatch]) -> Vec<GoalMarker> {
    let mut markers: Vec<GoalMarker> = Vec::new();
    for marker in mismatches.iter().filter_map(marker_of).take(MARKERS_MAX) {
        // Two checks can fail on the same object.
        if !markers.contains(&marker) {
            markers.push(marker);
        }
    }
    markers
}

fn marker_of(mismatch: &Mismatch) -> Option<GoalMarker> {
    let info = |kind: &str| api::KINDS.iter().copied().find(|info| info.kind == kind);
    Some(match mismatch {
        Mismatch::Missing { kind, name, count, .. } => GoalMarker::Missing {
            kind: kind_of(info(kind)?),
            name: name.to_string(),
            count: *count,
        },
        Mismatch::Wrong { kind, namespace, name } => {
            GoalMarker::Wrong(key_of(info(kind)?, &Key::new(namespace.clone(), name.clone())))
        }
        Mismatch::Component { name, node } => GoalMarker::Wrong(component_key(name, node)),
    })
}
