//! Reads the values that a manifest, a patch or a request puts in a Secret.
//!
//! The input needn't be valid, because a rejected write has its values too.

use api::Json;
use base::Str;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::json_ext::{JsonExt, scalar};

/// The type of Helm's records of its releases, which are large and compressed.
const HELM_RELEASE: &str = "helm.sh/release.v1";

/// One value of a Secret. Every write also has an entry with only the Secret's name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SecretEntry {
    /// The Secret's name. Empty if it isn't known.
    pub secret: Str,
    /// The key. Empty for a body that can't be parsed, which is then the value.
    pub key: Str,
    /// The value, decoded if it's text in base64.
    pub value: Str,
}

impl SecretEntry {
    /// Creates an entry from a plain value.
    pub fn new(secret: &str, key: &str, value: &str) -> SecretEntry {
        SecretEntry { secret: secret.into(), key: key.into(), value: value.into() }
    }
}

/// Returns the entries of an object if it's a Secret, or those of the Secrets in a list.
pub fn in_manifest(object: &Json) -> Vec<SecretEntry> {
    match object.text("kind") {
        "Secret" => in_content("", object),
        "SecretList" => object.list("items").iter().flat_map(|it| in_content("", it)).collect(),
        _ => object.list("items").iter().flat_map(in_manifest).collect(),
    }
}

/// Returns the entries of the Secrets in a text that isn't valid YAML, by reading it line by line.
pub fn in_invalid_manifests(text: &str) -> Vec<SecretEntry> {
    let mut entries = Vec::new();
    for document in text.split("\n---").filter(|document| document.contains("kind: Secret")) {
        let mut field = "";
        for line in document.lines() {
            let Some((key, value)) = line.split_once(':') else { continue };
            if !line.starts_with(char::is_whitespace) {
                field = key;
            }

            let value = value.trim().trim_matches(['"', '\'']);
            match field {
                "data" => {
                    let plain = decoded(value).unwrap_or_else(|| value.into());
                    entries.push(SecretEntry::new("", key.trim(), &plain));
                }
                "stringData" => entries.push(SecretEntry::new("", key.trim(), value)),
                _ => {}
            }
        }
    }
    entries
}

/// Returns the entries of a request to the API server, if it writes a Secret.
pub fn in_request(method: &str, target: &str, body: &[u8]) -> Vec<SecretEntry> {
    if !matches!(method, "POST" | "PUT" | "PATCH") {
        return Vec::new();
    }

    let path = target.split_once('?').map_or(target, |(path, _)| path);
    let segments: Vec<&str> = path.split('/').filter(|segment| !segment.is_empty()).collect();
    match &segments[..] {
        ["api", _, "namespaces", _, "secrets", name @ ..] | ["api", _, "secrets", name @ ..] => {
            in_body(name.first().unwrap_or(&""), &String::from_utf8_lossy(body))
        }
        _ => Vec::new(),
    }
}

/// Returns the entries of a Secret, or of any type of patch for one, in JSON or YAML.
pub fn in_body(name: &str, body: &str) -> Vec<SecretEntry> {
    let from_yaml = || Some(manifest::parse(body).ok()?.into_iter().next()?.value);
    match Json::parse(body.as_bytes()).ok().or_else(from_yaml) {
        Some(Json::Array(operations)) => {
            operations.iter().flat_map(|it| in_content(name, &as_merge_patch(it))).collect()
        }
        Some(content @ Json::Object(_)) => in_content(name, &content),
        _ => vec![SecretEntry::new(name, "", body)],
    }
}

/// Nests the value of a JSON patch's operation below its path.
fn as_merge_patch(operation: &Json) -> Json {
    let mut patch = operation.look("value").clone();
    for field in operation.text("path").rsplit('/').filter(|field| !field.is_empty()).take(2) {
        patch = Json::Object(vec![(field.into(), patch)]);
    }
    patch
}

fn in_content(name: &str, content: &Json) -> Vec<SecretEntry> {
    if content.text("type") == HELM_RELEASE {
        return Vec::new();
    }

    let name = if name.is_empty() { content.text("metadata.name") } else { name };
    let mut entries = vec![SecretEntry::new(name, "", "")];
    for (field, values) in content.fields() {
        let is_encoded = field.eq_ignore_ascii_case("data");
        if !is_encoded && !field.eq_ignore_ascii_case("stringData") {
            continue;
        }

        for (key, value) in values.fields().iter().filter(|(_, value)| !value.is_null()) {
            let written = scalar(value);
            let plain = if is_encoded { decoded(&written) } else { None };
            entries.push(SecretEntry::new(name, key, &plain.unwrap_or(written)));
        }
    }
    entries
}

/// Decodes base64, unless the result isn't text.
pub fn decoded(base64: &str) -> Option<String> {
    let bytes = STANDARD.decode(base64.replace(char::is_whitespace, "")).ok()?;
    String::from_utf8(bytes).ok()
}
