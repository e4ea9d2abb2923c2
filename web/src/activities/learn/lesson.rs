//! The current lesson: a step's text, its checks and the navigation buttons.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{
    ClassCommand, ClassLink, Command, FileCommand, Key, LearningPath, LessonCommand, LessonState,
    Locks, StatusIcon, StepState, TextElement, TextNode,
};
use yew::prelude::*;

use super::class::{self, StudentBadge, SubmissionCode};
use super::exam::TaskBar;
use super::onward::{self, Next};
use super::reminder::TaskReminder;
use super::started::{self, Started};
use super::step_menu::step_menu;
use super::{assignment, checks, progress, questions, send_on_click, solution};
use crate::kit::icon::{self, icon};
use crate::kit::status_icon::Symbol;
use crate::operations::saved_exam;
use crate::page::{Action, Allowed, Bus, Diagnosis, LayoutAction, Tab};
use crate::platform::dom::{found, scroll_to_first};
use crate::platform::focus::focus;
use crate::runs::{lms, location, student};
use crate::widgets::prose::{self, EditorFile};

const BULB_ICON: &str = "M9 17v-2a6.5 6.5 0 1 1 6 0v2zM10 21h4";

/// Properties of [`Lesson`].
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The lesson's state.
    pub lesson: Rc<LessonState>,
    /// What the lesson allows.
    pub allowed: Allowed,
    /// The learning path.
    pub path: Rc<LearningPath>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<protocol::Course>>,
    /// What follows the lesson.
    pub next: Next,
    /// The selected object.
    pub selected: Option<Key>,
    /// The file that the editor shows, if it's on screen.
    pub editor_file: Option<AttrValue>,
    /// The solution that the learner last asked for, which may be that of an earlier step.
    pub solution: Option<Rc<protocol::Solution>>,
    /// The class link that opened the lesson.
    pub class: Option<ClassLink>,
    /// The submission code, once the worker has created it.
    pub submission: Option<Rc<str>>,
    /// Whether another user's lesson is being viewed.
    pub is_viewing: bool,
}

/// Renders the current step and the lesson's controls. Give it a key that changes with the step, so
/// that each step starts at its top, with its solution closed.
#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let lesson = &*props.lesson;
    let shown = use_state(|| lesson.at);
    let shows_solution = use_state(|| false);
    let hints_left_when_asked = use_state(|| 0);

    // On the way to the overview, the URL changes before the lesson closes.
    let is_part = *use_memo(props.class.as_ref().map(ClassLink::whole), |_| {
        props.class.as_ref().is_some_and(|link| link.part().is_some())
    });
    let text_pane = use_node_ref();
    use_progress_reports(props);

    let solution =
        props.solution.as_deref().filter(|solution| *shows_solution && solution.step == lesson.at);
    use_scrolling(props, *shown, solution.is_some(), *hints_left_when_asked);

    let Some(step) = lesson.steps.last() else { return Html::default() };
    let locks = props.class.as_ref().map(|link| link.locks).unwrap_or_default();
    let is_exam = props.allowed.diagnosis == Diagnosis::Exam;
    let text = &lesson.steps.get(*shown as usize).unwrap_or(step).text;
    let panel = Panel {
        props,
        step,
        locks,
        is_part,
        bus: &bus,
        shown,
        shows_solution,
        solution,
        hints_left_when_asked,
    };

    // An incident's title is the complaint, which the header may have to shorten.
    let has_complaint =
        lesson.count == 1 && !matches!(text.first(), Some(TextNode::Heading { .. }));
    let is_unsolved = step.checks.iter().any(|check| !check.done);
    let task =
        if is_unsolved && !is_exam && !panel.is_rereading() { step.task.clone() } else { None };
    let editor_file =
        EditorFile(if panel.is_rereading() { None } else { props.editor_file.clone() });

    let has_feedback = !is_exam && !panel.is_rereading();
    let prediction = if has_feedback { step.predict.as_ref() } else { None };
    let early_prediction = prediction.and(prediction_position(step));
    let (before, after) = text.split_at(early_prediction.unwrap_or(text.len()));

    // The reminder finds its task by counting the elements before it.
    let offset = u32::from(has_complaint) + u32::from(early_prediction.is_some());
    let place = onward::place(&props.path, props.course.as_deref(), &lesson.card);

    html! {
        <ContextProvider<EditorFile> context={editor_file}>
            <div class="head">
                if props.class.is_some() {
                    <StudentBadge name={student::name().unwrap_or_default()} />
                }
                if lesson.count > 1 {
                    { step_menu(lesson, *panel.shown, &panel.onshow(), &bus) }
                }
            </div>
            <div class="body prose" ref={text_pane.clone()} tabindex="0" role="region" aria-label={t!("web-lesson-step")}>
                if has_complaint {
                    <p class="complaint">{ &lesson.card.title }</p>
                }
                { for before.iter().map(prose::block) }
                if let Some(prediction) = prediction {
                    { questions::prediction(prediction, props.selected.as_ref(), &bus) }
                }
                { for after.iter().map(prose::block) }
                if has_feedback {
                    { panel.feedback() }
                }
                if props.allowed.other_lessons && let Some(place) = place {
                    { onward::place_line(place) }
                    if has_feedback && is_over(lesson) {
                        if let Some(note) = place.closing_note() {
                            <p>{ note }</p>
                        }
                        { props.next.announcement(&bus) }
                    }
                }
                if props.class.is_some() && let Some(code) = props.submission.clone() {
                    <SubmissionCode {code} />
                }
            </div>
            if let Some(task) = task {
                <TaskReminder {task} text={text_pane} {offset} />
            }
            if is_exam {
                <div class="actions">
                    <TaskBar at={saved_exam::task_index(&lesson.card.name)} />
                    <p class="shell-note quiet note">{ t!("web-exam-new-shell") }</p>
                </div>
            } else {
                { panel.task() }
                { panel.navigation() }
            }
        </ContextProvider<EditorFile>>
    }
}

