//! Suggests checks of what an object does, for the fields that can be written in many ways:
//! selectors, RBAC rules and NetworkPolicy rules.

use api::json::{Json, items_at, text_at};
use api::well_known::SERVICE_NAME;
use i18n::t;
use scenario::{CheckContext, History, Query, World as _};

use super::objects::Subject;
use super::{Offer, Suggester};
use crate::{nested, object, plain};

/// Suggests the effect of an object. Returns the fields that then need no check of their own.
pub(super) fn suggest(
    subject: &Subject,
    stored: &Json,
    suggester: &mut Suggester<'_>,
) -> &'static str {
    let (check, covered) = match text_at(stored, &["kind"]) {
        "Service" if text_at(stored, &["spec", "type"]) == "ExternalName" => return "selector",
        "Service" | "PodDisruptionBudget" => {
            (selected_pods(subject, stored, suggester), "selector")
        }
        "Role" | "ClusterRole" => (access(stored), "rules"),
        "Node" => (Some(cordon(subject, stored)), "unschedulable"),
        "NetworkPolicy" => (connections(stored), "ingress egress"),
        _ => return "",
    };
    if check.is_some_and(|check| suggester.offer(check, Offer::Required)) { covered } else { "" }
}

/// Returns the name of a Pod's workload, and the `metadata` pattern of its Pods in any run.
pub(super) fn owner_of(pod: &Json) -> (String, Json) {
    let prefix = text_at(pod, &["metadata", "generateName"]);
    let owner = prefix.trim_end_matches('-');
    let hash = text_at(pod, &["metadata", "labels", "pod-template-hash"]);

    if prefix.is_empty() {
        let name = text_at(pod, &["metadata", "name"]);
        (format!("Pod {name}"), nested(&["name"], name.into()))
    } else if let Some(deployment) = owner.strip_suffix(&format!("-{hash}")) {
        let pattern = format!("^{deployment}-[a-z0-9]+-$");
        (format!("Deployment {deployment}"), nested(&["generateName", "$matches"], pattern.into()))
    } else {
        let reference = items_at(pod, &["metadata", "ownerReferences"]).first();
        let kind = reference.map_or("", |reference| text_at(reference, &["kind"]));
        (format!("{kind} {owner}").trim().into(), nested(&["generateName"], prefix.into()))
    }
}

/// Returns the check that a selector matches the same workloads, whatever labels a student gave them.
fn selected_pods(subject: &Subject, stored: &Json, suggester: &Suggester<'_>) -> Option<Json> {
    let selector = stored.at(&["spec", "selector"])?;
    let labels = selector.get("matchLabels").unwrap_or(selector).fields();
    let pods = neighbors(stored, "Pod", suggester);
    let is_selected = |pod: &Json| {
        labels.iter().all(|(key, value)| pod.at(&["metadata", "labels", key]) == Some(value))
    };

    let mut owners = Vec::new();
    let mut patterns = Vec::new();
    for (owner, metadata) in pods.iter().filter(|pod| is_selected(pod)).map(owner_of) {
        if !owners.contains(&owner) {
            owners.push(owner);
            patterns.push(nested(&["metadata"], metadata));
        }
    }
    if pods.iter().any(|pod| !is_selected(pod) && owners.contains(&owner_of(pod).0)) {
        return None;
    }

    let selected = match &patterns[..] {
        [] => return None,
        [only] => object(&[("$atLeast", 1.into()), ("$every", only.clone())]),
        _ => object(&[
            ("$allOf", vec![Json::Array(patterns.clone())].into()),
            ("$every", nested(&["$anyOf"], patterns.into())),
        ]),
    };
    let text = t!("suggest-selects", name = subject.name, owners = owners.join(", "));
    Some(subject.check(&nested(&["spec", "selector", "$pods"], selected), Some(text)))
}

/// Replaces the names in a Service's chosen `targetPort`s with numbers, which also match any name.
pub(super) fn resolve_target_ports(
    chosen: &mut Json,
    service: &Json,
    suggester: &Suggester<'_>,
) -> Option<()> {
    let ports = chosen.get_mut("spec")?.get_mut("ports")?.as_array_mut()?;
    let slices = neighbors(service, "EndpointSlice", suggester);
    let slice = slices.iter().find(|slice| {
        slice.at(&["metadata", "labels", SERVICE_NAME]) == service.at(&["metadata", "name"])
    })?;

    for (port, stored) in ports.iter_mut().zip(items_at(service, &["spec", "ports"])) {
        let mut targets = items_at(slice, &["ports"]).iter();
        let target =
            targets.find(|target| text_at(target, &["name"]) == text_at(stored, &["name"]))?;
        port.set("targetPort", target.get("port")?.clone());
    }
    Some(())
}

