//! Saves runs in local storage as share links, and restores them after a reload or navigation.
//!
//! It stores the main page's run, the runs of the most recently opened lessons and links, and the
//! run that a new cluster last replaced. A lesson's URL only ever holds that lesson's run: any
//! other cluster opened there gets a new `#own/` URL.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Command, LessonCommand, RecordCommand, Start, TimeCommand};
use wasm_bindgen::JsValue;

use crate::connection::start_from_url;
use crate::panel::class;
use crate::query::is_figure;
use crate::{lms, storage, student};

/// The debounce delay between the last user action and saving.
const DEBOUNCE_MS: u32 = 1_200;
/// The longest link that is saved. Local storage holds only a few megabytes, and longer links
/// couldn't be opened.
const LENGTH_MAX: usize = 200_000;
/// Storage key of the newest run of a lesson or link. Older runs have the suffix `-2`, `-3` and so
/// on.
const LINK_RUN_KEY: &str = "run-of-link";
/// Storage key of the terminal output that belongs to the most recent lesson or link.
pub const TERMINAL_OF_LINK: &str = "terminal-of-link";
/// The maximum number of saved lesson and link runs. It fits all lessons, incidents and one exam.
const LINKS_MAX: usize = 120;
/// The maximum total length of those runs.
const ALL_LENGTH_MAX: usize = 1_000_000;
/// The URL fragment prefix of a lesson.
pub const LESSON: &str = "#lesson/";
/// The URL fragment prefix of a cluster that the user created while a lesson's URL was open. A
/// number follows it.
pub const OWN: &str = "#own/";
/// Storage key of the previous run, saved when a new run replaces it at the same URL.
const BEFORE: &str = "run-before";
/// Storage key of the replaced run on a class link, saved together with its [`key`].
const BEFORE_OF_STUDENT: &str = "run-before-of-student";
/// Storage key that is set once [`migrate`] has assigned the runs of older releases to students.
const MIGRATED: &str = "runs-by-student";
/// Separates the URL fragment from the student in a [`key`]. URLs never contain a tab.
const OWNER_SEPARATOR: char = '\t';

/// Where a run is saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SaveSlot {
    /// Under this [`key`], which starts with the run's URL fragment.
    Address(String),
    /// In the slot for a run that was replaced at the same URL.
    Before,
}

/// Saves the current run whenever the user changes it.
#[derive(Clone, Default)]
pub struct Autosave(Rc<RefCell<State>>);

#[derive(Default)]
struct State {
    timer: Option<Timeout>,
    /// The [`key`] of the current run.
    address: String,
    /// Whether the run has changes worth saving.
    has_changes: bool,
    /// Whether the next run needs a new `#own/` URL.
    needs_new_url: bool,
    /// Where to save each link that was requested from the worker, in request order.
    pending: VecDeque<SaveSlot>,
    /// The key of the run that is being replaced, if it has changes.
    replaced: Option<String>,
    /// Whether saving is suspended because another user's cluster is being viewed.
    is_suspended: bool,
    /// Whether the simulator crashed.
    stopped: bool,
    /// Whether the student has been warned that the run is too large to save in the LMS.
    lms_warned: bool,
}

impl Autosave {
    /// Resets the state for a new worker. Set `resumed` if it restores a saved run.
    pub fn begin(&self, resumed: bool) {
        if self.is_suspended() {
            return;
        }
        let address = key();
        *self.0.borrow_mut() = State { address, has_changes: resumed, ..State::default() };
    }

    /// Suspends saving while another user's cluster is viewed. A pending save is requested
    /// immediately.
    pub fn suspend(&self, ask: impl FnOnce()) {
        let mut state = self.0.borrow_mut();
        if state.timer.take().is_some() {
            let address = SaveSlot::Address(state.address.clone());
            state.pending.push_back(address);
            ask();
        }
        state.is_suspended = true;
    }

    /// Resumes saving after returning to the user's own cluster.
    pub fn wake(&self) {
        self.0.borrow_mut().is_suspended = false;
    }

    /// Returns whether saving is suspended.
    pub fn is_suspended(&self) -> bool {
        self.0.borrow().is_suspended
    }

