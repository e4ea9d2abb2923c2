//! What a diagram shows when it has nothing of the user's to draw: an example to add.

use i18n::t;
use protocol::{Example, View};
use yew::prelude::*;

use crate::page::{Action, Bus, DiagramAreaAction};

/// Renders the card that takes the place of an empty diagram.
pub fn card(view: View, example: Option<&Example>, bus: &Bus) -> Html {
    html! {
        <div class="empty">
            <div>
                <h2>{ view.row().empty.text() }</h2>
                if let Some(example) = example {
                    <p id="example-description">{ &example.description }</p>
                    { button(view, example, bus) }
                    <code>{ &example.command }</code>
                }
            </div>
        </div>
    }
}

/// Renders the offer beside the summary of a diagram that shows only system objects or other examples.
pub fn offer(view: View, example: &Example, bus: &Bus) -> Html {
    html! {
        <div class="example-offer">
            { button(view, example, bus) }
            <div class="popup">
                <p id="example-description">{ &example.description }</p>
                <code>{ &example.command }</code>
            </div>
        </div>
    }
}

fn button(view: View, example: &Example, bus: &Bus) -> Html {
    let onclick = {
        let (bus, example) = (bus.clone(), example.clone());
        move |_: MouseEvent| {
            bus.run.emit(example.command.clone());
            bus.act.emit(Action::DiagramArea(DiagramAreaAction::FocusExample(
                view,
                example.focus.clone(),
            )));
        }
    };
    // The canvas has its own shortcuts for the keys that press a button.
    let onkeydown = |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.stop_propagation();
        }
    };

    html! {
        <button type="button" class="primary" aria-describedby="example-description" {onclick} {onkeydown}>
            { t!("web-canvas-add-example") }
        </button>
    }
}
