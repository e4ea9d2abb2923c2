//! One policy, compiled: selectors are parsed, address blocks and ports are numbers.

use api::Map;
use api::core::v1::Pod;
use api::int_or_string::IntOrString;
use api::meta::v1::LabelSelector;
use api::networking::v1::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use api::selector::Selector;
use base::{BTreeMap, Str};
use network::{Cidr, Protocol};

use super::{Connection, Direction, End};

/// A compiled NetworkPolicy.
#[derive(Clone, Debug)]
pub struct Policy {
    /// The policy's `namespace/name`.
    pub name: Str,
    /// The policy's label in network traces, for each [`Direction`].
    pub titles: [Str; 2],
    namespace: Str,
    pods: Selector,
    /// The ingress rules, or `None` if the policy doesn't restrict ingress.
    ingress: Option<Box<[Rule]>>,
    /// The egress rules, or `None` if the policy doesn't restrict egress.
    egress: Option<Box<[Rule]>>,
}

/// A rule that allows connections matching one of the peers and one of the ports. An empty list
/// matches all.
#[derive(Clone, Debug)]
struct Rule {
    peers: Box<[Peer]>,
    ports: Box<[Port]>,
}

#[derive(Clone, Debug)]
enum Peer {
    Block {
        cidr: Cidr,
        except: Box<[Cidr]>,
    },
    Pods {
        /// The policy's own namespace if `None`.
        namespaces: Option<Selector>,
        pods: Selector,
    },
}

#[derive(Clone, Debug)]
struct Port {
    protocol: Protocol,
    which: Which,
}

#[derive(Clone, Debug)]
enum Which {
    All,
    Range(u16, u16),
    Named(Str),
}

impl Policy {
    /// Compiles a policy.
    pub fn of(policy: &NetworkPolicy) -> Policy {
        let (meta, spec) = (&policy.metadata, &policy.spec);
        let restricts = |direction: &str| spec.policy_types.iter().any(|known| known == direction);
        let untyped = spec.policy_types.is_empty();
        let ingress = spec.ingress.iter().map(|rule| Rule::of(&rule.from, &rule.ports));
        let egress = spec.egress.iter().map(|rule| Rule::of(&rule.to, &rule.ports));
        let name = format!("{}/{}", meta.namespace, meta.name);
        Policy {
            titles: ["ingress", "egress"]
                .map(|direction| format!("{direction} policy {name}").into()),
            name: name.into(),
            namespace: meta.namespace.clone(),
            pods: selector(&spec.pod_selector),
            ingress: (untyped || restricts("Ingress")).then(|| ingress.collect()),
            egress: (restricts("Egress") || untyped && !spec.egress.is_empty())
                .then(|| egress.collect()),
        }
    }

    /// Whether the policy selects a Pod in its namespace with these labels.
    pub fn selects(&self, labels: &Map<Str>) -> bool {
        fits(&self.pods, labels)
    }

    /// Whether the policy restricts this direction.
    pub fn restricts(&self, direction: Direction) -> bool {
        self.rules(direction).is_some()
    }

    /// Whether one of its rules lets a connection through.
    pub fn allows(
        &self,
        direction: Direction,
        connection: &Connection<'_>,
        namespaces: &BTreeMap<Str, Map<Str>>,
    ) -> bool {
        let peer = match direction {
            Direction::Ingress => &connection.seen,
            Direction::Egress => &connection.to,
        };
        let fits = |rule: &Rule| {
            let mut peers = rule.peers.iter();
            let mut ports = rule.ports.iter();
            (rule.peers.is_empty()
                || peers.any(|known| known.is(peer, &self.namespace, namespaces)))
                && (rule.ports.is_empty() || ports.any(|port| port.is(connection)))
        };
        self.rules(direction).is_some_and(|rules| rules.iter().any(fits))
    }

