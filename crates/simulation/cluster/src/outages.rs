//! Reports which components don't work, and what they have logged. While the API server is
//! down, no object shows that.
//!
//! A static Pod's error is found by its name among the kubelet's errors, which are only text.

use apiserver::http::Response;
use base::Str;
use kubelet::LogOptions;

use crate::control_plane::{STATIC_PODS, file};
use crate::edge::refused;
use crate::faults::is_member;
use crate::quorum::timed_out;
use crate::{Body, Cluster, ComponentKind, Fault, Process};

/// What the API server's clients get from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ApiServerState {
    /// It handles requests, although those can still wait for a quorum of etcd members.
    Serving,
    /// Its container runs and accepts connections, but every request times out because etcd has stopped.
    WithoutEtcd,
    /// Connections are refused.
    Stopped,
}

impl ApiServerState {
    /// Returns whether the API server accepts connections, even if it can't serve their requests.
    pub fn is_listening(self) -> bool {
        self != ApiServerState::Stopped
    }
}

impl Cluster {
    /// Returns whether a component works on any host. Any etcd member stands for their quorum.
    pub fn is_working(&self, component: ComponentKind) -> bool {
        match component {
            ComponentKind::ApiServer => self.api_server_state().is_listening(),
            ComponentKind::Etcd(_) => self.store_answers() && !self.is_etcd_stopped(),
            _ => self.processes.replicas(component, "").any(|pid| self.processes[pid].running),
        }
    }

    /// Returns whether etcd's static Pod has stopped serving.
    pub fn is_etcd_stopped(&self) -> bool {
        !self.server_running && self.etcd_data.is_closed() && self.static_pod_kubelet().is_some()
    }

    /// Returns what the API server's clients get from it.
    pub fn api_server_state(&self) -> ApiServerState {
        if self.server_running {
            return ApiServerState::Serving;
        }

        let lacks_only_etcd = self.is_etcd_stopped()
            && self.has_power(self.control_plane())
            && self.static_pod_serves(ComponentKind::ApiServer.as_str());
        if lacks_only_etcd { ApiServerState::WithoutEtcd } else { ApiServerState::Stopped }
    }

    /// Returns the response to every request while the API server serves none.
    pub(crate) fn outage_response(&self) -> Option<Response> {
        match self.api_server_state() {
            ApiServerState::Serving => None,
            ApiServerState::WithoutEtcd => Some(timed_out()),
            ApiServerState::Stopped => Some(refused()),
        }
    }

    /// Returns whether a fault can be what stops a component.
    pub fn can_stop(&self, fault: &Fault, component: ComponentKind) -> bool {
        let is_etcd = matches!(component, ComponentKind::Etcd(_));
        match fault {
            Fault::Unplug(stopped, _) | Fault::ShutDown(stopped, _) => {
                *stopped == component || is_etcd && matches!(stopped, ComponentKind::Etcd(_))
            }
            Fault::CutLink(name) => is_etcd && is_member(name),
            Fault::NodeOff(node) => node == self.control_plane(),
            _ => false,
        }
    }

    /// Returns the node that runs the control plane as static Pods, if one does.
    pub fn static_pod_node(&self) -> Option<&Str> {
        self.static_pod_kubelet().map(|_| self.control_plane())
    }

    /// Returns why a component's static Pod doesn't run, as the tools on its node would show it.
    pub fn static_pod_error(&self, component: ComponentKind) -> Option<String> {
        let node = self.static_pod_node()?;
        let kubelet = self.kubelet(node)?;
        let is_etcd = matches!(component, ComponentKind::Etcd(_));
        let name = if is_etcd { "etcd" } else { component.as_str() };
        let has_pod = STATIC_PODS.iter().any(|(_, names)| names.contains(&name));
        if !has_pod || self.static_pod_serves(name) {
            return None;
        }

        let pod = format!("{name}-{node}");
        let logged = [false, true].into_iter().find_map(|previous| {
            let options = LogOptions { tail: Some(1), previous, ..LogOptions::default() };
            let line = kubelet.logs("kube-system", &pod, name, &options).ok()?;
            (!line.trim().is_empty()).then(|| format!("{pod}: {}", line.trim()))
        });
        let reported = || {
            let mut errors = kubelet.current_errors().into_iter().map(|(_, message)| message);
            errors.find(|message| message.contains(&pod) || message.contains(&file(name)))
        };
        let missing = || {
            let directory = &kubelet.config().static_pod_path;
            let is_missing = kubelet.manifest(&file(name)).is_none();
            is_missing
                .then(|| format!("The kubelet's staticPodPath {directory:?} has no {}", file(name)))
        };
        missing().or(logged).or_else(reported).or_else(|| self.kubelet_error(node))
    }

    /// Returns what happened, if etcd last started without data.
    pub fn etcd_data_loss(&self) -> Option<&str> {
        self.etcd_data.loss.as_deref()
    }

    /// Returns whether a node has power, but its kube-proxy is stopped.
    pub fn lacks_proxy(&self, node: &Str) -> bool {
        let is_stopped = self.process(ComponentKind::KubeProxy, "").is_some_and(|process| {
            !process.running
                || matches!(&process.body, Body::Proxy(proxy) if proxy.is_stopped(node))
        });
        is_stopped && self.has_power(node)
    }
}

impl Process {
    /// Returns whether the process is partitioned from the API server, or has the wrong address for it.
    pub fn is_disconnected(&self) -> bool {
        self.is_misdirected || self.link.is_partitioned()
    }
}
