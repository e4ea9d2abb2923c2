//! The Learn panel, which shows the lesson list or the current lesson.

mod assignment;
mod checks;
mod class;
mod course;
pub mod exam;
mod lesson;
mod onward;
mod orbits;
mod path;
mod progress;
mod questions;
mod reminder;
mod solution;
mod started;
mod step_menu;
mod tracks;

use std::rc::Rc;

use i18n::t;
use protocol::{Assigned, Command, Key, LearningPath, LessonCard, LessonCommand, LessonState};
use yew::prelude::*;

use crate::operations::{lessons, saved_exam};
use crate::page::{Allowed, Bus, ClassState};
use crate::runs::{location, student};
use assignment::Overview;
use class::NameForm;
use course::Course;
use lesson::Lesson;
use onward::Next;

/// Properties of [`Learn`].
#[derive(Clone, PartialEq, Properties)]
pub struct LearnProps {
    /// The page's address, which may be a class link.
    pub address: protocol::Address,
    /// What the lesson allows.
    pub allowed: Allowed,
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// Their order among the chapters of the guide.
    pub path: Rc<LearningPath>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<protocol::Course>>,
    /// The open assignment and the last exam.
    pub class: ClassState,
    /// The current lesson.
    pub lesson: Option<Rc<LessonState>>,
    /// The selected object.
    pub selected: Option<Key>,
    /// The file that the editor shows, if it's on screen.
    pub editor_file: Option<AttrValue>,
    /// The solution that the learner last asked for, which may be that of an earlier step.
    pub solution: Option<Rc<protocol::Solution>>,
    /// The submission code, once the worker has created it.
    pub submission: Option<Rc<str>>,
    /// Whether another user's lesson is being viewed.
    pub is_viewing: bool,
}

/// Renders the Learn panel.
#[component]
pub fn Learn(props: &LearnProps) -> Html {
    let lessons = props.lessons.clone();
    let rerender = use_force_update();
    let onbegin = Callback::from(move |()| rerender.force_update());

    // A run that is only being viewed can't be submitted or reported to an LMS.
    let class =
        if props.is_viewing { None } else { protocol::ClassLink::parse(&props.address.run) };

    match (&props.lesson, class) {
        (None, Some(link)) if assignment::has_overview(&link) => html! {
            // The overview sends commands, which need a running worker.
            if !lessons.is_empty() {
                <Overview link={link.whole()} state={props.class.clone()} submission={props.submission.clone()} {onbegin} />
            }
        },
        // A class link shows the name form until there is both a student and a lesson.
        (lesson, Some(link)) if lesson.is_none() || student::name().is_none() => {
            html! { <NameForm {link} open={lesson.is_some()} {onbegin} /> }
        }
        // An assigned task is closed before and after its exam.
        (Some(lesson), Some(link))
            if matches!(link.assigned(), Assigned::Exam { .. })
                && saved_exam::task_index(&lesson.card.name).is_none() =>
        {
            html! { <div class="body"><p>{ assignment::overview_button(&link, true) }</p></div> }
        }
        (Some(lesson), class) => html! {
            <Lesson key={format!("{}/{}", lesson.card.name, lesson.at)} lesson={lesson.clone()} next={Next::after(&lesson.card, props)} allowed={props.allowed}
                path={props.path.clone()} course={props.course.clone()}
                selected={props.selected.clone()} editor_file={props.editor_file.clone()} solution={props.solution.clone()}
                {class} submission={props.submission.clone()} is_viewing={props.is_viewing} />
        },
        // The worker hasn't sent the lessons yet.
        (None, _) if lessons.is_empty() => Html::default(),
        (None, _) => {
            html! { <Course {lessons} path={props.path.clone()} own={props.course.clone()} exam_results={props.class.exam_results.clone()} is_viewing={props.is_viewing} /> }
        }
    }
}

/// Returns the name under which the open lesson is listed. A lesson from an address is known by its
/// URL, because authors choose names freely.
fn listed_name(name: &str) -> String {
    let fragment = location::hash();
    if fragment.starts_with(protocol::FROM) { fragment } else { name.to_owned() }
}

/// Returns a click handler that sends a lesson command.
fn send_on_click(bus: &Bus, command: LessonCommand) -> Callback<MouseEvent> {
    let send = bus.send.clone();
    Callback::from(move |_| send.emit(Command::Lesson(command.clone())))
}

/// Renders the path from the lesson list to a lesson. An exam or an assignment has no way back.
pub fn breadcrumb(
    lesson: &LessonCard,
    path: &LearningPath,
    course: Option<&protocol::Course>,
    can_leave: bool,
    bus: &Bus,
) -> Html {
    let leave = lessons::show_list(bus);
    let place = onward::place(path, course, lesson);

    html! {
        <nav class="breadcrumb" aria-label={t!("web-header-breadcrumb")}>
            if can_leave {
                <button type="button" onclick={leave.clone()}>{ t!("web-header-learn") }</button>
                if let Some(place) = place {
                    <button type="button" class="wide" onclick={leave}>{ place.label() }</button>
                }
            }
            <h2 aria-current="page" title={lesson.title.clone()}>{ &lesson.title }</h2>
        </nav>
    }
}
