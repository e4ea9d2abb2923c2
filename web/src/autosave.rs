//! Decides when the current run is saved, and which saved run a URL restores.
//!
//! The worker answers in order, so a serialized run belongs to the cluster whose `Ready` message
//! came last. A lesson's URL only ever holds that lesson's run: any other cluster opened there gets
//! a new `#own/` URL.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{
    Address, AuthorCommand, Command, FROM, LessonCommand, Micros, Mode, SCENE, SceneAddress, Start,
    TimeCommand,
};
use yew::Callback;

use crate::connection::start_from_url;
use crate::page::{Action, Bus, DialogAction, SimulatorAction};
use crate::panel::class;
use crate::query::is_figure;
use crate::saved_runs::{self, JsRecord, call};
use crate::{lms, navigation, storage, student};

/// The longest delay between a user action and saving. Later actions don't extend it.
const DELAY_MS: u32 = 400;
/// Where earlier releases stored the terminal output of the most recent lesson or link.
pub const TERMINAL_OF_LINK: &str = "terminal-of-link";
/// The URL fragment prefix of a lesson.
pub const LESSON: &str = "#lesson/";
/// The URL fragment prefix of a cluster that the user created while a lesson's URL was open. A
/// number follows it.
pub const OWN: &str = "#own/";
/// The URL fragment of the default cluster that starts if the page's first address can't be opened.
const FALLBACK: &str = "#own/0";
/// The URL fragment prefix of a run that has a draft of the lesson editor.
pub const DRAFT: &str = "#own/lesson-";
/// Storage key that is set once [`migrate`] has assigned the runs of older releases to students.
const MIGRATED: &str = "runs-by-student";
/// Separates the URL fragment from the student in a [`key`]. URLs never contain a tab.
const OWNER_SEPARATOR: char = '\t';

thread_local! {
    /// The results of [`unused_fragment`]. Such a run isn't saved until the user changes it.
    static GIVEN_OUT: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Saves the current run whenever the user changes it.
#[derive(Clone)]
pub struct Autosave {
    state: Rc<RefCell<State>>,
    /// Asks the worker to serialize the run.
    request: Callback<()>,
}

#[derive(Default)]
struct State {
    /// The runs that the worker was asked to boot and hasn't answered for, oldest first.
    booting: VecDeque<NextRun>,
    /// The run that the last lesson or editor command starts, if that command succeeds.
    expected: Option<NextRun>,
    /// Whether the worker has a cluster.
    has_run: bool,
    /// Whether the user has changed the run since this page opened it.
    is_edited: bool,
    is_scheduled: bool,
    /// Whether the user has changed the run since the worker was last asked for it.
    has_later_change: bool,
    /// The other user's cluster that is being viewed. Saving is suspended meanwhile.
    visit: Option<Visit>,
    /// The step of the lecture that the worker plays, whose changes are meant to be discarded.
    scene: Option<SceneAddress>,
    has_crashed: bool,
    /// Whether the next save goes to the LMS too. Saves that only advance the clock don't.
    is_lms_due: bool,
    has_warned_of_lms: bool,
}

/// What is known about the worker of another user's cluster.
#[derive(Clone, Copy, Default)]
struct Visit {
    /// The step of the lecture that it plays.
    scene: Option<SceneAddress>,
}

/// A run that is about to replace the current one.
#[derive(Default)]
struct NextRun {
    key: String,
    /// Whether it's the saved run of `key`.
    is_resumed: bool,
    /// Whether it's neither that nor the run that the URL names.
    is_other: bool,
    /// Whether the user has already sent it a command.
    is_edited: bool,
}

impl NextRun {
    /// Assigns the storage key of a run that has opened, and updates the URL. `is_latest` is false if
    /// the user has navigated since, in which case the URL doesn't change.
    fn choose_address(&mut self, is_latest: bool) {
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
            navigation::replace(&address);
            // The browser may have percent-encoded it.
            self.key = hash();
        } else if self.is_other || self.key.starts_with(DRAFT) {
            navigation::push(&address);
        }
    }
}

impl Autosave {
    /// Creates an autosave that calls `request` to have the worker serialize the run.
    pub fn new(request: Callback<()>) -> Autosave {
        Autosave { state: Rc::default(), request }
    }

    /// Resets the state for a new worker that boots `start`.
    pub fn begin(&self, start: &Start) {
        if !self.is_suspended() {
            // Recovery from a crash continues the same run.
            let booting = (!matches!(start, Start::Report(_))).then(|| next_run(start));
            self.state
                .replace(State { booting: booting.into_iter().collect(), ..State::default() });
        }
    }

