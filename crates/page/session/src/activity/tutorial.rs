//! Reads a course in an opened folder as a tutorial.
//!
//! The reader is a view of the workspace. It downloads a chapter when the student opens it, and
//! nothing that it does is logged, except the `cd` that it asks the page to run.

mod check;
mod draft;
mod images;
mod lecture_copy;
#[cfg(test)]
mod tests;

use base::BTreeSet;
use cluster::Command as Input;
use course::Outline;
use course::commands::Interaction;
use i18n::t;
use protocol::{
    AuthorCommand, ChapterText, Command, DraftSource, Message, TextNode, TutorialCommand,
    TutorialContents, TutorialMessage, TutorialProgress,
};

use crate::downloads::{class_address, opened_course};
use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::CourseFiles;
use crate::workspace::folder::Folder;
use crate::workspace::folder::notes_folder;
use crate::workspace::{Fetched, Workspace};

/// The reader's state for the current run.
#[derive(Default)]
pub(crate) struct Tutorial {
    reader: Option<Reader>,
    /// The file tree's revision at the last update. `None` forces an update.
    revision: Option<(u32, u32)>,
    /// The folders that were already considered for opening as a tutorial.
    known_folders: BTreeSet<String>,
    check: Option<check::CheckJob>,
    /// Whether the chapter opens in the lesson editor once its files have arrived.
    is_converting: bool,
}

/// An open tutorial.
#[derive(Default)]
struct Reader {
    progress: TutorialProgress,
    outline: Outline,
    /// The address in the class link. Empty for a local folder.
    address: String,
    /// The revision of the opened folders that `outline` and `address` were computed from.
    outline_revision: Option<u32>,
    /// The files that were asked for. A failed download is repeated only on request.
    requested: BTreeSet<String>,
    /// Whether the terminal still has to follow the student to the current chapter.
    should_enter: bool,
    /// The files that the current chapter includes, and that haven't been downloaded.
    included: Vec<String>,
    /// The current chapter's images that the page doesn't have yet.
    missing_images: Vec<String>,
    /// The current chapter's Markdown at the last update, if the user had edited it.
    edited_source: Option<String>,
    sent_contents: Option<TutorialContents>,
    sent_chapter: Option<ChapterText>,
    /// Whether the page knows that it has all of that chapter.
    is_loaded: bool,
    /// Whether the page waits for the scene of that chapter's commands.
    wants_command_scene: bool,
}

impl Tutorial {
    /// Handles a command from the tutorial's panel. The next [`Tutorial::update`] sends its result.
    pub(crate) fn handle(
        &mut self,
        command: TutorialCommand,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Outbox,
    ) {
        self.revision = None;
        match (command, &mut self.reader) {
            (TutorialCommand::Open(path), _) => {
                let copy = run.and_then(|run| copy_to_folder(&path, workspace, run));
                if copy.is_some() {
                    out.push(workspace.store_folders());
                }
                self.open_markdown(&copy.unwrap_or(path), workspace, out);
            }
            (TutorialCommand::OpenInEditor, Some(reader)) => {
                workspace.open_first_file(&reader.progress.folder);
                self.close(workspace, out);
            }
            (TutorialCommand::CopyLecture { lecture, title }, _) => {
                self.copy_lecture(lecture, &title, workspace, run, out)
            }
            (TutorialCommand::Show(path), Some(reader)) => reader.show(path),
            (TutorialCommand::Read { chapter, anchor }, Some(reader)) => {
                reader.read_section(&chapter, anchor);
            }
            (TutorialCommand::Finish, Some(reader)) => reader.finish_chapter(),
            (TutorialCommand::Ran(index), Some(reader)) => {
                if let Some(run) = run
                    && let Some(ChapterText { nodes: Some(nodes), .. }) = &reader.sent_chapter
                {
                    let notices = workspace.save_shown(&course::ShownFiles::new(nodes), index, run);
                    out.notices(notices);
                }

                let block = (reader.progress.chapter.clone(), index);
                if !reader.progress.ran.contains(&block) {
                    reader.progress.ran.push(block);
                }
            }
            (TutorialCommand::CommandScene, Some(reader)) => reader.wants_command_scene = true,
            (TutorialCommand::Leave, Some(_)) => self.close(workspace, out),
            (TutorialCommand::StartCheck, Some(_)) => self.start_check(workspace, out),
            (TutorialCommand::CloseCheck, _) => self.close_check(out),
            (_, None) => {}
        }
    }

    /// Returns the open tutorial's title.
    pub(crate) fn title(&self) -> Option<&str> {
        Some(&self.reader.as_ref()?.sent_contents.as_ref()?.title)
    }

    /// Returns whether a tutorial is being read.
    pub(crate) fn is_open(&self) -> bool {
        self.reader.is_some()
    }

