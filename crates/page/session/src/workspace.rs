//! A run's file tree, which the editor, the terminal, opened folders and lesson files share.
//!
//! The tree has three layers. From the top:
//!
//! 1. Drafts: what the user has typed. Typing isn't logged.
//! 2. The terminal's disk, which is part of the cluster, and so replays and rewinds with it.
//! 3. The files of opened folders that no command has read yet.
//!
//! A cloned repository is on the disk from the start, but without the contents of the files that no
//! command has read. [`reading`] has those that the editor or a tutorial needs.
//!
//! Only the disk is in links. Just before a command runs, [`handover`] writes drafts to it. Of the
//! user's own files, it gets only what [`private_files`] allows. The browser stores the other two
//! layers beside the run.

mod applied_manifests;
mod commands;
mod course_files;
mod editor_requests;
pub(crate) mod examples;
mod export;
pub(crate) mod folder;
mod handover;
mod lifecycle;
mod object_files;
#[cfg(test)]
mod privacy_tests;
mod private_files;
#[cfg(test)]
mod random_tests;
mod reading;
mod solution;
#[cfg(test)]
mod tests;
mod tutorial;
mod view;

use base::{BTreeMap, BTreeSet, Str};
use cluster::Cluster;
use helm::Files;
use history::BranchId;
use i18n::t;
use protocol::{CursorRequest, EditorProgram, EditorState, FileDraft, FileTab};

use crate::observe::feed::micros;
use crate::run::Run;
pub(crate) use course_files::CourseFiles;
pub(crate) use export::add_drafts;
pub(crate) use folder::Folder;
pub(crate) use reading::{Fetched, explain_download};

/// How many paths a notice names.
const NOTICE_PATHS_MAX: usize = 5;

/// The layers of the file tree that aren't in the cluster, and the editor's tabs.
#[derive(Clone, Default)]
pub(crate) struct Workspace {
    /// Tells this run's stored files from those of a run that booted just before it.
    run_number: u32,
    /// Whether the stored files have arrived. Until then, storing would overwrite them.
    is_restored: bool,
    editor: EditorState,
    folders: Vec<Folder>,
    repositories: reading::Repositories,
    /// See [`Workspace::folders_revision`].
    folders_revision: u32,
    /// The downloads of the command that is about to run.
    due_downloads: Vec<cluster::Command>,
    covered: private_files::Covered,
    /// The editors that commands started, by path.
    programs: BTreeMap<String, EditorProgram>,
    /// The branch that `editor` belongs to.
    branch: Option<BranchId>,
    /// The tabs and drafts of the other branches.
    other_branches: BTreeMap<BranchId, EditorState>,
    /// The drafts that only another branch has. They outlive it, as copies.
    left_behind: BTreeMap<BranchId, Vec<FileDraft>>,
    /// The solution that the page was last sent.
    solution: Vec<solution::Action>,
    /// The manifests that [`Workspace::open_object`] last wrote, by path.
    generated: BTreeMap<String, String>,
    /// The matching file that [`Workspace::open_object`] last opened, by the object's key.
    matched: BTreeMap<String, String>,
    /// The file whose cursor was last moved, and the place in it.
    cursor: Option<(String, CursorRequest)>,
    /// The log of the link that the run came from, until its applied manifests are among the files.
    link_log: Option<Vec<cluster::Entry>>,
    /// The branch with an answer's commands and the manifests that it gets, until it becomes live.
    answer_manifests: Option<(BranchId, Vec<Str>)>,
    /// Whether the page is a figure, which doesn't open those manifests.
    is_for_figure: bool,
    /// The page's number of the last edit that has arrived.
    last_edit: u32,
    sent: view::Sent,
}

impl Workspace {
    /// Returns a file as the editor shows it.
    pub fn read(&self, path: &str, run: &Run) -> Option<String> {
        match self.draft(path).filter(|draft| is_visible(draft, run)) {
            Some(draft) => Some(draft.text.clone()),
            None => self.saved(path, run.cluster()),
        }
    }

