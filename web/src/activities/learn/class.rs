//! The student's side of a class link: the name form, the current student and the submission code.

use std::rc::Rc;

use i18n::t;
use protocol::{ClassLink, Command, LessonCommand, Start};
use wasm_bindgen::JsCast;
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use crate::gate::use_gate;
use crate::page::{Action, Bus, SimulatorAction, use_language};
use crate::platform::focus::focus;
use crate::platform::window_events::use_window_event;
use crate::runs::start::class_start;
use crate::runs::{lms, run_address, student};
use crate::widgets::buttons::CopyButton;

/// Starts the lesson for the student called `name`, or resumes the run saved under that name.
fn sign_in(bus: &Bus, link: &ClassLink, name: &str) {
    let previous = run_address::key();
    student::set_name(&student::known_spelling(name));

    // The same student sees the form again only if their run no longer has a lesson.
    let switched = run_address::key() != previous;
    let saved = if switched { run_address::saved_run() } else { None };
    if saved.is_some() {
        bus.act.emit(Action::Simulator(SimulatorAction::Resumed));
    }

    let start = saved.map_or_else(|| class_start(link.clone()), Start::Share);
    bus.send.emit(Command::Boot { start });
}

/// Properties of [`NameForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct NameFormProps {
    /// The class link to start.
    pub link: ClassLink,
    /// Whether the form is visible.
    pub open: bool,
    /// Called when the lesson starts.
    pub onbegin: Callback<()>,
}

/// Asks for the student's name, then starts or resumes the lesson.
#[component]
pub fn NameForm(props: &NameFormProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    use_effect_with(props.open, |_| focus("#pupil"));

    let onsubmit = {
        let props = props.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let name = entered_name(&event).unwrap_or_default();
            if !name.is_empty() {
                sign_in(&bus, &props.link, &name);
                props.onbegin.emit(());
            }
        })
    };

    let is_lesson = matches!(props.link.assigned(), protocol::Assigned::Lesson(_));
    html! {
        <form class="body" {onsubmit}>
            <h2>{ t!("web-class-title") }</h2>
            <p>{ t!("web-class-name-note") }</p>
            <label>{ t!("web-name") }<input type="text" id="pupil" maxlength="60" autocomplete="off" required=true /></label>
            <p class="end"><button type="submit" class="button primary">{ if is_lesson { t!("web-class-start") } else { t!("web-class-continue") } }</button></p>
        </form>
    }
}

fn entered_name(event: &SubmitEvent) -> Option<String> {
    let form: HtmlFormElement = event.target_dyn_into()?;
    let field: HtmlInputElement = form.query_selector("input").ok()??.dyn_into().ok()?;
    Some(field.value().trim().to_owned())
}

/// Properties of [`StudentBadge`].
#[derive(Clone, PartialEq, Properties)]
pub struct StudentBadgeProps {
    /// The student's name.
    pub name: AttrValue,
}

/// Shows the student's name above the lesson, and a warning while an LMS doesn't get their results.
#[component]
pub fn StudentBadge(props: &StudentBadgeProps) -> Html {
    use_language();
    let rerender = use_force_update();
    use_window_event(lms::STATUS_EVENT, move |_| rerender.force_update());

    let onclick = Callback::from(|_: MouseEvent| student::sign_out());
    html! {
        <>
        <p class="row pupil"><strong>{ &props.name }</strong>
            if lms::student().is_none() {
                <button type="button" class="button" {onclick}>{ t!("web-class-switch") }</button>
            }
        </p>
        if lms::is_missing() {
            <p class="pupil lms-warning" role="alert">{ t!("web-class-no-lms") }</p>
        } else if lms::is_failing() {
            <p class="pupil lms-warning" role="alert">{ t!("web-class-lms-failing") }</p>
        }
        </>
    }
}

/// Returns a click handler that requests a submission code from the worker.
pub fn submit(bus: &Bus, link: &ClassLink) -> Callback<MouseEvent> {
    let send = bus.send.clone();
    let locks = link.locks;
    Callback::from(move |_| {
        let name = student::name().unwrap_or_default();
        send.emit(Command::Lesson(LessonCommand::Submit { name, locks }));
    })
}

/// Properties of [`SubmissionCode`].
#[derive(Clone, PartialEq, Properties)]
pub struct SubmissionCodeProps {
    /// The submission code.
    pub code: Rc<str>,
    /// Whether the student can do no more work, as after an exam.
    #[prop_or_default]
    pub is_final: bool,
}

/// Shows the submission code for the student to copy and send.
#[component]
pub fn SubmissionCode(props: &SubmissionCodeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let gate = use_gate(&bus.send, Some(protocol::Export::Submission(props.code.to_string())));
    use_effect_with(gate.cleared.clone(), |_| focus("#hand-in"));
    html! {
        <section class="handed" aria-labelledby="handed">
            <h3 id="handed">{ t!("web-class-send") }</h3>
            if let Some(code) = gate.cleared {
                <textarea id="hand-in" class="field" readonly=true rows="4" aria-labelledby="handed" value={code.value()} />
                <p class="row"><CopyButton text={code} label={t!("web-copy-code")} primary=true /></p>
            }
            { gate.view }
            if !props.is_final {
                <p class="quiet">{ t!("web-class-code-note") }</p>
            }
        </section>
    }
}
