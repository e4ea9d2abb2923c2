//! Compares masked objects, events and command output between a recording and its replay.

use std::collections::BTreeMap;

use serde_json::Value;

use super::mask;

/// The result of a comparison.
#[derive(Debug, Default, PartialEq)]
pub struct Score {
    /// The number of items that are equal on both sides.
    pub equal: usize,
    /// The number of items on either side.
    pub total: usize,
    /// One line per difference.
    pub differences: Vec<String>,
}

impl Score {
    /// Counts one item, which is equal if `differences` is empty.
    pub fn count(&mut self, differences: Vec<String>) {
        self.total += 1;
        self.equal += usize::from(differences.is_empty());
        self.differences.extend(differences);
    }

    /// Adds another score, prefixing its differences with `place`.
    pub fn add(&mut self, place: &str, other: Score) {
        self.equal += other.equal;
        self.total += other.total;
        self.differences.extend(other.differences.iter().map(|line| format!("{place}: {line}")));
    }
}

/// Returns `value` with every `managedFields` removed.
pub fn without_managed_fields(value: &Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(without_managed_fields).collect(),
        Value::Object(fields) => Value::Object(
            fields
                .iter()
                .filter(|(key, _)| *key != "managedFields")
                .map(|(key, value)| (key.clone(), without_managed_fields(value)))
                .collect(),
        ),
        other => other.clone(),
    }
}

/// Compares a snapshot's objects. Returns one score that ignores `managedFields` and one for
/// `managedFields` only.
pub fn objects(recorded: &[Value], ours: &[Value]) -> (Score, Score) {
    let without =
        |objects: &[Value]| -> Vec<Value> { objects.iter().map(without_managed_fields).collect() };
    let only = |objects: &[Value]| -> Vec<Value> {
        let short = |object: &Value| {
            let meta = &object["metadata"];
            serde_json::json!({"kind": object["kind"],
                "metadata": {"name": meta["name"], "managedFields": meta["managedFields"]}})
        };
        objects.iter().map(short).collect()
    };
    (paired(&without(recorded), &without(ours)), paired(&only(recorded), &only(ours)))
}

/// Pairs objects by kind and masked name, choosing the closest match, and compares each pair.
fn paired(recorded: &[Value], ours: &[Value]) -> Score {
    let mut score = Score::default();
    let (recorded, mut ours) = (by_name(recorded), by_name(ours));
    for (name, wanted) in recorded {
        let mut have = ours.remove(&name).unwrap_or_default();
        for want in wanted {
            let closest = have
                .iter()
                .enumerate()
                .map(|(at, have)| (differences(&want, have), at))
                .min_by_key(|(differences, _)| differences.len());
            match closest {
                Some((lines, at)) => {
                    have.remove(at);
                    score.count(lines.iter().map(|line| format!("{name} {line}")).collect());
                }
                None => score.count(vec![format!("{name} is missing")]),
            }
        }
        for _ in have {
            score.count(vec![format!("{name} has an extra instance")]);
        }
    }
    for name in ours.keys() {
        score.count(vec![format!("{name} is not in the recording")]);
    }
    score
}

fn by_name(objects: &[Value]) -> BTreeMap<String, Vec<Value>> {
    let mut groups: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for object in objects {
        groups.entry(name_of(object)).or_default().push(mask::object(object));
    }
    groups
}

/// Returns `Kind/name` with the name's random suffix masked. Node names aren't masked.
pub fn name_of(object: &Value) -> String {
    let word = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let (kind, name) = (word(&object["kind"]), word(&object["metadata"]["name"]));
    if kind == "Node" { format!("{kind}/{name}") } else { format!("{kind}/{}", mask::name(&name)) }
}

/// Compares a snapshot's events as sets of type, reason, message, involved object and source.
pub fn events(recorded: &[Value], ours: &[Value]) -> Score {
    let told = |events: &[Value]| -> std::collections::BTreeSet<String> {
        events.iter().map(event_line).collect()
    };
    let (recorded, ours) = (told(recorded), told(ours));
    let mut score = Score::default();
    for line in recorded.union(&ours) {
        score.count(match (recorded.contains(line), ours.contains(line)) {
            (true, true) => Vec::new(),
            (true, false) => vec![format!("- {line}")],
            _ => vec![format!("+ {line}")],
        });
    }
    score
}

