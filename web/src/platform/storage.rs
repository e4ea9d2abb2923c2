//! Reads and writes settings in `localStorage`. Runs are in [`crate::runs::saved_runs`].
//!
//! Names get a prefix, because other sites can share the origin. Earlier releases used none, so a
//! read falls back to the bare name.

use web_sys::Storage;

use crate::platform::query;

/// Returns the value stored under `name`, or `None` if there is none or storage is unavailable.
pub fn get(name: &str) -> Option<String> {
    let read = |is_tab, name: &str| storage(is_tab)?.get_item(name).ok().flatten();
    let prefixed = prefixed(name);
    read(true, &prefixed).or_else(|| read(false, &prefixed)).or_else(|| read(false, name))
}

/// Stores a value. Does nothing if storage is full or unavailable.
pub fn set(name: &str, value: &str) {
    write(false, name, value);
}

/// Stores a value that belongs to this tab's run. Other open tabs keep their own value, and a new
/// tab starts with this one.
pub fn set_for_tab(name: &str, value: &str) {
    write(true, name, value);
    set(name, value);
}

/// Removes a value that [`set`] has stored.
pub fn remove(name: &str) {
    if let Some(storage) = storage(false) {
        let _ = storage.remove_item(&prefixed(name));
    }
}

fn write(is_tab: bool, name: &str, value: &str) {
    if let Some(storage) = storage(is_tab) {
        let _ = storage.set_item(&prefixed(name), value);
    }
}

fn prefixed(name: &str) -> String {
    format!("orrery:{name}")
}

/// Returns `None` in an embedded figure, which must not share state with the full application.
pub fn storage(is_tab: bool) -> Option<Storage> {
    if query::is_figure() {
        return None;
    }
    let window = web_sys::window()?;
    if is_tab { window.session_storage() } else { window.local_storage() }.ok().flatten()
}

/// Returns the value of a stored `key\nvalue` entry if its key is `hash` and the value isn't empty.
pub fn value_for(hash: &str, kept: &str) -> Option<String> {
    let (of, fragment) = kept.split_once('\n')?;
    (of == hash && !fragment.is_empty()).then(|| fragment.to_owned())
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
