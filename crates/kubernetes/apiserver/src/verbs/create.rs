//! The `create` verb.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go` and
//! `staging/src/k8s.io/apiserver/pkg/registry/rest/create.go`.

use std::sync::Arc;

use api::core::v1::Namespace;
use api::object::{Kind, Object};
use api::wire::{already_exists, failure};
use base::Str;

use crate::errors::{self, Refusal};
use crate::object_fields;
use crate::registry::{self, Row};
use crate::stages::{Check, Stage};
use crate::validation::warnings;
use crate::{ApiServer, Write, admission, defaults, storage, validation};

/// The longest prefix of a generated name; five random characters follow.
const GENERATED_PREFIX_MAX: usize = 58;
/// The maximum number of attempts to generate an unused name.
const GENERATE_TRIES: usize = 8;

impl ApiServer {
    /// Stores a new object.
    pub(crate) fn create(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        namespace: &str,
        mut object: Object,
    ) -> Result<Object, Refusal> {
        if !row.verbs.contains(&"create") {
            return Err(errors::method_not_supported(row.info, "create"));
        }
        settle_namespace(row, namespace, &mut object)?;
        super::dedup_owners(write, &mut object);
        self.report_name(&object);

        // Reviews, such as TokenReview, are answered but never stored.
        if let Some(answer) = row.virtual_create {
            defaults::apply(&mut object);
            let field_errors = validation::create(&object, &write.validation());
            self.conclude_validation(row, &object, &field_errors)?;
            crate::managed::on_create(write, row, &mut object);
            answer(self, &mut object, write.now, &write.user)?;
            return Ok(object);
        }

        write.labels_defaulted = object.meta().labels.is_empty();
        // A mutating policy or webhook may treat each replica differently.
        let submitted = admission::SpecMemo::capture(&object).filter(|_| !self.dynamic.mutates());
        let is_cached = self.admit_new(write, row, &mut object, submitted.as_ref())?;

        self.report_check(Check::Escalation, self.check_escalation(write, row, None, &object))?;
        self.set_server_fields(write, row, &mut object)?;

        // Cluster IPs and node ports are allocated before validation, and returned if it fails.
        let pools = Arc::clone(&self.services);
        if let Some(reserve) = row.reserve {
            reserve(self, &mut object, None, write.dry_run)?;
        }
        if let Err(refusal) = self.check_new(write, row, &object, is_cached) {
            self.services = pools;
            return Err(refusal);
        }

        if !is_cached {
            self.pods.learn(submitted, &object);
        }
        if write.is_converted {
            return self.put_converted(write, row, &object);
        }
        if let Some(custom) = row.custom.filter(|_| row.resets_status) {
            // Upstream applies the defaults of the status when it reads the object back.
            custom.default(&mut object);
        }

        if write.dry_run {
            return Ok(object);
        }
        self.put(write, row, None, object)
    }

    /// Applies the defaults and mutating admission to a new object, or the cached result of both.
    /// Returns whether that was cached.
    fn admit_new(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        object: &mut Object,
        submitted: Option<&admission::SubmittedSpec>,
    ) -> Result<bool, Refusal> {
        let mut before = self.is_reporting().then(|| object.clone());
        let is_cached = self.recall(object, submitted);

        let admitted = if is_cached {
            // The cached spec has its defaults, which aren't admission's doing.
            if let Some(before) = &mut before {
                defaults::apply(before);
                (row.settle)(before);
            }
            admission::pod_topology_labels::admit(self, object);
            admission::gate(self, write, row, object)
        } else {
            defaults::apply(object);
            (row.settle)(object);
            if let Some(custom) = row.custom {
                custom.default(object);
            }
            crate::managed::on_create(write, row, object);

            before = before.map(|_| object.clone());
            admission::admit_create(self, write, row, object)
        };

        self.report_stage(Stage::MutatingAdmission, row.info, admitted)?;
        self.report_mutation(before, object);
        Ok(is_cached)
    }

