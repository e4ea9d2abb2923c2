//! Tests of which CRDs are accepted, and of the values that their schemas allow.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::HttpRequest;

use crate::http::{get, post, send, server, text};

const DEFINITIONS: &str = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const WIDGETS: &str = "/apis/example.com/v1/namespaces/default/widgets";
const SCALE: &str =
    r#","subresources":{"scale":{"specReplicasPath":".spec.f","statusReplicasPath":".status.f"}}"#;

/// Returns a CRD with this root schema. `more` has further fields of its version.
fn definition(root: &str, more: &str) -> String {
    format!(
        r#"{{"metadata":{{"name":"widgets.example.com"}},"spec":{{"group":"example.com",
        "scope":"Namespaced","names":{{"plural":"widgets","kind":"Widget"}},"versions":[{{"name":"v1",
        "served":true,"storage":true,"schema":{{"openAPIV3Schema":{root}}}{more}}}]}}}}"#
    )
}

/// Returns a root schema in which `spec.f` has this schema.
fn with_field(field: &str) -> String {
    format!(
        r#"{{"type":"object","properties":{{"spec":{{"type":"object","properties":{{"f":{field}}}}}}}}}"#
    )
}

/// Checks that a response is a success if `error` is empty, and otherwise has a message with it.
#[track_caller]
fn check_response((code, body): (u16, Json), error: &str) {
    assert_eq!(code < 300, error.is_empty(), "{body}");
    assert!(text(&body, &["message"]).contains(error), "{body}");
}

#[track_caller]
fn check(root: &str, more: &str, error: &str) {
    check_response(post(&mut server(), DEFINITIONS, &definition(root, more)), error);
}

#[track_caller]
fn check_field(field: &str, error: &str) {
    check(&with_field(field), "", error);
}

fn server_with(field: &str, more: &str) -> ApiServer {
    let mut server = server();
    check_response(post(&mut server, DEFINITIONS, &definition(&with_field(field), more)), "");
    server
}

fn create(server: &mut ApiServer, kind: &str, spec: &str) -> (u16, Json) {
    let body = format!(
        r#"{{"apiVersion":"example.com/v1","kind":"{kind}","metadata":{{"name":"a"}},"spec":{spec}}}"#
    );
    post(server, WIDGETS, &body)
}