    /// Replaces the open tutorial with its new version in `folder`, at the same chapter if that still exists.
    pub(crate) fn read_again(&mut self, folder: String, workspace: &mut Workspace) {
        let Some(Reader { mut progress, .. }) = self.reader.take() else { return };
        if matches!(workspace.peek(&folder, &progress.chapter), Fetched::Missing) {
            progress.chapter.clear();
            progress.anchor.clear();
        }
        workspace.close_unedited(&folder);

        // A version that the user has edited stays, and the new one gets another name.
        let should_enter = progress.folder != folder;
        progress.folder = folder;
        self.reader = Some(Reader { progress, should_enter, ..Reader::default() });
    }

    /// Opens a tutorial for a new folder, and sends the page what has changed in the open one.
    /// Returns a command for the host to execute, if a chapter waits to open in the lesson editor.
    pub(crate) fn update(
        &mut self,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Outbox,
    ) -> Option<Command> {
        let revision = workspace.tree_revision();
        let has_lost_folder = revision.is_none() && self.reader.is_some();
        if revision == self.revision && !has_lost_folder {
            return None;
        }

        self.revision = revision;
        self.refresh(workspace, run, out)
    }

    fn refresh(
        &mut self,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Outbox,
    ) -> Option<Command> {
        let folders = workspace.folder_names();
        self.known_folders.retain(|folder| folders.contains(folder));
        let reader = self.reader.as_ref();
        if reader.is_some_and(|reader| !folders.contains(&reader.progress.folder)) {
            self.close(workspace, out);
        }

        for folder in folders {
            if self.known_folders.insert(folder.clone())
                && let Some(run) = run
            {
                self.consider_folder(folder, workspace, run);
            }
        }

        let messages = self.reader.as_mut()?.update(workspace, run?);
        out.extend(messages.into_iter().map(Message::Tutorial));

        let is_converting = std::mem::take(&mut self.is_converting);
        is_converting.then_some(Command::Author(AuthorCommand::Open(DraftSource::Chapter)))
    }

    /// Resumes a folder's tutorial, or starts one if the folder is a course.
    fn consider_folder(&mut self, folder: String, workspace: &mut Workspace, run: &Run) {
        let source = workspace.folder_source(&folder);

        if let Some(stored) = workspace.tutorial_progress().filter(|old| old.folder == folder) {
            // A course's link leads to the course, even if the student closed it last time.
            if !stored.is_closed || source.is_some() {
                let progress = TutorialProgress { is_closed: false, ..stored.clone() };
                self.reader = Some(Reader { progress, ..Reader::default() });
            }
            return;
        }

        // Neither a `git clone` nor a second folder takes the user away from what they are doing.
        let is_occupied = self.reader.is_some() || run.lesson().is_some() || run.draft().is_some();
        let opened = opened_course(run.live()).map(|course| &course.listing.address);
        let is_cloned = source.as_ref().is_some_and(|source| opened != Some(&source.address));
        if is_occupied
            || is_cloned
            || !is_course(&CourseFiles::new(workspace, &folder), source.is_some())
        {
            return;
        }

        let chapter = source.and_then(|source| source.start).unwrap_or_default();
        let progress = TutorialProgress { folder, chapter, ..TutorialProgress::default() };
        let should_enter = !has_worked_in_terminal(run);
        workspace.close_unedited(&progress.folder);
        self.reader = Some(Reader { progress, should_enter, ..Reader::default() });
    }

    fn open_markdown(&mut self, path: &str, workspace: &mut Workspace, out: &mut Outbox) {
        let folders = workspace.folder_names();
        let place = folders.iter().find_map(|folder| {
            Some((folder.as_str(), path.strip_prefix(folder)?.strip_prefix('/')?))
        });
        let Some((folder, chapter)) = place else {
            return out.notice(t!("tutorial-no-folder"));
        };

        let stored = workspace.tutorial_progress().filter(|old| old.folder == folder);
        let progress = TutorialProgress {
            folder: folder.into(),
            is_closed: false,
            ..stored.cloned().unwrap_or_default()
        };

        self.close(workspace, out);
        workspace.close_unedited(folder);
        self.reader.insert(Reader { progress, ..Reader::default() }).show(chapter.into());
    }

    fn close(&mut self, workspace: &mut Workspace, out: &mut Outbox) {
        let Some(Reader { progress, .. }) = self.reader.take() else { return };
        self.check = None;
        workspace.set_tutorial_progress(&TutorialProgress { is_closed: true, ..progress });
        out.push(Message::Tutorial(TutorialMessage::Contents(None)));
    }
}

impl Reader {
    fn show(&mut self, chapter: String) {
        self.requested.clear();
        self.sent_chapter = None;
        self.should_enter = true;
        if self.progress.chapter != chapter {
            self.progress.anchor.clear();
        }
        self.progress.chapter = chapter;
    }

