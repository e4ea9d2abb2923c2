//! The pictures and mistakes of the scene file in the editor, and which stage is under its cursor.

use std::rc::Rc;

use protocol::{PreviewMessage, Problem, ShownFile, StagePicture};
use serde::Serialize;

use super::{Page, Tab};

/// What is known about the scene file in front.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScenePreviewState {
    /// Incremented by each change to the text.
    pub revision: u32,
    /// How far the current text has been checked.
    pub check: SceneCheck,
    /// The stage under the cursor, or else the last one that was.
    pub picture: Option<Rc<StagePicture>>,
    /// The part that was clicked last.
    pub clicked: Option<ClickedPart>,
    /// The stages of the current text that have been played.
    stages: Vec<Rc<StagePicture>>,
    /// The cursor's line, counted from 1, or 0 until the editor has reported it.
    cursor_line: u32,
}

/// The progress of the check of a scene file.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SceneCheck {
    /// The text has changed since the last check began.
    #[default]
    Waiting,
    /// A worker is playing the file.
    Playing,
    /// The file has these mistakes.
    Done(Rc<[Problem]>),
    /// The worker was lost, for this reason.
    Failed(String),
}

/// A part for the editor to insert.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ClickedPart {
    /// Tells the click from the previous one.
    pub number: u32,
    /// The part, as a scene file has it.
    pub part: String,
}

/// The copy of a scene, for the editor.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneCopy {
    pub text: Rc<str>,
    /// The line of the stage that was on screen.
    pub line: Option<u32>,
}

/// An action that changes the preview.
#[derive(Clone, Debug)]
pub enum ScenePreviewAction {
    /// The cursor has moved to this line.
    Cursor(u32),
    /// The text has changed, and the cursor is now on this line.
    Edited(u32),
    /// A worker has been asked to play the text.
    Started,
    /// That worker has answered.
    Answered(PreviewMessage),
    /// That worker was lost.
    Failed(String),
    /// The user has clicked this part of the picture.
    Clicked(String),
}

impl ScenePreviewState {
    /// Returns whether the picture is that of the current text at the cursor.
    pub fn is_current(&self) -> bool {
        self.stage_at_cursor().is_some()
    }

    /// Returns the mistakes of the current text, once it has been checked.
    pub fn mistakes(&self) -> Option<&[Problem]> {
        match &self.check {
            SceneCheck::Done(mistakes) => Some(mistakes),
            _ => None,
        }
    }

    fn stage_at_cursor(&self) -> Option<&Rc<StagePicture>> {
        self.stages.iter().find(|stage| stage.lines.contains(&self.cursor_line.max(1)))
    }

    fn apply(&mut self, action: ScenePreviewAction) {
        match action {
            ScenePreviewAction::Cursor(line) => self.cursor_line = line,
            ScenePreviewAction::Edited(line) => {
                self.cursor_line = line;
                self.revision += 1;
                self.check = SceneCheck::Waiting;
                // Their lines no longer apply.
                self.stages.clear();
            }
            ScenePreviewAction::Started => {
                self.check = SceneCheck::Playing;
                self.stages.clear();
            }
            ScenePreviewAction::Clicked(part) => {
                let number = self.clicked.as_ref().map_or(0, |clicked| clicked.number) + 1;
                self.clicked = Some(ClickedPart { number, part });
            }

            // These are about an earlier text.
            ScenePreviewAction::Answered(_) | ScenePreviewAction::Failed(_)
                if self.check != SceneCheck::Playing => {}
            ScenePreviewAction::Answered(message) => match message {
                PreviewMessage::Stage(picture) => self.stages.push(picture.into()),
                PreviewMessage::Checked(mistakes) => self.check = SceneCheck::Done(mistakes.into()),
            },
            ScenePreviewAction::Failed(reason) => self.check = SceneCheck::Failed(reason),
        }

        if let Some(stage) = self.stage_at_cursor() {
            self.picture = Some(stage.clone());
        }
    }
}

impl Page {
    /// Returns the scene file whose stages take the place of the cluster's diagram.
    pub fn edited_scene(&self) -> Option<&ShownFile> {
        let file = self.editor.files.file.as_ref().filter(|file| file.is_scene)?;

        // A scene's diagrams would give the diagnosis of whatever is pasted into it.
        let is_allowed = self.allowed().other_lessons;
        (is_allowed && self.is_editing()).then_some(file)
    }

    /// Opens the copy of a scene in the editor.
    pub(super) fn edit_scene_copy(&mut self, copy: &SceneCopy) {
        self.edit("", &copy.text);
        self.editor.draft.line = copy.line;
    }

