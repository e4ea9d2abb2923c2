//! What a diagram shows when it has nothing of the user's to draw: an example to add.

use i18n::t;
use protocol::{Example, View};
use yew::prelude::*;

use super::keyboard::keep_activation_keys;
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
        let bus = bus.clone();
        let example = example.clone();
        move |_: MouseEvent| {
            bus.run.emit(example.command.clone());
            let focus = DiagramAreaAction::FocusExample(view, example.focus.clone());
            bus.act.emit(Action::DiagramArea(focus));
        }
    };

    html! {
        <button type="button" class="primary" aria-describedby="example-description" {onclick} onkeydown={keep_activation_keys}>
            { t!("web-canvas-add-example") }
        </button>
    }
}
