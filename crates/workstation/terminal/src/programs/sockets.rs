//! `ss` and `netstat` in a node's network namespace.
//!
//! Known deviations:
//! - Only listening TCP and UDP sockets are listed, always with numeric addresses.
//! - The ports that `kubectl port-forward` and `kubectl proxy` open on a node aren't listed.

use core::net::SocketAddr;

use base::Str;
use network::Protocol;
use runtime::machine::{Listener, NodeProcess};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::node_tools::{ToolResult, arguments, not_simulated, running_node};
use crate::ClusterAccess;

const OPTIONS: &str =
    "t|tcp u|udp l|listening a|all n|numeric p|programs|processes 4|ipv4 H|no-header";

/// Runs `ss` or `netstat`.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let options = Options::parse(&call.name, OPTIONS, &arguments(call))?;
    let node = running_node(cluster, node, call)?;
    if !options.has("listening") && !options.has("all") {
        return Err(not_simulated(call, "listing connections, instead of listeners with -l,"));
    }
    if !options.words.is_empty() {
        return Err(not_simulated(call, "a filter"));
    }

    let is_netstat = call.name == "netstat";
    let has_both = options.has("tcp") == options.has("udp");
    let mut lines = Vec::new();
    if is_netstat {
        lines.push("Active Internet connections (only servers)".to_owned());
        lines.push(netstat_line([
            "Proto",
            "Recv-Q",
            "Send-Q",
            "Local Address",
            "Foreign Address",
            "State",
        ]));
    } else if !options.has("no-header") {
        let titles =
            ["Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port"];
        lines.push(ss_line(titles, has_both));
    }
    if let Some(header) = lines.last_mut().filter(|_| options.has("processes")) {
        *header += if is_netstat { " PID/Program name" } else { " Process" };
    }

    for process in cluster.node_processes(&node) {
        for listener in &process.listeners {
            if has_both || options.has(listener.protocol.lower()) {
                let mut line = describe(listener, is_netstat, has_both);
                if options.has("processes") {
                    line += &owner(&process, is_netstat);
                }
                lines.push(line);
            }
        }
    }

    let text: String = lines.iter().map(|line| format!("{}\n", line.trim_end())).collect();
    let mut output = ToolOutput::of(text);
    if options.has("all") {
        output.err = not_simulated(call, "listing connections, besides the listeners,").err;
        output.gap_note_line = Some(0);
    }
    Ok(output)
}

fn describe(listener: &Listener, is_netstat: bool, has_protocol: bool) -> String {
    let address = SocketAddr::new(listener.address, listener.port).to_string();
    let protocol = listener.protocol.lower();
    let is_udp = listener.protocol == Protocol::Udp;

    if is_netstat {
        let state = if is_udp { "" } else { "LISTEN" };
        netstat_line([protocol, "0", "0", &address, "0.0.0.0:*", state])
    } else {
        let (state, backlog) = if is_udp { ("UNCONN", "0") } else { ("LISTEN", "4096") };
        ss_line([protocol, state, "0", backlog, &address, "0.0.0.0:*"], has_protocol)
    }
}

fn owner(process: &NodeProcess, is_netstat: bool) -> String {
    let (name, pid) = (process.short_name(), process.pid);
    if is_netstat {
        format!(" {pid}/{name}")
    } else {
        format!(" users:((\"{name}\",pid={pid},fd=3))")
    }
}

fn netstat_line([protocol, received, sent, local, foreign, state]: [&str; 6]) -> String {
    format!("{protocol:5} {received:>6} {sent:>6} {local:23} {foreign:23} {state:11}")
}

/// Formats a line of `ss`, which names the protocol only if it lists several.
fn ss_line(
    [protocol, state, received, sent, local, peer]: [&str; 6],
    has_protocol: bool,
) -> String {
    let protocol = if has_protocol { format!("{protocol:5} ") } else { String::new() };
    format!("{protocol}{state:6} {received:6} {sent:6} {local:>18} {peer:>17}")
}
