//! The Gateway API routing table: attaches HTTPRoutes to Gateways and matches requests to rules.

use std::cmp::Reverse;
use std::sync::Arc;

use api::Key;
use api::json::Json;
use api::meta::v1::ObjectMeta;
use api::selector::Selector;
use base::posix_regex::Regex;
use base::{BTreeMap, Str, lit};
use network::refusal::FOUND_MAX;
use network::{HttpRequest, Mismatch, Miss};

use super::filter::Filter;
use super::references::{References, target};
use super::{GATEWAY, GROUP, ROUTE, text};
use crate::ingress::refusals;
use crate::ingress::routes::{Backend, PortRef, is_below};

/// A prime stride through the total weight. It interleaves the backends while keeping their shares
/// exact over a full cycle.
pub(crate) const STRIDE: usize = 7_919;

/// An object of the Gateway API as the table reads it.
#[derive(Clone, Copy, Debug)]
pub struct ObjectView<'a> {
    /// The object's metadata.
    pub meta: &'a ObjectMeta,
    /// The object's spec.
    pub spec: &'a Json,
}

/// The reason and message of a failed condition.
pub type Problem = (&'static str, String);

/// A Gateway listener.
#[derive(Clone, Debug)]
pub struct Listener {
    /// The listener's name.
    pub name: Str,
    /// The port.
    pub port: i64,
    /// Whether the protocol is HTTPS.
    pub tls: bool,
    /// The host, or `*.example.com`; empty for all.
    pub host: Str,
    /// The Secret with its certificate.
    pub secret: Option<Key>,
    /// Why the listener is invalid, if it is.
    pub problem: Option<Problem>,
    /// The number of attached routes.
    pub routes: usize,
    from: Namespaces,
}

#[derive(Clone, Debug)]
enum Namespaces {
    Same,
    All,
    Selected(Selector),
}

/// A route's status for one of its parents.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The route's `parentRef`.
    pub parent: Json,
    /// Why the Gateway doesn't accept the route.
    pub refused: Option<Problem>,
    /// Why one of the route's references can't be resolved.
    pub unresolved: Option<Problem>,
}

/// One rule of an HTTPRoute.
#[derive(Clone, Debug)]
pub struct Rule {
    /// The HTTPRoute.
    pub route: Key,
    /// The rule's index in the HTTPRoute.
    pub number: usize,
    /// The weighted backends.
    pub targets: Vec<Target>,
    /// The filters to apply before forwarding.
    pub filters: Vec<Filter>,
}

/// A weighted backend.
#[derive(Clone, Debug)]
pub struct Target {
    /// The backend, or `None` if the reference can't be resolved.
    pub backend: Option<Backend>,
    /// The backend's relative weight.
    pub weight: usize,
}

impl Rule {
    /// Picks the backend for the rule's request number `turn`.
    pub fn choose(&self, turn: usize) -> Option<&Target> {
        let sum: usize = self.targets.iter().map(|target| target.weight).sum();
        let mut offset = turn.wrapping_mul(STRIDE).checked_rem(sum)?;
        self.targets.iter().find(|target| {
            let is_chosen = offset < target.weight;
            offset = offset.saturating_sub(target.weight);
            is_chosen
        })
    }
}

#[derive(Clone, Debug)]
enum Value {
    Is(Str),
    Like(Regex),
}

impl Value {
    fn new(matcher: &Json) -> Option<Value> {
        let value = text(matcher, "value");
        if text(matcher, "type") == "RegularExpression" {
            return Regex::new(&format!("^({value})$"), false).ok().map(Value::Like);
        }
        Some(Value::Is(value))
    }

    fn fits(&self, actual: &str) -> bool {
        match self {
            Value::Is(value) => value == actual,
            Value::Like(pattern) => pattern.is_match(actual),
        }
    }
}

/// One match of a rule for one host.
#[derive(Clone, Debug)]
struct Entry {
    attachment: Attachment,
    /// The match's index in its rule.
    number: usize,
    exact: bool,
    /// Exact or a prefix; a pattern takes its place where there is one.
    path: Str,
    pattern: Option<Regex>,
    method: Str,
    headers: Vec<(Str, Value)>,
    query: Vec<(Str, Value)>,
    rule: Arc<Rule>,
}

impl Entry {
    fn has_host(&self, host: &str) -> bool {
        let own = &self.attachment.host;
        own.is_empty() || own == host || covers(own, host)
    }

