//! Runs the resilience test between time slices, and handles the buttons of its view.

mod export;
#[cfg(test)]
mod tests;
mod view;

use base::Duration;
use drill::{Fix, ImageSetting, Options, Report, Runner, Source, Test, Upgrades, formats};
use i18n::t;
use protocol::{EditorReply, Export, Message, ResilienceCommand, ResilienceMessage};

use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::Workspace;
use crate::workspace::folder::Revision;

/// Milliseconds of testing between time slices of the live cluster.
const SLICE_MS: f64 = 24.0;
/// Minimum milliseconds between updates of the view while the test runs.
const UPDATE_MS: f64 = 400.0;

/// The state of the Resilience test view.
#[derive(Default)]
pub(crate) struct Resilience {
    options: Options,
    /// The number of nodes, if the user changed it.
    nodes: Option<u32>,
    /// What was last tested.
    source: Option<Source>,
    /// Whether Run again tests the running cluster, as opposed to the file in the editor.
    tests_cluster: bool,
    running: Option<Box<(Test, Runner)>>,
    /// The results so far, or why there are none.
    report: Option<Result<Report, String>>,
    is_canceled: bool,
    /// The index of the open finding.
    selected: usize,
    shows_settings: bool,
    /// When the view was last updated, in wall-clock milliseconds.
    updated_ms: f64,
}

impl Resilience {
    /// Handles a button of the view.
    pub fn handle(
        &mut self,
        command: &ResilienceCommand,
        workspace: &mut Workspace,
        run: Option<&Run>,
        out: &mut Outbox,
    ) {
        self.read_settings(&command.fields);
        let front = run.map(|run| workspace.front(run)).unwrap_or_default();
        let file = Source { name: front.path, text: front.text, rendered: false };

        match command.action.split_once(' ').unwrap_or((&command.action, "")) {
            ("test-cluster", _) => self.test_cluster(run),
            ("again", _) if self.tests_cluster => self.test_cluster(run),
            // A finding's replay is another run, which doesn't have the tested file.
            ("again", _) if !workspace.has_tabs() && self.source.is_some() => {
                self.start(self.source.clone())
            }
            ("test-file" | "again", _) => {
                self.tests_cluster = false;
                self.options.upgrades = Upgrades::default();
                match front.folder {
                    Some(folder) => {
                        let render = |revision| workspace.render_folder(&file.name, revision, run);
                        self.test_folder(&folder, render(Revision::First), render(Revision::Next))
                    }
                    None => self.start(Some(file)),
                }
            }
            ("cancel", _) => {
                self.update_report();
                self.is_canceled = self.running.take().is_some();
            }
            ("new", _) => (self.report, self.running, self.shows_settings) = (None, None, false),
            ("settings", _) => self.shows_settings = !self.shows_settings,
            ("select", number) => {
                self.selected = number.parse().unwrap_or(0);
                self.shows_settings = false;
            }
            ("open-fix", _) => {
                let message = self.open_fix(&file);
                if let Some(Message::Resilience(ResilienceMessage::Edit { name, text, .. })) =
                    &message
                    && let Some(run) = run
                    && *name == file.name
                    && workspace.has_tabs()
                {
                    workspace.edit(name, &file.text, text.clone(), run);
                }
                // The fix is only in the editor, so Run again has to test that.
                self.tests_cluster &= !matches!(message, Some(Message::Resilience(_)));
                out.extend(message);
            }
            ("download", _) => {
                let export = self.results().map(report_export);
                out.extend(export.map(ResilienceMessage::Download).map(Message::Resilience));
            }
            _ => {}
        }

        out.push(self.view());
    }

    /// Runs the test for one time slice. Returns whether work remains.
    pub fn advance(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) -> bool {
        let Some((test, runner)) = self.running.as_deref_mut() else { return false };
        let begun = clock();
        while runner.step(test) && clock() - begun < SLICE_MS {}

        let is_done = test.is_done();
        if is_done || begun - self.updated_ms >= UPDATE_MS {
            self.update_report();
            self.running.take_if(|_| is_done);
            self.updated_ms = clock();
            out.push(self.view());
        }
        !is_done
    }

    fn test_cluster(&mut self, run: Option<&Run>) {
        self.tests_cluster = true;
        self.options.upgrades = Upgrades::default();
        self.start(run.map(|run| export::source(run.cluster())));
    }

