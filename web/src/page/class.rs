//! What the worker has sent about assignments and exams.

use std::rc::Rc;

use protocol::{AssignmentOutline, ClassMessage, ExamResults};

use super::{Page, Screen};

/// The state of the open assignment and the last exam.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClassState {
    /// The lessons of the open class link.
    pub outline: Option<Rc<AssignmentOutline>>,
    /// The results of the exam that was graded last.
    pub exam_results: Option<Rc<ExamResults>>,
    /// Why the assignment couldn't be listed or submitted.
    pub failure: Option<Rc<str>>,
}

/// A lesson that the teacher is about to assign.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonLink {
    /// The URL fragment that opens step 1.
    pub fragment: String,
}

impl Page {
    pub(super) fn class_changed(&mut self, message: ClassMessage) {
        self.learn.class.failure = None;
        match message {
            ClassMessage::LessonLink(fragment) => {
                self.dialogs.share.lesson = Some(Rc::new(LessonLink { fragment }));
            }
            ClassMessage::Outline(outline) => self.learn.class.outline = Some(Rc::new(outline)),
            ClassMessage::ExamResults(results) => {
                self.learn.class.exam_results = Some(Rc::new(results))
            }
            // The Teach page gets this from its own workers.
            ClassMessage::GradedPart(_) => {}
            ClassMessage::Failed(reason) => self.learn.class.failure = Some(reason.into()),
        }
    }

    /// Goes to the Teach page with the link of the draft, which need not be running.
    pub(super) fn assign(&mut self, fragment: String) {
        self.dialogs.share = Default::default();
        self.class_changed(ClassMessage::LessonLink(fragment));
        self.switch_screen(Screen::Teach);
    }
}
