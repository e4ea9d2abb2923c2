//! A run's file tree, as the editor and the browser's storage see it.
//!
//! A path is relative to the terminal's home directory, absolute, or `NODE:/PATH`. In file
//! contents, a byte that isn't UTF-8 is U+10FF00 plus its value.

use serde::{Deserialize, Serialize};

use crate::{EditorProgram, Key, Micros, View};

/// What the editor does with the file tree. A bare string is a path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FileCommand {
    /// Answers [`FileMessage::Load`] with the same number.
    Restore(u32, StoredFiles),
    /// Shows a file, which doesn't have to exist yet.
    Open(String),
    /// Adds a file and shows it. It gets another name if a different file has this one.
    Add {
        /// The name, or empty to name the file after its first object.
        name: String,
        /// The contents.
        text: String,
    },
    /// Shows a tutorial's file under the name that its text gives, in the terminal's working directory.
    /// A different file with that name is kept as a backup.
    Replace {
        /// The name.
        name: String,
        /// The contents.
        text: String,
    },
    /// Like `Add`, for a file from the user's disk that still has to be decoded.
    Upload {
        /// The name.
        name: String,
        /// The contents.
        text: String,
    },
    /// Like `Upload`, for the names and contents of several files. None of them replaces the run.
    UploadAll(Vec<(String, String)>),
    /// Changes the draft of an open file.
    Edit {
        /// The file.
        path: String,
        /// What the editor showed before this edit. It reveals a concurrent write by the terminal.
        before: String,
        /// The new contents.
        text: String,
        /// Returned as [`FileView::last_edit`].
        number: u32,
    },
    /// Writes a draft, as `:w` does.
    Save(String),
    /// Announces that the editor applies a file.
    Apply(String),
    /// Drops a draft. In a conflict, this chooses the terminal's version.
    Discard(String),
    /// Resolves a conflict in favor of the draft.
    KeepDraft(String),
    /// Ends the editor that a command started, and drops what wasn't saved.
    Exit(String),
    /// Closes a tab. Its draft stays in the tree.
    Close(String),
    /// Adds a folder, or the contents of an archive.
    OpenFolder(FolderFiles),
    /// Removes an opened folder, except for the files that commands have used.
    RemoveFolder(String),
    /// Writes a scene file with a step for each bookmark, and shows it.
    RecordScene(Vec<SceneBookmark>),
    /// Asks for the current lesson step's [`crate::Solution`].
    ShowSolution,
    /// Makes the edit with this index among the actions of the last [`crate::Solution`].
    MakeChange(u32),
    /// Shows the file with an object's manifest, and adds one if there is none.
    OpenObject(crate::Key),
    /// Like [`FileCommand::OpenObject`], with the cursor on the field that makes the object fail.
    OpenProblem(crate::Key),
    /// Asks for the [`FileMessage::SceneLink`] of a scene file. An invalid one gets its errors.
    LinkScene(String),
}

/// What the worker reports about the file tree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FileMessage {
    /// Asks for the stored files of the run that just booted, which has this number.
    Load(u32),
    /// What the editor shows has changed.
    View(FileView),
    /// The tabs or drafts have changed, and should be stored with the run.
    StoreEditor(EditorState),
    /// The opened folders have changed, and should be stored with the run.
    StoreFolders(Vec<FolderFiles>),
    /// These should be added to the run's [`StoredFiles::downloads`].
    StoreDownloads(Vec<(String, String)>),
    /// The share link of a scene file. It's empty if the file is too long.
    SceneLink(String),
}

/// What the editor shows. Only the file in front comes with its contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileView {
    /// The open files.
    pub tabs: Vec<FileTab>,
    /// The file in front. Without tabs, it's a new file that exists once it's edited.
    pub file: Option<ShownFile>,
    /// Changes whenever a file in the home directory does.
    pub revision: u32,
    /// The number of the last [`FileCommand::Edit`] that this view includes.
    pub last_edit: u32,
    /// Where the object that was last opened is in the file in front.
    pub cursor: Option<CursorRequest>,
}

