//! The manifest of a diagram: the YAML of its subject, and the lines that connect other objects to it.

use serde::{Deserialize, Serialize};

use crate::{Field, Fit, Key, Kind, YamlToken};

/// What the open Manifest pane asks for. It never changes the run, and stays in effect for the next one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManifestQuery {
    /// The object to show. Without one that exists, the visible diagram's subject is shown.
    pub selected: Option<Key>,
    /// A handle's command line, to show the change that it would make.
    pub preview: Option<String>,
    /// Whether the defaults and the status are unfolded.
    pub shows_defaults: bool,
    /// The Secret whose values the user has asked for.
    pub revealed: Option<Key>,
    /// Whether to leave out which pairs match.
    pub hides_causes: bool,
    /// Whether the editor is open, and needs [`Manifest::editor_fields`].
    pub has_editor: bool,
}

/// The contents of the Manifest pane.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    /// The query that this answers. If it has a preview, the changed lines are that command's.
    pub query: ManifestQuery,
    /// The subject, then the objects that are related or have changed. Empty if there is no subject.
    pub documents: Vec<ManifestDocument>,
    /// The number of further such objects.
    pub more: u32,
    /// Why the previewed command would fail. Empty if it wouldn't.
    pub preview_error: String,
    /// The field on each line of the file in front of the editor.
    pub editor_fields: Vec<Option<Field>>,
}

/// One object in the Manifest pane.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManifestDocument {
    /// The object.
    pub key: Key,
    /// Its kind, for the icon.
    pub kind: Kind,
    /// Its kind and name: `Service web`.
    pub title: String,
    /// The user's file that the lines are from.
    pub file: Option<String>,
    /// The lines. A related object has only those that connect it, with their parents.
    pub lines: Vec<ManifestLine>,
    /// The subject's defaults and status, while they are unfolded.
    pub defaults: Vec<ManifestLine>,
    /// The subject's manifest to copy, save or edit, without the preview. `None` while values are hidden.
    pub text: Option<String>,
    /// Whether this is a Secret whose values are hidden.
    pub has_hidden_values: bool,
    /// The key and title of the workload to edit instead, if the object comes from its template.
    pub workload: Option<(Key, String)>,
}

impl ManifestDocument {
    /// Returns the object that Edit opens.
    pub fn edited_key(&self) -> &Key {
        self.workload.as_ref().map_or(&self.key, |(key, _)| key)
    }
}

/// One line of YAML.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManifestLine {
    /// The text, with its indentation.
    pub tokens: Vec<(YamlToken, String)>,
    /// The path of the line's [`Field`]. Empty for a comment, a blank line or an omission.
    pub path: String,
    /// The field that `about` describes, as `kubectl explain` names it: `spec.selector`.
    pub name: String,
    /// What the field does, and whether it matches. May be empty.
    pub about: String,
    /// The same field in the drawn objects that were made from this template.
    pub copies: Vec<Field>,
    /// The fields that this one has to match, in the documents and in other drawn objects.
    pub partners: Vec<Field>,
    /// Whether it matches them.
    pub fit: Fit,
    /// What the previewed command, or else the user's last change, does to the line.
    pub change: Option<LineChange>,
}

/// A line's side in a diff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum LineChange {
    Removed,
    Added,
}

impl ManifestLine {
    /// Returns the text of the line.
    pub fn text(&self) -> String {
        self.tokens.iter().map(|(_, text)| text.as_str()).collect()
    }
}
