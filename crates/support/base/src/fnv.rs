//! The Fowler-Noll-Vo (FNV) hash. Not cryptographic.
//!
//! Generated names, random seeds and saved links depend on these exact values.

/// The initial state of the 64-bit hash.
pub const OFFSET_64: u64 = 0xcbf2_9ce4_8422_2325;
const PRIME_64: u64 = 0x0100_0000_01b3;
const OFFSET_32: u32 = 0x811c_9dc5;
const PRIME_32: u32 = 0x0100_0193;

/// Returns the 64-bit FNV-1a hash.
pub fn fnv64a(bytes: &[u8]) -> u64 {
    extend(OFFSET_64, bytes)
}

/// Continues a 64-bit FNV-1a hash with more bytes.
#[inline]
pub fn extend(hash: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(hash, |hash, byte| mix(hash, u64::from(*byte)))
}

/// Applies one 64-bit FNV-1a round to a whole word.
#[inline]
pub fn mix(hash: u64, word: u64) -> u64 {
    (hash ^ word).wrapping_mul(PRIME_64)
}

/// Returns the 32-bit FNV-1a hash, like Go's `fnv.New32a`.
pub fn fnv32a(bytes: &[u8]) -> u32 {
    bytes.iter().fold(OFFSET_32, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(PRIME_32))
}

/// Returns the 32-bit FNV-1 hash, like Go's `fnv.New32`.
pub fn fnv32(bytes: &[u8]) -> u32 {
    bytes.iter().fold(OFFSET_32, |hash, byte| hash.wrapping_mul(PRIME_32) ^ u32::from(*byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_the_reference_vectors() {
        assert_eq!(fnv64a(b"foobar"), 0x8594_4171_f739_67e8);
        assert_eq!(extend(fnv64a(b"foo"), b"bar"), fnv64a(b"foobar"));
        assert_eq!((fnv32(b"foobar"), fnv32a(b"foobar")), (0x31f0_b262, 0xbf9c_f968));
    }
}
