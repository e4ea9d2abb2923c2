//! kube-proxy in iptables mode: turns Services and EndpointSlices into iptables rules.
//!
//! One [`Proxy`] watches the API for all nodes. A [`RuleSet`] is an immutable, shared snapshot of
//! the rules, and a [`NodeView`] combines it with one node's addresses and local endpoints.

pub mod block;
pub mod config;
pub mod endpoints;
pub mod fixed;
pub mod health;
pub mod memory;
pub mod names;
pub mod proxy;
pub mod ruleset;
pub mod service;

pub use config::Config;
pub use memory::{ConntrackState, DataPlane};
pub use proxy::{Proxy, Synced};
pub use ruleset::{NodeInfo, NodeView, RuleSet};
