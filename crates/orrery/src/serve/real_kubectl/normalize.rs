//! Removes the differences between two kubectls that can't matter. Everything else has to be equal.
//!
//! | Ignored | Reason |
//! |---|---|
//! | Requests that only read | The terminal needs no discovery, and polls where the real kubectl watches |
//! | Headers other than `Content-Type`, and protobuf instead of JSON | The server converts the body before it's recorded |
//! | The order of JSON fields, also in the last-applied annotation | Nothing that reads JSON sees it |
//! | The order of query parameters with different names, and `+` for `%20` | The server decodes both alike |
//! | A missing `Content-Type` | It means JSON |
//! | The method that opens a stream | It's GET for WebSocket, and POST for SPDY |
//! | Empty fields of a built-in object, outside a patch | The server decodes both to the same Go value |
//! | A body's namespace if the path has it, and the kind of `DeleteOptions` | The server fills them in |
//! | The clients' clocks, and the random ends of names | See [`VARIABLE_TEXT`] |
//! | The order of the requests and lines of `drain` and `label --list` | It's random in the real kubectl |
//! | The header of a line of klog | It has the time, the process ID and a line of the source |
//! | What an older kubectl sends or prints differently | See [`for_older_kubectl`] |
//!
//! [`DEVIATIONS`] has the differences that do matter a little, and that the terminal keeps on purpose.

use api::json::text_at;
use api::object::Object;
use api::{Decode, Json, KindInfo};
use apiserver::http::HttpRequest;

use super::clients::Run;
use crate::serve::streams;

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The texts that are followed by so many characters which differ from run to run.
const VARIABLE_TEXT: [(&str, usize); 5] = [
    ("node-debugger-node-1-", "x7k2p".len()),
    ("debugger-", "x7k2p".len()),
    ("my-app-", "x7k2p".len()),
    ("restartedAt\":\"", "2026-01-01T00:00:00Z".len()),
    ("lastUpdateTime\":\"", "2026-01-01T00:00:00Z".len()),
];

