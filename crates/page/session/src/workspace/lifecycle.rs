//! Keeps tabs and drafts with their run when it boots, is restored, is reset or changes branches.

use std::collections::VecDeque;

use history::BranchId;
use protocol::{
    AuthorCommand, Command, DraftSource, EditorProgram, EditorState, FileCommand, FileDraft,
    FileTab, LessonCommand, LessonState, Message, StoredFiles,
};

use super::Workspace;
use crate::observe::feed::micros;
use crate::run::Run;
use crate::workspace::folder::Folder;

impl Workspace {
    /// Returns the empty workspace of the run that boots next.
    pub fn for_next_run(&self, run_number: u32) -> Workspace {
        let folders_revision = self.folders_revision.wrapping_add(1);
        Workspace { run_number, folders_revision, ..Workspace::default() }
    }

    /// Returns whether the stored files have arrived.
    pub fn is_restored(&self) -> bool {
        self.is_restored
    }

    /// Adds the stored files to whatever was opened while they loaded. Adds the commands that
    /// need an open run to `waiting`.
    pub fn restore(
        &mut self,
        run_number: u32,
        stored: StoredFiles,
        waiting: &mut VecDeque<Command>,
    ) {
        if run_number != self.run_number || self.is_restored {
            return;
        }

        self.is_restored = true;
        self.is_for_figure = stored.is_for_figure;
        self.sent.editor.clone_from(&stored.editor);
        self.folders.extend(stored.folders.into_iter().map(Folder::from));
        self.restore_downloaded_files(stored.downloads);

        let recent = std::mem::replace(&mut self.editor, stored.editor);
        self.editor.tutorial = self.editor.tutorial.take().or(recent.tutorial);
        self.resume_programs();
        for draft in recent.drafts {
            if self.draft(&draft.path).is_none() {
                self.editor.drafts.push(draft);
            } else {
                let copy = FileCommand::Add { name: draft.path, text: draft.text };
                waiting.push_back(Command::Files(copy));
            }
        }
        for tab in &recent.tabs {
            self.open(&tab.path);
        }

        // These need free names, which are known only once the run has replayed.
        let folder = stored.legacy_folder.map(FileCommand::OpenFolder);
        let files =
            stored.legacy_files.into_iter().map(|(name, text)| FileCommand::Add { name, text });
        waiting.extend(folder.into_iter().chain(files).map(Command::Files));
    }

    /// Returns what remains of the workspace if `command` boots a cluster.
    pub fn carried_by(&self, command: &Command, run: &Run) -> Option<Workspace> {
        match command {
            Command::Lesson(LessonCommand::Start(_)) => None,
            // The file stays in this run, to which the scene's Exit returns.
            Command::Apply { yaml } if scenario::is_scene(yaml) => None,
            // An author goes on editing the file that the new cluster comes from.
            Command::Apply { .. } | Command::Lesson(LessonCommand::Anew) => {
                let path = &self.editor.front;
                let text = self.read(path, run).filter(|text| scenario::is_scenario(text))?;

                let mut carried = Workspace { run_number: self.run_number, ..Workspace::default() };
                carried.open(path);
                let draft = carried.edit(path, "", text, run);
                draft.base = None;
                draft.since = 0;
                draft.is_private = true;
                Some(carried)
            }
            // The author records with the same files at hand. The lesson gets those that are used.
            Command::Author(AuthorCommand::Open(DraftSource::Cluster)) => {
                let mut carried = self.clone();
                let mut drafts = std::mem::take(&mut carried.editor).drafts;
                drafts.retain(|draft| self.is_own(draft));
                carried.editor.drafts = drafts;
                carried.left_behind.clear();
                (!carried.folders.is_empty() || !carried.editor.drafts.is_empty())
                    .then_some(carried)
            }
            Command::Scene(_) if run.plays_scene() => self.typed_drafts(run),
            Command::Lesson(LessonCommand::Again) => Some(self.at_start_of_step(run)),
            Command::Lesson(_)
            | Command::Author(AuthorCommand::Record | AuthorCommand::AddStep) => Some(self.clone()),
            _ => None,
        }
    }

    /// Returns a workspace with only what the user has typed, or `None` if there is nothing. The
    /// drafts become files of their own, because a scene's commands need the original files.
    fn typed_drafts(&self, run: &Run) -> Option<Workspace> {
        let mut drafts = self.stored_editor().drafts;
        drafts.retain(|draft| draft.is_typed);
        if drafts.is_empty() {
            return None;
        }

        for draft in &mut drafts {
            let name = draft.path.rsplit('/').next().unwrap_or_default();
            draft.path = name.trim_end_matches(".draft").to_owned();
        }
        let mut carried = Workspace {
            run_number: self.run_number,
            is_restored: self.is_restored,
            ..Workspace::default()
        };
        carried.left_behind.insert(run.past().live(), drafts);
        Some(carried)
    }

    /// Returns the workspace without the current step's edits to the lesson's files.
    fn at_start_of_step(&self, run: &Run) -> Workspace {
        let mut reset = self.clone();
        let Some(lesson) = run.lesson() else { return reset };
        let step_file = lesson.state(run.live().now()).file;

        reset.editor.drafts.retain(|draft| {
            let is_earlier = draft.since < micros(lesson.opened());
            (self.is_own(draft) || is_earlier) && step_file.as_ref() != Some(&draft.path)
        });
        for tab in &self.editor.tabs {
            if reset.draft(&tab.path).is_none() {
                reset.mark_edited(&tab.path, false);
            }
            if super::is_kubectl_edit(&tab.path) {
                reset.close(&tab.path);
            }
        }

        reset.editor.step = None;
        reset
    }