/// Returns the index of the block that a prediction goes before, if the text has commands that
/// settle it. Their introduction stays with them.
fn prediction_position(step: &StepState) -> Option<usize> {
    let commands = step.task.as_ref()?.block as usize;
    match step.text.get(..=commands)? {
        [
            ..,
            TextNode::Element(TextElement::Paragraph, _),
            TextNode::Element(TextElement::List, _),
        ] => Some(commands - 1),
        _ => None,
    }
}

/// Records a started or completed lesson, and reports the score of an assigned one to the LMS.
#[hook]
fn use_progress_reports(props: &LessonProps) {
    let lesson = &props.lesson;
    let name = lesson.card.name.clone();
    let is_assigned = props.class.is_some();

    let is_own = props.allowed.other_lessons && props.allowed.saving;
    use_effect_with((super::listed_name(&name), lesson.at + 1, is_own), |(name, step, is_own)| {
        // A lesson from a file or a share link can't be opened from the list.
        let fragment = location::hash();
        if *is_own && (fragment.starts_with(location::LESSON) || fragment == *name) {
            started::record(Started { name: name.clone(), step: *step, fragment });
        }
    });

    use_effect_with(
        (lesson.steps_earned(), lesson.count, props.is_viewing),
        move |&(earned, count, is_viewing)| {
            if is_assigned {
                lms::report_progress(earned, count);
                assignment::save_progress(earned, count);
            }
            if earned == count && !is_viewing {
                progress::add([super::listed_name(&name)]);
            }
        },
    );
}

/// Opens a step at its top, and scrolls to whatever appears below its text.
#[hook]
fn use_scrolling(
    props: &LessonProps,
    shown: u32,
    shows_solution: bool,
    hints_left_when_asked: u32,
) {
    let step = props.lesson.steps.last();

    // A hint that appears only because time has passed doesn't interrupt reading.
    let hints = step.map(|step| {
        (step.hints.len() as u32 + step.hints_left, step.hints_left < hints_left_when_asked)
    });
    let quiz = step.and_then(open_quiz).map(|quiz| quiz.answered);

    use_effect_with(hints, |_| scroll_to_first(".lesson .hints"));
    use_effect_with(step.map(|step| step.failed.is_some()), |_| {
        scroll_to_first(".lesson .hint.failed")
    });
    use_effect_with(shows_solution, |_| scroll_to_first(".lesson .solution"));
    use_effect_with(is_over(&props.lesson), |_| scroll_to_first(".lesson .recap"));

    // A step without checks has its quiz from the start.
    let has_checks = step.is_some_and(|step| !step.checks.is_empty());
    use_effect_with(quiz.filter(|answer| has_checks || answer.is_some()), |_| {
        scroll_to_first(".lesson fieldset")
    });
    use_effect_with(step.map(checks::count), |_| scroll_to_first(".lesson .checks .failing"));

    use_effect_with(shown, |_| {
        if let Some(text) = found(".lesson .prose") {
            text.set_scroll_top(0);
        }
        // The button that was clicked is gone or has changed.
        focus(".lesson .prose");
    });
}

