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
use cluster::{Cluster, Command as Input};
use history::BranchId;
use i18n::t;
use protocol::{Command, FuturesCommand, Message, Subscription, TerminalCommand, TimeMessage};
use scenario::{History, StepFutures};

use crate::actions::describe;
use crate::host::{Beside, SLICE_MS, step_for_slice};
use crate::run::Run;
use crate::second_cluster::SecondCluster;
use crate::{Host, milestones, terminal};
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
    pub(crate) other: SecondCluster,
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

impl Host {
    /// Handles a command for two futures.
    pub(crate) fn futures(&mut self, command: FuturesCommand, wall: f64) {
        match command {
            FuturesCommand::Open => self.fork_displayed_moment(wall),
            FuturesCommand::Close => self.close_beside(),
            FuturesCommand::Toggle(position) => self.toggle_change(position, wall),
            FuturesCommand::Use(position) => {
                self.futures_mut().into_iter().for_each(|futures| futures.use_side(position));
            }
        }
        self.send_branches();
        self.send_futures();
        self.request_refresh();
    }

    fn futures_mut(&mut self) -> Option<&mut Futures> {
        self.run.as_mut()?.beside.futures_mut()
    }

    fn fork_displayed_moment(&mut self, wall: f64) {
        self.close_beside();
        self.end_follow(wall);
        self.finish_seek(wall);
        if self.state.displayed.past().is_some() {
            self.fork(self.shown_branch(), t!("futures-branch"), wall);
        }
        self.open_futures(None);
    }

    /// Forks the live cluster. Without a `step`, the user's next action is the change.
    pub(crate) fn open_futures(&mut self, step: Option<StepFutures>) {
        self.close_beside();
        let views = self.visible_views();
        let Some(run) = &mut self.run else { return };

        let futures = Futures::open(run, step, &views);
        run.show_beside(Beside::Future(Box::new(futures)), &mut self.out);
    }

    /// Makes the live cluster's latest input the change, unless there is one. In a step of a scene,
    /// only the step makes it.
    pub(crate) fn mark_change(&mut self, author: Author) {
        let Some(run) = &mut self.run else { return };
        let Some(futures) = run.beside.futures_mut() else { return };
        if futures.shared_log.change().is_some()
            || futures.step.is_some() != (author == Author::Step)
        {
            return;
        }

        futures.shared_log.extend_from(run.cluster.log(), true);
        futures.shared_log.mark_change();
        futures.other.follow_log(&futures.shared_log.log(false));
    }

    fn toggle_change(&mut self, position: usize, wall: f64) {
        self.return_to_present(wall);
        let Some(run) = &mut self.run else { return };
        let ended = run
            .with_beside(|beside, run| beside.futures_mut()?.toggle(position, run, &mut self.out));
        if let Some(ended) = ended {
            self.announce_branch_change(ended, wall);
        }
    }

    /// Runs the command of a handle on the other side. Both sides get it, but its output comes from
    /// the side that has the handle's object. Returns false for any other input.
    pub(crate) fn run_for_other_side(&mut self, command: &Command) -> bool {
        let Some(run) = &mut self.run else { return false };
        let Some(futures) = run.beside.futures_mut() else { return false };
        let is_using_other = std::mem::take(&mut futures.is_using_other);
        let (Command::Terminal(TerminalCommand::Run { id, line }), true) =
            (command, is_using_other)
        else {
            return false;
        };

        run.cluster.run_until(run.cluster.now());
        futures.other_commands.insert(run.cluster.sessions(), *id);
        run.command(Input::Terminal(line.as_str().into()));
        run.mark_improvised();

        self.send_branches();
        self.request_refresh();
        true
    }

    /// Returns whether the displayed moment has two futures, which one before the fork doesn't.
    fn shows_futures(&self) -> bool {
        let Some(run) = &self.run else { return false };
        let is_after_fork = |futures: &Futures| run.cluster.now() >= futures.fork.now();
        self.shown_branch() == run.past.live() && run.beside.futures().is_some_and(is_after_fork)
    }

    /// Returns whether the other side has yet to reach the displayed time.
    pub(crate) fn is_other_side_behind(&self) -> bool {
        let Some(run) = self.run.as_ref().filter(|_| self.shows_futures()) else { return false };
        run.beside.futures().is_some_and(|futures| futures.other.cluster.now() < run.cluster.now())
    }

    /// Returns whether a frame would show the sides at different times, without saying so.
    pub(crate) fn are_futures_out_of_step(&self) -> bool {
        let futures = self.run.as_ref().and_then(|run| run.beside.futures());
        self.is_other_side_behind() && futures.is_some_and(|futures| !futures.is_replaying)
    }

    /// Advances the other side toward the displayed time, for one time slice.
    pub(crate) fn advance_futures(&mut self, clock: &dyn Fn() -> f64) {
        let are_shown = self.shows_futures();
        let Some(run) = self.run.as_mut().filter(|_| are_shown) else { return };
        run.with_beside(|beside, run| {
            if let Beside::Future(futures) = beside {
                futures.advance(run, &mut self.out, clock);
            }
        });
    }

    /// Sends the state of the two futures, if it has changed.
    pub(crate) fn send_futures(&mut self) {
        let are_shown = self.shows_futures();
        self.out.extend(self.run.as_mut().and_then(|run| run.report_futures(are_shown)));
    }
}

/// Who makes the change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Author {
    User,
    /// The step of a scene.
    Step,
}

