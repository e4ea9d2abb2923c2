//! The window of the speaker notes, which outlasts a reload of the page or of itself.
//!
//! It has no address and no script of its own, so it also works offline and from a single file.

use gloo_timers::callback::Interval;
use i18n::t;
use js_sys::{Date, Function};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Document, Element, Window};
use yew::prelude::*;

use crate::platform::dom;
use crate::platform::js::property;
use crate::platform::storage::session_storage;
use crate::platform::window_events::use_window_event;

const WINDOW_NAME: &str = "orrery-notes";
const WINDOW_FEATURES: &str = "popup,width=480,height=720";
/// The window event that asks for the speaker notes.
const OPEN_EVENT: &str = "orrery-open-notes";
/// The entry in `sessionStorage` with the time at which the page was unloaded with its notes open.
const LEFT_OPEN: &str = "orrery:notes-left-open";
/// The longest absence that counts as a reload.
const RELOAD_MS_MAX: f64 = 60_000.0;
/// How often to check whether a reload has emptied the window.
const CHECK_MS: u32 = 500;

/// Returns the element to render the notes into, while their window is open.
#[hook]
pub fn use_notes_window(
    on_key: Callback<KeyboardEvent>,
    on_blocked: Callback<()>,
) -> Option<Element> {
    let notes = use_mut_ref(|| None::<NotesWindow>);
    let redraw = use_force_update();
    {
        let (notes, redraw, on_key) = (notes.clone(), redraw.clone(), on_key.clone());
        use_effect_with((), move |()| {
            if let Some(window) = window_from_before_reload() {
                notes.replace(NotesWindow::new(window, on_key));
                redraw.force_update();
            }
            // The window closes with Present mode. That fails only for one that no script opened.
            move || drop(notes.take().map(|notes| notes.window.close()))
        });
    }
    {
        let notes = notes.clone();
        use_window_event(OPEN_EVENT, move |_| {
            let opened = open_window().and_then(|window| NotesWindow::new(window, on_key.clone()));
            if opened.is_none() {
                on_blocked.emit(());
            }
            notes.replace(opened);
            redraw.force_update();
        });
    }
    {
        let notes = notes.clone();
        use_window_event("pagehide", move |_| {
            let is_open = notes.borrow().as_ref().is_some_and(NotesWindow::is_open);
            if is_open && let Some(storage) = session_storage() {
                // If storage is full, the lecturer has to open the notes again.
                let _ = storage.set_item(LEFT_OPEN, &(Date::now() as u64).to_string());
            }
        });
    }

    let current = notes.borrow();
    current.as_ref().filter(|notes| notes.is_open()).map(|notes| notes.content.clone())
}

/// Opens the window of the speaker notes. Browsers allow that only during a click or a key press.
pub fn open_notes() {
    if let (Some(window), Ok(event)) = (web_sys::window(), Event::new(OPEN_EVENT)) {
        // Nothing cancels this event, so the result doesn't matter.
        let _ = window.dispatch_event(&event);
    }
}

/// A second browser window, which the lecturer keeps on their own screen.
struct NotesWindow {
    window: Window,
    content: Element,
    _refill: Interval,
}

impl NotesWindow {
    fn new(window: Window, on_key: Callback<KeyboardEvent>) -> Option<NotesWindow> {
        let content = dom::document()?.create_element("main").ok()?;
        content.set_class_name("notes-window");
        let on_key =
            Closure::<dyn Fn(KeyboardEvent)>::new(move |event: KeyboardEvent| on_key.emit(event));
        fill(&window, &content, on_key.as_ref().unchecked_ref())?;

        let refill = {
            let (window, content) = (window.clone(), content.clone());
            move || {
                if !has_notes(&window) {
                    fill(&window, &content, on_key.as_ref().unchecked_ref());
                }
            }
        };
        Some(NotesWindow { window, content, _refill: Interval::new(CHECK_MS, refill) })
    }

    fn is_open(&self) -> bool {
        self.window.closed() == Ok(false)
    }
}

/// Opens the window, or finds it by its name. Returns `None` if the browser blocks it.
fn open_window() -> Option<Window> {
    web_sys::window()?
        .open_with_url_and_target_and_features("", WINDOW_NAME, WINDOW_FEATURES)
        .ok()?
}

/// Finds the window again. Looking for one that is gone would open it, so this looks only if it was
/// open a moment ago.
fn window_from_before_reload() -> Option<Window> {
    let storage = session_storage()?;
    let left_at: u64 = storage.get_item(LEFT_OPEN).ok()??.parse().ok()?;
    storage.remove_item(LEFT_OPEN).ok()?;
    if Date::now() - left_at as f64 > RELOAD_MS_MAX {
        return None;
    }

    let window = open_window()?;
    if !has_notes(&window) {
        // The lecturer closed the notes during the reload.
        window.close().ok()?;
        return None;
    }
    Some(window)
}

fn has_notes(window: &Window) -> bool {
    document_of(window).and_then(|it| it.query_selector(".notes-window").ok()?).is_some()
}

/// Returns `None` if the window is closed or shows another site.
fn document_of(window: &Window) -> Option<Document> {
    let document = property(window, "document");
    (window.closed() == Ok(false) && document.is_object()).then(|| document.unchecked_into())
}

/// Replaces what the window shows, and gives it the page's styles.
fn fill(window: &Window, content: &Element, on_key: &Function) -> Option<()> {
    let document = document_of(window)?;
    let head = document.query_selector("head").ok()??;
    let body = document.query_selector("body").ok()??;
    head.set_text_content(None);
    body.set_text_content(None);
    document.set_title(t!("present-notes"));

    let page = dom::document()?;
    let styles = page.query_selector_all("link[rel=stylesheet], head > style").ok()?;
    for style in (0..styles.length()).filter_map(|index| styles.get(index)) {
        let copy: Element = style.clone_node_with_deep(true).ok()?.unchecked_into();
        // A reloaded window may no longer have the page's base URL.
        if let Some(url) = property(&style, "href").as_string() {
            copy.set_attribute("href", &url).ok()?;
        }
        head.append_child(&copy).ok()?;
    }

    body.append_child(content).ok()?;
    window.set_onkeydown(Some(on_key));
    Some(())
}
