//! Sends requests over the cluster network, through each node's iptables rules to the destination
//! server.

mod batch;
mod causes;
mod clients;
mod dry_run;
mod exchanges;
mod hosts;
mod ingress_hosts;
mod ingress_pods;
mod pod_api;
mod resolver;
mod system_pods;
mod trace;

use api::Kind as _;
use api::core::v1::Pod;
use base::{BTreeMap, Rng, Str};
use kube_proxy::Proxy;
use kubelet::{LifecycleEvent, PodEvent};
use network::tables::Ruleset;
use network::{
    Call, Fabric, HttpRequest, IpAddr, NodeState, NodeTables, Origin, Payload, Place, Tables,
    Trace, WithHostPorts, World,
};

use crate::Cluster;
use crate::faults::ComponentKind;
use crate::process::{Body, Pid, Process};

pub use batch::Tally;
pub(crate) use causes::Observations;
pub use clients::RequestId;
pub(crate) use clients::{Client, PolledRequests};
pub(crate) use exchanges::{ExchangeEvent, ExchangeId, Exchanges, Side, Socket};
pub(crate) use pod_api::PodWatches;
pub(crate) use resolver::HOSTS_FILE;
pub(crate) use system_pods::SystemPod;
pub use trace::text as trace_text;

/// The maximum number of successful requests buffered.
const SUCCEEDED_MAX: usize = 512;
/// The maximum number of failed requests buffered.
const FAILED_MAX: usize = 2_048;
/// The maximum number of Pod lifecycle events buffered. Probe results are kept only while the
/// buffer is less than half full.
const MOMENTS_MAX: usize = 1_024;
/// The default IP address of external clients.
pub(crate) const EXTERNAL_CLIENT_IP: IpAddr = IpAddr::V4(network::Ipv4Addr::new(203, 0, 113, 7));

