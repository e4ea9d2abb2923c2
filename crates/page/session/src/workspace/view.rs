//! Tells the page what the editor shows, and what to store with the run.

use helm::Files;
use i18n::t;
use protocol::{EditorState, FileMessage, FileView, Message, ShownFile};

use super::{Fetched, Workspace, is_visible, numbered};
use crate::Host;
use crate::run::{OutputTarget, Run};

/// What an empty editor offers outside lessons.
const STARTER: &str = include_str!("starter.yaml");

/// What the page was last told.
#[derive(Clone, Default)]
pub(super) struct Sent {
    pub view: FileView,
    pub editor: EditorState,
    /// The home directory on the disk, as of the view's revision.
    disk: Files,
    /// The length of the log when `editor` was sent.
    log_length: usize,
    /// Whether the view shouldn't wait for the next periodic refresh.
    pub is_outdated: bool,
}

impl Host {
    /// Sends what has changed in the file tree.
    pub(crate) fn send_files(&mut self) {
        let workspace = &mut self.workspace;
        let Some(run) = &self.run else { return };
        if run.is_fast_forwarding() || !workspace.is_restored {
            return;
        }

        workspace.reconcile(run);
        workspace.follow_repositories(run);
        if run.suspended.is_none() {
            workspace.forget_ended_commands(run);
            self.lesson.iter().for_each(|lesson| workspace.follow_step(lesson, run));
        }

        let view = workspace.view(run);
        if view != workspace.sent.view {
            workspace.sent.view.clone_from(&view);
            self.out.push(Message::Files(FileMessage::View(view)));
        }

        let editor = workspace.stored_editor();
        if editor != workspace.sent.editor {
            workspace.sent.editor.clone_from(&editor);

            // A draft may have moved to the log, so store that before the draft is forgotten.
            let log_length = run.live().log().len();
            if std::mem::replace(&mut workspace.sent.log_length, log_length) != log_length {
                self.keep();
            }
            self.out.push(Message::Files(FileMessage::StoreEditor(editor)));
        }
    }

    /// Sends the view at once if a command has opened an editor.
    pub(crate) fn send_opened_file(&mut self) {
        if std::mem::take(&mut self.workspace.sent.is_outdated) {
            self.send_files();
        }
    }
}

impl Workspace {
    fn view(&mut self, run: &Run) -> FileView {
        let disk = run.cluster.home_files();
        let has_changed = disk != self.sent.disk || self.stored_editor() != self.sent.editor;
        self.sent.disk = disk;

        FileView {
            tabs: self.editor.tabs.clone(),
            file: Some(self.front(run)),
            revision: self.sent.view.revision.wrapping_add(has_changed.into()),
            last_edit: self.last_edit,
        }
    }

    /// Returns the file that the editor shows.
    pub fn front(&self, run: &Run) -> ShownFile {
        if self.editor.tabs.is_empty() {
            return self.new_file(run);
        }

        let path = &self.editor.front;
        let draft = self.draft(path).filter(|draft| !draft.is_written);
        let download = match run.cluster.awaited_download(path).map(|name| self.fetched(name)) {
            Some(Fetched::Pending) => Some(t!("download-pending").into()),
            Some(Fetched::Failed(message)) => Some(message),
            _ => None,
        };
        let is_locked = download.is_some() || draft.is_some_and(|draft| !is_visible(draft, run));

        // Apply installs a folder as a whole, but a course's labs don't belong together.
        let folder = self.folder_of(path).map(|folder| folder.name.clone());
        let text = self.read(path, run).unwrap_or_default();
        let lesson = run.branch_state.session.as_ref();
        ShownFile {
            path: path.clone(),
            callouts: lesson.map(|lesson| lesson.callouts(path, &text)).unwrap_or_default(),
            text,
            saved: self.saved(path, &run.cluster),
            has_conflict: !is_locked
                && draft.is_some_and(|draft| self.has_conflict(draft, &run.cluster)),
            is_locked,
            download,
            folder: folder.filter(|folder| !self.is_tutorial(folder)),
            program: self.programs.get(path).copied(),
        }
    }

    /// Returns whether the editor has an open file.
    pub fn has_tabs(&self) -> bool {
        !self.editor.tabs.is_empty()
    }

    /// Returns the file that the editor offers while none is open.
    pub(super) fn new_file(&self, run: &Run) -> ShownFile {
        let (name, text) = match run.branch_state.session {
            Some(_) => ("new.yaml", ""),
            None => ("hello.yaml", STARTER),
        };
        let path =
            numbered(name, |path| self.draft(path).is_none() && self.read(path, run).is_none());
        ShownFile { path, text: text.into(), ..ShownFile::default() }
    }

    /// Notes which commands no longer wait for their editor, such as after Ctrl-C.
    fn forget_ended_commands(&mut self, run: &Run) {
        let is_running = |id: &u32| {
            run.running_commands.values().any(|target| *target == OutputTarget::Line(*id))
        };
        for program in self.programs.values_mut() {
            program.command = program.command.filter(is_running);
        }
    }
}
