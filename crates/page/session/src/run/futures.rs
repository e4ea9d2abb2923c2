//! Two futures: a second cluster that runs beside the live one, from a fork and under the same clock.
//!
//! The run's own cluster is one side, so the terminal, the timeline and links need no special case.
//! The other side is a branch that gets the same input log, apart from one entry: the change.

mod report;
mod request_counts;
mod saved;
mod shared_log;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use base::{BTreeMap, Instant};
use cluster::Cluster;
use history::BranchId;
use i18n::t;
use protocol::{Message, TimeMessage};
use scenario::{History, StepFutures};

use super::Run;
use super::second_cluster::SecondCluster;
use super::time_slice::{SLICE_MS, step_for_slice};
use crate::observe::actions::{describe, short};
use crate::observe::printed;
use crate::outbox::Outbox;
use request_counts::RequestCounts;
pub(crate) use saved::SavedFutures;
use shared_log::SharedLog;

/// The state of two futures.
pub(crate) struct Futures {
    /// The cluster at the fork.
    fork: Cluster,
    /// The branch that was forked.
    parent: BranchId,
    shared_log: SharedLog,
    /// The step of a scene that makes the change, and names the sides.
    step: Option<StepFutures>,
    own_side: Side,
    other_side: Side,
    /// The cluster of the other side.
    pub(super) other: SecondCluster,
    /// Whether that cluster is on its way from the fork to the displayed time.
    is_replaying: bool,
    /// Where the page shows the run's own cluster: 0 is on the left.
    own_position: usize,
    /// Whether the next input comes from a handle on the other side.
    is_using_other: bool,
    /// The IDs of the terminal commands whose output comes from the other side, by shell session.
    other_commands: BTreeMap<usize, u32>,
    sent: Option<protocol::Futures>,
}

struct Side {
    has_change: bool,
    requests: RequestCounts,
}

/// Who makes the change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ChangeAuthor {
    User,
    /// The step of a scene.
    Step,
}

impl Futures {
    /// Forks the live cluster.
    pub(super) fn open(run: &mut Run, step: Option<StepFutures>) -> Futures {
        run.finish_instant();
        run.drain();
        let fork = run.cluster.clone();
        let side = |has_change| Side { has_change, requests: RequestCounts::new(&fork) };
        let branch = run.branch_off();

        Futures {
            parent: run.past.live(),
            shared_log: SharedLog::new(&fork),
            own_side: side(true),
            other_side: side(false),
            other: SecondCluster::new(
                branch,
                fork.clone(),
                &run.feed,
                run.visible_diagram.as_slice(),
            ),
            is_replaying: false,
            // The side whose switch is on starts on the right.
            own_position: usize::from(!step.as_ref().is_some_and(|step| step.removes)),
            is_using_other: false,
            other_commands: BTreeMap::new(),
            sent: None,
            step,
            fork,
        }
    }

    /// Keeps the other side as a branch, if there was a change.
    pub(super) fn close(mut self, run: &mut Run, out: &mut Outbox) {
        match self.branch_name(&self.other_side) {
            Some(name) => run.store_branch(&self.other, &name),
            None => run.forget_branch(self.other.branch),
        }
        if self.step.is_some() {
            run.mark_improvised();
        }

        self.end_other_commands(out);
        out.push(Message::Time(TimeMessage::Futures(None)));
    }

    /// Returns whether the terminal shows a session's output from the other side.
    pub(crate) fn shows_other_output(&self, session: usize) -> bool {
        self.other_commands.contains_key(&session)
    }

    /// Returns the time of the fork.
    pub fn forked(&self) -> Instant {
        self.fork.now()
    }

    pub fn other_cluster(&self) -> &Cluster {
        &self.other.cluster
    }

    /// Returns whether the other side is on its way from the fork to the displayed time.
    pub fn is_replaying(&self) -> bool {
        self.is_replaying
    }

    /// Makes the latest input of the live cluster the change, unless there is one. In a step of a scene,
    /// only the step makes it.
    pub(super) fn mark_change(&mut self, live: &Cluster, author: ChangeAuthor) {
        let is_authorized = self.step.is_some() == (author == ChangeAuthor::Step);
        if is_authorized && self.shared_log.change().is_none() {
            self.shared_log.extend_from(live.log(), true);
            self.shared_log.mark_change();
            self.other.follow_log(&self.shared_log.log(false));
        }
    }

    /// Counts the live cluster's new requests.
    pub(super) fn count_requests(&mut self, live: &Cluster) {
        self.own_side.requests.note(live);
    }

    /// Returns whether the next input comes from a handle on the other side, and forgets that.
    pub(super) fn take_is_using_other(&mut self) -> bool {
        std::mem::take(&mut self.is_using_other)
    }

    /// Gives the terminal command `id` the other side's output of a session.
    pub(super) fn show_other_output(&mut self, session: usize, id: u32) {
        self.other_commands.insert(session, id);
    }

