//! Switches a [`Run`] between its live cluster, historical copies and other branches.
//!
//! While the user views the past, a copy replaces the live cluster in [`Run::cluster`], so code
//! that reads the cluster needs no special case.

use std::cell::OnceCell;
use std::collections::VecDeque;

use base::{Duration, Instant};
use cluster::{Cluster, Entry};
use history::{BranchId, RunHistory, Seek};
use scenario::{History, LessonSession};
use viewmodel::HistorySnapshot;

use super::saved_branches::BranchLog;
use super::second_cluster::SecondCluster;
use super::{Run, milestones};
use crate::observe::actions::{self, UserAction};
use crate::observe::feed::{Feed, instant, micros};
use crate::observe::outputs::Outputs;
use crate::outbox::Outbox;

/// How often the diagrams sample the cluster while it replays toward a target time.
const SAMPLE_INTERVAL: Duration = Duration::millis(250);
/// Maximum number of lesson snapshots kept per branch.
const LESSONS_MAX: usize = 1_000;

/// The live cluster and its state, set aside while a historical copy is displayed.
pub(super) struct SuspendedCluster {
    cluster: Cluster,
    /// The diagrams' accumulated state.
    memory: HistorySnapshot,
    /// The watches on the cluster.
    feed: Feed,
    /// The time up to which the displayed copy can replay.
    end: Instant,
}

/// Says that another branch has become live.
#[derive(Clone, Copy)]
pub(crate) struct BranchChange {
    /// The shell sessions with lower numbers than this keep running in it.
    pub kept_sessions: usize,
}

/// The state of a branch other than its cluster.
#[derive(Clone, Default)]
pub(super) struct BranchState {
    /// The object changes that lesson checks query.
    pub history: History,
    /// The active lesson.
    pub session: Option<LessonSession>,
    /// Snapshots of the lesson, oldest first.
    pub lessons: VecDeque<(Instant, LessonSession)>,
    /// The user's actions, oldest first.
    pub actions: Vec<UserAction>,
    /// What its commands have printed.
    pub(crate) outputs: Outputs,
    /// The saved form of a branch that isn't live. An unloaded branch has only this and its actions.
    pub(crate) log: OnceCell<BranchLog>,
    /// The diagrams' accumulated state, saved while another branch is live.
    memory: HistorySnapshot,
    /// The watches on the cluster, saved while another branch is live.
    feed: Feed,
}

impl BranchState {
    pub(crate) fn unloaded(log: BranchLog) -> BranchState {
        BranchState { actions: log.actions(), log: log.into(), ..BranchState::default() }
    }

    /// Returns the lesson's state at time `at`.
    pub fn lesson(&self, at: Instant) -> Option<&LessonSession> {
        let then = self.lessons.iter().rev().find(|(seen, _)| *seen <= at);
        then.map(|(_, session)| session).or(self.session.as_ref())
    }

    /// Takes a snapshot of the lesson.
    pub fn note_lesson(&mut self, now: Instant) {
        self.lessons.extend(self.session.clone().map(|session| (now, session)));
        if self.lessons.len() > LESSONS_MAX {
            self.lessons.pop_front();
        }
    }

    /// Returns the state for a new branch that forks at `cluster`'s time.
    fn until(&self, cluster: &Cluster) -> BranchState {
        let now = cluster.now();
        let actions =
            self.actions.iter().filter(|action| action.number as usize <= cluster.log().len());
        let lessons = self.lessons.iter().filter(|(at, _)| *at <= now);
        BranchState {
            history: self.history.until(now),
            session: self.session.as_ref().and(self.lesson(now)).cloned(),
            lessons: lessons.cloned().collect(),
            actions: actions.cloned().collect(),
            outputs: self.outputs.until(cluster.sessions()),
            ..BranchState::default()
        }
    }
}

impl Run {
    /// Returns whether the live cluster is displayed, and not a historical copy.
    pub fn is_live(&self) -> bool {
        self.suspended.is_none()
    }

    /// Returns the checkpoints of all branches.
    pub fn past(&self) -> &RunHistory {
        &self.past
    }

    #[cfg(test)]
    pub fn past_mut(&mut self) -> &mut RunHistory {
        &mut self.past
    }

    /// Like [`Run::take_checkpoint`], but as if the run had already opened.
    #[cfg(test)]
    pub fn take_checkpoint_as_if_open(&mut self) {
        self.past.keep(&self.cluster);
    }

    /// Returns the earliest time that history can show.
    pub fn begun(&self) -> Instant {
        self.begun
    }

    /// Returns the user's actions in the live branch, oldest first.
    pub fn actions(&self) -> &[UserAction] {
        &self.branch_state.actions
    }

    /// Returns what the live branch's commands have printed.
    pub fn outputs(&self) -> &Outputs {
        &self.branch_state.outputs
    }

    pub fn outputs_mut(&mut self) -> &mut Outputs {
        &mut self.branch_state.outputs
    }

