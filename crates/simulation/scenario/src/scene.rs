//! Scene files: the user's own, and those of the built-in lectures in `content/lecture/`.
//!
//! A scene is a scenario file with a `scene` section. Each of its stages has a timeline and a
//! duration, so a stage always starts at the same time and in the same state. [`SceneTimer`]
//! measures the times that the file leaves out. In a live scene, it also [records](Recording) what the
//! lecturer adds to a stage, and the later stages start from there. A scene whose stages have goals is
//! a [`Story`], and has no fixed times.

mod chapter;
mod commands;
mod excerpt;
mod fitting_view;
mod futures;
mod goal;
mod limits;
mod section;
mod source_map;
mod stage;
mod story;
mod task;
#[cfg(test)]
mod tests;
mod timing;
mod verify;

use api::Json;
use base::{Duration, Instant, Str};
use cluster::{Command, Entry};
use protocol::{SceneAddress, SceneOutline, StageOutline};

use crate::check::Check;
use crate::file::{self, Event, Scenario, ViewSpec};
use crate::read::{Invalid, Problem};
use crate::{Origin, Share};
pub use chapter::Chapter;
pub use commands::is_query;
pub use futures::{StepFuture, StepFutures, without_change};
pub use goal::{GoalAttempt, GoalButton, Reply, ReplyRole, SceneGoal, ScriptValues, WrongMove};
pub use limits::within_scene_limits;
pub(crate) use section::Section;
pub use source_map::{SceneField, SceneMistake, ScenePlace, SceneSourceMap};
pub use stage::plain_sentence;
pub use story::{StageOpening, Story, StoryEvent, StoryRehearsal};
pub use task::SceneTask;
pub use timing::{Recording, SceneTimer};
pub use verify::StepReport;

/// The name of the section that a scene adds to a scenario file.
pub(crate) const SECTION: &str = "scene";

/// A prepared cluster, and the steps that show one idea on it.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The cluster.
    pub scenario: Scenario,
    /// The whole file, with Unix line endings.
    pub text: Str,
    /// The file without its `scene` section, which is what a link to a moment stores.
    pub scenario_text: Str,
    /// The text for the lecturer and the audience.
    pub outline: SceneOutline,
    /// What each press plays: the stages of all steps, in order.
    pub steps: Vec<SceneStep>,
    /// The text and the task for a reader without a lecturer.
    pub chapter: Chapter,
    /// The placeholders that its goals can use.
    pub values: ScriptValues,
}

/// A step without stages, or one stage of a step. Its times are relative to its start.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneStep {
    /// The diagram to show, in place of the scenario's.
    pub view: Option<ViewSpec>,
    /// The commands and faults, in order.
    pub timeline: Vec<Event>,
    /// Which of the times still have to be measured.
    pub timing: Timing,
    /// The commands that have to be interrupted, in order.
    pub interrupts: Vec<Interrupt>,
    /// The waits that the clock runs through quickly, in order.
    pub skips: Vec<Skip>,
    /// The time until the step's sentence is true, and the next step starts.
    pub duration: Duration,
    /// Whether Follow steps through the effects of the step's command.
    pub follows: bool,
    /// Whether the sentence is only true while the clock is paused at the end.
    pub pauses: bool,
    /// Whether its commands may fail.
    pub may_fail: bool,
    /// How many of its first actions only prepare files. They take no time to read, because the room
    /// doesn't see them. Only a live scene has any.
    pub setup_count: usize,
    /// The two sides, if the step shows two futures. Its first action is the change.
    pub futures: Option<StepFutures>,
    /// What the sentence claims. Only [`Scene::verify`] evaluates these, but a story waits for them.
    pub checks: Vec<Check>,
    /// The chapter's text for this stage as it was written, or empty. See [`Scene::passage`].
    pub passage: String,
    /// The file that the chapter shows whole, after that text.
    pub listing: Option<Listing>,
    /// What the reader is asked to do in this stage of a story.
    pub goal: Option<SceneGoal>,
    /// What the stage plays in place of `timeline` and `interrupts`, if the lecturer has added to it.
    pub recording: Option<Recording>,
}

/// One of the scenario's files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing {
    /// Its name.
    pub name: String,
    /// Its contents.
    pub text: String,
}

