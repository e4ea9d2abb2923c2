//! Parses the checks in a file.

use api::json::Json;
use base::{Duration, Str};

use crate::check::{Check, Goal};
use crate::read::Fields;
use crate::world::ChangeKind;

use super::timeline::{COMPONENTS, members};

pub(super) const CHANGES: &[(&str, ChangeKind)] = &[
    ("Added", ChangeKind::Added),
    ("Modified", ChangeKind::Modified),
    ("Deleted", ChangeKind::Deleted),
];

pub(super) fn check(fields: Fields<'_>) -> Option<Check> {
    let component = fields.spelling("component", "part");
    let goals = ["expect", "history", "request", "ran", "script", component];
    if goals.iter().filter(|kind| fields.has(kind)).count() != 1 {
        fields.report_error("", format!("expected exactly one of {}", goals.join(", ")));
    }
    let object = fields.object("expect").and_then(|inner| expected(inner, &fields));
    let expect = object.map(|object| Goal::Expect {
        object,
        at_least: fields.integer("atLeast", 0, 1_000_000).map_or(1, |n| n as u32),
        at_most: fields.integer("atMost", 0, 1_000_000).map(|n| n as u32),
    });
    let history = fields.object("history").and_then(history);
    let request = fields.object("request").and_then(request);
    let ran = fields.text("ran").map(|words| Goal::Ran { words });
    let script = fields.text("script").map(|text| Goal::Script { text });
    let component_goal = fields.object(component).and_then(component_goal);
    let hold = fields.span("hold").unwrap_or(Duration::ZERO);
    let keep = fields.flag("keep");
    let why = fields.text("why");
    let text = fields.text("text");
    fields.finish();
    let goal = expect.or(history).or(request).or(ran).or(script).or(component_goal)?;
    Some(Check { goal, hold, keep, why, text })
}

/// Reads the pattern of an `expect` check. Any fields are allowed, but `kind` is required.
fn expected(inner: Fields<'_>, check: &Fields<'_>) -> Option<Json> {
    inner.required_text("kind");
    check.any("expect").cloned()
}

fn history(fields: Fields<'_>) -> Option<Goal> {
    let event = fields.required_word("event", CHANGES);
    let kind = fields.required_text("kind");
    let selector = selector(&fields);
    let namespace = fields.text("namespace").unwrap_or_else(|| Str::from("default"));
    let name = fields.text("name");
    let at_least = fields.integer("atLeast", 1, 1_000_000).map_or(1, |n| n as u32);
    fields.finish();
    Some(Goal::History { event: event?, kind: kind?, selector, namespace, name, at_least })
}

/// Reads and validates the `selector` field. Empty matches every object.
pub(super) fn selector(fields: &Fields<'_>) -> Str {
    let selector = fields.text("selector").unwrap_or_default();
    if let Err(error) = api::selector::Selector::parse(&selector) {
        fields.report_error("selector", error.to_string());
    }
    selector
}

fn request(fields: Fields<'_>) -> Option<Goal> {
    let url = fields.required_text("get");
    let from = fields.text("from").unwrap_or_default();
    let host = fields.text("host").unwrap_or_default();
    let plain = url.as_ref().is_none_or(|url| {
        url.strip_prefix("http://").is_some_and(|rest| rest.contains('/') && !rest.contains(':'))
    });
    if !host.is_empty() && !plain {
        fields
            .report_error("get", "with \"host\" set, the URL must have the form http://NAME/PATH");
    }
    let times = fields.integer("times", 1, 100).map_or(1, |n| n as u32);
    let status = fields.integer("status", 100, 599).map_or(200, |n| n as u16);
    let distinct_pods = fields.integer("distinctPods", 1, 100).map_or(0, |n| n as u32);
    fields.finish();
    Some(Goal::Request { url: url?, from, host, times, status, distinct_pods })
}

fn component_goal(fields: Fields<'_>) -> Option<Goal> {
    let known = [COMPONENTS, &members(&fields)].concat();
    let names: Vec<(&str, &'static str)> = known.iter().map(|name| (*name, *name)).collect();
    let name = fields.required_word("name", &names);
    let node = fields.text("node").unwrap_or_default();
    let runs = fields.word("is", &[("running", true), ("stopped", false)]).unwrap_or(true);
    fields.finish();
    Some(Goal::Component { name: Str::from(name?), node, runs })
}
