//! Tests of custom resources, from creating the CRD to deleting it.

use api::Json;
use api::wire::WatchSpec;
use apiserver::ApiServer;
use apiserver::http::HttpRequest;

use crate::http::{ask, get, post, send, text};

const DEFINITIONS: &str = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const SPRINKLERS: &str = "/apis/garden.example/v1/namespaces/default/sprinklers";
const DEFINITION: &str = r#"{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
    "metadata":{"name":"sprinklers.garden.example"},
    "spec":{"group":"garden.example","scope":"Namespaced",
      "names":{"plural":"sprinklers","singular":"sprinkler","kind":"Sprinkler","shortNames":["spr"]},
      "versions":[
        {"name":"v1","served":true,"storage":true,
         "schema":{"openAPIV3Schema":{"type":"object","properties":{
            "spec":{"type":"object","required":["beginsAt"],"properties":{
              "beginsAt":{"type":"string","pattern":"^[0-2]\\d(:\\d{2}){1,2}$"},
              "replicas":{"type":"integer","minimum":1,"maximum":8,"default":1},
              "hosts":{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["name"],
                "items":{"type":"object","required":["name"],"properties":{"name":{"type":"string"},"port":{"type":"integer"}}}}}},
            "status":{"type":"object","properties":{"replicas":{"type":"integer"},"selector":{"type":"string"}}}}}},
         "subresources":{"status":{},"scale":{"specReplicasPath":".spec.replicas","statusReplicasPath":".status.replicas","labelSelectorPath":".status.selector"}},
         "additionalPrinterColumns":[{"name":"Start","type":"string","jsonPath":".spec.beginsAt"},{"name":"Replicas","type":"integer","jsonPath":".spec.replicas"}]},
        {"name":"v1beta1","served":true,"storage":false,
         "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true,"properties":{"spec":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}}}]}}"#;

/// Creates a server with the Sprinkler CRD.
fn server() -> ApiServer {
    let mut server = crate::http::server();
    let (code, made) = post(&mut server, DEFINITIONS, DEFINITION);
    assert_eq!(code, 201, "{made}");
    server
}

fn sprinkler(name: &str, spec: &str) -> String {
    format!(
        r#"{{"apiVersion":"garden.example/v1","kind":"Sprinkler","metadata":{{"name":"{name}"}},"spec":{spec}}}"#
    )
}

const GOOD: &str = r#"{"beginsAt":"06:30"}"#;

#[test]
fn a_deprecated_version_names_the_one_to_use() {
    let mut server = crate::http::server();
    let text = DEFINITION.replace(r#""storage":false"#, r#""storage":false,"deprecated":true"#);
    assert_eq!(post(&mut server, DEFINITIONS, &text).0, 201);
    let request = HttpRequest::local("GET", &SPRINKLERS.replace("/v1/", "/v1beta1/"));
    let (_, _, response) = ask(&mut server, request);
    let warning = "garden.example/v1beta1 Sprinkler is deprecated; use garden.example/v1 Sprinkler";
    let warned = response.headers.iter().any(|(_, value)| value.contains(warning));
    assert!(warned, "{:?}", response.headers);
}

#[test]
fn a_definition_is_established_and_its_kind_is_discovered() {
    let mut server = server();
    let (_, definition) = get(&mut server, &format!("{DEFINITIONS}/sprinklers.garden.example"));
    let conditions = definition.at(&["status", "conditions"]).expect("conditions").items();
    let kinds: Vec<&str> = conditions.iter().map(|c| text(c, &["type"])).collect();
    assert_eq!(kinds, ["NamesAccepted", "Established"]);
    assert_eq!(text(&definition, &["status", "acceptedNames", "listKind"]), "SprinklerList");
    let (code, list) = get(&mut server, "/apis/garden.example/v1");
    assert_eq!(code, 200);
    let names: Vec<&str> = list
        .get("resources")
        .expect("resources")
        .items()
        .iter()
        .map(|r| text(r, &["name"]))
        .collect();
    assert_eq!(names, ["sprinklers", "sprinklers/scale", "sprinklers/status"]);
}

#[test]
fn objects_are_defaulted_pruned_and_get_a_generation() {
    let mut server = server();
    let spec = r#"{"beginsAt":"06:30","bogus":1}"#;
    let (code, made) = post(&mut server, SPRINKLERS, &sprinkler("a", spec));
    assert_eq!(code, 201, "{made}");
    assert_eq!(made.get("spec").unwrap().to_string(), r#"{"beginsAt":"06:30","replicas":1}"#);
    assert_eq!(made.at(&["metadata", "generation"]), Some(&Json::Int(1)));
    let strict = format!("{SPRINKLERS}?fieldValidation=Strict");
    let (code, refused) = post(&mut server, &strict, &sprinkler("b", spec));
    assert_eq!(code, 400);
    assert_eq!(
        text(&refused, &["message"]),
        "Sprinkler in version \"v1\" cannot be handled as a Sprinkler: strict decoding error: unknown \
         field \"spec.bogus\""
    );
}

fn check(spec: &str, message: &str) {
    let mut server = server();
    let (code, refused) = post(&mut server, SPRINKLERS, &sprinkler("a", spec));
    assert_eq!((code, text(&refused, &["message"])), (422, message), "{spec}");
}

#[test]
fn the_schema_is_enforced() {
    let of = |what: &str| format!("Sprinkler.garden.example \"a\" is invalid: {what}");
    check("{}", &of("spec.beginsAt: Required value"));
    check(
        r#"{"beginsAt":"6:30"}"#,
        &of(
            "spec.beginsAt: Invalid value: \"6:30\": spec.beginsAt in body should match '^[0-2]\\d(:\\d{2}){1,2}$'",
        ),
    );
    check(
        r#"{"beginsAt":"18:00","replicas":9}"#,
        &of(
            "spec.replicas: Invalid value: 9: spec.replicas in body should be less than or equal to 8",
        ),
    );
    check(
        r#"{"beginsAt":"18:00","replicas":"x"}"#,
        &of(
            "[spec.replicas: Invalid value: \"string\": spec.replicas in body must be of type integer: \"string\", \
             .spec.replicas: Invalid value: 0: .spec.replicas accessor error: x is of the type string, expected int64]",
        ),
    );
}

#[test]
fn status_and_scale_are_subresources() {
    let mut server = server();
    post(&mut server, SPRINKLERS, &sprinkler("a", GOOD));
    let patch = |server: &mut ApiServer, path: &str, body: &str| {
        let path = format!("{SPRINKLERS}/a{path}");
        let request = HttpRequest::local("PATCH", &path)
            .header("Content-Type", "application/merge-patch+json")
            .body(body);
        send(server, request)
    };
    let both = r#"{"spec":{"replicas":5},"status":{"replicas":2}}"#;
    let (code, changed) = patch(&mut server, "/status", both);
    assert_eq!(code, 200, "{changed}");
    assert_eq!(changed.at(&["spec", "replicas"]), Some(&Json::Int(1)));
    assert_eq!(changed.at(&["status", "replicas"]), Some(&Json::Int(2)));
    assert_eq!(changed.at(&["metadata", "generation"]), Some(&Json::Int(1)));
    let (code, scale) = patch(&mut server, "/scale", r#"{"spec":{"replicas":4}}"#);
    assert_eq!((code, text(&scale, &["kind"])), (200, "Scale"), "{scale}");
    let (_, now) = get(&mut server, &format!("{SPRINKLERS}/a"));
    assert_eq!(now.at(&["spec", "replicas"]), Some(&Json::Int(4)));
    assert_eq!(now.at(&["metadata", "generation"]), Some(&Json::Int(2)));
}

#[test]
fn another_version_shows_the_same_object() {
    let mut server = server();
    let (_, made) = post(&mut server, SPRINKLERS, &sprinkler("a", GOOD));
    let (code, shown) = get(&mut server, &format!("{}/a", SPRINKLERS.replace("/v1/", "/v1beta1/")));
    assert_eq!((code, text(&shown, &["apiVersion"])), (200, "garden.example/v1beta1"));
    assert_eq!(text(&shown, &["metadata", "uid"]), text(&made, &["metadata", "uid"]));
    assert_eq!(shown.get("spec"), made.get("spec"));
}

#[test]
fn lists_are_applied_item_by_item() {
    let mut server = server();
    let apply = |server: &mut ApiServer, manager: &str, hosts: &str| {
        let spec = format!(r#"{{"beginsAt":"18:00","hosts":{hosts}}}"#);
        let path = format!("{SPRINKLERS}/a?fieldManager={manager}");
        let request = HttpRequest::local("PATCH", &path)
            .header("Content-Type", "application/apply-patch+yaml")
            .body(sprinkler("a", &spec));
        send(server, request)
    };
    assert_eq!(apply(&mut server, "one", r#"[{"name":"x","port":1}]"#).0, 201);
    let (code, both) = apply(&mut server, "two", r#"[{"name":"y","port":2}]"#);
    assert_eq!(code, 200, "{both}");
    assert_eq!(both.at(&["spec", "hosts"]).unwrap().items().len(), 2);
    let (code, refused) = apply(&mut server, "two", r#"[{"name":"x","port":3}]"#);
    assert_eq!(code, 409);
    assert_eq!(
        text(&refused, &["message"]),
        "Apply failed with 1 conflict: conflict with \"one\": .spec.hosts[name=\"x\"].port"
    );
}

#[test]
fn a_table_has_the_definitions_columns() {
    let mut server = server();
    post(&mut server, SPRINKLERS, &sprinkler("a", GOOD));
    let accept = "application/json;as=Table;v=v1;g=meta.k8s.io";
    let (_, table) =
        send(&mut server, HttpRequest::local("GET", SPRINKLERS).header("Accept", accept));
    let row = &table.get("rows").unwrap().items()[0];
    assert_eq!(row.get("cells").unwrap().to_string(), r#"["a","06:30",1]"#);
}

#[test]
fn deleting_a_crd_deletes_its_objects_and_notifies_watches() {
    let mut server = server();
    post(&mut server, SPRINKLERS, &sprinkler("a", GOOD));
    let kind = server.kinds().into_iter().find(|kind| kind.kind == "Sprinkler").expect("served");
    let watch = server.watch(WatchSpec::all(kind), Some(server.revision())).expect("a watch");
    server.take_events();
    let (code, going) = send(
        &mut server,
        HttpRequest::local("DELETE", &format!("{DEFINITIONS}/sprinklers.garden.example")),
    );
    assert_eq!(code, 200, "{going}");
    assert!(server.take_events().iter().any(|(id, _)| *id == watch));
    assert_eq!(get(&mut server, &format!("{DEFINITIONS}/sprinklers.garden.example")).0, 404);
    assert_eq!(get(&mut server, SPRINKLERS).0, 404);
    assert_eq!(post(&mut server, DEFINITIONS, DEFINITION).0, 201);
    assert!(get(&mut server, SPRINKLERS).1.get("items").unwrap().items().is_empty());
}

/// Creates a CRD in its own group. `schema` is the full schema, and `more` adds fields to the
/// version.
fn define(server: &mut ApiServer, schema: &str, more: &str) -> (u16, Json) {
    let definition = format!(
        r#"{{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
            "metadata":{{"name":"things.example.com"}},"spec":{{"group":"example.com","scope":"Cluster",
            "names":{{"plural":"things","singular":"thing","kind":"Thing"}},"versions":[{{"name":"v1",
            "served":true,"storage":true,"schema":{{"openAPIV3Schema":{schema}}}{more}}}]}}}}"#
    );
    post(server, DEFINITIONS, &definition)
}

const THINGS: &str = "/apis/example.com/v1/things";

fn thing(name: &str, rest: &str) -> String {
    format!(
        r#"{{"apiVersion":"example.com/v1","kind":"Thing","metadata":{{"name":"{name}"}}{rest}}}"#
    )
}

fn patch(server: &mut ApiServer, path: &str, kind: &str, body: &str) -> (u16, Json) {
    let kind = format!("application/{kind}");
    send(server, HttpRequest::local("PATCH", path).header("Content-Type", &kind).body(body))
}

const OPEN: &str = r#"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#;

#[test]
fn fields_that_an_open_schema_does_not_name_are_kept() {
    let mut server = crate::http::server();
    define(&mut server, OPEN, "");
    let body = thing("a", r#","num":{"big":9223372036854775807},"list":[{"x":null}]"#);
    let (code, made) = post(&mut server, &format!("{THINGS}?fieldValidation=Strict"), &body);
    assert_eq!(code, 201, "{made}");
    assert_eq!(made.at(&["num", "big"]).and_then(Json::as_i64), Some(i64::MAX));
    let path = format!("{THINGS}/a");
    patch(&mut server, &path, "merge-patch+json", r#"{"num":{"more":1},"list":null}"#);
    let (_, found) = get(&mut server, &path);
    assert_eq!(
        found.get("num").expect("it").to_string(),
        r#"{"big":9223372036854775807,"more":1}"#
    );
    assert!(found.get("list").is_none(), "{found}");
}

#[test]
fn open_fields_are_applied_key_by_key() {
    let mut server = crate::http::server();
    define(&mut server, OPEN, "");
    let mut apply = |manager: &str, rest: &str| {
        let path = format!("{THINGS}/a?fieldManager={manager}");
        patch(&mut server, &path, "apply-patch+yaml", &thing("a", rest))
    };
    assert_eq!(apply("one", r#","any":{"x":1,"y":2}"#).0, 201);
    let (code, both) = apply("two", r#","any":{"z":3}"#);
    assert_eq!(
        (code, both.get("any").expect("it").to_string().as_str()),
        (200, r#"{"x":1,"y":2,"z":3}"#)
    );
    let (code, conflict) = apply("two", r#","any":{"x":9}"#);
    assert_eq!(code, 409);
    assert!(text(&conflict, &["message"]).ends_with(".any.x"), "{conflict}");
    let (_, less) = apply("one", r#","any":{"x":1}"#);
    assert_eq!(less.get("any").expect("it").to_string(), r#"{"x":1,"z":3}"#);
}

#[test]
fn new_defaults_apply_to_stored_objects() {
    let mut server = crate::http::server();
    define(&mut server, OPEN, "");
    post(&mut server, THINGS, &thing("a", ""));
    let add = r#"[{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/properties",
        "value":{"size":{"type":"string","default":"small"}}}]"#;
    let path = format!("{DEFINITIONS}/things.example.com");
    assert_eq!(patch(&mut server, &path, "json-patch+json", add).0, 200);
    assert_eq!(text(&get(&mut server, &format!("{THINGS}/a")).1, &["size"]), "small");
    let (_, list) = get(&mut server, THINGS);
    let item = &list.get("items").expect("items").items()[0];
    assert_eq!((text(item, &["size"]), text(item, &["kind"])), ("small", "Thing"));
    // A value that has been stored stays after its default is removed.
    assert_eq!(patch(&mut server, &format!("{THINGS}/a"), "merge-patch+json", "{}").0, 200);
    let less = r#"[{"op":"remove","path":"/spec/versions/0/schema/openAPIV3Schema/properties/size/default"}]"#;
    assert_eq!(patch(&mut server, &path, "json-patch+json", less).0, 200);
    assert_eq!(text(&get(&mut server, &format!("{THINGS}/a")).1, &["size"]), "small");
}

#[test]
fn selectable_fields_work_in_field_selectors() {
    let mut server = crate::http::server();
    let schema = r#"{"type":"object","properties":{"spec":{"type":"object","properties":{
        "color":{"type":"string"},"size":{"type":"integer"}}}}}"#;
    let more = r#","selectableFields":[{"jsonPath":".spec.color"},{"jsonPath":".spec.size"}]"#;
    define(&mut server, schema, more);
    for (name, color, size) in [("a", "blue", 1), ("b", "red", 1), ("c", "blue", 2)] {
        let spec = format!(r#","spec":{{"color":"{color}","size":{size}}}"#);
        assert_eq!(post(&mut server, THINGS, &thing(name, &spec)).0, 201);
    }
    let mut check = |selector: &str, expected: &str| {
        let (_, list) = get(&mut server, &format!("{THINGS}?fieldSelector={selector}"));
        let items = list.get("items").map_or(&[][..], Json::items).iter();
        let names: Vec<&str> = items.map(|item| text(item, &["metadata", "name"])).collect();
        assert_eq!(names.join(" "), expected, "{selector}: {list}");
    };
    check("spec.color%3Dblue", "a c");
    check("spec.color%3Dblue,spec.size%3D2", "c");
    check("spec.color!%3Dblue", "b");
    let (code, refused) = get(&mut server, &format!("{THINGS}?fieldSelector=spec.other%3Dx"));
    assert_eq!(
        (code, text(&refused, &["message"])),
        (400, "field label not supported: spec.other")
    );
}

#[test]
fn deleting_a_crd_collection_removes_its_kinds() {
    let mut server = crate::http::server();
    define(&mut server, OPEN, "");
    post(&mut server, THINGS, &thing("a", ""));
    let (code, _) = send(&mut server, HttpRequest::local("DELETE", DEFINITIONS));
    assert_eq!(code, 200);
    assert_eq!(get(&mut server, THINGS).0, 404);
    assert!(get(&mut server, DEFINITIONS).1.get("items").expect("items").items().is_empty());
}

#[test]
fn finalizers_of_custom_objects_need_no_domain() {
    let mut server = server();
    let body =
        sprinkler("a", GOOD).replacen(r#""name":"a""#, r#""name":"a","finalizers":["plain"]"#, 1);
    assert_eq!(post(&mut server, SPRINKLERS, &body).0, 201);
}

#[test]
fn published_schemas_are_limited_to_their_openapi_version() {
    let mut server = crate::http::server();
    let schema = r#"{"type":"object","description":"A thing.","properties":{
        "open":{"type":"object","x-kubernetes-preserve-unknown-fields":true,"properties":{"a":{"type":"string"}}},
        "port":{"x-kubernetes-int-or-string":true,"anyOf":[{"type":"integer"},{"type":"string"}]},
        "maybe":{"type":"string","nullable":true,"format":"nonsense"},
        "size":{"type":"string","default":"2030-01-01","format":"date"}}}"#;
    let (code, made) = define(&mut server, schema, "");
    assert_eq!(code, 201, "{made}");
    let definition = |server: &mut ApiServer, path: &str, at: &[&str]| {
        let (_, document) = get(server, path);
        document
            .at(at)
            .and_then(|all| all.get("com.example.v1.Thing"))
            .cloned()
            .expect("it is there")
    };
    let check = |definition: &Json, field: &str, expected: &str| {
        let found = definition.at(&["properties", field]).expect("the field");
        assert_eq!(found.clone().sorted().to_string(), expected, "{field}");
    };
    let old = definition(&mut server, "/openapi/v2", &["definitions"]);
    check(&old, "open", r#"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#);
    check(&old, "port", r#"{"x-kubernetes-int-or-string":true}"#);
    check(&old, "maybe", "{}");
    check(&old, "size", r#"{"format":"date","type":"string"}"#);
    let path = "/openapi/v3/apis/example.com/v1";
    let new = definition(&mut server, path, &["components", "schemas"]);
    check(&new, "maybe", r#"{"nullable":true,"type":"string"}"#);
    check(&new, "size", r#"{"default":"2030-01-01","format":"date","type":"string"}"#);
}
