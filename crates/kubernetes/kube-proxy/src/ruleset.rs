//! The iptables rules of all Services, shared by all nodes, and one node's view of them.
//!
//! A change invalidates only one Service's rules, which are rebuilt lazily. The rest is shared with
//! the previous snapshot. Services are looked up by IP address, port and protocol.
//!
//! Upstream: `pkg/proxy/iptables/proxier.go`.

use std::sync::{Arc, OnceLock};

use api::Key;
use api::discovery::v1::EndpointSlice;
use base::{BTreeMap, ShardedMap, Str};
use network::tables::{Chain, Rule, Table, Tables};
use network::{Family, HttpResponse, IpAddr, Packet, Protocol};

use crate::block::{Block, endpoint_rules, node_port_jumps, rules_of};
use crate::config::Config;
use crate::endpoints::{Endpoint, choose, endpoints_of, is_everywhere_equal};
use crate::fixed::{CHAINS, Fixed, masquerading};
use crate::health;
use crate::service::ServicePortInfo;

/// EndpointSlices of one Service by name.
pub type Slices = Arc<BTreeMap<Str, Arc<EndpointSlice>>>;

/// The rules of all Services at one moment. A copy is cheap.
#[derive(Clone, Debug)]
pub struct RuleSet {
    config: Arc<Config>,
    fixed: Arc<[Fixed; 2]>,
    masquerading: Arc<[Arc<Rule>]>,
    services: ShardedMap<Key, Arc<ServiceRules>>,
    by_address: ShardedMap<(IpAddr, u16, Protocol), Vec<Slot>>,
    by_node_port: ShardedMap<(Family, u16, Protocol), Vec<Slot>>,
    by_health_port: ShardedMap<u16, Vec<Slot>>,
}

/// A port of a Service: the Service and the position of the port.
type Slot = (Key, usize);

/// The ports of a Service.
#[derive(Debug, Default)]
struct ServiceRules {
    ports: Vec<PortRules>,
}

#[derive(Debug)]
struct PortRules {
    facts: Arc<ServicePortInfo>,
    slices: Slices,
    compiled: OnceLock<Compiled>,
}

/// A port's endpoints and rules, built lazily from its slices.
#[derive(Debug)]
struct Compiled {
    endpoints: Vec<Endpoint>,
    chains: Vec<Arc<Chain>>,
    /// The rules, if they are identical on all nodes.
    shared: Option<Arc<Block>>,
}

/// The node attributes that affect the rules.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct NodeInfo {
    /// The node's name.
    pub name: Str,
    /// The node's zone, or empty.
    pub zone: Str,
    /// The node's IP addresses.
    pub ips: Vec<IpAddr>,
}

impl RuleSet {
    /// The rules of a cluster without Services.
    pub fn new(config: Config) -> RuleSet {
        RuleSet {
            fixed: Arc::new([Fixed::new(&config, Family::V4), Fixed::new(&config, Family::V6)]),
            masquerading: masquerading(&config).into(),
            config: Arc::new(config),
            services: ShardedMap::default(),
            by_address: ShardedMap::default(),
            by_node_port: ShardedMap::default(),
            by_health_port: ShardedMap::default(),
        }
    }

    /// Sets the ports of a Service; with none, the Service has no rules.
    pub fn set_service(&mut self, key: &Key, ports: Vec<ServicePortInfo>, slices: Slices) {
        let old = self.services.get(key).cloned();
        let has_same_ports = |old: &Arc<ServiceRules>| {
            old.ports.len() == ports.len()
                && old.ports.iter().zip(&ports).all(|(old, new)| *old.facts == *new)
        };
        if old.as_ref().is_some_and(has_same_ports) {
            return self.set_slices(key, slices);
        }

        self.unindex(key);
        if ports.is_empty() {
            return;
        }

        for (index, port) in ports.iter().enumerate() {
            let slot = (key.clone(), index);
            for ip in port.addresses() {
                add(&mut self.by_address, (ip, port.port, port.protocol), slot.clone());
            }
            if port.node_port != 0 {
                let node_port = (port.family, port.node_port, port.protocol);
                add(&mut self.by_node_port, node_port, slot.clone());
            }
            if port.health_check_port != 0 {
                add(&mut self.by_health_port, port.health_check_port, slot);
            }
        }

        let ports = ports.into_iter().map(|port| PortRules::new(Arc::new(port), &slices));
        let rules = ServiceRules { ports: ports.collect() };
        self.services.insert(key.clone(), Arc::new(rules));
    }

