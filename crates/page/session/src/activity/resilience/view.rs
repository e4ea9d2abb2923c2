//! Renders the Resilience test view as HTML. The results themselves come from `drill`.

use std::fmt::Write as _;

use drill::formats::{escape, html};
use drill::{Finding, Fix, Options, Report};
use i18n::t;
use protocol::{Message, ResilienceMessage};

use super::Resilience;

/// The number of nodes that the form shows until the user changes it.
const NODES_DEFAULT: u32 = 3;

/// Returns a button whose `value` is its action.
fn button(action: &str, class: &str, label: &str) -> String {
    format!(
        r#"<button type="button" id="drill-{action}" class="{class}" value="{action}">{label}</button>"#
    )
}

/// Returns the header's main button. They share an ID, so that the focus stays on it.
fn main_button(action: &str, class: &str, label: &str) -> String {
    format!(
        r#"<button type="button" id="drill-main" class="{class}" value="{action}">{label}</button>"#
    )
}

/// Returns the buttons that copy a fix and open it in the editor.
fn fix_buttons(fix: &Fix) -> String {
    let change = if fix.values.is_empty() { fix.patch.clone() } else { fix.values.join(" ") };
    // A parser drops a literal carriage return, which a patch for a CRLF file needs.
    let change = change.split('\r').map(escape).collect::<Vec<_>>().join("&#13;");

    let copy = format!(
        r#"<button type="button" id="drill-copy-diff" class="button outlined" value="copy-diff" data-copy="{change}">{}</button>"#,
        t!("resilience-copy-diff"),
    );
    copy + &button("open-fix", "button soft", t!("resilience-open-fix"))
}

impl Resilience {
    pub(super) fn view(&self) -> Message {
        let progress = self.running.as_deref().map(|(test, _)| {
            format!(
                r#"<progress max="100" value="{}" aria-label="{}"></progress>"#,
                test.percent(),
                t!("resilience-progress")
            )
        });
        let (results, details) = match self.results() {
            Some(report) => (html::overview(report, Some(self.selected)), self.details(report)),
            None => (self.introduction(), self.settings(None)),
        };
        let parts = vec![self.header(), progress.unwrap_or_default(), results, details];
        Message::Resilience(ResilienceMessage::View(parts))
    }

    fn header(&self) -> String {
        let Some(report) = self.results() else {
            return format!("<header><h2>{}</h2></header>", t!("resilience-title"));
        };
        if self.running.is_some() {
            let cancel = main_button("cancel", "button outlined", t!("resilience-cancel"));
            return format!(
                "<header>{}{cancel}</header>",
                html::heading(report, t!("resilience-running"))
            );
        }

        let title =
            if self.is_canceled { t!("resilience-canceled").into() } else { report.title() };
        let buttons = [
            button("new", "button outlined", t!("resilience-new")),
            button("settings", "button outlined", t!("resilience-assumptions")),
            button("download", "button outlined", t!("resilience-download")),
            main_button("again", "button outlined", t!("resilience-again")),
        ];
        format!("<header>{}{}</header>", html::heading(report, &title), buttons.concat())
    }

