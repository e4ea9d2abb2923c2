//! Tells the page what the editor shows, and what to store with the run.

use base::BTreeMap;
use course::TextKind;
use helm::Files;
use i18n::t;
use protocol::{EditorState, FileMessage, FileView, LessonState, Message, ShownFile};

use super::{Fetched, Workspace, is_visible, numbered};
use crate::run::Run;
use crate::workspace::folder::Folder;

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
    /// The length of the log when a link's manifests were opened, while they aren't stored.
    pub unstored_since: Option<usize>,
    /// Whether the view shouldn't wait for the next periodic refresh.
    pub is_outdated: bool,
}

/// A change of the tabs or drafts, which the page has to store.
pub(crate) struct EditorChange {
    pub message: Message,
    /// Whether the run's log has changed too, since they were last stored.
    pub has_log_changed: bool,
}

impl Workspace {
    /// Returns whether the run has opened and its stored files have arrived.
    pub fn is_ready(&self, run: &Run) -> bool {
        !run.is_fast_forwarding() && self.is_restored
    }

    /// Returns whether a command has opened an editor since the last call.
    pub fn take_outdated(&mut self) -> bool {
        std::mem::take(&mut self.sent.is_outdated)
    }

    /// Catches up with the run and the lesson. Returns the view, if it has changed. `commands` has the
    /// page's IDs of the running commands, by shell session.
    pub fn update_view(
        &mut self,
        run: &Run,
        lesson: Option<&LessonState>,
        commands: &BTreeMap<usize, u32>,
    ) -> Option<Message> {
        self.reconcile(run);
        self.follow_repositories(run);
        if let Some(log) = self.link_log.take()
            && !self.is_for_figure
        {
            self.open_applied_manifests(&log, run);
        }
        if run.is_live() {
            self.follow_waiting_commands(run, commands);
            if let Some(lesson) = lesson {
                self.follow_step(lesson, run);
            }
        }

        let view = self.view(run);
        if view == self.sent.view {
            return None;
        }
        self.sent.view.clone_from(&view);
        Some(Message::Files(FileMessage::View(view)))
    }

    /// Returns the tabs and drafts to store, if they have changed since the last call.
    pub fn take_editor_change(&mut self, run: &Run) -> Option<EditorChange> {
        let editor = self.stored_editor();
        let log_length = run.live().log().len();
        let is_due = self.sent.unstored_since.is_some_and(|length| length != log_length);
        if editor == self.sent.editor && !is_due {
            return None;
        }

        self.sent.editor.clone_from(&editor);
        self.sent.unstored_since = None;
        Some(EditorChange {
            message: Message::Files(FileMessage::StoreEditor(editor)),
            has_log_changed: std::mem::replace(&mut self.sent.log_length, log_length) != log_length,
        })
    }

    /// Returns the message that makes the page store the opened folders.
    pub fn store_folders(&self) -> Message {
        let folders = self.folders.iter().map(Folder::contents).collect();
        Message::Files(FileMessage::StoreFolders(folders))
    }

    fn view(&mut self, run: &Run) -> FileView {
        let disk = run.cluster().home_files();
        let has_changed = disk != self.sent.disk || self.stored_editor() != self.sent.editor;
        self.sent.disk = disk;

        let cursor = self.cursor.as_ref().filter(|(path, _)| *path == self.editor.front);
        FileView {
            cursor: cursor.map(|(_, cursor)| *cursor),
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
        let download = match run.cluster().awaited_download(path).map(|name| self.fetched(name)) {
            Some(Fetched::Pending) => Some(t!("download-pending").into()),
            Some(Fetched::Failed(message)) => Some(message),
            _ => None,
        };
        let is_locked = download.is_some() || draft.is_some_and(|draft| !is_visible(draft, run));

        // Apply installs a folder as a whole, but a course's labs don't belong together.
        let folder = self.folder_of(path).map(|folder| folder.name.clone());
        let text = self.read(path, run).unwrap_or_default();
        let lesson = run.lesson();

        // A lesson's own files are for its tasks.
        let is_task = lesson.is_some() && !path.contains('/');
        let kind = if is_task { TextKind::Other } else { course::text_kind(path, &text) };
        let tutorial =
            if kind == TextKind::Other { self.start_page(path) } else { Some(path.clone()) };

        let is_scene = scenario::is_scene(&text);
        ShownFile {
            path: path.clone(),
            is_markdown: kind == TextKind::Markdown,
            tutorial,
            callouts: lesson.map(|lesson| lesson.callouts(path, &text)).unwrap_or_default(),
            text,
            saved: self.saved(path, run.cluster()),
            has_conflict: !is_locked
                && draft.is_some_and(|draft| self.has_conflict(draft, run.cluster())),
            is_locked,
            is_scene,
            download,
            folder: folder.filter(|folder| !is_scene && !self.is_tutorial(folder)),
            program: self.programs.get(path).cloned(),
        }
    }

    /// Returns whether the editor has an open file.
    pub fn has_tabs(&self) -> bool {
        !self.editor.tabs.is_empty()
    }

    /// Returns the file that the editor offers while none is open.
    pub(super) fn new_file(&self, run: &Run) -> ShownFile {
        let (name, text) = match run.lesson() {
            Some(_) => ("new.yaml", ""),
            None => ("hello.yaml", STARTER),
        };
        let path =
            numbered(name, |path| self.draft(path).is_none() && self.read(path, run).is_none());
        ShownFile { path, text: text.into(), ..ShownFile::default() }
    }

    /// Notes which commands no longer wait for their editor, such as after Ctrl-C, and which do
    /// again, as after a reload.
    fn follow_waiting_commands(&mut self, run: &Run, commands: &BTreeMap<usize, u32>) {
        let is_running = |id: &u32| commands.values().any(|running| running == id);
        for program in self.programs.values_mut() {
            program.command = program.command.filter(is_running);
        }

        for (running, _) in run.cluster().running_lines() {
            if let Some(program) = running.edited_file.and_then(|path| self.programs.get_mut(&path))
                && let Some(id) = commands.get(&running.session)
            {
                program.command.get_or_insert(*id);
            }
        }
    }
}