/// Which of a step's times are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    /// All of them.
    Fixed,
    /// Those of the actions. The step ends when the cluster has settled.
    OpenEnded,
    /// None. Each action starts when the cluster has settled after the previous one.
    Sequence {
        /// The time from the last action to the end, in place of the wait for the cluster.
        last: Option<Duration>,
    },
}

/// Ctrl-C for a step's latest command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interrupt {
    /// The time.
    pub at: Duration,
    /// The command's shell session, in a run without other input.
    pub session: usize,
    /// Whether the command isn't meant to end by itself, like a watch.
    pub is_expected: bool,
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
    /// The size of the largest file.
    pub const BYTES_MAX: usize = 512 << 10;
    /// The most stages in all steps together.
    pub const STAGES_MAX: usize = 1_000;
    /// The most commands and faults in one stage.
    pub const ACTIONS_MAX: usize = 50;
    /// The longest sentence, not counting the parts that it names.
    pub const TEXT_CHARS_MAX: usize = 500;
    /// The longest `duration`, and the latest `at`.
    pub const DURATION_MAX: Duration = Duration::secs(3_600);

    /// Loads the scenes of the lecture, in the order of [`protocol::SCENES`]. Returns `None` if they
    /// can't be downloaded.
    pub fn lecture() -> Option<Vec<Scene>> {
        (0..protocol::SCENES.len()).map(Scene::built_in).collect()
    }

    /// Loads one of those scenes by its index.
    pub fn built_in(index: usize) -> Option<Scene> {
        // These files are in block style, so the result needn't be parsed again to check it.
        let shorten = |text: &str, _: &Json| lessons::without_field(text, SECTION);
        Some(Scene::read(&lessons::scene(index)?, shorten).expect("the built-in scenes are valid"))
    }

    /// Returns the outlines of those scenes without downloading them. They have the right numbers of
    /// steps and stages, but no text except the title and the group.
    pub fn blank_outlines() -> Vec<SceneOutline> {
        let step = |stage_count| protocol::StepOutline {
            stages: vec![StageOutline::default(); stage_count],
            ..Default::default()
        };
        let cards = lessons::scene_cards().lines().filter_map(lessons::SceneCard::parse);
        let outlines = cards.map(|card| SceneOutline {
            title: card.title.into(),
            group: card.group.into(),
            steps: card.stage_counts.into_iter().map(step).collect(),
            ..SceneOutline::default()
        });
        outlines.collect()
    }

    /// Parses a file. The error lists every problem with its position.
    pub fn parse(text: &str) -> Result<Scene, Invalid> {
        Scene::read(text, without_section)
    }

    /// Parses a file. `shorten` removes the `scene` section, given the text and its document.
    fn read(text: &str, shorten: fn(&str, &Json) -> String) -> Result<Scene, Invalid> {
        check_size(text)?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let document = file::single(&text, "a scene file")?;
        let scenario_text = shorten(&text, &document.value).into();

        let (scenario, section) = Scenario::read_document(&text, document, None)?;
        let Section { outline, steps, mut chapter, values } =
            section.ok_or_else(|| invalid(format!("{SECTION:?} is missing")))?;

        let title = scenario.title.to_string();
        if chapter.title.is_empty() {
            chapter.title.clone_from(&title);
        }
        let outline = SceneOutline { title, ..outline };
        let mut scene =
            Scene { scenario, text: text.into(), scenario_text, outline, steps, chapter, values };
        scene.update_outline_times();
        Ok(scene)
    }

    fn update_outline_times(&mut self) {
        let mut time = self.scenario.opens.as_micros().unsigned_abs();
        let stages = self.outline.steps.iter_mut().flat_map(|step| &mut step.stages);
        for (stage, step) in stages.zip(&self.steps) {
            stage.start = time;
            time += step.duration.as_micros().unsigned_abs();
            stage.end = time;
        }
    }

    /// Returns the URL fragment of a link that plays the scene, or `None` if it would be too long.
    pub fn link(&self) -> Option<String> {
        Share::new(Origin::File(self.text.clone())).to_link()
    }

    /// Returns the address and the text of each of [`Scene::steps`], if this is the scene with the
    /// index `scene`.
    pub fn stages(&self, scene: usize) -> impl Iterator<Item = (SceneAddress, &StageOutline)> {
        self.outline.steps.iter().enumerate().flat_map(move |(step, outline)| {
            let stages = outline.stages.iter().enumerate();
            stages.map(move |(stage, outline)| (SceneAddress { scene, step, stage }, outline))
        })
    }

    /// Returns the existing address that is closest to this one, and its index in [`Scene::steps`].
    /// A later release may have fewer steps or stages than the one that an address came from.
    pub fn locate(&self, address: SceneAddress) -> (SceneAddress, usize) {
        let steps = &self.outline.steps;
        let step = address.step.min(steps.len() - 1);
        let stage = address.stage.min(steps[step].stages.len() - 1);

        let earlier: usize = steps[..step].iter().map(|step| step.stages.len()).sum();
        (SceneAddress { step, stage, ..address }, earlier + stage)
    }

    /// Returns the time at which the step with this index starts, and the previous one ends. The
    /// earlier steps must have been [measured](SceneTimer).
    pub fn start_of(&self, step: usize) -> Instant {
        let opening = Instant::START + self.scenario.opens;
        self.steps.iter().take(step).fold(opening, |start, earlier| start + earlier.duration)
    }

    /// Returns the input log of the steps before the one with this index.
    pub fn log_before(&self, step: usize) -> Vec<Entry> {
        (0..step).flat_map(|earlier| self.log_of(earlier)).collect()
    }

    /// Returns the log up to the end of the stage with this index, and the time of that end.
    ///
    /// A story has no fixed log, so it's played with the solutions of its goals. Call this
    /// [within the limits](within_scene_limits) of a scene. Fails if the manifests are rejected.
    pub fn log_through(&self, index: usize) -> Result<(Vec<Entry>, Instant), String> {
        if !self.outline.is_story {
            return Ok((self.log_before(index + 1), self.start_of(index + 1)));
        }

        let mut rehearsal = StoryRehearsal::start(self)?;
        rehearsal.reach(index);
        rehearsal.show();
        Ok((rehearsal.cluster().log().to_vec(), rehearsal.cluster().now()))
    }

    fn log_of(&self, index: usize) -> Vec<Entry> {
        let start = self.start_of(index);
        let step = &self.steps[index];
        if let Some(recording) = &step.recording {
            return recording.log_from(start);
        }

        let mut log = Vec::new();
        for event in &step.timeline {
            log.extend(event.what.command().map(|command| Entry { at: start + event.at, command }));
        }
        for interrupt in &step.interrupts {
            log.push(Entry {
                at: start + interrupt.at,
                command: Command::Interrupt(interrupt.session),
            });
        }
        base::sort::by_key(&mut log, |entry| entry.at);
        log
    }

    /// Returns the diagram of the step with this index.
    pub fn view_of(&self, step: usize) -> Option<&ViewSpec> {
        self.steps[step].view.as_ref().or(self.scenario.view.as_ref())
    }
}

