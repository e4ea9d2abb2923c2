//! Converts a lesson's checks into a shell script that uses kubectl and jq.

use std::fmt::Write as _;

use api::Json;
use base::words::shell_quote;
use scenario::{ChangeKind, Check, Goal, Scenario, Step};

/// The helper functions at the top of every script.
const HEAD: &str = include_str!("head.sh");

/// Generates the script, with one function per check and one `step` call per step.
pub fn script(lesson: &Scenario) -> String {
    let mut text = HEAD.to_owned();
    for (at, step) in lesson.steps.iter().enumerate() {
        let mut names = Vec::new();
        let checks = step.checks.iter().enumerate();
        for (number, check) in checks {
            let Some(body) = body(&check.goal) else { continue };
            let name = format!("check_{}_{}", at + 1, number + 1);
            // Writing to a `String` can't fail.
            let _ = writeln!(
                text,
                "\n# {}\n{name}() (\n{body}\n)",
                check.describe().replace('\n', " ")
            );
            names.push(name);
        }
        let hold = step.checks.iter().map(|check| check.hold.as_secs()).max().unwrap_or_default();
        let _ = writeln!(text, "\nstep {} {hold} {}", shell_quote(&step.name), names.join(" "));
    }
    text
}

/// Returns the descriptions of the checks that must be done manually.
pub fn by_hand(step: &Step) -> Vec<String> {
    let left = step.checks.iter().filter(|check| body(&check.goal).is_none());
    left.map(Check::describe).collect()
}

/// Returns shell code that exits with 0 if the goal is met, or `None` if it can't be checked on a
/// real cluster.
fn body(goal: &Goal) -> Option<String> {
    Some(match goal {
        Goal::Expect { object, at_least, at_most } => {
            let namespace = object.at(&["metadata", "namespace"]).and_then(Json::as_str);
            let most = at_most.map(|most| format!(" and length <= {most}")).unwrap_or_default();
            let wanted = format!(
                "[.items[] | select({})] | length >= {at_least}{most}",
                condition(&fields_but(object, &["apiVersion", "kind"]), ".")
            );
            let kind =
                resource(object.get("apiVersion").and_then(Json::as_str), text(object, "kind"));
            let namespace = shell_quote(namespace.unwrap_or("default"));
            format!(
                "kubectl get {kind} -n {namespace} -o json | jq -e {} >/dev/null",
                shell_quote(&wanted)
            )
        }
        Goal::History { event, kind, selector, namespace, name, at_least } => {
            let what = match event {
                ChangeKind::Added => "added",
                ChangeKind::Modified => "modified",
                ChangeKind::Deleted => "deleted",
            };
            let name = name.as_ref().map_or("", |name| &**name);
            let words = [&**namespace, &**selector, name].map(shell_quote).join(" ");
            format!("{what} {} {words} {at_least}", resource(None, kind))
        }
        Goal::Request { url, from, host, times, status, .. } => {
            let words = [&**url, &**host, &**from].map(shell_quote).join(" ");
            format!("ask {words} {times} {status}")
        }
        Goal::Script { text, output: None } => text.trim_end().to_owned(),
        _ => return None,
    })
}

/// Returns the qualified resource name for kubectl, such as `deployments.v1.apps`.
fn resource(api_version: Option<&str>, kind: &str) -> String {
    let fits = |info: &&&api::KindInfo| {
        info.kind == kind && api_version.is_none_or(|version| info.api_version() == version)
    };
    match api::KINDS.iter().find(fits) {
        Some(info) if info.group.is_empty() => info.plural.to_owned(),
        Some(info) => format!("{}.{}.{}", info.plural, info.version, info.group),
        None => kind.to_lowercase(),
    }
}

fn text<'j>(object: &'j Json, field: &str) -> &'j str {
    object.get(field).and_then(Json::as_str).unwrap_or_default()
}

fn fields_but(object: &Json, left_out: &[&str]) -> Json {
    let fields = object.fields().iter().filter(|(name, _)| !left_out.contains(&&**name));
    Json::Object(fields.cloned().collect())
}

/// Returns a jq condition that is true if the value at `path` matches `pattern`.
fn condition(pattern: &Json, path: &str) -> String {
    let parts: Vec<String> = match pattern {
        Json::Object(fields) => {
            let below = |name: &str| match path {
                "." => format!(".[{name:?}]"),
                path => format!("{path}[{name:?}]"),
            };
            fields.iter().map(|(name, value)| condition(value, &below(name))).collect()
        }
        Json::Array(items) => {
            items.iter().map(|item| format!("any({path}[]?; {})", condition(item, "."))).collect()
        }
        value => vec![format!("{path} == {value}")],
    };
    if parts.is_empty() { "true".into() } else { parts.join(" and ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(yaml: &str, expected: &str) {
        let text = format!(
            "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: x}}\nchecks:\n- {yaml}\n"
        );
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(body(&scenario.checks[0].goal).unwrap_or_default(), expected, "{yaml}");
    }

    #[test]
    fn patterns_become_conditions_for_jq() {
        check(
            "expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}",
            "kubectl get deployments.v1.apps -n 'default' -o json | jq -e '[.items[] | select(.[\"metadata\"][\"name\"] == \"web\" \
             and .[\"status\"][\"readyReplicas\"] == 3)] | length >= 1' >/dev/null",
        );
        check(
            "expect: {kind: Pod, status: {containerStatuses: [{ready: true}], reason: null}}\n  atLeast: 0\n  atMost: 0",
            "kubectl get pods -n 'default' -o json | jq -e '[.items[] | select(any(.[\"status\"][\"containerStatuses\"][]?; \
             .[\"ready\"] == true) and .[\"status\"][\"reason\"] == null)] | length >= 0 and length <= 0' >/dev/null",
        );
    }

    #[test]
    fn history_and_request_checks_call_helpers() {
        check(
            "history: {event: Deleted, kind: Pod, selector: app=web}",
            "deleted pods 'default' 'app=web' '' 1",
        );
        check("request: {get: \"http://web/\", times: 3}", "ask 'http://web/' '' '' 3 200");
    }

    #[test]
    fn component_checks_are_manual() {
        check("part: {name: kube-scheduler}", "");
    }
}
