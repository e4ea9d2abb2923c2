//! Finds where a deck's slides and their speaker notes start.

use super::properties::{Properties, directives};
use super::rows::{Marker, Row};
use super::separators::Separators;
use crate::files::is_among;

/// The program that a deck was written for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    Marp,
    Reveal,
    Remark,
    Slidev,
}

/// The separators of one deck.
pub(super) struct Syntax {
    pub tool: Tool,
    /// Whether blank lines separate slides.
    pub splits_at_gaps: bool,
    /// The levels of the headings that start a slide.
    pub heading_levels: Vec<usize>,
    pub declared: Separators,
}

impl Syntax {
    pub fn new(
        tool: Tool,
        head: &Properties<'_>,
        rows: &[Row<'_>],
        declared: Separators,
    ) -> Syntax {
        let mut comments = rows.iter().flat_map(|row| &row.comments);
        let divider = comments.find_map(|comment| directives(comment).get("headingDivider"));
        let divider = divider.or(head.get("headingDivider slide-level")).unwrap_or_default();
        let heading_levels = match divider.parse::<usize>() {
            Ok(deepest) => (1..=deepest.min(6)).collect(),
            Err(_) => (1..=6_usize).filter(|level| divider.contains(&level.to_string())).collect(),
        };

        Syntax { tool, splits_at_gaps: false, heading_levels, declared }
    }

    /// Returns the rows between the separators. Some of the parts may be empty.
    pub fn split<'r, 'a>(&self, rows: &'r [Row<'a>]) -> Vec<&'r [Row<'a>]> {
        let mut parts = Vec::new();
        let mut start = 0;
        let mut has_text = false;
        for (position, row) in rows.iter().enumerate() {
            let above = &rows[start..position];
            if self.is_separator(row, above) {
                parts.push(above);
                start = position + 1;
                has_text = false;
                continue;
            }

            if has_text && self.starts_slide(row, above) {
                parts.push(above);
                start = position;
                has_text = false;
            }
            has_text |= !row.is_blank() && !row.text.trim_start().starts_with("<section");
        }
        parts.push(&rows[start..]);
        parts
    }

    /// Returns the rest of a line that starts the speaker notes.
    pub fn notes_start<'r>(&self, row: &'r Row<'_>) -> Option<&'r str> {
        let line = row.prose().trim_start();
        match self.tool {
            Tool::Marp | Tool::Slidev => None,
            Tool::Remark => (line == "???").then_some(""),
            Tool::Reveal if self.declared.notes.is_some() => {
                (row.marker == Some(Marker::Notes)).then_some("")
            }
            Tool::Reveal => ["note:", "notes:", "speaker notes:"].into_iter().find_map(|marker| {
                let (start, rest) = line.split_at_checked(marker.len())?;
                start.eq_ignore_ascii_case(marker).then_some(rest.trim_start())
            }),
        }
    }

    fn is_separator(&self, row: &Row<'_>, above: &[Row<'_>]) -> bool {
        if matches!(row.marker, Some(Marker::Separator | Marker::HiddenSection)) {
            return true;
        }

        let line = match row.comments[..] {
            [comment] if row.is_blank() => format!("<!--{}-->", comment.replace(' ', "")),
            _ if row.text.starts_with("  ") => return false,
            _ => row.prose().replace(' ', ""),
        };

        match self.tool {
            Tool::Marp => is_run(&line, "*_") || is_run(&line, "-") && !ends_in_paragraph(above),
            Tool::Remark => is_among(&line, "--- <!--break-->"),
            Tool::Slidev => is_run(&line, "-"),
            Tool::Reveal => self.separates_reveal(&line, above),
        }
    }

    /// The page that loads a deck usually declares its separators, so the common ones all count.
    fn separates_reveal(&self, line: &str, above: &[Row<'_>]) -> bool {
        let Separators { horizontal, vertical, .. } = &self.declared;
        if line == "---" {
            return horizontal.is_none();
        }
        if horizontal.is_some() && vertical.is_some() {
            return false;
        }

        is_among(line, "-- ---- -v- --v-- <!--s--> <!--v--> <!--slide-->")
            || is_run(line, "vV+_>")
            || is_run(line, "-=") && !ends_in_paragraph(above)
    }

    fn starts_slide(&self, row: &Row<'_>, above: &[Row<'_>]) -> bool {
        let is_empty =
            |row: &Row<'_>| row.is_blank() && row.comments.is_empty() && row.notes.is_empty();
        if self.splits_at_gaps && !is_empty(row) {
            // Two blank lines may also be an accident, in the middle of the notes.
            let gap = above.iter().rev().take_while(|row| is_empty(row)).count();
            return gap > 2 || gap == 2 && (row.is_blank() || row.text.starts_with(['#', '!']));
        }

        row.heading_level().is_some_and(|level| self.heading_levels.contains(&level))
            || self.tool == Tool::Reveal && row.prose().trim_start().starts_with("<section")
    }
}

/// Returns whether a line repeats one of these symbols, at least three times.
fn is_run(line: &str, symbols: &str) -> bool {
    line.len() >= 3 && symbols.chars().any(|symbol| line.chars().all(|c| c == symbol))
}

/// Returns whether dashes below these rows would underline a heading.
pub(super) fn ends_in_paragraph(rows: &[Row<'_>]) -> bool {
    let is_text = |row: &&Row<'_>| !row.prose().is_empty() && row.heading_level().is_none();
    let is_plain = |row: &Row<'_>| {
        let marker = row.text.split_whitespace().next().unwrap_or_default();
        let is_item = is_among(marker.trim_start_matches(|c: char| c.is_ascii_digit()), "* + . )");
        !is_item && !row.text.starts_with([' ', '-', '=', '>', '<', '|', '!', '$', ':'])
    };

    let mut paragraph = rows.iter().rev().take_while(is_text).peekable();
    paragraph.peek().is_some() && paragraph.all(is_plain)
}