/// Returns the quiz once the checks have passed, because it asks about what happened.
fn open_quiz(step: &StepState) -> Option<&protocol::Quiz> {
    if step.checks.iter().all(|check| check.done) { step.quiz.as_ref() } else { None }
}

/// Returns whether the last step is complete or skipped.
fn is_over(lesson: &LessonState) -> bool {
    let is_skipped = lesson.steps.last().is_some_and(|step| step.skipped);
    lesson.done || (is_skipped && lesson.at + 1 == lesson.count)
}

/// The state that the parts of the panel share.
struct Panel<'a> {
    props: &'a LessonProps,
    /// The current step.
    step: &'a StepState,
    locks: Locks,
    /// Whether the lesson is one of several that are submitted together.
    is_part: bool,
    bus: &'a Bus,
    /// The index of the step whose text is on screen.
    shown: UseStateHandle<u32>,
    shows_solution: UseStateHandle<bool>,
    /// The solution on screen, once the worker has sent it.
    solution: Option<&'a protocol::Solution>,
    hints_left_when_asked: UseStateHandle<u32>,
}

impl Panel<'_> {
    fn is_rereading(&self) -> bool {
        *self.shown < self.props.lesson.at
    }

    /// Returns a callback that puts a step's text on screen. On a phone, it's behind a tab.
    fn onshow(&self) -> Callback<u32> {
        let shown = self.shown.setter();
        self.bus.act.reform(move |index| {
            shown.set(index);
            Action::Layout(LayoutAction::Reveal(Tab::Text))
        })
    }

    /// Returns a click handler that runs `action` and shows the current step's text.
    fn with_text(&self, action: impl Fn(MouseEvent) + 'static) -> Callback<MouseEvent> {
        let current = self.props.lesson.at;
        self.onshow().reform(move |event| {
            action(event);
            current
        })
    }

    /// Renders everything that follows the step's text.
    fn feedback(&self) -> Html {
        let Panel { props, step, bus, .. } = self;
        let count = step.hints.len() as u32 + step.hints_left;
        let shown_hints = if props.allowed.hints { &step.hints[..] } else { &[] };
        let hints = (1u32..).zip(shown_hints).map(|(number, hint)| html! {
            <p class="hint"><b>{ icon(BULB_ICON) }{ t!("web-lesson-hint-position", number, count) }</b>{ prose::line(hint) }</p>
        });

        html! {
            <>
                if props.allowed.hints {
                    { checks::goal_legend(&props.lesson.aims) }
                }
                if let Some(why) = &step.failed {
                    <p class="hint failed" role="alert">{ prose::line(why) }{ " " }{ t!("web-lesson-failed-reset") }</p>
                }
                <div class="hints" role="status">{ for hints }</div>
                if let Some(shown) = self.solution {
                    { solution::solution(shown, bus) }
                }
                if let Some(quiz) = open_quiz(step) {
                    { questions::quiz(quiz, bus) }
                }
                if is_over(&props.lesson) {
                    { recap(&props.lesson) }
                }
            </>
        }
    }

    /// Renders the checks, and the ways out of a step.
    fn task(&self) -> Html {
        let Panel { props, step, bus, .. } = self;
        if self.is_rereading() {
            return html! {
                <p class="task rereading">
                    <button type="button" class="link" onclick={self.with_text(drop)}>{ t!("web-lesson-return", number = props.lesson.at + 1) }</button>
                </p>
            };
        }

        let shows_solution = self.shows_solution.clone();
        let is_open = self.solution.is_some();
        let send = bus.send.clone();
        let toggle = Callback::from(move |_: MouseEvent| {
            shows_solution.set(!is_open);
            if !is_open {
                send.emit(Command::Class(ClassCommand::SolutionShown));
                send.emit(Command::Files(FileCommand::ShowSolution));
            }
        });

        let buttons = html! {
            <>
                if !self.locks.solution && !step.solution.is_empty() {
                    <button type="button" onclick={toggle} aria-expanded={is_open.to_string()}>{ t!("web-lesson-solution") }</button>
                }
                <button type="button" onclick={send_on_click(bus, LessonCommand::Again)} title={t!("web-lesson-reset-hint")}>{ t!("web-lesson-reset") }</button>
                // Skipping runs the solution, which the timeline would then show.
                if !self.locks.solution {
                    <button type="button" disabled={step.done || step.skipped} onclick={send_on_click(bus, LessonCommand::Skip)}
                        title={t!("web-lesson-skip-hint")}>{ t!("web-lesson-skip") }</button>
                }
            </>
        };
        checks::checks(step, props.lesson.wait, buttons, bus)
    }

    fn navigation(&self) -> Html {
        let Panel { props, step, bus, .. } = self;
        let shown = *self.shown;
        let ask_for_hint = {
            let request = send_on_click(bus, LessonCommand::Hint);
            let when_asked = self.hints_left_when_asked.setter();
            let hints_left = step.hints_left;
            self.with_text(move |event| {
                when_asked.set(hints_left);
                request.emit(event);
                scroll_to_first(".lesson .hints");
            })
        };
        let has_hints = step.hints_left > 0 || !step.hints.is_empty();

        // Once a submission code exists, its Copy button becomes the primary button.
        let should_submit = is_over(&props.lesson) && props.submission.is_none();

        html! {
            <div class="actions">
                if props.lesson.count > 1 {
                    <button type="button" class="button outlined" disabled={shown == 0}
                        onclick={self.onshow().reform(move |_| shown.saturating_sub(1))}>{ icon(icon::LEFT) }{ t!("web-lesson-previous") }</button>
                }
                if has_hints && self.props.allowed.hints && !self.is_rereading() {
                    <button type="button" class="button outlined" onclick={ask_for_hint}>{ icon(BULB_ICON) }{ t!("web-lesson-hint") }</button>
                }
                <span class="space"></span>
                if !step.checks.is_empty() {
                    <span class="check-count quiet">{ t!("web-lesson-checks") }<br />{ checks::count(step) }</span>
                }
                { self.primary_button() }
                if self.is_part && let Some(link) = props.class.as_ref() {
                    { assignment::overview_button(link, is_over(&props.lesson)) }
                } else if let Some(link) = &props.class {
                    <button type="button" class={classes!("button", should_submit.then_some("primary"))}
                        onclick={class::submit(bus, link)}>{ t!("web-lesson-submit") }</button>
                }
            </div>
        }
    }

    /// Renders the button that leads on: to the quiz, the next step or whatever follows the lesson.
    fn primary_button(&self) -> Html {
        let Panel { props, step, bus, .. } = self;
        let following = *self.shown + 1;
        let (label, onclick) = if self.is_rereading() {
            (t!("web-lesson-next"), Some(self.onshow().reform(move |_| following)))
        } else if open_quiz(step).is_some() && !step.done && !step.skipped {
            let show_quiz = self.with_text(|_| {
                // On a phone, the text isn't on screen until the page has handled this click.
                Timeout::new(0, || scroll_to_first(".lesson fieldset")).forget();
                focus(".lesson fieldset button");
            });
            (t!("web-lesson-answer"), Some(show_quiz))
        } else if following < props.lesson.count {
            let next = send_on_click(bus, LessonCommand::Next);
            (
                t!("web-lesson-next"),
                step.done.then(|| self.with_text(move |event| next.emit(event))),
            )
        } else if props.class.is_some() {
            return Html::default();
        } else {
            return props.next.button(is_over(&props.lesson), props.is_viewing, bus);
        };

        let disabled = onclick.is_none();
        html! { <button type="button" class="button primary" {disabled} {onclick}>{ label }{ icon(icon::RIGHT) }</button> }
    }
}

/// Renders the result and the lesson's closing text.
fn recap(lesson: &LessonState) -> Html {
    let (count, solution_count) = lesson.effort;
    let earned = lesson.steps_earned();
    html! {
        <div class="recap">
            if earned == lesson.count {
                <p class="done" role="status"><Symbol mark={StatusIcon::Ready} /><strong>{ t!("web-lesson-complete") }</strong></p>
                if count > 0 {
                    <p class="quiet">
                        { t!("web-lesson-effort", count) }
                        if solution_count < count {
                            { " " }{ t!("web-lesson-effort-possible", count = solution_count) }
                        }
                    </p>
                }
            } else {
                <p role="status"><strong>{ t!("web-lesson-incomplete", earned, count = lesson.count) }</strong></p>
            }
            { for lesson.next.iter().map(prose::block) }
        </div>
    }
}