    /// Inspects a command before it goes to the worker, and calls `ask` to request a link when the
    /// run needs saving: after a delay if the command changes the cluster, or immediately if it
    /// replaces it. Returns where a replaced run is saved.
    pub fn heard(&self, command: &Command, ask: impl Fn() + 'static) -> Option<SaveSlot> {
        if self.is_suspended() {
            return None;
        }
        let is_file = |yaml: &str| yaml.contains("apiVersion: orrery.dev/");
        let left = match command {
            Command::Boot { start } => {
                let resumes = saved_run().map(Start::Share).as_ref() == Some(start);
                // Pressing Back quickly fires several `hashchange` events that all see the final
                // URL.
                if resumes && self.0.borrow().address == key() {
                    return None;
                }
                return self.leave(&ask, !resumes && *start != start_from_url());
            }
            Command::Record(RecordCommand::Write { .. }) => self.leave(&ask, true),
            Command::Apply { yaml } if is_file(yaml) => self.leave(&ask, true),
            Command::Lesson(LessonCommand::Anew) => self.leave(&ask, false),
            Command::Lesson(LessonCommand::Start(_)) => self.leave(&ask, true),
            Command::Lesson(LessonCommand::Leave | LessonCommand::Return)
            | Command::Record(RecordCommand::Revise(_)) => {
                self.progressed(ask);
                return None;
            }
            // Save immediately, because the user could reload right after answering.
            Command::Lesson(_) | Command::Record(_) => {
                self.save_after(0, ask);
                return None;
            }
            Command::Apply { .. }
            | Command::Terminal(_)
            | Command::Fault(_)
            | Command::Browser(protocol::BrowserCommand::Open(_))
            | Command::Time(TimeCommand::Undo | TimeCommand::Redo | TimeCommand::Switch(_)) => None,
            _ => return None,
        };
        self.changed(ask);
        left
    }

    /// Marks the run as changed, and calls `ask` to request a link once the user is idle.
    pub fn changed(&self, ask: impl FnOnce() + 'static) {
        self.save_after(DEBOUNCE_MS, ask);
    }

    /// Saves the run immediately after it has progressed, if the user has worked on it.
    pub fn progressed(&self, ask: impl FnOnce() + 'static) {
        if self.0.borrow().has_changes && !self.is_suspended() {
            self.save_after(0, ask);
        }
    }

    fn save_after(&self, ms: u32, ask: impl FnOnce() + 'static) {
        let shared = self.0.clone();
        let mut state = self.0.borrow_mut();
        state.has_changes = true;
        // Replacing the timer cancels any pending save.
        state.timer = Some(Timeout::new(ms, move || {
            let mut state = shared.borrow_mut();
            // A run that is waiting for its new URL is saved once it has it.
            if !state.needs_new_url {
                let address = SaveSlot::Address(state.address.clone());
                state.pending.push_back(address);
                ask();
            }
        }));
    }

    /// Saves the current run before it's replaced. `is_other` is true if the next run differs from
    /// the one in the URL.
    fn leave(&self, ask: &impl Fn(), is_other: bool) -> Option<SaveSlot> {
        let mut state = self.0.borrow_mut();
        let (before, now) = (std::mem::replace(&mut state.address, key()), key());
        // Never offer to restore a different student's run.
        let is_other_student = before != now && fragment_of(&before) == fragment_of(&now);
        state.timer = None;
        state.needs_new_url = is_other && now.starts_with(LESSON) && !is_figure();
        let has_changes = std::mem::take(&mut state.has_changes);
        state.replaced = has_changes.then(|| before.clone());
        let left = if before == now && !state.needs_new_url {
            SaveSlot::Before
        } else {
            SaveSlot::Address(before)
        };
        if has_changes {
            state.pending.push_back(left.clone());
            ask();
        }
        if left == SaveSlot::Before {
            forget();
        }
        // A run restored from storage already counts as changed.
        state.has_changes = self::saved_run().is_some();
        (has_changes && !is_other_student).then_some(left)
    }

    /// Handles the start of a new cluster. If it needs its own URL, assigns one and calls `ask` to
    /// save it there.
    pub fn ready(&self, ask: impl FnOnce() + 'static) {
        self.0.borrow_mut().replaced = None;
        if std::mem::take(&mut self.0.borrow_mut().needs_new_url) {
            let number = storage::get("own").and_then(|last| last.parse::<u32>().ok()).unwrap_or(0);
            let number = number.wrapping_add(1).to_string();
            storage::set("own", &number);
            let history = web_sys::window().and_then(|window| window.history().ok());
            let address = format!("{OWN}{number}");
            // `pushState` fires no `hashchange` event. If the browser rejects it, the old URL
            // stays.
            let _ = history.map(|all| all.push_state_with_url(&JsValue::NULL, "", Some(&address)));
            self.0.borrow_mut().address = key();
            self.changed(ask);
        }
    }

    /// Handles a replacement that failed to open: the current run continues and is saved again.
    pub fn refused(&self, ask: impl FnOnce()) {
        let mut state = self.0.borrow_mut();
        state.needs_new_url = false;
        if let Some(address) = state.replaced.take().filter(|_| !state.is_suspended) {
            state.has_changes = true;
            state.pending.push_back(SaveSlot::Address(address));
            ask();
        }
    }

