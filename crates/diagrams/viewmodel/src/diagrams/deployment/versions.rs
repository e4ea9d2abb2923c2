//! Identifies a Deployment's ReplicaSets by what a rollback doesn't change.

use api::apps::v1::ReplicaSet;
use api::object::Key;

/// The annotation with the revisions that a ReplicaSet had before, the oldest first.
const HISTORY: &str = "deployment.kubernetes.io/revision-history";
/// The most characters of an image tag that is used as a label.
const TAG_MAX: usize = 12;
/// The number of characters that a label has of a template's hash.
const HASH_LEN: usize = 5;

/// Returns the revision that a ReplicaSet was created as.
pub fn first_revision(set: &ReplicaSet) -> i64 {
    let history = set.metadata.annotations.get(HISTORY);
    let first = history.and_then(|history| history.split(',').next()?.parse().ok());
    first.unwrap_or_else(|| super::revision(set))
}

/// Returns what tells a ReplicaSet from the others of `all`: its image's tag, or else the start of
/// its template's hash.
pub fn label(set: &ReplicaSet, all: &[(&Key, &ReplicaSet)]) -> String {
    if all.len() < 2 {
        return String::new();
    }

    let is_unique = all.iter().filter(|(_, other)| tag(other) == tag(set)).count() == 1;
    if is_unique && let Some(tag) = tag(set) {
        return tag.into();
    }

    let hash = set.metadata.labels.text("pod-template-hash").unwrap_or_default();
    hash.chars().take(HASH_LEN).collect()
}

fn tag(set: &ReplicaSet) -> Option<&str> {
    let image = &set.spec.template.spec.containers.first()?.image;
    let (_, tag) = image.rsplit('/').next()?.split_once(':')?;
    (tag.len() <= TAG_MAX).then_some(tag)
}
