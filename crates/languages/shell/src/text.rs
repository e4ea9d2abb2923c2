//! The pattern operators of parameter expansion, and helpers for numbers and words.

use base::glob::{Element, Wildcards};

/// The maximum size of an expanded word or command line.
pub(crate) const EXPANSION_BYTES_MAX: usize = 64 << 20;

/// Parses a count. One that is too large saturates, so that the result doesn't depend on the pointer width.
pub(crate) fn count(text: &str) -> Option<usize> {
    let digits = text.strip_prefix('+').unwrap_or(text);
    let valid = !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit());
    valid.then(|| digits.parse().unwrap_or(usize::MAX))
}

/// Splits `name=value`. Without an equals sign, the whole text is the name.
pub(crate) fn split_value(text: &str) -> (&str, Option<&str>) {
    text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value)))
}

/// Pads a number with zeros after its sign. Unlike `format!`, this accepts any width.
pub(crate) fn zero_padded(number: &str, width: usize) -> String {
    let (sign, digits) = number.split_at(usize::from(number.starts_with('-')));
    [sign, &"0".repeat(width.saturating_sub(number.len())), digits].concat()
}

/// Which of several possible matches is taken.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Extent {
    Shortest,
    Longest,
}

/// Which matches [`replace`] replaces.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Occurrence {
    First,
    All,
    Prefix,
    Suffix,
}

/// Implements `${name#pattern}` and `${name##pattern}`.
pub(crate) fn strip_prefix<'a>(value: &'a str, pattern: &str, extent: Extent) -> &'a str {
    &value[prefix_bytes(value, pattern, extent).unwrap_or(0)..]
}

/// Implements `${name%pattern}` and `${name%%pattern}`.
pub(crate) fn strip_suffix<'a>(value: &'a str, pattern: &str, extent: Extent) -> &'a str {
    &value[..value.len() - suffix_bytes(value, pattern, extent).unwrap_or(0)]
}

/// Implements `${name/pattern/replacement}` and its variants, with longest matches.
pub(crate) fn replace(
    value: &str,
    pattern: &str,
    replacement: &str,
    occurrence: Occurrence,
) -> String {
    let replaced = match occurrence {
        Occurrence::Prefix => prefix_bytes(value, pattern, Extent::Longest)
            .map(|length| [replacement, &value[length..]].concat()),
        Occurrence::Suffix => suffix_bytes(value, pattern, Extent::Longest)
            .map(|length| [&value[..value.len() - length], replacement].concat()),
        Occurrence::First => Some(replace_matches(value, pattern, replacement, 1)),
        Occurrence::All => Some(replace_matches(value, pattern, replacement, usize::MAX)),
    };
    replaced.unwrap_or_else(|| value.into())
}

/// Replaces up to `count` matches that aren't empty.
fn replace_matches(value: &str, pattern: &str, replacement: &str, mut count: usize) -> String {
    let elements = elements(pattern);
    let mut out = String::new();
    let mut rest = value;

    while let Some(first) =
        rest.chars().next().filter(|_| count > 0 && out.len() <= EXPANSION_BYTES_MAX)
    {
        let scan = scan(&elements, rest.chars(), Extent::Longest);
        match scan.length.filter(|length| *length > 0) {
            Some(length) => {
                out.push_str(replacement);
                rest = &rest[length..];
                count -= 1;
            }
            None if scan.reached_star => break,
            None => {
                out.push(first);
                rest = &rest[first.len_utf8()..];
            }
        }
    }

    out + rest
}

fn prefix_bytes(value: &str, pattern: &str, extent: Extent) -> Option<usize> {
    scan(&elements(pattern), value.chars(), extent).length
}

fn suffix_bytes(value: &str, pattern: &str, extent: Extent) -> Option<usize> {
    let mut elements = elements(pattern);
    elements.reverse();
    scan(&elements, value.chars().rev(), extent).length
}

fn elements(mut pattern: &str) -> Vec<Element<'_>> {
    let mut elements = Vec::new();
    while let Some((element, rest)) = Element::split(pattern, Wildcards::Posix) {
        elements.push(element);
        pattern = rest;
    }
    elements
}

/// The result of [`scan`].
struct Scan {
    /// The length of the match in bytes.
    length: Option<usize>,
    /// Whether a `*` was reached. If that gives no match, no later start in the text does either.
    reached_star: bool,
}

/// Matches a pattern against the start of `text`, in one pass.
fn scan(elements: &[Element<'_>], mut text: impl Iterator<Item = char>, extent: Extent) -> Scan {
    let is_star = |state: usize| elements.get(state) == Some(&Element::Star);
    let mut scan = Scan { length: None, reached_star: false };

    // Each state is a number of matched elements. The states are in ascending order.
    let mut states = vec![0];
    let mut length = 0;
    while !states.is_empty() {
        // A `*` can match nothing, and anything that an earlier state can.
        while let Some(index) =
            states.iter().position(|state| is_star(*state) && !states.contains(&(state + 1)))
        {
            let state = states[index];
            states.splice(..=index, [state, state + 1]);
            scan.reached_star = true;
        }

        if states.last() == Some(&elements.len()) {
            scan.length = Some(length);
            if extent == Extent::Shortest {
                break;
            }
        }

        let Some(c) = text.next() else { break };
        length += c.len_utf8();
        states.retain_mut(|state| {
            let Some(element) = elements.get(*state) else { return false };
            *state += usize::from(*element != Element::Star);
            element.matches(c)
        });
        states.dedup();
    }

    scan
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_stripped_and_replaced() {
        assert_eq!(strip_prefix("web-12", "*-", Extent::Longest), "12");
        assert_eq!(strip_prefix("a/b/c", "*/", Extent::Shortest), "b/c");
        assert_eq!(strip_suffix("a/b/c", "/*", Extent::Shortest), "a/b");
        assert_eq!(strip_suffix("a/b/c", "/*", Extent::Longest), "a");

        assert_eq!(replace("a-b-c", "-", "+", Occurrence::First), "a+b-c");
        assert_eq!(replace("a-b-c", "-", "", Occurrence::All), "abc");
        assert_eq!(replace("a-b-c", "-c", "!", Occurrence::Suffix), "a-b!");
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

            for (extent, head, tail) in [
                (Extent::Shortest, heads().min(), tails().max()),
                (Extent::Longest, heads().max(), tails().min()),
            ] {
                let without_prefix = &text[head.unwrap_or(0)..];
                let without_suffix = &text[..tail.unwrap_or(text.len())];
                assert_eq!(
                    strip_prefix(&text, &pattern, extent),
                    without_prefix,
                    "{text} {pattern}"
                );
                assert_eq!(
                    strip_suffix(&text, &pattern, extent),
                    without_suffix,
                    "{text} {pattern}"
                );
            }
        }
    }
}
