//! Advances virtual time in slices, so that the worker can handle commands in between.

use base::{Duration, Instant};
use protocol::Message;

use super::updates::REFRESH_MS;
use super::{CommandContext, Host, Next};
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

impl Host {
    /// Advances the simulation. See [`Host::slice`].
    pub(crate) fn simulate(&mut self, clock: &dyn Fn() -> f64) -> Next {
        if self.advance_grading(clock) || self.advance_exam_grading(clock) {
            return Next::Now;
        }
        if self.run.is_none() {
            return self.prepare(clock);
        }
        let seeking = self.advance_seek(clock) || self.advance_timer_lookahead(clock);
        if self.is_replaying_lead_in() {
            return Next::Now;
        }
        // Two futures share one clock, so the faster one waits.
        let seeking = seeking || self.is_other_side_behind();
        let Some(run) = &mut self.run else { return Next::Never };
        let begun = clock();
        let (ahead, end) = (run.is_fast_forwarding(), run.copy_ends().unwrap_or(Instant(i64::MAX)));
        let due = match () {
            () if seeking || self.following.is_some() => None,
            () if ahead => Some(run.fast_forward_to),
            () if !self.playback.playing() => None,
            () => Some(self.playback.due(begun).unwrap_or(end).min(end)),
        };
        let mut behind = false;
        if let Some(mut due) = due {
            if !ahead {
                // A running command must not reach a file of the user's before the disk has it.
                let (limit, notices) = self.workspace.hand_over_ahead(run);
                self.out.extend(notices.into_iter().map(|text| Message::Notice { text }));
                due = limit.map_or(due, |limit| limit.min(due));
            }

            due = run.next_cue().map_or(due, |cue| cue.min(due).max(run.cluster.now()));

            behind = work(run, due, begun, clock);
            // A slice can end exactly at the opening time, and the next wouldn't finish opening.
            behind &= !ahead || run.is_fast_forwarding();
            let wall = clock();
            if !behind && due.0 < i64::MAX {
                run.cluster.run_until(due);
            }
            // A scene's cue can stop the clock on its way to the opening time.
            behind |= ahead && run.is_fast_forwarding();
            if ahead {
                run.opening_ms += wall - begun;
                self.playback.anchor(wall, run.cluster.now());
            } else if behind {
                self.playback.fall_behind(wall, run.cluster.now());
            }
            self.playback.measure(wall, run.cluster.now());
            if ahead && !behind {
                self.finish_opening(wall);
            } else if run.cluster.now() >= end {
                self.caught_up(wall);
            }
            self.perform_cues(wall);
            self.advance_comparison();
        }
        self.advance_futures(clock);
        behind |= self.is_other_side_behind();

        let holds = self.following.is_some();
        if let Some(mut context) = self.context().filter(|_| !holds) {
            context.run.drain();
            if ahead {
                // Don't animate writes from the fast-forward to the opening time.
                context.run.views.still();
            }
            context.printed();
            context.run.keep();
        }
        let is_forecasting = self.advance_forecast();
        let wall = clock();
        self.send_updates(wall, due.is_some(), clock);
        let is_scanning = self.run.as_ref().is_some_and(|run| run.views.has_pending_problems());
        match (behind || seeking, due) {
            (true, _) => Next::Now,
            _ if is_forecasting => Next::In(PAUSE_MS as i32),
            (_, Some(_)) => Next::In(self.idle_ms(wall)),
            (_, None) if self.frame_needed || self.in_flight => Next::In(PAUSE_MS as i32),
            _ if is_scanning && !self.views.is_empty() => Next::In(REFRESH_MS as i32),
            _ => Next::Never,
        }
    }

    /// Hands the run over to the user, once it has reached its opening time.
    fn finish_opening(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        self.out.extend(run.finish_opening());
        if std::mem::take(&mut run.pause_on_open) {
            self.playback.play(false, wall, run.cluster.now());
        }
        // Don't reopen files that replayed commands opened in the editor.
        run.cluster.take_edits();
        self.context().iter_mut().for_each(CommandContext::send_prompt);
        self.send_branches();
        self.resume();
        self.compare_answer(wall);
    }

    /// Returns the milliseconds to sleep until the next simulator event.
    fn idle_ms(&self, wall: f64) -> i32 {
        let next = self.run.as_ref().and_then(|run| run.cluster.next_event());
        let ms = next.map_or(IDLE_MS_MAX, |next| self.playback.until(next, wall));
        ms.ceil().clamp(PAUSE_MS, IDLE_MS_MAX) as i32
    }

    /// Advances the preloaded cluster to just before its opening time.
    fn prepare(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let Some(run) = &mut self.expected else { return Next::Never };
        let nearly = run.fast_forward_to - Duration::micros(1);
        if work(run, nearly, clock(), clock) { Next::Now } else { Next::Never }
    }
}

/// Runs events up to `due` for one time slice. Returns true if the slice ended first.
pub(crate) fn work(run: &mut Run, due: Instant, begun: f64, clock: &dyn Fn() -> f64) -> bool {
    let slice_ms = if run.is_large() { LARGE_SLICE_MS } else { SLICE_MS };
    let mut count = 0;
    while run.step_before(due) {
        count += 1;
        if count % EVENTS_PER_CLOCK_READ == 0 && clock() - begun >= slice_ms {
            run.cluster.finish_skipping();
            return true;
        }
    }
    false
}
