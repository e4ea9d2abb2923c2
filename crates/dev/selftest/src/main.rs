//! The tests whose results could differ on wasm32: determinism and memory use.
//!
//! They are an ordinary binary so that they can link the libraries that the page was built from.
//! `cargo test` would compile the simulator again, because it ignores `panic = "abort"`.
//! `tests/wasm/selftest.test.mjs` runs them in Node.js, and `cargo test -p selftest` natively.

mod determinism;
mod memory;

use wasm_bindgen::prelude::wasm_bindgen;

const TESTS: &[(&str, fn())] = &[
    ("a seed gives the same random bits", determinism::random_bits),
    ("a seed gives the same random choices", determinism::random_choices),
    ("a run that loses a node has the same trace", determinism::node_loss_trace),
    ("a fork without changes matches its parent", determinism::unchanged_forks),
    ("a Pod object fits its memory budget", memory::pod_object),
    #[cfg(target_arch = "wasm32")]
    ("a running Pod fits its memory budget", memory::running_pod),
];

// The global functions that the test runner provides.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = reportPanic)]
    fn report_panic(message: &str);

    #[wasm_bindgen(js_name = readAsset)]
    fn read_asset(name: &str) -> Option<String>;
}

fn main() {}

/// Returns the names of the tests.
#[wasm_bindgen]
pub fn names() -> Vec<String> {
    TESTS.iter().map(|(name, _)| (*name).to_owned()).collect()
}

/// Runs the test at `index` in [`names`]. A failure traps, so each test needs its own instance.
#[wasm_bindgen]
pub fn run(index: usize, asset_bundle: &str) {
    std::panic::set_hook(Box::new(|info| report_panic(&info.to_string())));
    assets::provide(asset_bundle).expect("the asset bundle is valid");
    assets::fetch_with(read_asset);

    let (_, test) = TESTS[index];
    test();
}

/// One test for all of them, because the allocator counts for the whole process.
#[test]
fn the_wasm_tests_also_pass_natively() {
    for (name, test) in TESTS {
        println!("{name}");
        test();
    }
}
