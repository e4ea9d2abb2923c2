//! Runs the network tools of containers and the tools of nodes in the terminal.

use base::Duration;
use runtime::net::{self, ToolStart};
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::{Ask, Files, ProgramAction};

use crate::Cluster;
use crate::traffic::EXTERNAL_CLIENT_IP;

const NAMES: [&str; 4] = ["openssl", "nc", "netcat", "telnet"];

impl Cluster {
    /// Runs a tool such as `systemctl` on the node that the shell is logged in to.
    pub(super) fn run_node_tool_in_shell(
        &mut self,
        ask: &Ask<'_>,
        files: &mut Files<'_>,
    ) -> ProgramAction {
        if let Some(action) = runtime::node_tools::etcdctl::prepare(ask) {
            return action;
        }

        let call = ToolCall::new(ask, files);
        let node =
            files.root.as_ref().filter(|root| root.is_login).map(|root| root.hostname.clone());
        let output =
            self.with_stored_files(files, |cluster| cluster.run_node_tool(node.as_ref(), &call));
        let ToolOutput { out, err, status, takes, .. } = output.written(&call.cwd, files);
        ProgramAction::Ends(takes, out, err, status)
    }

    /// Runs `openssl`, `nc` or `telnet` as a client outside the cluster. Returns `None` for other commands.
    pub(super) fn run_network_tool(
        &mut self,
        ask: &Ask<'_>,
        files: &mut Files<'_>,
    ) -> Option<ProgramAction> {
        let name = ask.words.first().filter(|name| NAMES.contains(&name.as_str()))?;
        Some(match net::begin(name, ask, EXTERNAL_CLIENT_IP, files) {
            ToolStart::Said(out, err, status) => {
                ProgramAction::Ends(Duration::ZERO, out, err, status)
            }
            ToolStart::Reads => ProgramAction::Reads,
            ToolStart::Calls(call, tool) => {
                let call = self.call_from_shell(network::Call::clone(&call), files);
                let sent = self.begin_unattended_request(&call, None);
                let trace = sent.unwrap_or_else(|id| self.forecast_response(id));
                self.record_request(&trace, &call.from);
                self.note_user_request(&call, &trace);
                let (out, err, status) = tool.finish(&trace, files);
                ProgramAction::Ends(trace.latency, out, err, status)
            }
            ToolStart::Listens(_) | ToolStart::Runs(_) => {
                let why = format!(
                    "{name}: the terminal cannot accept connections; run the listener in a Pod\n"
                );
                ProgramAction::Ends(Duration::ZERO, String::new(), why, 1)
            }
        })
    }
}
