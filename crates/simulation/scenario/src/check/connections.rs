//! The `connections` check: which connections the NetworkPolicies of some Pods let through.
//!
//! Only the policies of these Pods count, not those at the other end. No packet is sent, so a port
//! can be allowed although nothing listens on it.

mod samples;

use addons::policy::{Connection, Direction, End, Policy};
use api::Map;
use base::Str;
use cluster::Cluster;
use i18n::t;
use network::{Cidr, Protocol};

use super::Failure;
use samples::{Host, Samples};

/// The connections that some Pods must and must not be able to accept or open.
#[derive(Clone, Debug, PartialEq)]
pub struct Connections {
    /// The Pods whose policies to check. They have a namespace, and no ports or CIDR.
    pub pods: Peers,
    /// True for connections to the Pods, and false for connections from them.
    pub is_ingress: bool,
    /// The connections that must pass.
    pub allowed: Vec<Peers>,
    /// The connections that must not pass, unless `allowed` or `optional` has them too.
    pub denied: Vec<Peers>,
    /// The connections that may pass or not.
    pub optional: Vec<Peers>,
    /// Whether all other connections must be denied.
    pub exactly: bool,
}

/// A set of Pods or IP addresses, with destination ports. An empty field matches everything.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Peers {
    /// The namespace of the Pods.
    pub namespace: Str,
    /// The labels that the Pods have.
    pub labels: Map<Str>,
    /// A block of IP addresses, in place of Pods.
    pub cidr: Option<Cidr>,
    /// The destination ports.
    pub ports: Vec<Port>,
}

/// A destination port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Port {
    /// The port number.
    pub number: u16,
    /// The protocol.
    pub protocol: Protocol,
}

impl Connections {
    pub(super) fn failure(&self, cluster: &Cluster) -> Option<Failure> {
        let samples = Samples::new(self, cluster);
        let direction = if self.is_ingress { Direction::Ingress } else { Direction::Egress };

        for subject in samples.hosts.iter().filter(|host| self.pods.contains(host)) {
            let Some(pod) = &subject.pod else { continue };
            let applies = |policy: &&Policy| {
                policy.selects(&pod.metadata.labels) && policy.restricts(direction)
            };
            let policies: Vec<&Policy> = samples.policies.iter().filter(applies).collect();

            for peer in &samples.hosts {
                let ends = if self.is_ingress { [peer, subject] } else { [subject, peer] };
                let [from, to] = ends.map(|host| End { ip: host.ip, pod: host.pod.as_ref() });
                for port in &samples.ports {
                    let connection = Connection {
                        from,
                        seen: from,
                        to,
                        port: port.number,
                        protocol: port.protocol,
                    };
                    let allows = |policy: &&Policy| {
                        policy.allows(direction, &connection, &samples.namespaces)
                    };
                    let passes = policies.is_empty() || policies.iter().any(allows);
                    if self.must_pass(peer, *port) == Some(!passes) {
                        return Some(self.explain(peer, *port, passes));
                    }
                }
            }
        }
        None
    }

    /// Returns whether a connection must pass or must not, or `None` if it doesn't matter.
    fn must_pass(&self, peer: &Host, port: Port) -> Option<bool> {
        let is_in = |sets: &[Peers]| {
            sets.iter().any(|set| {
                (set.ports.is_empty() || set.ports.contains(&port)) && set.contains(peer)
            })
        };
        if is_in(&self.allowed) {
            return Some(true);
        }
        ((self.exactly || is_in(&self.denied)) && !is_in(&self.optional)).then_some(false)
    }

    fn explain(&self, peer: &Host, port: Port, passes: bool) -> Failure {
        let peer = match &peer.pod {
            Some(pod) => describe_pods(&pod.metadata.namespace, &pod.metadata.labels),
            None => peer.ip.to_string(),
        };
        let traffic = self.traffic(&peer, &[port]);
        let [expected, actual] =
            [!passes, passes].map(|allowed| t!("check-traffic-result", traffic, allowed));
        Failure::new(expected, actual)
    }

    fn traffic(&self, peer: &str, ports: &[Port]) -> String {
        let traffic = t!("check-traffic", ingress = self.is_ingress, peer);
        let name =
            |port: &Port| format!("{}/{}", port.number, port.protocol.lower().to_ascii_uppercase());
        match ports {
            [] => traffic,
            _ => t!(
                "check-on-ports",
                traffic,
                ports = ports.iter().map(name).collect::<Vec<_>>().join(", ")
            ),
        }
    }

    pub(super) fn describe(&self) -> String {
        let mut parts = Vec::new();
        for (sets, allowed) in [(&self.allowed, true), (&self.denied, false)] {
            for set in sets {
                let traffic = self.traffic(&set.describe(), &set.ports);
                parts.push(t!("check-traffic-result", traffic, allowed));
            }
        }
        if self.exactly {
            parts.push(t!("check-other-traffic", ingress = self.is_ingress));
        }
        format!("{}: {}", self.pods.describe(), parts.join("; "))
    }
}

impl Peers {
    fn is_anywhere(&self) -> bool {
        self.namespace.is_empty() && self.labels.is_empty()
    }

    fn contains(&self, host: &Host) -> bool {
        match (self.cidr, &host.pod) {
            (Some(cidr), _) => cidr.contains(host.ip),
            (None, None) => self.is_anywhere(),
            (None, Some(pod)) => {
                (self.namespace.is_empty() || self.namespace == pod.metadata.namespace)
                    && samples::has_labels(pod, &self.labels)
            }
        }
    }

    fn describe(&self) -> String {
        match self.cidr {
            Some(cidr) => cidr.to_string(),
            None if self.is_anywhere() => t!("check-anywhere").into(),
            None => describe_pods(&self.namespace, &self.labels),
        }
    }
}

fn describe_pods(namespace: &str, labels: &Map<Str>) -> String {
    let chosen = labels.iter().filter(|(key, _)| !key.ends_with("-hash"));
    let pairs: Vec<String> = chosen.map(|(key, value)| format!("{key}={value}")).collect();

    let mut pods = "Pods".to_owned();
    if !pairs.is_empty() {
        pods = t!("check-subject-labeled", subject = pods, selector = pairs.join(","));
    }
    if namespace.is_empty() { pods } else { t!("check-in-namespace", what = pods, namespace) }
}
