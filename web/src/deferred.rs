//! Marks code that the first screen of a first visit doesn't need.
//!
//! A release build moves everything that is reachable only through [`run`] to a second wasm module,
//! which loads in the background. Until then, [`run`] does nothing. Components that use the
//! [`Bus`](crate::page::Bus) render again when the module arrives.

use i18n::t;
use protocol::first_screen::in_second_module;
use wasm_bindgen::prelude::{Closure, JsCast, wasm_bindgen};
use yew::prelude::*;

use crate::window_events::use_window_event_while;

const LOADED_EVENT: &str = "orrery-complete";

#[wasm_bindgen]
extern "C" {
    /// Defined by `web/loader/start.js`.
    #[wasm_bindgen(js_name = orreryIsComplete)]
    fn has_second_module() -> bool;

    #[wasm_bindgen(js_name = CSSStyleSheet)]
    type StyleSheet;

    #[wasm_bindgen(constructor, js_class = CSSStyleSheet)]
    fn new() -> StyleSheet;

    #[wasm_bindgen(method, js_name = replaceSync)]
    fn replace(this: &StyleSheet, css: &str);

    #[wasm_bindgen(js_namespace = ["document", "adoptedStyleSheets"], js_name = push)]
    fn adopt(sheet: &StyleSheet);
}

/// Returns whether the second module has loaded.
pub fn is_loaded() -> bool {
    !cfg!(target_arch = "wasm32") || has_second_module()
}

/// Calls `code` if the second module has loaded.
pub fn run<T>(code: impl FnOnce() -> T) -> Option<T> {
    is_loaded().then(|| in_second_module(code))
}

/// Calls `code` when the second module arrives, which must not have happened yet. Calls keep their
/// order.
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

/// Adds a style sheet that is part of the second module. The page's policy allows no `<style>` element.
pub fn add_style(css: &str) {
    let sheet = StyleSheet::new();
    sheet.replace(css);
    adopt(&sheet);
}

/// Renders something that can appear later without a placeholder.
pub fn html(render: impl FnOnce() -> Html) -> Html {
    run(render).unwrap_or_default()
}

/// Renders the content of a panel, or says that it's loading.
pub fn panel(render: impl FnOnce() -> Html) -> Html {
    run(render).unwrap_or_else(loading)
}

fn loading() -> Html {
    html! { <p class="quiet placeholder">{ t!("web-loading") }</p> }
}

/// Returns whether the second module has loaded, and renders again when it does.
#[hook]
pub fn use_is_loaded() -> bool {
    let (update, loaded) = (use_force_update(), is_loaded());
    use_window_event_while(!loaded, LOADED_EVENT, move |_| update.force_update());
    // The event could have fired between this render and the effect that adds the listener.
    let update = use_force_update();
    use_effect_with(loaded, move |loaded| {
        if *loaded != is_loaded() {
            update.force_update();
        }
    });
    loaded
}
