//! Checks what the parser accepts, and its messages.

use api::core::v1::Pod;
use api::json::Json;
use api::object::{Kind as _, Object};
use images::annotation::{ANNOTATION, description};

use crate::parse;

fn check(fields: &str, want: &str) {
    let error = parse(&format!("{{name: app, {fields}}}")).err().unwrap_or_default();
    assert!(error.starts_with(want) && error.is_empty() == want.is_empty(), "{fields}: {error}");
}

#[test]
fn valid_descriptions_are_accepted() {
    check("listens: [80, 53/udp, '127.0.0.1:9'], startsIn: 1.5m, memory: 1Gi, cpu: 0.5", "");
    check("onSigterm: 10s, requires: ['db:5432', 'redis://kv', $(URL)], errorRate: 1", "");
    check("startsIn: 1m30s, runsFor: 0, exitCode: '3', routes: null", "");
    check("routes: [{path: '*', body: '{{Accept}} {{ literal }} {{$A|{{host}}}}'}]", "");
}

#[test]
fn a_wrong_value_names_its_field() {
    check("listens: 80", ".listens must be a list");
    check("listens: [80, 70000]", ".listens[1] must be a port");
    check("startsIn: -1s", ".startsIn must be a duration");
    check("startsIn: 99999h", ".startsIn must be a duration");
    check("requires: [db]", ".requires[0] must be an address");
    check("latency: [2s, 1s]", ".latency must be a duration, or a minimum and a maximum");
    check("routes: [{path: health}]", ".routes[0].path must be a path");
    check("routes: [{path: /, proxy: ['http://a', b]}]", ".routes[0].proxy[1] must be a URL");
    check("routes: [{path: /, when: {}}]", ".routes[0].when must have args or env");
    check("programs: [{output: hi}]", ".programs[0].names is missing");
    check("routes: [{path: /, proxy: api}]", ".routes[0].proxy must be a URL");
    check("routes: [{path: /, onFailure: {}}]", ".routes[0] has onFailure, but no calls");
    check("files: {app.conf: x}", ".files.app.conf must be the absolute path of a file");
    check("like: 'nginx:1.27'", ".like must be a built-in image without a tag");
    check("clients: [sqlplus]", ".clients[0] must be a built-in client");
    check("script: 'while true; do'", ".script must be a shell script: ");
}

#[test]
fn the_traps_of_yaml_are_explained() {
    check("tags: [1.10]", ".tags[0] must be a string; put quotes around a number");
    check("logs: [{error: no database}]", ".logs[0] must be a string; put quotes around");
}

#[test]
fn misspellings_are_not_ignored() {
    check("listen: [80]", ".listen is an unknown field; did you mean \"listens\"?");
    check("routes: [{pth: /}]", ".routes[0].pth is an unknown field; did you mean \"path\"?");
    check("routes: [{status: 200}]", ".routes[0].path is missing");
    check("logs: ['on {{hostname}}']", ".logs[0] has the unknown placeholder {{hostname}}");
}

#[test]
fn sizes_are_limited() {
    check(&format!("logs: [{}]", ["a"; 65].join(", ")), ".logs must be a list of at most 64");
    check(&format!("output: {}", "a".repeat(70_000)), ".output must be at most 64 KiB");
}

fn check_annotation(yaml: &str, want: &str) {
    let mut json = Json::parse(br#"{"spec": {"containers": [{"name": "api"}]}}"#).unwrap();
    json.entry("metadata").entry("annotations").set(ANNOTATION, yaml);
    let pod = Object::decode(Pod::INFO, json, &mut api::Decode::new()).arc::<Pod>().unwrap();

    assert_eq!(description(&pod, "api").unwrap_err(), format!("annotation {ANNOTATION}: {want}"));
}

#[test]
fn a_mistake_in_the_annotation_has_its_line() {
    check_annotation(
        "api:\n  routes:\n  - path: /\n    status: 7\n",
        "api.routes[0].status: must be an integer from 100 to 599 (line 4)",
    );
    check_annotation("api: [a]", "api: must be a mapping (line 1)");
    check_annotation("web: {}", "the Pod has no container named web");
}
