//! Reads kube-proxy's rules: those that a packet passed, and those that a node has now.

use std::sync::Arc;

use api::Key;
use base::Str;
use network::{
    Chain, Evaluation, Jump, Match, Packet, Protocol, Rule, SocketAddr, Table, Tables, Target,
    Verdict,
};
use protocol::model::inside::kube_proxy::Action;

/// The chains in which a Service port's first rule can be.
const ENTRY_CHAINS: [(Table, &str); 4] = [
    (Table::Nat, "KUBE-SERVICES"),
    (Table::Nat, "KUBE-NODEPORTS"),
    (Table::Filter, "KUBE-SERVICES"),
    (Table::Filter, "KUBE-EXTERNAL-SERVICES"),
];
const CLUSTER_CHAIN: &str = "KUBE-SVC-";
const LOCAL_CHAIN: &str = "KUBE-SVL-";

/// The rules of one Service port on one node.
#[derive(Clone, Default)]
pub struct PortRules {
    /// What they do with a packet.
    pub action: Action,
    /// The rule that matches the destination, and the name of its chain.
    pub entry: Option<(Str, Arc<Rule>)>,
    /// The chain that picks an endpoint.
    pub picker: Option<Arc<Chain>>,
}

/// A rule that leads to one endpoint.
pub struct EndpointRule<'a> {
    /// The rule in the chain that picks.
    pub rule: &'a Rule,
    /// The endpoint's own chain.
    pub chain: &'a Chain,
    /// The address that this chain rewrites the destination to.
    pub to: SocketAddr,
}

impl PortRules {
    /// Returns the rules that a packet passed.
    pub fn passed(passage: &Evaluation) -> PortRules {
        let matched = || passage.steps.iter().filter(|step| step.matched);
        let entry_of = |step: &network::Step| (step.chain.clone(), step.rule.clone());

        let refusal = match passage.verdict {
            Verdict::Accept => None,
            Verdict::Reject => Some(Action::Reject),
            Verdict::Drop => Some(Action::Drop),
        };
        if let Some(action) = refusal {
            let last = matched().find(|it| matches!(it.rule.target, Target::Reject | Target::Drop));
            return PortRules { action, entry: last.map(entry_of), picker: None };
        }
        if passage.tracked && passage.translated {
            return PortRules { action: Action::Tracked, ..PortRules::default() };
        }

        let mut chains = matched().filter_map(|step| jump_of(&step.rule));
        let Some(picker) = chains.find(|chain| is_picker(chain)) else {
            return PortRules::default();
        };
        let is_sticky = matched().any(|step| is_affinity(&step.rule));
        PortRules {
            action: if is_sticky { Action::Affinity } else { action_of(picker) },
            entry: matched().find(|step| jump_of(&step.rule).is_some()).map(entry_of),
            picker: Some(picker.clone()),
        }
    }

    /// Returns a node's rules for an address. If external traffic can reach two chains that pick,
    /// the one named `preferred` is used.
    pub fn on_node(
        tables: &dyn Tables,
        to: SocketAddr,
        protocol: Protocol,
        preferred: &str,
    ) -> PortRules {
        let packet = Packet::new(protocol, to.ip(), 0, to.ip(), to.port());
        for (table, chain) in ENTRY_CHAINS {
            let mut rules = Vec::new();
            tables.rules(table, chain, &packet, &mut rules);

            for rule in rules.into_iter().filter(|rule| matches_destination(rule, to)) {
                let mut pickers = Vec::new();
                find_pickers(&rule, &mut pickers);
                let picker = pickers.iter().find(|it| it.name == preferred).or(pickers.last());
                let action = match (&rule.target, picker) {
                    (Target::Reject, _) => Action::Reject,
                    (Target::Drop, _) => Action::Drop,
                    (_, Some(picker)) => action_of(picker),
                    (_, None) => continue,
                };
                let picker = picker.cloned();
                return PortRules { action, entry: Some((chain.into(), rule)), picker };
            }
        }
        PortRules::default()
    }

