//! The base iptables chains, which every node has regardless of Services.
//!
//! Upstream: `pkg/proxy/iptables/proxier.go`.

use std::sync::Arc;

use base::lit;
use network::tables::{ConnectionState, Match, Rule, Sense, Target};
use network::{Cidr, Family, Table};

use crate::config::Config;

/// Rules of the fixed chains of one family.
#[derive(Clone, Debug)]
pub struct Fixed {
    pub(crate) nat_in: Vec<Arc<Rule>>,
    pub(crate) nat_out: Vec<Arc<Rule>>,
    pub(crate) postrouting: Vec<Arc<Rule>>,
    pub(crate) mark: Vec<Arc<Rule>>,
    pub(crate) input: Vec<Arc<Rule>>,
    pub(crate) forward: Vec<Arc<Rule>>,
    pub(crate) output: Vec<Arc<Rule>>,
    pub(crate) kube_forward: Vec<Arc<Rule>>,
    pub(crate) kube_firewall: Vec<Arc<Rule>>,
}

/// Chains of each table that exist on every node, in the order in which they are listed.
pub const CHAINS: [(Table, &str); 15] = [
    (Table::Filter, "INPUT"),
    (Table::Filter, "FORWARD"),
    (Table::Filter, "OUTPUT"),
    (Table::Filter, "KUBE-EXTERNAL-SERVICES"),
    (Table::Filter, "KUBE-FIREWALL"),
    (Table::Filter, "KUBE-FORWARD"),
    (Table::Filter, "KUBE-NODEPORTS"),
    (Table::Filter, "KUBE-PROXY-FIREWALL"),
    (Table::Filter, "KUBE-SERVICES"),
    (Table::Nat, "PREROUTING"),
    (Table::Nat, "OUTPUT"),
    (Table::Nat, "POSTROUTING"),
    (Table::Nat, "KUBE-MARK-MASQ"),
    (Table::Nat, "KUBE-NODEPORTS"),
    (Table::Nat, "KUBE-POSTROUTING"),
];

impl Fixed {
    /// The fixed rules of a family.
    pub fn new(config: &Config, family: Family) -> Fixed {
        // These filter chains see only new connections, so that established ones don't pay for
        // them.
        let is_new = Match::Connection(ConnectionState::New);
        let balancers =
            jump(vec![is_new.clone()], "kubernetes load balancer firewall", "KUBE-PROXY-FIREWALL");
        let services = jump(vec![is_new.clone()], "kubernetes service portals", "KUBE-SERVICES");
        let text = "kubernetes externally-visible service portals";
        let external_services = jump(vec![is_new], text, "KUBE-EXTERNAL-SERVICES");

        let portals = jump(vec![], "kubernetes service portals", "KUBE-SERVICES");
        let text = "kubernetes postrouting rules";
        let firewall = Rule::new(vec![], Target::jump("KUBE-FIREWALL"));

        Fixed {
            nat_in: vec![portals.clone()],
            nat_out: vec![portals],
            postrouting: vec![jump(vec![], text, "KUBE-POSTROUTING")],
            mark: vec![Rule::new(vec![], Target::SetMark(config.masquerade_mark))],
            input: vec![
                balancers.clone(),
                jump(vec![], "kubernetes health check service ports", "KUBE-NODEPORTS"),
                external_services.clone(),
                firewall.clone(),
            ],
            forward: vec![
                balancers.clone(),
                jump(vec![], "kubernetes forwarding rules", "KUBE-FORWARD"),
                services.clone(),
                external_services,
            ],
            output: vec![balancers, services, firewall],
            kube_forward: forwarding(config),
            kube_firewall: martians(config, family),
        }
    }
}

fn jump(matches: Vec<Match>, comment: &str, chain: &str) -> Arc<Rule> {
    let comment = Match::Comment(comment.into());
    Rule::new(matches.into_iter().chain([comment]).collect(), Target::jump(chain))
}

/// Returns the KUBE-POSTROUTING rules, which masquerade marked packets.
pub fn masquerading(config: &Config) -> Vec<Arc<Rule>> {
    let mark = config.masquerade_mark;
    let text = lit!("kubernetes service traffic requiring SNAT");
    vec![
        Rule::new(vec![Match::Mark(mark, Sense::Not)], Target::Return),
        // A packet that passes here again, such as after encapsulation, must not be masqueraded
        // twice.
        Rule::new(vec![], Target::ClearMark(mark)),
        Rule::new(vec![Match::Comment(text)], Target::Masquerade),
    ]
}

fn forwarding(config: &Config) -> Vec<Arc<Rule>> {
    let state = |state| Match::Connection(state);
    let rules = lit!("kubernetes forwarding rules");
    let tracked = lit!("kubernetes forwarding conntrack rule");
    let mark = Match::Mark(config.masquerade_mark, Sense::Is);
    vec![
        Rule::new(vec![state(ConnectionState::Invalid)], Target::Drop),
        Rule::new(vec![Match::Comment(rules), mark], Target::Accept),
        Rule::new(
            vec![Match::Comment(tracked), state(ConnectionState::Established)],
            Target::Accept,
        ),
    ]
}

/// Drops remote traffic to loopback addresses, which serving node ports on localhost would
/// otherwise expose.
fn martians(config: &Config, family: Family) -> Vec<Arc<Rule>> {
    if family == Family::V6 || !config.localhost_node_ports {
        return Vec::new();
    }
    let loopback: Cidr = "127.0.0.0/8".parse().expect("a valid CIDR");
    let matches = vec![
        Match::Source(loopback, Sense::Not),
        Match::Destination(loopback, Sense::Is),
        Match::Comment(lit!("block incoming localnet connections")),
        Match::Connection(ConnectionState::NeitherKnownNorTranslated),
    ];
    vec![Rule::new(matches, Target::Drop)]
}
