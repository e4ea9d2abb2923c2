//! Checks that a seed gives the same writes at the same times natively and in wasm (`cargo xtask
//! test --only wasm`).

#![allow(unsafe_code)]

#[cfg(target_arch = "wasm32")]
mod memory;
#[path = "it/runs.rs"]
mod runs;

use wasm_bindgen_test::wasm_bindgen_test;

/// The expected trace hash of the run below, on every platform.
///
/// Any change in behavior changes it, even a reworded message or two reordered writes. If the
/// change is intended, update the value. It must be the same natively and in wasm.
const TRACE: u64 = 0x3ef0_2eb4_15fb_5589;

#[wasm_bindgen_test(unsupported = test)]
fn a_run_that_loses_a_node_is_the_same_everywhere() {
    let mut cluster = runs::served(7);
    assert_eq!(cluster.pods_running(), 3);
    runs::lose_a_node(&mut cluster);
    let trace = cluster.trace_hash();
    assert_eq!(trace, TRACE, "the run made other writes: its trace is now {trace:#018x}");
}