    /// Records a crash. The run saved before the crash is left intact.
    pub fn stopped(&self) {
        let mut state = self.0.borrow_mut();
        state.stopped = !state.is_suspended;
    }

    /// Deletes the saved run if it crashed the simulator and the user chose to start fresh.
    pub fn discard_crashed(&self) {
        if self.0.borrow().stopped {
            forget();
        }
    }

    /// Saves a share link that the worker was asked for. Returns a warning for the user if the link
    /// is too long for local storage or, the first time only, for the LMS.
    pub fn keep(&self, fragment: &str) -> Result<(), &'static str> {
        let Some(left) = self.0.borrow_mut().pending.pop_front() else { return Ok(()) };
        if fragment.len() > LENGTH_MAX {
            return Err(t!("web-notice-too-long"));
        }
        let is_assigned = class::link().is_some();
        let lms_full = is_assigned && left == SaveSlot::Address(key()) && !lms::save_run(fragment);
        match left {
            SaveSlot::Before if is_assigned => {
                storage::set(BEFORE_OF_STUDENT, &format!("{}\n{fragment}", key()))
            }
            SaveSlot::Before => storage::set(BEFORE, fragment),
            SaveSlot::Address(hash) if hash.is_empty() => {
                storage::set("run", &format!("\n{fragment}"))
            }
            SaveSlot::Address(hash) => {
                let all: Vec<String> =
                    storage_keys(&hash).map_while(|name| storage::get(&name)).collect();
                let (before, mut all) = (all.len(), insert_run(all, &hash, fragment));
                all.resize(all.len().max(before), String::new());
                storage_keys(&hash).zip(all).for_each(|(name, run)| storage::set(&name, &run));
            }
        }
        if lms_full && !std::mem::replace(&mut self.0.borrow_mut().lms_warned, true) {
            return Err(t!("web-notice-too-long-for-lms"));
        }
        Ok(())
    }
}

/// Returns the saved run for the current URL and student, from the LMS if its copy is newer.
pub fn saved_run() -> Option<String> {
    let local = find(&key());
    match class::link().and_then(|_| lms::saved_run()) {
        Some(saved) if saved.is_newer || local.is_none() => Some(saved.fragment),
        _ => local,
    }
}

/// Returns the run in local storage that was saved under `key`.
fn find(key: &str) -> Option<String> {
    storage_keys(key).find_map(|name| of(key, &storage::get(&name)?))
}

/// Returns the key under which the current run is saved: the URL fragment, followed on a class link
/// by the student, so that students who share a browser profile never get each other's work.
pub fn key() -> String {
    match class::link() {
        Some(_) => student_key(&hash(), &student::owner()),
        None => hash(),
    }
}

fn student_key(hash: &str, owner: &str) -> String {
    // A line break ends the key in a stored entry.
    format!("{hash}{OWNER_SEPARATOR}{}", owner.replace('\n', " "))
}

/// Returns the URL fragment of a [`key`].
fn fragment_of(key: &str) -> &str {
    key.split_once(OWNER_SEPARATOR).map_or(key, |(hash, _)| hash)
}

/// Migrates class runs from older releases, which saved them per URL instead of per student. Call
/// it before anything reads a saved run.
///
/// Those releases stored one name, for the class link that was opened last. That link's run is
/// assigned to that name, and all others stay [`unclaimed`]. An LMS student gets the run saved
/// under their name only if the LMS has an earlier attempt by them, because names aren't unique.
pub fn migrate() {
    if storage::get(MIGRATED).is_none() {
        if let Some((hash, name)) = student::last_entered() {
            rekey(&hash, &student_key(&hash, &student::owner_named(&name)));
        }
        storage::set(MIGRATED, "true");
    }
    if let Some(student) = lms::student().filter(|student| student.is_returning)
        && saved_run().is_none()
    {
        rekey(&student_key(&hash(), &student::owner_named(&student.name)), &key());
    }
}

/// Moves the run and the terminal output saved under the key `from` to the key `to`.
fn rekey(from: &str, to: &str) {
    for name in storage_keys(from).chain([TERMINAL_OF_LINK.to_owned()]) {
        if let Some(value) = storage::get(&name).and_then(|entry| of(from, &entry)) {
            storage::set(&name, &format!("{to}\n{value}"));
        }
    }
}

/// Returns the run that an older release saved for the open class link, if its student is unknown.
pub fn unclaimed() -> Option<String> {
    class::link().and_then(|_| find(&hash()))
}

