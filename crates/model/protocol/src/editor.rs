//! Requests and responses for the manifest editor: validation, completion, diffs and templates.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::Problem;

/// A request from the editor. It never changes the cluster and is not logged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditorCommand {
    /// The request ID, returned with the response.
    pub number: u32,
    /// The request.
    pub ask: Ask,
}

/// The kinds of editor request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ask {
    /// Validates manifests.
    Check {
        /// One or more YAML documents.
        text: String,
    },
    /// Returns completions and the field's documentation at a cursor position.
    Look {
        /// One or more YAML documents.
        text: String,
        /// The 1-based line.
        line: u32,
        /// The 1-based column of the character after the cursor.
        column: u32,
    },
    /// Compares manifests with the live objects.
    Compare {
        /// One or more YAML documents.
        text: String,
    },
    /// Strips what a terminal, a web page or the API server added to a manifest.
    Clean {
        /// Pasted text, or the contents of a file.
        text: String,
    },
    /// Names a part of a diagram at the cursor of a scene file.
    InsertPart {
        /// The file.
        text: String,
        /// The cursor's 1-based line.
        line: u32,
        /// The 1-based columns that are selected on that line. Empty at the cursor if none are.
        columns: Range<u32>,
        /// The part, such as `pod/default/web`.
        part: String,
    },
    /// Returns a starter manifest for each kind.
    Templates,
    /// Lists the files in the home directory.
    Paths,
    /// Renders the chart or kustomization that a file of an opened folder belongs to.
    RenderFolder {
        /// The file that is being edited.
        path: String,
    },
}

/// A response to an [`EditorCommand`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditorMessage {
    /// The ID of the request.
    pub number: u32,
    /// The response.
    pub answer: EditorReply,
}

/// The kinds of editor response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EditorReply {
    /// Diagnostics with positions: validation errors, or differences from the live objects.
    Remarks(Vec<Problem>),
    /// Completions and documentation for a cursor position.
    Place {
        /// The 1-based column at which the word to replace starts.
        from: u32,
        /// The completions.
        hints: Vec<Hint>,
        /// The documentation of the field at the cursor. Empty if there is none.
        about: String,
    },
    /// The cleaned manifest.
    Text(String),
    /// The cursor's line after an insertion.
    Line {
        /// Its text.
        text: String,
        /// The cursor's new 1-based column.
        column: u32,
    },
    /// The starter manifests.
    Templates(Vec<Template>),
    /// The paths of files.
    Paths(Vec<String>),
    /// The result of rendering a folder.
    Rendered {
        /// The manifests, unless there was an error.
        yaml: Option<String>,
        /// A summary, or the error.
        status: String,
        /// The file with the error. Empty if unknown.
        file: String,
        /// The 1-based line of the error, or 0.
        line: u32,
    },
}

/// A completion in the editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hint {
    /// The label in the completion list.
    pub label: String,
    /// The text to insert, with line breaks and indentation.
    pub text: String,
    /// The field's type, such as `integer` or `[]Container`.
    pub detail: String,
    /// The field's documentation.
    pub about: String,
}

/// A starter manifest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Template {
    /// The kind.
    pub kind: String,
    /// A one-sentence description of the kind.
    pub about: String,
    /// The manifest.
    pub text: String,
}
