//! The Ingress routing table: maps a host and path to a backend.

use api::Key;
use api::core::v1::{ServicePort, ServiceSpec};
use api::networking::v1::{HTTPIngressPath, Ingress, IngressBackend};
use base::posix_regex::Regex;
use base::{BTreeMap, Str};
use network::refusal::FOUND_MAX;
use network::{Cidr, Mismatch, Miss};

use super::annotations::{Annotations, NextUpstream, parse_range};
use super::auth::BasicAuth;
use super::canary::Canary;
use super::refusals::rule;

/// All routes of a controller.
#[derive(Clone, Debug, Default)]
pub struct Routes {
    /// By host in lower case: plain names, `*.example.com`, and the empty name for all hosts.
    hosts: BTreeMap<Str, Host>,
    /// Secrets with certificates by host, plain or wildcard.
    certificates: BTreeMap<Str, Key>,
    /// The route for requests that match no rule.
    fallback: Option<Route>,
}

#[derive(Clone, Debug, Default)]
struct Host {
    paths: Vec<Route>,
    /// The compiled paths. If any path of a host uses a rewrite or regex, all its paths are regular
    /// expressions. An invalid one matches nothing.
    patterns: Vec<Option<Regex>>,
    /// The Ingresses that have a rule for the host without any path, each with that rule's index.
    empty_rules: Vec<(Key, usize)>,
    fallback: Option<Route>,
}

/// A route from a host and path to a backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// The Ingress.
    pub ingress: Key,
    /// The rule's host; empty for all.
    pub host: Str,
    /// The rule's path; empty for a default backend.
    pub path: Str,
    /// The indexes of the rule in the Ingress, and of the path in the rule. `None` for a default backend.
    pub position: Option<(usize, usize)>,
    /// The `pathType`.
    pub kind: PathKind,
    /// The backend.
    pub backend: Backend,
    /// The `rewrite-target` annotation.
    pub rewrite: Option<Str>,
    /// The `ssl-redirect` annotation, if set.
    pub ssl_redirect: Option<bool>,
    /// Whether HTTP is redirected to HTTPS even without a certificate.
    pub force_ssl_redirect: bool,
    /// The backend speaks TLS.
    pub https: bool,
    /// The path is a regular expression.
    pub regular: bool,
    /// The status code and URL of a redirect.
    pub redirect: Option<(u16, Str)>,
    /// Requests for `/` are sent to this path.
    pub app_root: Option<Str>,
    /// How long responses are cached, if they are.
    pub cache: Option<network::http_cache::Validity>,
    /// The allowed source CIDRs. Empty allows all.
    pub source_ranges: Vec<Cidr>,
    /// The authentication that requests need.
    pub auth: Option<BasicAuth>,
    /// The size limit of a request body.
    pub body_bytes_max: u64,
    /// How long to wait for the reply of guest code, if not the default.
    pub read_timeout: Option<base::Duration>,
    /// The retry policy.
    pub next_upstream: NextUpstream,
    /// The canary Ingress for the same host and path.
    pub canary: Option<Box<Canary>>,
}

/// How a path is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathKind {
    /// Matches the whole path.
    Exact,
    /// Matches a prefix of the path's segments.
    Prefix,
    /// Matches a string prefix.
    ImplementationSpecific,
}

/// A port of a Service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Backend {
    /// The Service.
    pub service: Key,
    /// The port.
    pub port: PortRef,
}

/// How a backend names its port.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PortRef {
    /// By number.
    Number(u16),
    /// By name.
    Name(Str),
    /// The first one.
    First,
}

impl PortRef {
    /// Finds the port in a Service.
    pub fn find<'a>(&self, service: &'a ServiceSpec) -> Option<&'a ServicePort> {
        service.ports.iter().find(|port| match self {
            PortRef::Number(number) => port.port == i32::from(*number),
            PortRef::Name(name) => port.name == *name,
            PortRef::First => true,
        })
    }
}

