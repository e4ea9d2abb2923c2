//! Subresources with their own logic, one per file.

mod binding;
mod eviction;
mod scale;
mod token;

use api::object::Object;
use api::wire::{Reply, Subresource, Verb};

use crate::admission::dynamic::Attributes;
use crate::errors::{self, Refusal};
use crate::registry::Row;
use crate::stages::Stage;
use crate::{ApiServer, Write};

/// Checks that the posted object names the object in the URL.
///
/// Cluster components may omit the name.
fn check_posted(
    write: &Write,
    object: &Object,
    namespace: &str,
    name: &str,
) -> Result<(), Refusal> {
    if !object.namespace().is_empty() && *object.namespace() != *namespace {
        return Err(errors::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        ));
    }
    if *object.name() == *name || (object.name().is_empty() && !write.is_http) {
        return Ok(());
    }
    let kind = object.info().kind;
    Err(errors::bad_request(format!("name in URL does not match name in {kind} object")))
}

/// Handles a request to a subresource.
pub(crate) fn answer(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    subresource: Subresource,
    namespace: &str,
    name: &str,
    mut verb: Verb,
) -> Reply {
    if let Verb::Create(object) = &mut verb
        && server.has_dynamic_admission(write, row.info)
    {
        let mut request = Attributes::new(write, row, None, Some(object));
        request.namespace = namespace.into();
        request.name = name.into();
        *object = server.admit_dynamically(write, request)?.expect("mutations keep the object");
    } else if matches!(verb, Verb::Create(_)) {
        // No built-in plugin objects to these requests.
        server.report(|report| {
            report.pass(Stage::MutatingAdmission);
            report.pass(Stage::ValidatingAdmission);
        });
    }

    match (subresource, verb) {
        (Subresource::Scale, Verb::Get) => scale::get(server, write, row, namespace, name),
        (Subresource::Scale, Verb::Update(object)) => {
            scale::update(server, write, row, namespace, name, &object)
        }
        (Subresource::Scale, Verb::Patch(patch)) => {
            scale::patch(server, write, row, namespace, name, patch)
        }
        (Subresource::Binding, Verb::Create(object)) => {
            binding::create(server, write, row, namespace, name, &object)
        }
        (Subresource::Eviction, Verb::Create(object)) => {
            eviction::create(server, write, row, namespace, name, &object)
        }
        (Subresource::Token, Verb::Create(object)) => {
            token::create(server, write, row, namespace, name, object)
        }
        _ => Err(errors::method_not_supported(row.info, "this verb")),
    }
}
