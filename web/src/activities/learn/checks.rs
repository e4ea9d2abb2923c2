//! The current step's checks, which stay visible below its text.

use i18n::t;
use protocol::{CheckState, GoalMarker, LessonCommand, StepState, Wait};
use yew::prelude::*;

use super::send_on_click;
use crate::page::Bus;

/// Renders the checks, with `buttons` beside their heading.
pub fn checks(step: &StepState, wait: Option<Wait>, buttons: Html, bus: &Bus) -> Html {
    let first_failure = step.checks.iter().position(|check| !passes(check));
    let rows = step
        .checks
        .iter()
        .enumerate()
        .map(|(index, check)| row(check, Some(index) == first_failure));

    html! {
        <div class="task">
            <p class="task-title">
                if !step.checks.is_empty() {
                    <b>{ t!("web-lesson-checks") }</b><span class="quiet">{ count(step) }</span>
                }
                <span class="space"></span>
                { buttons }
            </p>
            if !step.checks.is_empty() {
                <ul class="checks" tabindex="0" aria-label={t!("web-lesson-checks")}>{ for rows }</ul>
            }
            <p class="waiting" role="status">
                if let Some(wait) = wait {
                    { if wait == Wait::Backoff { t!("web-lesson-wait-backoff") } else { t!("web-lesson-wait") } }{ " " }
                    <button type="button" class="link" onclick={send_on_click(bus, LessonCommand::FastForward)}>{ t!("web-lesson-fast-forward") }</button>
                }
            </p>
        </div>
    }
}

/// Says how many checks pass.
pub fn count(step: &StepState) -> String {
    let count = step.checks.iter().filter(|check| passes(check)).count();
    t!("web-lesson-passing", count, total = step.checks.len())
}

fn passes(check: &CheckState) -> bool {
    check.done || check.kept
}

/// Renders a check. Only screen readers get the reasons of failures after the first.
fn row(check: &CheckState, is_first_failure: bool) -> Html {
    let status = if check.done {
        t!("web-done")
    } else if check.kept {
        t!("web-lesson-invariant")
    } else {
        &check.why
    };

    html! {
        <li class={is_first_failure.then_some("failing")}>
            <i class={classes!("check-mark", passes(check).then_some("done"))}></i>
            <span>{ &check.text }</span>
            <span class={if is_first_failure || check.kept { "quiet" } else { "unseen" }}>{ status }</span>
        </li>
    }
}

/// Renders the legend for the step's goal markers. The style sheet hides entries that the current
/// diagram doesn't show.
pub fn goal_legend(markers: &[GoalMarker]) -> Html {
    let has_missing = markers.iter().any(|marker| matches!(marker, GoalMarker::Missing { .. }));
    let has_wrong = markers.iter().any(|marker| matches!(marker, GoalMarker::Wrong(_)));
    if !has_missing && !has_wrong {
        return Html::default();
    }

    html! {
        <ul class="signs">
            if has_missing {
                <li class="missing"><svg viewBox="0 0 24 14" width="24" height="14" aria-hidden="true">
                    <rect x="1" y="1" width="22" height="12" rx="6" stroke-dasharray="1 4" />
                </svg>{ t!("web-lesson-missing") }</li>
            }
            if has_wrong {
                <li class="amiss"><svg viewBox="0 0 24 14" width="24" height="14" aria-hidden="true">
                    <path d="M7 2h10v10z" fill="currentColor" stroke="none" color="var(--act)" />
                </svg>{ t!("web-lesson-wrong") }</li>
            }
        </ul>
    }
}
