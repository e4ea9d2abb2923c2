//! What the editor asks about its text, and what it is told.

use serde::{Deserialize, Serialize};

use crate::Problem;

/// A question of the editor. Asking changes nothing in the cluster, and no log holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditorCommand {
    /// Comes back with the answer.
    pub number: u32,
    /// The question.
    pub ask: Ask,
}

/// What can be asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ask {
    /// What is wrong with a text.
    Check {
        /// One or more documents.
        text: String,
    },
    /// What could stand at a place of a text, and what the key there means.
    Look {
        /// One or more documents.
        text: String,
        /// Line, from 1.
        line: u32,
        /// Column, from 1: the character behind the cursor.
        column: u32,
    },
    /// Where the cluster differs from a text.
    Compare {
        /// One or more documents.
        text: String,
    },
    /// The same text without what a terminal, a web page or the cluster itself added to it.
    Clean {
        /// What was pasted, or the content of a file.
        text: String,
    },
    /// A manifest to begin with, for every kind.
    Templates,
    /// These are the editor's files now, each with its name and text: the terminal gets one when a line needs it.
    Files(Vec<(String, String)>),
}

/// An answer to the editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditorMessage {
    /// That of the question.
    pub number: u32,
    /// The answer.
    pub answer: EditorReply,
}

/// What the editor is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EditorReply {
    /// Remarks about a text, each at its place: what is wrong, or what the cluster has instead.
    Remarks(Vec<Problem>),
    /// About a place.
    Place {
        /// The column where the word begins that a hint replaces, from 1.
        from: u32,
        /// What could stand there.
        hints: Vec<Hint>,
        /// What the key there means; empty if nobody knows.
        about: String,
    },
    /// A text.
    Text(String),
    /// Manifests to begin with.
    Templates(Vec<Template>),
}

/// Something that could stand at a place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hint {
    /// What it is called.
    pub label: String,
    /// What is put in, with line breaks and indentation.
    pub text: String,
    /// The type: `integer`, `[]Container`.
    pub detail: String,
    /// What it means.
    pub about: String,
}

/// A manifest to begin with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Template {
    /// The kind.
    pub kind: String,
    /// What it is for, in one sentence.
    pub about: String,
    /// The manifest.
    pub text: String,
}
