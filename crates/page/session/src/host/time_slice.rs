//! Gives each owner its turn in a time slice: first those that advance, and then those that report.

use base::Instant;
use diagnosis::fixes::Proof;

use super::{Host, Next, RunState};
use crate::activity::scene::ScenePlayer;
use crate::run::Run;
use crate::view::REFRESH_MS;

/// Minimum milliseconds between time slices while the clock is running.
const PAUSE_MS: f64 = 12.0;
/// Maximum milliseconds to sleep while the cluster is idle. Any command wakes the host earlier.
const IDLE_MS_MAX: f64 = 200.0;
/// Maximum milliseconds that the next scene's preloading waits for the page to draw this one.
const FIRST_PICTURE_MS_MAX: f64 = 300.0;

impl Host {
    /// Runs the simulation for one time slice and queues the resulting messages.
    pub fn slice(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let next = self.simulate(clock);
        // A command can make its change long after it was entered.
        if let Some(run) = &mut self.run
            && !run.is_fast_forwarding()
            && run.update_actions()
        {
            run.send_branches(&mut self.out);
        }
        if self.state.workspace.take_outdated() {
            self.send_files();
        }
        self.send_scene_status();
        let next = if self.fetch_wanted_files() { Next::Now } else { next };

        if self.is_replaying() || self.waiting.iter().any(|command| self.needs_files_for(command)) {
            return next;
        }
        self.state.terminals.refuse_early_lines(&mut self.waiting, &mut self.out);
        if self.waiting.is_empty() {
            let is_busy = self.work_in_background(clock);
            return if is_busy || !self.waiting.is_empty() { Next::Now } else { next };
        }

        while !self.is_replaying()
            && let Some(command) = self.waiting.pop_front()
        {
            self.execute(command, clock, &|| 0.0);
        }
        self.out.request_save();
        Next::Now
    }

    /// Does the work that waits until the run has opened and no command is left. Returns whether
    /// more is ready.
    fn work_in_background(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let wall = clock();
        if let Some(run) = &mut self.run {
            self.state.storage.report_elapsed(run, wall, &mut self.out);
            if self.state.timeline.is_at_present() && !run.has_beside() {
                run.unload_surplus_branches();
            }
        }
        self.update_tutorial();
        self.update_draft();

        let is_testing = self.resilience.advance(clock, &mut self.out);
        let is_checking =
            self.state.tutorial.advance_check(&self.state.workspace, clock, &mut self.out);
        let is_preloading = self.preload_next_scene(clock);
        is_testing || is_checking || is_preloading
    }

    /// Works on the scene that follows the open one. Returns whether more is ready.
    fn preload_next_scene(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(open) = self.state.scene.as_ref().map(ScenePlayer::address) else { return false };

        // A frame leaves when its time slice ends, so it would wait for the next scene's download and
        // its new cluster. Acknowledgments can't be the only signal, because a playing scene always has
        // a frame in flight.
        let wall = clock();
        let opened_ms = *self.state.opened_ms.get_or_insert(wall);
        if wall - opened_ms < FIRST_PICTURE_MS_MAX && self.view.is_frame_in_flight() {
            return false;
        }
        self.lecture.preload_after(open, clock, &mut self.out)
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

        let is_seeking =
            self.with_timeline(clock(), |timeline| timeline.advance_pending_work(clock));
        if self.state.timeline.is_replaying_lead_in() {
            return Next::Now;
        }

        let Some(run) = &self.run else { return Next::Never };
        // Two futures share one clock, so the faster one waits.
        let is_seeking = is_seeking || self.state.timeline.is_other_side_behind(run);

        let begun = clock();
        let was_fast_forwarding = run.is_fast_forwarding();
        let due = if is_seeking { None } else { self.state.timeline.due(run, begun) };
        let mut is_behind = due.is_some_and(|due| self.advance_run(due, begun, clock));

        let Some(run) = &mut self.run else { return Next::Never };
        let RunState { timeline, terminals, workspace, requests, lesson, .. } = &mut self.state;
        if timeline.shows_futures(run) {
            run.advance_futures(clock, &mut self.out);
        }
        is_behind |= timeline.is_other_side_behind(run);

        if !timeline.is_following() {
            run.drain();
            if was_fast_forwarding {
                // Don't animate writes from the fast-forward to the opening time.
                run.views_mut().still();
            }
            terminals.context(run, workspace, requests, &mut self.out).route_output();
            run.take_checkpoint();
        }

        let is_forecasting = lesson.advance_forecast(run, self.boots, &mut self.out);
        let wall = clock();
        self.send_updates(wall, due.is_some(), clock);

        let awaits_frame = self.out.is_frame_requested() || self.view.is_frame_in_flight();
        let is_scanning = self.run.as_ref().is_some_and(|run| run.views().has_pending_problems());
        if is_behind || is_seeking {
            Next::Now
        } else if is_forecasting {
            Next::In(PAUSE_MS as i32)
        } else if due.is_some() {
            Next::In(self.idle_ms(wall))
        } else if awaits_frame {
            Next::In(PAUSE_MS as i32)
        } else if is_scanning && self.view.has_diagrams() {
            Next::In(REFRESH_MS as i32)
        } else {
            Next::Never
        }
    }

