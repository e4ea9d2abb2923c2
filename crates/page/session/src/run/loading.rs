//! Replays a saved branch out of sight, as a link to it would open.

use history::BranchId;
use i18n::t;
use protocol::Message;
use scenario::Share;

use super::{Run, StartError};
use crate::outbox::Outbox;

/// A branch that is being replayed.
pub(super) struct LoadingBranch {
    id: BranchId,
    replay: Run,
}

impl LoadingBranch {
    pub fn new(id: BranchId, share: &Share) -> Result<LoadingBranch, StartError> {
        let mut replay = Run::from_long_share(share)?;
        if share.step.is_none() {
            replay.branch_state.session = None;
        }
        Ok(LoadingBranch { id, replay })
    }

    /// Returns the progress, from 0 to 1.
    pub(crate) fn progress(&self) -> f64 {
        history::progress(self.replay.begun, self.replay.cluster.now(), self.replay.fast_forward_to)
    }

    /// Replays for one time slice. Returns true while it is unfinished.
    pub fn advance(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let replay = &mut self.replay;
        let is_behind = replay.run_for_slice(replay.fast_forward_to, clock(), clock, &|_| false);
        if !is_behind {
            replay.cluster.run_until(replay.fast_forward_to);
        }

        replay.drain();
        replay.views.discard_pending();
        for output in replay.cluster.take_printed() {
            replay.branch_state.outputs.add(&output);
        }
        replay.cluster.take_edits();
        replay.take_checkpoint();
        is_behind
    }

    /// Gives the finished branch to `run`, and tells the user if it has turned out differently.
    pub fn finish(self, run: &mut Run, out: &mut Outbox) {
        let LoadingBranch { id, mut replay } = self;
        for message in replay.finish_opening() {
            if let Message::Repeated { same: Some(false), differences, .. } = message {
                out.notice(t!("notice-branch-different", differences = differences.join(" ")));
            }
        }
        replay.restore_progress();
        run.load_branch(id, replay);
    }
}
