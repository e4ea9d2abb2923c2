//! Finds what a lesson's checks require although nothing tells the student: a name that the author
//! chose, or one of several ways to write the same thing.

use api::json::{Json, text_at};
use base::BTreeSet;
use i18n::t;
use scenario::{Check, Goal, Scenario, TimelineEvent};

use crate::is_among;

/// The fields whose values the author chooses.
const NAME_FIELDS: &str = "name namespace key value image path mountPath subPath host claimName \
    secretName serviceName serviceAccountName";
/// The mappings whose keys and values the author chooses.
const FREE_MAPPINGS: &str = "labels annotations matchLabels selector nodeSelector data stringData";
/// The fields that have an alternative with the same effect, each with the words that ask for it.
const SPELLINGS: [(&str, &str); 3] = [
    ("envFrom", "envFrom configMapRef secretRef"),
    ("configMapKeyRef", "configMapKeyRef valueFrom env"),
    ("secretKeyRef", "secretKeyRef valueFrom env"),
];
/// The names that every cluster has.
const WELL_KNOWN: &str = "default kube-system";

/// Returns a warning for each check that needs something unstated, with the index of its step.
///
/// Students know the text up to the step, and the manifests and files that the lesson starts with.
/// Hints and solutions don't count, because a class link can lock them.
pub fn unstated_requirements(lesson: &Scenario) -> Vec<(usize, String)> {
    let timeline: Vec<String> = lesson.timeline.iter().map(|event| text_of(&event.what)).collect();
    let mut known: BTreeSet<&str> = words(WELL_KNOWN).chain(words(&lesson.manifests)).collect();
    known.extend(timeline.iter().flat_map(|action| words(action)));
    for (name, text) in &lesson.files {
        known.extend(words(name).chain(words(text)));
    }

    let mut warnings = Vec::new();
    let mut reported: Vec<String> = Vec::new();
    let mut told: Vec<&str> = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        told.extend(words(&step.text));
        known.extend(words(&step.text));
        let solution: String = step.solution.iter().map(|action| text_of(action) + "\n").collect();

        // What the solution doesn't spell out comes from the cluster, and not from the author.
        let is_unstated = |required: &String| match SPELLINGS
            .iter()
            .find(|(field, _)| *field == required.as_str())
        {
            Some((_, requests)) => !told.iter().any(|word| is_among(word, requests)),
            // That other objects use the same image or port doesn't say what a new one needs.
            None if is_image_or_port_flag(&solution, required) => {
                words(required).any(|word| !told.contains(&word))
            }
            None => {
                solution.contains(required.as_str())
                    && words(required).any(|word| !known.contains(word))
            }
        };
        for check in step.checks.iter().filter(|check| !check.keep && !step.text.trim().is_empty())
        {
            let first = reported.len();
            for required in requirements(check) {
                if is_unstated(&required) && !reported.contains(&required) {
                    reported.push(required);
                }
            }
            if reported.len() > first {
                let names = reported[first..].join(", ");
                warnings.push((index, t!("draft-unstated", names, check = check.describe())));
            }
        }
    }
    warnings
}

/// Returns whether a solution passes `value` to `--image` or `--port`.
fn is_image_or_port_flag(solution: &str, value: &str) -> bool {
    let arguments: Vec<&str> = solution.split([' ', '=', '\n']).collect();
    arguments.windows(2).any(|pair| is_among(pair[0], "--image --port") && pair[1] == value)
}

/// Returns the whole text of an action.
fn text_of(action: &TimelineEvent) -> String {
    match action {
        TimelineEvent::Apply(text) | TimelineEvent::Run(text) => text.to_string(),
        TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => action.words(),
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '_');
    words.map(|word| word.trim_matches(['-', '_'])).filter(|word| !word.is_empty())
}

/// Returns the names and spellings without which a check can't pass.
fn requirements(check: &Check) -> Vec<String> {
    let mut required = Vec::new();
    match &check.goal {
        Goal::Expect { object, at_least: 1.., .. } => {
            // Students look up the names of nodes and of the cluster's own objects.
            let mut pattern = object.clone();
            if text_at(object, &["kind"]) == "Node"
                || text_at(object, &["metadata", "namespace"]) == "kube-system"
            {
                pattern.entry("metadata").remove("name");
            }
            collect("", &pattern, &mut required);
        }
        Goal::Access(access) => required.push(access.subject.name.to_string()),
        Goal::All(checks) => required.extend(checks.iter().flat_map(requirements)),
        Goal::Any(checks) => {
            let mut alternatives = checks.iter().map(requirements);
            required = alternatives.next().unwrap_or_default();
            for alternative in alternatives {
                required.retain(|name| alternative.contains(name));
            }
        }
        _ => {}
    }
    required
}

/// Adds the names and spellings in the value of the field `parent`.
fn collect(parent: &str, pattern: &Json, required: &mut Vec<String>) {
    for item in pattern.items() {
        collect(parent, item, required);
    }

    for (key, value) in pattern.fields() {
        if value.is_null() || is_among(key, "status $not $anyOf $matches") {
            continue;
        }

        let is_free = is_among(parent, FREE_MAPPINGS) && value.as_str().is_some();
        if is_free || SPELLINGS.iter().any(|(field, _)| *field == key.as_str()) {
            required.push(key.to_string());
        }
        if parent == "ports" && key.as_str() == "port" {
            required.extend(value.as_i64().map(|port| port.to_string()));
        }
        match value.as_str() {
            Some(text) if text.contains('\n') => {}
            Some(text) if is_free || is_among(key, NAME_FIELDS) => required.push(text.into()),
            _ => collect(if key.starts_with('$') { parent } else { key.as_str() }, value, required),
        }
    }
}
