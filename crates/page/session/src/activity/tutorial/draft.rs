//! Converts the tutorial's current chapter to a draft for the lesson editor.

use authoring::{ChapterSource, Draft};

use super::{Tutorial, images};
use crate::run::Run;
use crate::workspace::CourseFiles;
use crate::workspace::folder::Folder;
use crate::workspace::{Fetched, Workspace};

impl Tutorial {
    /// Returns the draft and the files that it can't hold, or `None` while they download. The reader
    /// asks again when they arrive.
    pub(crate) fn chapter_as_draft(
        &mut self,
        workspace: &mut Workspace,
        run: &Run,
    ) -> Option<Result<(Draft, Vec<String>), String>> {
        let progress = &self.reader.as_ref()?.progress;
        let files = CourseFiles::with_edits(workspace, &progress.folder, run);
        let chapter = course::chapter(&progress.chapter, &files);

        let mut pending = authoring::needed_files(&chapter, &files.paths);
        pending.extend(images::paths(&chapter.nodes));
        pending.retain(|path| matches!(workspace.peek(&progress.folder, path), Fetched::Pending));
        if !pending.is_empty() {
            drop(files);
            workspace.request(&progress.folder, &pending);
            self.is_converting = true;
            return None;
        }

        // A chapter builds on the earlier ones, but its own commands must still have work to do.
        let mut draft = Draft::new(&run.origin().file());
        if progress.ran.iter().all(|(chapter, _)| *chapter != progress.chapter) {
            draft.start_from(run.live());
        }

        let image_url = |path: &str| images::data_url(path, &files);
        let folder = workspace.folder_of(&format!("{}/", progress.folder));
        let unignored = folder.map(Folder::unignored_files);
        let is_ignored =
            |path: &str| unignored.as_ref().is_some_and(|files| !files.contains_key(path));

        let source = ChapterSource {
            chapter: &chapter,
            files: &files,
            is_ignored: &is_ignored,
            image_url: &image_url,
        };
        Some(draft.add_chapter(&source).map(|left_out| (draft, left_out)))
    }
}
