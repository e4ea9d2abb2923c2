//! Decides whether the cause of a failed request may have been repaired since.
//!
//! The request can't be sent again, because its record has neither a body nor credentials. So a cause
//! counts only while nothing that decided it has changed. The next failure brings it back.

use api::core::v1::{Pod, Service};
use api::wire::Trigger;
use api::{Key, Kind as _};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, FailedRequest};
use network::{HopKind, LoginError, Outcome, Place, Refusal, Trace};

use super::{files, routes, server_in};
use crate::inside::RunningContainer;
use crate::lookup::{self, instant};
use crate::rules::containers::ContainerRef;
use crate::rules::requests::{Client, pod_at, read_trace, symptom};
use crate::rules::services;
use crate::{FieldRef, Finding};

/// How much longer than its latency a request may take until its result is recorded.
const DELIVERED_IN: Duration = Duration::secs(1);

/// Returns whether something that decided a failure has changed. `explained` has its cause.
#[cold]
pub fn is_outdated(cluster: &Cluster, failure: &FailedRequest, explained: &Finding) -> bool {
    let at = failure.at;
    let service = explained.follows.iter().filter(|it| it.kind == Service::INFO);
    let inputs = explained.inputs.iter().chain(service);
    let is_input = |write: &WriteRecord| inputs.clone().any(|it| it.is_of(write.kind, &write.key));

    edits_after(cluster, at).any(is_input)
        || has_gained_endpoints(cluster, explained)
        || failure.from.as_ref().is_some_and(|client| is_replaced(cluster, client, at))
        || has_path_changed(cluster, &failure.trace, at)
}

/// Returns whether a request that a Pod sent at `at` has failed, and nothing that decided its outcome
/// has changed since. The Pod may have sent it on behalf of another client.
pub fn has_unrepaired_failure(cluster: &Cluster, pod: &Key, at: Instant) -> bool {
    cluster.failed_requests().any(|failure| {
        // A request is recorded either when it's sent or when it ends.
        let distance = failure.at.max(at) - failure.at.min(at);
        distance <= failure.trace.latency + DELIVERED_IN
            && failure.involves_pod(pod)
            && is_unrepaired(cluster, failure)
    })
}

/// Returns whether no later request has succeeded, and nothing that decided a failure has changed.
pub fn is_unrepaired(cluster: &Cluster, failure: &FailedRequest) -> bool {
    if failure.is_over {
        return false;
    }

    let client = failure.from.as_ref().and_then(|it| lookup::get::<Pod>(cluster, it));
    let client = client.as_ref().map_or(Client::Other, Client::Pod);
    let finding = symptom(cluster, FieldRef::named(Pod::INFO, "", "", ""), String::new());
    !is_outdated(cluster, failure, &read_trace(cluster, &failure.trace, client, finding))
}

/// Iterates over the later writes, apart from those of a status.
fn edits_after(cluster: &Cluster, at: Instant) -> impl Iterator<Item = &WriteRecord> {
    let writes = cluster.server().writes().take_while(move |write| write.time > at);
    writes.filter(|write| write.verb != "status")
}

fn has_gained_endpoints(cluster: &Cluster, explained: &Finding) -> bool {
    let Some(object) = explained.follows.as_ref().and_then(|it| it.get(cluster)) else {
        return false;
    };
    let Some(service) = object.get::<Service>() else { return false };

    let slices = services::slices(cluster, service);
    explained.cause == services::no_endpoints(&object)
        && service.spec.ports.iter().all(|port| services::endpoint(&slices, &port.name).is_some())
}

/// Returns whether a Pod has a successor. One that the user ran and removed, as `kubectl run --rm`
/// does, has none, so its failure still stands.
fn is_replaced(cluster: &Cluster, key: &Key, at: Instant) -> bool {
    if let Some(pod) = lookup::get::<Pod>(cluster, key) {
        return instant(pod.meta().creation_timestamp) > at;
    }

    let mut writes = cluster.server().writes();
    let creation = writes.find(|it| it.verb == "create" && it.kind == Pod::INFO && it.key == *key);
    creation.is_none_or(|write| !matches!(write.cause.trigger, Trigger::Command(_)))
}

