//! Subresources that the API server forwards: logs and streams to the kubelet, and `proxy` to a
//! Pod, Service or Node.
//!
//! Upstream: `pkg/registry/core/pod/rest/subresources.go`.
//!
//! Follows the core group's connect handlers: authorizes the request, resolves the container or
//! address, and returns a [`Forward`] or upstream's error.

use api::authentication::v1::UserInfo;
use api::core::v1::{Container, Endpoints, Node, Pod, Service};
use api::object::{Key, Kind};
use api::wire::{failure, not_found};
use base::{Instant, Str, lit};

use super::path::{self, ResourcePath, Target};
use super::query::Query;
use super::{Forward, HttpRequest, Response, bad};
use crate::access::Action;
use crate::admission::dynamic::{Attributes, Operation};
use crate::errors::{self, Refusal};
use crate::registry::{self, Row};
use crate::{ApiServer, Write, go_quoted};
use api::Json;

/// A connect subresource, such as `pods/exec`.
pub(super) struct Connect {
    /// The parent resource.
    of: &'static str,
    /// The subresource name, such as `exec`.
    pub name: &'static str,
    /// The kind of its options, as listed in discovery.
    pub kind: &'static str,
    /// The supported verbs.
    pub verbs: &'static [&'static str],
}

const STREAM: &[&str] = &["create", "get"];
const PROXY: &[&str] = &["create", "delete", "get", "patch", "update"];

static CONNECTS: [Connect; 6] = [
    Connect { of: "nodes", name: "proxy", kind: "NodeProxyOptions", verbs: PROXY },
    Connect { of: "pods", name: "attach", kind: "PodAttachOptions", verbs: STREAM },
    Connect { of: "pods", name: "exec", kind: "PodExecOptions", verbs: STREAM },
    Connect { of: "pods", name: "portforward", kind: "PodPortForwardOptions", verbs: STREAM },
    Connect { of: "pods", name: "proxy", kind: "PodProxyOptions", verbs: PROXY },
    Connect { of: "services", name: "proxy", kind: "ServiceProxyOptions", verbs: PROXY },
];

/// Iterates over the connect subresources of a resource.
pub(super) fn all_of(row: &Row) -> impl Iterator<Item = &'static Connect> {
    let candidate = if row.info.group.is_empty() { row.info.plural } else { "" };
    CONNECTS.iter().filter(move |connect| connect.of == candidate)
}

pub(super) fn of(row: &Row, name: &str) -> Option<&'static Connect> {
    all_of(row).find(|connect| connect.name == name)
}

/// The outcome of an authorized connect request.
pub(super) enum ConnectOutcome {
    Forward(Forward),
    /// A redirect that adds a trailing slash, so that relative links in the proxied page work.
    Redirect(Response),
}

/// Authorizes and resolves a request to a connect subresource.
pub(super) fn answer(
    server: &ApiServer,
    user: &UserInfo,
    request: &HttpRequest,
    row: &'static Row,
    path: &ResourcePath,
    connect: &Connect,
) -> Result<ConnectOutcome, Refusal> {
    let verb = match request.method.as_str() {
        "GET" | "HEAD" => "get",
        "POST" => "create",
        "PUT" => "update",
        "PATCH" => "patch",
        "DELETE" => "delete",
        _ => "",
    };
    let is_proxy_options = request.method.as_str() == "OPTIONS" && connect.name == "proxy";
    if !connect.verbs.contains(&verb) && !is_proxy_options {
        return Err(super::method_not_allowed());
    }

    let action = Action {
        verb,
        resource: row.info.plural,
        subresource: connect.name,
        namespace: &path.namespace,
        name: &path.name,
        ..Action::default()
    };
    server.authorize(user, &action)?;

    let query = Query::parse(&request.query);
    if connect.name == "proxy" {
        return proxy(server, request, row, path);
    }

    // A WebSocket upgrade is a GET, so also require `create`: read access must not allow exec.
    server.authorize(user, &Action { verb: "create", ..action })?;
    forward(server, row, path, &query, connect.name).map(ConnectOutcome::Forward)
}

/// Runs the admission policies and webhooks that match `CONNECT`.
pub(super) fn admit(
    server: &mut ApiServer,
    mut write: Write,
    row: &'static Row,
    path: &ResourcePath,
    connect: &Connect,
    forward: &Forward,
) -> Result<(), Refusal> {
    if !server.has_dynamic_admission(&write, row.info) {
        return Ok(());
    }

    let mut options = Json::object();
    options.set("apiVersion", "v1");
    options.set("kind", connect.kind);
    for (key, value) in &forward.query {
        match key.as_str() {
            "command" => {
                let words = options.get(key).map_or(&[][..], Json::items).iter().cloned();
                options.set("command", words.chain([Json::from(value.as_str())]).collect::<Json>());
            }
            "container" => options.set("container", value.as_str()),
            "stdin" | "stdout" | "stderr" | "tty" if matches!(value.as_str(), "true" | "1") => {
                options.set(key.as_str(), true)
            }
            _ => {}
        }
    }

    let request = Attributes {
        operation: Operation::Connect,
        subresource: connect.name,
        namespace: path.namespace.as_str().into(),
        name: path.name.as_str().into(),
        connect_options: options,
        ..Attributes::new(&write, row, None, None)
    };
    server.admit_dynamically(&mut write, request).map(drop)
}

