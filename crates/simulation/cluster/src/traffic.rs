//! Sends requests over the cluster network, through each node's iptables rules to the destination
//! server.

mod addon_assumptions;
mod batch;
mod causes;
mod certificates;
mod clients;
mod dry_run;
mod exchanges;
mod external_hosts;
mod hosts;
mod ingress_hosts;
mod ingress_pods;
mod ingress_webhook;
mod pod_api;
mod policy_checks;
mod records;
mod resolver;
mod system_pods;
mod trace;

use addons::Addon;
use api::Kind as _;
use api::core::v1::Pod;
use base::{Rng, Str};
use kube_proxy::{ConntrackState, Proxy};
use network::tables::Ruleset;
use network::{
    Call, Fabric, HostPort, HttpRequest, IpAddr, NodeState, NodeTables, Origin, Payload, Place,
    PodLocation, Protocol, SocketAddr, Tables, Trace, WithHostPorts, World,
};
use terminal::access::EXTERNAL_CLIENT_IP;
use terminal::workstation;

use crate::Cluster;
use crate::faults::ComponentKind;
use crate::nodes::Nodes;
use crate::process::{Body, Pid};

pub use batch::Tally;
pub(crate) use clients::Client;
pub use clients::RequestId;
pub(crate) use exchanges::{ExchangeEvent, ExchangeId, Side, Socket};
pub(crate) use records::PodEvents;
pub use records::{RequestFailure, RequestOutcome, RequestRecord};
pub(crate) use system_pods::SystemPod;
pub use trace::text as trace_text;

/// The state of the requests on the cluster network.
#[derive(Clone)]
pub(crate) struct Traffic {
    /// The requests that wait for a pending reply or receive chunks.
    exchanges: exchanges::Exchanges,
    polled: clients::PolledRequests,
    pod_watches: pod_api::PodWatches,
    observations: causes::Observations,
    pub requests: records::RequestLog,
    pub system_pods: system_pods::SystemPods,
    /// Whether the `ingress` add-on's ValidatingWebhookConfiguration is yet to be created.
    is_ingress_webhook_pending: bool,
    pub conntrack: ConntrackState,
    rng: Rng,
}

impl Traffic {
    pub fn new(seed: u64) -> Traffic {
        Traffic {
            exchanges: Default::default(),
            polled: Default::default(),
            pod_watches: Default::default(),
            observations: Default::default(),
            requests: Default::default(),
            system_pods: Default::default(),
            is_ingress_webhook_pending: false,
            conntrack: Default::default(),
            rng: Rng::stream(seed, "network"),
        }
    }

    /// Resets the waiting requests and forgets all Pods, for when the whole cluster is replaced.
    pub fn reset(&mut self) {
        self.polled.disconnect();
        self.observations = Default::default();
        self.system_pods = Default::default();
        self.is_ingress_webhook_pending = false;
        self.conntrack = Default::default();
    }

    /// Forgets a Pod that released its IP address. Returns the add-on that it belonged to.
    fn remove_pod(&mut self, ip: IpAddr) -> Option<SystemPod> {
        self.observations.remove(ip);
        self.system_pods.remove(ip)
    }
}

