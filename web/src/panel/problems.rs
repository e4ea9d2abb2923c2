//! The Problems list: each problem with its cause, its impact and what to do next.

use std::rc::Rc;

use i18n::t;
use protocol::{ClusterProblem, Impact, Key, ProblemList, StatusIcon, View};
use yew::prelude::*;

use crate::page::{Action, Bus, Diagnosis, Intent, SideAction, StageAction};
use crate::status_icon::Symbol;

/// Properties of [`Problems`].
#[derive(Clone, PartialEq, Properties)]
pub struct ProblemsProps {
    /// The cluster's problems.
    pub list: Rc<ProblemList>,
    /// Whether they may be shown.
    pub diagnosis: Diagnosis,
    /// The simulated time being shown, in seconds.
    pub now_s: u64,
}

/// Renders the list, or says why it's empty.
#[component]
pub fn Problems(props: &ProblemsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let ProblemList { total, problems, withheld, unsettled, .. } = &*props.list;
    let more = total - problems.len() as u32;
    html! {
        <div class="problems" tabindex="0" role="region" aria-label={t!("web-problems")}>
            if props.diagnosis.is_off() {
                <p class="quiet">{ props.diagnosis.off_text() }</p>
            } else if !unsettled.is_empty() {
                <h2 class="all-clear"><Symbol mark={StatusIcon::Creating} />{ t!("web-problems-unsettled") }</h2>
                <p class="quiet">{ t!("web-problems-unsettled-note") }</p>
                <ul class="impacts">{ for unsettled.iter().map(|symptom| impact(symptom, &bus)) }</ul>
            } else if props.list.is_all_clear() {
                <h2 class="all-clear"><Symbol mark={StatusIcon::Ready} />{ t!("web-problems-none") }</h2>
                <p class="quiet">{ t!("web-problems-none-note") }</p>
            } else if *total > 0 {
                <ul>{ for problems.iter().map(|problem| card(problem, props.now_s, &bus)) }</ul>
                if more > 0 {
                    <p class="quiet">{ t!("web-problems-more", more) }</p>
                }
            }
            if !props.diagnosis.is_off() {
                if *withheld > 0 {
                    <p class="quiet">{ t!("web-problems-withheld", count = *withheld) }</p>
                }
                { super::assumptions::notes(&props.list, &bus) }
            }
        </div>
    }
}

/// Renders a button that dispatches an action.
pub fn action_button(class: &'static str, label: &str, action: Action, bus: &Bus) -> Html {
    html! { <button type="button" {class} onclick={bus.act.reform(move |_| action.clone())}>{ label }</button> }
}

/// Renders a button that opens an object in the inspector.
fn open(class: &'static str, label: &str, key: &Key, bus: &Bus) -> Html {
    action_button(class, label, Action::Side(SideAction::Open(key.clone(), Intent::Inspect)), bus)
}

fn impact(impact: &Impact, bus: &Bus) -> Html {
    html! { <li>{ open("link", &impact.text, &impact.key, bus) }</li> }
}

fn card(problem: &ClusterProblem, now_s: u64, bus: &Bus) -> Html {
    let ClusterProblem { key, evidence, view, more_impacts: more, .. } = problem;
    // Every card has the same buttons, so their accessible names include the object.
    let next = |class: &'static str, label: &str, action: Action| {
        let name = format!("{label} ({})", problem.object);
        html! { <button type="button" {class} aria-label={name} onclick={bus.act.reform(move |_| action.clone())}>{ label }</button> }
    };
    let why = Action::Side(SideAction::Open(evidence.as_ref().unwrap_or(key).clone(), Intent::Why));
    // A broken dependency doesn't show in the object's status, so the inspector can't explain it.
    let is_dependency = matches!(view, View::Application | View::NetworkPolicies);
    let mut actions =
        Vec::from_iter((!is_dependency).then(|| next("soft", t!("web-inspector-why"), why)));
    if let Some(evidence) = evidence {
        actions.push(next(
            "",
            t!("web-problems-edit"),
            Action::Side(SideAction::Open(key.clone(), Intent::Edit)),
        ));
        actions.push(next(
            "",
            "Events",
            Action::Side(SideAction::Open(evidence.clone(), Intent::Events)),
        ));
    }
    actions.push(next(
        "",
        t!("web-diagram"),
        Action::Stage(StageAction::ShowObject(*view, key.clone())),
    ));
    let impacts = problem.impacts.iter();
    html! {
        <li key={problem.id.as_str()} class="problem-card">
            <div class="title">
                <Symbol mark={problem.mark} /><h2>{ &problem.title }</h2>
            </div>
            <div class="origin">
                { open("link object", &problem.object, key, bus) }
                <span class="note quiet">{ age(now_s.saturating_sub(problem.since / 1_000_000)) }</span>
            </div>
            <p>{ &problem.cause }</p>
            if !problem.impacts.is_empty() {
                <ul class="impacts">
                    { for impacts.map(|it| impact(it, bus)) }
                    if *more > 0 {
                        <li class="quiet">{ t!("web-problems-more-impacts", more) }</li>
                    }
                </ul>
            }
            <div class="next">{ for actions }</div>
        </li>
    }
}

/// Formats an age in its two largest units: `36s`, `1m 24s`, `3h 5m`.
fn age(seconds: u64) -> String {
    match seconds {
        0..60 => format!("{seconds}s"),
        60..3_600 => format!("{}m {}s", seconds / 60, seconds % 60),
        _ => format!("{}h {}m", seconds / 3_600, seconds / 60 % 60),
    }
}