    /// Returns a file without its draft.
    fn saved(&self, path: &str, cluster: &Cluster) -> Option<String> {
        if let Some(name) = cluster.awaited_download(path) {
            return self.downloaded_file(name).as_ref().map(Str::to_string);
        }

        let text = cluster.read_file(path).or_else(|| self.folder_of(path)?.unused(path, cluster));
        text.as_ref().map(Str::to_string)
    }

    /// Returns all files in the home directory, as the editor shows them.
    pub fn files(&self, run: &Run) -> Files {
        let unused = self.folders.iter().flat_map(|folder| folder.unused_files(run.cluster()));
        let mut files: Files = unused.collect();
        for (path, text) in run.cluster().home_files() {
            if let Some(name) = text.strip_prefix(shell::files::REMOTE) {
                files.insert(path, self.downloaded_file(name).unwrap_or_default());
            } else if shell::files::is_placeholder(&text) {
                files.entry(path).or_default();
            } else {
                files.insert(path, text);
            }
        }

        for draft in &self.editor.drafts {
            if is_in_home(&draft.path) && is_visible(draft, run) {
                files.insert(draft.path.as_str().into(), draft.text.as_str().into());
            }
        }
        files
    }

    /// Returns the opened folder that contains a file.
    pub fn folder_of(&self, path: &str) -> Option<&Folder> {
        self.folders.iter().find(|folder| folder.relative(path).is_some())
    }

    /// Returns a file of an opened folder as it was before any edit.
    pub fn original(&self, path: &str) -> Option<&Str> {
        let folder = self.folder_of(path)?;
        folder.files.get(folder.relative(path)?)
    }

    /// Returns the paths of the user's own files: those of opened folders, and those added in the editor.
    pub fn own_paths(&self) -> Vec<String> {
        let drafts = self.editor.drafts.iter().filter(|draft| self.is_own(draft));
        let mut paths: Vec<String> = drafts.map(|draft| draft.path.clone()).collect();
        for folder in &self.folders {
            paths.extend(folder.files.keys().map(|path| format!("{}/{path}", folder.name)));
        }
        paths
    }

    /// Returns the paths and the latest texts of the user's own files, sorted.
    pub fn own_files(&self) -> Vec<(Str, Str)> {
        let mut files = Vec::new();
        for path in self.own_paths().into_iter().collect::<BTreeSet<String>>() {
            let draft = self.draft(&path).map(|draft| Str::from(draft.text.as_str()));
            let text = draft.or_else(|| self.original(&path).cloned()).unwrap_or_default();
            files.push((path.into(), text));
        }
        files
    }

    fn draft(&self, path: &str) -> Option<&FileDraft> {
        self.editor.drafts.iter().find(|draft| draft.path == path)
    }

    fn take_draft(&mut self, path: &str) -> Option<FileDraft> {
        let index = self.editor.drafts.iter().position(|draft| draft.path == path)?;
        Some(self.editor.drafts.remove(index))
    }

    /// Returns whether writing a draft would overwrite a change that its author hasn't seen.
    fn has_conflict(&self, draft: &FileDraft, cluster: &Cluster) -> bool {
        let saved = self.saved(&draft.path, cluster);
        !draft.is_written && !is_kubectl_edit(&draft.path) && saved != draft.base
    }

    /// Changes a file's draft. `before` is the text that the change was made to.
    pub fn edit(&mut self, path: &str, before: &str, text: String, run: &Run) -> &mut FileDraft {
        let draft = self.take_draft(path).filter(|draft| !draft.is_written).unwrap_or_else(|| {
            let is_new = before.is_empty() && self.saved(path, run.cluster()).is_none();
            FileDraft {
                path: path.into(),
                base: (!is_new).then(|| before.into()),
                since: micros(run.now()),
                ..FileDraft::default()
            }
        });
        self.mark_edited(path, draft.base.as_ref() != Some(&text));

        let index = self.editor.drafts.len();
        self.editor.drafts.push(FileDraft { text, ..draft });
        &mut self.editor.drafts[index]
    }