/// Returns the run that was last replaced by another one.
pub fn before() -> Option<String> {
    if class::link().is_some() {
        return of(&key(), &storage::get(BEFORE_OF_STUDENT)?);
    }
    storage::get(BEFORE).filter(|fragment| !fragment.is_empty())
}

/// Deletes the saved run for the current URL and student.
pub fn forget() {
    if class::link().is_some() {
        lms::save_run("");
    }
    forget_at(&key());
}

/// Deletes the run in local storage that was saved under the [`key`] `hash`.
pub fn forget_at(hash: &str) {
    let has_run = |name: &String| storage::get(name).is_some_and(|kept| of(hash, &kept).is_some());
    storage_keys(hash).filter(has_run).for_each(|name| storage::set(&name, ""));
}

/// Navigates to a URL fragment or [`key`], which restores the run saved there.
pub fn go(hash: &str) {
    let location = web_sys::window().map(|window| window.location());
    // The `hashchange` handler opens the run. Setting the fragment can't fail.
    let _ = location.map(|location| location.set_hash(fragment_of(hash)));
}

/// Returns the storage keys that can hold the run of a URL fragment.
fn storage_keys(hash: &str) -> impl Iterator<Item = String> {
    let (first, count) = if hash.is_empty() { ("run", 1) } else { (LINK_RUN_KEY, LINKS_MAX) };
    std::iter::once(first.to_owned()).chain((2..=count).map(move |at| format!("{first}-{at}")))
}

/// Returns the value of a stored `key\nvalue` entry if its key is `hash` and the value isn't empty.
pub fn of(hash: &str, kept: &str) -> Option<String> {
    let (of, fragment) = kept.split_once('\n')?;
    (of == hash && !fragment.is_empty()).then(|| fragment.to_owned())
}

/// Puts a run first in the list, replacing the one with the same key. Drops the oldest runs that
/// exceed the size limit.
fn insert_run(all: Vec<String>, hash: &str, fragment: &str) -> Vec<String> {
    let others = all.into_iter().filter(|kept| !kept.is_empty() && of(hash, kept).is_none());
    let mut length = 0;
    let fits = |kept: &String| {
        length += kept.len();
        length <= ALL_LENGTH_MAX
    };
    std::iter::once(format!("{hash}\n{fragment}")).chain(others).take_while(fits).collect()
}

/// Returns the URL fragment including `#`, or an empty string if there is none.
pub fn hash() -> String {
    let location = web_sys::window().map(|window| window.location());
    let hash = location.and_then(|location| location.hash().ok()).unwrap_or_default();
    if hash == "#" { String::new() } else { hash }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_a_run_only_under_its_key() {
        assert_eq!(of("", "\n#1x"), Some("#1x".into()));
        assert_eq!(of("#lesson/a", "#lesson/a\n#1x"), Some("#1x".into()));
        assert_eq!(of("#lesson/b", "#lesson/a\n#1x"), None);
        assert_eq!(of("", ""), None);
    }
    #[test]
    fn students_on_the_same_class_link_have_separate_runs() {
        let [anna, ben] = ["id:1", "id:2"].map(|owner| student_key("#class/lesson/a", owner));
        let all = insert_run(insert_run(Vec::new(), &anna, "#1"), &ben, "#2");
        let saved = |key: &str| all.iter().find_map(|entry| of(key, entry));
        assert_eq!((saved(&anna), saved(&ben)), (Some("#1".into()), Some("#2".into())));
        assert_eq!(saved("#class/lesson/a"), None);
        assert_eq!(fragment_of(&anna), "#class/lesson/a");
    }
    #[test]
    fn saving_a_run_keeps_the_others() {
        let all = insert_run(vec!["#a\n#1".into(), String::new(), "#b\n#2".into()], "#b", "#3");
        assert_eq!(all, ["#b\n#3", "#a\n#1"]);
        assert_eq!(insert_run(all, "#c", "#4"), ["#c\n#4", "#b\n#3", "#a\n#1"]);
    }
    #[test]
    fn evicts_oldest_runs_and_keeps_storage_keys() {
        let long = "x".repeat(LENGTH_MAX);
        let all = (0..9).fold(Vec::new(), |all, at| insert_run(all, &format!("#{at}"), &long));
        assert_eq!(all.iter().map(|kept| &kept[..2]).collect::<Vec<_>>(), ["#8", "#7", "#6", "#5"]);
        assert_eq!(
            storage_keys("#a").take(2).collect::<Vec<_>>(),
            ["run-of-link", "run-of-link-2"]
        );
        assert_eq!(storage_keys("").collect::<Vec<_>>(), ["run"]);
    }
}
