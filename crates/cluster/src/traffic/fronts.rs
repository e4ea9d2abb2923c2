//! Pods that are parts of the cluster themselves: its DNS servers, ingress controllers and metrics servers.
//!
//! Their containers run like any other; what they answer is said by the part that all replicas share.
//! Known deviations:
//! - There is one ingress controller: pods of a second one that is started otherwise serve what the first one does.

use addons::{Addon, IngressController};
use api::Kind as _;
use api::core::v1::{Container, Pod};
use base::Str;
use network::{HostPort, IpAddr, PodSite, Protocol, SocketAddr};

use crate::Cluster;
use crate::faults::ComponentKind;
use crate::process::Body;

/// The label of the pods that serve the cluster's names.
const DNS_LABEL: &str = "k8s-app";
/// What the images of the modelled ingress controller are called.
const INGRESS_IMAGE: &str = "ingress-nginx/controller";
/// What the images of the metrics server are called.
const METRICS_IMAGE: &str = "metrics-server";

/// Which part a pod is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Front {
    /// Cluster DNS.
    Dns,
    /// The ingress controller.
    Ingress,
    /// The metrics server.
    Metrics,
}

impl Cluster {
    /// A pod has an address.
    pub(super) fn pod_came(&mut self, node: &Str, ip: IpAddr, namespace: Str, name: Str) {
        let object = self.server.get(Pod::INFO, &namespace, &name);
        self.fabric.set_pod(ip, PodSite { node: node.clone(), namespace, name });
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
        let controller = running(INGRESS_IMAGE);
        if pod.metadata.labels.text(DNS_LABEL) == Some("kube-dns") {
            self.fronts.insert(ip, Front::Dns);
        } else if let Some(container) = controller {
            self.fronts.insert(ip, Front::Ingress);
            self.start_ingress(pod, container, node);
        } else if running(METRICS_IMAGE).is_some() {
            self.fronts.insert(ip, Front::Metrics);
            self.start_metrics();
        }
    }

    /// A pod has given its address back.
    pub(super) fn pod_went(&mut self, ip: IpAddr) {
        self.fabric.remove_pod(ip);
        let was = self.fronts.remove(&ip);
        let left = self.fronts.values().any(|front| *front == Front::Ingress);
        if was == Some(Front::Ingress) && !left {
            self.pids_of(ComponentKind::Ingress, "").into_iter().for_each(|pid| self.stop(pid));
        }
    }

    /// The first pod of an ingress controller brings it to life, with what the container is told.
    fn start_ingress(&mut self, pod: &Pod, container: &Container, node: &Str) {
        let Some(pid) = self.pids_of(ComponentKind::Ingress, "").first().copied() else { return };
        let address = self.fabric.node(node).and_then(|site| site.ips.first());
        let address = address.map(ToString::to_string).unwrap_or_default();
        let args = container.command.iter().chain(&container.args);
        let namespace = &pod.metadata.namespace;
        let config = addons::ingress::Config::of_args(args, namespace, &address);
        if self.processes[pid].running {
            return;
        }
        if let Body::Addon(part) = &mut self.processes[pid].body {
            **part = Addon::Ingress(Box::new(IngressController::new(config)));
        }
        self.start(pid);
    }
}
