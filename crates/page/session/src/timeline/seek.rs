//! Seeks to a point in history and displays it.
//!
//! The most recent target wins. A queued target belongs to the seek that it waits for, so canceling
//! a seek also drops its queued target, and an older target never overrides a newer one.

use std::ops::Range;

use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::Cluster;
use history::BranchId;
use i18n::t;
use protocol::{Clock, Look, Message, TimeMessage};

use super::{Displayed, Timeline, TimelineContext};
use crate::observe::actions::{UserAction, is_routine};
use crate::observe::feed::micros;
use crate::run::{Run, SLICE_MS, SlicedSeek};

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
#[derive(Clone, Copy)]
pub(super) struct Target {
    pub branch: BranchId,
    pub at: Instant,
}

/// The state of viewing history instead of the present.
pub(super) struct HistoryView {
    /// The displayed branch.
    pub branch: BranchId,
    /// Whether the clock was running when the view was opened.
    pub was_playing: bool,
    /// The seek in progress.
    pub task: Option<SeekTask>,
}

/// A seek in two phases: replay a hidden copy to the start of the lead-in, then display it and
/// replay to the target.
pub(super) struct SeekTask {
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
pub(super) enum SeekPurpose {
    /// Display the cluster at the target time.
    Look,
    /// Show this time range in the Pod timeline.
    TimeRange(Range<Instant>),
    /// Start a new branch at the target time to undo this action.
    Undo(UserAction),
}

impl SeekTask {
    /// Starts a seek to `target`. The diagrams are updated starting at time `from`.
    fn begin(
        run: &Run,
        target: Target,
        from: Instant,
        purpose: SeekPurpose,
        wall: f64,
    ) -> Option<SeekTask> {
        let from =
            run.past().in_reach(run.live(), target.branch, from.max(run.begun())).min(target.at);
        let seek = run.past().seek(run.live(), target.branch, from)?;
        Some(SeekTask::new(target, purpose, SlicedSeek::new(seek), wall))
    }

    /// Starts a seek that only displays its target.
    fn look_at(run: &Run, target: Target, wall: f64) -> Option<SeekTask> {
        SeekTask::begin(run, target, target.at - LEAD_IN, SeekPurpose::Look, wall)
    }

    /// Creates a task from a seek that has already been started.
    pub(super) fn new(
        target: Target,
        purpose: SeekPurpose,
        seek: SlicedSeek,
        wall: f64,
    ) -> SeekTask {
        SeekTask { target, purpose, from: seek.now(), seek: Some(seek), begun: wall, queued: None }
    }

    /// Returns whether this seek is part of an undo.
    pub(super) fn undoes(&self) -> bool {
        matches!(self.purpose, SeekPurpose::Undo(_))
    }

    /// Returns whether this seek has been running for a noticeable time.
    pub(super) fn is_slow(&self, wall: f64) -> bool {
        wall - self.begun >= SLOW_AFTER_MS
    }

    /// Estimates the seconds that a slow seek has left, from its `progress` so far.
    fn seconds_left(&self, progress: f64, wall: f64) -> Option<u32> {
        let elapsed_seconds = (wall - self.begun) / 1_000.0;
        let seconds = elapsed_seconds * (1.0 - progress) / progress;
        (self.is_slow(wall) && progress > 0.0).then(|| seconds.ceil().max(1.0) as u32)
    }

    /// Returns the most recently requested target.
    fn end(&self) -> Target {
        self.queued.unwrap_or(self.target)
    }
}

impl Timeline {
    /// Returns whether the displayed or the compared branch is still seeking.
    pub fn is_seeking(&self, run: &Run) -> bool {
        self.seek().is_some() || run.comparison_seek_progress().is_some()
    }

    /// Returns whether a seek is in its second phase, which updates the diagrams as it replays.
    pub fn is_replaying_lead_in(&self) -> bool {
        self.seek().is_some_and(|task| task.seek.is_none())
    }
}

impl TimelineContext<'_> {
    /// Returns the displayed branch and time, or the target of the seek in progress.
    pub(super) fn seek_target(&self) -> Target {
        let displayed = Target { branch: self.timeline.shown_branch(self.run), at: self.run.now() };
        self.timeline.seek().map_or(displayed, SeekTask::end)
    }

    /// Starts a seek to time `at` of a branch, by default the displayed one. Seeking to the end of the
    /// live branch returns to the present.
    pub(super) fn seek_to(&mut self, branch: Option<BranchId>, at: Instant) {
        if self.run.is_fast_forwarding() {
            return;
        }
        let live = self.run.past().live();
        let branch = branch.unwrap_or(self.seek_target().branch);
        let Some(end) = self.run.newest(branch).map(Cluster::now) else { return };

        let wanted = at.min(end).max(self.run.begun());
        let at = self.run.past().in_reach(self.run.live(), branch, wanted);
        if at > wanted {
            self.out.notice(t!("notice-out-of-reach"));
        }
        if branch == live && at >= end {
            // An embedded figure's `seek` waits for an answer, even if the time doesn't change.
            if self.timeline.past().is_none() {
                self.send_history_view();
            }
            return self.return_to_present();
        }

        if self.timeline.past().is_none() {
            self.open_history(None);
        }
        self.play(false);

        let Some(view) = self.timeline.past_mut() else { return };
        match &mut view.task {
            Some(task) if self.wall - task.begun < CANCEL_AFTER_MS => {
                task.queued = Some(Target { branch, at })
            }
            _ => view.task = SeekTask::look_at(self.run, Target { branch, at }, self.wall),
        }
        self.send_history_view();
    }

    /// Goes back to a time of the live branch, and plays from there into the present.
    pub fn play_from(&mut self, at: Instant) {
        self.seek_to(None, at);
        self.play(true);
    }

