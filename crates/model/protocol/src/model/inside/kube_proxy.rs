//! kube-proxy: the iptables rules that one connection passed.

use serde::{Deserialize, Serialize};

use crate::Key;

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The Service, with the address that clients connect to.
    Service(String),
    /// The Service's EndpointSlices.
    Slice(Slice),
    /// The kube-proxy process, with whether it gets watch events.
    Proxy(bool),
    /// The node's kernel.
    Kernel(Box<Kernel>),
}

/// The ready endpoints of a Service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slice {
    /// The first few IP addresses, starting with those that have no rule.
    pub addresses: Vec<String>,
    /// The number of ready endpoints.
    pub ready: u32,
    /// The number of those that a stopped kube-proxy has written no rule for.
    pub unwritten: u32,
}

/// A node's rules for one Service port, and the way of a packet through them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Kernel {
    /// The node's item.
    pub node: Key,
    /// The client's item, which has the Send handle.
    pub client: Key,
    /// Whether the client runs on the node.
    pub is_client_local: bool,
    /// The item of the first rule. Its label says what the rule matches.
    pub entry: Key,
    /// The chain of the first rule.
    pub entry_chain: String,
    /// What the rules do with the packet.
    pub action: Action,
    /// The rule that was taken and its neighbors, in order.
    pub branches: Vec<Branch>,
    /// The number of endpoints that have a rule.
    pub branch_count: u32,
    /// Pods without a rule, which aren't ready or have lost a label.
    pub spare: Vec<Backend>,
    /// The packet, or `None` if only the rules are shown.
    pub packet: Option<Packet>,
}

/// What a node's rules do with a packet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// No rule matches.
    #[default]
    None,
    /// They pick an endpoint at random.
    Pick,
    /// They pick one of the node's own endpoints at random.
    PickLocal,
    /// They pick the endpoint that the client has used before.
    Affinity,
    /// No rule is tried, because conntrack knows the connection.
    Tracked,
    /// They refuse the connection.
    Reject,
    /// They drop the packet silently.
    Drop,
}

/// The rules of one endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Branch {
    /// The item, whose label is the endpoint's address.
    pub key: Key,
    /// The rule matches with a probability of one in this many.
    pub one_in: u32,
    /// Whether the rule matched, or `None` if it wasn't tried.
    pub has_matched: Option<bool>,
    /// Whether the EndpointSlice no longer has the endpoint as ready.
    pub is_stale: bool,
    /// What has the address.
    pub backend: Backend,
}

/// A Pod, another host, or an address that nothing has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backend {
    /// The item. It has the handle that removes or adds `label`.
    pub key: Key,
    /// The IP address. Empty for a Pod without a rule.
    pub ip: String,
    /// The item of its node.
    pub node: Option<Key>,
    /// A label of the Service's selector. Empty if there is none to show.
    pub label: String,
    /// Whether the Pod has that label.
    pub has_label: bool,
    /// The recent requests that it has received through the Service, from Pods on any node.
    pub requests: u32,
}

/// The first packet of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Packet {
    /// Its destination before any rule.
    pub to: String,
    /// Whether a process accepted the connection.
    pub is_accepted: bool,
}
