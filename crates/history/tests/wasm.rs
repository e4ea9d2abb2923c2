//! Runs the fork tests in wasm (`cargo xtask test --only wasm`). `FORKS=200` sets the number of
//! seeds, and is read at compile time because wasm has no environment variables.

#[path = "it/forks_of.rs"]
mod forks_of;

use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test(unsupported = test)]
fn a_fork_that_changes_nothing_differs_in_nothing() {
    let seeds = option_env!("FORKS").map_or(1, |seeds| seeds.parse().expect("FORKS is a number"));
    for seed in 0..seeds {
        forks_of::SCENARIOS.iter().for_each(|scenario| forks_of::check(scenario, seed));
    }
}
