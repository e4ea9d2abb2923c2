//! Keeps a run's diagrams up to date with its displayed cluster.

use std::sync::Arc;

use base::Instant;
use cluster::Cluster;
use cluster::decisions::{Decision, Position};
use diagnosis::fixes::Proof;
use history::BranchId;
use protocol::{LogLine, ProblemList, Subscription, View, ViewFrame};
use scenario::History;
use viewmodel::{HistorySnapshot, Views};

use super::Run;
use crate::observe::decisions::{Decisions, DisplayedBranch};
use crate::observe::feed::{ClusterFacts, Feed};

impl Run {
    pub fn views(&self) -> &Views {
        &self.views
    }

    pub fn views_mut(&mut self) -> &mut Views {
        &mut self.views
    }

    /// Returns the views together with the cluster that they show.
    pub fn views_and_cluster(&mut self) -> (&mut Views, &Cluster) {
        (&mut self.views, &self.cluster)
    }

    pub fn feed(&self) -> &Feed {
        &self.feed
    }

    #[cfg(test)]
    pub fn feed_mut(&mut self) -> &mut Feed {
        &mut self.feed
    }

    /// Returns what the view model asks about the displayed cluster.
    pub fn facts(&self) -> ClusterFacts<'_> {
        ClusterFacts { feed: &self.feed, cluster: &self.cluster }
    }

    /// Returns the diagram that the scenario, the link or the scene asks for.
    pub fn first_diagram(&self) -> Option<&Subscription> {
        self.first_diagram.as_ref()
    }

    pub fn set_first_diagram(&mut self, diagram: Option<Subscription>) {
        self.first_diagram = diagram;
    }

    /// Changes which diagrams the frames contain. The last one is visible.
    pub fn subscribe(&mut self, diagrams: &[Subscription]) {
        self.views.subscribe(diagrams);
        self.visible_diagram = diagrams.last().cloned();
        if let Some(second) = self.beside.cluster_mut() {
            second.views.subscribe(self.visible_diagram.as_slice());
        }
    }

    /// Forwards pending changes to the views and the object history. A historical copy's changes
    /// are already in the history.
    pub fn drain(&mut self) {
        let mut known = History::default();
        let history =
            if self.suspended.is_some() { &mut known } else { &mut self.branch_state.history };
        self.feed.drain(&mut self.cluster, &mut self.views, history);
    }

    /// Starts the views over after the displayed cluster was replaced.
    pub(super) fn reset_views(&mut self, memory: HistorySnapshot) {
        self.feed.reset(&mut self.cluster, &mut self.views, memory);
    }

    /// Prepares the diagrams of both clusters for a frame. While the clock is paused, they catch up with
    /// every change.
    pub fn prepare_frame(&mut self, is_paused: bool, proof: Proof, wall: f64) {
        let lesson = self.branch_state.session.as_ref();
        let withheld = lesson.map_or(&[][..], |lesson| lesson.later_faults());
        let second = self.beside.cluster_mut().map(|second| &mut second.views);
        for views in second.into_iter().chain([&mut self.views]) {
            if is_paused {
                views.catch_up();
            }
            views.withhold_problems(withheld);
        }
        self.views.set_wall_clock(wall);
        self.feed.set_proof(proof);
    }

    /// Returns the pending diagram updates and event log lines. `branch` is the displayed one.
    pub fn frame(&mut self, branch: BranchId) -> (Vec<ViewFrame>, Vec<LogLine>) {
        let Run { cluster, feed, past, .. } = self;
        let displayed = DisplayedBranch { cluster, feed, past, branch };
        let (views, log) = self.decisions.frame(&mut self.views, displayed);
        self.unsent_log.extend(log);
        (views, std::mem::take(&mut self.unsent_log))
    }

    /// Collects the pending event log lines for a later frame, without drawing the diagrams.
    pub(crate) fn skip_frame(&mut self) {
        let log = self.views.skip_frame(&ClusterFacts { feed: &self.feed, cluster: &self.cluster });
        self.unsent_log.extend(log);
    }

    /// Takes the event log lines of skipped frames.
    pub fn take_unsent_log(&mut self) -> Vec<LogLine> {
        std::mem::take(&mut self.unsent_log)
    }

    /// Returns the pending updates of the second cluster's diagram.
    pub fn second_frame(&mut self) -> Vec<ViewFrame> {
        self.beside.cluster_mut().map(|second| second.frame(&self.past)).unwrap_or_default()
    }

    /// Returns the displayed cluster's problems, without those that the lesson introduces later.
    pub fn list_problems(&mut self) -> ProblemList {
        self.drain();
        let lesson = self.branch_state.session.as_ref();
        self.views.withhold_problems(lesson.map_or(&[], |lesson| lesson.later_faults()));
        self.views.list_problems(&ClusterFacts { feed: &self.feed, cluster: &self.cluster })
    }

    pub fn decisions(&self) -> &Decisions {
        &self.decisions
    }

    /// See [`Decisions::pin`].
    pub fn pin_decision(&mut self, view: View, decision: Arc<Decision>, at: Option<Instant>) {
        self.decisions.pin(&mut self.views, view, decision, at);
    }

    /// Shows the displayed cluster's latest decision again.
    pub fn release_decision(&mut self) {
        self.decisions.release(&mut self.views);
    }

    /// See [`Decisions::resubscribe`].
    pub fn release_decision_on_leaving(&mut self, old: &[Subscription], new: &[Subscription]) {
        self.decisions.resubscribe(&mut self.views, old, new);
    }

    /// See [`Decisions::preview`].
    pub fn preview_decision(&mut self, command: String) {
        self.decisions.preview(&mut self.views, &self.cluster, command);
    }

    /// See [`Decisions::take_new`].
    pub fn take_new_decision(&mut self, view: View) -> Option<Position> {
        self.decisions.take_new(&self.cluster, view)
    }

    /// Keeps the next command from being linked to the decisions so far.
    pub fn skip_earlier_decisions(&mut self) {
        self.decisions.skip_earlier(&self.cluster);
    }

    /// Returns whether the user has sent a network request that no command links to yet.
    pub fn has_new_request(&self) -> bool {
        self.decisions.has_new_request(&self.cluster)
    }
}
