//! Opens an editable copy of a built-in lecture as a tutorial.

use i18n::t;
use protocol::{FolderFiles, LECTURES, TutorialProgress};

use super::{Reader, Tutorial};
use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::Workspace;
use crate::workspace::folder::Folder;

/// Each lecture has its own folder, because a new copy replaces an unedited one.
const FOLDERS: [&str; LECTURES.len()] = ["lecture", "running-an-application"];
const FILE: &str = "lecture.md";

impl Tutorial {
    /// Adds the copy to the run's files, and shows it in the reader and in the editor.
    pub(super) fn copy_lecture(
        &mut self,
        lecture: usize,
        title: &str,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Outbox,
    ) {
        let Some(scenes) = crate::activity::scene::outlines() else {
            return out.notice(t!("open-lecture-download"));
        };
        let (Some(run), Some(&name)) = (run, FOLDERS.get(lecture)) else { return };

        let files = vec![(FILE.to_owned(), course::lecture_markdown(title, lecture, &scenes))];
        let folder = Folder::from(FolderFiles { name: name.into(), files });
        let folder = workspace.add_folder(folder, FILE, run);
        out.push(workspace.store_folders());

        self.close(workspace, out);
        self.known_folders.insert(folder.clone());
        let progress = TutorialProgress { folder, chapter: FILE.into(), ..Default::default() };
        self.reader = Some(Reader { progress, ..Reader::default() });
    }
}
