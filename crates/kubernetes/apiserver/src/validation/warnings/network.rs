//! Warnings for Services, endpoints, Ingresses and NetworkPolicies, and for IP addresses.
//!
//! Upstream: `pkg/api/service/warnings.go`, and `GetWarningsForIP` and `GetWarningsForCIDR` of
//! apimachinery.

use api::Object;
use api::core::v1::{Endpoints, Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::names::{self, Cidr};
use api::networking::v1::{Ingress, NetworkPolicy};
use api::selector::quote;

use crate::validation::ip;
use crate::validation::networking::{CLASS_ANNOTATION, ip_blocks};
use crate::validation::status::balancer_addresses;

/// Adds the warnings for a Service.
pub fn service(list: &mut Vec<String>, service: &Service) {
    let spec = &service.spec;
    let is_headless = spec.type_ == "ClusterIP" && spec.cluster_ip == "None";
    let is_external_name = spec.type_ == "ExternalName";
    let has_external_ips = !spec.external_ips.is_empty();

    let hints = "service.kubernetes.io/topology-aware-hints";
    if service.metadata.annotations.contains_key(hints) {
        let mode = "service.kubernetes.io/topology-mode";
        list.push(format!("annotation {hints} is deprecated, please use {mode} instead"));
    }
    for (i, text) in spec.cluster_ips.iter().enumerate() {
        address(list, text, &format!("spec.clusterIPs[{i}]"));
    }

    if is_headless {
        let fields = [
            ("loadBalancerIP", !spec.load_balancer_ip.is_empty()),
            ("externalIPs", has_external_ips),
            ("SessionAffinity", spec.session_affinity != "None"),
        ];
        for (field, _) in fields.into_iter().filter(|(_, is_set)| *is_set) {
            list.push(format!("spec.{field} is ignored for headless services"));
        }
    }

    for (i, text) in spec.external_ips.iter().enumerate() {
        address(list, text, &format!("spec.externalIPs[{i}]"));
    }
    if has_external_ips && !is_headless && !is_external_name {
        let text =
            "spec.externalIPs is deprecated and may no longer be implemented in some clusters";
        list.push(text.into());
    }
    address(list, &spec.load_balancer_ip, "spec.loadBalancerIP");
    for (i, text) in spec.load_balancer_source_ranges.iter().enumerate() {
        range(list, text, &format!("spec.loadBalancerSourceRanges[{i}]"));
    }

    if is_external_name && has_external_ips {
        list.push(r#"spec.externalIPs is ignored when spec.type is "ExternalName""#.into());
    }
    if !is_external_name && !spec.external_name.is_empty() {
        list.push(r#"spec.externalName is ignored when spec.type is not "ExternalName""#.into());
    }
    if spec.traffic_distribution.as_deref() == Some("PreferClose") {
        let text = r#"spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone""#;
        list.push(text.into());
    }
}

/// Adds the warnings for an Endpoints object.
pub fn endpoints(list: &mut Vec<String>, endpoints: &Endpoints) {
    for (i, subset) in endpoints.subsets.iter().enumerate() {
        let lists =
            [("addresses", &subset.addresses), ("notReadyAddresses", &subset.not_ready_addresses)];
        for (field, addresses) in lists {
            for (j, item) in addresses.iter().enumerate() {
                address(list, &item.ip, &format!("subsets[{i}].{field}[{j}].ip"));
            }
        }
    }
}

/// Adds the warnings for a kind of `networking.k8s.io` or `discovery.k8s.io`.
pub fn networking(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    if let Some(slice) = new.get::<EndpointSlice>() {
        endpoint_slice(list, slice, old.is_none());
    } else if let Some(policy) = new.get::<NetworkPolicy>() {
        for (at, block) in ip_blocks(&policy.spec) {
            range(list, &block.cidr, &format!("{at}.cidr"));
            for (i, text) in block.except.iter().enumerate() {
                range(list, text, &format!("{at}.except[{i}]"));
            }
        }
    } else if let (Some(ingress), None) = (new.get::<Ingress>(), old)
        && ingress.metadata.annotations.contains_key(CLASS_ANNOTATION)
        && ingress.spec.ingress_class_name.is_none()
    {
        list.push(format!(
            "annotation \"{CLASS_ANNOTATION}\" is deprecated, please use 'spec.ingressClassName' \
             instead"
        ));
    }
}

fn endpoint_slice(list: &mut Vec<String>, slice: &EndpointSlice, is_new: bool) {
    if is_new && slice.address_type == "FQDN" {
        list.push("spec.addressType: FQDN endpoints are deprecated".into());
    }
    for (i, endpoint) in slice.endpoints.iter().enumerate() {
        for (j, text) in endpoint.addresses.iter().enumerate() {
            address(list, text, &format!("endpoints[{i}].addresses[{j}]"));
        }
    }
}

/// Adds the warnings for a write to the status, which are all about addresses.
pub fn status(list: &mut Vec<String>, object: &Object) {
    if let Some(pod) = object.get::<Pod>() {
        for (i, item) in pod.status.pod_ips.iter().enumerate() {
            address(list, &item.ip, &format!("status.podIPs[{i}].ip"));
        }
        for (i, item) in pod.status.host_ips.iter().enumerate() {
            address(list, &item.ip, &format!("status.hostIPs[{i}].ip"));
        }
    }
    for (i, text) in balancer_addresses(object).iter().enumerate() {
        address(list, text, &format!("status.loadBalancer.ingress[{i}]"));
    }
}

/// Warns about an IP address that is ambiguous or not canonical. Other text gets no warning.
///
/// Validation refuses an ambiguous address, unless it was already stored or the field isn't checked.
pub fn address(list: &mut Vec<String>, text: &str, at: &str) {
    let Some(address) = names::parse_ip(text) else { return };
    let (written, canonical) = (quote(text), quote(&address.to_string()));

    if ip::address_ambiguity(text).is_some() {
        list.push(format!("{at}: non-standard IP address {written} is invalid: use {canonical}"));
    } else if written != canonical {
        list.push(format!(
            "{at}: IPv6 address {written} should be in RFC 5952 canonical format ({canonical})"
        ));
    }
}

/// Like [`address`], for a CIDR.
pub fn range(list: &mut Vec<String>, text: &str, at: &str) {
    let Some(range) = ip::parse_range(text) else { return };
    let (written, canonical) = (quote(text), quote(&ip::canonical_text(range)));
    let has_host_bits = range.addr != range.network();
    let is_standard = ip::range_spelling(text).is_none();

    if has_host_bits {
        let prefix = if range.addr.is_ipv4() { 32 } else { 128 };
        let single = quote(&ip::canonical_text(Cidr { prefix, ..range }));
        list.push(format!(
            "{at}: CIDR value {written} is ambiguous in this context (should be {canonical} or \
             {single}?)"
        ));
    }
    if !is_standard {
        list.push(format!("{at}: non-standard CIDR value {written} is invalid: use {canonical}"));
    } else if !has_host_bits && written != canonical {
        list.push(format!(
            "{at}: IPv6 CIDR value {written} should be in RFC 5952 canonical format ({canonical})"
        ));
    }
}
