//! A least-recently-used cache keyed by hashes.

use std::collections::VecDeque;

use base::HashMap;

/// A cache that evicts its least recently used entry when it is full.
#[derive(Clone, Debug)]
pub(crate) struct Lru<V> {
    /// Each value with the number of its last use.
    values: HashMap<u64, (u64, V)>,
    /// The uses as (number, key), oldest first. A use is stale if its key has been used again.
    uses: VecDeque<(u64, u64)>,
    clock: u64,
    max: usize,
}

impl<V> Lru<V> {
    /// Creates a cache for at most `max` entries.
    pub fn new(max: usize) -> Lru<V> {
        Lru { values: HashMap::default(), uses: VecDeque::new(), clock: 0, max }
    }

    /// Returns a value and marks it as used.
    pub fn get(&mut self, key: u64) -> Option<&mut V> {
        if self.uses.len() > self.values.len() * 3 {
            self.uses.retain(|(number, key)| is_last_use(&self.values, *number, *key));
        }
        let (last_use, value) = self.values.get_mut(&key)?;
        if *last_use != self.clock {
            self.clock += 1;
            *last_use = self.clock;
            self.uses.push_back((self.clock, key));
        }
        Some(value)
    }

    /// Inserts the value for a new key.
    pub fn insert(&mut self, key: u64, value: V) {
        while self.values.len() >= self.max
            && let Some((number, oldest)) = self.uses.pop_front()
        {
            if is_last_use(&self.values, number, oldest) {
                self.values.remove(&oldest);
            }
        }
        self.clock += 1;
        self.uses.push_back((self.clock, key));
        self.values.insert(key, (self.clock, value));
    }

    /// Returns a value and marks it as used, inserting it first if it's missing.
    pub fn entry(&mut self, key: u64, new: impl FnOnce() -> V) -> &mut V {
        if !self.values.contains_key(&key) {
            self.insert(key, new());
        }
        self.get(key).expect("the entry was just inserted")
    }
}

fn is_last_use<V>(values: &HashMap<u64, (u64, V)>, number: u64, key: u64) -> bool {
    values.get(&key).is_some_and(|(last_use, _)| *last_use == number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evicts_the_least_recently_used_entry() {
        let mut cache = Lru::new(3);
        (1..=3).for_each(|key| cache.insert(key, ()));
        for key in [3, 1].repeat(50) {
            assert!(cache.get(key).is_some());
        }
        assert!(cache.uses.len() <= 10, "{} uses are kept", cache.uses.len());
        cache.insert(4, ());
        cache.insert(5, ());
        assert_eq!(
            [1, 2, 3, 4, 5].map(|key| cache.get(key).is_some()),
            [true, false, false, true, true]
        );
    }
}
