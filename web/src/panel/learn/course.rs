//! All lessons: the course in its order, the incidents, and what was done of them.

use std::rc::Rc;

use protocol::{Command, LessonCard, LessonCommand, StatusIcon};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::exam::{self, Exam};
use super::{progress, record, tell};
use crate::mark::Symbol;
use crate::page::{Act, Bus, Dialog};
use crate::panel::dialogs::Copy;
use crate::rove::rove;
use crate::{kept, session};

/// Where the browser keeps the language of the lessons; empty for their own.
const LANGUAGE: &str = "language";
/// How many incidents an exam can have.
const EXAMS: [usize; 3] = [3, 5, 10];

/// Properties of [`Course`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseProps {
    /// The lessons there are.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The cluster of somebody else is looked at, of which nothing is kept.
    #[prop_or_default]
    pub visits: bool,
}

/// The list.
#[component]
pub fn Course(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let done = use_state(progress::done);
    let language = use_state(|| kept::get(LANGUAGE).unwrap_or_default());
    let (incidents, course): (Vec<_>, Vec<_>) =
        props.lessons.iter().partition(|card| card.incident);
    let row = |card: &&LessonCard| {
        card_row(card, done.contains(&card.name), &language, (&bus, props.visits))
    };
    let record = record::begin(&bus);
    let teach = {
        let act = bus.act.clone();
        Callback::from(move |_: MouseEvent| act.emit(Act::Dialog(Some(Dialog::Teach))))
    };
    let today = incidents.get(today() % incidents.len().max(1));
    html! {
        <div class="body">
            <h2>{ "The course" }</h2>
            <Languages lessons={props.lessons.clone()} chosen={language.clone()} />
            <ol class="cards" onkeydown={Callback::from(rove)}>{ for course.iter().map(row) }</ol>
            if let Some(card) = today {
                <h2>{ "The incident of today" }</h2>
                <ul class="cards">{ row(card) }</ul>
                <Exams lessons={props.lessons.clone()} />
                <h2>{ "All incidents" }</h2>
                <ol class="cards" onkeydown={Callback::from(rove)}>{ for incidents.iter().map(row) }</ol>
            }
            <Carry lessons={props.lessons.clone()} {done} />
            <h2>{ "A lesson of your own" }</h2>
            <p>{ "Do it once, and the page writes it: the commands, what they have to change, and the diagram." }</p>
            <p><button type="button" class="button soft" onclick={record}>{ "Record a lesson" }</button></p>
            <h2>{ "For a class" }</h2>
            <p class="row"><button type="button" class="button soft" onclick={teach}>{ "A link, and what they hand in" }</button></p>
        </div>
    }
}

/// The number of the day where the reader is, counted from 1970.
fn today() -> usize {
    let now = js_sys::Date::new_0();
    ((now.get_time() / 6e4 - now.get_timezone_offset()) / 1_440.0) as usize
}

#[derive(Clone, PartialEq, Properties)]
struct LanguagesProps {
    lessons: Rc<Vec<LessonCard>>,
    chosen: UseStateHandle<String>,
}

/// The languages that some lesson speaks; the others stay as they are.
#[component]
fn Languages(props: &LanguagesProps) -> Html {
    let mut all = vec![String::new()];
    for (language, _) in props.lessons.iter().flat_map(|card| &card.languages) {
        if !all.contains(language) {
            all.push(language.clone());
        }
    }
    if all.len() == 1 {
        return Html::default();
    }
    let choice = |language: String| {
        let open = language == *props.chosen;
        let words = if language.is_empty() { "en".to_owned() } else { language.clone() };
        let chosen = props.chosen.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            kept::set(LANGUAGE, &language);
            chosen.set(language.clone());
        });
        html! {
            <button type="button" class={classes!(open.then_some("open"))} aria-pressed={open.to_string()}
                lang={words.clone()} {onclick}>{ words }</button>
        }
    };
    html! {
        <p class="row">{ "Language of the lessons:" }<span class="choice">{ for all.into_iter().map(choice) }</span></p>
    }
}

fn card_row(card: &LessonCard, done: bool, language: &str, (bus, visits): (&Bus, bool)) -> Html {
    let said = card.languages.iter().find(|(own, _)| own == language);
    let title = said.map_or(&card.title, |(_, title)| title);
    let address = match said {
        Some((language, _)) => format!("{}.{language}", card.name),
        None => card.name.clone(),
    };
    let onclick =
        if visits { tell(bus, LessonCommand::Start(address)) } else { open(bus, &address) };
    // What an incident is about is for the reader to find out.
    let about =
        if card.incident { String::new() } else { format!(", {}", card.concepts.join(", ")) };
    html! {
        <li>
            <button type="button" class="card" {onclick}>
                <Symbol mark={if done { StatusIcon::Ready } else { StatusIcon::Pending }} />
                <span>{ title }<small>{ format!("{} minutes{about}", card.minutes) }</small></span>
                if done {
                    <span class="unseen">{ "done" }</span>
                }
            </button>
        </li>
    }
}

/// Opens a lesson at its own address: there it is found as it was left, and the browser's Back button leads on from there.
fn open(bus: &Bus, address: &str) -> Callback<MouseEvent> {
    let (hash, back) = (format!("{}{address}", session::LESSON), tell(bus, LessonCommand::Return));
    Callback::from(
        move |event| if session::hash() == hash { back.emit(event) } else { session::go(&hash) },
    )
}

/// An exam to begin, and how the last one went.
#[component]
fn Exams(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let last = Exam::kept().filter(|exam| exam.now().is_none());
    let begin = |count: usize| {
        let (send, lessons) = (bus.send.clone(), props.lessons.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let exam = Exam::draw(&lessons, count, exam::seconds());
            exam.keep();
            let first =
                exam.now().map(|name| Command::Lesson(LessonCommand::Start(name.to_owned())));
            first.into_iter().for_each(|first| send.emit(first));
        });
        html! { <button type="button" {onclick}>{ count }</button> }
    };
    html! {
        <>
            <h2>{ "An exam" }</h2>
            <p class="row">{ "Incidents against the clock, without hints:" }
                <span class="choice">{ for EXAMS.into_iter().map(begin) }</span></p>
            if let Some(exam) = last {
                <p class="quiet">{ format!("Last time {} of {} in {}.", exam.solved, exam.names.len(), exam::span(exam.took)) }</p>
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CarryProps {
    lessons: Rc<Vec<LessonCard>>,
    done: UseStateHandle<Vec<String>>,
}

/// The code that carries the marks to another computer.
#[component]
fn Carry(props: &CarryProps) -> Html {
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
            <h2>{ "On another computer" }</h2>
            <p class="row"><code>{ code.clone() }</code><Copy text={code} label="Copy your code" /></p>
            <label>{ "Code from elsewhere" }<input type="text" autocomplete="off" {onchange} aria-invalid={wrong.to_string()} /></label>
            <p class="problem" role="status">{ if *wrong { "This is no such code: compare it letter by letter." } else { "" } }</p>
        </>
    }
}
