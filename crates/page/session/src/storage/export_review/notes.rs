//! Adds the open notes to a link, and opens them for its recipient.
//!
//! The notes, their imports and the scenes that they name are ordinary files at the end of the link's
//! log, so earlier releases open the link too.

use base::{BTreeMap, Instant};
use cluster::{Command as Input, CommandOutcome, Entry, write_log};
use course::{Files, MemoryFiles};
use protocol::{FolderFiles, StoredFiles, TutorialProgress};
use scenario::Share;

use crate::credentials::NOTES_POINTER;
use crate::run::Run;
use crate::workspace::{CourseFiles, Workspace};

/// The user's own Markdown file that the tutorial reader shows.
pub(super) struct Notes {
    pub path: String,
    text: String,
    /// The paths and texts of the files that it imports, and of the scene files that it names.
    parts: Vec<(String, String)>,
}

impl Notes {
    /// Returns the open notes as the editor has them, without the `removed` files.
    pub fn open_in(workspace: &Workspace, run: &Run, removed: &[String]) -> Option<Notes> {
        let progress = workspace.tutorial_progress().filter(|progress| !progress.is_closed)?;
        let path = format!("{}/{}", progress.folder, progress.chapter);

        // A link downloads a course from the web again.
        if workspace.folder_source(&progress.folder).is_some() {
            return None;
        }
        let text = workspace.read(&path, run)?;

        let in_folder = |name: &str| format!("{}/{name}", progress.folder);
        let read = |name: &str| {
            let other = in_folder(name);
            if removed.contains(&other) { None } else { workspace.read(&other, run) }
        };
        let files = CourseFiles::with_edits(workspace, &progress.folder, run);
        let parts = parts_of(&progress.chapter, &text, &files, &read);

        let parts = parts.into_iter().map(|(name, text)| (in_folder(&name), text)).collect();
        Some(Notes { path, text, parts })
    }

    /// Returns a share with the notes, given its parsed `log`. An answer can't have them, because
    /// they would count among its actions.
    pub fn added_to(&self, share: &Share, log: &[Entry]) -> Option<Share> {
        if share.talk.as_ref().is_some_and(|question| question.says.is_some()) {
            return None;
        }

        let at = Instant::START + share.moment.unwrap_or_default();
        let mut log = log.to_vec();
        let mut outcomes = share.outcomes.clone();
        let parts = self.parts.iter().map(|(path, text)| (path.as_str(), text.as_str()));
        let notes = [(self.path.as_str(), self.text.as_str()), (NOTES_POINTER, &self.path)];

        for (name, text) in parts.chain(notes) {
            // Outcomes are matched with entries by position, so an incomplete list stays as it is.
            if outcomes.len() == log.len() {
                outcomes.push(CommandOutcome { status: Some(0), objects: 0 });
            }
            log.push(Entry { at, command: Input::File { name: name.into(), text: text.into() } });
        }
        Some(Share { log: write_log(&log).into(), outcomes, ..share.clone() })
    }
}

/// Adds the notes of the link that `run` opens to its files, unless those have the folder already.
pub(crate) fn receive(mut stored: StoredFiles, run: &Run) -> StoredFiles {
    if let Some(path) = last_version(NOTES_POINTER, run)
        && let Some(text) = last_version(path, run)
        && let Some((folder, chapter)) = path.split_once('/')
        && course::may_be_markdown(chapter)
        && is_valid_path(path)
        && stored.folders.iter().all(|other| other.name != folder)
    {
        let logged = logged_files(folder, run);
        let mut files = parts_of(chapter, text, &logged, &|name| logged.read(name));
        files.insert(chapter.to_owned(), text.to_owned());

        stored
            .folders
            .push(FolderFiles { name: folder.into(), files: files.into_iter().collect() });
        let progress = TutorialProgress {
            folder: folder.into(),
            chapter: chapter.into(),
            ..Default::default()
        };
        stored.editor.tutorial.get_or_insert(Box::new(progress));
    }
    stored
}

/// Returns the files that a chapter imports and the scene files that it names, by their paths in its
/// folder. `read` gives a file's text, unless the link can't have it.
fn parts_of(
    chapter: &str,
    text: &str,
    files: &dyn Files,
    read: &dyn Fn(&str) -> Option<String>,
) -> BTreeMap<String, String> {
    let mut parts = BTreeMap::new();
    let mut scene_paths = course::scene_paths(chapter, text);
    for name in course::import_paths(chapter, files) {
        let Some(imported) = read(&name) else { continue };
        if course::is_markdown(&name) {
            scene_paths.extend(course::scene_paths(chapter, &imported));
        }
        parts.insert(name, imported);
    }

    for name in scene_paths {
        if let Some(scene) = read(&name).filter(|text| scenario::is_scene(text)) {
            parts.insert(name, scene);
        }
    }
    parts
}

/// Returns the last text that the log writes to each file in a folder.
fn logged_files(folder: &str, run: &Run) -> MemoryFiles {
    let prefix = format!("{folder}/");
    let mut files = BTreeMap::new();
    for entry in run.live().log().iter().chain(run.replay()) {
        if let Input::File { name, text } = &entry.command
            && let Some(name) = name.as_str().strip_prefix(&prefix)
            && is_valid_path(name)
        {
            files.insert(name.to_owned(), text.to_string());
        }
    }
    files.into_iter().collect()
}

/// Returns whether a path from a link is printable, and below the home directory.
fn is_valid_path(path: &str) -> bool {
    base::path::stays_inside(path) && !path.contains(char::is_control)
}

/// Returns the last text that the log writes to a file.
fn last_version<'a>(path: &str, run: &'a Run) -> Option<&'a str> {
    run.live().log().iter().chain(run.replay()).rev().find_map(|entry| match &entry.command {
        Input::File { name, text } if name.as_str() == path => Some(text.as_str()),
        _ => None,
    })
}
