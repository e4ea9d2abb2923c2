//! Seeded random streams. Each component has its own, so adding one doesn't affect the others.

/// A small deterministic generator (xoshiro256++ seeded through SplitMix64).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rng {
    state: [u64; 4],
}

impl Rng {
    /// Creates the stream called `name` for `seed`. The same arguments give the same stream.
    pub fn stream(seed: u64, name: &str) -> Rng {
        Rng::new(crate::fnv::extend(seed ^ crate::fnv::OFFSET_64, name.as_bytes()))
    }

    /// Creates a generator from a seed.
    pub fn new(seed: u64) -> Rng {
        let mut x = seed;
        let mut next = || {
            x = x.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mut z = x;
            z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            z ^ (z >> 31)
        };
        Rng { state: [next(), next(), next(), next()] }
    }

    /// Returns the next 64 random bits.
    pub fn next_u64(&mut self) -> u64 {
        let s = &mut self.state;
        let out = s[0].wrapping_add(s[3]).rotate_left(23).wrapping_add(s[0]);
        let t = s[1] << 17;
        s[2] ^= s[0];
        s[3] ^= s[1];
        s[1] ^= s[2];
        s[0] ^= s[3];
        s[2] ^= t;
        s[3] = s[3].rotate_left(45);
        out
    }

    /// Returns a number in `0..n`, or 0 if `n` is 0.
    pub fn below(&mut self, n: u64) -> u64 {
        ((u128::from(self.next_u64()) * u128::from(n)) >> 64) as u64
    }

    /// Returns a number in `low..=high`.
    pub fn between(&mut self, low: i64, high: i64) -> i64 {
        debug_assert!(low <= high, "between wants low <= high");
        low + self.below((high - low) as u64 + 1) as i64
    }

    /// Returns a number in `0.0..1.0`.
    pub fn fraction(&mut self) -> f64 {
        (self.next_u64() >> 11) as f64 / (1u64 << 53) as f64
    }

    /// Returns random characters from the alphabet that Kubernetes uses for generated names (no
    /// vowels, and no 0, 1 or 3).
    pub fn suffix(&mut self, len: usize) -> String {
        const ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
        (0..len).map(|_| char::from(ALPHABET[self.below(ALPHABET.len() as u64) as usize])).collect()
    }

    /// Returns a random (version 4) UUID as a string.
    pub fn uuid(&mut self) -> String {
        let (a, b) = (self.next_u64(), self.next_u64());
        let variant = (8 + (b >> 62)) << 12 | (b >> 48) & 0xfff;
        let groups = [(a >> 32, 8), (a >> 16, 4), (0x4000 | a & 0xfff, 4), (variant, 4), (b, 12)];
        let mut text = String::with_capacity(37);
        for (number, digits) in groups {
            crate::text::push_hex(&mut text, number, digits);
            text.push('-');
        }
        text.pop();
        text
    }

    /// Returns 64 random hexadecimal digits, like a SHA-256 digest.
    pub fn digest(&mut self) -> String {
        let mut text = String::with_capacity(64);
        (0..4).for_each(|_| crate::text::push_hex(&mut text, self.next_u64(), 16));
        text
    }
}

#[cfg(test)]
mod tests {
    use super::Rng;

    #[test]
    fn streams_with_equal_names_are_equal_and_others_differ() {
        let draw = |name| Rng::stream(7, name).next_u64();
        assert_eq!(draw("kubelet"), draw("kubelet"));
        assert_ne!(draw("kubelet"), draw("scheduler"));
    }

    #[test]
    fn uuid_has_version_and_variant() {
        let id = Rng::new(1).uuid();
        assert_eq!((id.len(), &id[14..15]), (36, "4"));
        assert!("89ab".contains(&id[19..20]), "{id}");
    }
}
