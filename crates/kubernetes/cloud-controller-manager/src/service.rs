//! The service controller: creates load balancers for LoadBalancer Services and syncs their backend
//! nodes.
//!
//! Known deviations:
//! - Force-removing a Service's finalizer leaks its load balancer.
//! - After a restart, every load balancer is ensured again as upstream does, but nodes aren't
//!   resynced.

mod spec;
#[cfg(test)]
mod tests;
mod update;

use std::sync::Arc;

use api::core::v1::{LoadBalancerIngress, LoadBalancerStatus, Node, Service};
use api::json::Json;
use api::object::{Key, Kind, KindInfo};
use api::wire::{Patch, Subresource};
use base::{BTreeMap, Duration, Str};
use client::cloud::{BalancerAddress, CloudAnswer, CloudRequest};
use client::{Cx, Delta, Enqueue, EventSpec, Plan, Reconcile, Reconciled};

use crate::Provider;
use crate::nodes::{TO_BE_DELETED, is_tainted};

/// The finalizer that keeps a Service until its load balancer is deleted.
pub const FINALIZER: &str = "service.kubernetes.io/load-balancer-cleanup";
/// Nodes with this label get no traffic from load balancers.
pub const EXCLUDE: &str = "node.kubernetes.io/exclude-from-external-load-balancers";
/// The suffix of the work queue key for a Service's node sync. Names can't contain a slash.
const NODES: &str = "/nodes";
/// The maximum number of nodes listed in an event.
const NAMED_MAX: usize = 20;

/// The service controller.
#[derive(Clone, Default)]
pub struct Services {
    provider: Provider,
    /// The backend nodes last sent for each Service's load balancer.
    synced_nodes: BTreeMap<Key, Arc<[Str]>>,
    /// The pending events about Service changes.
    notes: BTreeMap<Key, Vec<EventSpec>>,
}

impl Reconcile for Services {
    fn name(&self) -> &'static str {
        "service-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![Service::INFO, Node::INFO]
    }

    fn reset(&mut self) {
        *self = Services::new(self.provider);
    }

    fn workers(&self) -> usize {
        1
    }

    fn backoff(&self) -> (Duration, Duration) {
        (Duration::secs(5), Duration::secs(300))
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<Node>() {
            if matters(delta.before(), delta.after()) {
                for service in cx.services().all().filter(|service| wants_balancer(service)) {
                    let meta = &service.metadata;
                    queue.named(meta.namespace.clone(), format!("{}{NODES}", meta.name));
                }
            }
            return;
        }
        let key = delta.key();
        let Some(service) = delta.after::<Service>() else {
            self.synced_nodes.remove(&key);
            self.notes.remove(&key);
            return;
        };
        let changed = match delta.before::<Service>() {
            None => wants_balancer(service),
            Some(old) => match update::needed(old, service) {
                None => false,
                Some(note) => {
                    self.notes.entry(key.clone()).or_default().extend(note);
                    true
                }
            },
        };
        if changed || needs_cleanup(service) {
            queue.add(key);
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        if let Some(name) = key.name.strip_suffix(NODES) {
            let key = Key::new(key.namespace.clone(), name);
            let service = cx.services().get(&key).filter(|service| wants_balancer(service));
            return service.map_or_else(Reconciled::done, |service| self.update(cx, &key, service));
        }
        let mut plan = Plan::settled();
        let Some(service) = cx.services().get(key) else { return plan.done() };
        self.notes.remove(key).into_iter().flatten().for_each(|note| plan.note(note));
        if needs_cleanup(service) {
            let failed =
                sync_failed(service, "failed to check if load balancer exists before cleanup");
            plan.ask(CloudRequest::FindBalancer(spec::name(service))).on_failure(failed);
        } else if wants_balancer(service) {
            self.ensure(cx, key, service, &mut plan);
        }
        plan.done()
    }

    fn answered(&mut self, cx: &Cx<'_>, key: &Key, answer: CloudAnswer) -> Reconciled {
        if let Some(name) = key.name.strip_suffix(NODES) {
            let key = Key::new(key.namespace.clone(), name);
            let synced_nodes = self.synced_nodes.get(&key);
            return match (cx.services().get(&key), answer) {
                (Some(service), CloudAnswer::Done) => {
                    updated(service, synced_nodes.map_or(0, |n| n.len()))
                }
                _ => Reconciled::done(),
            };
        }
        let Some(service) = cx.services().get(key) else { return Reconciled::done() };
        match answer {
            CloudAnswer::Balancer(found) if needs_cleanup(service) => {
                self.synced_nodes.remove(key);
                clean_up(service, found.is_some())
            }
            CloudAnswer::Balancer(Some(address)) => {
                ensured(service, &address, self.unread_annotations(service))
            }
            _ => Reconciled::done(),
        }
    }
}

