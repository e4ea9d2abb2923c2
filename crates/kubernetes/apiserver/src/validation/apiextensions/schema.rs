//! Validates the keywords of a CRD's OpenAPI schema.
//!
//! Follows `ValidateCustomResourceDefinitionOpenAPISchema`.

use api::Json;
use api::apiextensions::v1::JSONSchemaProps;

use super::structural;
use crate::validation::check::{ErrorValue, Errors, Raw, json, json_list};
use crate::validation::path::Path;

const TYPES: &[&str] = &["array", "boolean", "integer", "number", "object", "string"];

/// The fields that every resource has.
const RESOURCE_FIELDS: [&str; 3] = ["apiVersion", "kind", "metadata"];

/// The keywords that the root may have if there is a status subresource, by their names in Go.
const ROOT_KEYWORDS: &str = "Description Type Format Title Maximum ExclusiveMaximum Minimum \
    ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required \
    Items Properties ExternalDocs Example XPreserveUnknownFields XValidations";

/// Validates the schema of a version.
pub(super) fn validate(e: &mut Errors, schema: &JSONSchemaProps, has_status: bool, at: &Path) {
    let before = e.len();
    let document = api::Value::to_json(schema);
    if has_status {
        root_with_status(e, schema, &document, at);
    }
    if schema.nullable {
        e.forbidden(&at.child("nullable"), "nullable cannot be true at the root");
    }

    let mut walk = Walk::default();
    walk.visit(schema, Context { is_root: true, ..Context::default() }, at);

    // Upstream can't build a structural schema from unsupported keywords.
    if !walk.has_unsupported && !walk.has_dialect {
        structural::validate(e, schema, at);
    }
    e.extend(walk.errors.take());
    if walk.has_dialect && e.len() == before {
        e.invalid(at, "", "OpenAPIV3Schema 'schema' is not supported");
    }

    if e.len() == before {
        e.extend(crate::custom::definition::validate(&document, &at.text()));
    }
}

/// Checks that the root has no keyword that would be lost when only the status is validated.
fn root_with_status(e: &mut Errors, schema: &JSONSchemaProps, document: &Json, at: &Path) {
    const CONDITION: &str = "at the root of the schema if the status subresource is enabled";

    let is_allowed = |keyword: &str| {
        let name = keyword.replace("-kubernetes", "").replace('-', "");
        ROOT_KEYWORDS.split(' ').any(|allowed| allowed.eq_ignore_ascii_case(&name))
    };
    if !matches!(schema.type_.as_str(), "" | "object") {
        let why = format!("only \"object\" is allowed as the type {CONDITION}");
        e.invalid(&at.child("type"), &schema.type_, &why);
    } else if !document.fields().iter().all(|(keyword, _)| is_allowed(keyword)) {
        let why = format!("only [{ROOT_KEYWORDS}] fields are allowed {CONDITION}");
        e.invalid(at, &json(schema), &why);
    }
}

/// Where a schema is, as far as that restricts its keywords.
#[derive(Clone, Copy, Default)]
struct Context<'a> {
    is_root: bool,
    /// Whether it describes a part of a resource's `apiVersion`, `kind` or `metadata`.
    is_in_resource_meta: bool,
    /// The place that rules out defaults, as the error names it.
    forbids_defaults: Option<&'a str>,
}

#[derive(Default)]
struct Walk {
    errors: Errors,
    has_unsupported: bool,
    /// Whether `$schema` is set anywhere.
    has_dialect: bool,
}

impl Walk {
    fn visit(&mut self, schema: &JSONSchemaProps, context: Context<'_>, at: &Path) {
        self.unsupported_keywords(schema, at);
        keywords(&mut self.errors, schema, context, at);

        let below = Context { is_root: false, ..context };
        if let Some(inner) = sub_schema(&schema.additional_properties) {
            let place = "inside additionalProperties applying to object metadata";
            let forbids_defaults = context.is_in_resource_meta.then_some(place);
            let at = at.child("additionalProperties");
            self.visit(&inner, Context { forbids_defaults, ..below }, &at);
        }

        let is_resource = context.is_root || schema.x_kubernetes_embedded_resource;
        for (name, inner) in schema.properties.iter() {
            let is_meta = is_resource && RESOURCE_FIELDS.contains(&name.as_str());
            let place = (is_meta && context.is_root).then(|| format!("in top-level {name}"));
            let context = Context {
                is_in_resource_meta: below.is_in_resource_meta || is_meta,
                forbids_defaults: place.as_deref().or(below.forbids_defaults),
                ..below
            };
            self.visit(inner, context, &at.child("properties").key(name));
        }

        structural::each_alternative(schema, at, &mut |inner, at| self.visit(inner, below, at));
        if let Some(inner) = sub_schema(&schema.items) {
            self.visit(&inner, below, &at.child("items"));
        }

        extension_types(&mut self.errors, schema, at);
        list_items(&mut self.errors, schema, at);
        rules(&mut self.errors, schema, at);
    }