    fn read_section(&mut self, chapter: &str, anchor: String) {
        if self.progress.chapter == chapter {
            self.progress.anchor = anchor;
        }
    }

    fn finish_chapter(&mut self) {
        let current = self.progress.chapter.clone();
        let mut following = self.outline.chapters.iter().skip_while(|entry| entry.path != current);
        if let Some(next) = following.nth(1) {
            self.show(next.path.clone());
        }

        if !self.progress.finished.contains(&current) {
            self.progress.finished.push(current);
        }
    }

    /// Requests the files that are needed now, and returns the messages that update the page.
    fn update(&mut self, workspace: &mut Workspace, run: &Run) -> Vec<TutorialMessage> {
        let mut messages = Vec::new();
        let folder = self.progress.folder.clone();
        let files = CourseFiles::with_edits(workspace, &folder, run);

        let edited_source = workspace.edited(&folder, &self.progress.chapter, run);
        let has_new_edits = self.edited_source != edited_source;
        self.edited_source = edited_source;

        let revision = Some(workspace.folders_revision());
        if std::mem::replace(&mut self.outline_revision, revision) != revision || has_new_edits {
            self.outline = course::outline(&files);
            self.address = class_address(workspace, &folder).unwrap_or_default();
        }
        // The first chapter is known only once the files that give the order have arrived.
        let is_ordered = self.outline.wanted.iter().all(|path| self.has_failed(workspace, path));
        if self.progress.chapter.is_empty() && is_ordered {
            let first = self.outline.chapters.first();
            self.progress.chapter = first.map(|entry| entry.path.clone()).unwrap_or_default();
        }

        let contents = self.contents(workspace, run);
        if self.sent_contents.as_ref() != Some(&contents) {
            self.sent_contents = Some(contents.clone());
            messages.push(TutorialMessage::Contents(Some(Box::new(contents))));
        }

        let is_shown = self.sent_chapter.as_ref().is_some_and(|text| text.nodes.is_some());
        if (!is_shown || has_new_edits) && !self.progress.chapter.is_empty() {
            let text = self.read_chapter(&files, workspace);
            if self.sent_chapter.as_ref() != Some(&text) {
                self.is_loaded = false;
                self.update_missing_images(&text);
                self.sent_chapter = Some(text.clone());
                messages.push(TutorialMessage::Chapter(Box::new(text)));
            }
        }
        messages.extend(self.enter_directory(run));
        messages.extend(self.command_scene(&files, workspace, run));
        messages.extend(images::take_arrived(&mut self.missing_images, &files));
        drop(files);

        self.request_files(workspace);
        let is_loaded = self.sent_chapter.as_ref().is_some_and(|text| text.nodes.is_some())
            && self.missing_images.iter().all(|path| self.has_failed(workspace, path));
        if !std::mem::replace(&mut self.is_loaded, is_loaded) && is_loaded {
            messages.push(TutorialMessage::Loaded);
        }

        workspace.set_tutorial_progress(&self.progress);
        messages
    }

    /// Notes which images a new text needs. After an edit, the page keeps those that it has.
    fn update_missing_images(&mut self, text: &ChapterText) {
        let paths = |text: &ChapterText| images::paths(text.nodes.as_deref().unwrap_or_default());
        let mut sent = self.sent_chapter.as_ref().map(paths).unwrap_or_default();
        sent.retain(|path| !self.missing_images.contains(path));

        self.missing_images = paths(text);
        self.missing_images.retain(|path| !sent.contains(path));
    }

    fn has_failed(&self, workspace: &Workspace, path: &str) -> bool {
        let state = workspace.peek(&self.progress.folder, path);
        self.requested.contains(path) && !matches!(state, Fetched::Pending)
    }

    fn contents(&self, workspace: &Workspace, run: &Run) -> TutorialContents {
        let folder = &self.progress.folder;
        let source = workspace.folder_source(folder);
        let title = if self.outline.title.is_empty() { folder } else { &self.outline.title };

        TutorialContents {
            title: title.clone(),
            source: source.map(|source| source.label).unwrap_or_default(),
            address: self.address.clone(),
            chapters: self.outline.chapters.clone(),
            files: workspace.current_paths(folder, run),
            progress: self.progress.clone(),
        }
    }

