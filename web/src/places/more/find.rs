//! The Find dialog. The worker searches the objects, and [`results`] adds what the page knows.

mod commands;
mod results;
mod target;

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Command, Found};
use yew::prelude::*;

use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DiagramAreaAction, Screen};
use crate::platform::dom::{input_value, scroll_to_first};
pub use commands::offers_tour;
pub use results::Scope;
use results::SearchResult;
pub use target::Target;

/// The debounce delay for searches, which can take longer than a keystroke in a large cluster.
const DEBOUNCE_MS: u32 = 80;

/// Properties of [`Find`].
#[derive(Clone, PartialEq, Properties)]
pub struct FindProps {
    /// The latest search results.
    pub found: Option<Rc<Found>>,
    /// What is searched besides the objects.
    pub scope: Scope,
}

/// Renders the search field and its results.
#[component]
pub fn Find(props: &FindProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let text = use_state(String::new);
    let active = use_state(|| 0_usize);
    let has_entered = use_state(|| false);

    let send = bus.send.clone();
    use_effect_with((*text).clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || send.emit(Command::Find(text)));
        move || drop(timer)
    });

    let found = props.found.as_deref();
    let results = props.scope.search(found.unwrap_or(&Found::default()));
    let is_covered = props.scope.is_covered;
    let open = Callback::from(move |target: Target| {
        if is_covered && target.is_in_workspace() {
            bus.act.emit(Action::Screen(Screen::Play));
        }
        target.open(&bus);
    });
    use_effect_with(*active, |_| scroll_to_first("#hits [aria-selected=true]"));

    // Enter can arrive before the results for the last keystroke, so wait for them.
    let is_answered = found.is_some_and(|found| found.text == *text);
    let is_due = *has_entered && is_answered;
    let chosen = results.get(*active).map(|result| result.target.clone());
    let open_chosen = open.clone();
    use_effect_with(is_due, move |is_due| {
        if *is_due && let Some(target) = chosen {
            open_chosen.emit(target);
        }
    });

    let oninput = {
        let text = text.setter();
        let active = active.setter();
        let has_entered = has_entered.setter();
        Callback::from(move |event: InputEvent| {
            text.set(input_value(&event));
            active.set(0);
            has_entered.set(false);
        })
    };

    let onkeydown = {
        let active = active.clone();
        let count = results.len().max(1);
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                "ArrowDown" => active.set((*active + 1) % count),
                "ArrowUp" => active.set((*active + count - 1) % count),
                "Enter" => has_entered.set(true),
                _ => return,
            }
            event.prevent_default();
        })
    };

    let list_all = |listing: &protocol::Listing| {
        let action = Action::DiagramArea(DiagramAreaAction::Resources(Some(listing.clone())));
        open.reform(move |_| Target::Action(action.clone()))
    };
    let has_results = !results.is_empty();
    let truncated = found.filter(|found| found.more > 0 && !found.text.trim().is_empty());

    html! {
        <div class="find">
            <input type="text" role="combobox" aria-label={t!("web-find-label")} aria-controls="hits"
                aria-expanded={has_results.to_string()} aria-activedescendant={has_results.then(|| format!("hit-{}", *active))}
                placeholder="web, node-2, svc, app=web, pending" autocomplete="off" autocapitalize="off"
                spellcheck="false" maxlength="300" {oninput} {onkeydown} />
            <ul id="hits" role="listbox" aria-label={t!("web-find-results")} aria-busy={(!is_answered).to_string()} hidden={!has_results}>
                { for results.into_iter().enumerate().map(|(index, SearchResult { mark, name, note, target })| html! {
                    <li id={format!("hit-{index}")} role="option" aria-selected={(index == *active).to_string()}
                        onclick={open.reform(move |_| target.clone())}>
                        <Symbol {mark} /><b translate="no">{ name }</b><span class="quiet">{ note }</span>
                    </li>
                }) }
            </ul>
            <p class="quiet" role="status">{ found.map(|found| status_text(found, has_results)).unwrap_or_default() }</p>
            if let Some(Found { listing, .. }) = truncated {
                <button type="button" class="link" onclick={list_all(listing)}>{ t!("web-resources-from-find", kind = listing.kind) }</button>
            }
        </div>
    }
}

/// Returns the status line below the results.
fn status_text(found: &Found, has_results: bool) -> String {
    let is_blank = found.text.trim().is_empty();
    match found.more {
        0 if is_blank => t!("web-find-hint").into(),
        more if is_blank => t!("web-find-not-ready-more", more),
        _ if !has_results => t!("web-find-none").into(),
        0 => String::new(),
        more => t!("web-find-more", more),
    }
}