    /// Saves the run, then suspends saving while another user's cluster is viewed.
    pub fn suspend(&self) {
        self.save_now();
        self.state.borrow_mut().visit = Some(Visit::default());
    }

    /// Resumes saving after returning to the user's own cluster.
    pub fn wake(&self) {
        self.state.borrow_mut().visit = None;
    }

    /// Returns whether the user's worker has yet to open a run that it was asked for.
    pub fn is_opening(&self) -> bool {
        !self.is_suspended() && !is_figure() && !self.state.borrow().booting.is_empty()
    }

    /// Returns whether saving is suspended.
    pub fn is_suspended(&self) -> bool {
        self.state.borrow().visit.is_some()
    }

    /// Inspects a command before it goes to the worker. A run that it replaces is saved first.
    pub fn before_command(&self, command: &Command) {
        if self.is_suspended() {
            return;
        }
        let new_run = |is_other| Some(NextRun { key: key(), is_other, ..NextRun::default() });
        let expected = match command {
            Command::Boot { start } => {
                self.state.borrow_mut().booting.push_back(next_run(start));
                None
            }
            Command::Import { .. }
            | Command::Files(
                protocol::FileCommand::Upload { .. } | protocol::FileCommand::UploadAll(_),
            )
            | Command::Lesson(LessonCommand::Start(_)) => new_run(true),
            // Only the worker knows whether it is a scenario file, but each one names this group.
            Command::Apply { yaml } if yaml.contains("orrery.dev") => new_run(true),
            Command::Open(file) if !file.address.is_empty() => {
                Some(NextRun { key: format!("{FROM}{}", file.address), ..NextRun::default() })
            }
            Command::Author(AuthorCommand::Open(_)) => {
                Some(NextRun { key: new_draft_key(), is_edited: true, ..NextRun::default() })
            }
            Command::Files(protocol::FileCommand::OpenFolder(_)) => return self.save_now(),
            // These may replace the run too, but are too frequent to save it each time.
            Command::Scene(_) | Command::Tutorial(_) if self.state.borrow().has_later_change => {
                return self.save_now();
            }
            Command::Author(AuthorCommand::Record | AuthorCommand::AddStep) => None,
            Command::Lesson(LessonCommand::Anew) => new_run(false),
            Command::Lesson(LessonCommand::Again | LessonCommand::Skip) => None,
            _ => return,
        };
        self.state.borrow_mut().expected = expected;
        self.save_now();
    }

    /// Inspects a command that has gone to the worker, and saves the run if it changes it.
    pub fn after_command(&self, command: &Command) {
        match command {
            Command::Lesson(LessonCommand::Anew | LessonCommand::Start(_)) => {}
            Command::Lesson(LessonCommand::Leave | LessonCommand::Return)
            | Command::Author(AuthorCommand::Revise(_)) => self.progressed(),
            Command::Author(AuthorCommand::Open(_)) => {}
            // Save immediately, because the user could reload right after answering.
            Command::Lesson(_) | Command::Class(protocol::ClassCommand::SolutionShown) => {
                self.changed();
                self.save_now();
            }
            Command::Files(_) => self.files_changed(),
            Command::Apply { .. }
            | Command::Author(_)
            | Command::Terminal(_)
            | Command::Fault(_)
            | Command::Request { .. }
            | Command::Browser(protocol::BrowserCommand::Open(_))
            | Command::Time(
                TimeCommand::Futures(_) | TimeCommand::Annotate { is_edit: true, .. },
            )
            | Command::Time(TimeCommand::Rename { .. } | TimeCommand::Delete(_))
            | Command::Time(TimeCommand::Undo | TimeCommand::Redo | TimeCommand::Switch(_)) => {
                self.changed()
            }
            _ => {}
        }
    }

    /// Marks the run as changed, and saves it shortly.
    pub fn changed(&self) {
        let mut state = self.state.borrow_mut();
        if state.visit.is_some() {
            return;
        }
        match state.booting.back_mut() {
            Some(next) => next.is_edited = true,
            None => (state.is_edited, state.is_lms_due) = (true, true),
        }
        if !std::mem::replace(&mut state.is_scheduled, true) {
            let autosave = self.clone();
            let save = move || {
                autosave.state.borrow_mut().is_scheduled = false;
                autosave.save_now();
            };
            Timeout::new(DELAY_MS, save).forget();
        }

        let is_open = state.booting.is_empty();
        drop(state);
        if is_open {
            self.mark_unsaved();
        }
    }

