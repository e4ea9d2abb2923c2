//! The work queue: client-go's rate-limited, delaying queue in deterministic order.
//!
//! Upstream: `staging/src/k8s.io/client-go/util/workqueue/queue.go` and
//! `staging/src/k8s.io/client-go/util/workqueue/delaying_queue.go`.
//!
//! Known deviations:
//! - The shared bucket of 10 retries per second is absent; only the per-item backoff is kept.

use std::collections::VecDeque;
use std::hash::Hash;

use base::{BTreeSet, Duration, HashMap, HashSet, Instant};

/// A deduplicating work queue. An item is never processed by two workers at once.
#[derive(Clone, Debug)]
pub struct WorkQueue<T> {
    ready: VecDeque<T>,
    dirty: HashSet<T>,
    processing: HashSet<T>,
    waiting: BTreeSet<(Instant, u64, T)>,
    due: HashMap<T, (Instant, u64)>,
    failures: HashMap<T, u32>,
    sequence: u64,
    backoff: (Duration, Duration),
}

impl<T> Default for WorkQueue<T> {
    /// Creates a queue whose retry backoff doubles from 5 ms up to 1,000 s.
    fn default() -> WorkQueue<T> {
        WorkQueue::new((Duration::millis(5), Duration::secs(1_000)))
    }
}

impl<T> WorkQueue<T> {
    /// Creates a queue with the given initial and maximum retry backoff.
    pub fn new(backoff: (Duration, Duration)) -> WorkQueue<T> {
        WorkQueue {
            backoff,
            ready: VecDeque::new(),
            dirty: HashSet::default(),
            processing: HashSet::default(),
            waiting: BTreeSet::new(),
            due: HashMap::default(),
            failures: HashMap::default(),
            sequence: 0,
        }
    }
}

impl<T: Clone + Ord + Hash> WorkQueue<T> {
    /// Enqueues the item. If it is being processed, it is requeued when that finishes.
    pub fn add(&mut self, item: T) {
        if !self.dirty.insert(item.clone()) || self.processing.contains(&item) {
            return;
        }
        self.ready.push_back(item);
    }

    /// Enqueues the item at `at`. If it is already delayed, the earlier time wins.
    pub fn add_at(&mut self, item: T, at: Instant) {
        if let Some((due, sequence)) = self.due.get(&item).copied() {
            if due <= at {
                return;
            }
            self.waiting.remove(&(due, sequence, item.clone()));
        }

        self.sequence += 1;
        self.due.insert(item.clone(), (at, self.sequence));
        self.waiting.insert((at, self.sequence, item));
    }

    /// Enqueues the item after its backoff, which doubles with each call. Returns the due time.
    pub fn add_rate_limited(&mut self, item: T, now: Instant) -> Instant {
        let failures = self.failures.entry(item.clone()).or_insert(0);
        let (first, longest) = self.backoff;
        let wait = first * (1 << (*failures).min(20));
        *failures += 1;
        let at = now + wait.min(longest);
        self.add_at(item, at);
        at
    }

    /// Resets the item's backoff.
    pub fn forget(&mut self, item: &T) {
        self.failures.remove(item);
    }

    /// Returns the item's retry count since the last `forget`.
    pub fn retries(&self, item: &T) -> u32 {
        self.failures.get(item).copied().unwrap_or(0)
    }

    /// Moves delayed items that are due to the ready queue.
    pub fn advance(&mut self, now: Instant) {
        while let Some(first) = self.waiting.first()
            && first.0 <= now
        {
            let (_, _, item) = self.waiting.pop_first().expect("the queue is not empty");
            self.due.remove(&item);
            self.add(item);
        }
    }

    /// Takes the next ready item. Call [`WorkQueue::done`] after processing it.
    pub fn take(&mut self) -> Option<T> {
        let item = self.ready.pop_front()?;
        self.dirty.remove(&item);
        self.processing.insert(item.clone());
        Some(item)
    }

    /// Marks an item as processed, and requeues it if it was added in the meantime.
    pub fn done(&mut self, item: &T) {
        if self.processing.remove(item) && self.dirty.contains(item) {
            self.ready.push_back(item.clone());
        }
    }

    /// When the first delayed item is due.
    pub fn next_wake(&self) -> Option<Instant> {
        self.waiting.first().map(|first| first.0)
    }

    /// How many items are ready.
    pub fn len(&self) -> usize {
        self.ready.len()
    }

    /// Whether no item is ready.
    pub fn is_empty(&self) -> bool {
        self.ready.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a script of `add a`, `take`, `done a`, `fail a`, `forget a`, `delay a MS`, `wait MS` and compares
    /// what `take` gave, `-` for nothing.
    fn check(script: &str, taken: &str) {
        let mut queue = WorkQueue::<String>::default();
        let mut now = Instant::START;
        let mut got = Vec::new();
        for line in script.split(", ") {
            let words: Vec<&str> = line.split(' ').collect();
            let item = words.get(1).map(|word| word.to_string()).unwrap_or_default();
            let millis = |at: usize| Duration::millis(words[at].parse().expect("a number"));
            match words[0] {
                "add" => queue.add(item),
                "take" => got.push(queue.take().unwrap_or_else(|| "-".into())),
                "done" => queue.done(&item),
                "fail" => drop(queue.add_rate_limited(item, now)),
                "forget" => queue.forget(&item),
                "delay" => queue.add_at(item, now + millis(2)),
                "wait" => {
                    now += millis(1);
                    queue.advance(now);
                }
                other => panic!("what is {other}?"),
            }
        }
        assert_eq!(got.join(" "), taken, "{script}");
    }

    #[test]
    fn items_are_ordered_and_deduplicated() {
        check("add a, add b, add a, take, take, take", "a b -");
    }

    #[test]
    fn item_in_progress_is_requeued_after_done() {
        check("add a, take, add a, take, done a, take", "a - a");
    }

    #[test]
    fn earliest_delay_wins() {
        check("delay a 10, delay a 30, wait 9, take, wait 1, take, done a, wait 30, take", "- a -");
        check("delay a 30, delay a 10, wait 10, take, done a, wait 30, take", "a -");
    }

    #[test]
    fn failures_back_off_exponentially_until_forgotten() {
        check("fail a, wait 5, take, done a, fail a, wait 9, take, wait 1, take", "a - a");
        check("fail a, wait 5, take, done a, forget a, fail a, wait 5, take", "a a");
    }

    #[test]
    fn backoff_ends_at_a_thousand_seconds() {
        let mut queue = WorkQueue::<u32>::default();
        for _ in 0..40 {
            queue.add_rate_limited(1, Instant::START);
        }
        queue.advance(Instant::START + Duration::secs(1));
        let at = queue.add_rate_limited(1, Instant::START);
        assert_eq!(at, Instant::START + Duration::secs(1000));
    }
}
