//! What a goal asks for, in words.

use api::json::Json;

use super::{Goal, pattern};
use crate::world::ChangeKind;

impl Goal {
    pub(super) fn describe(&self) -> String {
        match self {
            Goal::Expect { object, at_least, at_most } => {
                let fields = pattern::leaves(object);
                let fields: Vec<String> = fields
                    .iter()
                    .filter(|(path, _)| {
                        !matches!(
                            path.as_str(),
                            "apiVersion" | "kind" | "metadata.name" | "metadata.namespace"
                        )
                    })
                    .map(|(path, value)| format!("{path} is {value}"))
                    .collect();
                let count = match (at_least, at_most) {
                    (_, Some(0)) => "No ".to_owned(),
                    (1, None) => String::new(),
                    (least, None) => format!("{least} × "),
                    (0, Some(most)) => format!("At most {most} × "),
                    (least, Some(most)) => format!("{least} to {most} × "),
                };
                let what = subject(object);
                match fields.is_empty() {
                    true if count.is_empty() => format!("{what} exists"),
                    true => format!("{count}{what}"),
                    false => format!("{count}{what}: {}", fields.join(", ")),
                }
            }
            Goal::History { event, kind, selector, name, at_least, .. } => {
                let done = match event {
                    ChangeKind::Added => "created",
                    ChangeKind::Modified => "changed",
                    ChangeKind::Deleted => "deleted",
                };
                let name = name.as_ref().map(|name| format!(" {name}")).unwrap_or_default();
                let which =
                    if selector.is_empty() { String::new() } else { format!(" with {selector}") };
                match at_least {
                    1 => format!("A {kind}{name}{which} is {done}"),
                    n => format!("{n} × {kind}{name}{which} {done}"),
                }
            }
            Goal::Request { url, host, times, status, distinct_pods, .. } => {
                let site = if host.is_empty() { String::new() } else { format!(" for {host}") };
                let times = if *times == 1 { String::new() } else { format!("{times} × ") };
                let pods = match distinct_pods {
                    0 | 1 => String::new(),
                    n => format!(" from {n} pods"),
                };
                format!("{times}GET {url}{site} answers {status}{pods}")
            }
            Goal::Ran { words } => format!("`{words}` is run"),
            Goal::Script { text } => {
                let line = text
                    .lines()
                    .map(str::trim)
                    .find(|line| !line.is_empty() && !line.starts_with('#'));
                format!("`{}` ends well", line.unwrap_or_default())
            }
            Goal::Component { name, node, runs } => {
                let of = if node.is_empty() { String::new() } else { format!(" of {node}") };
                format!("{name}{of} {}", if *runs { "runs" } else { "is off" })
            }
        }
    }
}

pub(super) fn text_at<'j>(object: &'j Json, path: &[&str]) -> &'j str {
    object.at(path).and_then(Json::as_str).unwrap_or("")
}

/// `Deployment web`, or `Pod with app=web`.
pub(super) fn subject(object: &Json) -> String {
    let kind = text_at(object, &["kind"]);
    match text_at(object, &["metadata", "name"]) {
        "" => kind.to_owned(),
        name => format!("{kind} {name}"),
    }
}
