//! Runs container network tools in the terminal, as a client outside the cluster.

use base::Duration;
use network::Origin;
use runtime::net::{self, ToolStart};
use shell::{Act, Ask, Files};

use crate::Cluster;
use crate::traffic::EXTERNAL_CLIENT_IP;

const NAMES: [&str; 4] = ["openssl", "nc", "netcat", "telnet"];

impl Cluster {
    /// Runs `openssl`, `nc` or `telnet`. Returns `None` for other commands.
    pub(super) fn run_network_tool(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<Act> {
        let name = ask.words.first().filter(|name| NAMES.contains(&name.as_str()))?;
        Some(match net::begin(name, ask, EXTERNAL_CLIENT_IP, files) {
            ToolStart::Said(out, err, status) => Act::Ends(Duration::ZERO, out, err, status),
            ToolStart::Reads => Act::Reads,
            ToolStart::Calls(mut call, tool) => {
                call.from = Origin::Outside(EXTERNAL_CLIENT_IP);
                let trace = self.request(&call);
                self.record_request(&trace, &call.from);
                let (out, err, status) = tool.finish(&trace, files);
                Act::Ends(trace.latency, out, err, status)
            }
            ToolStart::Listens(_) | ToolStart::Runs(_) => {
                let why = format!(
                    "{name}: the terminal cannot accept connections; run the listener in a Pod\n"
                );
                Act::Ends(Duration::ZERO, String::new(), why, 1)
            }
        })
    }
}
