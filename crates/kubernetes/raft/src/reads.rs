//! Linearizable reads that don't append to the log (ReadIndex).

use std::collections::VecDeque;

use crate::{Body, Dropped, Id, Raft, Role};

/// The leader's pending read requests.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reads {
    /// Requests in arrival order. When a quorum confirms one, the earlier ones are confirmed too.
    waiting: VecDeque<Read>,
    /// Requests that arrived before the leader committed an entry in its term.
    early: Vec<(Id, u64)>,
}

#[derive(Clone, Debug)]
struct Read {
    from: Id,
    number: u64,
    index: u64,
    heard: Vec<Id>,
}

impl Reads {
    /// Returns the number of the newest pending request, or 0 if there is none.
    pub fn newest(&self) -> u64 {
        self.waiting.back().map_or(0, |read| read.number)
    }
}

/// Maximum number of pending read requests. Further requests are dropped.
const WAITING_MAX: usize = 10_000;

impl Raft {
    pub(crate) fn read_for(&mut self, from: Id, number: u64) -> Result<(), Dropped> {
        match (self.role, self.leader) {
            (Role::Leader, _) if !self.is_established() => {
                if self.reads.early.len() < WAITING_MAX {
                    self.reads.early.push((from, number));
                }
                Ok(())
            }
            (Role::Leader, _) => {
                self.begin_read(from, number);
                Ok(())
            }
            (_, Some(leader)) => {
                self.pass_on(from, leader, Body::AskRead(number));
                Ok(())
            }
            _ => Err(Dropped),
        }
    }

    fn begin_read(&mut self, from: Id, number: u64) {
        let index = self.log.committed;
        if self.config.reads_by_lease || self.majority() == 1 {
            return self.answer_read(from, number, index);
        }
        if self.reads.waiting.len() < WAITING_MAX {
            self.reads.waiting.push_back(Read { from, number, index, heard: vec![self.id] });
            self.heartbeat(number);
        }
    }

    /// Processes the deferred read requests once an entry of this term is committed.
    pub(crate) fn release_reads(&mut self) {
        for (from, number) in std::mem::take(&mut self.reads.early) {
            self.begin_read(from, number);
        }
    }

    /// Records a follower's confirmation that this member was still the leader when the request
    /// arrived.
    pub(crate) fn confirm_reads(&mut self, by: Id, number: u64) {
        let majority = self.majority();
        let reads = &mut self.reads.waiting;
        let Some(place) = reads.iter().position(|read| read.number == number) else { return };
        if !reads[place].heard.contains(&by) {
            reads[place].heard.push(by);
        }
        if reads[place].heard.len() >= majority {
            let done: Vec<Read> = reads.drain(..=place).collect();
            done.into_iter().for_each(|read| self.answer_read(read.from, read.number, read.index));
        }
    }

    fn answer_read(&mut self, from: Id, number: u64, index: u64) {
        match from == self.id {
            true => self.answer(number, index),
            false => self.send(from, Body::Read { number, index }),
        }
    }
}
