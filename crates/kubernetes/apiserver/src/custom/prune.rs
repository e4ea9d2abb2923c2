//! Pruning and defaulting of custom objects by their schema.

use api::object::Object;
use api::{Decode, Json, Value as _};

use super::schema::{EMBEDDED, PRESERVE_UNKNOWN, Schema};
use super::{CustomKind, embedded};

impl CustomKind {
    /// Removes fields that are not in the schema and returns their paths.
    pub(crate) fn prune(&self, json: &mut Json) -> Vec<String> {
        let mut unknown = Vec::new();
        prune(&self.schema, json, "", &mut unknown);
        base::sort::naturally(&mut unknown);
        unknown
    }

    /// Fills in the schema's defaults.
    pub(crate) fn default(&self, object: &mut Object) {
        let properties = self.schema.get("properties").map_or(&[][..], Json::fields);
        for (name, schema) in properties {
            if name == "metadata" {
                continue;
            }
            let Some(at) = object.resource().schema().index_of(name) else { continue };
            let old = object.resource().field(at).to_json();
            let mut new = old.clone();
            fill(schema, &mut new);
            if new != old {
                object.edit().field_mut(at).take(new, &mut Decode::new());
            }
        }
    }
}

pub(super) fn prune(schema: &Json, value: &mut Json, at: &str, unknown: &mut Vec<String>) {
    let open = Schema(schema).flag(PRESERVE_UNKNOWN);
    match value {
        Json::Object(fields) => {
            let more = schema.get("additionalProperties");
            let whole = Schema(schema).flag(EMBEDDED) || at.is_empty();
            fields.retain_mut(|(name, below)| {
                let path = if at.is_empty() { name.to_string() } else { format!("{at}.{name}") };
                if whole && matches!(name.as_str(), "apiVersion" | "kind" | "metadata") {
                    if name == "metadata" && !at.is_empty() {
                        embedded::prune_metadata(below, &path, unknown);
                    }
                    return true;
                }
                let property_schema = schema.get("properties").and_then(|all| all.get(name));
                match property_schema.or(more.filter(|more| more.is_object())) {
                    Some(schema) => prune(schema, below, &path, unknown),
                    None if open || more.and_then(Json::as_bool) == Some(true) => {}
                    None => {
                        unknown.push(format!("unknown field {path:?}"));
                        return false;
                    }
                }
                true
            });
        }
        Json::Array(items) => {
            if let Some(schema) = schema.get("items") {
                for (i, item) in items.iter_mut().enumerate() {
                    prune(schema, item, &format!("{at}[{i}]"), unknown);
                }
            }
        }
        _ => {}
    }
}

fn fill(schema: &Json, value: &mut Json) {
    let nullable = Schema(schema).flag("nullable");
    if value.is_null()
        && !nullable
        && let Some(default) = schema.get("default")
    {
        *value = default.clone();
    }
    match value {
        Json::Object(_) => {
            let properties = schema.get("properties").map_or(&[][..], Json::fields);
            for (name, below) in properties {
                let mut inner =
                    value.get(name).or(below.get("default")).cloned().unwrap_or_default();
                let explicit = value.get(name).is_some() && Schema(below).flag("nullable");
                if !explicit {
                    fill(below, &mut inner);
                }
                if !inner.is_null() {
                    value.set(name.clone(), inner);
                }
            }
            let more = schema.get("additionalProperties").filter(|more| more.is_object());
            if let Some(more) = more {
                value.fields_mut().iter_mut().for_each(|(_, below)| fill(more, below));
            }
            let keeps_null =
                |name: &str| Schema(schema).field(name).is_none_or(|field| field.flag("nullable"));
            value.fields_mut().retain(|(name, below)| !below.is_null() || keeps_null(name));
        }
        Json::Array(items) => {
            if let Some(schema) = schema.get("items") {
                items.iter_mut().for_each(|item| fill(schema, item));
            }
        }
        _ => {}
    }
}
