//! Owns the clock and the displayed time: playing, rewinding, following, and going between branches.
//!
//! Unless the present is displayed, the live cluster is paused.

mod beside;
mod branches;
mod clock;
mod decisions;
mod follow;
mod playback;
mod seek;
mod timer_lookahead;

use base::Instant;
use history::BranchId;
use protocol::{ClockState, Message, TimeCommand};

use crate::observe::feed::instant;
use crate::outbox::Outbox;
use crate::run::Run;
use follow::Following;
use playback::Playback;
use seek::{HistoryView, SeekTask};
use timer_lookahead::TimerLookahead;

/// A run's clock, and which of its times the page shows.
#[derive(Default)]
pub(crate) struct Timeline {
    playback: Playback,
    displayed: Displayed,
    /// The search for the next timer, while one is in progress.
    timer_lookahead: Option<TimerLookahead>,
    /// Whether Previous, Next, a question or the end of a scene's step has paused a clock that was running.
    resumes_on_input: bool,
    /// When seek progress was last sent, in wall-clock milliseconds.
    progress_sent_ms: f64,
}

/// The displayed time.
#[derive(Default)]
enum Displayed {
    #[default]
    Live,
    /// An earlier time, or another branch.
    Past(Box<HistoryView>),
    /// A step of a change or request that the user follows.
    Following(Box<Following>),
}

/// A timeline with the run that it moves through, for one command or time slice.
pub(crate) struct TimelineContext<'a> {
    timeline: &'a mut Timeline,
    run: &'a mut Run,
    out: &'a mut Outbox,
    /// The wall-clock time, in milliseconds.
    wall: f64,
}

impl Timeline {
    /// Creates the timeline of a run that has just booted.
    pub fn new(wall: f64, now: Instant) -> Timeline {
        Timeline { playback: Playback::new(wall, now), ..Timeline::default() }
    }

    pub fn context<'a>(
        &'a mut self,
        run: &'a mut Run,
        out: &'a mut Outbox,
        wall: f64,
    ) -> TimelineContext<'a> {
        TimelineContext { timeline: self, run, out, wall }
    }

    pub fn is_playing(&self) -> bool {
        self.playback.playing()
    }

    /// Returns the clock as the page shows it. It stands still at a step of Follow.
    pub fn clock_state(&self) -> ClockState {
        let state = self.playback.state();
        ClockState { playing: state.playing && !self.is_following(), ..state }
    }

    pub fn is_at_present(&self) -> bool {
        matches!(self.displayed, Displayed::Live)
    }

    pub fn is_following(&self) -> bool {
        matches!(self.displayed, Displayed::Following(_))
    }

    /// Returns whether the run is on its way to its opening time.
    pub fn is_opening(&self, run: &Run) -> bool {
        !self.is_following() && run.is_fast_forwarding()
    }

    /// Returns the displayed branch, if its history is displayed.
    pub fn past_branch(&self) -> Option<BranchId> {
        self.past().map(|view| view.branch)
    }

    pub fn shown_branch(&self, run: &Run) -> BranchId {
        self.past_branch().unwrap_or(run.past().live())
    }

    fn past(&self) -> Option<&HistoryView> {
        if let Displayed::Past(view) = &self.displayed { Some(view) } else { None }
    }

    fn past_mut(&mut self) -> Option<&mut HistoryView> {
        if let Displayed::Past(view) = &mut self.displayed { Some(view) } else { None }
    }

    /// Returns the seek in progress.
    fn seek(&self) -> Option<&SeekTask> {
        self.past()?.task.as_ref()
    }
}

impl TimelineContext<'_> {
    /// Handles a command of the timeline or of History.
    pub fn handle(&mut self, command: TimeCommand) {
        // Returning to the present cancels a slow undo.
        let is_slow = self.timeline.seek().is_some_and(|task| task.is_slow(self.wall));
        if !(command == TimeCommand::Now && is_slow) {
            self.finish_undo();
        }

        match command {
            TimeCommand::Go { branch, at } => self.seek_to(branch.map(BranchId), instant(at)),
            TimeCommand::Walk(by) => {
                let at = self.seek_target().at;
                self.seek_to(None, Instant(at.0.saturating_add(by)));
            }
            TimeCommand::Compare(with) => self.compare(with.map(BranchId)),
            TimeCommand::Futures(command) => self.control_futures(command),
            TimeCommand::TimeRange(range) => {
                self.show_time_range(range.map(|(from, to)| instant(from)..instant(to)));
            }
            TimeCommand::Event { back, about } => self.go_to_event(back, about.as_deref()),
            TimeCommand::Now => {
                self.return_to_present();
                self.resume_for_input();
            }
            TimeCommand::Timer => self.skip_to_timer(),
            TimeCommand::Switch(to) => self.switch(BranchId(to)),
            TimeCommand::Rename { branch, name } => self.rename_branch(BranchId(branch), &name),
            TimeCommand::Delete(branch) => self.delete_branch(BranchId(branch)),
            TimeCommand::Undo => self.undo(),
            TimeCommand::Redo => self.redo(),
            // These belong to the view and to storage.
            TimeCommand::Who { .. } | TimeCommand::Keep | TimeCommand::Annotate { .. } => {}
        }
    }

    /// Returns the wall-clock time, as it was last read.
    pub fn wall(&self) -> f64 {
        self.wall
    }

    /// Ends whatever can't go on while the user acts. Returns whether the past is still displayed.
    pub fn prepare_for_input(&mut self) -> bool {
        self.end_follow();
        self.run.release_decision();
        self.timeline.cancel_timer_lookahead();
        self.finish_seek();
        self.timeline.past().is_some()
    }

    /// Returns to the present, and restarts the clock if it was running.
    pub fn return_to_present(&mut self) {
        self.display(Displayed::Live);
    }

    /// Leaves the displayed time for `next`, which starts from the live cluster.
    fn display(&mut self, next: Displayed) {
        match std::mem::take(&mut self.timeline.displayed) {
            Displayed::Live => {}
            Displayed::Past(view) => {
                self.run.show_live();
                self.play(view.was_playing || self.timeline.is_playing());
                // Another branch has no present to compare with.
                if self.run.is_comparing() {
                    self.run.close_beside(self.out);
                }
                self.send_history_view();
                self.out.request_refresh();
            }
            Displayed::Following(following) => {
                following.end(self.run);
                self.play(self.timeline.is_playing());
                self.out.push(Message::Follow(None));
                self.out.request_refresh();
            }
        }
        self.timeline.displayed = next;
    }
}
