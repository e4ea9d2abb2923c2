//! Describes HorizontalPodAutoscalers, PodDisruptionBudgets, PriorityClasses, RBAC objects and
//! NetworkPolicies.

use api::Json;

use super::sheet::{Describer, or};
use crate::json_ext::{JsonExt, scalar};
use crate::text::human::rfc1123;

pub(super) fn autoscaler(object: &Json, sheet: &mut Describer) {
    let spec = object.look("spec");
    let status = object.look("status");
    sheet.names(object);
    sheet.labels(object);
    sheet.annotations(object);
    sheet.field(0, "CreationTimestamp", rfc1123(object.look("metadata.creationTimestamp")));

    let target = spec.look("scaleTargetRef");
    sheet.field(0, "Reference", format!("{}/{}", target.text("kind"), target.text("name")));
    sheet.line(0, "Metrics:\t( current / target )");
    for metric in spec.list("metrics") {
        sheet.line(1, metric_line(metric, status));
    }

    let min = scalar(spec.look("minReplicas"));
    sheet.field(0, "Min replicas", or(&min, "<unset>"));
    sheet.field(0, "Max replicas", spec.int("maxReplicas").to_string());
    let current = status.int("currentReplicas");
    let desired = status.int("desiredReplicas");
    let title = format!("{} pods", target.text("kind"));
    sheet.field(0, &title, format!("{current} current / {desired} desired"));

    let conditions = status.list("conditions");
    if !conditions.is_empty() {
        sheet.line(0, "Conditions:");
        sheet.line(1, "Type\tStatus\tReason\tMessage");
        sheet.line(1, "----\t------\t------\t-------");
        for condition in conditions {
            let cells = ["type", "status", "reason", "message"].map(|key| condition.text(key));
            sheet.line(1, cells.join("\t"));
        }
    }
}

/// Formats one of an autoscaler's metrics with its current and target values.
fn metric_line(metric: &Json, status: &Json) -> String {
    let resource = metric.look("resource");
    if resource.is_null() {
        return format!("{} metric", metric.text("type"));
    }

    let name = resource.text("name");
    let mut measurements = status.list("currentMetrics").iter();
    let measurement = measurements.find(|measurement| measurement.text("resource.name") == name);
    let current =
        measurement.map_or(&Json::Null, |measurement| measurement.look("resource.current"));
    let amount = scalar(current.look("averageValue"));
    if !resource.has("target.averageUtilization") {
        let target = scalar(resource.look("target.averageValue"));
        return format!("resource {name} on pods:\t{} / {target}", or(&amount, "<unknown>"));
    }

    let utilization = match scalar(current.look("averageUtilization")).as_str() {
        "" => "<unknown>".to_string(),
        percent => format!("{percent}% ({amount})"),
    };
    let target = resource.int("target.averageUtilization");
    format!("resource {name} on pods  (as a percentage of request):\t{utilization} / {target}%")
}

pub(super) fn disruption_budget(object: &Json, sheet: &mut Describer) {
    let spec = object.look("spec");
    let status = object.look("status");
    sheet.names(object);
    if spec.has("minAvailable") {
        sheet.field(0, "Min available", scalar(spec.look("minAvailable")));
    } else if spec.has("maxUnavailable") {
        sheet.field(0, "Max unavailable", scalar(spec.look("maxUnavailable")));
    }
    let selector = super::selector(spec.look("selector"));
    sheet.field(0, "Selector", or(&selector, "<unset>"));

    sheet.line(0, "Status:");
    for (title, key) in [
        ("Allowed disruptions", "disruptionsAllowed"),
        ("Current", "currentHealthy"),
        ("Desired", "desiredHealthy"),
        ("Total", "expectedPods"),
    ] {
        sheet.field(2, title, status.int(key).to_string());
    }
}

