//! Dynamic admission: ValidatingAdmissionPolicy, MutatingAdmissionPolicy and admission webhooks.
//!
//! Known deviations:
//! - A change to a policy, binding, parameter or webhook configuration takes effect immediately.
//!   Upstream's caches lag by up to a second.
//! - There is no audit log, so the `Audit` action and audit annotations leave no trace.

mod attributes;
mod config;
pub(crate) mod environment;
mod evaluation;
mod matching;
mod mutating;
mod params;
mod review;
mod type_checking;
mod validating;
mod versions;
mod webhook;
mod webhook_client;
pub(crate) mod webhook_rules;

use api::{KindInfo, Object};
use base::Str;

use super::plugins::Plugin;
use crate::errors::Refusal;
use crate::stages::Stage;
use crate::{ApiServer, Write};

pub(crate) use attributes::{Attributes, Operation};
pub(crate) use config::Config;
pub(crate) use webhook_client::{ReviewResponse, ca_bundle, injected_ca_assumption};
pub use webhook_client::{WebhookCall, WebhookCalls, WebhookResult};

/// The mutating policies and webhooks that have run, each with the object as it left it.
type Invocations = Vec<([Str; 2], Option<Object>)>;

/// Returns whether a policy or webhook runs in this pass. In the second pass, it does only if it
/// asks for that and the object has changed since.
fn is_due(
    earlier: Option<&Invocations>,
    key: &[Str; 2],
    reinvokes: bool,
    request: &Attributes,
) -> bool {
    earlier.is_none_or(|earlier| {
        reinvokes && earlier.iter().any(|(known, output)| known == key && *output != request.object)
    })
}

impl ApiServer {
    /// Returns whether a request for a kind has to pass dynamic admission.
    pub(crate) fn has_dynamic_admission(&self, write: &Write, kind: &KindInfo) -> bool {
        write.is_request && self.dynamic.may_match(kind)
    }

    /// Runs the mutating policies and then the mutating webhooks.
    ///
    /// If they change the object, the whole chain runs once more, starting with `built_in`.
    pub(crate) fn mutate_dynamically(
        &mut self,
        write: &mut Write,
        request: &mut Attributes,
        built_in: &dyn Fn(&mut ApiServer, &Write, &mut Object) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let original = request.object.clone();
        let invoked = self.mutation_pass(write, request, None)?;
        if request.object != original
            && let Some(object) = &mut request.object
        {
            built_in(self, write, object)?;
            self.mutation_pass(write, request, Some(&invoked))?;
        }
        Ok(())
    }

    fn mutation_pass(
        &mut self,
        write: &mut Write,
        request: &mut Attributes,
        earlier: Option<&Invocations>,
    ) -> Result<Invocations, Refusal> {
        let mut invoked = Invocations::new();
        if self.admits(Plugin::MutatingAdmissionPolicy) {
            mutating::admit(self, write, request, earlier, &mut invoked)?;
        }
        if self.admits(Plugin::MutatingAdmissionWebhook) {
            webhook::mutate(self, write, request, earlier, &mut invoked)?;
        }
        Ok(invoked)
    }

    /// Runs the validating policies and then the validating webhooks.
    pub(crate) fn validate_dynamically(
        &mut self,
        write: &mut Write,
        request: &Attributes,
    ) -> Result<(), Refusal> {
        if self.admits(Plugin::ValidatingAdmissionPolicy) {
            validating::admit(self, write, request)?;
        }
        match self.admits(Plugin::ValidatingAdmissionWebhook) {
            true => webhook::validate(self, write, request),
            false => Ok(()),
        }
    }

    /// Runs both phases for a request that has no validation between them, and returns its object.
    pub(crate) fn admit_dynamically(
        &mut self,
        write: &mut Write,
        mut request: Attributes,
    ) -> Result<Option<Object>, Refusal> {
        let mutated = self.mutate_dynamically(write, &mut request, &|_, _, _| Ok(()));
        self.report(|report| report.note(Stage::MutatingAdmission, &mutated));
        mutated?;

        let validated = self.validate_dynamically(write, &request);
        self.report(|report| report.note(Stage::ValidatingAdmission, &validated));
        validated?;
        Ok(request.object)
    }
}