fn event_line(event: &Value) -> String {
    let word = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let about = &event["involvedObject"];
    let teller = match word(&event["source"]["component"]) {
        none if none.is_empty() => word(&event["reportingComponent"]),
        component => component,
    };
    let (kind, place) = (word(&about["kind"]), word(&about["fieldPath"]));
    let (about, message) =
        (mask::name(&word(&about["name"])), mask::text(&word(&event["message"])));
    let head = format!("{} {} {kind}", word(&event["type"]), word(&event["reason"]));
    match pulled(&message) {
        // Which Pod reaches a node first, and so pulls the image, varies between runs.
        Some(_) if message.starts_with("Pulling") => format!("{head} {teller}: {message}"),
        Some(image) => format!("{head}/{about} {place} {teller}: {image} is there"),
        None => format!("{head}/{about} {place} {teller}: {message}"),
    }
}

/// Returns the image that a message reports as pulling, pulled or already present.
fn pulled(message: &str) -> Option<&str> {
    ["Successfully pulled image ", "Container image ", "Pulling image "].into_iter().find_map(
        |start| {
            let rest = &message[message.find(start)? + start.len()..];
            let told = start != "Container image " || rest.contains(" already present on machine");
            rest.split(' ').next().filter(|_| told)
        },
    )
}

/// Lists the differences between two values as `path: recorded → ours`.
pub fn differences(recorded: &Value, ours: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    compare("", recorded, ours, &mut lines);
    lines
}

fn compare(path: &str, recorded: &Value, ours: &Value, lines: &mut Vec<String>) {
    match (recorded, ours) {
        (Value::Object(want), Value::Object(have)) => {
            for (key, value) in want {
                let path = format!("{path}.{key}");
                match have.get(key) {
                    Some(ours) => compare(&path, value, ours, lines),
                    None => lines.push(format!("{path}: {} → nothing", short(value))),
                }
            }
            for (key, value) in have.iter().filter(|(key, _)| !want.contains_key(*key)) {
                lines.push(format!("{path}.{key}: nothing → {}", short(value)));
            }
        }
        (Value::Array(want), Value::Array(have)) if want.len() == have.len() => {
            for (i, (want, have)) in want.iter().zip(have).enumerate() {
                compare(&format!("{path}[{i}]"), want, have, lines);
            }
        }
        (want, have) if want == have => {}
        (want, have) => lines.push(format!("{path}: {} → {}", short(want), short(have))),
    }
}