    /// Checks a request for `host` against the match, and returns the first difference.
    fn check(&self, request: &HttpRequest, host: &str) -> Result<(), Mismatch> {
        if !self.has_host(host) {
            return Err(Mismatch::Host);
        }

        let path = match request.bare_path() {
            "" => "/",
            path => path,
        };
        let path_fits = match &self.pattern {
            Some(pattern) => pattern.is_match(path),
            None if self.exact => path == self.path,
            None => is_below(path, &self.path),
        };
        if !path_fits {
            let is_near = self.pattern.is_none() && path.starts_with(self.path.as_str());
            return Err(if is_near { Mismatch::PathType } else { Mismatch::Path });
        }

        let header = |(name, value): &(Str, Value)| {
            request.header(name).is_some_and(|actual| value.fits(actual))
        };
        let query = request.path.split_once('?').map_or("", |(_, query)| query);
        let parameter = |(name, value): &(Str, Value)| {
            let mut pairs = query.split('&').map(|pair| pair.split_once('=').unwrap_or((pair, "")));
            pairs.any(|(param, actual)| param == name.as_str() && value.fits(actual))
        };

        if self.attachment.tls != request.tls {
            Err(Mismatch::Scheme)
        } else if !self.method.is_empty() && self.method != request.method {
            Err(Mismatch::Method)
        } else if !self.headers.iter().all(header) {
            Err(Mismatch::Header)
        } else if !self.query.iter().all(parameter) {
            Err(Mismatch::Query)
        } else {
            Ok(())
        }
    }

    /// Records a difference with the field of the route, or of its listener, that makes it.
    fn miss(&self, mismatch: Mismatch) -> Miss {
        let Attachment { gateway, listener, host, is_listeners_host, .. } = &self.attachment;
        let of_listener = |field| (GATEWAY, gateway, format!("spec.listeners[{listener}].{field}"));
        let of_match = |field| {
            let field =
                format!("spec.rules[{}].matches[{}].{field}", self.rule.number, self.number);
            (ROUTE, &self.rule.route, field)
        };

        let (kind, object, field) = match mismatch {
            Mismatch::Host if *is_listeners_host => of_listener("hostname"),
            Mismatch::Host => (ROUTE, &self.rule.route, "spec.hostnames".into()),
            Mismatch::Scheme => of_listener("protocol"),
            Mismatch::Method => of_match("method"),
            Mismatch::Header => of_match("headers"),
            Mismatch::Query => of_match("queryParams"),
            _ => of_match("path"),
        };
        Miss { rule: refusals::rule(kind, object, host, &self.path), field: field.into(), mismatch }
    }
}

/// All routes of a controller's Gateways.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The matches, in precedence order.
    entries: Vec<Entry>,
    listeners: BTreeMap<Key, Vec<Listener>>,
    verdicts: BTreeMap<Key, Vec<Verdict>>,
}

