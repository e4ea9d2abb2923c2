//! The page of an API object. What is wrong and how to repair it come first, and then its facts.

use std::rc::Rc;

use i18n::t;
use protocol::{Inspection, Written};
use yew::prelude::*;

use super::sections::Section;
use super::{actions, assumptions, explanation, facts};
use crate::kit::object_key::resource_of;
use crate::page::{Action, Bus, DiagramAreaAction, LayoutAction, Tab};
use crate::widgets::buttons;
use crate::widgets::program_output::program_output;

/// The kinds that route requests, or decide whether they may pass.
const ROUTING_KINDS: [&str; 5] = ["service", "ingress", "httproute", "gateway", "networkpolicy"];

/// Properties of [`ObjectStatus`].
#[derive(Clone, PartialEq, Properties)]
pub struct ObjectStatusProps {
    /// The object.
    pub inspection: Rc<Inspection>,
    /// The origin of the value that the user clicked.
    pub written: Option<Rc<Written>>,
    /// Whether another diagram shows the object better.
    pub has_own_diagram: bool,
}

/// Renders everything above the object's manifest.
#[component]
pub fn ObjectStatus(props: &ObjectStatusProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let inspection = &*props.inspection;
    let written = props.written.as_deref();
    let explains = !bus.diagnosis.is_off();

    // The Logs section has what a Pod's read-only command would print.
    let mut actions = inspection.actions.clone();
    actions.retain(|action| !action.only_prints || inspection.logs.is_empty());

    // Each answer counts, even if it equals the previous one.
    use_effect_with(props.written.as_ref().map(Rc::as_ptr), |_| explanation::reveal_written());

    html! {
        <>
            { for written.map(|written| explanation::written(written, &bus)) }
            if explains {
                { explanation::cause_and_repair(inspection, written, &bus) }
            } else {
                <p class="quiet">{ bus.diagnosis.off_text() }</p>
            }
            <div class="links-and-actions">
                { links(props, &bus) }
                if !inspection.gone {
                    { actions::main_actions(&actions, &bus) }
                }
            </div>
            if explains {
                { explanation::verdicts(&inspection.verdicts, &bus) }
            }
            if inspection.gone && !inspection.summary.is_empty() {
                <p class="quiet">{ t!("web-details-last-known") }</p>
            }
            { facts::summary(inspection, &bus) }
            if explains {
                { explanation::history(inspection, &bus) }
            }
            { assumptions::details(inspection, &bus) }
        </>
    }
}

/// Renders the links to the sections below, and to the other places that are about the object.
fn links(props: &ObjectStatusProps, bus: &Bus) -> Html {
    let inspection = &props.inspection;
    let kind = resource_of(&inspection.key);
    let requests = Action::Layout(LayoutAction::Reveal(Tab::Browser));
    let diagram = Action::DiagramArea(DiagramAreaAction::OpenDiagram);

    html! {
        <div class="section-links">
            if !inspection.yaml.is_empty() {
                { Section::Manifest.link(bus) }
            }
            { Section::Events.link(bus) }
            if !inspection.logs.is_empty() {
                { Section::Logs.link(bus) }
            }
            if ROUTING_KINDS.contains(&kind) {
                { buttons::page_button("link", t!("web-details-requests"), requests, bus) }
            }
            if !bus.diagnosis.is_off() {
                { explanation::cause_links(inspection, bus) }
            }
            if props.has_own_diagram {
                { buttons::page_button("link", t!("web-details-open-diagram"), diagram, bus) }
            }
        </div>
    }
}

/// Renders the end of each container's log.
pub fn logs(inspection: &Inspection) -> Html {
    if inspection.logs.is_empty() {
        return Html::default();
    }

    html! {
        <div class="logs">
            { Section::Logs.heading(Html::default()) }
            for log in &inspection.logs {
                <h4>{ &log.container }</h4>
                <pre class="said">{ program_output(&log.text) }</pre>
            }
        </div>
    }
}
