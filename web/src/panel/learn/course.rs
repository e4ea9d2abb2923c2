//! The lesson list: the course, the incidents, practice exams and the user's progress.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, LessonCard, LessonCommand, StatusIcon};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::exam::{self, Exam};
use super::{progress, record, tell};
use crate::page::{Action, Bus, Dialog};
use crate::panel::dialogs::Copy;
use crate::roving_tabindex::move_focus;
use crate::status_icon::Symbol;
use crate::{autosave, language};

/// The available exam lengths, in incidents.
const EXAMS: [usize; 3] = [3, 5, 10];

/// Properties of [`Course`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseProps {
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// Whether another user's cluster is being viewed, in which case nothing is saved.
    #[prop_or_default]
    pub is_viewing: bool,
}

/// Renders the lesson list.
#[component]
pub fn Course(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let done = use_state(progress::done);
    let (incidents, course): (Vec<_>, Vec<_>) =
        props.lessons.iter().partition(|card| card.incident);
    let row = |card: &&LessonCard| {
        card_row(card, done.contains(&card.name), &bus.language, (&bus, props.is_viewing))
    };
    let record = record::begin(&bus);
    let teach = {
        let act = bus.act.clone();
        Callback::from(move |_: MouseEvent| act.emit(Action::Dialog(Some(Dialog::Teach))))
    };
    let today = incidents.get(today() % incidents.len().max(1));
    html! {
        <div class="body">
            <h2>{ t!("web-course-title") }</h2>
            <Languages lessons={props.lessons.clone()} />
            <ol class="cards" onkeydown={Callback::from(move_focus)}>{ for course.iter().map(row) }</ol>
            if let Some(card) = today {
                <h2>{ t!("web-course-daily") }</h2>
                <ul class="cards">{ row(card) }</ul>
                <Exams lessons={props.lessons.clone()} />
                <h2>{ t!("web-course-incidents") }</h2>
                <ol class="cards" onkeydown={Callback::from(move_focus)}>{ for incidents.iter().map(row) }</ol>
            }
            <ProgressTransfer lessons={props.lessons.clone()} {done} />
            <h2>{ t!("web-course-create") }</h2>
            <p>{ t!("web-course-create-note") }</p>
            <p><button type="button" class="button soft" onclick={record}>{ t!("web-course-record") }</button></p>
            <h2>{ t!("web-course-teachers") }</h2>
            <p class="row"><button type="button" class="button soft" onclick={teach}>{ t!("web-course-teach") }</button></p>
        </div>
    }
}

/// Returns the number of days since 1970 in the user's time zone.
fn today() -> usize {
    let now = js_sys::Date::new_0();
    ((now.get_time() / 6e4 - now.get_timezone_offset()) / 1_440.0) as usize
}

#[derive(Clone, PartialEq, Properties)]
struct LanguagesProps {
    lessons: Rc<Vec<LessonCard>>,
}

/// Renders a button for each language that any lesson is translated into. Untranslated lessons stay
/// in English.
#[component]
fn Languages(props: &LanguagesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let mut all = vec![String::new()];
    for (language, _) in props.lessons.iter().flat_map(|card| &card.languages) {
        if !all.contains(language) {
            all.push(language.clone());
        }
    }
    if all.len() == 1 {
        return Html::default();
    }
    let choice =
        |code: String| language::button(&code, if code.is_empty() { "en" } else { &code }, &bus);
    html! {
        <p class="row">{ t!("web-course-language") }<span class="choice">{ for all.into_iter().map(choice) }</span></p>
    }
}

fn card_row(
    card: &LessonCard,
    done: bool,
    language: &str,
    (bus, is_viewing): (&Bus, bool),
) -> Html {
    let said = card.languages.iter().find(|(code, _)| code == language);
    let title = said.map_or(&card.title, |(_, title)| title);
    let address = match said {
        Some((language, _)) => format!("{}.{language}", card.name),
        None => card.name.clone(),
    };
    let onclick =
        if is_viewing { tell(bus, LessonCommand::Start(address)) } else { open(bus, &address) };
    // Hide an incident's concepts, which would give away the cause.
    let about =
        if card.incident { String::new() } else { format!(", {}", card.concepts.join(", ")) };
    html! {
        <li>
            <button type="button" class="card" {onclick}>
                <Symbol mark={if done { StatusIcon::Ready } else { StatusIcon::Pending }} />
                <span>{ title }<small>{ t!("web-course-minutes", count = card.minutes) + &about }</small></span>
                if done {
                    <span class="unseen">{ t!("web-done") }</span>
                }
            </button>
        </li>
    }
}

/// Returns a click handler that navigates to a lesson's URL, so that saved work is restored and the
/// browser's Back button works.
fn open(bus: &Bus, address: &str) -> Callback<MouseEvent> {
    let (hash, back) = (format!("{}{address}", autosave::LESSON), tell(bus, LessonCommand::Return));
    Callback::from(
        move |event| if autosave::hash() == hash { back.emit(event) } else { autosave::go(&hash) },
    )
}

/// Renders the buttons that start an exam, and the result of the last one.
#[component]
fn Exams(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let last = Exam::load().filter(|exam| exam.now().is_none());
    let begin = |count: usize| {
        let (send, lessons) = (bus.send.clone(), props.lessons.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let exam = Exam::draw(&lessons, count, exam::seconds());
            exam.save();
            let first =
                exam.now().map(|name| Command::Lesson(LessonCommand::Start(name.to_owned())));
            first.into_iter().for_each(|first| send.emit(first));
        });
        html! { <button type="button" {onclick}>{ count }</button> }
    };
    html! {
        <>
            <h2>{ t!("web-course-exam") }</h2>
            <p class="row">{ t!("web-course-exam-note") }
                <span class="choice">{ for EXAMS.into_iter().map(begin) }</span></p>
            if let Some(exam) = last {
                <p class="quiet">{ t!("web-course-exam-last", solved = exam.solved, total = exam.names.len(), time = exam::span(exam.took)) }</p>
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ProgressTransferProps {
    lessons: Rc<Vec<LessonCard>>,
    done: UseStateHandle<Vec<String>>,
}

/// Renders the progress code, and the field for importing one from another computer.
#[component]
fn ProgressTransfer(props: &ProgressTransferProps) -> Html {
    crate::language::use_language();
    let wrong = use_state(|| false);
    let onchange = {
        let (props, wrong) = (props.clone(), wrong.setter());
        Callback::from(move |event: Event| {
            let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let names = progress::read(&props.lessons, &field.value());
            wrong.set(names.is_none());
            if let Some(names) = names {
                progress::add(names);
                props.done.set(progress::done());
                field.set_value("");
            }
        })
    };
    let code = progress::code(&props.lessons, &props.done);
    html! {
        <>
            <h2>{ t!("web-course-transfer") }</h2>
            <p class="row"><code>{ code.clone() }</code><Copy text={code} label={t!("web-course-copy")} /></p>
            <label>{ t!("web-course-enter") }<input type="text" autocomplete="off" {onchange} aria-invalid={wrong.to_string()} /></label>
            <p class="problem" role="status">{ if *wrong { t!("web-course-invalid") } else { "" } }</p>
        </>
    }
}