    /// Sets the EndpointSlices of a Service that has rules.
    pub fn set_slices(&mut self, key: &Key, slices: Slices) {
        let Some(old) = self.services.get(key).cloned() else { return };
        let ports = old.ports.iter().map(|port| PortRules::new(port.facts.clone(), &slices));
        let rules = ServiceRules { ports: ports.collect() };
        self.services.insert(key.clone(), Arc::new(rules));
    }

    fn unindex(&mut self, key: &Key) {
        let Some(old) = self.services.remove(key) else { return };
        for (index, port) in old.ports.iter().enumerate() {
            let info = &port.facts;
            let slot = (key.clone(), index);
            for ip in info.addresses() {
                take(&mut self.by_address, (ip, info.port, info.protocol), &slot);
            }
            let node_port = (info.family, info.node_port, info.protocol);
            take(&mut self.by_node_port, node_port, &slot);
            take(&mut self.by_health_port, info.health_check_port, &slot);
        }
    }

    /// Keys of all Services that have rules, in order.
    pub fn keys(&self) -> Vec<Key> {
        let mut keys: Vec<Key> = self.services.iter().map(|(key, _)| key.clone()).collect();
        base::sort::naturally(&mut keys);
        keys
    }

    /// The ports of a Service.
    pub fn facts(&self, key: &Key) -> Vec<Arc<ServicePortInfo>> {
        let service = self.services.get(key);
        service.iter().flat_map(|rules| &rules.ports).map(|port| port.facts.clone()).collect()
    }

    /// How many Services have rules.
    pub fn services(&self) -> usize {
        self.services.len()
    }

    /// Looks up the Service port at an address.
    pub fn service_at(
        &self,
        ip: IpAddr,
        port: u16,
        protocol: Protocol,
    ) -> Option<&ServicePortInfo> {
        let (key, index) = self.by_address.get(&(ip, port, protocol))?.first()?;
        self.services.get(key).map(|service| &*service.ports[*index].facts)
    }

    /// Whether two snapshots share the same allocation for a Service's rules.
    pub fn shares(&self, other: &RuleSet, key: &Key) -> bool {
        match (self.services.get(key), other.services.get(key)) {
            (Some(a), Some(b)) => Arc::ptr_eq(a, b),
            (a, b) => a.is_none() && b.is_none(),
        }
    }

    /// Returns a node's response on a health check port, or `None` if no Service uses the port.
    pub fn health_check(&self, node: &str, port: u16) -> Option<HttpResponse> {
        let (key, _) = self.by_health_port.get(&port)?.first()?;
        let service = self.services.get(key)?;

        let mut local = base::BTreeSet::new();
        for port in &service.ports {
            let endpoints = port.compiled(&self.config).endpoints.iter();
            let usable = endpoints.filter(|endpoint| endpoint.ready && endpoint.node == node);
            local.extend(usable.map(|endpoint| endpoint.at.ip()));
        }
        Some(health::response(&key.namespace, &key.name, local.len()))
    }

    /// Returns the endpoints of a Service port, for display.
    pub fn endpoints(&self, key: &Key, port_name: &str) -> Vec<Endpoint> {
        let Some(service) = self.services.get(key) else { return Vec::new() };
        let port = service.ports.iter().find(|port| port.facts.port_name == port_name);
        port.map(|port| port.compiled(&self.config).endpoints.clone()).unwrap_or_default()
    }

    /// One node's view.
    pub fn view<'a>(&'a self, node: &'a NodeInfo) -> NodeView<'a> {
        NodeView { set: self, node }
    }
}

