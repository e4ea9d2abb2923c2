//! Plays the stages of a scene, and draws them as Present mode does on a projector and on phones.

use diagram::still::{PHONE, PROJECTOR, stage_layout};
use diagram::{Board, Emphasis, Emphasized, Scene, Size};
use protocol::{Command, FollowCommand, SceneCommand, StageOutline, Subject, Subscription, View};

use crate::page::Page;
use crate::panes::Pane;

/// The canvas of Present mode in windows of these sizes. `stages.test.mjs` checks the phones.
pub const SCREENS: [Pane; 5] = [
    Pane { name: "1366x650", size: PROJECTOR },
    Pane { name: "1366x768", size: Size { w: 1366.0, h: 516.0 } },
    Pane { name: "390x664", size: PHONE },
    Pane { name: "360x600", size: Size { w: 360.0, h: 436.0 } },
    Pane { name: "844x390", size: Size { w: 844.0, h: 300.0 } },
];

/// The longest that a stage may take in real time, not counting Follow.
const STAGE_MS_MAX: u64 = 30_000;
/// Out of step with the intervals at which diagrams are redrawn, as a real clock is.
const TICK_MS: u64 = 170;

/// What the page has at the end of a stage.
pub struct Picture {
    pub view: View,
    pub board: Board,
    pub emphasis: Emphasis,
}

impl Picture {
    /// Opens a stage, and waits for its end.
    pub fn take(page: &mut Page, command: SceneCommand, stage: &StageOutline) -> Picture {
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

        let emphasis =
            Emphasis { stage: stage.clone(), output: page.printed.clone(), is_finished: true };
        Picture { view, board: page.boards[&view].clone(), emphasis }
    }

    /// Returns the diagram without and with its emphasis, and its scale.
    pub fn draw(&self, screen: Pane) -> (Scene, Emphasized, f64) {
        let (plain, scale) = stage_layout(self.view, &self.board, screen.size);
        let emphasized = plain.emphasize(&self.emphasis, screen.size.h / scale);
        (plain, emphasized, scale)
    }

    /// Describes what the audience can't see or read, on any of the screens.
    pub fn errors(&self) -> Vec<String> {
        let stage = &self.emphasis.stage;
        let mut unmatched: Vec<_> = stage.show.iter().collect();
        let mut errors = Vec::new();

        for screen in SCREENS {
            let (plain, emphasized, scale) = self.draw(screen);
            unmatched.retain(|part| !plain.has_part(part));

            let mut own = [plain.faults(), plain.overlaps()].concat();
            own.extend(emphasized.missing.iter().map(|missing| format!("{missing:?}")));
            let smallest = emphasized.scene.smallest_text() * scale;
            own.extend((smallest < 12.0).then(|| format!("has text of {smallest} px")));
            own.extend((plain.w * scale > screen.size.w + 1.0).then(|| "is too wide".into()));
            errors.extend(own.iter().map(|error| format!("at {}: {error}", screen.name)));
        }

        errors.extend(unmatched.iter().map(|part| format!("nothing matches {part:?}")));
        let length = stage.text().chars().count();
        errors.extend(
            (length > StageOutline::LINE_CHARS_MAX)
                .then(|| format!("the sentence has {length} characters")),
        );
        errors
    }
}

/// Plays every stage of the scene with this index, forward and back. Returns each stage's picture
/// on the way forward, and its errors in both directions.
pub fn play(scene: &scenario::Scene, index: usize) -> Vec<(Picture, Vec<String>)> {
    let mut page = Page::default();
    if index == protocol::FIRST_OWN_SCENE {
        page.send(Command::UseScenes(vec![scene.text.to_string()]));
    }
    let stages: Vec<_> = scene.stages(index).collect();

    let mut results = Vec::new();
    for (address, stage) in &stages {
        let picture = Picture::take(&mut page, SceneCommand::Play(*address), stage);
        let errors = picture.errors();
        results.push((picture, errors));
    }

    for ((address, stage), (_, errors)) in stages.iter().zip(&mut results).rev() {
        let mut more = Picture::take(&mut page, SceneCommand::Restore(*address), stage).errors();
        more.retain(|error| !errors.contains(error));
        errors.extend(more.iter().map(|error| format!("after going back, {error}")));
    }
    results
}
