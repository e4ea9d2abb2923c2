//! Tracks the Pods that back cluster add-ons: cluster DNS, the ingress controller and
//! metrics-server.
//!
//! Their containers run like any other, but their responses come from one component that all
//! replicas share.

use api::Kind as _;
use api::core::v1::Pod;
use base::Str;
use network::{HostPort, IpAddr, PodLocation, Protocol, SocketAddr};

use crate::Cluster;
use crate::faults::ComponentKind;
use crate::process::Body;

/// The label key that identifies cluster DNS Pods.
const DNS_LABEL: &str = "k8s-app";
/// The substring that identifies ingress controller images.
pub(super) const INGRESS_IMAGE: &str = "ingress-nginx/controller";
/// The substring that identifies metrics-server images.
const METRICS_IMAGE: &str = "metrics-server";

/// The add-on that a Pod belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SystemPod {
    /// Cluster DNS.
    Dns,
    /// The ingress controller.
    Ingress,
    /// The metrics server.
    Metrics,
}

impl Cluster {
    /// Registers a Pod that was assigned an IP address, with its host ports and add-on role.
    pub(super) fn pod_added(&mut self, node: &Str, ip: IpAddr, namespace: Str, name: Str) {
        let object = self.server.get(Pod::INFO, &namespace, &name);
        self.fabric.set_pod(ip, PodLocation { node: node.clone(), namespace, name });
        let Some(pod) = object.as_ref().and_then(|object| object.get::<Pod>()) else { return };
        let sidecars = pod.spec.init_containers.iter();
        for port in sidecars.chain(&pod.spec.containers).flat_map(|container| &container.ports) {
            let (Ok(open), Ok(inner)) =
                (u16::try_from(port.host_port), u16::try_from(port.container_port))
            else {
                continue;
            };
            let protocol = Protocol::of(&port.protocol).unwrap_or_default();
            let address = port.host_ip.parse().ok().filter(|ip: &IpAddr| !ip.is_unspecified());
            let to = SocketAddr::new(ip, inner);
            if open != 0 {
                let port = HostPort { ip: address, port: open, protocol, to };
                self.fabric.add_host_port(node, port);
            }
        }
        let running = |image: &str| pod.spec.containers.iter().find(|c| c.image.contains(image));
        if pod.metadata.labels.text(DNS_LABEL) == Some("kube-dns") {
            self.system_pods.insert(ip, SystemPod::Dns);
            self.with_dns(|dns| dns.pod_added(ip));
        } else if running(INGRESS_IMAGE).is_some() {
            self.system_pods.insert(ip, SystemPod::Ingress);
            self.start_ingress();
        } else if running(METRICS_IMAGE).is_some() {
            self.system_pods.insert(ip, SystemPod::Metrics);
            self.start_metrics();
        }
    }

    /// Unregisters a Pod that released its IP address.
    pub(super) fn pod_removed(&mut self, ip: IpAddr) {
        self.fabric.remove_pod(ip);
        self.observed.remove(&ip);
        let was = self.system_pods.remove(&ip);
        if was == Some(SystemPod::Dns) {
            self.with_dns(|dns| dns.pod_removed(ip));
        }
        if was == Some(SystemPod::Ingress) {
            self.ingress_pod_removed();
        }
    }

    fn with_dns(&mut self, change: impl FnOnce(&mut addons::Dns)) {
        let pid = self.pids_of(ComponentKind::Dns, "").first().copied();
        if let Some(Body::Dns(dns)) = pid.map(|pid| &mut self.processes[pid].body) {
            change(dns);
        }
    }
}
