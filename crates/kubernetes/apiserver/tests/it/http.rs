//! Tests of the HTTP API.

mod access;
mod connect;
mod custom;
mod definitions;
mod devices;
mod events;
mod forms;
mod health;
mod identity;
mod limits;
mod lists;
mod managers;
mod policies;
mod refusals;
mod services;
mod sizes;
mod writes;

use api::Json;
use apiserver::ApiServer;
use apiserver::http::{HttpAnswer, HttpRequest, Response};
use base::Instant;

const NOW: Instant = Instant::START;
const MAPS: &str = "/api/v1/namespaces/default/configmaps";

fn server() -> ApiServer {
    let mut server = ApiServer::new(1);
    server.bootstrap(NOW);
    server
}

fn ask(server: &mut ApiServer, request: HttpRequest) -> (u16, Json, Response) {
    match server.http(NOW, &request) {
        HttpAnswer::Response(response) => {
            let json = Json::parse(&response.body).unwrap_or_default();
            (response.code, json, response)
        }
        other => panic!("{other:?}"),
    }
}

/// Sends a request and returns the status code and body.
fn send(server: &mut ApiServer, request: HttpRequest) -> (u16, Json) {
    let (code, json, _) = ask(server, request);
    (code, json)
}

fn get(server: &mut ApiServer, path: &str) -> (u16, Json) {
    send(server, HttpRequest::local("GET", path))
}

fn post(server: &mut ApiServer, path: &str, body: &str) -> (u16, Json) {
    send(server, HttpRequest::local("POST", path).body(body))
}

fn make(server: &mut ApiServer, name: &str, label: &str) {
    let body = format!(
        r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"{name}","labels":{{"l":"{label}"}}}}}}"#
    );
    let (code, json, _) = ask(server, HttpRequest::local("POST", MAPS).body(body));
    assert_eq!(code, 201, "{json}");
}

fn text<'a>(json: &'a Json, path: &[&str]) -> &'a str {
    json.at(path).and_then(Json::as_str).unwrap_or_default()
}

fn names(json: &Json) -> Vec<String> {
    let items = json.get("items").map_or(&[][..], Json::items);
    items.iter().map(|item| text(item, &["metadata", "name"]).to_string()).collect()
}
