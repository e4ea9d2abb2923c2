//! Decides when the current run is saved.
//!
//! The worker answers in order, so a serialized run belongs to the cluster whose `Ready` message
//! came last.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{
    Address, AuthorCommand, BrowserCommand, ClassCommand, Command, FROM, FileCommand,
    LessonCommand, Micros, SCENE, SceneAddress, Start, TimeCommand,
};
use yew::Callback;

use crate::platform::query::is_figure;
use crate::runs::lms;
use crate::runs::location::{self, DRAFT, FALLBACK, hash};
use crate::runs::run_address::{
    NextRun, current_run, forget_at, fragment_of, is_open, key, new_draft_key, next_run, saved_run,
    unused_fragment,
};
use crate::runs::saved_runs::{self, call};
use crate::runs::start::start_from_url;

/// The longest delay between a user action and saving. Later actions don't extend it.
const DELAY_MS: u32 = 400;

/// Saves the current run whenever the user changes it.
#[derive(Clone)]
pub struct Autosave {
    state: Rc<RefCell<AutosaveState>>,
    /// Asks the worker to serialize the run.
    request: Callback<()>,
}

#[derive(Default)]
struct AutosaveState {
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
    visit: Option<VisitedWorker>,
    /// The step of the lecture that the worker plays, whose changes are meant to be discarded.
    scene: Option<SceneAddress>,
    has_crashed: bool,
    /// Whether the next save goes to the LMS too. Saves that only advance the clock don't.
    is_lms_due: bool,
    has_warned_of_lms: bool,
}

/// What is known about the worker of another user's cluster.
#[derive(Clone, Copy, Default)]
struct VisitedWorker {
    /// The step of the lecture that it plays.
    scene: Option<SceneAddress>,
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
            self.state.replace(AutosaveState {
                booting: booting.into_iter().collect(),
                ..AutosaveState::default()
            });
        }
    }

    /// Saves the run, then suspends saving while another user's cluster is viewed.
    pub fn suspend(&self) {
        self.save_now();
        self.state.borrow_mut().visit = Some(VisitedWorker::default());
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
            | Command::Files(FileCommand::Upload { .. } | FileCommand::UploadAll(_))
            | Command::Lesson(LessonCommand::Start(_)) => new_run(true),
            // Only the worker knows whether it is a scenario file, but each one names this group.
            Command::Apply { yaml } if yaml.contains("orrery.dev") => new_run(true),
            Command::Open(file) if !file.address.is_empty() => {
                Some(NextRun { key: format!("{FROM}{}", file.address), ..NextRun::default() })
            }
            Command::Author(AuthorCommand::Open(_)) => {
                Some(NextRun { key: new_draft_key(), is_edited: true, ..NextRun::default() })
            }
            Command::Files(FileCommand::OpenFolder(_)) => return self.save_now(),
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
            Command::Lesson(_) | Command::Class(ClassCommand::SolutionShown) => {
                self.changed();
                self.save_now();
            }
            Command::Files(_) => self.files_changed(),
            Command::Apply { .. }
            | Command::Author(_)
            | Command::Terminal(_)
            | Command::Fault(_)
            | Command::Request { .. }
            | Command::Browser(BrowserCommand::Open(_))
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
            None => {
                state.is_edited = true;
                state.is_lms_due = true;
            }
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
            Some(at) if self.is_saving() => {
                call("markUnsaved", &[(at as f64).into()]);
            }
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
            location::replace(&Address::of_run(scene));
        } else if is_latest {
            location::push(&Address::of_run(scene));
        }
        source
    }

    /// Returns what a new worker opens after a crash. A step of the lecture starts again.
    pub fn recovery(&self, report: String) -> Start {
        let state = self.state.borrow();
        match (state.visit, state.scene) {
            // A deck sends its own scenes to the new worker, and then asks for the stage again.
            (Some(VisitedWorker { scene: Some(scene) }), _)
                if scene.scene >= protocol::FIRST_OWN_SCENE =>
            {
                Start::Share(SceneAddress::default().to_string())
            }
            (Some(VisitedWorker { scene: Some(scene) }), _) => Start::Share(scene.to_string()),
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
        state.is_edited = false;
        state.has_later_change = false;
        let is_latest = state.booting.is_empty();
        drop(state);

        next.choose_address(is_latest);
        let previous = call("activate", &[next.key.as_str().into(), next.is_resumed.into()]);
        let previous = if had_run { previous } else { None };
        let previous_key = previous.as_ref().map(|run| run.text("key"));

        // A class run that starts afresh must not come back from the LMS.
        if previous_key.as_ref() == Some(&next.key)
            && !next.is_resumed
            && location::class_link().is_some()
        {
            lms::save_run("");
        }
        if next.is_other || next.is_edited {
            self.changed();
            self.save_now();
        }

        // Never offer to restore a different student's run.
        let is_other_student = previous_key
            .is_some_and(|key| key != next.key && fragment_of(&key) == fragment_of(&next.key));
        if is_other_student { None } else { previous.map(|run| run.text("id")) }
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
            location::replace(&Address::of_run(run));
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
            location::replace(&Address { run: FALLBACK.into(), ..location::address() });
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
            if location::class_link().is_some() {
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
        if !is_due || location::class_link().is_none() || !is_open(&key()) {
            return true;
        }

        let fits = lms::save_run(actions.unwrap_or(text));
        fits || std::mem::replace(&mut state.has_warned_of_lms, true)
    }
}
