//! Decides which of the author's files a lesson starts with: those that are used or chosen.

use authoring::Draft;
use base::BTreeSet;
use cluster::{Cluster, Command as Input};
use helm::Files;
use i18n::t;
use protocol::{DraftFile, DraftView};

use crate::Host;
use crate::workspace::{Workspace, list_paths};

/// The most files that the editor lists.
const FILES_MAX: usize = 500;

impl Host {
    /// Adds a file to those that the lesson starts with, or removes it.
    pub(super) fn include_file(&mut self, path: &str, is_included: bool) -> Result<(), String> {
        let text = self.run.as_ref().and_then(|run| self.workspace.read(path, run));
        let Some(editor) = self.editor() else { return Ok(()) };

        editor.remember();
        if !is_included {
            editor.draft.remove_starter_file(path);
        } else if !text.is_some_and(|text| editor.draft.add_starter_file(path, &text)) {
            editor.undo.pop();
            return Err(left_out_message(&[path]));
        }
        Ok(())
    }

    /// Names the files that a lesson can't hold, if there are any.
    pub(super) fn report_left_out(&mut self, paths: &[String]) {
        if !paths.is_empty() {
            self.notice(&left_out_message(paths));
        }
    }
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
    let others = others.filter(|path| !path.starts_with('.') && !included.contains(path));

    view.file_count = included.len() + others.clone().count();
    let paths = included.iter().copied().chain(others).take(FILES_MAX);
    view.files = paths
        .map(|path| DraftFile { path: path.into(), is_included: included.contains(path) })
        .collect();
}

/// Makes the lesson start with the unedited files of opened folders that commands have read since
/// log entry `from`, because students need them too. Returns the indices of their entries.
pub(super) fn include_used(
    draft: &mut Draft,
    cluster: &Cluster,
    from: usize,
    workspace: &Workspace,
) -> Vec<usize> {
    let mut written = BTreeSet::new();
    let mut provided = Vec::new();
    for (index, entry) in cluster.log().iter().enumerate() {
        let Input::File { name, text } = &entry.command else { continue };
        let is_first_version = !entry.command.is_name_only() && written.insert(name);
        if index < from || !is_first_version || workspace.original(name) != Some(text) {
            continue;
        }

        // Restoring the original of a file that the lesson has in another version is an edit.
        let existing = draft.starter_files().find(|(other, _)| *other == name.as_str());
        let is_edit = existing.is_some_and(|(_, existing)| existing != text.as_str());
        if !is_edit && draft.add_starter_file(name, text) {
            provided.push(index);
        }
    }
    provided
}
