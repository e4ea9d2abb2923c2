//! Runs the displayed cluster by the clock, and skips to its next timer.

use base::{Duration, Instant};
use i18n::t;
use protocol::{Clock, Speed};

use super::timer_lookahead::{TimerLookahead, TimerSearch};
use super::{Timeline, TimelineContext};
use crate::run::Run;

/// The Step button runs until the next write, but for at most this much virtual time.
const STEP_MAX: Duration = Duration::secs(60);
/// The end of the live cluster's time, as opposed to a historical copy's.
const NO_END: Instant = Instant(i64::MAX);

impl Timeline {
    /// Returns the virtual time that the displayed cluster should reach, or `None` if it's paused.
    pub fn due(&self, run: &Run, wall: f64) -> Option<Instant> {
        if self.is_following() {
            return None;
        }
        if run.is_fast_forwarding() {
            return Some(run.opening_time());
        }

        let end = run.copy_ends().unwrap_or(NO_END);
        self.is_playing().then(|| self.playback.due(wall).unwrap_or(end).min(end))
    }

    /// Returns the wall-clock milliseconds until the clock reaches `at`.
    pub fn ms_until(&self, at: Instant, wall: f64) -> f64 {
        self.playback.until(at, wall)
    }

    /// Stops searching for the next timer, which an input would change.
    pub fn cancel_timer_lookahead(&mut self) {
        self.timer_lookahead = None;
    }
}

impl TimelineContext<'_> {
    /// Handles a button of the clock. From then on, the user's inputs don't resume it.
    pub fn press(&mut self, button: Clock) {
        self.timeline.cancel_timer_lookahead();
        self.timeline.resumes_on_input = false;
        self.set_clock(button);
    }

    /// Starts, pauses or steps the clock, or sets its speed.
    pub fn set_clock(&mut self, clock: Clock) {
        let is_following = self.timeline.is_following();
        match clock {
            Clock::Step if is_following => self.go_to_next_step(),
            Clock::Play if is_following => self.end_follow(),
            Clock::Pause if is_following => {}
            Clock::Step if self.timeline.past().is_some() => self.go_to_event(false, None),

            Clock::Step => self.step_to_next_write(),
            Clock::Play => self.play(true),
            Clock::Pause => self.play(false),
            Clock::Speed(speed) => self.set_speed(speed),
            Clock::SpeedFor(speed, span) => {
                self.timeline.playback.set_speed_for(speed, span, self.wall, self.run.now());
            }
        }
        self.out.request_frame();
    }

    pub fn play(&mut self, is_playing: bool) {
        self.timeline.playback.play(is_playing, self.wall, self.run.now());
    }

    pub fn set_speed(&mut self, speed: Speed) {
        self.timeline.playback.set_speed(speed, self.wall, self.run.now());
    }

    /// Makes the clock count from the displayed time, which other work has held up or moved.
    pub(super) fn anchor(&mut self) {
        self.timeline.playback.anchor(self.wall, self.run.now());
    }

    /// Pauses the clock. If it was running, the user's next action resumes it.
    pub fn pause_until_input(&mut self) {
        self.timeline.resumes_on_input |= self.timeline.is_playing();
        self.play(false);
    }

    /// Ends that pause. An action would otherwise seem to do nothing.
    pub fn resume_for_input(&mut self) {
        if std::mem::take(&mut self.timeline.resumes_on_input) {
            self.play(true);
        }
    }

    fn step_to_next_write(&mut self) {
        let until = self.run.now() + STEP_MAX;
        let before = self.run.cluster().server().revision();
        while self.run.step_before(until) && self.run.cluster().server().revision() == before {}
        self.run.cluster_mut().finish_skipping();
        self.play(false);
    }

    /// Runs the displayed cluster toward `due` for one time slice, or until `must_wait` holds. Returns
    /// whether it's still behind.
    pub fn advance(
        &mut self,
        due: Instant,
        clock: &dyn Fn() -> f64,
        must_wait: &dyn Fn(&Run) -> bool,
    ) -> bool {
        let begun = self.wall;
        let was_fast_forwarding = self.run.is_fast_forwarding();

        let mut is_behind = self.run.run_for_slice(due, begun, clock, must_wait);
        // A slice can end exactly at the opening time, and the next wouldn't finish opening.
        if was_fast_forwarding && !self.run.is_fast_forwarding() {
            is_behind = false;
        }
        self.wall = clock();
        if !is_behind && due < NO_END {
            self.run.cluster_mut().run_until(due);
        }
        // A scene's cue can stop the clock on its way to the opening time.
        is_behind |= was_fast_forwarding && self.run.is_fast_forwarding();

        let now = self.run.now();
        if was_fast_forwarding {
            self.run.add_opening_ms(self.wall - begun);
            self.anchor();
        } else if is_behind {
            self.timeline.playback.fall_behind(self.wall, now);
        }
        self.timeline.playback.measure(self.wall, now);

        if self.run.copy_ends().is_some_and(|end| now >= end) {
            self.reach_end_of_branch();
        }
        is_behind
    }

    fn reach_end_of_branch(&mut self) {
        match self.timeline.past_branch() {
            Some(branch) if branch == self.run.past().live() => self.return_to_present(),
            Some(_) => {
                self.play(false);
                self.out.request_refresh();
            }
            None => {}
        }
    }

    /// Does one time slice of the work that the clock waits for. Returns whether any remains.
    pub fn advance_pending_work(&mut self, clock: &dyn Fn() -> f64) -> bool {
        self.advance_loading(clock)
            || self.advance_seek(clock)
            || self.advance_timer_lookahead(clock)
    }

    /// Starts searching for the next timer.
    pub(super) fn skip_to_timer(&mut self) {
        self.return_to_present();
        if !self.run.is_fast_forwarding() {
            self.timeline.timer_lookahead = Some(TimerLookahead::new(self.run.cluster()));
        }
    }

    /// Continues the search for one time slice, and returns true while it is unfinished. On
    /// success, the live cluster fast-forwards to the timer.
    fn advance_timer_lookahead(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(lookahead) = &mut self.timeline.timer_lookahead else { return false };
        match lookahead.advance(clock) {
            TimerSearch::Unfinished => {
                if let Some(searched) = lookahead.due_report() {
                    self.out.notice(t!(
                        "notice-timer-search",
                        searched = scenario::format_span(searched)
                    ));
                }
                return true;
            }
            TimerSearch::Found(at) => self.run.fast_forward_to(at),
            TimerSearch::NotFound => self.out.notice(t!("notice-no-timer")),
        }

        self.timeline.cancel_timer_lookahead();
        self.wall = clock();
        self.anchor();
        false
    }
}
