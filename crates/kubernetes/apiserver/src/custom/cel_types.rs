//! How CEL sees a schema: its types, its values and their greatest sizes. Follows upstream's
//! `SchemaDeclType` and `UnstructuredToVal`.

use api::schema::Ty;
use api::{Json, Kind};
use base::Str;
use cel::{Fields, ListKind, Type, Value};

use super::schema::{EMBEDDED, INT_OR_STRING, LIST_TYPE, Schema};

/// The size limit of a request, which bounds every value that has no limit of its own.
pub(super) const REQUEST_BYTES_MAX: u64 = 3 * 1024 * 1024;

/// The fields that rules can read in any resource.
const RESOURCE_FIELDS: [&str; 3] = ["apiVersion", "kind", "metadata"];

/// Returns the type of a custom resource with all of its metadata, as an admission policy sees it.
pub(crate) fn resource_type(schema: &Json) -> Type {
    let metadata =
        api::core::v1::Pod::INFO.schema.field("metadata").map_or(Ty::Any, |field| field.ty);
    object_type(Schema(schema), "selfType", Some(Type::of_api(metadata)))
}

/// Returns the type of a schema's values, or `None` if the schema declares none.
pub(super) fn type_of(schema: Schema<'_>, name: &str, is_root: bool) -> Option<Type> {
    Some(match (schema.text("type"), schema.text("format")) {
        _ if schema.flag(INT_OR_STRING) => Type::Dyn,
        ("array", _) => {
            Type::list(type_of(schema.child("items")?, &format!("{name}.@idx"), false)?)
        }
        ("object", _) => match schema.child("additionalProperties") {
            Some(values) => {
                Type::map(Type::STRING, type_of(values, &format!("{name}.@elem"), false)?)
            }
            None => {
                let names = [("name", Type::STRING), ("generateName", Type::STRING)];
                let metadata = (is_root || schema.flag(EMBEDDED))
                    .then(|| Type::object(&format!("{name}.metadata"), &names));
                object_type(schema, name, metadata)
            }
        },
        ("string", "byte") => Type::BYTES,
        ("string", "duration") => Type::DURATION,
        ("string", "date" | "date-time") => Type::TIMESTAMP,
        ("string", _) => Type::STRING,
        ("boolean", _) => Type::BOOL,
        ("number", _) => Type::DOUBLE,
        ("integer", _) => Type::INT,
        _ => return None,
    })
}

fn object_type(schema: Schema<'_>, name: &str, metadata: Option<Type>) -> Type {
    let mut fields: Vec<(Str, Type)> = Vec::new();
    if let Some(metadata) = metadata {
        fields.extend(RESOURCE_FIELDS.map(Str::from).into_iter().zip([
            Type::STRING,
            Type::STRING,
            metadata,
        ]));
    }
    for (property, inner) in schema.properties() {
        let Some(field) = cel::escape(property) else { continue };
        fields.extend(type_of(inner, &format!("{name}.{field}"), false).map(|ty| (field, ty)));
    }
    Type::Object(name.into(), Fields::Declared(fields.into()))
}

/// Converts a value as its schema says.
pub(super) fn value_of(schema: Schema<'_>, json: &Json) -> Value {
    match json {
        Json::Str(text) => {
            cel::formats::decode(schema.text("format"), text).unwrap_or_else(|| Value::str(text))
        }
        Json::Int(n) if schema.text("type") == "number" => Value::Double(*n as f64),
        Json::Float(n) if schema.text("type") == "integer" => Value::Int(*n as i64),
        Json::Array(items) => {
            let kind = match schema.text(LIST_TYPE) {
                "set" => ListKind::Set,
                "map" => ListKind::Map(schema.map_keys().filter_map(cel::escape).collect()),
                _ => ListKind::Atomic,
            };
            let inner = schema.child("items").unwrap_or(Schema(&Json::Null));
            Value::list_of(kind, items.iter().map(|item| value_of(inner, item)).collect())
        }
        Json::Object(fields) => {
            let entry = |(name, value): &(Str, Json)| match schema.property(name) {
                Some(_) if value.is_null() => None,
                Some(inner) => Some((
                    Value::str(cel::escape(name).unwrap_or(name.clone())),
                    value_of(inner, value),
                )),
                None => Some((
                    Value::str(name),
                    value_of(schema.field(name).unwrap_or(Schema(&Json::Null)), value),
                )),
            };
            Value::map(fields.iter().filter_map(entry).collect())
        }
        other => Value::from_json(other),
    }
}

/// Returns the length of the shortest JSON text that is valid for a schema.
pub(super) fn min_serialized_size(schema: Schema<'_>) -> u64 {
    match (schema.text("type"), schema.text("format")) {
        ("object", _) => {
            let is_needed = |(name, inner): &(&str, Schema<'_>)| {
                schema.list("required").contains(&Json::from(*name))
                    && inner.0.get("default").is_none()
            };
            2 + schema
                .properties()
                .filter(is_needed)
                .map(|(name, inner)| name.len() as u64 + min_serialized_size(inner) + 4)
                .sum::<u64>()
        }
        ("string", "duration") => 3,
        ("string", "date") => 12,
        ("string", "date-time") => 21,
        ("string" | "array", _) => 2,
        ("boolean", _) => 4,
        _ => 1,
    }
}

/// Returns the greatest length of the value at a path of [`cel::Program::estimated_cost`].
pub(super) fn max_size(schema: Schema<'_>, path: &[Str]) -> Option<u64> {
    let unbounded = REQUEST_BYTES_MAX - 2;
    let (items, values) = (schema.child("items"), schema.child("additionalProperties"));
    if let [step, rest @ ..] = path {
        let property =
            || schema.properties().find(|(name, _)| cel::escape(name).as_ref() == Some(step));
        return match step.as_str() {
            "@items" | "@values" => max_size(items.or(values)?, rest),
            "@keys" => values.map(|_| 0),
            name => match property().and_then(|(_, inner)| max_size(inner, rest)) {
                None if RESOURCE_FIELDS.contains(&name) => Some(unbounded),
                size => size,
            },
        };
    }
    Some(match (schema.text("type"), schema.text("format"), items.or(values)) {
        ("array", _, Some(inner)) => {
            schema.limit("maxItems").unwrap_or(unbounded / (min_serialized_size(inner) + 1))
        }
        ("object", _, Some(inner)) => {
            schema.limit("maxProperties").unwrap_or(unbounded / (min_serialized_size(inner) + 6))
        }
        ("string", "byte", _) => schema.limit("maxLength").unwrap_or(unbounded),
        ("string", "duration" | "date-time", _) => 32,
        ("string", "date", _) => 12,
        ("string" | "", ..) => {
            let longest = schema
                .list("enum")
                .iter()
                .filter_map(Json::as_str)
                .map(|text| text.len() as u64)
                .max();
            // `maxLength` counts code points, which take up to four bytes.
            schema
                .limit("maxLength")
                .map(|max| max.saturating_mul(4))
                .or(longest)
                .unwrap_or(unbounded)
        }
        _ => 0,
    })
}