    /// Adds a file from outside the run and opens it. It never replaces another file.
    pub fn add(&mut self, name: &str, text: String, run: &Run) {
        let name = if name.is_empty() { name_after_object(&text) } else { name.into() };
        let path = numbered(&name, |path| match self.read(path, run) {
            Some(existing) => existing == text,
            None => self.draft(path).is_none() && run.cluster().awaited_download(path).is_none(),
        });

        self.open(&path);
        if self.read(&path, run).is_none() {
            self.edit(&path, "", text, run).is_private = true;
        }
    }

    fn is_open(&self, path: &str) -> bool {
        self.editor.tabs.iter().any(|tab| tab.path == path)
    }

    /// Brings a file to the front.
    fn open(&mut self, path: &str) {
        if !self.is_open(path) {
            let is_edited = self.draft(path).is_some_and(|draft| !draft.is_written);
            self.editor.tabs.push(FileTab { path: path.into(), is_edited });
        }
        self.editor.front = path.into();
    }

    fn close(&mut self, path: &str) {
        let EditorState { tabs, front, .. } = &mut self.editor;
        tabs.retain(|tab| tab.path != path);
        if front == path {
            *front = tabs.last().map(|tab| tab.path.clone()).unwrap_or_default();
        }

        self.programs.remove(path);
        if is_kubectl_edit(path) {
            self.take_draft(path);
        }
    }

    fn mark_edited(&mut self, path: &str, is_edited: bool) {
        if let Some(tab) = self.editor.tabs.iter_mut().find(|tab| tab.path == path) {
            tab.is_edited = is_edited;
        }
    }

    /// Sets the downloads of the command that is about to run.
    pub fn set_due_downloads(&mut self, downloads: Vec<cluster::Command>) {
        self.due_downloads = downloads;
    }

    /// Adds the manifests that a link's replay has applied, once the stored files have arrived.
    pub fn expect_applied_manifests(&mut self, run: &Run) {
        self.link_log = Some(run.live().log().to_vec());
    }

    /// Returns the ID of the command that waits for a file's editor to exit.
    fn waiting_command(&self, path: &str) -> Option<u32> {
        self.programs.get(path)?.command
    }
}

/// Lists the first few paths for a notice, and counts the others.
pub(crate) fn list_paths(paths: &[impl AsRef<str>]) -> String {
    let first: Vec<&str> = paths.iter().take(NOTICE_PATHS_MAX).map(AsRef::as_ref).collect();
    match paths.len() - first.len() {
        0 => first.join(", "),
        count => t!("file-list-more", paths = first.join(", "), count),
    }
}

/// Returns whether a draft exists at the displayed time, and isn't on the disk already.
fn is_visible(draft: &FileDraft, run: &Run) -> bool {
    !draft.is_written && (run.is_live() || draft.since <= micros(run.now()))
}

fn is_in_home(path: &str) -> bool {
    !path.starts_with('/') && !path.contains(":/")
}

/// Returns whether a path is a temporary file of `kubectl edit`. Its tab can outlive the file.
fn is_kubectl_edit(path: &str) -> bool {
    path.contains("/tmp/kubectl-edit-")
}

/// Returns the first of `web.yaml`, `web-2.yaml` and so on that is free.
fn numbered(name: &str, is_free: impl Fn(&str) -> bool) -> String {
    let (stem, extension) =
        name.split_at(name.rfind('.').filter(|at| *at > 0).unwrap_or(name.len()));

    let mut path = name.to_owned();
    let mut number = 1;
    while !is_free(&path) {
        number += 1;
        path = format!("{stem}-{number}{extension}");
    }
    path
}

/// Names a file after the first object in it.
fn name_after_object(text: &str) -> String {
    let documents = manifest::parse(text).unwrap_or_default();
    let name = documents.first().and_then(|first| first.value.at(&["metadata", "name"])?.as_str());
    let is_plain = |name: &&str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-.".contains(c))
    };
    format!("{}.yaml", name.filter(is_plain).unwrap_or("new"))
}
