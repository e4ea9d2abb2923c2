//! Access to JavaScript objects that have no typed binding.

use js_sys::Reflect;
use wasm_bindgen::JsValue;

/// Reads a property. Returns `undefined` if it's missing or belongs to another origin.
pub fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
