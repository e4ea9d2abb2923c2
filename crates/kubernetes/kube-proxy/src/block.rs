//! The iptables rules for one Service port, as kube-proxy writes them in iptables mode.
//!
//! Upstream: `pkg/proxy/iptables/proxier.go`.
//!
//! Known deviations:
//! - The counter rules for node ports on loopback are omitted.

use std::cell::OnceCell;
use std::sync::Arc;

use base::{Str, lit};
use network::tables::{Chain, Match, Rule, Sense, Target};
use network::{Cidr, Family, IpAddr};

use crate::config::Config;
use crate::endpoints::{Choice, Endpoint};
use crate::names::{Purpose, endpoint_chain, service_chain};
use crate::service::ServicePortInfo;

/// The rules of one Service port, by the fixed chain that holds them.
#[derive(Clone, Debug, Default)]
pub struct Block {
    /// Rules in the nat table's KUBE-SERVICES chain.
    pub services: Vec<Arc<Rule>>,
    /// Rules in the nat table's KUBE-NODEPORTS chain.
    pub node_ports: Vec<Arc<Rule>>,
    /// Rules in the filter table's KUBE-SERVICES chain, for cluster IPs without endpoints.
    pub refused: Vec<Arc<Rule>>,
    /// Rules in the filter table's KUBE-EXTERNAL-SERVICES chain, for external addresses without
    /// endpoints.
    pub refused_external: Vec<Arc<Rule>>,
    /// Rules in the filter table's KUBE-PROXY-FIREWALL chain, for sources outside
    /// `loadBalancerSourceRanges`.
    pub firewall: Vec<Arc<Rule>>,
    /// Rules in the filter table's KUBE-NODEPORTS chain, for health checks.
    pub health: Vec<Arc<Rule>>,
}

/// Builds an endpoint's chain, which masquerades hairpin traffic and then DNATs to the endpoint.
pub fn endpoint_rules(service_port: &ServicePortInfo, endpoint: &Endpoint) -> Arc<Chain> {
    let address = endpoint.at.to_string();
    let name = endpoint_chain(&service_port.name, service_port.protocol, &address);
    let comment = Match::Comment(service_port.name.clone());

    // A Pod that reaches itself through the Service would reply without passing the node's NAT,
    // unless the source is rewritten.
    let from_itself = Match::Source(Cidr::host(endpoint.at.ip()), Sense::Is);
    let hairpin = Rule::new(vec![from_itself, comment.clone()], mark());

    let mut matches = vec![Match::Protocol(service_port.protocol), comment];
    if service_port.affinity_seconds.is_some() {
        matches.push(Match::See(name.clone()));
    }
    let dnat = Rule::new(matches, Target::Dnat(endpoint.at));
    Chain::new(name, vec![hairpin, dnat])
}

/// Builds one node's rules for a port. `chains` holds the chain of each of `endpoints`, in the same
/// order.
pub fn rules_of(
    service_port: &ServicePortInfo,
    chains: &[Arc<Chain>],
    endpoints: &[Endpoint],
    choice: &Choice,
    config: &Config,
    node_ips: &[IpAddr],
) -> Block {
    let has_any = !choice.reachable.is_empty();
    let has_internal = has_any && !(service_port.internal_local && choice.local.is_empty());
    let has_external = has_any && !(service_port.external_local && choice.local.is_empty());

    let mut block = Block::default();
    let cluster = OnceCell::new();
    let local = OnceCell::new();
    let writer = Writer { service_port, chains, endpoints, choice, config, cluster, local };
    let external = (has_any && service_port.externally_accessible())
        .then(|| writer.external_chain(has_external));

    if has_internal {
        let internal = writer.internal_chain();
        block.services.push(writer.at(
            service_port.cluster_ip,
            "cluster IP",
            Target::to(&internal),
        ));
    } else {
        let (reason, target) = writer.refusal();
        block.refused.push(writer.at(service_port.cluster_ip, reason, target));
    }

    if let Some(external) = &external {
        for ip in &service_port.external_ips {
            block.services.push(writer.at(*ip, "external IP", Target::to(external)));
        }

        let has_source_ranges = !service_port.source_ranges.is_empty();
        let entry = if has_source_ranges {
            writer.firewall_chain(external, node_ips)
        } else {
            external.clone()
        };
        for ip in &service_port.balancer_ips {
            block.services.push(writer.at(*ip, "loadbalancer IP", Target::to(&entry)));
        }

        if service_port.node_port != 0 {
            let matches = vec![
                Match::Protocol(service_port.protocol),
                Match::Comment(service_port.name.clone()),
                Match::DestinationPort(service_port.node_port),
            ];
            block.node_ports.push(Rule::new(matches, Target::to(external)));
        }
    }

    writer.add_filter_rules(&mut block, has_external);
    block
}

