//! Time travel commands: viewing history, forking, switching branches, undo and redo.
//!
//! In a historical view, a read-only command runs on a throwaway copy. A command that changes
//! something, if only a file or a shell variable, forks a new branch there. The previous branch is kept.

use std::collections::VecDeque;

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command as Input};
use history::BranchId;
use i18n::t;
use protocol::{Clock, Command, Message, TimeCommand, TimeMessage};
use viewmodel::reference;

use crate::Host;
use crate::actions::{UserAction, describe};
use crate::feed::instant;
use crate::history_view::{HistoryView, SeekPurpose, SeekTask};
use crate::host::{Displayed, input};
use crate::milestones;
use crate::run::Run;
use crate::sliced_seek::SlicedSeek;
use crate::timer_lookahead::{TimerLookahead, TimerSearch};

/// How much virtual time a read-only command may take in a historical view.
const ASK_MAX: Duration = Duration::secs(5);

impl Host {
    /// Handles a time travel command.
    pub(crate) fn time(&mut self, command: TimeCommand, wall: f64) {
        if self.load_branch_for(&command) {
            return;
        }

        // Returning to the present cancels a slow undo.
        let task = self.state.displayed.seek();
        let cancels = command == TimeCommand::Now && task.is_some_and(|task| task.is_slow(wall));
        if !matches!(command, TimeCommand::Keep | TimeCommand::Annotate { .. }) && !cancels {
            self.end_undo(wall);
        }

        match command {
            TimeCommand::Go { branch, at } => self.seek_to(branch.map(BranchId), instant(at), wall),
            TimeCommand::Walk(by) => {
                let from = self.seek_target().map(|(_, at)| Instant(at.0.saturating_add(by)));
                from.into_iter().for_each(|at| self.seek_to(None, at, wall));
            }
            TimeCommand::Compare(with) => self.compare(with.map(BranchId), wall),
            TimeCommand::Futures(command) => self.futures(command, wall),
            TimeCommand::Who { key, value } => {
                let Some(run) = &self.run else { return };
                match run.explain_value(self.shown_branch(), key, &value) {
                    Ok(written) => self.out.push(Message::Time(TimeMessage::Written(written))),
                    Err(reason) => self.notice(&reason),
                }
            }
            TimeCommand::TimeRange(range) => {
                self.show_time_range(range.map(|(from, to)| instant(from)..instant(to)), wall);
            }
            TimeCommand::Event { back, about } => self.go_to_event(back, about.as_deref(), wall),
            TimeCommand::Now => {
                self.return_to_present(wall);
                self.resume_after_stepping(wall);
            }
            TimeCommand::Timer => self.skip_to_timer(wall),
            TimeCommand::Switch(to) => self.switch(BranchId(to), wall),
            TimeCommand::Rename { branch, name } => {
                let name = milestones::short(&name);
                if let Some(run) = self.run.as_mut().filter(|_| !name.is_empty()) {
                    run.past.rename(BranchId(branch), &name);
                }
                self.send_branches();
            }
            TimeCommand::Delete(branch) => self.delete_branch(BranchId(branch), wall),
            TimeCommand::Undo => self.undo(wall),
            TimeCommand::Redo => match self.run.as_mut().and_then(|run| run.undone.pop()) {
                Some(to) => self.switch(to, wall),
                None => self.notice(t!("notice-nothing-to-redo")),
            },
            TimeCommand::Keep => self.keep(),
            TimeCommand::Annotate { run, annotations, .. } => self.annotate(run, annotations),
        }
    }

    /// Returns the displayed branch.
    pub(crate) fn shown_branch(&self) -> BranchId {
        let live = self.run.as_ref().map_or(BranchId(0), |run| run.past.live());
        self.state.displayed.past().map_or(live, |history_view| history_view.of)
    }

    /// Handles playback reaching the end of the displayed branch.
    pub(crate) fn caught_up(&mut self, wall: f64) {
        let (Some(run), Some(history_view)) = (&self.run, self.state.displayed.past()) else {
            return;
        };
        if history_view.of == run.past.live() {
            return self.return_to_present(wall);
        }
        self.state.playback.play(false, wall, run.cluster.now());
        self.request_refresh();
    }

