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
    let texts = (is_enabled && word.iter().any(has_brace)).then(|| {
        let text = |(code, piece): (u32, &Piece)| match piece {
            Piece::Text(text, false) => text.clone(),
            _ => char::from_u32(code).map(String::from).unwrap_or_default(),
        };
        braces(&(FIRST_PIECE..).zip(word).map(text).collect::<String>())
    });
    let restore = move |text: String| {
        let mut pieces = Word::new();
        for c in text.chars() {
            let original =
                u32::from(c).checked_sub(FIRST_PIECE).and_then(|at| word.get(at as usize));
            match (original, pieces.last_mut()) {
                (Some(piece), _) => pieces.push(piece.clone()),
                (None, Some(Piece::Text(text, false))) => text.push(c),
                (None, _) => pieces.push(Piece::Text(c.into(), false)),
            }
        }
        Cow::Owned(pieces)
    };
    texts
        .is_none()
        .then_some(Cow::Borrowed(word))
        .into_iter()
        .chain(texts.into_iter().flatten().map(restore))
}

/// Expands the brace groups in a text.
fn braces(pattern: &str) -> Vec<String> {
    let whole = || vec![pattern.to_string()];
    if !(1..=BRACES_MAX).contains(&pattern.matches('{').count()) {
        return whole();
    }
    let mut opens = pattern.char_indices().filter(|(_, c)| *c == '{');
    let Some((open, close, parts)) = opens.find_map(|(open, _)| brace_group(pattern, open)) else {
        return whole();
    };
    let (head, tail) = (&pattern[..open], &pattern[close + 1..]);
    let tails = braces(tail);
    let each = parts.iter().flat_map(|part| braces(part));
    let words = each.flat_map(|part| tails.iter().map(move |tail| format!("{head}{part}{tail}")));
    // Stop just past the limits, so that the caller reports them.
    let mut bytes = 0;
    let within = |word: &String| {
        let before = bytes;
        bytes += word.len();
        before <= EXPANSION_BYTES_MAX
    };
    words.take(WORDS_MAX + 1).take_while(within).collect()
}

/// Returns the offsets of the braces of the group at `open` and its alternatives, unless it is plain text.
fn brace_group(pattern: &str, open: usize) -> Option<(usize, usize, Vec<String>)> {
    let (mut depth, mut cuts) = (0, vec![open]);
    for (at, c) in pattern[open..].char_indices().map(|(at, c)| (open + at, c)) {
        match c {
            '{' => depth += 1,
            ',' if depth == 1 => cuts.push(at),
            '}' if depth > 1 => depth -= 1,
            '}' if cuts.len() == 1 => return Some((open, at, range(&pattern[open + 1..at])?)),
            '}' => {
                cuts.push(at);
                return Some((
                    open,
                    at,
                    cuts.windows(2).map(|cut| pattern[cut[0] + 1..cut[1]].into()).collect(),
                ));
            }
            _ => {}
        }
    }
    None
}

fn range(text: &str) -> Option<Vec<String>> {
    let mut ends = text.split("..");
    let (first, last) = (ends.next()?, ends.next()?);
    if let (Ok(a), Ok(b)) = (first.parse::<i64>(), last.parse::<i64>()) {
        let step = ends.next().and_then(|s| s.parse::<i64>().ok()).unwrap_or(1);
        let (a, b, step) = (i128::from(a), i128::from(b), i128::from(step).abs().max(1));
        let count = ((b - a).abs() / step).min(WORDS_MAX as i128);
        let is_padded = [first, last].iter().any(|end| end.len() > 1 && end.starts_with('0'));
        let width = if is_padded { first.len().max(last.len()).min(1_000) } else { 1 };
        let sign = if b < a { -step } else { step };
        return Some(
            (0..=count).map(|i| zero_padded(&(a + i * sign).to_string(), width)).collect(),
        );
    }
    let letter = |text: &str| text.chars().next().filter(|_| text.len() == 1);
    let (a, b) = (letter(first)?, letter(last)?);
    Some((a..=b).chain((b..=a).rev().filter(|_| b < a)).map(String::from).collect())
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