    fn introduction(&self) -> String {
        let error = match &self.report {
            Some(Err(error)) => format!(r#"<p class="severe" role="alert">{}</p>"#, escape(error)),
            _ => String::new(),
        };
        format!(
            r#"<div class="overview"><div class="sheet"><p>{}</p><p>{}</p>{error}<div class="actions">{}{}</div></div></div>"#,
            t!("resilience-intro"),
            t!("resilience-intro-input"),
            main_button("test-file", "primary", t!("resilience-test-file")),
            button("test-cluster", "button outlined", t!("resilience-test-cluster")),
        )
    }

    fn details(&self, report: &Report) -> String {
        if self.shows_settings {
            return self.settings(Some(report));
        }
        match report.findings.get(self.selected) {
            Some(finding) => self.finding(report, finding),
            None => self.conclusion(report),
        }
    }

    /// Says that a test without findings has passed. Empty if it hasn't run to its end.
    fn conclusion(&self, report: &Report) -> String {
        if self.running.is_some() || self.is_canceled || !report.errors.is_empty() {
            return String::new();
        }

        let text = if report.untested().is_empty() {
            t!("resilience-passed")
        } else {
            t!("resilience-incomplete")
        };
        format!(r#"<div class="overview"><p class="sheet">{text}</p></div>"#)
    }

    /// Returns the selected finding, with its buttons.
    fn finding(&self, report: &Report, finding: &Finding) -> String {
        let link = |action: &str, class: &str, label: &str| {
            let link = escape(&finding.link);
            format!(
                r#"<button type="button" id="drill-{action}" class="{class}" value="{action}" data-link="{link}">{label}</button>"#
            )
        };

        let [_, _, rate, delay, _] = self.number_fields();
        format!(
            r#"<article class="sheet finding">{}<div class="settings">{rate}{delay}</div><div class="actions">{}{}{}</div></article>"#,
            html::finding(report, self.selected),
            link("replay", "primary", t!("resilience-replay")),
            link("copy", "button outlined", t!("resilience-copy")),
            finding.fix.as_ref().map(fix_buttons).unwrap_or_default(),
        )
    }

    /// Returns the inputs for the seeds, nodes, request rate, kube-proxy delay and clients.
    fn number_fields(&self) -> [String; 5] {
        let Options { seeds, rate, clients, proxy_delay, .. } = self.options;
        let fields = [
            ("seeds", t!("resilience-seeds"), seeds),
            ("nodes", t!("resilience-nodes"), self.nodes.unwrap_or(NODES_DEFAULT)),
            ("rate", t!("resilience-rate"), rate),
            ("delay", t!("resilience-delay"), proxy_delay.as_millis() as u32),
            ("clients", t!("resilience-clients"), clients),
        ];
        fields.map(|(name, label, value)| {
            format!(
                r#"<label>{label}<input type="number" min="0" name="{name}" value="{value}"></label>"#
            )
        })
    }

    /// Returns the assumptions form. Containers are listed once a test has found them.
    fn settings(&self, report: Option<&Report>) -> String {
        let mut out =
            format!(r#"<div class="sheet settings"><h3>{}</h3>"#, t!("resilience-settings"));
        out.extend(self.number_fields());
        if let Some(report) = report {
            let again = button("again", "primary", t!("resilience-again"));
            let _ = write!(out, r#"{}<div class="actions">{again}</div>"#, self.containers(report));
        }
        out + "</div>"
    }

    fn containers(&self, report: &Report) -> String {
        let fields = [
            ("startsIn", t!("resilience-starts-in")),
            ("onSigterm", t!("resilience-on-sigterm")),
            ("dataDir", t!("resilience-data-dir")),
        ];

        let mut out =
            format!(r#"<table><thead><tr><th scope="col">{}"#, t!("resilience-container"));
        out.extend(fields.iter().map(|(_, label)| format!(r#"<th scope="col">{label}"#)));

        out.push_str("<tbody>");
        for row in &report.rows {
            for container in &row.containers {
                let title = escape(&format!("{}: {container}", row.name));
                let _ = write!(out, r#"<tr><th scope="row">{title}"#);
                for (field, label) in fields {
                    let mut settings = self.options.images.iter();
                    let setting = settings.find(|setting| {
                        setting.workload == row.id
                            && setting.container == *container
                            && setting.field == field
                    });
                    let name = escape(&format!("{} {container} {field}", row.id));
                    let value = escape(setting.map_or("", |setting| &setting.value));
                    let _ = write!(
                        out,
                        r#"<td><input type="text" name="{name}" value="{value}" aria-label="{title}, {label}">"#
                    );
                }
            }
        }

        out + &format!("</table><p><small>{}</small></p>", t!("resilience-images-help"))
    }
}
