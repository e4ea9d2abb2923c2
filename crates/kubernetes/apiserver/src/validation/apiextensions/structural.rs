//! Checks that a schema is structural: every value has a type, declared outside `allOf`, `anyOf`,
//! `oneOf` and `not`.
//!
//! Follows `ValidateStructural`.

use api::apiextensions::v1::JSONSchemaProps;

use super::schema::{require_type, sub_schema};
use crate::validation::check::Errors;
use crate::validation::path::Path;

/// What a schema describes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    Root,
    Item,
    Field,
}

/// Validates a root schema. The errors are sorted, as upstream's are.
pub(super) fn validate(e: &mut Errors, root: &JSONSchemaProps, at: &Path) {
    let mut errors = Errors::default();
    structure(&mut errors, root, Level::Root, at);
    each_alternative(root, at, &mut |alternative, alternative_at| {
        completeness(&mut errors, root, at, alternative, alternative_at);
    });

    let mut errors = errors.take();
    base::sort::by(&mut errors, |a, b| (&a.field, &a.message).cmp(&(&b.field, &b.message)));
    e.extend(errors);
}

/// Calls `act` with each schema in `allOf`, `anyOf`, `oneOf` and `not`, and its path.
pub(super) fn each_alternative(
    schema: &JSONSchemaProps,
    at: &Path,
    act: &mut dyn FnMut(&JSONSchemaProps, &Path),
) {
    if let Some(inner) = &schema.not_ {
        act(inner, &at.child("not"));
    }
    for (keyword, list) in
        [("allOf", &schema.all_of), ("oneOf", &schema.one_of), ("anyOf", &schema.any_of)]
    {
        for (i, inner) in list.iter().enumerate() {
            act(inner, &at.child(keyword).index(i));
        }
    }
}

fn structure(e: &mut Errors, schema: &JSONSchemaProps, level: Level, at: &Path) {
    if let Some(inner) = sub_schema(&schema.items) {
        structure(e, &inner, Level::Item, &at.child("items"));
    } else if schema.type_ == "array" {
        e.required(&at.child("items"), "must be specified");
    }
    for (name, inner) in schema.properties.iter() {
        structure(e, inner, Level::Field, &at.child("properties").key(name));
    }
    if let Some(inner) = sub_schema(&schema.additional_properties) {
        structure(e, &inner, Level::Field, &at.child("additionalProperties"));
    }

    own_type(e, schema, level, at);
    value_validations(e, schema, true, at);

    if level == Level::Root {
        root(e, schema, at);
    }
    if schema.x_kubernetes_embedded_resource {
        embedded(e, schema, at);
    }
    if level == Level::Root || schema.x_kubernetes_embedded_resource {
        resource_fields(e, schema, at);
    }
}

fn own_type(e: &mut Errors, schema: &JSONSchemaProps, level: Level, at: &Path) {
    let extensions = [
        ("x-kubernetes-preserve-unknown-fields", preserves_unknown_fields(schema)),
        ("x-kubernetes-embedded-resource", schema.x_kubernetes_embedded_resource),
    ];
    let mut extensions = extensions.into_iter().filter(|(_, is_set)| *is_set);

    if schema.x_kubernetes_int_or_string {
        for (keyword, _) in extensions {
            let why = "must be false if x-kubernetes-int-or-string is true";
            e.invalid(&at.child(keyword), &true, why);
        }
    } else if schema.type_.is_empty() && extensions.next().is_none() {
        let why = match level {
            Level::Root => "must not be empty at the root",
            Level::Item => "must not be empty for specified array items",
            Level::Field => "must not be empty for specified object fields",
        };
        e.required(&at.child("type"), why);
    }
}

fn preserves_unknown_fields(schema: &JSONSchemaProps) -> bool {
    schema.x_kubernetes_preserve_unknown_fields == Some(true)
}

fn root(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    if !matches!(schema.type_.as_str(), "" | "object") {
        e.invalid(&at.child("type"), &schema.type_, "must be object at the root");
    }
    if !schema.additional_properties.is_null() {
        e.forbidden(&at.child("additionalProperties"), "must not be used at the root");
    }

    let Some(metadata) = schema.properties.get("metadata") else { return };
    let has_only_names = metadata
        .properties
        .iter()
        .all(|(name, _)| matches!(name.as_str(), "name" | "generateName"));
    let permitted = JSONSchemaProps {
        type_: metadata.type_.clone(),
        default_: metadata.default_.clone(),
        example: metadata.example.clone(),
        external_docs: metadata.external_docs.clone(),
        properties: metadata.properties.clone(),
        ..JSONSchemaProps::default()
    };
    if !has_only_names || *metadata != permitted {
        let why = "must not specify anything other than name and generateName, but metadata is \
                   implicitly specified";
        e.forbidden(&at.child("properties").key("metadata"), why);
    }
}

