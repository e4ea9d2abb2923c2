//! The view model of the Ingress diagram.

use serde::{Deserialize, Serialize};

/// An Ingress or Gateway.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrypoint {
    /// Whether it's a Gateway.
    pub is_gateway: bool,
    /// The IngressClass or GatewayClass.
    pub class: String,
    /// The address in its status.
    pub address: String,
    /// The Pod that serves it. Empty if none responds.
    pub controller: String,
    /// What port 80 does. Empty if nothing responds.
    pub http: String,
    /// The request that the diagram animates.
    pub url: String,
}

/// A rule for one host and path. The item's name is the host, and its label the path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Route {
    /// The headers that a request must also match.
    pub headers: String,
    /// The backends and their shares, if there are several.
    pub split: String,
    /// The backend Service's ready and total endpoints, or `None` if it doesn't exist.
    pub endpoints: Option<(u32, u32)>,
}
