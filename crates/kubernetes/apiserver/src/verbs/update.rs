//! The `update` verb, for objects, their status and some other subresources.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go` and
//! `staging/src/k8s.io/apiserver/pkg/registry/rest/update.go`.

use std::sync::Arc;

use api::core::v1::{Container, Namespace, Pod};
use api::object::Object;
use api::wire::{MODIFIED, Subresource, conflict, failure, not_found};
use base::{Str, lit};

use crate::errors::{self, Refusal};
use crate::object_fields;
use crate::registry::Row;
use crate::stages::{Check, Stage};
use crate::validation::warnings;
use crate::{ApiServer, Write, admission, defaults, validation};

impl ApiServer {
    /// Replaces an object. Returns the stored object and whether the request created it.
    pub(crate) fn update(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        namespace: &str,
        name: &str,
        mut object: Object,
    ) -> Result<(Object, bool), Refusal> {
        if !row.verbs.contains(&"update") {
            return Err(errors::method_not_supported(row.info, "update"));
        }

        settle_identity(write, row, namespace, name, &mut object)?;
        super::dedup_owners(write, &mut object);

        let Some(old) = self.load(write, row, namespace, name)? else {
            // An update with a UID refers to a deleted object. HTTP clients get a UID conflict;
            // components get NotFound.
            if write.is_http {
                check_uid(row, (namespace, name), &object.meta().uid, "")?;
            }
            if !row.create_on_update || write.subresource != Subresource::None {
                return Err(not_found(row.info, name));
            }
            return self.create(write, row, namespace, object).map(|object| (object, true));
        };

        self.replace(write, row, old, object).map(|object| (object, false))
    }

    /// Returns the field manager of the object's most recent write.
    fn last_writer(&self, object: &Object) -> Str {
        let revision = object.meta().resource_version.parse().ok();
        let record = revision.and_then(|revision| self.cause_of(revision));
        match record.map(|record| record.cause.actor.split('/').next().unwrap_or_default()) {
            None => lit!("unknown"),
            Some(actor) if actor.ends_with("-controller") => lit!("kube-controller-manager"),
            Some(actor) => actor.into(),
        }
    }

    /// Replaces `old`, which is the stored state, by `new` through the write's subresource.
    pub(crate) fn replace(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        old: Object,
        mut new: Object,
    ) -> Result<Object, Refusal> {
        let version_check = check_version(row, &old, &new);
        if write.refuses_conflicts_early() {
            version_check.clone()?;
        }

        // The schema or the storage version of a custom kind may have changed, in which case the
        // object is rewritten.
        let is_current = |stored: &Object| std::ptr::eq(stored.info(), row.storage().info);
        let outdated = row.custom.is_some()
            && !self.stored(row, old.namespace(), old.name()).is_some_and(is_current);
        let old = if outdated { row.present(&old, row.info) } else { old };
        if write.subresource != Subresource::Status {
            defaults::apply(&mut new);
            (row.settle)(&mut new);
        }
        if let Some(custom) = row.custom {
            custom.default(&mut new);
        }

        keep_server_fields(&old, &mut new);
        keep_unwritten_fields(row, write.subresource, &old, &mut new);
        crate::managed::on_update(write, row, &old, &mut new, &|| self.last_writer(&old));

        let before = self.is_reporting().then(|| new.clone());
        let admitted = admission::admit_update(self, write, row, &old, &mut new);
        self.report_stage(Stage::MutatingAdmission, row.info, admitted)?;
        self.report_mutation(before, &new);
        if self.dynamic.mutates() {
            // A policy or webhook must not change what the client couldn't.
            keep_server_fields(&old, &mut new);
            keep_unwritten_fields(row, write.subresource, &old, &mut new);
        }

        self.report_check(Check::Escalation, self.check_escalation(write, row, Some(&old), &new))?;
        version_check?;
        (row.prepare_update)(&mut new, &old, &write.cx());
        bump_generation(row, write.subresource, &old, &mut new);
        let pools = Arc::clone(&self.services);
        if let Some(reserve) = row.reserve
            && write.subresource == Subresource::None
        {
            reserve(self, &mut new, Some(&old), write.dry_run)?;
        }

        if let Err(refusal) = self.check_change(write, row, &old, &new) {
            // Roll back any allocations and releases.
            self.services = pools;
            return Err(refusal);
        }

        // An update that changes nothing isn't stored. It causes no watch event, so a controller
        // that writes the same status again doesn't wake itself.
        if new.meta().resource_version != old.meta().resource_version {
            new.edit().meta_mut().resource_version = old.meta().resource_version.clone();
        }
        if (new == old || crate::managed::only_times_differ(&old, &new)) && !outdated {
            return Ok(old);
        }
        if write.dry_run && write.is_converted {
            return self.put_converted(write, row, &new);
        }
        if write.dry_run {
            return Ok(new);
        }

        // Removing the last finalizer completes a deletion, with no second delete request.
        if should_delete(&old, &new) {
            let final_state = new.clone();
            self.remove(write, row, &old)?;
            return Ok(final_state);
        }
        self.put(write, row, Some(&old), new)
    }

