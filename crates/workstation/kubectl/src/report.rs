//! What a command did, as data for the callers that act on it.
//!
//! A command records a [`Report`] wherever it prints a result, a warning or an error. Reports reach
//! the caller in [`Progress`](crate::Progress), even if the shell redirects the text.

use base::Str;
pub use shell::report::{ErrorKind, ErrorReport, FieldCause, Rejection};

/// One thing that happened during a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Report {
    /// `apply` or `create` handled an object.
    Object(ObjectReport),
    /// A warning, as it was printed.
    Warning(String),
    /// An error. A command that works on several objects can have several.
    Error(ErrorReport),
    /// A note about a gap in the simulator or a download, which doesn't mean that the command has failed.
    Note(ErrorReport),
    /// `edit` couldn't save the user's text, and opens it again with the reasons at its top.
    EditReopened,
}

impl Report {
    /// Returns the error, if this is one.
    pub fn error(&self) -> Option<&ErrorReport> {
        match self {
            Report::Error(error) => Some(error),
            _ => None,
        }
    }

    /// Returns the error or the note, if this is either.
    pub fn error_or_note(&self) -> Option<&ErrorReport> {
        match self {
            Report::Error(report) | Report::Note(report) => Some(report),
            _ => None,
        }
    }
}

/// The result for one object, such as `deployment.apps/web created`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectReport {
    /// The object's `apiVersion`.
    pub api_version: Str,
    /// The object's kind.
    pub kind: Str,
    /// Empty for a cluster-scoped object.
    pub namespace: Str,
    /// The object's name.
    pub name: Str,
    /// What happened to the object.
    pub change: Change,
    /// Whether the change was only tried.
    pub is_dry_run: bool,
    /// The printed text.
    pub text: String,
}

/// What a command did to an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The object is new.
    Created,
    /// The object was updated.
    Configured,
    /// The object already matched its manifest.
    Unchanged,
    /// The object was applied on the server, which doesn't say whether it changed.
    ServerSideApplied,
}

impl Change {
    /// Returns the word that follows the object's name in kubectl's output.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Change::Created => "created",
            Change::Configured => "configured",
            Change::Unchanged => "unchanged",
            Change::ServerSideApplied => "serverside-applied",
        }
    }
}
