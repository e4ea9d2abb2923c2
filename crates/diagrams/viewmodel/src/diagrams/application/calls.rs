//! Adds the calls to the graph, from configured addresses and observed requests, and finds out why
//! a call fails.

use std::rc::Rc;

use api::core::v1::{Pod, ServicePort};
use api::networking::v1::NetworkPolicy;
use api::object::Key;
use base::{Instant, Str};
use controller_manager::services::target_port;
use diagnosis::addresses::{self, Address, Evidence};
use i18n::t;
use network::IpAddr;
use protocol::model::application::{Call, CallStatus, Role};
use protocol::{Pulse, StatusIcon, Tone};

use super::graph::{Graph, Node};
use super::observed::Observation;
use super::policies::{PolicyProbes, Probe};
use super::references::References;
use super::services::Backend;
use crate::diagrams::{ADDON, Subject};
use crate::item::{fact, state};

/// Two names differ by one typing error if they have this many letters in common at their ends,
/// and no more than `TYPO_LEN_MAX` in between, as when two letters are swapped.
const TYPO_SHARED_MIN: usize = 3;
const TYPO_LEN_MAX: usize = 2;

/// An edge between two nodes.
pub struct Edge {
    pub from: usize,
    pub to: usize,
    pub status: CallStatus,
    /// The Service that is called, if any.
    pub service: Option<Key>,
    /// The address that the caller uses. Empty for an edge that isn't a call.
    pub address: String,
    /// The address as the caller's configuration has it.
    pub configured: Option<Address>,
    /// The requests, if any were observed.
    pub observed: Option<Observation>,
    /// The policies that deny the call.
    pub denied_by: Option<Str>,
    /// The connection to check against NetworkPolicies.
    probe: Option<Probe>,
}

impl Edge {
    /// Creates an edge from a Service to a workload that it selects, or from a Gateway to a route.
    pub fn structural(from: usize, to: usize) -> Edge {
        Edge {
            from,
            to,
            status: CallStatus::Ok,
            service: None,
            address: String::new(),
            configured: None,
            observed: None,
            denied_by: None,
            probe: None,
        }
    }
}

/// The port of a Service that a caller uses.
pub enum Port {
    Any,
    Number(u16),
    Name(Str),
}

/// A node's use of a Service.
pub struct Request {
    pub from: usize,
    pub service: Key,
    pub port: Port,
    /// Whether the caller is known to depend on the Service.
    pub is_needed: bool,
    /// The address as the caller's configuration has it.
    pub configured: Option<Address>,
}

impl Port {
    fn matches(&self, port: &ServicePort) -> bool {
        match self {
            Port::Any => true,
            Port::Number(number) => port.port == i32::from(*number),
            Port::Name(name) => port.name == *name,
        }
    }
}

