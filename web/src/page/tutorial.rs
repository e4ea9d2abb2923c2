//! The page's copy of the open tutorial.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::{ChapterText, CourseCheck, TutorialContents, TutorialMessage, View};
use yew::AttrValue;

use super::{Page, Pane, Screen};

/// The open tutorial.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TutorialState {
    /// The course and the student's progress.
    pub contents: Rc<TutorialContents>,
    /// The current chapter.
    pub text: Rc<ChapterText>,
    /// The `data:` URL of each image of the current chapter, by path.
    pub images: Rc<BTreeMap<String, AttrValue>>,
    /// The course check, which replaces the chapter while it's open.
    pub check: Option<Rc<CourseCheck>>,
    /// The last `cd` that the worker asked for, numbered so that it can be repeated.
    pub change_directory: Option<(u32, AttrValue)>,
}

impl Page {
    /// Returns the tutorial, if it's what the Learn panel shows.
    pub fn shown_tutorial(&self) -> Option<&TutorialState> {
        let is_shown = self.screen == Screen::Learn && self.learn.author.is_none();
        self.run.tutorial.as_ref().filter(|_| is_shown)
    }

    pub(super) fn tutorial_changed(&mut self, message: TutorialMessage) {
        if self.run.tutorial.is_none() && matches!(message, TutorialMessage::Contents(Some(_))) {
            self.open_tutorial();
        }
        let Some(tutorial) = &mut self.run.tutorial else { return };

        match message {
            TutorialMessage::Contents(None) => self.run.tutorial = None,
            TutorialMessage::Contents(Some(contents)) => tutorial.contents = contents.into(),
            TutorialMessage::Chapter(text) => {
                (tutorial.text, tutorial.images) = (text.into(), Rc::default());
            }
            TutorialMessage::Image(path, url) => {
                Rc::make_mut(&mut tutorial.images).insert(path, url.into());
            }
            TutorialMessage::ChangeDirectory(line) => {
                let number = tutorial.change_directory.as_ref().map_or(0, |(last, _)| last + 1);
                tutorial.change_directory = Some((number, line.into()));
            }
            TutorialMessage::Check(check) => tutorial.check = check.map(Rc::from),
        }
    }

    fn open_tutorial(&mut self) {
        self.run.tutorial = Some(TutorialState::default());
        self.screen = Screen::Learn;
        self.view = View::Application;
        self.layout.front = Pane::Text;
        self.layout.panels.maximized = None;
    }
}
