//! Unified diffs, with the shortest edit script from Myers' O(ND) algorithm.

use std::fmt::Write as _;
use std::ops::Range;

/// The maximum number of removed and added lines to search for. The search then takes 32 MB.
const EDITS_MAX: usize = 4_000;

/// A run of old lines, and the new lines that replace it.
struct Change {
    old: Range<usize>,
    new: Range<usize>,
}

/// Returns the hunks of a unified diff, which are empty if the texts are equal.
///
/// Each hunk has up to `context` lines on both sides, and stops short of the old lines for whose
/// index `is_private` holds. Texts with thousands of changes are replaced whole, or give `None` if
/// that would show a private line.
pub fn unified(
    old: &str,
    new: &str,
    context: usize,
    is_private: &dyn Fn(usize) -> bool,
) -> Option<String> {
    let old: Vec<&str> = old.split_inclusive('\n').collect();
    let new: Vec<&str> = new.split_inclusive('\n').collect();
    let changes = match changes(&old, &new) {
        Some(changes) => changes,
        None if (0..old.len()).any(is_private) => return None,
        None => vec![Change { old: 0..old.len(), new: 0..new.len() }],
    };

    let mut out = String::new();
    for hunk in changes.chunk_by(|a, b| b.old.start - a.old.end < 2 * context) {
        let first = &hunk[0];
        let last = &hunk[hunk.len() - 1];

        // `patch` takes uneven context for the start or end of the file, so both sides shrink together.
        let widened = |lines: usize| {
            first.old.start.saturating_sub(lines)..old.len().min(last.old.end + lines)
        };
        let shown = (0..=context).map(widened).rfind(|shown| {
            !(shown.start..first.old.start).chain(last.old.end..shown.end).any(is_private)
        })?;
        let new_start = first.new.start - (first.old.start - shown.start);
        let new_end = last.new.end + (shown.end - last.old.end);
        let _ = writeln!(out, "@@ -{} +{} @@", header(&shown), header(&(new_start..new_end)));

        let mut position = shown.start;
        for change in hunk {
            write_lines(&mut out, ' ', &old[position..change.old.start]);
            write_lines(&mut out, '-', &old[change.old.clone()]);
            write_lines(&mut out, '+', &new[change.new.clone()]);
            position = change.old.end;
        }
        write_lines(&mut out, ' ', &old[position..shown.end]);
    }
    Some(out)
}

fn header(lines: &Range<usize>) -> String {
    match lines.len() {
        0 => format!("{},0", lines.start),
        1 => lines.end.to_string(),
        count => format!("{},{count}", lines.start + 1),
    }
}

fn write_lines(out: &mut String, sign: char, lines: &[&str]) {
    for line in lines {
        let ending = if line.ends_with('\n') { "" } else { "\n\\ No newline at end of file\n" };
        let _ = write!(out, "{sign}{line}{ending}");
    }
}

/// Returns the changes of a shortest edit script that keeps equal lines as early as it can.
fn changes(old: &[&str], new: &[&str]) -> Option<Vec<Change>> {
    let (rounds, mut removals) = search(old, new)?;

    let mut changes: Vec<Change> = Vec::new();
    let mut old_line = 0;
    let mut new_line = 0;
    for round in rounds.iter().rev() {
        while old.get(old_line) == new.get(new_line) {
            old_line += 1;
            new_line += 1;
        }
        if changes.last().is_none_or(|change| change.old.end < old_line) {
            changes.push(Change { old: old_line..old_line, new: new_line..new_line });
        }

        // Remove the line if the remaining edits can still keep all the remaining common lines.
        let common = old.len() - old_line - removals;
        if removals > 0 && round[removals - 1] as usize >= common {
            removals -= 1;
            old_line += 1;
        } else {
            new_line += 1;
        }

        let change = changes.last_mut()?;
        change.old.end = old_line;
        change.new.end = new_line;
    }
    Some(changes)
}

/// Searches backward from the ends of the texts, allowing one more edit in each round.
///
/// `rounds[edits][removals]` is the largest number of common lines that those edits get past.
/// Returns the rounds that fell short, and the number of removals in the script that didn't.
fn search(old: &[&str], new: &[&str]) -> Option<(Vec<Vec<u32>>, usize)> {
    let mut rounds: Vec<Vec<u32>> = Vec::new();
    for edits in 0..=EDITS_MAX {
        let previous = rounds.last().map_or(&[][..], Vec::as_slice);
        let mut round = Vec::with_capacity(edits + 1);
        for removals in 0..=edits {
            let best = previous.get(removals.saturating_sub(1)).max(previous.get(removals));
            let common = best.map_or(0, |common| *common as usize);
            let old = &old[..old.len().saturating_sub(common + removals)];
            let new = &new[..new.len().saturating_sub(common + edits - removals)];

            let equal = old.iter().rev().zip(new.iter().rev()).take_while(|(a, b)| a == b).count();
            if equal == old.len() && equal == new.len() {
                return Some((rounds, removals));
            }
            round.push((common + equal) as u32);
        }
        rounds.push(round);
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_turn_any_text_into_any_other() {
        // Every text of up to six lines that are `a` or `b`.
        let texts: Vec<Vec<&str>> = (1..128_usize)
            .map(|bits| (0..bits.ilog2()).map(|bit| ["a", "b"][(bits >> bit) & 1]).collect())
            .collect();
        for old in &texts {
            for new in &texts {
                let mut patched = old.clone();
                for change in changes(old, new).unwrap().into_iter().rev() {
                    patched.splice(change.old, new[change.new].iter().copied());
                }
                assert_eq!(&patched, new, "from {old:?}");
            }
        }
    }

    #[test]
    fn distant_changes_get_their_own_hunks() {
        let hunks = unified("a\nb\nc\nd\ne\n", "b\nc\nd\ne", 1, &|_| false).unwrap();
        let second = "@@ -4,2 +3,2 @@\n d\n-e\n+e\n\\ No newline at end of file\n";
        assert_eq!(hunks, format!("@@ -1,2 +1 @@\n-a\n b\n{second}"));
    }
}
