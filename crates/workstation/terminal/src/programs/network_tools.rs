//! The containers' network tools as clients outside the cluster, or on a node: `openssl`, `nc` and
//! `telnet`, and on a node also `ping` and the DNS clients.

use base::Duration;
use shell::ProgramAction;
use software::net::{self, Output, ToolStart};

use super::{Launch, failed};
use crate::access::EXTERNAL_CLIENT_IP;

/// The number of packets after which `ping` stops, because all of a command's calls are sent at once.
const PINGS_MAX: usize = 20;

/// Runs one of the tools.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    if launch.has_directory() {
        return None;
    }

    let Launch { name, ask, files, cluster, .. } = launch;
    let node_ip = files.root.as_ref().and_then(|root| cluster.node_ip(&root.hostname));
    Some(match net::begin(name, ask, node_ip.unwrap_or(EXTERNAL_CLIENT_IP), files) {
        ToolStart::Said(out, err, status) => {
            ProgramAction::Ends { after: Duration::ZERO, out, err, status }
        }
        ToolStart::Fails(kind, err, status) => ProgramAction::Fails { kind, err, status },
        ToolStart::Reads => ProgramAction::Reads,
        ToolStart::Calls(call, mut tool) => {
            let mut output = Output::default();
            let mut after = Duration::ZERO;
            let mut next = Some((Duration::ZERO, *call));
            let mut sent = 0;
            while let Some((pause, call)) = next {
                if *name == "ping" && sent == PINGS_MAX {
                    output.err += &format!(
                        "ping: more than {PINGS_MAX} packets aren't simulated on a node; set a count with -c\n"
                    );
                    break;
                }
                sent += 1;

                let call = cluster.address_shell_call(call, files);
                let trace = cluster.complete_call(&call);
                cluster.record_call(&call, &trace);

                let (out, err, status) = tool.finish(&trace, files);
                output.out += &out;
                output.err += &err;
                output.status = status;
                after = after + pause + trace.latency;
                next = tool.next(&trace, files);
            }
            ProgramAction::Ends { after, out: output.out, err: output.err, status: output.status }
        }
        ToolStart::Runs(script) if *name == "openssl" => ProgramAction::Runs(script, Vec::new()),
        ToolStart::Listens(_) | ToolStart::Runs(_) => {
            let reason = "the terminal cannot accept connections; run the listener in a Pod";
            failed(format!("{name}: {reason}\n"), 1)
        }
    })
}
