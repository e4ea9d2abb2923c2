//! Unified diffs between two versions of a file.

use std::fmt::Write as _;

/// The maximum number of context lines on each side of a hunk.
const CONTEXT: usize = 2;
/// The number of equal lines that end a hunk. Contexts of two hunks never overlap.
const RESYNC: usize = 2 * CONTEXT;

/// Returns a diff for `patch -p1` or `git apply`, which is empty if the texts are equal.
///
/// The context stops short of lines for which `is_private` holds.
pub(crate) fn unified(
    name: &str,
    old: &str,
    new: &str,
    is_private: &dyn Fn(usize) -> bool,
) -> String {
    let old: Vec<&str> = old.split_inclusive('\n').collect();
    let new: Vec<&str> = new.split_inclusive('\n').collect();
    let (mut out, mut i, mut j) = (String::new(), 0, 0);
    while i < old.len() || j < new.len() {
        if old.get(i) == new.get(j) {
            (i, j) = (i + 1, j + 1);
            continue;
        }
        let (removed, added) = changed(&old[i..], &new[j..], RESYNC);
        let end = i + removed;
        let around = |n: usize| (i.saturating_sub(n)..i).chain(end..old.len().min(end + n));
        let context = (0..=CONTEXT).rfind(|n| !around(*n).any(is_private)).unwrap_or(0);
        let (before, after) = (context.min(i), context.min(old.len() - end));
        let range = |start: usize, changed: usize| {
            let length = before + changed + after;
            format!("{},{length}", start - before + usize::from(length > 0))
        };
        let _ = writeln!(out, "@@ -{} +{} @@", range(i, removed), range(j, added));
        write_hunk(&mut out, &old[i - before..end + after], &new[j - before..j + added + after]);
        (i, j) = (end, j + added);
    }
    let name = name.trim_start_matches("./").trim_start_matches('/');
    if out.is_empty() { out } else { format!("--- a/{name}\n+++ b/{name}\n{out}") }
}

fn write_hunk(out: &mut String, mut old: &[&str], mut new: &[&str]) {
    let mut write = |sign: char, lines: &[&str]| {
        for line in lines {
            let ending = if line.ends_with('\n') { "" } else { "\n\\ No newline at end of file\n" };
            let _ = write!(out, "{sign}{line}{ending}");
        }
    };
    while !old.is_empty() || !new.is_empty() {
        let equal = old.iter().zip(new).take_while(|(old, new)| old == new).count();
        write(' ', &old[..equal]);
        let (removed, added) = changed(&old[equal..], &new[equal..], 1);
        write('-', &old[equal..equal + removed]);
        write('+', &new[equal..equal + added]);
        (old, new) = (&old[equal + removed..], &new[equal + added..]);
    }
}

/// Returns the fewest lines to remove and to add until the texts agree for `run` lines.
fn changed(old: &[&str], new: &[&str], run: usize) -> (usize, usize) {
    let agree = |&(removed, added): &(usize, usize)| match (old.get(removed..), new.get(added..)) {
        (Some(old), Some(new)) => old.iter().take(run).eq(new.iter().take(run)),
        _ => false,
    };
    let splits = |total: usize| (0..=total).map(move |removed| (removed, total - removed));
    (1..=old.len() + new.len()).flat_map(splits).find(agree).unwrap_or((old.len(), new.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hunks_have_context_unless_it_is_private() {
        let (old, new) = ("a\nb\nc\nd\ne\n", "a\nb\nC\nd\ne\n");
        let whole = "--- a/f\n+++ b/f\n@@ -1,5 +1,5 @@\n a\n b\n-c\n+C\n d\n e\n";
        assert_eq!(unified("f", old, new, &|_| false), whole);
        let short = "--- a/f\n+++ b/f\n@@ -2,3 +2,3 @@\n b\n-c\n+C\n d\n";
        assert_eq!(unified("f", old, new, &|line| line == 0), short);
        assert_eq!(unified("f", old, old, &|_| false), "");
    }
}