    pub(super) fn apply_scene_preview(&mut self, action: ScenePreviewAction) {
        if matches!(action, ScenePreviewAction::Clicked(_)) {
            self.reveal(Tab::Files);
        }
        Rc::make_mut(&mut self.editor.scene).apply(action);
    }
}

#[cfg(test)]
mod tests {
    use protocol::{FileMessage, FileView, Message};

    use super::ScenePreviewAction::{Answered, Clicked, Cursor, Edited, Started};
    use super::*;
    use crate::page::{Activity, LayoutState, Sizes, WindowSize, testing};

    fn stage(title: &str, lines: std::ops::Range<u32>) -> ScenePreviewAction {
        let picture = StagePicture { title: title.into(), lines, ..StagePicture::default() };
        Answered(PreviewMessage::Stage(Box::new(picture)))
    }

    /// Checks the picture after two stages have been played, followed by these actions.
    #[track_caller]
    fn check(actions: &[ScenePreviewAction], title: &str, is_current: bool) {
        let mut state = ScenePreviewState::default();
        for action in [Started, stage("a", 1..10), stage("b", 10..20)].iter().chain(actions) {
            state.apply(action.clone());
        }
        assert_eq!(state.is_current(), is_current);
        assert_eq!(state.picture.unwrap().title, title);
    }

    #[test]
    fn the_picture_follows_the_cursor() {
        check(&[], "a", true);
        check(&[Cursor(10)], "b", true);
    }

    #[test]
    fn a_new_line_at_the_end_of_a_stage_does_not_show_the_next() {
        check(&[Cursor(9), Edited(10)], "a", false);
        check(&[Cursor(9), Edited(10), Started, stage("new a", 1..11)], "new a", true);
    }

    #[test]
    fn a_broken_text_keeps_the_last_picture() {
        let checked = Answered(PreviewMessage::Checked(Vec::new()));
        check(&[Cursor(12), Edited(12), Started, checked, Cursor(1)], "b", false);
    }

    #[test]
    fn an_answer_about_an_earlier_text_is_ignored() {
        check(&[Edited(25), stage("c", 20..30)], "a", false);
    }

    fn open(page: &mut Page, path: &str, is_scene: bool) {
        let text = if is_scene { "scene:" } else { "kind: Pod" }.into();
        let file = ShownFile { path: path.into(), text, is_scene, ..ShownFile::default() };
        let view = FileView { file: Some(file), ..FileView::default() };
        page.receive(Message::Files(FileMessage::View(view)));
    }

    fn editing(window: WindowSize) -> Page {
        let mut page =
            Page { layout: LayoutState::new(Sizes::default(), window), ..Page::default() };
        open(&mut page, "a.yaml", true);
        page
    }

    #[test]
    fn another_tab_or_file_brings_back_the_cluster() {
        let mut page = editing(WindowSize::Wide);
        page.apply_scene_preview(Started);
        page.apply_scene_preview(stage("a", 1..10));
        assert!(page.edited_scene().is_some());

        page.open_tab(Tab::Terminal);
        assert!(page.edited_scene().is_none());

        page.open_tab(Tab::Files);
        open(&mut page, "pod.yaml", false);
        assert!(page.edited_scene().is_none() && page.editor.scene.picture.is_none());
    }

    #[test]
    fn on_a_phone_the_diagram_after_the_editor_is_the_scenes() {
        let mut page = editing(WindowSize::Phone);
        page.open_tab(Tab::Diagram);
        assert!(page.edited_scene().is_some());

        page.apply_scene_preview(Clicked("node/node-1".into()));
        assert!(page.shows(Tab::Files));

        page.open_tab(Tab::Terminal);
        page.open_tab(Tab::Diagram);
        assert!(page.edited_scene().is_none());
    }

    #[test]
    fn a_copy_is_shown_at_its_line_although_another_file_arrives_first() {
        let mut page = Page::default();
        page.edit_scene_copy(&SceneCopy { text: "scene:".into(), line: Some(7) });
        page.open_tab(Tab::Terminal);
        open(&mut page, "hello.yaml", false);
        assert!(page.editor.cursor_request().is_none());

        open(&mut page, "copy.yaml", true);
        assert_eq!(page.editor.cursor_request().unwrap().line, 7);
        assert!(page.edited_scene().is_some());
    }

    #[test]
    fn an_exam_has_no_preview() {
        let mut page = editing(WindowSize::Wide);
        page.activity = Activity::Exam(testing::lesson("job").into());
        assert!(page.edited_scene().is_none());
    }
}