impl Cluster {
    fn with_world<R>(&mut self, act: impl FnOnce(&mut World<'_>) -> R) -> R {
        let now = self.now;
        self.with_hosts(|site, tables, rng| {
            act(&mut World { fabric: site.view.fabric, site, tables, now, rng })
        })
    }

    fn with_hosts<R>(
        &mut self,
        act: impl FnOnce(&mut hosts::Hosts<'_>, &mut dyn NodeTables, &mut Rng) -> R,
    ) -> R {
        // Create the placeholder proxy only if needed, because that costs more than a request.
        let placeholder_proxy =
            (!self.config.parts.kube_proxy).then(|| Proxy::new(self.proxy_config()));

        // Move the mutable state out, so that the rest of `self` can be borrowed immutably.
        let mut processes = std::mem::take(&mut self.processes);
        let mut memories = std::mem::take(&mut self.memories);
        let mut rng = std::mem::replace(&mut self.rng, Rng::new(0));
        let disks = std::mem::take(&mut self.disks);
        let quota = std::mem::take(&mut self.quota);
        let local_programs = self.local_programs.take();
        let docker = self.docker.take();

        let first = first_kubelet(&processes);
        let (control, kubelets) = processes.split_at_mut(first);
        let mut proxy = placeholder_proxy.as_ref();
        let mut dns = None;
        let mut policies = None;
        let mut ingress = None;
        for process in control {
            let is_running = process.running;
            match &mut process.body {
                Body::Proxy(component) => proxy = Some(component),
                Body::Dns(component) => dns = Some(&mut **component).filter(|_| is_running),
                Body::Addon(component) => match &mut **component {
                    addons::Addon::Policies(component) => policies = Some(component),
                    addons::Addon::Ingress(component) => {
                        ingress = Some(&mut **component).filter(|_| is_running)
                    }
                },
                _ => {}
            }
        }
        let proxy = proxy.expect("kube-proxy is configured but has no process");

        let mut all_hosts = hosts::Hosts {
            view: self.view(first),
            kubelets: hosts::Kubelets::Real(kubelets),
            proxy,
            dns,
            policies,
            ingress,
            quota,
            local_programs,
            disks,
            docker,
            rescheduled: Vec::new(),
        };
        let tables = memories.with_proxy(proxy, self.now);
        let mut tables = Powered { tables, off: &self.off, fabric: &self.fabric };
        let result = act(&mut all_hosts, &mut tables, &mut rng);

        let hosts::Hosts { disks, quota, local_programs, docker, rescheduled, .. } = all_hosts;
        self.docker = docker;
        self.disks = disks;
        self.quota = quota;
        self.local_programs = local_programs;
        self.processes = processes;
        self.memories = memories;
        self.rng = rng;

        for pid in rescheduled {
            if pid == crate::local_engine::PID {
                self.wake_local_containers(self.now);
            } else if self.processes[pid].running || self.hosts_code(pid) {
                self.wake_at(pid, Some(self.now));
            }
        }
        result
    }

    /// Resolves a request source: `namespace/pod`, a node name, an IP address, or an empty string
    /// for an external client.
    pub fn origin(&self, from: &str) -> Option<Origin> {
        if from.is_empty() {
            return Some(Origin::Outside(EXTERNAL_CLIENT_IP));
        }
        if self.nodes.contains_key(from) {
            return Some(Origin::Node(from.into()));
        }
        if let Ok(ip) = from.parse() {
            let inside = self.fabric.pod_at(ip).is_some() || self.fabric.node_at(ip).is_some();
            return Some(if inside { Origin::Pod(ip) } else { Origin::Outside(ip) });
        }

        let object = self.pod_named(from)?;
        let pod = object.get::<Pod>()?;
        if pod.spec.host_network {
            return Some(Origin::Node(pod.spec.node_name.clone()));
        }
        pod.status.pod_ip.parse().ok().map(Origin::Pod)
    }

    /// Makes a call come from a source, which is given as for [`Cluster::origin`]. An empty one is
    /// the terminal's machine.
    pub(crate) fn call_from(&self, from: &str, call: Call) -> Option<Call> {
        if from.is_empty() {
            return Some(self.call_from_terminal(call, &self.hosts_file()));
        }

        let origin = self.origin(from)?;
        let is_host_pod = matches!(&origin, Origin::Node(node) if node != from);
        let pod = is_host_pod.then(|| self.pod_named(from)).flatten();
        Some(Call { from: origin, host_pod: pod.map(|pod| pod.meta().uid.clone()), ..call })
    }

    fn pod_named(&self, name: &str) -> Option<api::Object> {
        let (namespace, name) = name.split_once('/').unwrap_or(("default", name));
        self.server.get(Pod::INFO, namespace, name)
    }

    /// Records a request and the calls to dependencies that it caused, for the traffic
    /// visualization.
    pub(crate) fn record_request(&mut self, trace: &Trace, from: &Origin) {
        self.record_one(trace, from);
        trace.each_upstream(&mut |server, call| {
            let kubelet = self.kubelet(&server.node);
            match kubelet.and_then(|kubelet| host_pod_at(kubelet, server)).cloned() {
                Some(uid) => self.record_host_request(call, &server.origin(), &uid),
                None => self.record_one(call, &server.origin()),
            }
        });
    }

    /// Keeps a host-network Pod's request as evidence if it failed. The visualization omits it, like
    /// all of a node's traffic.
    fn record_host_request(&mut self, trace: &Trace, from: &Origin, uid: &str) {
        let kubelet = host_of(&self.fabric, from).and_then(|node| self.kubelet(node));
        let Some(sandbox) = kubelet.and_then(|kubelet| kubelet.runtime().pod(uid)) else { return };

        let namespace = sandbox.namespace.clone();
        let name = sandbox.name.clone();
        self.keep_failed_request(&namespace, &name, trace);
    }

    /// Records a request from a Pod or an external client.
    fn record_one(&mut self, trace: &Trace, from: &Origin) {
        let from = match from {
            Origin::Outside(_) => None,
            Origin::Pod(ip) => {
                let site = self.fabric.pod_at(*ip);
                let Some(site) = site.filter(|site| site.node != crate::local_engine::NODE) else {
                    return;
                };
                Some((site.namespace.clone(), site.name.clone()))
            }
            Origin::Node(_) => return,
        };

        if let Some((namespace, name)) = &from {
            self.keep_failed_request(namespace, name, trace);
            self.request_counts.0 += 1;
            self.request_counts.1 += u64::from(trace.outcome.error().is_some());
        }

        let (records, limit) = match trace.outcome.error() {
            None => (&mut self.succeeded, SUCCEEDED_MAX),
            Some(_) => (&mut self.lost, FAILED_MAX),
        };
        if records.len() == limit {
            records.pop_front();
        }
        records.push_back(crate::RequestRecord { at: self.now, from, trace: trace.clone() });
    }

    /// Applies a process's latest changes to the network state.
    pub(crate) fn network_changed(&mut self, pid: Pid) {
        let process = &mut self.processes[pid];
        let changes = match &mut process.body {
            Body::Kubelet(kubelet) => {
                let has_room = self.moments.len() < MOMENTS_MAX / 2;
                let events = kubelet.take_pod_events().into_iter();
                let should_record =
                    |event: &PodEvent| has_room || !matches!(event.what, LifecycleEvent::Probed(_));
                self.moments.extend(events.filter(should_record));
                let excess = self.moments.len().saturating_sub(MOMENTS_MAX);
                self.moments.drain(..excess);
                kubelet.take_ip_changes()
            }
            Body::Proxy(proxy) => return self.memories.forget(&proxy.take_synced()),
            // The controller watches EndpointSlices, so it gets an input when its Pods' readiness changes.
            Body::Addon(_) if process.component == ComponentKind::Ingress => {
                return self.reconfigure_ingress();
            }
            _ => return,
        };

        let node = process.node.clone();
        for change in changes {
            match change.pod {
                Some((namespace, name)) => self.pod_added(&node, change.ip, namespace, name),
                None => self.pod_removed(change.ip),
            }
        }
    }
}

/// Returns the node of a source in the host network.
fn host_of<'a>(fabric: &'a Fabric, from: &'a Origin) -> Option<&'a Str> {
    match from {
        Origin::Pod(ip) => fabric.node_at(*ip),
        Origin::Node(node) => Some(node),
        Origin::Outside(_) => None,
    }
}

/// Returns the UID of the host-network Pod that listens on a place of the kubelet's node.
fn host_pod_at<'a>(kubelet: &'a kubelet::Kubelet, place: &Place) -> Option<&'a Str> {
    match place.pod {
        Some(_) => None,
        None => kubelet.runtime().host_pod_on(place.at.port(), place.protocol),
    }
}

