//! The current lesson: the open step, with its navigation buttons in the footer.

use std::rc::Rc;

use i18n::t;
use protocol::{
    ClassLink, GoalMarker, Key, LessonCommand, LessonState, Prediction, Quiz, Span, StatusIcon,
    StepState,
};
use yew::prelude::*;

use super::exam::{self, ExamPanel};
use super::{progress, prose, tell};
use crate::canvas::focus;
use crate::page::Bus;
use crate::panel::class::{self, StudentBadge, SubmissionCode};
use crate::status_icon::Symbol;

/// Properties of [`Lesson`].
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The lesson's state.
    pub lesson: Rc<LessonState>,
    /// The selected object.
    pub selected: Option<Key>,
    /// The class link that opened the lesson.
    pub class: Option<ClassLink>,
    /// The submission code, once the worker has created it.
    pub submission: Option<Rc<str>>,
    /// Whether another user's lesson is being viewed.
    pub is_viewing: bool,
    /// Called when the user switches to another student.
    pub onleave: Callback<()>,
}

/// Renders the current step and the lesson's controls.
#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let lesson = &props.lesson;
    let helped = use_state(|| None);
    let (name, at) = (lesson.card.name.clone(), lesson.at);
    use_effect_with((name.clone(), lesson.done && !props.is_viewing), |(name, done)| {
        if *done {
            // A lesson from an address is known by its URL, because authors choose names freely.
            let url = Some(crate::autosave::hash()).filter(|hash| hash.starts_with(protocol::FROM));
            progress::add([url.unwrap_or_else(|| name.clone())]);
        }
    });
    let solved = lesson.at + u32::from(lesson.steps.last().is_some_and(|step| step.done));
    let is_assigned = props.class.is_some();
    use_effect_with((name.clone(), solved, lesson.count), move |(_, solved, count)| {
        if is_assigned {
            crate::lms::report_progress(*solved, *count);
        }
    });
    // Move focus to the new step's text, because the button that was clicked is gone or has
    // changed.
    use_effect_with((name.clone(), at), |_| focus(".lesson .prose"));
    let Some(step) = lesson.steps.get(at as usize) else { return Html::default() };
    let place = |at: u32| match at {
        at if at < lesson.at || lesson.done => "done",
        at if at == lesson.at => "here",
        _ => "",
    };
    let exam = exam::task_index(&name);
    let locks = props.class.as_ref().map(|link| link.locks).unwrap_or_default();
    // Only the quiz is left, and it may be scrolled out of view.
    let asked = !step.done && step.quiz.is_some() && step.checks.iter().all(|check| check.done);
    // Once a submission code exists, its Copy button becomes the primary button.
    let asks = lesson.done && props.submission.is_none();
    let here = Some((name.clone(), at));
    let shown = *helped == here;
    let help = {
        let helped = helped.setter();
        Callback::from(move |_: MouseEvent| helped.set(here.clone().filter(|_| !shown)))
    };
    let to_question = Callback::from(|_: MouseEvent| focus(".lesson fieldset button"));
    html! {
        <>
            <div class="head">
                if props.class.is_some() {
                    <StudentBadge name={crate::student::name().unwrap_or_default()} onleave={props.onleave.clone()} />
                } else if exam.is_none() {
                    <button type="button" class="button back" onclick={tell(&bus, LessonCommand::Leave)}>{ format!("‹ {}", t!("web-lesson-all")) }</button>
                }
                if lesson.count > 1 {
                    <p class="steps" role="img" aria-label={t!("web-lesson-position", number = at + 1, count = lesson.count)}>
                        <span>{ t!("web-lesson-position", number = at + 1, count = lesson.count) }</span>
                        { for (0..lesson.count).map(|at| html! { <i class={place(at)}></i> }) }
                    </p>
                }
                <div class="lesson-title">
                    <h2>{ &lesson.card.title }</h2>
                    if at > 0 && exam.is_none() {
                        <button type="button" class="button anew" onclick={tell(&bus, LessonCommand::Anew)}
                            title={t!("web-lesson-restart-hint")}>{ t!("web-lesson-restart") }</button>
                    }
                </div>
            </div>
            <div class="body prose" tabindex="0" role="region" aria-label={t!("web-lesson-step")}>
                { for step.text.iter().map(|block| prose::block(block, &bus)) }
                { step.predict.as_ref().map(|p| prediction(p, props.selected.as_ref(), &bus)).unwrap_or_default() }
                { if exam.is_none() { checks(step) } else { Html::default() } }
                { goal_legend(&lesson.aims) }
                if let Some(why) = step.failed.as_ref().filter(|_| exam.is_none()) {
                    <p class="hint failed" role="alert">{ prose::line(why) }</p>
                }
                if exam.is_none() && !locks.hints {
                    { for step.hints.iter().map(|hint| html! { <p class="hint" role="status">{ prose::line(hint) }</p> }) }
                }
                { step.quiz.as_ref().map(|quiz| question(quiz, &bus)).unwrap_or_default() }
                if shown && exam.is_none() && !locks.solution {
                    { for step.solution.iter().map(|remedy| html! { <p>{ prose::remedy(remedy) }</p> }) }
                }
                if lesson.done && exam.is_none() {
                    <p class="done" role="status"><Symbol mark={StatusIcon::Ready} /><strong>{ t!("web-lesson-complete") }</strong></p>
                    if let Some(words) = effort(lesson.effort) { <p class="quiet">{ words }</p> }
                    { for lesson.next.iter().map(|block| prose::block(block, &bus)) }
                }
                if let Some(code) = props.submission.clone().filter(|_| props.class.is_some()) {
                    <SubmissionCode {code} />
                }
            </div>
            <div class="actions">
                if exam.is_some() {
                    <ExamPanel at={exam} results={Rc::new(Vec::new())} />
                } else {
                    if asked {
                        <button type="button" class="button soft" onclick={to_question}>{ t!("web-lesson-answer") }</button>
                    } else if !step.done && !locks.solution {
                        <button type="button" class="button outlined" onclick={help} aria-expanded={shown.to_string()}>{ t!("web-lesson-solution") }</button>
                    }
                    <button type="button" class="button plain" onclick={tell(&bus, LessonCommand::Again)}
                        title={t!("web-lesson-reset-hint")}>{ t!("web-lesson-reset") }</button>
                    <span class="space"></span>
                    if at + 1 < lesson.count {
                        <button type="button" class="button primary" disabled={!step.done}
                            onclick={tell(&bus, LessonCommand::Next)}>{ t!("web-lesson-next") }</button>
                    } else if lesson.done && props.class.is_none() {
                        <button type="button" class="button primary" onclick={tell(&bus, LessonCommand::Leave)}>{ t!("web-lesson-all") }</button>
                    }
                    if let Some(link) = &props.class {
                        <button type="button" class={classes!("button", asks.then_some("primary"))}
                            onclick={class::hand_in(&bus, link)}>{ t!("web-lesson-submit") }</button>
                    }
                }
            </div>
        </>
    }
}

