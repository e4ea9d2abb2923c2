//! Starts the animation of a component's decision whenever the diagram shows another one, or a
//! scene's stage reveals more of it.

use protocol::DecisionId;
use yew::prelude::*;

/// The animation that was started last.
#[derive(Clone, Copy, Default)]
pub struct StartedAnimation {
    decision: Option<DecisionId>,
    /// The last step that is drawn, or `None` for all.
    last_step: Option<u8>,
    first_step: u8,
    is_odd: bool,
}

/// Returns the animation of a decision that is drawn up to `last_step`.
#[hook]
pub fn use_playback(decision: Option<DecisionId>, last_step: Option<u8>) -> StartedAnimation {
    let state = use_mut_ref(StartedAnimation::default);
    let next = state.borrow().then(decision, last_step);
    state.replace(next);
    next
}

impl StartedAnimation {
    /// Returns the class that plays the decision. It alternates, because only a new animation name
    /// makes the browser start again.
    pub fn class(self) -> Option<&'static str> {
        self.decision.map(|_| if self.is_odd { "plays-odd" } else { "plays-even" })
    }

    /// Returns the style that skips the steps that an earlier stage has played.
    pub fn style(self) -> Option<AttrValue> {
        (self.first_step > 0).then(|| format!("--first-step: {}", self.first_step).into())
    }

    fn then(self, decision: Option<DecisionId>, last_step: Option<u8>) -> StartedAnimation {
        let first_step = match self.last_step {
            _ if self.decision != decision => 0,
            Some(held) if last_step.is_none_or(|step| step > held) => held + 1,
            _ => return StartedAnimation { last_step, ..self },
        };
        StartedAnimation { decision, last_step, first_step, is_odd: !self.is_odd }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(before: Option<u8>, after: Option<u8>, restarts_at: Option<u8>) {
        let playback =
            StartedAnimation { last_step: before, ..StartedAnimation::default() }.then(None, after);
        assert_eq!(playback.is_odd.then_some(playback.first_step), restarts_at);
    }

    #[test]
    fn only_newly_revealed_steps_play() {
        check(Some(2), Some(5), Some(3));
        check(Some(2), None, Some(3));
        check(Some(2), Some(2), None);
        check(Some(5), Some(2), None);
        check(None, Some(2), None);
    }
}
