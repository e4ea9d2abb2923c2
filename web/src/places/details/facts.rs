//! Lists of names and values. A value leads to its object, or to whoever set it.

use protocol::{Fact, Inspection, Key, Value, object_of};
use yew::prelude::*;

use crate::kit::object_key::name_of;
use crate::kit::roving_tabindex::move_focus;
use crate::page::{Action, Bus};
use crate::platform::focus::{DETAILS, focus};
use crate::widgets::buttons::value_button;

/// Renders the sections of an object's summary.
pub fn summary(inspection: &Inspection, bus: &Bus) -> Html {
    html! {
        <div class="summary">
            for section in &inspection.summary {
                <div>
                    <h3>{ &section.title }</h3>
                    { summary_rows(&section.facts, &inspection.key, bus) }
                </div>
            }
        </div>
    }
}

fn summary_rows(facts: &[Fact], key: &Key, bus: &Bus) -> Html {
    let rows = facts.iter().enumerate().map(|(index, fact)| {
        if fact.link.is_some() {
            return row(fact, bus);
        }
        let asked = Value::Named(fact.name.clone());
        html! { <><dt>{ fact.label() }</dt><dd>{ value_button(&fact.value, key, asked, index == 0, bus) }</dd></> }
    });
    html! { <dl class="facts" onkeydown={move_focus}>{ for rows }</dl> }
}

/// Renders the fields that decided an object's failure. One of another object is named with it.
pub fn inputs(inspection: &Inspection, bus: &Bus) -> Html {
    if inspection.inputs.is_empty() {
        return Html::default();
    }

    let rows = inspection.inputs.iter().map(|fact| {
        let holder = fact.link.as_ref().unwrap_or(&inspection.key);
        let is_own = holder == object_of(&inspection.key);
        let asked = Value::Field(fact.name.clone());
        html! {
            <>
                <dt>
                    if !is_own {
                        { name_of(holder) }{ ": " }
                    }
                    { &fact.name }
                </dt>
                <dd>{ value_button(&fact.value, holder, asked, true, bus) }</dd>
            </>
        }
    });
    html! { <dl class="facts inputs">{ for rows }</dl> }
}

/// Renders a fact, whose value may be a link to an object.
pub fn row(fact: &Fact, bus: &Bus) -> Html {
    html! { <><dt>{ fact.label() }</dt><dd>{ link(&fact.value, fact.link.as_ref(), bus) }</dd></> }
}

/// Renders `text` as a link that selects `key`, or as plain text if there is no key.
pub fn link(text: &str, key: Option<&Key>, bus: &Bus) -> Html {
    let Some(key) = key.cloned() else { return html! { text } };

    let onclick = bus.act.reform(move |_| {
        // The link disappears with its page.
        focus(DETAILS);
        Action::Select(Some(key.clone()))
    });
    html! { <button type="button" class="link" {onclick}>{ text }</button> }
}
