//! The API server's HTTP handlers, which turn requests into responses without doing any I/O.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/server/handler.go`.
//!
//! Known deviations:
//! - Only JSON and YAML are supported. CBOR and protobuf are rejected as unknown media types, but
//!   the native host converts protobuf before it gets here.

mod body;
mod connect;
mod discovery;
mod health;
mod metrics;
mod negotiate;
mod openapi;
mod openapi_custom;
mod openapi_texts;
mod patch_body;
mod path;
mod query;
mod render;
mod resource;
mod stream;

use api::Json;
use api::authentication::v1::UserInfo;
use api::meta::v1::{ListMeta, Status};
use api::object::{Key, Object};
use api::wire::{Cause, Trigger};
use base::{BTreeSet, Instant, Str, lit};

use crate::access::{self, Action};
use crate::errors::{self, Refusal};
use crate::{ApiServer, Needs};

pub use crate::http_request::HttpRequest;
pub use negotiate::{Format, accepted};
pub(crate) use resource::subresource_name;
pub use stream::Stream;

impl HttpRequest {
    /// Returns a decoded query parameter, or an empty string if it is absent.
    pub fn parameter(&self, name: &str) -> String {
        query::Query::parse(&self.query).text(name).to_owned()
    }

    /// Serializes the request's credentials, impersonation headers and user agent, one header per
    /// line, for the command log.
    pub fn identity(&self) -> String {
        let mut text = String::new();
        let mut add = |name: &str, value: &str| {
            text.push_str(&format!("{name}: {}\n", value.replace(['\r', '\n'], " ")));
        };
        for (name, value) in &self.headers {
            let name = name.to_ascii_lowercase();
            if name == "user-agent" {
                // The name before the slash is the field manager.
                add(&name, value.split('/').next().unwrap_or_default());
            } else if name.starts_with("impersonate-") {
                add(&name, value);
            }
        }
        for (name, value) in access::replay_headers(self) {
            add(name, &value);
        }
        text
    }

    /// Adds the headers saved by [`HttpRequest::identity`]. They restore the user only on a
    /// [`HttpRequest::local`] request.
    pub fn identified(mut self, identity: &str) -> HttpRequest {
        let lines = identity.lines().filter_map(|line| line.split_once(": "));
        self.headers.extend(lines.map(|(name, value)| (name.into(), value.into())));
        self
    }
}

/// The result of handling an HTTP request.
#[derive(Debug)]
pub enum HttpAnswer {
    /// A complete response.
    Response(Response),
    /// An open watch. The host sends `first`, then each event of `id` encoded with
    /// [`ApiServer::frame`], and calls [`ApiServer::unwatch`] on disconnect or timeout.
    Watch(Stream),
    /// A request to forward to the node's kubelet, or over the cluster network if `what` is
    /// `proxy`.
    Kubelet(Forward),
}

/// A complete response.
#[derive(Clone, Debug, Default)]
pub struct Response {
    /// The status code.
    pub code: u16,
    /// Header names and values, `Warning` headers included.
    pub headers: Vec<(Str, Str)>,
    /// The body.
    pub body: Vec<u8>,
}

/// An authorized request that the API server forwards to a kubelet or a proxy target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forward {
    /// The target's node.
    pub node: Str,
    /// The target Pod or, for `proxy`, the object named in the path.
    pub pod: Key,
    /// `log`, `exec`, `attach`, `portforward` or `proxy`.
    pub what: Str,
    /// The decoded query, with `container` resolved. For `proxy` it holds only `url`, the target
    /// that receives the request's method and body.
    pub query: Vec<(Str, Str)>,
}

/// A response before serialization.
pub(crate) struct Reply {
    pub code: u16,
    pub warnings: Vec<String>,
    pub content: Content,
}

pub(crate) enum Content {
    /// A Status, Table, partial object or non-resource document.
    Json(Json),
    /// A full object. JSON responses serialize it directly, without building a tree.
    Object(Object),
    /// A list of full objects, also serialized directly.
    List(List),
    /// The JSON Web Key Set, which has its own content type.
    Keys(Json),
    /// Plain text.
    Text(String),
}

/// A list response before serialization.
pub(crate) struct List {
    pub kind: String,
    pub api_version: String,
    pub metadata: Json,
    pub items: Vec<Object>,
    /// Whether each item includes `kind` and `apiVersion`, as custom resources do.
    pub kind_in_items: bool,
}