    /// Sets the server-controlled fields of a new object.
    fn set_server_fields(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        object: &mut Object,
    ) -> Result<(), Refusal> {
        // A request that is submitted again keeps the UID and name that its webhooks have seen.
        let is_reviewed = write.is_request && self.webhook_calls.sends_reviews;
        let reviewed = self.webhook_calls.created.clone().filter(|_| is_reviewed);
        let (uid, reviewed_name) = reviewed.unzip();
        let uid = uid.unwrap_or_else(|| self.rng.uuid().into());
        if object.name().is_empty() && !object.meta().generate_name.is_empty() {
            let (name, is_unused) = match reviewed_name {
                Some(name) => (name, false),
                None => self.generate_name(row, object),
            };
            object.edit().meta_mut().name = name;
            write.generated = is_unused;
        }
        if is_reviewed {
            self.webhook_calls.created = Some((uid.clone(), object.name().clone()));
        }

        {
            let meta = object.edit().meta_mut();
            meta.deletion_timestamp = None;
            meta.deletion_grace_period_seconds = None;
            meta.self_link = Str::new();
            meta.generation = i64::from(row.generation);
        }
        storage::stamp_created(object, uid, write.now);

        let has_status = object_fields::part(object, "status").is_some();
        if has_status && row.resets_status {
            object_fields::clear_field(object, "status");
        }
        if write.is_http {
            write.warnings.extend(warnings::apparmor_annotations(object));
        }
        (row.prepare_create)(object, &write.cx());
        Ok(())
    }

    /// Generates a name from `generateName` and returns whether it is unused. Gives up after a few
    /// attempts, as upstream does.
    fn generate_name(&mut self, row: &Row, object: &Object) -> (Str, bool) {
        let prefix = &object.meta().generate_name;
        let mut prefix_len = prefix.len().min(GENERATED_PREFIX_MAX);
        while !prefix.is_char_boundary(prefix_len) {
            prefix_len -= 1;
        }

        let mut name = Str::new();
        for _ in 0..GENERATE_TRIES {
            let suffix = self.names.suffix(object.namespace(), &prefix[..prefix_len]);
            name = base::text::concat(&[&prefix[..prefix_len], &suffix]);
            if self.stored(row, object.namespace(), &name).is_none() {
                return (name, true);
            }
        }
        (name, false)
    }

    fn check_new(
        &mut self,
        write: &mut Write,
        row: &'static Row,
        object: &Object,
        is_cached: bool,
    ) -> Result<(), Refusal> {
        let cx = self.validation(write);
        let field_errors = match is_cached {
            true => validation::metadata(object, &cx),
            false => match row.custom {
                Some(custom) => {
                    let mut field_errors = validation::metadata(object, &cx);
                    field_errors.extend(custom.validate(object, None, &mut write.warnings));
                    field_errors
                }
                None => validation::create(object, &cx),
            },
        };
        self.conclude_validation(row, object, &field_errors)?;
        if write.is_http {
            write.warnings.extend(warnings::of_write(object, None, write.subresource));
        }

        let storable = self.check_storable(write, row, object);
        if storable.is_ok() {
            self.usage.check(None, object)?;
        } else if write.refuses_conflicts_early() {
            return self.report_stage(Stage::Storage, row.info, storable);
        }

        write.is_unstorable = storable.is_err();
        let admitted = admission::validate_create(self, write, row, object, is_cached);
        self.report_stage(Stage::ValidatingAdmission, row.info, admitted)?;
        storable.or_else(|refusal| self.report_stage(Stage::Storage, row.info, Err(refusal)))
    }

    /// Returns the error with which storage refuses a new object, if it does.
    fn check_storable(&self, write: &Write, row: &Row, object: &Object) -> Result<(), Refusal> {
        // A non-numeric resourceVersion is ignored.
        let version = object.meta().resource_version.parse().unwrap_or(0u64);
        if !write.dry_run && version != 0 {
            let text = "resourceVersion should not be set on objects to be created";
            return Err(failure(500, "", text));
        }
        if !write.generated && self.stored(row, object.namespace(), object.name()).is_some() {
            return Err(already_exists(row.info, object.name()));
        }
        Ok(())
    }

    /// Returns the Namespace, if it exists.
    pub(crate) fn namespace(&self, name: &str) -> Option<&Namespace> {
        let row = registry::of(Namespace::INFO)?;
        self.stored(row, "", name)?.get::<Namespace>()
    }
}

/// Reconciles the object's namespace with the request's. Cluster-scoped objects have none.
fn settle_namespace(row: &Row, namespace: &str, object: &mut Object) -> Result<(), Refusal> {
    if !row.info.namespaced {
        if !object.namespace().is_empty() {
            object.edit().meta_mut().namespace = Str::new();
        }
        return Ok(());
    }

    if object.namespace().is_empty() {
        object.edit().meta_mut().namespace = base::intern(namespace);
    } else if !namespace.is_empty() && *object.namespace() != *namespace {
        return Err(errors::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        ));
    }
    Ok(())
}
