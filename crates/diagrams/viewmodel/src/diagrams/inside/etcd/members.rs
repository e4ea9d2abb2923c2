//! The members of an etcd cluster, and their part in the shown write.

use cluster::decisions::{Decision, EtcdWrite, Vote};
use cluster::{Cluster, MemberState};
use i18n::t;
use protocol::model::inside::etcd::{Member, Part, QUORUM, Quorum};
use protocol::{Answer, Fault, Handle, HandleKind, Item, Kind, StatusIcon};

use super::{model, report_of};
use crate::diagrams::inside::Inside;
use crate::diagrams::{marked, says};
use crate::item::{component_key, fact, plain, state};

/// The members as they are drawn.
pub struct Raft {
    /// The members at the shown write, or else at the displayed time.
    votes: Vec<Vote>,
    /// Whether `votes` are those of a committed write.
    is_commit: bool,
    /// The members at the displayed time, which the switches change.
    present: Vec<MemberState>,
}

/// Returns whether the API server can reach a majority of the members.
pub fn has_quorum(cluster: &Cluster) -> bool {
    let members = cluster.etcd_members();
    members.is_empty() || 2 * members.iter().filter(|it| is_reachable(it)).count() > members.len()
}

/// Returns whether a member has stopped, started, been partitioned or been elected since a write.
pub fn is_outdated(cluster: &Cluster, decision: &Decision) -> bool {
    report_of(decision).is_some_and(|write| differ(&write.members, &cluster.etcd_members()))
}

fn differ(votes: &[Vote], present: &[MemberState]) -> bool {
    votes.iter().zip(present).any(|(Vote { member: then, .. }, now)| {
        then.running != now.running || then.cut != now.cut || then.leads != now.leads
    })
}

fn is_reachable(member: &MemberState) -> bool {
    member.running && !member.cut
}

impl Raft {
    /// Returns the members, or `None` if there is only one.
    pub fn of(inside: &Inside<'_>, write: Option<&EtcdWrite>) -> Option<Raft> {
        let present = inside.cluster.etcd_members();
        if present.is_empty() {
            return None;
        }

        let write = write.filter(|write| {
            !write.members.is_empty()
                && (inside.pinned.is_some() || !differ(&write.members, &present))
        });
        let without_votes = present.iter().map(|&member| Vote { member, has_stored: false });
        let votes = write.map_or_else(|| without_votes.collect(), |write| write.members.clone());
        Some(Raft { votes, is_commit: write.is_some_and(|write| write.result.is_ok()), present })
    }

    fn reachable(&self) -> usize {
        self.votes.iter().filter(|vote| is_reachable(&vote.member)).count()
    }

    fn stored(&self) -> usize {
        self.votes.iter().filter(|vote| vote.has_stored).count()
    }

    fn has_leader(&self) -> bool {
        self.votes.iter().any(|vote| vote.member.leads && is_reachable(&vote.member))
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.votes.len()
    }

    /// Returns the summary of members that can't commit a write, or that didn't commit the shown
    /// one.
    pub fn problem(&self, write: Option<&EtcdWrite>) -> Option<Answer> {
        if self.is_commit {
            return None;
        }

        let count = self.reachable();
        let total = self.votes.len();
        let has_failed = write.is_some_and(|write| write.result.is_err());
        if has_failed {
            Some(marked(StatusIcon::Failed, t!("summary-etcd-failed", count, total)))
        } else if !self.is_majority(count) {
            Some(marked(StatusIcon::Failed, t!("summary-etcd-no-quorum", count, total)))
        } else if !self.has_leader() {
            Some(marked(StatusIcon::Pending, t!("summary-etcd-election")))
        } else {
            None
        }
    }

    /// Returns the summary of a stored write.
    pub fn summary(&self, revision: i64) -> Answer {
        let total = self.votes.len();
        let needed = total / 2 + 1;
        says(if !self.is_commit {
            t!("summary-etcd-quorum", count = self.reachable(), total)
        } else if self.stored() > needed {
            t!("summary-etcd-exceeded", revision, count = self.stored(), needed)
        } else {
            t!("summary-etcd-committed", revision, count = self.stored(), total)
        })
    }

    /// Returns the items of the members and of their count.
    pub fn items(&self) -> Vec<Item> {
        let members = self.votes.iter().zip(&self.present);
        let mut items: Vec<Item> =
            members.map(|(vote, present)| self.member(vote, present)).collect();

        let count = if self.is_commit { self.stored() } else { self.reachable() };
        let is_met = self.is_majority(count);
        let label = t!("etcd-count", count, total = self.votes.len());
        let counted =
            if self.is_commit { t!("etcd-fact-stored") } else { t!("etcd-fact-reachable") };
        items.push(Item {
            state: if is_met {
                state(StatusIcon::Ready, t!("etcd-is-quorum"))
            } else {
                state(StatusIcon::Failed, t!("etcd-no-quorum"))
            },
            facts: vec![fact(counted, &label)],
            model: model(Part::Quorum(Quorum { count: count as u8, is_met })),
            ..plain(QUORUM, Kind::Object, &label)
        });
        items
    }

    fn member(&self, vote: &Vote, present: &MemberState) -> Item {
        let MemberState { id, running, cut, leads, term, .. } = vote.member;
        let name = format!("etcd-{id}");
        let key = component_key(&name, "");

        let state = match vote.member {
            MemberState { running: false, .. } => state(StatusIcon::Off, t!("etcd-unplugged")),
            MemberState { cut: true, leads: true, .. } => {
                state(StatusIcon::NotReady, t!("etcd-partitioned-leader"))
            }
            MemberState { cut: true, .. } => state(StatusIcon::NotReady, t!("etcd-partitioned")),
            MemberState { leads: true, .. } => state(StatusIcon::Ready, t!("etcd-leader")),
            _ if self.has_leader() => state(StatusIcon::Ready, t!("etcd-follower")),
            _ => state(StatusIcon::NotReady, t!("etcd-no-leader")),
        };
        let stored = if !self.is_commit {
            t!("etcd-vote-unknown")
        } else if vote.has_stored {
            t!("etcd-vote-stored")
        } else {
            t!("etcd-vote-missing")
        };
        let switch = if present.running {
            Handle::fault(HandleKind::Power, t!("handle-unplug", name), Fault::Unplug(key.clone()))
        } else {
            Handle::fault(HandleKind::Power, t!("handle-plug", name), Fault::Plug(key.clone()))
        };

        let member = Member {
            is_running: running,
            is_partitioned: cut,
            is_leader: leads && running,
            has_stored: vote.has_stored,
        };
        Item {
            state,
            facts: vec![
                fact(t!("etcd-fact-vote"), stored),
                fact(t!("etcd-fact-term"), term.to_string()),
            ],
            handles: vec![switch],
            model: model(Part::Member(member)),
            ..plain(&key, Kind::Etcd, &name)
        }
    }
}
