//! `minikube logs`, which reads from the node and so needs no API server.
//!
//! Known deviations:
//! - The sections for minikube's own logs, the kernel and `describe nodes` are missing.
//! - `--follow` doesn't wait for more lines.

use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use runtime::LogOptions;
use runtime::node_tools::ToolCall;
use shell::ProgramAction;
use shell::files::join;

use super::{ClusterToolCall, node, profile};
use crate::programs::{crictl, run_node_tool};

pub(super) const FLAGS: &[Flag] =
    &[text("length").short('n'), text("node"), text("file"), switch("follow").short('f')];

/// The number of lines of each log, without `--length`.
const DEFAULT_LENGTH: i64 = 60;

pub(super) fn run(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    call.require_addressed(&profile(call, args))?;
    let node = node(call, args, args.text("node"))?;
    if !call.cluster.has_power(&node) {
        return fail(format!("the node \"{node}\" is stopped; run `minikube start`"));
    }
    let length = args.int("length")?.unwrap_or(DEFAULT_LENGTH);
    let tail = usize::try_from(length).ok().filter(|lines| *lines > 0);
    call.note_ignored(args, &["follow"]);

    let mut sections = Vec::new();
    let limit = tail.map(|lines| format!("-n {lines}")).unwrap_or_default();
    for (title, tool, arguments) in [
        ("container status", "crictl", "ps -a".to_owned()),
        ("containerd", "journalctl", format!("-u containerd {limit}")),
        ("kubelet", "journalctl", format!("-u kubelet {limit}")),
    ] {
        let tool_call = ToolCall {
            name: tool.into(),
            args: arguments.split_whitespace().map(String::from).collect(),
            ..ToolCall::new(call.ask, call.files)
        };
        let output = run_node_tool(call.cluster, Some(&node), &tool_call);
        sections.push(format!("==> {title} <==\n{}{}", output.out, output.err));
    }

    let options = LogOptions { tail, until: Some(call.cluster.now()), ..LogOptions::default() };
    for container in crictl::instances(&*call.cluster, &node) {
        if container.pod.namespace == "kube-system" {
            let log = call.cluster.complete_log(container.log).text(&options);
            sections.push(format!("==> {} [{:.12}] <==\n{log}", container.name, container.id));
        }
    }
    base::sort::naturally(&mut sections);

    let report = sections.join("\n");
    let Some(path) = args.text("file") else { return call.print(report) };
    if let Err(why) = call.files.write(&join(&call.ask.process.cwd, path), &report, false) {
        return fail(format!("open {path}: {why}"));
    }
    call.print(format!("* Logs file created ({path})\n"))
}
