//! Advances virtual time in slices, so that the worker can handle commands in between.

use base::{Duration, Instant};
use protocol::Message;

use super::updates::REFRESH_MS;
use super::{Host, Next};
use crate::run::Run;

/// Milliseconds of simulation between checks for new commands.
pub(crate) const SLICE_MS: f64 = 8.0;
/// Replaces [`SLICE_MS`] in a large cluster, where the work after each slice visits every node.
const LARGE_SLICE_MS: f64 = 40.0;
/// Minimum milliseconds between time slices while the clock is running.
const PAUSE_MS: f64 = 12.0;
/// Maximum milliseconds to sleep while the cluster is idle. Any command wakes the host earlier.
const IDLE_MS_MAX: f64 = 200.0;
/// Simulator events between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 16;
/// The end of the live cluster's time, as opposed to a historical copy's.
const NO_END: Instant = Instant(i64::MAX);

impl Host {
    /// Runs the simulation for one time slice and queues the resulting messages.
    pub fn slice(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let next = self.simulate(clock);
        // A command can make its change long after it was entered.
        if self.run.as_mut().is_some_and(|run| !run.is_fast_forwarding() && run.update_actions()) {
            self.send_branches();
        }
        if self.state.workspace.take_outdated() {
            self.send_files();
        }
        self.send_scene_status();
        let next = if self.fetch_wanted_files() { Next::Now } else { next };

        if self.is_replaying() || self.waiting.iter().any(|command| self.needs_files_for(command)) {
            return next;
        }
        self.refuse_early_lines();
        if self.waiting.is_empty() {
            let is_busy = self.work_in_background(clock);
            return if is_busy || !self.waiting.is_empty() { Next::Now } else { next };
        }

        while !self.is_replaying()
            && let Some(command) = self.waiting.pop_front()
        {
            self.execute(command, clock, &|| 0.0);
        }
        self.request_save();
        Next::Now
    }

    /// Does the work that waits until the run has opened and no command is left. Returns whether
    /// more is ready.
    fn work_in_background(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let wall = clock();
        if let Some(run) = &self.run {
            self.state.save_reports.report_elapsed(run, wall, &mut self.out);
        }
        self.unload_surplus_branches();
        self.update_tutorial();
        self.update_draft();

        let is_testing = self.resilience.advance(clock, &mut self.out);
        let is_checking =
            self.state.tutorial.advance_check(&self.state.workspace, clock, &mut self.out);
        let step = self.run.as_ref().and_then(Run::scene_address);
        let is_preloading =
            step.is_some_and(|step| self.lecture.preload_after(step, clock, &mut self.out));
        is_testing || is_checking || is_preloading
    }

    /// Advances whichever clusters have work to do, and sends the updates that are due.
    fn simulate(&mut self, clock: &dyn Fn() -> f64) -> Next {
        if self.classroom.advance(clock, &mut self.out) {
            return Next::Now;
        }
        if self.run.is_none() {
            let is_preloading = self.expected.as_mut().is_some_and(|run| run.preload(clock));
            return if is_preloading { Next::Now } else { Next::Never };
        }

        let is_seeking = self.advance_loading(clock)
            || self.advance_seek(clock)
            || self.advance_timer_lookahead(clock);
        if self.is_replaying_lead_in() {
            return Next::Now;
        }
        // Two futures share one clock, so the faster one waits.
        let is_seeking = is_seeking || self.is_other_side_behind();

        let begun = clock();
        let was_fast_forwarding = self.run.as_ref().is_some_and(Run::is_fast_forwarding);
        let due = if is_seeking { None } else { self.due(begun) };
        let mut is_behind = due.is_some_and(|due| self.advance_run(due, begun, clock));
        self.advance_futures(clock);
        is_behind |= self.is_other_side_behind();

        let is_following = self.state.displayed.following().is_some();
        if let Some(mut context) = self.context().filter(|_| !is_following) {
            context.run.drain();
            if was_fast_forwarding {
                // Don't animate writes from the fast-forward to the opening time.
                context.run.views.still();
            }
            context.printed();
            context.run.keep();
        }
        let is_forecasting = self.advance_forecast();
        let wall = clock();
        self.send_updates(wall, due.is_some(), clock);

        let awaits_frame = self.frames.is_requested() || self.frames.is_in_flight();
        let is_scanning = self.run.as_ref().is_some_and(|run| run.views.has_pending_problems());
        match due {
            _ if is_behind || is_seeking => Next::Now,
            _ if is_forecasting => Next::In(PAUSE_MS as i32),
            Some(_) => Next::In(self.idle_ms(wall)),
            None if awaits_frame => Next::In(PAUSE_MS as i32),
            None if is_scanning && !self.views.is_empty() => Next::In(REFRESH_MS as i32),
            None => Next::Never,
        }
    }

