//! Detects when the cluster is idle, so that the members' clocks can be paused.

use raft::{Id, Raft};

use super::{Members, Process};

impl Members {
    /// Returns `true` if only external input can change the cluster's observable state.
    ///
    /// A side with a quorum is idle once all members follow a leader and are fully caught up. A
    /// side without one is idle once no member recognizes a leader: candidates may keep
    /// campaigning, but can't win.
    pub(super) fn is_at_rest(&self) -> bool {
        [false, true].into_iter().all(|side| {
            let is_on_side = |member: &super::Member| member.cut == side;
            let rafts = self.members.iter().filter(|member| is_on_side(member));
            let rafts: Vec<&Raft> = rafts
                .filter_map(|member| match &member.process {
                    Process::Runs(raft) => Some(&**raft),
                    Process::Stopped(_) => None,
                })
                .collect();

            match rafts.len() > self.members.len() / 2 {
                true => rafts.iter().any(|raft| is_followed(raft, &rafts)),
                false => rafts.iter().all(|raft| raft.leader().is_none()),
            }
        })
    }
}

/// Returns `true` if all members follow `leader` and are fully caught up.
fn is_followed(leader: &Raft, members: &[&Raft]) -> bool {
    let id: Id = leader.id();
    let follows = |raft: &&Raft| raft.id() == id || leader.has_told_all(raft.id());
    leader.is_established()
        && !leader.is_handing_over()
        && members.iter().all(|raft| raft.leader() == Some(id) && raft.term() == leader.term())
        && members.iter().all(follows)
}