    /// Returns the output of the branches that the displayed cluster may belong to.
    pub fn displayed_outputs(&self) -> impl Iterator<Item = &Outputs> {
        let other_count = if self.is_live() { 0 } else { self.others.len() };
        let others = self.others.values().take(other_count);
        std::iter::once(&self.branch_state).chain(others).map(|branch| &branch.outputs)
    }

    /// Returns the latest cluster of each loaded branch. That of the live branch is the last.
    pub fn newest_of_all(&self) -> impl Iterator<Item = &Cluster> {
        self.others.keys().filter_map(|id| self.newest(*id)).chain([self.live()])
    }

    /// Returns the branches that Undo has left. Redo returns to the last.
    pub fn undone(&self) -> &[BranchId] {
        &self.undone
    }

    pub fn push_undone(&mut self, id: BranchId) {
        self.undone.push(id);
    }

    pub fn pop_undone(&mut self) -> Option<BranchId> {
        self.undone.pop()
    }

    pub fn rename_branch(&mut self, id: BranchId, name: &str) {
        self.past.rename(id, name);
    }

    /// Sends all branches and their timeline markers to the page.
    pub fn send_branches(&mut self, out: &mut Outbox) {
        self.branches_revision = self.branches_revision.wrapping_add(1);
        out.push(milestones::branches(self));
    }

    /// Returns a number that changes whenever the branches or the two futures may have.
    pub fn branches_revision(&self) -> u32 {
        self.branches_revision
    }

    /// Returns whether another branch has become live since the last call, and with which sessions.
    pub fn take_branch_change(&mut self) -> Option<BranchChange> {
        self.branch_change.take()
    }

    fn note_branch_change(&mut self, kept_sessions: usize) {
        let earlier = self.branch_change.map_or(usize::MAX, |change| change.kept_sessions);
        self.branch_change = Some(BranchChange { kept_sessions: kept_sessions.min(earlier) });
    }

    /// Returns the live cluster, even while a historical copy is displayed.
    pub fn live(&self) -> &Cluster {
        self.suspended.as_ref().map_or(&self.cluster, |suspended| &suspended.cluster)
    }

    /// Returns how far the displayed historical copy can replay, or `None` if the live cluster is
    /// displayed.
    pub fn copy_ends(&self) -> Option<Instant> {
        self.suspended.as_ref().map(|suspended| suspended.end)
    }

    /// Returns the latest state of a branch's cluster, unless the branch is unloaded.
    pub fn newest(&self, id: BranchId) -> Option<&Cluster> {
        if id == self.past.live() { Some(self.live()) } else { self.past.branch(id)?.left() }
    }

    /// Returns the time at which two branches diverged.
    pub fn parted(&self, branch_id: BranchId, other: BranchId) -> Instant {
        let fork_of = |id| {
            let (parent, at) = self.past.branch(BranchId(id))?.from()?;
            Some((parent.0, micros(at)))
        };
        instant(protocol::parted(fork_of, branch_id.0, other.0))
    }

    /// Returns the state of a branch.
    pub(super) fn branch_state(&self, id: BranchId) -> Option<&BranchState> {
        if id == self.past.live() { Some(&self.branch_state) } else { self.others.get(&id) }
    }

    /// Takes a checkpoint of the live cluster if one is due.
    pub fn take_checkpoint(&mut self) {
        // In a large cluster, how far rewinding reaches depends on the writes between checkpoints.
        if self.is_fast_forwarding() && !self.is_large() {
            self.past.keep_on_way_to(&self.cluster, self.fast_forward_to);
        } else if self.suspended.is_none() {
            self.past.keep(&self.cluster);
        }
    }

    /// Displays a copy of the cluster at an earlier time. As time advances, the copy replays the log
    /// entries in `pending` up to `end`.
    pub fn show_copy(&mut self, copy: Cluster, pending: VecDeque<Entry>, end: Instant) {
        let cluster = std::mem::replace(&mut self.cluster, copy);
        let copy_feed = self.feed.of_copy();
        let feed = std::mem::replace(&mut self.feed, copy_feed);

        // If an earlier copy was displayed, the live cluster is suspended already.
        let suspended = match self.suspended.take() {
            Some(suspended) => SuspendedCluster { end, ..*suspended },
            None => SuspendedCluster { cluster, memory: self.views.memory(), feed, end },
        };
        let memory = suspended.memory.clone();
        self.suspended = Some(Box::new(suspended));

        self.replay = pending;
        self.cluster.take_printed();
        self.reset_views(memory);
        self.drain();
        self.views.discard_pending();
    }

    /// Advances the displayed historical cluster by one sampling interval and updates the diagrams.
    /// Returns true once it reaches `until`.
    pub fn advance_to(&mut self, until: Instant) -> bool {
        let next = until.min(self.cluster.now() + SAMPLE_INTERVAL);
        while self.step_before(next) {}
        self.cluster.run_until(next);
        self.drain();

        let has_arrived = next == until;
        if has_arrived {
            self.views.discard_pending();
        }
        has_arrived
    }