/// Compares the user's command count with the shortest solution. Returns `None` if they ran no
/// commands.
fn effort((count, shortest): (u32, u32)) -> Option<String> {
    (count > 0).then(|| t!("web-lesson-effort", count, shortest))
}

fn checks(step: &StepState) -> Html {
    let passes = |check: &protocol::CheckState| check.done || check.kept;
    let check = |check: &protocol::CheckState| {
        let word = match (check.done, check.kept) {
            (true, _) => t!("web-done"),
            (_, true) => t!("web-lesson-invariant"),
            _ => &*check.why,
        };
        html! {
            <li>
                <i class={classes!("check-mark", passes(check).then_some("done"))}></i>
                <span>{ &check.text }</span><span class={if check.done { "unseen" } else { "quiet" }}>{ word }</span>
            </li>
        }
    };
    let (count, total) =
        (step.checks.iter().filter(|check| passes(check)).count(), step.checks.len());
    html! {
        <div class="task" hidden={total == 0}>
            <p><b>{ t!("web-lesson-checks") }</b><span class="quiet note">{ t!("web-lesson-passing", count, total) }</span></p>
            <ul class="checks" aria-label={t!("web-lesson-checks")}>{ for step.checks.iter().map(check) }</ul>
        </div>
    }
}

/// Renders the legend for the step's goal markers. The style sheet hides entries that the current
/// diagram doesn't show.
fn goal_legend(aims: &[GoalMarker]) -> Html {
    let missing = aims.iter().any(|aim| matches!(aim, GoalMarker::Missing { .. }));
    let wrong = aims.iter().any(|aim| matches!(aim, GoalMarker::Wrong(_)));
    if !missing && !wrong {
        return Html::default();
    }
    html! {
        <ul class="signs">
            if missing {
                <li class="missing"><svg viewBox="0 0 24 14" width="24" height="14" aria-hidden="true">
                    <rect x="1" y="1" width="22" height="12" rx="6" stroke-dasharray="1 4" />
                </svg>{ t!("web-lesson-missing") }</li>
            }
            if wrong {
                <li class="amiss"><svg viewBox="0 0 24 14" width="24" height="14" aria-hidden="true">
                    <path d="M7 2h10v10z" fill="currentColor" stroke="none" color="var(--act)" />
                </svg>{ t!("web-lesson-wrong") }</li>
            }
        </ul>
    }
}

