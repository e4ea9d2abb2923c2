//! Field metadata for the editor: descriptions, allowed values and type names.
//!
//! `values.txt` has lines of the form `Struct.field: values`, where `values` is a comma-separated
//! list, `@resource` for names of live objects, or `-` for a server-managed field. `fields.txt` has
//! the descriptions.

use api::schema::{Field, Schema, Ty};

/// Returns a field's entry in `values.txt`, or an empty string.
pub fn values(schema: &Schema, field: &str) -> &'static str {
    row("values.txt", schema, field).unwrap_or_default()
}

/// Returns a field's description, or an empty string.
pub fn description(schema: &Schema, field: &str) -> &'static str {
    row("fields.txt", schema, field).unwrap_or_default()
}

/// Looks up `Struct.field` in `file`, falling back to the bare field name.
fn row(file: &str, schema: &Schema, field: &str) -> Option<&'static str> {
    let rows = || assets::text(file).lines().filter_map(|line| line.split_once(": "));
    let is_exact = |(name, _): &(&str, &str)| name.split_once('.') == Some((schema.name(), field));
    let found = rows().find(is_exact).or_else(|| rows().find(|(name, _)| *name == field));
    found.map(|(_, text)| text)
}

/// Returns a field's type name, in the style of `kubectl explain`.
pub fn type_name(field: &Field) -> String {
    fn word(ty: &Ty) -> String {
        match ty {
            Ty::Bool => "boolean".into(),
            Ty::Int32 | Ty::Int64 => "integer".into(),
            Ty::Float => "number".into(),
            Ty::Quantity => "Quantity".into(),
            Ty::IntOrString => "IntOrString".into(),
            Ty::Struct(schema) => schema.name().into(),
            Ty::List(item) => format!("[]{}", word(item)),
            Ty::Map(item) => format!("map[string]{}", word(item)),
            Ty::Any | Ty::Open | Ty::Fields => "Object".into(),
            Ty::Time | Ty::MicroTime => "Time".into(),
            Ty::Str | Ty::Bytes => "string".into(),
        }
    }
    word(&field.ty)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_entry_names_an_existing_field() {
        fn walk(schema: &'static Schema, schemas: &mut Vec<&'static Schema>) {
            if schemas.iter().any(|known| std::ptr::eq(*known, schema)) {
                return;
            }
            schemas.push(schema);
            for field in schema.fields {
                let mut ty = field.ty;
                while let Ty::List(inner) | Ty::Map(inner) = ty {
                    ty = *inner;
                }
                if let Ty::Struct(inner) = ty {
                    walk(inner, schemas);
                }
            }
        }

        let mut schemas = Vec::new();
        api::KINDS.iter().for_each(|info| walk(info.schema, &mut schemas));

        for line in assets::text("values.txt").lines() {
            let (name, values) = line.split_once(": ").unwrap();
            let (kind, field) = name.split_once('.').unwrap_or(("", name));
            let is_own = |schema: &&&Schema| kind.is_empty() || schema.name() == kind;
            assert!(
                schemas.iter().filter(is_own).any(|schema| schema.field(field).is_some()),
                "{line}"
            );
            let resource = values.strip_prefix('@');
            assert!(
                resource.is_none_or(|name| api::KINDS.iter().any(|info| info.plural == name)),
                "{line}"
            );
        }
    }
}
