//! The lookups of a path: DNS, the rules of an ingress controller, and Services.

use api::Key;
use api::core::v1::Service;
use api::networking::v1::Ingress;
use i18n::t;
use network::trace::NoAddress;
use network::{
    ChosenBackend, Hop, HopKind, IpAddr, MatchedRule, Outcome, Routing, SocketAddr, Trace,
};
use protocol::model::inside::request_path::{Link, Lookup, Role, Source};
use protocol::{Item, Kind, StatusIcon};

use super::cause::Cause;
use super::service_state::{Emptiness, ServiceState};
use super::walk::Walk;
use crate::diagrams::inside::requests::items::{self, node_label};
use crate::diagrams::inside::requests::legs::Leg;
use crate::diagrams::is_system;
use crate::diagrams::selection::{PodSelector, selector_handle};
use crate::item::{fact, state};

/// The annotation that makes ingress-nginx use another protocol than HTTP for a backend.
const BACKEND_PROTOCOL: &str = "nginx.ingress.kubernetes.io/backend-protocol";
/// The maximum number of names from the search path that are listed.
const TRIED_MAX: usize = 5;

impl<'a> Walk<'a> {
    /// Adds a DNS lookup. Returns the hops to follow, which are the query's own if it got no
    /// answer.
    pub fn look_up_name(&mut self, resolve: &HopKind, leg: Leg<'a>, trace: &Trace) -> &'a [Hop] {
        let HopKind::Resolve { name, server, tried, found } = resolve else { return leg.hops };
        let is_unanswered = match &trace.outcome {
            Outcome::Unresolved { why, .. } => *why != NoAddress::NoSuchHost,
            _ => found.is_empty() && server.is_some() && tried.is_empty(),
        };

        // The client's choice among several addresses shows in the hop that follows.
        let used = found.iter().find(|ip| Some(**ip) == first_destination(leg)).or(found.first());
        let answer = match used {
            Some(ip) if found.len() > 1 => format!("{ip} +{}", found.len() - 1),
            Some(ip) => ip.to_string(),
            None if is_unanswered => t!("path-lookup-no-answer").into(),
            None => t!("path-lookup-no-name").into(),
        };

        // The question's forms, the longest first. The last name that was tried is the one that
        // exists.
        let full_name = used.and(tried.last()).map(|(full, _)| full.as_str());
        let names = full_name.into_iter().chain([name.as_str()]);
        let mut questions: Vec<String> = names.map(|it| it.trim_end_matches('.').into()).collect();
        questions.push(name.to_string());

        // For a client outside the cluster, the simulator doesn't tell its hosts file from public
        // DNS.
        let is_outside = self.request.pod.is_none() && self.path.stops.is_empty();
        let is_hosts_file = server.is_none() && used.is_some() && !is_outside;
        let mut item = self.part(Kind::Object, if is_hosts_file { "/etc/hosts" } else { "DNS" });
        item.facts.push(fact(t!("request-fact-hop"), resolve.to_string()));
        item.facts.extend(tried.iter().map(|(name, _)| fact(t!("path-fact-tried"), name.as_str())));

        let missing = if used.is_none() { &tried[..] } else { &[] };
        let missing = missing.iter().take(TRIED_MAX);
        let tried = missing.map(|(name, _)| name.trim_end_matches('.').into()).collect();
        let lookup =
            Lookup { questions, tried, ..self.lookup(Source::Dns, &answer, used.is_none()) };
        self.add_lookup(item, lookup);

        if is_unanswered {
            self.link = Link::Unlabeled;
            return leg.query;
        }
        leg.hops
    }

    /// Ends the request if its lookup found no address, unless a hop of the query has explained
    /// that.
    pub fn end_failed_lookup(&mut self, resolve: &HopKind) {
        let HopKind::Resolve { name, found, server, tried } = resolve else { return };
        if !found.is_empty() || self.path.failure.is_some() {
            return;
        }

        if tried.is_empty()
            && let Some(server) = server
        {
            self.fail_ahead(Cause::of("dns-unanswered", name));
            self.absent(t!("path-stop-dns-server"), &server.to_string());
        } else {
            self.fail_ahead(Cause::of("no-name", name));
            self.absent(name, t!("path-stop-no-address"));
        }
    }

    /// Adds the lookups of an ingress controller. `next` is its connection to the backend.
    pub fn look_up_route(&mut self, routing: &Routing, next: Option<Leg<'a>>) {
        let Routing { host, path, rule, backend, .. } = routing;
        let answer = match (backend, rule) {
            (Some(backend), _) if backend.port.is_empty() => backend.name.to_string(),
            (Some(backend), _) => format!("{}:{}", backend.name, backend.port),
            (None, Some(_)) => t!("path-lookup-no-backend").into(),
            (None, None) => t!("path-lookup-no-rule").into(),
        };

        let (item, caption) = match rule {
            Some(rule) => (rule_item(rule), rule.kind),
            None if backend.is_some() => (self.part(Kind::Rule, t!("path-lookup-default")), ""),
            None => (self.part(Kind::Rule, t!("path-lookup-rules")), ""),
        };
        let asked = rule.as_ref().map_or(path, |rule| &rule.path);
        let has_failed = rule.is_none() && backend.is_none() && self.decision.sort.has_failed;
        let lookup = Lookup {
            caption: caption.into(),
            questions: vec![format!("{host}{asked}"), asked.to_string()],
            ..self.lookup(Source::Rule, &answer, has_failed)
        };
        self.add_lookup(item, lookup);

        let is_plain = self.link == Link::Tls && self.uses_http(rule.as_ref());
        self.link = if is_plain { Link::Http } else { Link::Unlabeled };
        match backend {
            Some(backend) => self.look_up_backend(backend, next),
            None if has_failed => {
                let url = format!("{host}{path}");
                self.fail_here(Cause::of("no-rule", url));
            }
            None => {}
        }
    }

    /// Returns whether the controller speaks plain HTTP to a rule's backend, as it does by default.
    fn uses_http(&self, rule: Option<&MatchedRule>) -> bool {
        let Some(rule) = rule.filter(|rule| rule.kind == "Ingress") else { return true };
        let key = Key::new(rule.namespace.clone(), rule.name.clone());
        let ingress = self.inside.cx.world.get::<Ingress>(&key);
        ingress.is_some_and(|ingress| !ingress.metadata.annotations.contains_key(BACKEND_PROTOCOL))
    }

    fn look_up_backend(&mut self, backend: &ChosenBackend, next: Option<Leg<'a>>) {
        let key = Key::new(backend.namespace.clone(), backend.name.clone());
        let service = &backend.name;
        let port = &backend.port;

        if !backend.has_service {
            self.look_up_service(&key, t!("request-service-absent"), true);
            self.fail_ahead(Cause::of("no-service", service));
            self.absent(t!("path-stop-no-endpoint"), "");
        } else if !backend.has_port {
            self.look_up_service(&key, &t!("path-lookup-no-port", port), true);
            self.fail_ahead(Cause::of("no-port", service).with(port));
            self.absent(t!("path-stop-no-endpoint"), "");
        } else if !backend.has_endpoint {
            self.look_up_rejecting_service(&key, None);
        } else {
            // An ExternalName Service gives the controller a name to resolve.
            match next.filter(|leg| leg.resolve.is_none()).and_then(first_destination) {
                Some(ip) => self.look_up_endpoint(&key, ip),
                None => self.look_up_service(&key, t!("path-lookup-found"), false),
            }
        }
    }

    /// Adds the lookup of a Service that gave an endpoint.
    pub fn look_up_endpoint(&mut self, key: &Key, ip: IpAddr) {
        self.look_up_service(key, &t!("path-lookup-endpoint", ip), false);
        if self.state_of(key).has_lost(ip) {
            self.changed_service = Some(key.clone());
        }
    }

    /// Adds the lookup of a Service that gave no endpoint, and the Pod that was probably meant.
    /// `node` has the rule that rejected the connection, unless an ingress controller did.
    pub fn look_up_rejecting_service(&mut self, key: &Key, node: Option<&str>) {
        let has_others = self.service.is_some();
        self.look_up_service(key, t!("path-lookup-no-endpoints"), true);
        let state = self.state_of(key);
        if state.has_gained_endpoints() {
            self.changed_service = Some(key.clone());
        }

        let service = &key.name;
        let (cause, meant) = match state.emptiness(node) {
            Emptiness::NoMatch(meant) if has_others => (Cause::of("selector-of", service), meant),
            Emptiness::NoMatch(meant) => (Cause::new("selector"), meant),
            Emptiness::NoneReady(pod) => (Cause::of("none-ready", service), Some(pod)),
            Emptiness::StaleRule => (Cause::new("stale-reject"), None),
            // A node's rules can lag behind the Service's endpoints.
            Emptiness::Unknown if let Some(node) = node => {
                (Cause::of("no-endpoint-on", service).with(node_label(node)), None)
            }
            Emptiness::Unknown => (Cause::of("no-endpoints", service), None),
        };
        self.fail_ahead(cause);

        let Some(meant) = meant else { return self.absent(t!("path-stop-no-endpoint"), "") };
        let item = items::pod(self.inside, &Key::of(&meant.pod.metadata));
        self.stop(item, Role::Pod, &meant.label, &meant.pod.spec.node_name);
    }

    /// Adds the lookup of a Service.
    pub fn look_up_service(&mut self, key: &Key, answer: &str, has_failed: bool) {
        let world = self.inside.cx.world;
        let mut item = items::service(world, key);
        let is_backend = self.path.lookups.last().is_some_and(|last| {
            last.source == Source::Rule && last.by == self.path.stops.len().checked_sub(1)
        });
        let source = if is_backend { Source::Backend } else { Source::Service };
        let mut lookup =
            Lookup { caption: "Service".into(), ..self.lookup(source, answer, has_failed) };

        // The selector is that of the displayed time, which says nothing about an earlier request.
        if !self.is_last_success
            && !is_system(&key.namespace)
            && let Some(service) = world.get::<Service>(key)
            && service.has_pod_selector()
        {
            lookup.selector = PodSelector::of_service(service).selector.to_string();
            item.facts.push(fact("selector", &lookup.selector));
            item.handles.push(selector_handle(service, key));
        }

        self.service = Some(key.clone());
        self.add_lookup(item, lookup);
    }

    /// Explains why a packet for a Service's cluster IP matched no rule.
    pub fn why_unmatched(&self, key: &Key, to: SocketAddr, leg: Leg<'a>) -> Cause {
        let node = leg.hops.iter().find_map(|hop| match &hop.what {
            HopKind::Tables { node, .. } => Some(node),
            _ => None,
        });

        match node {
            None => Cause::new("cluster-ip-outside"),
            Some(_) if self.state_of(key).lacks_port(to.port()) => {
                Cause::of("no-port", &key.name).with(to.port())
            }
            Some(node) => Cause::of("unmatched", node_label(node)).with(to),
        }
    }

    fn state_of(&self, key: &Key) -> ServiceState<'a> {
        ServiceState::new(self.inside, key, self.decision.position.at)
    }

