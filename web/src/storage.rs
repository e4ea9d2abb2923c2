//! Reads and writes `localStorage`, which holds settings and saved work between visits.

use crate::query;

/// Returns the value stored under `name`, or `None` if there is none or storage is unavailable.
pub fn get(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Stores a value. Does nothing if storage is full or unavailable.
pub fn set(name: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(name, value);
    }
}

/// Returns `None` in an embedded figure, which must not share state with the full application.
fn storage() -> Option<web_sys::Storage> {
    if query::is_figure() {
        return None;
    }
    web_sys::window()?.local_storage().ok().flatten()
}
