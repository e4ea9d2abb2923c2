//! Orders JSON fields like Go, for the one error that prints a whole object: a JSON patch or merge
//! patch with an invalid result.
//!
//! Go writes struct fields in declaration order and map keys in sorted order. Objects that a patch
//! descends into become maps; the rest keep their order.

use api::Json;
use api::schema::{Schema, Ty};
use api::wire::Patch;

/// Returns a struct's field names in declaration order, given its definition name. The schema
/// tables lack this, so the host may provide it.
pub type FieldOrder = fn(definition: &str) -> Option<&'static [&'static str]>;

/// Recursively sorts struct fields into declaration order.
pub(super) fn declared(json: &mut Json, schema: &'static Schema, order: FieldOrder) {
    if !json.is_object() {
        return;
    }
    for (name, value) in json.fields_mut() {
        if let Some(index) = schema.index_of(name) {
            sort_nested(value, &schema.fields[index].ty, order);
        }
    }
    if let Some(names) = order(schema.definition) {
        let position = |name: &str| names.iter().position(|known| *known == name);
        base::sort::by_key(json.fields_mut(), |(name, _)| position(name).unwrap_or(names.len()));
    }
}

fn sort_nested(json: &mut Json, ty: &Ty, order: FieldOrder) {
    match (ty, json) {
        (Ty::Struct(schema), json) => declared(json, schema, order),
        (Ty::List(ty), Json::Array(items)) => {
            items.iter_mut().for_each(|item| sort_nested(item, ty, order));
        }
        (Ty::Map(ty), Json::Object(fields)) => {
            fields.iter_mut().for_each(|(_, value)| sort_nested(value, ty, order));
        }
        _ => {}
    }
}

/// Sorts the fields of the objects that the patch descends into by name.
pub(super) fn sort_patched_objects(json: &mut Json, patch: &Patch) {
    match patch {
        Patch::Json(steps) => {
            for step in steps.items() {
                for path in ["path", "from"].iter().filter_map(|key| step.get(key)?.as_str()) {
                    sort_along_path(json, path);
                }
            }
        }
        Patch::Merge(body) => sort_merged(json, body),
        _ => {}
    }
}

fn sort(json: &mut Json) {
    if json.is_object() {
        base::sort::by(json.fields_mut(), |a, b| a.0.cmp(&b.0));
    }
}

/// Sorts the objects along a JSON pointer, up to its last segment.
fn sort_along_path(json: &mut Json, path: &str) {
    sort(json);
    let Some((word, rest)) = path.strip_prefix('/').and_then(|path| path.split_once('/')) else {
        return;
    };
    let name = word.replace("~1", "/").replace("~0", "~");
    let next = match json {
        Json::Array(items) => name.parse().ok().and_then(|index: usize| items.get_mut(index)),
        json => json.get_mut(&name),
    };
    if let Some(next) = next {
        sort_along_path(next, &format!("/{rest}"));
    }
}

fn sort_merged(json: &mut Json, body: &Json) {
    match (&mut *json, body) {
        (Json::Array(items), Json::Array(_)) => items.iter_mut().for_each(Json::sort_fields),
        (Json::Object(_), Json::Object(fields)) => {
            for (name, body) in fields {
                if let Some(value) = json.get_mut(name) {
                    sort_merged(value, body);
                }
            }
            sort(json);
        }
        _ => {}
    }
}
