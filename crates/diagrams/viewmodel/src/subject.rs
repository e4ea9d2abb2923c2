//! Decides which object each diagram shows for the page's subject.

mod addresses;
mod family;

use api::object::Key;
use protocol::View;

use crate::diagrams::{Entry, Subject, is_referenced, is_system};
use crate::item::key_of_subject;
use crate::world::World;
pub use addresses::{Addresses, addressed};
pub use family::{Family, concerns, lineage};

/// The most objects of one kind that a search looks at.
const SCANNED_MAX: usize = 2_000;

/// Returns the kinds that a diagram can show in place of the subject, the best first.
fn kinds(entry: &Entry) -> &'static [&'static str] {
    match entry.view {
        View::Storage => &["PersistentVolumeClaim", "PersistentVolume"],
        View::AllNodes | View::Kubelet => &["Pod", "Node"],
        View::PodTimeline => &["Service", "Pod", "Namespace"],
        View::Application => &["Namespace"],
        View::Scheduler => &["Pod"],
        View::Controllers => &["ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob"],
        View::Cloud | View::KubeProxy => &["Service"],
        View::RequestPath => &["Ingress", "Service"],
        // The API server and etcd have none, because they show the user's latest request anyway.
        _ => entry.about,
    }
}

/// What a diagram shows so far.
pub struct Showing<'a> {
    pub entry: &'a Entry,
    /// The object that it was asked for, or has chosen.
    pub object: Option<&'a Subject>,
    /// Whether the subject is among its items.
    pub has_subject: bool,
}

/// A diagram's response to the subject.
pub enum Resolution {
    /// It shows the subject or a relative already.
    Stay,
    /// It shows this object instead.
    Show(Subject),
    /// It can show nothing that is related, at least for now.
    Unrelated,
}

/// Decides what a diagram shows. `lineage` has the subject and its owners, which outlast it.
pub fn resolve(world: &World, lineage: &[Subject], showing: &Showing<'_>) -> Resolution {
    let view = showing.entry.view;
    let kinds = kinds(showing.entry);
    if kinds.is_empty() || (showing.object.is_some() && showing.object == lineage.first()) {
        return Resolution::Stay;
    }

    let exists = |object: &&Subject| world.contains(object) || is_referenced(world, object);
    let Some(subject) = lineage.iter().find(exists) else { return Resolution::Unrelated };
    let is_own_kind = kinds.contains(&subject.kind);
    let stays = match view {
        // Without a filter, the map has all of the user's namespaces.
        View::Application => showing.object.is_none() && !is_system(&subject.key.namespace),
        // A change to CoreDNS or an Ingress controller shows in the requests that depend on it.
        View::RequestPath | View::KubeProxy if is_system(&subject.key.namespace) => true,
        // A controller or a node that the user has opened is a place to watch the subject from.
        View::Controllers | View::KubeProxy if showing.object.is_some_and(is_cluster_wide) => true,
        // A click on a part of a picture, or on its handle, must not replace the picture.
        _ if view.is_inside() => showing.has_subject && showing.object.is_none(),
        _ => showing.has_subject && !is_own_kind,
    };
    if stays {
        return Resolution::Stay;
    }

    // A Service's timeline includes that of a Pod, and goes on after the Pod is gone.
    // A Service's Labels diagram has the Pods of its Deployment too.
    let prefers_current = view == View::PodTimeline
        || (view == View::Labels && subject.kind != "Service")
        || !(is_own_kind || follows_pods(view));
    let family = Family::of(world, subject);
    if prefers_current && showing.object.is_some_and(|object| family.includes(object)) {
        return Resolution::Stay;
    }
    if is_own_kind {
        return Resolution::Show(subject.clone());
    }
    kinds
        .iter()
        .find_map(|kind| family.nearest(kind))
        .map_or(Resolution::Unrelated, Resolution::Show)
}

/// Returns whether a diagram shows the latest work on a workload, and so moves on to its new Pods.
pub fn follows_pods(view: View) -> bool {
    matches!(view, View::Scheduler | View::Kubelet | View::Controllers)
}

/// Returns what to mark if the subject isn't drawn, the best first: an owner, a Pod or a binding.
pub fn stand_ins(world: &World, with_owners: &[Subject], view: View) -> Vec<protocol::Key> {
    let mut relatives = with_owners.to_vec();
    if let Some(subject) = with_owners.iter().find(|object| world.contains(object)) {
        let family = Family::of(world, subject);
        relatives.extend(family.nearest("Pod").iter().flat_map(|pod| lineage(world, pod)));
        if view == View::Rbac {
            relatives.extend(family.nearest("RoleBinding"));
            relatives.extend(family.nearest("ClusterRoleBinding"));
        }
    }
    relatives.iter().filter_map(key_of_subject).collect()
}

fn is_cluster_wide(object: &Subject) -> bool {
    object.key.namespace.is_empty()
}

fn named(kind: &'static str, namespace: &str, name: &str) -> Subject {
    Subject { kind, key: Key::new(namespace, name) }
}