    /// Tests what an opened folder renders to, given its first and its next revision.
    fn test_folder(&mut self, folder: &str, first: EditorReply, next: EditorReply) {
        let source_of = |rendered| {
            let EditorReply::Rendered { yaml, status, .. } = rendered else {
                unreachable!("a folder renders to `Rendered`");
            };
            let name = format!("{folder}-rendered.yaml");
            yaml.map(|text| Source { name, text, rendered: true }).ok_or(status)
        };

        match source_of(first) {
            Ok(source) => {
                let next = source_of(next).ok().map(|next| vec![next]);
                self.options.upgrades.add_chart(std::slice::from_ref(&source), next);
                self.start(Some(source));
            }
            Err(status) => (self.running, self.report) = (None, Some(Err(status))),
        }
    }

    fn start(&mut self, source: Option<Source>) {
        (self.is_canceled, self.shows_settings, self.selected) = (false, false, 0);
        self.options.cluster =
            self.nodes.map(|nodes| format!("nodes: {nodes}")).unwrap_or_default();
        self.source.clone_from(&source);
        match Test::new(Vec::from_iter(source), self.options.clone()) {
            Ok(test) => self.running = Some(Box::new((test, Runner::default()))),
            Err(error) => (self.running, self.report) = (None, Some(Err(error))),
        }
        self.update_report();
    }

    fn results(&self) -> Option<&Report> {
        self.report.as_ref()?.as_ref().ok()
    }

    /// Refreshes the results. A finding that the user opened stays open, although others come first.
    fn update_report(&mut self) {
        let Some((test, _)) = self.running.as_deref() else { return };
        let opened = self.results().and_then(|report| report.findings.get(self.selected));
        let class = opened.filter(|_| self.selected > 0).map(|finding| finding.class);
        self.report = Some(test.report());
        let findings = self.results().map_or(&[][..], |report| &report.findings);
        if findings.get(self.selected).map(|finding| finding.class) != class {
            self.selected =
                findings.iter().position(|finding| Some(finding.class) == class).unwrap_or(0);
        }
    }

    /// Returns the message that opens the tested file with the selected fix, unless that would
    /// discard what the user has typed since.
    fn open_fix(&self, file: &Source) -> Option<Message> {
        let (findings, tested) = (&self.results()?.findings, self.source.as_ref()?);
        let fixed = findings.get(self.selected)?.fix.as_ref()?.sources.first()?;
        let mut known = findings.iter().filter_map(|finding| finding.fix.as_ref()?.sources.first());
        if tested.name == file.name
            && tested.text != file.text
            && known.all(|other| other.text != file.text)
        {
            return Some(Message::Notice { text: t!("resilience-file-changed").into() });
        }

        let lines = tested.text.lines().zip(fixed.text.lines());
        let unchanged = lines.take_while(|(before, after)| before == after).count();
        Some(Message::Resilience(ResilienceMessage::Edit {
            name: fixed.name.clone(),
            text: fixed.text.clone(),
            line: unchanged as u32 + 1,
        }))
    }

    /// Reads the assumptions form, if it was on screen.
    fn read_settings(&mut self, fields: &[(String, String)]) {
        // A finding shows two of the numbers, and only the whole form has the containers.
        if fields.iter().any(|(name, _)| name == "seeds") {
            self.options.images.clear();
        }
        for (name, value) in fields {
            let value = value.trim();
            let count = value.parse::<u32>().ok().map(|count| count.clamp(1, Options::COUNT_MAX));
            let options = &mut self.options;
            match (name.split(' ').collect::<Vec<_>>().as_slice(), count) {
                (["seeds"], Some(count)) => options.seeds = count,
                (["nodes"], Some(count)) => self.nodes = Some(count),
                (["rate"], Some(count)) => options.rate = count,
                (["clients"], Some(count)) => options.clients = count,
                (["delay"], Some(_)) => {
                    options.proxy_delay = Duration::millis(value.parse().unwrap_or(0).min(60_000));
                }
                ([workload, container, field], _) if !value.is_empty() => {
                    let [workload, container, field, value] =
                        [*workload, *container, *field, value].map(String::from);
                    options.images.push(ImageSetting { workload, container, field, value });
                }
                _ => {}
            }
        }
    }
}

/// Returns a report as a web page, with what that has of the tested files.
fn report_export(report: &Report) -> Export {
    let fixes = report.findings.iter().filter_map(|finding| finding.fix.as_ref());
    Export::ResilienceReport {
        html: formats::html::document(report, ""),
        links: report.findings.iter().map(|finding| finding.link.clone()).collect(),
        fixes: fixes.map(quoted_lines).collect(),
    }
}

/// Returns a fix's Helm flags, and the lines of its diff without the signs that they start with.
fn quoted_lines(fix: &Fix) -> String {
    let flags = fix.values.iter().map(String::as_str);
    let lines = fix.patch.lines().filter_map(|line| line.get(1..));
    flags.chain(lines).collect::<Vec<_>>().join("\n")
}
