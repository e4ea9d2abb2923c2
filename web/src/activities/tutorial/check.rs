//! Shows a teacher which of a course's commands failed or weren't played.

use i18n::t;
use protocol::{
    ChapterReport, ChapterVerdict, CourseCheck, EntryKind, FileCommand, ReportEntry, Tally,
};
use yew::prelude::*;

use super::ChapterLink;
use crate::page::Bus;
use crate::places::files::edit_file;

/// Renders the progress, the totals and each chapter's list.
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

    // A chapter that is still being played has only a part of its list.
    let finished = check.reports.iter().filter(|report| report.verdict.is_some());

    html! {
        <article class="course-check">
            <h3>{ t!("web-tutorial-check-title") }</h3>
            <p role="status">{ status }</p>
            <p class="counts totals">{ counts(Tally::of(&check.reports)) }</p>
            if !omissions.is_empty() {
                <p class="hint failed" role="alert">{ t!("web-tutorial-check-incomplete") }</p>
                <ul>{ for omissions.iter().map(|text| html! { <li>{ *text }</li> }) }</ul>
            }
            { for finished.map(|report| chapter(report, onnavigate)) }
            if let Some(onclick) = open_starter {
                <p>{ t!("web-tutorial-check-starter-hint") }</p>
                <p><button type="button" class="button outlined" {onclick}>{ t!("web-tutorial-check-starter") }</button></p>
            }
        </article>
    }
}

fn chapter(report: &ChapterReport, onnavigate: &Callback<ChapterLink>) -> Html {
    let place = (report.chapter.path.clone(), String::new());
    let tally = Tally::of(std::slice::from_ref(report));

    html! {
        <details open={!report.entries.is_empty()}>
            <summary>
                <span class="title">{ &report.chapter.title }</span>
                <span class="counts">
                    if report.verdict == Some(ChapterVerdict::Reference) {
                        <b>{ &report.reason }</b>
                    } else if tally == Tally::default() {
                        <b>{ t!("web-tutorial-check-nothing") }</b>
                    }
                    { counts(tally) }
                    if !report.assumptions.is_empty() {
                        <b>{ t!("web-tutorial-check-notes", count = report.assumptions.len()) }</b>
                    }
                    if !report.omissions.is_empty() {
                        <b class="failed">{ t!("web-tutorial-check-partial") }</b>
                    }
                </span>
            </summary>
            <button type="button" class="link" onclick={onnavigate.reform(move |_| place.clone())}>{ &report.chapter.path }</button>
            <ul class="entries">
                { for report.entries.iter().map(entry) }
                { for report.assumptions.iter().map(|text| html! {
                    <li><b>{ t!("web-tutorial-check-note") }</b><p class="message">{ text }</p></li>
                }) }
            </ul>
        </details>
    }
}

fn entry(entry: &ReportEntry) -> Html {
    html! {
        <li class={entry.kind.name()}>
            <b>{ t!("web-tutorial-check-entry", kind = entry.kind.name()) }</b>
            if let Some(line) = entry.line {
                <span class="quiet">{ t!("web-tutorial-check-line", line) }</span>
            }
            <pre>{ entry.first_line() }</pre>
            <p class="message">{ &entry.message }</p>
        </li>
    }
}

fn counts(tally: Tally) -> Html {
    let kinds = [
        ("ran", tally.ran),
        (EntryKind::Failed.name(), tally.failed),
        (EntryKind::NotPlayed.name(), tally.not_played),
        (EntryKind::StuckPod.name(), tally.stuck_pods),
    ];
    let present = kinds.into_iter().filter(|(_, count)| *count > 0);
    present
        .map(|(kind, count)| html! { <b class={kind}>{ t!("web-tutorial-check-count", kind, count) }</b> })
        .collect()
}
