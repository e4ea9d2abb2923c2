//! What the tutorial reader keeps in the workspace, and the file tree that it shows.

use base::BTreeSet;
use course::ShownFiles;
use i18n::t;
use protocol::TutorialProgress;

use super::{Fetched, Workspace, numbered};
use crate::run::Run;

impl Workspace {
    /// Returns a value that changes with the file tree. `None` without an opened folder, and until
    /// the stored files have arrived.
    pub fn tree_revision(&self) -> Option<(u32, u32)> {
        let is_usable = self.is_restored && !self.folder_names().is_empty();
        is_usable.then(|| (self.folders_revision(), self.sent.view.revision))
    }

    /// Returns the progress that is stored with the run.
    pub fn tutorial_progress(&self) -> Option<&TutorialProgress> {
        self.editor.tutorial.as_deref()
    }

    /// Returns whether a folder is open as a tutorial.
    pub(super) fn is_tutorial(&self, folder: &str) -> bool {
        self.tutorial_progress()
            .is_some_and(|progress| progress.folder == folder && !progress.is_closed)
    }

    /// Opens a dropped folder in the editor, as if it weren't a course.
    pub fn open_first_file(&mut self, name: &str) {
        let folder = self.folders.iter().find(|folder| folder.name == name);
        if let Some(first) = folder.and_then(|folder| folder.first_file()) {
            self.open(&format!("{name}/{first}"));
        }
    }

    /// Returns the page at which the folder around a file would open as a tutorial, unless it's open.
    pub(super) fn start_page(&self, path: &str) -> Option<String> {
        let folder = self.folder_of(path).filter(|folder| !self.is_tutorial(&folder.name))?;
        let page = match self.tutorial_progress() {
            Some(progress) if progress.folder == folder.name => progress.chapter.as_str(),
            _ => {
                let pages = folder.files.keys().filter(|page| course::is_markdown(page));
                let rank =
                    |page: &str| (!page.eq_ignore_ascii_case("README.md"), page.starts_with('.'));
                pages.min_by_key(|page| rank(page))?.as_str()
            }
        };
        Some(format!("{}/{page}", folder.name))
    }

    /// Stores the progress with the run. Unlike drafts, it's the same on every branch.
    pub fn set_tutorial_progress(&mut self, progress: &TutorialProgress) {
        for editor in self.other_branches.values_mut().chain([&mut self.editor]) {
            editor.tutorial = Some(Box::new(progress.clone()));
        }
    }

    /// Returns a folder's file as the editor shows it, if that differs from the original.
    pub fn edited(&self, folder: &str, path: &str, run: &Run) -> Option<String> {
        let Fetched::Text(original) = self.peek(folder, path) else { return None };
        let text = self.read(&format!("{folder}/{path}"), run)?;
        (text != original && !shell::files::is_placeholder(&text)).then_some(text)
    }

    /// Saves the files that a chapter shows above a block, unless the student has their own version.
    /// Returns a notice for each.
    pub fn save_shown(&mut self, files: &ShownFiles, block: u32, run: &Run) -> Vec<String> {
        let mut notices = Vec::new();
        for (name, text) in files.above(block) {
            let current =
                self.read(&course::saved_path(run.cluster(), name), run).unwrap_or_default();
            if current.trim() != text.trim() && files.may_replace(name, &current) {
                let notice = self.replace(name, text.into(), run);
                notices.push(notice.unwrap_or_else(|| t!("tutorial-file-saved", name)));
            }
        }
        notices
    }

    /// Opens a file that a chapter shows, under the name that its commands use. Returns a notice if
    /// that replaces other contents, which move to a backup.
    pub(super) fn replace(&mut self, name: &str, text: String, run: &Run) -> Option<String> {
        let path = course::saved_path(run.cluster(), name);
        let earlier = self.read(&path, run);
        self.open(&path);
        if earlier.as_ref() == Some(&text) {
            return None;
        }

        // A draft that is based on the disk's version has no conflict with it.
        self.take_draft(&path);
        let saved = self.saved(&path, run.cluster());
        self.edit(&path, saved.as_deref().unwrap_or_default(), text, run).is_private =
            saved.is_none();

        // `kubectl apply -f FOLDER` skips this extension.
        let earlier = earlier.filter(|earlier| !earlier.trim().is_empty())?;
        let is_free = |backup: &str| self.read(backup, run).is_none_or(|known| known == earlier);
        let backup = numbered(&format!("{path}.bak"), is_free);
        if self.read(&backup, run).is_none() {
            self.edit(&backup, "", earlier, run).is_private = true;
        }
        Some(t!("tutorial-file-replaced", path, backup))
    }

    /// Closes the tabs of a folder's unedited files.
    pub fn close_unedited(&mut self, folder: &str) {
        let prefix = format!("{folder}/");
        for tab in self.editor.tabs.clone() {
            if tab.path.starts_with(&prefix) && self.draft(&tab.path).is_none() {
                self.close(&tab.path);
            }
        }
    }

    /// Returns the paths in a folder, including files that haven't been downloaded yet.
    pub fn current_paths(&self, folder: &str, run: &Run) -> Vec<String> {
        let prefix = format!("{folder}/");
        let files = self.files(run);
        let present = files.keys().filter_map(|path| path.strip_prefix(&prefix)).map(String::from);

        let is_awaited =
            |path: &String| run.cluster().awaited_download(&format!("{prefix}{path}")).is_some();
        let remote = self.folder_paths(folder).into_iter().filter(is_awaited);

        present.chain(remote).collect::<BTreeSet<_>>().into_iter().collect()
    }
}
