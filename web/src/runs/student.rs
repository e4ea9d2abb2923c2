//! Identifies the student on a class link: by LMS account in a SCORM package, otherwise by the name
//! that they entered.

use crate::platform::storage;
use crate::runs::{lms, location, saved_runs};

/// Storage key of the last name that a student entered, stored together with its class link.
const STORAGE_KEY: &str = "pupil";

/// Returns the student's name for the open class link, or `None` if the page has to ask for it.
pub fn name() -> Option<String> {
    match lms::student() {
        Some(student) => Some(student.name),
        None => storage::value_for(&assignment(), &storage::get(STORAGE_KEY)?),
    }
}

/// Saves the name for the open class link. An empty name signs the student out.
pub fn set_name(name: &str) {
    storage::set(STORAGE_KEY, &format!("{}\n{name}", assignment()));
}

/// Returns the spelling under which this browser has saved a student's work, which may differ in case.
pub fn known_spelling(name: &str) -> String {
    let known = saved_runs::call("studentNamed", &[name.into()]);
    known.and_then(|known| known.0.as_string()).unwrap_or_else(|| name.to_owned())
}

/// Signs the student out. The page loads again, because its panels remember what was typed and
/// copied in them.
pub fn sign_out() {
    set_name("");
    // Reloading a page of the same origin can't fail.
    if let Some(window) = web_sys::window() {
        let _ = window.location().reload();
    }
}

/// Returns the URL fragment that the name is stored with, which all lessons of an assignment share.
pub fn assignment() -> String {
    let part = location::class_link().filter(|link| link.part().is_some());
    part.map_or_else(location::hash, |link| link.whole().to_string())
}

/// Returns the class link for which a name was last entered, and that name.
pub fn last_entered() -> Option<(String, String)> {
    let entry = storage::get(STORAGE_KEY)?;
    let (hash, name) = entry.split_once('\n').filter(|(_, name)| !name.is_empty())?;
    Some((hash.to_owned(), name.to_owned()))
}

/// Returns the identity under which the student's work is saved. In an LMS, each attempt has its own.
pub fn owner() -> String {
    match lms::student() {
        Some(student) if student.attempt.is_empty() => format!("id:{}", student.id),
        Some(student) => format!("attempt:{} id:{}", student.attempt, student.id),
        None => owner_named(&name().unwrap_or_default()),
    }
}

/// Returns the identity of a student who is known only by name.
pub fn owner_named(name: &str) -> String {
    format!("name:{name}")
}
