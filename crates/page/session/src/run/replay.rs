//! Advances a run: through the replay that opens it, and from then on event by event.

use std::collections::VecDeque;
use std::sync::Arc;

use base::{BTreeMap, Duration, Instant};
use cluster::Entry;
use cluster::decisions::Decision;
use i18n::t;
use protocol::{Message, Progress};
use scenario::{LessonProgress, Replayer, Share};

use super::futures::SavedFutures;
use super::time_slice::{SLICE_MS, step_for_slice};
use super::{QuestionThread, Run};
use crate::observe::actions;
use crate::observe::decisions::user_requests;

/// The number of recent requests whose traces the page can follow.
pub(crate) const REQUESTS_MAX: usize = 30;
/// Replaces [`SLICE_MS`] in a large cluster, where the work after each slice visits every node.
const LARGE_SLICE_MS: f64 = 40.0;
/// The replay of a longer run takes noticeable time, even in a small cluster.
const LONG_RUN: Duration = Duration::mins(60);
/// After this much real time, any replay shows its progress. A short run can have slow programs.
const SLOW_OPENING_MS: f64 = 1_000.0;

/// What a run needs only until it has reached its opening time.
#[derive(Default)]
pub(super) struct Opening {
    /// The link that opens the run.
    pub link: Option<Box<Share>>,
    /// Runs the recorded commands of a link or a run file.
    pub replayer: Option<Replayer>,
    /// Whether to tell the page how the replay compares with the recorded run.
    pub reports_replay: bool,
    /// Set if the terminal doesn't have the replayed commands.
    pub record: Option<ReplayRecord>,
    /// The two futures that the run was saved with, until the replay reaches their fork.
    pub futures: Option<SavedFutures>,
    /// The user's progress in the lesson.
    pub progress: Option<LessonProgress>,
    /// Whether to pause at the opening time.
    pub pauses: bool,
    /// The earlier time to go back to at the opening time, so that the user watches the rest.
    pub playback_start: Option<Instant>,
    /// The real time spent so far.
    pub elapsed_ms: f64,
    /// A notice to show when the run boots.
    pub notice: Option<String>,
}

/// What a replay notes for the terminal's transcript and the Browser tab.
#[derive(Default)]
pub(crate) struct ReplayRecord {
    /// The number that each replayed entry's shell session has, if it has one, by index in the log.
    pub sessions: BTreeMap<usize, usize>,
    /// The latest HTTP requests that the replayed entries have sent, oldest first.
    pub requests: VecDeque<Arc<Decision>>,
}

impl Run {
    /// Returns the time up to which the run fast-forwards, or last did.
    pub fn opening_time(&self) -> Instant {
        self.fast_forward_to
    }

    pub fn fast_forward_to(&mut self, at: Instant) {
        self.fast_forward_to = at;
    }

    /// Makes a new run replay `log` on its way to the time `at`.
    pub fn open_after(&mut self, log: Vec<Entry>, at: Instant) {
        self.replay = log.into();
        self.fast_forward_to = at;
    }

    /// Appends an input to the replay, at the opening time.
    pub fn enter_at_opening(&mut self, command: cluster::Command) {
        let at = self.fast_forward_to.max(self.now());
        self.replay.push_back(Entry { at, command });
    }

    /// Returns the log entries that the displayed cluster has yet to replay, oldest first.
    pub fn replay(&self) -> &VecDeque<Entry> {
        &self.replay
    }

    /// Returns the link that the run opens from, until its replay finishes.
    pub fn opening_link(&self) -> Option<&Share> {
        self.opening.link.as_deref()
    }

    pub fn take_opening_notice(&mut self) -> Option<String> {
        self.opening.notice.take()
    }

    /// Returns whether the clock should pause now that the run has opened.
    pub fn take_opening_pause(&mut self) -> bool {
        std::mem::take(&mut self.opening.pauses)
    }

    /// Returns the time from which to play the run's history, now that the run has opened.
    pub fn take_playback_start(&mut self) -> Option<Instant> {
        self.opening.playback_start.take()
    }

    /// Returns the real time spent so far on reaching the opening time.
    pub fn opening_ms(&self) -> f64 {
        self.opening.elapsed_ms
    }

    pub fn add_opening_ms(&mut self, ms: f64) {
        self.opening.elapsed_ms += ms;
    }

    /// Returns whether the run is still fast-forwarding or replaying to its opening time.
    pub fn is_fast_forwarding(&self) -> bool {
        self.is_live() && (self.cluster.now() < self.fast_forward_to || !self.replay.is_empty())
    }

    /// Finishes the initial replay. For a link, returns the messages that list its author's actions
    /// and say whether the replay matched.
    pub fn finish_opening(&mut self) -> Vec<Message> {
        self.reopen_futures();
        let replayer = self.opening.replayer.take();
        // An answer link is replayed twice, the second time without the answer's commands.
        if !self.question.as_ref().is_some_and(QuestionThread::compares_next) {
            self.opening.link = None;
        }
        self.update_actions();

        match replayer {
            Some(replayer) if self.opening.reports_replay => self.replay_report(replayer),
            _ => Vec::new(),
        }
    }

    /// Compares a finished replay with the recorded run.
    fn replay_report(&self, replayer: Replayer) -> Vec<Message> {
        let verification = replayer.verify(&self.cluster);
        let differences: Vec<String> = verification
            .differences
            .iter()
            .map(|difference| difference.describe_unnumbered(actions::describe))
            .collect();

        // Another trace alone is no difference that the user could see, so the result is unknown.
        let same = if differences.is_empty() {
            verification.same_trace.filter(|same| *same)
        } else {
            Some(false)
        };

        let mut removed_files = Vec::new();
        if same != Some(true) {
            removed_files = crate::credentials::removed_files(self.cluster.log());
        }

        let steps = self.branch_state.actions.iter().map(actions::UserAction::milestone).collect();
        vec![
            Message::LinkSteps(steps),
            Message::Repeated { moment: self.moment(), same, differences, removed_files },
        ]
    }

