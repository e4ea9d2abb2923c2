//! Access to the network.

use network::{Call, IpAddr, Ipv4Addr, Segment, Trace};
use shell::Files;

/// The IP address of the user's machine, from a range that is reserved for documentation.
pub const EXTERNAL_CLIENT_IP: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));
/// The path of the hosts(5) file.
pub const HOSTS_FILE: &str = "/etc/hosts";

/// Identifies a request that waits for a handler.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(pub u64);

/// The processes on the user's machine that keep connections of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LocalSender {
    /// The terminal's Node.js processes.
    Programs,
    /// The containers of `docker run`.
    Containers,
}

/// The network between the user's machine, the nodes, the Pods and the simulated internet.
pub trait NetworkAccess {
    /// Returns the hosts outside the cluster.
    fn internet(&self) -> &network::Outside;

    /// Returns whether the terminal is a shell on the control plane node.
    fn is_terminal_on_node(&self) -> bool;

    /// Returns the address of a host that is known without DNS, given the contents of [`HOSTS_FILE`].
    fn resolve_host(&self, name: &str, hosts_file: &str) -> Option<IpAddr>;

    /// Makes a call come from `namespace/pod`, or for an empty string from the user's machine.
    /// Returns `None` if the sender has no network.
    fn address_call(&self, from: &str, call: Call) -> Option<Call>;

    /// Makes a call come from the shell that has these files, which may be logged in to a node.
    fn address_shell_call(&self, call: Call, files: &Files<'_>) -> Call;

    /// Returns what would happen to a call, without any effect.
    fn preview_call(&self, call: Call) -> Option<Trace>;

    /// Sends a call. Fails with an ID if the reply has to come from guest code.
    fn begin_call(&mut self, call: &Call) -> Result<Trace, RequestId>;

    /// Removes the trace of a call, if it has ended.
    fn take_call_result(&mut self, id: RequestId) -> Option<Trace>;

    /// Aborts a call.
    fn cancel_call(&mut self, id: RequestId);

    /// Sends a call for a program that can't wait. If the reply takes time, a fork supplies it.
    fn complete_call(&mut self, call: &Call) -> Trace;

    /// Records a finished call for the diagrams and the diagnosis.
    fn record_call(&mut self, call: &Call, trace: &Trace);

    /// Sends a call of a local process, which gets the result under its own `id`.
    fn send_local_call(&mut self, sender: LocalSender, id: u64, call: Call);

    /// Sends what local processes have written to their sockets, by socket ID.
    fn send_local_segments(&mut self, sender: LocalSender, segments: Vec<(u64, Segment)>);

    /// Gives the network the current addresses of the local containers.
    fn connect_local_containers(&mut self);
}