/// Renders a prediction, which is answered with a button or by selecting an object, and its
/// outcome.
fn prediction(predict: &Prediction, selected: Option<&Key>, bus: &Bus) -> Html {
    let is_open = predict.came.is_none() && predict.picked.is_none();
    let kind = format!("{}/", predict.pick);
    let chosen = selected.filter(|key| is_open && key.starts_with(&kind));
    let said = match (&predict.picked, &predict.came) {
        (_, Some(came)) if predict.right => t!("web-lesson-predict-right", answer = came),
        (Some(picked), Some(came)) => t!("web-lesson-predict-wrong", picked, answer = came),
        (Some(picked), None) => t!("web-lesson-predict-pending", picked),
        (None, Some(came)) => t!("web-lesson-predict-answer", answer = came),
        (None, None) => String::new(),
    };
    let button = |key: &Key, class: &'static str, words: String| {
        let say = tell(bus, LessonCommand::Predict(key.clone()));
        let onclick = Callback::from(move |event| {
            say.emit(event);
            // The clicked button disappears, so keep focus on the question.
            focus(".predict");
        });
        html! { <button key={key.clone()} type="button" {class} {onclick}>{ words }</button> }
    };
    html! {
        <div class="predict" tabindex="-1" role="group" aria-labelledby="predict">
            <p id="predict"><strong>{ &predict.ask }</strong></p>
            <p role="status">{ said }</p>
            if !predict.choices.is_empty() {
                <p class="row">{ for predict.choices.iter().map(|key| button(key, "button soft", Prediction::called(key))) }</p>
            }
            if let Some(key) = chosen {
                { button(key, "button primary", t!("web-lesson-predict", name = Prediction::called(key))) }
            }
        </div>
    }
}

fn question(quiz: &Quiz, bus: &Bus) -> Html {
    let option = |(at, option): &(u32, Vec<Span>)| {
        let chosen = quiz.answered.filter(|(index, _)| index == at);
        let mark =
            chosen.map(|(_, right)| if right { StatusIcon::Ready } else { StatusIcon::Failed });
        html! {
            <button type="button" class="button soft" aria-pressed={chosen.is_some().to_string()}
                onclick={tell(bus, LessonCommand::Answer(*at))}>
                { mark.map(|mark| html! { <Symbol {mark} /> }).unwrap_or_default() }<span>{ prose::line(option) }</span>
            </button>
        }
    };
    let said = match quiz.answered {
        None => "",
        Some((_, true)) => t!("web-lesson-correct"),
        Some((_, false)) => t!("web-lesson-incorrect"),
    };
    html! {
        <fieldset>
            <legend>{ prose::line(&quiz.ask) }</legend>
            { for quiz.options.iter().map(option) }
            <p role="status">
                if !said.is_empty() {
                    <strong>{ said }</strong>{ " " }{ prose::line(&quiz.explanation) }
                }
            </p>
        </fieldset>
    }
}
