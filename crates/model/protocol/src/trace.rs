//! The trace of a network request, from the client to the response.

use serde::{Deserialize, Serialize};

use crate::{Key, Micros};

/// What happened to the request at one hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The request continued.
    Passed,
    /// A destination was selected among several.
    Chosen,
    /// This candidate was skipped. The hop's text gives the reason.
    Rejected,
    /// The request failed here.
    Dropped,
}

/// One hop of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hop {
    /// The time since the request was sent.
    pub after: Micros,
    /// The location, such as `DNS` or `iptables on node-1`.
    pub place: String,
    /// The object at this location, if there is one.
    pub key: Option<Key>,
    /// A description of what happened.
    pub text: String,
    /// The result of the hop.
    pub outcome: Outcome,
    /// The matching iptables rules, in `iptables-save` format.
    pub rules: Vec<String>,
}

/// A network request and all of its hops.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The sequential trace ID.
    pub id: u32,
    /// The branch on which the request was sent.
    pub branch: u32,
    /// The time at which the request was sent.
    pub at: Micros,
    /// The client.
    pub from: Key,
    /// The requested URL.
    pub url: String,
    /// Whether the request got a response other than a server error.
    pub ok: bool,
    /// The formatted result: `200 OK from web-7d4b9-abcde`, `connection refused`.
    pub result: String,
    /// The response body, truncated.
    pub body: String,
    /// The total latency.
    pub took: Micros,
    /// The hops, in order.
    pub hops: Vec<Hop>,
    /// The Services that it or a server's own request was sent to, or whose Pods got it.
    pub services: Vec<Key>,
}
