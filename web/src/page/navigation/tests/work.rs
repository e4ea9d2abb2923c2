//! The user's work in a [`Tab`]: commands that keep running, and a storage that fills up.

use std::collections::BTreeMap;

use i18n::t;
use protocol::{Annotations, AttachedCommand, Message, TerminalMessage, TimeMessage};

use super::Tab;
use crate::page::notice_action::NoticeAction;
use crate::page::terminal::screen::TerminalAction;
use crate::page::{Action, Guest, SimulatorAction};
use crate::runs::saving_state::{SavingState, UnsavedRun, WriteStatus};

/// What the worker and the storage have. A run's ID is its address.
#[derive(Default)]
pub(super) struct Work {
    /// The runs as the user left them.
    latest: BTreeMap<String, Run>,
    /// The runs that a reload finds.
    stored: BTreeMap<String, Run>,
    /// The runs that the user has files of.
    downloaded: BTreeMap<String, Run>,
    /// The runs whose last write failed.
    refused: Vec<String>,
    is_full: bool,
    last_command_id: u32,
}

#[derive(Clone, Default, PartialEq)]
struct Run {
    running: Vec<String>,
    terminal: String,
}

impl Work {
    fn is_stored(&self, id: &str) -> bool {
        self.latest.get(id) == self.stored.get(id)
    }

    fn is_downloaded(&self, id: &str) -> bool {
        self.latest.get(id) == self.downloaded.get(id)
    }

    fn next_command_id(&mut self) -> u32 {
        self.last_command_id += 1;
        self.last_command_id
    }

    /// Forgets what only the page's memory had.
    pub(super) fn reload(&mut self) {
        self.latest = self.stored.clone();
        self.refused.clear();
    }
}

impl Tab {
    /// Enters a command that never ends, which prints or stays silent.
    pub(super) fn start_command(&mut self, prints: bool) {
        let is_saving = self.booting.is_empty() && self.page.allowed().saving;
        if !is_saving {
            return;
        }
        let Some(run) = self.open_run.clone() else { return };

        let id = self.work.next_command_id();
        let line = format!("loop {}", id % 2);
        self.act(Action::Terminal(TerminalAction::Run { id, line: line.clone() }));
        if prints {
            let printed = TerminalMessage::Printed {
                id,
                text: "tick\n".into(),
                mentions: Vec::new(),
                fresh: false,
                reads: None,
                code: None,
            };
            self.receive(Message::Terminal(printed));
        }

        let run = self.work.latest.entry(run).or_default();
        run.running.push(line);
        run.terminal = self.page.terminal.save();
        self.report_saving();
    }

    pub(super) fn fill_or_free_storage(&mut self) {
        self.work.is_full ^= true;
    }

    /// Ends the writes that are under way, and repeats those that failed.
    pub(super) fn finish_writes(&mut self) {
        let work = &mut self.work;
        if !work.is_full {
            work.stored = work.latest.clone();
        }
        work.refused = work.latest.keys().filter(|id| !work.is_stored(id)).cloned().collect();
        self.report_saving();
    }

    /// Presses the warning's button.
    pub(super) fn download(&mut self) {
        let button = self.page.saving_warning().and_then(|warning| warning.button);
        let Some(NoticeAction::SaveFile { id, is_in_worker }) = button else { return };

        assert!(!is_in_worker || self.open_run.as_ref() == Some(&id), "the worker lacks {id}");
        self.work.downloaded.insert(id.clone(), self.work.latest[&id].clone());
        self.report_saving();
    }

    /// Views another cluster and returns. Writes end meanwhile.
    pub(super) fn visit(&mut self) {
        self.page = yew::Reducible::reduce(self.page.clone(), Action::Guest(Some(Guest::Preview)));
        self.check_saving();
        self.finish_writes();
        self.check_saving();
        self.page = yew::Reducible::reduce(self.page.clone(), Action::Guest(None));
    }

    /// Tells the page about the run that the open one has replaced, as the connection does.
    pub(super) fn report_left_run(&mut self, previous: Option<String>) {
        self.report_saving();
        if previous != self.open_run
            && let Some(id) = previous.filter(|id| self.work.latest.contains_key(id))
        {
            self.act(Action::Simulator(SimulatorAction::Replaced(id)));
        }
    }

    /// Sends the saved output of a run that has opened, and then its running commands.
    pub(super) fn restore_terminal(&mut self, id: &str) {
        let run = self.work.latest.get(id).cloned().unwrap_or_default();
        let annotations = Annotations { terminal: run.terminal, bookmarks: Vec::new() };
        self.receive(Message::Time(TimeMessage::Annotated(1, Some(annotations))));

        let attach = |line| AttachedCommand {
            id: self.work.next_command_id(),
            line,
            text: String::new(),
            reads: None,
            is_background: false,
        };
        let commands = run.running.into_iter().map(attach).collect();
        self.receive(Message::Terminal(TerminalMessage::Attached(commands)));
    }

    fn report_saving(&mut self) {
        let work = &self.work;
        let unsaved_run = |id: &String| UnsavedRun {
            id: id.clone(),
            status: if work.refused.contains(id) {
                WriteStatus::Failed
            } else {
                WriteStatus::Pending
            },
            is_open: self.open_run.as_ref() == Some(id),
            is_downloaded: work.is_downloaded(id),
        };
        let unsaved =
            work.latest.keys().filter(|id| !work.is_stored(id)).map(unsaved_run).collect();
        let action = Action::Saving(SavingState { unsaved, is_unavailable: false });
        self.page = yew::Reducible::reduce(self.page.clone(), action);
    }

    /// Checks that the page says "saved" exactly of what a reload would find, and warns of the rest.
    pub(super) fn check_saving(&self) {
        let work = &self.work;
        if let Some(notice) = &self.page.toasts.notice
            && let Some(NoticeAction::Return(id)) = &notice.button
            && notice.text == t!("web-notice-previous-saved")
        {
            assert!(work.is_stored(id), "a reload would lose the changes of {id:?}");
        }

        let is_at_risk = work.refused.iter().any(|id| !work.is_downloaded(id));
        assert_eq!(self.page.saving_warning().is_some(), is_at_risk, "the warning is wrong");
    }

    /// Checks that the terminal shows each of the open run's commands once, as running.
    pub(super) fn check_commands(&self) {
        let run = self.open_run.as_ref().and_then(|id| self.work.latest.get(id));
        let entries = self.page.terminal.tabs.iter().flat_map(|tab| &tab.entries);
        let shown = entries.filter(|entry| entry.code.is_none()).map(|entry| entry.line.clone());
        let running = run.map(|run| run.running.clone()).unwrap_or_default();
        assert_eq!(shown.collect::<Vec<_>>(), running, "the terminal doesn't show what runs");
    }
}
