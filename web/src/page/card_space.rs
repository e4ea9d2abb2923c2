//! Decides how much of the figure a step keeps for its card.
//!
//! A step has that space from its start, or gets it when the user asks for it, and then keeps it to
//! its end. No output has a say in this, so the diagram never moves by itself.

use protocol::CardSpace;

use super::Page;

impl Page {
    /// Returns the space that the diagram leaves free in the current step.
    pub fn step_card_space(&self) -> Option<CardSpace> {
        if self.has_opened_card() { Some(CardSpace::IMPROVISED) } else { self.reserved_space() }
    }

    /// Returns whether the step has a card only because the user has opened one.
    pub fn has_opened_card(&self) -> bool {
        self.present.card_opened_at.is_some() && self.reserved_space().is_none()
    }

    /// Gives the current step a card, unless it has one. Without a lecture, there is no step.
    pub(super) fn open_card(&mut self) {
        if self.reserved_space().is_none() {
            self.present.card_opened_at = self.lecture().map(|lecture| lecture.position);
        }
    }

    fn reserved_space(&self) -> Option<CardSpace> {
        if self.run.time.is_split() {
            // Two futures need the whole figure.
            return None;
        }
        self.open_stage()?.card_space
    }
}

#[cfg(test)]
mod tests {
    use protocol::{
        SceneAddress, SceneMessage, SceneOutline, StageOutline, StepOutline, TerminalMessage,
    };

    use super::*;
    use crate::page::terminal::screen::TerminalAction;
    use crate::page::{Move, PresentAction};

    const OPENED: Option<CardSpace> = Some(CardSpace::IMPROVISED);

    fn address(step: usize, stage: usize) -> SceneAddress {
        SceneAddress { scene: 0, step, stage }
    }

    /// Opens a scene with two steps of two stages, each of which reserves this space.
    fn page(card_space: Option<CardSpace>) -> Page {
        let stages = vec![StageOutline { card_space, ..StageOutline::default() }; 2];
        let steps = vec![StepOutline { stages, ..StepOutline::default() }; 2];

        let mut page = Page::default();
        page.scene_changed(SceneMessage::Outline(vec![SceneOutline {
            steps,
            ..Default::default()
        }]));
        page.open_run(None, Some(address(0, 0)));
        page
    }

    fn print_long_output(page: &mut Page) {
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl drain node-1".into() });
        page.terminal_changed(TerminalMessage::Printed {
            id: 1,
            text: "evicting pod default/web\n".repeat(60),
            mentions: Vec::new(),
            fresh: false,
            reads: None,
            code: Some(0),
        });
    }

    #[test]
    fn output_never_changes_the_space() {
        for reserved in [None, Some(CardSpace::Lines(3)), Some(CardSpace::Half)] {
            let mut page = page(reserved);
            print_long_output(&mut page);
            assert_eq!(page.step_card_space(), reserved);
        }
    }

    #[test]
    fn typing_leaves_a_reserved_space_as_it_is() {
        let mut page = page(Some(CardSpace::Lines(3)));
        page.apply_present(PresentAction::OpenOutput);
        assert_eq!(page.step_card_space(), Some(CardSpace::Lines(3)));
    }

    #[test]
    fn an_opened_card_stays_until_its_step_ends() {
        let mut page = page(None);
        page.apply_present(PresentAction::OpenOutput);
        assert_eq!(page.step_card_space(), OPENED);
        print_long_output(&mut page);
        assert_eq!(page.step_card_space(), OPENED);

        // After a change to the cluster, the next stage has a new run.
        page.apply_present(PresentAction::Move(Move::Next));
        page.open_run(None, Some(address(0, 1)));
        assert_eq!(page.step_card_space(), OPENED);

        page.apply_present(PresentAction::Move(Move::Next));
        page.continue_scene(address(1, 0), None);
        assert_eq!(page.step_card_space(), None);
    }

    #[test]
    fn closing_the_card_gives_its_space_back() {
        let mut page = page(None);
        page.apply_present(PresentAction::OpenOutput);
        page.apply_present(PresentAction::CloseOutput);
        assert_eq!(page.step_card_space(), None);
    }
}
