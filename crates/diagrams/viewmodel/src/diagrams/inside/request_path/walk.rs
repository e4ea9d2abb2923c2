//! Turns the hops of a trace into the stops of a path, and finds the one that failed.

use api::Key;
use base::path::base_name;
use base::{Str, Url};
use cluster::decisions::{Decision, NetworkRequest};
use i18n::t;
use network::{Evaluation, Hop, HopKind, Outcome, Place, Refusal, SocketAddr, Trace, Transfer};
use protocol::model::inside::kube_proxy::Action;
use protocol::model::inside::request_path::{Failure, Link, Path, Role, Stop};
use protocol::{Item, Kind, StatusIcon};

use super::cause::Cause;
use crate::diagrams::inside::Inside;
use crate::diagrams::inside::requests::items::{self, Items, node_label};
use crate::diagrams::inside::requests::legs::{Dependency, Leg, dependencies, legs};
use crate::diagrams::inside::requests::rules::PortRules;
use crate::diagrams::inside::requests::{is_api_service, service_at};
use crate::item::{component_key, fact, plain, state};

/// The maximum number of calls to dependencies that get an item.
const CALLS_MAX: usize = 12;
/// Nested calls get no item once the path has this many.
const ITEMS_MAX: usize = 4 * CALLS_MAX;

/// A path that is being built.
pub struct Walk<'a> {
    /// The diagram's inputs.
    pub inside: &'a Inside<'a>,
    /// The request's decision.
    pub decision: &'a Decision,
    /// The request.
    pub request: &'a NetworkRequest,
    /// Whether the path is only there for comparison. It then has no handles.
    pub is_last_success: bool,
    /// The URL on the user's machine, if `kubectl port-forward` carried the request.
    pub forwarded_url: Option<String>,
    /// The path so far.
    pub path: Path,
    /// The items of its stops, lookups and nodes.
    pub items: Items,
    /// What went wrong, if anything did.
    pub cause: Option<Cause>,
    /// Whether the cause is the status that the client got, so that it needs no effect.
    pub is_cause_status: bool,
    /// The label of the last server that the request reached.
    pub server: String,
    /// The last Service that was looked up.
    pub service: Option<Key>,
    /// Whether the request has reached an ingress controller.
    pub has_controller: bool,
    /// Whether it has reached a server behind that.
    pub has_backend: bool,
    /// A Service whose endpoints have changed since, so that the request would go another way.
    pub changed_service: Option<Key>,
    /// The connection to the next stop.
    pub link: Link,
    /// The node of the last stop.
    node: Str,
    /// The packet's present destination, if a hop has named it.
    destination: Option<SocketAddr>,
}

impl<'a> Walk<'a> {
    /// Builds the path of a request.
    pub fn of(inside: &'a Inside<'a>, decision: &'a Decision, request: &'a NetworkRequest) -> Self {
        Walk::new(inside, decision, request).finish()
    }

    /// Builds the path of an earlier request, whose items don't take the keys of the objects.
    pub fn of_last_success(
        inside: &'a Inside<'a>,
        decision: &'a Decision,
        request: &'a NetworkRequest,
    ) -> Self {
        Walk { is_last_success: true, ..Walk::new(inside, decision, request) }.finish()
    }

    fn new(inside: &'a Inside<'a>, decision: &'a Decision, request: &'a NetworkRequest) -> Self {
        Walk {
            inside,
            decision,
            request,
            is_last_success: false,
            forwarded_url: super::forwarded_url(inside, decision, request),
            path: Path::default(),
            items: Items::default(),
            cause: None,
            is_cause_status: false,
            server: String::new(),
            service: None,
            has_controller: false,
            has_backend: false,
            changed_service: None,
            link: if request.url.starts_with("https") { Link::Tls } else { Link::Unlabeled },
            node: Str::new(),
            destination: None,
        }
    }

    fn finish(mut self) -> Self {
        if let Some(url) = self.forwarded_url.clone() {
            let item = self.part(Kind::Object, "port-forward");
            self.stop(item, Role::Station, Url::parse(&url).address, "");
        }

        let has_failed = self.decision.sort.has_failed;
        self.follow(&self.request.trace, has_failed);

        // A proxy can hide a failure, as with a cached response.
        if !has_failed {
            self.path.failure = None;
        }
        self
    }

