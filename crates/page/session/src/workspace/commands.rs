//! Executes the editor's commands.

use cluster::{Command as Input, EditRequest};
use course::is_course;
use i18n::t;
use protocol::{CursorRequest, EditorProgram, FileCommand, FileDraft};
use shell::files::is_placeholder;

use super::{CourseFiles, Folder, Workspace, is_in_home, is_kubectl_edit, numbered};
use crate::outbox::Outbox;
use crate::run::Run;

impl Workspace {
    /// Handles a command that concerns only the files. Returns the ID of the terminal command whose
    /// editor it has ended.
    pub fn handle(&mut self, command: FileCommand, run: &mut Run, out: &mut Outbox) -> Option<u32> {
        match command {
            FileCommand::Open(path) => {
                self.open(&path);
                if let Some(name) = run.cluster().awaited_download(&path) {
                    self.request_file(name);
                }
            }
            FileCommand::OpenObject(key) => out.notices(self.open_object(&key, &[], run)),
            FileCommand::OpenProblem(key) => out.notices(self.open_problem(&key, run)),
            FileCommand::Add { name, text } => self.add(&name, text, run),
            FileCommand::Replace { name, text } => out.notices(self.replace(&name, text, run)),
            FileCommand::Edit { path, before, text, number } => {
                self.last_edit = number;
                self.edit_open_file(&path, &before, text, run);
            }
            FileCommand::Save(path) => self.save_unless_private(&path, run),
            FileCommand::Apply(path) => self.mark_applied(&path, run),
            FileCommand::Discard(path) => self.discard(&path, run),
            FileCommand::KeepDraft(path) => {
                let base = self.saved(&path, run.cluster());
                let draft = self.take_draft(&path).map(|draft| FileDraft { base, ..draft });
                self.editor.drafts.extend(draft);
            }
            FileCommand::Exit(path) => {
                let command = self.waiting_command(&path);
                self.exit(&path, run);
                return command;
            }
            FileCommand::Close(path) => {
                let command = self.waiting_command(&path);
                self.close(&path);
                return command;
            }
            FileCommand::ShowSolution => out.extend(self.show_solution(run)),
            FileCommand::MakeChange(index) => {
                if let Err(reason) = self.make_change(index as usize, run) {
                    out.extend(self.show_solution(run));
                    out.notice(reason);
                }
            }
            FileCommand::RemoveFolder(name) => {
                self.remove_folder(&name);
                out.push(self.store_folders());
            }

            // These can boot a cluster or need a higher layer, so the host routes them.
            FileCommand::Restore(..)
            | FileCommand::Upload { .. }
            | FileCommand::UploadAll(_)
            | FileCommand::OpenFolder(_)
            | FileCommand::LinkScene(_)
            | FileCommand::RecordScene(_) => {}
        }
        None
    }

    /// Adds a folder that the user has opened, and opens its file `first` unless it's a course. If it's
    /// a new version of an open course, `on_revision` gets its name.
    pub fn open_folder(
        &mut self,
        folder: Folder,
        first: &str,
        run: &Run,
        out: &mut Outbox,
        on_revision: &mut dyn FnMut(String, &mut Workspace),
    ) {
        let is_course = is_course(&CourseFiles::of_map(&folder.files));
        let is_revised = is_course && self.folder_names().contains(&folder.name);
        let old_name = folder.name.clone();
        let old_front = folder.relative(&self.editor.front).map(str::to_owned);
        let old_front = old_front.filter(|path| folder.files.contains_key(path.as_str()));

        let name = self.add_folder(folder, first, run);
        if is_revised {
            on_revision(name.clone(), self);
        }
        if name != old_name {
            // The tabs of both versions have the same label, so the old one must not stay in front.
            if is_revised && let Some(path) = old_front {
                self.open(&format!("{name}/{path}"));
            }
            out.notice(t!("folder-renamed", name, old = old_name));
        }

        out.push(self.store_folders());
        // A course doesn't replace the lesson, so the user has to be told how to read it.
        if is_course && run.lesson().is_some() {
            out.notice(t!("tutorial-during-lesson"));
        }
    }