pub(super) fn priority_class(object: &Json, sheet: &mut Describer) {
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.field(0, "Value", object.int("value").to_string());
    sheet.field(0, "GlobalDefault", object.is("globalDefault").to_string());
    sheet.field(0, "PreemptionPolicy", object.text("preemptionPolicy"));
    sheet.field(0, "Description", object.text("description"));
    sheet.annotations(object);
}

pub(super) fn role(object: &Json, sheet: &mut Describer) {
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.labels(object);
    sheet.annotations(object);
    sheet.line(0, "PolicyRule:");
    sheet.line(1, "Resources\tNon-Resource URLs\tResource Names\tVerbs");
    sheet.line(1, "---------\t-----------------\t--------------\t-----");
    rules(object.list("rules")).iter().for_each(|line| sheet.line(1, line));
}

/// What an RBAC rule allows on one resource, object or URL.
#[derive(Clone, Copy, Default, PartialEq)]
struct RuleTarget<'a> {
    group: &'a str,
    resource: &'a str,
    name: &'a str,
    url: &'a str,
}

/// Formats RBAC rules as rows of resources, non-resource URLs, resource names and verbs.
///
/// Each resource or object gets one row with all of its verbs, and each URL one row per verb. As
/// upstream, the rows are sorted by their verbs first.
pub(crate) fn rules(rules: &[Json]) -> Vec<String> {
    let mut rows: Vec<(RuleTarget<'_>, Vec<&str>)> = Vec::new();
    for rule in rules {
        for target in targets_of(rule) {
            for verb in strings(rule, "verbs") {
                match rows.iter_mut().find(|(other, _)| *other == target && target.url.is_empty()) {
                    Some((_, verbs)) if verbs.contains(&verb) => {}
                    Some((_, verbs)) => verbs.push(verb),
                    None => rows.push((target, vec![verb])),
                }
            }
        }
    }

    let mut lines = Vec::new();
    for (RuleTarget { group, resource, name, url }, verbs) in rows {
        let verbs = verbs.join(" ");
        let full_name = match resource.split_once('/') {
            _ if group.is_empty() => resource.into(),
            Some((resource, subresource)) => format!("{resource}.{group}/{subresource}"),
            None => format!("{resource}.{group}"),
        };
        let sort_key = format!("[{verbs}][{group}][{resource}][{name}][{url}]");
        lines.push((sort_key, format!("{full_name}\t[{url}]\t[{name}]\t[{verbs}]")));
    }
    base::sort::by(&mut lines, |a, b| a.0.cmp(&b.0));
    lines.into_iter().map(|(_, line)| line).collect()
}

fn targets_of(rule: &Json) -> Vec<RuleTarget<'_>> {
    let mut names = strings(rule, "resourceNames");
    if names.is_empty() {
        names.push("");
    }

    let mut targets = Vec::new();
    for group in strings(rule, "apiGroups") {
        for resource in strings(rule, "resources") {
            targets.extend(names.iter().map(|name| RuleTarget { group, resource, name, url: "" }));
        }
    }
    for url in strings(rule, "nonResourceURLs") {
        targets.push(RuleTarget { url, ..RuleTarget::default() });
    }
    targets
}

fn strings<'a>(rule: &'a Json, field: &str) -> Vec<&'a str> {
    rule.list(field).iter().filter_map(Json::as_str).collect()
}

pub(super) fn binding(object: &Json, sheet: &mut Describer) {
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.labels(object);
    sheet.annotations(object);
    sheet.line(0, "Role:");
    sheet.field(1, "Kind", object.text("roleRef.kind"));
    sheet.field(1, "Name", object.text("roleRef.name"));
    sheet.line(0, "Subjects:");
    sheet.line(1, "Kind\tName\tNamespace");
    sheet.line(1, "----\t----\t---------");
    for subject in object.list("subjects") {
        sheet.line(1, ["kind", "name", "namespace"].map(|key| subject.text(key)).join("\t"));
    }
}