    /// Adds the stops of a request, or of a call to a dependency.
    fn follow(&mut self, trace: &'a Trace, has_failed: bool) {
        let legs = legs(trace, None);
        for (index, leg) in legs.iter().enumerate() {
            self.follow_leg(*leg, trace, legs.get(index + 1).copied());
        }
        if self.path.failure.is_some() {
            return self.note_refusal(trace);
        }

        // A client error is the server's own answer, whatever happened to its calls.
        let failed_call = dependencies(trace).find(|call| !call.trace.succeeded());
        match failed_call {
            Some(call) if !trace.succeeded() => {
                self.note_calls(trace);
                self.follow(call.trace, true);
            }
            _ if has_failed => {
                self.note_calls(trace);
                self.fail_at_end(trace, legs.last().copied());
                self.note_refusal(trace);
            }
            _ => self.add_calls(trace),
        }
    }

    fn follow_leg(&mut self, leg: Leg<'a>, trace: &Trace, next: Option<Leg<'a>>) {
        let is_forwarded = self.forwarded_url.is_some() && leg.client.is_none();
        let hops = match leg.resolve {
            Some(resolve) if !is_forwarded => self.look_up_name(resolve, leg, trace),
            _ => leg.hops,
        };

        for hop in hops {
            if self.path.failure.is_none() {
                self.follow_hop(hop, leg, next);
            }
        }
        if let Some(resolve) = leg.resolve {
            self.end_failed_lookup(resolve);
        }
    }

    fn follow_hop(&mut self, hop: &'a Hop, leg: Leg<'a>, next: Option<Leg<'a>>) {
        let known = self.path.stops.len();
        match &hop.what {
            HopKind::Balance { at, node } => {
                self.balancer(*at);
                if node.is_none() {
                    self.fail_here(Cause::new("no-healthy-node"));
                }
            }
            HopKind::SourceBlocked { at, .. } => {
                self.balancer(*at);
                self.fail_here(Cause::new("source-blocked"));
            }
            HopKind::Tables { node, to, passage } => self.rules(node, *to, passage, leg),
            HopKind::Link { from, to, cut: true, .. } => self.cut_link(from, to),
            HopKind::Admitted { place, by } => self.policy(place, by),
            HopKind::Denied { place, by } => {
                self.policy(place, by);
                let policy = self.path.stops[known].address.clone();
                self.fail_here(Cause::of("denied", policy));
                self.host(place);
            }
            HopKind::Arrive { place, listening, routing, .. } => {
                self.arrive(place, routing.is_some());
                if !listening {
                    let port = place.at.port();
                    self.fail_here(Cause::of("not-listening", &self.server).with(port));
                } else if let Some(routing) = routing {
                    self.look_up_route(routing, next);
                }
            }
            HopKind::Nowhere { to } => self.nowhere(*to, leg),
            _ => {}
        }

        let first_new = self.path.stops.get(known).map(|stop| stop.key.clone());
        if let Some(item) = first_new.and_then(|key| self.items.get(&key)) {
            item.facts.push(fact(t!("request-fact-hop"), hop.what.to_string()));
        }
    }

    fn balancer(&mut self, at: SocketAddr) {
        let item = self.part(Kind::Provider, t!("path-stop-balancer"));
        self.stop(item, Role::Station, &at.to_string(), "");
    }

    /// Adds the stop for a node's rules, if they did anything with the packet.
    fn rules(&mut self, node: &Str, to: SocketAddr, passage: &Evaluation, leg: Leg<'a>) {
        self.destination = Some(passage.destination);
        let rules = PortRules::passed(passage);
        if rules.action == Action::None && !passage.translated {
            return;
        }

        let fabric = self.inside.cluster.fabric();
        let is_host_port = crate::story::is_host_port(passage);
        let title = match fabric.node_at(to.ip()) {
            _ if is_host_port => t!("path-stop-host-port"),
            Some(_) => t!("path-stop-node-port"),
            None if fabric.balancer_at(to.ip()).is_some() => t!("path-stop-rules"),
            None if rules.is_commented("external IP") => t!("path-stop-external-ip"),
            None => t!("path-stop-cluster-ip"),
        };
        let item = self.part(Kind::Rule, title);
        self.stop(item, Role::Station, &to.to_string(), node);

        // The ingress controller's own Service would only distract from the backend's.
        let service = if is_host_port || leg.routing().is_some() {
            None
        } else {
            rules.service().or_else(|| service_at(self.inside, to))
        };
        let label = node_label(node);
        match (rules.action, service) {
            (Action::Reject, Some(service)) => self.look_up_rejecting_service(&service, Some(node)),
            (Action::Drop, Some(service)) if rules.is_commented("local endpoints") => {
                self.look_up_service(&service, t!("path-lookup-no-local"), true);
                self.fail_here(Cause::of("no-local", label));
            }
            (Action::Reject | Action::Drop, _) => self.fail_here(Cause::of("dropped", label)),
            (_, Some(service)) => self.look_up_endpoint(&service, passage.destination.ip()),
            (_, None) => {}
        }
    }

