//! Finds workloads that lost their Service, for the Problems list.
//!
//! Many applications have their addresses built in, so no configuration shows who calls them.

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::Service;
use api::object::Key;
use diagnosis::problems::Unexposed;

use crate::world::World;

/// Returns the workloads that lost their Service. `has_callers` says whether a Service has known
/// callers, which report its absence instead.
pub fn find(world: &World, has_callers: &dyn Fn(&Key) -> bool) -> Vec<Unexposed> {
    let mut found: Vec<Unexposed> = Vec::new();
    for (service, since) in world.memory.deleted_services() {
        let key = Key::of(&service.metadata);
        if world.object("Service", &key).is_some() || has_callers(&key) {
            continue;
        }

        let namespace = &key.namespace;
        let deployments = world
            .within::<Deployment>(namespace)
            .map(|(key, deployment)| ("Deployment", key, &deployment.spec.template));
        let sets = world
            .within::<StatefulSet>(namespace)
            .map(|(key, set)| ("StatefulSet", key, &set.spec.template));
        let daemons = world
            .within::<DaemonSet>(namespace)
            .map(|(key, set)| ("DaemonSet", key, &set.spec.template));

        for (kind, name, template) in deployments.chain(sets).chain(daemons) {
            let pod = &template.metadata;
            let is_lost = service.selects(&pod.labels)
                && !world.within::<Service>(namespace).any(|(_, other)| other.selects(&pod.labels));
            if !is_lost {
                continue;
            }
            let Some(workload) = world.object(kind, name) else { continue };

            let meta = workload.meta();
            let predates = meta.creation_timestamp.is_none_or(|time| time.instant() <= since);
            let is_new = !found.iter().any(|other| other.workload.meta().uid == meta.uid);
            if predates && is_new && meta.deletion_timestamp.is_none() {
                found.push(Unexposed { workload: workload.clone(), service: key.clone(), since });
            }
        }
    }
    found
}