    fn check_change(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        old: &Object,
        new: &Object,
    ) -> Result<(), Refusal> {
        let field_errors = match row.custom {
            Some(custom) => {
                let mut field_errors = validation::metadata(new, &write.validation());
                field_errors.extend(custom.validate(new, Some(old), &mut write.warnings));
                field_errors
            }
            None => validation::update(new, old, &self.validation(write)),
        };
        self.conclude_validation(row, new, &field_errors)?;

        if write.is_http {
            write.warnings.extend(warnings::of_write(new, Some(old), write.subresource));
        }
        self.usage.check(Some(old), new)?;
        let admitted = admission::validate_update(self, write, row, old, new);
        self.report_stage(Stage::ValidatingAdmission, row.info, admitted)
    }
}

/// Checks the object's name and namespace against the URL, and fills in those that may be omitted.
fn settle_identity(
    write: &Write,
    row: &Row,
    namespace: &str,
    name: &str,
    object: &mut Object,
) -> Result<(), Refusal> {
    if object.name() != name {
        if !object.name().is_empty() {
            return Err(errors::bad_request(format!(
                "the name of the object ({}) does not match the name on the URL ({name})",
                object.name()
            )));
        }
        if write.is_http {
            return Err(errors::bad_request(format!(
                "the name of the object ({name} based on URL) was undeterminable: name must be provided"
            )));
        }
        object.edit().meta_mut().name = name.into();
    }

    if row.info.namespaced && object.namespace().is_empty() {
        object.edit().meta_mut().namespace = namespace.into();
    } else if row.info.namespaced && *object.namespace() != *namespace {
        return Err(errors::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        ));
    }
    Ok(())
}

/// Checks that the resourceVersion and UID, if given, match the stored object.
fn check_version(row: &Row, old: &Object, new: &Object) -> Result<(), Refusal> {
    let submitted = &new.meta().resource_version;
    let stored = &old.meta().resource_version;
    if submitted.is_empty() || submitted == "0" {
        if !row.unconditional {
            let error = errors::field_error(
                "FieldValueInvalid",
                "metadata.resourceVersion",
                "Invalid value: 0: must be specified for an update",
            );
            return Err(errors::invalid_resource(row.info, new.name(), &error));
        }
    } else if submitted != stored {
        if submitted.parse::<u64>().is_err() {
            let quoted = crate::go_quoted(submitted);
            let text = format!("strconv.ParseUint: parsing {quoted}: invalid syntax");
            return Err(failure(500, "", text));
        }
        return Err(conflict(row.info, new.name(), MODIFIED));
    }

    check_uid(row, (old.namespace(), old.name()), &new.meta().uid, &old.meta().uid)
}

/// Checks that the UID, if given, matches the stored object's, which is empty for a deleted object.
fn check_uid(
    row: &Row,
    (namespace, name): (&str, &str),
    submitted: &str,
    stored: &str,
) -> Result<(), Refusal> {
    if submitted.is_empty() || submitted == stored {
        return Ok(());
    }
    let why = format!(
        "StorageError: invalid object, Code: 4, Key: {}, ResourceVersion: 0, AdditionalErrorMsg: \
         Precondition failed: UID in precondition: {submitted}, UID in object meta: {stored}",
        row.key(namespace, name)
    );
    Err(conflict(row.info, name, &why))
}

