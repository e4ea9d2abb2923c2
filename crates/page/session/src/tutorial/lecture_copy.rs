//! Opens an editable copy of the built-in lecture as a tutorial.

use i18n::t;
use protocol::{FolderFiles, Message, TutorialProgress};

use super::{Reader, Tutorial};
use crate::folder::Folder;
use crate::run::Run;
use crate::workspace::Workspace;

const FOLDER: &str = "lecture";
const FILE: &str = "lecture.md";

impl Tutorial {
    /// Adds the copy to the run's files, and shows it in the reader and in the editor.
    pub(super) fn copy_lecture(
        &mut self,
        title: &str,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Vec<Message>,
    ) {
        let Some(scenes) = crate::scene::outlines() else {
            return out.push(Message::Notice { text: t!("open-lecture-download").into() });
        };
        let Some(run) = run else { return };

        let files = vec![(FILE.to_owned(), course::lecture_markdown(title, &scenes))];
        let folder = Folder::from(FolderFiles { name: FOLDER.into(), files });
        let folder = workspace.add_folder(folder, FILE, run);
        out.push(workspace.store_folders());

        self.close(workspace, out);
        self.known_folders.insert(folder.clone());
        let progress = TutorialProgress { folder, chapter: FILE.into(), ..Default::default() };
        self.reader = Some(Reader { progress, ..Reader::default() });
    }
}
