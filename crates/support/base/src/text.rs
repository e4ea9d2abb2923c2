//! String operations that several crates share, most of them for the hot paths of the simulator.

use std::cmp::Ordering;
use std::fmt::Display;

use crate::Str;

/// Compares like `str::cmp`, but eight bytes at a time. WebAssembly's `memcmp` compares single bytes.
#[inline]
pub fn compare(a: &str, b: &str) -> Ordering {
    if std::ptr::eq(a, b) {
        return Ordering::Equal;
    }
    let (mut a, mut b) = (a.as_bytes(), b.as_bytes());
    while let (Some((x, a_rest)), Some((y, b_rest))) =
        (a.split_first_chunk::<8>(), b.split_first_chunk::<8>())
    {
        let (x, y) = (u64::from_ne_bytes(*x), u64::from_ne_bytes(*y));
        if x != y {
            return u64::from_be(x).cmp(&u64::from_be(y));
        }
        (a, b) = (a_rest, b_rest);
    }
    for (x, y) in a.iter().zip(b) {
        if x != y {
            return x.cmp(y);
        }
    }
    a.len().cmp(&b.len())
}

/// Returns the first eight bytes, padded with zeros, as an integer that sorts like them.
#[inline]
pub fn prefix(bytes: &[u8]) -> u64 {
    if let Some(first) = bytes.first_chunk::<8>() {
        return u64::from_be_bytes(*first);
    }
    let mut padded = [0; 8];
    padded[..bytes.len()].copy_from_slice(bytes);
    u64::from_be_bytes(padded)
}

/// Concatenates strings with one allocation.
pub fn concat(parts: &[&str]) -> Str {
    let len = parts.iter().map(|part| part.len()).sum();
    let joined = Str::init_with(len, |mut rest| {
        for part in parts {
            let (filled, after) = rest.split_at_mut(part.len());
            filled.copy_from_slice(part.as_bytes());
            rest = after;
        }
    });
    joined.expect("concatenated strings are valid UTF-8")
}

/// Formats a number in decimal with one allocation.
pub fn decimal(mut number: u64) -> Str {
    let len = number.checked_ilog10().unwrap_or(0) as usize + 1;
    let digits = Str::init_with(len, |digits| {
        for digit in digits.iter_mut().rev() {
            *digit = b'0' + (number % 10) as u8;
            number /= 10;
        }
    });
    digits.expect("digits are valid UTF-8")
}

/// Appends the lowest `digits` hexadecimal digits of a number.
pub fn push_hex(out: &mut String, number: u64, digits: u32) {
    for place in (0..digits).rev() {
        out.push(char::from(b"0123456789abcdef"[(number >> (4 * place)) as usize & 15]));
    }
}

/// Formats a count with an English noun whose plural ends in "s", such as `1 step` or `2 steps`.
pub fn count_with_noun(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    let ending = if count == "1" { "" } else { "s" };
    format!("{count} {noun}{ending}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_takes_the_singular() {
        let counted = [0, 1, 11].map(|count| count_with_noun(count, "step"));
        assert_eq!(counted, ["0 steps", "1 step", "11 steps"]);
    }

    #[test]
    fn compares_like_the_standard_library() {
        let words = ["", "a", "a\0", "é", "12345678", "12345678a", "12345679", "123456781234567é"];
        for a in words {
            for b in words {
                assert_eq!(compare(a, b), a.cmp(b), "{a:?} and {b:?}");
            }
        }
    }

    #[test]
    fn formats_like_the_standard_library() {
        for number in [0, 9, 10, 48_211, u64::MAX] {
            let mut hex = String::new();
            push_hex(&mut hex, number, 16);
            assert_eq!((&*decimal(number), hex), (&*number.to_string(), format!("{number:016x}")));
        }
        assert_eq!(concat(&["/registry/", "", "é"]), "/registry/é");
    }
}