    /// Seeks to the next write, or the previous one if `back`. With `about`, only writes to that
    /// object count.
    pub(crate) fn go_to_event(&mut self, back: bool, about: Option<&str>, wall: f64) {
        let Some(run) = &self.run else { return };
        if !back && self.state.displayed.past().is_none() {
            return self.clock(Clock::Step, wall);
        }

        let Some((of, now)) = self.seek_target() else { return };
        let Some(newest) = run.newest(of) else { return };
        let about = about.and_then(reference);
        let counts = |write: &&WriteRecord| match &about {
            Some((kind, key)) => write.kind == *kind && write.key == *key,
            None => !milestones::is_routine(write),
        };
        let to = {
            let mut times = newest.server().writes().filter(counts).map(|write| write.time);
            match back {
                true => times.find(|at| *at < now),
                false => times.take_while(|at| *at > now).last().or(Some(newest.now())),
            }
        };

        match to.filter(|at| *at >= run.begun) {
            Some(at) => self.seek_to(Some(of), at, wall),
            None => self.notice(t!("notice-no-earlier-change")),
        }
    }

    /// Tries a command on the historical cluster, and returns true if it was read-only and has
    /// completed. Otherwise, the caller must run it on the live cluster, which is a new branch if
    /// the command changes something.
    pub(crate) fn try_read_only(&mut self, command: &Command, wall: f64) -> bool {
        self.finish_seek(wall);
        let Some(input) = input(command) else {
            self.return_to_present(wall);
            return false;
        };

        let (Some(run), Some(history_view)) = (&mut self.run, self.state.displayed.past()) else {
            return false;
        };
        let (kept, of) = (run.cluster.clone(), history_view.of);
        if !matches!(input, Input::Fault(_)) {
            let message_count = self.out.len();
            run.end_early_commands();
            let before = run.cluster.clone();
            self.act(command.clone());
            let wrote = self.run_to_exit(&before);
            let Some(run) = &mut self.run else { return false };
            let is_line = matches!(input, Input::Terminal(_));
            let trial = std::mem::replace(&mut run.cluster, kept);
            let has_changed = wrote || is_line && trial.has_local_changes(before);

            run.running_commands.clear();
            if !has_changed {
                return true;
            }
            self.out.truncate(message_count);
        }
        self.fork(of, &milestones::short(&describe(&input)), wall);
        false
    }

    /// Runs the pending commands on the throwaway copy until they exit, and sends their output.
    /// Returns true if they wrote to the API server or to etcd.
    fn run_to_exit(&mut self, before: &Cluster) -> bool {
        let Some(mut context) = self.context() else { return false };
        let until = before.now() + ASK_MAX;
        while !context.run.running_commands.is_empty() && context.run.cluster.step_before(until) {
            context.printed();
        }

        // Interrupt commands such as watches, which would never exit while the clock is paused.
        let waiting: Vec<usize> = context.run.running_commands.keys().copied().collect();
        waiting.into_iter().for_each(|id| context.run.cluster.command(Input::Interrupt(id)));
        context.printed();

        let (revision, number) = (before.server().revision(), before.log().len() as u32 + 1);
        let mut fresh = context.run.cluster.server().writes().take_while(|w| w.revision > revision);
        // Drafts that the command needs come before it in the log.
        fresh.any(|write| matches!(write.cause.trigger, Trigger::Command(at) if at >= number))
            || context.run.cluster.etcdctl_writes() > before.etcdctl_writes()
    }

    /// Starts a new live branch from the displayed point in the history of branch `of`.
    pub(crate) fn fork(&mut self, of: BranchId, name: &str, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let ended = run.fork(of, name);
        self.close_beside();
        self.announce_branch_change(ended, wall);
    }

    /// Makes branch `to` live, resuming where it was suspended.
    fn switch(&mut self, to: BranchId, wall: f64) {
        self.return_to_present(wall);
        self.close_beside();
        if let Some(ended) = self.run.as_mut().and_then(|run| run.switch(to)) {
            self.announce_branch_change(ended, wall);
        }
    }