impl Services {
    /// Creates the controller for a provider's load balancers.
    pub fn new(provider: Provider) -> Services {
        Services { provider, ..Services::default() }
    }

    fn ensure(&mut self, cx: &Cx<'_>, key: &Key, service: &Service, plan: &mut Plan) {
        plan.event(service, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer");
        if !has_finalizer(service) {
            plan.patch(service, finalizers("finalizers"));
        }
        let nodes = nodes_in_use(cx);
        if nodes.is_empty() {
            plan.note(unavailable(service));
        }
        self.synced_nodes.insert(key.clone(), nodes.clone());
        let failed = sync_failed(service, "failed to ensure load balancer");
        let spec = Box::new(spec::of(service, nodes));
        plan.ask(CloudRequest::EnsureBalancer(spec)).on_failure(failed);
    }

    /// Returns the assumption about the annotations that only the real provider acts on.
    fn unread_annotations(&self, service: &Service) -> Option<String> {
        let model = self.provider.model();
        let annotations = service.metadata.annotations.iter();
        let unread = annotations.filter(|(name, value)| model.ignores_annotation(name, value));
        api::unread::message(&unread.map(|(name, _)| name.to_string()).collect::<Vec<_>>())
    }

    /// Updates the load balancer's backend nodes if they have changed.
    fn update(&mut self, cx: &Cx<'_>, key: &Key, service: &Service) -> Reconciled {
        let mut plan = Plan::settled();
        let nodes = nodes_in_use(cx);
        if self.synced_nodes.get(key).is_some_and(|synced_nodes| *synced_nodes == nodes) {
            return plan.done();
        }
        self.synced_nodes.insert(key.clone(), nodes.clone());
        let shown: Vec<&str> = nodes.iter().take(NAMED_MAX).map(Str::as_str).collect();
        let text = format!(
            "Error updating load balancer with new hosts [{}] [node names limited, total number of nodes: {}], \
             error: {{error}}",
            shown.join(" "),
            nodes.len()
        );
        let failed = EventSpec::new(service, "Warning", "UpdateLoadBalancerFailed", text);
        let name = spec::name(service);
        plan.ask(CloudRequest::UpdateBalancer { name, nodes }).on_failure(failed);
        plan.done()
    }
}

/// Returns the events to record after a node update.
fn updated(service: &Service, nodes: usize) -> Reconciled {
    let mut plan = Plan::settled();
    if nodes == 0 {
        plan.note(unavailable(service));
    } else {
        let text = "Updated load balancer with new hosts";
        plan.event(service, "Normal", "UpdatedLoadBalancer", text);
    }
    plan.done()
}

/// Returns the writes to make once the load balancer exists.
fn ensured(service: &Service, address: &BalancerAddress, assumption: Option<String>) -> Reconciled {
    let mut plan = Plan::settled();
    if let Some(message) = assumption {
        plan.assume(service, message);
    }
    plan.event(service, "Normal", "EnsuredLoadBalancer", "Ensured load balancer");
    let ingress = LoadBalancerIngress {
        hostname: address.hostname.clone(),
        ip: address.ip.clone(),
        ip_mode: address.ip_mode.clone(),
        ..LoadBalancerIngress::default()
    };
    let status = LoadBalancerStatus { ingress: base::list![ingress] };
    if service.status.load_balancer != status {
        plan.patch_of(service, Subresource::Status, Patch::Strategic(status_of(address)));
    }
    plan.done()
}

/// Deletes the load balancer, if it exists, and removes the finalizer.
fn clean_up(service: &Service, exists: bool) -> Reconciled {
    let mut plan = Plan::settled();
    if exists {
        plan.event(service, "Normal", "DeletingLoadBalancer", "Deleting load balancer");
        let failed = sync_failed(service, "failed to delete load balancer");
        plan.ask(CloudRequest::DeleteBalancer(spec::name(service))).on_failure(failed);
    }
    let deleted = EventSpec::new(service, "Normal", "DeletedLoadBalancer", "Deleted load balancer");
    plan.patch(service, finalizers("$deleteFromPrimitiveList/finalizers")).on_success(deleted);
    if !service.status.load_balancer.ingress.is_empty() {
        let mut balancer = Json::object();
        balancer.set("ingress", Json::Null);
        let body = Patch::Strategic(in_status(balancer));
        // A Service that was being deleted is gone by now.
        plan.patch_of(service, Subresource::Status, body).ignore_failure();
    }
    plan.done()
}

fn status_of(address: &BalancerAddress) -> Json {
    let mut ingress = Json::object();
    let mode = address.ip_mode.clone().unwrap_or_default();
    for (field, text) in [("hostname", &address.hostname), ("ip", &address.ip), ("ipMode", &mode)] {
        if !text.is_empty() {
            ingress.set(field, Json::str(text.clone()));
        }
    }
    let mut balancer = Json::object();
    balancer.set("ingress", Json::Array(vec![ingress]));
    in_status(balancer)
}

fn in_status(balancer: Json) -> Json {
    let mut status = Json::object();
    status.set("loadBalancer", balancer);
    let mut body = Json::object();
    body.set("status", status);
    body
}

fn finalizers(field: &'static str) -> Json {
    let mut meta = Json::object();
    meta.set(field, Json::Array(vec![Json::str(FINALIZER)]));
    let mut body = Json::object();
    body.set("metadata", meta);
    body
}

fn sync_failed(service: &Service, what: &str) -> EventSpec {
    let text = format!("Error syncing load balancer: {what}: {{error}}");
    EventSpec::new(service, "Warning", "SyncLoadBalancerFailed", text)
}

fn unavailable(service: &Service) -> EventSpec {
    let text = "There are no available nodes for LoadBalancer";
    EventSpec::new(service, "Warning", "UnAvailableLoadBalancer", text)
}

/// Whether the Service needs a cloud load balancer. One with a `loadBalancerClass` belongs to
/// another controller.
pub(crate) fn wants_balancer(service: &Service) -> bool {
    service.spec.type_ == "LoadBalancer" && service.spec.load_balancer_class.is_none()
}

fn has_finalizer(service: &Service) -> bool {
    service.metadata.finalizers.iter().any(|finalizer| finalizer == FINALIZER)
}

/// Whether the Service's load balancer, if any, must be deleted.
fn needs_cleanup(service: &Service) -> bool {
    let unwanted =
        service.metadata.deletion_timestamp.is_some() || service.spec.type_ != "LoadBalancer";
    has_finalizer(service) && unwanted
}

/// Whether load balancers send traffic to the node.
fn takes_traffic(node: &Node) -> bool {
    node.metadata.deletion_timestamp.is_none()
        && !node.metadata.labels.contains_key(EXCLUDE)
        && !is_tainted(node, TO_BE_DELETED)
}

fn nodes_in_use(cx: &Cx<'_>) -> Arc<[Str]> {
    let nodes = cx.nodes().all().filter(|node| takes_traffic(node));
    nodes.map(|node| node.metadata.name.clone()).collect()
}

/// Whether a node change requires updating load balancers.
fn matters(old: Option<&Node>, new: Option<&Node>) -> bool {
    let (Some(old), Some(new)) = (old, new) else { return true };
    let excluded = |node: &Node| node.metadata.labels.contains_key(EXCLUDE);
    let leaves = |node: &Node| node.metadata.deletion_timestamp.is_some();
    excluded(old) != excluded(new)
        || leaves(old) != leaves(new)
        || old.spec.provider_id != new.spec.provider_id
}
