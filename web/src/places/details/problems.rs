//! The list of problems, each with its cause and its impact.

use i18n::t;
use protocol::{ClusterProblem, Command, FileCommand, Impact, Key, ProblemList, StatusIcon, View};
use yew::prelude::*;

use super::assumptions;
use super::heading::Heading;
use crate::kit::display::SECOND;
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DetailsAction, Diagnosis, DiagramAreaAction, LayoutAction, Tab};
use crate::platform::focus::{DETAILS, EDITOR, focus};

/// Returns the heading, which counts the problems or says that there are none.
pub fn heading(list: &ProblemList, diagnosis: Diagnosis) -> Heading {
    if diagnosis.is_off() {
        Heading::plain(t!("web-problems"))
    } else if list.total > 0 {
        Heading::plain(&t!("web-problems-count", total = list.total))
    } else if !list.unsettled.is_empty() {
        Heading::marked(StatusIcon::Creating, t!("web-problems-unsettled"))
    } else if !list.failing_calls.is_empty() {
        Heading::marked(StatusIcon::NotReady, t!("web-problems-failing-calls"))
    } else if list.is_all_clear() {
        Heading::marked(StatusIcon::Ready, t!("web-problems-none"))
    } else {
        Heading::plain(t!("web-problems"))
    }
}

/// Renders the problems and the assumptions, or says why there are none.
pub fn list(list: &ProblemList, now_s: u64, bus: &Bus) -> Html {
    if bus.diagnosis.is_off() {
        return html! { <div class="problems"><p class="quiet">{ bus.diagnosis.off_text() }</p></div> };
    }

    let ProblemList { total, problems, withheld, unsettled, failing_calls, .. } = list;
    let more = total - problems.len() as u32;
    html! {
        <div class="problems">
            if *total > 0 {
                <ul>{ for problems.iter().map(|problem| entry(problem, now_s, bus)) }</ul>
            } else if !unsettled.is_empty() {
                <p class="quiet">{ t!("web-problems-unsettled-note") }</p>
                { impacts(unsettled, 0, bus) }
            } else if list.is_all_clear() {
                <p class="quiet">{ t!("web-problems-none-note") }</p>
            }
            if !failing_calls.is_empty() {
                <p class="quiet">{ t!("web-problems-failing-calls-note") }</p>
                { impacts(failing_calls, 0, bus) }
            }
            if more > 0 {
                <p class="quiet">{ t!("web-problems-more", more) }</p>
            }
            if *withheld > 0 {
                <p class="quiet">{ t!("web-problems-withheld", count = *withheld) }</p>
            }
            { assumptions::notes(list, bus) }
        </div>
    }
}

/// Renders a link that opens an object's page, without leaving the diagram.
pub fn open_link(class: &'static str, label: &str, key: &Key, bus: &Bus) -> Html {
    let key = key.clone();
    let onclick = bus.act.reform(move |_| {
        focus(DETAILS);
        Action::Details(DetailsAction::Open(key.clone()))
    });
    html! { <button type="button" class={classes!("link", class)} {onclick}>{ label }</button> }
}

fn entry(problem: &ClusterProblem, now_s: u64, bus: &Bus) -> Html {
    let ClusterProblem { key, evidence, view, .. } = problem;

    // A broken dependency doesn't show in the status, the Events or the logs of a Pod.
    let is_dependency = matches!(view, View::Application | View::NetworkPolicies);
    let explained = if is_dependency { key } else { evidence.as_ref().unwrap_or(key) };

    html! {
        <li key={problem.id.as_str()} class="problem-card">
            <Symbol mark={problem.mark} />
            <div class="title">
                <h3>{ open_link("", &problem.title, explained, bus) }</h3>
                { open_link("object", &problem.object, key, bus) }
                <span class="note quiet">{ age(now_s.saturating_sub(problem.since / SECOND)) }</span>
            </div>
            <p>{ &problem.cause }</p>
            { impacts(&problem.impacts, problem.more_impacts, bus) }
            { next_steps(problem, bus) }
        </li>
    }
}

/// Renders the links to the file and the diagram of a problem's object.
fn next_steps(problem: &ClusterProblem, bus: &Bus) -> Html {
    // Every problem has the same links, so their accessible names include the object.
    let link = |label: &str, onclick: Callback<MouseEvent>| {
        let name = format!("{label} ({})", problem.object);
        html! { <button type="button" class="link" aria-label={name} {onclick}>{ label }</button> }
    };

    let send = bus.send.clone();
    let key = problem.key.clone();
    let edit = bus.act.reform(move |_| {
        send.emit(Command::Files(FileCommand::OpenProblem(key.clone())));
        focus(EDITOR);
        Action::Layout(LayoutAction::Reveal(Tab::Files))
    });
    let show =
        Action::DiagramArea(DiagramAreaAction::Open(problem.view, Some(problem.key.clone())));

    html! {
        <div class="section-links">
            if problem.evidence.is_some() {
                { link(t!("web-details-edit"), edit) }
            }
            { link(t!("web-diagram"), bus.act.reform(move |_| show.clone())) }
        </div>
    }
}

fn impacts(impacts: &[Impact], more: u32, bus: &Bus) -> Html {
    if impacts.is_empty() {
        return Html::default();
    }

    html! {
        <ul class="impacts">
            for impact in impacts {
                <li>{ open_link("", &impact.text, &impact.key, bus) }</li>
            }
            if more > 0 {
                <li class="quiet">{ t!("web-problems-more-impacts", more) }</li>
            }
        </ul>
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
