//! Keeps the worker's view of the run's files, and shows the editor while a file is open.

use std::rc::Rc;

use i18n::t;
use protocol::{AppliedLine, CursorRequest, FileMessage, FileView, Problem};
use yew::AttrValue;

use super::notice::NoticeTopic;
use super::notice_action::NoticeAction;
use super::{Notice, Page, ScenePreviewState, Tab};

/// The editor's content. The worker announces each run's files itself, with [`FileMessage::Load`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EditorState {
    /// The text to load into the editor.
    pub draft: Draft,
    /// The editor's tabs, and the file in front.
    pub files: Rc<FileView>,
    /// The number of the run that `files` belongs to.
    pub files_run: u32,
    /// The preview of the file in front, if that is a scene.
    pub scene: Rc<ScenePreviewState>,
}

impl EditorState {
    /// Returns where the draft wants the cursor, once the file in front has the draft's text.
    pub fn cursor_request(&self) -> Option<CursorRequest> {
        let line = self.draft.line?;
        let has_arrived = *self.files.file.as_ref()?.text == *self.draft.text;
        has_arrived.then_some(CursorRequest { number: self.draft.number, line })
    }
}

/// Text to load into the editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// Incremented for each new draft.
    pub number: u32,
    /// The file name, or empty if the text isn't a file.
    pub name: AttrValue,
    /// The content to edit.
    pub text: Rc<str>,
    /// The editor that a terminal command started, if one did.
    pub program: Option<protocol::EditorProgram>,
    /// The line to put the cursor on, counted from 1.
    pub line: Option<u32>,
}

/// The result of the editor's last apply.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// The output lines for the objects that were applied.
    pub lines: Vec<AppliedLine>,
    /// The errors in the manifest.
    pub problems: Vec<Problem>,
}

impl Page {
    /// Loads text into the editor and shows it. `name` is empty unless the text is a file.
    pub(super) fn edit(&mut self, name: &str, text: &str) {
        self.editor.draft = Draft {
            number: self.editor.draft.number + 1,
            name: name.to_owned().into(),
            text: text.into(),
            program: None,
            line: None,
        };
        self.run.applied = None;
        self.reveal(Tab::Files);
    }

    pub(super) fn files_changed(&mut self, message: FileMessage) {
        match message {
            FileMessage::Load(run_number) => self.editor.files_run = run_number,
            FileMessage::View(view) => self.show_files(view),
            FileMessage::StoreEditor(_)
            | FileMessage::StoreFolders(_)
            | FileMessage::StoreDownloads(_)
            | FileMessage::SceneLink(_) => {}
        }
    }

    fn show_files(&mut self, view: FileView) {
        // The files of an earlier step stay open, without bringing the editor back.
        let was_open = |path: &str| self.editor.files.tabs.iter().any(|tab| tab.path == path);
        if view.tabs.iter().any(|tab| !was_open(&tab.path)) {
            self.layout.has_editor = true;
        } else if view.tabs.is_empty() && !self.editor.files.tabs.is_empty() {
            self.close_editor();
        }

        // The lines of a result belong to the text that was applied.
        let front = |view: &FileView| view.file.as_ref().map(|file| file.text.clone());
        if !self.editor.files.tabs.is_empty() && front(&view) != front(&self.editor.files) {
            self.run.applied = None;
        }

        let path = |view: &FileView| view.file.as_ref().map(|file| file.path.clone());
        let is_other_file = path(&view) != path(&self.editor.files);
        if is_other_file {
            self.editor.scene = Rc::default();
        }

        let is_first_view = self.editor.files.file.is_none();
        // A scene's file isn't part of the cluster, so only the editor shows that it's still there.
        // The copy that a new run was opened for can arrive after that run's first view.
        if let Some(file) = &view.file
            && file.is_scene
            && is_other_file
            && (is_first_view || *file.text == *self.editor.draft.text)
        {
            self.reveal(Tab::Files);
        }
        self.editor.files = Rc::new(view);
        if is_first_view {
            self.announce_draft();
        }
    }

    /// Replaces the notice that a run was restored if the editor shows one of its drafts. That
    /// notice and the files arrive in either order. Any other notice matters more, and stays.
    pub(super) fn announce_draft(&mut self) {
        let Some(file) = &self.editor.files.file else { return };
        let is_edited =
            self.editor.files.tabs.iter().any(|tab| tab.path == file.path && tab.is_edited);
        let is_draft = is_edited && file.saved.as_ref() != Some(&file.text) && !file.has_conflict;
        let is_restored =
            self.toasts.notice.as_ref().is_some_and(|notice| notice.topic == NoticeTopic::Resumed);

        if is_draft && is_restored {
            let notice = Notice::of(t!("web-notice-draft-restored", name = file.path));
            self.toasts.show(notice.with(NoticeAction::DiscardDraft(file.path.clone())));
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{FileTab, Message, Moment, ShownFile};
    use yew::Reducible;

    use super::*;
    use crate::page::{Action, testing};

    fn view(text: &str) -> Message {
        let tab = FileTab { path: "web.yaml".into(), is_edited: true };
        let file = ShownFile {
            path: tab.path.clone(),
            text: text.into(),
            saved: Some("saved".into()),
            ..ShownFile::default()
        };
        let view = FileView { tabs: vec![tab], file: Some(file), ..FileView::default() };
        Message::Files(FileMessage::View(view))
    }

    fn replayed(is_same: bool) -> Message {
        let moment = Moment { at: 0, trace: String::new() };
        Message::Repeated {
            moment,
            same: Some(is_same),
            differences: Vec::new(),
            removed_files: Vec::new(),
        }
    }

    fn offers_discard(messages: Vec<Message>) -> bool {
        let mut page = Page::default();
        page.opening.resumed = true;
        let actions = messages.into_iter().map(|message| Action::Worker(Box::new(message)));
        let notice = actions.fold(Rc::new(page), Page::reduce).toasts.notice.clone().unwrap();
        notice.button == Some(NoticeAction::DiscardDraft("web.yaml".into()))
    }

    #[test]
    fn a_new_run_never_appears_with_a_file_of_the_previous_one() {
        let mut page = Page::default();
        page.receive(view("draft"));
        page.open_run(None, None);
        assert_eq!(page.editor.files.file, None);
    }

    #[test]
    fn the_file_of_an_earlier_step_stays_open_without_taking_room() {
        let mut page = Page::default();
        let first = *testing::lesson("storage");
        page.set_lesson(Some(first.clone().into()));
        page.receive(view("draft"));
        assert!(page.layout.has_editor);

        page.set_lesson(Some(protocol::LessonState { at: 1, ..first }.into()));
        page.receive(view("draft"));
        assert!(!page.layout.has_editor);
        assert_eq!(page.editor.files.tabs.len(), 1);
    }

    #[test]
    fn only_a_restored_draft_is_announced() {
        assert!(offers_discard(vec![replayed(true), view("draft")]));
        assert!(offers_discard(vec![view("draft"), replayed(true)]));
        assert!(!offers_discard(vec![replayed(true), view("saved"), view("typed")]));
        assert!(!offers_discard(vec![replayed(false), view("draft")]));

        let unrelated = Message::Notice { text: "Saved.".into() };
        assert!(!offers_discard(vec![replayed(true), view("draft"), unrelated]));
    }
}
