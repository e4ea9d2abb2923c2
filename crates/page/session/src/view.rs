//! Owns what the page shows of a run: the frames of its diagrams, Details, the manifest and the
//! Resources table. Nothing here changes a cluster.

mod frames;
pub(crate) mod inspector;
mod manifest_pane;
mod resources;
mod why;

use diagnosis::fixes::Proof;
use protocol::{
    Frame, Key, ManifestQuery, Message, Question, ResourceQuery, Subject, Subscription, View,
};
use scenario::ViewSpec;

use crate::observe::feed::{micros, request_counts};
use crate::outbox::Outbox;
use crate::run::Run;
use crate::timeline::Timeline;
use crate::workspace::Workspace;
use frames::Frames;
use inspector::Inspector;
use manifest_pane::ManifestPane;
use resources::Resources;
pub(crate) use why::explain_value;

/// Minimum milliseconds between refreshes of the lesson checks and the inspector.
pub(crate) const REFRESH_MS: f64 = 120.0;
/// Minimum milliseconds between frames that only advance the clock.
const CLOCK_MS: f64 = 80.0;
/// Minimum milliseconds before and between the frames of a run that is still opening.
const OPENING_FRAME_MS: f64 = 250.0;

/// What the page has asked to see, and what it has been sent. This outlives a run.
#[derive(Default)]
pub(crate) struct PageView {
    /// The diagrams that the page subscribes to. The last one is visible.
    diagrams: Vec<Subscription>,
    frames: Frames,
    /// The wall-clock time of the last refresh, and the cluster's revision at that time.
    refreshed_ms: f64,
    refreshed_revision: Option<i64>,
    inspector: Inspector,
    resources: Resources,
    /// The manifest, while the page shows it.
    manifest_pane: Option<ManifestPane>,
    /// The question or answer last sent to the page.
    sent_question: Option<Question>,
}

impl PageView {
    /// Starts showing a run that has just booted.
    pub fn enter(&mut self, run: &mut Run, out: &mut Outbox) {
        self.inspector = Inspector::default();
        self.show_stage(run);
        out.request_frame();
    }

    /// Subscribes to the diagram of a scene's stage before the page does, so that the first frame
    /// includes it. Any other run keeps the page's diagrams.
    pub fn show_stage(&mut self, run: &mut Run) {
        if run.plays_scene() && !self.diagrams.is_empty() {
            let stage = run.first_diagram();
            let subject =
                stage.filter(|stage| !stage.view.is_inside()).and_then(|stage| stage.focus.clone());

            self.diagrams = vec![Subscription::new(View::Cluster, None)];
            self.diagrams.extend(stage.filter(|stage| stage.view != View::Cluster).cloned());
            for diagram in &mut self.diagrams {
                diagram.subject = Subject::object(subject.clone());
            }
        }
        run.subscribe(&self.diagrams);
    }

    /// Changes which diagrams the frames contain.
    pub fn subscribe(
        &mut self,
        diagrams: Vec<Subscription>,
        run: Option<&mut Run>,
        timeline: &Timeline,
        out: &mut Outbox,
    ) {
        if let Some(run) = run {
            // Follow changes the diagram itself.
            if !timeline.is_following() {
                run.release_decision_on_leaving(&self.diagrams, &diagrams);
            }
            run.subscribe(&diagrams);
        }
        self.diagrams = diagrams;
        out.request_frame();
    }

    pub fn has_diagrams(&self) -> bool {
        !self.diagrams.is_empty()
    }

    /// Returns the visible diagram in the form that share links store.
    pub fn shown(&self, run: &Run) -> Option<ViewSpec> {
        let shown = self.diagrams.last()?;
        // The subject can make a diagram show a related object instead of its focus.
        let follows_subject = shown.subject.key.is_some() && shown.subject.key != shown.focus;
        let related = if follows_subject { run.views().shown(shown.view) } else { None };
        let focus = related.as_deref().or(shown.focus.as_deref()).map(Into::into);
        Some(ViewSpec { diagram: shown.view.row().name.into(), focus })
    }

    /// Sends the diagrams and Details again, in the language that has just been set.
    pub fn retranslate(&mut self, run: &mut Run, out: &mut Outbox) {
        // A diagram that is reopened is sent in full.
        run.subscribe(&[]);
        run.subscribe(&self.diagrams);
        run.views_mut().retranslate_problems();
        self.forget_inspection();
        self.send_question(run, out);
        out.request_refresh();
    }

    /// Chooses the object that Details shows.
    pub fn inspect(&mut self, key: Option<Key>) {
        self.inspector.select(key);
    }

    /// Makes the next refresh send Details, even if it's the same.
    pub fn forget_inspection(&mut self) {
        self.inspector.forget();
    }

    /// Opens, changes or closes the Resources table.
    pub fn query_resources(
        &mut self,
        query: Option<ResourceQuery>,
        run: Option<&mut Run>,
        out: &mut Outbox,
    ) {
        out.extend(self.resources.set_query(query, run));
    }

    /// Opens, changes or closes the manifest.
    pub fn query_manifest(&mut self, query: Option<ManifestQuery>) {
        let pane = self.manifest_pane.take().unwrap_or_default();
        self.manifest_pane = query.map(|query| pane.with_query(query));
    }

