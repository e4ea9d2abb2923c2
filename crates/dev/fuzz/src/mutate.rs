//! Random changes to sample inputs. There is no coverage feedback, so the samples must be varied.

use base::Rng;

/// Numbers at the edges of common integer types.
pub const NUMBERS: &[&str] = &[
    "0",
    "1",
    "-1",
    "3",
    "255",
    "0.5",
    "1e400",
    "2000000000",
    "2147483647",
    "-2147483648",
    "4294967296",
    "9223372036854775807",
    "-9223372036854775808",
    "18446744073709551615",
    "99999999999999999999999",
];
const PUNCTUATION: &str = "\"'`\\$(){}[]<>|&;:,.*?!#%=+-~@/^ \t\r\n\0é\u{a0}世😀";
const INPUT_BYTES_MAX: usize = 64 << 10;

pub fn pick<'a, T>(items: &'a [T], rng: &mut Rng) -> &'a T {
    &items[below(items.len(), rng)]
}

pub fn below(bound: usize, rng: &mut Rng) -> usize {
    rng.below(bound.max(1) as u64) as usize
}

/// Returns a sample with one to four changes.
pub fn mutated(corpus: &[Vec<u8>], rng: &mut Rng) -> Vec<u8> {
    let mut input = pick(corpus, rng).clone();
    for _ in 0..=below(4, rng) {
        let at = below(input.len() + 1, rng);
        let end = (at + 1 + below(12, rng)).min(input.len());
        match below(16, rng) {
            0..2 => drop(input.drain(at..end)),
            2 if at < input.len() => input[at] ^= 1 << below(8, rng),
            3 => input.truncate(at.max(below(input.len(), rng))),
            4..7 => {
                let chars: Vec<char> = PUNCTUATION.chars().collect();
                input.splice(at..at, pick(&chars, rng).to_string().into_bytes());
            }
            7..10 => replace_number(&mut input, at, NUMBERS[below(NUMBERS.len(), rng)]),
            // Many copies of a short part give deep nesting and long chains.
            10 => {
                let part = input[at..end.min(at + 1 + below(6, rng))]
                    .repeat(*pick(&[2, 10, 100, 3_000], rng));
                input.splice(at..at, part);
            }
            _ => {
                let other = pick(corpus, rng);
                let from = below(other.len(), rng);
                let words = other[from..].split_inclusive(|byte| !byte.is_ascii_alphanumeric());
                let part: Vec<u8> =
                    words.skip(1).take(1 + below(8, rng)).flatten().copied().collect();
                let at = input[at..]
                    .iter()
                    .position(|byte| !byte.is_ascii_alphanumeric())
                    .map_or(at, |gap| at + gap + 1);
                input.splice(at..at, part);
            }
        }
        input.truncate(INPUT_BYTES_MAX);
    }
    input
}

/// Replaces the first number from `at` on, if there is one.
pub fn replace_number(input: &mut Vec<u8>, at: usize, number: &str) {
    let starts = |at: &usize| {
        input[*at].is_ascii_digit() && (*at == 0 || !input[at - 1].is_ascii_alphanumeric())
    };
    if let Some(start) = (at..input.len()).find(starts) {
        let digits = input[start..].iter().take_while(|byte| byte.is_ascii_digit()).count();
        input.splice(start..start + digits, number.bytes());
    }
}
