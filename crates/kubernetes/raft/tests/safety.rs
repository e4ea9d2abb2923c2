//! Randomized fault injection: committed entries are never lost, and the group converges once the
//! faults stop.
//!
//! Set `SEED=n` to run a single seed.

mod group;

use group::Group;

/// The number of seeds to run.
const RUNS: u64 = 10_000;
/// Regression seeds that once violated an invariant.
const FAILED: &[u64] = &[];

fn run(seed: u64) {
    let mut group = Group::new(seed);
    group.suffer(250);
    group.mend();
    group.agree();
}

#[test]
fn members_stay_consistent_under_faults_and_converge_afterward() {
    if let Ok(seed) = std::env::var("SEED") {
        return run(seed.parse().expect("a number"));
    }
    for seed in FAILED.iter().copied().chain(0..RUNS) {
        if std::panic::catch_unwind(|| run(seed)).is_err() {
            panic!("the group of seed {seed} broke a rule; SEED={seed} runs it alone");
        }
    }
}