    /// Tells the storage that it lacks a change of the current run.
    fn mark_unsaved(&self) {
        if self.is_saving() {
            self.state.borrow_mut().has_later_change = true;
            call("markChanged", &[]);
        }
    }

    /// Handles commands that were still running when the run opened. They go on changing a saved run.
    pub fn commands_continued(&self) {
        if !self.is_opening() && saved_runs::current().is_some_and(|run| run.flag("text")) {
            self.changed();
        }
    }

    /// Marks the run as changed. Files are stored with their run, so a new one is saved at once.
    pub fn files_changed(&self) {
        let is_first_change = !self.is_saving();
        self.changed();
        if is_first_change {
            self.save_now();
        }
    }

    /// Saves the run and its lesson progress, if the user has worked on it.
    pub fn progressed(&self) {
        self.state.borrow_mut().is_lms_due = true;
        self.mark_unsaved();
        self.save_now();
    }

    /// Handles the passing of virtual time. See [`protocol::TimeMessage::Elapsed`].
    pub fn elapsed(&self, unsaved_until: Option<Micros>) {
        match unsaved_until {
            Some(at) if self.is_saving() => drop(call("markUnsaved", &[(at as f64).into()])),
            _ => self.save_now(),
        }
    }

    /// Returns whether changes to the current run are stored.
    pub fn is_saving(&self) -> bool {
        let state = self.state.borrow();
        state.is_edited && state.visit.is_none() && state.scene.is_none() && !is_figure()
    }

    fn save_now(&self) {
        if self.is_saving() {
            self.state.borrow_mut().has_later_change = false;
            self.request.emit(());
        }
    }

    /// Notes which step of the lecture the starting cluster plays, if any.
    pub fn set_scene(&self, scene: Option<SceneAddress>) {
        let mut state = self.state.borrow_mut();
        match &mut state.visit {
            Some(visit) => visit.scene = scene,
            None => state.scene = scene,
        }
    }

    /// Moves the run that is about to open to the address of a scene, so that it takes no saved
    /// run's place. Returns the address that named the scene's file, if one did.
    pub fn redirect(&self, scene: &str) -> Option<String> {
        let mut state = self.state.borrow_mut();
        if state.visit.is_some() || is_figure() {
            return None;
        }

        let next = state.booting.pop_front().or_else(|| state.expected.take());
        let is_latest = state.booting.is_empty();
        state.booting.push_front(NextRun { key: scene.into(), ..NextRun::default() });
        drop(state);

        let source = next.filter(|next| !next.is_other).map(|next| next.key);
        if is_latest && source == Some(hash()) {
            navigation::replace(&Address::of_run(scene));
        } else if is_latest {
            navigation::push(&Address::of_run(scene));
        }
        source
    }

    /// Returns what a new worker opens after a crash. A step of the lecture starts again.
    pub fn recovery(&self, report: String) -> Start {
        let state = self.state.borrow();
        match (state.visit, state.scene) {
            // A deck sends its own scenes to the new worker, and then asks for the stage again.
            (Some(Visit { scene: Some(scene) }), _) if scene.scene >= protocol::FIRST_OWN_SCENE => {
                Start::Share(SceneAddress::default().to_string())
            }
            (Some(Visit { scene: Some(scene) }), _) => Start::Share(scene.to_string()),
            (None, Some(_)) => saved_run().map_or_else(start_from_url, Start::Share),
            _ => {
                drop(state);
                self.abandon_opening();
                Start::Report(report)
            }
        }
    }

    /// Handles the start of a cluster. Returns the ID of the run that it replaced, if the user may
    /// return to that.
    pub fn ready(&self) -> Option<String> {
        let mut state = self.state.borrow_mut();
        if state.visit.is_some() || is_figure() {
            return None;
        }
        let had_run = std::mem::replace(&mut state.has_run, true);
        // Moving to another step sends no `Boot` command, so its `Ready` must not consume a queued one.
        if state.scene.is_some()
            && state.booting.front().is_none_or(|next| !next.key.starts_with(SCENE))
        {
            return None;
        }

        let mut next = state.booting.pop_front().or_else(|| state.expected.take())?;
        (state.is_edited, state.has_later_change) = (false, false);
        let is_latest = state.booting.is_empty();
        drop(state);

        next.choose_address(is_latest);
        let previous = call("activate", &[next.key.as_str().into(), next.is_resumed.into()]);
        let previous = previous.filter(|_| had_run);
        let previous_key = previous.as_ref().map(|run| run.text("key"));
        if previous_key.as_ref() == Some(&next.key) && !next.is_resumed && class::link().is_some() {
            lms::save_run("");
        }
        if next.is_other || next.is_edited {
            self.changed();
            self.save_now();
        }
        // Never offer to restore a different student's run.
        let is_other_student = previous_key
            .is_some_and(|key| key != next.key && fragment_of(&key) == fragment_of(&next.key));
        previous.filter(|_| !is_other_student).map(|run| run.text("id"))
    }

