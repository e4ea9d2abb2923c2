//! Explains an object's status: its cause, its repair and how it came about.

use i18n::t;
use protocol::{
    Cause, Command, FollowCommand, Help, Inspection, StatusIcon, TimeCommand, Value, Verdict, View,
    Written,
};
use yew::prelude::*;

use super::facts::{self, link};
use crate::kit::display::minutes;
use crate::kit::object_key::name_of;
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::platform::dom::scroll_to_first;
use crate::platform::focus::{DETAILS, focus};
use crate::widgets::follow::Follow;

/// Renders the explanation and what to do next, without the sentences that `written` shows above it.
pub fn cause_and_repair(inspection: &Inspection, written: Option<&Written>, bus: &Bus) -> Html {
    let answer = &inspection.answer;
    let is_new =
        |text: &str| !text.is_empty() && !written.is_some_and(|written| written.says(text));

    html! {
        <>
            if is_new(&answer.text) {
                <p class="lead">{ &answer.text }</p>
            }
            if is_new(&answer.why) {
                <p class="because">{ &answer.why }</p>
            }
            { facts::inputs(inspection, bus) }
            { next_steps(inspection, bus) }
        </>
    }
}

/// Renders the scheduler's reason for rejecting each node.
pub fn verdicts(verdicts: &[Verdict], bus: &Bus) -> Html {
    if verdicts.is_empty() {
        return Html::default();
    }

    html! {
        <table class="verdicts">
            <caption class="unseen">{ t!("web-details-verdicts") }</caption>
            <tbody>{ for verdicts.iter().map(|verdict| verdict_row(verdict, bus)) }</tbody>
        </table>
    }
}

/// Renders the repairs that worked on a fork, and then the other suggested commands.
fn next_steps(inspection: &Inspection, bus: &Bus) -> Html {
    let help = &inspection.answer.help;
    let (repairs, suggestions) = help.split_at(help.len().min(inspection.repair_count as usize));

    html! {
        <>
            if !repairs.is_empty() {
                <div class="next-steps repairs">
                    for (index, repair) in repairs.iter().enumerate() {
                        { command_button(if index == 0 { "primary" } else { "soft" }, repair, bus) }
                    }
                    <span class="quiet">{ t!("web-details-tried") }</span>
                </div>
            }
            <div class="next-steps">
                { for suggestions.iter().map(|help| command_button("soft", help, bus)) }
            </div>
        </>
    }
}

/// Renders the links that lead further into the cause, unless the object is healthy.
pub fn cause_links(inspection: &Inspection, bus: &Bus) -> Html {
    if matches!(
        inspection.answer.mark,
        StatusIcon::Ready | StatusIcon::Succeeded | StatusIcon::Plain
    ) {
        return Html::default();
    }

    let asking_bus = bus.clone();
    let key = inspection.key.clone();
    let onclick = move |_| asking_bus.who(&key, &Value::Field(String::new()));
    html! {
        <>
            <button type="button" class="link" {onclick}>{ t!("web-details-find-cause") }</button>
            { scheduling_link(inspection, bus) }
        </>
    }
}

/// Renders a button that runs a command in the terminal.
fn command_button(class: &'static str, help: &Help, bus: &Bus) -> Html {
    let line = help.line.clone();
    let onclick = bus.run.reform(move |_| {
        // The button disappears with the problem.
        focus(DETAILS);
        line.clone()
    });
    html! { <button type="button" class={classes!("button", class)} title={help.line.clone()} {onclick}>{ &help.label }</button> }
}

/// Renders the writes that led to the object's state.
pub fn history(inspection: &Inspection, bus: &Bus) -> Html {
    if inspection.causes.is_empty() && inspection.change.is_none() {
        return Html::default();
    }

    html! {
        <div class="object-history">
            <div class="section-heading">
                <h3>{ t!("web-details-causes") }</h3>
                if let Some(number) = inspection.change {
                    <Follow what={FollowCommand::Change(Some(number))} />
                }
            </div>
            { chain(&inspection.causes, t!("web-details-causes"), bus) }
        </div>
    }
}

/// Renders the button that leads from a Pod that no node can take to the scheduler's decision.
fn scheduling_link(inspection: &Inspection, bus: &Bus) -> Html {
    let is_pending =
        inspection.answer.mark == StatusIcon::Pending || !inspection.verdicts.is_empty();
    if !is_pending || !inspection.key.starts_with("pod/") {
        return Html::default();
    }

    let pod = Some(protocol::object_of(&inspection.key).to_owned());
    let onclick = bus.act.reform(move |_| {
        // The diagram's keys, such as Escape, need the focus.
        focus(".stage .canvas");
        Action::DiagramArea(DiagramAreaAction::Open(View::Scheduler, pod.clone()))
    });
    html! { <button type="button" class="link" {onclick}>{ t!("web-details-scheduling") }</button> }
}

/// Renders the origin of the value that the user clicked.
pub fn written(written: &Written, bus: &Bus) -> Html {
    html! {
        <section class="written" role="status">
            <p class="lead">{ &written.value }</p>
            { chain(&written.causes, t!("web-details-written"), bus) }
            if !written.replay.is_empty() {
                <p class="because">{ &written.replay }</p>
            }
        </section>
    }
}

/// Scrolls to the start of [`written`], which appears above what the user is looking at.
pub fn reveal_written() {
    scroll_to_first(".details .written > .lead");
}

/// Renders a chain of causes. Each timestamp is a link to that time.
fn chain(causes: &[Cause], label: &'static str, bus: &Bus) -> Html {
    let is_newest_first =
        causes.is_sorted_by(|a, b| a.at >= b.at || minutes(a.at) == minutes(b.at));
    html! {
        <>
            if !is_newest_first {
                <p class="because">{ t!("web-details-causal-order") }</p>
            }
            <ol class="causes" aria-label={label}>{ for causes.iter().map(|cause| html! { <li>{ cause_row(cause, bus) }</li> }) }</ol>
        </>
    }
}

fn verdict_row(verdict: &Verdict, bus: &Bus) -> Html {
    // A summary such as "2 nodes" isn't a node name, so it gets no link.
    let key = (!verdict.node.contains(' ')).then(|| format!("node/{}", verdict.node));
    html! {
        <tr title={verdict.plugin.clone()}>
            <th scope="row">{ link(&verdict.node, key.as_ref(), bus) }</th>
            <td>{ verdict.reason.strip_prefix("node(s) ").unwrap_or(&verdict.reason) }</td>
        </tr>
    }
}

fn cause_row(cause: &Cause, bus: &Bus) -> Html {
    // The first mention of the object's name becomes a link to it.
    let name = cause.about.as_deref().map(name_of);
    let text = match name.and_then(|name| Some((name, cause.text.split_once(name)?))) {
        Some((name, (before, after))) => {
            html! { <>{ before }{ link(name, cause.about.as_ref(), bus) }{ after }</> }
        }
        None => html! { &cause.text },
    };

    let at = cause.at;
    let go = bus.send.reform(move |_| Command::Time(TimeCommand::Go { branch: None, at }));
    html! {
        <>
            <button type="button" class="link when" title={t!("web-details-go-to-time")} onclick={go}>{ minutes(cause.at) }</button>
            <div>
                { text }
                if !cause.said.is_empty() {
                    <code class="said">{ &cause.said }</code>
                }
                if let Some(decision) = cause.decision {
                    <p><Follow what={FollowCommand::Decision(decision)} /></p>
                }
            </div>
        </>
    }
}
