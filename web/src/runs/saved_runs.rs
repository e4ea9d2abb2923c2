//! The saved runs in IndexedDB, which `web/storage/runs.js` manages.
//!
//! An embedded figure doesn't load that module, so it finds and saves nothing.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

use crate::platform::js::{global, method, property};
use crate::runs::saving_state::{SavingState, UnsavedRun, WriteStatus};

/// An object from `web/storage/`, such as a saved run. The JSDoc types there document its fields.
pub struct JsRecord(pub JsValue);

impl JsRecord {
    /// Returns a text field.
    pub fn text(&self, name: &str) -> String {
        property(&self.0, name).as_string().unwrap_or_default()
    }

    /// Returns a numeric field.
    pub fn number(&self, name: &str) -> f64 {
        property(&self.0, name).as_f64().unwrap_or_default()
    }

    /// Returns a boolean field.
    pub fn flag(&self, name: &str) -> bool {
        property(&self.0, name).is_truthy()
    }
}

/// Calls a function of `runs.js`, and returns its result unless that is falsy.
pub fn call(name: &str, args: &[JsValue]) -> Option<JsRecord> {
    let function = method(&global("orreryRuns"), name)?;
    let result = function.apply(&JsValue::NULL, &args.iter().collect()).ok()?;
    result.is_truthy().then_some(JsRecord(result))
}

/// Returns the run that this tab has open, which may not be saved yet.
pub fn current() -> Option<JsRecord> {
    call("current", &[])
}

/// Returns which runs have unsaved changes.
pub fn saving_state() -> SavingState {
    let Some(state) = call("savingState", &[]) else { return SavingState::default() };
    let unsaved_run = |run: JsRecord| UnsavedRun {
        id: run.text("id"),
        status: match run.text("status").as_str() {
            "pending" => WriteStatus::Pending,
            "stalled" => WriteStatus::Stalled,
            _ => WriteStatus::Failed,
        },
        is_open: run.flag("isOpen"),
        is_downloaded: run.flag("isDownloaded"),
    };

    let runs: Array = property(&state.0, "unsaved").unchecked_into();
    SavingState {
        unsaved: runs.iter().map(JsRecord).map(unsaved_run).collect(),
        is_unavailable: state.flag("isUnavailable"),
    }
}

/// Lists the runs that can be reopened from the URL and student `key`, newest first.
pub fn list(key: &str) -> Vec<JsRecord> {
    let all = call("list", &[key.into()]).map(|all| all.0.unchecked_into::<Array>());
    all.iter().flat_map(Array::iter).map(JsRecord).collect()
}