    /// Opens the file of an editor that a command started. `command` waits for it to exit.
    pub fn start_program(
        &mut self,
        request: &EditRequest,
        command: Option<u32>,
        run: &Run,
    ) -> EditorProgram {
        let EditRequest { name, text, .. } = request;
        self.open(name);
        if is_kubectl_edit(name) {
            self.take_draft(name);
            self.edit(name, text, text.clone(), run);
            // kubectl reopens a rejected edit with the errors at the top.
            if request.commands.is_empty() {
                self.move_cursor(name.clone(), 1);
            }
        }

        let vim = request.vim && (!is_kubectl_edit(name) || expects_vim(run));
        let rc = if vim == request.vim { self.read(&request.rc_name, run) } else { None };
        let commands = request.commands.clone();
        let program = EditorProgram { vim, command, rc: rc.unwrap_or_default(), commands };
        self.programs.insert(name.clone(), program.clone());
        self.sent.is_outdated = true;
        program
    }

    /// Asks the editor to put the cursor of a file on a line, counted from 1.
    pub(super) fn move_cursor(&mut self, path: String, line: u32) {
        let number = self.cursor.as_ref().map_or(1, |(_, last)| last.number + 1);
        self.cursor = Some((path, CursorRequest { number, line }));
    }

    /// Applies an edit, unless it was typed into a file of the previous run.
    fn edit_open_file(&mut self, path: &str, before: &str, text: String, run: &Run) {
        let is_known = self.is_open(path) || self.read(path, run).as_deref() == Some(before);
        if is_known {
            self.edit(path, before, text, run).is_typed = true;
        } else if path == self.new_file(run).path {
            self.add(path, text, run);
            if let Some(draft) = self.take_draft(&self.editor.front.clone()) {
                self.editor.drafts.push(FileDraft { is_typed: true, ..draft });
            }
        }
    }

    fn discard(&mut self, path: &str, run: &Run) {
        if self.take_draft(path).is_some() {
            self.mark_edited(path, false);
        }
        if self.saved(path, run.cluster()).is_none() && self.waiting_command(path).is_none() {
            self.close(path);
        }
    }

    fn exit(&mut self, path: &str, run: &Run) {
        // A conflict kept the draft from being saved, and its question is still open.
        let has_conflict =
            self.draft(path).is_some_and(|draft| self.has_conflict(draft, run.cluster()));
        if self.programs.remove(path).is_none() || has_conflict {
            return;
        }

        self.discard(path, run);
        // A manifest stays open for Apply, but a file such as `.vimrc` needs nothing more.
        if !is_in_home(path) || path.starts_with('.') {
            self.close(path);
        }
    }

    /// Adds a folder and opens its file `first`. A new version of a folder replaces the old one,
    /// unless that would overwrite the user's changes or leave old files behind. Returns the folder's name.
    pub(crate) fn add_folder(&mut self, mut folder: Folder, first: &str, run: &Run) -> String {
        let files = self.files(run);
        folder.name = numbered(&folder.name, |name| {
            let old = self.folders.iter().find(|old| old.name == name);
            let present = helm::archive::below(&files, &format!("{name}/"));
            let is_replaceable = present.iter().all(|(path, text)| {
                let is_unchanged = old.is_some_and(|old| old.files.get(path) == Some(text));
                folder.files.get(path).is_some_and(|new| is_unchanged || new == text)
            });
            is_replaceable && !files.contains_key(name)
        });

        // The disk keeps the old versions that commands have read, so the new ones become drafts.
        self.remove_folder(&folder.name);
        for (path, old) in run.cluster().home_files() {
            let new = folder.relative(&path).and_then(|relative| folder.files.get(relative));
            if let Some(new) = new
                && *new != old
                && !is_placeholder(&old)
            {
                self.edit(&path, &old, new.to_string(), run);
            }
        }

        let name = folder.name.clone();
        self.open(&format!("{name}/{first}"));
        self.folders.push(folder);
        name
    }

    fn remove_folder(&mut self, name: &str) {
        let prefix = format!("{name}/");
        self.folders.retain(|folder| folder.name != name);
        self.note_folders_changed();
        self.editor.drafts.retain(|draft| !draft.path.starts_with(&prefix));

        for tab in self.editor.tabs.clone() {
            if tab.path.starts_with(&prefix) && self.waiting_command(&tab.path).is_none() {
                self.close(&tab.path);
            }
        }
    }
}

/// Returns whether `kubectl edit` should have Vim keys, as its default editor does. No lesson
/// teaches them, so a learner gets them only in the exam, or by setting `KUBE_EDITOR` or `EDITOR`.
fn expects_vim(run: &Run) -> bool {
    let lesson = run.lesson();
    let sets_editor =
        |input: &Input| matches!(input, Input::Terminal(line) if line.contains("EDITOR="));

    lesson.is_none_or(|lesson| lesson.scenario().name.starts_with("exam-"))
        || run.cluster().log().iter().any(|entry| sets_editor(&entry.command))
}
