//! Proposes one-line corrections for a YAML document that doesn't parse.

use super::{MistakeKind, has_content, previous};

/// Keys that usually belong at the left margin of a manifest.
const TOP_LEVEL_KEYS: [&str; 5] = ["apiVersion:", "kind:", "metadata:", "spec:", "data:"];

/// A replacement for one line, and the mistake that it would fix.
pub(super) struct Correction {
    pub index: usize,
    pub text: String,
    pub kind: MistakeKind,
}

/// Returns corrections for an error at the line `failed`, the most likely one first.
pub(super) fn near(lines: &[&str], failed: usize) -> Vec<Correction> {
    let mut corrections = Vec::new();
    let unclosed = [
        (open_quote(&lines[..=failed]), MistakeKind::UnclosedQuote),
        (open_bracket(lines), MistakeKind::UnclosedBracket),
    ];
    for (opening, kind) in unclosed {
        if let Some((index, closing)) = opening {
            corrections.push(Correction {
                index,
                text: format!("{}{closing}", lines[index]),
                kind,
            });
        }
    }

    let parent = lines[..failed]
        .iter()
        .rposition(|line| has_content(line) && indent(line) < indent(lines[failed]));
    let mut suspects: Vec<usize> =
        [Some(failed), previous(lines, failed), parent].into_iter().flatten().collect();
    suspects.dedup();
    corrections.extend(suspects.iter().filter_map(|&index| punctuation(lines[index], index)));

    // Moving either of two lines can make them agree, so start with one that looks out of place.
    let (misplaced, others): (Vec<usize>, Vec<usize>) =
        suspects.iter().partition(|&&index| looks_misplaced(lines, index));
    for index in misplaced.into_iter().chain(others) {
        corrections.extend(indentations(lines, index));
    }
    corrections
}

/// Adds the space, colon or quotes that a line seems to lack.
fn punctuation(line: &str, index: usize) -> Option<Correction> {
    let entry = line.trim_start_matches(' ').trim_start_matches("- ");
    let margin = &line[..line.len() - entry.len()];
    let rest = entry.trim_start_matches(|c: char| c.is_alphanumeric() || "-_./".contains(c));
    let key = &entry[..entry.len() - rest.len()];

    let (entry, kind) = if let Some(item) = entry.strip_prefix('-') {
        (format!("- {item}"), MistakeKind::SpaceAfterDash)
    } else if let Some(value) = rest.strip_prefix(": ") {
        let is_special = value.starts_with(['*', '@', '`', '%', '"', '-'])
            || value.contains(": ")
            || value.ends_with(':');
        if !is_special || value.starts_with(['{', '[']) {
            return None;
        }
        (format!("{key}: ''"), MistakeKind::NeedsQuotes)
    } else if let Some(value) = rest.strip_prefix(':') {
        (format!("{key}: {value}"), MistakeKind::SpaceAfterColon)
    } else if entry.starts_with(['*', '@', '`', '%']) {
        ("''".to_owned(), MistakeKind::NeedsQuotes)
    } else if !key.is_empty() && rest.split_whitespace().count() <= 2 {
        (format!("{key}: {rest}"), MistakeKind::MissingColon)
    } else {
        return None;
    };
    Some(Correction { index, text: format!("{margin}{entry}"), kind })
}

/// Moves a line to the columns that its neighbors suggest.
fn indentations(lines: &[&str], index: usize) -> Vec<Correction> {
    let current = indent(lines[index]);
    let above = previous(lines, index).map_or(0, |index| indent(lines[index]));
    let below = next_indent(lines, index).unwrap_or(above);
    let step = indent_step(lines);

    let expected = if opens_block(lines[index]) { below.saturating_sub(step) } else { below };
    let mut columns = vec![
        expected,
        below,
        above,
        above + step,
        above.saturating_sub(step),
        current.saturating_sub(1),
    ];
    columns.retain(|column| *column != current);
    columns.dedup();

    let correction = |column: usize| Correction {
        index,
        text: " ".repeat(column) + &lines[index][current..],
        kind: if column > current { MistakeKind::IndentMore } else { MistakeKind::IndentLess },
    };
    columns.into_iter().map(correction).collect()
}

fn looks_misplaced(lines: &[&str], index: usize) -> bool {
    let line = lines[index];
    let column = indent(line);
    if !column.is_multiple_of(2) {
        return true;
    }
    if line[column..].starts_with('-') {
        return false;
    }

    let above = previous(lines, index).map_or("", |index| lines[index]);
    let below = next_indent(lines, index).unwrap_or(0);
    let leaves_block_empty = opens_block(above) && column <= indent(above);
    let interrupts_block = !opens_block(line) && column == 0 && below > 0 && indent(above) > 0;
    let skips_level = below > column + indent_step(lines);
    let is_top_level = TOP_LEVEL_KEYS.iter().any(|key| line.starts_with(key));
    leaves_block_empty || !is_top_level && (interrupts_block || skips_level)
}

fn opens_block(line: &str) -> bool {
    line.trim_end().ends_with(':')
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn next_indent(lines: &[&str], index: usize) -> Option<usize> {
    lines[index + 1..].iter().find(|line| has_content(line)).map(|line| indent(line))
}

/// Returns the number of spaces by which the document indents a block.
fn indent_step(lines: &[&str]) -> usize {
    lines.iter().map(|line| indent(line)).filter(|column| *column > 1).min().unwrap_or(2)
}

/// Returns the last line that starts a quoted value without ending it, and the missing quote.
pub(super) fn open_quote(lines: &[&str]) -> Option<(usize, char)> {
    lines.iter().enumerate().rev().find_map(|(index, line)| {
        let offset = line.find(['"', '\''])?;
        let quote = char::from(line.as_bytes()[offset]);
        let before = line[..offset].trim_end();

        let starts_value = before.is_empty() || before.ends_with([':', '-', '[', '{', ',']);
        (starts_value && !line.matches(quote).count().is_multiple_of(2)).then_some((index, quote))
    })
}

/// Returns the line of the innermost bracket that is never closed, and the missing bracket.
pub(super) fn open_bracket(lines: &[&str]) -> Option<(usize, char)> {
    let mut open = Vec::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| has_content(line)) {
        let unquoted = line.split('"').step_by(2);
        for c in unquoted.flat_map(str::chars) {
            match c {
                '[' => open.push((index, ']')),
                '{' => open.push((index, '}')),
                ']' | '}' => open.truncate(open.len().saturating_sub(1)),
                _ => {}
            }
        }
    }
    open.pop()
}