/// Returns the index of the first kubelet. Control plane processes come before it.
fn first_kubelet(processes: &[Process]) -> usize {
    let first = processes.iter().position(|p| p.component == ComponentKind::Kubelet);
    first.unwrap_or(processes.len())
}

/// The iptables rules of powered-on nodes, including `hostPort` rules. Powered-off nodes have none.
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
            // `hostPort` is implemented by the CNI plugin, so it works without kube-proxy.
            let mut bare = Ruleset::default();
            bare.local = self.fabric.node(node).map(|site| site.ips.clone()).unwrap_or_default();
            visit(&WithHostPorts { tables: &bare, ports }, &mut NodeState::default());
        }
    }
}

/// Builds a GET request for `http://host:port/path` or a plain connection for `tcp://host:port`.
/// The caller must set the origin.
pub(crate) fn call_of(url: &str) -> Option<Call> {
    let url = base::Url::parse(url);
    let scheme = url.scheme.unwrap_or("http");
    let host = url.host;
    if host.is_empty() {
        return None;
    }
    let get = |tls| {
        Payload::Http(HttpRequest { tls, ..HttpRequest::get(url.address, url.request_target()) })
    };
    let (default, payload) = match scheme {
        "http" => (80, get(false)),
        "https" => (443, get(true)),
        "tcp" | "udp" => (80, Payload::Connect),
        _ => return None,
    };
    let to = host.parse().map_or_else(|_| network::To::Name(host.into()), network::To::Ip);
    let nowhere = Origin::Outside(IpAddr::V4(network::Ipv4Addr::UNSPECIFIED));
    let call = Call::new(nowhere, to, url.port_or(default)?, payload);
    let protocol = if scheme == "udp" { network::Protocol::Udp } else { call.protocol };
    Some(Call { protocol, ..call })
}