struct Writer<'a> {
    service_port: &'a ServicePortInfo,
    chains: &'a [Arc<Chain>],
    endpoints: &'a [Endpoint],
    choice: &'a Choice,
    config: &'a Config,
    cluster: OnceCell<Arc<Chain>>,
    local: OnceCell<Arc<Chain>>,
}

impl Writer<'_> {
    /// A rule for packets to the port at `ip`.
    fn at(&self, ip: IpAddr, description: &str, target: Target) -> Arc<Rule> {
        let matches = vec![
            Match::Destination(Cidr::host(ip), Sense::Is),
            Match::Protocol(self.service_port.protocol),
            Match::Comment(format!("{} {description}", self.service_port.name).into()),
            Match::DestinationPort(self.service_port.port),
        ];
        Rule::new(matches, target)
    }

    fn comment(&self, text: String) -> Match {
        Match::Comment(text.into())
    }

    /// Returns the comment and target of the rule for a port without usable endpoints.
    fn refusal(&self) -> (&'static str, Target) {
        if self.choice.any {
            ("has no local endpoints", Target::Drop)
        } else {
            ("has no endpoints", Target::Reject)
        }
    }

    fn cluster_chain(&self) -> Arc<Chain> {
        let masquerades = !self.service_port.internal_local;
        let balancing_chain =
            || self.balancing_chain(Purpose::Cluster, &self.choice.cluster, masquerades);
        self.cluster.get_or_init(balancing_chain).clone()
    }

    fn local_chain(&self) -> Arc<Chain> {
        let masquerades = self.service_port.internal_local;
        let balancing_chain =
            || self.balancing_chain(Purpose::Local, &self.choice.local, masquerades);
        self.local.get_or_init(balancing_chain).clone()
    }

    fn internal_chain(&self) -> Arc<Chain> {
        if self.service_port.internal_local { self.local_chain() } else { self.cluster_chain() }
    }

    /// Builds a chain that picks an endpoint by session affinity, or else uniformly at random.
    fn balancing_chain(&self, purpose: Purpose, picked: &[usize], masquerades: bool) -> Arc<Chain> {
        let service_port = self.service_port;
        let mut rules = Vec::new();
        if masquerades {
            rules.extend(self.masquerade_non_pod_traffic());
        }

        let endpoint_comment = |index: usize| {
            self.comment(format!("{} -> {}", service_port.name, self.endpoints[index].at))
        };
        if let Some(seconds) = service_port.affinity_seconds {
            rules.extend(picked.iter().map(|&index| {
                let seen = Match::SeenWithin(self.chains[index].name.clone(), seconds);
                Rule::new(vec![endpoint_comment(index), seen], Target::to(&self.chains[index]))
            }));
        }

        // Rules are tried in order, so probabilities of 1/n, 1/(n-1), …, 1 give each endpoint the
        // same share.
        for (position, &index) in picked.iter().enumerate() {
            let remaining = (picked.len() - position) as u32;
            let mut matches = vec![endpoint_comment(index)];
            if remaining > 1 {
                matches.push(Match::OneIn(remaining));
            }
            rules.push(Rule::new(matches, Target::to(&self.chains[index])));
        }
        Chain::new(service_chain(purpose, &service_port.name, service_port.protocol), rules)
    }

    /// Masquerades traffic to the cluster IP that doesn't come from a Pod.
    fn masquerade_non_pod_traffic(&self) -> Option<Arc<Rule>> {
        let service_port = self.service_port;
        let source = if self.config.masquerade_all {
            None
        } else {
            Some(Match::Source(self.config.pod_block(service_port.family)?, Sense::Not))
        };
        let destination = [
            Match::Destination(Cidr::host(service_port.cluster_ip), Sense::Is),
            Match::Protocol(service_port.protocol),
            self.comment(format!("{} cluster IP", service_port.name)),
            Match::DestinationPort(service_port.port),
        ];
        Some(Rule::new(source.into_iter().chain(destination).collect(), mark()))
    }

    /// Builds the chain for external traffic.
    fn external_chain(&self, has_endpoints: bool) -> Arc<Chain> {
        let service_port = self.service_port;
        let mut rules = Vec::new();
        let note = |before: &str| {
            self.comment(format!("{before} {} external destinations", service_port.name))
        };
        if !service_port.external_local {
            // The endpoint may be on another node, and its reply has to return through this one.
            // This is why the Cluster policy hides the client's IP address.
            rules.push(Rule::new(vec![note("masquerade traffic for")], mark()));
        } else {
            // The Local policy applies to external clients only. Pods and the node itself can reach
            // every endpoint.
            let cluster = Target::to(&self.cluster_chain());
            if let Some(pods) = self.config.pod_block(service_port.family) {
                let from = Match::Source(pods, Sense::Is);
                rules.push(Rule::new(vec![from, note("pod traffic for")], cluster.clone()));
            }
            let on_node = |before| vec![note(before), Match::SourceLocal];
            rules.push(Rule::new(on_node("masquerade LOCAL traffic for"), mark()));
            rules.push(Rule::new(on_node("route LOCAL traffic for"), cluster));
        }

        if has_endpoints {
            let next =
                if service_port.external_local { self.local_chain() } else { self.cluster_chain() };
            rules.push(Rule::new(vec![], Target::to(&next)));
        }
        Chain::new(
            service_chain(Purpose::External, &service_port.name, service_port.protocol),
            rules,
        )
    }

    /// Builds the chain that enforces `loadBalancerSourceRanges`.
    fn firewall_chain(&self, external: &Arc<Chain>, node_ips: &[IpAddr]) -> Arc<Chain> {
        let service_port = self.service_port;
        let name = service_chain(Purpose::Firewall, &service_port.name, service_port.protocol);
        let comment = || self.comment(format!("{} loadbalancer IP", service_port.name));
        let allow = |block| {
            Rule::new(vec![Match::Source(block, Sense::Is), comment()], Target::to(external))
        };

        let mut rules: Vec<_> =
            service_port.source_ranges.iter().map(|range| allow(*range)).collect();

        // A node that has the load balancer's IP address on an interface uses it as the source of
        // its own requests.
        let on_node = |range: &Cidr| node_ips.iter().any(|ip| range.contains(*ip));
        if service_port.source_ranges.iter().any(on_node) {
            rules.extend(service_port.balancer_ips.iter().map(|ip| allow(Cidr::host(*ip))));
        }

        let rest = format!(
            "other traffic to {} will be dropped by KUBE-PROXY-FIREWALL",
            service_port.name
        );
        rules.push(Rule::new(vec![self.comment(rest)], Target::Nothing));
        Chain::new(name, rules)
    }

    /// The rules of the filter table.
    fn add_filter_rules(&self, block: &mut Block, has_external: bool) {
        let service_port = self.service_port;
        if !service_port.source_ranges.is_empty() {
            let name = service_chain(Purpose::Firewall, &service_port.name, service_port.protocol);
            let description = format!("traffic not accepted by {name}");
            let dropped =
                service_port.balancer_ips.iter().map(|ip| self.at(*ip, &description, Target::Drop));
            block.firewall.extend(dropped);
        }

        if !has_external {
            let (reason, target) = self.refusal();
            let ips = service_port.external_ips.iter().chain(&service_port.balancer_ips);
            block.refused_external.extend(ips.map(|ip| self.at(*ip, reason, target.clone())));
            if service_port.node_port != 0 {
                let matches = vec![
                    Match::Protocol(service_port.protocol),
                    self.comment(format!("{} {reason}", service_port.name)),
                    Match::DestinationLocal,
                    Match::DestinationPort(service_port.node_port),
                ];
                block.refused_external.push(Rule::new(matches, target));
            }
        }

        if service_port.health_check_port != 0 {
            let matches = vec![
                Match::Protocol(network::Protocol::Tcp),
                self.comment(format!("{} health check node port", service_port.name)),
                Match::DestinationPort(service_port.health_check_port),
            ];
            block.health.push(Rule::new(matches, Target::Accept));
        }
    }
}

