//! Seeks to a point in history and displays it.
//!
//! The most recent target wins. A queued target belongs to the seek that it waits for, so canceling
//! a seek also drops its queued target, and an older target never overrides a newer one.

use std::ops::Range;

use base::{Duration, Instant};
use cluster::Cluster;
use history::BranchId;
use i18n::t;
use protocol::{Look, Message, TimeMessage};

use crate::Host;
use crate::actions::UserAction;
use crate::feed::micros;
use crate::host::{Displayed, SLICE_MS};
use crate::run::Run;
use crate::sliced_seek::SlicedSeek;

/// A seek that has run for this many milliseconds is canceled by a new target. Shorter seeks finish
/// first, so dragging shows intermediate states.
const CANCEL_AFTER_MS: f64 = 200.0;
/// A seek that has run for this many milliseconds is slow, and reports the time that it has left.
const SLOW_AFTER_MS: f64 = 1_000.0;
/// Milliseconds between progress updates.
const PROGRESS_MS: f64 = 100.0;
/// The lead-in: the period before a seek's target that is replayed with the diagrams attached, so
/// that they show recent activity.
const LEAD_IN: Duration = Duration::secs(4);
/// The lead-in before a selected time range. A Pod that terminated just before the range can still
/// cause requests to fail within it.
const RANGE_LEAD_IN: Duration = Duration::secs(1);
/// The resolution of virtual time.
const TICK: Duration = Duration::micros(1);

/// A branch and a time in it.
type Target = (BranchId, Instant);

/// The state of viewing history instead of the present.
pub struct HistoryView {
    /// The displayed branch.
    pub(crate) of: BranchId,
    /// Whether the clock was running when the view was opened.
    pub(crate) played: bool,
    /// The seek in progress.
    pub(crate) task: Option<SeekTask>,
}

/// A seek in two phases: replay a hidden copy to the start of the lead-in, then display it and
/// replay to the target.
pub(crate) struct SeekTask {
    target: Target,
    purpose: SeekPurpose,
    /// The virtual time at which the replay started.
    from: Instant,
    /// The first phase, until it finishes.
    seek: Option<SlicedSeek>,
    /// When the seek started, in wall-clock milliseconds.
    begun: f64,
    /// The latest target requested during this seek.
    queued: Option<Target>,
}

/// What to do at a seek's target.
pub(crate) enum SeekPurpose {
    /// Display the cluster at the target time.
    Look,
    /// Show this time range in the Pod timeline.
    TimeRange(Range<Instant>),
    /// Start a new branch at the target time to undo this action.
    Undo(UserAction),
}

impl HistoryView {
    /// Returns the displayed branch.
    pub fn of(&self) -> BranchId {
        self.of
    }
}

impl SeekTask {
    /// Starts a seek to `goal`. The diagrams are updated starting at time `from`.
    fn begin(
        run: &Run,
        target: Target,
        from: Instant,
        purpose: SeekPurpose,
        wall: f64,
    ) -> Option<SeekTask> {
        let from = run.past.in_reach(run.live(), target.0, from.max(run.begun)).min(target.1);
        let seek = run.past.seek(run.live(), target.0, from)?;
        Some(SeekTask::new(target, purpose, SlicedSeek::new(seek), wall))
    }

    /// Creates a task from a seek that has already been started.
    pub(crate) fn new(
        target: Target,
        purpose: SeekPurpose,
        seek: SlicedSeek,
        wall: f64,
    ) -> SeekTask {
        SeekTask { target, purpose, from: seek.now(), seek: Some(seek), begun: wall, queued: None }
    }

    /// Returns whether this seek is part of an undo.
    pub(crate) fn undoes(&self) -> bool {
        matches!(self.purpose, SeekPurpose::Undo(_))
    }

    /// Returns whether this seek has been running for a noticeable time.
    pub(crate) fn is_slow(&self, wall: f64) -> bool {
        wall - self.begun >= SLOW_AFTER_MS
    }

    /// Estimates the seconds that a slow seek has left, from its `progress` so far.
    fn seconds_left(&self, progress: f64, wall: f64) -> Option<u32> {
        let left = (wall - self.begun) / 1e3 * (1.0 - progress) / progress;
        (self.is_slow(wall) && progress > 0.0).then(|| left.ceil().max(1.0) as u32)
    }

