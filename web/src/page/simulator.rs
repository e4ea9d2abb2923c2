//! The state of the worker, and what the page keeps when the worker is replaced.

use std::mem::take;
use std::rc::Rc;

use i18n::t;

use super::notice_action::NoticeAction;
use super::{EditorState, Notice, Page, PresentState};

/// The maximum number of automatic restarts.
pub const REPORTS_MAX: usize = 8;

/// What the page knows about its worker.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SimulatorState {
    /// Whether the worker is running.
    pub phase: Phase,
    /// The simulated Kubernetes version.
    pub version: String,
    /// Reports of the crashes that the simulator was restarted after, oldest first.
    pub reports: Vec<Rc<CrashLog>>,
    /// The number of events that happened while a run was open, in all of the worker's runs.
    pub logged: u32,
    /// The benchmark result, as JSON.
    pub bench: Option<Rc<str>>,
}

/// The state of the simulator worker.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Phase {
    /// The worker is starting.
    #[default]
    Starting,
    /// The cluster is running.
    Running,
    /// The simulator panicked.
    Crashed(Rc<CrashLog>),
    /// The worker is unavailable. Holds the reason.
    Lost(String),
}

/// A change of the worker or its run that the worker doesn't report itself.
#[derive(Clone, Debug)]
pub enum SimulatorAction {
    /// The worker is unavailable. Holds the reason.
    Lost(String),
    /// A new worker is starting.
    Restarted,
    /// The worker has been asked for another run.
    Booting {
        /// Whether that is a new default cluster.
        is_default: bool,
    },
    /// A saved run is being restored.
    Resumed,
    /// The current run is being replaced. Holds its ID among the saved runs.
    Replaced(String),
}

impl Page {
    pub(super) fn apply_simulator(&mut self, action: SimulatorAction) {
        match action {
            // A crash also terminates the worker. Keep the crash report, which says more.
            SimulatorAction::Lost(_) if matches!(self.simulator.phase, Phase::Crashed(_)) => {}
            SimulatorAction::Lost(reason) => self.simulator.phase = Phase::Lost(reason),
            SimulatorAction::Restarted => self.restart(),
            SimulatorAction::Booting { is_default } => self.opening.is_default = is_default,
            SimulatorAction::Resumed => self.opening.resumed = true,
            SimulatorAction::Replaced(id) => self.opening.replaced_id = Some(id),
        }
    }

    /// Resets the state for a new worker, keeping the user's place, terminal, draft, layout and bookmarks.
    fn restart(&mut self) {
        let old = take(self);
        *self = Page {
            simulator: SimulatorState { reports: old.simulator.reports, ..Default::default() },
            saving: old.saving,
            view: old.view,
            layout: old.layout.reset(),
            terminal: old.terminal,
            editor: EditorState { draft: old.editor.draft, ..Default::default() },
            present: PresentState {
                presentation: old.present.presentation,
                lecture: old.present.lecture.restarted(),
                ..Default::default()
            },
            tour: old.tour,
            navigation: old.navigation,
            visit: old.visit,
            ..Page::default()
        };
        Rc::make_mut(&mut self.terminal).detach_all();

        if let Phase::Crashed(report) = old.simulator.phase {
            self.simulator.reports.truncate(REPORTS_MAX - 1);
            self.simulator.reports.push(report);
            self.toasts.show(Notice::of(t!("web-notice-restarted")).with(NoticeAction::Report));
        }
    }
}

/// The details of a simulator crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CrashLog {
    /// The panic message.
    pub message: String,
    /// The run's random seed.
    pub seed: String,
    /// The replay log of the run.
    pub log: String,
}
