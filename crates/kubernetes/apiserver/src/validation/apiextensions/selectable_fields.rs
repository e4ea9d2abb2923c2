//! Validates the `selectableFields` of a CRD version.
//!
//! Follows `ValidateCustomResourceSelectableFields`.

use api::apiextensions::v1::{JSONSchemaProps, SelectableField};
use base::{HashSet, Str};

use super::schema::sub_schema;
use crate::validation::check::Errors;
use crate::validation::path::Path;

const FIELDS_MAX: usize = 8;

/// Checks that each path leads to a different scalar field of the schema.
pub(super) fn validate(
    e: &mut Errors,
    fields: &[SelectableField],
    root: &JSONSchemaProps,
    list: &Path,
) {
    let mut paths = HashSet::default();
    for (i, field) in fields.iter().enumerate() {
        let field_at = list.index(i);
        let at = field_at.child("jsonPath");
        let path = &field.json_path;
        if path.is_empty() {
            e.required(&at, "");
            continue;
        }

        let field_type = match type_at(root, path) {
            Ok(field_type) => field_type,
            Err(why) => {
                e.invalid(&at, path, &format!("is an invalid path: {why}"));
                continue;
            }
        };
        if path.split('.').nth(1) == Some("metadata") {
            e.invalid(&at, path, "must not point to fields in metadata");
        }
        if !matches!(field_type.as_str(), "string" | "boolean" | "integer") {
            let why = "must point to a field of type string, boolean or integer. Enum string fields \
                       and strings with formats are allowed.";
            e.invalid(&at, path, why);
        }
        if !paths.insert(path) {
            e.duplicate(&at, path);
        }
    }

    if paths.len() > FIELDS_MAX {
        e.too_many(list, paths.len(), FIELDS_MAX);
    }
}

/// Returns the type of the field at a path such as `.spec.color`.
fn type_at(schema: &JSONSchemaProps, path: &str) -> Result<Str, String> {
    fn split_name(text: &str) -> (&str, &str) {
        text.split_at(text.find(['.', '[', ']']).unwrap_or(text.len()))
    }

    let (name, rest) = match path.strip_prefix('.') {
        Some("") => return Err("unexpected end of JSON path".into()),
        Some(rest) => split_name(rest),
        None if path.is_empty() => return Ok(schema.type_.clone()),
        None if path.starts_with('[') => return Err("array notation is not allowed".into()),
        None => return Err(format!("expected [ or . but got: {}", split_name(path).0)),
    };

    let values = sub_schema(&schema.additional_properties);
    let field = schema.properties.get(name).or(values.as_ref());
    type_at(field.ok_or("does not refer to a valid field")?, rest)
}