    fn unsupported_keywords(&mut self, schema: &JSONSchemaProps, at: &Path) {
        let before = self.errors.len();
        for (keyword, is_set) in [
            ("id", !schema.id.is_empty()),
            ("additionalItems", !schema.additional_items.is_null()),
            ("patternProperties", !schema.pattern_properties.is_empty()),
            ("definitions", !schema.definitions.is_empty()),
            ("dependencies", !schema.dependencies.is_empty()),
            ("$ref", schema.ref_.is_some()),
        ] {
            if is_set {
                self.errors.forbidden(&at.child(keyword), &format!("{keyword} is not supported"));
            }
        }

        if !schema.items.items().is_empty() {
            let why = "items must be a schema object and not an array";
            self.errors.forbidden(&at.child("items"), why);
        }
        if schema.x_kubernetes_preserve_unknown_fields == Some(false) {
            let at = at.child("x-kubernetes-preserve-unknown-fields");
            self.errors.invalid(&at, &false, "must be true or undefined");
        }

        self.has_unsupported |= self.errors.len() > before;
        self.has_dialect |= !schema.schema.is_empty();
    }
}

fn keywords(e: &mut Errors, schema: &JSONSchemaProps, context: Context<'_>, at: &Path) {
    if !schema.type_.is_empty() && !TYPES.contains(&schema.type_.as_str()) {
        e.unsupported(&at.child("type"), &schema.type_, TYPES);
    }
    if schema.type_ == "null" {
        e.forbidden(
            &at.child("type"),
            "type cannot be set to null, use nullable as an alternative",
        );
    }

    if let Some(place) = context.forbids_defaults.filter(|_| !schema.default_.is_null()) {
        e.forbidden(&at.child("default"), &format!("must not be set {place}"));
    }
    if context.is_in_resource_meta && schema.x_kubernetes_embedded_resource {
        let why = "must not be used inside of resource meta";
        e.forbidden(&at.child("x-kubernetes-embedded-resource"), why);
    }

    if schema.unique_items {
        let why =
            "uniqueItems cannot be set to true since the runtime complexity becomes quadratic";
        e.forbidden(&at.child("uniqueItems"), why);
    }
    if !schema.properties.is_empty()
        && matches!(schema.additional_properties, Json::Object(_) | Json::Bool(false))
    {
        let why = "additionalProperties and properties are mutual exclusive";
        e.forbidden(&at.child("additionalProperties"), why);
    }
}

/// Checks `x-kubernetes-map-type` and `x-kubernetes-list-type` against the schema's own keywords.
fn extension_types(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    if let Some(map_type) = &schema.x_kubernetes_map_type {
        require_type(e, schema, "object", "x-kubernetes-map-type is specified", at);
        e.one_of_if(&at.child("x-kubernetes-map-type"), Some(map_type), &["atomic", "granular"]);
    }

    let list_type = schema.x_kubernetes_list_type.as_ref();
    let list_type_at = at.child("x-kubernetes-list-type");
    if list_type.is_some() {
        require_type(e, schema, "array", "x-kubernetes-list-type is specified", at);
        e.one_of_if(&list_type_at, list_type, &["atomic", "set", "map"]);
    }

    if !schema.x_kubernetes_list_map_keys.is_empty() {
        let why = "must be map if x-kubernetes-list-map-keys is non-empty";
        match list_type {
            None => e.required(&list_type_at, why),
            Some(list_type) if list_type != "map" => e.invalid(&list_type_at, list_type, why),
            Some(_) => {}
        }
    }
}

/// Checks that a schema has the type that `condition` calls for.
pub(super) fn require_type(
    e: &mut Errors,
    schema: &JSONSchemaProps,
    required: &str,
    condition: &str,
    at: &Path,
) {
    let why = format!("must be {required} if {condition}");
    if schema.type_.is_empty() {
        e.required(&at.child("type"), &why);
    } else if schema.type_ != required {
        e.invalid(&at.child("type"), &schema.type_, &why);
    }
}

