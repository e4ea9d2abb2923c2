//! The `scale` subresource, shared by all scalable kinds.
//!
//! Upstream: `pkg/registry/apps/deployment/storage/storage.go`.

use std::sync::Arc;

use api::apps::v1::{Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v1::{Scale, ScaleSpec, ScaleStatus};
use api::codec::Decode;
use api::core::v1::ReplicationController;
use api::meta::v1::ObjectMeta;
use api::object::{Kind, Object};
use api::selector::Selector;
use api::wire::{Answer, MODIFIED, Patch, Reply, Subresource, conflict, not_found};
use base::Str;

use crate::admission::dynamic::Attributes;
use crate::errors::{self, Refusal, field_error};
use crate::registry::{self, Row};
use crate::stages::Stage;
use crate::verbs;
use crate::{ApiServer, Write};

/// Stands for the replicas of a custom object that has none, to detect a patch that doesn't set them.
const UNSET_REPLICAS: i32 = i32::MIN;

/// Reads the scale.
pub(super) fn get(
    server: &mut ApiServer,
    write: &Write,
    row: &Row,
    namespace: &str,
    name: &str,
) -> Reply {
    let object = server.load(write, row, namespace, name)?;
    let object = object.ok_or_else(|| not_found(row.info, name))?;
    if let Some(path) = row.custom.and_then(|custom| custom.missing_replicas_path(&object)) {
        return Err(errors::internal(&format!("the spec replicas field {path:?} does not exist")));
    }

    Ok(Answer::Object(Object::new(scale_of(&object)), false))
}

/// Sets the number of replicas.
pub(super) fn update(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    namespace: &str,
    name: &str,
    submitted: &Object,
) -> Reply {
    let Some(scale) = submitted.get::<Scale>() else {
        return Err(errors::bad_request("expected input object type to be Scale"));
    };
    let Some(old) = server.load(write, row, namespace, name)? else {
        return Err(not_found(row.info, name));
    };

    if !scale.metadata.name.is_empty() && scale.metadata.name != name {
        return Err(errors::bad_request(format!(
            "the name of the object ({}) does not match the name on the URL ({name})",
            scale.metadata.name
        )));
    }
    // A custom object's replicas are validated with the object.
    if row.custom.is_none() {
        check(name, scale)
            .or_else(|refusal| server.report_stage(Stage::Validation, row.info, Err(refusal)))?;
    }
    let version = &scale.metadata.resource_version;
    if !version.is_empty() && *version != old.meta().resource_version {
        return Err(conflict(row.info, name, MODIFIED));
    }

    // Policies and webhooks see the Scale, not the object behind it.
    let mut replicas = scale.spec.replicas;
    if server.has_dynamic_admission(write, row.info) {
        let before = scale_of(&old);
        let after = Object::new(Scale { spec: scale.spec.clone(), ..before.clone() });
        let request = Attributes::new(write, row, Some(&Object::new(before)), Some(&after));
        let admitted = server.admit_dynamically(write, request)?;
        replicas = admitted
            .as_ref()
            .and_then(Object::get::<Scale>)
            .map_or(replicas, |scale| scale.spec.replicas);
    }

    let mut new = old.clone();
    match row.custom {
        Some(custom) => custom.set_replicas(&mut new, replicas),
        None => set_replicas(&mut new, replicas),
    }
    let inner = &mut Write { subresource: Subresource::None, is_request: false, ..write.clone() };
    let stored = server.replace(inner, row, old, new)?;
    Ok(Answer::Object(Object::new(scale_of(&stored)), false))
}

/// Applies a patch to the Scale object and updates the replicas.
pub(super) fn patch(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    namespace: &str,
    name: &str,
    patch: Patch,
) -> Reply {
    let old = server.load(write, row, namespace, name)?.ok_or_else(|| not_found(row.info, name))?;
    let missing_path = row.custom.and_then(|custom| custom.missing_replicas_path(&old));
    let mut before = scale_of(&old);
    if missing_path.is_some() {
        Arc::make_mut(&mut before.spec).replicas = UNSET_REPLICAS;
    }

    let document = Object::new(before).to_json();
    let changed = match patch {
        Patch::Apply { body, .. } => api::patch::merge::apply(document, &body)
            .map_err(|e| errors::bad_request(e.to_string()))?,
        other => verbs::patched(Scale::INFO, &document, other)?,
    };

    let mut cx = Decode::new();
    let scale = Object::decode(Scale::INFO, changed, &mut cx);
    if let Some(error) = cx.error {
        return Err(errors::bad_request(error));
    }
    if let Some(path) = missing_path
        && scale.get::<Scale>().is_some_and(|scale| scale.spec.replicas == UNSET_REPLICAS)
    {
        return Err(errors::bad_request(format!(
            "the spec replicas field {path:?} cannot be empty"
        )));
    }

    update(server, write, row, namespace, name, &scale)
}

fn check(name: &str, scale: &Scale) -> Result<(), Refusal> {
    if scale.spec.replicas >= 0 {
        return Ok(());
    }
    let text =
        format!("Invalid value: {}: must be greater than or equal to 0", scale.spec.replicas);
    let error = field_error("FieldValueInvalid", "spec.replicas", text);
    Err(errors::invalid(Scale::INFO, name, &[error]))
}

fn set_replicas(object: &mut Object, replicas: i32) {
    if let Some(deployment) = object.edit_as::<Deployment>() {
        Arc::make_mut(&mut deployment.spec).replicas = Some(replicas);
    } else if let Some(set) = object.edit_as::<ReplicaSet>() {
        Arc::make_mut(&mut set.spec).replicas = Some(replicas);
    } else if let Some(set) = object.edit_as::<StatefulSet>() {
        Arc::make_mut(&mut set.spec).replicas = Some(replicas);
    } else if let Some(controller) = object.edit_as::<ReplicationController>() {
        Arc::make_mut(&mut controller.spec).replicas = Some(replicas);
    }
}

/// Builds the Scale of a scalable object.
pub(crate) fn scale_of(object: &Object) -> Scale {
    let selector_text = |selector: &api::meta::v1::LabelSelector| {
        Str::from(Selector::of(selector).unwrap_or_default().to_string())
    };
    let (desired, current, selector) = if let Some(deployment) = object.get::<Deployment>() {
        let selector = selector_text(&deployment.spec.selector);
        (deployment.spec.replicas, deployment.status.replicas, selector)
    } else if let Some(set) = object.get::<ReplicaSet>() {
        (set.spec.replicas, set.status.replicas, selector_text(&set.spec.selector))
    } else if let Some(set) = object.get::<StatefulSet>() {
        (set.spec.replicas, set.status.replicas, selector_text(&set.spec.selector))
    } else if let Some(controller) = object.get::<ReplicationController>() {
        let labels = Selector::from_labels(controller.spec.selector.iter());
        (controller.spec.replicas, controller.status.replicas, labels.to_string().into())
    } else {
        let custom = registry::of(object.info()).and_then(|row| row.custom);
        let found = custom.and_then(|custom| custom.scale_of(object));
        let (desired, current, selector) = found.unwrap_or_default();
        (Some(desired), current, Str::from(selector))
    };

    let meta = object.meta();
    Scale {
        metadata: Arc::new(ObjectMeta {
            name: meta.name.clone(),
            namespace: meta.namespace.clone(),
            uid: meta.uid.clone(),
            resource_version: meta.resource_version.clone(),
            creation_timestamp: meta.creation_timestamp,
            ..ObjectMeta::default()
        }),
        spec: Arc::new(ScaleSpec { replicas: desired.unwrap_or(0) }),
        status: Arc::new(ScaleStatus { replicas: current, selector }),
    }
}