impl Graph<'_> {
    /// Adds the calls of all workloads, and checks every call against NetworkPolicies.
    pub fn add_calls(&mut self, references: &[Rc<References>], probes: &mut PolicyProbes) {
        for (from, references) in references.iter().enumerate() {
            for address in &references.addresses {
                if let Some(request) = self.resolve(from, address) {
                    self.call_service(request);
                }
            }
        }
        self.add_observed(references);

        let probed: Vec<&Probe> = self.edges.iter().filter_map(|it| it.probe.as_ref()).collect();
        let verdicts = probes.check(self.cx, &probed);
        for (edge, verdict) in self.edges.iter_mut().filter(|it| it.probe.is_some()).zip(verdicts) {
            edge.status = edge.status.max(verdict.status);
            edge.denied_by = verdict.denied_by;
        }
    }

    /// Returns the Service that a configured address names, if the evidence is strong enough.
    fn resolve(&self, from: usize, address: &Address) -> Option<Request> {
        let namespace = &self.workloads[from].id.key.namespace;
        let (keys, is_internal) = addresses::candidates(&address.host, namespace);
        let port = address.port.map_or(Port::Any, Port::Number);
        let is_meant = |key: &Key| match self.services.get(key) {
            // An address of the workload's own Service is its identity or its peers.
            Some(backend) if backend.workloads.contains(&from) => false,
            Some(backend) if address.evidence == Evidence::Port => {
                backend.service.spec.ports.iter().any(|it| port.matches(it))
            }
            Some(_) => true,
            None if self.was_deleted(key) => true,
            None if address.evidence == Evidence::Likely => {
                is_internal && self.has_workload(key) && *key != self.workloads[from].id.key
            }
            None => is_internal && address.evidence == Evidence::Certain,
        };
        let service = keys.into_iter().find(is_meant)?;

        let is_needed = self.seems_needed(&service);
        Some(Request { from, service, port, is_needed, configured: Some(address.clone()) })
    }

    /// Returns whether the cluster suggests that the address of a Service isn't an optional one.
    fn seems_needed(&self, service: &Key) -> bool {
        self.services.contains_key(service)
            || self.has_workload(service)
            || self.was_deleted(service)
            || self.is_misspelled(service)
    }

    fn was_deleted(&self, service: &Key) -> bool {
        self.cx.world.memory.deleted_at("Service", service).is_some()
    }

    /// Returns whether a long-running workload has the name of a Service.
    fn has_workload(&self, service: &Key) -> bool {
        let kinds = ["Deployment", "StatefulSet", "DaemonSet"];
        kinds.into_iter().any(|kind| self.index.contains_key(&(kind, service.clone())))
    }

    /// Returns whether a Service exists whose name differs by one typing error, or that has this
    /// name in another namespace.
    fn is_misspelled(&self, missing: &Key) -> bool {
        self.services.keys().any(|key| {
            key.name == missing.name
                || key.namespace == missing.namespace && is_typo(&key.name, &missing.name)
        })
    }

    /// Adds an edge for each call that was recently observed.
    fn add_observed(&mut self, references: &[Rc<References>]) {
        for (caller, target, seen) in self.cx.traffic.calls.iter() {
            let Some(from) = self.node_of(caller) else { continue };
            if seen.is_outdated(self.cx.world, caller) {
                continue;
            }

            let first = self.edges.len();
            if target.kind == "Service" {
                let port = seen.port.map_or(Port::Any, Port::Number);
                let service = target.key.clone();

                // The simulator lets a program call all of its addresses, even optional ones.
                let is_needed = seen.is_real(self.cx.now) || self.seems_needed(&service);
                self.call_service(Request { from, service, port, is_needed, configured: None });
            } else if let Some(to) = self.node_of(target) {
                let probe = seen.port.and_then(|port| self.probe(from, to, port));
                let address = target.key.name.to_string();
                self.edges.push(Edge { address, probe, ..Edge::structural(from, to) });
            }

            let Some(edge) = self.edges.get_mut(first) else { continue };
            if edge.status == CallStatus::Unresolved {
                continue;
            }

            edge.observed = Some(seen.clone());
            if edge.status == CallStatus::MissingService {
                let namespace = &caller.key.namespace;
                edge.configured =
                    references.get(from).and_then(|it| it.address_of(&target.key, namespace));
            }

            if edge.status == CallStatus::Ok && seen.is_failing(self.cx) {
                edge.status = CallStatus::RequestFailed;
            }
        }
    }

    /// Adds an edge to a Service, or to a placeholder if the Service doesn't exist. Adds nothing
    /// for a Service that isn't part of the graph.
    pub fn call_service(&mut self, request: Request) {
        let Request { from, service, port, is_needed, configured } = request;
        let address = match &port {
            Port::Any => service.name.to_string(),
            Port::Number(number) => format!("{}:{number}", service.name),
            Port::Name(name) => format!("{}:{name}", service.name),
        };

        let (to, status, probe) = match self.services.get(&service) {
            Some(backend) => {
                let spec = &backend.service.spec;
                let used = spec.ports.iter().find(|declared| port.matches(declared));

                // Only kube-proxy restricts ports. Other Services merely resolve to an address.
                let is_proxied = spec.cluster_ip != "None" && spec.type_ != "ExternalName";
                let is_wrong = used.is_none() && is_proxied;
                let is_closed = !matches!(port, Port::Any)
                    && used.is_some_and(|declared| backend.health.refuses(&declared.name));
                let status = if is_wrong {
                    CallStatus::WrongPort
                } else if is_closed {
                    CallStatus::WrongTargetPort
                } else {
                    backend.status
                };

                let probe = used.and_then(|declared| self.probe_service(from, backend, declared));
                (backend.node, status, probe)
            }
            None if self.cx.world.object("Service", &service).is_some() => return,
            None if is_needed => {
                (self.placeholder(from, &service), CallStatus::MissingService, None)
            }
            None => (self.placeholder(from, &service), CallStatus::Unresolved, None),
        };
        if status == CallStatus::MissingService {
            self.nodes[to].item.state.mark = StatusIcon::Failed;
        }

        let service = Some(service);
        self.edges.push(Edge {
            status,
            service,
            address,
            configured,
            probe,
            ..Edge::structural(from, to)
        });
    }

    /// Returns the node for a missing Service, which is drawn in its first caller's namespace.
    fn placeholder(&mut self, caller: usize, service: &Key) -> usize {
        if let Some(at) = self.index.get(&("Service", service.clone())) {
            return *at;
        }

        let namespace = self.nodes[caller].item.namespace.clone();
        let id = Subject { kind: "Service", key: service.clone() };
        let node = self.add(&id, Role::Missing, state(StatusIcon::Off, t!("map-missing-service")));
        if namespace != node.item.namespace {
            node.item.name = service.to_string();
            node.item.namespace = namespace;
        }
        self.nodes.len() - 1
    }

    /// Like [`Self::probe`], to the first workload behind a Service that has a ready Pod.
    fn probe_service(
        &self,
        from: usize,
        backend: &Backend<'_>,
        port: &ServicePort,
    ) -> Option<Probe> {
        let to = *backend.workloads.iter().find(|at| self.workloads[**at].ready_pod.is_some())?;
        let target = u16::try_from(target_port(self.workloads[to].spec, port)?).ok()?;
        let probe = self.probe(from, to, target)?;

        let meta = &backend.service.metadata;
        let name = format!("{}.{}.svc.cluster.local", meta.name, meta.namespace);
        let name = self.nodes[from].workload.map(|_| name.into());
        Some(Probe { is_udp: port.protocol == "UDP", name, ..probe })
    }

    /// Returns a connection from a node to a workload, if a NetworkPolicy could apply to it.
    fn probe(&self, from: usize, to: usize, port: u16) -> Option<Probe> {
        let world = self.cx.world;
        let has_policy = |at: usize| {
            world.within::<NetworkPolicy>(&self.nodes[at].item.namespace).next().is_some()
        };
        if !has_policy(from) && !has_policy(to) {
            return None;
        }

        let ip_of = |index: usize| {
            let workload = self.workloads.get(index)?;
            let sample = if workload.census.live() > 0 { &workload.sample[..] } else { &[] };
            let mut pods = workload.ready_pod.into_iter().chain(sample.iter().map(|(_, key)| *key));
            pods.find_map(|key| pod_ip(world.get(key)?))
        };

        let from = match self.nodes[from].card.kind.as_str() {
            "Ingress" => world.within::<Pod>(ADDON).find_map(|(_, pod)| pod_ip(pod))?,
            _ => ip_of(from)?,
        };
        Some(Probe { from, to: ip_of(to)?, port, is_udp: false, name: None })
    }

    /// Returns one pulse for each call with a request after `since`.
    pub fn pulses(&self, since: Option<Instant>) -> Vec<Pulse> {
        let is_new = |edge: &&Edge| {
            since.is_some()
                && edge.observed.as_ref().map(|seen| seen.last) > since
                && edge.from != edge.to
        };
        let pulse = |edge: &Edge| Pulse {
            path: [edge.from, edge.to].map(|at| self.nodes[at].item.key.clone()).into(),
            tone: if edge.status.is_failing() { Tone::Failed } else { Tone::Request },
            caption: edge.address.clone(),
            word: String::new(),
            took: 0,
            count: 1,
        };
        self.edges.iter().filter(is_new).map(pulse).collect()
    }

    /// Moves the edges into the cards of their callers, keeping the worst one for each target.
    pub fn finish(self) -> Vec<Node> {
        let Graph { mut nodes, mut edges, .. } = self;
        edges.retain(|edge| edge.from != edge.to);
        base::sort::by_key(&mut edges, |it| (it.from, it.to, std::cmp::Reverse(it.status)));
        edges.dedup_by_key(|edge| (edge.from, edge.to));

        for calls in edges.chunk_by(|a, b| a.from == b.from) {
            for edge in calls {
                let target = &nodes[edge.to].item;
                let namespace = target.namespace.clone();
                let name = target.name.clone();
                let call = Call { to: target.key.clone(), namespace, name, status: edge.status };
                let text = describe(edge, &target.name);
                nodes[edge.from].card.calls.push(call);
                nodes[edge.from].item.facts.push(fact(t!("map-fact-calls"), text));
            }

            let failing = calls.iter().filter(|edge| edge.status.is_failing());
            nodes[calls[0].from].failing_calls = failing.count();
        }
        nodes
    }
}

