//! The change log since the last compaction, stored in copy-on-write blocks.
//!
//! Upstream: `server/storage/mvcc/key_index.go` in etcd.

use crate::Event;
use std::collections::VecDeque;
use std::sync::Arc;

/// The changes since the last compaction, numbered sequentially from 1.
#[derive(Clone, Debug)]
pub(crate) struct History<V> {
    blocks: VecDeque<Arc<Vec<Record<V>>>>,
    /// The number of the first record of the first block.
    first: u64,
    /// The oldest record that is not compacted.
    oldest: u64,
    /// The number of the next record.
    next: u64,
}

/// A change, with the number of the previous change to the same key (0 if there is none).
#[derive(Clone, Debug)]
pub(crate) struct Record<V> {
    pub event: Event<V>,
    pub older: u64,
}

/// Records per block. Blocks are freed and copied as a whole.
const BLOCK: u64 = 128;

impl<V> Default for History<V> {
    fn default() -> History<V> {
        History { blocks: VecDeque::new(), first: 1, oldest: 1, next: 1 }
    }
}

impl<V: Clone> History<V> {
    pub fn next(&self) -> u64 {
        self.next
    }

    pub fn oldest(&self) -> u64 {
        self.oldest
    }

    pub fn len(&self) -> usize {
        (self.next - self.oldest) as usize
    }

    /// Returns the record with this number, or `None` if it is compacted or the number is 0.
    pub fn get(&self, number: u64) -> Option<&Record<V>> {
        if number < self.oldest {
            return None;
        }
        let index = number - self.first;
        self.blocks.get((index / BLOCK) as usize)?.get((index % BLOCK) as usize)
    }

    pub fn push(&mut self, record: Record<V>) {
        if (self.next - self.first).is_multiple_of(BLOCK) {
            self.blocks.push_back(Arc::new(Vec::with_capacity(BLOCK as usize)));
        }
        let block = self.blocks.back_mut().expect("a block has just been made");
        Arc::make_mut(block).push(record);
        self.next += 1;
    }

    /// Discards the oldest record.
    pub fn forget_oldest(&mut self) {
        assert!(self.oldest < self.next);
        self.oldest += 1;
        if self.oldest - self.first == BLOCK {
            self.blocks.pop_front();
            self.first += BLOCK;
        }
    }

    /// Returns the number of the first record at or after `revision`.
    pub fn since(&self, revision: i64) -> u64 {
        let mut low = self.oldest;
        let mut high = self.next;
        while low < high {
            let middle = low + (high - low) / 2;
            if self.get(middle).is_some_and(|record| record.event.revision < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Iterates over the changes, starting at record `number`.
    pub fn events(&self, number: u64) -> impl Iterator<Item = &Event<V>> {
        (number..self.next).filter_map(|number| self.get(number)).map(|record| &record.event)
    }
}
