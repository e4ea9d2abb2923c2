//! `openssl`, `nc` and `telnet`, which are the containers' tools as clients outside the cluster.

use base::Duration;
use shell::ProgramAction;
use software::net::{self, ToolStart};

use super::{Launch, failed};
use crate::access::EXTERNAL_CLIENT_IP;

/// Runs one of the tools.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    if launch.has_directory() {
        return None;
    }

    let Launch { name, ask, files, cluster, .. } = launch;
    Some(match net::begin(name, ask, EXTERNAL_CLIENT_IP, files) {
        ToolStart::Said(out, err, status) => {
            ProgramAction::Ends { after: Duration::ZERO, out, err, status }
        }
        ToolStart::Reads => ProgramAction::Reads,
        ToolStart::Calls(call, tool) => {
            let call = cluster.address_shell_call(network::Call::clone(&call), files);
            let trace = cluster.complete_call(&call);
            cluster.record_call(&call, &trace);

            let (out, err, status) = tool.finish(&trace, files);
            ProgramAction::Ends { after: trace.latency, out, err, status }
        }
        ToolStart::Listens(_) | ToolStart::Runs(_) => {
            let reason = "the terminal cannot accept connections; run the listener in a Pod";
            failed(format!("{name}: {reason}\n"), 1)
        }
    })
}