/// Like [`answer`], but accepts only `exec`, `attach` and `portforward`.
pub(super) fn check(
    server: &ApiServer,
    now: Instant,
    request: &HttpRequest,
) -> Result<Forward, Refusal> {
    let user = server.user_of(now, request)?;
    let Target::Resource(path) = path::parse(&request.path) else {
        return Err(errors::unknown_resource());
    };
    let row = server.find(&path.group, &path.version, &path.resource);
    let found = row.and_then(|row| Some((row, of(row, &path.subresource)?)));
    let (row, connect) = found.ok_or_else(errors::unknown_resource)?;
    match answer(server, &user, request, row, &path, connect)? {
        ConnectOutcome::Forward(forward) if connect.name != "proxy" => Ok(forward),
        _ => Err(errors::unknown_resource()),
    }
}

/// Builds the request to forward to a Pod's kubelet.
pub(super) fn forward(
    server: &ApiServer,
    row: &'static Row,
    path: &ResourcePath,
    query: &Query,
    subresource: &'static str,
) -> Result<Forward, Refusal> {
    let object = server
        .stored(row, &path.namespace, &path.name)
        .ok_or_else(|| not_found(row.info, &path.name))?;
    let pod = object.get::<Pod>().ok_or_else(errors::unknown_resource)?;

    let mut pairs = query.pairs.clone();
    if subresource != "portforward" {
        let name = container(pod, query.text("container"))?;
        pairs.retain(|(key, _)| key != "container");
        pairs.push((lit!("container"), name));
    }
    if pod.spec.node_name.is_empty() {
        return Err(bad(format!("pod {} does not have a host assigned", path.name)));
    }

    Ok(Forward {
        node: pod.spec.node_name.clone(),
        pod: Key::new(path.namespace.as_str(), path.name.as_str()),
        what: subresource.into(),
        query: pairs,
    })
}

/// Resolves the name of the target container.
fn container(pod: &Pod, requested: &str) -> Result<Str, Refusal> {
    let spec = &pod.spec;
    let names_of = |list: &[Container]| {
        list.iter().map(|container| container.name.clone()).collect::<Vec<Str>>()
    };
    let ephemeral =
        spec.ephemeral_containers.iter().map(|container| container.name.clone()).collect();
    let names = [names_of(&spec.init_containers), names_of(&spec.containers), ephemeral].concat();

    let pod_name = &pod.metadata.name;
    if !requested.is_empty() {
        let known = names.iter().any(|name| *name == requested);
        let text = || bad(format!("container {requested} is not valid for pod {pod_name}"));
        return known.then(|| requested.into()).ok_or_else(text);
    }

    if let [only] = &spec.containers[..] {
        return Ok(only.name.clone());
    }
    let names: Vec<&str> = names.iter().map(Str::as_str).collect();
    Err(bad(format!(
        "a container name must be specified for pod {pod_name}, choose one of: [{}]",
        names.join(" ")
    )))
}

/// Resolves the target URL of a proxy request, including the path and query after `/proxy`.
fn proxy(
    server: &ApiServer,
    request: &HttpRequest,
    row: &'static Row,
    path: &ResourcePath,
) -> Result<ConnectOutcome, Refusal> {
    let address = match row.info.kind {
        "Pod" => pod_address(server, row, path)?,
        "Service" => service_address(server, row, path)?,
        _ => node_address(server, row, path)?,
    };

    // Skip `api`, the version, the namespace if any, the resource, the name and the subresource.
    let segments = if row.info.namespaced { 7 } else { 5 };
    let rest = beyond(&request.path, segments);
    let query = match request.query.as_str() {
        "" => String::new(),
        text => format!("?{text}"),
    };

    if rest.is_empty() && matches!(request.method.as_str(), "GET" | "HEAD") {
        let location = format!("{}/{query}", request.path);
        return Ok(ConnectOutcome::Redirect(Response {
            code: 301,
            headers: vec![(lit!("Location"), location.into())],
            body: Vec::new(),
        }));
    }

    let rest = if rest.is_empty() { "/" } else { rest };
    Ok(ConnectOutcome::Forward(Forward {
        node: address.node,
        pod: Key::new(path.namespace.as_str(), path.name.as_str()),
        what: lit!("proxy"),
        query: vec![(lit!("url"), format!("{}{rest}{query}", address.url).into())],
    }))
}

