//! Checks that a fork with no changes is identical to its parent. `FORKS=200` sets the number of
//! seeds.

use crate::forks_of;

use std::sync::atomic::{AtomicU64, Ordering};

/// The default number of seeds per scenario.
const SEEDS: u64 = 3;

#[test]
fn a_fork_that_changes_nothing_differs_in_nothing() {
    let asked = std::env::var("FORKS").ok().and_then(|seeds| seeds.parse().ok());
    let (seeds, next) = (asked.unwrap_or(SEEDS), AtomicU64::new(0));
    let work = || {
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= seeds {
                return;
            }
            forks_of::SCENARIOS.iter().for_each(|scenario| forks_of::check(scenario, seed));
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        let all: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        all.into_iter().for_each(|one| one.join().expect("no run differs"));
    });
}
