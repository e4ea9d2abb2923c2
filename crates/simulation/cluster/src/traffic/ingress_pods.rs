//! Runs the ingress controller while it has Pods, with their flags and their nodes' addresses.
//!
//! Known deviations:
//! - There is only one ingress controller. If several workloads run its image, all Pods serve the
//!   oldest workload's configuration, and the others record an assumption.
//! - A Pod with `hostNetwork` routes nothing. It records an assumption when it gets a request.
//! - If several workloads run the Gateway controller, all Gateways get the address of one of them.
//! - During a rollout, all Pods use the flags of the newest ready one.
//! - The published addresses change at once, where ingress-nginx updates them every 60 seconds.

use addons::ingress::Config;
use addons::{Addon, IngressController};
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::core::v1::{ConfigMap, Pod};
use api::{Key, Kind as _, Object};
use base::Str;
use client::Input;
use network::{IpAddr, Place};

use super::hosts::Hosts;
use super::system_pods::{GATEWAY_IMAGE, INGRESS_IMAGE, SystemPod};
use crate::Cluster;
use crate::faults::ComponentKind;
use crate::process::{Body, Pid};

const HOST_NETWORK: &str = "The simulator doesn't route requests through an ingress controller that has \
    hostNetwork, so this Pod answers them itself, whatever the Ingresses say. Use hostPort instead.";

impl Cluster {
    /// Returns whether an address belongs to one of the ingress controller's Pods.
    pub fn is_ingress_controller(&self, ip: IpAddr) -> bool {
        matches!(self.traffic.system_pods.get(ip), Some(SystemPod::Ingress | SystemPod::Gateway))
    }

    /// Returns the addresses of the ingress controller's Pods.
    pub fn ingress_controller_ips(&self) -> Vec<IpAddr> {
        self.traffic.system_pods.ips(SystemPod::Ingress).collect()
    }

    /// Returns the addresses of the Pods that serve a kind of object, such as Ingress or HTTPRoute.
    pub fn router_ips(&self, kind: &str) -> Vec<IpAddr> {
        let pods = &self.traffic.system_pods;
        if !kind.starts_with("Ingress") && pods.has_any(SystemPod::Gateway) {
            return pods.ips(SystemPod::Gateway).collect();
        }
        self.ingress_controller_ips()
    }

    /// Returns the Service that an Ingress rule routes a host and path to.
    pub fn ingress_backend(&self, host: &str, path: &str) -> Option<Key> {
        Some(self.ingress_controller()?.routes().find(host, path)?.backend.service)
    }

    pub(super) fn ingress_controller(&self) -> Option<&IngressController> {
        let Body::Addon(addon) = &self.process(ComponentKind::Ingress, "")?.body else {
            return None;
        };
        let Addon::Ingress(controller) = &**addon else { return None };
        Some(controller)
    }

    /// Starts the controller when a Pod appears, unless it is running.
    pub(super) fn start_ingress(&mut self) {
        let Some(pid) = self.ingress_pid() else { return };
        if self.processes[pid].running {
            return self.reconfigure_ingress();
        }

        let Some(config) = self.ingress_config() else { return };
        if let Body::Addon(addon) = &mut self.processes[pid].body {
            **addon = Addon::Ingress(Box::new(IngressController::new(config)));
        }
        self.start(pid);
    }

    /// Stops the controller with its last Pod.
    pub(super) fn ingress_pod_removed(&mut self) {
        match self.ingress_pid() {
            Some(pid) if self.router_ips("Gateway").is_empty() => self.stop(pid),
            _ => self.reconfigure_ingress(),
        }
    }

    /// Brings the running controller's configuration in line with its Pods.
    pub(crate) fn reconfigure_ingress(&mut self) {
        let Some(pid) = self.ingress_pid().filter(|pid| self.processes[*pid].running) else {
            return;
        };
        let Some(config) = self.ingress_config() else { return };

        let process = &mut self.processes[pid];
        let Body::Addon(addon) = &mut process.body else { return };
        let Addon::Ingress(controller) = &mut **addon else { return };
        if *controller.config() != config {
            controller.reconfigure(self.now, config);
            let epoch = process.epoch;
            self.input(pid, epoch, Input::Wake);
        }
    }

    fn ingress_pid(&self) -> Option<Pid> {
        self.pid_of(ComponentKind::Ingress, "")
    }

    fn ingress_config(&self) -> Option<Config> {
        let Some(service) = self.gateway_service() else { return self.config_for_ingresses() };

        // No IngressClass can have an empty controller.
        let without_ingresses =
            Config { controller: Str::new(), class: Str::new(), ..Config::default() };
        let config = self.config_for_ingresses().unwrap_or(without_ingresses);
        Some(Config { gateway_service: Some(service), ..config })
    }

