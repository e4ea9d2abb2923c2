//! Executes the editor's commands.

use cluster::{Command as Input, EditRequest};
use course::is_course;
use i18n::t;
use protocol::{
    Command, EditorProgram, FileCommand, FileDraft, FolderFiles, Start, TerminalCommand,
};
use scenario::{InputKind, Report};
use shell::files::is_placeholder;

use super::{Workspace, is_in_home, is_kubectl_edit, numbered};
use crate::Host;
use crate::course_files::CourseFiles;
use crate::folder::Folder;
use crate::run::Run;

impl Host {
    /// Handles a command from the editor.
    pub(crate) fn files(&mut self, command: FileCommand, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let workspace = &mut self.state.workspace;
        workspace.follow_branch(run);

        match command {
            FileCommand::Restore(run_number, stored) => {
                let stored = crate::export_review::notes::receive(stored, run);
                workspace.restore(run_number, stored, &mut self.waiting);
            }
            FileCommand::Open(path) => {
                workspace.open(&path);
                if let Some(name) = run.cluster.awaited_download(&path) {
                    workspace.request_file(name);
                }
            }
            FileCommand::OpenObject(key) => {
                if let Some(notice) = workspace.open_object(&key, &[], run) {
                    self.notice(&notice);
                }
            }
            FileCommand::OpenProblem(key) => {
                if let Some(notice) = workspace.open_problem(&key, run) {
                    self.notice(&notice);
                }
            }
            FileCommand::Add { name, text } => workspace.add(&name, text, run),
            FileCommand::Replace { name, text } => {
                if let Some(notice) = workspace.replace(&name, text, run) {
                    self.notice(&notice);
                }
            }
            FileCommand::Upload { name, text } => self.upload(&name, &text, wall),
            FileCommand::UploadAll(files) => self.upload_all(&files, wall),
            FileCommand::Edit { path, before, text, number } => {
                workspace.last_edit = number;
                workspace.edit_open_file(&path, &before, text, run);
            }
            FileCommand::Save(path) => workspace.save_unless_private(&path, run),
            FileCommand::Apply(path) => workspace.mark_applied(&path, run),
            FileCommand::Discard(path) => workspace.discard(&path, run),
            FileCommand::KeepDraft(path) => {
                let base = workspace.saved(&path, &run.cluster);
                let draft = workspace.take_draft(&path).map(|draft| FileDraft { base, ..draft });
                workspace.editor.drafts.extend(draft);
            }
            FileCommand::Exit(path) => {
                let command = workspace.waiting_command(&path);
                workspace.exit(&path, run);
                self.end_editor(command);
            }
            FileCommand::Close(path) => {
                let command = workspace.waiting_command(&path);
                workspace.close(&path);
                self.end_editor(command);
            }
            FileCommand::LinkScene(path) => {
                let text = workspace.read(&path, run).unwrap_or_default();
                self.out.push(crate::scene::link_or_problems(&text));
            }
            FileCommand::ShowSolution => self.out.extend(workspace.show_solution(run)),
            FileCommand::MakeChange(index) => {
                if let Err(reason) = workspace.make_change(index as usize, run) {
                    self.out.extend(workspace.show_solution(run));
                    self.notice(&reason);
                }
            }
            FileCommand::OpenFolder(dropped) => self.open_folder(dropped, wall),
            FileCommand::RecordScene(bookmarks) => self.record_scene(&bookmarks),
            FileCommand::RemoveFolder(name) => {
                workspace.remove_folder(&name);
                self.out.push(self.state.workspace.store_folders());
            }
        }
    }

    /// Lets the command that waited for an editor continue.
    fn end_editor(&mut self, command: Option<u32>) {
        if let Some(id) = command {
            self.act(Command::Terminal(TerminalCommand::CloseEditor { id }));
        }
    }

    /// Opens a file from the user's disk for editing. A run file opens as a run.
    #[inline(never)]
    fn upload(&mut self, name: &str, contents: &str, wall: f64) {
        let result = match decode_upload(contents) {
            Ok(text) if Report::has_title(&text) => return self.boot(&Start::File(text), wall),
            decoded => decoded.and_then(|text| self.add_upload(name, text, wall)),
        };
        if let Err(reason) = result {
            self.notice(&t!("file-unreadable", name, reason));
        }
    }

    /// Opens several files for editing, and names those that can't be opened in one notice. Notes and
    /// the files that go with them open as a tutorial.
    #[inline(never)]
    fn upload_all(&mut self, files: &[(String, String)], wall: f64) {
        let together = FolderFiles { name: String::new(), files: files.to_vec() };
        if is_course(&CourseFiles::of_map(&Folder::from(together.clone()).files)) {
            return self.open_folder(together, wall);
        }

        let mut failures = Vec::new();
        for (name, contents) in files {
            let result = decode_upload(contents).and_then(|text| self.add_upload(name, text, wall));
            failures.extend(result.err().map(|reason| t!("file-unreadable", name, reason)));
        }

        if !failures.is_empty() {
            self.notice(&failures.join(" "));
        }
    }

