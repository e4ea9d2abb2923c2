//! Sends the page what changed: frames, the lesson, the inspector and the Resources table.

use protocol::{ClockState, Frame, Inspection, Message, Subscription};
use scenario::ViewSpec;
use viewmodel::{Facts as _, inspect};

use super::Host;
use crate::history_view::HistoryView;
use crate::run::Run;
use crate::source::ClusterSource;
use crate::{actions, comparison, feed};

/// Minimum milliseconds between refreshes of the lesson checks and the inspector.
pub(super) const REFRESH_MS: f64 = 120.0;
/// Minimum milliseconds between frames that only advance the clock.
const CLOCK_MS: f64 = 80.0;
/// Minimum milliseconds before and between the frames of a run that is still opening.
const OPENING_FRAME_MS: f64 = 250.0;
/// After an update of a running large cluster, the next one waits this many times as long as that
/// took, but at most `THROTTLE_MS_MAX`.
const THROTTLE_FACTOR: f64 = 12.0;
const THROTTLE_MS_MAX: f64 = 1_500.0;

impl Host {
    /// Sends the updates that are due. An update's cost grows with the cluster, so in a large one
    /// they are spaced out, which leaves most of the time to the simulator. The response to a
    /// command never waits.
    pub(super) fn send_updates(&mut self, wall: f64, is_running: bool, clock: &dyn Fn() -> f64) {
        // A large cluster can take minutes to open, so the page shows its start-up.
        let is_large = self.run.as_ref().is_some_and(Run::is_large);
        if self.is_opening() && !is_large {
            return self.send_opening_updates(wall);
        }

        let is_throttled = is_running && is_large;
        if is_throttled && !self.frame_needed && wall < self.throttled_until_ms {
            return;
        }
        if wall - self.refreshed_ms >= REFRESH_MS {
            self.refreshed_ms = wall;
            self.refresh();
            self.send_resources();
            self.send_files();
        }
        self.frame(wall);
        if is_throttled {
            let now = clock();
            self.throttled_until_ms = now + (THROTTLE_FACTOR * (now - wall)).min(THROTTLE_MS_MAX);
        }
    }

    /// Sends only the lesson, the clock, the event log and the progress of a run that is opening.
    fn send_opening_updates(&mut self, wall: f64) {
        // A step stays complete even if its checks were true only on the way, and rewinding needs
        // the lesson's earlier states.
        if wall - self.refreshed_ms >= REFRESH_MS {
            self.refreshed_ms = wall;
            self.refresh_lesson();
        }

        let Some(run) = &mut self.run else { return };
        run.skip_frame();

        let is_due = run.opening_ms.min(wall - self.sent) >= OPENING_FRAME_MS;
        if !is_due || self.in_flight || self.views.is_empty() {
            return;
        }

        let mut log = std::mem::take(&mut run.unsent_log);
        log.append(&mut self.announced);
        base::sort::by_key(&mut log, |line| line.at);
        let frame = Frame {
            seq: self.seq.wrapping_add(1),
            at: feed::micros(run.cluster.now()),
            clock: self.playback.state(),
            views: Vec::new(),
            log,
            requests: comparison::requests(&run.cluster),
            beside: Vec::new(),
            progress: run.progress(),
        };
        self.send_frame(frame, wall);
    }

    /// Refreshes the lesson and the inspector if they may have changed.
    fn refresh(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (now, revision) = (run.cluster.now(), run.cluster.server().revision());
        let changed = revision != self.refreshed_revision;
        if self.following.is_none() && (changed || self.lesson_due.is_some_and(|at| at <= now)) {
            self.refresh_lesson();
        }
        let Some(run) = &mut self.run else { return };
        if changed
            && let Some(key) = &run.inspected
            && let Some(seen) = inspect(&ClusterSource(&run.cluster), key)
        {
            let change = actions::cause_of(&run.cluster, key);
            let mut seen = Inspection { key: key.clone(), change, ..seen };

            // A `#` suffix distinguishes several rows of the same object.
            let object = key.split('#').next().unwrap_or(key);
            if let Ok(object) = diagnosis::FieldRef::read(&run.cluster, object, "") {
                let fixes =
                    feed::ClusterFacts(&run.feed, &run.cluster).fixes(object.kind, &object.key);
                seen.answer.help.splice(0..0, fixes);
            }

            if self.inspection.as_ref() != Some(&seen) {
                self.out.push(Message::Inspection(Box::new(seen.clone())));
                self.inspection = Some(seen);
            }
        }
        self.refreshed_revision = revision;
        if changed {
            self.send_differences();
        }
    }

    /// Returns the subscription of the visible diagram, if any.
    pub(crate) fn visible_views(&self) -> Vec<Subscription> {
        self.views.last().cloned().into_iter().collect()
    }

    /// Returns the visible diagram in the form that share links store.
    pub(crate) fn shown(&self) -> Option<ViewSpec> {
        let shown = self.views.last()?;
        let focus = shown.focus.as_deref().map(Into::into);
        Some(ViewSpec { diagram: shown.view.row().name.into(), focus })
    }

    fn refresh_lesson(&mut self) {
        let looked_at = self.history_view.as_ref().map(HistoryView::of);
        let Some(run) = &mut self.run else { return };
        let Some((mut state, due)) = run.lesson_state(looked_at) else { return };
        if looked_at.is_none() {
            self.forecast.annotate(&mut state, &run.cluster);
        }
        self.lesson_due = due;
        if self.lesson.as_ref() == Some(&state) {
            return;
        }
        let step = self.lesson.as_ref().map(|lesson| lesson.at);
        self.out.push(Message::Lesson(Some(Box::new(state.clone()))));
        if looked_at.is_none() {
            run.branch_state.note_lesson(run.cluster.now());
            if step != Some(state.at) {
                self.send_branches();
            }
        }
        self.lesson = Some(state);
    }

    /// Queues a frame, unless the previous one is unacknowledged or nothing changed.
    fn frame(&mut self, wall: f64) {
        if self.in_flight || self.views.is_empty() || self.are_futures_out_of_step() {
            return;
        }
        self.send_futures();

        let branch = self.shown_branch();
        let Some(run) = &mut self.run else { return };
        run.views.set_wall_clock(wall);
        let lesson = run.branch_state.session.as_ref();
        run.views.withhold_problems(lesson.map_or(&[], |lesson| lesson.later_faults()));
        let (views, mut log) = run.frame(branch);
        self.out.extend(run.views.take_problems().map(Message::Problems));
        if run.copy_ends().is_some() {
            // The page already has the log lines of replayed history.
            log.clear();
        }
        let at = feed::micros(run.cluster.now());
        let clock = self.playback.state();
        let clock = ClockState { playing: clock.playing && self.following.is_none(), ..clock };
        log.append(&mut self.announced);
        base::sort::by_key(&mut log, |line| line.at);
        let (requests, progress) = (comparison::requests(&run.cluster), run.progress());
        let comparison = self.replica_frame();
        let quiet =
            views.is_empty() && comparison.is_empty() && log.is_empty() && !self.frame_needed;
        // Throttle frames that only advance the clock.
        if quiet && (!clock.playing || wall - self.sent < CLOCK_MS) {
            return;
        }
        self.frame_needed = false;
        let seq = self.seq.wrapping_add(1);
        let frame = Frame { seq, at, clock, views, log, requests, beside: comparison, progress };
        self.send_frame(frame, wall);
    }

    fn send_frame(&mut self, frame: Frame, wall: f64) {
        self.sent = wall;
        self.seq = frame.seq;
        self.in_flight = true;
        self.out.push(Message::Frame(Box::new(frame)));
    }
}