/// Checks what a request passed through, and the same for the calls that failed on its behalf.
fn has_path_changed(cluster: &Cluster, trace: &Trace, at: Instant) -> bool {
    let has_successor = |place: &Place| {
        let key = place.pod.clone().map(|(namespace, name)| Key::new(namespace, name));
        key.is_some_and(|key| is_replaced(cluster, &key, at))
    };

    edits_after(cluster, at).any(|write| is_lookup_of(trace, write))
        || trace.refusal.is_some() && trace.place.as_ref().is_some_and(has_successor)
        || has_server_changed(cluster, trace, at)
        || trace.split_at_proxies().is_some_and(|proxied| {
            let mut proxies = proxied.forwarded.iter().map(|(proxy, _)| proxy);
            proxies.any(|proxy| has_successor(proxy) || has_reloaded(cluster, proxy, at))
        })
        || trace.hops.iter().any(|hop| match &hop.what {
            HopKind::Upstream { from, trace, .. } if !trace.succeeded() => {
                has_successor(from) || has_path_changed(cluster, trace, at)
            }
            _ => false,
        })
}

/// Returns whether a server in a Pod has read its configuration after `at`.
fn has_reloaded(cluster: &Cluster, place: &Place, at: Instant) -> bool {
    let Some(object) = pod_at(cluster, place) else { return false };
    let containers = object.get::<Pod>().into_iter().flat_map(ContainerRef::all);
    let mut processes = containers.filter_map(|container| container.process(cluster));
    processes.any(|it| it.any_server().is_some() && it.reloaded.unwrap_or(it.started) > at)
}

/// Returns whether a write is of an object that DNS, a policy or the ingress controller looked for.
/// It needn't be an input of the cause, since it may have been absent then, or be absent now.
fn is_lookup_of(trace: &Trace, write: &WriteRecord) -> bool {
    let Key { namespace, name } = &write.key;
    let refusal = trace.refusal.as_deref();
    let routing = routes::routing(trace).filter(|_| refusal.is_some());
    let rule = routing.and_then(|it| it.rule.as_ref());

    match (write.kind.kind, refusal) {
        ("NetworkPolicy", _) => {
            trace.hops.iter().any(|it| matches!(it.what, HopKind::Denied { .. }))
        }
        ("Service", _) => {
            let backend = routing.and_then(|it| it.backend.as_ref());
            let is_unresolved = matches!(&trace.outcome, Outcome::Unresolved { name: host, .. }
                if host.split('.').next() == Some(name.as_str()));
            is_unresolved
                || backend.is_some_and(|it| it.namespace == *namespace && it.name == *name)
        }
        (
            "Ingress" | "IngressClass" | "HTTPRoute" | "Gateway",
            Some(Refusal::NoRule { .. } | Refusal::Certificate { .. }),
        )
        | ("Secret", Some(Refusal::Certificate { .. })) => true,
        ("Secret", Some(Refusal::Unauthorized | Refusal::NoUsers)) => {
            rule.is_some_and(|it| it.namespace == *namespace)
        }
        (kind, _) => {
            rule.is_some_and(|it| it.kind == kind && it.namespace == *namespace && it.name == *name)
        }
    }
}

/// Returns whether the server that refused a file or a login now has other files or settings.
fn has_server_changed(cluster: &Cluster, trace: &Trace, at: Instant) -> bool {
    let Some(refusal) = trace.refusal.as_deref() else { return false };
    let pod = trace.place.as_ref().and_then(|place| pod_at(cluster, place));
    let server = pod.as_ref().and_then(|pod| server_in(cluster, pod, trace));
    let running = server.and_then(|it| RunningContainer::find(cluster, it.pod, &it.spec.name));
    let Some(container) = running else { return false };
    let Refusal::Login { user, error, .. } = refusal else {
        return files::has_changed(container, refusal);
    };

    // A statement such as CREATE DATABASE or ALTER USER leaves that name in the data directory.
    container.started() > at
        || container.written_after(at).any(|(path, node)| match error {
            LoginError::UnknownDatabase { name, .. } => path.split('/').any(|it| *name == it),
            _ => {
                node.text().is_some_and(|text| text.lines().any(|it| it.starts_with(user.as_str())))
            }
        })
}
