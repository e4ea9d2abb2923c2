//! Gives each run a URL and a storage key, and decides which saved run a URL restores.
//!
//! A lesson's URL only ever holds that lesson's run: any other cluster opened there gets a new
//! `#own/` URL.

use std::cell::RefCell;

use protocol::{Address, FROM, SCENE, Start};

use crate::platform::query::is_figure;
use crate::platform::storage::{self, value_for};
use crate::runs::lms;
use crate::runs::location::{self, DRAFT, LESSON, OWN, hash};
use crate::runs::saved_runs::{self, call};
use crate::runs::start::start_from_url;
use crate::runs::student::{self, assignment};

/// Where earlier releases stored the terminal output of the most recent lesson or link.
pub const TERMINAL_OF_LINK: &str = "terminal-of-link";
/// Storage key that is set once [`migrate`] has assigned the runs of older releases to students.
const MIGRATED: &str = "runs-by-student";
/// Separates the URL fragment from the student in a [`key`]. URLs never contain a tab.
const OWNER_SEPARATOR: char = '\t';

thread_local! {
    /// The results of [`unused_fragment`]. Such a run isn't saved until the user changes it.
    static GIVEN_OUT: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// A run that is about to replace the current one.
#[derive(Default)]
pub struct NextRun {
    /// The [`key`] under which it will be saved.
    pub key: String,
    /// Whether it's the saved run of `key`.
    pub is_resumed: bool,
    /// Whether it's neither that nor the run that the URL names.
    pub is_other: bool,
    /// Whether the user has already sent it a command.
    pub is_edited: bool,
}

impl NextRun {
    /// Assigns the storage key of a run that has opened, and updates the URL. `is_latest` is false if
    /// the user has navigated since, in which case the URL doesn't change.
    pub fn choose_address(&mut self, is_latest: bool) {
        let is_taken =
            [LESSON, FROM, DRAFT, SCENE].iter().any(|prefix| self.key.starts_with(prefix));
        if self.is_other && is_taken {
            self.key = unused_fragment();
        }
        let address = Address::of_run(fragment_of(&self.key));
        if !is_latest || (address.run == hash() && !self.is_other) {
            return;
        }

        if self.key.starts_with(FROM) {
            location::replace(&address);
            // The browser may have percent-encoded it.
            self.key = hash();
        } else if self.is_other || self.key.starts_with(DRAFT) {
            location::push(&address);
        }
    }
}

/// Returns a URL fragment that no saved run has.
pub fn unused_fragment() -> String {
    let number = storage::get("own").and_then(|last| last.parse::<u32>().ok()).unwrap_or(0);
    let number = number.wrapping_add(1).to_string();
    storage::set("own", &number);

    let fragment = format!("{OWN}{number}");
    GIVEN_OUT.with_borrow_mut(|fragments| fragments.push(fragment.clone()));
    fragment
}

/// Describes the run that `start` opens at the current URL.
pub fn next_run(start: &Start) -> NextRun {
    let is_resumed = saved_run().map(Start::Share).as_ref() == Some(start);
    let is_other = !is_resumed && *start != start_from_url();
    NextRun { key: key(), is_resumed, is_other, is_edited: false }
}

/// Returns the saved run for the current URL and student, from the LMS if its copy is newer.
pub fn saved_run() -> Option<String> {
    let local = find_whole(&key());
    match location::class_link().and_then(|_| lms::saved_run()) {
        Some(saved) if saved.is_newer || local.is_none() => Some(saved.text),
        _ => local,
    }
}

/// Returns the current branch of the run saved under a [`key`], as a submission has it.
pub fn find(key: &str) -> Option<String> {
    find_whole(key).map(|text| protocol::current_branch(&text))
}

fn find_whole(key: &str) -> Option<String> {
    Some(call("find", &[key.into()])?.text("text"))
}

/// Returns whether the running cluster belongs to this [`key`]. It doesn't if the URL failed to open.
pub fn is_open(key: &str) -> bool {
    saved_runs::current().is_some_and(|run| run.text("key") == key)
}

/// Returns whether the URL has a number of a user's own run that this tab didn't give out. Without a
/// saved run, it was probably copied from another browser's address bar.
pub fn names_unknown_run() -> bool {
    let is_given_out = GIVEN_OUT.with_borrow(|fragments| fragments.contains(&hash()));
    hash().starts_with(OWN) && !is_given_out && !is_figure() && !is_open(&key())
}

/// Returns the URL fragment of the running cluster. An embedded figure has none.
pub fn current_run() -> Option<String> {
    saved_runs::current().map(|run| fragment_of(&run.text("key")).to_owned())
}

/// If the URL names a file to download, returns its address and changes the fragment to `instead`
/// until the file has opened.
pub fn take_address(instead: &str) -> Option<String> {
    let address = hash().strip_prefix(FROM)?.to_owned();
    if is_figure() {
        return None;
    }

    location::replace(&Address::of_run(instead));
    Some(address)
}

/// Returns the [`key`] of a new draft of the lesson editor.
pub fn new_draft_key() -> String {
    format!("{DRAFT}{}", js_sys::Date::now() as u64)
}

/// Returns the key under which the current run is saved: the URL fragment, followed on a class link
/// by the student, so that students who share a browser profile never get each other's work.
pub fn key() -> String {
    key_at(hash())
}

/// Returns the [`key`] of another URL fragment, for the current student.
pub fn key_at(fragment: String) -> String {
    match protocol::ClassLink::parse(&fragment) {
        Some(_) => student_key(&fragment, &student::owner()),
        None => fragment,
    }
}

fn student_key(hash: &str, owner: &str) -> String {
    // A line break ends the key in a stored entry.
    format!("{hash}{OWNER_SEPARATOR}{}", owner.replace('\n', " "))
}

/// Returns the URL fragment of a [`key`].
pub fn fragment_of(key: &str) -> &str {
    key.split_once(OWNER_SEPARATOR).map_or(key, |(hash, _)| hash)
}

/// Migrates class runs from older releases, which saved them per URL instead of per student. Call
/// it before anything reads a saved run.
///
/// Those releases stored one name, for the class link that was opened last. That link's run is
/// assigned to that name, and all others stay [`unclaimed`]. An LMS student gets the run saved
/// under their name only if they continue an attempt from back then, because names aren't unique.
pub fn migrate() {
    if storage::get(MIGRATED).is_none() {
        if let Some((hash, name)) = student::last_entered() {
            rekey(&hash, &student_key(&hash, &student::owner_named(&name)));
        }
        storage::set(MIGRATED, "true");
    }
    if let Some(student) = lms::student().filter(|student| student.attempt.is_empty())
        && saved_run().is_none()
    {
        rekey(&student_key(&hash(), &student::owner_named(&student.name)), &key());
    }
}

/// Moves the run and the terminal output saved under the key `from` to the key `to`.
fn rekey(from: &str, to: &str) {
    call("rekey", &[from.into(), to.into()]);
    if let Some(output) = storage::get(TERMINAL_OF_LINK).and_then(|entry| value_for(from, &entry)) {
        storage::set(TERMINAL_OF_LINK, &format!("{to}\n{output}"));
    }
}

/// Returns the run that an older release saved for the open class link, if its student is unknown.
pub fn unclaimed() -> Option<String> {
    location::class_link().and_then(|_| find(&hash()))
}

/// Returns the ID of the cluster that the user changed last, if they have come to the plain address
/// and it has another one. Lessons don't count, because their list shows the progress.
pub fn latest_elsewhere() -> Option<String> {
    if !hash().is_empty() || is_open("") {
        return None;
    }

    let runs = saved_runs::list("");
    let latest = runs.iter().find(|run| !run.text("key").starts_with(LESSON))?;
    (!latest.text("key").is_empty()).then(|| latest.text("id"))
}

/// Makes the [`key`] open from the start next time. Its saved run stays in All clusters.
pub fn forget_at(key: &str) {
    call("detach", &[key.into()]);
}

/// Identifies the student and their assignment. Returns `None` outside a class link.
pub fn student_scope() -> Option<String> {
    location::class_link().map(|_| key_at(assignment()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn students_on_the_same_class_link_have_separate_keys() {
        let [anna, ben] = ["id:1", "id:2"].map(|owner| student_key("#class/lesson/a", owner));
        assert_ne!(anna, ben);
        assert_eq!(fragment_of(&anna), "#class/lesson/a");
    }
}
