//! What the user is doing, and what the page allows during it.
//!
//! Presenting and embedding are independent of the activity: any of them can be enlarged or embedded.

use std::mem::discriminant;
use std::rc::Rc;

use protocol::{LessonState, View};

use super::{AuthorState, Page, SceneRun, TutorialState};

/// What the user is doing with the current run. Only [`Page::enter`] replaces it.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Activity {
    /// Using a cluster freely.
    #[default]
    Playground,
    /// Taking a lesson, or troubleshooting an incident.
    Lesson(Rc<LessonState>),
    /// Solving a task of an exam.
    Exam(Rc<LessonState>),
    /// Reading a course in Markdown.
    Tutorial(TutorialState),
    /// Writing a lesson.
    Authoring(AuthorState),
    /// Playing a step of a scene.
    Lecture(SceneRun),
}

/// The conditions under which a lesson is taken. They come from its address and from the saved
/// exam, so the worker doesn't know them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonRules {
    /// Whether the lesson is a task of an exam.
    pub is_exam: bool,
    /// Whether that exam grades this run. It doesn't grade a share link or another variant.
    pub is_graded: bool,
    /// Whether a class link assigned it.
    pub is_assigned: bool,
    /// Whether that link turns hints off.
    pub locks_hints: bool,
    /// Whether that link turns solutions off.
    pub locks_solution: bool,
}

/// What the page offers during an activity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Allowed {
    /// Whether it says what is wrong.
    pub diagnosis: Diagnosis,
    /// Whether diagrams have handles.
    pub handles: bool,
    /// Whether a lesson has hints, including the goal markers in diagrams.
    pub hints: bool,
    /// Whether an empty diagram offers an example, and new workloads open the Application map.
    pub examples: bool,
    /// Whether it leads to other lessons, and to the lesson editor, which shows the solutions.
    pub other_lessons: bool,
    /// Whether the user's changes are saved.
    pub saving: bool,
}

/// Whether the page may say what is wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Diagnosis {
    /// Problems, badges and explanations are shown.
    Shown,
    /// In an incident, they are shown only when the user opens them.
    OnRequest,
    /// The current lesson step hides them.
    Hidden,
    /// An exam hides them, even once its task is solved.
    Exam,
}

impl Diagnosis {
    /// Returns whether the diagnosis is unavailable, even on request.
    pub fn is_off(self) -> bool {
        matches!(self, Diagnosis::Hidden | Diagnosis::Exam)
    }

    fn in_lesson(lesson: &LessonState) -> Diagnosis {
        if lesson.is_diagnosing() {
            Diagnosis::Hidden
        } else if lesson.card.incident {
            Diagnosis::OnRequest
        } else {
            Diagnosis::Shown
        }
    }
}

impl Activity {
    /// Returns the lesson or the exam's task.
    pub fn lesson(&self) -> Option<&Rc<LessonState>> {
        match self {
            Activity::Lesson(lesson) | Activity::Exam(lesson) => Some(lesson),
            _ => None,
        }
    }

    /// Returns the tutorial.
    pub fn tutorial(&self) -> Option<&TutorialState> {
        match self {
            Activity::Tutorial(tutorial) => Some(tutorial),
            _ => None,
        }
    }

    /// Returns the lesson that is being written.
    pub fn author(&self) -> Option<&AuthorState> {
        match self {
            Activity::Authoring(author) => Some(author),
            _ => None,
        }
    }

    /// Returns the step of the lecture.
    pub fn scene(&self) -> Option<SceneRun> {
        match self {
            Activity::Lecture(scene) => Some(*scene),
            _ => None,
        }
    }

    /// Returns whether `next` may take over within one run. The worker can report two activities for
    /// it, such as a draft and the tutorial that the draft was made from.
    fn yields_to(&self, next: &Activity) -> bool {
        !matches!(
            (self, next),
            (Activity::Authoring(_) | Activity::Exam(_), Activity::Tutorial(_))
                | (Activity::Tutorial(_), Activity::Lesson(_))
        )
    }
}

impl Page {
    /// Returns what the current activity allows.
    pub fn allowed(&self) -> Allowed {
        let rules = self.run.lesson_rules;
        let all = Allowed {
            diagnosis: Diagnosis::Shown,
            handles: true,
            hints: true,
            examples: true,
            other_lessons: true,
            saving: self.visit.is_none(),
        };

        match &self.activity {
            Activity::Playground | Activity::Authoring(_) => all,
            Activity::Lesson(lesson) => Allowed {
                diagnosis: Diagnosis::in_lesson(lesson),
                handles: lesson.has_handles,
                hints: !rules.locks_hints,
                examples: false,
                other_lessons: !rules.is_assigned,
                ..all
            },
            Activity::Exam(_) => Allowed {
                diagnosis: Diagnosis::Exam,
                handles: false,
                hints: false,
                examples: false,
                other_lessons: false,
                ..all
            },
            Activity::Tutorial(_) => Allowed { examples: false, ..all },
            Activity::Lecture(_) => Allowed { examples: false, saving: false, ..all },
        }
    }

    /// Leaves the current activity and enters `next`. If both are of one kind, only the state changes.
    pub(super) fn enter(&mut self, next: Activity) {
        if !self.activity.yields_to(&next) {
            return;
        }
        let previous = std::mem::replace(&mut self.activity, next);
        if discriminant(&previous) == discriminant(&self.activity) {
            return;
        }

        if previous.scene().is_some() {
            self.present.lecture.request = None;
        }
        if matches!(self.activity, Activity::Tutorial(_) | Activity::Authoring(_)) {
            self.view = View::Application;
            self.layout.begin_reading();
        }
    }
}
