//! Registry entries for `apiextensions.k8s.io` and `apiregistration.k8s.io`.
//!
//! The `custom` module serves the resources that CustomResourceDefinitions define.

use std::sync::Arc;

use api::apiextensions::v1::{CustomResourceDefinition, CustomResourceDefinitionStatus};
use api::apiregistration::v1::APIService;
use api::object::{Kind, Object};
use api::wire::Subresource;

use super::{Cx, Row};

/// The registry entries of this module's kinds.
pub static ROWS: &[Row] = &[
    Row {
        prefix: "apiextensions.k8s.io/customresourcedefinitions",
        unconditional: false,
        prepare_create,
        prepare_update,
        ..Row::with_status(CustomResourceDefinition::INFO)
    },
    Row {
        prefix: "apiregistration.k8s.io/apiservices",
        unconditional: false,
        generation: false,
        ..Row::with_status(APIService::INFO)
    },
];

fn prepare_create(object: &mut Object, _: &Cx) {
    let Some(definition) = object.edit_as::<CustomResourceDefinition>() else { return };
    let stored = definition.spec.versions.iter().filter(|version| version.storage);
    let stored_versions = stored.take(1).map(|version| version.name.clone()).collect();
    definition.status = Arc::new(CustomResourceDefinitionStatus {
        stored_versions,
        ..CustomResourceDefinitionStatus::default()
    });
}

/// Adds a new storage version to the stored versions.
fn prepare_update(new: &mut Object, _: &Object, cx: &Cx) {
    let Some(definition) = new.edit_as::<CustomResourceDefinition>() else { return };
    if let Some(version) = definition.spec.versions.iter().find(|version| version.storage)
        && cx.subresource == Subresource::None
        && !definition.status.stored_versions.contains(&version.name)
    {
        Arc::make_mut(&mut definition.status).stored_versions.push(version.name.clone());
    }
}