    /// Returns the virtual time that the displayed cluster should reach, or `None` if it's paused.
    fn due(&self, wall: f64) -> Option<Instant> {
        let run = self.run.as_ref().filter(|_| self.state.displayed.following().is_none())?;
        if run.is_fast_forwarding() {
            return Some(run.fast_forward_to);
        }

        let end = run.copy_ends().unwrap_or(NO_END);
        self.state.playback.playing().then(|| self.state.playback.due(wall).unwrap_or(end).min(end))
    }

    /// Runs the displayed cluster toward `due`, in a time slice that started at `begun`. Returns
    /// whether it's still behind.
    fn advance_run(&mut self, mut due: Instant, begun: f64, clock: &dyn Fn() -> f64) -> bool {
        let Some(run) = &mut self.run else { return false };
        let was_fast_forwarding = run.is_fast_forwarding();
        let end = run.copy_ends().unwrap_or(NO_END);

        if !was_fast_forwarding && !run.is_scripted() {
            // A running command must not reach a file of the user's before the disk has it.
            let (limit, notices) = self.state.workspace.hand_over_ahead(run);
            self.out.extend(notices.into_iter().map(|text| Message::Notice { text }));
            due = limit.map_or(due, |limit| limit.min(due));
        }
        due = run.next_cue().map_or(due, |cue| cue.min(due).max(run.cluster.now()));

        let mut is_behind = run.run_for_slice(due, begun, clock);
        // A slice can end exactly at the opening time, and the next wouldn't finish opening.
        is_behind &= !was_fast_forwarding || run.is_fast_forwarding();
        let wall = clock();
        if !is_behind && due < NO_END {
            run.cluster.run_until(due);
        }
        // A scene's cue can stop the clock on its way to the opening time.
        is_behind |= was_fast_forwarding && run.is_fast_forwarding();

        let now = run.cluster.now();
        if was_fast_forwarding {
            run.opening_ms += wall - begun;
            self.state.playback.anchor(wall, now);
        } else if is_behind {
            self.state.playback.fall_behind(wall, now);
        }
        self.state.playback.measure(wall, now);

        if was_fast_forwarding && !is_behind {
            self.finish_opening(wall);
        } else if now >= end {
            self.caught_up(wall);
        }
        self.perform_cues(wall);
        self.advance_comparison();
        is_behind
    }

    /// Works on the lesson's forecast for a moment. Returns whether there was any work.
    fn advance_forecast(&mut self) -> bool {
        let Some(run) = &self.run else { return false };
        self.forecast.restart_if_outdated(run, self.boots);

        let was_running = self.forecast.is_running();
        if self.forecast.advance() {
            self.request_refresh();
        }
        was_running
    }

    /// Returns the milliseconds to sleep until the next simulator event.
    fn idle_ms(&self, wall: f64) -> i32 {
        let next = self.run.as_ref().and_then(|run| run.cluster.next_event());
        let ms = next.map_or(IDLE_MS_MAX, |next| self.state.playback.until(next, wall));
        ms.ceil().clamp(PAUSE_MS, IDLE_MS_MAX) as i32
    }
}

impl Run {
    /// Runs events up to `due` for one time slice. Returns true if the slice ended first.
    pub(crate) fn run_for_slice(
        &mut self,
        due: Instant,
        begun: f64,
        clock: &dyn Fn() -> f64,
    ) -> bool {
        let slice_ms = if self.is_large() { LARGE_SLICE_MS } else { SLICE_MS };
        // On a fast clock, a command would give up waiting for the user within one slice.
        let mut step = || self.presence_report().is_none() && self.step_before(due);
        let is_out_of_time = step_for_slice(begun, slice_ms, clock, &mut step);
        let is_behind = is_out_of_time || self.presence_report().is_some();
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
        self.run_for_slice(self.preload_end(), clock(), clock)
    }
}

/// Calls `step` until it returns false, or until `slice_ms` have passed since `begun`. Returns true
/// if the time ran out first.
pub(crate) fn step_for_slice(
    begun: f64,
    slice_ms: f64,
    clock: &dyn Fn() -> f64,
    step: &mut dyn FnMut() -> bool,
) -> bool {
    let mut count = 0;
    while step() {
        count += 1;
        if count % EVENTS_PER_CLOCK_READ == 0 && clock() - begun >= slice_ms {
            return true;
        }
    }
    false
}
