//! Learn: the lessons there are, and the one that runs.

mod course;
mod exam;
mod lesson;
mod progress;
mod prose;
mod record;

use std::rc::Rc;

use protocol::{Command, Key, LessonCard, LessonCommand, LessonState, Recording};
use yew::prelude::*;

use crate::page::Bus;
use crate::panel::class::{self, Door};
use course::Course;
use lesson::Lesson;
pub use prose::remedy;
use record::Record;

/// Properties of [`Learn`].
#[derive(Clone, PartialEq, Properties)]
pub struct LearnProps {
    /// The lessons there are.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The one that runs.
    pub lesson: Option<Rc<LessonState>>,
    /// What is selected on the stage.
    pub selected: Option<Key>,
    /// The one that is being written.
    pub recording: Option<Recording>,
    /// The code to hand in, once it is made.
    pub handed: Option<Rc<str>>,
    /// It is the lesson of somebody else, at which one only looks.
    pub visits: bool,
}

/// The panel.
#[component]
pub fn Learn(props: &LearnProps) -> Html {
    let lessons = props.lessons.clone();
    let again = use_force_update();
    let turn = Callback::from(move |()| again.force_update());
    if let Some(recording) = props.recording.clone() {
        return html! { <Record {recording} /> };
    }
    // A run that is only being viewed can't be submitted or reported to an LMS.
    let class = class::link().filter(|_| !props.visits);
    match (&props.lesson, class) {
        // Who has left the lesson of a class comes back to it by the same door.
        (lesson, Some(link)) if lesson.is_none() || crate::student::name().is_none() => {
            html! { <Door {link} open={lesson.is_some()} onbegin={turn} /> }
        }
        (Some(lesson), class) => html! {
            <Lesson lesson={lesson.clone()} selected={props.selected.clone()} {class} handed={props.handed.clone()} visits={props.visits} onleave={turn} />
        },
        (None, _) => html! { <Course {lessons} visits={props.visits} /> },
    }
}

/// Whether a lesson is to be solved without hints: in an exam, or where the class link has locked them.
pub fn is_without_hints(name: &str) -> bool {
    let exam = exam::Exam::kept();
    exam.is_some_and(|exam| exam.now() == Some(name))
        || class::link().is_some_and(|link| link.locks.hints)
}

/// What a click tells the worker.
fn tell(bus: &Bus, command: LessonCommand) -> Callback<MouseEvent> {
    let send = bus.send.clone();
    Callback::from(move |_| send.emit(Command::Lesson(command.clone())))
}
