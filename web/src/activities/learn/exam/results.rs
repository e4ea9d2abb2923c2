//! The results of an exam: the score, the list of tasks, and one task's checks.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use i18n::t;
use protocol::{
    CheckResult, ClassCommand, Command, EXAM_PASS_PERCENT, Exam, ExamResults, TaskResult,
    exam_domain_title,
};
use yew::prelude::*;

use super::button;
use crate::kit::display::{exam_verdict, points};
use crate::operations::saved_exam;
use crate::page::{Bus, Guest};
use crate::platform::dom::found;
use crate::platform::focus::focus;
use crate::runs::{location, student};
use crate::widgets::prose;

thread_local! {
    /// An exam's start time and the index of its open task, which outlive a visit to the cluster.
    static SELECTED: Cell<Option<(u32, usize)>> = const { Cell::new(None) };
    /// The language of the last results.
    static LANGUAGE: RefCell<AttrValue> = RefCell::default();
}

/// The screens that the results of a practice exam lead to.
#[derive(Clone, PartialEq)]
pub struct TaskNavigation {
    /// Opens the lesson list.
    pub learn: Callback<()>,
    /// Opens the form for a new exam.
    pub setup: Callback<()>,
    /// Opens the results of whichever exam is current.
    pub results: Callback<()>,
}

/// Properties of [`Results`].
#[derive(Clone, PartialEq, Properties)]
pub struct ResultsProps {
    /// The exam, which has ended.
    pub exam: Exam,
    /// The results that the worker sent last, which may be those of another exam.
    pub results: Option<Rc<ExamResults>>,
    /// `None` for an assigned exam.
    #[prop_or_default]
    pub navigation: Option<TaskNavigation>,
}

/// Has the worker grade an exam, and renders the results.
#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let render = use_force_update();
    let solution_of = use_state(|| None::<usize>);
    let exam = &props.exam;
    let Some(results) = use_grading(props, &bus) else {
        return html! { <p class="exam-grading" role="status">{ t!("web-results-grading") }</p> };
    };

    let tasks = &results.tasks;
    let (mut missed, passed): (Vec<usize>, Vec<usize>) =
        (0..tasks.len()).partition(|index| tasks[*index].percent < 100);
    let bar = props
        .navigation
        .as_ref()
        .map(|navigation| navigation_bar(navigation, exam, missed.clone(), &bus));

    // The task that has cost the most points comes first.
    missed.sort_by_key(|index| {
        std::cmp::Reverse(tasks[*index].weight * (100 - tasks[*index].percent))
    });

    let began = exam.began;
    let chosen =
        SELECTED.get().filter(|(exam_began, _)| *exam_began == began).map(|(_, index)| index);
    let selected = chosen.or(missed.first().copied()).unwrap_or(0);
    let row = |&index: &usize| {
        let task = &tasks[index];
        let render = render.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            SELECTED.set(Some((began, index)));
            render.force_update();
        });
        html! {
            <button type="button" aria-current={(index == selected).then_some("true")} {onclick}>
                { mark(task.percent == 100) }<small>{ index + 1 }</small><span>{ &task.title }</span><small>{ points(task.weight, task.percent) }</small>
            </button>
        }
    };
    let groups = [(t!("web-results-missed"), &missed), (t!("web-results-passed"), &passed)];

    html! {
        <div class="exam-results">
            { bar.unwrap_or_default() }
            { summary(exam, &results) }
            if let Some(task) = tasks.get(selected) {
                <div class="exam-tasks">
                    <nav aria-label={t!("web-exam-tasks")}>
                        for (title, indexes) in groups.into_iter().filter(|(_, indexes)| !indexes.is_empty()) {
                            <h3>{ title }</h3>
                            { indexes.iter().map(&row).collect::<Html>() }
                        }
                    </nav>
                    <article>
                        { details(task, selected, *solution_of == Some(selected)) }
                        { task_actions(exam, task, selected, &solution_of, &bus) }
                    </article>
                </div>
            }
        </div>
    }
}

/// Requests the results unless the page has them, and saves their marks.
#[hook]
fn use_grading(props: &ResultsProps, bus: &Bus) -> Option<Rc<ExamResults>> {
    let exam = props.exam.clone();
    let graded = props.results.as_ref().and_then(|results| Exam::parse(&results.exam));
    let graded = graded
        .filter(|graded| graded.began == exam.began && graded.tasks.len() == exam.tasks.len());
    let results = if graded.is_some() { props.results.clone() } else { None };

    let send = bus.send.clone();
    use_effect_with((exam.began, graded, bus.language.clone()), move |(_, graded, language)| {
        let is_same_language = LANGUAGE.replace(language.clone()) == *language;
        match graded {
            Some(graded) if is_same_language => saved_exam::save(graded),
            _ => send.emit(Command::Class(ClassCommand::GradeExam {
                exam: exam.to_string(),
                runs: saved_exam::final_runs(&exam),
                student: student::name().unwrap_or_default(),
            })),
        }
    });

    // The button that ended the exam has disappeared with the focus.
    use_effect_with(results.is_some(), |has_results| {
        if *has_results && found("body:not(:focus-within)").is_some() {
            focus(".exam-results button");
        }
    });
    results
}

