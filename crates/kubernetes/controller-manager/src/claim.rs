//! Adopts matching orphans and releases objects that no longer match. Follows
//! `ControllerRefManager`.
//!
//! Upstream: `pkg/controller/controller_ref_manager.go`.

use api::evidence::Outcome;
use api::json::Json;
use api::meta::v1::ObjectMeta;
use api::object::{Kind, Resource};
use api::selector::Selector;
use client::owner::{controller_reference, selects};
use client::{Cx, Delta, Enqueue, Write};

/// The objects that a controller owns, and the writes needed to adopt or release them.
pub struct Claim<'a, K> {
    /// The owner's objects, ordered by name.
    pub owned: Vec<&'a K>,
    /// Adoptions and releases, to be sent at once before anything else.
    pub writes: Vec<Write>,
}

/// Returns the matching objects that `owner` already controls or will adopt.
pub fn claim<'a, K: Kind>(
    cx: &Cx<'a>,
    owner: &'a dyn Resource,
    selector: &'a Selector,
) -> Claim<'a, K> {
    claim_where(cx, owner, selector, |_| true)
}

/// Like [`claim`], but adopts and releases only the objects that pass a test.
pub fn claim_where<'a, K: Kind>(
    cx: &Cx<'a>,
    owner: &'a dyn Resource,
    selector: &'a Selector,
    may_change_owner: impl Fn(&K) -> bool,
) -> Claim<'a, K> {
    let meta = owner.meta();
    let alive = meta.deletion_timestamp.is_none();
    let all = cx.all::<K>();
    let mut claim = Claim { owned: Vec::new(), writes: Vec::new() };

    for object in all.owned_by(&meta.uid) {
        if selects(selector, object.meta()) {
            claim.owned.push(object);
        } else if alive && may_change_owner(object) {
            claim.writes.push(release(object, owner));
        }
    }

    // An owner that is being deleted must not adopt: the garbage collector would delete the orphans
    // with it.
    if !alive {
        return claim;
    }
    let count_before_adoption = claim.owned.len();
    for object in all.orphans_in(&meta.namespace) {
        if selects(selector, object.meta())
            && object.meta().deletion_timestamp.is_none()
            && may_change_owner(object)
        {
            claim.writes.push(adopt(object, owner));
            claim.owned.push(object);
        }
    }

    if claim.owned.len() > count_before_adoption {
        base::sort::by(&mut claim.owned, |a, b| a.meta().name.cmp(&b.meta().name));
    }
    claim
}

/// Makes `owner` the controller of an orphan.
fn adopt(object: &dyn Resource, owner: &dyn Resource) -> Write {
    let reference = api::Value::to_json(&controller_reference(owner));
    change_owner(object, reference)
}

/// Removes `owner` from the object's owner references.
fn release(object: &dyn Resource, owner: &dyn Resource) -> Write {
    let mut reference = Json::object();
    reference.set("$patch", Json::str("delete"));
    reference.set("uid", Json::Str(owner.meta().uid.clone()));
    let mut write = change_owner(object, reference);
    write.ignore_failure();
    write
}

fn change_owner(object: &dyn Resource, reference: Json) -> Write {
    let mut meta = Json::object();
    meta.set("ownerReferences", Json::Array(vec![reference]));
    meta.set("uid", Json::Str(object.meta().uid.clone()));
    let mut body = Json::object();
    body.set("metadata", meta);
    let mut plan = client::Plan::settled();
    plan.patch(object, body).clone()
}

/// Enqueues the owners of kind `O` affected by a change to a dependent: its current and previous
/// controllers and, for an orphan, every owner whose selector matches.
pub fn owners_of<O: Kind>(
    cx: &Cx<'_>,
    delta: &Delta,
    queue: &mut Enqueue,
    matches: impl Fn(&O, &ObjectMeta) -> bool,
) {
    let meta = delta.meta();
    let owner = meta.controller();
    let before = delta.old.as_ref().and_then(|old| old.meta().controller());
    for owner in [owner, before.filter(|before| owner != Some(before))].into_iter().flatten() {
        if is_kind::<O>(&owner.kind, &owner.api_version) {
            queue.named(meta.namespace.clone(), owner.name.clone());
        }
    }

    // Adoption becomes possible only when an orphan is new, relabeled or just released.
    if owner.is_some() || delta.deleted() {
        return;
    }
    let same_labels = delta.old.as_ref().is_some_and(|old| old.meta().labels == meta.labels);
    if same_labels && before.is_none() {
        return;
    }
    for candidate in cx.all::<O>().in_namespace(&meta.namespace) {
        if matches(candidate, meta) {
            queue.of(candidate.meta());
        }
    }
}

/// Whether a reference names the kind `O`, in whatever version of its group.
pub fn is_kind<O: Kind>(kind: &str, api_version: &str) -> bool {
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    kind == O::INFO.kind && group == O::INFO.group
}

/// Returns the outcome for a workload whose selector can't be used to claim anything.
pub fn invalid_selector(owner: &dyn Resource) -> Outcome {
    Outcome::refused(owner, "spec.selector", "InvalidSelector", "The selector is invalid or empty")
}
