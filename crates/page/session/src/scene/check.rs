//! Checks a scene file for its author: its claims, its commands, its task and the parts that it names.

use std::collections::{BTreeMap, BTreeSet};

use diagram::{Board, Emphasis, Missing, Size, fill_stage, layout};
use protocol::{
    Command, FIRST_OWN_SCENE, FollowCommand, Item, Key, Message, Model, PartSelector, SceneAddress,
    SceneCommand, SceneMessage, StageOutline, Subject, Subscription, TerminalMessage, View,
};
use scenario::{Finding, Scene, Validation};

use crate::{Host, Next};

/// The canvas of Present mode on a projector.
const CANVAS: Size = Size { w: 1366.0, h: 516.0 };
/// The same on a phone, where some diagrams have other parts.
const PHONE_CANVAS: Size = Size { w: 390.0, h: 500.0 };
/// The real time between two time slices.
const TICK_MS: u64 = 250;
/// The ticks after a stage's end, in which its last frame arrives.
const FINAL_TICKS: u64 = 6;
/// How many more ticks than its duration a stage may take, for opening and for its cues.
const SPARE_TICKS: u64 = 2_000;

/// The result of checking a scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SceneCheck {
    /// The number of steps, and what makes the scene invalid.
    pub validation: Validation,
    /// What the simulator had to guess.
    pub warnings: Vec<Finding>,
}

/// Plays a scene file. Fails if it can't be parsed or opened.
pub fn check_scene(text: &str) -> Result<SceneCheck, String> {
    Scene::parse(text).map_err(|invalid| invalid.to_string())?;
    let mut viewer = Viewer::default();
    viewer.send(Command::UseScenes(vec![text.into()]))?;

    // The host keeps the times that it measures here.
    let end = SceneAddress { scene: FIRST_OWN_SCENE, step: usize::MAX, stage: usize::MAX };
    let scene = viewer.host.lecture.library.scene_at(end)?.clone();
    let mut reports = scene.verify()?;
    let task_report = reports.split_off(scene.steps.len()).pop();

    let mut check = SceneCheck::default();
    check.validation.steps = scene.outline.steps.len();
    let mut guesses = BTreeSet::new();

    for ((address, stage), mut report) in scene.stages(FIRST_OWN_SCENE).zip(reports) {
        report.problems.extend(viewer.watch(address, stage)?);
        report.guesses.retain(|guess| guesses.insert(guess.clone()));

        let step = &scene.outline.steps[address.step];
        let finding = |what: String| Finding {
            step: step.name.as_str().into(),
            what: if step.stages.len() > 1 {
                format!("stage {}: {what}", address.stage + 1)
            } else {
                what
            },
        };
        check.validation.findings.extend(report.problems.into_iter().map(finding));
        check.warnings.extend(
            report.guesses.iter().map(|guess| finding(format!("the simulator guessed: {guess}"))),
        );
    }

    if let Some(report) = task_report {
        let finding = |what: String| Finding { step: "task".into(), what };
        check.validation.findings.extend(report.problems.into_iter().map(finding));
        for guess in report.guesses.iter().filter(|guess| !guesses.contains(*guess)) {
            check.warnings.push(finding(format!("the simulator guessed: {guess}")));
        }
    }

    for (subject, step) in viewer.absent.iter().filter(|(key, _)| !viewer.drawn.contains(*key)) {
        check.validation.findings.push(Finding {
            step: scene.outline.steps[*step].name.as_str().into(),
            what: format!("the diagram is about {subject}, which never exists; correct \"focus\""),
        });
    }
    Ok(check)
}

fn names_parts(stage: &StageOutline) -> bool {
    let has_mention = stage.sentence.iter().any(|phrase| !phrase.parts.is_empty());
    has_mention || !stage.show.is_empty() || !stage.point.is_empty()
}

/// A host, and what a page would know of its scene.
#[derive(Default)]
struct Viewer {
    host: Host,
    wall_ms: f64,
    show: Option<Subscription>,
    boards: BTreeMap<View, Board>,
    /// The output of the latest command.
    output: String,
    is_finished: bool,
    /// The subjects that were missing at the end of a stage, each with the index of the first such step.
    absent: BTreeMap<Key, usize>,
    /// The subjects that a diagram has shown.
    drawn: BTreeSet<Key>,
}