impl List {
    fn write(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(b"{\"kind\":");
        api::json::write_str(&self.kind, out);
        out.extend_from_slice(b",\"apiVersion\":");
        api::json::write_str(&self.api_version, out);
        out.extend_from_slice(b",\"metadata\":");
        self.metadata.write(out);
        out.extend_from_slice(b",\"items\":[");
        for (i, item) in self.items.iter().enumerate() {
            if i == 1 {
                // Estimate the total size from the first item.
                out.reserve(out.len() * self.items.len());
            }
            if i > 0 {
                out.push(b',');
            }
            match self.kind_in_items {
                true => item.write(out),
                false => item.write_item(out),
            }
        }
        out.extend_from_slice(b"]}");
    }

    fn to_json(&self) -> Json {
        let items = self.items.iter().map(|object| {
            let mut item = object.to_json();
            if !self.kind_in_items {
                item.remove("kind");
                item.remove("apiVersion");
            }
            item
        });
        let items = items.collect();
        render::list_document(&self.kind, &self.api_version, self.metadata.clone(), items)
    }
}

impl ApiServer {
    /// Authenticates, authorizes and handles an HTTP request.
    pub fn http(&mut self, now: Instant, request: &HttpRequest) -> HttpAnswer {
        let target = path::parse(&request.path);
        let query = query::Query::parse(&request.query);

        self.begin_report(resource::report_of(self, request, &target, &query));
        let outcome = match (self.user_of(now, request), &target) {
            (Err(status), _) => Err(status),
            (Ok(user), path::Target::Resource(target)) => {
                let outcome = resource::answer(self, now, user, request, target, &query);

                // A request that reached its verb has ended its report already.
                self.end_report(outcome.as_ref().map(|_| 200));
                match outcome {
                    Ok(resource::Outcome::Reply(reply)) => Ok(reply),
                    Ok(resource::Outcome::Watch(stream)) => return HttpAnswer::Watch(stream),
                    Ok(resource::Outcome::Kubelet(forward)) => {
                        return HttpAnswer::Kubelet(forward);
                    }
                    Ok(resource::Outcome::Response(response)) => {
                        return HttpAnswer::Response(response);
                    }
                    Err(status) => Err(status),
                }
            }
            (Ok(user), path::Target::Other(segments)) => {
                if let Err(status) = self.authorize_path(&user, request) {
                    Err(status)
                } else if request.method != "GET" && request.method != "HEAD" {
                    Err(method_not_allowed())
                } else {
                    other(self, request, segments, &query)
                }
            }
        };

        self.end_report(outcome.as_ref().map(|reply| reply.code));

        let format = negotiate::encoding(request);
        let response = match outcome {
            Ok(reply) => finish(reply, format),
            Err(status) => finish(of_status(&status), format),
        };
        HttpAnswer::Response(match request.path.starts_with("/openapi/") {
            true => with_etag(request, response),
            false => response,
        })
    }

    /// Authorizes an `exec`, `attach` or `portforward` request without opening the stream. The
    /// error is the response to send.
    pub fn allows_stream(&self, now: Instant, request: &HttpRequest) -> Result<Forward, Response> {
        connect::check(self, now, request).map_err(|status| refusal(request, &status))
    }

    /// Encodes a watch event in the stream's format, including the trailing newline.
    pub fn frame(&self, now: Instant, stream: &Stream, event: &api::wire::WatchEvent) -> Vec<u8> {
        stream::frame(now, stream, event)
    }

    /// Returns a bookmark event if one is due. All pending events must have been sent first.
    pub fn bookmark(&self, now: Instant, stream: &mut Stream) -> Option<Vec<u8>> {
        let is_due = stream.takes_bookmark(now)
            && !self.converted_watches.get(&stream.id).is_some_and(|watch| watch.is_behind());
        is_due.then(|| stream::bookmark(stream.kind, self.revision(), false))
    }

    /// Authorizes a request for a non-resource URL.
    fn authorize_path(&self, user: &UserInfo, request: &HttpRequest) -> Result<(), Refusal> {
        let method = request.method.to_ascii_lowercase();
        let verb = if method == "head" { "get" } else { &method };
        let path = if request.path.is_empty() { "/" } else { &request.path };
        self.authorize(user, &Action { verb, path, ..Action::default() })
    }

