//! The DefaultStorageClass admission plugin: assigns the default class to PVCs without one.
//!
//! Upstream: `plugin/pkg/admission/storage/storageclass/setdefault/admission.go`.

use std::sync::Arc;

use api::classes::{CLASS_BETA, default_class};
use api::core::v1::PersistentVolumeClaim;
use api::object::{Kind, Object};
use api::storage::v1::StorageClass;

use crate::ApiServer;
use crate::registry;

/// Sets the StorageClass of a new PVC.
pub(super) fn admit(server: &ApiServer, object: &mut Object) {
    let Some(claim) = object.get::<PersistentVolumeClaim>() else { return };
    if claim.spec.storage_class_name.is_some()
        || claim.metadata.annotations.contains_key(CLASS_BETA)
        || !claim.metadata.uid.is_empty()
    {
        return;
    }

    let row = registry::of(StorageClass::INFO).expect("registered");
    let classes = server.objects(row, "").filter_map(|object| object.get::<StorageClass>());
    let best = default_class(classes);
    let Some(name) = best.map(|class| class.metadata.name.clone()) else { return };
    if let Some(claim) = object.edit_as::<PersistentVolumeClaim>() {
        Arc::make_mut(&mut claim.spec).storage_class_name = Some(name);
    }
}
