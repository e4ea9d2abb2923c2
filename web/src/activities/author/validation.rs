//! Validates the draft after every change, and shows the result.

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{AuthorCommand, AuthorMessage, DraftEdit, DraftProblem};
use yew::prelude::*;

use super::background::BackgroundJob;
use super::send;
use crate::page::{Action, AuthorState, Bus};

/// How long the draft must stay unchanged before it's validated.
const DELAY_MS: u32 = 700;

/// Validates the draft's file in a worker of its own, which a further change terminates.
#[hook]
pub fn use_validation(state: &AuthorState, bus: &Bus) {
    let act = bus.act.clone();
    let unvalidated = state.errors.is_none().then(|| state.draft.yaml.clone());

    use_effect_with(unvalidated, move |file| {
        let job = BackgroundJob::default();
        let timer = file.clone().map(|file| {
            let job = job.clone();
            let command = AuthorCommand::Validate(file.clone());
            let ondone =
                act.reform(move |result| Action::DraftValidated(file.clone(), errors(result)));
            Timeout::new(DELAY_MS, move || job.start(command, ondone))
        });

        move || {
            drop(timer);
            job.cancel();
        }
    });
}

fn errors(result: Result<AuthorMessage, String>) -> Vec<DraftProblem> {
    match result {
        Ok(AuthorMessage::Validated(errors)) => errors,
        other => {
            vec![DraftProblem { text: other.err().unwrap_or_default(), ..DraftProblem::default() }]
        }
    }
}

/// Properties of [`LinkValidation`].
#[derive(Clone, PartialEq, Properties)]
pub struct LinkValidationProps {
    /// The fragment of a link to a lesson.
    pub link: String,
}

/// Validates a lesson that is assigned without the editor, and shows its first error.
#[component]
pub fn LinkValidation(props: &LinkValidationProps) -> Html {
    let found = use_state(|| None);
    let setter = found.setter();
    use_effect_with(props.link.clone(), move |link| {
        let job = BackgroundJob::default();
        let ondone = Callback::from(move |result| setter.set(Some(errors(result))));
        job.start(AuthorCommand::ValidateLink(link.clone()), ondone);
        move || job.cancel()
    });

    match found.as_deref() {
        None => html! { <p class="quiet">{ t!("web-author-validating") }</p> },
        Some([]) => Html::default(),
        Some([first, ..]) => {
            let step = first.step.map(|index| t!("web-author-in-step", number = index + 1));
            let error = format!("{} {}", step.unwrap_or_default(), first.text);
            html! { <p class="problem" role="alert">{ t!("web-author-invalid-link", error = error.trim()) }</p> }
        }
    }
}

/// Renders the status and the list of problems.
pub fn results(state: &AuthorState, bus: &Bus) -> Html {
    let count = state.problems().filter(|problem| !problem.is_warning).count();
    let (class, status) = match count {
        _ if state.errors.is_none() => ("", t!("web-author-validating").into()),
        0 => ("valid", t!("web-author-ready").into()),
        _ => ("invalid", t!("web-author-errors", count)),
    };

    html! {
        <div class="task draft-validation">
            <div class="draft-row">
                <b>{ t!("web-author-validation") }</b><span class="quiet">{ t!("web-author-validation-note") }</span>
                <output {class}>{ status }</output>
            </div>
            <ul class="checks" tabindex="0" aria-label={t!("web-author-validation")}>
                if state.is_valid() {
                    <li><i class="check-mark done"></i>{ t!("web-author-passes") }</li>
                }
                { for state.problems().map(|problem| entry(problem, bus)) }
            </ul>
        </div>
    }
}

fn entry(problem: &DraftProblem, bus: &Bus) -> Html {
    let link = |label: String, command| html! { <button type="button" class="link" onclick={send(bus, command)}>{ label }</button> };
    let step = problem.step;
    html! {
        <li>
            { mark(problem) }
            <span>
                { for step.map(|index| link(t!("web-author-in-step", number = index + 1), AuthorCommand::Select(step))) }
                { format!(" {} ", problem.text.trim()) }
                { for problem.check.map(|index| link(t!("web-author-turn-on").into(), AuthorCommand::Edit(step, DraftEdit::ToggleCheck(index)))) }
            </span>
        </li>
    }
}

/// Renders the symbol of an error or a warning.
pub fn mark(problem: &DraftProblem) -> Html {
    let (class, label) = if problem.is_warning {
        ("draft-warning", t!("web-author-warning"))
    } else {
        ("draft-error", t!("web-author-error"))
    };
    html! { <i {class} role="img" aria-label={label}></i> }
}
