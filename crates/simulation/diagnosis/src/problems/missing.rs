//! Finds the object whose absence causes a problem.

use api::Kind as _;
use api::core::v1::{Secret, Service};
use cluster::Cluster;
use i18n::t;

use super::Problem;
use crate::wording::label;
use crate::{Cause, FieldRef, Finding, findings_of};

impl Problem {
    /// Returns the object whose absence causes the problem. This costs as much as [`Problem::explain`].
    pub fn missing_object(&self, cluster: &Cluster) -> Option<FieldRef> {
        if self.cause.is_some() {
            return self.missing.clone();
        }
        findings_of(cluster, self.evidence.as_ref()?).iter().find_map(missing_object)
    }

    /// Returns the problem as the summary of a diagram that would draw the missing object.
    pub fn sentence_about(&self, missing: &FieldRef) -> String {
        t!("summary-problem-missing", object = self.target.label(), missing = label(missing))
    }
}

/// Returns the object that doesn't exist, according to a finding.
pub(super) fn missing_object(finding: &Finding) -> Option<FieldRef> {
    let (kind, name) = match &finding.cause {
        Cause::Missing { object, key: None } => return Some(object.clone()),
        Cause::MissingBackend { service, port: None } => (Service::INFO, service),
        Cause::MissingCertificate(name) => (Secret::INFO, name),
        Cause::MissingTarget { kind, name } => {
            (*api::KINDS.iter().rfind(|info| *kind == info.kind)?, name)
        }
        _ => return None,
    };
    Some(FieldRef::named(kind, &finding.place.key.namespace, name, ""))
}
