//! Shows a trainer what happened when a course's commands were played.

use i18n::t;
use protocol::{ChapterReport, ChapterVerdict, CommandReport, CourseCheck, FileCommand, LabReport};
use yew::prelude::*;

use super::ChapterLink;
use crate::page::Bus;
use crate::places::files::edit_file;
use crate::widgets::program_output::program_output;

/// Renders the progress, the totals and each chapter's verdict.
pub fn report(
    check: &CourseCheck,
    folder: &str,
    onnavigate: &Callback<ChapterLink>,
    bus: &Bus,
) -> Html {
    if let Some(error) = &check.error {
        return html! { <p class="hint failed" role="alert">{ error }</p> };
    }

    let status = match check.progress {
        None => t!("web-tutorial-check-downloading").into(),
        Some((done, count)) if check.starter.is_none() => {
            t!("web-tutorial-check-progress", done, count)
        }
        Some(_) => t!("web-tutorial-check-done").into(),
    };
    let omissions: Vec<_> = check.reports.iter().flat_map(|report| &report.omissions).collect();
    let open_starter = check.starter.clone().map(|text| {
        edit_file(bus, FileCommand::Add { name: format!("{folder}/orrery.yaml"), text })
    });

    html! {
        <article class="course-check">
            <h3>{ t!("web-tutorial-check-title") }</h3>
            <p role="status">{ status }</p>
            <p class="totals">{ totals(&check.reports) }</p>
            if !omissions.is_empty() {
                <p class="hint failed" role="alert">{ t!("web-tutorial-check-incomplete") }</p>
                <ul>{ for omissions.iter().map(|text| html! { <li>{ *text }</li> }) }</ul>
            }
            { for check.reports.iter().map(|report| chapter(report, onnavigate)) }
            if let Some(onclick) = open_starter {
                <p>{ t!("web-tutorial-check-starter-hint") }</p>
                <p><button type="button" class="button outlined" {onclick}>{ t!("web-tutorial-check-starter") }</button></p>
            }
        </article>
    }
}

fn chapter(report: &ChapterReport, onnavigate: &Callback<ChapterLink>) -> Html {
    let place = (report.chapter.path.clone(), String::new());
    let cause_index = report.cause.map(|index| index as usize);
    let cause_class = (report.verdict == Some(ChapterVerdict::Fails)).then_some("failed");
    let command = |(index, report): (usize, &CommandReport)| {
        let is_cause = cause_index == Some(index);
        let is_notable = report.outcome() != "ran";
        html! {
            <li>
                if is_cause {
                    <span class={classes!("outcome", cause_class)}>{ t!("web-tutorial-check-cause") }</span>
                }
                if is_notable {
                    <span class={classes!("outcome", report.outcome())}>{ t!("web-tutorial-check-result", result = report.outcome()) }</span>
                }
                if report.is_optional {
                    <span class="outcome">{ t!("web-tutorial-check-optional") }</span>
                }
                <pre>{ &report.command }</pre>
                if !report.detail.is_empty() {
                    <pre class="quiet">{ program_output(&report.detail) }</pre>
                }
            </li>
        }
    };

    html! {
        <details>
            <summary>
                <span>{ &report.chapter.title }</span>
                if let Some(verdict) = report.verdict {
                    <b class={classes!("verdict", verdict.name())}>{ verdict_label(verdict) }</b>
                }
                if let Some(cause) = report.first_cause() {
                    <small class="mono cause">{ cause.command.lines().next().unwrap_or_default() }</small>
                }
                if !report.reason.is_empty() {
                    <small class="quiet">{ &report.reason }</small>
                }
                if !report.omissions.is_empty() {
                    <small class="outcome failed">{ t!("web-tutorial-check-partial") }</small>
                }
                { for report.labs.iter().map(lab) }
            </summary>
            <button type="button" class="link" onclick={onnavigate.reform(move |_| place.clone())}>{ &report.chapter.path }</button>
            <p>
                { counts(&report.commands) }
                if report.unplayed_blocks > 0 {
                    <span class="outcome unsupported">{ t!("web-tutorial-check-unplayed", count = report.unplayed_blocks) }</span>
                }
                if !report.assumptions.is_empty() {
                    <span class="outcome">{ t!("web-tutorial-check-assumptions", count = report.assumptions.len()) }</span>
                }
            </p>
            <ul class="signs">
                { for report.commands.iter().enumerate().map(command) }
                { for report.assumptions.iter().map(|text| html! {
                    <li><span class="outcome">{ t!("web-tutorial-check-assumed") }</span>{ text }</li>
                }) }
            </ul>
        </details>
    }
}

fn lab(report: &LabReport) -> Html {
    html! {
        <small class="lab-verdict">
            <span>{ &report.title }</span>
            <b class={classes!("verdict", report.verdict.name())}>{ verdict_label(report.verdict) }</b>
            if !report.reason.is_empty() {
                <span class="quiet">{ &report.reason }</span>
            }
        </small>
    }
}

fn totals(reports: &[ChapterReport]) -> Html {
    let total = |verdict: ChapterVerdict| {
        let count = reports.iter().filter(|report| report.verdict == Some(verdict)).count();
        (count > 0).then(|| html! {
            <b class={classes!("verdict", verdict.name())}>{ format!("{}: {count}", verdict_label(verdict)) }</b>
        })
    };
    ChapterVerdict::ALL.into_iter().filter_map(total).collect()
}

fn verdict_label(verdict: ChapterVerdict) -> String {
    t!("web-tutorial-check-verdict", verdict = verdict.name())
}

fn counts(commands: &[CommandReport]) -> Html {
    let count = |outcome: &'static str| {
        let count = commands.iter().filter(|command| command.outcome() == outcome).count();
        let label = t!("web-tutorial-check-result", result = outcome);
        let text = format!("{label}: {count}");
        (count > 0).then(|| html! { <span class={classes!("outcome", outcome)}>{ text }</span> })
    };
    CommandReport::OUTCOMES.into_iter().filter_map(count).collect()
}
