//! Descriptions of kinds and fields, as shown by `kubectl explain`.
//!
//! Each line of `fields.txt` is `field: text` for any struct with that field, `Struct.field: text`
//! to override it for one struct, or `Kind: text`.

use std::sync::OnceLock;

use api::Json;
use base::HashMap;

const ROOT: &[(&str, &str)] = &[
    ("apiVersion", "APIVersion defines the group and version by whose schema this object is read."),
    ("kind", "Kind names the resource that this object stands for."),
    ("metadata", "Standard object's metadata."),
];

fn table() -> &'static HashMap<&'static str, &'static str> {
    static TABLE: OnceLock<HashMap<&str, &str>> = OnceLock::new();
    let rows = || assets::text("fields.txt").lines().filter_map(|line| line.split_once(": "));
    TABLE.get_or_init(|| rows().collect())
}

/// Strips the package from a definition name: `io.k8s.api.core.v1.Pod` becomes `Pod`.
fn short(definition: &str) -> &str {
    definition.rsplit('.').next().unwrap_or_default()
}

/// Returns the description of a field.
pub(super) fn of(definition: &str, field: &str) -> Option<&'static str> {
    let specific = table().get(format!("{}.{field}", short(definition)).as_str());
    specific.or_else(|| table().get(field)).copied()
}

/// Returns the description of a kind.
pub(super) fn of_kind(definition: &str) -> Option<&'static str> {
    table().get(short(definition)).copied()
}

/// Builds the schema of a field common to all objects, with its description.
pub(super) fn described(field: &str, ty: &str) -> Json {
    let mut json = Json::object();
    if let Some((_, text)) = ROOT.iter().find(|(name, _)| *name == field) {
        json.set("description", *text);
    }
    if !ty.is_empty() {
        json.set("type", ty);
    }
    json
}
