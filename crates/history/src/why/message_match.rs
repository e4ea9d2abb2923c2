//! Guesses which field a message refers to. Kubernetes error messages usually quote the offending
//! value.

use api::Json;

use crate::change::is_noise;
use crate::path::{Path, Step};

/// Minimum length of a value to match. Shorter ones match by accident.
const LEN_MIN: usize = 2;
/// Minimum length of a word within a field name to match.
const PART_MIN: usize = 3;

/// A field that a message may refer to.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct FieldMatch {
    /// The path of the field.
    pub path: Path,
    /// The match score. Higher is better.
    pub weight: f64,
}

/// Returns the user-specified field of `document` that best matches `text`.
pub(super) fn best_match(text: &str, document: &Json) -> Option<FieldMatch> {
    let text = Text::new(text);
    let mut leaves = Vec::new();
    for part in ["spec", "data", "webhooks", "rules", "subjects", "roleRef"] {
        if let Some(value) = document.get(part) {
            collect_scalars(Path::default().field(part), value, &mut leaves);
        }
    }
    let words: Vec<String> = leaves.iter().map(|(_, value)| word(value)).collect();
    let score = |at: usize| {
        let (path, value) = &leaves[at];
        let value_score = match text.has(&words[at]) {
            // Values that occur in many fields score lower. Numbers score higher, as they rarely
            // match by accident.
            true => {
                let same = words.iter().filter(|other| **other == words[at]).count();
                let rare = if value.as_i64().is_some() { 2.0 } else { 1.0 };
                rare * words[at].len() as f64 / same as f64
            }
            false => 0.0,
        };
        value_score + text.explained_by(path)
    };
    let mut best: Option<FieldMatch> = None;
    for (at, (path, _)) in leaves.iter().enumerate() {
        let weight = score(at);
        if weight > 0.0 && best.as_ref().is_none_or(|best| weight >= best.weight) {
            best = Some(FieldMatch { path: item_of(path), weight });
        }
    }
    best
}

/// Maps the path of a list item's `name` to the item itself.
fn item_of(path: &Path) -> Path {
    let above = path.parent().filter(|above| matches!(above.steps().last(), Some(Step::Item(_))));
    let is_name = path.steps().last().is_some_and(|step| step.name() == "name");
    above.filter(|_| is_name).unwrap_or_else(|| path.clone())
}

struct Text(String);

impl Text {
    fn new(text: &str) -> Text {
        Text(text.to_lowercase())
    }

    /// Returns whether the text contains `word` as a whole word.
    fn has(&self, word: &str) -> bool {
        let is_part = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
        word.len() >= LEN_MIN
            && self.0.match_indices(word).any(|(at, _)| {
                let (before, after) = (&self.0[..at], &self.0[at + word.len()..]);
                !before.ends_with(is_part) && !after.starts_with(is_part)
            })
    }

    /// Scores the field names in `path` against the text: `cpu` matches "Insufficient cpu", and
    /// `readinessProbe` partly matches "Readiness probe failed".
    fn explained_by(&self, path: &Path) -> f64 {
        let fields = path.steps().iter().filter(|step| matches!(step, Step::Field(_)));
        let score = |step: &Step| match self.has(&step.name().to_lowercase()) {
            true => step.name().len() as f64,
            false => {
                let parts = split(step.name());
                let known = parts.iter().filter(|part| part.len() >= PART_MIN && self.has(part));
                known.map(|part| part.len() as f64 / 4.0).sum()
            }
        };
        fields.map(score).sum()
    }
}

/// Splits a camelCase name into lowercase words.
fn split(name: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    for c in name.chars() {
        if c.is_ascii_uppercase() {
            parts.push(String::new());
        }
        let last = parts.last_mut().expect("the list is never empty");
        last.push(c.to_ascii_lowercase());
    }
    parts
}

fn word(value: &Json) -> String {
    match value {
        Json::Str(text) => text.to_lowercase(),
        Json::Int(number) => number.to_string(),
        _ => String::new(),
    }
}

/// Collects the scalar values under `path`, skipping bookkeeping fields.
fn collect_scalars<'a>(path: Path, value: &'a Json, leaves: &mut Vec<(Path, &'a Json)>) {
    match value {
        _ if is_noise(&path) => {}
        Json::Object(_) | Json::Array(_) => {
            path.parts(value)
                .into_iter()
                .for_each(|(path, part)| collect_scalars(path, part, leaves));
        }
        _ => leaves.push((path, value)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = r#"{"spec": {
        "containers": [{"name": "api", "image": "shop/api:2", "ports": [{"containerPort": 80}],
            "env": [{"name": "A", "secret": {"name": "login", "key": "user"}},
                    {"name": "B", "secret": {"name": "login", "key": "pasword"}}],
            "resources": {"requests": {"cpu": "1"}},
            "readinessProbe": {"httpGet": {"path": "/", "port": 8080, "scheme": "HTTP"}}}],
        "preemptionPolicy": "Never"}}"#;

    fn check(text: &str, path: &str) {
        let found = best_match(text, &Json::parse(POD.as_bytes()).unwrap());
        assert_eq!(found.map(|found| found.path.to_string()).unwrap_or_default(), path, "{text}");
    }

    #[test]
    fn a_message_matches_the_field_whose_value_it_quotes() {
        let probe = "Readiness probe failed: Get \"http://10.0.0.5:8080/\": connection refused";
        check(probe, "spec.containers[api].readinessProbe.httpGet.port");
        check("Failed to pull image \"shop/api:2\"", "spec.containers[api].image");
        check(
            "couldn't find key pasword in Secret a/login",
            "spec.containers[api].env[B].secret.key",
        );
        check("1 Insufficient cpu. preemption: 0", "spec.containers[api].resources.requests.cpu");
        check("Back-off restarting failed container api in pod", "spec.containers[api]");
        check("all is well", "");
    }
}