    fn cut_link(&mut self, from: &Str, to: &Str) {
        let (node, cause) = if from.is_empty() {
            (to, Cause::of("node-unreachable", node_label(to)))
        } else if to.is_empty() {
            (from, Cause::of("node-unreachable", node_label(from)))
        } else {
            (to, Cause::of("link", node_label(from)).with(node_label(to)))
        };

        self.fail_ahead(cause);
        match self.place_ahead().filter(|place| place.node == *to) {
            Some(place) => self.host(&place),
            None => {
                let item = self.part(Kind::Object, t!("path-stop-unreachable"));
                self.stop(item, Role::Absent, "", node);
            }
        }
    }

    fn policy(&mut self, place: &Place, by: &str) {
        // A connection that two policies allow names its egress policy first.
        let last = by.rsplit(" and ").next().unwrap_or(by);
        let mut names = network::trace::policies(last).filter_map(|name| name.split_once('/'));
        let key =
            names.next().map(|(namespace, name)| Key::new(namespace, name)).unwrap_or_default();
        let address = match names.count() {
            0 => key.name.to_string(),
            others => format!("{} +{others}", key.name),
        };

        let node = if last.starts_with("egress") { self.node.clone() } else { place.node.clone() };
        let item = items::named("networkpolicy", Kind::Object, &key);
        self.stop(Item { label: "NetworkPolicy".into(), ..item }, Role::Station, &address, &node);
    }

    fn arrive(&mut self, place: &Place, is_controller: bool) {
        self.has_backend = self.has_controller;
        self.has_controller |= is_controller;
        self.host(place);

        let Some(stop) = self.path.stops.last_mut() else { return };
        let Some(item) = self.items.get(&stop.key) else { return };
        if is_controller {
            item.label = t!("path-stop-controller").into();
            stop.short_label = t!("path-stop-controller-short").into();
        }
        if self.link == Link::Tls
            && let Some((certificate, _)) = self.request.trace.certificate()
        {
            item.facts.push(fact("TLS", certificate.subject.to_string()));
        }

        self.server.clone_from(&item.label);
        self.destination = None;
        if !is_controller {
            self.link = Link::Unlabeled;
        }
    }

    /// Adds the stop for a Pod, a process on a node, or a host outside the cluster.
    pub fn host(&mut self, place: &Place) {
        let (item, role) = self.host_item(place);
        self.stop(item, role, &place.at.to_string(), &place.node);
    }

    fn host_item(&self, place: &Place) -> (Item, Role) {
        let is_on_node = items::is_node(self.inside.cx.world, &place.node);
        let label = match &place.pod {
            Some((namespace, name)) if is_on_node => {
                let key = Key::new(namespace.clone(), name.clone());
                return (items::pod(self.inside, &key), Role::Pod);
            }
            None if self.service.as_ref().is_some_and(is_api_service) => {
                let key = component_key("kube-apiserver", "");
                return (plain(&key, Kind::ApiServer, t!("request-api-server")), Role::Station);
            }
            Some((_, name)) => name.to_string(),
            None if is_on_node => t!("path-stop-host-network").into(),
            None if place.at.ip().is_loopback() => "localhost".into(),
            None => t!("path-stop-external").into(),
        };
        (self.part(Kind::Endpoint, &label), Role::Station)
    }

    fn nowhere(&mut self, to: SocketAddr, leg: Leg<'a>) {
        let was_translated = leg.hops.iter().chain(leg.query).any(|hop| match &hop.what {
            HopKind::Tables { passage, .. } => passage.translated && passage.destination == to,
            _ => false,
        });
        let (title, cause) = match service_at(self.inside, to) {
            _ if was_translated => (t!("request-no-pod"), Cause::of("no-pod", to.ip())),
            Some(_) if to.port() == 0 => (t!("path-stop-cluster-ip"), Cause::new("ping")),
            Some(service) => (t!("path-stop-cluster-ip"), self.why_unmatched(&service, to, leg)),
            None => (t!("path-stop-no-host"), Cause::of("no-host", to)),
        };

        self.fail_ahead(cause);
        self.absent(title, to.to_string().trim_end_matches(":0"));
    }

