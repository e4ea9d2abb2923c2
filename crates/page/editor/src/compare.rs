//! Compares manifests with the live objects, to show what applying them would change.
//!
//! Only fields in the manifest are compared, so server-side defaults don't count as differences.

use api::Json;
use api::codec::Decode;
use api::object::{KindInfo, Object};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::Cluster;
use i18n::t;
use manifest::Document;
use protocol::Problem;

use crate::DIAGNOSTICS_MAX;

/// Maximum characters of a quoted value.
const VALUE_MAX: usize = 60;

/// Returns a note for each field that differs and each object that doesn't exist yet.
pub fn live_differences(text: &str, cluster: &Cluster) -> Vec<Problem> {
    let lines: Vec<&str> = text.lines().collect();
    let mut diagnostics = Vec::new();
    for document in manifest::parse(text).unwrap_or_default() {
        for (path, note) in differences(&document, cluster) {
            let mut found = diagnostic(&document, &path, note);

            // A line in flow style has several fields, so the note says which one it means.
            let line = lines.get((found.line as usize).saturating_sub(1)).unwrap_or(&"");
            if line.chars().take((found.column as usize).saturating_sub(1)).any(|it| it == '{') {
                found.message = format!("{path}: {}", found.message);
            }
            diagnostics.push(found);
        }
    }
    diagnostics
}

/// Creates a diagnostic at field `path` of a document.
pub(crate) fn diagnostic(document: &Document, path: &str, message: String) -> Problem {
    let at = document.locate(path).map(|found| found.mark());
    let (line, column) = at.map_or((document.line(), 1), |at| (at.line, at.column));
    Problem { line: line as u32, column: column as u32, message, advice: String::new() }
}

/// Returns the path of the first field in the manifest of a Pod or a StatefulSet that differs from the
/// live object, although an update can't change it.
pub fn immutable_field(document: &Document, cluster: &Cluster) -> Option<String> {
    let mutable: &[&str] = match document.value.at(&["kind"])?.as_str()? {
        "Pod" => &[".image", ".activeDeadlineSeconds", ".tolerations"],
        "StatefulSet" => &[
            "spec.replicas",
            "spec.ordinals",
            "spec.template",
            "spec.updateStrategy",
            "spec.revisionHistoryLimit",
            "spec.persistentVolumeClaimRetentionPolicy",
            "spec.minReadySeconds",
        ],
        _ => return None,
    };
    let is_immutable = |path: &String| {
        path.starts_with("spec.") && !mutable.iter().any(|field| path.contains(field))
    };

    let paths = differences(document, cluster).into_iter().map(|(path, _)| path);
    let line = |path: &String| document.locate(path).map(|found| found.mark().line);
    paths.filter(is_immutable).min_by_key(line)
}

/// Returns the path of each field that differs, with a note about it.
fn differences(document: &Document, cluster: &Cluster) -> Vec<(String, String)> {
    let value = &document.value;
    let text = |path: &[&str]| value.at(path).and_then(Json::as_str).unwrap_or_default();
    let Some(info) = KindInfo::find(text(&["apiVersion"]), text(&["kind"])) else {
        return Vec::new();
    };
    let (namespace, name) = (text(&["metadata", "namespace"]), text(&["metadata", "name"]));
    let namespace = if !info.namespaced {
        ""
    } else if namespace.is_empty() {
        "default"
    } else {
        namespace
    };
    let Some(live) = cluster.server().get(info, namespace, name) else {
        return vec![("metadata.name".into(), t!("live-diff-new-object").into())];
    };

    // Round-trip the manifest so that equal values compare equal, such as 0.5 and 500m.
    let manifest = Object::decode(info, value.clone(), &mut Decode::new()).to_json();
    let mut live = live.to_json();
    if info.kind == "Secret" {
        live.set("stringData", string_data(&live));
    }

    let mut found = Vec::new();
    differ(&manifest, &live, String::new(), &mut found);

    let notes = found.into_iter().map(|(path, difference)| {
        let note = match difference {
            Difference::Missing => t!("live-diff-missing").into(),
            // The editor shows its notes unasked, so they must not quote a Secret.
            _ if info.kind == "Secret" => t!("live-diff-secret-value").into(),
            Difference::MoreItems(count) => t!("live-diff-more-items", count),
            Difference::Value(value) => t!("live-diff-value", value),
        };
        (path, note)
    });
    notes.collect()
}

