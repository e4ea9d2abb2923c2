//! Checks a scene file for its author: its claims, its commands, its task and the parts that it names.

mod unmatched;

use std::collections::{BTreeMap, BTreeSet};

use diagram::still::{Simulator, Still, Viewer};
use diagram::{Board, Emphasis, Missing, Size, fill_stage, layout};
use protocol::{
    Command, FIRST_OWN_SCENE, Item, Key, Model, PartSelector, SceneAddress, SceneCommand,
    StageOutline, object_of,
};
use scenario::{Finding, Scene, SceneField, SceneMistake, ScenePlace, Validation};

use crate::still::VirtualWorker;
use unmatched::UnmatchedEntries;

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
    let scene = Scene::parse(text).map_err(|invalid| invalid.to_string())?;
    let review = review(&scene, &mut |_, _| {}).map_err(|refusal| refusal.message)?;

    let findings = |mistakes: Vec<SceneMistake>| {
        mistakes.into_iter().map(|mistake| finding(&scene, mistake)).collect()
    };
    let validation = Validation {
        steps: scene.outline.steps.len(),
        findings: findings(review.mistakes),
        ..Validation::default()
    };
    Ok(SceneCheck { validation, warnings: findings(review.guesses) })
}

/// What playing a scene has revealed.
#[derive(Default)]
pub(super) struct Review {
    /// What makes the scene invalid.
    pub mistakes: Vec<SceneMistake>,
    /// What the simulator had to guess, each at the first stage that needed it.
    pub guesses: Vec<SceneMistake>,
}

/// Plays a scene, for `orrery lesson check` and for the editor. Passes the index and the still of
/// each stage to `on_stage` as soon as it has ended. Fails if the manifests are rejected, or the
/// scene exceeds a limit.
pub(super) fn review(
    scene: &Scene,
    on_stage: &mut dyn FnMut(usize, Still),
) -> Result<Review, SceneMistake> {
    let refusal = |message| SceneMistake { place: ScenePlace::Scene, message };
    let mut worker = VirtualWorker::default();
    worker.send(Command::UseScenes(vec![scene.text.to_string()])).map_err(refusal)?;

    let mut subjects = Subjects::default();
    let mut unmatched = UnmatchedEntries::of(scene);
    let mut undrawn_parts = Vec::new();
    let mut viewer = Viewer::new(&mut worker);
    viewer.frame_ms = FRAME_MS;
    for (index, (address, stage)) in scene.stages(FIRST_OWN_SCENE).enumerate() {
        let watched = watch(&mut viewer, &mut subjects, &mut unmatched, index, address, stage);
        let (still, undrawn) = watched.map_err(|reason| stage_refusal(scene, index, reason))?;
        undrawn_parts.push(undrawn);
        on_stage(index, still);
    }

    // The host has kept the times that it measured.
    let end = SceneAddress { scene: FIRST_OWN_SCENE, step: usize::MAX, stage: usize::MAX };
    let reports = worker.host.lecture.scene_at(end).map_err(refusal)?.verify_with_places()?;

    let mut review = Review::default();
    let mut known_guesses = BTreeSet::new();
    for (index, report) in reports.into_iter().enumerate() {
        review.mistakes.extend(report.problems);
        let place = if let Some(undrawn) = undrawn_parts.get_mut(index) {
            review.mistakes.append(undrawn);
            ScenePlace::Stage(index, SceneField::Whole)
        } else {
            ScenePlace::Task(SceneField::Whole)
        };

        for guess in report.guesses {
            let message = format!("the simulator guessed: {guess}");
            if known_guesses.insert(guess) {
                review.guesses.push(SceneMistake { place, message });
            }
        }
    }
    review.mistakes.extend(subjects.never_drawn());
    review.mistakes.extend(unmatched.mistakes());
    Ok(review)
}

/// Returns the mistake for which the stage with this index can't be played.
fn stage_refusal(scene: &Scene, index: usize, message: String) -> SceneMistake {
    let is_setup = index == 0 && scene.verify_setup().is_err();
    let place =
        if is_setup { ScenePlace::Setup } else { ScenePlace::Stage(index, SceneField::Whole) };
    SceneMistake { place, message }
}

/// Describes a mistake by the name of its step.
fn finding(scene: &Scene, SceneMistake { place, message }: SceneMistake) -> Finding {
    let index = match place {
        ScenePlace::Stage(index, _) => index,
        ScenePlace::Task(_) => return Finding { step: "task".into(), what: message },
        ScenePlace::Scene | ScenePlace::Setup => return Finding { step: "".into(), what: message },
    };

    let (address, _) = scene.stages(0).nth(index).expect("the scene has this stage");
    let step = &scene.outline.steps[address.step];
    let what = if step.stages.len() > 1 {
        format!("stage {}: {message}", address.stage + 1)
    } else {
        message
    };
    Finding { step: step.name.as_str().into(), what }
}

