//! A routing model shared by Ingresses and Gateways, and the conversion of an Ingress into it.

use api::networking::v1::{Ingress, IngressBackend};
use api::object::Key;
use base::Str;
use diagnosis::fixes::Repair;
use diagnosis::verdict::{Route, is_canary};
use i18n::t;
use network::{IpAddr, To};
use protocol::{Help, Item};

use crate::diagrams::DiagramContext;
use crate::item::{fact, of_object};

/// The legacy annotation that `ingressClassName` replaced.
const CLASS_ANNOTATION: &str = "kubernetes.io/ingress.class";

/// An Ingress, or a Gateway with its attached HTTPRoutes.
pub struct Routing {
    /// The item for the Ingress or Gateway.
    pub head: Item,
    /// The name of the IngressClass or GatewayClass. Empty if there is none.
    pub class: Str,
    /// The namespace of the referenced Services and Secrets.
    pub namespace: Str,
    /// The address that the controller published in the status.
    pub entry_point: Option<To>,
    /// The routing rules, one for each host and path.
    pub path_rules: Vec<PathRule>,
    /// The hosts served over HTTPS.
    pub tls_hosts: Vec<TlsHost>,
    /// The default backend Service, for requests that match no rule.
    pub default: Option<Str>,
}

/// A rule that routes a host and path to a backend.
#[derive(Clone)]
pub struct PathRule {
    /// `shop.example`, `*.shop.example`, or empty for any host.
    pub host: Str,
    /// The path, as written in the rule.
    pub path: Str,
    /// The path type, such as `Prefix` or `Exact`.
    pub kind: Str,
    /// The headers that a request must also match.
    pub headers: Vec<(Str, Str)>,
    /// The backend Service, or `None` if the rule has none, as with a redirect.
    pub service: Option<Str>,
    /// The backend Service's namespace.
    pub namespace: Str,
    /// The name or number of the backend Service's port.
    pub port: Str,
    /// Whether the backend gets only some of the requests, by weight or as a canary.
    pub is_shared: bool,
    /// The backends and their shares of the traffic, if the rule has several.
    pub split: String,
    /// The same rule for each of those backends, with only its own share in `split`.
    pub shares: Vec<PathRule>,
    /// The location of the backend reference in the manifest.
    pub field: FieldPath,
    /// The JSON Pointer to the path, in the same object. `None` if the rule leaves the path out.
    pub path_pointer: Option<String>,
    /// The reason that the Gateway didn't accept the route, if it didn't.
    pub refused: Option<String>,
}

/// A TLS host and the Secret that holds its certificate.
pub struct TlsHost {
    /// The hostname, or empty for any host.
    pub host: Str,
    /// The name of the TLS Secret.
    pub secret: Str,
    /// The location of the Secret's name in the manifest.
    pub field: FieldPath,
}

/// A field of an object, as the target of a `kubectl patch` command.
#[derive(Clone)]
pub struct FieldPath {
    /// `ingress`, `httproute` or `gateway`.
    pub kind: &'static str,
    /// The object's namespace and name.
    pub object: Key,
    /// The JSON Pointer to the field.
    pub pointer: String,
}

impl FieldPath {
    /// Returns a command that replaces the value in this field, or in its subpath `below`, if that
    /// works on a fork.
    pub fn put(
        &self,
        cx: &DiagramContext<'_>,
        label: String,
        below: &str,
        value: &str,
    ) -> Option<Help> {
        let pointer = format!("{}{below}", self.pointer);
        cx.tried(label, Repair::replace_reference(self.kind, &self.object, &pointer, value))
    }
}

impl PathRule {
    /// Returns the same rule for each of its backends.
    pub fn backends(&self) -> &[PathRule] {
        if self.shares.is_empty() { std::slice::from_ref(self) } else { &self.shares }
    }

    /// Returns what a verdict on the rule's backend is about.
    pub fn route(&self) -> Route {
        Route {
            kind: if self.field.kind == "ingress" { "Ingress" } else { "HTTPRoute" },
            router: self.field.object.clone(),
            host: self.host.clone(),
            path: self.path.clone(),
            service: self.service.clone().map(|name| Key::new(self.namespace.clone(), name)),
            port: self.port.clone(),
            is_shared: self.is_shared,
        }
    }

    /// Formats the rule as `shop.example/api`, or as only the path if `short` is set.
    pub fn name(&self, short: bool) -> String {
        let path = if &*self.path == "/" && !short { "" } else { &self.path };
        let host = host_label(&self.host);
        if short { path.to_owned() } else { format!("{host}{path}") }
    }
}

