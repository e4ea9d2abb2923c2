//! Runs the resilience test between time slices, and handles the buttons of its view.

mod export;
#[cfg(test)]
mod tests;
mod view;

use base::Duration;
use drill::{Finding, Fix, ImageSetting, Options, Report, Runner, Source, Test, Upgrades, formats};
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

/// The longest delay of kube-proxy that the form accepts.
const PROXY_DELAY_MS_MAX: i64 = 60_000;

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

/// A button of the view.
enum Action {
    TestCluster,
    TestFile,
    Again,
    Cancel,
    New,
    ToggleSettings,
    /// Opens the finding with this index.
    Select(usize),
    OpenFix,
    Download,
}

impl Action {
    /// Reads the `value` attribute of a button.
    fn parse(value: &str) -> Option<Action> {
        let (name, argument) = value.split_once(' ').unwrap_or((value, ""));
        Some(match name {
            "test-cluster" => Action::TestCluster,
            "test-file" => Action::TestFile,
            "again" => Action::Again,
            "cancel" => Action::Cancel,
            "new" => Action::New,
            "settings" => Action::ToggleSettings,
            "select" => Action::Select(argument.parse().unwrap_or(0)),
            "open-fix" => Action::OpenFix,
            "download" => Action::Download,
            _ => return None,
        })
    }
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

        match Action::parse(&command.action) {
            Some(Action::TestCluster) => self.test_cluster(run),
            Some(Action::Again) if self.tests_cluster => self.test_cluster(run),
            // A finding's replay is another run, which doesn't have the tested file.
            Some(Action::Again) if !workspace.has_tabs() && self.source.is_some() => {
                self.start(self.source.clone())
            }
            Some(Action::TestFile | Action::Again) => self.test_file(workspace, run),
            Some(Action::Cancel) => {
                self.update_report();
                self.is_canceled = self.running.take().is_some();
            }
            Some(Action::New) => {
                self.report = None;
                self.running = None;
                self.shows_settings = false;
            }
            Some(Action::ToggleSettings) => self.shows_settings = !self.shows_settings,
            Some(Action::Select(index)) => {
                self.selected = index;
                self.shows_settings = false;
            }
            Some(Action::OpenFix) => self.open_fix(workspace, run, out),
            Some(Action::Download) => {
                if let Some(report) = self.results() {
                    out.push(Message::Resilience(ResilienceMessage::Download(report_export(
                        report,
                    ))));
                }
            }
            None => {}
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
            if is_done {
                self.running = None;
            }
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

    /// Tests the file in the editor, or the opened folder that it's in.
    fn test_file(&mut self, workspace: &Workspace, run: Option<&Run>) {
        self.tests_cluster = false;
        self.options.upgrades = Upgrades::default();

        let file = run.map(|run| workspace.front(run)).unwrap_or_default();
        match file.folder {
            Some(folder) => {
                let render = |revision| workspace.render_folder(&file.path, revision, run);
                self.test_folder(&folder, render(Revision::First), render(Revision::Next))
            }
            None => self.start(Some(Source { name: file.path, text: file.text, rendered: false })),
        }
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
            Err(status) => self.fail(status),
        }
    }

    fn start(&mut self, source: Option<Source>) {
        self.is_canceled = false;
        self.shows_settings = false;
        self.selected = 0;
        self.options.cluster =
            self.nodes.map(|nodes| format!("nodes: {nodes}")).unwrap_or_default();
        self.source.clone_from(&source);

        match Test::new(Vec::from_iter(source), self.options.clone()) {
            Ok(test) => self.running = Some(Box::new((test, Runner::default()))),
            Err(error) => self.fail(error),
        }
        self.update_report();
    }

    fn fail(&mut self, reason: String) {
        self.running = None;
        self.report = Some(Err(reason));
    }

    fn results(&self) -> Option<&Report> {
        self.report.as_ref()?.as_ref().ok()
    }

    /// Refreshes the results. A finding that the user opened stays open, although others come first.
    fn update_report(&mut self) {
        let Some((test, _)) = self.running.as_deref() else { return };

        // The first finding is open by default, whichever it is.
        let mut class = None;
        if self.selected > 0
            && let Some(report) = self.results()
        {
            class = report.findings.get(self.selected).map(|finding| finding.class);
        }

        self.report = Some(test.report());
        let findings = self.results().map_or(&[][..], |report| &report.findings);
        if findings.get(self.selected).map(|finding| finding.class) != class {
            self.selected =
                findings.iter().position(|finding| Some(finding.class) == class).unwrap_or(0);
        }
    }

    /// Opens the tested file with the selected fix, unless that would discard what the user has typed
    /// since.
    fn open_fix(&mut self, workspace: &mut Workspace, run: Option<&Run>, out: &mut Outbox) {
        let Some(report) = self.results() else { return };
        let Some(tested) = &self.source else { return };
        let Some(fixed) = report.findings.get(self.selected).and_then(fixed_file) else { return };

        let file = run.map(|run| workspace.front(run)).unwrap_or_default();
        let has_a_fix =
            report.findings.iter().filter_map(fixed_file).any(|fixed| fixed.text == file.text);
        if tested.name == file.path && tested.text != file.text && !has_a_fix {
            return out.notice(t!("resilience-file-changed"));
        }

        if let Some(run) = run
            && fixed.name == file.path
            && workspace.has_tabs()
        {
            workspace.edit(&fixed.name, &file.text, fixed.text.clone(), run);
        }
        let lines = tested.text.lines().zip(fixed.text.lines());
        let unchanged = lines.take_while(|(before, after)| before == after).count();
        out.push(Message::Resilience(ResilienceMessage::Edit {
            name: fixed.name.clone(),
            text: fixed.text.clone(),
            line: unchanged as u32 + 1,
        }));

        // The fix is only in the editor, so Run again has to test that.
        self.tests_cluster = false;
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
                    options.proxy_delay =
                        Duration::millis(value.parse().unwrap_or(0).min(PROXY_DELAY_MS_MAX));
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

/// Returns the tested file with a finding's fix, if it has one.
fn fixed_file(finding: &Finding) -> Option<&Source> {
    finding.fix.as_ref()?.sources.first()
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
