//! Starts the animation of a component's decision whenever the diagram shows another one.

use protocol::DecisionId;
use yew::prelude::*;

/// Returns the class that plays a decision. It alternates, because only a new animation name makes the
/// browser start again.
#[hook]
pub fn use_playback(decision: Option<DecisionId>) -> Option<&'static str> {
    let last = use_mut_ref(|| (None, false));
    let (played, is_odd) = &mut *last.borrow_mut();
    if *played != decision {
        *played = decision;
        *is_odd = !*is_odd;
    }
    decision.map(|_| if *is_odd { "plays-odd" } else { "plays-even" })
}
