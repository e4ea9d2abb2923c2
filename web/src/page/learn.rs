//! The content of the lesson list, which outlasts a run.

use std::rc::Rc;

use protocol::{Course, LearningPath, LessonCard};
use yew::AttrValue;

use super::{Activity, ClassState, Page, Screen, Tab};

/// The lessons that the user can open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LearnState {
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// Their order among the chapters of the guide.
    pub path: Rc<LearningPath>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<Course>>,
    /// The open assignment and the last exam.
    pub class: ClassState,
}

impl Page {
    /// Returns the name of the file in the editor, if that is on screen.
    pub fn editor_file(&self) -> Option<AttrValue> {
        if !self.shows(Tab::Files) {
            return None;
        }
        let file = self.editor.files.file.as_ref()?;
        Some(file.path.clone().into())
    }

    pub(super) fn open_course(&mut self, course: Course) {
        self.learn.course = Some(Rc::new(course));
        // A site's own course can arrive after the user has chosen a lesson.
        if self.activity == Activity::Playground && !self.navigation.is_opening() {
            self.switch_screen(Screen::Lessons);
        }
    }
}
