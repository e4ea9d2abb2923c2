//! The bar above a visited cluster.

use i18n::t;
use yew::prelude::*;

use crate::page::{Bus, Guest};

/// Renders the bar that says whose cluster this is, and has the button to return.
pub fn bar(guest: &Guest, bus: &Bus) -> Html {
    let (label, note, back) = match guest {
        Guest::Student(name) => {
            let note = html! {
                <>
                    { t!("web-visit-viewing") }{ " " }<strong>{ name }</strong>{ ". " }
                    <span class="quiet">{ t!("web-visit-paused") }</span>
                </>
            };
            (t!("web-visit-label"), note, t!("web-visit-back"))
        }
        Guest::GradedTask => (
            t!("web-results-graded-cluster"),
            t!("web-results-graded-note").into(),
            t!("web-results-back"),
        ),
        Guest::Preview => {
            (t!("web-author-preview"), t!("web-author-previewing").into(), t!("web-author-back"))
        }
        Guest::Notes => return Html::default(),
    };

    html! {
        <section class="talk" aria-label={label}>
            <p>{ note }</p>
            <button type="button" class="button primary" onclick={bus.visit.reform(|_| None)}>{ back }</button>
        </section>
    }
}
