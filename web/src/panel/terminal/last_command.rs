//! Finds the command that led to the displayed cluster, for the places that show only that one.

use std::rc::Rc;

use super::{Entry, elsewhere_label};
use crate::page::Page;

/// The most lines of output that are joined into one.
const LINES_MAX: usize = 2;

/// Returns the open tab's last command among those that led to the displayed cluster.
pub fn shown_command(page: &Page) -> Option<Rc<Entry>> {
    page.terminal.tab().entries.iter().nth_back(commands_elsewhere(page)).cloned()
}

/// Counts the open tab's last commands that ran after the displayed time, or on another branch,
/// as an undone command did. A note counts too.
pub fn commands_elsewhere(page: &Page) -> usize {
    let is_elsewhere = |when| elsewhere_label(page, when).is_some();
    let latest_first = page.terminal.tab().entries.iter().rev();
    latest_first.take_while(|entry| entry.is_note || entry.when.is_some_and(is_elsewhere)).count()
}

/// Returns a command's output as one line, or `None` if it needs the terminal.
pub fn one_line(entry: &Entry) -> Option<String> {
    if entry.reads.is_some() || entry.blocks.len() > 1 {
        return None;
    }

    let output = entry.text();
    let lines: Vec<&str> = output.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    // Joining a table's header and row would lose its columns.
    let is_table = lines.len() > 1 && lines[0].contains("  ");
    (lines.len() <= LINES_MAX && !is_table).then(|| lines.join(" · "))
}
