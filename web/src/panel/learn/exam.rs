//! Practice exams: the saved state, the task bar, the setup form and the results. The worker draws
//! and scores the tasks. Each task is a lesson with its own URL, so its cluster is saved like any
//! other lesson's.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use i18n::t;
use protocol::{
    Command, EXAM_DOMAINS, Exam, ExamSection, ExamTask, LessonCommand, LessonState,
    exam_domain_title,
};
use yew::prelude::*;

use super::{course, prose};
use crate::page::{Action, Bus, Page, Screen};
use crate::{autosave, storage};

const STORAGE_KEY: &str = "exam";
/// The share of each of [`EXAM_DOMAINS`] in the CNCF curricula, in percent.
const PRESETS: [(&str, [u32; 9]); 2] =
    [("CKAD", [20, 20, 15, 25, 20, 0, 0, 0, 0]), ("CKA", [0, 0, 0, 0, 20, 10, 30, 15, 25])];
const LIMITS_MINUTES: [u32; 4] = [15, 30, 60, 120];

fn load() -> Option<Exam> {
    Exam::parse(&storage::get(STORAGE_KEY)?)
}

/// Applies a change to the saved exam, unless it has ended.
fn update(change: &dyn Fn(&mut Exam)) {
    if let Some(mut exam) = unfinished() {
        change(&mut exam);
        storage::set(STORAGE_KEY, &exam.to_string());
    }
}

/// Returns the saved exam if it hasn't been ended. Its time may be up.
pub fn unfinished() -> Option<Exam> {
    load().filter(|exam| !exam.has_ended())
}

/// Returns whether an exam is running.
pub fn is_running() -> bool {
    load().is_some_and(|exam| exam.seconds_left(seconds()) > 0)
}

/// Returns the index of the task that the open lesson `name` is in the unfinished exam.
pub fn task_index(name: &str) -> Option<usize> {
    position(&unfinished()?, name, &autosave::hash())
}

fn position(exam: &Exam, name: &str, hash: &str) -> Option<usize> {
    // An incident in an exam of an earlier release has no variant, and may be open at any URL.
    let is_open = |task: &ExamTask| task.address == name || url(task) == hash;
    exam.tasks.iter().position(|task| task.name() == name && is_open(task))
}

fn url(task: &ExamTask) -> String {
    format!("{}{}", autosave::LESSON, task.address)
}

/// Replaces the saved exam with one that the worker drew, and opens its first task.
pub fn begin(text: &str) {
    for task in load().unwrap_or_default().tasks.iter().filter(|task| task.address != task.name()) {
        autosave::forget_at(&url(task));
    }
    storage::set(STORAGE_KEY, text);
    if let Some(task) = load().unwrap_or_default().tasks.first() {
        autosave::go(&url(task));
    }
}

/// Saves which checks of the open task pass. Ignores past states: history, and a replay in progress.
#[hook]
pub fn use_saved_checks(page: &Page) {
    let is_live = page.look.is_none() && page.guest.is_none() && !page.resumed;
    use_effect_with(page.lesson.clone().filter(|_| is_live), |lesson: &Option<Rc<LessonState>>| {
        let Some(lesson) = lesson else { return };
        if let (Some(at), Some(step)) = (task_index(&lesson.card.name), lesson.steps.last()) {
            update(&|exam| record(exam, at, &step.checks, seconds()));
        }
    });
}

fn record(exam: &mut Exam, at: usize, checks: &[protocol::CheckState], now: u32) {
    let has_time = exam.seconds_left(now) > 0;
    if let Some(task) = exam.tasks.get_mut(at).filter(|_| has_time) {
        task.passed =
            checks.iter().map(|check| if check.done || check.kept { '1' } else { '0' }).collect();
    }
}

/// Returns the wall-clock time in Unix seconds.
fn seconds() -> u32 {
    (js_sys::Date::now() / 1e3) as u32
}

/// Renders a button. `pressed` is `None` unless it is a toggle.
fn button(label: String, class: &'static str, pressed: Option<bool>, click: Box<dyn Fn()>) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| click());
    html! { <button type="button" {class} aria-pressed={pressed.map(|pressed| pressed.to_string())} {onclick}>{ label }</button> }
}

/// Renders a named row of buttons.
fn group(label: &'static str, buttons: Html) -> Html {
    html! { <p class="exam-row" role="group" aria-label={label}><span>{ label }</span>{ buttons }</p> }
}

/// Properties of [`ExamPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExamPanelProps {
    /// The index of the open task.
    pub at: Option<usize>,
    /// The results of the last exam, once the worker has sent them.
    pub results: Rc<Vec<ExamSection>>,
}