/// Returns the undecoded rest of a path after `segments` segments.
fn beyond(path: &str, segments: usize) -> &str {
    (0..segments).fold(path, |rest, _| {
        let rest = rest.trim_start_matches('/');
        &rest[rest.find('/').unwrap_or(rest.len())..]
    })
}

/// The target of a proxy request.
struct Address {
    /// The target's node, or empty if it is unknown.
    node: Str,
    /// `http://10.244.1.2:80`
    url: String,
}

impl Address {
    fn new(scheme: &str, ip: &str, port: &str, node: &Str) -> Address {
        let scheme = if scheme.is_empty() { "http" } else { scheme };
        let host = if ip.contains(':') { format!("[{ip}]") } else { ip.to_string() };
        let port = if port.is_empty() { String::new() } else { format!(":{port}") };
        Address { node: node.clone(), url: format!("{scheme}://{host}{port}") }
    }
}

/// Splits `web`, `web:80` or `https:web:443` into scheme, name and port.
fn parts<'a>(path: &'a ResourcePath, kind: &str) -> Result<[&'a str; 3], Refusal> {
    let parts: Vec<&str> = path.name.split(':').collect();
    let found = match parts[..] {
        [name] => Some(["", name, ""]),
        [name, port] => Some(["", name, port]),
        [scheme @ ("" | "http" | "https"), name, port] => Some([scheme, name, port]),
        _ => None,
    };
    found
        .filter(|parts| !parts[1].is_empty())
        .ok_or_else(|| bad(format!("invalid {kind} request {}", go_quoted(&path.name))))
}

fn pod_address(server: &ApiServer, row: &Row, path: &ResourcePath) -> Result<Address, Refusal> {
    let [scheme, name, port] = parts(path, "pod")?;
    let object = server.stored(row, &path.namespace, name);
    let pod = object.and_then(|object| object.get::<Pod>());
    let pod = pod.ok_or_else(|| not_found(row.info, name))?;
    if pod.status.pod_ip.is_empty() {
        return Err(bad("address not allowed"));
    }

    let first = pod.spec.containers.iter().find_map(|container| container.ports.first());
    let port = match (port, first) {
        ("", Some(first)) => first.container_port.to_string(),
        (port, _) => port.to_string(),
    };
    Ok(Address::new(scheme, &pod.status.pod_ip, &port, &pod.spec.node_name))
}

fn service_address(server: &ApiServer, row: &Row, path: &ResourcePath) -> Result<Address, Refusal> {
    let [scheme, name, port] = parts(path, "service")?;
    let object = server.stored(row, &path.namespace, name);
    let service = object.and_then(|object| object.get::<Service>());
    let service = service.ok_or_else(|| not_found(row.info, name))?;

    let unavailable = |text: String| failure(503, "ServiceUnavailable", text);
    let port = match port.parse::<i32>() {
        Err(_) => port,
        Ok(number) => {
            let known = service.spec.ports.iter().find(|port| port.port == number);
            known.map(|port| &port.name).ok_or_else(|| {
                let name = go_quoted(name);
                unavailable(format!("no service port {number} found for service {name}"))
            })?
        }
    };

    // The proxy connects to a ready endpoint directly, not through the cluster IP.
    let row = registry::of(Endpoints::INFO).expect("registered");
    let object = server.stored(row, &path.namespace, name);
    let subsets =
        object.and_then(|object| object.get::<Endpoints>()).map(|endpoints| &endpoints.subsets);
    let found = subsets.into_iter().flatten().find_map(|subset| {
        let port = subset.ports.iter().find(|candidate| candidate.name == port)?;
        let address = subset.addresses.first()?;
        let node = address.node_name.clone().unwrap_or_default();
        Some(Address::new(scheme, &address.ip, &port.port.to_string(), &node))
    });
    let text = || unavailable(format!("no endpoints available for service {}", go_quoted(name)));
    found.ok_or_else(text)
}

/// The port that kubelets listen on.
const KUBELET_PORT: &str = "10250";

fn node_address(server: &ApiServer, row: &Row, path: &ResourcePath) -> Result<Address, Refusal> {
    let [scheme, name, port] = parts(path, "node")?;
    let object = server.stored(row, "", name);
    let node = object.and_then(|object| object.get::<Node>());
    let node = node.ok_or_else(|| not_found(row.info, name))?;
    let candidate = node.status.addresses.iter().find(|address| address.type_ == "InternalIP");
    let ip = candidate.map(|address| &address.address).ok_or_else(|| bad("address not allowed"))?;
    let is_kubelet = port.is_empty() || port == KUBELET_PORT;
    let (scheme, port) = if is_kubelet { ("https", KUBELET_PORT) } else { (scheme, port) };
    Ok(Address::new(scheme, ip, port, &node.metadata.name))
}