fn embedded(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    require_type(e, schema, "object", "x-kubernetes-embedded-resource is true", at);
    if !schema.additional_properties.is_null() {
        let why = "must not be used if x-kubernetes-embedded-resource is set";
        e.forbidden(&at.child("additionalProperties"), why);
    }
    if schema.properties.is_empty() && !preserves_unknown_fields(schema) {
        let why = "must not be empty if x-kubernetes-embedded-resource is true without \
                   x-kubernetes-preserve-unknown-fields";
        e.required(&at.child("properties"), why);
    }
}

fn resource_fields(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    for (name, required) in [("apiVersion", "string"), ("kind", "string"), ("metadata", "object")] {
        if let Some(property) = schema.properties.get(name)
            && property.type_ != required
        {
            let why = format!("must be {required}");
            e.invalid(&at.child("properties").key(name).child("type"), &property.type_, &why);
        }
    }
}

/// Checks a schema's pattern and alternatives. `is_structural` says that it isn't itself part of an
/// alternative.
fn value_validations(e: &mut Errors, schema: &JSONSchemaProps, is_structural: bool, at: &Path) {
    if let Err(why) = cel::regex_syntax::check(&schema.pattern) {
        let why = format!("must be a valid regular expression, but isn't: {why}");
        e.invalid(&at.child("pattern"), &schema.pattern, &why);
    }

    // An int-or-string may spell out its two types, in `anyOf` or in that of the first `allOf`.
    let mut alternatives = JSONSchemaProps {
        all_of: schema.all_of.clone(),
        any_of: schema.any_of.clone(),
        one_of: schema.one_of.clone(),
        not_: schema.not_.clone(),
        ..JSONSchemaProps::default()
    };
    if is_structural {
        remove_int_or_string(&mut alternatives);
        alternatives.all_of.iter_mut().take(1).for_each(remove_int_or_string);
    }
    each_alternative(&alternatives, at, &mut |inner, at| alternative(e, inner, at));
}

fn remove_int_or_string(schema: &mut JSONSchemaProps) {
    let only = |name: &str| JSONSchemaProps { type_: name.into(), ..JSONSchemaProps::default() };
    if schema.any_of[..] == [only("integer"), only("string")] {
        schema.any_of = Default::default();
    }
}

/// Checks that an alternative only restricts values, and says nothing about their structure.
fn alternative(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    let has_additional_properties = schema.additional_properties.is_object()
        || schema.additional_properties.as_bool() == Some(true);
    let keywords = [
        ("additionalProperties", has_additional_properties, "undefined"),
        ("default", !schema.default_.is_null(), "undefined"),
        ("description", !schema.description.is_empty(), "empty"),
        ("nullable", schema.nullable, "false"),
        ("title", !schema.title.is_empty(), "empty"),
        ("type", !schema.type_.is_empty(), "empty"),
        ("x-kubernetes-embedded-resource", schema.x_kubernetes_embedded_resource, "false"),
        ("x-kubernetes-int-or-string", schema.x_kubernetes_int_or_string, "false"),
        ("x-kubernetes-list-map-keys", !schema.x_kubernetes_list_map_keys.is_empty(), "empty"),
        ("x-kubernetes-list-type", schema.x_kubernetes_list_type.is_some(), "undefined"),
        ("x-kubernetes-map-type", schema.x_kubernetes_map_type.is_some(), "undefined"),
        ("x-kubernetes-preserve-unknown-fields", preserves_unknown_fields(schema), "false"),
        ("x-kubernetes-validations", !schema.x_kubernetes_validations.is_empty(), "empty"),
    ];
    for (keyword, _, state) in keywords.into_iter().filter(|(_, is_set, _)| *is_set) {
        e.forbidden(&at.child(keyword), &format!("must be {state} to be structural"));
    }

    value_validations(e, schema, false, at);
    for (name, inner) in schema.properties.iter() {
        let properties_at = at.child("properties");
        if name == "metadata" {
            e.forbidden(&properties_at.key(name), "must not be specified in a nested context");
        }
        alternative(e, inner, &properties_at.key(name));
    }
    if let Some(inner) = sub_schema(&schema.items) {
        alternative(e, &inner, &at.child("items"));
    }
}

/// Checks that `schema` declares every field and item that its alternative restricts. Upstream
/// checks only the alternatives of the root.
fn completeness(
    e: &mut Errors,
    schema: &JSONSchemaProps,
    at: &Path,
    alternative: &JSONSchemaProps,
    alternative_at: &Path,
) {
    each_alternative(alternative, alternative_at, &mut |inner, inner_at| {
        completeness(e, schema, at, inner, inner_at);
    });

    let mut descend = |declared: Option<&JSONSchemaProps>,
                       at: &Path,
                       inner: &JSONSchemaProps,
                       inner_at: &Path| match declared {
        Some(declared) => completeness(e, declared, at, inner, inner_at),
        None => e.required(at, &format!("because it is defined in {inner_at}")),
    };
    if let Some(inner) = sub_schema(&alternative.items) {
        let declared = sub_schema(&schema.items);
        descend(declared.as_ref(), &at.child("items"), &inner, &alternative_at.child("items"));
    }
    for (name, inner) in alternative.properties.iter() {
        descend(
            schema.properties.get(name),
            &at.child("properties").key(name),
            inner,
            &alternative_at.child("properties").key(name),
        );
    }
}