    /// Returns the Service and the name of its port, which kube-proxy puts first in a rule's
    /// comment.
    pub fn service_port(&self) -> Option<(Key, &str)> {
        let (_, rule) = self.entry.as_ref()?;
        let (namespace, rest) = rule.comment()?.split(' ').next()?.split_once('/')?;
        let (name, port) = rest.split_once(':').unwrap_or((rest, ""));
        Some((Key::new(namespace, name), port))
    }

    /// Returns the Service that the rules were written for.
    pub fn service(&self) -> Option<Key> {
        self.service_port().map(|(key, _)| key)
    }

    /// Returns whether the first rule's comment ends with these words, such as `has no local
    /// endpoints`.
    pub fn is_commented(&self, words: &str) -> bool {
        let comment = self.entry.as_ref().and_then(|(_, rule)| rule.comment());
        comment.is_some_and(|comment| comment.ends_with(words))
    }

    /// Returns the protocol that the first rule matches.
    pub fn protocol(&self) -> Option<Protocol> {
        self.entry.as_ref()?.1.matches.iter().find_map(|condition| match condition {
            Match::Protocol(protocol) => Some(*protocol),
            _ => None,
        })
    }

    /// Returns the rule of each endpoint, in order. With session affinity an endpoint has two, and
    /// this is the one that [`PortRules::action`] uses.
    pub fn endpoints(&self) -> impl Iterator<Item = EndpointRule<'_>> {
        let rules = self.picker.iter().flat_map(|chain| &chain.rules);
        let used = rules.filter(|rule| is_affinity(rule) == (self.action == Action::Affinity));
        used.filter_map(|rule| {
            let chain = jump_of(rule)?;
            let Target::Dnat(to) = chain.rules.last()?.target else { return None };
            Some(EndpointRule { rule, chain, to })
        })
    }

    /// Returns whether both would treat packets alike.
    pub fn is_like(&self, other: &PortRules) -> bool {
        match (&self.picker, &other.picker) {
            (Some(own), Some(others)) => {
                own.rules.len() == others.rules.len()
                    && self.endpoints().map(|it| it.to).eq(other.endpoints().map(|it| it.to))
            }
            _ => self.action == other.action,
        }
    }
}

impl EndpointRule<'_> {
    /// Returns `n` if the rule matches with a probability of `1/n`.
    pub fn one_in(&self) -> u32 {
        let odds = self.rule.matches.iter().find_map(|condition| match condition {
            Match::OneIn(odds) => Some(*odds),
            _ => None,
        });
        odds.unwrap_or(1)
    }
}

fn jump_of(rule: &Rule) -> Option<&Arc<Chain>> {
    match &rule.target {
        Target::Jump(Jump::To(chain)) => Some(chain),
        _ => None,
    }
}

fn is_picker(chain: &Chain) -> bool {
    chain.name.starts_with(CLUSTER_CHAIN) || chain.name.starts_with(LOCAL_CHAIN)
}

fn action_of(picker: &Chain) -> Action {
    if picker.name.starts_with(LOCAL_CHAIN) { Action::PickLocal } else { Action::Pick }
}

fn is_affinity(rule: &Rule) -> bool {
    rule.matches.iter().any(|condition| matches!(condition, Match::SeenWithin(..)))
}

/// Returns whether a rule is about an address. A Service has a rule for each of its addresses.
fn matches_destination(rule: &Rule, to: SocketAddr) -> bool {
    rule.matches.iter().all(|condition| match condition {
        Match::Destination(block, _) => block.contains(to.ip()),
        Match::DestinationPort(port) => *port == to.port(),
        _ => true,
    })
}

/// Collects the chains that pick an endpoint and that a rule leads to.
fn find_pickers(rule: &Rule, found: &mut Vec<Arc<Chain>>) {
    match jump_of(rule) {
        Some(chain) if is_picker(chain) => found.push(chain.clone()),
        Some(chain) => {
            for rule in &chain.rules {
                find_pickers(rule, found);
            }
        }
        None => {}
    }
}