    fn rules(&self, direction: Direction) -> Option<&[Rule]> {
        match direction {
            Direction::Ingress => self.ingress.as_deref(),
            Direction::Egress => self.egress.as_deref(),
        }
    }
}

impl Rule {
    fn of(peers: &[NetworkPolicyPeer], ports: &[NetworkPolicyPort]) -> Rule {
        Rule {
            peers: peers.iter().map(|peer| Peer::of(peer).unwrap_or(Peer::NO_PEER)).collect(),
            ports: ports.iter().map(|port| Port::of(port).unwrap_or(Port::NONE)).collect(),
        }
    }
}

impl Peer {
    /// An invalid peer must match nothing, rather than open the rule to everyone.
    const NO_PEER: Peer = Peer::Pods { namespaces: None, pods: Selector::nothing() };

    fn of(peer: &NetworkPolicyPeer) -> Option<Peer> {
        if let Some(block) = &peer.ip_block {
            let except = block.except.iter().filter_map(|cidr| cidr.parse().ok()).collect();
            return Some(Peer::Block { cidr: block.cidr.parse().ok()?, except });
        }
        let namespaces = peer.namespace_selector.as_deref().map(selector);
        let pods = peer.pod_selector.as_deref().map_or(Selector::everything(), selector);
        Some(Peer::Pods { namespaces, pods })
    }

    fn is(&self, end: &End<'_>, policy_namespace: &str, known: &BTreeMap<Str, Map<Str>>) -> bool {
        match self {
            Peer::Block { cidr, except } => {
                cidr.contains(end.ip) && !except.iter().any(|cidr| cidr.contains(end.ip))
            }
            Peer::Pods { namespaces, pods } => end.pod.is_some_and(|pod| {
                let meta = &pod.metadata;
                let near = match namespaces {
                    None => meta.namespace == policy_namespace,
                    Some(selector) => {
                        known.get(&meta.namespace).is_some_and(|labels| fits(selector, labels))
                    }
                };
                near && fits(pods, &meta.labels)
            }),
        }
    }
}

impl Port {
    const NONE: Port = Port { protocol: Protocol::Tcp, which: Which::Range(1, 0) };

    fn of(port: &NetworkPolicyPort) -> Option<Port> {
        let protocol = Protocol::of(port.protocol.as_deref().unwrap_or_default())?;
        let which = match &port.port {
            None => Which::All,
            Some(IntOrString::Str(name)) => Which::Named(name.clone()),
            Some(IntOrString::Int(first)) => {
                let last = port.end_port.unwrap_or(*first);
                Which::Range(u16::try_from(*first).ok()?, u16::try_from(last).ok()?)
            }
        };
        Some(Port { protocol, which })
    }

    fn is(&self, connection: &Connection<'_>) -> bool {
        let port = connection.port;
        let named = |name: &Str| {
            connection.to.pod.is_some_and(|pod| has_named_port(pod, port, name, self.protocol))
        };
        self.protocol == connection.protocol
            && match &self.which {
                Which::All => true,
                Which::Range(first, last) => (*first..=*last).contains(&port),
                Which::Named(name) => named(name),
            }
    }
}

/// Whether the Pod has a container port with this number, name and protocol.
fn has_named_port(pod: &Pod, port: u16, name: &str, protocol: Protocol) -> bool {
    let sidecars = pod.spec.init_containers.iter();
    let mut ports = sidecars.chain(&pod.spec.containers).flat_map(|container| &container.ports);
    ports.any(|known| {
        known.name == name
            && known.container_port == i32::from(port)
            && Protocol::of(&known.protocol) == Some(protocol)
    })
}

/// Compiles a selector. An invalid one, which the API server would reject, selects nothing.
fn selector(selector: &LabelSelector) -> Selector {
    Selector::of(selector).unwrap_or_else(|_| Selector::nothing())
}

fn fits(selector: &Selector, labels: &Map<Str>) -> bool {
    selector.matches(|key| labels.get(key).map(Str::as_str))
}