impl Backend {
    /// The first port of a Service.
    pub fn first_port(service: Key) -> Backend {
        Backend { service, port: PortRef::First }
    }
}

impl Routes {
    /// Builds the routes of these Ingresses. If two define the same host and path, the older one
    /// wins.
    pub fn new<'a>(ingresses: impl Iterator<Item = &'a Ingress>) -> Routes {
        let mut ingresses: Vec<&Ingress> = ingresses.collect();
        base::sort::by_key(&mut ingresses, |ingress| {
            (ingress.metadata.creation_timestamp, Key::of(&ingress.metadata))
        });

        let mut routes = Routes::default();
        let is_canary =
            |ingress: &&Ingress| Annotations(&ingress.metadata).flag("canary") == Some(true);
        let (canaries, primaries): (Vec<_>, Vec<_>) = ingresses.into_iter().partition(is_canary);
        primaries.into_iter().for_each(|ingress| routes.add(ingress));
        canaries.into_iter().for_each(|ingress| routes.add_canary(ingress));

        for host in routes.hosts.values_mut() {
            base::sort::by_key(&mut host.paths, |route| {
                (std::cmp::Reverse(route.path.len()), route.kind)
            });
            if host.paths.iter().any(|route| route.regular) {
                let pattern = |route: &Route| Regex::new(&format!("^{}", route.path), true).ok();
                host.patterns = host.paths.iter().map(pattern).collect();
            }
        }
        routes
    }

    fn add(&mut self, ingress: &Ingress) {
        let default_backend = ingress.spec.default_backend.as_ref();
        let fallback = default_backend.and_then(|backend| default_route(ingress, backend));
        for (index, rule) in ingress.spec.rules.iter().enumerate() {
            let name: Str = rule.host.to_ascii_lowercase().into();
            let host = self.hosts.entry(name).or_default();
            if host.fallback.is_none() {
                host.fallback = fallback.clone();
            }
            if rule.http.is_none() {
                host.empty_rules.push((Key::of(&ingress.metadata), index));
            }
            for (number, path) in rule.http.iter().flat_map(|http| &http.paths).enumerate() {
                let Some(route) = route(ingress, &rule.host, path) else { continue };
                let route = Route { position: Some((index, number)), ..route };
                let is_duplicate =
                    |other: &Route| other.path == route.path && other.kind == route.kind;
                if !host.paths.iter().any(is_duplicate) {
                    host.paths.push(route);
                }
            }
        }
        if ingress.spec.rules.is_empty() && self.fallback.is_none() {
            self.fallback = fallback;
        }

        self.add_certificates(ingress);
    }

    fn add_certificates(&mut self, ingress: &Ingress) {
        for tls in &ingress.spec.tls {
            let secret = Key::new(ingress.metadata.namespace.clone(), tls.secret_name.clone());

            // An entry without hosts covers the hosts of the rules.
            let rule_hosts = ingress.spec.rules.iter().map(|rule| &rule.host);
            let rule_hosts = rule_hosts.filter(|host| tls.hosts.is_empty() && !host.is_empty());
            for host in tls.hosts.iter().chain(rule_hosts) {
                let host = host.to_ascii_lowercase().into();
                self.certificates.entry(host).or_insert_with(|| secret.clone());
            }
        }
    }

    /// Attaches a canary to the routes with its hosts and paths. On its own, it serves nothing.
    fn add_canary(&mut self, ingress: &Ingress) {
        let attach = |primary: Option<&mut Route>, canary_route: Option<Route>| {
            if let Some((primary, canary_route)) = primary.zip(canary_route) {
                let canary = Canary::new(Annotations(&ingress.metadata), canary_route.backend);
                primary.canary.get_or_insert_with(|| Box::new(canary));
            }
        };

        for rule in &ingress.spec.rules {
            let Some(host) = self.hosts.get_mut(&*rule.host.to_ascii_lowercase()) else { continue };
            for path in rule.http.iter().flat_map(|http| &http.paths) {
                let Some(canary_route) = route(ingress, &rule.host, path) else { continue };
                let primary = host.paths.iter_mut().find(|route| {
                    route.path == canary_route.path && route.kind == canary_route.kind
                });
                attach(primary, Some(canary_route));
            }
        }

        let default = ingress.spec.default_backend.as_ref();
        attach(self.fallback.as_mut(), default.and_then(|backend| default_route(ingress, backend)));
    }

    /// The route of a request: the host's own rules, a wildcard's, those for all hosts, then default backends.
    pub fn find(&self, host: &str, path: &str) -> Option<Route> {
        let path = if path.is_empty() { "/" } else { path };
        let route =
            self.host(host).and_then(|(_, host)| host.find(path).or(host.fallback.as_ref()));
        route.or(self.fallback.as_ref()).cloned()
    }

    /// Returns the only rules that apply to a host, and the name under which they are defined.
    fn host(&self, host: &str) -> Option<(&Str, &Host)> {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let names = [Some(host.clone()), wildcard(&host), Some(String::new())];
        names.into_iter().flatten().find_map(|name| self.hosts.get_key_value(name.as_str()))
    }

    /// Says why the closest rules don't take a request for which [`Routes::find`] has no route.
    pub(super) fn misses(&self, host: &str, path: &str) -> Vec<Miss> {
        let chosen = self.host(host);
        let mut misses = chosen.map(|(name, host)| host.misses(name, path)).unwrap_or_default();

        // A rule without a host is passed over for the host's own rules, and not for its `host`.
        let is_other = |name: &Str| !name.is_empty() && chosen.is_none_or(|(it, _)| it != name);
        let others = self.hosts.iter().filter(|(name, _)| is_other(name));
        for route in others.flat_map(|(_, host)| &host.paths).take(FOUND_MAX) {
            misses.push(route.miss(".host", Mismatch::Host));
        }
        misses
    }

    /// Returns the TLS Secret that an Ingress specifies for the host.
    pub fn secret(&self, host: &str) -> Option<&Key> {
        let host = host.to_ascii_lowercase();
        let exact_secret = self.certificates.get(host.as_str());
        exact_secret.or_else(|| self.certificates.get(wildcard(&host)?.as_str()))
    }
}