impl Table {
    /// Builds the table for these Gateways.
    pub fn new(
        gateways: &[ObjectView<'_>],
        routes: &[ObjectView<'_>],
        references: References<'_>,
    ) -> Table {
        let mut table = Table::default();
        for gateway in gateways {
            let listeners = gateway.spec.get("listeners").into_iter().flat_map(Json::items);
            let listeners = listeners
                .map(|listener_spec| listener(gateway.meta, listener_spec, references))
                .collect();
            table.listeners.insert(Key::of(gateway.meta), listeners);
        }

        let mut routes = routes.to_vec();
        base::sort::by_key(&mut routes, |route| {
            (route.meta.creation_timestamp, Key::of(route.meta))
        });
        for route in routes {
            table.add(route, references);
        }

        // The most specific match comes first. On a tie, the older route wins.
        base::sort::by_key(&mut table.entries, |entry| {
            let host = &entry.attachment.host;
            let host = (!host.starts_with('*') && !host.is_empty(), host.len());
            let kind = if entry.exact { 2 } else { usize::from(entry.pattern.is_some()) };
            let matchers = (!entry.method.is_empty(), entry.headers.len(), entry.query.len());
            Reverse((host, kind, entry.path.len(), matchers))
        });
        table
    }

    fn add(&mut self, route: ObjectView<'_>, references: References<'_>) {
        let key = Key::of(route.meta);
        let (rules, unresolved) = rules(&key, route.spec, references);
        let hosts = route.spec.get("hostnames").into_iter().flat_map(Json::items);
        let mut hosts: Vec<Str> =
            hosts.filter_map(Json::as_str).map(|host| host.to_ascii_lowercase().into()).collect();
        if hosts.is_empty() {
            hosts.push(Str::new());
        }

        for parent in route.spec.get("parentRefs").into_iter().flat_map(Json::items) {
            let Some(listeners) = self.parent(parent, &key) else { continue };
            let (refused, attachments) = match attach(listeners, parent, &key, &hosts, references) {
                Ok(attachments) => (None, attachments),
                Err(problem) => (Some(problem), Vec::new()),
            };

            for attachment in &attachments {
                for (rule, matches) in &rules {
                    let matches = matches.iter().enumerate();
                    self.entries.extend(matches.filter_map(|(number, route_match)| {
                        entry(attachment, rule, number, route_match)
                    }));
                }
            }
            let verdict =
                Verdict { parent: parent.clone(), refused, unresolved: unresolved.clone() };
            self.verdicts.entry(key.clone()).or_default().push(verdict);
        }
    }

    /// The listeners that a reference is for, if it is for a Gateway of this controller.
    fn parent(&mut self, parent: &Json, route: &Key) -> Option<&mut Vec<Listener>> {
        let is_default = |name: &str, default: &str| {
            parent.get(name).is_none_or(|value| value.as_str() == Some(default))
        };
        if !is_default("group", GROUP) || !is_default("kind", GATEWAY) {
            return None;
        }
        self.listeners.get_mut(&target(parent, &route.namespace))
    }

    /// Returns the rule that matches a request, and the matched path prefix.
    pub fn find(&self, request: &HttpRequest) -> Option<(&Rule, &str)> {
        let host = request.hostname().trim_end_matches('.').to_ascii_lowercase();
        let entry = self.entries.iter().find(|entry| entry.check(request, &host).is_ok())?;
        Some((&entry.rule, &entry.path))
    }

    /// Says why the closest matches don't take a request.
    pub(super) fn misses(&self, request: &HttpRequest) -> Vec<Miss> {
        let host = request.hostname().trim_end_matches('.').to_ascii_lowercase();
        let failed =
            self.entries.iter().filter_map(|it| Some((it, it.check(request, &host).err()?)));
        let mut failed: Vec<(&Entry, Mismatch)> = failed.collect();

        base::sort::by_key(&mut failed, |(_, mismatch)| *mismatch);
        failed.iter().take(FOUND_MAX).map(|(entry, mismatch)| entry.miss(*mismatch)).collect()
    }

    /// Returns whether a listener serves a route under a host.
    pub(super) fn serves(&self, route: &Key, host: &str) -> bool {
        self.entries.iter().any(|entry| entry.rule.route == *route && entry.has_host(host))
    }

    /// Returns the certificate Secret of the listener for an SNI name.
    pub fn secret(&self, server_name: &str) -> Option<&Key> {
        let name = server_name.to_ascii_lowercase();
        let valid = self
            .listeners
            .values()
            .flatten()
            .filter(|listener| listener.tls && listener.problem.is_none());
        let fits = |listener: &&Listener| {
            listener.host.is_empty() || *listener.host == *name || covers(&listener.host, &name)
        };
        valid
            .filter(fits)
            .max_by_key(|listener| (!listener.host.starts_with('*'), listener.host.len()))?
            .secret
            .as_ref()
    }

    /// The listeners of a Gateway.
    pub fn listeners(&self, gateway: &Key) -> &[Listener] {
        self.listeners.get(gateway).map_or(&[], |listeners| listeners)
    }

    /// Returns a route's status for each parent.
    pub fn verdicts(&self, route: &Key) -> &[Verdict] {
        self.verdicts.get(route).map_or(&[], |verdicts| verdicts)
    }

    /// All rules that requests can reach.
    pub fn rules(&self) -> impl Iterator<Item = &Rule> {
        self.entries.iter().map(|entry| &*entry.rule)
    }
}

fn listener(gateway: &ObjectMeta, spec: &Json, references: References<'_>) -> Listener {
    let protocol = text(spec, "protocol");
    let port = spec.get("port").and_then(Json::as_i64).unwrap_or_default();
    let tls = protocol == "HTTPS";
    let mut problem = match (&*protocol, port) {
        ("HTTP", 80) | ("HTTPS", 443) => None,
        ("HTTP" | "HTTPS", _) => {
            Some(("PortUnavailable", format!("Port {port} is not open: HTTP has 80, HTTPS 443")))
        }
        _ => Some(("UnsupportedProtocol", format!("Protocol {protocol} is not supported"))),
    };

    let certificate =
        spec.at(&["tls", "certificateRefs"]).and_then(|references| references.items().first());
    let secret = certificate.map(|reference| target(reference, &gateway.namespace));
    if let Some(secret) = &secret
        && !references.permits(GATEWAY, &gateway.namespace, "Secret", secret)
    {
        let message =
            format!("Certificate ref to secret {secret} not permitted by any ReferenceGrant");
        problem = Some(("RefNotPermitted", message));
    }
    if tls
        && problem.is_none()
        && let Some(has_secret) = references.has_secret
        && !secret.as_ref().is_some_and(has_secret)
    {
        let message = match &secret {
            Some(secret) => format!("Secret {secret} does not exist"),
            None => "An HTTPS listener needs tls.certificateRefs".into(),
        };
        problem = Some(("InvalidCertificateRef", message));
    }

    Listener {
        name: text(spec, "name"),
        port,
        tls,
        host: text(spec, "hostname").to_ascii_lowercase().into(),
        secret,
        problem,
        routes: 0,
        from: allowed_namespaces(spec),
    }
}

/// Returns the namespaces from which a listener takes routes.
fn allowed_namespaces(listener: &Json) -> Namespaces {
    let Some(allowed) = listener.at(&["allowedRoutes", "namespaces"]) else {
        return Namespaces::Same;
    };
    match &*text(allowed, "from") {
        "All" => Namespaces::All,
        "Selector" => {
            Namespaces::Selected(allowed.get("selector").map_or(Selector::nothing(), selected))
        }
        _ => Namespaces::Same,
    }
}

/// Parses a label selector. An invalid one selects nothing.
fn selected(label_selector: &Json) -> Selector {
    let labels = label_selector.get("matchLabels").into_iter().flat_map(Json::fields);
    let labels: Vec<(Str, Str)> = labels
        .map(|(key, value)| (key.clone(), value.as_str().unwrap_or_default().into()))
        .collect();
    let expressions = label_selector.get("matchExpressions").into_iter().flat_map(Json::items);
    let expressions: Vec<(Str, Str, Vec<Str>)> = expressions
        .map(|expression| {
            let values = expression.get("values").into_iter().flat_map(Json::items);
            let values = values.filter_map(Json::as_str).map(Str::from).collect();
            (text(expression, "key"), text(expression, "operator"), values)
        })
        .collect();
    let selector = Selector::build(
        labels.iter().map(|(key, value)| (key, value)),
        expressions.iter().map(|(key, operator, values)| (key, &**operator, values.clone())),
    );
    selector.unwrap_or(Selector::nothing())
}

/// A hostname under which a listener serves a route.
#[derive(Clone, Debug)]
struct Attachment {
    gateway: Key,
    /// The listener's index in the Gateway.
    listener: usize,
    tls: bool,
    host: Str,
    /// Whether the listener narrows the route's hostname.
    is_listeners_host: bool,
}

/// Attaches a route to the listeners of a Gateway that its `parentRef` names.
fn attach(
    listeners: &mut [Listener],
    parent: &Json,
    route: &Key,
    hosts: &[Str],
    references: References<'_>,
) -> Result<Vec<Attachment>, Problem> {
    let section = parent.get("sectionName").and_then(Json::as_str);
    let port = parent.get("port").and_then(Json::as_i64);
    let is_named = |listener: &Listener| {
        section.is_none_or(|name| listener.name == name)
            && port.is_none_or(|port| listener.port == port)
    };
    let allows_route = |listener: &Listener| match &listener.from {
        Namespaces::All => true,
        Namespaces::Same => target(parent, &route.namespace).namespace == route.namespace,
        Namespaces::Selected(selector) => references.selects(selector, &route.namespace),
    };

    if !listeners.iter().any(&is_named) {
        return Err(("NoMatchingParent", "The Gateway has no such listener".into()));
    }
    if !listeners.iter().any(|listener| is_named(listener) && allows_route(listener)) {
        let message = format!("No listener takes routes of the namespace {}", route.namespace);
        return Err(("NotAllowedByListeners", message));
    }

    let mut attachments = Vec::new();
    for (index, listener) in listeners.iter_mut().enumerate() {
        if !is_named(listener) || !allows_route(listener) {
            continue;
        }

        let mut common = hosts.iter().filter_map(|host| common(&listener.host, host)).peekable();
        // An invalid listener counts its routes, but doesn't serve them.
        listener.routes += usize::from(common.peek().is_some());
        if listener.problem.is_none() {
            attachments.extend(common.map(|host| Attachment {
                gateway: target(parent, &route.namespace),
                listener: index,
                tls: listener.tls,
                is_listeners_host: !hosts.contains(&host),
                host,
            }));
        }
    }

    if attachments.is_empty()
        && !listeners.iter().any(|listener| is_named(listener) && listener.problem.is_some())
    {
        return Err((
            "NoMatchingListenerHostname",
            "No listener is for a host of the route".into(),
        ));
    }
    Ok(attachments)
}

/// Intersects two hostnames, returning the more specific one.
fn common(a: &Str, b: &Str) -> Option<Str> {
    if a.is_empty() || a == b || covers(a, b) {
        Some(b.clone())
    } else if b.is_empty() || covers(b, a) {
        Some(a.clone())
    } else {
        None
    }
}

/// Whether a wildcard matches a name. The `*` covers one or more labels.
fn covers(wildcard: &str, name: &str) -> bool {
    wildcard.strip_prefix('*').is_some_and(|end| name.len() > end.len() && name.ends_with(end))
}

type Rules = Vec<(Arc<Rule>, Vec<Json>)>;

/// Parses a route's rules and matches, and reports the first unresolved reference.
fn rules(route: &Key, spec: &Json, references: References<'_>) -> (Rules, Option<Problem>) {
    let mut problem = None;
    let mut weighted = |backend_ref: &Json| {
        let weight = backend_ref.get("weight").and_then(Json::as_i64).unwrap_or(1);
        let found = backend(route, backend_ref, references);
        let backend = found.map_err(|found| problem.get_or_insert(found).clone()).ok();
        Target { backend, weight: usize::try_from(weight).unwrap_or(0) }
    };

    let rules = spec.get("rules").into_iter().flat_map(Json::items).enumerate();
    let rules = rules.map(|(number, rule_spec)| {
        let list = |name: &str| rule_spec.get(name).into_iter().flat_map(Json::items);
        let rule = Rule {
            route: route.clone(),
            number,
            targets: list("backendRefs").map(&mut weighted).collect(),
            filters: list("filters").filter_map(Filter::new).collect(),
        };
        let mut matches: Vec<Json> = list("matches").cloned().collect();
        if matches.is_empty() {
            matches.push(Json::Null);
        }
        (Arc::new(rule), matches)
    });
    let rules = rules.collect();
    (rules, problem)
}

fn backend(
    route: &Key,
    backend_ref: &Json,
    references: References<'_>,
) -> Result<Backend, Problem> {
    let name = text(backend_ref, "name");
    let kind = text(backend_ref, "kind");
    if !kind.is_empty() && kind != "Service" {
        return Err(("InvalidKind", format!("A {kind} is no backend")));
    }

    let service = target(backend_ref, &route.namespace);
    if !references.permits(ROUTE, &route.namespace, "Service", &service) {
        let message =
            format!("Backend ref to Service {service} not permitted by any ReferenceGrant");
        return Err(("RefNotPermitted", message));
    }

    let port =
        backend_ref.get("port").and_then(Json::as_i64).and_then(|port| u16::try_from(port).ok());
    match port.filter(|port| (references.has_port)(&service, *port)) {
        Some(port) => Ok(Backend { service, port: PortRef::Number(port) }),
        None => Err(("BackendNotFound", format!("There is no Service {name} with that port"))),
    }
}

fn entry(
    attachment: &Attachment,
    rule: &Arc<Rule>,
    number: usize,
    route_match: &Json,
) -> Option<Entry> {
    let path = route_match.get("path");
    let kind = path.map(|path| text(path, "type")).unwrap_or_default();
    let value = path.map(|path| text(path, "value")).filter(|value| !value.is_empty());
    let value = value.unwrap_or(lit!("/"));
    let pattern = (kind == "RegularExpression").then(|| Regex::new(&format!("^{value}"), false));
    let pairs = |name: &str| -> Option<Vec<(Str, Value)>> {
        let matchers = route_match.get(name).into_iter().flat_map(Json::items);
        matchers.map(|matcher| Some((text(matcher, "name"), Value::new(matcher)?))).collect()
    };
    Some(Entry {
        attachment: attachment.clone(),
        number,
        exact: kind == "Exact",
        path: value,
        // An invalid pattern matches nothing.
        pattern: pattern.transpose().ok()?,
        method: text(route_match, "method"),
        headers: pairs("headers")?,
        query: pairs("queryParams")?,
        rule: Arc::clone(rule),
    })
}
