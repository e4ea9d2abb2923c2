//! What an audience can see of a cluster, without the values that depend on the time.

use api::json::{Json, text_at};
use api::wire::{Trigger, WatchSpec};
use base::Instant;
use cluster::Cluster;
use scenario::is_high_churn;

use crate::is_among;
use crate::run_specific::has_run_specific;

/// The fields that mention times or revisions, or record how an object was written. A node
/// reports its `images` with a later heartbeat.
const IGNORED_FIELDS: &str = "annotations managedFields resourceVersion message containerID images";
/// The kinds that only repeat the state of Pods, in the order of their names or IP addresses.
const DERIVED_KINDS: &str = "Endpoints EndpointSlice";

/// The name and a hash of each object, sorted. Replicas have the same name.
pub(super) struct State(Vec<(String, u64)>);

impl State {
    pub fn of(cluster: &Cluster) -> State {
        let mut objects = Vec::new();
        for kind in api::KINDS.iter().copied().chain(cluster.server().custom_kinds()) {
            if is_high_churn(kind.kind) || is_among(kind.kind, DERIVED_KINDS) {
                continue;
            }

            let list = cluster.server().list(&WatchSpec::all(kind)).map(|list| list.items);
            for object in list.unwrap_or_default() {
                let json = object.to_json().sorted();
                let name = match text_at(&json, &["metadata", "generateName"]) {
                    "" => format!("{} {}", kind.kind, object.name()),
                    prefix => format!("{} {prefix}*", kind.kind),
                };
                objects.push((name, hash(base::fnv::OFFSET_64, &json)));
            }
        }
        base::sort::naturally(&mut objects);
        State(objects)
    }

    /// Returns the name of an object that differs between two states.
    pub fn difference<'a>(&'a self, other: &'a State) -> Option<&'a str> {
        let same = self.0.iter().zip(&other.0).take_while(|(left, right)| left == right).count();
        let first = self.0.get(same).into_iter().chain(other.0.get(same)).min()?;
        Some(&first.0)
    }
}

fn hash(mut sum: u64, value: &Json) -> u64 {
    match value {
        Json::Object(fields) => {
            for (name, field) in fields.iter().filter(|(name, _)| !is_among(name, IGNORED_FIELDS)) {
                sum = hash(base::fnv::extend(sum, name.as_bytes()), field);
            }
            sum
        }
        Json::Array(items) => items.iter().fold(sum, hash),
        Json::Str(text) if has_run_specific(text) => sum,
        scalar => base::fnv::extend(sum, scalar.to_string().as_bytes()),
    }
}

/// Runs a cluster, and returns the times at which objects changed other than by a heartbeat.
pub(super) fn run_until(cluster: &mut Cluster, end: Instant) -> Vec<Instant> {
    let revision = cluster.server().revision();
    cluster.run_until(end);

    let mut times = Vec::new();
    for write in cluster.server().writes().take_while(|write| write.revision > revision) {
        let is_heartbeat = write.kind.kind == "Node"
            && write.cause.actor.starts_with("kubelet")
            && write.cause.trigger == Trigger::Timer;
        if !is_heartbeat && !is_high_churn(write.kind.kind) {
            times.push(write.time);
        }
    }
    times.reverse();
    times
}
