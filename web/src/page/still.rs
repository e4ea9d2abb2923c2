//! Continues a scene from the still that the reader saw while the page was loading.

use diagram::Size;
use protocol::{SceneAddress, SceneCommand};

use super::{Page, Position};

/// A picture of the end of a built-in scene's stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Still {
    /// The stage.
    pub address: SceneAddress,
    /// The size that the diagram was laid out for, unless its text is too small on this screen.
    pub pane: Option<Size>,
    /// The index of the choice that the reader has picked for the scene's question.
    pub pick: Option<usize>,
}

impl Still {
    /// Returns the stage's place in the built-in lecture, which has a slide for each scene.
    pub(super) fn position(self) -> Position {
        let SceneAddress { scene, step, stage } = self.address;
        Position { slide: scene, step, stage }
    }
}

impl Page {
    /// Returns the size to lay the figure out for, during the step in which it took over from a still.
    pub fn still_pane(&self) -> Option<Size> {
        let still = self.present.still?;
        let open = self.activity.scene()?.address;
        let is_same_step = (open.scene, open.step) == (still.address.scene, still.address.step);
        if is_same_step && !self.layout.shows_manifest { still.pane } else { None }
    }

    /// Returns whether the page has caught up with a still.
    pub fn has_drawn(&self, still: Still) -> bool {
        let lecture = &self.present.lecture;
        let Some(scene) = self.activity.scene() else { return false };
        let Some(stage) = lecture.stage_at(scene.address) else { return false };

        let is_open = self.present.still == Some(still) && lecture.request.is_none();
        let has_ended = scene.status.is_finished && self.run.scene.frame_at >= stage.end;
        is_open && (has_ended || scene.status.is_improvised)
    }

    /// Goes to the end of a still's stage. Playing that stage would turn the picture back.
    pub(super) fn continue_from(&mut self, still: Still) {
        let previous = self.present.still.replace(still);
        let lecture = &mut self.present.lecture;
        if let Some(choice) = still.pick {
            lecture.picks.insert(still.address.scene, choice);
        }
        if previous.is_some_and(|previous| previous.address == still.address) {
            return;
        }

        lecture.request = Some(SceneCommand::Restore(still.address));
        let position = still.position();
        if std::mem::replace(&mut lecture.position, position) != position {
            self.record_slide();
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{SceneMessage, SceneOutline, SceneStatus, StageOutline, StepOutline};

    use super::*;
    use crate::page::{Move, PresentAction};

    fn still(stage: usize) -> Still {
        let address = SceneAddress { scene: 0, step: 0, stage };
        Still { address, pane: Some(Size { w: 390.0, h: 500.0 }), pick: None }
    }

    /// Opens the first of two steps. Each has two stages, which end at the times 10 and 20.
    fn page() -> Page {
        let stages =
            [0, 10].map(|start| StageOutline { start, end: start + 10, ..Default::default() });
        let steps = vec![StepOutline { stages: stages.into(), ..Default::default() }; 2];

        let mut page = Page::default();
        page.scene_changed(SceneMessage::Outline(vec![SceneOutline {
            steps,
            ..Default::default()
        }]));
        page.open_run(None, Some(still(0).address));
        page
    }

    #[test]
    fn a_still_stays_until_the_end_of_its_stage_is_drawn() {
        let mut page = page();
        page.continue_from(still(1));
        assert_eq!(page.present.lecture.request, Some(SceneCommand::Restore(still(1).address)));
        assert_eq!(page.navigation.address.run, "#scene/1/1/2");

        page.open_run(None, Some(still(1).address));
        page.run.scene.advance(15, true);
        page.scene_changed(SceneMessage::Status(SceneStatus {
            is_finished: true,
            ..Default::default()
        }));
        assert!(!page.has_drawn(still(1)));

        page.run.scene.advance(20, true);
        assert!(page.has_drawn(still(1)) && !page.has_drawn(still(0)));
    }

    #[test]
    fn a_pick_carries_over_without_another_replay() {
        let mut page = page();
        page.continue_from(still(0));
        page.continue_scene(still(0).address, None);

        page.continue_from(Still { pick: Some(2), ..still(0) });
        assert_eq!(page.present.lecture.picked(), Some(2));
        assert_eq!(page.present.lecture.request, None);
    }

    #[test]
    fn only_the_step_of_the_still_keeps_its_layout() {
        let mut page = page();
        page.continue_from(still(0));
        assert_eq!(page.still_pane(), still(0).pane);

        page.apply_present(PresentAction::Move(Move::Next));
        page.continue_scene(still(1).address, None);
        assert_eq!(page.still_pane(), still(0).pane);

        page.apply_present(PresentAction::Move(Move::Next));
        page.continue_scene(SceneAddress { scene: 0, step: 1, stage: 0 }, None);
        assert_eq!(page.still_pane(), None);
    }
}
