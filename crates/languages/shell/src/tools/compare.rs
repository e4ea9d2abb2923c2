//! `diff`, `cmp` and `comm`.
//!
//! Known deviations:
//! - `diff` always prints a unified diff, like BusyBox, and handles at most 4,000 lines per file.

use std::cmp::Ordering;
use std::fmt::Write as _;

use base::bytes::bytes;

use super::{Done, TextToolCall};

/// The maximum number of lines per file.
const LINES_MAX: usize = 4_000;
/// The number of context lines around a change.
const CONTEXT: usize = 3;

/// Reads the two files to compare, with their names.
fn both<'a>(invocation: &TextToolCall<'a>) -> Result<[(&'a str, String); 2], Done> {
    let (texts, missing) = invocation.texts(0);
    if !missing.is_empty() {
        return Err(Done::fail(missing, 2));
    }
    texts.try_into().map_err(|_| Done { status: 2, ..invocation.fail("name two files") })
}

/// Returns the result for files that differ: this output and exit status 1.
fn differ(out: String) -> Done {
    Done { status: 1, ..Done::ok(out) }
}

pub(super) fn diff(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let [(old_name, old), (new_name, new)] = both(invocation)?;
    if old == new {
        let same =
            invocation.has('s').then(|| format!("Files {old_name} and {new_name} are identical\n"));
        return Ok(Done::ok(same.unwrap_or_default()));
    }
    Ok(differ(match unified(&old, &new).filter(|_| !invocation.has('q')) {
        Some(hunks) => format!("--- {old_name}\n+++ {new_name}\n{hunks}"),
        None => format!("Files {old_name} and {new_name} differ\n"),
    }))
}

pub(super) fn cmp(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let [(old_name, old), (new_name, new)] = both(invocation)?;
    let old = bytes(&old);
    let new = bytes(&new);

    let equal = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    Ok(if old == new {
        Done::default()
    } else if invocation.has('s') {
        differ(String::new())
    } else if equal == old.len().min(new.len()) {
        invocation.fail(format!("EOF on {}", if equal == old.len() { old_name } else { new_name }))
    } else {
        let line = 1 + old[..equal].iter().filter(|byte| **byte == b'\n').count();
        differ(format!("{old_name} {new_name} differ: char {}, line {line}\n", equal + 1))
    })
}

pub(super) fn comm(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let [(_, old), (_, new)] = both(invocation)?;
    let mut old = old.lines().peekable();
    let mut new = new.lines().peekable();
    let shown = ['1', '2', '3'].map(|column| !invocation.has(column));
    let mut out = String::new();
    loop {
        let order = match (old.peek(), new.peek()) {
            (Some(a), Some(b)) => a.cmp(b),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (None, None) => return Ok(Done::ok(out)),
        };
        let (column, line) = match order {
            Ordering::Less => (0, old.next()),
            Ordering::Greater => (1, new.next()),
            Ordering::Equal => (2, old.next().and(new.next())),
        };

        if shown[column] {
            let tabs = "\t".repeat(shown[..column].iter().filter(|is| **is).count());
            let _ = writeln!(out, "{tabs}{}", line.unwrap_or_default());
        }
    }
}

/// Returns the hunks of a unified diff, empty for equal texts. Returns `None` if a text is too
/// long.
pub fn unified(old: &str, new: &str) -> Option<String> {
    if old == new {
        return Some(String::new());
    }
    if old.lines().count().max(new.lines().count()) > LINES_MAX {
        return None;
    }
    base::diff::unified(old, new, CONTEXT, &|_| false)
}

#[cfg(test)]
mod tests {
    use super::unified;

    fn check(old: &str, new: &str, hunks: &str) {
        assert_eq!(unified(old, new).expect("short texts"), hunks);
    }

    #[test]
    fn equal_texts_have_no_difference() {
        check("a\n", "a\n", "");
    }

    #[test]
    fn diff_shows_context_lines() {
        check(
            "1\n2\n3\n4\n5\n6\n7\n8\n",
            "1\n2\n3\n4\nfive\n6\n7\n8\n",
            "@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+five\n 6\n 7\n 8\n",
        );
    }

    #[test]
    fn a_new_text_is_all_additions() {
        check("", "a\nb\n", "@@ -0,0 +1,2 @@\n+a\n+b\n");
    }
}