impl PortRules {
    fn new(facts: Arc<ServicePortInfo>, slices: &Slices) -> PortRules {
        PortRules { facts, slices: slices.clone(), compiled: OnceLock::new() }
    }

    fn compiled(&self, config: &Config) -> &Compiled {
        self.compiled.get_or_init(|| self.compile(config))
    }

    fn block(&self, config: &Config, node: &NodeInfo) -> Arc<Block> {
        let compiled = self.compiled(config);
        if let Some(shared) = &compiled.shared {
            return shared.clone();
        }
        let Compiled { endpoints, chains, .. } = compiled;
        let choice = choose(&self.facts, endpoints, &node.name, &node.zone);
        Arc::new(rules_of(&self.facts, chains, endpoints, &choice, config, &node.ips))
    }

    fn compile(&self, config: &Config) -> Compiled {
        let port = &self.facts;
        let endpoints = endpoints_of(port, &self.slices);
        let chains: Vec<_> =
            endpoints.iter().map(|endpoint| endpoint_rules(port, endpoint)).collect();
        let is_node_independent =
            port.source_ranges.is_empty() && is_everywhere_equal(port, &endpoints);
        let shared = is_node_independent.then(|| {
            let choice = choose(port, &endpoints, "", "");
            Arc::new(rules_of(port, &chains, &endpoints, &choice, config, &[]))
        });
        Compiled { endpoints, chains, shared }
    }
}

fn add<K: std::hash::Hash + Eq + Clone>(index: &mut ShardedMap<K, Vec<Slot>>, at: K, slot: Slot) {
    match index.get_mut(&at) {
        Some(slots) => {
            slots.push(slot);
            base::sort::naturally(slots);
        }
        None => {
            index.insert(at, vec![slot]);
        }
    }
}

fn take<K: std::hash::Hash + Eq + Clone>(index: &mut ShardedMap<K, Vec<Slot>>, at: K, slot: &Slot) {
    let Some(slots) = index.get_mut(&at) else { return };
    slots.retain(|other| other != slot);
    if slots.is_empty() {
        index.remove(&at);
    }
}

/// The tables of one node.
#[derive(Clone, Copy, Debug)]
pub struct NodeView<'a> {
    set: &'a RuleSet,
    node: &'a NodeInfo,
}

impl NodeView<'_> {
    fn by_address(&self, packet: &Packet, visit: &mut dyn FnMut(&Block)) {
        let at = (packet.dst.ip(), packet.dst.port(), packet.protocol);
        self.visit(self.set.by_address.get(&at), visit);
    }

    fn by_node_port(&self, packet: &Packet, visit: &mut dyn FnMut(&Block)) {
        let at = (Family::of(packet.dst.ip()), packet.dst.port(), packet.protocol);
        self.visit(self.set.by_node_port.get(&at), visit);
    }

    fn visit(&self, slots: Option<&Vec<Slot>>, visit: &mut dyn FnMut(&Block)) {
        for (key, index) in slots.into_iter().flatten() {
            if let Some(service) = self.set.services.get(key) {
                visit(&service.ports[*index].block(&self.set.config, self.node));
            }
        }
    }

    /// Rules of a chain that do not depend on Services.
    fn fixed(&self, table: Table, chain: &str, family: Family) -> &[Arc<Rule>] {
        let fixed = &self.set.fixed[usize::from(family == Family::V6)];
        match (table, chain) {
            (Table::Nat, "PREROUTING") => &fixed.nat_in,
            (Table::Nat, "OUTPUT") => &fixed.nat_out,
            (Table::Nat, "POSTROUTING") => &fixed.postrouting,
            (Table::Nat, "KUBE-POSTROUTING") => &self.set.masquerading,
            (Table::Nat, "KUBE-MARK-MASQ") => &fixed.mark,
            (Table::Filter, "INPUT") => &fixed.input,
            (Table::Filter, "FORWARD") => &fixed.forward,
            (Table::Filter, "OUTPUT") => &fixed.output,
            (Table::Filter, "KUBE-FORWARD") => &fixed.kube_forward,
            (Table::Filter, "KUBE-FIREWALL") => &fixed.kube_firewall,
            _ => &[],
        }
    }

    /// All tables of the node in one family, as `iptables-save` prints them.
    pub fn save(&self, family: Family) -> String {
        let mut services: Vec<_> = self.set.services.iter().collect();
        base::sort::by(&mut services, |a, b| a.0.cmp(b.0));
        let ports = services.iter().flat_map(|(_, service)| &service.ports);
        let ports = ports.filter(|port| port.facts.family == family);
        let blocks: Vec<_> = ports.map(|port| port.block(&self.set.config, self.node)).collect();

        let mut text = String::new();
        for table in [Table::Filter, Table::Nat] {
            let names = CHAINS
                .iter()
                .filter(|(chain_table, _)| *chain_table == table)
                .map(|(_, name)| *name);
            let names: Vec<_> =
                names.chain((table == Table::Nat).then_some("KUBE-SERVICES")).collect();
            let chains = names.iter().map(|name| {
                let mut rules = self.fixed(table, name, family).to_vec();
                for block in &blocks {
                    rules.extend(rules_in_chain(block, table, name).iter().cloned());
                }
                if (table, *name) == (Table::Nat, "KUBE-SERVICES") {
                    rules.extend(node_port_jumps(&self.set.config, family, &self.node.ips));
                }
                Chain::new(*name, rules)
            });
            network::save::save(table, &chains.collect::<Vec<_>>(), &mut text);
        }
        text
    }
}

