//! Tests request tracing and `why`, on the command line and over HTTP.

use crate::server;

use std::process::Command;

use serde_json::Value;
use server::Server;

/// A scenario with cluster DNS.
const SCENARIO: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../content/examples/service.yaml");

/// Runs `orrery trace` and returns its exit code and output.
fn trace(args: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    let out = command.args(["trace", SCENARIO]).args(args).output().expect("the command finishes");
    (out.status.code(), String::from_utf8_lossy(&[out.stdout, out.stderr].concat()).into())
}

/// Sends a request, asserts the response status, and returns the body.
fn ask(server: &Server, method: &str, path: &str, body: &str, status: u16) -> String {
    let answer = server.ask(method, path, body.as_bytes()).expect("an answer");
    assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{path} {body}: {answer}");
    answer.split_once("\r\n\r\n").expect("a head").1.into()
}

#[test]
fn the_command_prints_the_path_as_text_or_json() {
    let (code, text) = trace(&["tcp://10.96.0.10:53", "--from=node/node-1"]);
    assert!(code == Some(0) && text.contains("node-1 sends 10.96.0.10:53 to"), "{text}");
    let (_, text) = trace(&["tcp://10.96.0.10:53", "--from=node/node-1", "--json"]);
    let json: Value = serde_json::from_str(&text).expect("JSON");
    let endpoints = json["endpoints"].as_array().expect("endpoints").iter();
    assert_eq!(endpoints.filter_map(|endpoint| endpoint["probability"].as_f64()).sum::<f64>(), 1.0);
    assert_eq!(json["verdict"], "ACCEPT");
}

#[test]
fn the_command_refuses_a_pod_that_is_not_there() {
    let (code, text) = trace(&["web:80", "--from=nobody"]);
    assert!(code == Some(2) && text.contains("nobody"), "{text}");
}

#[test]
fn the_server_traces_a_request() {
    let server = Server::start("trace", &["--nodes=1"]);
    let question = r#"{"from": {"node": "node-1"}, "to": "http://www.example.com/"}"#;
    let text = ask(&server, "POST", "/orrery/trace", question, 200);
    let json: Value = serde_json::from_str(&text).expect("JSON");
    assert!(json["verdict"] == "ACCEPT" && json["response"]["status"] == 200, "{text}");
    for wrong in ["", "{", "{}", r#"{"from": {"pod": "nobody"}, "to": "web:80"}"#] {
        ask(&server, "POST", "/orrery/trace", wrong, 400);
    }
}

#[test]
fn the_server_explains_a_value() {
    let server = Server::start("why", &["--nodes=1"]);
    let map = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"tea"},"data":{"sort":"green"}}"#;
    ask(&server, "POST", "/api/v1/namespaces/default/configmaps", map, 201);
    let text = ask(&server, "GET", "/orrery/why?object=configmap/tea&field=data.sort", "", 200);
    assert!(text.contains("green") && text.contains("POST"), "{text}");
    ask(&server, "GET", "/orrery/why?object=configmap/coffee&field=data.sort", "", 400);
    ask(&server, "GET", "/orrery/why", "", 400);
}
