//! Says what the user's latest action has cost: data that is gone, workloads that nothing will
//! replace, or a drain that a budget holds up.
//!
//! The cluster's present state no longer shows a loss, so each one is recorded when its deletion is
//! written. It's reported until the next command that has an effect, while the object stays gone.

use std::collections::VecDeque;

use api::Object;
use api::batch::v1::Job;
use api::core::v1::{PersistentVolume, Pod};
use api::object::Key;
use base::Instant;
use diagnosis::problems::Target;
use diagnosis::verdict::PodState;
use i18n::t;
use protocol::{Answer, StatusIcon};

use crate::diagrams::{DiagramContext, Extent, has_lost_files, marked};
use crate::item::key_of;
use crate::world::ChangedObject;

/// The maximum number of recorded losses. No sentence counts them, so none depends on this.
const LOSSES_MAX: usize = 256;

/// The deletions that no controller makes up for, oldest first.
#[derive(Clone, Debug, Default)]
pub struct Losses(VecDeque<(Object, Instant)>);

/// Which losses a diagram reports.
pub struct Audience<'a> {
    /// Accepts what the diagram stands for as a whole.
    pub covers: &'a dyn Fn(Extent<'_>) -> bool,
    /// Accepts the objects that the diagram would draw.
    pub hears: &'a dyn Fn(&ChangedObject) -> bool,
}

impl Losses {
    /// Notes a change to an object. Returns whether it's a loss.
    pub fn note(&mut self, at: Instant, before: &Object, after: Option<&Object>) -> bool {
        // A volume's data is lost when it's gone, but a workload's Pods as soon as its deletion begins.
        let is_loss = if before.get::<PersistentVolume>().is_some() {
            after.is_none()
        } else {
            before.meta().deletion_timestamp.is_none()
                && after.is_none_or(|after| after.meta().deletion_timestamp.is_some())
                && is_irreplaceable(before)
        };

        if is_loss {
            if self.0.len() == LOSSES_MAX {
                self.0.pop_front();
            }
            self.0.push_back((before.clone(), at));
        }
        is_loss
    }

    /// Drops the losses after `now`.
    pub fn until(mut self, now: Instant) -> Losses {
        self.0.retain(|(_, at)| *at <= now);
        self
    }

    /// Returns the summary of what has been lost or blocked since the user acted at `since`.
    pub fn summary(
        &self,
        cx: &DiagramContext<'_>,
        since: Instant,
        audience: &Audience<'_>,
    ) -> Option<Answer> {
        let recent = self.0.iter().filter(|(object, at)| {
            *at >= since && is_gone(cx, object) && !is_of_replaced_cluster(cx, object)
        });
        let lost = || recent.clone().map(|(object, _)| object);
        let is_shown = |namespace: &str, node: Option<&str>| {
            (audience.covers)(Extent { namespace, has_pods: true })
                || (cx.about.kind == "Node" && node == Some(&cx.about.key.name))
        };

        let claims = lost().filter_map(|object| claim_of_lost_data(cx, object)).filter(|claim| {
            (audience.covers)(Extent { namespace: &claim.key.namespace, has_pods: false })
                || (audience.hears)(claim)
        });
        if let Some((count, first, second)) = first_two(claims.map(|claim| name(&claim.key))) {
            return Some(marked(StatusIcon::Failed, t!("summary-lost-data", count, first, second)));
        }

        let workloads = lost().filter(|object| {
            let node = object.get::<Pod>().map(|pod| pod.spec.node_name.as_str());
            object.get::<PersistentVolume>().is_none() && is_shown(object.namespace(), node)
        });
        let labels = workloads.map(|object| Target::Object(object.clone()).label());
        if let Some((count, first, second)) = first_two(labels) {
            let text = t!("summary-lost-workloads", count, first, second);
            return Some(marked(StatusIcon::Terminating, text));
        }

        let mut drains = cx.problems.blocked_drains.iter().filter(|drain| drain.at >= since);
        let drain = drains.find(|drain| is_shown(&drain.budget.namespace, Some(&drain.node)))?;
        let text = t!("summary-drain-blocked", node = drain.node, budget = name(&drain.budget));
        Some(marked(StatusIcon::Pending, text))
    }
}

/// Returns whether an object runs Pods, and has no owner that could create it again.
fn is_irreplaceable(object: &Object) -> bool {
    object.meta().owner_references.is_empty()
        && match object.info().kind {
            "Pod" => object.get::<Pod>().is_some_and(|pod| PodState::of(pod).is_live()),
            "Job" => object.get::<Job>().is_some_and(|job| job.status.active > 0),
            "Deployment" | "ReplicaSet" | "ReplicationController" => true,
            "StatefulSet" | "DaemonSet" | "CronJob" => true,
            _ => false,
        }
}

/// Returns whether an object is gone or on its way, and hasn't been created again. One whose deletion
/// is stuck is a problem instead.
fn is_gone(cx: &DiagramContext<'_>, object: &Object) -> bool {
    let key = Key::of(object.meta());
    cx.world.object(object.info().kind, &key).is_none_or(|current| {
        current.meta().uid == object.meta().uid
            && current.meta().deletion_timestamp.is_some()
            && current.get::<PersistentVolume>().is_none()
            && cx.problems.of(&key_of(object.info(), &key)).next().is_none()
    })
}

/// Returns whether an object is older than the cluster, as after `kind create cluster`.
fn is_of_replaced_cluster(cx: &DiagramContext<'_>, object: &Object) -> bool {
    let system = cx.world.object("Namespace", &Key::new("", "kube-system"));
    system.is_some_and(|system| object.meta().creation_timestamp < system.meta().creation_timestamp)
}

/// Returns the claim that a deleted volume was bound to, if its files were deleted with it.
fn claim_of_lost_data(cx: &DiagramContext<'_>, object: &Object) -> Option<ChangedObject> {
    let volume = object.get::<PersistentVolume>().filter(|volume| has_lost_files(cx, volume))?;
    let claim = volume.spec.claim_ref.as_ref()?;
    let key = Key::new(claim.namespace.clone(), claim.name.clone());
    Some(ChangedObject { kind: "PersistentVolumeClaim", key })
}

/// Returns a name, with its namespace unless that is `default`.
fn name(key: &Key) -> String {
    if key.namespace == "default" { key.name.to_string() } else { key.to_string() }
}

/// Returns how many distinct names there are, counting to three at most, and the first two.
fn first_two(names: impl Iterator<Item = String>) -> Option<(usize, String, String)> {
    let mut distinct: Vec<String> = Vec::new();
    for name in names {
        if !distinct.contains(&name) {
            distinct.push(name);
        }
        if distinct.len() == 3 {
            break;
        }
    }

    let count = distinct.len();
    let mut names = distinct.into_iter();
    Some((count, names.next()?, names.next().unwrap_or_default()))
}
