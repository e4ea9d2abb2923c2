//! Simulates the kubelet's admission handlers, which can reject a Pod that is already bound to the
//! node.
//!
//! Upstream: `pkg/kubelet/lifecycle/predicate.go`.
//!
//! Known deviations:
//! - Extended resources and topology are not checked.
//! - Critical Pods don't preempt other Pods.

use api::core::v1::{Pod, PodSpec};
use api::node_fit::{fits_affinity, tolerates_all};
use base::Str;
use runtime::resources;

use crate::kubelet::Kubelet;
use crate::worker::Stage;

/// Returns a Pod's CPU request in millicores and its memory request in bytes.
pub(crate) fn requested_resources(spec: &PodSpec) -> (i64, i64) {
    let requests = resources::of_pod(spec).requests;
    let cpu = requests.get("cpu").map_or(0, |amount| amount.milli_value());
    let memory = requests.get("memory").map_or(0, |amount| amount.value());
    (cpu, memory)
}

impl Kubelet {
    /// Returns the reason and message if the Pod must be rejected.
    pub(crate) fn refusal(&self, pod: &Pod) -> Option<(&'static str, String)> {
        self.under_pressure(pod)
            .or_else(|| self.check_sysctls(pod))
            .or_else(|| {
                if self.machine.compat.has(compat::Change::PodOs) { check_os(pod) } else { None }
            })
            .or_else(|| self.check_resources(pod))
            .or_else(|| self.check_affinity_and_taints(pod))
            .or_else(|| self.check_host_ports(pod))
    }

    fn check_resources(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let (cpu, memory) = requested_resources(&pod.spec);
        let allocatable = self.config.allocatable();
        let (used_cpu, used_memory, used_pods) = self.agent.reserved;

        let pods = self.config.pods;
        if used_pods + 1 > pods {
            return Some(("OutOfpods", shortage_message("pods", 1, used_pods, pods)));
        }

        let capacity = allocatable.get("cpu").map_or(0, |amount| amount.milli_value());
        if cpu > 0 && used_cpu + cpu > capacity {
            return Some(("OutOfcpu", shortage_message("cpu", cpu, used_cpu, capacity)));
        }

        let capacity = allocatable.get("memory").map_or(0, |amount| amount.value());
        if memory > 0 && used_memory + memory > capacity {
            return Some((
                "OutOfmemory",
                shortage_message("memory", memory, used_memory, capacity),
            ));
        }
        None
    }

    fn check_affinity_and_taints(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let node = self.agent.node.node.as_deref()?;
        if !fits_affinity(&pod.spec, node) {
            let why = "node(s) didn't match Pod's node affinity/selector";
            return Some(("NodeAffinity", format!("Predicate NodeAffinity failed: {why}")));
        }

        // `NoSchedule` taints are the scheduler's concern, so a Pod that sets `nodeName` bypasses
        // them.
        if tolerates_all(&node.spec.taints, &pod.spec.tolerations, &["NoExecute"]) {
            return None;
        }
        let why = "node(s) had taints that the pod didn't tolerate";
        Some(("TaintToleration", format!("Predicate TaintToleration failed: {why}")))
    }

    fn check_host_ports(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let requested = host_ports(pod);
        if requested.is_empty() {
            return None;
        }

        let is_wildcard = |ip: &Str| ip.is_empty() || ip == "0.0.0.0";
        let active = self
            .agent
            .workers
            .values()
            .filter(|worker| worker.stage == Stage::Syncing && !worker.rejected);
        // Skip the Pod being admitted, which already has a worker.
        let active = active.filter(|worker| worker.pod.metadata.uid != pod.metadata.uid);
        let has_conflict =
            active.flat_map(|worker| host_ports(&worker.pod)).any(|(port, protocol, ip)| {
                requested.iter().any(|(new_port, new_protocol, new_ip)| {
                    *new_port == port
                        && *new_protocol == protocol
                        && (is_wildcard(new_ip) || is_wildcard(&ip) || *new_ip == ip)
                })
            });

        let why = "node(s) didn't have free ports for the requested pod ports";
        has_conflict.then(|| ("NodePorts", format!("Predicate NodePorts failed: {why}")))
    }
}

fn check_os(pod: &Pod) -> Option<(&'static str, String)> {
    let why = "Failed to admit pod as the OS field doesn't match node OS";
    (pod.spec.os.as_ref()?.name != "linux").then(|| ("PodOSNotSupported", why.into()))
}

fn shortage_message(resource: &str, requested: i64, used: i64, capacity: i64) -> String {
    format!(
        "Node didn't have enough resource: {resource}, requested: {requested}, used: {used}, capacity: {capacity}"
    )
}

/// Returns the number, protocol and host IP address of each of a Pod's host ports.
fn host_ports(pod: &Pod) -> Vec<(i32, Str, Str)> {
    let declared = pod.spec.containers.iter().flat_map(|container| container.ports.iter());
    declared
        .filter(|port| port.host_port > 0)
        .map(|port| (port.host_port, port.protocol.clone(), port.host_ip.clone()))
        .collect()
}
