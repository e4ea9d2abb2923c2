//! Requests over the cluster's network: who asks, through whose tables, and who answers.

mod batch;
mod fronts;
mod site;
mod trace;
mod trial;

use api::Kind as _;
use api::core::v1::Pod;
use base::{BTreeMap, Duration, Rng, Str};
use kube_proxy::Proxy;
use kubelet::{LifecycleEvent, Moment};
use network::journey::Step;
use network::tables::Ruleset;
use network::{
    Call, Fabric, HttpRequest, HttpResponse, IpAddr, Journey, NodeState, NodeTables, Origin,
    Payload, Tables, Trace, WithHostPorts, World,
};

use crate::engine::Event;
use crate::faults::ComponentKind;
use crate::process::{Body, Pid, Process};
use crate::{Cluster, HttpAnswer};

pub use batch::Tally;
pub(crate) use fronts::Front;
pub use trace::text as trace_text;

/// Requests that are remembered until somebody takes them.
const HEARD_MAX: usize = 512;
/// The same for those that were lost.
const LOST_MAX: usize = 2_048;
/// What happened to pods is remembered until somebody takes it: so many steps towards their ends, and answers to
/// probes while there is less than half of that.
const MOMENTS_MAX: usize = 1_024;
/// Working time of the API server for one request.
const API_WORK: Duration = Duration::millis(2);
/// Where requests come from if nobody says more.
pub(crate) const STRANGER: IpAddr = IpAddr::V4(network::Ipv4Addr::new(203, 0, 113, 7));

impl Cluster {
    /// Sends one request now and follows it to its end. The cluster's clock does not move.
    pub fn request(&mut self, call: &Call) -> Trace {
        let mut journey = Journey::new(call.clone(), self.now);
        loop {
            if let Step::Ends(trace) = self.step_journey(&mut journey) {
                return *trace;
            }
        }
    }

    /// Does what is to be done with a request at this moment. The API server's answers are put in on the way.
    fn step_journey(&mut self, journey: &mut Journey) -> Step {
        loop {
            let step = self.with_world(|world| journey.go(world));
            let Step::Asks(request) = step else { return step };
            match self.server_running {
                true => journey.answered(API_WORK, self.ask_api(&request)),
                false => journey.unanswered(),
            }
        }
    }