    /// Displays the live cluster again.
    pub fn show_live(&mut self) {
        let Some(suspended) = self.suspended.take() else { return };
        let SuspendedCluster { cluster, memory, feed, .. } = *suspended;
        self.cluster = cluster;
        self.feed = feed;
        self.replay.clear();
        self.reset_views(memory);
    }

    /// Starts a new live branch from the displayed point in the history of `parent`.
    pub fn fork(&mut self, parent: BranchId, name: &str) {
        let Some(suspended) = self.suspended.take() else { return };
        self.end_early_commands();

        let branch_state = self
            .branch_state(parent)
            .map(|branch_state| branch_state.until(&self.cluster))
            .unwrap_or_default();
        let previous = self.past.live();
        self.past.fork(&suspended.cluster, parent, &self.cluster, name);
        let before = std::mem::replace(&mut self.branch_state, branch_state);
        self.others.insert(
            previous,
            BranchState { memory: suspended.memory, feed: suspended.feed, ..before },
        );
        self.replay.clear();

        // Commands that were already running at the fork keep running.
        self.note_branch_change(if parent == previous { self.cluster.sessions() } else { 0 });
    }

    /// Gives the displayed cluster's next commands the current behavior. In the past, they would
    /// otherwise count as the commands of an earlier release that had their log positions.
    pub(crate) fn end_early_commands(&mut self) {
        self.cluster.set_releases(self.cluster.releases());
    }

    /// Starts a branch at the live cluster's time, for a [`SecondCluster`] to run.
    pub(super) fn branch_off(&mut self) -> BranchId {
        let id = self.past.branch_off(&self.cluster);
        self.others.insert(id, self.branch_state.until(&self.cluster));
        id
    }

    /// Suspends a second cluster in its branch, so that it can be viewed and resumed like any other.
    pub(super) fn store_branch(&mut self, second: &SecondCluster, name: &str) {
        self.past.store(second.branch, &second.cluster);
        self.past.rename(second.branch, name);

        if let Some(state) = self.others.get_mut(&second.branch) {
            state.actions = actions::all(&second.cluster);
            state.memory = second.views.memory();
            state.feed = second.feed.clone();
        }
    }

    /// Loads a branch from a separate replay of its log.
    pub(super) fn load_branch(&mut self, id: BranchId, replay: Run) {
        self.past.load(id, &replay.past, &replay.cluster);
        let memory = replay.views.memory();
        self.others.insert(id, BranchState { memory, feed: replay.feed, ..replay.branch_state });
    }

    /// Removes a branch that isn't live.
    pub(crate) fn forget_branch(&mut self, id: BranchId) {
        self.past.forget(id);
        self.others.remove(&id);
        self.undone.retain(|undone| *undone != id);
    }

    /// Makes branch `to` live, resuming where it was suspended. Returns false if it doesn't exist or
    /// is already live.
    pub fn switch(&mut self, to: BranchId) -> bool {
        self.show_live();
        let previous = self.past.live();
        let Some(cluster) = self.past.switch(&self.cluster, to) else { return false };
        self.cluster = cluster;

        let mut branch_state = self.others.remove(&to).unwrap_or_default();
        branch_state.log.take();
        let memory = self.views.memory();
        let before = std::mem::replace(&mut self.branch_state, branch_state);
        let feed = std::mem::replace(&mut self.feed, self.branch_state.feed.clone());
        self.others.insert(previous, BranchState { memory, feed, ..before });

        self.reset_views(self.branch_state.memory.clone());
        self.views.discard_pending();
        self.note_branch_change(0);
        true
    }

    /// Returns whether the time just before an action of the live branch is in reach.
    pub(crate) fn can_seek_before(&self, action: &UserAction) -> bool {
        let at = action.at - Duration::micros(1);
        self.past.in_reach(self.live(), self.past.live(), at) == at
    }

    /// Starts a seek to just before command `number` (1-based) of the live branch.
    pub fn seek_before(&self, number: u32) -> Option<Seek> {
        let at = self.live().log().get(number.checked_sub(1)? as usize)?.at;
        self.past.seek(self.live(), self.past.live(), at - Duration::micros(1))
    }

    /// Returns the cluster immediately before command `number`. `cluster` is the result of
    /// [`Run::seek_before`].
    pub fn just_before(&self, number: u32, mut cluster: Cluster) -> Cluster {
        let [earlier @ .., _] = &self.live().log()[..number as usize] else { return cluster };
        let mut pending: VecDeque<Entry> = earlier[cluster.log().len()..].iter().cloned().collect();

        // Only commands with the same timestamp can remain. If there are none, the clock stays
        // before the command.
        let until = pending.back().map_or(cluster.now(), |entry| entry.at);
        while history::step(&mut cluster, &mut pending, until) {}
        cluster
    }

    /// Brings the live branch's actions up to date with its cluster. Returns whether they changed.
    pub fn update_actions(&mut self) -> bool {
        let numbers = self.branch_state.actions.iter().map(|action| &action.number);
        let is_outdated = numbers.ne(self.live().effects().keys());
        if is_outdated {
            self.branch_state.actions = actions::all(self.live());
        }
        is_outdated
    }
}
