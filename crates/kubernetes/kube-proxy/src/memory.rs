//! Per-node connection tracking (conntrack) state.
//!
//! Upstream: `pkg/proxy/conntrack/cleanup.go`.

use base::{HashMap, Instant, Shared, Str};
use network::tables::Tables;
use network::{NodeState, NodeTables};

use crate::proxy::{Proxy, Synced};

/// The conntrack state of every node that has handled a packet.
#[derive(Clone, Debug, Default)]
pub struct ConntrackState {
    nodes: HashMap<Str, Shared<NodeState>>,
}

impl ConntrackState {
    /// Combines the state with the rules of `proxy` at `now`, as [`network::request()`] needs.
    pub fn with_proxy<'a>(&'a mut self, proxy: &'a Proxy, now: Instant) -> DataPlane<'a> {
        DataPlane { proxy, now, conntrack: self }
    }

    /// Clears the conntrack entries of removed endpoints.
    pub fn forget(&mut self, synced: &Synced) {
        for state in self.nodes.values_mut() {
            for (endpoint, protocol) in &synced.stale {
                state.forget_endpoint(*endpoint, *protocol);
            }
        }
    }

    /// Forgets a node.
    pub fn remove_node(&mut self, node: &str) {
        self.nodes.remove(node);
    }

    /// Returns the number of tracked connections on all nodes.
    pub fn tracked(&self) -> usize {
        self.nodes.values().map(|state| state.tracked()).sum()
    }
}

/// The rules and conntrack state of all nodes, borrowed for one request.
#[derive(Debug)]
pub struct DataPlane<'a> {
    proxy: &'a Proxy,
    now: Instant,
    conntrack: &'a mut ConntrackState,
}

impl NodeTables for DataPlane<'_> {
    fn with(&mut self, node: &str, visit: &mut dyn FnMut(&dyn Tables, &mut NodeState)) {
        let Some(view) = self.proxy.view_at(node, self.now) else { return };
        match self.conntrack.nodes.get_mut(node) {
            Some(state) => visit(&view, state),
            None => {
                let mut state = NodeState::default();
                visit(&view, &mut state);
                self.conntrack.nodes.insert(node.into(), Shared::new(state));
            }
        }
    }
}