    /// Stores the next cluster as a new run, so that the user can return to the current one.
    pub fn keep_current_run(&self) {
        if !self.is_suspended() {
            self.state.borrow_mut().expected =
                Some(NextRun { key: key(), is_edited: true, ..NextRun::default() });
        }
    }

    /// Gives the next cluster a new address, so that Back returns to the current one.
    pub fn expect_new_activity(&self) {
        if !self.is_suspended() {
            self.state.borrow_mut().expected =
                Some(NextRun { key: unused_fragment(), is_other: true, ..NextRun::default() });
        }
    }

    /// Returns to the current run's address, if the worker crashed before it had opened another.
    fn abandon_opening(&self) {
        if self.is_opening()
            && let Some(run) = current_run()
        {
            navigation::replace(&Address::of_run(run));
        }
    }

    /// Handles a cluster that has replaced a draft's. It must never be saved in the draft's place.
    pub fn draft_closed(&self) {
        if hash().starts_with(DRAFT) && self.state.borrow().booting.is_empty() {
            self.state.borrow_mut().expected =
                Some(NextRun { key: key(), is_other: true, ..NextRun::default() });
            self.ready();
        }
    }

    /// Handles a run that failed to open. The current one continues. If there is none, the worker
    /// boots the default cluster, which must not take the failed run's place in storage.
    pub fn refused(&self) {
        let mut state = self.state.borrow_mut();
        if state.visit.is_none() {
            state.booting.pop_front();
            state.expected = None;
            if !state.has_run {
                state.booting.push_front(NextRun { key: FALLBACK.into(), ..NextRun::default() });
            }
        }
    }

    /// Returns whether the default cluster runs because the page's first address was refused.
    pub fn is_fallback(&self) -> bool {
        !self.is_suspended() && !self.is_opening() && is_open(FALLBACK) && hash() != FALLBACK
    }

    /// Gives the fallback cluster its own address, once the user has changed it. Until then, a
    /// reload tries the refused address again.
    pub fn leave_refused_address(&self) {
        if self.is_saving() && self.is_fallback() {
            navigation::replace(&Address { run: FALLBACK.into(), ..navigation::address() });
        }
    }

    /// Records a crash. The run saved before the crash is left intact.
    pub fn crashed(&self) {
        let mut state = self.state.borrow_mut();
        state.has_crashed = state.visit.is_none();
    }

    /// Stops restoring the saved run if it crashed the simulator and the user chose to start fresh.
    pub fn discard_crashed(&self) {
        if self.state.borrow().has_crashed {
            if class::link().is_some() {
                lms::save_run("");
            }
            forget_at(&key());
        }
    }

    /// Stores a run that the worker serialized. The LMS gets only its `actions`, if there are any.
    /// Returns false the first time that it's too long for the LMS.
    pub fn keep(
        &self,
        text: &str,
        actions: Option<&str>,
        title: &str,
        detail: &str,
        has_progressed: bool,
    ) -> bool {
        let mut state = self.state.borrow_mut();
        if !state.is_edited {
            return true;
        }
        let is_latest = !state.has_later_change;
        call("save", &[text.into(), title.into(), detail.into(), is_latest.into()]);

        // A save that was already under way at the last action has cleared the flag, but lacked that action.
        let is_due = std::mem::take(&mut state.is_lms_due) || has_progressed;
        !(is_due && class::link().is_some() && is_open(&key()))
            || lms::save_run(actions.unwrap_or(text))
            || std::mem::replace(&mut state.has_warned_of_lms, true)
    }
}

/// Returns a URL fragment that no saved run has.
fn unused_fragment() -> String {
    let number = storage::get("own").and_then(|last| last.parse::<u32>().ok()).unwrap_or(0);
    let number = number.wrapping_add(1).to_string();
    storage::set("own", &number);

    let fragment = format!("{OWN}{number}");
    GIVEN_OUT.with_borrow_mut(|fragments| fragments.push(fragment.clone()));
    fragment
}