/// Returns a rule's host as it is displayed. An empty host matches every request.
pub fn host_label(host: &str) -> &str {
    if host.is_empty() { t!("ingress-view-any-host") } else { host }
}

fn port_of(backend: &IngressBackend) -> Str {
    match backend.service.as_ref().map(|service| &service.port) {
        Some(port) if !port.name.is_empty() => port.name.clone(),
        port => port.and_then(|port| port.number).unwrap_or(0).to_string().into(),
    }
}

/// Parses an address from a status as an IP address or a hostname. Returns `None` if it is empty.
pub fn entry_point(address: &str) -> Option<To> {
    match address.parse::<IpAddr>() {
        Ok(ip) => Some(To::Ip(ip)),
        Err(_) => (!address.is_empty()).then(|| To::Name(address.into())),
    }
}

/// Returns the first load balancer address in an Ingress's status.
pub fn entry_point_of(ingress: &Ingress) -> Option<To> {
    let first = ingress.status.load_balancer.ingress.first()?;
    entry_point(if first.ip.is_empty() { &first.hostname } else { &first.ip })
}

/// Converts an Ingress to the shared routing model.
pub fn of_ingress(cx: &DiagramContext<'_>, ingress: &Ingress) -> Routing {
    let key = &cx.about.key;
    let class = class_of(ingress);
    let mut head = of_object(ingress, key);
    head.facts.push(fact("class", class.unwrap_or_default()));
    let default =
        ingress.spec.default_backend.as_ref().and_then(|backend| backend.service.as_ref());
    Routing {
        head,
        class: class.unwrap_or_default().into(),
        namespace: key.namespace.clone(),
        entry_point: entry_point_of(ingress),
        path_rules: path_rules(key, ingress),
        tls_hosts: tls_hosts(key, ingress),
        default: default.map(|service| service.name.clone()),
    }
}

/// Returns all paths of an Ingress, or its default backend if it has none.
pub fn path_rules(key: &Key, ingress: &Ingress) -> Vec<PathRule> {
    let path_rule =
        |host: &Str, path: &Str, kind: &str, backend: &IngressBackend, pointer: String| PathRule {
            host: host.clone(),
            path: if path.is_empty() { base::lit!("/") } else { path.clone() },
            kind: kind.into(),
            headers: Vec::new(),
            service: backend.service.as_ref().map(|service| service.name.clone()),
            namespace: key.namespace.clone(),
            port: port_of(backend),
            is_shared: is_canary(ingress),
            split: String::new(),
            shares: Vec::new(),
            field: FieldPath { kind: "ingress", object: key.clone(), pointer },
            path_pointer: None,
            refused: None,
        };

    let mut path_rules = Vec::new();
    for (rule_index, rule) in ingress.spec.rules.iter().enumerate() {
        for (path_index, path) in rule.http.iter().flat_map(|http| &http.paths).enumerate() {
            let kind = path.path_type.as_deref().unwrap_or("ImplementationSpecific");
            let entry = format!("/spec/rules/{rule_index}/http/paths/{path_index}");
            let pointer = format!("{entry}/backend/service");
            path_rules.push(PathRule {
                path_pointer: (!path.path.is_empty()).then(|| format!("{entry}/path")),
                ..path_rule(&rule.host, &path.path, kind, &path.backend, pointer)
            });
        }
    }

    if path_rules.is_empty()
        && let Some(backend) = ingress.spec.default_backend.as_deref()
    {
        let pointer = "/spec/defaultBackend/service".into();
        path_rules.push(path_rule(&Str::new(), &Str::new(), "default", backend, pointer));
    }
    path_rules
}

/// Returns the TLS hosts of an Ingress.
pub fn tls_hosts(key: &Key, ingress: &Ingress) -> Vec<TlsHost> {
    let mut found = Vec::new();
    for (index, tls) in ingress.spec.tls.iter().enumerate() {
        // An entry without hosts applies to those of all rules.
        let rule_hosts = ingress.spec.rules.iter().map(|rule| &rule.host);
        let rule_hosts = rule_hosts.filter(|host| tls.hosts.is_empty() && !host.is_empty());
        found.extend(tls.hosts.iter().chain(rule_hosts).map(|host| TlsHost {
            host: host.clone(),
            secret: tls.secret_name.clone(),
            field: FieldPath {
                kind: "ingress",
                object: key.clone(),
                pointer: format!("/spec/tls/{index}/secretName"),
            },
        }));
    }
    found
}

fn class_of(ingress: &Ingress) -> Option<&str> {
    let named = ingress.spec.ingress_class_name.as_deref();
    named.or_else(|| ingress.metadata.annotations.text(CLASS_ANNOTATION))
}
