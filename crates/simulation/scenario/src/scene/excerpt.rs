//! Takes the lines that a stage shows from one of the scene's own files.

use std::ops::RangeInclusive;

use api::Json;
use protocol::{CardLine, LineChange, StageCard};

use crate::read::Fields;

type Line = (Option<LineChange>, String);

/// The largest file that a card takes lines from.
const FILE_BYTES_MAX: usize = 32 << 10;

/// Reads a stage's `manifest` field.
pub(super) fn read(fields: Fields<'_>) -> Option<StageCard> {
    let root = fields.file();
    let text_of = |key| {
        fields.typed(key, "the name of one of the \"files\"", |name| {
            Some((name.as_str()?, root.get("files")?.get(name.as_str()?)?.as_str()?))
        })
    };
    let manifests = root.get("manifests").and_then(Json::as_str).unwrap_or_default();
    let (file, text) = text_of("file").unwrap_or(("", manifests));
    let earlier = text_of("from").map(|(_, text)| text);

    if text.len().max(earlier.map_or(0, str::len)) > FILE_BYTES_MAX {
        let most = FILE_BYTES_MAX >> 10;
        fields.report_error(
            "",
            format!("a card can only show lines of a file of at most {most} KiB"),
        );
        return None;
    }
    // Comparing files that differ too much for a card is slow.
    if fields.has_too_many_errors() {
        return None;
    }

    let count = text.lines().count();
    let wanted = format!("line numbers up to {count}, such as \"2, 5-9\"");
    let ranges = fields.typed("lines", &wanted, |value| {
        parse_ranges(&value.as_str().map_or_else(|| value.to_string(), Into::into), count)
    });

    let all = compare(earlier.unwrap_or(text), text);
    let is_wanted = ranges.map_or_else(|| vec![true; all.len()], |ranges| select(&all, &ranges));
    let count = is_wanted.iter().filter(|is_wanted| **is_wanted).count();
    if !(1..=StageCard::LINES_MAX).contains(&count) {
        let most = StageCard::LINES_MAX;
        fields
            .report_error("", format!("choose 1 to {most} \"lines\" of the manifest, not {count}"));
    }
    fields.finish();

    let all = Vec::from_iter(all.iter().map(|(change, text)| (*change, text.as_str())));
    Some(StageCard::Manifest { file: file.into(), lines: CardLine::excerpt(&all, &is_wanted) })
}

fn parse_ranges(text: &str, line_count: usize) -> Option<Vec<RangeInclusive<usize>>> {
    let parse = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let (first, last) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
        [1, first, last, line_count].is_sorted().then_some(first..=last)
    };
    let ranges: Vec<_> = text.split(',').map(parse).collect::<Option<_>>()?;
    (ranges.len() <= StageCard::LINES_MAX).then_some(ranges)
}

/// Returns all lines of both texts, with those that differ marked.
fn compare(old: &str, new: &str) -> Vec<Line> {
    let hunk = base::diff::unified(old, new, old.len() + 1, &|_| false).unwrap_or_default();
    if hunk.is_empty() {
        return new.lines().map(|line| (None, line.into())).collect();
    }

    let read = |line: &str| match line.split_at_checked(1)? {
        ("-", text) => Some((Some(LineChange::Removed), text.into())),
        ("+", text) => Some((Some(LineChange::Added), text.into())),
        (" ", text) => Some((None, text.into())),
        _ => None,
    };
    hunk.lines().filter_map(read).collect()
}

/// Returns for each line whether it has changed, or has one of these numbers in the new text.
fn select(lines: &[Line], ranges: &[RangeInclusive<usize>]) -> Vec<bool> {
    let mut number = 0;
    let is_wanted = |(change, _): &Line| {
        number += usize::from(*change != Some(LineChange::Removed));
        change.is_some() || ranges.iter().any(|range| range.contains(&number))
    };
    lines.iter().map(is_wanted).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_excerpt_of_a_diff_has_every_change() {
        let lines = compare("a\nb\nc\nd\n", "a\nB\nc\nd\n");
        assert_eq!(lines[1], (Some(LineChange::Removed), "b".into()));
        assert_eq!(lines[2], (Some(LineChange::Added), "B".into()));
        assert_eq!(
            select(&lines, &parse_ranges("4", 4).unwrap()),
            [false, true, true, false, true]
        );
    }

    #[test]
    fn lines_must_exist() {
        assert_eq!(parse_ranges("1, 3-4", 4), Some(vec![1..=1, 3..=4]));
        for text in ["0", "5", "3-2", "", "1-"] {
            assert_eq!(parse_ranges(text, 4), None, "{text}");
        }
    }
}