    /// Creates a lookup that the last stop makes, or else the client.
    fn lookup(&self, source: Source, answer: &str, has_failed: bool) -> Lookup {
        Lookup {
            key: String::new(),
            source,
            by: self.path.stops.len().checked_sub(1),
            caption: String::new(),
            questions: Vec::new(),
            answer: answer.into(),
            has_failed,
            tried: Vec::new(),
            selector: String::new(),
        }
    }

    fn add_lookup(&mut self, item: Item, lookup: Lookup) {
        let mark = if lookup.has_failed { StatusIcon::Failed } else { StatusIcon::Ready };
        let key = self.add(Item { state: state(mark, &lookup.answer), ..item });
        self.path.lookups.push(Lookup { key, ..lookup });
    }
}

fn rule_item(rule: &MatchedRule) -> Item {
    let key = Key::new(rule.namespace.clone(), rule.name.clone());
    let kind = if rule.kind == "Ingress" { Kind::Ingress } else { Kind::Rule };
    Item {
        facts: vec![fact(t!("path-fact-rule"), format!("{}{}", rule.host, rule.path))],
        ..items::named(&rule.kind.to_lowercase(), kind, &key)
    }
}

/// Returns the address that the client of a connection sent its packet to.
fn first_destination(leg: Leg<'_>) -> Option<IpAddr> {
    leg.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Tables { to, .. } | HopKind::Nowhere { to } => Some(to.ip()),
        HopKind::Balance { at, .. } | HopKind::SourceBlocked { at, .. } => Some(at.ip()),
        HopKind::Arrive { place, .. } | HopKind::Denied { place, .. } => Some(place.at.ip()),
        _ => None,
    })
}
