//! A log of writes that records which request created each revision, and why.

use std::collections::VecDeque;
use std::sync::Arc;

use api::KindInfo;
use api::object::Key;
use api::wire::{Cause, Trigger};
use base::Instant;

/// The record of one write.
#[derive(Clone, Debug)]
pub struct WriteRecord {
    /// The store's revision after the write.
    pub revision: i64,
    /// The key of the written object.
    pub key: Key,
    /// The object's kind.
    pub kind: &'static KindInfo,
    /// `create`, `update`, `status`, `patch`, `delete` …
    pub verb: &'static str,
    /// The actor that made the write, and its trigger.
    pub cause: Cause,
    /// The time of the write.
    pub time: Instant,
}

impl WriteRecord {
    /// Returns whether the write came from restoring etcd, whose only other writes are expirations.
    pub fn is_restore(&self) -> bool {
        self.cause.trigger == Trigger::Timer && self.cause.actor == "etcd" && self.verb != "expire"
    }
}

/// The most recent writes, in revision order. Clones share all full blocks.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    blocks: VecDeque<Arc<Vec<WriteRecord>>>,
}

const BLOCK_LEN: usize = 1_024;
const BLOCKS_MAX: usize = 256;
/// The most writes that a [`Ledger`] keeps.
pub const WRITES_MAX: usize = BLOCK_LEN * BLOCKS_MAX;

impl Ledger {
    /// Appends a write, which must be newer than all earlier ones.
    pub fn record(&mut self, record: WriteRecord) {
        if self.blocks.back().is_none_or(|block| block.len() >= BLOCK_LEN) {
            if self.blocks.len() == BLOCKS_MAX {
                self.blocks.pop_front();
            }
            self.blocks.push_back(Arc::new(Vec::with_capacity(BLOCK_LEN)));
        }
        let block = self.blocks.back_mut().expect("pushed above");
        Arc::make_mut(block).push(record);
    }

    /// Returns the write that created `revision`, or `None` if it is no longer retained.
    pub fn at(&self, revision: i64) -> Option<&WriteRecord> {
        // Every write is looked up right after it's recorded.
        let newest = self.blocks.back()?.last()?;
        if newest.revision == revision {
            return Some(newest);
        }

        let block = self
            .blocks
            .partition_point(|block| block.last().is_some_and(|last| last.revision < revision));
        let block = self.blocks.get(block)?;
        let at = block.binary_search_by_key(&revision, |record| record.revision).ok()?;
        Some(&block[at])
    }

    /// Iterates over the writes, newest first.
    pub fn newest(&self) -> impl Iterator<Item = &WriteRecord> {
        self.blocks.iter().rev().flat_map(|block| block.iter().rev())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_each_write_by_its_revision_and_forgets_the_oldest() {
        let mut ledger = Ledger::default();
        let kind = api::KINDS[0];
        let last = 3 * WRITES_MAX as i64;
        for revision in (3..=last).step_by(3) {
            let key = Key::new("ns", format!("n{revision}"));
            let (verb, cause, time) = ("create", Cause::default(), Instant::START);
            ledger.record(WriteRecord { revision, key, kind, verb, cause, time });
        }
        assert_eq!(ledger.at(last).map(|r| r.key.name.as_str()), Some(&*format!("n{last}")));
        assert!(ledger.at(last - 1).is_none());
        assert_eq!(ledger.at(3).map(|r| r.revision), Some(3));
        let key = Key::new("ns", "more");
        let (verb, cause, time) = ("create", Cause::default(), Instant::START);
        ledger.record(WriteRecord { revision: last + 1, key, kind, verb, cause, time });
        assert!(ledger.at(3).is_none());
        assert!(ledger.at(last + 1).is_some());
    }
}
