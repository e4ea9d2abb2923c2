//! The Find dialog. The worker searches the objects, and [`results`] adds what the page knows.

mod commands;
mod results;
mod target;

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Command, Found};
use web_sys::{HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DiagramAreaAction, Screen};
use crate::platform::dom;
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
    let (text, at, entered) = (use_state(String::new), use_state(|| 0_usize), use_state(|| false));
    let send = bus.send.clone();
    use_effect_with((*text).clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || send.emit(Command::Find(text)));
        move || drop(timer)
    });
    let found = props.found.as_deref();
    let results = props.scope.search(found.unwrap_or(&Found::default()));
    let is_covered = props.scope.is_covered;
    let go = Callback::from(move |target: Target| {
        if is_covered && target.is_in_workspace() {
            bus.act.emit(Action::Screen(Screen::Play));
        }
        target.open(&bus);
    });
    use_effect_with(*at, |_| reveal_active_result());

    // Enter can arrive before the results for the last keystroke, so wait for them.
    let is_answered = found.is_some_and(|found| found.text == *text);
    let due = *entered && is_answered;
    let (chosen, take) = (results.get(*at).map(|result| result.target.clone()), go.clone());
    use_effect_with(due, move |due| {
        if *due && let Some(target) = chosen {
            take.emit(target);
        }
    });
    let oninput = {
        let (text, at, entered) = (text.setter(), at.setter(), entered.setter());
        Callback::from(move |event: InputEvent| {
            text.set(event.target_unchecked_into::<HtmlInputElement>().value());
            at.set(0);
            entered.set(false);
        })
    };
    let onkeydown = {
        let (at, count) = (at.clone(), results.len().max(1));
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                "ArrowDown" => at.set((*at + 1) % count),
                "ArrowUp" => at.set((*at + count - 1) % count),
                "Enter" => entered.set(true),
                _ => return,
            }
            event.prevent_default();
        })
    };
    let list_all = |listing: &protocol::Listing| {
        let action = Action::DiagramArea(DiagramAreaAction::Resources(Some(listing.clone())));
        go.reform(move |_| Target::Action(action.clone()))
    };
    let any = !results.is_empty();
    html! {
        <div class="find">
            <input type="text" role="combobox" aria-label={t!("web-find-label")} aria-controls="hits"
                aria-expanded={any.to_string()} aria-activedescendant={any.then(|| format!("hit-{}", *at))}
                placeholder="web, node-2, svc, app=web, pending" autocomplete="off" autocapitalize="off"
                spellcheck="false" maxlength="300" {oninput} {onkeydown} />
            <ul id="hits" role="listbox" aria-label={t!("web-find-results")} aria-busy={(!is_answered).to_string()} hidden={!any}>
                { for results.into_iter().enumerate().map(|(i, SearchResult { mark, name, note, target })| html! {
                    <li id={format!("hit-{i}")} role="option" aria-selected={(i == *at).to_string()}
                        onclick={go.reform(move |_| target.clone())}>
                        <Symbol {mark} /><b translate="no">{ name }</b><span class="quiet">{ note }</span>
                    </li>
                }) }
            </ul>
            <p class="quiet" role="status">{ found.map(|found| status_text(found, any)).unwrap_or_default() }</p>
            if let Some(listing) = found.filter(|found| found.more > 0 && !found.text.trim().is_empty()).map(|found| found.listing.clone()) {
                <button type="button" class="link" onclick={list_all(&listing)}>{ t!("web-resources-from-find", kind = listing.kind) }</button>
            }
        </div>
    }
}

fn reveal_active_result() {
    if let Some(result) = dom::found("#hits [aria-selected=true]") {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        result.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Returns the status line below the results.
fn status_text(found: &Found, any: bool) -> String {
    match (found.text.trim().is_empty(), any, found.more) {
        (true, _, 0) => t!("web-find-hint").into(),
        (true, _, more) => t!("web-find-not-ready-more", more),
        (false, false, _) => t!("web-find-none").into(),
        (false, true, 0) => String::new(),
        (false, true, more) => t!("web-find-more", more),
    }
}
