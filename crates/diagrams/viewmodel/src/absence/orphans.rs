//! Finds what a workload left behind when it was deleted with `--cascade=orphan`.
//!
//! Orphans have lost their owner references, so they are recognized by the names, labels and
//! annotations that the workload's controller gave them.

use api::apps::v1::ReplicaSet;
use api::batch::v1::Job;
use api::core::v1::Pod;
use api::meta::v1::ObjectMeta;
use api::object::Key;
use api::well_known::SCHEDULED_TIMESTAMP;
use protocol::Item;

use crate::diagrams::Subject;
use crate::diagrams::bounded::{dropped_item, listing, truncate_pods};
use crate::item::{of_object, of_pod};
use crate::world::World;

/// The maximum number of Pods sent for one owner.
const PODS_MAX: usize = 200;

/// Returns the items of a missing workload's orphans, as descendants of the item `parent`.
pub fn items(world: &World, workload: &Subject, parent: &str) -> Vec<Item> {
    let namespace = &workload.key.namespace;
    let mut items = Vec::new();
    let mut add_owner = |owner: Item, pods: Vec<&Pod>| {
        items.extend(pod_items(world, pods, namespace, &owner.key));
        items.push(Item { parent: Some(parent.into()), ..owner });
    };

    match workload.kind {
        "Deployment" => {
            for (key, set) in find::<ReplicaSet>(world, workload) {
                let pods = world.owned::<ReplicaSet, Pod>(key).map(|(_, pod)| pod);
                add_owner(of_object(set, key), pods.collect());
            }
        }
        "CronJob" => {
            for (key, job) in find::<Job>(world, workload) {
                let pods = world.owned::<Job, Pod>(key).map(|(_, pod)| pod);
                add_owner(of_object(job, key), pods.collect());
            }
        }
        "StatefulSet" | "DaemonSet" | "Job" => {
            let pods = find::<Pod>(world, workload).map(|(_, pod)| pod);
            items = pod_items(world, pods.collect(), namespace, parent);
        }
        _ => {}
    }
    items
}

fn find<'a, K: api::Kind>(
    world: &'a World,
    workload: &'a Subject,
) -> impl Iterator<Item = (&'a Key, &'a K)> {
    world.within::<K>(&workload.key.namespace).filter(move |(_, object)| {
        object.meta().owner_references.is_empty() && was_created_by(workload, object.meta())
    })
}

fn was_created_by(workload: &Subject, meta: &ObjectMeta) -> bool {
    let name = workload.key.name.as_str();
    let label = |key: &str| meta.labels.text(key);
    let (prefix, suffix) = meta.name.rsplit_once('-').unwrap_or_default();

    match workload.kind {
        "Job" => label("batch.kubernetes.io/job-name") == Some(name),
        _ if prefix != name => false,
        "Deployment" => label("pod-template-hash") == Some(suffix),
        "StatefulSet" => label("statefulset.kubernetes.io/pod-name").is_some(),
        "DaemonSet" => label("pod-template-generation").is_some(),
        _ => meta.annotations.get(SCHEDULED_TIMESTAMP).is_some(),
    }
}

fn pod_items(world: &World, mut pods: Vec<&Pod>, namespace: &str, parent: &str) -> Vec<Item> {
    let dropped = truncate_pods(world, &mut pods, PODS_MAX);
    let items = pods.into_iter().map(|pod| Item { parent: Some(parent.into()), ..of_pod(pod) });
    items.chain(dropped_item(Some(parent), dropped, listing("Pod", namespace, ""))).collect()
}
