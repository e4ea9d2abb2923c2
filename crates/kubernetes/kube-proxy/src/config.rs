//! The kube-proxy settings that affect its rules.
//!
//! Upstream: `pkg/proxy/apis/config/types.go`.

use base::Duration;
use network::{Cidr, Family};

/// kube-proxy's settings. The defaults are upstream's, with the cluster CIDR set as kubeadm does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The Pod CIDRs, used to detect local traffic. If empty, no traffic is detected as local.
    pub cluster_cidrs: Vec<Cidr>,
    /// Whether to masquerade all traffic to cluster IPs.
    pub masquerade_all: bool,
    /// The fwmark of packets to masquerade.
    pub masquerade_mark: u32,
    /// Whether node ports are reachable on the IPv4 loopback address.
    pub localhost_node_ports: bool,
    /// The CIDRs of the node addresses that serve node ports. Empty means all.
    pub node_port_addresses: Vec<Cidr>,
    /// The maximum time that a node takes to apply new rules. The actual delay varies by node.
    pub delay: Duration,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            cluster_cidrs: vec!["10.244.0.0/16".parse().expect("a valid CIDR")],
            masquerade_all: false,
            masquerade_mark: 1 << 14,
            localhost_node_ports: true,
            node_port_addresses: Vec::new(),
            delay: Duration::ZERO,
        }
    }
}

impl Config {
    /// Returns the Pod CIDR of an address family.
    pub fn pod_block(&self, family: Family) -> Option<Cidr> {
        self.cluster_cidrs.iter().find(|block| block.family() == family).copied()
    }
}
