//! Warnings for CustomResourceDefinitions, custom resources and admission configurations.

use api::Object;
use api::apiextensions::v1::{CustomResourceDefinition, JSONSchemaProps};
use api::selector::quote;

use crate::validation::apiextensions::sub_schema;
use crate::validation::meta::is_reserved_finalizer;

const STATIC_SUFFIX: &str = ".static.k8s.io";

/// Warns about the name of an admission policy, binding or webhook configuration.
pub fn reserved_name(list: &mut Vec<String>, name: &str) {
    if name.ends_with(STATIC_SUFFIX) {
        list.push(format!(
            "metadata.name: names ending with \"{STATIC_SUFFIX}\" are reserved for static \
             manifest-based configurations and cannot be managed via the API"
        ));
    }
}

/// Warns about a custom resource's new finalizers, if a built-in kind would refuse them.
pub fn finalizers(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    let mut added: Vec<_> = new.meta().finalizers.iter().collect();
    added.retain(|name| !old.is_some_and(|old| old.meta().finalizers.contains(name)));
    base::sort::by(&mut added, |a, b| a.cmp(b));

    for name in added.into_iter().filter(|name| is_reserved_finalizer(name)) {
        let with_path = if name.contains('.') { " including a path (/)" } else { "" };
        list.push(format!(
            "metadata.finalizers: {}: prefer a domain-qualified finalizer name{with_path} to avoid \
             accidental conflicts with other finalizer writers",
            quote(name)
        ));
    }
}

/// Warns about the formats in a CRD's schemas that nothing checks, unless it already had them.
pub fn formats(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    let stored = old.map(unknown_formats).unwrap_or_default();
    for format in unknown_formats(new) {
        if !stored.contains(&format) {
            list.push(format!("unrecognized format {}", quote(&format)));
        }
    }
}

fn unknown_formats(object: &Object) -> Vec<String> {
    let mut formats = Vec::new();
    let Some(definition) = object.get::<CustomResourceDefinition>() else { return formats };
    for validation in definition.spec.versions.iter().filter_map(|it| it.schema.as_ref()) {
        if let Some(schema) = &validation.open_apiv3_schema {
            add_unknown_formats(&mut formats, schema);
        }
    }
    formats
}

fn add_unknown_formats(formats: &mut Vec<String>, schema: &JSONSchemaProps) {
    let format = schema.format.as_str();
    let is_known = format.is_empty()
        || match schema.type_.as_str() {
            "" | "string" => cel::formats::is_known(format),
            "integer" => matches!(format, "int32" | "int64"),
            "number" => matches!(format, "float" | "double"),
            _ => false,
        };
    if !is_known {
        formats.push(format.into());
    }

    let items = sub_schema(&schema.items);
    let values = sub_schema(&schema.additional_properties);
    let alternatives = schema.all_of.iter().chain(schema.any_of.iter()).chain(schema.one_of.iter());
    let inner = items.iter().chain(alternatives).chain(schema.not_.as_deref());
    for inner in inner.chain(schema.properties.values()).chain(&values) {
        add_unknown_formats(formats, inner);
    }
}
