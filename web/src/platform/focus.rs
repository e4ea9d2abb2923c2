//! Moves the keyboard focus to an element that may not have been rendered yet.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use web_sys::Element;

use crate::platform::deferred;
use crate::platform::dom::{self, found, matches_selector};

/// Selects the diagram, which has the focus whenever no control needs it.
pub const DIAGRAM: &str = ".stage [role=application]";

/// Selects the part of Details that scrolls and takes the focus.
pub const DETAILS: &str = "#details-page";

/// Selects the prompt of the terminal's open tab.
pub const PROMPT: &str = "#command";

/// Selects the editor's host element, which passes the focus on to the text.
pub const EDITOR: &str = ".editor .rich";

/// Selects the one row of the object tree that is a tab stop.
pub const OBJECT_TREE: &str = "[role=treeitem][tabindex='0']";

/// An element can't take the focus until it's visible, so a request is tried several times.
const RETRIES: u32 = 20;
const RETRY_MS: u32 = 25;

thread_local! {
    /// The latest request, until it ends.
    static PENDING: RefCell<Option<FocusRequest>> = const { RefCell::new(None) };
}

/// Focuses the first element that matches `selector`, after pending renders have finished. The
/// request ends if another one is made, or if the user moves the focus first.
pub fn focus(selector: &'static str) {
    let _timer = Timeout::new(0, || attempt(RETRIES));
    let origin = active_element();
    let is_from_dialog = origin.as_ref().is_some_and(|origin| matches_selector(origin, "dialog *"));
    PENDING.set(Some(FocusRequest { selector, origin, is_from_dialog, _timer }));
}

/// Returns the selector of the element that the focus is on its way to.
pub fn awaited_focus() -> Option<&'static str> {
    PENDING.with_borrow(|pending| {
        let request = pending.as_ref()?;
        let has_arrived = found(request.selector).map(Element::from) == active_element();
        (!has_arrived && !request.is_overtaken()).then_some(request.selector)
    })
}

struct FocusRequest {
    selector: &'static str,
    /// The element that had the focus when the request was made.
    origin: Option<Element>,
    /// Whether that element was in a dialog, which may have removed it since.
    is_from_dialog: bool,
    /// Dropping it cancels the next attempt.
    _timer: Timeout,
}

impl FocusRequest {
    fn is_overtaken(&self) -> bool {
        // The browser also moves the focus: to the body when its element disappears, and back to
        // the opener when a dialog closes.
        let active = active_element().filter(|element| element.tag_name() != "BODY");
        active.is_some() && active != self.origin && !self.is_from_dialog
    }
}

fn attempt(retries: u32) {
    let Some(request) = PENDING.take() else { return };
    if request.is_overtaken() || focus_now(request.selector) || retries == 0 {
        return;
    }

    // Most panels can't appear until their code has arrived.
    let retries = if deferred::is_loaded() { retries - 1 } else { retries };
    let _timer = Timeout::new(RETRY_MS, move || attempt(retries));
    PENDING.with_borrow_mut(|pending| {
        pending.get_or_insert(FocusRequest { _timer, ..request });
    });
}

fn active_element() -> Option<Element> {
    dom::document()?.active_element()
}

/// Tries to focus an element, and returns whether it now has focus.
pub fn focus_now(selector: &str) -> bool {
    let Some(element) = found(selector) else { return false };
    // The editor passes its focus on to CodeMirror. Taking it back would lose the next keys.
    if matches_selector(&element, ".rich:focus-within") {
        return true;
    }

    // Success is checked below.
    let _ = element.focus();
    active_element().as_ref() == Some(element.as_ref())
}