    /// Returns the manifest if it's open and has changed. Unless `is_requested`, only writes count, and
    /// updates are spaced out. `boots` tells one log from another.
    pub fn manifest_update(
        &mut self,
        is_requested: bool,
        run: &Run,
        timeline: &Timeline,
        workspace: &Workspace,
        boots: u32,
        wall: f64,
    ) -> Option<Message> {
        let view = self.diagrams.last()?.view;
        let pane = self.manifest_pane.as_mut()?;
        if !is_requested && !pane.is_outdated(run, timeline.is_playing(), wall) {
            return None;
        }
        pane.update(run, boots, workspace, view, wall)
    }

    /// Sends the question or answer to the page if it changed.
    pub fn send_question(&mut self, run: &Run, out: &mut Outbox) {
        let state = run.question().map(|thread| thread.state(run.live()));
        if self.sent_question != state {
            self.sent_question.clone_from(&state);
            out.push(Message::Question(state.map(Box::new)));
        }
    }

    /// Starts a refresh if one is due or requested. Returns whether the cluster may have changed since
    /// the last.
    pub fn start_refresh(&mut self, run: &Run, out: &mut Outbox, wall: f64) -> Option<bool> {
        let is_requested = out.take_refresh_request();
        if !is_requested && wall - self.refreshed_ms < REFRESH_MS {
            return None;
        }

        self.refreshed_ms = wall;
        let revision = run.cluster().server().revision();
        Some(self.refreshed_revision.replace(revision) != Some(revision) || is_requested)
    }

    /// Sends what has changed in Details, in a comparison and in the Resources table.
    pub fn refresh(
        &mut self,
        has_cluster_changed: bool,
        run: &mut Run,
        timeline: &Timeline,
        out: &mut Outbox,
    ) {
        self.inspector.refresh(has_cluster_changed, run, out);
        if has_cluster_changed && !timeline.is_seeking(run) {
            run.send_differences(out);
        }
        out.extend(self.resources.update(run));
    }

    /// Notes that the page has drawn a frame.
    pub fn acknowledge(&mut self, seq: u32) {
        self.frames.acknowledge(seq);
    }

    /// Returns whether the page has yet to acknowledge the last frame.
    pub fn is_frame_in_flight(&self) -> bool {
        self.frames.is_in_flight()
    }

    /// Returns whether a running large cluster's update has to wait. A requested frame never does.
    pub fn is_throttled(&self, out: &Outbox, wall: f64) -> bool {
        !out.is_frame_requested() && self.frames.is_throttled(wall)
    }

    /// Delays a large cluster's next update, after one that took from `begun` to `ended`.
    pub fn throttle(&mut self, begun: f64, ended: f64) {
        self.frames.throttle(begun, ended);
    }

    /// Queues a frame, unless the previous one is unacknowledged or nothing changed.
    pub fn send_frame(
        &mut self,
        run: &mut Run,
        timeline: &Timeline,
        proof: Proof,
        out: &mut Outbox,
        wall: f64,
    ) {
        if self.frames.is_in_flight()
            || !self.has_diagrams()
            || timeline.are_futures_out_of_step(run)
        {
            return;
        }
        run.send_futures(timeline.shows_futures(run), out);

        run.prepare_frame(!timeline.is_playing(), proof, wall);
        let (views, mut log) = run.frame(timeline.shown_branch(run));
        if !run.is_live() {
            // The page already has the log lines of replayed history.
            log.clear();
        }
        out.merge_announced(&mut log);

        let problems = run.views_mut().take_problems();
        let beside = run.second_frame();
        let frame = Frame { views, beside, log, ..self.empty_frame(run, timeline) };
        if let Some(problems) = problems {
            out.push(Message::Problems(problems));
            self.inspector.refresh(false, run, out);
        }

        // Throttle frames that only advance the clock.
        let is_requested = out.take_frame_request();
        let has_changes =
            !(frame.views.is_empty() && frame.beside.is_empty() && frame.log.is_empty());
        let is_clock_due = frame.clock.playing && self.frames.ms_since_sent(wall) >= CLOCK_MS;
        if is_requested || has_changes || is_clock_due {
            out.push(self.frames.send(frame, wall));
        }
    }

    /// Sends only the clock, the event log and the progress of a run that is opening.
    pub fn send_opening_frame(
        &mut self,
        run: &mut Run,
        timeline: &Timeline,
        out: &mut Outbox,
        wall: f64,
    ) {
        run.skip_frame();
        let is_due = run.opening_ms().min(self.frames.ms_since_sent(wall)) >= OPENING_FRAME_MS;
        if !is_due || self.frames.is_in_flight() || !self.has_diagrams() {
            return;
        }

        let mut log = run.take_unsent_log();
        out.merge_announced(&mut log);
        let frame = Frame { log, ..self.empty_frame(run, timeline) };
        out.push(self.frames.send(frame, wall));
    }

    /// Returns the next frame without any diagram or log line.
    fn empty_frame(&self, run: &mut Run, timeline: &Timeline) -> Frame {
        Frame {
            seq: self.frames.next_seq(),
            at: micros(run.now()),
            clock: timeline.clock_state(),
            views: Vec::new(),
            beside: Vec::new(),
            log: Vec::new(),
            requests: request_counts(run.cluster()),
            progress: run.progress(),
            lacking: run.views_mut().lacking(),
        }
    }
}