    fn read_chapter(&mut self, files: &CourseFiles<'_>, workspace: &Workspace) -> ChapterText {
        let path = &self.progress.chapter;
        let mut text = ChapterText { path: path.clone(), ..ChapterText::default() };

        match workspace.peek(&self.progress.folder, path) {
            Fetched::Text(_) => {
                let mut chapter = course::chapter(path, files);
                self.included = chapter.wanted;

                let is_last = self.outline.chapters.last().is_some_and(|last| last.path == *path);
                let omitted_chapters = self.outline.omission.clone().filter(|_| is_last);
                for message in images::omission(&chapter.nodes).into_iter().chain(omitted_chapters)
                {
                    chapter.nodes.push(course::notice(&message));
                }

                if self.included.iter().all(|path| self.has_failed(workspace, path)) {
                    text.inline_commands = inline_commands(&chapter.nodes);
                    text.watches = commands_with(Interaction::Watch, &chapter.nodes);
                    text.tunnels = commands_with(Interaction::Tunnel, &chapter.nodes);
                    text.sections = chapter.sections;
                    text.scenes = chapter.scenes;
                    (text.nodes, text.directory) = (Some(chapter.nodes), chapter.folder);
                }
            }
            Fetched::Missing => text.error = Some(t!("tutorial-no-such-file", path = path)),
            Fetched::Failed(reason) if self.requested.contains(path) => text.error = Some(reason),
            Fetched::Failed(_) | Fetched::Pending => {}
        }
        text
    }

    /// Returns the scene that the page has asked for, once its files have arrived.
    fn command_scene(
        &mut self,
        files: &CourseFiles<'_>,
        workspace: &Workspace,
        run: &Run,
    ) -> Option<TutorialMessage> {
        if !self.wants_command_scene {
            return None;
        }

        let chapter = course::chapter(&self.progress.chapter, files);
        let scene = course::command_scene(&chapter, files, &run.origin().file());
        if !scene.wanted.iter().all(|path| self.has_failed(workspace, path)) {
            self.included.extend(scene.wanted);
            return None;
        }

        self.wants_command_scene = false;
        Some(TutorialMessage::CommandScene(scene.text))
    }

    /// Returns the `cd` to the chapter's directory, once, unless the terminal is there already.
    fn enter_directory(&mut self, run: &Run) -> Option<TutorialMessage> {
        let text = self.sent_chapter.as_ref().filter(|text| text.nodes.is_some())?;
        if !std::mem::take(&mut self.should_enter) {
            return None;
        }

        let directory = format!("{}/{}", self.progress.folder, text.directory);
        let directory = directory.trim_end_matches('/');
        let target = run.cluster().terminal_path(&format!("~/{directory}"));
        if run.cluster().terminal_path(".") == target {
            return None;
        }

        let word = protocol::shell_word(directory);
        Some(TutorialMessage::ChangeDirectory(format!("cd ~/{word}")))
    }

    fn request_files(&mut self, workspace: &mut Workspace) {
        let current = &self.progress.chapter;
        let needed = self.outline.wanted.iter().chain([current]).chain(&self.included);
        let mut paths: Vec<String> = needed.chain(&self.missing_images).cloned().collect();
        paths.retain(|path| !path.is_empty() && self.requested.insert(path.clone()));
        if !paths.is_empty() {
            workspace.request(&self.progress.folder, &paths);
        }
    }
}

/// Returns whether a folder should open as a tutorial rather than in the editor.
fn is_course(files: &CourseFiles<'_>, is_from_address: bool) -> bool {
    if is_from_address {
        !course::outline(files).chapters.is_empty()
    } else {
        course::is_course(files)
    }
}

/// Copies a file that is in no opened folder to a new one, and returns the copy's path.
fn copy_to_folder(path: &str, workspace: &mut Workspace, run: &Run) -> Option<String> {
    if workspace.folder_names().iter().any(|folder| path.starts_with(&format!("{folder}/"))) {
        return None;
    }

    let notes = notes_folder(base::path::base_name(path), workspace.read(path, run)?);
    let (folder, file) = Folder::open(notes).ok()?;
    Some(format!("{}/{file}", workspace.add_folder(folder, &file, run)))
}

/// Returns whether a run has terminal commands other than the clone with which a course opens.
fn has_worked_in_terminal(run: &Run) -> bool {
    let log = run.live().log();
    let commands = log.iter().filter(|entry| matches!(entry.command, Input::Terminal(_)));
    commands.count() > usize::from(opened_course(run.live()).is_some())
}

fn inline_commands(nodes: &[TextNode]) -> Vec<String> {
    let mut commands = BTreeSet::new();
    TextNode::visit(nodes, &mut |node| {
        if let TextNode::Code(code) = node
            && course::commands::is_command(code)
        {
            commands.insert(code.clone());
        }
    });
    commands.into_iter().collect()
}

/// Returns the commands of one kind, so that the Run button treats them as the check does.
fn commands_with(interaction: Interaction, nodes: &[TextNode]) -> Vec<String> {
    let is_wanted = |command: &&String| course::commands::interaction(command) == Some(interaction);

    let mut commands = Vec::new();
    TextNode::visit(nodes, &mut |node| {
        if let TextNode::Commands(block) = node {
            commands.extend(block.commands.iter().filter(is_wanted).cloned());
        }
    });
    commands
}
