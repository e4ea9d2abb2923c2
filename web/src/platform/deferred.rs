//! Marks code that not every visit needs.
//!
//! A release build moves everything that is reachable only through an entry point to that entry point's
//! [module](protocol::modules). Until the module has loaded, an entry point only requests it, so don't
//! call one for something that is hidden. Components that use the [`Bus`](crate::page::Bus) render
//! again when a module arrives.

use std::cell::Cell;

use i18n::t;
use protocol::modules::{self, Module};
use wasm_bindgen::prelude::{Closure, JsCast, wasm_bindgen};
use yew::prelude::*;

use crate::platform::window_events::use_window_event_while;
pub use protocol::modules::{APPLICATION, FUTURES, PLAYGROUND, REST, SCENE};

const LOADED_EVENT: &str = "orrery-complete";

#[wasm_bindgen]
extern "C" {
    /// Returns whether a module has loaded, or else all that were requested. Defined by `web/loader/start.js`.
    #[wasm_bindgen(js_name = orreryIsComplete)]
    fn is_complete(module: Option<usize>) -> bool;

    #[wasm_bindgen(js_name = orreryRequestModule)]
    fn request_module(module: usize);

    #[wasm_bindgen(js_name = CSSStyleSheet)]
    type StyleSheet;

    #[wasm_bindgen(constructor, js_class = CSSStyleSheet)]
    fn new() -> StyleSheet;

    #[wasm_bindgen(method, js_name = replaceSync)]
    fn replace(this: &StyleSheet, css: &str);

    #[wasm_bindgen(js_namespace = ["document", "adoptedStyleSheets"], js_name = push)]
    fn adopt(sheet: &StyleSheet);
}

thread_local! {
    /// One bit for each module that is known to have loaded, which saves calls to JavaScript.
    static LOADED: Cell<u64> = const { Cell::new(0) };
    /// Whether an entry point has found its module missing.
    static HAS_MISSED: Cell<bool> = const { Cell::new(false) };
}

/// Connects the entry points to the start script.
pub fn install() {
    modules::set_loader(|module| {
        if has_module(module) {
            return true;
        }
        HAS_MISSED.set(true);
        request_module(module);
        false
    });
}

fn has_module(module: usize) -> bool {
    let bit = 1 << module;
    if LOADED.get() & bit == 0 && (!cfg!(target_arch = "wasm32") || is_complete(Some(module))) {
        LOADED.set(LOADED.get() | bit);
    }
    LOADED.get() & bit != 0
}

/// Returns whether a module has loaded, without requesting it.
pub fn has<const INDEX: usize>(_: Module<INDEX>) -> bool {
    has_module(INDEX)
}

/// Returns whether every requested module has loaded.
pub fn is_loaded() -> bool {
    !cfg!(target_arch = "wasm32") || is_complete(None)
}

/// Returns the result of `code`, unless it came to an entry point whose module hasn't loaded.
pub fn attempt<T>(code: impl FnOnce() -> Option<T>) -> Option<T> {
    HAS_MISSED.set(false);
    let result = code();
    if HAS_MISSED.get() { None } else { result }
}

/// Calls `code` when the next module arrives.
pub fn when_loaded(code: impl FnOnce() + 'static) {
    let listener = Closure::once_into_js(code);
    let options = web_sys::AddEventListenerOptions::new();
    options.set_once(true);
    if let Some(window) = web_sys::window() {
        // Adding a window listener can't fail.
        let _ = window.add_event_listener_with_callback_and_add_event_listener_options(
            LOADED_EVENT,
            listener.unchecked_ref(),
            &options,
        );
    }
}

/// Adds a style sheet that is part of a later module. The page's policy allows no `<style>` element.
pub fn add_style(css: &str) {
    let sheet = StyleSheet::new();
    sheet.replace(css);
    adopt(&sheet);
}

/// Renders something that can appear later without a placeholder, with code in the last module.
pub fn html(render: impl FnOnce() -> Html) -> Html {
    html_in(REST, render)
}

/// Like [`html()`], with code in the given module.
pub fn html_in<const INDEX: usize>(module: Module<INDEX>, render: impl FnOnce() -> Html) -> Html {
    module.run(render).unwrap_or_default()
}

/// Renders the content of a panel with code in the last module, or says that it's loading.
pub fn panel(render: impl FnOnce() -> Html) -> Html {
    panel_in(REST, render)
}

/// Like [`panel`], with code in the given module.
pub fn panel_in<const INDEX: usize>(module: Module<INDEX>, render: impl FnOnce() -> Html) -> Html {
    module.run(render).unwrap_or_else(loading)
}

/// Returns whether to render something that stays in the document while it's hidden.
pub fn is_mounted(is_shown: bool) -> bool {
    is_shown || has(REST)
}

fn loading() -> Html {
    html! { <p class="quiet placeholder">{ t!("web-loading") }</p> }
}

fn loaded_count() -> usize {
    (0..modules::COUNT).filter(|module| has_module(*module)).count()
}

/// Returns the number of loaded modules, and renders again when another one arrives.
#[hook]
pub fn use_loaded_count() -> usize {
    let update = use_force_update();
    let count = loaded_count();
    use_window_event_while(count < modules::COUNT, LOADED_EVENT, move |_| update.force_update());

    // The event could have fired between this render and the effect that adds the listener.
    let update = use_force_update();
    use_effect_with(count, move |count| {
        if *count != loaded_count() {
            update.force_update();
        }
    });
    count
}
