//! The errors that commands report, as data for the callers that act on them.
//!
//! The shell passes those of its own commands to [`Host::report`](crate::Host::report). kubectl, Docker
//! and the other programs of a host use the same types. Nothing in a run depends on a report.
//!
//! Report a gap in the simulator with [`ErrorKind::NotSimulated`] or [`ErrorKind::GapNote`], and a
//! download that can't be made with [`ErrorKind::DownloadNote`], so that no caller has to read the
//! text.

use api::evidence::{Detail, FileError};
use base::Str;

use crate::process::{Process, Wait};
use crate::vm::{Processes, World};

/// An error that a command printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorReport {
    /// The cause.
    pub kind: ErrorKind,
    /// The printed text, which can have several lines.
    pub text: String,
}

impl ErrorReport {
    /// Creates the report of a note about a gap in the simulator.
    pub fn gap_note(text: &str) -> ErrorReport {
        ErrorReport { kind: ErrorKind::GapNote, text: text.into() }
    }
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
    /// There is no file at this path, which is as it was typed or relative to the working directory.
    MissingFile(Str),
    /// An image build lacks this Dockerfile, context or source.
    MissingBuildInput(Str),
    /// Docker has no such image or container, and can't pull the image.
    MissingDockerObject,
    /// A program in a container has failed, and the message only repeats its exit code.
    RemoteExit,
    /// There is no program with this name.
    UnknownProgram(Str),
    /// The terminal knows of the program, but doesn't have it.
    UnavailableProgram,
    /// The command needs a Helm repository that wasn't added.
    MissingRepository,
    /// The real program supports the command line, but the simulator doesn't.
    NotSimulated,
    /// The text is a note about a gap in the simulator. The command may still succeed, or fail with
    /// an error that quotes the note.
    GapNote,
    /// The text is a note that the command can't download something, because it has no internet
    /// access. As after a [`ErrorKind::GapNote`], the command may still succeed.
    DownloadNote,
    /// Any other cause.
    Other,
}

impl ErrorKind {
    /// Returns whether this is the kind of a note, which doesn't mean that the command has failed.
    pub fn is_note(&self) -> bool {
        matches!(self, ErrorKind::GapNote | ErrorKind::DownloadNote)
    }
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
    /// The fields that are invalid.
    pub causes: Vec<FieldCause>,
}

/// One invalid field in a [`Rejection`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldCause {
    /// The reason, such as `FieldValueForbidden`.
    pub reason: Str,
    /// The field's path, or `patch` if a patch gives an object that can't be decoded.
    pub field: Str,
    /// The text that follows the path.
    pub message: Str,
}

impl Processes {
    /// Reports a note about a gap in the simulator that a running host command has printed.
    pub fn report_gap_note(&self, id: u64, note: &str, world: &mut World<'_>) {
        if let Some(process) = self.list.iter().find(|process| process.wait == Wait::Host(id)) {
            process.report(ErrorKind::GapNote, note, world);
        }
    }
}

impl Process {
    /// Reports the last line of what the current command prints on stderr, if it prints anything.
    pub(crate) fn report(&self, kind: ErrorKind, err: &str, world: &mut World<'_>) {
        if let Some((terminal, line)) = self.terminal.zip(err.lines().next_back()) {
            world.host.report(terminal, ErrorReport { kind, text: line.into() });
        }
    }

    /// Like [`Process::report`], if the current command has failed for lack of a file.
    pub(crate) fn report_missing_file(
        &self,
        failure: Option<&Detail>,
        err: &str,
        world: &mut World<'_>,
    ) {
        if let Some(Detail::File { path, error: FileError::NotFound }) = failure {
            self.report(ErrorKind::MissingFile(relative(&self.cwd, path).into()), err, world);
        }
    }
}

/// Returns the way from a directory to a path. Both are absolute and clean.
fn relative(directory: &str, path: &str) -> String {
    let from: Vec<&str> = directory.split_terminator('/').collect();
    let to: Vec<&str> = path.split_terminator('/').collect();
    let shared = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
    "../".repeat(from.len() - shared) + &to[shared..].join("/")
}