/// Leaves the current run, even if it's still opening, for the default cluster. The run keeps its URL
/// and its saved copy, so the browser's Back button opens it again.
pub fn open_new_run(bus: &Bus) {
    navigation::push(&Address::of_run(unused_fragment()));
    open_url(bus);
}

fn next_run(start: &Start) -> NextRun {
    let is_resumed = saved_run().map(Start::Share).as_ref() == Some(start);
    let is_other = !is_resumed && *start != start_from_url();
    NextRun { key: key(), is_resumed, is_other, is_edited: false }
}

/// Returns the saved run for the current URL and student, from the LMS if its copy is newer.
pub fn saved_run() -> Option<String> {
    let local = find_whole(&key());
    match class::link().and_then(|_| lms::saved_run()) {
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

/// Opens the current URL: its saved run, or else the cluster that it names.
pub fn open_url(bus: &Bus) {
    let Some(saved) = saved_run() else { return open_url_anew(bus) };
    bus.act.emit(Action::Simulator(SimulatorAction::Resumed));
    bus.send.emit(Command::Boot { start: Start::Share(saved) });
}

/// Opens the cluster that the current URL names, ignoring saved work.
pub fn open_url_anew(bus: &Bus) {
    match take_address(&current_run().unwrap_or_default()) {
        Some(address) => bus.act.emit(Action::Dialog(DialogAction::OpenAddress(address.into()))),
        None => bus.send.emit(Command::Boot { start: start_from_url() }),
    }
}

/// If the URL names a file to download, returns its address and changes the fragment to `instead`
/// until the file has opened.
pub fn take_address(instead: &str) -> Option<String> {
    let address = hash().strip_prefix(FROM).filter(|_| !is_figure())?.to_owned();
    navigation::replace(&Address::of_run(instead));
    Some(address)
}

/// Opens a saved run at its URL.
pub fn reopen(bus: &Bus, id: &str) {
    let Some(run) = call("choose", &[id.into()]) else { return };
    // Saving is suspended while another user's cluster is viewed.
    bus.visit.emit(None);
    navigation::push(&Address::of_run(fragment_of(&run.text("key"))));
    open_url(bus);
}

/// Closes the lesson editor, and shows the lesson list.
pub fn leave_draft(bus: &Bus) {
    // A draft from a run file or an earlier release has no URL of its own yet.
    if !hash().starts_with(DRAFT) {
        call("moveCurrent", &[new_draft_key().into()]);
    }
    navigation::push(&Address::default().with_mode(Some(Mode::Lessons)));
    open_url(bus);
}

fn new_draft_key() -> String {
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
fn fragment_of(key: &str) -> &str {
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
    if let Some(output) = storage::get(TERMINAL_OF_LINK).and_then(|entry| of(from, &entry)) {
        storage::set(TERMINAL_OF_LINK, &format!("{to}\n{output}"));
    }
}

/// Returns the run that an older release saved for the open class link, if its student is unknown.
pub fn unclaimed() -> Option<String> {
    class::link().and_then(|_| find(&hash()))
}

/// Returns the ID of the run that was last replaced by another one.
pub fn before() -> Option<String> {
    let (key, is_class) = (key(), class::link().is_some());
    let fits = |run: &JsRecord| run.flag("isReplaced") && (!is_class || run.text("key") == key);
    saved_runs::list(&key).into_iter().find(fits).map(|run| run.text("id"))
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

/// Makes the [`key`] open from the start next time. Its saved run stays in My clusters.
pub fn forget_at(key: &str) {
    call("detach", &[key.into()]);
}

/// Returns the value of a stored `key\nvalue` entry if its key is `hash` and the value isn't empty.
pub fn of(hash: &str, kept: &str) -> Option<String> {
    let (of, fragment) = kept.split_once('\n')?;
    (of == hash && !fragment.is_empty()).then(|| fragment.to_owned())
}

/// Returns the URL fragment that names the run, including `#`. It's empty for the default cluster.
pub fn hash() -> String {
    navigation::address().run
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_a_value_only_under_its_key() {
        assert_eq!(of("", "\n#1x"), Some("#1x".into()));
        assert_eq!(of("#lesson/a", "#lesson/a\n#1x"), Some("#1x".into()));
        assert_eq!(of("#lesson/b", "#lesson/a\n#1x"), None);
        assert_eq!(of("", ""), None);
    }
    #[test]
    fn students_on_the_same_class_link_have_separate_keys() {
        let [anna, ben] = ["id:1", "id:2"].map(|owner| student_key("#class/lesson/a", owner));
        assert_ne!(anna, ben);
        assert_eq!(fragment_of(&anna), "#class/lesson/a");
    }
}