    /// Returns the Service that the Pods which serve only Gateways name in their `--service`.
    fn gateway_service(&self) -> Option<Key> {
        let site = self.fabric.pod_at(self.traffic.system_pods.ips(SystemPod::Gateway).next()?)?;
        let object = self.server.get(Pod::INFO, &site.namespace, &site.name)?;
        let mut containers = object.get::<Pod>()?.spec.containers.iter();
        let container = containers.find(|container| container.image.contains(GATEWAY_IMAGE))?;
        let name = container.args.iter().find_map(|arg| arg.strip_prefix("--service="))?;
        Some(Key::new(site.namespace.clone(), name))
    }

    fn config_for_ingresses(&self) -> Option<Config> {
        let objects = self.oldest_ingress_replicas();
        let mut pods: Vec<&Pod> = objects.iter().filter_map(Object::get).collect();
        // A rollout that is stuck must not take over from the Pods that still serve.
        if pods.iter().any(|pod| is_serving(pod)) {
            pods.retain(|pod| is_serving(pod));
        }

        let nodes = pods.iter().filter_map(|pod| self.fabric.node(&pod.spec.node_name));
        let mut node_ips: Vec<_> =
            nodes.filter_map(|node| Some(node.ips.first()?.to_string())).collect();
        base::sort::naturally(&mut node_ips);
        node_ips.dedup();
        let node_ips = node_ips.into_iter().map(Into::into).collect();

        let newest = pods.iter().max_by_key(|pod| pod.metadata.creation_timestamp)?;
        let mut containers = newest.spec.containers.iter();
        let container = containers.find(|container| container.image.contains(INGRESS_IMAGE))?;
        let args = container.command.iter().chain(&container.args);
        let mut config =
            Config::of_args(&container.image, args, &newest.metadata.namespace, node_ips);
        config.wildcard_domain = self.config.wildcard_domain.clone();
        // The published manifest, which replaces the stand-in, has the webhook's flag.
        config.is_traefik = self.config.parts.ingress
            && self.config.platform.differs_in("traefik")
            && config.webhook_port.is_none();
        config.needs_listener_secrets = self.config.compat.has(compat::Change::StrictConnections);
        self.apply_ingress_settings(&mut config);
        Some(config)
    }

    /// Applies the controller's ConfigMap.
    fn apply_ingress_settings(&self, config: &mut Config) {
        let Some(key) = &config.config_map else { return };
        let object = self.server.get(ConfigMap::INFO, &key.namespace, &key.name);
        let Some(map) = object.as_ref().and_then(|object| object.get::<ConfigMap>()) else {
            return;
        };

        for (name, value) in map.data.iter() {
            config.set(name, value);
        }
    }

    /// Returns the Pods of the oldest workload that runs the controller's image.
    pub(super) fn oldest_ingress_replicas(&self) -> Vec<Object> {
        let mut pods = Vec::new();
        for ip in self.ingress_controller_ips() {
            let Some(pod) = self.pod_object(ip) else { continue };
            let workload = self.workload_of(pod.clone());
            pods.push(((workload.meta().creation_timestamp, Key::of(workload.meta())), pod));
        }

        let oldest = pods.iter().map(|(workload, _)| workload).min().cloned();
        pods.retain(|(workload, _)| Some(workload) == oldest.as_ref());
        pods.into_iter().map(|(_, pod)| pod).collect()
    }

    /// Follows a Pod's controller references, at most to its Deployment.
    fn workload_of(&self, pod: Object) -> Object {
        let owner_of = |object: &Object| {
            let owner = object.meta().controller()?;
            let kinds = [ReplicaSet::INFO, Deployment::INFO, DaemonSet::INFO, StatefulSet::INFO];
            let kind = kinds.into_iter().find(|kind| owner.kind == kind.kind)?;
            self.server.get(kind, object.namespace(), &owner.name)
        };

        let owner = owner_of(&pod).unwrap_or(pod);
        owner_of(&owner).unwrap_or(owner)
    }
}

impl Hosts<'_> {
    /// Records an assumption if a request to a node's port goes to a controller in the host network.
    pub(super) fn note_host_network_controller(&mut self, place: &Place) {
        if let Some(kubelet) = self.kubelet(&place.node)
            && let Some(uid) = super::host_pod_at(kubelet, place)
            && let Some(sandbox) = kubelet.runtime().pod(uid)
            && let Some(object) = self.server.get(Pod::INFO, &sandbox.namespace, &sandbox.name)
            && object.get::<Pod>().and_then(SystemPod::of) == Some(SystemPod::Ingress)
        {
            self.assumed.push((object, HOST_NETWORK));
        }
    }
}

fn is_serving(pod: &Pod) -> bool {
    pod.metadata.deletion_timestamp.is_none() && pod.is_ready()
}