    /// Explains a failure that no hop has recorded.
    fn fail_at_end(&mut self, trace: &Trace, leg: Option<Leg<'a>>) {
        let has_arrived = leg.is_some_and(|leg| leg.destination().is_some());
        let tls_cause = match trace.certificate() {
            Some((_, Some(error))) => Some((Cause::new("certificate"), error.to_string())),
            _ if trace.transfer == Transfer::NotTls => Some((Cause::new("not-tls"), String::new())),
            _ => None,
        };

        if let Some((cause, error)) = tls_cause {
            match self.place_ahead() {
                Some(place) => {
                    self.arrive(&place, self.inside.cluster.is_ingress_controller(place.at.ip()))
                }
                None => {
                    let item = self.part(Kind::Endpoint, t!("request-host"));
                    let address = self.destination.map(|to| to.to_string()).unwrap_or_default();
                    self.stop(item, Role::Station, &address, "");
                }
            }
            self.fail_here(cause);

            if !error.is_empty()
                && let Some(item) = self.items.0.last_mut()
            {
                item.facts.push(fact(t!("request-fact-error"), &error));
            }
            return;
        }

        let server = self.server.clone();
        if let Some(cause) = trace.refusal.as_deref().and_then(|it| short_cause(it, &server)) {
            return self.fail_here(cause);
        }
        match (&trace.outcome, trace.http()) {
            (_, Some(response)) if has_arrived => {
                let seen = self.request.trace.http().map(|seen| seen.status);
                self.is_cause_status = seen == Some(response.status);
                self.fail_here(Cause::of("status", server).with(response.status));
            }
            (Outcome::Reset(_), _) if has_arrived => self.fail_here(Cause::of("reset", server)),
            _ if has_arrived => self.fail_here(Cause::of("slow", server)),
            (Outcome::Refused(to) | Outcome::ConnectTimeout(to), _) => {
                self.fail_ahead(Cause::of("nothing-accepted", to));
                self.absent(t!("path-stop-no-server"), &to.to_string());
            }
            _ => {
                self.fail_ahead(Cause::new("unknown"));
                self.absent(t!("path-stop-no-server"), "");
            }
        }
    }

    /// Returns the Pod that has the packet's destination at the displayed time.
    fn place_ahead(&self) -> Option<Place> {
        let at = self.destination?;
        let site = self.inside.cluster.fabric().pod_at(at.ip())?;
        let pod = Some((site.namespace.clone(), site.name.clone()));
        Some(Place { node: site.node.clone(), pod, at, protocol: network::Protocol::Tcp })
    }

    /// Adds what the last stop looked for and found to its facts.
    fn note_refusal(&mut self, trace: &Trace) {
        let reason = diagnosis::describe_refusal(self.inside.cluster, trace);
        let server = self.path.stops.last().map(|stop| stop.key.clone());
        if let Some(item) = server.and_then(|key| self.items.get(&key)) {
            item.facts.extend(reason.map(|reason| fact(t!("path-fact-reason"), reason)));
        }
    }

    /// Lists the last server's calls in its facts.
    fn note_calls(&mut self, trace: &Trace) {
        let server = self.path.stops.last().map(|stop| stop.key.clone());
        if let Some(item) = server.and_then(|key| self.items.get(&key)) {
            item.facts.extend(dependencies(trace).take(CALLS_MAX).map(call_fact));
        }
    }

    /// Adds the group of the last server's calls.
    fn add_calls(&mut self, trace: &'a Trace) {
        let mut calls: Vec<Dependency<'_>> = dependencies(trace).collect();
        if calls.is_empty() {
            return;
        }
        base::sort::by_cached_key(&mut calls, |call| call.trace.succeeded());

        let failed = calls.iter().filter(|call| !call.trace.succeeded()).count();
        let (mark, word) = match failed {
            0 => (StatusIcon::Ready, t!("path-calls-succeeded").into()),
            count => (StatusIcon::NotReady, t!("path-calls-failed", count)),
        };
        let group = Item {
            state: state(mark, &word),
            facts: calls.iter().copied().take(CALLS_MAX).map(call_fact).collect(),
            ..self.part(Kind::Object, &t!("path-calls", count = calls.len()))
        };
        self.stop(group, Role::Calls, &word, "");

        let group = self.path.stops.last().map(|stop| stop.key.clone());
        for call in calls.into_iter().take(CALLS_MAX) {
            let stop = self.call(call, group.clone());
            self.add_nested_calls(call.trace, &stop.key);
            self.path.calls.push(stop);
        }
    }

