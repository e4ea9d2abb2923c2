//! Checks a scene file for its author: its claims, its commands, its task and the parts that it names.

use std::collections::{BTreeMap, BTreeSet};

use diagram::still::{Simulator, Still, Viewer};
use diagram::{Board, Emphasis, Missing, Size, fill_stage, layout};
use protocol::{
    Command, FIRST_OWN_SCENE, Item, Key, Model, PartSelector, SceneAddress, SceneCommand,
    StageOutline, object_of,
};
use scenario::{Finding, Scene, Validation};

use crate::still::VirtualWorker;

/// The canvas of Present mode on a projector.
const CANVAS: Size = Size { w: 1366.0, h: 516.0 };
/// The same on a phone, where some diagrams have other parts.
const PHONE_CANVAS: Size = Size { w: 390.0, h: 500.0 };
/// The real time between two frames, which is short enough to see what a command deletes.
const FRAME_MS: u32 = 250;
/// The most parts that a message lists.
const LISTED_PARTS_MAX: usize = 40;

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
    let mut worker = VirtualWorker::default();
    worker.send(Command::UseScenes(vec![text.into()]))?;

    // The host keeps the times that it measures here.
    let end = SceneAddress { scene: FIRST_OWN_SCENE, step: usize::MAX, stage: usize::MAX };
    let scene = worker.host.lecture.scene_at(end)?.clone();
    let mut reports = scene.verify()?;
    let task_report = reports.split_off(scene.steps.len()).pop();

    let mut check = SceneCheck::default();
    check.validation.steps = scene.outline.steps.len();
    let mut guesses = BTreeSet::new();

    let mut subjects = Subjects::default();
    let mut viewer = Viewer::new(&mut worker);
    viewer.frame_ms = FRAME_MS;

    for ((address, stage), mut report) in scene.stages(FIRST_OWN_SCENE).zip(reports) {
        report.problems.extend(watch(&mut viewer, &mut subjects, address, stage)?);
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

    for (subject, step) in subjects.absent.iter().filter(|(key, _)| !subjects.drawn.contains(*key))
    {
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

/// The objects that the scene's diagrams are about.
#[derive(Default)]
struct Subjects {
    /// Those that were missing at the end of a stage, each with the index of the first such step.
    absent: BTreeMap<Key, usize>,
    /// Those that a diagram has shown.
    drawn: BTreeSet<Key>,
}

/// Plays a stage, and describes the parts that it names but never draws.
fn watch(
    viewer: &mut Viewer<'_>,
    subjects: &mut Subjects,
    address: SceneAddress,
    stage: &StageOutline,
) -> Result<Vec<String>, String> {
    // A sentence may name what its command deletes, so earlier pictures count too.
    let mut samples = Vec::new();
    let mut frame_count = 0_u32;
    let still = viewer.watch_frames(SceneCommand::Play(address), Some(stage), &mut |frame| {
        if subject(&frame.board).is_none_or(|item| item.model != Model::Absent) {
            subjects.drawn.extend(frame.board.focus.clone());
        }
        if frame_count == 0 || frame_count.is_power_of_two() {
            samples.push(missing_parts(&frame));
        }
        frame_count += 1;
    })?;

    match subject(&still.board) {
        Some(item) if item.model == Model::Absent => {
            subjects.absent.entry(item.key.clone()).or_insert(address.step);
        }
        _ => subjects.drawn.extend(still.board.focus.clone()),
    }

    let mut missing = missing_parts(&still);
    missing.retain(|part| samples.iter().all(|sample| sample.contains(part)));
    let mut problems: Vec<String> =
        missing.iter().map(|part| format!("the diagram never draws {part}")).collect();
    if let Some(last) = problems.last_mut() {
        last.push_str(&valid_parts(&still));
    }
    Ok(problems)
}

/// Returns the end of a message, which lists the items and fields that a stage can name.
fn valid_parts(still: &Still) -> String {
    let picture = layout(still.view, &still.board, CANVAS);
    let keys: BTreeSet<String> =
        picture.figures().filter_map(|figure| figure.key().map(str::to_owned)).collect();
    let fields =
        picture.fields().iter().map(|shown| &shown.field).filter(|field| !field.path.is_empty());
    let fields: BTreeSet<String> =
        fields.map(|field| format!("{}@{}", object_of(&field.object), field.path)).collect();

    let mut parts = Vec::from_iter(keys.into_iter().chain(fields));
    if parts.is_empty() {
        return "; it shows no objects".into();
    }
    if parts.len() > LISTED_PARTS_MAX {
        let others = parts.split_off(LISTED_PARTS_MAX);
        parts.push(format!("and {} more", others.len()));
    }
    format!("; name a 'text' in it, or one of its parts: {}", parts.join(", "))
}

/// Returns the named parts that a diagram lacks at every size.
fn missing_parts(still: &Still) -> Vec<String> {
    let Some(emphasis) = still.emphasis.as_ref().filter(|it| names_parts(&it.stage)) else {
        return Vec::new();
    };
    let lay_out = |size| layout(still.view, &still.board, size);
    let (enlarged, _) = fill_stage(&still.board, CANVAS, &lay_out);

    let mut missing = missing_in(&enlarged, emphasis);
    for size in [CANVAS, PHONE_CANVAS] {
        let also_missing = missing_in(&lay_out(size), emphasis);
        missing.retain(|part| also_missing.contains(part));
    }
    missing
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
