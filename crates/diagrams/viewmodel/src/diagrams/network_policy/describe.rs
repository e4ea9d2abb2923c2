//! Describes NetworkPolicy rules in words, and builds JSON peers for suggested fixes.

use api::int_or_string::IntOrString;
use api::meta::v1::LabelSelector;
use api::networking::v1::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use api::object::Key;
use i18n::t;
use protocol::Fact;

use super::Peer;
use super::peers::INGRESS;
use crate::item::{fact, pairs};
use crate::world::World;

/// Returns the names of the policies in a trace hop, omitting the namespace if it is `namespace`.
pub fn names(by: &str, namespace: &str) -> Vec<String> {
    let prefix = format!("{namespace}/");
    network::trace::policies(by)
        .map(|name| name.strip_prefix(&prefix).unwrap_or(name).to_owned())
        .collect()
}

/// Describes what the policies in a trace hop allow: `web-in allows ingress only from app=api`.
pub fn describe_allowed(world: &World, namespace: &str, by: &str, direction: &str) -> String {
    let names = names(by, namespace);
    let [name] = &names[..] else {
        return t!(
            "network-policy-view-none-allows",
            policies = names.join(", "),
            direction = direction
        );
    };

    let (policy_namespace, policy_name) = name.split_once('/').unwrap_or((namespace, name));
    let policy = world.get::<NetworkPolicy>(&Key::new(policy_namespace, policy_name));
    match policy.and_then(|policy| rules(policy, direction)) {
        None => t!("network-policy-view-denies-all", direction = direction, name),
        Some(rules) => t!("network-policy-view-allows-only", direction = direction, name, rules),
    }
}

/// Returns a policy's Pod selector and rules as facts for its item.
pub fn facts(policy: &NetworkPolicy) -> Vec<Fact> {
    let types = &policy.spec.policy_types;
    let mut facts = vec![fact("pods", selector(&policy.spec.pod_selector))];
    for (direction, name) in [("Ingress", "ingress"), ("Egress", "egress")] {
        if types.iter().any(|known| known == direction) {
            facts.push(fact(
                name,
                rules(policy, name).unwrap_or_else(|| t!("network-policy-view-all-denied").into()),
            ));
        }
    }
    facts
}

/// Describes a policy's rules for one direction. Returns `None` if it has none, which denies all.
fn rules(policy: &NetworkPolicy, direction: &str) -> Option<String> {
    let spec = &policy.spec;
    let all: Vec<String> = match direction {
        "egress" => spec.egress.iter().map(|it| rule(direction, &it.to, &it.ports)).collect(),
        _ => spec.ingress.iter().map(|it| rule(direction, &it.from, &it.ports)).collect(),
    };
    all.into_iter().reduce(|first, second| t!("network-policy-view-either-rule", first, second))
}

fn rule(direction: &str, peers: &[NetworkPolicyPeer], ports: &[NetworkPolicyPort]) -> String {
    let peers: Vec<String> = peers.iter().map(describe_peer).collect();
    let ports: Vec<String> = ports.iter().map(port).collect();

    if peers.is_empty() && ports.is_empty() {
        t!("network-policy-view-rule-any", direction)
    } else if peers.is_empty() {
        t!("network-policy-view-rule-ports", ports = ports.join(", "), direction)
    } else if ports.is_empty() {
        t!("network-policy-view-rule-peers", peers = peers.join(", "), direction)
    } else {
        t!(
            "network-policy-view-rule-peers-ports",
            peers = peers.join(", "),
            ports = ports.join(", "),
            direction
        )
    }
}

/// Describes a port or a range, with its protocol unless that is TCP.
fn port(port: &NetworkPolicyPort) -> String {
    let numbers = match (&port.port, port.end_port) {
        (Some(IntOrString::Int(first)), Some(last)) => format!("{first}-{last}"),
        (Some(port), _) => port.to_string(),
        (None, _) => t!("network-policy-view-any-port").into(),
    };
    match port.protocol.as_deref() {
        None | Some("TCP") => numbers,
        Some(protocol) => format!("{numbers}/{protocol}"),
    }
}

/// Describes the Pods or addresses that a peer selects.
pub fn describe_peer(peer: &NetworkPolicyPeer) -> String {
    if let Some(block) = &peer.ip_block {
        return block.cidr.to_string();
    }
    let pods = peer.pod_selector.as_deref().map(selector);
    match (peer.namespace_selector.as_deref().map(selector), pods) {
        (None, pods) => pods.unwrap_or_default(),
        (Some(spaces), None) => t!("network-policy-view-peer-namespaces", spaces),
        (Some(spaces), Some(pods)) => t!("network-policy-view-peer-pods", pods, spaces),
    }
}

fn selector(selector: &LabelSelector) -> String {
    let mut words = pairs(selector.match_labels.iter());
    for wanted in &selector.match_expressions {
        if !words.is_empty() {
            words.push_str(", ");
        }
        words.push_str(&format!("{} {}", wanted.key, wanted.operator.to_lowercase()));
        let values: Vec<&str> = wanted.values.iter().map(|value| value.as_str()).collect();
        if !values.is_empty() {
            words.push_str(&format!(" {}", values.join(", ")));
        }
    }
    if words.is_empty() { "*".into() } else { words }
}

/// Returns a NetworkPolicyPeer, as JSON, that selects the Ingress controller's namespace.
pub fn ingress_controller() -> String {
    let labels = format!("{{\"kubernetes.io/metadata.name\":\"{INGRESS}\"}}");
    format!("{{\"namespaceSelector\":{{\"matchLabels\":{labels}}}}}")
}

/// Returns a NetworkPolicyPeer, as JSON, that selects the Pods of `other`. Returns `None` if they
/// have no labels.
pub fn peer(protected: &Peer, other: &Peer) -> Option<String> {
    const PREFERRED_LABELS: [&str; 4] = ["app", "app.kubernetes.io/name", "run", "k8s-app"];
    let preferred = PREFERRED_LABELS.iter().find_map(|name| other.labels.get_key_value(*name));
    let (key, value) = preferred.or_else(|| other.labels.first_key_value())?;

    let pods = format!("\"podSelector\":{{\"matchLabels\":{{\"{key}\":\"{value}\"}}}}");
    if protected.namespace == other.namespace {
        return Some(format!("{{{pods}}}"));
    }

    let labels = format!("{{\"kubernetes.io/metadata.name\":\"{}\"}}", other.namespace);
    Some(format!("{{{pods},\"namespaceSelector\":{{\"matchLabels\":{labels}}}}}"))
}