    fn with_world<R>(&mut self, act: impl FnOnce(&mut World<'_>) -> R) -> R {
        let now = self.now;
        self.with_site(|site, tables, rng| {
            act(&mut World { fabric: site.scene.fabric, site, tables, now, rng })
        })
    }

    fn with_site<R>(
        &mut self,
        act: impl FnOnce(&mut site::Here<'_>, &mut dyn NodeTables, &mut Rng) -> R,
    ) -> R {
        // Making an empty one takes longer than a request.
        let nobody = (!self.config.parts.kube_proxy).then(|| Proxy::new(self.proxy_config()));
        // What changes is taken out, so that the rest can be looked at as a whole.
        let mut processes = std::mem::take(&mut self.processes);
        let mut memories = std::mem::take(&mut self.memories);
        let mut rng = std::mem::replace(&mut self.rng, Rng::new(0));
        let disks = std::mem::take(&mut self.disks);
        let first = first_kubelet(&processes);
        let (control, kubelets) = processes.split_at_mut(first);
        let (mut proxy, mut dns, mut policies, mut ingress) = (nobody.as_ref(), None, None, None);
        for process in control {
            let runs = process.running;
            match &mut process.body {
                Body::Proxy(part) => proxy = Some(part),
                Body::Dns(part) => dns = Some(&mut **part).filter(|_| runs),
                Body::Addon(part) => match &mut **part {
                    addons::Addon::Policies(part) => policies = Some(part),
                    addons::Addon::Ingress(part) => ingress = Some(&mut **part).filter(|_| runs),
                },
                _ => {}
            }
        }
        let proxy = proxy.expect("there is a kube-proxy where the configuration has one");
        let mut here = site::Here {
            scene: self.scene(first),
            kubelets: site::Kubelets::Real(kubelets),
            proxy,
            dns,
            policies,
            ingress,
            disks,
            stirred: Vec::new(),
        };
        let tables = memories.with_proxy(proxy, self.now);
        let mut tables = Powered { tables, off: &self.off, fabric: &self.fabric };
        let result = act(&mut here, &mut tables, &mut rng);
        let site::Here { disks, stirred, .. } = here;
        self.disks = disks;
        (self.processes, self.memories, self.rng) = (processes, memories, rng);
        for pid in stirred {
            if self.processes[pid].running {
                self.wake_at(pid, Some(self.now));
            }
        }
        result
    }

    /// Asks the API server as somebody in the cluster does: without a token one is nobody.
    fn ask_api(&mut self, request: &HttpRequest) -> HttpResponse {
        if !request.tls {
            return HttpResponse::new(400, "Client sent an HTTP request to an HTTPS server.\n");
        }
        let mut asked = apiserver::http::HttpRequest::new(&request.method, &request.path)
            .body(request.body.as_bytes());
        asked.headers.clone_from(&request.headers);
        if request.header("authorization").is_none() {
            asked
                .headers
                .retain(|(name, _)| !name.to_ascii_lowercase().starts_with("impersonate-"));
            asked = asked.header("impersonate-user", "system:anonymous");
        }
        let text = |bytes: &[u8]| Str::from(String::from_utf8_lossy(bytes));
        match self.http_unlogged(&asked) {
            HttpAnswer::Response(response) => HttpResponse {
                status: response.code,
                body: text(&response.body),
                headers: response.headers,
            },
            // Whoever follows a watch inside of the cluster sees what there is, and the end of the stream.
            HttpAnswer::Watch(watch) => {
                self.close_outside(watch.id);
                HttpResponse::new(200, text(&watch.first))
            }
        }
    }

    /// Where a request of somebody with this name comes from: `namespace/pod`, a node, an address, or the outside.
    pub fn origin(&self, from: &str) -> Option<Origin> {
        if from.is_empty() {
            return Some(Origin::Outside(STRANGER));
        }
        if self.nodes.contains_key(from) {
            return Some(Origin::Node(from.into()));
        }
        if let Ok(ip) = from.parse() {
            let inside = self.fabric.pod_at(ip).is_some() || self.fabric.node_at(ip).is_some();
            return Some(if inside { Origin::Pod(ip) } else { Origin::Outside(ip) });
        }
        let (namespace, name) = from.split_once('/').unwrap_or(("default", from));
        let object = self.server.get(Pod::INFO, namespace, name)?;
        let pod = object.get::<Pod>()?;
        if pod.spec.host_network {
            return Some(Origin::Node(pod.spec.node_name.clone()));
        }
        pod.status.pod_ip.parse().ok().map(Origin::Pod)
    }

    /// A request of a process leaves, or arrives somewhere.
    pub(crate) fn carry_call(&mut self, from: Pid, epoch: u32, id: u64, mut journey: Box<Journey>) {
        match self.step_journey(&mut journey) {
            Step::Ends(trace) => {
                self.hear(&trace, journey.caller());
                let at = self.now.max(journey.began() + trace.latency);
                self.queue.schedule(at, Event::Called { to: from, epoch, id, result: trace });
            }
            Step::Arrives(at) => {
                self.queue.schedule(at, Event::Call { from, epoch, id, journey });
            }
            Step::Asks(_) => unreachable!("the API server has been asked"),
        }
    }

    /// Remembers a request of a pod or of somebody outside for whoever draws the traffic.
    pub(crate) fn hear(&mut self, trace: &Trace, from: &Origin) {
        let from = match from {
            Origin::Outside(_) => None,
            Origin::Pod(ip) => {
                let Some(site) = self.fabric.pod_at(*ip) else { return };
                Some((site.namespace.clone(), site.name.clone()))
            }
            Origin::Node(_) => return,
        };
        if from.is_some() {
            self.asked.0 += 1;
            self.asked.1 += u64::from(trace.outcome.error().is_some());
        }
        let (list, most) = match trace.outcome.error() {
            None => (&mut self.heard, HEARD_MAX),
            Some(_) => (&mut self.lost, LOST_MAX),
        };
        if list.len() == most {
            list.pop_front();
        }
        list.push_back(crate::RequestRecord { at: self.now, from, trace: trace.clone() });
    }

    /// Keeps the network in step with what a process has just done.
    pub(crate) fn network_changed(&mut self, pid: Pid) {
        let process = &mut self.processes[pid];
        let changes = match &mut process.body {
            Body::Kubelet(kubelet) => {
                let few = self.moments.len() < MOMENTS_MAX / 2;
                let new = kubelet.take_moments().into_iter();
                let told = |one: &Moment| few || !matches!(one.what, LifecycleEvent::Probed(_));
                self.moments.extend(new.filter(told));
                let excess = self.moments.len().saturating_sub(MOMENTS_MAX);
                self.moments.drain(..excess);
                kubelet.take_site_changes()
            }
            Body::Proxy(proxy) => return self.memories.forget(&proxy.take_synced()),
            _ => return,
        };
        let node = process.node.clone();
        for change in changes {
            match change.pod {
                Some((namespace, name)) => self.pod_came(&node, change.ip, namespace, name),
                None => self.pod_went(change.ip),
            }
        }
    }
}

/// The control plane's processes come first, then the kubelets: where those begin.
fn first_kubelet(processes: &[Process]) -> usize {
    let first = processes.iter().position(|p| p.component == ComponentKind::Kubelet);
    first.unwrap_or(processes.len())
}

/// The tables of nodes that have power: the others pass nothing on. Ports of pods are among them.
struct Powered<'a, T> {
    tables: T,
    off: &'a BTreeMap<Str, ()>,
    fabric: &'a Fabric,
}

impl<T: NodeTables> NodeTables for Powered<'_, T> {
    fn with(&mut self, node: &str, visit: &mut dyn FnMut(&dyn Tables, &mut NodeState)) {
        if self.off.contains_key(node) {
            return;
        }
        let ports = self.fabric.host_ports(node);
        if ports.is_empty() {
            return self.tables.with(node, visit);
        }
        let mut visited = false;
        self.tables.with(node, &mut |tables, state| {
            visited = true;
            visit(&WithHostPorts { tables, ports }, state);
        });
        if !visited {
            // The network plugin needs no kube-proxy for this.
            let mut bare = Ruleset::default();
            bare.local = self.fabric.node(node).map(|site| site.ips.clone()).unwrap_or_default();
            visit(&WithHostPorts { tables: &bare, ports }, &mut NodeState::default());
        }
    }
}