/// Renders the task bar during an exam. Otherwise, renders the last results and the setup form.
#[component]
pub fn ExamPanel(props: &ExamPanelProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let render = use_force_update();
    let setup = use_state(|| Setup { mix: PRESETS[0].1, minutes: 30 });
    let exam = load();
    let finished = exam.as_ref().filter(|exam| exam.has_ended()).map(Exam::to_string);
    {
        let (bus, render, has_exam) = (bus.clone(), render.clone(), exam.is_some());
        use_effect_with((finished, bus.language.clone()), move |(finished, _)| {
            if let Some(text) = finished {
                bus.send.emit(Command::ScoreExam(text.clone()));
            }
            let tick = move || {
                if unfinished().is_some() && !is_running() {
                    finish(&bus);
                }
                render.force_update();
            };
            let ticks = (has_exam && finished.is_none()).then(|| Interval::new(1_000, tick));
            move || drop(ticks)
        });
    }
    if let Some(exam) = exam.filter(|exam| !exam.has_ended()) {
        return task_bar(&exam, props.at, &bus, &render);
    }
    let section = |(at, section): (usize, &ExamSection)| {
        html! {
            <details class="prose exam-result" open={at == 0}>
                <summary>{ &section.title }</summary>
                { for section.body.iter().map(|block| prose::block(block, &bus)) }
                if !section.review.is_empty() {
                    <a href={format!("{}{}", autosave::LESSON, section.review)}>{ t!("web-exam-review") }</a>
                }
            </details>
        }
    };
    let heading = (!props.results.is_empty())
        .then(|| html! { <h2 class="unseen">{ t!("web-exam-results") }</h2> });
    let results = props.results.iter().enumerate().map(section);
    heading.into_iter().chain(results).chain([setup_form(&setup, &bus)]).collect()
}

/// Ends the exam and shows its results.
fn finish(bus: &Bus) {
    update(&|exam| exam.end(seconds()));
    course::open_exam_tab();
    bus.send.emit(Command::Lesson(LessonCommand::Leave));
    bus.act.emit(Action::Screen(Screen::Learn));
}

fn task_bar(exam: &Exam, open: Option<usize>, bus: &Bus, render: &UseForceUpdateHandle) -> Html {
    let task = |(at, task): (usize, &ExamTask)| {
        let (number, url, send) = (at + 1, url(task), bus.send.clone());
        let label = if task.is_flagged { format!("{number} ⚑") } else { number.to_string() };
        let click = move || match (open == Some(at), autosave::hash() == url) {
            (true, _) => {}
            (_, true) => send.emit(Command::Lesson(LessonCommand::Return)),
            _ => autosave::go(&url),
        };
        button(label, "button soft", Some(open == Some(at)), Box::new(click))
    };
    let flag = open.and_then(|at| {
        let render = render.clone();
        let click = move || {
            update(&|exam| exam.tasks.get_mut(at).into_iter().for_each(|t| t.is_flagged ^= true));
            render.force_update();
        };
        let pressed = Some(exam.tasks.get(at)?.is_flagged);
        Some(button(t!("web-exam-flag").into(), "button", pressed, Box::new(click)))
    });
    let (bus, render) = (bus.clone(), render.clone());
    let end = move || {
        let answer = web_sys::window().map(|w| w.confirm_with_message(t!("web-exam-confirm")));
        if !matches!(answer, Some(Ok(false))) {
            finish(&bus);
            render.force_update();
        }
    };
    let left = exam.seconds_left(seconds());
    html! {
        <div class="exam-row">
            { group(t!("web-exam-tasks"), exam.tasks.iter().enumerate().map(task).collect()) }
            { flag.unwrap_or_default() }
            { button(t!("web-exam-end").into(), "button", None, Box::new(end)) }
            <span role="timer">{ t!("web-exam-left", time = format!("{}:{:02}", left / 60, left % 60)) }</span>
        </div>
    }
}

/// The choices in the setup form.
#[derive(Clone, Copy, PartialEq)]
struct Setup {
    /// The relative share of each of [`EXAM_DOMAINS`].
    mix: [u32; 9],
    minutes: u32,
}

impl Setup {
    /// Adds or removes a domain, and gives all chosen domains equal shares. The last one stays.
    fn toggled(self, at: usize) -> Setup {
        let mut mix = self.mix.map(|share| share.min(1));
        mix[at] ^= 1;
        if mix.contains(&1) { Setup { mix, ..self } } else { self }
    }
}

