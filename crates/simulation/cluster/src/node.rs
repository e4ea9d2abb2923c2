//! Work on a node: its systemd services, and the tools that an administrator runs there.

mod crictl;
mod etcdctl;
mod journal;
mod kubelet_config;
mod pod_kubectl;
mod systemd;

use base::{Duration, Str};
use client::Input;
use kubelet::Kubelet;
use runtime::node_tools::{ContainerCall, ToolCall, ToolOutput, options};

use crate::engine::Event;
use crate::{Body, Cluster, Pid};

pub(crate) use etcdctl::UserKeys;
pub(crate) use pod_kubectl::PodKubectl;
pub(crate) use systemd::Services;

/// How long a tool takes to answer a container.
const CALL_TIME: Duration = Duration::millis(20);

impl Cluster {
    /// Returns a node's kubelet.
    pub(crate) fn kubelet(&self, node: &str) -> Option<&Kubelet> {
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

    /// Runs one of [`runtime::node_tools::NAMES`] on a node, or with `None` in the terminal.
    pub(crate) fn run_node_tool(&mut self, node: Option<&Str>, call: &ToolCall) -> ToolOutput {
        let name = call.name.as_str();
        if name.starts_with("etcd") {
            return etcdctl::run(self, node, call).unwrap_or_else(|failure| failure);
        }
        let control_plane = self.control_plane().clone();
        let node = node.or(self.config.control_plane_node.then_some(&control_plane));
        let Some(node) = node else {
            return ToolOutput::error(
                format!("{name} runs on a node: log in with `ssh NODE`"),
                127,
            );
        };
        if !self.nodes.contains(node) || !self.has_power(node) {
            return ToolOutput::error(format!("{name}: {node} is powered off"), 255);
        }
        let args: Vec<&str> = call.args.iter().map(String::as_str).collect();
        let result = match (name, &args[..]) {
            ("service", [unit, verb]) => self.systemctl(node, &[verb, unit]),
            ("service", _) => Err(ToolOutput::error("Usage: service NAME COMMAND", 1)),
            ("systemctl", _) => self.systemctl(node, &args),
            ("journalctl", _) => self.journalctl(node, &args),
            _ => self.crictl(node, &args),
        };
        result.unwrap_or_else(|failure| failure)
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
        let (node, now) = (self.processes[pid].node.clone(), self.now);
        self.input(pid, self.processes[pid].epoch, Input::Wake);
        if call.call.name == runtime::node_tools::KUBECTL {
            return self.start_pod_kubectl(node, call);
        }
        let output = self.run_node_tool(Some(&node), &call.call);
        self.change_kubelet(&node, |kubelet| kubelet.answer_tool(call, &output, now));
    }
}

/// The output of a tool. A failure is an `Err`, so that `?` ends the tool.
type ToolResult = Result<ToolOutput, ToolOutput>;

/// Formats a duration as systemd's and Docker's tools do, such as `5 minutes`.
fn in_words(duration: Duration) -> String {
    let seconds = duration.as_secs().max(0);
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let (size, unit) =
        units.into_iter().find(|(size, _)| seconds >= *size).unwrap_or((1, "second"));
    format!("{} {unit}{}", seconds / size, if seconds / size == 1 { "" } else { "s" })
}