    /// Adds undrawn items for nested calls, so that Follow can map each to a visible ancestor.
    fn add_nested_calls(&mut self, trace: &Trace, parent: &str) {
        for call in dependencies(trace).take(CALLS_MAX) {
            if self.items.0.len() < ITEMS_MAX {
                self.call(call, Some(parent.into()));
                self.add_nested_calls(call.trace, parent);
            }
        }
    }

    fn call(&mut self, call: Dependency<'_>, parent: Option<protocol::Key>) -> Stop {
        let (mut item, role) = match &call.trace.place {
            Some(place) if call.trace.succeeded() => self.host_item(place),
            _ => {
                let result = super::result(call.trace);
                let state = state(StatusIcon::Failed, &result);
                (Item { state, ..self.part(Kind::Endpoint, &result) }, Role::Absent)
            }
        };
        item.facts.push(call_fact(call));

        let key = self.add(Item { parent, ..item });
        let address = call.address.to_owned();
        Stop { key, role, short_label: String::new(), address, node: None, link: Link::Unlabeled }
    }

    /// Creates the item for a stop or a lookup that is no API object.
    pub fn part(&self, kind: Kind, label: &str) -> Item {
        let number = self.path.stops.len() + self.path.lookups.len() + self.path.calls.len();
        plain(&format!("hop/{number}"), kind, label)
    }

    /// Adds an item, and returns its key.
    pub fn add(&mut self, mut item: Item) -> protocol::Key {
        if self.is_last_success {
            item.key.push_str("#success");
            item.spoken = t!("path-spoken-last-success", name = item.spoken);
        }
        self.items.add(item)
    }

    /// Adds a stop. `node` is empty if it isn't on one.
    pub fn stop(&mut self, mut item: Item, role: Role, address: &str, node: &str) {
        // Consecutive stops on one node share its tray.
        let last_tray = self.path.stops.last().and_then(|stop| stop.node.clone());
        let tray = match last_tray {
            Some(tray) if self.node == node => Some(tray),
            _ if items::is_node(self.inside.cx.world, node) => Some(self.add(items::node(node))),
            _ => None,
        };
        self.node = node.into();

        if item.state.word.is_empty() {
            item.state = match self.path.failure {
                None => state(StatusIcon::Ready, t!("path-state-passed")),
                Some(_) => state(StatusIcon::Plain, t!("path-state-unreached")),
            };
        }
        let key = self.add(item);
        let address = address.into();
        let stop =
            Stop { key, role, short_label: String::new(), address, node: tray, link: self.link };
        self.path.stops.push(stop);
    }

    /// Adds a stop for something that doesn't exist.
    pub fn absent(&mut self, title: &str, address: &str) {
        let item = self.part(Kind::Endpoint, title);
        self.stop(item, Role::Absent, address, "");
    }

    /// Ends the request at the last stop.
    pub fn fail_here(&mut self, cause: Cause) {
        let Some(stop) = self.path.stops.last() else { return };
        if let Some(item) = self.items.get(&stop.key) {
            if stop.role != Role::Pod {
                item.state = state(StatusIcon::Failed, t!("path-state-failed"));
            }
            item.facts.push(fact(t!("request-fact-result"), cause.text()));
        }

        self.path.failure = Some(Failure::At(self.path.stops.len() - 1));
        self.cause = Some(cause);
    }

    /// Ends the request on the way to the next stop, which the caller must add.
    pub fn fail_ahead(&mut self, cause: Cause) {
        self.path.failure = Some(Failure::Before(self.path.stops.len()));
        self.cause = Some(cause);
    }
}

/// Words a refusal for the summary, if it says more than the status.
fn short_cause(refusal: &Refusal, server: &str) -> Option<Cause> {
    Some(match refusal {
        Refusal::NoFile { path, .. } => Cause::of("no-file", server).with(base_name(path)),
        Refusal::NoIndex { .. } => Cause::of("no-file", server).with("index.html"),
        Refusal::Unreadable { path, .. } => Cause::of("unreadable", server).with(base_name(path)),
        Refusal::Login { .. } => Cause::of("login", server),
        Refusal::BodyTooLarge { .. } => Cause::new("body"),
        Refusal::ReadTimeout(_) => Cause::of("slow", server),
        _ => return None,
    })
}

fn call_fact(call: Dependency<'_>) -> protocol::Fact {
    let result = match call.trace.http() {
        Some(_) => call.trace.outcome.to_string(),
        None => super::result(call.trace),
    };
    fact(call.address, result)
}