pub(super) fn network_policy(object: &Json, sheet: &mut Describer) {
    let spec = object.look("spec");
    sheet.names(object);
    sheet.field(
        0,
        "Created on",
        object.text("metadata.creationTimestamp").replace('T', " ").replace('Z', " +0000 UTC"),
    );
    sheet.labels(object);
    sheet.annotations(object);

    sheet.line(0, "Spec:");
    let selector = super::selector(spec.look("podSelector"));
    let selector = match selector.is_empty() {
        true => "<none> (Allowing the specific traffic to all pods in this namespace)".to_string(),
        false => selector,
    };
    sheet.line(1, format!("PodSelector:     {selector}"));

    let types: Vec<String> = spec.list("policyTypes").iter().map(scalar).collect();
    for direction in [INGRESS, EGRESS] {
        if types.iter().any(|policy_type| policy_type == direction.policy_type) {
            traffic_rules(spec, &direction, sheet);
        } else {
            sheet.line(1, format!("Not affecting {} traffic", direction.rules_field));
        }
    }
    sheet.line(1, format!("Policy Types: {}", types.join(", ")));
}

/// The fields and terms in which a NetworkPolicy's ingress and egress rules differ.
struct Direction {
    policy_type: &'static str,
    rules_field: &'static str,
    peers_field: &'static str,
    peers_title: &'static str,
    peer_noun: &'static str,
}

const INGRESS: Direction = Direction {
    policy_type: "Ingress",
    rules_field: "ingress",
    peers_field: "from",
    peers_title: "From",
    peer_noun: "source",
};

const EGRESS: Direction = Direction {
    policy_type: "Egress",
    rules_field: "egress",
    peers_field: "to",
    peers_title: "To",
    peer_noun: "destination",
};

fn traffic_rules(spec: &Json, direction: &Direction, sheet: &mut Describer) {
    let field = direction.rules_field;
    let rules = spec.list(field);
    sheet.line(1, format!("Allowing {field} traffic:"));
    if rules.is_empty() {
        sheet.line(2, format!("<none> (Selected pods are isolated for {field} connectivity)"));
    }

    for (index, rule) in rules.iter().enumerate() {
        if index > 0 {
            sheet.line(2, "----------");
        }
        ports(rule.list("ports"), sheet);
        peers(rule.list(direction.peers_field), direction, sheet);
    }
}

fn ports(ports: &[Json], sheet: &mut Describer) {
    if ports.is_empty() {
        sheet.line(2, "To Port: <any> (traffic allowed to all ports)");
    }

    for port in ports {
        let number = scalar(port.look("port"));
        let number = or(&number, "<any>");
        let protocol = or(port.text("protocol"), "TCP");
        let line = match port.int("endPort") {
            0 => format!("To Port: {number}/{protocol}"),
            end => format!("To Port Range: {number}-{end}/{protocol}"),
        };
        sheet.line(2, line);
    }
}

fn peers(peers: &[Json], direction: &Direction, sheet: &mut Describer) {
    let Direction { peers_title, peer_noun, .. } = direction;
    if peers.is_empty() {
        sheet.line(2, format!("{peers_title}: <any> (traffic not restricted by {peer_noun})"));
    }

    for peer in peers {
        sheet.line(2, format!("{peers_title}:"));
        for (label, field) in
            [("NamespaceSelector", "namespaceSelector"), ("PodSelector", "podSelector")]
        {
            if peer.has(field) {
                let text = super::selector(peer.look(field));
                sheet.line(3, format!("{label}: {}", or(&text, "<none>")));
            }
        }
        if peer.has("ipBlock") {
            sheet.line(3, "IPBlock:");
            sheet.line(4, format!("CIDR: {}", peer.text("ipBlock.cidr")));
            let except: Vec<String> = peer.list("ipBlock.except").iter().map(scalar).collect();
            sheet.line(4, format!("Except: {}", except.join(", ")));
        }
    }
}
