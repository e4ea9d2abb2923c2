//! Runs the control plane as static Pods on a dedicated node, like kubeadm.
//!
//! Upstream: `cmd/kubeadm/app/phases/controlplane/manifests.go`.
//!
//! Known deviations:
//! - The components run from the start. Their Pods appear once the node is up.
//! - Without etcd, the API server's container keeps running and fails requests at once. A real one lets
//!   them time out, fails its liveness probe, and then exits after each start.
//! - The components keep running while a fault powers off their node, which is recorded as an assumption.
//! - A node has iptables rules before its first kube-proxy Pod runs, even if it never gets one.

use std::sync::OnceLock;

use api::Kind as _;
use api::core::v1::Service;
use base::{BTreeMap, BTreeSet, Instant, Str, lit};
use client::Input;

use crate::faults::{ComponentKind, Fault};
use crate::process::Processes;
use crate::{Body, Cluster, Pid};

const MANIFESTS: &str = "control-plane.yaml";

/// The static Pod manifests of each component, in their order in `control-plane.yaml`.
pub(crate) const STATIC_PODS: [(ComponentKind, &[&str]); 3] = [
    (ComponentKind::ApiServer, &["etcd", "kube-apiserver"]),
    (ComponentKind::ControllerManager, &["kube-controller-manager"]),
    (ComponentKind::Scheduler, &["kube-scheduler"]),
];

/// The last seen state of the Pods that stand for components.
#[derive(Clone, Default)]
pub(crate) struct ComponentPods {
    /// The components whose static Pods are running, if there is a control plane node.
    running: BTreeSet<ComponentKind>,
    /// The state of each node's kube-proxy Pod.
    proxies: BTreeMap<Str, ProxyPod>,
}

/// The state of a node's kube-proxy Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProxyPod {
    Runs,
    /// The Pod terminated, which stopped the proxy.
    Ended,
    /// The Pod terminated after a fault had already stopped the proxy.
    EndedUnplugged,
}

impl ComponentPods {
    /// Stops a node's kube-proxy when its Pod terminates, and resumes it with the next Pod, unless
    /// a fault had stopped it.
    pub fn follow_proxy_pod(&mut self, now: Instant, processes: &mut Processes, pid: Pid) {
        let process = &processes[pid];
        let Body::Kubelet(kubelet) = &process.body else { return };
        let is_running = kubelet.runs_on_host("kube-proxy");
        let previous = self.proxies.get(&process.node).copied();
        if is_running == (previous == Some(ProxyPod::Runs)) {
            return;
        }

        let node = process.node.clone();
        let mut state = if is_running { ProxyPod::Runs } else { ProxyPod::EndedUnplugged };
        if let Some(proxy) = processes.proxy_mut() {
            if previous == Some(ProxyPod::Ended) {
                proxy.resume(&node);
            } else if !is_running && !proxy.is_stopped(&node) {
                proxy.stop(&node, now);
                state = ProxyPod::Ended;
            }
        }
        self.proxies.insert(node, state);
    }
}

impl Cluster {
    /// Returns the name of the control plane's host, which isn't a node in every cluster.
    pub(crate) fn control_plane(&self) -> &Str {
        &self.config.platform.control_plane
    }

    /// Returns the kubelet that runs the control plane's static Pods, if the cluster has those.
    pub(crate) fn static_pod_kubelet(&self) -> Option<Pid> {
        self.config.control_plane_node.then(|| self.nodes.pid(self.control_plane()))?
    }

    /// Starts the control plane node, with a static Pod manifest for each component if it runs them
    /// that way.
    pub(crate) fn start_control_plane_node(&mut self) {
        self.start_node(0, self.control_plane().clone(), Str::new());

        let Some(pid) = self.static_pod_kubelet() else { return };
        if let Body::Kubelet(kubelet) = &mut self.processes[pid].body {
            for (name, text) in manifests() {
                kubelet.put_manifest(&file(name), text);
            }
        }
        self.create_etcd_directory(pid);
        self.run(&crate::Command::Apply(with_version("kube-proxy.yaml").into()));
    }