/// Preserves server-controlled metadata that an update omits or may not change.
fn keep_server_fields(old: &Object, new: &mut Object) {
    let old = old.meta();
    // Metadata that stays shared with the stored object is quick to validate and compare.
    if Arc::ptr_eq(old, new.meta()) && old.self_link.is_empty() {
        return;
    }

    let meta = new.edit().meta_mut();
    if meta.uid.is_empty() {
        meta.uid = old.uid.clone();
    }
    if meta.creation_timestamp.is_none() {
        meta.creation_timestamp = old.creation_timestamp;
    }
    if meta.deletion_timestamp.is_none() {
        meta.deletion_timestamp = old.deletion_timestamp;
    }
    if meta.deletion_grace_period_seconds.is_none() {
        meta.deletion_grace_period_seconds = old.deletion_grace_period_seconds;
    }
    meta.generation = old.generation;
    meta.self_link = Str::new();
}

/// Keeps the spec unchanged on a status update, and the status unchanged on a spec update.
fn keep_unwritten_fields(row: &Row, subresource: Subresource, old: &Object, new: &mut Object) {
    let has_status_subresource = row.has(Subresource::Status);
    match subresource {
        Subresource::Status | Subresource::Approval => {
            let fields = old.resource().schema().fields;
            for field in fields.iter().filter(|f| f.name != "metadata" && f.name != "status") {
                object_fields::copy_field(new, old, field.name);
            }
        }
        Subresource::EphemeralContainers | Subresource::Resize => {
            object_fields::copy_field(new, old, "status");
        }
        _ if has_status_subresource => object_fields::copy_field(new, old, "status"),
        _ => {}
    }

    if subresource == Subresource::Resize
        && let (Some(pod), Some(old_pod)) = (new.edit_as::<Pod>(), old.get::<Pod>())
    {
        keep_all_but_resources(pod, old_pod);
    }
    if subresource == Subresource::EphemeralContainers
        && let (Some(pod), Some(old_pod)) = (new.edit_as::<Pod>(), old.get::<Pod>())
    {
        // Only the ephemeral containers are taken from the new spec.
        let containers = pod.spec.ephemeral_containers.clone();
        pod.spec = old_pod.spec.clone();
        if pod.spec.ephemeral_containers != containers {
            pod.spec.edit().ephemeral_containers = containers;
        }
    }
}

/// Drops everything from a resize but the resources and the resize policies.
fn keep_all_but_resources(pod: &mut Pod, old: &Pod) {
    let submitted = pod.spec.clone();
    let names = |list: &[Container]| {
        list.iter().map(|container| container.name.clone()).collect::<Vec<_>>()
    };
    // Validation reports containers that were added, removed or reordered.
    if names(&submitted.containers) != names(&old.spec.containers)
        || names(&submitted.init_containers) != names(&old.spec.init_containers)
    {
        return;
    }

    pod.spec = old.spec.clone();
    let spec = pod.spec.edit();
    spec.resources = submitted.resources.clone();
    let containers = spec.containers.iter_mut().chain(&mut spec.init_containers);
    for (container, submitted) in
        containers.zip(submitted.containers.iter().chain(&submitted.init_containers))
    {
        container.resources = submitted.resources.clone();
        container.resize_policy = submitted.resize_policy.clone();
    }

    let metadata = Arc::make_mut(&mut pod.metadata);
    metadata.labels = old.metadata.labels.clone();
    metadata.annotations = old.metadata.annotations.clone();
}

fn bump_generation(row: &Row, subresource: Subresource, old: &Object, new: &mut Object) {
    if !row.generation || matches!(subresource, Subresource::Status | Subresource::Approval) {
        return;
    }

    // Without a status subresource, a custom resource's status is a field like any other.
    let status_counts = row.custom.is_some() && !row.has(Subresource::Status);
    let status_changed = || {
        let old_status = object_fields::part(old, "status");
        let new_status = object_fields::part(new, "status");
        old_status.map(api::Value::to_json) != new_status.map(api::Value::to_json)
    };
    let other_fields_changed = (status_counts && status_changed())
        || row.generation_annotations && old.meta().annotations != new.meta().annotations;
    if other_fields_changed || !object_fields::same_desired_state(old, new) {
        new.edit().meta_mut().generation = old.meta().generation + 1;
    }
}

/// Returns whether an update removes the last finalizer of an object that is being deleted.
pub(crate) fn should_delete(old: &Object, new: &Object) -> bool {
    let old_meta = old.meta();
    let new_meta = new.meta();
    if old_meta.deletion_timestamp.is_none() || !new_meta.finalizers.is_empty() {
        return false;
    }
    if let Some(namespace) = new.get::<Namespace>() {
        return namespace.spec.finalizers.is_empty();
    }
    old_meta.deletion_grace_period_seconds.is_none_or(|seconds| seconds == 0)
}
