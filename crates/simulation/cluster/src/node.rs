//! Work on a node: its systemd services, its processes, and the tools that its containers call.

mod journal;
mod kubelet_config;
mod pod_kubectl;
mod processes;
mod systemd;

use base::Duration;
use client::Input;
use kubelet::Kubelet;
use runtime::node_tools::ContainerCall;

use crate::engine::Event;
use crate::{Body, Cluster, Pid};

pub(crate) use pod_kubectl::PodKubectl;
pub(crate) use processes::KUBELET_HEALTH_PORT;
pub(crate) use systemd::Services;

/// How long a tool takes to answer a container.
const CALL_TIME: Duration = Duration::millis(20);

impl Cluster {
    /// Returns a node's kubelet.
    pub fn kubelet(&self, node: &str) -> Option<&Kubelet> {
        match &self.processes[self.nodes.pid(node)?].body {
            Body::Kubelet(kubelet) => Some(kubelet),
            _ => None,
        }
    }

    /// Changes a node's kubelet, and lets it react.
    pub(crate) fn change_kubelet(&mut self, node: &str, change: impl FnOnce(&mut Kubelet)) {
        let Some(pid) = self.nodes.pid(node) else { return };
        self.processes.with_kubelet(pid, change);
        self.input(pid, self.processes[pid].epoch, Input::Wake);
    }

    /// Schedules the tool calls that a node's containers have made.
    pub(crate) fn schedule_tool_calls(&mut self, pid: Pid) {
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return };
        if kubelet.runtime().tool_calls.is_empty() {
            return;
        }
        for call in kubelet.take_tool_calls() {
            self.queue.schedule(self.now + CALL_TIME, Event::Tool { pid, call: Box::new(call) });
        }
    }

    /// Runs a tool for a container, and delivers the output.
    pub(crate) fn answer_tool_call(&mut self, pid: Pid, call: &ContainerCall) {
        let now = self.now;
        let node = self.processes[pid].node.clone();
        self.input(pid, self.processes[pid].epoch, Input::Wake);
        if call.call.name == runtime::node_tools::KUBECTL {
            return PodKubectl::start(self, node, call);
        }

        // A container's own script must not make the user's latest command an action.
        let command = self.inputs.effects.command_at(&node);
        let latest = std::mem::replace(&mut self.workstation.invocations.latest_command, command);
        let output = terminal::programs::run_node_tool(self, Some(&node), &call.call);
        self.workstation.invocations.latest_command = latest;
        self.change_kubelet(&node, |kubelet| kubelet.answer_tool(call, &output, now));
    }
}
