//! Runs container network tools in the terminal, as a client outside the cluster.

use base::Duration;
use network::Origin;
use runtime::net::{self, Begun};
use shell::{Act, Ask, Files};

use crate::Cluster;
use crate::traffic::STRANGER;

const NAMES: [&str; 4] = ["openssl", "nc", "netcat", "telnet"];

impl Cluster {
    /// Runs `openssl`, `nc` or `telnet`. Returns `None` for other commands.
    pub(super) fn as_in_a_pod(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<Act> {
        let name = ask.words.first().filter(|name| NAMES.contains(&name.as_str()))?;
        Some(match net::begin(name, ask, STRANGER, files) {
            Begun::Said(out, err, status) => Act::Ends(Duration::ZERO, out, err, status),
            Begun::Reads => Act::Reads,
            Begun::Calls(mut call, tool) => {
                call.from = Origin::Outside(STRANGER);
                let trace = self.request(&call);
                self.hear(&trace, &call.from);
                let (out, err, status) = tool.finish(&trace, files);
                Act::Ends(trace.latency, out, err, status)
            }
            Begun::Listens(_) | Begun::Runs(_) => {
                let why = format!("{name}: nothing reaches this terminal; listen in a pod\n");
                Act::Ends(Duration::ZERO, String::new(), why, 1)
            }
        })
    }
}