impl Cluster {
    /// Borrows the read-only state. `first` is the process ID of the first kubelet.
    fn view(&self, first: Pid) -> hosts::ClusterView<'_> {
        hosts::ClusterView {
            now: self.now,
            compat: self.config.compat,
            fabric: &self.fabric,
            server: &self.server,
            outside: &self.config.outside,
            cloud: self.cloud(),
            nodes: &self.nodes,
            first,
            system_pods: &self.traffic.system_pods,
        }
    }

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
        let mut conntrack = std::mem::take(&mut self.traffic.conntrack);
        let mut rng = std::mem::replace(&mut self.traffic.rng, Rng::new(0));
        let disks = std::mem::take(&mut self.disks);
        let quota = std::mem::take(&mut self.quota);
        let local_programs = self.workstation.local_programs.take();
        let docker = self.workstation.docker.take();

        let first = processes.first_kubelet();
        let (control, kubelets) = processes.split_at_mut(first);
        let mut proxy = placeholder_proxy.as_ref();
        let mut dns = None;
        let mut policies = None;
        let mut ingress = None;
        for process in control {
            let is_running = process.running;
            match &mut process.body {
                Body::Proxy(component) => proxy = Some(component),
                Body::Dns(component) => dns = is_running.then_some(&mut **component),
                Body::Addon(component) => match &mut **component {
                    Addon::Policies(component) => policies = Some(component),
                    Addon::Ingress(component) => ingress = is_running.then_some(&mut **component),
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
            assumed: Vec::new(),
        };
        let tables = conntrack.with_proxy(proxy, self.now);
        let mut tables = Powered { tables, nodes: &self.nodes, fabric: &self.fabric };
        let result = act(&mut all_hosts, &mut tables, &mut rng);

        let hosts::Hosts { disks, quota, local_programs, docker, rescheduled, assumed, .. } =
            all_hosts;
        self.workstation.docker = docker;
        self.disks = disks;
        self.quota = quota;
        self.workstation.local_programs = local_programs;
        self.processes = processes;
        self.traffic.conntrack = conntrack;
        self.traffic.rng = rng;

        for pid in rescheduled {
            if pid == crate::local_engine::PID {
                let now = self.now;
                workstation::wake_containers(self, now);
            } else if self.processes[pid].running || self.hosts_code(pid) {
                self.wake_at(pid, Some(self.now));
            }
        }
        for (object, message) in assumed {
            self.assume(&object, message);
        }
        result
    }

    /// Resolves a request source: `namespace/pod`, a node name, an IP address, or an empty string
    /// for an external client.
    pub fn origin(&self, from: &str) -> Option<Origin> {
        if from.is_empty() {
            return Some(Origin::Outside(EXTERNAL_CLIENT_IP));
        }
        if self.nodes.contains(from) {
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

    /// Returns the Pod with an IP address.
    fn pod_object(&self, ip: IpAddr) -> Option<api::Object> {
        let site = self.fabric.pod_at(ip)?;
        self.server.get(Pod::INFO, &site.namespace, &site.name)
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
            // The client's failure already holds a rejected login, and also has the status that it saw.
            if call.is_login_refused() && !trace.succeeded() && !matches!(from, Origin::Node(_)) {
                let from = server.pod.clone();
                return self.traffic.requests.push(RequestRecord {
                    at: self.now,
                    from,
                    trace: call.clone(),
                });
            }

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
        self.evidence.keep_failed_request(self.now, &self.server, &namespace, &name, trace);
        self.failures.note_request(self.now, Some((&namespace, &name)), trace);
    }

    /// Records a request from a Pod or an external client.
    fn record_one(&mut self, trace: &Trace, from: &Origin) {
        self.note_external_host(trace, from);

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
            self.evidence.keep_failed_request(self.now, &self.server, namespace, name, trace);
        }
        let client = from.as_ref().map(|(namespace, name)| (namespace, name));
        self.failures.note_request(self.now, client, trace);
        self.traffic.requests.push(RequestRecord { at: self.now, from, trace: trace.clone() });
    }

    /// Applies a process's latest changes to the network state.
    pub(crate) fn network_changed(&mut self, pid: Pid) {
        let process = &mut self.processes[pid];
        let changes = match &mut process.body {
            Body::Kubelet(kubelet) => {
                self.pod_events.extend(kubelet.take_pod_events());
                kubelet.take_ip_changes()
            }
            Body::Proxy(proxy) => return self.traffic.conntrack.forget(&proxy.take_synced()),
            // The controller watches EndpointSlices, so it gets an input when its Pods' readiness changes.
            Body::Addon(_) if process.component == ComponentKind::Ingress => {
                self.reconfigure_ingress();
                return self.register_ingress_webhook();
            }
            Body::Addon(addon) if matches!(&**addon, Addon::Policies(all) if !all.is_empty()) => {
                return self.check_addons();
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

    /// Registers a Pod that was assigned an IP address, with its host ports and add-on role.
    fn pod_added(&mut self, node: &Str, ip: IpAddr, namespace: Str, name: Str) {
        let object = self.server.get(Pod::INFO, &namespace, &name);
        self.fabric.set_pod(ip, PodLocation { node: node.clone(), namespace, name });

        let Some(pod) = object.as_ref().and_then(|object| object.get::<Pod>()) else { return };
        for port in host_ports(pod, ip) {
            self.fabric.add_host_port(node, port);
        }

        let Some(addon) = SystemPod::of(pod) else { return };
        self.traffic.system_pods.insert(ip, addon);
        match addon {
            SystemPod::Dns => {
                if let Some(dns) = self.processes.dns_mut() {
                    dns.pod_added(ip);
                }
            }
            SystemPod::Ingress | SystemPod::Gateway => self.start_ingress(),
            SystemPod::Metrics => self.metrics_server.start(self.now, &mut self.queue),
        }
        self.check_addon_pod(ip, addon);
    }

    /// Unregisters a Pod that released its IP address.
    fn pod_removed(&mut self, ip: IpAddr) {
        self.fabric.remove_pod(ip);
        match self.traffic.remove_pod(ip) {
            Some(SystemPod::Dns) if let Some(dns) = self.processes.dns_mut() => dns.pod_removed(ip),
            Some(SystemPod::Ingress | SystemPod::Gateway) => self.ingress_pod_removed(),
            _ => {}
        }
    }
}

/// Returns the `hostPort` mappings of a Pod with this IP address, including those of its sidecars.
fn host_ports(pod: &Pod, pod_ip: IpAddr) -> impl Iterator<Item = HostPort> {
    let containers = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    containers.flat_map(|container| &container.ports).filter_map(move |port| {
        Some(HostPort {
            ip: port.host_ip.parse().ok().filter(|ip: &IpAddr| !ip.is_unspecified()),
            port: u16::try_from(port.host_port).ok().filter(|port| *port != 0)?,
            protocol: Protocol::of(&port.protocol).unwrap_or_default(),
            to: SocketAddr::new(pod_ip, u16::try_from(port.container_port).ok()?),
        })
    })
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

/// The iptables rules of powered-on nodes, including `hostPort` rules. Powered-off nodes have none.
struct Powered<'a, T> {
    tables: T,
    nodes: &'a Nodes,
    fabric: &'a Fabric,
}

impl<T: NodeTables> NodeTables for Powered<'_, T> {
    fn with(&mut self, node: &str, visit: &mut dyn FnMut(&dyn Tables, &mut NodeState)) {
        if !self.nodes.has_power(node) {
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
    let protocol = if scheme == "udp" { Protocol::Udp } else { call.protocol };
    Some(Call { protocol, ..call })
}
