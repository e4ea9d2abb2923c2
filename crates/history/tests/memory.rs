//! Checks that the estimate from `RunHistory::bytes`, which the memory budget relies on, is close to the
//! real size of a checkpoint.

use std::alloc::System;
use std::sync::Mutex;

use base::Duration;
use cluster::Command;
use cluster::bench::{Scale, fill};
use history::RunHistory;
use stats_alloc::{INSTRUMENTED_SYSTEM, StatsAlloc};

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

fn used() -> usize {
    let stats = ALLOCATOR.stats();
    stats.bytes_allocated - stats.bytes_deallocated
}

/// Returns the measured and estimated bytes of a checkpoint after the cluster has run for another
/// minute. Each of the `clients` sends five requests a second.
fn kept(nodes: usize, pods: usize, clients: usize) -> (usize, usize) {
    // The allocator's counts cover all threads, so only one test may measure at a time.
    static MEASURING: Mutex<()> = Mutex::new(());
    let _measuring = MEASURING.lock();
    let mut bench = Scale::new(nodes, pods, 1);
    fill(&mut bench).expect("all pods run");
    let asks = "while true; do wget -q -O /dev/null http://app-0000/; sleep 0.2; done";
    for line in [
        "kubectl expose deployment app-0000 --port=80".to_owned(),
        format!(
            "kubectl create deployment client --image=busybox --replicas={clients} -- sh -c '{asks}'"
        ),
    ] {
        bench.cluster.command(Command::Terminal(line.into()));
    }
    bench.cluster.run_for(Duration::mins(1));
    bench.cluster.take_request_records();
    let past = RunHistory::new(&bench.cluster, "main");
    bench.cluster.run_for(Duration::mins(1));
    bench.cluster.take_request_records();
    let (said, with) = (past.bytes(), used());
    drop(past);
    (with - used(), said)
}

#[test]
fn the_checkpoint_size_estimate_is_accurate() {
    for (nodes, pods) in [(3, 10), (10, 300), (60, 100)] {
        let (takes, said) = kept(nodes, pods, 0);
        println!("{nodes} nodes, {pods} pods: {takes} bytes, said {said}");
        assert!(
            takes < said && said < takes * 3 / 2,
            "{nodes} nodes, {pods} pods: {takes}, said {said}"
        );
    }
}

/// The estimate leaves out what requests change, such as access logs and tracked connections.
#[test]
fn with_traffic_a_checkpoint_takes_at_most_three_times_its_estimate() {
    let (takes, said) = kept(3, 10, 10);
    assert!(takes < 3 * said, "{takes}, said {said}");
}
