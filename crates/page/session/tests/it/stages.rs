//! Plays the stages of a scene, and lays them out as Present mode and a chapter do on each screen.

use diagram::still::{Fitting, NARROW, PHONE, PROJECTOR, Still, StillLayout, WIDE};
use diagram::{Emphasis, Size};
use protocol::{Command, FollowCommand, SceneCommand, StageOutline, Subject, Subscription, View};

use crate::page::Page;

/// A figure that shows stages.
#[derive(Clone, Copy)]
pub struct Screen {
    pub name: &'static str,
    pub size: Size,
    pub fitting: Fitting,
}

/// The figure of Present mode in windows of these sizes, which `stages.test.mjs` checks for the
/// phones. A chapter scales one of its two layouts to any window.
pub const SCREENS: [Screen; 8] = [
    lecture("1366x650", PROJECTOR),
    lecture("1366x768", Size { w: 1366.0, h: 516.0 }),
    lecture("1920x1080", Size { w: 1920.0, h: 726.0 }),
    lecture("390x664", PHONE),
    lecture("360x600", Size { w: 360.0, h: 436.0 }),
    lecture("844x390", Size { w: 844.0, h: 300.0 }),
    Screen { name: "wide-chapter", size: WIDE, fitting: Fitting::Chapter },
    Screen { name: "narrow-chapter", size: NARROW, fitting: Fitting::Chapter },
];

const fn lecture(name: &'static str, size: Size) -> Screen {
    Screen { name, size, fitting: Fitting::Lecture }
}

/// The longest that a stage may take in real time, not counting Follow.
const STAGE_MS_MAX: u64 = 30_000;
/// Out of step with the intervals at which diagrams are redrawn, as a real clock is.
const TICK_MS: u64 = 170;

/// Opens a stage, and returns what the page has at its end.
pub fn take_still(page: &mut Page, command: SceneCommand, stage: &StageOutline) -> Still {
    page.send(Command::Scene(command));
    let mut shown = page.opening_view.clone().unwrap_or(Subscription::new(View::Cluster, None));
    let view = shown.view;
    shown.subject = Subject::object(shown.focus.clone().filter(|_| !view.is_inside()));
    page.send(Command::Subscribe(vec![shown]));

    let has_ended = (0..STAGE_MS_MAX / TICK_MS).any(|_| {
        page.pass(TICK_MS);
        page.send(Command::Follow(FollowCommand::End));
        page.scene.is_finished
    });
    assert!(has_ended, "{command:?} takes more than {STAGE_MS_MAX} ms");
    page.pass(1_500);

    let output = protocol::output::plain_text(&page.printed);
    let emphasis = Some(Emphasis { stage: stage.clone(), output, is_finished: true });
    let board = page.boards[&view].clone();
    Still { view, board, emphasis, futures: Vec::new(), command: None }
}

/// Describes what the audience can't see or read of a stage, on any of the screens.
fn errors(still: &Still) -> Vec<String> {
    let Some(emphasis) = &still.emphasis else { return Vec::new() };
    let stage = &emphasis.stage;
    let card = emphasis.card();
    let mut unmatched: Vec<_> = stage.show.iter().collect();
    unmatched.retain(|part| !card.as_ref().is_some_and(|card| card.has_part(part)));

    let mut errors = Vec::new();
    if stage.card.is_some() && card.is_none() {
        errors.push("the card is empty".into());
    }
    for screen in SCREENS {
        let layout = still.layout(screen.size, screen.fitting);
        unmatched.retain(|part| !layout.plain.has_part(part));
        let own = layout_errors(&layout, screen);
        errors.extend(own.iter().map(|error| format!("at {}: {error}", screen.name)));
    }

    errors.extend(unmatched.iter().map(|part| format!("nothing matches {part:?}")));
    let length = stage.text().chars().count();
    if length > StageOutline::LINE_CHARS_MAX {
        errors.push(format!("the sentence has {length} characters"));
    }
    errors
}

/// Describes what is covered, missing, cut off or too small in a figure.
pub fn layout_errors(layout: &StillLayout, screen: Screen) -> Vec<String> {
    let StillLayout { areas, plain, emphasized, scale, card } = layout;
    let mut errors = [plain.faults(), emphasized.scene.overlaps()].concat();
    errors.extend(emphasized.missing.iter().map(|missing| format!("{missing:?}")));

    let smallest = emphasized.scene.smallest_text() * scale;
    if screen.fitting == Fitting::Lecture && smallest < 12.0 {
        errors.push(format!("has text of {smallest} px"));
    }
    if plain.w * scale > areas.diagram.w + 1.0 {
        errors.push("is too wide".into());
    }

    if let Some(card) = card {
        if card.area.overlaps(areas.diagram) || !areas.card.contains(card.area) {
            errors.push("the card leaves its area".into());
        }
        if card.overflows {
            errors.push("the card has to scroll".into());
        }
    }
    errors
}

/// Plays every stage of the scene with this index, forward and back. Returns each stage's still
/// on the way forward, and its errors in both directions.
pub fn play(scene: &scenario::Scene, index: usize) -> Vec<(Still, Vec<String>)> {
    let mut page = Page::default();
    if index == protocol::FIRST_OWN_SCENE {
        page.send(Command::UseScenes(vec![scene.text.to_string()]));
    }
    let stages: Vec<_> = scene.stages(index).collect();

    let mut results = Vec::new();
    for (address, stage) in &stages {
        let still = take_still(&mut page, SceneCommand::Play(*address), stage);
        let errors = errors(&still);
        results.push((still, errors));
    }

    for ((address, stage), (_, known)) in stages.iter().zip(&mut results).rev() {
        let mut more = errors(&take_still(&mut page, SceneCommand::Restore(*address), stage));
        more.retain(|error| !known.contains(error));
        known.extend(more.iter().map(|error| format!("after going back, {error}")));
    }
    results
}
