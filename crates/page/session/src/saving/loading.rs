//! Replays a saved branch when a command first needs it, and unloads old branches to bound memory.

use history::BranchId;
use i18n::t;
use protocol::{Command, Message, TimeCommand};

use crate::Host;
use crate::branch::BranchState;
use crate::host::{Beside, Displayed};
use crate::run::Run;

/// How many branches keep their clusters in memory.
const LOADED_MAX: usize = 16;

/// A branch that opens out of sight, as a link to it would.
pub(crate) struct LoadingBranch {
    id: BranchId,
    replay: Run,
}

impl LoadingBranch {
    /// Returns the progress, from 0 to 1.
    pub(crate) fn progress(&self) -> f64 {
        history::progress(self.replay.begun, self.replay.cluster.now(), self.replay.fast_forward_to)
    }

    /// Replays for one time slice. Returns true while it is unfinished.
    fn advance(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let replay = &mut self.replay;
        let is_behind = replay.run_for_slice(replay.fast_forward_to, clock(), clock);
        if !is_behind {
            replay.cluster.run_until(replay.fast_forward_to);
        }

        replay.drain();
        replay.views.discard_pending();
        for output in replay.cluster.take_printed() {
            replay.branch_state.outputs.add(&output);
        }
        replay.cluster.take_edits();
        replay.keep();
        is_behind
    }
}

impl Host {
    /// Returns whether `command` needs an unloaded branch. If so, it waits until that has loaded.
    pub(crate) fn load_branch_for(&mut self, command: &TimeCommand) -> bool {
        let Some(run) = &mut self.run else { return false };
        let needed = match command {
            TimeCommand::Go { branch, .. } | TimeCommand::Compare(branch) => branch.map(BranchId),
            TimeCommand::Switch(branch) => Some(BranchId(*branch)),
            TimeCommand::Redo => run.undone.last().copied(),
            _ => None,
        };
        let Some(id) = needed.filter(|id| run.newest(*id).is_none()) else { return false };
        let Some(log) = run.branch_log(id) else { return false };

        let share = log.to_share(run.origin.clone());
        match Run::long_share(&share) {
            Ok(mut replay) => {
                if share.step.is_none() {
                    replay.branch_state.session = None;
                }
                run.loading = Some(Box::new(LoadingBranch { id, replay }));
                self.waiting.push_front(Command::Time(command.clone()));
            }
            Err(reason) => self.notice(&reason),
        }
        true
    }

    /// Loads a branch for one time slice. Returns whether there was one.
    pub(crate) fn advance_loading(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(run) = self.run.as_mut().filter(|run| run.loading.is_some()) else { return false };
        self.frames.request();
        let Some(loaded) = run.loading.take_if(|loading| !loading.advance(clock)) else {
            return true;
        };

        let LoadingBranch { id, mut replay } = *loaded;
        for message in replay.finish_opening() {
            if let Message::Repeated { same: Some(false), differences, .. } = message {
                let text = t!("notice-branch-different", differences = differences.join(" "));
                self.out.push(Message::Notice { text });
            }
        }
        replay.restore_progress();
        run.load_branch(id, replay);

        self.state.playback.anchor(clock(), run.cluster.now());
        true
    }

    /// Reduces the oldest branches to their logs, while only the live one is in use.
    pub(crate) fn unload_surplus_branches(&mut self) {
        let Some(run) = &mut self.run else { return };
        if !matches!((&self.state.displayed, &run.beside), (Displayed::Live, Beside::None)) {
            return;
        }

        let loaded = run.others.keys().rev().filter(|id| run.newest(**id).is_some());
        let surplus: Vec<BranchId> = loaded.skip(LOADED_MAX - 1).copied().collect();
        for id in surplus {
            if let Some(log) = run.branch_log(id).cloned() {
                run.others.insert(id, BranchState::unloaded(log));
                run.past.unload(id);
            }
        }
    }
}