/// Checks that the items of a set or a map list can be told apart.
fn list_items(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    let Some(list_type @ ("set" | "map")) = schema.x_kubernetes_list_type.as_deref() else {
        return;
    };
    let items_at = at.child("items");
    if list_type == "map" && schema.x_kubernetes_list_map_keys.is_empty() {
        let why = "must not be empty if x-kubernetes-list-type is map";
        e.required(&at.child("x-kubernetes-list-map-keys"), why);
    }
    if list_type == "map" && schema.items.is_null() {
        e.required(&items_at, "must have a schema if x-kubernetes-list-type is map");
    }

    let Some(items) = sub_schema(&schema.items) else { return };
    if list_type == "map" {
        map_keys(e, schema, &items, at);
    } else {
        set_items(e, &items, &items_at);
    }
    if items.nullable {
        let why = format!("cannot be nullable when x-kubernetes-list-type is {list_type}");
        e.forbidden(&items_at.child("nullable"), &why);
    }
}

fn set_items(e: &mut Errors, items: &JSONSchemaProps, at: &Path) {
    let list_type = items.x_kubernetes_list_type.as_deref();
    let keyword = match items.type_.as_str() {
        "array" if !matches!(list_type, None | Some("atomic")) => "x-kubernetes-list-type",
        "object" if items.x_kubernetes_map_type.as_deref() != Some("atomic") => {
            "x-kubernetes-map-type"
        }
        _ => return,
    };

    // Upstream shows the list type for both keywords.
    let shown = Raw(list_type.map_or("null".into(), ErrorValue::show));
    let why = "must be atomic as item of a list with x-kubernetes-list-type=set";
    e.invalid(&at.child(keyword), &shown, why);
}

/// Checks that the keys of a map list are scalar properties that every item has.
fn map_keys(e: &mut Errors, list: &JSONSchemaProps, items: &JSONSchemaProps, at: &Path) {
    let items_at = at.child("items");
    if items.type_ != "object" {
        let why = "must be object if parent array's x-kubernetes-list-type is map";
        return e.invalid(&items_at.child("type"), &items.type_, why);
    }

    let keys = &list.x_kubernetes_list_map_keys;
    let keys_at = at.child("x-kubernetes-list-map-keys");
    let properties_at = items_at.child("properties");
    for (i, key) in keys.iter().enumerate() {
        if keys[..i].contains(key) {
            e.invalid(&keys_at, &json_list(keys), "must not contain duplicate entries");
        }
        let Some(property) = items.properties.get(key) else {
            e.invalid(&keys_at, &json_list(keys), "entries must all be names of item properties");
            continue;
        };

        let at = properties_at.key(key);
        if matches!(property.type_.as_str(), "array" | "object") {
            // Upstream shows the type of the item, not that of the key.
            let why = "must be a scalar type if parent array's x-kubernetes-list-type is map";
            e.invalid(&at.child("type"), &items.type_, why);
        }
        if !items.required.contains(key) && property.default_.is_null() {
            let why = "this property is in x-kubernetes-list-map-keys, so it must have a default \
                       or be a required property";
            e.required(&at.child("default"), why);
        }
        if property.nullable {
            let why = "this property is in x-kubernetes-list-map-keys, so it cannot be nullable";
            e.forbidden(&at.child("nullable"), why);
        }
    }
}

/// Checks the fields of CEL rules. `custom::definition` compiles them.
fn rules(e: &mut Errors, schema: &JSONSchemaProps, at: &Path) {
    for (i, rule) in schema.x_kubernetes_validations.iter().enumerate() {
        let list = at.child("x-kubernetes-validations");
        let at = list.index(i);
        let message = rule.message.trim();
        if rule.rule.trim().is_empty() {
            e.required(&at.child("rule"), "rule is not specified");
        } else if !rule.message.is_empty() && message.is_empty() {
            let why = "must be non-empty if specified";
            e.invalid(&at.child("message"), &rule.message, why);
        } else if message.contains(['\n', '\r']) {
            let why = "must not contain line breaks";
            e.invalid(&at.child("message"), &rule.message, why);
        } else if rule.rule.trim().contains(['\n', '\r']) && message.is_empty() {
            let why = "message must be specified if rule contains line breaks";
            e.required(&at.child("message"), why);
        }

        if !rule.message_expression.is_empty() && rule.message_expression.trim().is_empty() {
            let why = "messageExpression must be non-empty if specified";
            e.required(&at.child("messageExpression"), why);
        }

        let reasons = [
            "FieldValueDuplicate",
            "FieldValueForbidden",
            "FieldValueInvalid",
            "FieldValueRequired",
        ];
        e.one_of_if(&at.child("reason"), rule.reason.as_ref(), &reasons);
    }
}

/// Decodes a subschema that is stored as JSON.
pub fn sub_schema(json: &Json) -> Option<JSONSchemaProps> {
    if !json.is_object() {
        return None;
    }
    let mut schema = JSONSchemaProps::default();
    api::codec::Value::take(&mut schema, json.clone(), &mut api::Decode::new());
    Some(schema)
}