    /// Replays the remaining commands as they are written, and doesn't verify the result. This is
    /// for commands that come from the running version.
    pub fn skip_link_check(&mut self) {
        self.opening.replayer = None;
        self.opening.record = None;
    }

    /// Has the terminal show the replayed commands, unless they recover from a crash or are a draft's.
    pub(crate) fn request_transcript(&mut self) {
        if self.opening.reports_replay && self.draft.is_empty() && !self.replay.is_empty() {
            self.opening.record = Some(ReplayRecord::default());
            if !self.cluster.is_tracking(&user_requests()) {
                self.cluster.track(user_requests(), None);
            }
        }
    }

    /// Returns what the replay has noted, if a transcript was requested.
    pub fn take_replay_record(&mut self) -> Option<ReplayRecord> {
        self.note_replayed_request();
        self.opening.record.take()
    }

    /// Keeps the request that the replay's last step has sent, if any. The cluster has only the latest.
    fn note_replayed_request(&mut self) {
        let Some(ReplayRecord { requests, .. }) = &mut self.opening.record else { return };
        let Some(latest) = self.cluster.latest_decision(&user_requests()) else { return };
        if requests.back().is_some_and(|last| last.position == latest.position) {
            return;
        }

        if requests.len() == REQUESTS_MAX {
            requests.pop_front();
        }
        requests.push_back(latest.clone());
    }

    /// Returns the progress that the page should show, if any.
    pub(crate) fn progress(&mut self) -> Option<Progress> {
        if let Some(loading) = &self.loading {
            let text = t!("progress-loading-branch").into();
            return Some(Progress { text, done: loading.progress(), is_opening: false });
        }

        let is_long = self.fast_forward_to - self.begun > LONG_RUN;
        let is_slow = self.is_large() || is_long || self.opening_ms() > SLOW_OPENING_MS;
        if self.is_fast_forwarding() && is_slow {
            let text = t!("progress-fast-forwarding").into();
            let done = history::progress(self.begun, self.cluster.now(), self.fast_forward_to);
            return Some(Progress { text, done, is_opening: true });
        }

        if !self.is_live() {
            return None;
        }
        let (ready, wanted) = self.views.starting_pods()?;
        let text = t!("progress-starting-pods", ready, wanted);
        Some(Progress { text, done: ready as f64 / wanted as f64, is_opening: false })
    }

    /// Runs events up to `due` for the time slice that started at `begun`, or until `must_wait` holds.
    /// Returns true if the run is still behind.
    pub fn run_for_slice(
        &mut self,
        due: Instant,
        begun: f64,
        clock: &dyn Fn() -> f64,
        must_wait: &dyn Fn(&Run) -> bool,
    ) -> bool {
        let slice_ms = if self.is_large() { LARGE_SLICE_MS } else { SLICE_MS };
        let mut step = || !must_wait(self) && self.step_before(due);
        let is_behind = step_for_slice(begun, slice_ms, clock, &mut step) || must_wait(self);
        if is_behind {
            self.cluster.finish_skipping();
        }
        is_behind
    }

    /// Returns how far a run may advance before the page asks for it. The last microsecond is left
    /// for the ordinary way of opening a run.
    pub(crate) fn preload_end(&self) -> Instant {
        self.fast_forward_to - Duration::micros(1)
    }

    /// Runs events up to [`Run::preload_end`] for one time slice. Returns whether any remain.
    pub(crate) fn preload(&mut self, clock: &dyn Fn() -> f64) -> bool {
        self.run_for_slice(self.preload_end(), clock(), clock, &|_| false)
    }

    /// Runs the next simulator event or replayed command that is due by `until`. Returns false if
    /// there is none. A caller that stops earlier must call [`Cluster::finish_skipping`].
    pub fn step_before(&mut self, until: Instant) -> bool {
        if self.step_to_fork(until) {
            return true;
        }
        if self.beside.futures().is_none() {
            return self.run_next(until);
        }

        // A command may have sent a request since the last event.
        self.count_requests();
        let has_stepped = self.run_next(until);
        self.count_requests();
        has_stepped
    }

    /// Runs the next event before the fork of saved futures, if that fork is due by `until`. Returns
    /// false if there is none, which at the fork opens them.
    fn step_to_fork(&mut self, until: Instant) -> bool {
        let Some(saved) = &self.opening.futures else { return false };
        let forked = saved.forked().min(self.fast_forward_to).max(self.cluster.now());
        if until < forked {
            return false;
        }

        let is_entry_due = self.cluster.log().len() < saved.entry_count()
            || self.replay.front().is_some_and(|entry| entry.at < forked);
        let has_stepped =
            if is_entry_due { self.run_next(forked) } else { self.cluster.skip_before(forked) };
        if !has_stepped {
            self.cluster.run_until(forked);
            self.reopen_futures();
        }
        has_stepped
    }

    fn run_next(&mut self, until: Instant) -> bool {
        self.note_replayed_request();

        let next = self.replay.front().map(|entry| entry.at).filter(|at| *at <= until);
        let (Some(replayer), Some(at)) = (&mut self.opening.replayer, next) else {
            return history::skip(&mut self.cluster, &mut self.replay, until);
        };

        if !self.cluster.skip_before(at)
            && let Some(entry) = self.replay.pop_front()
        {
            if let Some(record) = &mut self.opening.record {
                record.sessions.insert(self.cluster.log().len(), self.cluster.sessions());
            }
            replayer.issue(entry, &mut self.cluster);
        }
        true
    }
}
