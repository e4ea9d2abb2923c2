//! Makes kubectl's tables narrower without separating a value from its column's name.

use i18n::t;

use super::CardRow;

pub(super) const COLUMN_GAP: &str = "  ";

/// Returns whether a line is a row of column names.
pub(super) fn is_header(line: &str) -> bool {
    line.starts_with(char::is_uppercase)
        && line.contains(COLUMN_GAP)
        && !line.contains(char::is_lowercase)
}

/// Narrows the gaps of each table, and continues it below itself with the columns that are beyond
/// `width` characters. Each continuation gets a label, because kubectl itself prints the table in one
/// piece. Other rows stay as they are.
pub(super) fn fold(rows: &[CardRow], width: usize) -> Vec<CardRow> {
    let mut folded = Vec::new();
    for paragraph in rows.chunk_by(|a, b| a.text.is_empty() == b.text.is_empty()) {
        if is_header(&paragraph[0].text) {
            folded.extend(fold_table(paragraph, width));
        } else {
            folded.extend_from_slice(paragraph);
        }
    }
    folded
}

fn fold_table(rows: &[CardRow], width: usize) -> Vec<CardRow> {
    let columns = columns(rows);
    let names = columns.iter().find(|column| column[0].trim_end() == "NAME");

    let mut parts: Vec<Vec<String>> = Vec::new();
    for column in &columns {
        if let Some(part) = parts.last_mut()
            && let Some(wider) = joined(part, column, width)
        {
            *part = wider;
            continue;
        }

        // A continuation repeats the names if they fit, so that each value keeps its object.
        let earlier_names = names.filter(|names| !parts.is_empty() && *names != column);
        let named = earlier_names.and_then(|names| joined(names, column, width));
        parts.push(named.unwrap_or_else(|| column.clone()));
    }

    let mut folded = Vec::new();
    for part in parts {
        if !folded.is_empty() {
            folded.push(CardRow::note(t!("stage-card-more-columns")));
        }
        folded
            .extend(rows.iter().zip(part).map(|(row, text)| row.with_text(text.trim_end().into())));
    }
    folded
}

/// Puts two columns side by side, unless they would be wider than `width`.
fn joined(left: &[String], right: &[String], width: usize) -> Option<Vec<String>> {
    let lines = left.iter().zip(right).map(|(left, right)| format!("{left}{COLUMN_GAP}{right}"));
    let lines = Vec::from_iter(lines);
    (lines[0].chars().count() <= width).then_some(lines)
}

/// Returns the cells of each column, padded to the same width.
fn columns(rows: &[CardRow]) -> Vec<Vec<String>> {
    let lines: Vec<Vec<char>> = rows.iter().map(|row| row.text.chars().collect()).collect();
    let header = &lines[0];

    // A watch prints rows that don't line up with its header. Such columns stay together.
    let starts_column = |at: &usize| {
        let follows_space = |line: &Vec<char>| line.get(at - 1).is_none_or(|it| *it == ' ');
        header[*at] != ' ' && header[at - 2] == ' ' && lines.iter().all(follows_space)
    };
    let starts = (COLUMN_GAP.len()..header.len()).filter(starts_column);
    let edges = Vec::from_iter([0].into_iter().chain(starts).chain([usize::MAX]));

    let mut columns = Vec::new();
    for edge in edges.windows(2) {
        let cell = |line: &Vec<char>| String::from_iter(line.iter().take(edge[1]).skip(edge[0]));
        let cells = Vec::from_iter(lines.iter().map(cell));
        let width = cells.iter().map(|cell| cell.trim_end().chars().count()).max().unwrap_or(0);
        columns.push(cells.iter().map(|cell| format!("{:width$}", cell.trim_end())).collect());
    }
    columns
}
