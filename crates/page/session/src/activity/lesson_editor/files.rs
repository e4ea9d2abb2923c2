//! Decides which of the author's files a lesson starts with: those that are used or chosen.

use authoring::Draft;
use base::{BTreeSet, Str};
use cluster::{Cluster, Command as Input};
use helm::Files;
use i18n::t;
use protocol::{DraftFile, DraftView, Message};
use scenario::credentials::is_credential_file;

use super::LessonEditor;
use crate::workspace::{Workspace, list_paths};

/// The most files that the editor lists.
const FILES_MAX: usize = 500;

impl LessonEditor {
    /// Adds a file to those that the lesson starts with. `text` is `None` if it can't be read.
    pub(super) fn include_file(&mut self, path: &str, text: Option<&str>) -> Result<(), String> {
        let text = text.filter(|text| self.draft.has_room_for(path, text));
        let text = text.ok_or_else(|| left_out_message(&[path]))?;

        self.remember();
        self.draft.add_starter_file(path, text);
        Ok(())
    }
}

/// Returns the notice that names the files that a lesson can't hold, if there are any.
pub(super) fn left_out_notice(paths: &[String]) -> Option<Message> {
    (!paths.is_empty()).then(|| Message::Notice { text: left_out_message(paths) })
}

fn left_out_message(paths: &[impl AsRef<str>]) -> String {
    t!(
        "lesson-editor-files-left-out",
        paths = list_paths(paths),
        count = scenario::STARTER_FILES_MAX,
        size = scenario::STARTER_BYTES_MAX / 1024
    )
}

/// Gives the view the lesson's files, and then the others in the `home` directory.
pub(super) fn list(draft: &Draft, home: &Files, view: &mut DraftView) {
    let included: BTreeSet<&str> = draft.starter_files().map(|(name, _)| name).collect();
    let others = home.keys().map(|path| path.as_str());
    let others = others.filter(|path| !is_in_hidden_directory(path) && !included.contains(path));

    view.file_count = included.len() + others.clone().count();
    let paths = included.iter().copied().chain(others).take(FILES_MAX);
    view.files = paths
        .map(|path| DraftFile { path: path.into(), is_included: included.contains(path) })
        .collect();
}

/// Returns whether a file is in a directory such as `~/.kube`, where programs keep their state.
fn is_in_hidden_directory(path: &str) -> bool {
    path.starts_with('.') && path.contains('/')
}

/// Removes the files of opened folders that usually hold credentials from a new draft. The author
/// still has them at hand, to choose one or to read it in a solution.
pub(super) fn remove_credentials(draft: &mut Draft, workspace: &Workspace) {
    let is_original = |name, text| workspace.original(name).is_some_and(|old| old.as_str() == text);
    let credentials: Vec<String> = draft
        .starter_files()
        .filter(|(name, text)| is_credential_file(name) && is_original(*name, *text))
        .map(|(name, _)| name.to_owned())
        .collect();
    for name in &credentials {
        draft.remove_starter_file(name);
    }
}

/// The unedited files of opened folders that the author's commands have read. A solution doesn't
/// write these, because students need them too.
#[derive(Default)]
pub(super) struct FolderReads {
    /// The indices of their log entries.
    pub entries: Vec<usize>,
    /// Those that the lesson doesn't start with yet, or only for the solution that is being recorded.
    pub missing: Vec<(Str, Str)>,
}

impl FolderReads {
    /// `needed` names the files that the solution so far reads.
    pub fn find(
        draft: &Draft,
        needed: &[Str],
        cluster: &Cluster,
        workspace: &Workspace,
    ) -> FolderReads {
        let mut reads = FolderReads::default();
        let mut written = BTreeSet::new();
        for (index, entry) in cluster.log().iter().enumerate() {
            let Input::File { name, text } = &entry.command else { continue };
            let is_first_version = !entry.command.is_name_only() && written.insert(name);
            let is_original = is_first_version && workspace.original(name) == Some(text);
            if !is_original || !Draft::can_hold(name, text) {
                continue;
            }

            match draft.starter_files().find(|(other, _)| *other == name.as_str()) {
                // Restoring the original of a file that the lesson has in another version is an edit.
                Some((_, existing)) if existing != text.as_str() => continue,
                Some(_) if !needed.contains(name) => {}
                _ => reads.missing.push((name.clone(), text.clone())),
            }
            reads.entries.push(index);
        }
        reads
    }
}