fn pod_ip(pod: &Pod) -> Option<IpAddr> {
    pod.status.pod_ip.parse().ok()
}

/// Returns whether two names are the same apart from a few adjacent letters.
fn is_typo(a: &str, b: &str) -> bool {
    let prefix = a.bytes().zip(b.bytes()).take_while(|(x, y)| x == y).count();
    let from_end = a.bytes().skip(prefix).rev().zip(b.bytes().skip(prefix).rev());
    let shared = prefix + from_end.take_while(|(x, y)| x == y).count();

    // A short name shares too few letters, so only two swapped letters count.
    let is_swap = a.len() == b.len()
        && a.len() > TYPO_LEN_MAX
        && a.bytes().skip(prefix).take(2).rev().eq(b.bytes().skip(prefix).take(2));
    (shared >= TYPO_SHARED_MIN || is_swap) && a.len().max(b.len()) - shared <= TYPO_LEN_MAX
}

/// Describes a call for tooltips and the table: its address, origin and problem.
fn describe(edge: &Edge, target: &str) -> String {
    let address = if edge.address.is_empty() { target } else { &edge.address };
    let call = match (&edge.configured, &edge.observed) {
        (Some(Address { source, .. }), _) => t!("map-call-configured", address, source),
        (None, Some(_)) => t!("map-call-observed", address),
        (None, None) => address.to_owned(),
    };
    match edge.status {
        CallStatus::Ok => call,
        status => t!("map-call-problem", call, cause = cause(status)),
    }
}

/// Returns why a call fails, in a few words.
pub fn cause(status: CallStatus) -> &'static str {
    match status {
        CallStatus::Ok => "",
        CallStatus::Starting | CallStatus::NoEndpoints => t!("map-no-endpoints"),
        CallStatus::Unresolved | CallStatus::MissingService => t!("map-missing-service"),
        CallStatus::RequestFailed => t!("map-request-failed"),
        CallStatus::WrongTargetPort => t!("map-wrong-target-port"),
        CallStatus::DnsDenied => t!("map-dns-denied"),
        CallStatus::Denied => t!("map-denied"),
        CallStatus::WrongPort => t!("map-wrong-port"),
    }
}
