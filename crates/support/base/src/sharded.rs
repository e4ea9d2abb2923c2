//! A hash map whose clones share their entries, for indexes with one entry per Pod.

use std::borrow::Borrow;
use std::hash::{BuildHasher, Hash};

use rustc_hash::FxBuildHasher;

use crate::{HashMap, Shared};

/// The average number of entries per shard at which the number of shards grows.
const SHARD_LEN_MAX: usize = 512;

/// A hash map made of copy-on-write shards. After a clone, a write copies only one shard.
#[derive(Clone, Debug)]
pub struct ShardedMap<K, V> {
    /// Invariant: the number of shards is a power of two.
    shards: Vec<Shared<HashMap<K, V>>>,
    len: usize,
}

impl<K, V> Default for ShardedMap<K, V> {
    fn default() -> ShardedMap<K, V> {
        ShardedMap { shards: vec![Shared::default()], len: 0 }
    }
}

impl<K: Hash + Eq + Clone, V: Clone> ShardedMap<K, V> {
    /// Returns the value for `key`.
    pub fn get<Q: Hash + Eq + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.shards[self.shard_of(key)].get(key)
    }

    /// Returns a mutable reference to the value for `key`.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let shard = self.shard_of(key);
        self.shards[shard].get_mut(key)
    }

    /// Inserts a value and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        if self.len >= self.shards.len() * SHARD_LEN_MAX {
            self.grow();
        }
        let shard = self.shard_of(&key);
        let old = self.shards[shard].insert(key, value);
        self.len += usize::from(old.is_none());
        old
    }

    /// Removes `key` and returns its value.
    pub fn remove<Q: Hash + Eq + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let shard = self.shard_of(key);
        let old = self.shards[shard].remove(key);
        self.len -= usize::from(old.is_some());
        old
    }

    /// Iterates in an order that differs between platforms, so sort anything that reaches output.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.shards.iter().flat_map(|shard| shard.iter())
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map is empty.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Uses hash bits that the shards don't: they take the lowest for the bucket and the highest for
    /// the tag.
    fn shard_of<Q: Hash + ?Sized>(&self, key: &Q) -> usize {
        match self.shards.len() {
            1 => 0,
            count => (FxBuildHasher.hash_one(key) >> 12) as usize & (count - 1),
        }
    }

    fn grow(&mut self) {
        let more = (0..self.shards.len() * 4).map(|_| Shared::default()).collect();
        for shard in std::mem::replace(&mut self.shards, more) {
            for (key, value) in shard.into_inner() {
                let shard = self.shard_of(&key);
                self.shards[shard].insert(key, value);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_survive_growth_and_clones_are_independent() {
        let mut map = ShardedMap::default();
        for number in 0..5_000 {
            assert_eq!(map.insert(number.to_string(), number), None);
        }
        let before = map.clone();
        for number in (0..5_000).step_by(2) {
            assert_eq!(map.remove(&number.to_string()), Some(number));
        }
        for number in 0..5_000 {
            let key = number.to_string();
            assert_eq!(before.get(&key), Some(&number));
            assert_eq!(map.get(&key), Some(&number).filter(|number| *number % 2 == 1));
        }
        assert_eq!((before.len(), map.len(), map.iter().count()), (5_000, 2_500, 2_500));

        let before = map.clone();
        map.insert("7".to_string(), 0);
        *map.get_mut(&"9".to_string()).unwrap() = 1;
        assert_eq!((before.get("7"), before.get("9")), (Some(&7), Some(&9)));
        assert_eq!((map.get("7"), map.get("9")), (Some(&0), Some(&1)));
    }
}
