//! Forks, switches, loads and deletes branches, and undoes an action by forking before it.

use std::collections::VecDeque;

use cluster::{Cluster, Command as Input};
use history::BranchId;
use i18n::t;
use protocol::TimeCommand;

use super::TimelineContext;
use super::seek::{SeekPurpose, SeekTask, Target};
use crate::observe::actions::{UserAction, describe, short};
use crate::run::{SlicedSeek, StartError};

impl TimelineContext<'_> {
    /// Starts loading the branch that a command needs. Returns whether the command has to wait for that.
    pub fn load_branch_for(&mut self, command: &TimeCommand) -> Result<bool, StartError> {
        let needed = match command {
            TimeCommand::Go { branch, .. } | TimeCommand::Compare(branch) => branch.map(BranchId),
            TimeCommand::Switch(branch) => Some(BranchId(*branch)),
            TimeCommand::Redo => self.run.undone().last().copied(),
            _ => None,
        };
        needed.map_or(Ok(false), |id| self.run.start_loading(id))
    }

    /// Loads a branch for one time slice. Returns whether there was one.
    pub(super) fn advance_loading(&mut self, clock: &dyn Fn() -> f64) -> bool {
        if !self.run.is_loading() {
            return false;
        }

        self.out.request_frame();
        self.run.advance_loading(clock, self.out);
        if !self.run.is_loading() {
            self.wall = clock();
            self.anchor();
        }
        true
    }

    /// Starts a live branch at the displayed point in history, for an input that changes something.
    pub fn fork_for(&mut self, input: &Input) {
        self.fork(self.timeline.shown_branch(self.run), &short(&describe(input)));
    }

    /// Starts a new live branch from the displayed point in the history of `parent`.
    pub(super) fn fork(&mut self, parent: BranchId, name: &str) {
        self.run.fork(parent, name);
        self.run.close_beside(self.out);
        self.enter_new_branch();
    }

    /// Makes branch `to` live, resuming where it was suspended.
    pub(super) fn switch(&mut self, to: BranchId) {
        self.return_to_present();
        self.run.close_beside(self.out);
        if self.run.switch(to) {
            self.enter_new_branch();
        }
    }

    /// Displays the branch that has just become live.
    pub(super) fn enter_new_branch(&mut self) {
        self.return_to_present();
        self.run.release_decision();
        self.play(self.timeline.is_playing());
        self.run.send_branches(self.out);
        self.out.request_refresh();
    }

    pub(super) fn rename_branch(&mut self, id: BranchId, name: &str) {
        let name = short(name);
        if !name.is_empty() {
            self.run.rename_branch(id, &name);
        }
        self.run.send_branches(self.out);
    }

    /// Deletes a branch, after closing whatever shows or needs it.
    pub(super) fn delete_branch(&mut self, id: BranchId) {
        self.return_to_present();
        if self.run.futures().is_some_and(|futures| futures.needs(id)) {
            self.run.close_beside(self.out);
        }
        self.run.forget_branch(id);
        self.run.send_branches(self.out);
    }

    /// Starts a seek to just before the last user action, to fork there.
    pub(super) fn undo(&mut self) {
        self.return_to_present();
        if self.run.is_fast_forwarding() {
            return;
        }

        let Some(action) = self.run.actions().last().cloned() else {
            return self.out.notice(t!("notice-nothing-to-undo"));
        };
        if !self.run.can_seek_before(&action) {
            return self.out.notice(t!("notice-action-out-of-reach"));
        }
        let Some(seek) = self.run.seek_before(action.number) else {
            return self.out.notice(t!("notice-nothing-to-undo"));
        };

        let target = Target { branch: self.run.past().live(), at: action.at };
        let task =
            SeekTask::new(target, SeekPurpose::Undo(action), SlicedSeek::new(seek), self.wall);
        self.open_history(Some(task));
    }

    pub(super) fn redo(&mut self) {
        match self.run.pop_undone() {
            Some(to) => self.switch(to),
            None => self.out.notice(t!("notice-nothing-to-redo")),
        }
    }

    /// Finishes an undo in progress before another command runs.
    pub fn finish_undo(&mut self) {
        if self.timeline.seek().is_some_and(SeekTask::undoes) {
            self.finish_seek();
        }
    }

    /// Forks a branch without an undone action. `cluster` is the result of the seek to just before it.
    pub(super) fn fork_without(&mut self, action: &UserAction, cluster: Cluster) {
        let previous = self.run.past().live();
        self.show_just_before(action.number, cluster);
        self.run.push_undone(previous);

        let action = short(&action.text());
        self.fork(previous, &t!("branch-name-undone", action));
        self.out.notice(t!("notice-undone", action));
    }

    /// Displays the live branch as it was before command `number`. `cluster` is the result of the seek there.
    pub(super) fn show_just_before(&mut self, number: u32, cluster: Cluster) {
        let cluster = self.run.just_before(number, cluster);
        let end = cluster.now();
        self.run.show_copy(cluster, VecDeque::new(), end);
    }
}
