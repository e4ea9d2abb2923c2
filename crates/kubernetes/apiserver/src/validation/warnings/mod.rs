//! API warnings for objects that are valid but probably not what the user intended.
//!
//! Follows `WarningsOnCreate` and `WarningsOnUpdate` of each kind's strategy in `pkg/registry`.
//!
//! Known deviations:
//! - For a TLS Secret, only the types of the PEM blocks are checked. There is no warning for a
//!   damaged certificate or key, or for a key that belongs to another certificate.
//! - The warnings about a map's keys are in key order, where upstream's order is random.
//! - An update of a ReplicationController warns about its new template. Upstream uses the old one.
//! - Endpoints and EndpointSlices get their warnings even if they have a controller's label.
//! - There is no warning about the paths of `clusterTrustBundle` and `podCertificate` sources,
//!   whose feature gates are off.

mod config;
mod extensions;
mod network;
mod node;
mod pod;
mod projections;
mod storage;
mod workloads;

use api::codec::Map;
use api::core::v1::{Endpoints, Node, PersistentVolume, PersistentVolumeClaim};
use api::core::v1::{ResourceQuota, Secret, Service, ServiceAccount};
use api::selector::quote;
use api::wire::Subresource;
use api::{KindInfo, Object, Quantity};

pub use pod::apparmor_annotations;

/// More warnings than fit into a response. The checks that compare all pairs of a list stop there.
const WARNINGS_MAX: usize = 256;

/// Returns the warning that every request for a deprecated kind gets.
pub fn deprecation(kind: &KindInfo) -> Option<&'static str> {
    match (kind.group, kind.kind) {
        ("", "ComponentStatus") => Some("v1 ComponentStatus is deprecated in v1.19+"),
        ("", "Endpoints") => {
            Some("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
        }
        _ => None,
    }
}

/// Returns the warnings for a valid write, in upstream's order. `old` is `None` for a new object.
pub fn of_write(new: &Object, old: Option<&Object>, subresource: Subresource) -> Vec<String> {
    let mut list = Vec::new();
    if subresource == Subresource::Status {
        network::status(&mut list, new);
        return list;
    }

    match new.info().group {
        _ if new.custom().is_some() => {
            extensions::finalizers(&mut list, new, old);
        }
        "" => core(&mut list, new, old),
        "admissionregistration.k8s.io" => extensions::reserved_name(&mut list, new.name()),
        "apiextensions.k8s.io" => extensions::formats(&mut list, new, old),
        "apps" | "batch" => workloads::workload(&mut list, new, old),
        "discovery.k8s.io" | "networking.k8s.io" => network::networking(&mut list, new, old),
        "node.k8s.io" => node::runtime_class(&mut list, new),
        "resource.k8s.io" => node::resource_slice(&mut list, new),
        "storage.k8s.io" => storage::storage(&mut list, new, old),
        _ => {}
    }
    list
}

fn core(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    if let Some(service) = new.get::<Service>() {
        network::service(list, service);
    } else if let Some(endpoints) = new.get::<Endpoints>() {
        network::endpoints(list, endpoints);
    } else if let Some(claim) = new.get::<PersistentVolumeClaim>() {
        storage::claim(list, claim);
    } else if let Some(volume) = new.get::<PersistentVolume>() {
        storage::volume(list, volume);
    } else if let Some(node) = new.get::<Node>() {
        node::node(list, node);
    } else if let Some(secret) = new.get::<Secret>() {
        config::secret(list, secret);
    } else if let Some(account) = new.get::<ServiceAccount>() {
        config::service_account(list, account, old.and_then(Object::get));
    } else if let (Some(quota), None) = (new.get::<ResourceQuota>(), old) {
        config::quota(list, quota);
    } else {
        workloads::workload(list, new, old);
    }
}

/// Warns if a resource that is counted in bytes has a fraction, as in `memory: 100m`.
fn fractional_bytes(list: &mut Vec<String>, amounts: &Map<Quantity>, resource: &str, at: &str) {
    if let Some(amount) = amounts.get(resource)
        && amount.milli_value() % 1000 != 0
    {
        let value = quote(&amount.to_string());
        list.push(format!(
            "{at}[{resource}]: fractional byte value {value} is invalid, must be an integer"
        ));
    }
}

#[cfg(test)]
mod tests;
