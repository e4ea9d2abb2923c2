//! Activity log entries for changes to Pods and nodes, and for Warning events.

mod others;

use api::Resource;
use api::core::v1::{Event, Node, Pod};
use api::object::Key;
use base::Instant;
use i18n::t;
use protocol::{LogLine, StatusIcon};

use crate::item::{key_of, of_pod};
use crate::status::node_state;
pub use others::of_others;

/// Converts a virtual time to microseconds since the cluster started.
pub fn micros(at: Instant) -> u64 {
    (at.0 - Instant::START.0).max(0) as u64
}

/// Returns the log entry for a change to a Pod, if the change is notable.
pub fn of_pods(now: Instant, before: Option<&Pod>, after: Option<&Pod>) -> Option<LogLine> {
    let pod = after.or(before)?;
    let kind = "Pod";
    let name = Key::of(&pod.metadata);
    let item = of_pod(pod);

    let mut warning = false;
    let text = match (before, after) {
        (_, None) => t!("activity-deleted", kind, name),
        (None, Some(_)) => t!("activity-created", kind, name),
        (Some(old), Some(new)) => {
            let previous = of_pod(old).state;
            let current = &item.state;
            if old.spec.node_name.is_empty() && !new.spec.node_name.is_empty() {
                t!("activity-pod-scheduled", name, node = new.spec.node_name)
            } else if previous.word == current.word && previous.mark == current.mark {
                return None;
            } else {
                warning = matches!(current.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
                match current.mark {
                    StatusIcon::Ready => t!("activity-pod-ready", name),
                    _ if current.note.is_empty() => {
                        t!("activity-status", kind, name, status = current.word)
                    }
                    _ => t!(
                        "activity-status-with-note",
                        kind,
                        name,
                        status = current.word,
                        note = current.note
                    ),
                }
            }
        }
    };

    Some(LogLine { at: micros(now), text, about: Some(item.key), warning })
}

/// Returns the log entry for an Event of type Warning.
pub fn of_events(now: Instant, event: &Event) -> Option<LogLine> {
    if event.type_ != "Warning" {
        return None;
    }

    let object = &event.involved_object;
    let kind = api::KINDS.iter().find(|info| info.kind == object.kind)?;
    let key = Key::new(object.namespace.clone(), object.name.clone());

    // The message of a failed probe or hook quotes the command's output.
    let message = protocol::output::strip_sequences(&event.message);
    let text = format!("{} {key}, {}: {message}", object.kind, event.reason);
    Some(LogLine { at: micros(now), text, about: Some(key_of(kind, &key)), warning: true })
}

/// Returns the log entry for a change to a node, if the change is notable.
pub fn of_nodes(now: Instant, before: Option<&Node>, after: Option<&Node>) -> Option<LogLine> {
    let node = after.or(before)?;
    let name = &node.metadata.name;

    let mut warning = false;
    let text = match (before, after) {
        (_, None) => t!("activity-node-removed", name),
        (None, Some(_)) => t!("activity-node-joined", name),
        (Some(old), Some(new)) => {
            let state = node_state(new, true);
            if state == node_state(old, true) {
                return None;
            }
            warning = state.mark == StatusIcon::Failed;
            t!("activity-status", kind = "Node", name, status = state.word)
        }
    };

    let about = Some(key_of(node.info(), &Key::of(&node.metadata)));
    Some(LogLine { at: micros(now), text, about, warning })
}
