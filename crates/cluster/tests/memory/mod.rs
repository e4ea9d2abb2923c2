//! Measures the memory per running Pod, including the state that every component keeps for it.
//!
//! Runs only on wasm32, where pointers take four bytes (`cargo xtask test --only wasm`). The budget
//! is 4 KB. The excess is mostly event recorder state for deduplication, aggregation and rate
//! limiting.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicUsize, Ordering};

use base::Duration;
use cluster::bench::{Scale, fill};
use wasm_bindgen_test::wasm_bindgen_test;

/// An allocator that counts the bytes in use.
struct Counting;

static USED: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call is forwarded unchanged to the system allocator. This only adds a counter.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        USED.fetch_add(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc`.
        unsafe { System.alloc(layout) }
    }
    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        USED.fetch_sub(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::dealloc`.
        unsafe { System.dealloc(at, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

const NODES: usize = 40;
/// The current limit, which is still over the budget. Only ever lower it.
const BYTES_MAX: usize = 5_100;
/// Enough Pods to fill the components' bounded histories.
const FEW: usize = 1_100;
const MANY: usize = 2_100;

/// Returns the bytes in use once `pods` Pods are running and their Events have expired.
fn settled(pods: usize) -> usize {
    let before = USED.load(Ordering::Relaxed);
    let mut bench = Scale::new(NODES, pods, 1);
    fill(&mut bench).expect("all pods run");
    bench.cluster.run_for(Duration::mins(70));
    USED.load(Ordering::Relaxed) - before
}

#[wasm_bindgen_test]
fn a_settled_pod_takes_no_more_than_before() {
    let (few, many) = (settled(FEW), settled(MANY));
    let each = (many - few) / (MANY - FEW);
    assert!(each <= BYTES_MAX, "{each} bytes");
}
