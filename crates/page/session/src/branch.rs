//! Switches a [`Run`] between its live cluster, historical copies and other branches.
//!
//! While the user views the past, a copy replaces the live cluster in [`Run::cluster`], so code
//! that reads the cluster needs no special case.

use std::cell::OnceCell;
use std::collections::VecDeque;

use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Command, Entry};
use history::{BranchId, Seek};
use protocol::LessonState;
use scenario::{CheckContext, History, LessonSession};
use viewmodel::HistorySnapshot;

use crate::actions::{self, UserAction};
use crate::feed::{Feed, instant, micros};
use crate::goal_markers;
use crate::outputs::Outputs;
use crate::run::{OutputTarget, Run};
use crate::saving::BranchLog;
use crate::second_cluster::SecondCluster;

/// How often the diagrams sample the cluster while it replays toward a target time.
const SAMPLE_INTERVAL: Duration = Duration::millis(250);
/// Maximum number of lesson snapshots kept per branch.
const LESSONS_MAX: usize = 1_000;

/// The live cluster and its state, set aside while a historical copy is displayed.
pub struct SuspendedCluster {
    cluster: Cluster,
    /// The diagrams' accumulated state.
    memory: HistorySnapshot,
    /// The terminal commands that are still running.
    running_commands: BTreeMap<usize, OutputTarget>,
    /// The watches on the cluster.
    feed: Feed,
    /// The time up to which the displayed copy can replay.
    end: Instant,
}

/// The state of a branch other than its cluster.
#[derive(Clone, Default)]
pub struct BranchState {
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
    pub fn newest(&self, of: BranchId) -> Option<&Cluster> {
        if of == self.past.live() { Some(self.live()) } else { self.past.branch(of)?.left() }
    }

    /// Returns the time at which two branches diverged.
    pub fn parted(&self, branch_id: BranchId, other: BranchId) -> Instant {
        let from = |id| self.past.branch(BranchId(id))?.from().map(|(of, at)| (of.0, micros(at)));
        instant(protocol::parted(from, branch_id.0, other.0))
    }

    /// Returns the state of a branch.
    pub fn branch_state(&self, of: BranchId) -> Option<&BranchState> {
        if of == self.past.live() { Some(&self.branch_state) } else { self.others.get(&of) }
    }

    /// Takes a checkpoint of the live cluster if one is due.
    pub fn keep(&mut self) {
        // In a large cluster, how far rewinding reaches depends on the writes between checkpoints.
        if self.is_fast_forwarding() && !self.is_large() {
            self.past.keep_on_way_to(&self.cluster, self.fast_forward_to);
        } else if self.suspended.is_none() {
            self.past.keep(&self.cluster);
        }
    }

    /// Evaluates the lesson, and returns its state and when to evaluate it next. With `of`, returns
    /// that branch's snapshot at the displayed time instead.
    pub fn lesson_state(&mut self, of: Option<BranchId>) -> Option<(LessonState, Option<Instant>)> {
        let now = self.cluster.now();
        if let Some(of) = of {
            return Some((self.branch_state(of)?.lesson(now)?.state(now), None));
        }
        let is_replaying = self.is_fast_forwarding();
        let session = self.branch_state.session.as_mut()?;
        let world = CheckContext { cluster: &self.cluster, history: &self.branch_state.history };
        // An exam task is judged by its final state, not by one that the replay passes through.
        if !(is_replaying
            && scenario::catalog::task_names().any(|name| session.scenario().name == name))
        {
            session.look(&world);
        }
        let aims = goal_markers::of(&session.lacks(&world));
        let taken =
            self.branch_state.actions.iter().filter(|action| action.at >= session.begun()).count();
        let effort = (taken as u32, session.shortest().min(taken) as u32);
        Some((LessonState { aims, effort, ..session.state(now) }, session.next_look(now)))
    }

    /// Displays `then`, a copy of the cluster at an earlier time. As time advances, the copy
    /// replays the log entries in `left` up to `end`.
    pub fn show(&mut self, then: Cluster, left: VecDeque<Entry>, end: Instant) {
        let cluster = std::mem::replace(&mut self.cluster, then);
        let copy_feed = self.feed.of_copy();
        let feed = std::mem::replace(&mut self.feed, copy_feed);
        let suspended = match self.suspended.take() {
            Some(suspended) => SuspendedCluster { end, ..*suspended },
            None => {
                let (memory, running_commands) =
                    (self.views.memory(), std::mem::take(&mut self.running_commands));
                SuspendedCluster { cluster, memory, running_commands, feed, end }
            }
        };
        let memory = suspended.memory.clone();
        self.suspended = Some(Box::new(suspended));
        self.replay = left;
        self.cluster.take_printed();
        self.turn(memory);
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
        let there = next == until;
        if there {
            self.views.discard_pending();
        }
        there
    }

