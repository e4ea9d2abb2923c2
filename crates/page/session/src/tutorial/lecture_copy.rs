//! Opens an editable copy of the built-in lecture as a tutorial.

use i18n::t;
use protocol::{FolderFiles, TutorialProgress};

use super::Reader;
use crate::Host;
use crate::folder::Folder;

const FOLDER: &str = "lecture";
const FILE: &str = "lecture.md";

impl Host {
    /// Adds the copy to the run's files, and shows it in the reader and in the editor.
    pub(super) fn copy_lecture(&mut self, title: &str) {
        let Some(scenes) = crate::scene::outlines() else {
            return self.notice(t!("open-lecture-download"));
        };
        let Some(run) = &self.run else { return };

        let files = vec![(FILE.to_owned(), course::lecture_markdown(title, &scenes))];
        let folder = Folder::from(FolderFiles { name: FOLDER.into(), files });
        let folder = self.workspace.add_folder(folder, FILE, run);
        self.store_folders();

        self.close_tutorial();
        self.tutorial.known_folders.insert(folder.clone());
        let progress = TutorialProgress { folder, chapter: FILE.into(), ..Default::default() };
        self.tutorial.reader = Some(Reader { progress, ..Reader::default() });
    }
}
