//! Kustomize's strategic merge. Unlike the API server's, it moves the patched items of a list to the
//! front, and also accepts `$patch` in custom resources.

use api::Json;
use api::schema::{Field, Schema, Ty};

use crate::json_ext::{JsonExt, scalar};

const DIRECTIVE: &str = "$patch";

/// Merges a patch into an object. Without a schema, lists are replaced.
pub(super) fn merge(original: Json, patch: &Json, schema: Option<&'static Schema>) -> Json {
    let is_replaced = patch.text(DIRECTIVE) == "replace" || !original.is_object();
    let mut merged = if is_replaced { Json::object() } else { original };

    for (key, value) in patch.fields().iter().filter(|(key, _)| *key != *DIRECTIVE) {
        if value.is_null() || value.text(DIRECTIVE) == "delete" {
            merged.remove(key);
            continue;
        }

        let field = schema.and_then(|schema| schema.field(key));
        let slot = merged.entry(key);
        let old = std::mem::take(slot);
        *slot = match (value, field) {
            (Json::Object(_), _) => merge(old, value, field.and_then(|field| struct_of(field.ty))),
            (Json::Array(items), Some(field)) if field.merge => {
                merge_list(old.items(), items, field)
            }
            (Json::Array(items), _) => {
                items.iter().filter(|item| !is_list_directive(item)).cloned().collect()
            }
            _ => value.clone(),
        };
    }
    merged
}

fn merge_list(original: &[Json], patch: &[Json], field: &Field) -> Json {
    let directive = patch.iter().find(|item| is_list_directive(item));
    let keeps_items = directive.is_none_or(|item| item.text(DIRECTIVE) == "merge");
    let mut remaining = if keeps_items { original.to_vec() } else { Vec::new() };

    let mut merged = Vec::new();
    for item in patch.iter().filter(|item| !is_list_directive(item)) {
        let position = remaining.iter().position(|old| is_same_item(old, item, field));
        let old = position.map(|position| remaining.remove(position)).unwrap_or_default();
        match item {
            _ if item.text(DIRECTIVE) == "delete" => {}
            Json::Object(_) => merged.push(merge(old, item, struct_of(field.ty))),
            _ => merged.push(item.clone()),
        }
    }

    merged.extend(remaining);
    Json::Array(merged)
}

/// Returns whether an item is only a directive for its whole list.
fn is_list_directive(item: &Json) -> bool {
    item.fields().len() == 1 && item.has(DIRECTIVE)
}

/// Compares two items by their merge key, and by the other keys, such as `protocol`, that both have.
fn is_same_item(old: &Json, new: &Json, field: &Field) -> bool {
    if field.patch_key.is_empty() {
        return old == new;
    }
    let is_equal = |key: &str| scalar(old.look(key)) == scalar(new.look(key));
    is_equal(field.patch_key)
        && field.keys.iter().all(|key| !old.has(key) || !new.has(key) || is_equal(key))
}

/// Returns the schema of a struct, or of a list's items.
fn struct_of(ty: Ty) -> Option<&'static Schema> {
    match ty {
        Ty::Struct(schema) => Some(schema),
        Ty::List(item) => struct_of(*item),
        _ => None,
    }
}
