//! Validates writes to the status.
//!
//! Follows Kubernetes' `Validate…StatusUpdate` functions.
//!
//! Known deviations:
//! - Of a Pod's status, only the IP addresses and the nominated node are checked. Of a Service's or
//!   an Ingress's, only the IP addresses are. An address may be empty.
//! - The kinds that aren't named here accept any status.

use api::Object;
use api::apps::v1::{Deployment, ReplicaSet};
use api::batch::v1::Job;
use api::certificates::v1::CertificateSigningRequest;
use api::core::v1::{Node, Pod, Service};
use api::networking::v1::Ingress;
use api::resource::v1::ResourceClaim;
use api::wire::Subresource;
use base::Str;

use super::check::Errors;
use super::ip;
use super::path::Path;

/// Validates a status update.
pub fn update(e: &mut Errors, new: &Object, old: &Object, subresource: Subresource) {
    let at = Path::root("status");
    if let (Some(new), Some(old)) = (new.get::<Pod>(), old.get()) {
        pod(e, new, old, &at);
    } else if let (Some(new), Some(old)) = (new.get::<Deployment>(), old.get()) {
        deployment(e, new, old, &at);
    } else if let Some(set) = new.get::<ReplicaSet>() {
        replica_set(e, set, &at);
    } else if let (Some(new), Some(old)) = (new.get::<ResourceClaim>(), old.get()) {
        super::resource::status(e, new, old);
    } else if let (Some(new), Some(old)) = (new.get::<Job>(), old.get()) {
        super::batch::job_status(e, new, old);
    } else if let (Some(new), Some(old)) = (new.get::<CertificateSigningRequest>(), old.get()) {
        super::certificates::status(e, new, old, subresource);
    } else if let Some(node) = new.get::<Node>() {
        super::core::node_status(e, node);
    } else {
        load_balancer(e, new, old, &at);
    }
}

fn pod(e: &mut Errors, new: &Pod, old: &Pod, at: &Path) {
    if !e.is_strict() {
        return;
    }
    let (status, stored) = (&new.status, &old.status);

    let nominated = &status.nominated_node_name;
    if !nominated.is_empty() && *nominated != stored.nominated_node_name {
        let at = at.child("nominatedNodeName");
        e.subdomain(&at, nominated);
        if !old.spec.node_name.is_empty() {
            e.forbidden(&at, "may not be set on pods that are already bound to a node");
        }
    }

    for (i, item) in status.pod_ips.iter().enumerate() {
        if !item.ip.is_empty() && !stored.pod_ips.contains(item) {
            ip::address(e, &at.child("podIPs").index(i), &item.ip);
        }
    }
    for (i, item) in status.host_ips.iter().enumerate() {
        if !item.ip.is_empty() && !stored.host_ips.contains(item) {
            ip::address(e, &at.child("hostIPs").index(i), &item.ip);
        }
    }
}

fn load_balancer(e: &mut Errors, new: &Object, old: &Object, at: &Path) {
    if !e.is_strict() {
        return;
    }

    let stored = balancer_addresses(old);
    for (i, address) in balancer_addresses(new).iter().enumerate() {
        if !address.is_empty() && !stored.contains(address) {
            ip::address(e, &at.child("loadBalancer.ingress").index(i).child("ip"), address);
        }
    }
}

/// Returns the `ip` of each load balancer in the status of a Service or an Ingress.
pub fn balancer_addresses(object: &Object) -> Vec<&Str> {
    if let Some(service) = object.get::<Service>() {
        service.status.load_balancer.ingress.iter().map(|item| &item.ip).collect()
    } else if let Some(ingress) = object.get::<Ingress>() {
        ingress.status.load_balancer.ingress.iter().map(|item| &item.ip).collect()
    } else {
        Vec::new()
    }
}

fn deployment(e: &mut Errors, new: &Deployment, old: &Deployment, at: &Path) {
    let status = &new.status;
    counts(
        e,
        at,
        &[
            ("replicas", status.replicas),
            ("updatedReplicas", status.updated_replicas),
            ("readyReplicas", status.ready_replicas),
            ("availableReplicas", status.available_replicas),
            ("unavailableReplicas", status.unavailable_replicas),
            ("terminatingReplicas", status.terminating_replicas.unwrap_or_default()),
        ],
    );
    at_most(e, at, "updatedReplicas", status.updated_replicas, status.replicas);
    at_most(e, at, "readyReplicas", status.ready_replicas, status.replicas);
    at_most(e, at, "availableReplicas", status.available_replicas, status.replicas);
    if status.available_replicas > status.ready_replicas {
        let why = "cannot be greater than readyReplicas";
        e.invalid(&at.child("availableReplicas"), &status.available_replicas, why);
    }

    if status.collision_count < old.status.collision_count {
        let count = status.collision_count.unwrap_or_default();
        e.invalid(&at.child("collisionCount"), &count, "cannot be decremented");
    }
}

fn replica_set(e: &mut Errors, set: &ReplicaSet, at: &Path) {
    let status = &set.status;
    counts(
        e,
        at,
        &[
            ("replicas", status.replicas),
            ("fullyLabeledReplicas", status.fully_labeled_replicas),
            ("readyReplicas", status.ready_replicas),
            ("availableReplicas", status.available_replicas),
            ("terminatingReplicas", status.terminating_replicas.unwrap_or_default()),
        ],
    );
    at_most(e, at, "fullyLabeledReplicas", status.fully_labeled_replicas, status.replicas);
    at_most(e, at, "readyReplicas", status.ready_replicas, status.replicas);
    at_most(e, at, "availableReplicas", status.available_replicas, status.replicas);
}

fn counts(e: &mut Errors, at: &Path, counts: &[(&str, i32)]) {
    for (name, count) in counts {
        e.not_negative(&at.child(name), (*count).into());
    }
}

fn at_most(e: &mut Errors, at: &Path, name: &str, count: i32, replicas: i32) {
    if count > replicas {
        e.invalid(&at.child(name), &count, "cannot be greater than status.replicas");
    }
}
