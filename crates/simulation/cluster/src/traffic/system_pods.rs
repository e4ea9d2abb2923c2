//! Tracks the Pods that back cluster add-ons: cluster DNS, the ingress controller and
//! metrics-server.
//!
//! Their containers run like any other, but their responses come from one component that all
//! replicas share.

use api::core::v1::Pod;
use base::BTreeMap;
use network::IpAddr;

/// The label key that identifies cluster DNS Pods.
const DNS_LABEL: &str = "k8s-app";
/// The substring that identifies ingress controller images.
pub(super) const INGRESS_IMAGE: &str = "ingress-nginx/controller";
/// The substring that identifies the image in the stand-in for NGINX Gateway Fabric's chart.
pub(super) const GATEWAY_IMAGE: &str = "orrery.example/gateway-controller";
/// The substring that identifies metrics-server images.
const METRICS_IMAGE: &str = "metrics-server";

/// The add-on that a Pod belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SystemPod {
    /// Cluster DNS.
    Dns,
    /// The ingress controller.
    Ingress,
    /// The part of the ingress controller that serves Gateways, in Pods of its own.
    Gateway,
    /// The metrics server.
    Metrics,
}

impl SystemPod {
    /// Returns the add-on that a Pod belongs to, if any.
    pub fn of(pod: &Pod) -> Option<SystemPod> {
        let runs = |image: &str| {
            pod.spec.containers.iter().any(|container| container.image.contains(image))
        };

        if pod.metadata.labels.text(DNS_LABEL) == Some("kube-dns") {
            Some(SystemPod::Dns)
        } else if runs(INGRESS_IMAGE) {
            Some(SystemPod::Ingress)
        } else if runs(GATEWAY_IMAGE) {
            Some(SystemPod::Gateway)
        } else {
            runs(METRICS_IMAGE).then_some(SystemPod::Metrics)
        }
    }
}

/// The Pods that back cluster add-ons, by IP address.
#[derive(Clone, Default)]
pub(crate) struct SystemPods(BTreeMap<IpAddr, SystemPod>);

impl SystemPods {
    pub fn get(&self, ip: IpAddr) -> Option<SystemPod> {
        self.0.get(&ip).copied()
    }

    /// Returns the addresses of an add-on's Pods.
    pub fn ips(&self, addon: SystemPod) -> impl Iterator<Item = IpAddr> {
        self.0.iter().filter(move |(_, pod)| **pod == addon).map(|(ip, _)| *ip)
    }

    pub fn all(&self) -> impl Iterator<Item = (IpAddr, SystemPod)> {
        self.0.iter().map(|(ip, addon)| (*ip, *addon))
    }

    /// Returns whether an add-on has a Pod.
    pub fn has_any(&self, addon: SystemPod) -> bool {
        self.ips(addon).next().is_some()
    }

    pub fn insert(&mut self, ip: IpAddr, addon: SystemPod) {
        self.0.insert(ip, addon);
    }

    pub fn remove(&mut self, ip: IpAddr) -> Option<SystemPod> {
        self.0.remove(&ip)
    }
}
