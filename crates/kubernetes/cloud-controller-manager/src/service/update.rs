//! Detects the Service changes that require a load balancer update, and builds their events.

use api::core::v1::{Service, ServicePort};
use base::Str;
use client::EventSpec;

use super::wants_balancer;

/// Returns `None` if no update is needed, and otherwise the event to record, if any.
pub(super) fn needed(old: &Service, new: &Service) -> Option<Option<EventSpec>> {
    let was_wanted = wants_balancer(old);
    let is_wanted = wants_balancer(new);
    if !was_wanted && !is_wanted {
        return None;
    }

    let before = &old.spec;
    let after = &new.spec;
    let event = |reason: &'static str, text: String| {
        Some(Some(EventSpec::new(new, "Normal", reason, text)))
    };
    let changed = |reason, from: &str, to: &str| event(reason, format!("{from} -> {to}"));

    if was_wanted != is_wanted {
        return changed("Type", &before.type_, &after.type_);
    }
    if before.load_balancer_source_ranges != after.load_balancer_source_ranges {
        let from = list(before.load_balancer_source_ranges.iter());
        let to = list(after.load_balancer_source_ranges.iter());
        return changed("LoadBalancerSourceRanges", &from, &to);
    }

    let same_ports = before.ports.len() == after.ports.len()
        && before.ports.iter().zip(&after.ports).all(|(a, b)| same_port(a, b));
    if !same_ports
        || before.session_affinity != after.session_affinity
        || before.session_affinity_config != after.session_affinity_config
    {
        return Some(None);
    }
    if before.load_balancer_ip != after.load_balancer_ip {
        return changed("LoadbalancerIP", &before.load_balancer_ip, &after.load_balancer_ip);
    }

    let old_ips = &before.external_ips;
    let new_ips = &after.external_ips;
    if old_ips.len() != new_ips.len() {
        return event("ExternalIP", format!("Count: {} -> {}", old_ips.len(), new_ips.len()));
    }
    if let Some((_, added)) = old_ips.iter().zip(new_ips.iter()).find(|(old, new)| old != new) {
        return event("ExternalIP", format!("Added: {added}"));
    }

    if old.metadata.annotations != new.metadata.annotations {
        return Some(None);
    }
    if old.metadata.uid != new.metadata.uid {
        return changed("UID", &old.metadata.uid, &new.metadata.uid);
    }
    if before.external_traffic_policy != after.external_traffic_policy {
        return changed(
            "ExternalTrafficPolicy",
            &before.external_traffic_policy,
            &after.external_traffic_policy,
        );
    }
    if before.health_check_node_port != after.health_check_node_port {
        let text = format!("{} -> {}", before.health_check_node_port, after.health_check_node_port);
        return event("HealthCheckNodePort", text);
    }

    // Families are compared last, as upstream does.
    (before.ip_families != after.ip_families).then_some(None)
}

fn same_port(a: &ServicePort, b: &ServicePort) -> bool {
    (&a.name, &a.protocol, a.port, a.node_port, &a.target_port)
        == (&b.name, &b.protocol, b.port, b.node_port, &b.target_port)
}

/// A list as Go prints it.
fn list<'a>(items: impl Iterator<Item = &'a Str>) -> String {
    let items: Vec<&str> = items.map(Str::as_str).collect();
    format!("[{}]", items.join(" "))
}
