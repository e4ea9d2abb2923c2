//! Shows a trainer what happened when a course's commands were played.

use i18n::t;
use protocol::{ChapterReport, CommandReport, CommandResult, CourseCheck, FileCommand};
use yew::prelude::*;

use super::{Place, edit};
use crate::page::Bus;

const RESULTS: [CommandResult; 4] = [
    CommandResult::Ran,
    CommandResult::Failed,
    CommandResult::NeedsRealCluster,
    CommandResult::NotRun,
];

/// Renders the progress, the totals and the results by chapter.
pub fn report(check: &CourseCheck, folder: &str, onnavigate: &Callback<Place>, bus: &Bus) -> Html {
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
    let commands: Vec<_> = check.reports.iter().flat_map(|report| &report.commands).collect();
    let open_starter = check
        .starter
        .clone()
        .map(|text| edit(bus, FileCommand::Add { name: format!("{folder}/orrery.yaml"), text }));

    html! {
        <article class="course-check">
            <h3>{ t!("web-tutorial-check-title") }</h3>
            <p role="status">{ status }</p>
            <p>{ counts(&commands) }</p>
            if !omissions.is_empty() {
                <p class="hint failed" role="alert">{ t!("web-tutorial-check-incomplete") }</p>
                <ul>{ for omissions.iter().map(|text| html! { <li>{ *text }</li> }) }</ul>
            }
            if let Some(onclick) = open_starter {
                <p>{ t!("web-tutorial-check-starter-hint") }</p>
                <p><button type="button" class="button outlined" {onclick}>{ t!("web-tutorial-check-starter") }</button></p>
            }
            { for check.reports.iter().map(|report| chapter(report, onnavigate)) }
        </article>
    }
}

fn chapter(report: &ChapterReport, onnavigate: &Callback<Place>) -> Html {
    let place = (report.chapter.path.clone(), String::new());
    let command = |report: &CommandReport| {
        html! {
            <li>
                <span class={classes!("outcome", name(report.result))}>{ t!("web-tutorial-check-result", result = name(report.result)) }</span>
                <pre>{ &report.command }</pre>
                if !report.detail.is_empty() {
                    <pre class="quiet">{ &report.detail }</pre>
                }
            </li>
        }
    };

    html! {
        <details>
            <summary>
                <span>{ &report.chapter.title }</span>
                <small>
                    { counts(&report.commands.iter().collect::<Vec<_>>()) }
                    if !report.omissions.is_empty() {
                        <span class="outcome failed">{ t!("web-tutorial-check-partial") }</span>
                    }
                    if !report.assumptions.is_empty() {
                        <span class="outcome">{ t!("web-tutorial-check-assumptions", count = report.assumptions.len()) }</span>
                    }
                </small>
            </summary>
            <button type="button" class="link" onclick={onnavigate.reform(move |_| place.clone())}>{ &report.chapter.path }</button>
            <ul class="signs">
                { for report.commands.iter().map(command) }
                { for report.assumptions.iter().map(|text| html! {
                    <li><span class="outcome">{ t!("web-tutorial-check-assumed") }</span>{ text }</li>
                }) }
            </ul>
        </details>
    }
}

fn counts(commands: &[&CommandReport]) -> Html {
    let count = |result: CommandResult| {
        let count = commands.iter().filter(|command| command.result == result).count();
        (count > 0).then(|| html! {
            <span class={classes!("outcome", name(result))}>{ t!("web-tutorial-check-count", result = name(result), count) }</span>
        })
    };
    RESULTS.into_iter().filter_map(count).collect()
}

/// Returns the name of a result in the style sheet and in messages.
fn name(result: CommandResult) -> &'static str {
    match result {
        CommandResult::Ran => "ran",
        CommandResult::Failed => "failed",
        CommandResult::NeedsRealCluster => "unsupported",
        CommandResult::NotRun => "skipped",
    }
}