/// The word of a command line, and the text that is removed from its requests. The headers of
/// kubectl's `debug.rs` and `stream.rs` give the reasons.
const DEVIATIONS: [(&str, &str); 4] = [
    (" --rm ", r#""gracePeriodSeconds":0,"#),
    ("| kubectl debug ", r#""stdinOnce":true,"#),
    (" debug node/", r#""generateName":"node-debugger-node-1-","#),
    (" debug node/", r#","name":"node-debugger-node-1-***""#),
];

/// The part of a [`Run`] that is compared.
pub struct Behavior {
    /// The method, path, query, content type and body of each request that writes.
    pub requests: Vec<String>,
    pub output: Vec<String>,
    pub exit_code: i32,
}

impl Behavior {
    /// Normalizes what either client did, for a comparison with the real kubectl 1.`minor_version`.
    pub fn of(line: &str, run: &Run, minor_version: u32) -> Behavior {
        let mut requests = Vec::new();
        for mut request in run.requests.iter().filter_map(request_line) {
            for (_, text) in DEVIATIONS.iter().filter(|(word, _)| line.contains(word)) {
                request = request.replace(text, "");
            }
            requests.extend(for_older_kubectl(&request, minor_version));
        }

        let lines = run.output.lines().filter_map(|line| for_older_kubectl(line, minor_version));
        let mut output: Vec<String> = lines.map(|line| masked(&without_klog(&line))).collect();

        if line.starts_with("kubectl drain ") || line.starts_with("kubectl label --list ") {
            requests.sort();
            output.sort();
        }
        Behavior { requests, output, exit_code: run.exit_code }
    }
}

/// Describes a request on one line, unless it only reads.
fn request_line(request: &HttpRequest) -> Option<String> {
    let mut parameters: Vec<&str> = request.query.split('&').collect();
    parameters.sort_by_key(|parameter| parameter.split('=').next());
    let target = format!("{}?{}", request.path, parameters.join("&").replace('+', "%20"));

    if streams::is_stream(&request.path) {
        return Some(masked(&format!("STREAM {target}")));
    }
    if request.method == "GET" {
        return None;
    }

    let content_type = request.value("content-type").unwrap_or("application/json");
    Some(masked(&format!("{} {target} {content_type} {}", request.method, body(request))))
}

fn body(request: &HttpRequest) -> String {
    let Ok(mut body) = Json::parse(&request.body) else {
        return String::from_utf8_lossy(&request.body).into_owned();
    };

    if request.method == "DELETE" {
        body.remove("apiVersion");
        body.remove("kind");
    } else if request.method != "PATCH" {
        let namespace = text_at(&body, &["metadata", "namespace"]);
        if request.path.contains(&format!("/namespaces/{namespace}/")) {
            body.entry("metadata").remove("namespace");
        }
        body = as_decoded(body);
    }

    let annotations = body.get_mut("metadata").and_then(|metadata| metadata.get_mut("annotations"));
    if let Some(last_applied) = annotations.and_then(|all| all.get_mut(LAST_APPLIED))
        && let Ok(manifest) = Json::parse(last_applied.as_str().unwrap_or_default().as_bytes())
    {
        *last_applied = manifest.sorted();
    }

    // An Ingress backend's port is the one empty field that decoding keeps.
    body.sorted().to_string().replace(r#","number":0"#, "")
}

/// Returns an object as the server has it after decoding, unless that would hide a mistake in it.
fn as_decoded(body: Json) -> Json {
    let kind = KindInfo::find(text_at(&body, &["apiVersion"]), text_at(&body, &["kind"]));
    let Some(kind) = kind else { return body };

    let mut decode = Decode::new();
    let object = Object::decode(kind, body.clone(), &mut decode);
    if decode.error.is_none() && decode.strict.is_empty() { object.to_json() } else { body }
}

/// Replaces the variable part of each [`VARIABLE_TEXT`] with stars.
fn masked(text: &str) -> String {
    let mut masked = String::new();
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let variable = VARIABLE_TEXT.iter().find_map(|(start, length)| {
            let (variable, after) = rest.strip_prefix(start)?.split_at_checked(*length)?;
            (!variable.contains('"') && !variable.starts_with("node-")).then_some((start, after))
        });
        if let Some((start, after)) = variable {
            masked.extend([start, "***"]);
            rest = after;
        } else {
            masked.push(letter);
            rest = &rest[letter.len_utf8()..];
        }
    }
    masked
}

/// Removes the header from a line of klog. Google's build of kubectl also logs its usage errors.
fn without_klog(line: &str) -> String {
    let message = match line.split_once("] ") {
        Some((header, message)) if header.contains(".go") => message,
        _ => line,
    };
    match message.strip_circumfix("\"command failed\" err=\"", '"') {
        Some(error) => format!("error: {}", error.replace("\\\"", "\"")),
        None => message.into(),
    }
}

/// Rewrites or drops a request or a line of output, if many commands have changed it since kubectl
/// 1.`minor_version`.
fn for_older_kubectl(line: &str, minor_version: u32) -> Option<String> {
    if minor_version < 36 && line.contains("Rolling back will not update") {
        return None;
    }
    if minor_version >= 34 {
        return Some(line.into());
    }

    if let Some((object, origin)) = line.split_once("deleted from ") {
        let (_, note) = origin.split_once(" namespace").unwrap_or_default();
        return Some(format!("{object}deleted{note}"));
    }
    if line.trim() == "creationTimestamp: null" {
        return None;
    }
    let line = line.replace(r#""creationTimestamp":null,"#, "");
    Some(line.replace(r#""creationTimestamp":null"#, ""))
}

#[test]
fn keeps_the_differences_that_matter() {
    let line = |method: &str, target: &str, body: &str| {
        request_line(&HttpRequest::new(method, target).body(body)).unwrap()
    };
    let patch = |body| line("PATCH", "/a", body);
    let pod = |spec: &str| {
        line("POST", "/a", &format!(r#"{{"apiVersion": "v1", "kind": "Pod", "spec": {spec}}}"#))
    };

    assert_eq!(line("PUT", "/a?x=1&y=2", "{}"), line("PUT", "/a?y=2&x=1", "{}"));
    assert_ne!(line("GET", "/a/exec?x=1&x=2", ""), line("GET", "/a/exec?x=2&x=1", ""));
    assert_eq!(patch(r#"{"a": 1, "b": 2}"#), patch(r#"{"b": 2, "a": 1}"#));
    assert_ne!(patch(r#"{"a": [1, 2]}"#), patch(r#"{"a": [2, 1]}"#));
    assert_ne!(patch(r#"{"a": null}"#), patch("{}"));
    assert_ne!(patch(r#"{"$setElementOrder/a": []}"#), patch("{}"));
    assert_eq!(pod(r#"{"hostPID": false}"#), pod("{}"));
    assert_ne!(pod(r#"{"shareProcessNamespace": false}"#), pod("{}"));
    assert_ne!(pod(r#"{"unknown": 1}"#), pod("{}"));
}
