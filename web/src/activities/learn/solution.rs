//! A step's solution: its commands, and its changes to the learner's files as diffs.

use i18n::t;
use protocol::{Command, FileCommand, Solution, SolutionAction};
use yew::prelude::*;

use crate::page::{Action, Bus, LayoutAction, Tab};
use crate::widgets::prose;

/// Renders the actions of a solution. None of them happens until its button is clicked.
pub fn solution(solution: &Solution, bus: &Bus) -> Html {
    let action = |(index, action): (u32, &SolutionAction)| match action {
        SolutionAction::Perform(remedy) => prose::solution(remedy),
        SolutionAction::Change { name, diff } if diff.is_empty() => {
            html! { <p>{ t!("web-lesson-change-done", name) }</p> }
        }
        SolutionAction::Change { name, diff } => change(index, name, diff, bus),
    };

    html! {
        <div class="solution">
            <b>{ t!("web-lesson-solution") }</b>
            { for (0..).zip(&solution.actions).map(action) }
        </div>
    }
}

fn change(index: u32, name: &str, diff: &str, bus: &Bus) -> Html {
    let act = bus.act.clone();
    let onclick = bus.send.reform(move |_: MouseEvent| {
        act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
        Command::Files(FileCommand::MakeChange(index))
    });

    html! {
        <div class="manifest change">
            <p>
                <span>{ name }</span>
                <button type="button" class="button" {onclick}>{ t!("web-lesson-make-change") }</button>
            </p>
            // The first line is the header of the first hunk.
            <pre tabindex="0">{ for diff.lines().skip(1).map(diff_line) }</pre>
        </div>
    }
}

/// Renders a line of a unified diff. The style sheet draws its sign, so that it isn't copied.
fn diff_line(line: &str) -> Html {
    match line.split_at_checked(1) {
        Some(("+", text)) => html! { <ins>{ text }</ins> },
        Some(("-", text)) => html! { <del>{ text }</del> },
        Some((" ", text)) => html! { <span>{ text }</span> },
        Some(("@", _)) => html! { <span class="quiet">{ "⋯" }</span> },
        _ => Html::default(),
    }
}