    /// Runs the displayed cluster toward `due`, in a time slice that started at `begun`. Returns
    /// whether it's still behind.
    fn advance_run(&mut self, mut due: Instant, begun: f64, clock: &dyn Fn() -> f64) -> bool {
        let Some(run) = &mut self.run else { return false };
        let RunState { timeline, terminals, workspace, scene, .. } = &mut self.state;
        let was_fast_forwarding = run.is_fast_forwarding();

        if !was_fast_forwarding && !run.is_scripted() {
            // A running command must not reach a file of the user's before the disk has it.
            let (limit, notices) = workspace.hand_over_ahead(run);
            self.out.notices(notices);
            due = limit.map_or(due, |limit| limit.min(due));
        }
        if let Some(cue) = scene.as_ref().and_then(|player| player.next_cue(run)) {
            due = cue.min(due).max(run.now());
        }

        // On a fast clock, a command would give up waiting for the user within one slice.
        let must_wait = |run: &Run| terminals.presence_report(run).is_some();
        let mut timeline = timeline.context(run, &mut self.out, begun);
        let is_behind = timeline.advance(due, clock, &must_wait);
        let wall = timeline.wall();

        if was_fast_forwarding && !is_behind {
            self.finish_opening(wall);
        }
        self.perform_cues(wall);
        if let Some(run) = &mut self.run {
            run.advance_comparison();
        }
        is_behind
    }

    /// Sends the updates that are due. An update's cost grows with the cluster, so in a large one
    /// they are spaced out, which leaves most of the time to the simulator. The response to a
    /// command never waits.
    fn send_updates(&mut self, wall: f64, is_running: bool, clock: &dyn Fn() -> f64) {
        let Some(run) = &mut self.run else { return };
        let RunState { timeline, lesson, .. } = &mut self.state;

        // A large cluster can take minutes to open, so the page shows its start-up.
        if timeline.is_opening(run) && !run.is_large() {
            // A step stays complete even if its checks were true only on the way, and rewinding needs
            // the lesson's earlier states.
            if self.view.start_refresh(run, &mut self.out, wall).is_some() {
                lesson.refresh(true, run, timeline, &mut self.out);
            }
            return self.view.send_opening_frame(run, timeline, &mut self.out, wall);
        }

        let is_throttled = is_running && run.is_large();
        if is_throttled && self.view.is_throttled(&self.out, wall) {
            return;
        }
        if let Some(has_changed) = self.view.start_refresh(run, &mut self.out, wall) {
            lesson.refresh(has_changed, run, timeline, &mut self.out);
            self.view.refresh(has_changed, run, timeline, &mut self.out);
            self.send_files();
        }
        self.send_frame(wall);
        if is_throttled {
            self.view.throttle(wall, clock());
        }
    }

    fn send_frame(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        if self.view.is_frame_in_flight() {
            return;
        }

        let was_requested = self.out.is_frame_requested();
        let proof =
            self.state.scene.as_ref().map_or(Proof::Trial, |player| player.proof_of_repairs(run));
        self.view.send_frame(run, &self.state.timeline, proof, &mut self.out, wall);

        // The manifest follows the frame, which decides what is drawn.
        self.send_manifest(was_requested, wall);
    }

    pub(super) fn send_manifest(&mut self, is_requested: bool, wall: f64) {
        let Some(run) = &self.run else { return };
        let RunState { timeline, workspace, .. } = &self.state;
        self.out.extend(self.view.manifest_update(
            is_requested,
            run,
            timeline,
            workspace,
            self.boots,
            wall,
        ));
    }

    /// Returns the milliseconds to sleep until the next simulator event.
    fn idle_ms(&self, wall: f64) -> i32 {
        let next = self.run.as_ref().and_then(|run| run.cluster().next_event());
        let ms = next.map_or(IDLE_MS_MAX, |next| self.state.timeline.ms_until(next, wall));
        ms.ceil().clamp(PAUSE_MS, IDLE_MS_MAX) as i32
    }
}
