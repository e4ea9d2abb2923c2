//! The buttons that act on the selected object.

use yew::prelude::*;

use crate::page::Bus;
use crate::widgets::buttons::action_button;

/// The maximum number of an object's buttons. Other destructive actions are in the fault menu.
const ACTIONS_MAX: usize = 3;
/// A destructive action with a longer label appears only in the fault menu, unless it's the last.
const LABEL_MAX: usize = 12;

/// Renders the main actions: harmless ones first, the most destructive one last.
pub fn main_actions(actions: &[protocol::Action], bus: &Bus) -> Html {
    let (mut shown, destructive): (Vec<_>, Vec<_>) =
        actions.iter().partition(|action| action.expect.is_empty());
    shown.truncate(ACTIONS_MAX - 1);

    if let Some((last, others)) = destructive.split_last() {
        let short = others.iter().filter(|action| action.label.len() <= LABEL_MAX);
        shown.extend(short.take(ACTIONS_MAX - 1 - shown.len()));
        shown.push(last);
    }

    html! { <div class="object-actions">{ for shown.into_iter().map(|action| action_button(action, bus)) }</div> }
}
