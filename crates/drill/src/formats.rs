//! Writes a report as text, JSON, JUnit XML or HTML.
//!
//! Each function takes `page`, the address of an Orrery page, to put before the replay links.

pub mod html;

use std::fmt::Write as _;

use api::Json;
use i18n::t;

use crate::{Finding, Location, Report, Subject};

/// Escapes text for HTML and XML, in elements and in attributes.
pub fn escape(text: &str) -> String {
    let text = text.replace(|c: char| c.is_control() && c != '\n' && c != '\t', "");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

fn describe(finding: &Finding, page: &str) -> String {
    let mut out = String::new();
    for Subject { object, summary, location: Location { field, file, line }, .. } in
        &finding.subjects
    {
        let _ = writeln!(out, "  {object}: {summary}\n    {file}:{line}: {field}");
    }
    let _ = writeln!(out, "  {}: {}", t!("drill-label-cause"), finding.cause);
    if let Some(fix) = &finding.fix {
        let _ = writeln!(
            out,
            "  {} ({}): {}",
            t!("drill-label-fix"),
            t!("drill-label-verified"),
            fix.text
        );
        fix.patch.lines().for_each(|line| out.extend(["    ", line, "\n"]));
    }
    let _ = writeln!(out, "  {}:", t!("drill-label-assumptions"));
    finding.assumptions.iter().for_each(|line| out.extend(["    - ", line, "\n"]));
    let _ = writeln!(out, "  {}: {page}{}", t!("drill-label-replay"), finding.link);
    out
}

fn scope(report: &Report) -> String {
    t!("drill-scope", workloads = report.rows.len(), nodes = report.nodes, seeds = report.seeds)
}

/// Formats a report for a terminal. Errors are left to the caller.
pub fn text(report: &Report, page: &str) -> String {
    let mut out = String::new();
    for (number, finding) in (1..).zip(&report.findings) {
        let _ = writeln!(
            out,
            "{number}. {} ({})\n{}",
            finding.class.name(),
            finding.drill,
            describe(finding, page)
        );
    }
    for note in &report.notes {
        let _ = writeln!(out, "{}: {note}", t!("drill-label-note"));
    }
    let title = report.title();
    let _ = writeln!(out, "{title} · {}\n{}", scope(report), t!("drill-disclaimer"));
    out
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    fields.into_iter().map(|(name, value)| (base::Str::from(name), value)).collect()
}

/// Formats a report as JSON. docs/resilience.md describes the fields.
pub fn json(report: &Report, page: &str) -> String {
    let text = |text: &str| Json::from(text);
    let list = |lines: &[String]| lines.iter().map(|line| text(line)).collect::<Json>();
    let subject = |Subject { object: name, namespace, summary, location }: &Subject| {
        object([
            ("object", text(name)),
            ("namespace", text(namespace)),
            ("summary", text(summary)),
            ("field", text(&location.field)),
            ("file", text(&location.file)),
            ("line", Json::Int(location.line as i64)),
        ])
    };
    let finding = |finding: &Finding| {
        let Subject { object: name, summary, location, .. } = &finding.subjects[0];
        let cause = object([
            ("text", text(&finding.cause)),
            ("field", text(&location.field)),
            ("file", text(&location.file)),
            ("line", Json::Int(location.line as i64)),
        ]);
        let fix = finding.fix.as_ref().map(|fix| {
            object([
                ("text", text(&fix.text)),
                ("patch", text(&fix.patch)),
                ("confirmed", true.into()),
            ])
        });
        object([
            ("class", text(finding.class.name())),
            ("object", text(name)),
            ("summary", text(summary)),
            ("cause", cause),
            ("fix", fix.unwrap_or_default()),
            ("assumptions", list(&finding.assumptions)),
            ("link", format!("{page}{}", finding.link).into()),
            ("objects", finding.subjects.iter().map(subject).collect()),
        ])
    };
    let all = object([
        ("findings", report.findings.iter().map(finding).collect()),
        ("notes", list(&report.notes)),
        ("errors", list(&report.errors)),
        ("disclaimer", text(t!("drill-disclaimer"))),
    ]);
    all.pretty()
}

/// Formats a report as JUnit XML: a failed test case per finding, and a passed one per other class.
pub fn junit(report: &Report, page: &str) -> String {
    let mut cases = Vec::new();
    for class in &report.classes {
        let name = class.name();
        let mut findings =
            report.findings.iter().filter(|finding| finding.class == *class).peekable();
        if findings.peek().is_none() {
            cases.push(format!(r#"<testcase classname="drill" name="{name}"/>"#));
        }
        for finding in findings {
            let Subject { object, summary, location, .. } = &finding.subjects[0];
            let [object, summary, file, body] =
                [object, summary, &location.file, &describe(finding, page)]
                    .map(|text| escape(text));
            cases.push(format!(
                r#"<testcase classname="drill" name="{name}: {object}" file="{file}" line="{}"><failure type="{name}" message="{summary}">{body}</failure></testcase>"#,
                location.line
            ));
        }
    }
    for (number, error) in (1..).zip(&report.errors) {
        cases.push(format!(
            r#"<testcase classname="drill" name="input {number}"><error message="{}"/></testcase>"#,
            escape(error)
        ));
    }
    let counts = format!(
        r#"tests="{}" failures="{}" errors="{}""#,
        cases.len(),
        report.findings.len(),
        report.errors.len()
    );
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites {counts}>\n<testsuite name=\"orrery drill\" {counts}>\n{}\n<system-out>{}</system-out>\n</testsuite>\n</testsuites>\n",
        cases.join("\n"),
        escape(t!("drill-disclaimer")),
    )
}