    /// Displays the live cluster again.
    pub fn back(&mut self) {
        let Some(suspended) = self.suspended.take() else { return };
        let SuspendedCluster { cluster, memory, running_commands, feed, .. } = *suspended;
        (self.cluster, self.running_commands, self.feed) = (cluster, running_commands, feed);
        self.replay.clear();
        self.turn(memory);
    }

    /// Starts a new live branch from the displayed point in the history of branch `of`. Returns the
    /// IDs of the terminal commands that remain on the previous branch.
    pub fn fork(&mut self, of: BranchId, name: &str) -> Vec<u32> {
        let Some(suspended) = self.suspended.take() else { return Vec::new() };
        self.end_early_commands();

        let branch_state = self
            .branch_state(of)
            .map(|branch_state| branch_state.until(&self.cluster))
            .unwrap_or_default();
        let left = self.past.live();
        self.past.fork(&suspended.cluster, of, &self.cluster, name);
        let before = std::mem::replace(&mut self.branch_state, branch_state);
        self.others
            .insert(left, BranchState { memory: suspended.memory, feed: suspended.feed, ..before });
        self.replay.clear();
        // Commands that were already running at the fork keep running.
        let keeps_running = |session: &usize| of == left && *session < self.cluster.sessions();
        let (kept, ended): (BTreeMap<_, _>, BTreeMap<_, _>) =
            suspended.running_commands.into_iter().partition(|(session, _)| keeps_running(session));
        self.running_commands = kept;
        self.background_commands.retain(|session, _| keeps_running(session));
        lines(ended)
    }

    /// Gives the displayed cluster's next commands the current behavior. In the past, they would
    /// otherwise count as the commands of an earlier release that had their log positions.
    pub(crate) fn end_early_commands(&mut self) {
        self.cluster.set_releases(self.cluster.releases());
    }

    /// Starts a branch at the live cluster's time, for a [`SecondCluster`] to run.
    pub(crate) fn branch_off(&mut self) -> BranchId {
        let id = self.past.branch_off(&self.cluster);
        self.others.insert(id, self.branch_state.until(&self.cluster));
        id
    }

    /// Suspends a second cluster in its branch, so that it can be viewed and resumed like any other.
    pub(crate) fn store_branch(&mut self, second: &SecondCluster, name: &str) {
        self.past.store(second.branch, &second.cluster);
        self.past.rename(second.branch, name);

        if let Some(state) = self.others.get_mut(&second.branch) {
            state.actions = actions::all(&second.cluster);
            state.memory = second.views.memory();
            state.feed = second.feed.clone();
        }
    }

    /// Loads a branch from a separate replay of its log.
    pub(crate) fn load_branch(&mut self, id: BranchId, replay: Run) {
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

    /// Makes branch `to` live, resuming where it was suspended. Returns the IDs of the previous
    /// branch's terminal commands, or `None` if `to` doesn't exist or is already live.
    pub fn switch(&mut self, to: BranchId) -> Option<Vec<u32>> {
        self.back();
        let left = self.past.live();
        self.cluster = self.past.switch(&self.cluster, to)?;
        let mut branch_state = self.others.remove(&to).unwrap_or_default();
        branch_state.log.take();
        let memory = self.views.memory();
        let before = std::mem::replace(&mut self.branch_state, branch_state);
        let feed = std::mem::replace(&mut self.feed, self.branch_state.feed.clone());
        self.others.insert(left, BranchState { memory, feed, ..before });
        self.turn(self.branch_state.memory.clone());
        self.views.discard_pending();
        self.background_commands.clear();
        Some(lines(std::mem::take(&mut self.running_commands)))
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

    /// Returns the cluster immediately before command `number`. `then` is the result of
    /// [`Run::seek_before`].
    pub fn just_before(&self, number: u32, mut then: Cluster) -> Cluster {
        let done = &self.live().log()[..number as usize];
        let [before @ .., _] = done else { return then };
        let mut left: VecDeque<Entry> = before[then.log().len()..].iter().cloned().collect();
        // Only commands with the same timestamp can remain. If there are none, the clock stays
        // before the command.
        let until = left.back().map_or(then.now(), |entry| entry.at);
        while history::step(&mut then, &mut left, until) {}
        then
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

    /// Runs a new command on the displayed cluster, and returns its log position. If it changes the
    /// live cluster at once, it becomes an action, and nothing can be redone anymore.
    pub fn command(&mut self, command: Command) -> u32 {
        self.cluster.command(command);
        let number = self.cluster.log().len() as u32;
        if self.suspended.is_none() && self.cluster.effects().contains_key(&number) {
            self.update_actions();
            self.undone.clear();
        }
        number
    }
}

/// Returns the page's IDs of the terminal commands.
fn lines(running_commands: BTreeMap<usize, OutputTarget>) -> Vec<u32> {
    let line = |running_commands| {
        if let OutputTarget::Line(id) = running_commands { Some(id) } else { None }
    };
    running_commands.into_values().filter_map(line).collect()
}
