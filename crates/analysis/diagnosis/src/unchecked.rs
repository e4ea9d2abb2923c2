//! Says what an answer of "no problem" leaves open.

use api::core::v1::{Pod, Service};
use api::{Kind as _, Object};
use base::{BTreeSet, Str};
use cluster::Cluster;
use i18n::t;

use crate::listed;
use crate::lookup::list;
use crate::rules::containers::ContainerRef;
use crate::rules::workloads;

/// The maximum number of images that are named.
const IMAGES_MAX: usize = 3;

/// Returns a sentence about the unknown images that an object's health rests on, if there are any.
pub fn unchecked(cluster: &Cluster, object: &Object) -> Option<String> {
    let mut pods = match object.info().kind {
        "Pod" => vec![object.clone()],
        kind if workloads::KINDS.contains(&kind) => workloads::pods_of(cluster, object),
        "Service" | "Ingress" | "HTTPRoute" => list(cluster, Pod::INFO, object.namespace()),
        _ => return None,
    };
    if let Some(service) = object.get::<Service>() {
        pods.retain(|pod| service.selects(&pod.meta().labels));
    }

    let containers = pods.iter().filter_map(Object::get::<Pod>).flat_map(ContainerRef::all);
    let unknown = containers.filter(|container| {
        container.process(cluster).is_some_and(|process| process.set.image_context.is_open)
    });
    let images: BTreeSet<Str> = unknown.map(|container| container.spec.image.clone()).collect();
    let images: Vec<Str> = images.iter().take(IMAGES_MAX).cloned().collect();

    (!images.is_empty()).then(|| t!("why-unchecked", images = listed(&images)))
}