    /// Adds a file to the editor, or returns why it can't.
    fn add_upload(&mut self, name: &str, mut text: String, wall: f64) -> Result<(), String> {
        if Report::has_title(&text) {
            return Err(t!("file-run-among-others").into());
        }
        if text.len() > manifest::TEXT_BYTES_MAX {
            return Err(t!("file-too-large").into());
        }

        if matches!(scenario::classify(&text), InputKind::Manifests | InputKind::Export) {
            text = editor::clean(&text);
            if scenario::has_workloads(&text) {
                self.leave_sample(wall);
            }
        }
        if let Some(run) = &self.run {
            self.state.workspace.add(name, text, run);
        }
        Ok(())
    }

    #[inline(never)]
    fn open_folder(&mut self, dropped: FolderFiles, wall: f64) {
        let (mut folder, first) = match Folder::open(dropped) {
            Ok(opened) => opened,
            Err(reason) => return self.notice(&reason),
        };

        let expected_name = course::home_folder(&CourseFiles::of_map(&folder.files));
        folder.name = expected_name.unwrap_or(folder.name);

        self.boot_for_folder(&folder, wall);
        self.add_opened_folder(folder, &first);
    }

    /// Adds a folder to the current run, and opens its file `first` unless it's a course.
    pub(crate) fn add_opened_folder(&mut self, folder: Folder, first: &str) {
        let Some(run) = &self.run else { return };

        let is_course = is_course(&CourseFiles::of_map(&folder.files));
        // A course doesn't replace the lesson, so the user has to be told how to read it.
        let is_course_during_lesson = is_course && run.branch_state.session.is_some();

        let workspace = &mut self.state.workspace;
        let is_revised = is_course && workspace.folder_names().contains(&folder.name);
        let old_name = folder.name.clone();
        let old_front = folder.relative(&workspace.editor.front).map(str::to_owned);
        let old_front = old_front.filter(|path| folder.files.contains_key(path.as_str()));
        let name = workspace.add_folder(folder, first, run);
        if is_revised {
            self.state.tutorial.read_again(name.clone(), workspace);
        }

        if name != old_name {
            // The tabs of both versions have the same label, so the old one must not stay in front.
            if let Some(path) = old_front.filter(|_| is_revised) {
                workspace.open(&format!("{name}/{path}"));
            }
            self.notice(&t!("folder-renamed", name, old = old_name));
        }

        self.out.push(self.state.workspace.store_folders());
        if is_course_during_lesson {
            self.notice(t!("tutorial-during-lesson"));
        }
    }
}

impl Workspace {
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
        }

        let vim = request.vim && (!is_kubectl_edit(name) || expects_vim(run));
        let rc = if vim == request.vim { self.read(&request.rc_name, run) } else { None };
        let commands = request.commands.clone();
        let program = EditorProgram { vim, command, rc: rc.unwrap_or_default(), commands };
        self.programs.insert(name.clone(), program.clone());
        self.sent.is_outdated = true;
        program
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
        if self.saved(path, &run.cluster).is_none() && self.waiting_command(path).is_none() {
            self.close(path);
        }
    }

    fn exit(&mut self, path: &str, run: &Run) {
        // A conflict kept the draft from being saved, and its question is still open.
        let has_conflict =
            self.draft(path).is_some_and(|draft| self.has_conflict(draft, &run.cluster));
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

        self.remove_folder(&folder.name);
        for (path, old) in run.cluster.home_files() {
            let new = folder.relative(&path).and_then(|relative| folder.files.get(relative));
            if let Some(new) = new.filter(|new| **new != old && !is_placeholder(&old)) {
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

/// Converts the bytes of an uploaded file to text, whatever its encoding.
fn decode_upload(contents: &str) -> Result<String, String> {
    manifest::read_text(&base::bytes::bytes(contents)).map_err(|error| match error {
        manifest::DecodeError::Binary => t!("file-binary").into(),
        manifest::DecodeError::Truncated => t!("file-truncated").into(),
    })
}

/// Returns whether `kubectl edit` should have Vim keys, as its default editor does. No lesson
/// teaches them, so a learner gets them only in the exam, or by setting `KUBE_EDITOR` or `EDITOR`.
fn expects_vim(run: &Run) -> bool {
    let lesson = run.branch_state.session.as_ref();
    let sets_editor =
        |input: &Input| matches!(input, Input::Terminal(line) if line.contains("EDITOR="));

    lesson.is_none_or(|lesson| lesson.scenario().name.starts_with("exam-"))
        || run.cluster.log().iter().any(|entry| sets_editor(&entry.command))
}
