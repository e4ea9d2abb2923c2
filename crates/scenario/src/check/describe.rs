//! Generates the description of a check.

use api::json::Json;
use i18n::t;

use super::{Goal, pattern};
use crate::world::ChangeKind;

impl Goal {
    pub(super) fn describe(&self) -> String {
        match self {
            Goal::Expect { object, at_least, at_most } => expect(object, *at_least, *at_most),
            Goal::History { event, kind, selector, name, at_least: count, .. } => {
                let mut subject =
                    name.as_ref().map_or(kind.to_string(), |name| format!("{kind} {name}"));
                if !selector.is_empty() {
                    subject = t!("check-subject-labeled", subject, selector);
                }
                match event {
                    ChangeKind::Added => t!("check-created", subject, count),
                    ChangeKind::Modified => t!("check-modified", subject, count),
                    ChangeKind::Deleted => t!("check-deleted", subject, count),
                }
            }
            Goal::Request { url, host, times, status, distinct_pods, .. } => {
                let url =
                    if host.is_empty() { url.to_string() } else { format!("{url} (Host: {host})") };
                let request = if *times == 1 {
                    format!("GET {url}")
                } else {
                    format!("{times} × GET {url}")
                };
                t!("check-request", request, status, pods = distinct_pods.max(&1))
            }
            Goal::Ran { words } => t!("check-ran", command = words),
            Goal::Script { text } => {
                let mut lines = text.lines().map(str::trim);
                let line = lines.find(|line| !line.is_empty() && !line.starts_with('#'));
                t!("check-script", command = line.unwrap_or_default())
            }
            Goal::Component { name, node, runs } if node.is_empty() => {
                t!("check-component", name, runs)
            }
            Goal::Component { name, node, runs } => t!("check-component-on-node", name, node, runs),
        }
    }
}

/// Describes an `expect` check: how many objects must match, and on which fields.
fn expect(pattern: &Json, min: u32, max: Option<u32>) -> String {
    const IDENTITY: [&str; 4] = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];
    let fields: Vec<String> = pattern::leaves(pattern)
        .iter()
        .filter(|(path, _)| !IDENTITY.contains(&path.as_str()))
        .map(|(path, value)| t!("check-field-is", path, value))
        .collect();
    let subject = subject(pattern);
    let counted = match (min, max) {
        (_, Some(0)) => t!("check-count-none", subject),
        (1, None) if fields.is_empty() => t!("check-exists", subject),
        (1, None) => subject,
        (min, None) => format!("{min} × {subject}"),
        (0, Some(max)) => t!("check-count-at-most", subject, max),
        (min, Some(max)) => t!("check-count-between", subject, min, max),
    };
    if fields.is_empty() { counted } else { format!("{counted}: {}", fields.join(", ")) }
}

pub(super) fn text_at<'j>(object: &'j Json, path: &[&str]) -> &'j str {
    object.at(path).and_then(Json::as_str).unwrap_or("")
}

/// Names the object that a pattern refers to: `Deployment web`, or just `Pod` if it has no name.
pub(super) fn subject(object: &Json) -> String {
    let kind = text_at(object, &["kind"]);
    match text_at(object, &["metadata", "name"]) {
        "" => kind.to_owned(),
        name => format!("{kind} {name}"),
    }
}
