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

impl Page {
    /// Returns the size to lay the diagram out for, as long as it stands in for a still.
    pub fn still_pane(&self) -> Option<Size> {
        let still = self.present.still?;
        let is_same = self.activity.scene()?.address == still.address;
        if is_same && !self.layout.shows_manifest { still.pane } else { None }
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
        let SceneAddress { scene, step, stage } = still.address;
        let lecture = &mut self.present.lecture;
        if let Some(choice) = still.pick {
            lecture.picks.insert(scene, choice);
        }
        if previous.is_some_and(|previous| previous.address == still.address) {
            return;
        }

        lecture.request = Some(SceneCommand::Restore(still.address));
        let position = Position { slide: scene, step, stage };
        if std::mem::replace(&mut lecture.position, position) != position {
            self.record_slide();
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{SceneMessage, SceneOutline, SceneStatus, StageOutline, StepOutline};

    use super::*;

    fn still(stage: usize) -> Still {
        let address = SceneAddress { scene: 0, step: 0, stage };
        Still { address, pane: Some(Size { w: 390.0, h: 500.0 }), pick: None }
    }

    /// Opens the first of two stages, which end at the times 10 and 20.
    fn page() -> Page {
        let stages =
            [0, 10].map(|start| StageOutline { start, end: start + 10, ..Default::default() });
        let steps = vec![StepOutline { stages: stages.into(), ..Default::default() }];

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
    fn only_the_stage_of_the_still_keeps_its_layout() {
        let mut page = page();
        page.continue_from(still(0));
        assert_eq!(page.still_pane(), still(0).pane);

        page.continue_scene(still(1).address, None);
        assert_eq!(page.still_pane(), None);
    }
}
