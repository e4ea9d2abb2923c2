//! Finds many values in a text at once, both plain and in base64.
//!
//! The values form a trie of limited depth, so a search takes a time that is linear in the length of
//! the text, however many values there are.

use base::HashMap;
use base64::Engine as _;
use base64::alphabet::STANDARD;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};

/// A shorter value is likely to be part of an unrelated word, so it has to be a word of its own.
const DISTINCT_BYTES_MIN: usize = 6;
/// How much of a value identifies it.
const VALUE_BYTES_MAX: usize = 64;
/// Shells, JSON and YAML add these to a value that they quote, so they aren't compared.
const QUOTING: &[u8] = b"\\'\"";
/// Base64 may continue on the next line after a line of this length.
const WRAPPED_BYTES_MIN: usize = 60;
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));

/// Identifies a value in a [`Finder`]. Values that it can't tell apart have the same ID.
pub(crate) type ValueId = usize;

/// Where a text has a value.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Match {
    pub id: ValueId,
    /// The offset of the value, or of the base64 that contains it.
    pub start: usize,
}

/// A set of values to search for.
pub(crate) struct Finder {
    /// The next node, by a node and a byte. The root is 0.
    edges: HashMap<(usize, u8), usize>,
    /// Whether a value ends at each node.
    is_end: Vec<bool>,
}

impl Finder {
    pub fn new() -> Finder {
        Finder { edges: HashMap::default(), is_end: vec![false] }
    }

    pub fn add(&mut self, value: &str) -> ValueId {
        let mut node = 0;
        for byte in value.bytes().filter(|byte| !QUOTING.contains(byte)).take(VALUE_BYTES_MAX) {
            node = *self.edges.entry((node, byte)).or_insert(self.is_end.len());
            if node == self.is_end.len() {
                self.is_end.push(false);
            }
        }
        self.is_end[node] = true;
        node
    }

    /// Returns every occurrence of a value, in no particular order.
    pub fn find(&self, text: &str) -> Vec<Match> {
        if self.edges.is_empty() {
            return Vec::new();
        }

        let mut matches = self.find_plain(text.as_bytes());
        for (start, decoded) in decoded_parts(text) {
            matches.extend(self.find_plain(&decoded).iter().map(|found| Match { start, ..*found }));
        }
        matches
    }

    fn find_plain(&self, text: &[u8]) -> Vec<Match> {
        let offsets: Vec<usize> =
            (0..text.len()).filter(|at| !QUOTING.contains(&text[*at])).collect();

        let mut matches = Vec::new();
        for (first, &start) in offsets.iter().enumerate() {
            let mut node = 0;
            for (depth, &last) in offsets[first..].iter().enumerate() {
                let Some(&next) = self.edges.get(&(node, text[last])) else { break };
                node = next;

                if self.is_end[node]
                    && (depth + 1 >= DISTINCT_BYTES_MIN || is_word(text, start, last))
                {
                    matches.push(Match { id: node, start });
                }
            }
        }
        matches
    }
}

/// Returns whether the bytes from `first` to `last` aren't part of a longer word.
fn is_word(text: &[u8], first: usize, last: usize) -> bool {
    let neighbors = [text[..first].last(), text.get(last + 1)];
    !neighbors.into_iter().flatten().any(u8::is_ascii_alphanumeric)
}

/// Decodes everything in a text that could be base64. Returns each result with its offset.
fn decoded_parts(text: &str) -> Vec<(usize, Vec<u8>)> {
    let is_digit = |c: char| c.is_ascii_alphanumeric() || matches!(c, '+' | '/');

    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(skipped) = rest.find(is_digit) {
        rest = &rest[skipped..];
        let start = text.len() - rest.len();

        let mut digits = String::new();
        loop {
            let (line, after) = rest.split_at(rest.find(|c| !is_digit(c)).unwrap_or(rest.len()));
            digits += line;
            rest = after;
            if line.len() < WRAPPED_BYTES_MIN || !rest.starts_with(['\r', '\n']) {
                break;
            }
            rest = rest.trim_start();
        }
        parts.push((start, decode(&digits)));
    }
    parts
}

fn decode(digits: &str) -> Vec<u8> {
    // A single digit after the last group isn't a byte.
    let length = digits.len() - usize::from(digits.len() % 4 == 1);
    BASE64.decode(&digits[..length]).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(value: &str, text: &str, expected: Option<usize>) {
        let mut finder = Finder::new();
        finder.add("plum tree");
        let id = finder.add(value);

        let starts = finder.find(text).into_iter().filter(|it| it.id == id).map(|it| it.start);
        assert_eq!(starts.min(), expected);
    }

    #[test]
    fn a_short_value_has_to_be_a_word() {
        check("plum", "plumber, a plum", Some(11));
        check("plums7", "mysql -pplums7", Some(8));
    }

    #[test]
    fn quotes_and_escapes_do_not_hide_a_value() {
        check("it's$a\"pear", r#"P='it'\''s'\$a\"pear"#, Some(3));
    }

    #[test]
    fn finds_a_value_at_any_position_in_base64() {
        for length in 0..130 {
            let digits = BASE64.encode(format!("{}Vq7xLm92Tz\n", "-".repeat(length)));
            check("Vq7xLm92Tz", &format!("a: {digits}=="), Some(3));

            let (first, second) = digits.split_at(digits.len().min(76));
            check("Vq7xLm92Tz", &format!("a: {first}\n  {second}"), Some(3));
        }
    }
}