/// A GET of an `http://host:port/path`, or a bare connection to `tcp://host:port`, from nowhere yet.
pub(crate) fn call_of(url: &str) -> Option<Call> {
    let (scheme, rest) = url.split_once("://").unwrap_or(("http", url));
    let (authority, path) = match rest.find('/') {
        Some(at) => (&rest[..at], &rest[at..]),
        None => (rest, "/"),
    };
    let (host, port) = match authority.rsplit_once(':') {
        Some((host, port)) if !host.contains(':') || host.ends_with(']') => {
            (host, Some(port.parse().ok()?))
        }
        _ => (authority, None),
    };
    let host = host.trim_start_matches('[').trim_end_matches(']');
    if host.is_empty() {
        return None;
    }
    let get = |tls| Payload::Http(HttpRequest { tls, ..HttpRequest::get(authority, path) });
    let (default, payload) = match scheme {
        "http" => (80, get(false)),
        "https" => (443, get(true)),
        "tcp" | "udp" => (80, Payload::Connect),
        _ => return None,
    };
    let to = host.parse().map_or_else(|_| network::To::Name(host.into()), network::To::Ip);
    let nowhere = Origin::Outside(IpAddr::V4(network::Ipv4Addr::UNSPECIFIED));
    let call = Call::new(nowhere, to, port.unwrap_or(default), payload);
    let protocol = if scheme == "udp" { network::Protocol::Udp } else { call.protocol };
    Some(Call { protocol, ..call })
}
