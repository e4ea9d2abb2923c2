//! Chooses the peers and ports that a `connections` check tries.
//!
//! Besides the Pods that exist, there is an imagined peer for each selector and IP block, and a port
//! on both sides of each range. So a rule that allows too much is found even if nothing uses it yet.

use std::sync::Arc;

use addons::policy::Policy;
use api::core::v1::{Namespace, Pod};
use api::meta::v1::LabelSelector;
use api::networking::v1::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use api::wire::WatchSpec;
use api::{Kind as _, Map};
use base::{BTreeMap, Str};
use cluster::Cluster;
use network::{Cidr, IpAddr, Ipv4Addr, Protocol};

use super::{Connections, Port};

const NAME_LABEL: &str = "kubernetes.io/metadata.name";
/// A name or label value that stands for all those that nothing mentions.
const OTHER: &str = "other";
/// An address outside the cluster, from a range that is reserved for documentation.
const OUTSIDE_IP: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 1));
/// The address of imagined Pods, in the default Pod network.
const POD_IP: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 244, 255, 254));
/// The most label sets to imagine for one selector.
const EXAMPLES_MAX: usize = 32;

/// One end of a connection.
pub(super) struct Host {
    pub ip: IpAddr,
    pub pod: Option<Pod>,
}

/// The policies to test, and the connections to test them with.
#[derive(Default)]
pub(super) struct Samples {
    pub policies: Vec<Policy>,
    /// The labels of each namespace.
    pub namespaces: BTreeMap<Str, Map<Str>>,
    /// Existing Pods come first, because they make the clearest messages.
    pub hosts: Vec<Host>,
    pub ports: Vec<Port>,
    pod_labels: Vec<Map<Str>>,
}

impl Samples {
    pub fn new(check: &Connections, cluster: &Cluster) -> Samples {
        let list = |info| {
            cluster.server().list(&WatchSpec::all(info)).map(|list| list.items).unwrap_or_default()
        };
        let sets = || {
            [&check.pods]
                .into_iter()
                .chain(&check.allowed)
                .chain(&check.denied)
                .chain(&check.optional)
        };
        let mut samples = Samples::default();

        sets().flat_map(|set| &set.ports).for_each(|port| samples.add_port(port.number.into()));
        samples.add_port(80);
        for namespace in list(Namespace::INFO) {
            samples.add_namespace(namespace.meta().labels.clone());
        }
        for pod in list(Pod::INFO).iter().filter_map(|object| object.get::<Pod>()) {
            samples.add_pod(pod.clone(), pod.status.pod_ip.parse().unwrap_or(POD_IP));
        }

        for set in sets() {
            samples.pod_labels.push(set.labels.clone());
            samples.add_block(set.cidr);
            if !set.namespace.is_empty() {
                samples.add_namespace([(NAME_LABEL, set.namespace.clone())].into_iter().collect());
            }
        }
        for policy in
            list(NetworkPolicy::INFO).iter().filter_map(|object| object.get::<NetworkPolicy>())
        {
            if policy.metadata.namespace == check.pods.namespace {
                samples.policies.push(Policy::of(policy));
                policy
                    .spec
                    .ingress
                    .iter()
                    .for_each(|rule| samples.add_rule(&rule.from, &rule.ports));
                policy.spec.egress.iter().for_each(|rule| samples.add_rule(&rule.to, &rule.ports));
            }
        }

        samples.add_namespace(Map::new());
        samples.pod_labels.push(Map::new());
        samples.imagine_pods();
        samples.hosts.push(Host { ip: OUTSIDE_IP, pod: None });
        samples
    }

    fn add_rule(&mut self, peers: &[NetworkPolicyPeer], ports: &[NetworkPolicyPort]) {
        for peer in peers {
            self.pod_labels.extend(examples(peer.pod_selector.as_deref()));
            for labels in examples(peer.namespace_selector.as_deref()) {
                self.add_namespace(labels);
            }
            if let Some(block) = &peer.ip_block {
                for cidr in [&block.cidr].into_iter().chain(&block.except) {
                    self.add_block(cidr.parse().ok());
                }
            }
        }

        for port in ports {
            self.add_port(port.port.as_ref().map_or(0, |port| port.int()));
            self.add_port(port.end_port.unwrap_or(0));
        }
    }