fn setup_form(state: &UseStateHandle<Setup>, bus: &Bus) -> Html {
    let (setup, send) = (**state, bus.send.clone());
    let choice = |label: String, pressed: bool, next: Setup| {
        let state = state.setter();
        button(label, "button soft", Some(pressed), Box::new(move || state.set(next)))
    };
    let presets = PRESETS
        .iter()
        .map(|&(name, mix)| choice(name.into(), setup.mix == mix, Setup { mix, ..setup }));
    let domains = (0..EXAM_DOMAINS.len()).map(|at| {
        choice(exam_domain_title(EXAM_DOMAINS[at]), setup.mix[at] > 0, setup.toggled(at))
    });
    let limits = LIMITS_MINUTES.iter().map(|&minutes| {
        let label = t!("web-course-minutes", count = minutes);
        choice(label, setup.minutes == minutes, Setup { minutes, ..setup })
    });
    let start = move || {
        let Setup { mix, minutes } = setup;
        send.emit(Command::DrawExam { mix: mix.to_vec(), minutes, began: seconds() });
    };
    html! {
        <>
            <h2>{ t!("web-exam-new") }</h2>
            <p>{ t!("web-exam-note") }</p>
            { group(t!("web-exam-preset"), presets.collect()) }
            { group(t!("web-exam-domains"), domains.collect()) }
            { group(t!("web-exam-limit"), limits.collect()) }
            { button(t!("web-exam-start").into(), "button primary", None, Box::new(start)) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAVED: &str = "v2 1000 900 0 0 0 exam-pod~7:10:flag exam-job~8::";

    fn saved() -> Exam {
        Exam::parse(SAVED).unwrap()
    }

    #[test]
    fn saves_flags_checks_and_the_end() {
        let mut exam = saved();
        assert_eq!(exam.to_string(), SAVED);
        assert_eq!((exam.tasks[0].is_flagged, exam.tasks[1].is_flagged), (true, false));
        assert_eq!((exam.seconds_left(1_100), exam.seconds_left(5_000)), (800, 0));
        exam.end(5_000);
        assert_eq!((exam.took, exam.seconds_left(1_100)), (900, 0));
        assert_eq!(Exam::parse(&exam.to_string()), Some(exam));
    }

    #[test]
    fn records_checks_until_time_is_up() {
        let check = |done, kept| protocol::CheckState {
            text: String::new(),
            done,
            kept,
            why: String::new(),
        };
        let mut exam = saved();
        record(&mut exam, 1, &[check(true, false), check(false, false), check(false, true)], 1_899);
        record(&mut exam, 1, &[check(true, false)], 1_900);
        assert_eq!((&*exam.tasks[0].passed, &*exam.tasks[1].passed), ("10", "101"));
    }

    #[test]
    fn only_the_drawn_variant_counts() {
        assert_eq!(position(&saved(), "exam-job", "#lesson/exam-job~8"), Some(1));
        assert_eq!(position(&saved(), "exam-job", "#lesson/exam-job~9"), None);
        assert_eq!(position(&saved(), "exam-pod", "#lesson/exam-job~8"), None);
    }

    #[test]
    fn continues_a_running_exam_of_the_previous_release() {
        let exam = Exam::parse("1000 1200 1 1 60 vanished dark-node no-backup").unwrap();
        assert_eq!((exam.seconds_left(1_100), exam.earlier_solved), (1_100, 1));
        assert_eq!(position(&exam, "dark-node", "#own/2"), Some(0));
        assert_eq!(exam.to_string(), "v2 1000 1200 1 1 0 dark-node:: no-backup::");
    }

    #[test]
    fn keeps_a_finished_exam_of_the_previous_release() {
        let exam = Exam::parse("1000 1200 1 2 300 vanished dark-node").unwrap();
        assert!(exam.has_ended());
        assert_eq!(exam.to_string(), "v2 1000 1200 1 2 300");
    }

    #[test]
    fn rejects_a_damaged_exam() {
        for text in ["", "v2", "v2 1 2 x 4 5", "1 2 3 9 4 a"] {
            assert_eq!(Exam::parse(text), None, "{text}");
        }
    }

    #[test]
    fn a_custom_mix_has_equal_shares_and_at_least_one_domain() {
        assert!(PRESETS.iter().all(|(_, mix)| mix.iter().sum::<u32>() == 100));
        let ckad = Setup { mix: PRESETS[0].1, minutes: 30 };
        assert_eq!(ckad.toggled(5).mix, [1, 1, 1, 1, 1, 1, 0, 0, 0]);
        assert_eq!((0..5).fold(ckad, Setup::toggled).mix, [0, 0, 0, 0, 1, 0, 0, 0, 0]);
    }
}