    /// Deletes a branch, after closing whatever shows or needs it.
    fn delete_branch(&mut self, id: BranchId, wall: f64) {
        self.return_to_present(wall);
        let futures = self.run.as_ref().and_then(|run| run.beside.futures());
        if futures.is_some_and(|futures| futures.needs(id)) {
            self.close_beside();
        }

        if let Some(run) = &mut self.run {
            run.forget_branch(id);
        }
        self.send_branches();
    }

    /// Updates the page after another branch became live, and ends the terminal commands in
    /// `ended`.
    pub(crate) fn announce_branch_change(&mut self, ended: Vec<u32>, wall: f64) {
        self.return_to_present(wall);
        self.release_decision();
        let Some(run) = &self.run else { return };
        self.state.playback.play(self.state.playback.playing(), wall, run.cluster.now());

        self.boots += 1;
        (self.state.lesson, self.state.lesson_due, self.state.inspection) = (None, None, None);

        self.out.extend(ended.into_iter().map(crate::terminal::ended));
        if let Some(mut context) = self.context() {
            context.send_prompt();
        }
        self.send_branches();
        self.request_refresh();
    }

    /// Starts a seek to just before the last user action, to fork there.
    fn undo(&mut self, wall: f64) {
        self.return_to_present(wall);
        let Some(run) = self.run.as_ref().filter(|run| !run.is_fast_forwarding()) else { return };

        let last = run.branch_state.actions.last().cloned();
        if last.as_ref().is_some_and(|action| !run.can_seek_before(action)) {
            return self.notice(t!("notice-action-out-of-reach"));
        }
        let Some((action, seek)) = last.and_then(|action| {
            let seek = run.seek_before(action.number)?;
            Some((action, seek))
        }) else {
            return self.notice(t!("notice-nothing-to-undo"));
        };

        let (of, to, played) = (run.past.live(), action.at, self.state.playback.playing());
        self.state.playback.play(false, wall, run.cluster.now());
        let task =
            Some(SeekTask::new((of, to), SeekPurpose::Undo(action), SlicedSeek::new(seek), wall));
        self.display(Displayed::Past(Box::new(HistoryView { of, played, task })), wall);
    }

    /// Finishes an undo in progress before another command runs.
    fn end_undo(&mut self, wall: f64) {
        let task = self.state.displayed.seek();
        if task.is_some_and(SeekTask::undoes) {
            self.finish_seek(wall);
        }
    }

    /// Forks a branch without the undone action. `then` is the result of the seek to just before
    /// it.
    pub(crate) fn finish_undo(&mut self, action: &UserAction, then: Cluster, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let (left, then) = (run.past.live(), run.just_before(action.number, then));
        let end = then.now();
        run.show(then, VecDeque::new(), end);
        run.undone.push(left);
        let action = milestones::short(&action.text());
        self.fork(left, &t!("branch-name-undone", action), wall);
        self.notice(&t!("notice-undone", action));
    }

    /// Starts searching for the next timer.
    fn skip_to_timer(&mut self, wall: f64) {
        self.return_to_present(wall);
        let Some(run) = self.run.as_ref().filter(|run| !run.is_fast_forwarding()) else { return };
        self.state.timer_lookahead = Some(TimerLookahead::new(&run.cluster));
    }

    /// Continues the search for one time slice, and returns true while it is unfinished. On
    /// success, the live cluster fast-forwards to the timer.
    pub(crate) fn advance_timer_lookahead(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let (Some(run), Some(lookahead)) = (&mut self.run, &mut self.state.timer_lookahead) else {
            return false;
        };
        match lookahead.advance(clock) {
            TimerSearch::Unfinished => {
                if let Some(searched) = lookahead.due_report() {
                    let text =
                        t!("notice-timer-search", searched = scenario::format_span(searched));
                    self.out.push(Message::Notice { text });
                }
                return true;
            }
            TimerSearch::Found(at) => run.fast_forward_to = at,
            TimerSearch::NotFound => {
                self.out.push(Message::Notice { text: t!("notice-no-timer").into() });
            }
        }

        self.state.timer_lookahead = None;
        self.state.playback.anchor(clock(), run.cluster.now());
        false
    }

    /// Sends all branches and their timeline markers to the page.
    pub(crate) fn send_branches(&mut self) {
        self.state.branches_revision = self.state.branches_revision.wrapping_add(1);
        self.out.extend(self.run.as_ref().map(Run::branches));
    }
}
