//! What a command did, as data for the callers that act on it.
//!
//! A command records a [`Report`] wherever it prints a result, a warning or an error. Reports reach
//! the caller in [`Progress`](crate::Progress), even if the shell redirects the text.

use api::Json;
use base::Str;

use crate::json_ext::JsonExt;

/// One thing that happened during a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Report {
    /// `apply` or `create` handled an object.
    Object(ObjectReport),
    /// A warning, as it was printed.
    Warning(String),
    /// An error. A command that works on several objects can have several.
    Error(ErrorReport),
}

impl Report {
    /// Returns the error, if this is one.
    pub fn error(&self) -> Option<&ErrorReport> {
        match self {
            Report::Error(error) => Some(error),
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

/// An error that a command printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorReport {
    /// The cause.
    pub kind: ErrorKind,
    /// The printed text, which can have several lines.
    pub text: String,
}

/// The causes of errors that callers tell apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The API server rejected a request.
    Rejected(Rejection),
    /// kubectl has no subcommand with this name.
    UnknownCommand(Str),
    /// The command doesn't have this long flag. The name includes the dashes.
    UnknownFlag(Str),
    /// The cluster has no resource type with this name.
    UnknownResourceType(Str),
    /// The cluster doesn't serve a manifest's kind in its API version.
    UnknownKind {
        /// The manifest's `apiVersion`.
        api_version: Str,
        /// The manifest's kind.
        kind: Str,
    },
    /// An object has no name.
    MissingName,
    /// There is no manifest at this path.
    MissingFile(Str),
    /// There is no program with this name.
    UnknownProgram(Str),
    /// The terminal knows of the program, but doesn't have it.
    UnavailableProgram,
    /// The command needs a Helm repository that wasn't added.
    MissingRepository,
    /// The real program supports the command line, but the simulator doesn't.
    NotSimulated,
    /// Any other cause.
    Other,
}

/// The machine-readable part of the `Status` with which the API server rejected a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rejection {
    /// The reason, such as `NotFound` or `Invalid`.
    pub reason: Str,
    /// The object's kind if it is invalid, and otherwise its resource, such as `pods`.
    pub kind: Str,
    /// The object's name.
    pub name: Str,
}

impl Rejection {
    pub(crate) fn of(status: &Json) -> Rejection {
        Rejection {
            reason: status.text("reason").into(),
            kind: status.text("details.kind").into(),
            name: status.text("details.name").into(),
        }
    }
}