    /// Takes over the result of [`Workspace::carried_by`], if its command did boot a cluster.
    pub fn take_over(&mut self, carried: Workspace) -> Option<Message> {
        if carried.run_number == self.run_number {
            return None;
        }
        self.continue_from(carried);

        // The page may store the new cluster as a run of its own.
        (!self.folders.is_empty()).then(|| self.store_folders())
    }

    /// Takes over the files of the cluster that this one has replaced.
    pub fn continue_from(&mut self, previous: Workspace) {
        self.is_restored = previous.is_restored;
        self.editor = previous.stored_editor();
        self.resume_programs();
        self.folders = previous.folders;
        self.repositories = previous.repositories;
        self.note_folders_changed();
        self.forget_writes();
    }

    /// Gives stored tabs their editors back, so that `:wq` isn't typed into a file that Vim had open.
    fn resume_programs(&mut self) {
        for (path, program) in std::mem::take(&mut self.editor.programs) {
            self.programs.entry(path).or_insert(program);
        }
    }

    /// Switches to the drafts of the live branch. A new branch starts with those of its time.
    pub fn follow_branch(&mut self, run: &Run) {
        let live = run.past().live();
        let Some(previous) = self.branch.replace(live) else { return };
        if previous == live {
            return;
        }

        self.other_branches.insert(previous, self.editor.clone());
        self.other_branches.retain(|branch, _| run.past().branch(*branch).is_some());

        let mut drafts = self.editor.drafts.clone();
        match self.other_branches.remove(&live) {
            Some(editor) => self.editor = editor,
            None => self.start_branch(previous, run),
        }

        // What the user typed on the previous branch is kept, unless this one has the same text.
        let manifests = self.open_answer_manifests(run);
        drafts.retain(|draft| {
            !super::is_kubectl_edit(&draft.path)
                && manifests.iter().all(|text| text.as_str() != draft.text)
                && self.read(&draft.path, run).as_ref() != Some(&draft.text)
        });
        self.left_behind.remove(&live);
        self.left_behind.insert(previous, drafts);
    }

    /// Returns the tabs and drafts to store. There is one set for the run, so the drafts of other
    /// branches become private files of their own.
    pub(super) fn stored_editor(&self) -> EditorState {
        let mut editor = self.editor.clone();
        for (path, program) in self.programs.iter().filter(|(path, _)| self.is_open(path)) {
            // Its command will get another ID, and its startup commands have run.
            let program = EditorProgram { command: None, commands: Vec::new(), ..program.clone() };
            editor.programs.push((path.clone(), program));
        }

        for draft in self.left_behind.values().flatten() {
            // The extension keeps the copy out of `kubectl apply -f .`.
            let path = super::numbered(&format!("{}.draft", draft.path), |path| {
                editor.drafts.iter().all(|other| other.path != path)
                    && editor.tabs.iter().all(|tab| tab.path != path)
            });
            if editor.tabs.is_empty() {
                editor.front.clone_from(&path);
            }

            let text = draft.text.clone();
            editor.tabs.push(FileTab { path: path.clone(), is_edited: true });
            editor.drafts.push(FileDraft {
                path,
                text,
                is_private: true,
                is_typed: draft.is_typed,
                ..FileDraft::default()
            });
        }
        editor
    }

    /// Keeps the drafts that a new branch takes over from the branch `previous`.
    fn start_branch(&mut self, previous: BranchId, run: &Run) {
        // Undo takes back an action on the cluster, not what was typed since.
        let is_undo = run.undone().last() == Some(&previous);
        let mut drafts = std::mem::take(&mut self.editor.drafts);
        drafts.retain(|draft| {
            is_undo
                || self.is_own(draft)
                || (!draft.is_written && draft.since <= micros(run.live().now()))
        });
        self.editor.drafts = drafts;
        self.forget_writes();
    }

    /// Returns whether a draft belongs to a file that the user brought, which the run can't restore.
    pub(super) fn is_own(&self, draft: &FileDraft) -> bool {
        draft.is_private || self.folder_of(&draft.path).is_some()
    }

    /// Treats all drafts as unwritten, because the log that had their writes was cut.
    fn forget_writes(&mut self) {
        for draft in &mut self.editor.drafts {
            draft.is_written = false;
        }
    }

    /// Opens the file of a step that just began. Of the other files, the last one that the learner
    /// had in front stays open, because the step may go on with it. So do those with unapplied edits.
    pub(super) fn follow_step(&mut self, lesson: &LessonState, run: &Run) {
        let previous = self.editor.step.replace(lesson.at);
        if previous == Some(lesson.at) {
            return;
        }

        if previous.is_some() {
            self.close_finished_files(lesson, run);
            self.fill_in_skipped_manifest(run);
        }
        if let Some(path) = &lesson.file {
            self.open(path);
        }
    }

    fn close_finished_files(&mut self, lesson: &LessonState, run: &Run) {
        for tab in self.editor.tabs.clone() {
            if super::is_kubectl_edit(&tab.path) && self.waiting_command(&tab.path).is_none() {
                self.close(&tab.path);
            }
        }

        for tab in self.editor.tabs.clone() {
            let is_needed = tab.path == self.editor.front
                || tab.is_edited
                || lesson.file.as_ref() == Some(&tab.path)
                || self.waiting_command(&tab.path).is_some()
                || self.read(&tab.path, run).is_some_and(|text| scenario::is_scenario(&text));
            if !is_needed {
                self.close(&tab.path);
            }
        }
    }
}
