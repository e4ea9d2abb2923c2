//! What the host keeps for the current run, besides the run itself.

use base::Instant;
use protocol::{Inspection, LessonState};

use super::Displayed;
use crate::browser::Browser;
use crate::playback::Playback;
use crate::requests::RecentRequests;
use crate::saving::SaveReports;
use crate::timer_lookahead::TimerLookahead;
use crate::tutorial::Tutorial;
use crate::workspace::Workspace;

/// The state of the clock and the panels, which starts over when another cluster boots.
#[derive(Default)]
pub(crate) struct RunState {
    /// Tells this run from those that booted before it.
    pub run_number: u32,
    pub playback: Playback,
    pub displayed: Displayed,
    /// The search for the next timer, while one is in progress.
    pub timer_lookahead: Option<TimerLookahead>,
    /// Changes whenever the branches or the two futures may have.
    pub branches_revision: u32,

    /// Traces of recent requests.
    pub requests: RecentRequests,
    /// The Browser tab's URL and client.
    pub browser: Browser,
    /// The run's drafts, opened folders and editor tabs.
    pub workspace: Workspace,
    /// Whether the run may have stored files, for which the terminal's commands wait.
    pub expects_files: bool,
    /// The reader for a course in one of the opened folders.
    pub tutorial: Tutorial,

    pub save_reports: SaveReports,
    /// The inspector's content, as last sent to the page.
    pub inspection: Option<Inspection>,
    /// The problem that went into `inspection`.
    pub inspected_problem: Option<viewmodel::ObjectProblem>,
    /// The lesson's state, as last sent to the page.
    pub lesson: Option<LessonState>,
    /// When to evaluate the lesson next.
    pub lesson_due: Option<Instant>,
}

impl RunState {
    /// Returns the state that the next run starts with. Only counters carry over, so that the page
    /// can't mistake something of this run for the next one's.
    pub fn for_next_run(&self, run_number: u32, playback: Playback) -> RunState {
        RunState {
            run_number,
            playback,
            requests: self.requests.for_next_run(),
            workspace: self.workspace.for_next_run(run_number),
            ..RunState::default()
        }
    }
}