    /// Returns whether the futures can't go on without a branch.
    pub(crate) fn needs(&self, branch: BranchId) -> bool {
        [self.parent, self.other.branch].contains(&branch)
    }

    /// Adds or removes the change on a side. Returns whether another branch has become live.
    pub(super) fn toggle(&mut self, position: usize, run: &mut Run, out: &mut Outbox) -> bool {
        if self.shared_log.change().is_none() {
            return false;
        }
        self.shared_log.extend_from(run.cluster.log(), self.own_side.has_change);
        run.mark_improvised();

        if position == self.own_position {
            self.own_side.has_change = !self.own_side.has_change;
            self.replay_own_side(run);
            return true;
        }
        self.other_side.has_change = !self.other_side.has_change;
        self.restart_other_side(run, out);
        false
    }

    /// Notes which side the next input comes from.
    pub fn use_side(&mut self, position: usize) {
        // Until the change, the clusters are equal, so the run's own can take either place.
        if self.shared_log.change().is_none() && self.step.is_none() {
            self.own_position = position.min(1);
        }
        self.is_using_other = position != self.own_position;
    }

    /// Returns the name of a side's branch, or `None` before the change.
    fn branch_name(&self, side: &Side) -> Option<String> {
        let action = short(&describe(&self.shared_log.change()?.command));
        Some(if side.has_change { action } else { t!("branch-name-undone", action) })
    }

    /// Starts a live branch at the fork, which fast-forwards to the present.
    fn replay_own_side(&mut self, run: &mut Run) {
        let now = run.cluster.now();
        let previous = run.past.live();
        let name = self.branch_name(&self.own_side).unwrap_or_default();

        run.show_copy(self.fork.clone(), VecDeque::new(), self.fork.now());
        run.fork(self.parent, &name);
        // A switch can bring an earlier replay back, so that needs no branch.
        if previous != self.parent {
            run.forget_branch(previous);
        }

        run.replay =
            self.shared_log.log(self.own_side.has_change).split_off(self.fork.log().len()).into();
        run.fast_forward_to = now;
        self.own_side.requests = RequestCounts::new(&self.fork);
    }

    fn restart_other_side(&mut self, run: &mut Run, out: &mut Outbox) {
        self.end_other_commands(out);
        self.other.show(self.fork.clone());
        self.other.follow_log(&self.shared_log.log(self.other_side.has_change));
        self.other_side.requests = RequestCounts::new(&self.fork);
        self.is_replaying = true;

        if let Some(state) = run.others.get_mut(&self.other.branch) {
            state.history = state.history.until(self.fork.now());
        }
    }

    /// Advances the other side toward the displayed time, for one time slice.
    pub(super) fn advance(&mut self, run: &mut Run, out: &mut Outbox, clock: &dyn Fn() -> f64) {
        if self.shared_log.extend_from(run.live().log(), self.own_side.has_change) {
            self.other.follow_log(&self.shared_log.log(self.other_side.has_change));
        }

        let now = run.cluster.now();
        if now < self.other.cluster.now() {
            // The run's own side is being replayed, and will come back.
            if run.is_fast_forwarding() {
                return;
            }
            self.restart_other_side(run, out);
        }
        let has_caught_up = self.run_other_side(now, clock);

        let mut unused = History::default();
        let state = run.others.get_mut(&self.other.branch);
        self.other.drain(state.map_or(&mut unused, |state| &mut state.history));
        if self.is_replaying || run.is_fast_forwarding() {
            self.other.views.discard_pending();
        }
        if has_caught_up {
            self.is_replaying = false;
        }
        self.send_other_output(run, out);
    }

    /// Runs the other side for one time slice. Returns true once it has reached `until`.
    fn run_other_side(&mut self, until: Instant, clock: &dyn Fn() -> f64) -> bool {
        let SecondCluster { cluster, pending, .. } = &mut self.other;
        let is_behind = step_for_slice(clock(), SLICE_MS, clock, &mut || {
            let has_stepped = history::skip(cluster, pending, until);
            if has_stepped {
                self.other_side.requests.note(cluster);
            }
            has_stepped
        });

        if is_behind {
            cluster.finish_skipping();
        } else {
            cluster.run_until(until);
        }
        !is_behind
    }

    fn send_other_output(&mut self, run: &mut Run, out: &mut Outbox) {
        let cluster = &mut self.other.cluster;
        cluster.take_edits();

        for output in cluster.take_printed() {
            if let Some(state) = run.others.get_mut(&self.other.branch) {
                state.outputs.add(&output);
            }
            if let Some(id) = self.other_commands.get(&output.session) {
                out.push(printed::output(cluster, *id, &output));
            }
            if output.done.is_some() {
                self.other_commands.remove(&output.session);
            }
        }
    }

    fn end_other_commands(&mut self, out: &mut Outbox) {
        out.extend(std::mem::take(&mut self.other_commands).into_values().map(printed::ended));
    }
}
