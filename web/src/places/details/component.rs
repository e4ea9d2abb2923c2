//! The page of a Kubernetes component or another part of a diagram, which has no API object.

use i18n::t;
use protocol::{Item, Key, Kind, StatusIcon};
use yew::prelude::*;

use super::heading::Heading;
use super::{DetailsProps, actions, facts, undrawn};
use crate::kit::about;
use crate::kit::display::KindName;
use crate::kit::object_key::name_of;
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::widgets::{buttons, faults};

/// Returns the heading and the page of a selection that the worker hasn't described.
pub fn describe(key: &Key, props: &DetailsProps, bus: &Bus) -> (Heading, Html) {
    if let Some(item) = &props.item {
        return describe_item(item, props.has_own_diagram, bus);
    }
    if let Some(item) = undrawn::component(key, &props.details.problems.problems) {
        return describe_item(&item, props.has_own_diagram, bus);
    }

    let heading = Heading { place: undrawn::kind_word(key).into(), ..Heading::plain(name_of(key)) };
    (heading, Html::default())
}

/// Says what an item does, and what happens while it's down.
fn describe_item(item: &Item, has_own_diagram: bool, bus: &Bus) -> (Heading, Html) {
    // A load balancer has the cloud provider's shape, but that description doesn't apply to it.
    let name = KindName::of(item);
    let kind = if name == KindName::of_kind(item.kind) { item.kind } else { Kind::Object };
    let purpose = about::description(kind);
    let outage = about::outage_effect(kind);

    let place = if outage.is_empty() { name.singular } else { t!("web-details-component") };
    let heading =
        Heading { state: item.state.clone(), place: place.into(), ..Heading::plain(&item.label) };

    let is_off = item.state.mark == StatusIcon::Off;
    let open = Action::DiagramArea(DiagramAreaAction::Click(item.key.clone()));
    let page = html! {
        <>
            <p class="lead">{ if is_off { outage } else { purpose } }</p>
            if is_off {
                <p class="because">{ purpose }</p>
            }
            <div class="links-and-actions">
                if has_own_diagram {
                    <div class="section-links">
                        { buttons::page_button("link", t!("web-details-open-diagram"), open, bus) }
                    </div>
                }
                { actions::main_actions(&faults::of(item), bus) }
            </div>
            <dl class="facts">{ for item.facts.iter().map(|fact| facts::row(fact, bus)) }</dl>
        </>
    };
    (heading, page)
}