/// How a field of the live object differs from the manifest's.
enum Difference {
    Missing,
    /// The live list has this many more items.
    MoreItems(usize),
    /// The start of the live value.
    Value(String),
}

/// Returns whether a list item is the ServiceAccount token's volume or mount, which admission adds.
pub fn is_injected(item: &Json) -> bool {
    item.get("name").and_then(Json::as_str).is_some_and(|name| name.starts_with("kube-api-access-"))
}

/// Returns a Secret's values as `stringData`, which the API server only ever stores in `data`.
fn string_data(secret: &Json) -> Json {
    let decoded = |value: &Json| {
        let bytes = STANDARD.decode(value.as_str().unwrap_or_default()).unwrap_or_default();
        Json::Str(String::from_utf8_lossy(&bytes).as_ref().into())
    };
    let data = secret.get("data").map(Json::fields).unwrap_or_default();
    data.iter().map(|(key, value)| (key.clone(), decoded(value))).collect()
}

fn differ(manifest: &Json, live: &Json, at: String, found: &mut Vec<(String, Difference)>) {
    if manifest == live || found.len() >= DIAGNOSTICS_MAX {
        return;
    }
    match (manifest, live) {
        (Json::Object(fields), Json::Object(_)) => {
            for (key, value) in fields.iter().filter(|(key, _)| &**key != "status") {
                let path = crate::paths::field(&at, key);
                match live.get(key) {
                    Some(other) => differ(value, other, path, found),
                    None => found.push((path, Difference::Missing)),
                }
            }
        }
        (Json::Array(manifest), Json::Array(live)) => {
            let name = |item: &Json| item.get("name").and_then(Json::as_str).map(str::to_owned);
            for (i, item) in manifest.iter().enumerate() {
                let other = match name(item) {
                    Some(key) => live.iter().find(|other| name(other).as_ref() == Some(&key)),
                    None => live.get(i),
                };
                match other {
                    Some(other) => differ(item, other, format!("{at}[{i}]"), found),
                    None => found.push((format!("{at}[{i}]"), Difference::Missing)),
                }
            }

            let written = |items: &[Json]| items.iter().filter(|item| !is_injected(item)).count();
            let more = written(live).saturating_sub(written(manifest));
            if more > 0 {
                found.push((at, Difference::MoreItems(more)));
            }
        }
        _ => {
            let mut text = live.as_str().map_or_else(|| live.to_string(), str::to_owned);
            if let Some((cut, _)) = text.char_indices().nth(VALUE_MAX) {
                text.truncate(cut);
                text.push('…');
            }
            found.push((at, Difference::Value(text)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WEB: &str = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector:\n    app: web\n  ports:\n  - port: 80\n";

    const SECRET: &str =
        "apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\nstringData:\n  user: ann\n";

    fn check(text: &str, want: &[&str]) {
        let mut cluster = Cluster::new(cluster::Config::default());
        cluster.apply_start(&format!("{WEB}---\n{SECRET}")).unwrap();
        let found = live_differences(text, &cluster);
        let found: Vec<_> = found.iter().map(|p| format!("{} {}", p.line, p.message)).collect();
        assert_eq!(found, want);
    }

    #[test]
    fn an_applied_manifest_has_no_differences() {
        check(WEB, &[]);
    }
    #[test]
    fn a_changed_field_shows_the_live_value() {
        check(&WEB.replace("80", "81"), &["9 in the cluster: 80"]);
        check(&WEB.replace("app: web", "tier: web"), &["7 not in the cluster"]);
    }
    #[test]
    fn a_note_on_a_line_in_flow_style_names_its_field() {
        let text = WEB.replace("\n    app: web", " {app: web, tier: front}");
        check(&text, &["6 spec.selector.tier: not in the cluster"]);
    }
    #[test]
    fn string_data_is_compared_with_the_stored_data() {
        check(SECRET, &[]);
        check(&SECRET.replace("ann", "ben"), &["6 the cluster has a different value"]);
        check(&SECRET.replace("user", "name"), &["6 not in the cluster"]);
    }
    #[test]
    fn reports_a_missing_object() {
        check(&WEB.replace("name: web", "name: shop"), &["4 not in the cluster yet"]);
    }
}