fn mark() -> Target {
    Target::jump(lit!("KUBE-MARK-MASQ"))
}

/// Returns the last rules of KUBE-SERVICES, which send packets for the node's own addresses to
/// KUBE-NODEPORTS.
pub fn node_port_jumps(config: &Config, family: Family, node_ips: &[IpAddr]) -> Vec<Arc<Rule>> {
    let text = "kubernetes service nodeports; NOTE: this must be the last rule in this chain";
    let comment = Match::Comment(Str::from(text));
    let jump = || Target::jump(lit!("KUBE-NODEPORTS"));
    let serves_loopback = family == Family::V4 && config.localhost_node_ports;

    if config.node_port_addresses.is_empty() {
        let mut matches = vec![comment, Match::DestinationLocal];
        if !serves_loopback {
            let loopback = match family {
                Family::V4 => "127.0.0.0/8",
                Family::V6 => "::1/128",
            };
            let loopback = loopback.parse().expect("a valid CIDR");
            matches.insert(0, Match::Destination(loopback, Sense::Not));
        }
        return vec![Rule::new(matches, jump())];
    }

    let serves_node_ports = |ip: &&IpAddr| {
        Family::of(**ip) == family
            && config.node_port_addresses.iter().any(|block| block.contains(**ip))
            && (!ip.is_loopback() || serves_loopback)
    };
    let loopback: IpAddr = match family {
        Family::V4 => IpAddr::V4(core::net::Ipv4Addr::LOCALHOST),
        Family::V6 => IpAddr::V6(core::net::Ipv6Addr::LOCALHOST),
    };

    let ips = node_ips.iter().chain([&loopback]).filter(serves_node_ports);
    ips.map(|ip| {
        let destination = Match::Destination(Cidr::host(*ip), Sense::Is);
        Rule::new(vec![destination, comment.clone()], jump())
    })
    .collect()
}
