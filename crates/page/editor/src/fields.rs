//! Field metadata for the editor: descriptions, allowed values and type names.
//!
//! `values.txt` has lines of the form `Struct.field: values`, where `values` is a comma-separated
//! list, `@resource` for names of live objects, or `-` for a server-managed field. `fields.txt` has
//! the descriptions.

use std::sync::LazyLock;

use api::KindInfo;
use api::schema::{Field, Schema, Ty};
use apiserver::field_support::{self, Support};
use base::BTreeMap;
use i18n::t;

type Rows = BTreeMap<&'static str, &'static str>;

static VALUES: LazyLock<Rows> = LazyLock::new(|| rows("values.txt"));
static DESCRIPTIONS: LazyLock<Rows> = LazyLock::new(|| rows("fields.txt"));

/// Returns a field's entry in `values.txt`, or an empty string.
pub fn values(schema: &Schema, field: &str) -> &'static str {
    row(&VALUES, schema, field)
}

/// Returns a field's description, or an empty string.
pub fn description(schema: &Schema, field: &str) -> &'static str {
    row(&DESCRIPTIONS, schema, field)
}

/// Returns the innermost field on a path, as `kubectl explain` names it, and its description.
pub fn describe(kind: &KindInfo, path: &str) -> (String, String) {
    match path {
        "apiVersion" => return (path.into(), t!("manifest-api-version").into()),
        "kind" => return (path.into(), DESCRIPTIONS.get(kind.kind).copied().unwrap_or("").into()),
        _ => {}
    }

    let mut ty = Ty::Struct(kind.schema);
    let mut names = Vec::new();
    let mut about = "";
    for step in protocol::Field::steps(path) {
        match ty {
            Ty::List(inner) | Ty::Map(inner) => ty = *inner,
            Ty::Struct(schema) => {
                let Some(field) = schema.field(step) else { break };
                names.push(step);
                about = description(schema, step);
                ty = field.ty;
            }
            _ => break,
        }
    }

    // The pane has one line for this, so it mentions only the exceptions.
    let support = field_support::of(kind, &names).filter(|support| *support != Support::Simulated);
    (names.join("."), crate::support::append(about, support))
}

fn rows(file: &str) -> Rows {
    assets::text(file).lines().filter_map(|line| line.split_once(": ")).collect()
}

/// Looks up `Struct.field`, falling back to the bare field name.
fn row(rows: &Rows, schema: &Schema, field: &str) -> &'static str {
    let exact = rows.get(format!("{}.{field}", schema.name()).as_str());
    exact.or_else(|| rows.get(field)).copied().unwrap_or_default()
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
        for info in api::KINDS {
            walk(info.schema, &mut schemas);
        }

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