/// Returns whether `text` is meant to be a scene file. It may still be invalid.
pub fn is_scene(text: &str) -> bool {
    if !text.contains(SECTION) || !crate::is_scenario(text) {
        return false;
    }

    match manifest::parse(text) {
        Ok(documents) => documents.iter().any(|document| document.value.get(SECTION).is_some()),
        Err(_) => text.lines().any(|line| line.starts_with("scene:")),
    }
}

/// Refuses a file that is too large for a scene.
pub(crate) fn check_size(text: &str) -> Result<(), Invalid> {
    if text.len() <= Scene::BYTES_MAX {
        return Ok(());
    }
    let most = Scene::BYTES_MAX >> 10;
    Err(invalid(format!("a scene file can have at most {most} KiB; split it into several scenes")))
}

fn invalid(message: String) -> Invalid {
    Invalid(vec![Problem { position: None, message }])
}

/// Returns a file without its `scene` section. `root` is its parsed document.
fn without_section(text: &str, root: &Json) -> String {
    let others = root.fields().iter().filter(|(name, _)| name.as_str() != SECTION);
    let expected = Json::Object(others.cloned().collect());

    // Removing lines keeps the comments, but fails for flow style, quoted keys and some aliases.
    let shortened = lessons::without_field(text, SECTION);
    match manifest::parse(&shortened).as_deref() {
        Ok([document]) if document.value == expected => shortened,
        _ => manifest::to_yaml(&expected),
    }
}
