//! The saved runs in IndexedDB, which `web/storage/runs.js` manages.
//!
//! An embedded figure doesn't load that module, so it finds and saves nothing.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// A saved run. Its fields are documented in `runs.js`.
pub struct SavedRun(JsValue);

impl SavedRun {
    /// Returns a text field.
    pub fn text(&self, name: &str) -> String {
        field(&self.0, name).as_string().unwrap_or_default()
    }

    /// Returns a numeric field.
    pub fn number(&self, name: &str) -> f64 {
        field(&self.0, name).as_f64().unwrap_or_default()
    }

    /// Returns whether another run has taken over its URL.
    pub fn is_replaced(&self) -> bool {
        field(&self.0, "isReplaced").is_truthy()
    }
}

/// Calls a function of `runs.js`, and returns its result unless that is falsy.
pub fn call(name: &str, args: &[JsValue]) -> Option<SavedRun> {
    let function: Function =
        field(&field(&js_sys::global(), "orreryRuns"), name).dyn_into().ok()?;
    let result = function.apply(&JsValue::NULL, &args.iter().collect()).ok()?;
    result.is_truthy().then_some(SavedRun(result))
}

/// Returns the run that this tab has open, which may not be saved yet.
pub fn current() -> Option<SavedRun> {
    call("current", &[])
}

/// Lists the runs that can be reopened from the URL and student `key`, newest first.
pub fn list(key: &str) -> Vec<SavedRun> {
    let all = call("list", &[key.into()]).map(|all| all.0.unchecked_into::<Array>());
    all.iter().flat_map(Array::iter).map(SavedRun).collect()
}

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
