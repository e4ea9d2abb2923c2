//! The state of Learn mode that outlasts a run. Reset step, for one, opens a new run in the same lesson.

use std::rc::Rc;

use protocol::{Course, LessonCard, LessonState};

use super::{AuthorState, ClassState, Page, Screen};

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
    pub(super) fn open_course(&mut self, course: Course) {
        self.learn.course = Some(Rc::new(course));
        self.switch_screen(Screen::Learn);
    }
}