    /// Returns the most recently requested target.
    fn end(&self) -> Target {
        self.queued.unwrap_or(self.target)
    }
}

impl Host {
    /// Returns the displayed branch and time, or the target of the seek in progress.
    pub(crate) fn seek_target(&self) -> Option<Target> {
        let run = self.run.as_ref()?;
        Some(match self.state.displayed.past() {
            Some(HistoryView { task: Some(task), .. }) => task.end(),
            Some(history_view) => (history_view.of, run.cluster.now()),
            None => (run.past.live(), run.cluster.now()),
        })
    }

    /// Starts a seek to time `at` of branch `of`. Seeking to the end of the live branch returns to
    /// the present.
    pub(crate) fn seek_to(&mut self, of: Option<BranchId>, at: Instant, wall: f64) {
        let Some((bound, _)) = self.seek_target() else { return };
        let Some(run) = self.run.as_ref().filter(|run| !run.is_fast_forwarding()) else { return };
        let (live, of) = (run.past.live(), of.unwrap_or(bound));
        let Some(end) = run.newest(of).map(Cluster::now) else { return };

        let wanted = at.min(end).max(run.begun);
        let at = run.past.in_reach(run.live(), of, wanted);
        if at > wanted {
            self.notice(t!("notice-out-of-reach"));
        }
        if of == live && at >= end {
            // An embedded figure's `seek` waits for an answer, even if the time doesn't change.
            if self.state.displayed.past().is_none() {
                self.send_history_view();
            }
            return self.return_to_present(wall);
        }

        if self.state.displayed.past().is_none() {
            let view = HistoryView { of: live, played: self.state.playback.playing(), task: None };
            self.display(Displayed::Past(Box::new(view)), wall);
        }
        let (Some(run), Some(history_view)) = (&self.run, self.state.displayed.past_mut()) else {
            return;
        };
        self.state.playback.play(false, wall, run.cluster.now());

        let to = (of, at);
        match &mut history_view.task {
            Some(task) if wall - task.begun < CANCEL_AFTER_MS => task.queued = Some(to),
            _ => {
                history_view.task =
                    SeekTask::begin(run, to, to.1 - LEAD_IN, SeekPurpose::Look, wall)
            }
        }
        self.send_history_view();
    }

    /// Shows a time range in the Pod timeline. `None` clears the range.
    pub(crate) fn show_time_range(&mut self, range: Option<Range<Instant>>, wall: f64) {
        let Some(range) = range else {
            self.run.iter_mut().for_each(|run| run.views.set_stretch(None));
            return self.request_refresh();
        };
        let Some(run) = &self.run else { return };
        // A range that reaches the present ends just before it, so that the view stays historical.
        let to = range.end.min(run.live().now() - TICK);
        self.seek_to(None, to, wall);
        let Some(target) = self.seek_target() else { return };
        let (Some(run), Some(history_view)) = (&self.run, self.state.displayed.past_mut()) else {
            return;
        };
        let from = range.start.min(to) - RANGE_LEAD_IN;
        history_view.task = SeekTask::begin(run, target, from, SeekPurpose::TimeRange(range), wall);
        self.send_history_view();
    }

    /// Advances the seek in progress for one time slice. Returns true while it is unfinished.
    pub(crate) fn advance_seek(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(run) = &mut self.run else { return false };
        let task =
            self.state.displayed.past_mut().and_then(|history_view| history_view.task.as_mut());
        let comparison =
            run.beside.comparison_mut().and_then(|comparison| comparison.seek.as_mut());
        let is_displayed = task.is_some();
        let there = match (task, comparison) {
            (Some(task), _) => match &mut task.seek {
                Some(seek) => seek.advance_seek(&run.feed, clock),
                None => advance_to(run, task.target.1, clock),
            },
            (None, Some(seek)) => seek.advance_seek(&run.feed, clock),
            (None, None) => return false,
        };

        let wall = clock();
        if !there {
            if wall - self.progress_sent_ms >= PROGRESS_MS {
                self.progress_sent_ms = wall;
                self.send_history_view();
            }
            return true;
        }

        match is_displayed {
            true => self.finish_seek_phase(wall),
            false => self.finish_comparison_seek(wall),
        }
        if self.is_replaying_lead_in() { self.advance_seek(clock) } else { self.is_seeking() }
    }