    pub(crate) fn cause_of_request(request: &HttpRequest, manager: &str) -> Cause {
        let trigger = Trigger::Command(request.command);
        request.cause.clone().unwrap_or_else(|| Cause { actor: manager.into(), trigger })
    }
}

impl Needs {
    /// Returns the etcd access that an HTTP request requires.
    pub fn of_http(request: &HttpRequest) -> Needs {
        needs(request)
    }
}

fn needs(request: &HttpRequest) -> Needs {
    /// Subresources that are forwarded or that return something that is not stored.
    const PASSED_ON: [&str; 5] = ["exec", "attach", "portforward", "proxy", "token"];
    let path::Target::Resource(target) = path::parse(&request.path) else { return Needs::Nothing };
    let query = query::Query::parse(&request.query);

    match request.method.as_str() {
        "GET" | "HEAD" => {
            let from_cache = !query.text("resourceVersion").is_empty();
            let watches = target.watch || query.flag("watch");
            if from_cache || watches { Needs::Nothing } else { Needs::Read }
        }
        _ if target.resource.ends_with("reviews") => Needs::Nothing,
        _ if PASSED_ON.contains(&target.subresource.as_str()) => Needs::Read,
        _ if query.has("dryRun") => Needs::Read,
        _ => Needs::Write,
    }
}

/// Serves non-resource URLs.
fn other(
    server: &ApiServer,
    request: &HttpRequest,
    segments: &[String],
    query: &query::Query,
) -> Result<Reply, Refusal> {
    let names: Vec<&str> = segments.iter().map(String::as_str).collect();
    let found = match names.as_slice() {
        [] => Some(discovery::paths(server)),
        ["version"] => Some(discovery::version()),
        ["healthz" | "livez" | "readyz", ..] => return Ok(health::answer(server, &names, query)),
        ["metrics"] => return Ok(text(200, health::metrics(server))),
        ["openapi", rest @ ..] => openapi::answer(server, rest),
        ["api" | "apis", ..] => discovery::answer(server, request, &names),
        [".well-known", "openid-configuration"] => Some(discovery::openid()),
        ["openid", "v1", "jwks"] => Some(discovery::keys()),
        _ => None,
    };
    match found {
        Some(content) => Ok(Reply { code: 200, warnings: Vec::new(), content }),
        None => Ok(text(404, "404 page not found\n".into())),
    }
}

fn text(code: u16, text: String) -> Reply {
    Reply { code, warnings: Vec::new(), content: Content::Text(text) }
}

fn method_not_allowed() -> Refusal {
    let text = "the server does not allow this method on the requested resource";
    let mut status = api::wire::failure(405, "MethodNotAllowed", text);
    status.details = Some(Box::default());
    status
}

/// Wraps a Status in a response.
pub(crate) fn of_status(status: &Status) -> Reply {
    let code = status.code.filter(|code| *code > 0).unwrap_or(200) as u16;
    Reply { code, warnings: Vec::new(), content: Content::Json(status_json(status)) }
}

pub(crate) fn status_json(status: &Status) -> Json {
    let mut status = status.clone();
    status.kind = lit!("Status");
    status.api_version = lit!("v1");
    let meta = status.metadata.get_or_insert_with(|| Box::new(ListMeta::default()));
    let meta = api::Value::to_json(&**meta);
    let mut json = api::Value::to_json(&status);
    json.set("metadata", meta);
    if status.code == Some(0) {
        json.remove("code");
    }

    if let Some(details) = json.get_mut("details") {
        if let Some(Json::Array(causes)) = details.get_mut("causes") {
            causes.iter_mut().for_each(|cause| in_order(cause, &["reason", "message", "field"]));
        }
        in_order(details, &["name", "group", "kind", "uid", "causes", "retryAfterSeconds"]);
    }
    let last = ["metadata", "status", "message", "reason", "details", "code"];
    in_order(&mut json, &[&["kind", "apiVersion"], &last[..]].concat());
    json
}

/// Reorders an object's fields to match upstream's Go type.
fn in_order(json: &mut Json, names: &[&str]) {
    base::sort::by_key(json.fields_mut(), |(key, _)| names.iter().position(|name| key == name));
}

/// Encodes an error raised by the host in the format that the client accepts.
pub fn refusal(request: &HttpRequest, status: &Status) -> Response {
    finish(of_status(status), negotiate::encoding(request))
}

