//! Counts the entries that ordered maps and sets visit, so that a test can detect a rescan without
//! timing it. Without debug assertions, nothing is counted.

use std::cell::Cell;

thread_local! {
    static VISITS: Cell<u64> = const { Cell::new(0) };
}

/// Returns the number of entries that this thread has visited by iterating or with `retain`.
pub fn count() -> u64 {
    VISITS.get()
}

#[inline(always)]
pub(super) fn add(entries: usize) {
    if cfg!(debug_assertions) {
        VISITS.set(VISITS.get() + entries as u64);
    }
}
