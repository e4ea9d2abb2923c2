//! Puts drafts in a run file, and takes them out again.
//!
//! The draft of a file that is part of the run ends its log. What the user typed in any other file is
//! attached, so that it's a draft again when the file opens, and stays out of later links.

#[cfg(test)]
mod tests;

use base::{BTreeMap, BTreeSet, Instant, Str};
use cluster::{Cluster, Command as Input, CommandOutcome, Entry, read_log, write_log};
use i18n::t;
use protocol::{EditorState, FileDraft, FolderFiles, Message, StoredFiles};
use scenario::credentials::is_credential_file;
use scenario::{Origin, Report};

use super::{Workspace, is_kubectl_edit, list_paths};
use crate::credentials::unnamed::{Presence, Unnamed};
use crate::run::Attachments;

impl Workspace {
    /// Attaches the drafts that `live` lacks. Returns a notice about the files that are left out.
    pub fn attach_drafts(
        &self,
        live: &Cluster,
        origin: &Origin,
        attachments: &mut Attachments,
    ) -> Option<String> {
        // Drafts come first, because they exist nowhere else.
        let mut left_out = Vec::new();
        let editor = self.stored_editor();
        for draft in editor.drafts.iter().filter(|draft| !draft.is_written) {
            let is_base_logged = live.read_file(&draft.path).as_deref() == draft.base.as_deref();
            if !attach(draft, is_base_logged, &editor, attachments) {
                left_out.push((draft.path.as_str().into(), draft.text.as_str().into()));
            }
        }

        for folder in &self.folders {
            let unused = folder.unused_files(live);
            left_out.extend(unused.into_iter().filter(|(path, _)| self.draft(path).is_none()));
        }
        left_out_notice(&left_out, origin, live.log(), attachments)
    }

    /// Opens the drafts of a run file. Returns the message that stores its tutorial's folder.
    pub fn open_attached(&mut self, attachments: Attachments) -> Option<Message> {
        for draft in attachments.drafts {
            let path = draft.path.clone();
            self.take_draft(&path);
            self.editor.drafts.push(draft);
            self.open(&path);
        }

        // A tutorial needs a folder. The run file doesn't have its originals, so they are empty.
        let tutorial = attachments.tutorial?;
        let prefix = format!("{}/", tutorial.folder);
        let mut files = Vec::new();
        for draft in &mut self.editor.drafts {
            if let Some(path) = draft.path.strip_prefix(&prefix) {
                files.push((path.to_owned(), draft.base.get_or_insert_default().clone()));
            }
        }
        self.folders.push(FolderFiles { name: tutorial.folder.clone(), files }.into());
        self.editor.tutorial = Some(tutorial);
        Some(self.store_folders())
    }
}

/// Attaches a draft and returns true, if the user typed it and its name suggests no credentials.
fn attach(
    draft: &FileDraft,
    is_base_logged: bool,
    editor: &EditorState,
    attachments: &mut Attachments,
) -> bool {
    let name = draft.path.trim_end_matches(".draft");
    if !draft.is_typed || is_credential_file(name) || is_kubectl_edit(&draft.path) {
        return false;
    }

    // The text before the edit may have what the user has deliberately removed.
    let base = if is_base_logged { draft.base.clone() } else { None };
    attachments.drafts.push(FileDraft { base, is_private: true, ..draft.clone() });

    if let Some(tutorial) = &editor.tutorial
        && draft.path == format!("{}/{}", tutorial.folder, tutorial.chapter)
    {
        attachments.tutorial = Some(tutorial.clone());
    }
    true
}

/// Adds stored drafts to a run file without replaying it, which may be slow or crash. Returns a
/// notice about the files that are left out.
pub(crate) fn add_drafts(
    run_file: &mut String,
    files: &StoredFiles,
    attachments: &mut Attachments,
) -> Option<String> {
    let mut report = Report::parse(run_file).ok()?;
    let log = read_log(&report.log).ok()?;
    let seen = report.seen.as_mut()?;

    let mut logged = BTreeSet::new();
    for entry in log.iter().filter(|entry| !entry.command.is_name_only()) {
        if let Input::File { name, .. } = &entry.command {
            logged.insert(name.as_str());
        }
    }

    let mut unused: BTreeMap<Str, Str> = BTreeMap::new();
    for folder in &files.folders {
        for (path, text) in &folder.files {
            let path = format!("{}/{path}", folder.name);
            if !logged.contains(path.as_str()) {
                unused.insert(path.into(), text.as_str().into());
            }
        }
    }

    let mut left_out = Vec::new();
    for draft in files.editor.drafts.iter().filter(|draft| !draft.is_written) {
        let is_in_folder =
            files.folders.iter().any(|folder| draft.path.starts_with(&format!("{}/", folder.name)));
        if (is_in_folder || draft.is_private) && !logged.contains(draft.path.as_str()) {
            if !attach(draft, false, &files.editor, attachments) {
                left_out.push((draft.path.as_str().into(), draft.text.as_str().into()));
            }
            unused.remove(&Str::from(draft.path.as_str()));
            continue;
        }

        // This file is part of the run already, so its draft ends the log.
        let command =
            Input::File { name: draft.path.as_str().into(), text: draft.text.as_str().into() };
        report.log += &write_log(&[Entry { at: Instant::START + seen.at, command }]);

        // Early releases recorded no outcomes.
        if report.outcomes.len() == seen.done {
            report.outcomes.push(CommandOutcome { status: Some(0), objects: 0 });
        }
        seen.done += 1;
    }

    *run_file = report.write();
    left_out.extend(unused);
    left_out_notice(&left_out, &report.to_share().origin, &log, attachments)
}

/// Names the first of `files`, given as path and text, that a run file lacks.
///
/// No command in `log` has read these versions. But the user may have applied one in the editor, or
/// used the file in another branch, and the notice must never call such a file absent.
fn left_out_notice(
    files: &[(Str, Str)],
    origin: &Origin,
    log: &[Entry],
    attachments: &Attachments,
) -> Option<String> {
    let other_branches = attachments.entries();
    let mut logged_paths = BTreeSet::new();
    let mut logged_files = BTreeSet::new();
    let mut unnamed = Unnamed::default();
    unnamed.add_origin(&origin.file());
    for entry in log.iter().chain(&other_branches).filter(|entry| !entry.command.is_name_only()) {
        unnamed.add_input(&entry.command);
        if let Input::File { name, text } = &entry.command {
            logged_paths.insert(name);
            logged_files.insert((name, text));
        }
    }

    let found = unnamed.search(files);
    let mut absent = Vec::new();
    let mut outdated = Vec::new();
    for (path, text) in files {
        let presence = found.files.get(path.as_str());
        if logged_files.contains(&(path, text)) || presence == Some(&Presence::Whole) {
            continue;
        }
        if logged_paths.contains(&path) || presence.is_some() {
            outdated.push(path.as_str());
        } else {
            absent.push(path.as_str());
        }
    }

    let mut sentences = Vec::new();
    if !outdated.is_empty() {
        sentences.push(t!("file-other-version", paths = list_paths(&outdated)));
    }
    if !absent.is_empty() {
        let paths = list_paths(&absent);
        sentences.push(if found.has_untraced_text {
            t!("file-left-out-unless-applied", paths)
        } else {
            t!("file-left-out", paths)
        });
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
