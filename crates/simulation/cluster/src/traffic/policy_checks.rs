//! Applies NetworkPolicies to the control plane's connections that aren't sent as requests: from the API
//! server to metrics-server, and from metrics-server to the kubelets.

use addons::Addon;
use api::Kind as _;
use api::apiregistration::v1::APIService;
use api::core::v1::{Endpoints, Pod};
use apiserver::bootstrap::ADDRESS;
use base::Str;
use network::{Environment as _, IpAddr, Origin, Place, Protocol, SocketAddr};

use super::SystemPod;
use super::hosts::API_PORT;
use crate::proxy::KUBELET_PORT;
use crate::{Body, Cluster, ComponentKind};

/// The APIService that metrics-server registers.
const METRICS_API: &str = "v1beta1.metrics.k8s.io";

const API_EGRESS_ASSUMPTION: &str = "A NetworkPolicy denies metrics-server's egress to the API server. \
    The simulator assumes that metrics-server keeps working, but a real one can't connect again. Allow \
    egress to TCP port 6443.";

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
        let address = api_server_ip();
        let from = match self.nodes.contains(self.control_plane()) {
            true => Origin::Node(self.control_plane().clone()),
            false => Origin::Outside(address),
        };
        (self.has_policies() && self.is_denied(&from, address, to)).then_some(from)
    }

    /// Evaluates the connections of metrics-server. Records an assumption if it can't connect to the
    /// API server, which has no effect here.
    pub(crate) fn check_metrics_connections(&mut self) -> MetricsDenials {
        if !self.has_policies() {
            return MetricsDenials::default();
        }

        let mut backends = self.metrics_backends();
        backends.retain(|backend| self.api_server_denied(*backend).is_some());

        let pod_ips: Vec<IpAddr> = self.traffic.system_pods.ips(SystemPod::Metrics).collect();
        let mut nodes: Vec<Str> = self.nodes.iter().map(|(node, _)| node.clone()).collect();
        nodes.retain(|node| {
            let node_ip = self.fabric.node(node).and_then(|location| location.ips.first().copied());
            node_ip.is_some_and(|node_ip| {
                let kubelet = SocketAddr::new(node_ip, KUBELET_PORT);
                pod_ips.iter().all(|ip| self.is_denied(&Origin::Pod(*ip), *ip, kubelet))
            })
        });

        for ip in pod_ips {
            if self.is_denied(&Origin::Pod(ip), ip, SocketAddr::new(api_server_ip(), API_PORT))
                && let Some(location) = self.fabric.pod_at(ip)
                && let Some(pod) = self.server.get(Pod::INFO, &location.namespace, &location.name)
            {
                self.assume(&pod, API_EGRESS_ASSUMPTION);
            }
        }
        MetricsDenials { backends, nodes }
    }

    /// Returns the ready endpoints of the metrics API's Service.
    fn metrics_backends(&self) -> Vec<SocketAddr> {
        let api_service = self.server.get(APIService::INFO, "", METRICS_API);
        let object = api_service.and_then(|object| {
            let service = object.get::<APIService>()?.spec.service.as_deref()?;
            self.server.get(Endpoints::INFO, &service.namespace, &service.name)
        });
        let Some(endpoints) = object.as_ref().and_then(|object| object.get::<Endpoints>()) else {
            return Vec::new();
        };

        let mut backends = Vec::new();
        for subset in endpoints.subsets.iter() {
            for ip in subset.addresses.iter().filter_map(|address| address.ip.parse().ok()) {
                backends
                    .extend(subset.ports.iter().map(|port| SocketAddr::new(ip, port.port as u16)));
            }
        }
        backends
    }

    fn has_policies(&self) -> bool {
        self.process(ComponentKind::Policies, "").is_some_and(|process| match &process.body {
            Body::Addon(addon) => matches!(&**addon, Addon::Policies(all) if !all.is_empty()),
            _ => false,
        })
    }

    /// Returns whether NetworkPolicies deny a TCP connection that has the source address `client`.
    fn is_denied(&mut self, from: &Origin, client: IpAddr, to: SocketAddr) -> bool {
        let pod = self.fabric.pod_at(to.ip());
        let node = pod.map(|pod| &pod.node).or_else(|| self.fabric.node_at(to.ip()));
        let place = Place {
            node: node.cloned().unwrap_or_default(),
            pod: pod.map(|pod| (pod.namespace.clone(), pod.name.clone())),
            at: to,
            protocol: Protocol::Tcp,
        };
        self.with_hosts(|hosts, _, _| hosts.admits(from, client, &place).is_err())
    }
}

fn api_server_ip() -> IpAddr {
    ADDRESS.parse().expect("an address")
}
