//! Records where an add-on works in the simulator, although its real Pods wouldn't.
//!
//! The components behind those Pods watch the API server directly, and need neither the network nor
//! permissions. The checks run when such a Pod starts, and when a NetworkPolicy or RBAC changes.

use api::core::v1::{Node, Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::networking::v1::Ingress;
use api::{Kind as _, KindInfo};
use network::IpAddr;

use super::SystemPod;
use crate::Cluster;

const NO_ENFORCEMENT: &str = "The simulator enforces NetworkPolicies. This platform's default network \
    plugin accepts them, but enforces none. On a real cluster, enable a plugin that does, such as Calico.";
const OTHER_COREFILE: &str = "This Pod doesn't mount the ConfigMap coredns. The simulator ignores the \
    Pod's own Corefile, and answers its queries from that ConfigMap or from kubeadm's defaults.";
const SECOND_CONTROLLER: &str = "The simulator runs only one ingress controller, so this Pod serves the \
    Ingresses of the oldest workload with this image, and its own flags have no effect.";
const KUBELET_CERTIFICATES: &str = "The simulator lets metrics-server trust every kubelet. On this \
    platform, kubelets have self-signed certificates, so a real one never gets ready. Add the flag \
    --kubelet-insecure-tls.";

impl SystemPod {
    fn program(self) -> &'static str {
        match self {
            SystemPod::Dns => "CoreDNS",
            SystemPod::Ingress => "ingress-nginx",
            SystemPod::Gateway => "the Gateway controller",
            SystemPod::Metrics => "metrics-server",
        }
    }

    /// Returns the kinds without which the program does nothing.
    fn watched_kinds(self) -> Vec<&'static KindInfo> {
        match self {
            SystemPod::Dns => vec![Service::INFO, EndpointSlice::INFO],
            SystemPod::Ingress => vec![Ingress::INFO, EndpointSlice::INFO],
            // Only our stand-in chart has this image, and it has no RBAC objects.
            SystemPod::Gateway => Vec::new(),
            SystemPod::Metrics => vec![Node::INFO, Pod::INFO],
        }
    }
}

impl Cluster {
    /// Records the assumptions about the network plugin and about all add-ons' Pods.
    pub(crate) fn check_addons(&mut self) {
        // This Service stands for the cluster.
        if self.has_policies()
            && self.config.platform.differs_in("networkPolicies")
            && let Some(service) = self.server.get(Service::INFO, "default", "kubernetes")
        {
            self.assume(&service, NO_ENFORCEMENT);
        }

        for (ip, addon) in self.traffic.system_pods.all().collect::<Vec<_>>() {
            self.check_addon_pod(ip, addon);
        }
    }

    /// Records the assumptions about the add-on's Pod at an address.
    pub(super) fn check_addon_pod(&mut self, ip: IpAddr, addon: SystemPod) {
        let Some(object) = self.pod_object(ip) else { return };
        let Some(pod) = object.get::<Pod>() else { return };
        let program = addon.program();

        if self.denies_egress_to_api_server(ip) {
            let message = format!(
                "A NetworkPolicy denies {program}'s egress to the API server. The simulator assumes that \
                 {program} keeps working, but a real one can't connect again. Allow egress to TCP port 6443."
            );
            self.assume(&object, &message);
        }

        let account = &pod.spec.service_account_name;
        let is_forbidden = |kind: &&KindInfo| {
            !self.server.lets_account_list(&pod.metadata.namespace, account, kind)
        };
        if let Some(kind) = addon.watched_kinds().into_iter().find(is_forbidden) {
            let message = format!(
                "ServiceAccount {account} may not list {}. The simulator assumes that {program} works \
                 anyway, but a real one needs that permission in a ClusterRole.",
                kind.resource()
            );
            self.assume(&object, &message);
        }

        if let Some(message) = self.own_assumption(pod, addon) {
            self.assume(&object, message);
        }
    }

    /// Returns the assumption that only this add-on makes, if it applies to the Pod.
    fn own_assumption(&self, pod: &Pod, addon: SystemPod) -> Option<&'static str> {
        match addon {
            SystemPod::Dns => {
                let mut maps = pod.spec.volumes.iter().filter_map(|it| it.config_map.as_ref());
                (!maps.any(|map| map.name == "coredns")).then_some(OTHER_COREFILE)
            }
            SystemPod::Ingress => {
                let replicas = self.oldest_ingress_replicas();
                let is_served = replicas.iter().any(|it| it.meta().uid == pod.metadata.uid);
                (!is_served).then_some(SECOND_CONTROLLER)
            }
            SystemPod::Gateway => None,
            SystemPod::Metrics => {
                // A scenario's own add-on stands for one that was set up for the platform.
                let needs_flag = self.config.platform.differs_in("kubeletCertificates")
                    && !self.config.parts.metrics;
                let containers = pod.spec.containers.iter();
                let mut args = containers.flat_map(|it| it.command.iter().chain(&it.args));
                let has_flag = args.any(|arg| arg.starts_with("--kubelet-insecure-tls"));
                (needs_flag && !has_flag).then_some(KUBELET_CERTIFICATES)
            }
        }
    }
}
