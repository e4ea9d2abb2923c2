//! What the tools that an administrator runs on a node have in common.

use base::{Duration, Instant, Str};
use runtime::machine::NodeProcess;
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::{ProgramAction, compile};

use super::{Launch, run_node_tool};
use crate::ClusterAccess;
use crate::workstation::node_mounts::{login_node, with_stored_files};

/// The output of a tool. A failure is an `Err`, so that `?` ends the tool.
pub(super) type ToolResult = Result<ToolOutput, ToolOutput>;

/// Runs a tool on the node that the shell is logged in to.
pub(super) fn run_in_shell(launch: &mut Launch<'_, '_>) -> ProgramAction {
    if let Some(action) = runtime::node_tools::etcdctl::prepare(launch.ask) {
        return action;
    }

    let mut call = ToolCall::new(launch.ask, launch.files);
    call.shell_processes = launch.ask.processes.to_vec();
    if !matches!(launch.name, "ps" | "top" | "kill") {
        // A search never finds the process that runs it.
        call.shell_processes.retain(|row| row.pid != launch.ask.process.pid);
    }

    let node = login_node(launch.files).cloned();
    let output = with_stored_files(launch.cluster, launch.files, |cluster| {
        run_node_tool(cluster, node.as_ref(), &call)
    });

    if let Some((terminal, error)) = launch.ask.process.terminal.zip(output.report()) {
        launch.cluster.workstation_mut().note_error(terminal as usize, error);
    }

    let ToolOutput { out, err, status, takes, shell_kill, .. } =
        output.written(&call.cwd, launch.files);
    if !shell_kill.is_empty() {
        const SCRIPT: &str = r#"printf %s "$1" >&2; s=$2; shift 2; "$@" && exit $s"#;
        let args = [err, status.to_string()].into_iter().chain(shell_kill).map(Str::from);
        return ProgramAction::Runs(compile(SCRIPT).expect("a constant script"), args.collect());
    }
    ProgramAction::Ends { after: takes, out, err, status }
}

/// Returns the node that a tool acts on. In the terminal, that is the control plane node.
pub(super) fn running_node(
    cluster: &dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> Result<Str, ToolOutput> {
    let name = &call.name;
    let default = cluster.has_static_control_plane().then(|| cluster.control_plane_host());
    let Some(node) = node.or(default) else {
        let message = format!("{name} runs on a node: log in with `ssh NODE`");
        return Err(ToolOutput::error(message, 127));
    };

    if !cluster.has_node(node) || !cluster.has_power(node) {
        return Err(ToolOutput::error(format!("{name}: {node} is powered off"), 255));
    }
    Ok(node.clone())
}

/// Returns a tool's arguments.
pub(super) fn arguments(call: &ToolCall) -> Vec<&str> {
    call.args.iter().map(String::as_str).collect()
}

/// Returns a node's processes with those of the calling shell, ordered by PID.
pub(super) fn processes(
    cluster: &dyn ClusterAccess,
    node: &str,
    call: &ToolCall,
) -> Vec<NodeProcess> {
    let mut processes = cluster.node_processes(node);
    for row in &call.shell_processes {
        // A command that is only starting has no start time yet.
        let started = if row.started == Instant::START { cluster.now() } else { row.started };
        processes.push(NodeProcess::new(row.pid, row.parent, row.name.clone(), started));
    }
    base::sort::by_key(&mut processes, |process| process.pid);
    processes
}

/// Returns the error for a use of a tool that the real one supports.
pub(super) fn not_simulated(call: &ToolCall, what: &str) -> ToolOutput {
    ToolOutput::error(format!("{}: {what} isn't simulated on a node", call.name), 1).not_simulated()
}

/// Formats a duration as systemd's and Docker's tools do, such as `5 minutes`.
pub(super) fn in_words(duration: Duration) -> String {
    const UNITS: [(i64, &str); 3] = [(86_400, "day"), (3_600, "hour"), (60, "minute")];

    let seconds = duration.as_secs().max(0);
    let (size, unit) =
        UNITS.into_iter().find(|(size, _)| seconds >= *size).unwrap_or((1, "second"));
    base::text::count_with_noun(seconds / size, unit)
}