/// Returns the objects of a kind in another object's namespace, after the solution.
pub(super) fn neighbors(stored: &Json, kind: &str, suggester: &Suggester<'_>) -> Vec<Json> {
    let world = CheckContext { cluster: suggester.after, history: &History::default() };
    let namespace = text_at(stored, &["metadata", "namespace"]).into();
    world.objects(&Query { api_version: "".into(), kind: kind.into(), namespace, name: "".into() })
}

fn cordon(subject: &Subject, node: &Json) -> Json {
    let name = &subject.name;
    let is_cordoned = node.at(&["spec", "unschedulable"]).is_some();
    let text =
        if is_cordoned { t!("suggest-cordoned", name) } else { t!("suggest-uncordoned", name) };
    subject.check(&nested(&["spec", "unschedulable"], is_cordoned.into()), Some(text))
}

fn access(role: &Json) -> Option<Json> {
    let namespace = text_at(role, &["metadata", "namespace"]);
    let name = format!("{namespace}/{}", text_at(role, &["metadata", "name"]));
    let name = name.trim_start_matches('/');

    let can = grants(role, namespace)?;
    let access = object(&[("role", name.into()), ("can", can.into()), ("exactly", true.into())]);
    Some(nested(&["access"], access))
}

/// Returns the `can` list for a role that is bound in `namespace`, unless it can't express a rule.
pub(super) fn grants(role: &Json, namespace: &str) -> Option<Vec<Json>> {
    let mut permissions = Vec::new();

    for rule in role.get("rules")?.items() {
        let mut resources = Vec::new();
        for group in items_at(rule, &["apiGroups"]).iter().map(plain) {
            for resource in rule.get("resources")?.items().iter().map(plain) {
                let (plural, subresource) =
                    resource.split_at(resource.find('/').unwrap_or(resource.len()));
                let dot = if group.is_empty() { "" } else { "." };
                resources.push(Json::from(format!("{plural}{dot}{group}{subresource}")));
            }
        }

        let mut permission =
            object(&[("verbs", rule.get("verbs")?.clone()), ("resources", resources.into())]);
        if let Some(names) = rule.get("resourceNames") {
            permission.set("names", names.clone());
        }
        if !namespace.is_empty() {
            permission.set("namespace", namespace);
        }
        permissions.push(permission);
    }
    Some(permissions)
}

fn connections(policy: &Json) -> Option<Json> {
    let namespace = text_at(policy, &["metadata", "namespace"]);
    let spec = policy.get("spec")?;
    let mut checks = Vec::new();

    for direction in items_at(spec, &["policyTypes"]) {
        let (rules, own_side, other_side) = match direction.as_str()? {
            "Ingress" => ("ingress", "to", "from"),
            _ => ("egress", "from", "to"),
        };

        let mut allowed = Vec::new();
        for rule in items_at(spec, &[rules]) {
            let peers =
                items_at(rule, &[other_side]).iter().map(|written| peer(written, namespace));
            let mut peers = peers.collect::<Option<Vec<_>>>()?;
            if peers.is_empty() {
                peers.push(Json::object());
            }
            if let Some(ports) = rule.get("ports") {
                let ports = ports.items().iter().map(port).collect::<Option<Vec<_>>>()?;
                for peer in &mut peers {
                    peer.set("ports", ports.clone());
                }
            }
            allowed.append(&mut peers);
        }

        let fields = [
            (own_side, peer(spec, namespace)?),
            ("allowed", allowed.into()),
            ("exactly", true.into()),
        ];
        checks.push(nested(&["connections"], object(&fields)));
    }
    if checks.len() > 1 { Some(nested(&["all"], checks.into())) } else { checks.pop() }
}

/// Converts a NetworkPolicy's peer, unless a `connections` check can't express it.
fn peer(written: &Json, namespace: &str) -> Option<Json> {
    if let Some(block) = written.get("ipBlock") {
        return block.get("except").is_none().then(|| block.clone());
    }

    let namespace = match written.get("namespaceSelector") {
        Some(selector) => selector.at(&["matchLabels", "kubernetes.io/metadata.name"])?.clone(),
        None => namespace.into(),
    };
    let mut peer = nested(&["namespace"], namespace);
    if let Some(labels) = written.at(&["podSelector", "matchLabels"]) {
        peer.set("labels", labels.clone());
    }
    written.at(&["podSelector", "matchExpressions"]).is_none().then_some(peer)
}

fn port(written: &Json) -> Option<Json> {
    let number = written.get("port")?.as_i64()?;
    Some(match text_at(written, &["protocol"]) {
        "TCP" => number.into(),
        protocol => format!("{number}/{protocol}").into(),
    })
}
