//! Lists and signals all processes of a node: systemd, its services and the Pods.
//!
//! Known deviations:
//! - The kubelet and containerd each have a fixed share of the system's memory, and use no CPU time.
//! - A component without a Pod, such as kube-proxy in a cluster without a control plane node, is listed
//!   as a child of systemd. It can't be signaled.
//! - `/proc/PID` has only `cmdline`, `comm` and `status`, and only during a login.

use std::sync::Arc;

use api::Kind as _;
use api::core::v1::Service;
use base::{Str, lit};
use client::{Input, Outbox};
use runtime::machine::{Listener, NodeProcess, SYSTEMD_PID, Signal, system_memory};
use shell::files::{Node, Tree};
use terminal::access::{ApiAccess, SystemdAccess, Unit};

use crate::proxy::KUBELET_PORT;
use crate::{Cluster, ComponentKind};

/// The port of the kubelet's `/healthz` on localhost.
pub(crate) const KUBELET_HEALTH_PORT: u16 = 10_248;
const API_PORT: u16 = 6_443;
const PROXY_METRICS_PORT: u16 = 10_249;
const PROXY_HEALTH_PORT: u16 = 10_256;

/// The components that may have no Pod, each with the PID that it then has.
const PODLESS: [(ComponentKind, u32); 4] = [
    (ComponentKind::ApiServer, 541),
    (ComponentKind::ControllerManager, 553),
    (ComponentKind::Scheduler, 567),
    (ComponentKind::KubeProxy, 588),
];

impl Cluster {
    /// Returns the processes of a node that has power, ordered by PID.
    #[cold]
    pub(crate) fn processes_of(&self, node: &str) -> Vec<NodeProcess> {
        let Some(kubelet) = self.kubelet(node).filter(|_| self.has_power(node)) else {
            return Vec::new();
        };
        let booted = kubelet.runtime().booted();
        let system_bytes = system_memory(kubelet.config().memory.value());

        let mut processes = vec![NodeProcess::new(SYSTEMD_PID, 0, lit!("/sbin/init"), booted)];
        for unit in Unit::ALL.into_iter().filter(|unit| self.is_unit_running(node, *unit)) {
            let status = self.unit_status(node, unit);
            let started = status.since.max(booted);
            let mut process =
                NodeProcess::new(status.pid, SYSTEMD_PID, status.command.into(), started);
            process.memory_bytes = system_bytes / 8;
            if unit == Unit::Kubelet {
                process.memory_bytes = system_bytes / 4;
                process.listeners =
                    vec![Listener::loopback(KUBELET_HEALTH_PORT), Listener::tcp(KUBELET_PORT)];
            }
            processes.push(process);
        }

        for (component, pid) in PODLESS {
            if self.runs_without_pod(component, node) {
                let mut process =
                    NodeProcess::new(pid, SYSTEMD_PID, component.as_str().into(), booted);
                if component == ComponentKind::ApiServer {
                    process.listeners.push(Listener::tcp(API_PORT));
                }
                processes.push(process);
            }
        }

        processes.extend(kubelet.runtime().processes(self.now));
        if let Some(proxy) = processes.iter_mut().find(|process| process.program() == "kube-proxy")
        {
            proxy.listeners = self.proxy_listeners();
        }
        base::sort::by_key(&mut processes, |process| process.pid);
        processes
    }

    /// Sends a signal to one of [`Cluster::processes_of`]. Returns `false` if its effect isn't simulated.
    pub(crate) fn signal_node_process(
        &mut self,
        node: &Str,
        process: &NodeProcess,
        signal: Signal,
    ) -> bool {
        let Some(pid) = self.nodes.pid(node) else { return false };
        let now = self.now;

        if let Some(target) = &process.container {
            self.note_direct_effect();
            self.processes.with_kubelet(pid, |kubelet| {
                let machine = kubelet.containers_at(now);
                machine.signal(target, signal, now);
                machine.advance(now);
            });
            self.input(pid, self.processes[pid].epoch, Input::Wake);
            self.advance_containers(node);
            return true;
        }

        let mut units = Unit::ALL.into_iter();
        let Some(unit) = units.find(|unit| self.unit_status(node, *unit).pid == process.pid) else {
            return false;
        };
        self.note_direct_effect();
        self.kill_unit(node, unit, signal);
        true
    }

    /// Runs a node's containers up to now if its kubelet is stopped, and follows what became of them.
    pub(crate) fn advance_containers(&mut self, node: &str) {
        let Some(pid) = self.nodes.pid(node) else { return };
        if self.processes[pid].running || !self.has_power(node) {
            return;
        }

        let now = self.now;
        self.processes.with_kubelet(pid, |kubelet| _ = kubelet.containers_at(now));
        self.schedule_output(pid, Outbox::default());
    }

    /// Adds the files that follow from a node's state to a copy of its filesystem.
    #[cold]
    pub(crate) fn write_derived_files(&self, node: &str, files: &mut Arc<Tree>) {
        let Some(kubelet) = self.kubelet(node) else { return };
        let config = kubelet.config();
        let capacity = (config.cpu.milli_value(), config.memory.value());
        let complete_log = |log: &_| self.with_component_lines(log);
        kubelet.runtime().write_derived_files(files, capacity, &complete_log, self.now);

        for process in self.processes_of(node) {
            let NodeProcess { pid, parent, command, memory_bytes, .. } = &process;
            let name = process.short_name();
            let status = format!(
                "Name:\t{name}\nState:\tS (sleeping)\nPid:\t{pid}\nPPid:\t{parent}\nVmRSS:\t{} kB\n",
                memory_bytes / 1_024
            );
            let cmdline = command.replace(' ', "\0") + "\0";

            for (file, text) in
                [("cmdline", cmdline), ("comm", format!("{name}\n")), ("status", status)]
            {
                let entry = Node { mode: 0o444, time: process.started, ..Node::file(text) };
                Arc::make_mut(files).insert(format!("proc/{pid}/{file}").into(), entry);
            }
        }
    }

    /// Returns whether a port of a node is bound to `127.0.0.1` only.
    pub(crate) fn is_loopback_port(&self, node: &str, port: u16) -> bool {
        let processes = self.processes_of(node);
        let listeners = processes.iter().flat_map(|process| &process.listeners);
        let mut on_port = listeners.filter(|listener| listener.port == port).peekable();
        on_port.peek().is_some() && on_port.all(|listener| listener.address.is_loopback())
    }

    fn runs_without_pod(&self, component: ComponentKind, node: &str) -> bool {
        if self.config.control_plane_node || !self.is_working(component) {
            return false;
        }
        match component {
            ComponentKind::KubeProxy => !self.lacks_proxy(&node.into()),
            _ => node == self.control_plane().as_str(),
        }
    }

    /// Returns kube-proxy's sockets. It opens none for a node port, which is only a rule.
    fn proxy_listeners(&self) -> Vec<Listener> {
        let mut listeners =
            vec![Listener::loopback(PROXY_METRICS_PORT), Listener::tcp(PROXY_HEALTH_PORT)];
        for object in self.list_objects(Service::INFO, "") {
            let port =
                object.get::<Service>().map_or(0, |service| service.spec.health_check_node_port);
            if let Ok(port @ 1..) = u16::try_from(port) {
                listeners.push(Listener::tcp(port));
            }
        }
        listeners
    }
}