/// A request to move the editor's cursor, which the editor follows once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CursorRequest {
    /// Tells the request from the previous one of the same sender.
    pub number: u32,
    /// The line, counted from 1.
    pub line: u32,
}

/// An open file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileTab {
    /// The file.
    pub path: String,
    /// Whether it has edits that weren't applied.
    pub is_edited: bool,
}

/// The file in front.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShownFile {
    /// The file.
    pub path: String,
    /// Its draft, or else its contents.
    pub text: String,
    /// Its contents without the draft, if it exists.
    pub saved: Option<String>,
    /// Whether the file has changed in a way that the draft doesn't include.
    pub has_conflict: bool,
    /// Whether it can't be edited: the past is shown and it has a later draft, or it hasn't arrived.
    pub is_locked: bool,
    /// Whether it's a scene file, which is played instead of applied.
    pub is_scene: bool,
    /// For a repository's file that hasn't arrived, the progress or the error.
    pub download: Option<String>,
    /// The opened folder that contains it.
    pub folder: Option<String>,
    /// The editor that a command started for it.
    pub program: Option<EditorProgram>,
    /// The lines that the current lesson step explains.
    pub callouts: Vec<Callout>,
    /// Whether it's Markdown, whatever its name.
    pub is_markdown: bool,
    /// What could be read as a tutorial: this file, or a page of its folder.
    pub tutorial: Option<String>,
}

/// A numbered marker on a line of a file, which a lesson's text refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Callout {
    /// The 1-based line.
    pub line: u32,
    /// The number in the marker.
    pub number: u32,
}

/// What the browser stores of a run's files, beside its log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StoredFiles {
    /// The tabs and drafts.
    pub editor: EditorState,
    /// The opened folders.
    pub folders: Vec<FolderFiles>,
    /// The files of repositories that were read outside the terminal: resource names and contents.
    pub downloads: Vec<(String, String)>,
    /// The names and contents of editor files that an earlier release stored without a run.
    pub legacy_files: Vec<(String, String)>,
    /// The folder that an earlier release stored without a run.
    pub legacy_folder: Option<FolderFiles>,
    /// Whether the page is a figure, whose diagram an open file would cover. This isn't stored.
    pub is_for_figure: bool,
}

/// The tabs and drafts of a run. Browsers store this, so its fields must stay readable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EditorState {
    /// The open files.
    pub tabs: Vec<FileTab>,
    /// The path of the tab in front.
    pub front: String,
    /// The drafts, at most one for each path.
    pub drafts: Vec<FileDraft>,
    /// The editors that commands started, each with the path of its file.
    pub programs: Vec<(String, EditorProgram)>,
    /// The lesson step that the tabs belong to.
    pub step: Option<u32>,
    /// The progress in a folder that is read as a tutorial.
    pub tutorial: Option<Box<crate::TutorialProgress>>,
}

/// The editor's version of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FileDraft {
    /// The file.
    pub path: String,
    /// The edited contents.
    pub text: String,
    /// The contents that editing started from. `None` for a new file.
    pub base: Option<String>,
    /// The virtual time of the first edit, in microseconds.
    pub since: u64,
    /// Whether it came from outside the run, which it enters only for a command that may use it.
    pub is_private: bool,
    /// Whether it was written for the last command. It's kept in case that command overwrites it.
    pub is_written: bool,
    /// Whether the user has typed in it, as opposed to only opening a file.
    pub is_typed: bool,
}

/// The contents of a folder.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolderFiles {
    /// The folder's name.
    pub name: String,
    /// Relative paths with their contents.
    pub files: Vec<(String, String)>,
}

/// A named point in the run, and the diagram to show there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneBookmark {
    /// The branch ID.
    pub branch: u32,
    /// The simulated time.
    pub at: Micros,
    /// The diagram to show.
    pub view: View,
    /// The object that the diagram focuses on.
    pub focus: Option<Key>,
    /// The name shown to the audience.
    pub name: String,
}