    /// Records that the components keep running although their node has lost power.
    pub(crate) fn assume_control_plane_survives(&mut self) {
        // This Service stands for the API server. The Node would lose the assumption when it's tainted.
        let Some(service) = self.server.get(Service::INFO, "default", "kubernetes") else { return };
        let message = format!(
            "The simulator assumes that the API server, etcd, the controller manager and the scheduler \
             keep running while node {} is powered off. In a real cluster they stop, and kubectl can't \
             connect. To see that, stop kube-apiserver too.",
            self.control_plane()
        );
        self.assume(&service, &message);
    }

    /// Stops and starts components when their static Pods stop and start.
    pub(crate) fn follow_static_pods(&mut self, pid: Pid) {
        if self.static_pod_kubelet() != Some(pid) {
            return;
        }

        self.follow_etcd_container(pid);
        for (component, names) in STATIC_PODS {
            let is_running = names.iter().all(|name| self.static_pod_serves(name));
            if is_running
                && self.component_pods.running.insert(component)
                && !self.component_runs(component)
            {
                self.apply_fault(&Fault::Plug(component, Str::new()));
            } else if !is_running
                && (self.component_pods.running.remove(&component)
                    || self.component_runs(component)
                        && names.iter().any(|name| self.static_pod_is_broken(name)))
            {
                self.apply_fault(&Fault::Unplug(component, Str::new()));
            }
        }
    }

    /// Returns whether a control plane Pod's container does its job.
    pub(crate) fn static_pod_serves(&self, name: &str) -> bool {
        let pod = format!("{name}-{}", self.control_plane());
        let kubelet = self.kubelet(self.control_plane());
        kubelet.is_some_and(|kubelet| kubelet.serves_image("kube-system", &pod, name))
    }

    /// Returns whether a control plane Pod is down and its manifest was changed or removed. One
    /// with its original manifest may just not have started yet.
    pub(crate) fn static_pod_is_broken(&self, name: &str) -> bool {
        let Some(kubelet) =
            self.kubelet(self.control_plane()).filter(|kubelet| kubelet.is_running())
        else {
            return false;
        };
        let original = manifests().find(|(known, _)| *known == name).map(|(_, text)| text);
        kubelet.manifest(&file(name)).map(Str::as_str) != original && !self.static_pod_serves(name)
    }

    fn component_runs(&self, component: ComponentKind) -> bool {
        match component {
            ComponentKind::ApiServer => self.server_running,
            _ => self.process(component, "").is_some_and(|process| process.running),
        }
    }

    /// Removes a component's static Pod manifest while a fault stops it (`hold`), and restores
    /// it afterward.
    pub(crate) fn hold_static_pods(&mut self, component: ComponentKind, hold: bool) {
        let Some(pid) = self.static_pod_kubelet() else { return };
        if STATIC_PODS.iter().any(|(kind, _)| *kind == component)
            && let Body::Kubelet(kubelet) = &mut self.processes[pid].body
        {
            kubelet.hold_manifest(&file(component.as_str()), hold);
        }
        let epoch = self.processes[pid].epoch;
        self.input(pid, epoch, Input::Wake);
    }
}

/// Returns the name and original manifest of each control plane Pod.
fn manifests() -> impl Iterator<Item = (&'static str, &'static str)> {
    static ALL: OnceLock<String> = OnceLock::new();
    let text = ALL
        .get_or_init(|| with_version(MANIFESTS).replace("ADDRESS", apiserver::bootstrap::ADDRESS));
    STATIC_PODS.iter().flat_map(|(_, names)| names.iter().copied()).zip(text.split("---\n"))
}

/// Returns a data file with the simulated version as the tag of its images.
fn with_version(name: &str) -> String {
    assets::text(name).replace("KUBERNETES_VERSION", api::version::FULL)
}

pub(crate) fn file(name: &str) -> String {
    format!("{name}.yaml")
}

/// Labels a node as the control plane's. A dedicated one also gets kubeadm's taint.
pub(crate) fn mark(node: &mut kubelet::NodeConfig, is_dedicated: bool) {
    node.labels.insert("node-role.kubernetes.io/control-plane", Str::new());
    if !is_dedicated {
        return;
    }

    node.labels.insert("node.kubernetes.io/exclude-from-external-load-balancers", Str::new());
    node.taints.push(api::core::v1::Taint {
        key: lit!("node-role.kubernetes.io/control-plane"),
        effect: lit!("NoSchedule"),
        ..Default::default()
    });
}