fn navigation_bar(navigation: &TaskNavigation, exam: &Exam, missed: Vec<usize>, bus: &Bus) -> Html {
    let link = |label: &str, target: &Callback<()>| {
        let target = target.clone();
        button(label.into(), "button", None, move || target.emit(()))
    };
    let count = missed.len();
    let exam = exam.clone();
    let bus = bus.clone();
    let retry = move || saved_exam::begin_retry(&exam, &missed, &bus);

    html! {
        <div class="exam-bar">
            <nav class="breadcrumb" aria-label={t!("web-header-breadcrumb")}>
                { link(t!("web-course-tab-path"), &navigation.learn) }
                if saved_exam::is_retry() {
                    { link(t!("web-exam-results"), &navigation.results.reform(|()| saved_exam::close_retry())) }
                }
                <h2 aria-current="page">{ if saved_exam::is_retry() { t!("web-results-of-retry") } else { t!("web-exam-results") } }</h2>
            </nav>
            { link(t!("web-results-new"), &navigation.setup) }
            if count > 0 {
                { button(t!("web-results-retry-missed", count), "button soft", None, retry) }
            }
        </div>
    }
}

fn summary(exam: &Exam, results: &ExamResults) -> Html {
    let percent = results.percent;
    let verdict = exam_verdict(percent);
    let bar = |percent: u32| html! { <span class="exam-meter"><i style={format!("width: {percent}%")}></i></span> };

    html! {
        <section class="exam-score" style={format!("--pass: {EXAM_PASS_PERCENT}%")}>
            <div>
                <b aria-hidden="true">{ format!("{percent}%") }</b>
                <div>
                    <h2>{ verdict }</h2>
                    <p>
                        <span>{ t!("web-results-score", percent) }</span>{ " · " }
                        { t!("web-results-time", used = exam.took.div_ceil(60), limit = exam.limit / 60) }
                    </p>
                    if exam.earlier_total > 0 {
                        <p>{ t!("web-results-earlier", solved = exam.earlier_solved, total = exam.earlier_total) }</p>
                    }
                </div>
                { bar(percent) }
                <small>{ t!("web-results-pass-mark", percent = EXAM_PASS_PERCENT) }</small>
            </div>
            <ul aria-label={t!("web-exam-domains")}>
                for (domain, percent) in &results.domains {
                    <li class={classes!((*percent < EXAM_PASS_PERCENT).then_some("below"))}>
                        <span>{ exam_domain_title(domain) }</span>{ bar(*percent) }<b>{ format!("{percent}%") }</b>
                    </li>
                }
            </ul>
        </section>
    }
}

fn details(task: &TaskResult, index: usize, shows_solution: bool) -> Html {
    let blocks = |blocks: &[protocol::TextNode]| {
        html! {
            <div class="prose">{ for blocks.iter().map(prose::block) }</div>
        }
    };

    html! {
        <div class="exam-task" tabindex="0" role="region" aria-label={task.title.clone()}>
            <p>
                { t!("web-results-task", number = index + 1, domain = exam_domain_title(&task.domain)) }
                <b class={classes!((task.percent < 100).then_some("problem"))}>{ t!("web-results-points", points = points(task.weight, task.percent)) }</b>
            </p>
            <h2>{ &task.title }</h2>
            if shows_solution {
                <h3>{ t!("web-lesson-solution") }</h3>
                { blocks(&task.solution) }
            } else {
                { blocks(&task.text) }
            }
            if !task.checks.is_empty() {
                <table>
                    <thead><tr>
                        for title in [t!("web-results-check"), t!("web-results-expected"), t!("web-results-actual")] {
                            <th scope="col">{ title }</th>
                        }
                    </tr></thead>
                    <tbody>{ for task.checks.iter().map(check_row) }</tbody>
                </table>
            }
            if !task.problem.is_empty() {
                <p><strong>{ t!("web-results-problem") }</strong>{ " " }{ &task.problem }</p>
            }
        </div>
    }
}

fn check_row(check: &CheckResult) -> Html {
    let actual = match check.actual.as_str() {
        "" if check.passed => t!("web-results-as-expected"),
        "" => t!("web-results-not-recorded"),
        actual => actual,
    };

    html! {
        <tr class={classes!((!check.passed).then_some("missed"))}>
            <th scope="row">
                { mark(check.passed) }{ &check.text }
                if check.keep {
                    <small>{ if check.passed { t!("web-results-kept") } else { t!("web-results-violated") } }</small>
                }
            </th>
            <td>{ &check.expected }</td>
            <td>{ actual }</td>
        </tr>
    }
}

fn task_actions(
    exam: &Exam,
    task: &TaskResult,
    index: usize,
    solution_of: &UseStateHandle<Option<usize>>,
    bus: &Bus,
) -> Html {
    let guest = (Guest::GradedTask, task.link.clone());
    let visit = bus.visit.clone();
    let open = move || visit.emit(Some(guest.clone()));

    let listed = exam.tasks[index].clone();
    let bus = bus.clone();
    let retry = move || saved_exam::practice(&listed, &bus);

    let shows_solution = **solution_of == Some(index);
    let solution_of = solution_of.setter();
    let toggle = move || solution_of.set((!shows_solution).then_some(index));

    html! {
        <p class="row">
            if !task.link.is_empty() {
                { button(t!("web-results-open").into(), "button primary", None, open) }
            }
            { button(t!("web-results-retry").into(), "button outlined", None, retry) }
            { button(t!("web-lesson-solution").into(), "button", Some(shows_solution), toggle) }
            if !task.review.is_empty() {
                <a class="button" href={format!("{}{}", location::LESSON, task.review)}>{ t!("web-exam-review") }</a>
            }
        </p>
    }
}

fn mark(passed: bool) -> Html {
    let (class, label) = if passed {
        ("check-mark done", t!("web-results-passed"))
    } else {
        ("check-mark stuck", t!("web-results-failed"))
    };
    html! { <i {class} role="img" aria-label={label}></i> }
}