/// The rules of a block that are in a fixed chain.
fn rules_in_chain<'a>(block: &'a Block, table: Table, chain: &str) -> &'a [Arc<Rule>] {
    match (table, chain) {
        (Table::Nat, "KUBE-SERVICES") => &block.services,
        (Table::Nat, "KUBE-NODEPORTS") => &block.node_ports,
        (Table::Filter, "KUBE-SERVICES") => &block.refused,
        (Table::Filter, "KUBE-EXTERNAL-SERVICES") => &block.refused_external,
        (Table::Filter, "KUBE-PROXY-FIREWALL") => &block.firewall,
        (Table::Filter, "KUBE-NODEPORTS") => &block.health,
        _ => &[],
    }
}

impl Tables for NodeView<'_> {
    fn fixed_rules(&self, table: Table, chain: &str, packet: &Packet) -> &[Arc<Rule>] {
        self.fixed(table, chain, Family::of(packet.dst.ip()))
    }

    fn rules(&self, table: Table, chain: &str, packet: &Packet, out: &mut Vec<Arc<Rule>>) {
        let family = Family::of(packet.dst.ip());
        let fixed = self.fixed(table, chain, family);
        if !fixed.is_empty() {
            out.extend_from_slice(fixed);
            return;
        }

        // The kernel would scan the rules of every Service. The indexes yield only those that can
        // match this packet.
        let mut collect =
            |block: &Block| out.extend_from_slice(rules_in_chain(block, table, chain));
        match (table, chain) {
            (_, "KUBE-SERVICES") | (Table::Filter, "KUBE-PROXY-FIREWALL") => {
                self.by_address(packet, &mut collect);
            }
            (Table::Filter, "KUBE-EXTERNAL-SERVICES") => {
                self.by_address(packet, &mut collect);
                self.by_node_port(packet, &mut collect);
            }
            (Table::Nat, "KUBE-NODEPORTS") => self.by_node_port(packet, &mut collect),
            (Table::Filter, "KUBE-NODEPORTS") => {
                self.visit(self.set.by_health_port.get(&packet.dst.port()), &mut collect);
            }
            _ => {}
        }

        if (table, chain) == (Table::Nat, "KUBE-SERVICES") && self.is_local(packet.dst.ip()) {
            out.extend(node_port_jumps(&self.set.config, family, &self.node.ips));
        }
    }

    fn is_local(&self, ip: IpAddr) -> bool {
        ip.is_loopback() || self.node.ips.contains(&ip)
    }
}