    /// Leaves the present for the history of the live branch, and pauses the clock.
    pub(super) fn open_history(&mut self, task: Option<SeekTask>) {
        let branch = self.run.past().live();
        let view = HistoryView { branch, was_playing: self.timeline.is_playing(), task };
        self.display(Displayed::Past(Box::new(view)));
        self.play(false);
    }

    /// Seeks to the next write, or the previous one if `back`. With `about`, only writes to that
    /// object count.
    pub(super) fn go_to_event(&mut self, back: bool, about: Option<&str>) {
        if !back && self.timeline.past().is_none() {
            return self.set_clock(Clock::Step);
        }

        let Target { branch, at: now } = self.seek_target();
        let Some(newest) = self.run.newest(branch) else { return };
        let about = about.and_then(viewmodel::reference);
        let is_event = |write: &&WriteRecord| match &about {
            Some((kind, key)) => write.kind == *kind && write.key == *key,
            None => !is_routine(write),
        };

        // The writes are listed from the newest to the oldest.
        let target = {
            let mut times = newest.server().writes().filter(is_event).map(|write| write.time);
            if back {
                times.find(|at| *at < now)
            } else {
                times.take_while(|at| *at > now).last().or(Some(newest.now()))
            }
        };
        match target.filter(|at| *at >= self.run.begun()) {
            Some(at) => self.seek_to(Some(branch), at),
            None => self.out.notice(t!("notice-no-earlier-change")),
        }
    }

    /// Shows a time range in the Pod timeline. `None` clears the range.
    pub(super) fn show_time_range(&mut self, range: Option<Range<Instant>>) {
        let Some(range) = range else {
            self.run.views_mut().set_stretch(None);
            return self.out.request_refresh();
        };

        // A range that reaches the present ends just before it, so that the view stays historical.
        let to = range.end.min(self.run.live().now() - TICK);
        self.seek_to(None, to);

        let target = self.seek_target();
        let Some(view) = self.timeline.past_mut() else { return };
        let from = range.start.min(to) - RANGE_LEAD_IN;
        view.task =
            SeekTask::begin(self.run, target, from, SeekPurpose::TimeRange(range), self.wall);
        self.send_history_view();
    }

    /// Advances the seek in progress for one time slice. Returns true while it is unfinished.
    pub(super) fn advance_seek(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let task = self.timeline.past_mut().and_then(|view| view.task.as_mut());
        let is_displayed = task.is_some();
        let has_arrived = match task {
            Some(SeekTask { seek: Some(seek), .. }) => seek.advance(self.run.feed(), clock),
            Some(task) => advance_to(self.run, task.target.at, clock),
            None if self.run.comparison_seek_progress().is_some() => {
                self.run.advance_comparison_seek(clock)
            }
            None => return false,
        };

        self.wall = clock();
        if !has_arrived {
            if self.wall - self.timeline.progress_sent_ms >= PROGRESS_MS {
                self.timeline.progress_sent_ms = self.wall;
                self.send_history_view();
            }
            return true;
        }

        if is_displayed {
            self.finish_seek_phase();
        } else {
            self.anchor();
            self.send_history_view();
            self.out.request_refresh();
        }
        if self.timeline.is_replaying_lead_in() {
            return self.advance_seek(clock);
        }
        self.timeline.is_seeking(self.run)
    }

    /// Finishes the seek to the latest target synchronously, however long that takes.
    pub(super) fn finish_seek(&mut self) {
        while let Some(view) = self.timeline.past_mut()
            && let Some(task) = &mut view.task
        {
            if let Some(queued) = task.queued.take() {
                view.task = SeekTask::look_at(self.run, queued, self.wall);
                continue;
            }
            while task.seek.is_none() && !self.run.advance_to(task.target.at) {}
            self.finish_seek_phase();
        }
    }

    /// Completes the current phase of a seek. The first phase ends by displaying the historical
    /// cluster, and the second ends the seek.
    fn finish_seek_phase(&mut self) {
        let Some(view) = self.timeline.past_mut() else { return };
        let Some(task) = &mut view.task else { return };
        let Target { branch, at: to } = task.target;

        if let Some(seek) = task.seek.take() {
            let cluster = seek.finish();
            let purpose = std::mem::replace(&mut task.purpose, SeekPurpose::Look);
            if let SeekPurpose::Undo(action) = purpose {
                view.task = None;
                return self.fork_without(&action, cluster);
            }

            let Some(newest) = self.run.newest(branch) else {
                view.task = None;
                return;
            };
            let pending = newest.log()[cluster.log().len()..].iter().cloned().collect();
            let end = newest.now();
            self.run.show_copy(cluster, pending, end);
            view.branch = branch;
            if let SeekPurpose::TimeRange(range) = purpose {
                self.run.views_mut().set_stretch(Some(range));
            }
            return;
        }

        view.task = task.queued.and_then(|queued| SeekTask::look_at(self.run, queued, self.wall));
        self.timeline.playback.anchor(self.wall, to);
        self.run.advance_comparison();
        self.send_history_view();
        self.out.request_refresh();
    }

    /// Sends the displayed branch, time and seek progress to the page.
    pub fn send_history_view(&mut self) {
        let look = self.timeline.past().map(|view| {
            let mut progress = self.run.comparison_seek_progress();
            let mut seconds_left = None;
            if let Some(task) = &view.task {
                let reached = task.seek.as_ref().map_or(self.run.now(), SlicedSeek::now);
                let done = history::progress(task.from, reached, task.target.at);
                progress = Some(done);
                seconds_left = task.seconds_left(done, self.timeline.progress_sent_ms);
            }

            let Target { branch, at } = self.seek_target();
            let now = micros(self.run.live().now());
            Look { branch: branch.0, at: micros(at), now, progress, seconds_left }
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
