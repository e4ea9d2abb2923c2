//! A student's overview of an assigned track, course or exam, which has one submission code.

use std::rc::Rc;

use i18n::t;
use protocol::{Assigned, AssignmentOutline, ClassCommand, ClassLink, Command};
use yew::prelude::*;

use super::class::{NameForm, StudentBadge, SubmissionCode};
use super::exam::{Results, TaskBar};
use crate::operations::saved_exam;
use crate::page::{Bus, ClassState, use_saving_state};
use crate::platform::storage;
use crate::runs::{location, run_address, student};

/// Properties of [`Overview`].
#[derive(Clone, PartialEq, Properties)]
pub struct OverviewProps {
    /// The class link, without a part.
    pub link: ClassLink,
    /// What the worker has sent about it.
    pub state: ClassState,
    /// The submission code, once the worker has created it.
    pub submission: Option<Rc<str>>,
    /// Called when a student has entered their name.
    pub onbegin: Callback<()>,
}

/// Lists the assigned lessons with the student's progress, or starts and ends the assigned exam.
#[component]
pub fn Overview(props: &OverviewProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let render = use_force_update();
    let saving = use_saving_state();
    let link = &props.link;
    let is_exam = matches!(link.assigned(), Assigned::Exam { .. });
    let finished = if is_exam { saved_exam::finished() } else { None };

    // A finished exam is submitted without a click.
    let unsubmitted = if props.submission.is_none() { finished.clone() } else { None };
    let send = bus.send.clone();
    use_effect_with((link.clone(), unsubmitted), move |(link, unsubmitted)| {
        send.emit(Command::Class(ClassCommand::Outline(link.to_string())));
        if let Some(exam) = unsubmitted {
            let keys = exam.tasks.iter().map(|task| task.name().to_owned());
            send.emit(submit(link, keys.zip(saved_exam::final_runs(exam)).collect()));
        }
    });

    let outline = props.state.outline.as_ref();
    if outline.is_some_and(|outline| outline.parts.is_empty()) {
        // The address has a single lesson, which isn't running.
        return html! { <NameForm link={link.clone()} open=true onbegin={props.onbegin.clone()} /> };
    }

    let title = match link.assigned() {
        Assigned::Track(track) => t!("web-course-track", track),
        Assigned::Exam { .. } => t!("web-assignment-exam").into(),
        Assigned::Course => t!("web-assign-course").into(),
        _ => outline.map_or(t!("web-assignment"), |outline| &outline.title).into(),
    };

    let content = match (outline, link.assigned()) {
        (None, _) if props.state.failure.is_some() => Html::default(),
        (None, _) => html! { <p role="status">{ t!("web-loading") }</p> },
        _ if finished.is_some() => Html::default(),
        _ if is_exam && saved_exam::unfinished().is_some() => {
            html! { <TaskBar at={None::<usize>} onend={Callback::from(move |()| render.force_update())} /> }
        }
        (_, Assigned::Exam { minutes, tasks }) => {
            let onclick = Callback::from(move |_: MouseEvent| saved_exam::begin_assigned(&bus));
            html! {
                <>
                    <p>{ t!("web-assignment-exam-note", count = tasks.len(), minutes) }</p>
                    <p><button type="button" class="button primary" {onclick}>{ t!("web-exam-start") }</button></p>
                </>
            }
        }
        (Some(outline), _) => lessons(link, outline, saving.is_working(), &bus),
    };

    html! {
        <div class="body course">
            <div class="course-grid assignment">
                <section>
                    <StudentBadge name={student::name().unwrap_or_default()} />
                    <h2>{ title }</h2>
                    { content }
                    if let Some(reason) = &props.state.failure {
                        <p class="problem" role="alert">{ &**reason }</p>
                    }
                    if let Some(code) = props.submission.clone() {
                        <SubmissionCode {code} is_final={is_exam} />
                    }
                </section>
            </div>
            if !link.locks.solution && let Some(exam) = finished {
                <Results {exam} results={props.state.exam_results.clone()} />
            }
        </div>
    }
}

fn lessons(link: &ClassLink, outline: &Rc<AssignmentOutline>, is_saving: bool, bus: &Bus) -> Html {
    let rows = outline.parts.iter().map(|(key, title)| lesson_row(link.with_part(key), title));
    let onclick = {
        let link = link.clone();
        let outline = outline.clone();
        bus.send.reform(move |_: MouseEvent| submit(&link, saved_runs(&link, &outline)))
    };

    html! {
        <>
            <p class="quiet">{ if is_saving { t!("web-assignment-note") } else { t!("web-assignment-note-unsaved") } }</p>
            <ol class="cards">{ for rows }</ol>
            <p><button type="button" class="button primary" {onclick}>{ t!("web-lesson-submit") }</button></p>
        </>
    }
}

fn lesson_row(link: ClassLink, title: &str) -> Html {
    let url = link.to_string();
    let progress = storage::get(&progress_key(url.clone())).unwrap_or_default();
    let (class, status) = match progress.split_once('/') {
        Some((done, steps)) if done == steps => ("done", t!("web-done").to_owned()),
        Some((done, steps)) => ("here", t!("web-teach-steps-done", done, steps)),
        None => ("", t!("web-assignment-not-started").to_owned()),
    };

    html! {
        <li><button type="button" class="card" onclick={move |_| location::go(&url)}>
            <i class={classes!("check-mark", class)}></i><span>{ title }</span><small>{ status }</small>
        </button></li>
    }
}

/// Returns the key and the saved run of each lesson that the student has worked on.
fn saved_runs(link: &ClassLink, outline: &AssignmentOutline) -> Vec<(String, String)> {
    let mut runs = Vec::new();
    for (key, _) in &outline.parts {
        let storage_key = run_address::key_at(link.with_part(key).to_string());
        if let Some(run) = run_address::find(&storage_key) {
            runs.push((key.clone(), run));
        }
    }
    runs
}

fn submit(link: &ClassLink, runs: Vec<(String, String)>) -> Command {
    Command::Class(ClassCommand::Submit {
        link: link.to_string(),
        name: student::name().unwrap_or_default(),
        runs,
    })
}

/// Returns whether there is a student, and the link assigns or may assign a list.
pub fn has_overview(link: &ClassLink) -> bool {
    !matches!(link.assigned(), Assigned::Lesson(_)) && student::name().is_some()
}

/// Renders the button that leads from a lesson to the overview.
pub fn overview_button(link: &ClassLink, is_primary: bool) -> Html {
    let url = link.whole().to_string();
    let onclick = Callback::from(move |_: MouseEvent| location::go(&url));
    html! { <button type="button" class={classes!("button", is_primary.then_some("primary"))} {onclick}>{ t!("web-assignment-overview") }</button> }
}

/// Remembers the progress in the open lesson for the overview. Grading doesn't read it.
pub fn save_progress(earned: u32, count: u32) {
    // Just after the URL changes, the previous lesson is still running.
    if location::class_link().is_some_and(|link| link.part().is_some())
        && run_address::is_open(&run_address::key())
    {
        storage::set(&progress_key(location::hash()), &format!("{earned}/{count}"));
    }
}

fn progress_key(url: String) -> String {
    format!("steps-of-{}", run_address::key_at(url))
}
