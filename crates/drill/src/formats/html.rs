//! Renders a report as HTML: as a standalone document, and in parts for the page.
//!
//! All text from manifests is escaped here. In the page, a button's `value` is the action that it
//! asks the session for.

use std::fmt::Write as _;

use i18n::t;

use super::{escape, scope};
use crate::{Cell, CellState, Finding, Fix, Report, Subject, Timeline};

/// The style sheets of a standalone document.
const STYLES: [&str; 2] = [
    include_str!("../../../../web/styles/tokens.css"),
    include_str!("../../../../web/styles/resilience.css"),
];
/// The size of the timeline chart, in SVG units.
const CHART_WIDTH: f64 = 400.0;
const BAR_HEIGHT: f64 = 44.0;
/// The maximum number of Pods and of request columns in the chart.
const PODS_MAX: usize = 10;
const COLUMNS_MAX: usize = 60;

/// Returns a standalone web page with every finding.
pub fn document(report: &Report, page: &str) -> String {
    let detail = |at: usize| {
        let link = escape(&format!("{page}{}", report.findings[at].link));
        let replay = match page {
            "" => format!(
                "<details><summary>{}</summary><code>{link}</code></details>",
                t!("drill-link-fragment")
            ),
            _ => format!(r#"<a href="{link}">{}</a>"#, t!("drill-label-replay")),
        };
        format!(
            r#"<article class="sheet finding" id="finding-{at}">{}{replay}</article>"#,
            finding(report, at)
        )
    };
    let title = report.title();
    format!(
        r#"<!doctype html>
<html lang="{}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{title}</title>
<style>{}</style>
<body class="resilience standalone"><header>{}</header>{}{}</body></html>
"#,
        t!("drill-language"),
        STYLES.concat(),
        heading(report, &title),
        overview(report, None),
        report.merged().into_iter().flatten().map(detail).collect::<String>(),
    )
}

/// Returns the title and a line about what was tested.
pub fn heading(report: &Report, title: &str) -> String {
    let files = match &report.files[..] {
        [file] => escape(file),
        files => t!("drill-files", count = files.len()),
    };
    format!("<div><h2>{title}</h2><p>{files} · {}</p></div>", scope(report))
}

/// Returns a control that opens a finding: a button in the page, or a link in a document.
fn opener(finding: usize, selected: Option<usize>, id: &str, class: &str, content: &str) -> String {
    match selected {
        Some(selected) => format!(
            r#"<button type="button" id="{id}" class="{class}" value="select {finding}" aria-pressed="{}">{content}</button>"#,
            selected == finding
        ),
        None => format!(r##"<a class="{class}" href="#finding-{finding}">{content}</a>"##),
    }
}

/// Returns the table, the list of findings and the notes. `selected` is `None` in a document.
pub fn overview(report: &Report, selected: Option<usize>) -> String {
    let mut out = format!(
        r#"<div class="overview"><div class="sheet"><div class="matrix" role="region" tabindex="0" aria-label="{}"><table><thead><tr><th scope="col">{}"#,
        t!("drill-table"),
        t!("drill-workload")
    );
    for column in &report.columns {
        let _ = write!(out, r#"<th scope="col">{}"#, escape(column));
    }
    out.push_str("<tbody>");
    for (y, row) in report.rows.iter().enumerate() {
        let _ = write!(out, r#"<tr><th scope="row">{}"#, escape(&row.name));
        for (x, result) in row.cells.iter().enumerate() {
            out.extend(["<td>", &cell(result.as_ref(), selected, &format!("drill-cell-{y}-{x}"))]);
        }
    }
    let _ = write!(out, r#"</table></div><p class="legend">{}</p></div>"#, t!("drill-legend"));
    if !report.findings.is_empty() {
        let _ = write!(
            out,
            r#"<div class="sheet"><h3>{}</h3><ol class="findings">"#,
            t!("drill-findings")
        );
        for members in report.merged() {
            out.push_str("<li>");
            for (row, &at) in members.iter().enumerate() {
                out.push_str(&entry(report, at, row == 0, selected));
            }
        }
        out.push_str("</ol></div>");
    }
    let errors =
        report.errors.iter().map(|error| format!(r#"<li class="severe">{}"#, escape(error)));
    let notes: String =
        errors.chain(report.notes.iter().map(|note| format!("<li>{}", escape(note)))).collect();
    if !notes.is_empty() {
        let _ = write!(
            out,
            r#"<div class="sheet"><h3>{}</h3><ul class="notes">{notes}</ul></div>"#,
            t!("drill-notes")
        );
    }
    out + "</div>"
}

/// Returns a row of the findings list. Only the first row of a cause has a mark.
fn entry(report: &Report, at: usize, is_first: bool, selected: Option<usize>) -> String {
    let finding = &report.findings[at];
    let name = match &finding.subjects[..] {
        [only] => escape(only.object.split_once('/').map_or("", |(_, name)| name)),
        all => t!("drill-workloads", count = all.len()),
    };
    let start = match is_first {
        true => format!("{}<b>{name}</b>", mark(finding)),
        false => format!("<i></i><small>{}</small>", t!("drill-same-cause")),
    };
    let content = format!("{start}<span>{}</span>", finding.class.title());
    opener(at, selected, &format!("drill-finding-{at}"), "entry", &content)
}

fn mark(finding: &Finding) -> String {
    let (class, symbol, label) = match finding.class.is_severe() {
        true => ("severe", '▲', t!("drill-severe")),
        false => ("warning", '◆', t!("drill-warning")),
    };
    format!(r#"<i class="{class}" role="img" aria-label="{label}">{symbol}</i>"#)
}

fn cell(cell: Option<&Cell>, selected: Option<usize>, id: &str) -> String {
    let (class, text, label) = match cell.map(|cell| cell.state) {
        None => ("absent", "–".into(), t!("drill-cell-absent").into()),
        Some(CellState::Passed) => ("passed", "✓".into(), t!("drill-cell-passed").into()),
        Some(CellState::Recovered(seconds)) => {
            ("passed", format!("{seconds} s"), t!("drill-cell-recovered", seconds))
        }
        Some(CellState::Dropped(count)) => {
            ("severe", format!("▲ {count}"), t!("drill-cell-dropped", count))
        }
        Some(CellState::Down(seconds)) => {
            ("severe", format!("▲ {seconds} s"), t!("drill-cell-down", seconds))
        }
        Some(CellState::Reset(before, after)) => {
            ("warning", format!("{before} → {after}"), t!("drill-cell-reset", before, after))
        }
        Some(CellState::Failed) => {
            ("severe", t!("drill-cell-failed").into(), t!("drill-cell-failed").into())
        }
        Some(CellState::Blocked) => {
            ("warning", t!("drill-cell-blocked").into(), String::from(t!("drill-cell-blocked")))
        }
    };
    let content = format!(r#"<span role="img" aria-label="{label}" title="{label}">{text}</span>"#);
    match cell.and_then(|cell| cell.finding) {
        Some(finding) => opener(finding, selected, id, &format!("result {class}"), &content),
        None => format!(r#"<span class="result {class}">{content}</span>"#),
    }
}

/// Returns the details of one finding, without its buttons.
pub fn finding(report: &Report, at: usize) -> String {
    let finding = &report.findings[at];
    let Subject { object, summary, location, .. } = &finding.subjects[0];
    let merged = report.merged();
    let number = 1 + merged.iter().take_while(|members| !members.contains(&at)).count();
    let position = t!("drill-position", number, count = merged.len());
    let mut out = format!(
        r#"<p class="caption">{}<span>{} · {}</span><span>{position}</span></p><h3>{}</h3>"#,
        mark(finding),
        escape(object),
        escape(&finding.drill),
        escape(summary),
    );
    out.push_str(&chart(&finding.timeline));
    if finding.seeds.len() > 1 {
        let dots: String = finding
            .seeds
            .iter()
            .map(|failed| {
                if *failed {
                    r#"<i class="severe">✕</i>"#
                } else {
                    r#"<i class="passed">●</i>"#
                }
            })
            .collect();
        let (count, seed) =
            (t!("drill-seeds", count = finding.seeds.len()), t!("drill-seed", seed = finding.seed));
        let _ = write!(
            out,
            r#"<p class="caption"><span>{count} <span aria-hidden="true">{dots}</span></span><span>{seed}</span></p>"#
        );
    }
    let place = escape(&t!("drill-place", file = location.file, line = location.line));
    let (label, field, cause) =
        (t!("drill-label-cause"), escape(&location.field), escape(&finding.cause));
    let _ = write!(
        out,
        r#"<p><b>{label}</b> <code class="field">{field}</code> <small>{place}</small></p><p>{cause}</p>"#
    );
    if let [_, others @ ..] = &finding.subjects[..]
        && !others.is_empty()
    {
        let item = |other: &Subject| {
            format!("<li><b>{}</b> {}", escape(&other.object), escape(&other.summary))
        };
        let items: String = others.iter().map(item).collect();
        let _ = write!(
            out,
            r#"<details><summary>{}</summary><ul class="notes">{items}</ul></details>"#,
            t!("drill-others", count = others.len())
        );
    }
    match &finding.fix {
        Some(found) => out.push_str(&fix(found)),
        None if finding.is_confirming => {
            out.extend(["<p><small>", t!("drill-confirming"), "</small></p>"])
        }
        None => {}
    }
    let assumptions: String =
        finding.assumptions.iter().map(|text| format!("<li>{}", escape(text))).collect();
    let (label, disclaimer) = (t!("drill-label-assumptions"), t!("drill-disclaimer"));
    let _ = write!(
        out,
        r#"<h4>{label}</h4><ul class="notes">{assumptions}</ul><p><small>{disclaimer}</small></p>"#
    );
    out
}

fn fix(fix: &Fix) -> String {
    let line = |line: &str| {
        let tag = match line.as_bytes().first() {
            Some(b'+') => "ins",
            Some(b'-') => "del",
            Some(b'@') => "small",
            _ => "span",
        };
        format!("<{tag}>{}</{tag}>", escape(line))
    };
    let is_header = |line: &&str| line.starts_with("--- a/") || line.starts_with("+++ b/");
    let lines: String = fix.patch.lines().filter(|line| !is_header(line)).map(line).collect();
    let (label, verified) = (t!("drill-label-fix"), t!("drill-label-verified"));
    format!(
        r#"<div class="fix"><h4>{label} <span class="passed">✓ {verified}</span></h4><pre role="region" tabindex="0" aria-label="{label}">{lines}</pre><p>{}</p></div>"#,
        escape(&fix.text)
    )
}

/// Draws each Pod's life as a line, above the share of failed requests over time.
fn chart(Timeline { requests, pods }: &Timeline) -> String {
    if requests.is_empty() {
        return String::new();
    }
    let scale = CHART_WIDTH / requests.len() as f64;
    let x = |seconds: Option<f64>, default: f64| {
        seconds.map_or(default, |at| (at * scale).min(CHART_WIDTH))
    };
    let mut shapes = String::new();
    let mut rect = |class: &str, (left, right): (f64, f64), top: f64, height: f64| {
        let _ = write!(
            shapes,
            r#"<rect class="{class}" x="{left:.1}" y="{top:.1}" width="{:.1}" height="{height:.1}"/>"#,
            (right - left).max(0.0)
        );
    };
    let pods = &pods[..pods.len().min(PODS_MAX)];
    for (row, pod) in pods.iter().enumerate() {
        let (end, top) = (x(pod.deleted, CHART_WIDTH), row as f64 * 5.0);
        rect(
            if pod.created.is_some() { "new" } else { "old" },
            (x(pod.created, 0.0), x(pod.terminating, end)),
            top,
            3.0,
        );
        rect("ending", (x(pod.terminating, end), end), top, 3.0);
    }
    let (top, size) =
        ((pods.len() as f64 * 5.0).max(12.0) + 4.0, requests.len().div_ceil(COLUMNS_MAX));
    for (column, seconds) in requests.chunks(size).enumerate() {
        let (passed, failed) =
            seconds.iter().fold((0, 0), |sum, second| (sum.0 + second.0, sum.1 + second.1));
        let height = BAR_HEIGHT * f64::from(failed) / f64::from((passed + failed).max(1));
        let left = (column * size) as f64 * scale;
        let span = (left, left + seconds.len() as f64 * scale - 1.5);
        rect("served", span, top, BAR_HEIGHT - height);
        rect("lost", span, top + BAR_HEIGHT - height, height);
    }
    let (seconds, height) = (requests.len(), top + BAR_HEIGHT);
    format!(
        r#"<div class="chart"><span>Pods</span><svg viewBox="0 0 {CHART_WIDTH} {height}" height="{height}" preserveAspectRatio="none" role="img" aria-label="{}">{shapes}</svg><span>{}</span><p class="caption"><span>0 s</span><span>{seconds} s</span></p></div>"#,
        t!("drill-chart", seconds),
        t!("drill-requests"),
    )
}
