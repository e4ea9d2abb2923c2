//! The input that two futures share, and the one entry that tells them apart.

use cluster::{Cluster, CommandOutcome, Entry};
use scenario::without_change;

/// The input log since the start of the run, including the change.
pub(super) struct SharedLog {
    entries: Vec<Entry>,
    /// The index of the change in `entries`.
    change: Option<usize>,
}

impl SharedLog {
    pub(super) fn new(fork: &Cluster) -> SharedLog {
        SharedLog { entries: fork.log().to_vec(), change: None }
    }

    /// Rebuilds the log from a side's. Returns `None` if the change doesn't fit at `index`.
    pub(super) fn of_side(
        mut entries: Vec<Entry>,
        has_change: bool,
        index: usize,
        change: Entry,
    ) -> Option<SharedLog> {
        if !has_change {
            // This side has a stand-in for the change, or no entry at all.
            let stand_in_count = usize::from(without_change(&change).is_some());
            let replaced = index..index.checked_add(stand_in_count)?;
            entries.get(replaced.clone())?;
            entries.splice(replaced, [change]);
        }

        let fits = index < entries.len() && entries.is_sorted_by_key(|entry| entry.at);
        fits.then_some(SharedLog { entries, change: Some(index) })
    }

    pub(super) fn change_index(&self) -> Option<usize> {
        self.change
    }

    pub(super) fn change(&self) -> Option<&Entry> {
        self.change.map(|index| &self.entries[index])
    }

    /// Makes the latest entry the change.
    pub(super) fn mark_change(&mut self) {
        self.change = self.entries.len().checked_sub(1);
    }

    /// Appends the entries that a side's `log` has gained. Returns whether there were any.
    pub(super) fn extend_from(&mut self, log: &[Entry], has_change: bool) -> bool {
        let known = self.entries.len() - self.missing_count(has_change);
        let fresh = log.get(known..).unwrap_or_default();
        self.entries.extend_from_slice(fresh);
        !fresh.is_empty()
    }

    /// Returns the whole log of a side.
    pub(super) fn log(&self, has_change: bool) -> Vec<Entry> {
        let mut log = self.entries.clone();
        if !has_change && let Some(index) = self.change {
            log.splice(index..=index, without_change(&self.entries[index]));
        }
        log
    }

    /// Returns how the entries after the change have ended on a side.
    pub(super) fn later_outcomes(
        &self,
        cluster: &Cluster,
        has_change: bool,
    ) -> Vec<CommandOutcome> {
        let Some(index) = self.change else { return Vec::new() };
        cluster.outcomes().into_iter().skip(index + 1 - self.missing_count(has_change)).collect()
    }

    /// Returns by how many entries a side's log is shorter.
    fn missing_count(&self, has_change: bool) -> usize {
        let has_no_stand_in = |change| without_change(change).is_none();
        usize::from(!has_change && self.change().is_some_and(has_no_stand_in))
    }
}