impl Host {
    /// Returns the first matching pattern's route, or else an exact match or the longest prefix.
    fn find(&self, path: &str) -> Option<&Route> {
        if !self.patterns.is_empty() {
            let is_match = |pattern: &Option<Regex>| {
                pattern.as_ref().is_some_and(|regex| regex.is_match(path))
            };
            return self.patterns.iter().position(is_match).map(|index| &self.paths[index]);
        }

        let exact =
            self.paths.iter().find(|route| route.kind == PathKind::Exact && route.fits(path));
        exact.or_else(|| self.paths.iter().find(|route| route.fits(path)))
    }

    /// Says why the rules of the host `name` don't take a path that none of them matches.
    fn misses(&self, name: &str, path: &str) -> Vec<Miss> {
        let mut misses = Vec::new();
        for route in &self.paths {
            let is_near = self.patterns.is_empty() && path.starts_with(route.path.as_str());
            misses.push(match route.position {
                Some((_, number)) if is_near => {
                    route.miss(&format!(".http.paths[{number}].pathType"), Mismatch::PathType)
                }
                _ => route.miss(".http.paths", Mismatch::Path),
            });
        }

        for (ingress, index) in &self.empty_rules {
            let field = format!("spec.rules[{index}]").into();
            let rule = rule("Ingress", ingress, name, "");
            misses.push(Miss { rule, field, mismatch: Mismatch::NoPaths });
        }
        misses
    }
}

impl Route {
    /// Returns the path of the route's backend in its Ingress.
    pub(super) fn backend_field(&self) -> Str {
        match self.position {
            Some((rule, path)) => {
                format!("spec.rules[{rule}].http.paths[{path}].backend.service").into()
            }
            None => "spec.defaultBackend.service".into(),
        }
    }

