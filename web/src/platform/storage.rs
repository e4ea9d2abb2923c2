//! Reads and writes settings in `localStorage`. Runs are in [`crate::runs::saved_runs`].
//!
//! Names get a prefix, because other sites can share the origin. Earlier releases used none, so a
//! read falls back to the bare name.

use web_sys::Storage;

use crate::platform::query;

/// Returns the value stored under `name`, or `None` if there is none or storage is unavailable.
pub fn get(name: &str) -> Option<String> {
    let key = prefixed(name);
    read(session_storage(), &key)
        .or_else(|| read(local_storage(), &key))
        .or_else(|| read(local_storage(), name))
}

/// Stores a value. Does nothing if storage is full or unavailable.
pub fn set(name: &str, value: &str) {
    write(local_storage(), name, value);
}

/// Stores a value that belongs to this tab's run. Other open tabs keep their own value, and a new
/// tab starts with this one.
pub fn set_for_tab(name: &str, value: &str) {
    write(session_storage(), name, value);
    set(name, value);
}

/// Removes a value that [`set`] has stored.
pub fn remove(name: &str) {
    if let Some(storage) = local_storage() {
        let _ = storage.remove_item(&prefixed(name));
    }
}

/// Returns a value that [`set_in_session`] has stored.
pub fn get_from_session(name: &str) -> Option<String> {
    read(session_storage(), &prefixed(name))
}

/// Stores a value that outlasts a reload, but that no other tab sees. Does nothing if storage is full.
pub fn set_in_session(name: &str, value: &str) {
    write(session_storage(), name, value);
}

fn read(storage: Option<Storage>, key: &str) -> Option<String> {
    storage?.get_item(key).ok()?
}

fn write(storage: Option<Storage>, name: &str, value: &str) {
    if let Some(storage) = storage {
        let _ = storage.set_item(&prefixed(name), value);
    }
}

fn prefixed(name: &str) -> String {
    format!("orrery:{name}")
}

/// Returns the storage that all tabs share.
pub fn local_storage() -> Option<Storage> {
    storage(false)
}

/// Returns the storage of this tab, which outlasts a reload.
pub fn session_storage() -> Option<Storage> {
    storage(true)
}

/// Returns `None` in an embedded figure, which must not share state with the full application.
fn storage(is_tab: bool) -> Option<Storage> {
    if query::is_figure() {
        return None;
    }

    let window = web_sys::window()?;
    let storage = if is_tab { window.session_storage() } else { window.local_storage() };
    storage.ok()?
}

/// Returns the value of a stored `key\nvalue` entry, if it has this key and the value isn't empty.
pub fn value_for(key: &str, entry: &str) -> Option<String> {
    let (stored_key, value) = entry.split_once('\n')?;
    (stored_key == key && !value.is_empty()).then(|| value.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_a_value_only_under_its_key() {
        assert_eq!(value_for("", "\n#1x"), Some("#1x".into()));
        assert_eq!(value_for("#lesson/a", "#lesson/a\n#1x"), Some("#1x".into()));
        assert_eq!(value_for("#lesson/b", "#lesson/a\n#1x"), None);
        assert_eq!(value_for("", ""), None);
    }
}