fn tree(content: Content) -> Json {
    match content {
        Content::Json(json) | Content::Keys(json) => json,
        Content::Object(object) => object.to_json(),
        Content::List(list) => list.to_json(),
        Content::Text(text) => Json::Str(text.into()),
    }
}

fn finish(reply: Reply, format: negotiate::Encoding) -> Response {
    let mut headers: Vec<(Str, Str)> = Vec::new();
    let json_type = match &reply.content {
        // Clients recognize aggregated discovery only by this content type.
        Content::Json(json)
            if json.get("kind").and_then(Json::as_str) == Some("APIGroupDiscoveryList") =>
        {
            lit!("application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList")
        }
        _ => lit!("application/json"),
    };

    let (content_type, body) = match (reply.content, format) {
        (Content::Keys(json), _) => {
            (lit!("application/jwk-set+json"), json.to_string().into_bytes())
        }
        (Content::Text(text), _) => (lit!("text/plain; charset=utf-8"), text.into_bytes()),
        (content, negotiate::Encoding::Json { pretty }) => {
            let mut body = Vec::with_capacity(1024);
            match content {
                Content::Object(object) => object.write(&mut body),
                Content::List(list) => list.write(&mut body),
                other => tree(other).write(&mut body),
            }
            // The fields stay in the order in which Go writes them.
            if pretty && let Ok(tree) = Json::parse(&body) {
                body.clear();
                tree.write_indented(&mut body);
            }
            body.push(b'\n');
            (json_type, body)
        }
        (content, negotiate::Encoding::Yaml) => {
            (lit!("application/yaml"), manifest::to_yaml(&tree(content)).into_bytes())
        }
    };

    headers.push((lit!("Content-Type"), content_type));
    headers.push((lit!("Cache-Control"), lit!("no-cache, private")));
    for warning in truncate_warnings(&reply.warnings) {
        headers.push((lit!("Warning"), warning_header(&warning).into()));
    }
    Response { code: reply.code, headers, body }
}

/// Adds an `ETag`, and drops the body if the client's cached copy is current.
fn with_etag(request: &HttpRequest, mut response: Response) -> Response {
    if response.code != 200 {
        return response;
    }
    let tag = format!("\"{}\"", openapi::digest(&response.body));
    if request.value("if-none-match").is_some_and(|known| known.split(", ").any(|k| k == tag)) {
        response.code = 304;
        response.body = Vec::new();
    }
    response.headers.push((lit!("Etag"), tag.into()));
    response
}

/// Deduplicates warnings and, if they are too long, truncates each one and the list.
fn truncate_warnings(warnings: &[String]) -> Vec<String> {
    const ALL_MAX: usize = 4 * 1024;
    const EACH_MAX: usize = 256;
    let mut seen = BTreeSet::new();
    let unique: Vec<&String> = warnings.iter().filter(|w| seen.insert(w.as_str())).collect();
    let total_length: usize = unique.iter().map(|warning| warning.chars().count()).sum();
    if total_length <= ALL_MAX {
        return unique.into_iter().cloned().collect();
    }

    let truncated = unique.into_iter().map(|warning| warning.chars().take(EACH_MAX).collect());
    let mut remaining = ALL_MAX;
    truncated
        .take_while(|warning: &String| {
            let length = warning.chars().count();
            let fits = length <= remaining;
            remaining -= length.min(remaining);
            fits
        })
        .collect()
}

/// Returns the value of a `Warning` header: `299 - "text"`, with quotes and backslashes escaped.
pub fn warning_header(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"").replace(['\n', '\r'], " ");
    format!("299 - \"{escaped}\"")
}

pub(crate) fn not_acceptable() -> Refusal {
    let text = "only the following media types are accepted: application/json, application/yaml, \
        application/vnd.kubernetes.protobuf";
    errors_with(406, "NotAcceptable", text)
}

pub(crate) fn unsupported_media_type(accepted: &str) -> Refusal {
    let text = format!(
        "the body of the request was in an unknown format - accepted media types include: {accepted}"
    );
    errors_with(415, "UnsupportedMediaType", &text)
}

fn errors_with(code: i32, reason: &str, text: &str) -> Refusal {
    api::wire::failure(code, reason, text)
}

pub(crate) fn bad(text: impl Into<Str>) -> Refusal {
    errors::bad_request(text)
}
