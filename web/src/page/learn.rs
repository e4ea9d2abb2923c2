//! The state of Learn mode that outlasts a run. Reset step, for one, opens a new run in the same lesson.

use std::rc::Rc;

use protocol::{Course, LessonCard, LessonState};
use yew::AttrValue;

use super::{AuthorState, BottomTab, ClassState, Page, Screen};
use crate::panel::learn::exam;

/// The lessons, and the one that is open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LearnState {
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<Course>>,
    /// The current lesson.
    pub lesson: Option<Rc<LessonState>>,
    /// The open assignment and the last exam.
    pub class: ClassState,
    /// The lesson being written.
    pub author: Option<AuthorState>,
}

impl Page {
    /// Returns the name of the file in the editor, if that is on screen.
    pub fn editor_file(&self) -> Option<AttrValue> {
        let file = self.editor.files.file.as_ref().filter(|_| self.shows(BottomTab::Editor))?;
        Some(file.path.clone().into())
    }

    /// Returns whether the diagrams offer handles, which an exam or a lesson step can turn off.
    pub fn has_handles(&self) -> bool {
        self.learn.lesson.as_ref().is_none_or(|lesson| lesson.has_handles) && !exam::is_running()
    }

    pub(super) fn open_course(&mut self, course: Course) {
        self.learn.course = Some(Rc::new(course));
        self.switch_screen(Screen::Learn);
    }
}
