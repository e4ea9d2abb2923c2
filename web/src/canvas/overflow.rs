//! Keyboard and screen reader access to a diagram's "+N more" buttons, which are drawn in SVG.

use std::rc::Rc;

use diagram::Scene;
use i18n::t;
use protocol::Overflow;
use yew::prelude::*;

use crate::page::{Action, Bus, StageAction};
use crate::panel::resources;
use crate::roving_tabindex::move_focus;

/// Renders a button for each overflow. The list is one tab stop, and is visible only with focus.
pub fn overflow_links(scene: &Rc<Scene>, bus: &Bus) -> Html {
    let link = |(at, overflow): (usize, &Overflow)| {
        let (bus, Overflow { hidden, listing, .. }) = (bus.clone(), overflow.clone());
        let label = [&listing.kind, &listing.namespace, &listing.selector, &listing.filter];
        let label = label.map(String::as_str).join(" ");
        let label = t!("web-resources-overflow", hidden, listing = label.trim_end());
        let onclick = move |_| {
            resources::open(&bus, Action::Stage(StageAction::Resources(Some(listing.clone()))))
        };
        html! { <li><button type="button" {onclick} tabindex={if at == 0 { "0" } else { "-1" }}>{ label }</button></li> }
    };
    let overflows = scene.figures().filter_map(|figure| figure.overflow.as_ref());
    let links: Vec<Html> = overflows.enumerate().map(link).collect();
    html! {
        if !links.is_empty() {
            <ol class="overflows" onkeydown={Callback::from(move_focus)}>{ for links }</ol>
        }
    }
}
