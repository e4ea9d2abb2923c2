//! The buttons that act on the selected object.

use protocol::UserAction;
use yew::prelude::*;

use crate::page::{Action, Bus};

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

/// Renders the button of an action on the cluster.
pub fn action_button(action: &protocol::Action, bus: &Bus) -> Html {
    let class = classes!("button", (!action.expect.is_empty()).then_some("harm"));
    let title = match &action.deed {
        UserAction::Run(line) | UserAction::Open(line) => line.clone(),
        UserAction::Fault(_) => action.expect.clone(),
    };

    let label = action.label.clone();
    let (bus, action) = (bus.clone(), action.clone());
    html! { <button type="button" {class} {title} onclick={move |_| bus.act_on(&action)}>{ label }</button> }
}

/// Renders a button that changes only the page.
pub fn page_button(class: &'static str, label: &str, action: Action, bus: &Bus) -> Html {
    html! { <button type="button" {class} onclick={bus.act.reform(move |_| action.clone())}>{ label }</button> }
}
