//! Sends the page what changed: frames, the lesson, the inspector, the files and the run to save.

use history::RunHistory;
use protocol::{ClockState, Frame, Message, Subscription, TimeMessage};
use scenario::{Origin, ViewSpec};

use super::Host;
use crate::history_view::HistoryView;
use crate::run::Run;
use crate::second_cluster::SecondCluster;
use crate::{comparison, feed};

/// Minimum milliseconds between refreshes of the lesson checks and the inspector.
pub(super) const REFRESH_MS: f64 = 120.0;
/// Minimum milliseconds between frames that only advance the clock.
const CLOCK_MS: f64 = 80.0;
/// Minimum milliseconds before and between the frames of a run that is still opening.
const OPENING_FRAME_MS: f64 = 250.0;

/// When the lesson and the inspector were last refreshed.
#[derive(Default)]
pub(super) struct LastRefresh {
    wall_ms: f64,
    /// The cluster's revision at that time.
    revision: i64,
}

impl LastRefresh {
    /// Makes the next refresh due at once, whether or not the cluster has changed.
    const NEVER: LastRefresh = LastRefresh { wall_ms: f64::NEG_INFINITY, revision: -1 };

    /// Returns whether a refresh is due, and if so, starts the next interval.
    fn take_due(&mut self, wall: f64) -> bool {
        let is_due = wall - self.wall_ms >= REFRESH_MS;
        if is_due {
            self.wall_ms = wall;
        }
        is_due
    }
}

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
        if is_throttled && self.frames.is_throttled(wall) {
            return;
        }

        if self.last_refresh.take_due(wall) {
            self.refresh();
            self.out.extend(self.run.as_mut().and_then(|run| self.resources.update(run)));
            self.send_files();
        }

        // The manifest follows the frame, which decides what is drawn.
        let can_draw = !self.frames.is_in_flight();
        let was_requested = self.frames.is_requested();
        self.frame(wall);
        if can_draw {
            self.send_manifest(wall, was_requested);
        }
        if is_throttled {
            self.frames.throttle(wall, clock());
        }
    }

    /// Sends only the lesson, the clock, the event log and the progress of a run that is opening.
    fn send_opening_updates(&mut self, wall: f64) {
        // A step stays complete even if its checks were true only on the way, and rewinding needs
        // the lesson's earlier states.
        if self.last_refresh.take_due(wall) {
            self.refresh_lesson();
        }

        let Some(run) = &mut self.run else { return };
        run.skip_frame();

        let is_due = run.opening_ms.min(self.frames.ms_since_sent(wall)) >= OPENING_FRAME_MS;
        if !is_due || self.frames.is_in_flight() || self.views.is_empty() {
            return;
        }

        let mut log = std::mem::take(&mut run.unsent_log);
        self.frames.merge_announced(&mut log);
        let frame = Frame {
            seq: self.frames.next_seq(),
            at: feed::micros(run.cluster.now()),
            clock: self.state.playback.state(),
            views: Vec::new(),
            lacking: run.views.lacking(),
            log,
            requests: comparison::requests(&run.cluster),
            beside: Vec::new(),
            progress: run.progress(),
        };
        self.out.push(self.frames.send(frame, wall));
    }

    /// Refreshes the lesson and the inspector if they may have changed.
    fn refresh(&mut self) {
        let Some(run) = &mut self.run else { return };
        let now = run.cluster.now();
        let revision = run.cluster.server().revision();
        let changed = revision != self.last_refresh.revision;
        if self.state.displayed.following().is_none()
            && (changed || self.state.lesson_due.is_some_and(|at| at <= now))
        {
            self.refresh_lesson();
        }

        self.refresh_inspector(changed);

        self.last_refresh.revision = revision;
        if changed {
            self.send_differences();
        }
    }

    /// Sends the inspector's content, if the cluster or the object's problem has changed it.
    fn refresh_inspector(&mut self, has_cluster_changed: bool) {
        let Some(run) = &self.run else { return };
        let problem = run.inspected_problem();
        if !has_cluster_changed && problem == self.state.inspected_problem {
            return;
        }

        if let Some(inspection) = run.inspect(problem.as_ref())
            && self.state.inspection.as_ref() != Some(&inspection)
        {
            self.out.push(Message::Inspection(Box::new(inspection.clone())));
            self.state.inspection = Some(inspection);
        }
        self.state.inspected_problem = problem;
    }

    /// Returns the subscription of the visible diagram, if any.
    pub(crate) fn visible_views(&self) -> Vec<Subscription> {
        self.views.last().cloned().into_iter().collect()
    }

    /// Returns the visible diagram in the form that share links store.
    pub(crate) fn shown(&self) -> Option<ViewSpec> {
        let shown = self.views.last()?;
        let has_turned = shown.subject.key.is_some() && shown.subject.key != shown.focus;
        let relative = if has_turned { self.run.as_ref()?.views.shown(shown.view) } else { None };
        let focus = relative.as_deref().or(shown.focus.as_deref()).map(Into::into);
        Some(ViewSpec { diagram: shown.view.row().name.into(), focus })
    }

    fn refresh_lesson(&mut self) {
        let looked_at = self.state.displayed.past().map(HistoryView::of);
        let Some(run) = &mut self.run else { return };
        let Some((mut state, due)) = run.lesson_state(looked_at) else { return };
        if looked_at.is_none() {
            self.forecast.annotate(&mut state, &run.cluster);
        }
        self.state.lesson_due = due;
        if self.state.lesson.as_ref() == Some(&state) {
            return;
        }

        let step = self.state.lesson.as_ref().map(|lesson| lesson.at);
        self.out.push(Message::Lesson(Some(Box::new(state.clone()))));
        if looked_at.is_none() {
            run.branch_state.note_lesson(run.cluster.now());
            if step != Some(state.at) {
                self.send_branches();
            }
        }
        self.state.lesson = Some(state);
    }

    /// Queues a frame, unless the previous one is unacknowledged or nothing changed.
    fn frame(&mut self, wall: f64) {
        if self.frames.is_in_flight() || self.views.is_empty() || self.are_futures_out_of_step() {
            return;
        }
        self.send_futures();

        let is_paused = !self.state.playback.playing();
        if is_paused && let Some((second, _)) = self.second_cluster() {
            second.views.catch_up();
        }

        let branch = self.shown_branch();
        let Some(run) = &mut self.run else { return };
        if is_paused {
            run.views.catch_up();
        }
        run.views.set_wall_clock(wall);
        let lesson = run.branch_state.session.as_ref();
        let withheld = lesson.map_or(&[][..], |lesson| lesson.later_faults());
        run.views.withhold_problems(withheld);
        if let Some(second) = run.beside.cluster_mut() {
            second.views.withhold_problems(withheld);
        }
        let (views, mut log) = run.frame(branch);
        let problems = run.views.take_problems();
        let have_problems_changed = problems.is_some();
        self.out.extend(problems.map(Message::Problems));
        if run.copy_ends().is_some() {
            // The page already has the log lines of replayed history.
            log.clear();
        }

        let at = feed::micros(run.cluster.now());
        let clock = self.state.playback.state();
        let clock = ClockState {
            playing: clock.playing && self.state.displayed.following().is_none(),
            ..clock
        };
        self.frames.merge_announced(&mut log);
        let requests = comparison::requests(&run.cluster);
        let progress = run.progress();
        let lacking = run.views.lacking();
        let beside =
            self.second_cluster().map(|(second, past)| second.frame(past)).unwrap_or_default();
        if have_problems_changed {
            self.refresh_inspector(false);
        }

        // Throttle frames that only advance the clock.
        let is_requested = self.frames.take_request();
        let is_quiet = views.is_empty() && beside.is_empty() && log.is_empty() && !is_requested;
        if is_quiet && (!clock.playing || self.frames.ms_since_sent(wall) < CLOCK_MS) {
            return;
        }

        let seq = self.frames.next_seq();
        let frame = Frame { seq, at, clock, views, lacking, log, requests, beside, progress };
        self.out.push(self.frames.send(frame, wall));
    }

    /// Forces the next time slice to refresh the inspector and the lesson, and to send a frame.
    pub(crate) fn request_refresh(&mut self) {
        self.last_refresh = LastRefresh::NEVER;
        self.frames.request();
    }

    /// Changes which diagrams the frames contain.
    pub(super) fn subscribe(&mut self, views: Vec<Subscription>) {
        if let Some(run) = &mut self.run {
            // Follow changes the diagram itself.
            if self.state.displayed.following().is_none() {
                run.decisions.resubscribe(&mut run.views, &self.views, &views);
            }
            run.views.subscribe(&views);
        }

        self.views = views;
        self.subscribe_second_cluster();
        self.frames.request();
    }

    /// Switches the interface language and resends everything that contains text.
    pub(super) fn set_translation(&mut self, catalogs: &str) {
        i18n::set_translation(catalogs);
        let Some(run) = &mut self.run else { return };

        // A view that is reopened is sent in full.
        run.views.subscribe(&[]);
        run.views.subscribe(&self.views);
        run.views.retranslate_problems();
        if let Some((second, _)) = self.second_cluster() {
            second.views.subscribe(&[]);
        }
        self.subscribe_second_cluster();

        self.state.inspection = None;
        self.state.lesson = None;
        self.send_branches();
        self.send_history_view();
        self.send_question();
        self.invalidate_draft();
        self.request_refresh();
    }

    /// Returns the second cluster, if there is one, and the checkpoints of its branch.
    fn second_cluster(&mut self) -> Option<(&mut SecondCluster, &RunHistory)> {
        let run = self.run.as_mut()?;
        Some((run.beside.cluster_mut()?, &run.past))
    }

    /// Switches the second diagram to the displayed view.
    pub(crate) fn subscribe_second_cluster(&mut self) {
        let views = self.visible_views();
        if let Some((second, _)) = self.second_cluster() {
            second.views.subscribe(&views);
        }
    }

    /// Sends what has changed in the file tree.
    pub(crate) fn send_files(&mut self) {
        let workspace = &mut self.state.workspace;
        let Some(run) = self.run.as_ref().filter(|run| workspace.is_ready(run)) else { return };
        self.out.extend(workspace.update_view(run, self.state.lesson.as_ref()));

        let Some(change) = workspace.take_editor_change(run) else { return };
        // A draft may have moved to the log, so store that before the draft is forgotten.
        if change.has_log_changed {
            self.keep();
        }
        self.out.push(change.message);
    }

    /// Sends what has changed in the tutorial.
    pub(super) fn update_tutorial(&mut self) {
        let run = self.run.as_ref();
        self.waiting.extend(self.state.tutorial.update(
            &mut self.state.workspace,
            run,
            &mut self.out,
        ));
    }

    /// Sends the live run for the page to store.
    pub(crate) fn keep(&mut self) {
        if let (Some(run), Some(title)) = (&mut self.run, self.state.tutorial.title()) {
            run.title = title.into();
        }

        let Some(run) = &self.run else { return };
        // A bare cluster has only a stand-in name, unless a tutorial gives it a title.
        let is_bare = matches!(run.origin, Origin::Bare { .. });
        let title =
            if is_bare && self.state.tutorial.title().is_none() { "" } else { run.title.as_str() };

        let view = self.shown();
        let package = self.classroom.package.as_ref();
        self.state.save_reports.send_run(run, title, view, package, self.version, &mut self.out);
    }

    /// Tells the page that the run has changed since it last asked for it.
    pub(crate) fn request_save(&mut self) {
        self.out.push(Message::Time(TimeMessage::Elapsed { unsaved_until: None }));
    }
}
