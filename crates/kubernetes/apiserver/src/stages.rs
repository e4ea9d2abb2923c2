//! Reports how a request passed through the API server's stages.
//!
//! Each stage notes its own result while it runs. What takes time to keep, such as an object before
//! admission, is noted only while [`ApiServer::set_reporting`] is on. An error that no stage has noted
//! arose between two of them, and is never attributed to one.

use std::borrow::Cow;
use std::cell::RefCell;

use api::object::{Key, KindInfo, Object};
use api::wire::{Answer, Reply, Request, Verb};
use api::{Map, Quantity};
use base::{List, Str};

use crate::ApiServer;
use crate::admission::Plugin;
use crate::errors::Refusal;

/// A stage of a request, in the order in which they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Stage {
    Authentication,
    Authorization,
    MutatingAdmission,
    Validation,
    ValidatingAdmission,
    Storage,
}

/// A check that runs between two stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    /// The body must decode into an object of its kind.
    Decoding,
    /// A role or a binding must not grant more than its writer has.
    Escalation,
    /// An eviction must not exceed a PodDisruptionBudget.
    DisruptionBudget,
}

/// How the sender of a request proved its identity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Credential {
    /// A cluster component sent a typed request, which skips authentication and authorization.
    #[default]
    Component,
    /// A client certificate, or the local connection that stands in for one.
    Certificate,
    /// A bearer token.
    Token,
    /// No credential.
    Anonymous,
}

/// What allowed a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Grant {
    /// The authorization mode is AlwaysAllow.
    AlwaysAllow,
    /// The user is in the group `system:masters`.
    Masters,
    /// A RoleBinding or ClusterRoleBinding.
    Binding {
        /// The binding's kind.
        kind: &'static str,
        /// The binding's name.
        name: Str,
        /// The name of its role.
        role: Str,
    },
}

/// What a request added to the usage of a ResourceQuota.
#[derive(Clone, Debug)]
pub struct QuotaCharge {
    /// The ResourceQuota's name.
    pub quota: Str,
    /// The resources that the request uses.
    pub resources: Vec<Str>,
    /// The usage with the request.
    pub used: Map<Quantity>,
    /// The hard limits.
    pub hard: Map<Quantity>,
}

/// One request for a resource, with what each stage found.
#[derive(Clone, Debug, Default)]
pub struct RequestReport {
    /// The verb that authorization uses, such as `create` or `list`.
    pub verb: &'static str,
    /// The kind, if the API server serves the resource.
    pub kind: Option<&'static KindInfo>,
    /// The URL's path. Empty for a component's request.
    pub path: Str,
    /// The subresource, such as `status` or `exec`.
    pub subresource: Cow<'static, str>,
    /// The object. The name is empty for a collection, and for a create request that was refused
    /// before its body was read or its name was generated.
    pub key: Key,
    /// Whether the request is a dry run.
    pub is_dry_run: bool,
    /// The command that sent the request, if a user did.
    pub command: Option<u32>,
    /// How the sender authenticated.
    pub credential: Credential,
    /// The user after impersonation, or a component's controller. Empty after a 401.
    pub user: Str,
    /// The user's groups.
    pub groups: List<Str>,
    /// The authenticated user, if it impersonates another.
    pub impersonator: Option<Str>,
    /// Whether authorization denied the `impersonate` verb.
    pub is_impersonation_denied: bool,
    /// What authorized the request.
    pub grant: Option<Grant>,
    /// The object before and after mutating admission. Noted only while reporting is on.
    pub mutation: Option<(Object, Object)>,
    /// The quotas that the request was charged to. Noted only while reporting is on.
    pub charges: Vec<QuotaCharge>,
    /// The stage that refused the request. `None` also if the request failed between two stages.
    pub refused_at: Option<Stage>,
    /// The check between two stages that refused the request, if it has a name.
    pub failed_check: Option<Check>,
    /// The admission plugin that refused the request.
    pub plugin: Option<&'static str>,
    /// The HTTP status code.
    pub code: u16,
    /// The error, if the request was refused.
    pub refusal: Option<Refusal>,
    /// The object's last revision that the request wrote.
    pub revision: Option<i64>,
    /// The admission plugin that ran last.
    pub(crate) last_plugin: Option<Plugin>,
    /// The stages that the request passed, as bits.
    pub(crate) passed: u8,
}

impl RequestReport {
    /// Returns whether a stage ran and let the request pass.
    pub fn has_passed(&self, stage: Stage) -> bool {
        self.passed & (1 << stage as u8) != 0
    }

    /// Returns whether the request only reads.
    pub fn is_read(&self) -> bool {
        matches!(self.verb, "get" | "list" | "watch")
    }

    pub(crate) fn pass(&mut self, stage: Stage) {
        self.passed |= 1 << stage as u8;
    }

    /// Notes a stage's result. The first refusal counts.
    pub(crate) fn note<T>(&mut self, stage: Stage, result: &Result<T, Refusal>) {
        match result {
            Ok(_) => self.pass(stage),
            Err(_) => {
                self.passed &= !(1 << stage as u8);
                self.refused_at = self.refused_at.or(Some(stage));
            }
        }
    }

    /// Returns whether `kind` is the request's own, in any version. The API server also writes other
    /// objects on a request's behalf, such as a quota's status.
    fn is_for(&self, kind: &KindInfo) -> bool {
        self.kind.is_some_and(|own| own.kind == kind.kind)
    }

