//! Random suffixes for `generateName`.
//!
//! Each prefix has its own RNG stream, so unrelated activity in the cluster does not change the
//! generated names.

use base::{BTreeMap, Rng, Str};

/// The number of prefixes tracked before the counters are reset.
const PREFIXES_MAX: usize = 65_536;

/// Generates name suffixes.
#[derive(Clone, Debug)]
pub(crate) struct Names {
    seed: u64,
    /// The number of suffixes generated per namespace and prefix.
    drawn: BTreeMap<Str, u32>,
    /// The number of times the counters were reset.
    epoch: u32,
}

impl Names {
    pub fn new(seed: u64) -> Names {
        Names { seed, drawn: BTreeMap::new(), epoch: 0 }
    }

    /// Returns the next suffix for a prefix.
    pub fn suffix(&mut self, namespace: &str, prefix: &str) -> String {
        if self.drawn.len() >= PREFIXES_MAX {
            self.drawn.clear();
            self.epoch += 1;
        }
        let key: Str = format!("{namespace}/{prefix}").into();
        let stream = format!("name/{}/{key}", self.epoch);
        let drawn = self.drawn.entry(key).or_default();
        *drawn += 1;
        Rng::stream(self.seed.wrapping_add(u64::from(*drawn)), &stream).suffix(5)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_names_are_independent_per_prefix() {
        let (mut alone, mut among) = (Names::new(1), Names::new(1));
        let mut seen = Vec::new();
        for _ in 0..100 {
            among.suffix("default", "other-");
            let (a, b) = (alone.suffix("default", "web-"), among.suffix("default", "web-"));
            assert_eq!(a, b);
            assert!(!seen.contains(&a), "{a} twice");
            seen.push(a);
        }
    }
}