impl Viewer {
    /// Plays a stage, and describes the parts that it names but never draws.
    fn watch(
        &mut self,
        address: SceneAddress,
        stage: &StageOutline,
    ) -> Result<Vec<String>, String> {
        self.send(Command::Scene(SceneCommand::Play(address)))?;
        let mut shown = self.show.clone().unwrap_or(Subscription::new(View::Cluster, None));
        let view = shown.view;
        if !view.is_inside() {
            shown.subject = Subject::object(shown.focus.clone());
        }
        self.send(Command::Subscribe(vec![shown]))?;

        // A sentence may name what its command deletes, so earlier pictures count too.
        let mut samples = Vec::new();
        for tick in 1..(stage.end - stage.start) / 1_000 / TICK_MS + SPARE_TICKS {
            self.tick()?;
            self.send(Command::Follow(FollowCommand::End))?;
            if self.is_finished {
                break;
            }
            if tick.is_power_of_two() {
                samples.push(self.missing_parts(view, stage));
            }
        }
        for _ in 0..FINAL_TICKS {
            self.tick()?;
        }

        if let Some(item) = self.boards.get(&view).and_then(subject)
            && item.model == Model::Absent
        {
            self.absent.entry(item.key.clone()).or_insert(address.step);
        }

        let mut missing = self.missing_parts(view, stage);
        missing.retain(|part| samples.iter().all(|sample| sample.contains(part)));
        Ok(missing.iter().map(|part| format!("the diagram never draws {part}")).collect())
    }

    /// Returns the named parts that the diagram now lacks at every size.
    fn missing_parts(&mut self, view: View, stage: &StageOutline) -> Vec<String> {
        if !names_parts(stage) {
            return Vec::new();
        }

        let emphasis =
            Emphasis { stage: stage.clone(), output: self.output.clone(), is_finished: true };
        let board: &Board = self.boards.entry(view).or_default();
        let lay_out = |size| layout(view, board, size);
        let (enlarged, _) = fill_stage(board, CANVAS, &lay_out);

        let mut missing = missing_in(&enlarged, &emphasis);
        for size in [CANVAS, PHONE_CANVAS] {
            let also_missing = missing_in(&lay_out(size), &emphasis);
            missing.retain(|part| also_missing.contains(part));
        }
        missing
    }

    fn tick(&mut self) -> Result<(), String> {
        self.wall_ms += TICK_MS as f64;
        let wall = self.wall_ms;
        while self.host.slice(&|| wall) == Next::Now && self.host.is_opening() {}
        self.receive()
    }

    fn send(&mut self, command: Command) -> Result<(), String> {
        let wall = self.wall_ms;
        self.host.handle(command, &|| wall, &|| 0.0);
        self.receive()
    }

    fn receive(&mut self) -> Result<(), String> {
        for message in self.host.take() {
            match message {
                Message::Frame(frame) => {
                    for view in &frame.views {
                        let board = self.boards.entry(view.view).or_default();
                        board.apply(view);
                        if subject(board).is_none_or(|item| item.model != Model::Absent) {
                            self.drawn.extend(board.focus.clone());
                        }
                    }
                    self.send(Command::Ack { seq: frame.seq })?;
                }
                Message::Ready { show, .. }
                | Message::Scene(SceneMessage::Continued { show, .. }) => {
                    self.show = show;
                    self.is_finished = false;
                }
                Message::Scene(SceneMessage::Status(status)) => {
                    self.is_finished = status.is_finished
                }
                Message::Scene(SceneMessage::Ran { .. }) => self.output.clear(),
                Message::Terminal(TerminalMessage::Printed { text, .. }) => {
                    self.output.push_str(&text)
                }
                Message::Refused { reason } => return Err(reason),
                _ => {}
            }
        }
        Ok(())
    }
}

fn subject(board: &Board) -> Option<&Item> {
    board.item(board.focus.as_ref()?).map(AsRef::as_ref)
}

fn missing_in(picture: &diagram::Scene, emphasis: &Emphasis) -> Vec<String> {
    let mut parts = Vec::new();
    for missing in picture.emphasize(emphasis, CANVAS.h).missing {
        match missing {
            Missing::NotDrawn(words) => parts.push(format!("the part that [{words}] names")),
            Missing::Point => parts.push("the text of \"point\"".into()),
            Missing::Covered(_) | Missing::CardLines => {}
        }
    }

    let absent = emphasis.stage.show.iter().filter(|part| !picture.has_part(part));
    parts.extend(absent.map(|part| format!("{}, which \"show\" names", spelling(part))));
    parts
}

/// Returns a part as a file has it.
fn spelling(part: &PartSelector) -> String {
    match part {
        PartSelector::All => "all".into(),
        PartSelector::Item(key) => key.clone(),
        PartSelector::Field(field) => format!("{}@{}", field.object, field.path),
        PartSelector::Text { within, words } => format!("{within} '{words}'").trim_start().into(),
        PartSelector::BoxAround(words) => format!("box '{words}'"),
    }
}
