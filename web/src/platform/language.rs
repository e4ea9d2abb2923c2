//! The interface language: loading its Fluent catalogs, switching to it and saving the choice.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::platform::dom::root_element;
use crate::platform::js::{global_function, method};
use crate::platform::storage;

/// Each language's code and its name in that language. English, which is compiled in, has no code.
pub const LANGUAGES: [(&str, &str); 2] = [("", "English"), ("de", "Deutsch")];

const STORAGE_KEY: &str = "language";

thread_local! {
    static CATALOGS: RefCell<Rc<str>> = RefCell::default();
    /// Counts calls of [`switch`], so that a slow download can't override a later choice.
    static REQUEST: Cell<u32> = const { Cell::new(0) };
}

/// Returns the code of the language that the user chose earlier, unless it's English.
pub fn saved() -> Option<String> {
    storage::get(STORAGE_KEY).filter(|code| !code.is_empty())
}

/// Returns the concatenated catalogs of the current language. Empty for English.
pub fn catalogs() -> Rc<str> {
    CATALOGS.with_borrow(Rc::clone)
}

/// Downloads a language, switches to it and saves the choice, then calls `done` with its code.
///
/// If the download fails, switches to English and calls `done` with `None`. The saved choice is
/// then left as it was.
pub fn switch(code: AttrValue, done: Callback<Option<AttrValue>>) {
    let request = REQUEST.get() + 1;
    REQUEST.set(request);

    let requested = code.clone();
    let finish = Callback::from(move |catalogs: Option<String>| {
        if REQUEST.get() != request {
            return;
        }
        match &catalogs {
            Some(catalogs) => {
                storage::set(STORAGE_KEY, &code);
                activate(&code, catalogs);
            }
            None => activate("", ""),
        }
        done.emit(catalogs.map(|_| code.clone()));
    });

    if requested.is_empty() {
        finish.emit(Some(String::new()));
    } else if download(&requested, finish.clone()).is_none() {
        finish.emit(None);
    }
}

/// Calls `orreryLoadLanguage`, which `web/loader/start.js` defines. Returns `None` if that call fails.
fn download(code: &str, finish: Callback<Option<String>>) -> Option<JsValue> {
    let load = global_function("orreryLoadLanguage")?;
    let promise = load.call1(&JsValue::NULL, &code.into()).ok()?;

    let failed = finish.clone();
    let on_loaded = Closure::once_into_js(move |text: JsValue| finish.emit(text.as_string()));
    let on_failed = Closure::once_into_js(move |_: JsValue| failed.emit(None));
    method(&promise, "then")?.call2(&promise, &on_loaded, &on_failed).ok()
}

fn activate(code: &str, catalogs: &str) {
    if *CATALOGS.replace(catalogs.into()) != *catalogs {
        i18n::set_translation(catalogs);
    }
    if let Some(root) = root_element() {
        // Fails only for an invalid attribute name.
        let _ = root.set_attribute("lang", tag(code));
    }
}

/// Returns the value of the `lang` attribute for a language code.
pub fn tag(code: &str) -> &str {
    if code.is_empty() { "en" } else { code }
}
