//! Finds workloads that lost their Service.
//!
//! Many applications have their addresses built in, so no configuration shows who calls them.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::Service;
use api::meta::v1::ObjectMeta;
use api::object::Key;
use i18n::t;
use protocol::{StatusIcon, View};

use super::network::selects;
use super::scan::{Finding, SETTLES_IN, Scan, instant, name, subject};

/// Reports each workload that a deleted Service selected and no other does. `is_known` says whether
/// a Service's absence was already reported as a problem of its callers.
pub fn scan(scan: &mut Scan<'_>, is_known: &dyn Fn(&Key) -> bool) {
    let world = scan.world;
    let mut reported = Vec::new();
    for (service, since) in world.memory.deleted_services() {
        let key = Key::of(&service.metadata);
        let is_back = world.object("Service", &key).is_some();
        if is_back || is_known(&key) || !scan.has_lasted(since, SETTLES_IN) {
            continue;
        }
        let routes_to = |service: &Service, pod: &ObjectMeta| {
            !service.spec.selector.is_empty() && selects(service, pod)
        };
        let space = &key.namespace;
        let deployments = world
            .within::<Deployment>(space)
            .map(|(key, it)| ("Deployment", key, &it.spec.template));
        let sets = world
            .within::<StatefulSet>(space)
            .map(|(key, it)| ("StatefulSet", key, &it.spec.template));
        let daemons =
            world.within::<DaemonSet>(space).map(|(key, it)| ("DaemonSet", key, &it.spec.template));
        for (kind, workload, template) in deployments.chain(sets).chain(daemons) {
            scan.visits += 1;
            let pod = &template.metadata;
            let is_lost = routes_to(service, pod)
                && !reported.contains(&(kind, workload))
                && !world.within::<Service>(space).any(|(_, other)| routes_to(other, pod));
            let predates = |object: &&Object| {
                let meta = object.meta();
                meta.deletion_timestamp.is_none() && instant(meta.creation_timestamp) <= since
            };
            let Some(object) = world.object(kind, workload).filter(|_| is_lost).filter(predates)
            else {
                continue;
            };
            reported.push((kind, workload));
            let finding = Finding {
                mark: StatusIcon::NotReady,
                view: View::Application,
                cause: Some(t!("problem-unexposed", name = name(&key))),
                ..Finding::new(object, "unexposed", t!("problem-service-deleted"), since)
            };
            scan.report(subject(object), finding);
        }
    }
}