    /// Records that a field below the route's rule differs from a request.
    fn miss(&self, field: &str, mismatch: Mismatch) -> Miss {
        let (index, _) = self.position.unwrap_or_default();
        let field = format!("spec.rules[{index}]{field}").into();
        Miss { rule: rule("Ingress", &self.ingress, &self.host, &self.path), field, mismatch }
    }

    /// Whether a request path matches this non-regex route.
    pub fn fits(&self, path: &str) -> bool {
        match self.kind {
            PathKind::Exact => path == self.path,
            PathKind::Prefix => is_below(path, &self.path),
            PathKind::ImplementationSpecific => path.starts_with(self.path.as_str()),
        }
    }
}

/// Whether `path` starts with the elements of `prefix`; a slash at the end of either does not count.
pub(super) fn is_below(path: &str, prefix: &str) -> bool {
    let prefix = prefix.trim_end_matches('/');
    let rest = path.strip_prefix(prefix);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns the wildcard that covers a host. A wildcard matches exactly one label.
fn wildcard(host: &str) -> Option<String> {
    let (label, rest) = host.split_once('.')?;
    (!label.is_empty()).then(|| format!("*.{rest}"))
}

fn route(ingress: &Ingress, host: &Str, path: &HTTPIngressPath) -> Option<Route> {
    let kind = match path.path_type.as_deref() {
        Some("Exact") => PathKind::Exact,
        Some("Prefix") => PathKind::Prefix,
        _ => PathKind::ImplementationSpecific,
    };
    let slash = base::lit!("/");
    let text = if path.path.is_empty() { slash } else { path.path.clone() };
    let base = default_route(ingress, &path.backend)?;
    Some(Route { host: host.clone(), path: text, kind, ..base })
}

/// Builds a route with the settings from an Ingress's annotations, but without a host or path.
fn default_route(ingress: &Ingress, backend: &IngressBackend) -> Option<Route> {
    let service = backend.service.as_ref()?;
    let port = match service.port.number.and_then(|number| u16::try_from(number).ok()) {
        Some(number) if number != 0 => PortRef::Number(number),
        _ => PortRef::Name(service.port.name.clone()),
    };

    let meta = &ingress.metadata;
    let annotations = Annotations(meta);
    let annotation = |name: &str| annotations.text(name);
    let flag = |name: &str| annotations.flag(name);
    let rewrite = annotation("rewrite-target");
    let code =
        || annotation("permanent-redirect-code").and_then(|code| code.parse().ok()).unwrap_or(301);
    let permanent = annotation("permanent-redirect").map(|url| (code(), url));
    let ranges = annotation("whitelist-source-range")
        .or(annotation("allowlist-source-range"))
        .unwrap_or_default();
    let ranges = ranges.split(',').filter_map(parse_range);

    Some(Route {
        regular: rewrite.is_some() || flag("use-regex") == Some(true),
        redirect: permanent.or(annotation("temporal-redirect").map(|url| (302, url))),
        app_root: annotation("app-root"),
        cache: super::cache::validity(annotations),
        source_ranges: ranges.collect(),
        auth: BasicAuth::new(annotations),
        body_bytes_max: annotations.body_bytes_max(),
        read_timeout: annotations.read_timeout(),
        next_upstream: annotations.next_upstream(),
        canary: None,
        ingress: Key::of(meta),
        host: Str::new(),
        path: Str::new(),
        position: None,
        kind: PathKind::Prefix,
        backend: Backend { service: Key::new(meta.namespace.clone(), service.name.clone()), port },
        rewrite,
        ssl_redirect: flag("ssl-redirect"),
        force_ssl_redirect: flag("force-ssl-redirect").unwrap_or(false),
        https: annotation("backend-protocol")
            .is_some_and(|protocol| protocol.eq_ignore_ascii_case("https")),
    })
}
