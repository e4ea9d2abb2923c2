//! Describes the change that put a key in a controller's queue.

use api::core::v1::{Pod, Service};
use api::wire::Trigger;
use api::{Key, KindInfo, Object};
use cluster::Cluster;
use i18n::t;
use protocol::Fact;

use crate::item::{fact, key_of, linked, short_name, title};
use crate::words::replicas;

/// The trigger of a reconcile.
pub struct Change {
    /// The object that changed, unless the trigger isn't a write that is still known.
    pub object: Option<(&'static KindInfo, Key)>,
    /// The object's short name.
    pub name: String,
    /// The event alone: `changed`.
    pub event: &'static str,
    /// The kind and the event: `ReplicaSet changed`.
    pub brief: String,
    /// What changed, as far as etcd still has the revisions: `replicas 4, was 3`.
    pub detail: String,
}

/// An object on both sides of a write. It's `None` where it didn't exist.
pub struct Versions {
    pub before: Option<Object>,
    pub after: Option<Object>,
}

impl Versions {
    /// Reads an object around a revision. Returns `None` if that is compacted.
    pub fn at(
        cluster: &Cluster,
        kind: &'static KindInfo,
        key: &Key,
        revision: i64,
    ) -> Option<Versions> {
        let read =
            |revision| cluster.server().get_at(kind, &key.namespace, &key.name, revision).ok();
        Some(Versions { before: read(revision - 1)?, after: read(revision)? })
    }

    /// Returns the event of the write, and what it changed if that has a name.
    fn describe(&self) -> (&'static str, Option<String>) {
        let is_deleted = |object: &Object| object.meta().deletion_timestamp.is_some();
        match (&self.before, &self.after) {
            (None, None) => (t!("controllers-event-changed"), None),
            (None, Some(_)) => (t!("controllers-event-created"), None),
            (Some(_), None) => (t!("controllers-event-deleted"), None),
            (Some(before), Some(after)) if is_deleted(after) && !is_deleted(before) => {
                (t!("controllers-event-deleted"), None)
            }
            (Some(before), Some(after)) => {
                (t!("controllers-event-changed"), difference(before, after))
            }
        }
    }
}

impl Change {
    /// Looks up a trigger.
    pub fn of(cluster: &Cluster, trigger: Trigger) -> Change {
        let write = match trigger {
            Trigger::Revision(revision) => cluster.server().cause_of(revision),
            _ => None,
        };
        let Some(write) = write else {
            let event = match trigger {
                Trigger::Start => t!("controllers-trigger-start"),
                Trigger::Timer => t!("controllers-trigger-timer"),
                _ => t!("controllers-trigger-unknown"),
            };
            let brief = event.to_owned();
            let detail = event.to_owned();
            return Change { object: None, name: String::new(), event, brief, detail };
        };

        let versions = Versions::at(cluster, write.kind, &write.key, write.revision);
        let (event, detail) = match (&versions, write.verb) {
            (Some(versions), _) => versions.describe(),
            (None, "create") => (t!("controllers-event-created"), None),
            (None, "delete") => (t!("controllers-event-deleted"), None),
            (None, _) => (t!("controllers-event-changed"), None),
        };

        let of_status = (write.verb == "status").then(|| t!("controllers-change-status").into());
        let object = versions.and_then(|versions| versions.after.or(versions.before));
        let pod = object.as_ref().and_then(Object::get::<Pod>);
        Change {
            object: Some((write.kind, write.key.clone())),
            name: pod.map_or_else(|| write.key.name.to_string(), short_name),
            event,
            brief: format!("{} {event}", write.kind.kind),
            detail: detail.or(of_status).unwrap_or_else(|| event.into()),
        }
    }

    /// Returns the details for a tooltip.
    pub fn facts(&self) -> Vec<Fact> {
        let object = self.object.iter().map(|(kind, key)| {
            linked(t!("controllers-fact-object"), title(kind, key), key_of(kind, key))
        });
        object.chain([fact(t!("controllers-fact-trigger"), &self.detail)]).collect()
    }
}

fn difference(before: &Object, after: &Object) -> Option<String> {
    if let (Some(was), Some(now)) = (replicas(before), replicas(after))
        && was != now
    {
        return Some(t!("controllers-change-replicas", now, was));
    }
    if let (Some(was), Some(now)) = (before.get::<Service>(), after.get::<Service>())
        && was.spec.type_ != now.spec.type_
    {
        return Some(t!("controllers-change-type", now = now.spec.type_, was = was.spec.type_));
    }

    let readiness = |object: &Object| object.get::<Pod>().map(Pod::is_ready);
    let change = match (readiness(before), readiness(after)) {
        (Some(false), Some(true)) => t!("controllers-change-ready"),
        (Some(true), Some(false)) => t!("controllers-change-not-ready"),
        _ if before.meta().labels != after.meta().labels => t!("controllers-change-labels"),
        _ if before.meta().generation != after.meta().generation => t!("controllers-change-spec"),
        _ => return None,
    };
    Some(change.into())
}
