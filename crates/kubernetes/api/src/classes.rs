//! Finds the default StorageClass.

use crate::storage::v1::StorageClass;

/// The annotations that mark a default StorageClass: the current one and the beta one.
pub const DEFAULT: [&str; 2] = [
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
];
/// The beta annotation that PVCs used before `storageClassName` existed.
pub const CLASS_BETA: &str = "volume.beta.kubernetes.io/storage-class";

/// Returns the default StorageClass. If there are several, the newest wins, then the first by name.
pub fn default_class<'a>(
    classes: impl Iterator<Item = &'a StorageClass>,
) -> Option<&'a StorageClass> {
    let is_default = |class: &&StorageClass| {
        let notes = &class.metadata.annotations;
        DEFAULT.iter().any(|key| notes.text(key) == Some("true"))
    };
    classes.filter(is_default).min_by_key(|class| {
        let age = class.metadata.creation_timestamp.map(|at| -at.unix_seconds());
        (age, class.metadata.name.clone())
    })
}
