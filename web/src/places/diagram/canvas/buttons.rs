//! Keyboard and screen reader access to the buttons that a diagram draws in SVG: its suggested
//! commands and "+N more".

use diagram::Scene;
use i18n::t;
use protocol::{Help, Overflow};
use yew::prelude::*;

use crate::kit::roving_tabindex::move_focus;
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::places::diagram::resources;
use crate::platform::focus::{DIAGRAM, focus};

/// Renders a button for each drawn one. The list is one tab stop, and is visible only with focus.
///
/// `help` has the labels of the commands. An embedded figure has no table to open for an overflow.
pub fn drawn_buttons(scene: &Scene, help: &[Help], has_table: bool, bus: &Bus) -> Html {
    let lines = scene.figures().filter_map(|figure| figure.run.as_ref());
    let commands = lines.filter_map(|line| help.iter().find(|help| help.line == *line));
    let mut buttons: Vec<_> = commands.map(|help| command_button(help, bus)).collect();
    if has_table {
        let overflows = scene.figures().filter_map(|figure| figure.overflow.as_ref());
        buttons.extend(overflows.map(|overflow| overflow_button(overflow, bus)));
    }

    let item = |(at, (label, onclick)): (usize, Button)| {
        html! { <li><button type="button" {onclick} tabindex={if at == 0 { "0" } else { "-1" }}>{ label }</button></li> }
    };
    html! {
        if !buttons.is_empty() {
            <ol class="overflows" onkeydown={Callback::from(move_focus)}>{ for buttons.into_iter().enumerate().map(item) }</ol>
        }
    }
}

/// A label, and what a click does.
type Button = (String, Callback<MouseEvent>);

fn command_button(help: &Help, bus: &Bus) -> Button {
    let line = help.line.clone();
    let onclick = bus.run.reform(move |_| {
        // A fix makes its own button disappear, and the focus would be lost with it.
        focus(DIAGRAM);
        line.clone()
    });
    (help.label.clone(), onclick)
}

fn overflow_button(overflow: &Overflow, bus: &Bus) -> Button {
    let Overflow { hidden, listing, .. } = overflow.clone();
    let label = [&listing.kind, &listing.namespace, &listing.selector, &listing.filter];
    let label = label.map(String::as_str).join(" ");
    let label = t!("web-resources-overflow", hidden, listing = label.trim_end());

    let action = Action::DiagramArea(DiagramAreaAction::Resources(Some(listing)));
    let onclick = bus.callback(move |bus, _| resources::open(bus, action.clone()));
    (label, onclick)
}
