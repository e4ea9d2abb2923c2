//! The handles of the Network policies diagram. A connection's handle adds its source to a policy
//! as an ingress peer, or removes the peer that allows it.

use api::Map;
use api::core::v1::{Namespace, Pod};
use api::meta::v1::LabelSelector;
use api::networking::v1::{NetworkPolicy, NetworkPolicyPeer};
use api::object::Key;
use api::selector::Selector;
use base::Str;
use i18n::t;
use network::Payload;
use protocol::{Handle, HandleKind};

use super::peers::Peer;
use super::{Pair, describe};
use crate::handles::Target;
use crate::world::World;

/// Returns the handle of a connection, if an ingress policy decides it.
pub fn of_pair(world: &World, peers: &[Peer], pair: &Pair) -> Option<Handle> {
    let from = &peers[pair.from];
    let to = &peers[pair.to];
    if to.is_dns() {
        return None;
    }
    let mut policies = selecting(world, to, "Ingress");

    match pair.fully_denied() {
        Some(by) if by.starts_with("egress") => None,
        Some(_) => {
            // A policy that selects every Pod would open all of them.
            let (key, policy) = policies.min_by_key(|(_, policy)| {
                Selector::of(&policy.spec.pod_selector).is_ok_and(|it| it.is_everything())
            })?;
            add(key, policy, from, to)
        }
        None => {
            let source = world.get::<Pod>(&from.pods.first()?.0)?;
            policies.find_map(|(key, policy)| remove(world, key, policy, source))
        }
    }
}

/// Returns the policies that isolate a peer in a direction, which is `Ingress` or `Egress`.
pub fn selecting<'a>(
    world: &'a World,
    peer: &'a Peer,
    direction: &'a str,
) -> impl Iterator<Item = (&'a Key, &'a NetworkPolicy)> {
    let pod = peer.pods.first().and_then(|(key, _)| world.get::<Pod>(key));
    world
        .within::<NetworkPolicy>(&peer.namespace)
        .filter(move |(_, policy)| pod.is_some_and(|pod| policy.isolates(pod, direction)))
}

/// Returns whether a rule of the policy `key` selects a Pod as a source or a destination.
pub fn allows(world: &World, key: &Key, pod: &Pod) -> bool {
    let Some(policy) = world.get::<NetworkPolicy>(key) else { return false };
    let sources = policy.spec.ingress.iter().flat_map(|rule| &rule.from);
    let destinations = policy.spec.egress.iter().flat_map(|rule| &rule.to);
    sources.chain(destinations).any(|peer| selects(world, peer, &key.namespace, pod))
}

fn add(key: &Key, policy: &NetworkPolicy, from: &Peer, to: &Peer) -> Option<Handle> {
    let has_ingress =
        to.entry_points.iter().any(|(_, call)| matches!(call.payload, Payload::Http(_)));
    let (peer, name) = if from.is_outside() {
        (has_ingress.then(describe::ingress_controller)?, super::peers::INGRESS)
    } else {
        (describe::peer(to, from)?, from.item.label.as_str())
    };

    // A rule without peers allows every source, so adding one to it would deny the others.
    let rules = &policy.spec.ingress;
    let open_rule = rules.iter().position(|rule| !rule.from.is_empty() && rule.ports.is_empty());
    let (path, value) = match open_rule {
        Some(rule) => (format!("/spec/ingress/{rule}/from/-"), peer),
        None if rules.is_empty() => ("/spec/ingress".into(), format!(r#"[{{"from":[{peer}]}}]"#)),
        None => {
            // The policy names ports, so the new rule does too.
            let ports: Vec<String> =
                to.ports.iter().map(|port| format!(r#"{{"port":{port}}}"#)).collect();
            let rule = format!(r#"{{"from":[{peer}],"ports":[{}]}}"#, ports.join(","));
            ("/spec/ingress/-".into(), rule)
        }
    };

    let label = t!("network-policy-view-add-peer", peer = name, policy = key.name);
    let body = format!(r#"[{{"op":"add","path":"{path}","value":{value}}}]"#);
    Some(Target { resource: "networkpolicy", key }.json_patch(HandleKind::AddPeer, label, &body))
}

/// Returns the handle that removes the first peer that selects `source`.
fn remove(world: &World, key: &Key, policy: &NetworkPolicy, source: &Pod) -> Option<Handle> {
    policy.spec.ingress.iter().enumerate().find_map(|(rule_index, rule)| {
        let index =
            rule.from.iter().position(|peer| selects(world, peer, &key.namespace, source))?;

        // An empty `from` allows every source, so the last peer takes its rule with it.
        let path = match rule.from.len() {
            1 => format!("/spec/ingress/{rule_index}"),
            _ => format!("/spec/ingress/{rule_index}/from/{index}"),
        };
        let peer = describe::describe_peer(&rule.from[index]);
        let label = t!("network-policy-view-remove-peer", peer, policy = key.name);
        let body = format!(r#"[{{"op":"remove","path":"{path}"}}]"#);
        let target = Target { resource: "networkpolicy", key };
        Some(target.json_patch(HandleKind::RemovePeer, label, &body))
    })
}

/// Returns whether a peer of a policy in `namespace` selects a Pod by its labels.
fn selects(world: &World, peer: &NetworkPolicyPeer, namespace: &Str, pod: &Pod) -> bool {
    let is_in_namespace = match peer.namespace_selector.as_deref() {
        Some(selector) => world
            .get::<Namespace>(&Key::new("", pod.metadata.namespace.clone()))
            .is_some_and(|namespace| matches(selector, &namespace.metadata.labels)),
        None => peer.ip_block.is_none() && pod.metadata.namespace == *namespace,
    };
    is_in_namespace
        && peer
            .pod_selector
            .as_deref()
            .is_none_or(|selector| matches(selector, &pod.metadata.labels))
}

fn matches(selector: &LabelSelector, labels: &Map<Str>) -> bool {
    Selector::of(selector).is_ok_and(|selector| selector.matches(|key| labels.text(key)))
}