    /// Adds a port and the next one, with every protocol. 0 stands for no port.
    fn add_port(&mut self, first: i32) {
        let Ok(first @ 1..) = u16::try_from(first) else { return };
        for protocol in [Protocol::Tcp, Protocol::Udp, Protocol::Sctp] {
            for number in [first, first.saturating_add(1)] {
                if !self.ports.contains(&Port { number, protocol }) {
                    self.ports.push(Port { number, protocol });
                }
            }
        }
    }

    /// Adds the first, the middle and the last address of a block.
    fn add_block(&mut self, block: Option<Cidr>) {
        let Some(block) = block else { return };
        for index in [0, block.size() / 2, block.size().saturating_sub(1)] {
            self.hosts.extend(block.nth(index).map(|ip| Host { ip, pod: None }));
        }
    }

    /// Adds a namespace with these labels, unless there is one. Selecting a namespace by a label
    /// that only it has is as good as selecting it by name.
    fn add_namespace(&mut self, mut labels: Map<Str>) {
        let exists = self.namespaces.values().any(|known| includes(known, &labels));
        if exists && !labels.is_empty() {
            return;
        }

        let unused = || Str::from(format!("{OTHER}-{}", self.namespaces.len()));
        let name = labels.get(NAME_LABEL).cloned().unwrap_or_else(unused);
        if !self.namespaces.contains_key(&name) {
            labels.insert(NAME_LABEL, name.clone());
            self.namespaces.insert(name, labels);
        }
    }

    /// Adds a Pod, unless there is one with the same namespace and labels.
    fn add_pod(&mut self, pod: Pod, ip: IpAddr) {
        if self
            .pods_in(&pod.metadata.namespace)
            .any(|known| known.metadata.labels == pod.metadata.labels)
        {
            return;
        }
        for port in pod.spec.containers.iter().flat_map(|container| &container.ports) {
            self.add_port(port.container_port);
        }
        self.hosts.push(Host { ip, pod: Some(pod) });
    }

    fn pods_in(&self, namespace: &str) -> impl Iterator<Item = &Pod> {
        let pods = self.hosts.iter().filter_map(|host| host.pod.as_ref());
        pods.filter(move |pod| pod.metadata.namespace == namespace)
    }

    /// Adds a Pod with each set of labels to each namespace.
    fn imagine_pods(&mut self) {
        let namespaces = self.namespaces.clone();
        for labels in std::mem::take(&mut self.pod_labels) {
            for namespace in namespaces.keys() {
                // Copy a similar Pod, so that named ports resolve.
                let similar = self.pods_in(namespace).find(|pod| has_labels(pod, &labels));
                let mut pod = similar.cloned().unwrap_or_default();
                let metadata = Arc::make_mut(&mut pod.metadata);
                metadata.namespace = namespace.clone();
                metadata.labels = labels.clone();
                self.add_pod(pod, POD_IP);
            }
        }
    }
}

pub(super) fn has_labels(pod: &Pod, labels: &Map<Str>) -> bool {
    includes(&pod.metadata.labels, labels)
}

fn includes(labels: &Map<Str>, wanted: &Map<Str>) -> bool {
    wanted.iter().all(|(key, value)| labels.get(key) == Some(value))
}

/// Returns the smallest label sets that a selector matches, and those that it explicitly excludes.
fn examples(selector: Option<&LabelSelector>) -> Vec<Map<Str>> {
    let Some(selector) = selector else { return Vec::new() };
    let mut examples = vec![selector.match_labels.clone()];
    for expression in &selector.match_expressions {
        let other = [Str::from(OTHER)];
        let values: &[Str] = if expression.values.is_empty() { &other } else { &expression.values };
        let is_negative = matches!(&*expression.operator, "NotIn" | "DoesNotExist");

        let mut extended = if is_negative { examples.clone() } else { Vec::new() };
        for example in &examples {
            for value in values {
                let mut labels = example.clone();
                labels.insert(expression.key.clone(), value.clone());
                extended.push(labels);
            }
        }
        extended.truncate(EXAMPLES_MAX);
        examples = extended;
    }
    examples
}