/// The objects that the scene's diagrams are about.
#[derive(Default)]
struct Subjects {
    /// Those that were missing at the end of a stage, each with the index of the first such stage.
    absent: BTreeMap<Key, usize>,
    /// Those that a diagram has shown.
    drawn: BTreeSet<Key>,
}

impl Subjects {
    fn never_drawn(&self) -> impl Iterator<Item = SceneMistake> {
        let absent = self.absent.iter().filter(|(key, _)| !self.drawn.contains(*key));
        absent.map(|(key, index)| SceneMistake {
            place: ScenePlace::Stage(*index, SceneField::Focus),
            message: format!("the diagram is about {key}, which never exists; correct \"focus\""),
        })
    }
}

/// Plays the stage with this index. Returns its still, and the parts that it names but never draws.
fn watch(
    viewer: &mut Viewer<'_>,
    subjects: &mut Subjects,
    unmatched: &mut UnmatchedEntries,
    index: usize,
    address: SceneAddress,
    stage: &StageOutline,
) -> Result<(Still, Vec<SceneMistake>), String> {
    // A sentence may name what its command deletes, so earlier pictures count too.
    let mut samples = Vec::new();
    let mut frame_count = 0_u32;
    let mut sample = |frame: Still| {
        unmatched.look_at(&frame.board);
        if subject(&frame.board).is_none_or(|item| item.model != Model::Absent) {
            subjects.drawn.extend(frame.board.focus.clone());
        }
        if frame_count == 0 || frame_count.is_power_of_two() {
            samples.push(missing_parts(&frame));
        }
        frame_count += 1;
    };
    let still = viewer.watch_frames(SceneCommand::Play(address), Some(stage), &mut sample)?;
    viewer.show_goal(stage, &mut sample)?;
    unmatched.look_at(&still.board);

    match subject(&still.board) {
        Some(item) if item.model == Model::Absent => {
            subjects.absent.entry(item.key.clone()).or_insert(index);
        }
        _ => subjects.drawn.extend(still.board.focus.clone()),
    }

    let mut missing = missing_parts(&still);
    missing.retain(|part| samples.iter().all(|sample| sample.contains(part)));
    let mistake = |(field, part)| SceneMistake {
        place: ScenePlace::Stage(index, field),
        message: format!("the diagram never draws {part}"),
    };
    let mut mistakes: Vec<SceneMistake> = missing.into_iter().map(mistake).collect();
    if let Some(last) = mistakes.last_mut() {
        last.message.push_str(&valid_parts(&still));
    }
    Ok((still, mistakes))
}

/// Returns the end of a message, which lists the items and fields that a stage can name.
fn valid_parts(still: &Still) -> String {
    let picture = layout(still.view, &still.shown_board(), CANVAS);
    let keys: BTreeSet<String> =
        picture.figures().filter_map(|figure| figure.key().map(str::to_owned)).collect();
    let fields =
        picture.fields().iter().map(|shown| &shown.field).filter(|field| !field.path.is_empty());
    let fields: BTreeSet<String> =
        fields.map(|field| format!("{}@{}", object_of(&field.object), field.path)).collect();

    if keys.is_empty() && fields.is_empty() {
        return "; it shows no objects".into();
    }
    format!(
        "; name a 'text' in it, or one of its parts: {}",
        listed(keys.into_iter().chain(fields))
    )
}

/// Joins the first of some parts for a message, and counts the others.
fn listed(parts: impl Iterator<Item = String>) -> String {
    let mut parts = Vec::from_iter(parts);
    if parts.len() > LISTED_PARTS_MAX {
        let others = parts.split_off(LISTED_PARTS_MAX);
        parts.push(format!("and {} more", others.len()));
    }
    parts.join(", ")
}

/// Describes the parts that a diagram lacks at every size, each with the field that names it.
fn missing_parts(still: &Still) -> Vec<(SceneField, String)> {
    let Some(emphasis) =
        still.emphasis.as_ref().filter(|it| it.stage.named_parts().next().is_some())
    else {
        return Vec::new();
    };
    let board = still.shown_board();
    let lay_out = |size| layout(still.view, &board, size);
    let (enlarged, _) = fill_stage(&board, CANVAS, &lay_out);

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

fn missing_in(picture: &diagram::Scene, emphasis: &Emphasis) -> Vec<(SceneField, String)> {
    let mut parts = Vec::new();
    for missing in picture.emphasize(emphasis, CANVAS.h).missing {
        match missing {
            Missing::NotDrawn(words) => {
                parts.push((SceneField::Text, format!("the part that [{words}] names")))
            }
            Missing::Point => parts.push((SceneField::Point, "the text of \"point\"".into())),
            Missing::Covered(_) => {}
        }
    }

    let card = emphasis.card();
    let is_on_card = |part| card.as_ref().is_some_and(|card| card.has_part(part));
    let absent =
        emphasis.stage.show.iter().filter(|part| !picture.has_part(part) && !is_on_card(part));
    parts.extend(
        absent.map(|part| (SceneField::Show, format!("{}, which \"show\" names", spelling(part)))),
    );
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
