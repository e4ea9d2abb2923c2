//! The buttons over a diagram's links: to other components, and to the previous and next decision.
//!
//! The diagram itself draws them, so the buttons are transparent.

use diagram::{Link, LinkTarget};
use protocol::{Command, DecisionCommand};
use yew::prelude::*;

use super::keyboard::keep_activation_keys;
use crate::kit::svg::{position, to_pixels};
use crate::page::{Action, Bus, DiagramAreaAction, Dialog, DialogAction};
use crate::platform::focus::focus;

/// Renders the button of one link. A count of system objects calls `toggle_system`.
pub fn link(link: &Link, zoom: f64, toggle_system: &Callback<()>, bus: &Bus) -> Html {
    let onclick = match link.target.clone() {
        LinkTarget::SystemObjects(_) => toggle_system.reform(|_| ()),
        target => bus.callback(move |bus, _: MouseEvent| follow(&target, bus)),
    };

    // Previous and Next keep the focus from one decision to the next, and so does a count that unfolds.
    let (key, item) = match &link.target {
        LinkTarget::Diagram(view, focus) => (format!("{view:?} {focus:?} {}", link.label), None),
        LinkTarget::SystemObjects(node) => (format!("system {node}"), Some(node.clone())),
        _ => (link.label.clone(), None),
    };

    html! {
        <button {key} type="button" class="subject" style={position(to_pixels(link.area, zoom))} data-of={item}
            aria-label={link.label.clone()} title={link.label.clone()} {onclick} onkeydown={keep_activation_keys} />
    }
}

/// Goes where a link leads.
pub fn follow(target: &LinkTarget, bus: &Bus) {
    let open = |dialog| bus.act.emit(Action::Dialog(DialogAction::Open(dialog)));
    match target {
        LinkTarget::Diagram(view, subject) => {
            // The button is about to disappear, and the focus would be lost with it.
            focus(".stage .canvas");
            bus.act.emit(Action::DiagramArea(DiagramAreaAction::Open(*view, subject.clone())));
        }
        LinkTarget::Previous => bus.send.emit(Command::Decision(DecisionCommand::Previous)),
        LinkTarget::Next => bus.send.emit(Command::Decision(DecisionCommand::Next)),
        LinkTarget::Find => open(Dialog::Find),
        LinkTarget::NewCluster => open(Dialog::NewCluster),
        // The canvas has that state, and no key follows such a link.
        LinkTarget::SystemObjects(_) => {}
    }
}
