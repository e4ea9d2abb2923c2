//! Access to JavaScript objects that have no typed binding.

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// Reads a property. Returns `undefined` if it's missing or belongs to another origin.
pub fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Reads a global variable, such as those that the scripts in `web/loader/` define.
pub fn global(name: &str) -> JsValue {
    property(&js_sys::global(), name)
}

/// Reads a property that is a function.
pub fn method(object: &JsValue, name: &str) -> Option<Function> {
    property(object, name).dyn_into().ok()
}

/// Reads a global variable that is a function.
pub fn global_function(name: &str) -> Option<Function> {
    global(name).dyn_into().ok()
}