    /// Returns whether the displayed or the compared branch is still seeking.
    pub(crate) fn is_seeking(&self) -> bool {
        self.state.displayed.seek().is_some() || self.comparison_seek().is_some()
    }

    fn comparison_seek(&self) -> Option<&SlicedSeek> {
        self.run.as_ref()?.beside.comparison()?.seek.as_ref()
    }

    /// Returns whether a seek is in its second phase, which updates the diagrams as it replays.
    pub(crate) fn is_replaying_lead_in(&self) -> bool {
        let task = self.state.displayed.seek();
        task.is_some_and(|task| task.seek.is_none())
    }

    /// Finishes the seek to the latest target synchronously, however long that takes.
    pub(crate) fn finish_seek(&mut self, wall: f64) {
        loop {
            let (Some(run), Some(history_view)) = (&mut self.run, self.state.displayed.past_mut())
            else {
                return;
            };
            let Some(task) = &mut history_view.task else { return };
            if let Some(queued) = task.queued.take() {
                history_view.task =
                    SeekTask::begin(run, queued, queued.1 - LEAD_IN, SeekPurpose::Look, wall);
                continue;
            }
            while task.seek.is_none() && !run.advance_to(task.target.1) {}
            self.finish_seek_phase(wall);
        }
    }

    /// Completes the current phase of a seek. The first phase ends by displaying the historical
    /// cluster, and the second ends the seek.
    fn finish_seek_phase(&mut self, wall: f64) {
        let (Some(run), Some(history_view)) = (&mut self.run, self.state.displayed.past_mut())
        else {
            return;
        };
        let Some(task) = &mut history_view.task else { return };
        let (of, to) = task.target;

        if let Some(seek) = task.seek.take() {
            let then = seek.finish();
            let purpose = std::mem::replace(&mut task.purpose, SeekPurpose::Look);
            if let SeekPurpose::Undo(action) = purpose {
                history_view.task = None;
                return self.finish_undo(&action, then, wall);
            }

            let Some(newest) = run.newest(of) else { return history_view.task = None };
            let left = newest.log()[then.log().len()..].iter().cloned().collect();
            let end = newest.now();
            run.show(then, left, end);
            history_view.of = of;
            if let SeekPurpose::TimeRange(range) = purpose {
                run.views.set_stretch(Some(range));
            }
            return;
        }

        self.state.playback.anchor(wall, to);
        let queued = task.queued.take();
        history_view.task = queued.and_then(|queued| {
            SeekTask::begin(run, queued, queued.1 - LEAD_IN, SeekPurpose::Look, wall)
        });
        self.advance_comparison();
        self.send_history_view();
        self.request_refresh();
    }

    /// Sends the displayed branch, time and seek progress to the page.
    pub(crate) fn send_history_view(&mut self) {
        let comparison = self.comparison_seek().map(SlicedSeek::progress);
        let look = self.run.as_ref().zip(self.state.displayed.past()).map(|(run, history_view)| {
            let now = run.cluster.now();
            let ((of, at), progress) = match &history_view.task {
                Some(task) => {
                    let advance_to = task.seek.as_ref().map_or(now, SlicedSeek::now);
                    (task.end(), Some(history::progress(task.from, advance_to, task.target.1)))
                }
                None => ((history_view.of, now), comparison),
            };
            let task = history_view.task.as_ref().zip(progress);
            let seconds_left =
                task.and_then(|(task, done)| task.seconds_left(done, self.progress_sent_ms));
            let (at, now) = (micros(at), micros(run.live().now()));
            Look { branch: of.0, at, now, progress, seconds_left }
        });
        self.out.push(Message::Time(TimeMessage::Look(look)));
    }
}

/// Advances the displayed historical cluster for one time slice. Returns true once it reaches `to`.
fn advance_to(run: &mut Run, to: Instant, clock: &dyn Fn() -> f64) -> bool {
    let begun = clock();
    while !run.advance_to(to) {
        if clock() - begun >= SLICE_MS {
            return false;
        }
    }
    true
}
