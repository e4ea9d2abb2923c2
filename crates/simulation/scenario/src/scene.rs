//! The scenes of the built-in lecture, which are the files in `content/lecture/`.
//!
//! A scene is a scenario file with a `scene` section. Each of its steps has a timeline and a fixed
//! duration, so a step always starts at the same time and in the same state.

mod futures;
mod verify;

use base::{Duration, Instant, Str};
use cluster::Entry;
use protocol::{SceneOutline, StepOutline};

use crate::check::Check;
use crate::file::{self, Event, Scenario, ViewSpec};
use crate::read::{Fields, Invalid};
pub use futures::{StepFuture, StepFutures, without_change};
pub use verify::StepReport;

/// The name of the section that a scene adds to a scenario file.
const SECTION: &str = "scene";

/// A prepared cluster, and the steps that show one idea on it.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The cluster.
    pub scenario: Scenario,
    /// The file without its `scene` section, which is what a share link stores.
    pub scenario_text: Str,
    /// The text for the lecturer and the audience.
    pub outline: SceneOutline,
    /// The steps.
    pub steps: Vec<SceneStep>,
}

/// One step of a scene. Its times are relative to its start.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneStep {
    /// The diagram to show, in place of the scenario's.
    pub view: Option<ViewSpec>,
    /// The commands and faults, in order.
    pub timeline: Vec<Event>,
    /// The waits that the clock runs through quickly, in order.
    pub skips: Vec<Skip>,
    /// The time until the step's sentence is true, and the next step starts.
    pub duration: Duration,
    /// Whether Follow steps through the effects of the step's command.
    pub follows: bool,
    /// Whether the clock pauses at the end, because the sentence wouldn't stay true.
    pub pauses: bool,
    /// The two sides, if the step shows two futures. Its first action is the change.
    pub futures: Option<StepFutures>,
    /// What the sentence claims. Only [`Scene::verify`] evaluates these.
    pub checks: Vec<Check>,
}

/// A wait within a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip {
    /// The start.
    pub from: Duration,
    /// The end.
    pub to: Duration,
}

impl Scene {
    /// Loads the scenes of the lecture, in the order of [`protocol::SCENES`]. Returns `None` if they
    /// can't be downloaded.
    pub fn lecture() -> Option<Vec<Scene>> {
        let parse = |text| Scene::parse(text).expect("the built-in scenes are valid");
        Some(lessons::lecture()?.split(lessons::SCENE_SEPARATOR).map(parse).collect())
    }

    /// Parses a file. The error lists every problem with its position.
    pub fn parse(text: &str) -> Result<Scene, Invalid> {
        let (scenario, (outline, steps)) = Scenario::parse_with(text, SECTION, read_section)?;

        let title = scenario.title.to_string();
        let outline = SceneOutline { title, minutes: scenario.minutes, ..outline };
        let scenario_text = lessons::without_field(text, SECTION).into();
        Ok(Scene { scenario, scenario_text, outline, steps })
    }

    /// Returns the time at which the step with this index starts, and the previous one ends.
    pub fn start_of(&self, step: usize) -> Instant {
        let opening = Instant::START + self.scenario.opens;
        self.steps.iter().take(step).fold(opening, |start, earlier| start + earlier.duration)
    }

    /// Returns the input log of the steps before the one with this index.
    pub fn log_before(&self, step: usize) -> Vec<Entry> {
        (0..step).flat_map(|earlier| self.log_of(earlier)).collect()
    }

    fn log_of(&self, step: usize) -> impl Iterator<Item = Entry> {
        let start = self.start_of(step);
        let events = self.steps[step].timeline.iter();
        events.filter_map(move |event| {
            Some(Entry { at: start + event.at, command: event.what.command()? })
        })
    }

    /// Returns the diagram of the step with this index.
    pub fn view_of(&self, step: usize) -> Option<&ViewSpec> {
        self.steps[step].view.as_ref().or(self.scenario.view.as_ref())
    }
}

fn read_section(fields: Fields<'_>) -> Option<(SceneOutline, Vec<SceneStep>)> {
    let text = |key| fields.required_text(key).map(|text| text.trim().to_owned());
    let group = text("group");
    let notes = text("notes");
    let question = text("question");
    let answer = text("answer");
    let docs = text("docs");

    let (texts, steps) = fields.objects("steps").into_iter().filter_map(read_step).unzip();
    fields.finish();

    let outline = SceneOutline {
        group: group?,
        notes: notes?,
        question: question?,
        answer: answer?,
        docs: docs?,
        steps: texts,
        ..SceneOutline::default()
    };
    Some((outline, steps))
}

fn read_step(fields: Fields<'_>) -> Option<(StepOutline, SceneStep)> {
    let name = fields.required_text("name");
    let text = fields.required_text("text");
    let is_failure = fields.flag("failure");

    let step = SceneStep {
        view: file::step_view(&fields),
        timeline: fields.objects("timeline").into_iter().filter_map(file::event).collect(),
        skips: fields.objects("skip").into_iter().filter_map(read_skip).collect(),
        duration: fields.required_span("duration").unwrap_or_default(),
        follows: fields.flag("follow"),
        pauses: fields.flag("pause"),
        futures: fields.object("futures").and_then(futures::read),
        checks: fields.objects("checks").into_iter().filter_map(file::check).collect(),
    };
    check_times(&fields, &step);
    fields.finish();

    let outline = StepOutline { name: name?.to_string(), text: text?.trim().into(), is_failure };
    Some((outline, step))
}

fn read_skip(fields: Fields<'_>) -> Option<Skip> {
    let from = fields.required_span("from");
    let to = fields.required_span("to");
    fields.finish();
    Some(Skip { from: from?, to: to? })
}

fn check_times(fields: &Fields<'_>, step: &SceneStep) {
    let is_inside = step.timeline.iter().all(|event| event.at < step.duration);
    if !is_inside || !step.timeline.is_sorted_by_key(|event| event.at) {
        fields.report_error("timeline", "the actions must be in order, and before the step's end");
    }

    let edges = step.skips.iter().flat_map(|skip| [skip.from, skip.to]);
    if !edges.chain([step.duration]).is_sorted() {
        fields.report_error("skip", "the waits must be in order, and within the step");
    }

    // The counts of two futures hold only at the step's end, and Follow shows one cluster.
    if step.futures.is_some() && (step.timeline.is_empty() || !step.pauses || step.follows) {
        let message =
            "a step with \"futures\" needs an action and \"pause: true\", and no \"follow\"";
        fields.report_error("futures", message);
    }

    // Follow moves the clock on, so a later action would run late.
    if step.follows && step.timeline.len() != 1 {
        fields.report_error("follow", "a step with \"follow: true\" needs exactly one action");
    }
}
