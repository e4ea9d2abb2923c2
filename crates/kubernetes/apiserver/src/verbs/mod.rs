//! The API verbs, one per file. They operate on storage versions, except for kinds with a
//! conversion webhook; [`crate::ApiServer::answer`] converts.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go`.
//!
//! Known deviations:
//! - A component's conflicting write is refused before the admission that upstream runs first.
//! - An object whose name is taken isn't charged to quotas. Upstream's charge lasts until a recount.
//! - The preconditions of a deletion are checked after admission, instead of before it.
//! - A Scale and the target of a connection are checked before admission, instead of after it.

mod create;
mod delete;
mod go_order;
mod patch;
mod read;
mod update;

use api::admissionregistration::v1::ValidatingAdmissionPolicy;
use api::meta::v1::OwnerReference;
use api::object::Object;
use api::wire::{Answer, Reply, Request, Subresource, Verb};

pub use go_order::FieldOrder;
pub(crate) use patch::{PatchErrorValue, decode, patch_as, patched};

use crate::errors::{self, Refusal};
use crate::registry::Row;
use crate::stages::Stage;
use crate::subresource;
use crate::validation::{self, FieldError};
use crate::{ApiServer, Write};

impl ApiServer {
    /// Sets the changes that apply to the next requests.
    pub fn set_compat(&mut self, compat: compat::Compat) {
        self.compat = compat;
    }

    /// Returns the context in which a write is validated.
    fn validation(&self, write: &Write) -> validation::Ctx {
        validation::Ctx { compat: self.compat, ..write.validation() }
    }

    /// Ends the validation stage, which refuses an object that has field errors.
    fn conclude_validation(
        &self,
        row: &Row,
        object: &Object,
        field_errors: &[FieldError],
    ) -> Result<(), Refusal> {
        let validated = match field_errors.is_empty() {
            true => Ok(()),
            false => Err(errors::invalid(row.info, object.name(), field_errors)),
        };
        self.report_stage(Stage::Validation, row.info, validated)
    }
}

/// Returns the verb's name as recorded in the ledger.
pub(crate) fn name(request: &Request) -> &'static str {
    match (&request.verb, request.subresource) {
        (_, Subresource::Binding) => "bind",
        (_, Subresource::Eviction) => "evict",
        (_, Subresource::Scale) => "scale",
        (Verb::Update(_) | Verb::Patch(_), Subresource::Status) => "status",
        (Verb::Get, _) => "get",
        (Verb::List(_), _) => "list",
        (Verb::Create(_), _) => "create",
        (Verb::Update(_), _) => "update",
        (Verb::Patch(_), _) => "patch",
        (Verb::Delete(_) | Verb::DeleteCollection(..), _) => "delete",
    }
}

/// Removes duplicate owner references and adds a warning.
///
/// For patches this runs after admission, and the warning says so.
pub(crate) fn dedup_owners(write: &mut Write, object: &mut Object) {
    let owners = &object.meta().owner_references;
    if !write.is_http || owners.len() < 2 {
        return;
    }

    let mut duplicates: Vec<&str> = Vec::new();
    let mut unique: Vec<OwnerReference> = Vec::new();
    for owner in owners.iter() {
        if unique.contains(owner) {
            duplicates.push(&owner.uid);
        } else {
            unique.push(owner.clone());
        }
    }
    if duplicates.is_empty() {
        return;
    }

    let when = if write.verb == "patch" { " after mutating admission happens" } else { "" };
    write.warnings.push(format!(
        ".metadata.ownerReferences contains duplicate entries{when}; API server dedups owner \
         references in 1.20+, and may reject such requests as early as 1.24; please fix your \
         requests; duplicate UID(s) observed: {}",
        duplicates.join(", ")
    ));
    object.edit().meta_mut().owner_references = unique.into_iter().collect();
}

/// Executes a request.
pub(crate) fn answer(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    request: Request,
) -> Reply {
    if !row.has(request.subresource) {
        return Err(errors::unknown_resource());
    }

    let Request { namespace, name, subresource, verb, .. } = request;
    match subresource {
        Subresource::None
        | Subresource::Status
        | Subresource::Resize
        | Subresource::Approval
        | Subresource::EphemeralContainers
        | Subresource::Finalize => {}
        other => return subresource::answer(server, write, row, other, &namespace, &name, verb),
    }

    // The legacy `bindings` resource predates the `pods/binding` subresource.
    if let Verb::Create(object) = &verb
        && row.info.kind == "Binding"
        && row.custom.is_none()
    {
        let name = object.name().clone();
        write.subresource = Subresource::Binding;
        return subresource::answer(
            server,
            write,
            row,
            Subresource::Binding,
            &namespace,
            &name,
            verb,
        );
    }

    let mut affected_crds = crds_affected_by(server, write, row, &verb, &name);
    let is_write = !write.dry_run && !matches!(verb, Verb::Get | Verb::List(_));
    let answer = dispatch(server, write, row, &namespace, &name, verb)?;

    if let Answer::Object(object, _) = &answer
        && is_write
        && object.get::<ValidatingAdmissionPolicy>().is_some()
    {
        server.type_check_policy(write, object.name())?;
    }
    affected_crds.extend(server.terminating_definition_of(row));
    for definition in affected_crds {
        server.settle_definition(write, &definition)?;
    }
    Ok(answer)
}

/// Returns the names of the CustomResourceDefinitions that a request may affect.
fn crds_affected_by(
    server: &ApiServer,
    write: &Write,
    row: &Row,
    verb: &Verb,
    name: &str,
) -> Vec<base::Str> {
    let writes = !write.dry_run && !matches!(verb, Verb::Get | Verb::List(_));
    if !writes || row.info.kind != "CustomResourceDefinition" {
        return Vec::new();
    }
    match verb {
        Verb::Create(object) => vec![object.name().clone()],
        Verb::DeleteCollection(..) => server.definitions.keys().cloned().collect(),
        _ => vec![name.into()],
    }
}

fn dispatch(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    namespace: &str,
    name: &str,
    verb: Verb,
) -> Reply {
    let is_read = matches!(verb, Verb::Get | Verb::List(_));
    let reply = match verb {
        Verb::Get => server.read(write, row, namespace, name).map(|o| Answer::Object(o, false)),
        Verb::List(options) if write.is_converted => {
            server.converted_page(write, row, namespace, &options).map(Answer::List)
        }
        Verb::List(options) => server.page(row, namespace, &options).map(Answer::List),
        Verb::Create(object) => {
            server.create(write, row, namespace, object).map(|o| Answer::Object(o, true))
        }
        Verb::Update(object) => server
            .update(write, row, namespace, name, object)
            .map(|(object, created)| Answer::Object(object, created)),
        Verb::Patch(patch) => server.patch(write, row, row, namespace, name, patch),
        Verb::Delete(options) => server.delete(write, row, namespace, name, &options),
        Verb::DeleteCollection(options, list) => {
            server.delete_collection(write, row, namespace, &options, &list)
        }
    };
    if is_read { server.report_stage(Stage::Storage, row.info, reply) } else { reply }
}