impl Run {
    /// Counts the live cluster's new requests, if it's one of two futures.
    pub(crate) fn count_requests(&mut self) {
        if let Some(futures) = self.beside.futures_mut().filter(|_| self.suspended.is_none()) {
            futures.own_side.requests.note(&self.cluster);
        }
    }
}

impl Futures {
    /// Forks the live cluster.
    fn open(run: &mut Run, step: Option<StepFutures>, views: &[Subscription]) -> Futures {
        // Simulator events with the same timestamp come before the fork, as they do before a command.
        run.cluster.run_until(run.cluster.now());
        run.drain();
        let fork = run.cluster.clone();
        let side = |has_change| Side { has_change, requests: RequestCounts::new(&fork) };
        let branch = run.branch_off();

        Futures {
            parent: run.past.live(),
            shared_log: SharedLog::new(&fork),
            own_side: side(true),
            other_side: side(false),
            other: SecondCluster::new(branch, fork.clone(), &run.feed, views),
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
    pub(crate) fn close(mut self, run: &mut Run, out: &mut Vec<Message>) {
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

    /// Returns whether the futures can't go on without a branch.
    pub(crate) fn needs(&self, branch: BranchId) -> bool {
        [self.parent, self.other.branch].contains(&branch)
    }

    /// Adds or removes the change on a side. If another branch becomes live, returns the IDs of the
    /// terminal commands that this ends.
    fn toggle(
        &mut self,
        position: usize,
        run: &mut Run,
        out: &mut Vec<Message>,
    ) -> Option<Vec<u32>> {
        self.shared_log.change()?;
        self.shared_log.extend_from(run.cluster.log(), self.own_side.has_change);
        run.mark_improvised();

        if position == self.own_position {
            self.own_side.has_change ^= true;
            return Some(self.replay_own_side(run));
        }
        self.other_side.has_change ^= true;
        self.restart_other_side(run, out);
        None
    }

    fn use_side(&mut self, position: usize) {
        // Until the change, the clusters are equal, so the run's own can take either place.
        if self.shared_log.change().is_none() && self.step.is_none() {
            self.own_position = position.min(1);
        }
        self.is_using_other = position != self.own_position;
    }

    /// Returns the name of a side's branch, or `None` before the change.
    fn branch_name(&self, side: &Side) -> Option<String> {
        let action = milestones::short(&describe(&self.shared_log.change()?.command));
        Some(if side.has_change { action } else { t!("branch-name-undone", action) })
    }

    /// Starts a live branch at the fork, which fast-forwards to the present. Returns the IDs of the
    /// terminal commands that this ends.
    fn replay_own_side(&mut self, run: &mut Run) -> Vec<u32> {
        let now = run.cluster.now();
        let previous = run.past.live();
        let name = self.branch_name(&self.own_side).unwrap_or_default();

        run.show(self.fork.clone(), VecDeque::new(), self.fork.now());
        let ended = run.fork(self.parent, &name);
        // A switch can bring an earlier replay back, so that needs no branch.
        if previous != self.parent {
            run.forget_branch(previous);
        }

        run.replay =
            self.shared_log.log(self.own_side.has_change).split_off(self.fork.log().len()).into();
        run.fast_forward_to = now;
        self.own_side.requests = RequestCounts::new(&self.fork);
        ended
    }

    fn restart_other_side(&mut self, run: &mut Run, out: &mut Vec<Message>) {
        self.end_other_commands(out);
        self.other.show(self.fork.clone());
        self.other.follow_log(&self.shared_log.log(self.other_side.has_change));
        self.other_side.requests = RequestCounts::new(&self.fork);
        self.is_replaying = true;

        if let Some(state) = run.others.get_mut(&self.other.branch) {
            state.history = state.history.until(self.fork.now());
        }
    }

    fn advance(&mut self, run: &mut Run, out: &mut Vec<Message>, clock: &dyn Fn() -> f64) {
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
        let is_there = self.run_other_side(now, clock);

        let mut unused = History::default();
        let state = run.others.get_mut(&self.other.branch);
        self.other.drain(state.map_or(&mut unused, |state| &mut state.history));
        if self.is_replaying || run.is_fast_forwarding() {
            self.other.views.discard_pending();
        }
        self.is_replaying &= !is_there;
        self.send_other_output(run, out);
    }

    /// Runs the other side for one time slice. Returns true once it has reached `until`.
    fn run_other_side(&mut self, until: Instant, clock: &dyn Fn() -> f64) -> bool {
        let SecondCluster { cluster, left, .. } = &mut self.other;
        let is_behind = step_for_slice(clock(), SLICE_MS, clock, &mut || {
            let has_stepped = history::skip(cluster, left, until);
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

    fn send_other_output(&mut self, run: &mut Run, out: &mut Vec<Message>) {
        let cluster = &mut self.other.cluster;
        cluster.take_edits();

        for output in cluster.take_printed() {
            if let Some(state) = run.others.get_mut(&self.other.branch) {
                state.outputs.add(&output);
            }
            if let Some(id) = self.other_commands.get(&output.session) {
                out.push(terminal::printed(cluster, *id, &output));
            }
            if output.done.is_some() {
                self.other_commands.remove(&output.session);
            }
        }
    }

    fn end_other_commands(&mut self, out: &mut Vec<Message>) {
        out.extend(std::mem::take(&mut self.other_commands).into_values().map(terminal::ended));
    }
}
