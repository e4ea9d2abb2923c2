//! Runs the resilience test between time slices, and handles the buttons of its view.

mod export;
#[cfg(test)]
mod tests;
mod view;

use base::Duration;
use drill::{ImageSetting, Options, Report, Runner, Source, Test, formats};
use i18n::t;
use protocol::{
    Ask, EditorCommand, EditorMessage, EditorReply, Message, ResilienceCommand, ResilienceMessage,
};

use crate::Host;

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
    /// Whether that was the running cluster.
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

impl Host {
    pub(crate) fn resilience(&mut self, command: &ResilienceCommand) {
        self.resilience.read_settings(&command.fields);
        let front = self.run.as_ref().map(|run| self.workspace.front(run)).unwrap_or_default();
        let file = Source { name: front.path, text: front.text, rendered: false };

        let state = &mut self.resilience;
        match command.action.split_once(' ').unwrap_or((&command.action, "")) {
            ("test-cluster", _) => self.test_cluster(),
            ("again", _) if state.tests_cluster => self.test_cluster(),
            // A finding's replay is another run, which doesn't have the tested file.
            ("again", _) if !self.workspace.has_tabs() && state.source.is_some() => {
                state.start(state.source.clone())
            }
            ("test-file" | "again", _) => self.test_editor(file, front.folder),
            ("cancel", _) => {
                state.update_report();
                state.is_canceled = state.running.take().is_some();
            }
            ("new", _) => (state.report, state.running, state.shows_settings) = (None, None, false),
            ("settings", _) => state.shows_settings = !state.shows_settings,
            ("select", number) => {
                (state.selected, state.shows_settings) = (number.parse().unwrap_or(0), false)
            }
            ("open-fix", _) => {
                let message = state.open_fix(&file);
                if let Some(Message::Resilience(ResilienceMessage::Edit(name, fixed))) = &message
                    && let Some(run) = self
                        .run
                        .as_ref()
                        .filter(|_| *name == file.name && self.workspace.has_tabs())
                {
                    self.workspace.edit(name, &file.text, fixed.clone(), run);
                }
                self.out.extend(message);
            }
            ("download", _) => {
                let html = state.results().map(|report| formats::html::document(report, ""));
                self.out.extend(html.map(ResilienceMessage::Download).map(Message::Resilience));
            }
            _ => {}
        }
        self.out.push(self.resilience.view());
    }

    fn test_cluster(&mut self) {
        self.resilience.tests_cluster = true;
        self.resilience.start(self.run.as_ref().map(|run| export::source(&run.cluster)));
    }

    /// Tests the file in front, or what its folder renders to if it's in an opened one.
    fn test_editor(&mut self, file: Source, folder: Option<String>) {
        self.resilience.tests_cluster = false;
        let Some(folder) = folder else { return self.resilience.start(Some(file)) };

        let ask = Ask::RenderFolder { path: file.name };
        let Message::Editor(EditorMessage {
            answer: EditorReply::Rendered { yaml, status, .. },
            ..
        }) = self.answer(EditorCommand { number: 0, ask })
        else {
            unreachable!("the editor answers RenderFolder with Rendered");
        };

        let state = &mut self.resilience;
        let name = format!("{folder}-rendered.yaml");
        match yaml {
            Some(text) => state.start(Some(Source { name, text, rendered: true })),
            None => (state.running, state.report) = (None, Some(Err(status))),
        }
    }

    /// Runs the test for one time slice. Returns whether work remains.
    pub(crate) fn advance_resilience_test(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let state = &mut self.resilience;
        let Some((test, runner)) = state.running.as_deref_mut() else { return false };
        let begun = clock();
        while runner.step(test) && clock() - begun < SLICE_MS {}
        let is_done = test.is_done();
        if is_done || begun - state.updated_ms >= UPDATE_MS {
            state.update_report();
            state.running.take_if(|_| is_done);
            state.updated_ms = clock();
            self.out.push(state.view());
        }
        !is_done
    }
}

impl Resilience {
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
        Some(Message::Resilience(ResilienceMessage::Edit(fixed.name.clone(), fixed.text.clone())))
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
