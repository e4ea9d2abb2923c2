//! ControllerRevisions: the template history of StatefulSets and DaemonSets.
//!
//! Upstream: `pkg/controller/history/controller_history.go`.

use std::sync::Arc;

use api::apps::v1::ControllerRevision;
use api::codec::{Decode, Value};
use api::core::v1::PodTemplateSpec;
use api::evidence::{Detail, Outcome};
use api::hash::{controller_revision_data, controller_revision_hash};
use api::json::Json;
use api::meta::v1::ObjectMeta;
use api::object::Resource;
use api::selector::Selector;
use base::{Str, list};
use client::owner::controller_reference;
use client::{Cx, Plan};

use crate::claim;

/// Returns the outcome for a workload that keeps these outdated Pods because of the strategy OnDelete.
pub fn on_delete(owner: &dyn Resource, kept: Vec<Str>) -> Outcome {
    let message =
        "With updateStrategy OnDelete, the controller updates a Pod only after you delete it";
    Outcome::waiting(owner, "spec.updateStrategy.type", message)
        .with_detail(Detail::KeptOutdated { kept, withheld: Vec::new() })
}

/// The history entry for a template: its JSON as a patch that replaces the template.
pub fn data(template: &PodTemplateSpec) -> Json {
    controller_revision_data(&template.to_json())
}

/// The template that a history entry holds.
pub fn template(revision: &ControllerRevision) -> Option<PodTemplateSpec> {
    let mut json = revision.data.at(&["spec", "template"])?.clone();
    json.remove("$patch");
    let mut template = PodTemplateSpec::default();
    template.take(json, &mut Decode::new());
    Some(template)
}

/// The hash of a history entry.
pub fn hash_of(data: &Json, collisions: i32) -> String {
    let mut bytes = Vec::new();
    data.write(&mut bytes);
    controller_revision_hash(&bytes, Some(collisions))
}

/// Returns the revisions of `owner`, oldest first, and plans to adopt the orphans among them.
pub fn history<'a>(
    cx: &Cx<'a>,
    owner: &'a dyn Resource,
    selector: &'a Selector,
    plan: &mut Plan,
) -> Vec<&'a ControllerRevision> {
    let claimed = claim::claim::<ControllerRevision>(cx, owner, selector);
    plan.batch(claimed.writes);

    let mut revisions = claimed.owned;
    base::sort::by(&mut revisions, |a, b| {
        let order = |r: &ControllerRevision| (r.revision, r.metadata.creation_timestamp);
        order(a).cmp(&order(b)).then_with(|| a.metadata.name.cmp(&b.metadata.name))
    });
    revisions
}

/// The number that a new revision gets.
pub fn next_number(history: &[&ControllerRevision]) -> i64 {
    history.last().map_or(0, |last| last.revision).saturating_add(1)
}

/// Returns the revision that holds `data`. After a rollback, plans to make it the newest.
pub fn reuse<'a>(
    history: &[&'a ControllerRevision],
    data: &Json,
    plan: &mut Plan,
) -> Option<&'a ControllerRevision> {
    let existing = history.iter().copied().rfind(|revision| revision.data == *data)?;
    let is_newest = history.last().is_some_and(|last| last.revision == existing.revision);

    // An update would conflict with the adoption of an orphan, so that waits for the next reconcile.
    if !is_newest && existing.metadata.controller().is_some() {
        let mut new = existing.clone();
        new.revision = next_number(history);
        plan.update(new);
    }
    Some(existing)
}

/// Whether a revision with other data already has the name that this hash gives.
pub fn collides(cx: &Cx<'_>, owner: &ObjectMeta, hash: &str, data: &Json) -> bool {
    let existing = cx.revisions().named(&owner.namespace, &name(owner, hash));
    existing.is_some_and(|revision| revision.data != *data)
}

/// The name of the revision with this hash.
pub fn name(owner: &ObjectMeta, hash: &str) -> String {
    format!("{}-{hash}", owner.name)
}

/// A new revision of `owner`, labeled with its hash under `label`.
pub fn new(
    owner: &dyn Resource,
    template: &PodTemplateSpec,
    number: i64,
    label: &'static str,
    hash: &str,
) -> ControllerRevision {
    let meta = owner.meta();
    let mut labels = template.metadata.labels.clone();
    labels.insert(label, hash.into());
    ControllerRevision {
        data: data(template),
        metadata: Arc::new(ObjectMeta {
            name: name(meta, hash).into(),
            namespace: meta.namespace.clone(),
            labels,
            annotations: meta.annotations.clone(),
            owner_references: list![controller_reference(owner)],
            ..ObjectMeta::default()
        }),
        revision: number,
    }
}

/// The oldest revisions beyond the limit that nothing uses.
pub fn surplus<'a>(
    history: &[&'a ControllerRevision],
    limit: Option<i32>,
    is_in_use: impl Fn(&ControllerRevision) -> bool,
) -> Vec<&'a ControllerRevision> {
    let limit = usize::try_from(limit.unwrap_or(10)).unwrap_or(0);
    let unused: Vec<&ControllerRevision> =
        history.iter().copied().filter(|revision| !is_in_use(revision)).collect();
    let surplus = unused.len().saturating_sub(limit);
    unused.into_iter().take(surplus).collect()
}
