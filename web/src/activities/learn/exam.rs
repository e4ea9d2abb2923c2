//! Exams: the task bar and the setup form. The worker draws and grades the tasks. Each task is a
//! lesson with its own URL, so its cluster is saved like any other lesson's.

mod banner;
mod results;

use gloo_timers::callback::Interval;
use i18n::t;
use protocol::{
    Command, EXAM_DOMAINS, EXAM_PRESETS, Exam, ExamTask, LessonCommand, TimeCommand,
    exam_domain_title,
};
use yew::prelude::*;

use super::course;
use crate::operations::lessons;
use crate::operations::saved_exam::{self, is_running, unfinished, unix_seconds, update, url};
use crate::page::{Action, Bus, Notice, Screen};
use crate::platform::dom::confirm;
use crate::runs::location;
pub use banner::{ExamBanner, ShownCluster};
pub use results::{Results, TaskNavigation};

/// The time limits to choose from.
pub const LIMITS_MINUTES: [u32; 4] = [15, 30, 60, 120];

/// How often the timer is drawn again.
const TICK_MS: u32 = 1_000;

/// Renders a button. `pressed` is `None` unless it is a toggle.
fn button(
    label: String,
    class: &'static str,
    pressed: Option<bool>,
    click: impl Fn() + 'static,
) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| click());
    html! { <button type="button" {class} aria-pressed={pressed.map(|pressed| pressed.to_string())} {onclick}>{ label }</button> }
}

/// Renders a named row of buttons.
fn group(label: &'static str, buttons: Html) -> Html {
    html! { <p class="exam-row" role="group" aria-label={label}><span>{ label }</span>{ buttons }</p> }
}

/// Properties of [`TaskBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct TaskBarProps {
    /// The index of the open task.
    pub at: Option<usize>,
    /// Called when the exam ends.
    #[prop_or_default]
    pub onend: Callback<()>,
}

/// Renders the tasks and the timer of the running exam, and ends it when the time is up.
#[component]
pub fn TaskBar(props: &TaskBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let render = use_force_update();
    use_effect_with(props.at, |at| {
        if let Some(at) = at {
            saved_exam::note_open_task(*at);
        }
    });

    let onend = {
        let bus = bus.clone();
        let is_task_open = props.at.is_some();
        props.onend.reform(move |()| finish(is_task_open, &bus))
    };

    {
        let onend = onend.clone();
        let render = render.clone();
        use_effect_with((), move |()| {
            let ticks = Interval::new(TICK_MS, move || {
                if unfinished().is_some() && !is_running() {
                    onend.emit(());
                }
                render.force_update();
            });
            move || drop(ticks)
        });
    }
    unfinished().map(|exam| task_bar(&exam, props.at, &bus, &render, onend)).unwrap_or_default()
}

/// Ends the exam. Its results replace an open task, but don't interrupt another activity.
fn finish(is_task_open: bool, bus: &Bus) {
    saved_exam::end();
    course::open_exam_tab();
    if !is_task_open {
        return announce_end(bus);
    }

    // The worker answers in order, so the open task is saved by the time that it closes.
    bus.send.emit(Command::Time(TimeCommand::Keep));
    match saved_exam::class_link() {
        Some(link) => location::go(&link.to_string()),
        None => {
            bus.send.emit(Command::Lesson(LessonCommand::Leave));
            bus.act.emit(Action::Screen(Screen::Lessons));
        }
    }
}

fn announce_end(bus: &Bus) {
    bus.act.emit(Action::toast(Notice::of(t!("web-exam-ended"))));
}

fn time_left(exam: &Exam) -> String {
    let left = exam.seconds_left(unix_seconds());
    t!("web-exam-left", time = format!("{}:{:02}", left / 60, left % 60))
}

fn task_bar(
    exam: &Exam,
    open: Option<usize>,
    bus: &Bus,
    render: &UseForceUpdateHandle,
    onend: Callback<()>,
) -> Html {
    let tasks = exam.tasks.iter().enumerate();
    let task_buttons =
        tasks.map(|(index, task)| task_button(task, index, open == Some(index), bus));
    let flag = open.and_then(|index| Some(flag_button(exam.tasks.get(index)?, index, render)));
    let end = move || {
        if confirm(t!("web-exam-confirm")) {
            onend.emit(());
        }
    };

    html! {
        <div class="exam-row">
            { group(t!("web-exam-tasks"), task_buttons.collect()) }
            { flag.unwrap_or_default() }
            { button(t!("web-exam-end").into(), "button", None, end) }
            <span role="timer">{ time_left(exam) }</span>
        </div>
    }
}

fn task_button(task: &ExamTask, index: usize, is_open: bool, bus: &Bus) -> Html {
    let number = index + 1;
    let label = if task.is_flagged { format!("{number} ⚑") } else { number.to_string() };

    let url = url(task);
    let bus = bus.clone();
    button(label, "button soft", Some(is_open), move || {
        if !is_open {
            lessons::open_fragment(&url, &bus);
        }
    })
}

/// Renders the toggle that marks a task for a second look.
fn flag_button(task: &ExamTask, index: usize, render: &UseForceUpdateHandle) -> Html {
    let render = render.clone();
    button(t!("web-exam-flag").into(), "button", Some(task.is_flagged), move || {
        update(|exam| {
            if let Some(task) = exam.tasks.get_mut(index) {
                task.is_flagged = !task.is_flagged;
            }
        });
        render.force_update();
    })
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

/// Properties of [`ExamSetup`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExamSetupProps {
    /// Opens the results of the last exam, if there is one.
    pub onresults: Option<Callback<()>>,
}

/// Renders the form that starts a practice exam.
#[component]
pub fn ExamSetup(props: &ExamSetupProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let state = use_state(|| Setup { mix: EXAM_PRESETS[0].1, minutes: 30 });
    let setup = *state;
    let send = bus.send.clone();

    let choice = |label: String, pressed: bool, next: Setup| {
        let state = state.setter();
        button(label, "button soft", Some(pressed), move || state.set(next))
    };
    let presets = EXAM_PRESETS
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
        send.emit(Command::DrawExam { mix: mix.to_vec(), minutes, began: unix_seconds() });
    };

    html! {
        <>
            <h2>{ t!("web-exam-new") }</h2>
            <p>{ t!("web-exam-note") }</p>
            { group(t!("web-exam-preset"), presets.collect()) }
            { group(t!("web-exam-domains"), domains.collect()) }
            { group(t!("web-exam-limit"), limits.collect()) }
            { button(t!("web-exam-start").into(), "button primary", None, start) }
            if let Some(onresults) = props.onresults.clone() {
                { button(t!("web-results-last").into(), "button", None, move || onresults.emit(())) }
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_custom_mix_has_equal_shares_and_at_least_one_domain() {
        assert!(EXAM_PRESETS.iter().all(|(_, mix)| mix.iter().sum::<u32>() == 100));
        let ckad = Setup { mix: EXAM_PRESETS[0].1, minutes: 30 };
        assert_eq!(ckad.toggled(5).mix, [1, 1, 1, 1, 1, 1, 0, 0, 0]);
        assert_eq!((0..5).fold(ckad, Setup::toggled).mix, [0, 0, 0, 0, 1, 0, 0, 0, 0]);
    }
}
