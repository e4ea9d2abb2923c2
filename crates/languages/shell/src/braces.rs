//! bash's brace expansion, as in `a{b,c}d` and `{1..5}`, which comes before all other expansions.
//!
//! Known deviations:
//! - The result doesn't extend a variable's name: `$x{a,b}` is `${x}a ${x}b`.

use std::borrow::Cow;

use crate::expand::WORDS_MAX;
use crate::parse::{Piece, Word};
use crate::text::{EXPANSION_BYTES_MAX, zero_padded};

/// The maximum number of brace groups that are expanded in one word, which bounds the recursion.
const BRACES_MAX: usize = 200;
/// The private-use character that stands for a word's first piece, if that isn't unquoted text.
const FIRST_PIECE: u32 = 0xf_0000;

/// Returns the words that a word stands for.
pub(crate) fn expand_braces(word: &Word, is_enabled: bool) -> impl Iterator<Item = Cow<'_, Word>> {
    let has_brace = |piece: &Piece| matches!(piece, Piece::Text(text, false) if text.contains('{'));
    let expands = is_enabled && word.iter().any(has_brace);

    let unchanged = (!expands).then_some(Cow::Borrowed(word));
    let texts = if expands { braces(&flatten(word)) } else { Vec::new() };
    unchanged.into_iter().chain(texts.into_iter().map(|text| Cow::Owned(restore(&text, word))))
}

/// Returns a word as text, with a private-use character for each piece that isn't unquoted text.
fn flatten(word: &Word) -> String {
    let mut flat = String::new();
    for (code, piece) in (FIRST_PIECE..).zip(word) {
        match piece {
            Piece::Text(text, false) => flat.push_str(text),
            _ => flat.extend(char::from_u32(code)),
        }
    }
    flat
}

/// Reverses [`flatten`] for a text that was made from `original`.
fn restore(flat: &str, original: &Word) -> Word {
    let mut word = Word::new();
    for c in flat.chars() {
        let piece = u32::from(c).checked_sub(FIRST_PIECE).and_then(|at| original.get(at as usize));
        match (piece, word.last_mut()) {
            (Some(piece), _) => word.push(piece.clone()),
            (None, Some(Piece::Text(text, false))) => text.push(c),
            (None, _) => word.push(Piece::Text(c.into(), false)),
        }
    }
    word
}

/// Expands the brace groups in a text.
fn braces(pattern: &str) -> Vec<String> {
    let is_within_limit = pattern.matches('{').count() <= BRACES_MAX;
    let mut opens = pattern.match_indices('{').filter(|_| is_within_limit);
    let Some(Group { before, alternatives, after }) =
        opens.find_map(|(open, _)| Group::at(pattern, open))
    else {
        return vec![pattern.to_string()];
    };

    let tails = braces(after);
    let middles = alternatives.iter().flat_map(|alternative| braces(alternative));
    let words =
        middles.flat_map(|middle| tails.iter().map(move |tail| format!("{before}{middle}{tail}")));

    // Stop just past the limits, so that the caller reports them.
    let mut bytes = 0;
    let within = |word: &String| {
        let before = bytes;
        bytes += word.len();
        before <= EXPANSION_BYTES_MAX
    };
    words.take(WORDS_MAX + 1).take_while(within).collect()
}

/// A brace group, and the text around it.
struct Group<'a> {
    before: &'a str,
    alternatives: Vec<String>,
    after: &'a str,
}

impl<'a> Group<'a> {
    /// Parses the group whose opening brace is at `open`. Returns `None` if it is plain text.
    fn at(pattern: &'a str, open: usize) -> Option<Group<'a>> {
        let mut alternatives = Vec::new();
        let mut start = open + 1;
        let mut depth = 0;

        for (at, c) in pattern[open..].char_indices().map(|(at, c)| (open + at, c)) {
            match c {
                '{' => depth += 1,
                '}' if depth > 1 => depth -= 1,
                ',' if depth == 1 => {
                    alternatives.push(pattern[start..at].into());
                    start = at + 1;
                }
                '}' => {
                    if alternatives.is_empty() {
                        alternatives = range(&pattern[start..at])?;
                    } else {
                        alternatives.push(pattern[start..at].into());
                    }
                    return Some(Group {
                        before: &pattern[..open],
                        alternatives,
                        after: &pattern[at + 1..],
                    });
                }
                _ => {}
            }
        }
        None
    }
}

/// Expands a range of numbers such as `01..10..2`, or of letters such as `a..e`.
fn range(text: &str) -> Option<Vec<String>> {
    let mut parts = text.split("..");
    let first = parts.next()?;
    let last = parts.next()?;
    let step = parts.next().and_then(|step| step.parse().ok()).unwrap_or(1);
    number_range(first, last, step).or_else(|| letter_range(first, last))
}

fn number_range(first: &str, last: &str, step: i64) -> Option<Vec<String>> {
    let from = i128::from(first.parse::<i64>().ok()?);
    let to = i128::from(last.parse::<i64>().ok()?);
    let step = i128::from(step).abs().max(1);
    let steps = ((to - from).abs() / step).min(WORDS_MAX as i128);
    let change = if to < from { -step } else { step };

    let is_padded = [first, last].iter().any(|end| end.len() > 1 && end.starts_with('0'));
    let width = if is_padded { first.len().max(last.len()).min(1_000) } else { 1 };
    Some(
        (0..=steps).map(|index| zero_padded(&(from + index * change).to_string(), width)).collect(),
    )
}

fn letter_range(first: &str, last: &str) -> Option<Vec<String>> {
    let letter = |text: &str| text.chars().next().filter(|_| text.len() == 1);
    let from = letter(first)?;
    let to = letter(last)?;

    Some(if from <= to {
        (from..=to).map(String::from).collect()
    } else {
        (to..=from).rev().map(String::from).collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expands_braces() {
        for (text, want) in [
            ("a{b,c}d", "abd acd"),
            ("{1..3}", "1 2 3"),
            ("x{a,b}{1..2}", "xa1 xa2 xb1 xb2"),
            ("{alone}", "{alone}"),
            ("f{,.bak}", "f f.bak"),
        ] {
            assert_eq!(braces(text).join(" "), want, "{text}");
        }
    }
}
