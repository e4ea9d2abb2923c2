//! Finds the command that led to the displayed cluster, for the places that show only that one.

use std::rc::Rc;

use crate::page::Page;
use crate::page::terminal::entry::Entry;

/// Returns the open tab's last command among those that led to the displayed cluster.
pub fn shown_command(page: &Page) -> Option<Rc<Entry>> {
    page.terminal.tab().entries.iter().nth_back(commands_elsewhere(page)).cloned()
}

/// Counts the open tab's last commands that ran after the displayed time, or on another branch,
/// as an undone command did. A note counts too.
pub fn commands_elsewhere(page: &Page) -> usize {
    let is_elsewhere = |(branch, at)| page.elsewhere(branch, at).is_some();
    let latest_first = page.terminal.tab().entries.iter().rev();
    latest_first.take_while(|entry| entry.is_note || entry.when.is_some_and(is_elsewhere)).count()
}
