//! Applies NetworkPolicies to the control plane's connections that aren't sent as requests: from the API
//! server to metrics-server, from metrics-server to the kubelets, and from add-ons to the API server.

use addons::Addon;
use api::Kind as _;
use api::apiregistration::v1::APIService;
use api::core::v1::{Endpoints, Service};
use apiserver::bootstrap::ADDRESS;
use base::{Duration, Str};
use network::{
    Environment as _, Hop, HopKind, IpAddr, Origin, Outcome, Place, Protocol, SocketAddr, Trace,
};

use super::SystemPod;
use super::hosts::API_PORT;
use crate::proxy::KUBELET_PORT;
use crate::{Body, Cluster, ComponentKind};

/// The APIService that metrics-server registers.
const METRICS_API: &str = "v1beta1.metrics.k8s.io";

/// The connections of metrics-server that NetworkPolicies deny.
#[derive(Default)]
pub(crate) struct MetricsDenials {
    /// Its endpoints that the API server can't connect to.
    pub backends: Vec<SocketAddr>,
    /// The nodes whose kubelets none of its Pods can connect to, in order.
    pub nodes: Vec<Str>,
}

impl Cluster {
    /// Returns the API server's host, if NetworkPolicies deny its connections to an address.
    pub(crate) fn api_server_denied(&mut self, to: SocketAddr) -> Option<Origin> {
        let from = self.api_server_host();
        (self.has_policies() && self.denial(&from, api_server_ip(), to).is_some()).then_some(from)
    }

    /// Returns whether NetworkPolicies deny a Pod's connections to the API server.
    pub(super) fn denies_egress_to_api_server(&mut self, ip: IpAddr) -> bool {
        let api_server = SocketAddr::new(api_server_ip(), API_PORT);
        self.has_policies() && self.denial(&Origin::Pod(ip), ip, api_server).is_some()
    }

    fn api_server_host(&self) -> Origin {
        match self.nodes.contains(self.control_plane()) {
            true => Origin::Node(self.control_plane().clone()),
            false => Origin::Outside(api_server_ip()),
        }
    }

    /// Evaluates the connections of metrics-server, and notes the denied ones as failed requests.
    pub(crate) fn check_metrics_connections(&mut self) -> MetricsDenials {
        self.failures.begin_scrape();
        if !self.has_policies() {
            return MetricsDenials::default();
        }

        let backends = self.check_metrics_backends();

        let pod_ips: Vec<IpAddr> = self.traffic.system_pods.ips(SystemPod::Metrics).collect();
        let mut nodes: Vec<Str> = self.nodes.iter().map(|(node, _)| node.clone()).collect();
        nodes.retain(|node| {
            self.kubelet_address(node).is_some_and(|kubelet| {
                pod_ips.iter().all(|ip| self.denial(&Origin::Pod(*ip), *ip, kubelet).is_some())
            })
        });

        // One node stands for all, which would push out the other failed requests.
        let denied_kubelet = nodes.first().and_then(|node| self.kubelet_address(node));
        for ip in pod_ips {
            if let Some(kubelet) = denied_kubelet
                && let Some(trace) = self.denial(&Origin::Pod(ip), ip, kubelet)
                && let Some(location) = self.fabric.pod_at(ip)
            {
                let pod = api::Key::new(location.namespace.clone(), location.name.clone());
                self.failures.note_denial(self.now, Some(pod), kubelet, &trace);
            }
        }
        MetricsDenials { backends, nodes }
    }

    fn kubelet_address(&self, node: &str) -> Option<SocketAddr> {
        Some(SocketAddr::new(*self.fabric.node(node)?.ips.first()?, KUBELET_PORT))
    }

    /// Returns the endpoints of the metrics API that the API server can't connect to, and notes each as
    /// a failed request to their Service.
    fn check_metrics_backends(&mut self) -> Vec<SocketAddr> {
        let api_service = self.server.get(APIService::INFO, "", METRICS_API);
        let object = api_service.and_then(|object| {
            let reference = object.get::<APIService>()?.spec.service.as_ref()?;
            self.server.get(Service::INFO, &reference.namespace, &reference.name)
        });
        let Some(service) = object.as_ref().and_then(|object| object.get::<Service>()) else {
            return Vec::new();
        };
        let cluster_ip: Option<IpAddr> = service.spec.cluster_ip.parse().ok();
        let service_port = service.spec.ports.first().map(|port| port.port as u16);

        let from = self.api_server_host();
        let mut backends = self.ready_endpoints(service);
        backends.retain(|backend| {
            let Some(trace) = self.denial(&from, api_server_ip(), *backend) else { return false };
            let to = cluster_ip.zip(service_port).map_or(*backend, SocketAddr::from);
            self.failures.note_denial(self.now, None, to, &trace);
            true
        });
        backends
    }

    fn ready_endpoints(&self, service: &Service) -> Vec<SocketAddr> {
        let object =
            self.server.get(Endpoints::INFO, &service.metadata.namespace, &service.metadata.name);
        let endpoints = object.as_ref().and_then(|object| object.get::<Endpoints>());
        endpoints.map(|endpoints| endpoints.ready_addresses(&|_| true)).unwrap_or_default()
    }

    pub(super) fn has_policies(&self) -> bool {
        self.process(ComponentKind::Policies, "").is_some_and(|process| match &process.body {
            Body::Addon(addon) => matches!(&**addon, Addon::Policies(all) if !all.is_empty()),
            _ => false,
        })
    }

    /// Returns the trace of a TCP connection with the source address `client`, if NetworkPolicies deny it.
    fn denial(&mut self, from: &Origin, client: IpAddr, to: SocketAddr) -> Option<Trace> {
        let pod = self.fabric.pod_at(to.ip());
        let node = pod.map(|pod| &pod.node).or_else(|| self.fabric.node_at(to.ip()));
        let place = Place {
            node: node.cloned().unwrap_or_default(),
            pod: pod.map(|pod| (pod.namespace.clone(), pod.name.clone())),
            at: to,
            protocol: Protocol::Tcp,
        };

        let by = self.with_hosts(|hosts, _, _| hosts.admits(from, client, &place).err())?;
        let hops = vec![Hop { took: Duration::ZERO, what: HopKind::Denied { place, by } }];
        Some(Trace { hops, ..Trace::local(Outcome::ConnectTimeout(to)) })
    }
}

fn api_server_ip() -> IpAddr {
    ADDRESS.parse().expect("an address")
}