/// Formats a value on one line, truncated to 400 characters.
pub fn short(value: &Value) -> String {
    let text = value.to_string();
    match text.char_indices().nth(400) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// Compares a command's output. Ignores column widths and the order of table rows, which depend on
/// random names.
pub fn output(what: &str, command: &str, recorded: &str, ours: &str) -> Vec<String> {
    let (recorded, ours) = (lines_of(command, recorded), lines_of(command, ours));
    let missing = recorded.iter().filter(|line| !ours.contains(line));
    let mut lines: Vec<String> = missing.map(|line| format!("{what} - {line}")).collect();
    let added = ours.iter().filter(|line| !recorded.contains(line));
    lines.extend(added.map(|line| format!("{what} + {line}")));
    if lines.is_empty() && recorded != ours {
        lines.push(format!("{what}: {} lines → {} lines", recorded.len(), ours.len()));
    }
    lines
}

fn lines_of(command: &str, output: &str) -> Vec<String> {
    let mut lines: Vec<String> = output.lines().filter_map(line_of).collect();
    if command.contains(" rollout status ") && lines.len() > 1 {
        // The number of progress lines depends on timing, so keep only the last.
        lines.drain(..lines.len() - 1);
    }
    if command.contains(" get ") || command.contains(" describe ") {
        lines.sort();
    }
    if command.contains(" events") || command.contains(" describe ") {
        lines.dedup();
    }
    lines
}

/// Lines to ignore, because they depend on the kubectl version or the recorded cluster had no DNS
/// server.
const ASIDE: [&str; 8] = [
    "Rolling back will not update",
    "Pulling image ",
    "pod/coredns-",
    "/coredns-",
    "creationTimestamp: null",
    "Flag --cpu-percent has been deprecated",
    "Mountable secrets: ",
    "Tokens: ",
];

/// Normalizes a line for comparison. Returns `None` for lines that vary by kubectl version or by
/// run.
fn line_of(raw: &str) -> Option<String> {
    if ASIDE.iter().any(|words| raw.contains(words)) {
        return None;
    }
    // Google's kubectl build reports invalid flags in log format and capitalizes `Error:`.
    if let Some((_, why)) = raw.split_once("\"command failed\" err=") {
        return Some(format!("error: {}", why.trim_matches('"').replace("\\\"", "\"")));
    }
    let raw = &raw.replacen("Error: ", "error: ", 1);
    let mut words: Vec<&str> = raw.split_whitespace().collect();
    // Newer kubectl versions print an event's field path, and the namespace of a deleted object.
    words.retain(|word| !(word.starts_with("spec.") && word.ends_with("}:")));
    if let [.., "deleted", "from", _, "namespace"] = words[..] {
        words.truncate(words.len() - 3);
    }
    // They also print port names.
    if let ["Port:" | "Host", .., last] = words[..]
        && last.starts_with('(')
    {
        words.pop();
    }
    let line = mask::text(&words.join(" "));
    if line.starts_with("resourceVersion: ") {
        return Some("resourceVersion".to_owned());
    }
    let line = match (pulled(&line), line.find("Successfully"), line.find("Container image")) {
        (Some(image), Some(at), _) | (Some(image), _, Some(at)) => {
            format!("{}{image} is there", &line[..at])
        }
        _ => line,
    };
    // Older kubectl versions describe the token volume differently and print `Events: <none>`.
    if matches!(
        &*line,
        "ConfigMapOptional: <nil>" | "Optional: false" | "Events: <none>" | "Time Zone: <unset>"
    ) {
        return None;
    }
    Some(match (line.find("(x"), line.find("over <duration>)")) {
        (Some(from), Some(to)) if from < to => {
            format!("{}{}", &line[..from], line[to + "over <duration>)".len()..].trim_start())
        }
        _ => line,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn pod(name: &str, phase: &str) -> Value {
        json!({"kind": "Pod", "metadata": {"name": name}, "status": {"phase": phase}})
    }

    #[test]
    fn pods_with_random_names_are_paired_by_similarity() {
        let recorded = [pod("web-x7k2p", "Running"), pod("web-bbbbb", "Failed")];
        let ours = [pod("web-ccccc", "Failed"), pod("web-ddddd", "Running")];
        assert_eq!(objects(&recorded, &ours).0.equal, 2);
    }

    #[test]
    fn missing_and_extra_objects_are_differences() {
        let (score, _) = objects(&[pod("a", "Running")], &[pod("b", "Running")]);
        assert_eq!((score.equal, score.total), (0, 2));
        assert_eq!(score.differences, ["Pod/a is missing", "Pod/b is not in the recording"]);
    }

    #[test]
    fn a_difference_names_its_path() {
        let lines = differences(&pod("a", "Running"), &pod("a", "Pending"));
        assert_eq!(lines, [".status.phase: \"Running\" → \"Pending\""]);
    }

    #[test]
    fn repeated_events_count_once() {
        let event = |reason: &str| json!({"reason": reason, "message": "in 3s", "type": "Normal"});
        let score = events(&[event("A"), event("A"), event("B")], &[event("A"), event("C")]);
        assert_eq!((score.equal, score.total), (1, 3));
    }

    #[test]
    fn ignores_column_widths_and_row_order() {
        let recorded = "NAME READY AGE\nweb-x7k2p  1/1  3s\nweb-bbbbb  0/1  1m5s\n";
        let ours = "NAME READY AGE\nweb-ccccc 0/1 4s\nweb-ddddd   1/1 2s\n";
        assert!(output("stdout", "kubectl get pods", recorded, ours).is_empty());
        assert!(!output("stdout", "kubectl logs x", recorded, ours).is_empty());
    }

    #[test]
    fn ignores_event_counts_and_kubectl_version_differences() {
        let recorded = "Warning BackOff 6s (x2 over 20s) kubelet spec.containers{c}: Back-off\n\
                        pod \"a\" deleted from default namespace";
        let ours = "Warning BackOff 7s kubelet Back-off\npod \"a\" deleted";
        assert_eq!(output("stdout", "kubectl describe pod a", recorded, ours), [""; 0]);
    }

    #[test]
    fn ignores_which_pod_pulled_an_image() {
        let event = |name: &str, message: &str| {
            json!({"reason": "Pulled", "involvedObject": {"kind": "Pod", "name": name},
                "message": message})
        };
        let there =
            "Container image \"a:1\" already present on machine and can be accessed by the pod";
        let came = "Successfully pulled image \"a:1\" in 2s (3s including waiting). Image size: 10000 bytes.";
        let score = events(&[event("x", there)], &[event("x", came)]);
        assert_eq!((score.equal, score.total), (1, 1));
        assert_eq!(events(&[event("x", there)], &[event("y", came)]).equal, 0);
    }
}
