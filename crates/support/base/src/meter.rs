//! Counts what a simulation does, so that a caller can stop one that does too much.
//!
//! The counts are simulated quantities, and are the same on every computer. They cover everything
//! that runs inside [`measure`], including forks of a cluster. Outside it, nothing is counted or stopped.

use std::cell::{Cell, RefCell};

/// What has been counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// The simulator's events.
    pub events: u64,
    /// The HTTP requests to the API server, and the legs of network calls.
    pub requests: u64,
    /// The bytes of the API server's requests and responses.
    pub request_bytes: u64,
    /// The instructions of shells.
    pub instructions: u64,
    /// The bytes that shells and their tools have read or written.
    pub text_bytes: u64,
    /// The steps of other inner loops, as in `awk`, a template or the scheduler.
    pub steps: u64,
    /// The fuel of Node.js programs.
    pub fuel: u64,
    /// The bytes printed in the terminal.
    pub output_bytes: u64,
    /// The bytes that have been added to files, logs, variables and objects.
    pub stored_bytes: u64,
    /// The most objects that a cluster has had.
    pub objects: u64,
}

impl Usage {
    /// Counts a store's change from one size to another, in bytes.
    pub fn resize(&mut self, old_bytes: usize, new_bytes: usize) {
        self.stored_bytes = (self.stored_bytes + new_bytes as u64).saturating_sub(old_bytes as u64);
    }
}

struct Meter {
    usage: Usage,
    exceeds_limit: fn(&Usage) -> bool,
    is_stopped: bool,
}

// Shells, tools and components have no common context to carry the meter.
thread_local! {
    static METER: RefCell<Option<Meter>> = const { RefCell::new(None) };
    /// Whether there is a meter. Every event and shell instruction asks, so this is a plain flag.
    static IS_MEASURING: Cell<bool> = const { Cell::new(false) };
}

/// Calls `simulate`, and adds what it does to `usage`.
///
/// Once `exceeds_limit` holds, clusters and shells stand still and `usage` stays as it is. The caller
/// must then discard whatever has run.
pub fn measure<T>(
    usage: &mut Usage,
    exceeds_limit: fn(&Usage) -> bool,
    simulate: impl FnOnce() -> T,
) -> T {
    let outer = METER.replace(Some(Meter { usage: *usage, exceeds_limit, is_stopped: false }));
    IS_MEASURING.set(true);
    let result = simulate();
    IS_MEASURING.set(outer.is_some());
    *usage = METER.replace(outer).expect("the meter was set above").usage;
    result
}

/// Adds to the counts, if they are being measured.
#[inline(always)]
pub fn count(add: impl FnOnce(&mut Usage)) {
    if is_measuring() {
        count_on_meter(add);
    }
}

/// Returns whether the simulation has exceeded a limit, and must stop.
#[inline(always)]
pub fn must_stop() -> bool {
    is_measuring() && check_meter()
}

#[inline(always)]
fn is_measuring() -> bool {
    // Unlike `get`, `try_with` is inlined without link-time optimization.
    matches!(IS_MEASURING.try_with(Cell::get), Ok(true))
}

#[inline(never)]
fn count_on_meter(add: impl FnOnce(&mut Usage)) {
    METER.with_borrow_mut(|meter| {
        if let Some(meter) = meter.as_mut().filter(|meter| !meter.is_stopped) {
            add(&mut meter.usage);
        }
    });
}

fn check_meter() -> bool {
    METER.with_borrow_mut(|meter| {
        let Some(meter) = meter else { return false };
        meter.is_stopped = (meter.exceeds_limit)(&meter.usage);
        meter.is_stopped
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_lasts_until_the_measurement_ends() {
        let mut usage = Usage::default();
        measure(
            &mut usage,
            |usage| usage.stored_bytes > 10,
            || {
                count(|usage| usage.resize(0, 11));
                assert!(must_stop());
                count(|usage| usage.resize(11, 0));
                assert!(must_stop());
            },
        );

        assert_eq!(usage.stored_bytes, 11);
        assert!(!must_stop());
    }

    #[test]
    fn counting_goes_on_after_a_nested_measurement() {
        let mut outer = Usage::default();
        let mut inner = Usage::default();
        let simulate = || {
            measure(&mut inner, |_| false, || count(|usage| usage.events += 1));
            count(|usage| usage.events += 2);
        };
        measure(&mut outer, |_| false, simulate);

        assert_eq!((inner.events, outer.events), (1, 2));
    }
}
