//! The goal of a story's stage, in a player that has no article around it: its words take the place
//! of the sentence, and its buttons that of the command line.

use i18n::t;
use protocol::{Command, GoalState, SceneCommand};
use yew::prelude::*;

use crate::page::{Bus, Page};

/// Returns the goal's reply, or else the stage's sentence followed by what to do.
pub fn sentence(page: &Page) -> Option<String> {
    let (goal, status) = page.stage_goal()?;
    if let Some(reply) = goal.reply(status) {
        return Some(reply);
    }

    let (sentence, goal) = (page.open_stage()?.text(), &goal.text);
    Some(match status.state {
        GoalState::Open => t!("present-goal-open", sentence, goal),
        GoalState::Passed => t!("present-goal-passed", goal),
        GoalState::Failed => t!("present-goal-failed", goal),
    })
}

/// Renders the goal's own buttons and Show me, while the user can act on it.
pub fn buttons(page: &Page, bus: &Bus) -> Option<Html> {
    let (goal, status) = page.stage_goal()?;
    if status.state != GoalState::Open || status.was_shown {
        return None;
    }

    let address = status.stage?;
    let mut buttons = Vec::new();
    for (index, label) in goal.buttons.iter().enumerate() {
        buttons.push((label.as_str(), SceneCommand::Press(address, index)));
    }
    buttons.push((t!("present-goal-show"), SceneCommand::ShowMe(address)));

    // The style sheet derives the largest type that fits from these numbers.
    let characters: usize = buttons.iter().map(|(label, _)| label.chars().count()).sum();
    let style = format!("--choices: {}; --characters: {characters}", buttons.len());
    let button = |(label, command): (&str, SceneCommand)| {
        let onclick = bus.send.reform(move |_: MouseEvent| Command::Scene(command));
        html! { <button type="button" {onclick}><span>{ label }</span></button> }
    };
    Some(html! {
        <div class="scene-choices" role="group" aria-label={goal.text.clone()} {style}>
            { for buttons.into_iter().map(button) }
        </div>
    })
}
