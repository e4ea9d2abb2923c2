//! A small ordered map for string keys that differ in their first bytes, such as a node's Pod UIDs.

use std::ops::Index;

use crate::{Shared, Str};

/// A copy-on-write map ordered by key, for up to a few hundred entries.
///
/// A lookup searches a dense array of key prefixes, so it reads only the entry that it finds.
#[derive(Clone, Debug)]
pub struct UidMap<V> {
    /// The first eight bytes of each key.
    prefixes: Vec<u64>,
    entries: Vec<Shared<(Str, V)>>,
    version: u64,
}

impl<V> Default for UidMap<V> {
    fn default() -> UidMap<V> {
        UidMap { prefixes: Vec::new(), entries: Vec::new(), version: 0 }
    }
}

impl<V: Clone> UidMap<V> {
    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns `true` if the map is empty.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns a number that increases with every mutable access. While it stays the same, anything
    /// computed from the map is still valid.
    pub fn version(&self) -> u64 {
        self.version
    }

    /// Returns the value for `key`.
    pub fn get(&self, key: &str) -> Option<&V> {
        Some(&self.entries[self.search(key).ok()?].1)
    }

    /// Returns a mutable reference to the value for `key`.
    pub fn get_mut(&mut self, key: &str) -> Option<&mut V> {
        let at = self.search(key).ok()?;
        self.version += 1;
        Some(&mut self.entries[at].1)
    }

    /// Returns `true` if the map contains `key`.
    pub fn contains_key(&self, key: &str) -> bool {
        self.search(key).is_ok()
    }

    /// Inserts or replaces the value for `key`.
    pub fn insert(&mut self, key: Str, value: V) {
        self.version += 1;
        match self.search(&key) {
            Ok(at) => self.entries[at] = Shared::new((key, value)),
            Err(at) => {
                self.prefixes.insert(at, prefix(&key));
                self.entries.insert(at, Shared::new((key, value)));
            }
        }
    }

    /// Removes `key` and returns its value.
    pub fn remove(&mut self, key: &str) -> Option<V> {
        let at = self.search(key).ok()?;
        self.version += 1;
        self.prefixes.remove(at);
        Some(self.entries.remove(at).into_inner().1)
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&Str, &V)> {
        self.entries.iter().map(|entry| (&entry.0, &entry.1))
    }

    /// Iterates over the keys in order.
    pub fn keys(&self) -> impl Iterator<Item = &Str> {
        self.entries.iter().map(|entry| &entry.0)
    }

    /// Iterates over the values in key order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.entries.iter().map(|entry| &entry.1)
    }

    /// Iterates mutably over the values in key order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.version += 1;
        self.entries.iter_mut().map(|entry| &mut entry.1)
    }

    fn search(&self, key: &str) -> Result<usize, usize> {
        let wanted = prefix(key);
        let mut at = self.prefixes.partition_point(|prefix| *prefix < wanted);
        while self.prefixes.get(at) == Some(&wanted) {
            match crate::text::compare(&self.entries[at].0, key) {
                std::cmp::Ordering::Less => at += 1,
                std::cmp::Ordering::Equal => return Ok(at),
                std::cmp::Ordering::Greater => break,
            }
        }
        Err(at)
    }
}

fn prefix(key: &str) -> u64 {
    crate::text::prefix(key.as_bytes())
}

impl<V: Clone, Q: AsRef<str> + ?Sized> Index<&Q> for UidMap<V> {
    type Output = V;

    fn index(&self, key: &Q) -> &V {
        self.get(key.as_ref()).expect("the map contains the key")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{BTreeMap, Rng};

    #[test]
    fn behaves_like_an_ordered_map() {
        let (mut map, mut expected, mut rng) = (UidMap::default(), BTreeMap::new(), Rng::new(1));
        for step in 0..2_000 {
            let start = ["", "a", "same-prefix-"][rng.below(3) as usize];
            let key = Str::from(format!("{start}{}", rng.below(30)));
            if rng.below(3) == 0 {
                assert_eq!(map.remove(&key), expected.remove(&key));
            } else {
                map.insert(key.clone(), step);
                expected.insert(key, step);
            }
            assert!(map.iter().eq(expected.iter()));
        }
    }

    #[test]
    fn the_version_changes_only_with_mutable_access() {
        let mut map = UidMap::default();
        map.insert(Str::from("a"), 1);
        let version = map.version();
        assert_eq!((map.get("a"), map.version()), (Some(&1), version));
        map.get_mut("a");
        assert!(map.version() > version);
    }
}
