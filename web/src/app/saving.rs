//! Has the worker save the terminal's output and the bookmarks, and tells the page what is unsaved.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{Annotations, Command, TimeCommand};
use yew::prelude::*;

use crate::page::terminal::screen::TerminalScreen;
use crate::page::{Action, Bus, Page};
use crate::platform::window_events::use_window_event;
use crate::runs::presentation::Presentation;
use crate::runs::saved_runs;

/// How often the output of a command that is still running is saved.
const RUNNING_MS: u32 = 1_000;

/// Keeps the run's annotations and the page's [`SavingState`](crate::runs::saving_state::SavingState) current.
#[hook]
pub fn use_saving(page: &Page, bus: &Bus) {
    let schedule = use_mut_ref(SaveSchedule::default);
    let send = bus.send.clone();
    let state = page.run.time.run_number.map(|run| PageState {
        run,
        terminal: page.terminal.clone(),
        presentation: page.present.presentation.clone(),
    });
    use_effect_with(state, move |state| {
        let previous = std::mem::replace(&mut schedule.borrow_mut().latest, state.clone());
        let Some(state) = state else { return };

        let previous = previous.filter(|previous| previous.run == state.run);
        let is_edit = previous.as_ref().is_some_and(|previous| state.is_edit_of(previous));
        let is_due = previous.is_none_or(|previous| state.is_due_after(&previous));
        if is_edit || is_due {
            send.emit(state.command(is_edit));
        } else if !std::mem::replace(&mut schedule.borrow_mut().is_scheduled, true) {
            let flush = move || {
                schedule.borrow_mut().is_scheduled = false;
                let latest = schedule.borrow().latest.clone();
                if let Some(latest) = latest {
                    send.emit(latest.command(false));
                }
            };
            Timeout::new(RUNNING_MS, flush).forget();
        }
    });

    // A write can have failed before the page started.
    let refresh = bus.act.reform(|()| Action::Saving(saved_runs::saving_state()));
    let refresh_now = refresh.clone();
    use_effect_with((), move |()| refresh_now.emit(()));
    use_window_event("orrery-saving", move |_| refresh.emit(()));
}

/// The delayed save of a running command's output.
#[derive(Default)]
struct SaveSchedule {
    latest: Option<PageState>,
    is_scheduled: bool,
}

/// What the annotations of a run are made from.
#[derive(Clone, PartialEq)]
struct PageState {
    run: u32,
    terminal: Rc<TerminalScreen>,
    presentation: Rc<Presentation>,
}

impl PageState {
    fn command(&self, is_edit: bool) -> Command {
        let annotations =
            Annotations { terminal: self.terminal.save(), bookmarks: self.presentation.save() };
        Command::Time(TimeCommand::Annotate { run: self.run, annotations, is_edit })
    }

    /// Returns whether the user has changed a bookmark or cleared output, or a command that they
    /// typed before a reload has been restored.
    fn is_edit_of(&self, previous: &PageState) -> bool {
        self.presentation.bookmarks != previous.presentation.bookmarks
            || self.finished() < previous.finished()
            || self.offered() > previous.offered()
    }

    /// Returns whether a command has ended or another tab is open, which is saved without delay.
    fn is_due_after(&self, previous: &PageState) -> bool {
        previous.finished() != self.finished()
            || previous.terminal.open != self.terminal.open
            || self.has_new_prompt(previous)
    }

    /// Returns whether a session has printed its prompt, which ends a command there.
    fn has_new_prompt(&self, previous: &PageState) -> bool {
        let earlier = &previous.terminal.tab().entries;
        let mut sessions = self.terminal.tab().entries.iter().filter(|entry| entry.reads.is_some());
        sessions
            .any(|entry| !earlier.iter().any(|old| Rc::ptr_eq(old, entry)) && entry.is_mid_line())
    }

    /// Counts the commands that the terminal offers to run.
    fn offered(&self) -> usize {
        let entries = self.terminal.tabs.iter().flat_map(|tab| &tab.entries);
        entries.filter(|entry| entry.was_unanswered).count()
    }

    /// Counts the commands that have exited.
    fn finished(&self) -> usize {
        let entries = self.terminal.tabs.iter().flat_map(|tab| &tab.entries);
        entries.filter(|entry| entry.code.is_some() && !entry.is_detached).count()
    }
}
