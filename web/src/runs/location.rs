//! Reads and writes the browser's address and history.
//!
//! Once the page has started, nothing else changes them. The exception is an embedded figure, whose
//! script replaces its frame's address when the article loads another cluster.

use std::cell::RefCell;

use protocol::{Address, ClassLink};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::gate::Cleared;
use crate::platform::query::is_figure;

/// The URL fragment prefix of a lesson.
pub const LESSON: &str = "#lesson/";

/// The URL fragment prefix of a cluster that the user created while a lesson's URL was open. A
/// number follows it.
pub const OWN: &str = "#own/";

/// The URL fragment of the default cluster that starts if the page's first address can't be opened.
pub const FALLBACK: &str = "#own/0";

/// The URL fragment prefix of a run that has a draft of the lesson editor.
pub const DRAFT: &str = "#own/lesson-";

/// Announces a change of the address for which the browser has no event.
pub const CHANGED_EVENT: &str = "orrery-address";

thread_local! {
    /// The address that the page has handled last. The browser's is newer until its `hashchange` event.
    static HANDLED: RefCell<Address> = RefCell::new(address());
}

/// Returns the address that the page has handled last.
pub fn handled() -> Address {
    HANDLED.with_borrow(Address::clone)
}

/// Records that the page has handled the browser's address. Returns the one that it handled before.
pub fn mark_handled() -> Address {
    HANDLED.replace(address())
}

/// Returns the browser's address.
pub fn address() -> Address {
    let hash = web_sys::window().and_then(|window| window.location().hash().ok());
    Address::parse(&hash.unwrap_or_default())
}

/// Navigates to a URL fragment, which restores the run saved there.
pub fn go(fragment: &str) {
    // The `hashchange` handler opens the run. Setting the fragment can't fail.
    if let Some(window) = web_sys::window() {
        let _ = window.location().set_hash(fragment);
    }
}

/// Goes to the previous history entry, as the browser's Back button does.
pub fn go_back() {
    // This fails only in a document that is no longer shown.
    if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
        let _ = history.back();
    }
}

/// Adds a history entry, without opening its run.
pub fn push(address: &Address) {
    write(address, HistoryEntry::New, &JsValue::NULL);
}

/// Like [`push`], and stores a text with the entry, which [`entry_state`] returns.
pub fn push_with_state(address: &Address, state: &str) {
    write(address, HistoryEntry::New, &state.into());
}

/// Changes the current history entry, without opening its run.
pub fn replace(address: &Address) {
    write(address, HistoryEntry::Current, &JsValue::NULL);
}

/// The history entry that gets an address.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HistoryEntry {
    New,
    Current,
}

fn write(next: &Address, entry: HistoryEntry, state: &JsValue) -> Option<()> {
    let window = web_sys::window()?;
    let current = address();
    // The user's own navigation wins, even before its event has arrived.
    if HANDLED.with_borrow(|handled| *handled != current) {
        return None;
    }

    let fragment = next.to_string();
    let url = Some(if fragment.is_empty() { "#" } else { &fragment });
    let history = window.history().ok()?;

    // An iframe shares its parent's history, so an embedded figure adds no entries.
    if *next != current && entry == HistoryEntry::New && !is_figure() {
        history.push_state_with_url(state, "", url).ok()?;
    } else if *next != current || !state.is_null() {
        history.replace_state_with_url(state, "", url).ok()?;
    }

    // The browser may have percent-encoded it.
    HANDLED.set(address());
    window.dispatch_event(&Event::new(CHANGED_EVENT).ok()?).ok().map(drop)
}

/// Returns the text that is stored with the current history entry.
pub fn entry_state() -> Option<String> {
    web_sys::window()?.history().ok()?.state().ok()?.as_string()
}

/// Stores a text with the current history entry.
pub fn set_entry_state(state: &str) {
    if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
        // If the browser refuses, a reload finds the earlier text.
        let _ = history.replace_state(&state.into(), "");
    }
}

/// Parses the page's URL as a class link.
pub fn class_link() -> Option<ClassLink> {
    ClassLink::parse(&hash())
}

/// Returns the link that opens a fragment on this page.
pub fn url(fragment: &Cleared) -> Cleared {
    fragment.wrap(|fragment| format!("{}{fragment}", here()))
}

/// Returns the page's URL without its query and fragment.
pub fn here() -> String {
    let Some(window) = web_sys::window() else { return String::new() };
    let location = window.location();
    let origin = location.origin().unwrap_or_default();
    format!("{origin}{}", location.pathname().unwrap_or_default())
}

/// Returns the URL fragment that names the run, including `#`. It's empty for the default cluster.
pub fn hash() -> String {
    address().run
}
