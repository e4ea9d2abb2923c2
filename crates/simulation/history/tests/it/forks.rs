//! Checks that a fork with no changes is identical to its parent. `FORKS=200` sets the number of
//! seeds.

use crate::forks_of;

/// The default number of seeds per scenario.
const SEEDS: u64 = 3;

#[test]
fn a_fork_that_changes_nothing_differs_in_nothing() {
    let asked = std::env::var("FORKS").ok().and_then(|seeds| seeds.parse().ok());
    sweep::in_parallel(0..asked.unwrap_or(SEEDS), |seed| {
        forks_of::SCENARIOS.iter().for_each(|scenario| forks_of::check(scenario, seed));
    });
}