    fn end(&mut self, result: Result<u16, &Refusal>) {
        match result {
            Ok(code) => {
                self.code = code;
                self.refused_at = None;
                // A connection to a kubelet and a dry run store nothing.
                if !self.is_dry_run && (self.verb != "create" || self.revision.is_some()) {
                    self.pass(Stage::Storage);
                }
            }
            Err(status) => {
                self.code = status.code.unwrap_or(500) as u16;
                self.refusal = Some(status.clone());
            }
        }

        let is_admission =
            matches!(self.refused_at, Some(Stage::MutatingAdmission | Stage::ValidatingAdmission));
        self.plugin = self.last_plugin.filter(|_| is_admission).map(Plugin::name);
    }
}

/// The report of the current request. Stages add to it through a shared reference.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reporter {
    is_on: bool,
    open: RefCell<Option<RequestReport>>,
    finished: Option<RequestReport>,
}

impl ApiServer {
    /// Sets whether reports have the details that take time to keep.
    pub fn set_reporting(&mut self, is_on: bool) {
        self.reporter.is_on = is_on;
    }

    /// Removes the report of the last request. There is none for a request that waits for a webhook,
    /// for a Lease or an Event, for a component's read, or for an allowed non-resource URL.
    pub fn take_report(&mut self) -> Option<RequestReport> {
        self.reporter.finished.take()
    }

    pub(crate) fn is_reporting(&self) -> bool {
        self.reporter.is_on
    }

    pub(crate) fn begin_report(&mut self, report: RequestReport) {
        let is_noise = report.kind.is_some_and(|kind| matches!(kind.kind, "Lease" | "Event"));
        *self.reporter.open.get_mut() = (!is_noise).then_some(report);
    }

    /// Begins the report of a component's request.
    pub(crate) fn begin_typed_report(&mut self, request: &Request) {
        let verb = match request.verb {
            Verb::Get | Verb::List(_) => return,
            Verb::Create(_) => "create",
            Verb::Update(_) => "update",
            Verb::Patch(_) => "patch",
            Verb::Delete(_) => "delete",
            Verb::DeleteCollection(..) => "deletecollection",
        };
        self.begin_report(RequestReport {
            verb,
            kind: Some(request.kind),
            subresource: crate::http::subresource_name(request.subresource).into(),
            key: Key::new(request.namespace.clone(), request.name.clone()),
            is_dry_run: request.dry_run,
            user: request.cause.actor.clone(),
            ..RequestReport::default()
        });
    }

    /// Changes the report of the current request, if it has one.
    pub(crate) fn report(&self, change: impl FnOnce(&mut RequestReport)) {
        if let Some(report) = self.reporter.open.borrow_mut().as_mut() {
            change(report);
        }
    }

    /// Notes the result of a stage that ran on an object of this kind, and passes the result on.
    pub(crate) fn report_stage<T>(
        &self,
        stage: Stage,
        kind: &KindInfo,
        result: Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        self.report(|report| {
            if report.is_for(kind) {
                report.note(stage, &result);
            }
        });
        result
    }

    /// Notes the result of a check between two stages, and passes the result on.
    pub(crate) fn report_check<T>(
        &self,
        check: Check,
        result: Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        result.inspect_err(|_| self.report(|report| report.failed_check = Some(check)))
    }

    /// Notes what mutating admission made of `before`, which is `None` while reporting is off.
    pub(crate) fn report_mutation(&self, before: Option<Object>, after: &Object) {
        let Some(before) = before else { return };
        self.report(|report| {
            if report.is_for(after.info()) {
                report.mutation = Some((before, after.clone()));
            }
        });
    }

    /// Notes the name of an object that is to be created, which its request's URL doesn't have.
    pub(crate) fn report_name(&self, object: &Object) {
        self.report(|report| {
            if report.is_for(object.info()) && report.key.name.is_empty() {
                report.key.name.clone_from(object.name());
            }
        });
    }

    /// Notes that an object was stored or removed.
    pub(crate) fn report_write(&self, object: &Object, revision: i64) {
        self.report(|report| {
            if report.is_for(object.info()) {
                report.revision = Some(revision);
                if report.verb == "create" {
                    report.key = Key::of(object.meta());
                }
            }
        });
    }

    /// Ends the current report with the response's status code or error.
    pub(crate) fn end_report(&mut self, result: Result<u16, &Refusal>) {
        let Some(mut report) = self.reporter.open.get_mut().take() else { return };
        report.end(result);

        let is_discovery = report.kind.is_none() && !matches!(report.code, 401 | 403);
        if !is_discovery && !self.webhook_calls.is_waiting() {
            self.reporter.finished = Some(report);
        }
    }

    /// Ends the current report with the response to a typed request.
    pub(crate) fn end_typed_report(&mut self, reply: &Reply) {
        self.end_report(reply.as_ref().map(status_code));
    }
}

/// Returns the HTTP status code of a successful request.
pub(crate) fn status_code(answer: &Answer) -> u16 {
    match answer {
        Answer::Object(_, true) => 201,
        Answer::Status(status) => status.code.filter(|code| *code > 0).unwrap_or(200) as u16,
        _ => 200,
    }
}