#[test]
fn unsupported_keywords_are_rejected() {
    check_field(r#"{"type":"object","patternProperties":{"a":{}}}"#, "patternProperties is not");
    check_field(
        r#"{"id":"a"}"#,
        "invalid: spec.validation.openAPIV3Schema.properties[spec].properties[f].id: Forbidden",
    );
    check_field(r#"{"type":"array","items":[{"type":"string"}]}"#, "not an array");
    check_field(r#"{"type":"string","$schema":"a"}"#, "'schema' is not supported");
    check_field(r#"{"x-kubernetes-preserve-unknown-fields":false}"#, "must be true or undefined");
}

#[test]
fn the_root_is_restricted() {
    let metadata = |field: &str| {
        format!(
            r#"{{"type":"object","properties":{{"metadata":{{"type":"object","properties":{{{field}}}}}}}}}"#
        )
    };
    check(&metadata(r#""name":{"type":"string","maxLength":9}"#), "", "");
    check(&metadata(r#""labels":{"type":"object"}"#), "", "other than name and generateName");
    check(&metadata(r#""name":{"type":"string","default":"a"}"#), "", "in top-level metadata");

    check(r#"{"type":"object","nullable":true}"#, "", "nullable cannot be true at the root");
    check(r#"{"type":"object","additionalProperties":true}"#, "", "must not be used at the root");
    check(r#"{"type":"object","not":{"properties":{"a":{}}}}"#, "", "because it is defined in");

    let status = r#","subresources":{"status":{}}"#;
    check(r#"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#, status, "");
    check(r#"{"type":"object","minProperties":1}"#, status, "fields are allowed at the root");
}

#[test]
fn alternatives_declare_no_structure() {
    let either = r#""anyOf":[{"type":"integer"},{"type":"string"}]"#;
    check_field(&format!(r#"{{"x-kubernetes-int-or-string":true,{either}}}"#), "");
    check_field(&format!(r#"{{"x-kubernetes-int-or-string":true,"allOf":[{{{either}}}]}}"#), "");
    check_field(
        r#"{"type":"string","not":{"x-kubernetes-int-or-string":true}}"#,
        "to be structural",
    );
}

#[test]
fn the_items_of_a_set_are_atomic() {
    let set = |items: &str| {
        format!(r#"{{"type":"array","x-kubernetes-list-type":"set","items":{items}}}"#)
    };
    check_field(&set(r#"{"type":"object","x-kubernetes-map-type":"atomic"}"#), "");
    check_field(&set(r#"{"type":"object"}"#), "map-type: Invalid value: null: must be atomic");
    check_field(&set(r#"{"type":"string","nullable":true}"#), "cannot be nullable");
}

#[test]
fn a_constant_pattern_in_a_rule_must_compile() {
    check_field(
        r#"{"type":"string","x-kubernetes-validations":[{"rule":"self.find('[z-a]') == ''"}]}"#,
        "program instantiation failed: error parsing regexp: invalid character class range: `z-a`",
    );
}

#[test]
fn selectable_fields_are_scalars_of_the_schema() {
    let root = with_field(r#"{"type":"string"}"#);
    let field = |path: &str| format!(r#","selectableFields":[{{"jsonPath":"{path}"}}]"#);
    check(&root, &field(".spec.f"), "");
    check(&root, &field(".spec.g"), "is an invalid path: does not refer to a valid field");
    check(&root, &field(".spec.f[0]"), "array notation is not allowed");
    check(&root, &field(".spec"), "must point to a field of type string");
}

#[test]
fn only_a_deprecated_version_has_a_warning() {
    check(r#"{"type":"object"}"#, r#","deprecationWarning":"a""#, "only be set for deprecated");
}

#[test]
fn an_object_of_another_kind_is_invalid() {
    check_response(
        create(&mut server_with(r#"{"type":"string"}"#, ""), "Gadget", "{}"),
        r#"Gadget.example.com "a" is invalid: kind: Invalid value: "Gadget": must be Widget"#,
    );
}

#[test]
fn an_enum_excludes_null() {
    let server = &mut server_with(r#"{"type":"string","nullable":true,"enum":["a"]}"#, "");
    check_response(create(server, "Widget", r#"{"f":null}"#), "spec.f: Unsupported value: null");
}

#[test]
fn an_embedded_resource_has_valid_metadata() {
    let schema = r#"{"type":"object","x-kubernetes-embedded-resource":true,"x-kubernetes-preserve-unknown-fields":true}"#;
    let server = &mut server_with(schema, "");
    let mut embed = |fields: &str| {
        create(server, "Widget", &format!(r#"{{"f":{{"apiVersion":"v1",{fields}}}}}"#))
    };

    check_response(embed(r#""kind":"""#), "spec.f.kind: Invalid value: \"\": must not be empty");
    check_response(
        embed(r#""kind":1"#),
        "cannot be handled as a Widget: spec.f.kind: Invalid value: 1",
    );
    check_response(
        embed(r#""kind":"Pod","metadata":{"labels":{"a b":""}}"#),
        "spec.f.metadata.labels: Invalid",
    );

    let (_, widget) = embed(r#""kind":"Pod","metadata":{"name":"A","color":"red"}"#);
    assert_eq!(widget.at(&["spec", "f", "metadata"]).unwrap().to_string(), r#"{"name":"A"}"#);
}

#[test]
fn an_object_without_replicas_has_no_scale_until_they_are_set() {
    let server = &mut server_with(r#"{"type":"integer"}"#, SCALE);
    let path = format!("{WIDGETS}/a/scale");
    let patch = |body: &str| {
        HttpRequest::local("PATCH", &path)
            .header("content-type", "application/merge-patch+json")
            .body(body)
    };
    check_response(create(server, "Widget", "{}"), "");

    check_response(get(server, &path), r#"the spec replicas field ".spec.f" does not exist"#);
    check_response(send(server, patch("{}")), "cannot be empty");
    check_response(send(server, patch(r#"{"spec":{"replicas":0}}"#)), "");
    check_response(get(server, &path), "");
}
