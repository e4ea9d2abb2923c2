//! The pattern operators of parameter expansion, and helpers for numbers in text.

pub use base::glob::matches as fits;
use base::glob::{Element, Wildcards};

/// The maximum size of an expanded word or command line.
pub(crate) const EXPANSION_BYTES_MAX: usize = 64 << 20;

/// Parses a count. One that is too large saturates, so that the result doesn't depend on the pointer width.
pub(crate) fn count(text: &str) -> Option<usize> {
    let digits = text.strip_prefix('+').unwrap_or(text);
    let valid = !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit());
    valid.then(|| digits.parse().unwrap_or(usize::MAX))
}

/// Pads a number with zeros after its sign. Unlike `format!`, this accepts any width.
pub(crate) fn zero_padded(number: &str, width: usize) -> String {
    let (sign, digits) = number.split_at(usize::from(number.starts_with('-')));
    [sign, &"0".repeat(width.saturating_sub(number.len())), digits].concat()
}

/// A glob pattern that is matched against the start or the end of a text, in one pass.
struct Anchored<'a> {
    /// The elements of the pattern, in matching order.
    elements: Vec<Element<'a>>,
}

/// The result of [`Anchored::scan`].
struct Scan {
    /// The length of the match in bytes.
    length: Option<usize>,
    /// Whether a `*` was reached. If that gives no match, no later start in the text does either.
    reached_star: bool,
}

impl<'a> Anchored<'a> {
    fn new(mut pattern: &'a str, from_end: bool) -> Self {
        let mut elements = Vec::new();
        while let Some((element, rest)) = Element::split(pattern, Wildcards::Posix) {
            elements.push(element);
            pattern = rest;
        }

        if from_end {
            elements.reverse();
        }
        Anchored { elements }
    }

    /// Finds the shortest or longest match at the start of `text`.
    fn scan(&self, mut text: impl Iterator<Item = char>, longest: bool) -> Scan {
        let is_star = |state: usize| self.elements.get(state) == Some(&Element::Star);
        let mut scan = Scan { length: None, reached_star: false };
        // Each state is a number of matched elements. The states are in ascending order.
        let (mut states, mut length) = (vec![0], 0);
        while !states.is_empty() {
            while let Some(star) =
                states.iter().position(|state| is_star(*state) && !states.contains(&(state + 1)))
            {
                // A `*` can match anything that an earlier state can.
                let state = states[star];
                states.splice(..=star, [state, state + 1]);
                scan.reached_star = true;
            }
            if states.last() == Some(&self.elements.len()) {
                scan.length = Some(length);
                if !longest {
                    break;
                }
            }
            let Some(c) = text.next() else { break };
            length += c.len_utf8();
            states.retain_mut(|state| {
                if is_star(*state) {
                    return true;
                }
                let element = self.elements.get(*state);
                *state += 1;
                element.is_some_and(|element| element.matches(c))
            });
            states.dedup();
        }
        scan
    }
}

/// Implements `${name#pattern}` and related forms. `op` is `#` or `H` for the shortest or longest
/// prefix, `%` or `P` for the shortest or longest suffix.
pub fn strip(value: &str, op: char, pattern: &str) -> String {
    let (from_end, longest) = (matches!(op, '%' | 'P'), matches!(op, 'H' | 'P'));
    let pattern = Anchored::new(pattern, from_end);
    if from_end {
        value[..value.len() - pattern.scan(value.chars().rev(), longest).length.unwrap_or(0)].into()
    } else {
        value[pattern.scan(value.chars(), longest).length.unwrap_or(0)..].into()
    }
}

/// Implements `${name/pattern/other}` with longest matches. `op` is `/` for the first match, `G`
/// for all, `B` for a prefix, `E` for a suffix.
pub fn replace(value: &str, op: char, pattern: &str, other: &str) -> String {
    let pattern = Anchored::new(pattern, op == 'E');
    if op == 'E' {
        let length = pattern.scan(value.chars().rev(), true).length;
        return length
            .map_or(value.into(), |length| [&value[..value.len() - length], other].concat());
    }
    if op == 'B' {
        let length = pattern.scan(value.chars(), true).length;
        return length.map_or(value.into(), |length| [other, &value[length..]].concat());
    }
    let (mut out, mut rest) = (String::new(), value);
    while let Some(c) = rest.chars().next().filter(|_| out.len() <= EXPANSION_BYTES_MAX) {
        let scan = pattern.scan(rest.chars(), true);
        match scan.length.filter(|length| *length > 0) {
            Some(length) => {
                out.push_str(other);
                rest = &rest[length..];
                if op != 'G' {
                    break;
                }
            }
            None if scan.reached_star => break,
            None => {
                out.push(c);
                rest = &rest[c.len_utf8()..];
            }
        }
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_stripped_and_replaced() {
        assert_eq!(strip("web-12", 'H', "*-"), "12");
        assert_eq!(strip("a/b/c", '#', "*/"), "b/c");
        assert_eq!(strip("a/b/c", '%', "/*"), "a/b");
        assert_eq!(strip("a/b/c", 'P', "/*"), "a");
        assert_eq!(replace("a-b-c", '/', "-", "+"), "a+b-c");
        assert_eq!(replace("a-b-c", 'G', "-", ""), "abc");
        assert_eq!(replace("a-b-c", 'E', "-c", "!"), "a-b!");
    }

    #[test]
    fn stripping_agrees_with_whole_matches() {
        let mut rng = base::Rng::stream(1, "globs");
        let mut draw = |parts: &[&str], most: u64| -> String {
            (0..rng.below(most)).map(|_| parts[rng.below(parts.len() as u64) as usize]).collect()
        };
        for _ in 0..5_000 {
            let pattern = draw(&["a", "b", "*", "*", "?", "[!a]", "\\*"], 6);
            let text = draw(&["a", "b", "*"], 8);
            let heads =
                || (0..=text.len()).filter(|at| base::glob::matches(&pattern, &text[..*at]));
            let tails =
                || (0..=text.len()).filter(|at| base::glob::matches(&pattern, &text[*at..]));
            for (op, want) in [
                ('#', &text[heads().min().unwrap_or(0)..]),
                ('H', &text[heads().max().unwrap_or(0)..]),
                ('%', &text[..tails().max().unwrap_or(text.len())]),
                ('P', &text[..tails().min().unwrap_or(text.len())]),
            ] {
                assert_eq!(strip(&text, op, &pattern), want, "{text} {op} {pattern}");
            }
        }
    }
}
