//! The error of applying a scenario's initial manifests.

use kubectl::report::{ErrorReport, Report};

/// kubectl didn't apply all of the manifests. The message is its whole output.
#[derive(Clone, Debug, Default, PartialEq, Eq, thiserror::Error)]
#[error("{output}")]
pub struct ApplyError {
    /// What kubectl printed.
    pub output: String,
    /// The results, warnings and errors, in order.
    pub reports: Vec<Report>,
}

impl ApplyError {
    /// Returns the errors, in order.
    pub fn errors(&self) -> impl Iterator<Item = &ErrorReport> {
        self.reports.iter().filter_map(Report::error)
    }
}

impl From<ApplyError> for String {
    fn from(error: ApplyError) -> String {
        error.output
    }
}
