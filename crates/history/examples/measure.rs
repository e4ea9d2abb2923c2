//! Measures the time and memory cost of history: `cargo run --profile fast -p history --example
//! measure -- [NODES PODS]`.
//!
//! The run lasts ten minutes, during which each Deployment is rolled out once, in sequence.

use std::time::{Duration as Wall, Instant as Clock};

use api::Kind as _;
use api::apps::v1::Deployment;
use api::wire::WatchSpec;
use base::Duration;
use cluster::Command;
use cluster::bench::{Scale, fill};
use history::{FieldRef, RunHistory, Seek};

fn timed<T>(what: &str, act: impl FnOnce() -> T) -> T {
    let begun = Clock::now();
    let made = act();
    let took: Wall = begun.elapsed();
    println!("{what}: {:.1} ms", took.as_secs_f64() * 1e3);
    made
}

fn main() {
    let sizes: Vec<usize> = std::env::args().skip(1).filter_map(|word| word.parse().ok()).collect();
    let [nodes, pods] = sizes[..] else { return measure(100, 1_000) };
    measure(nodes, pods);
}

fn measure(nodes: usize, pods: usize) {
    let mut bench = Scale::new(nodes, pods, 1);
    fill(&mut bench).expect("all pods run");
    let mut cluster = bench.cluster;
    let mut past = RunHistory::new(&cluster, "main");
    drop(timed("a copy of the cluster", || cluster.clone()));
    let all = WatchSpec { namespace: "default".into(), ..WatchSpec::all(Deployment::INFO) };
    let all = cluster.server().list(&all).expect("they can be listed").items;
    let (pause, before) = (Duration::mins(10).0 / all.len() as i64, cluster.server().revision());
    timed(&format!("ten minutes with {} rollouts", all.len()), || {
        for deployment in &all {
            let line = format!("kubectl rollout restart deployment {}", deployment.name());
            cluster.command(Command::Terminal(line.into()));
            let end = cluster.now() + Duration(pause);
            while cluster.step_before(end) {
                past.keep(&cluster);
            }
            cluster.run_until(end);
        }
    });
    let writes = cluster.server().revision() - before;
    println!("kept: {:.1} MB, after {writes} writes", past.bytes() as f64 / 1e6);
    let seek = |back| {
        let (at, begun) = (cluster.now() - Duration::secs(back), Clock::now());
        let _then = past.seek(&cluster, past.live(), at).map(Seek::finish).expect("it is kept");
        begun.elapsed()
    };
    let mut seeks: Vec<Wall> = (1..600).step_by(7).map(seek).collect();
    seeks.sort();
    let (median, slowest) = (seeks[seeks.len() / 2], seeks[seeks.len() - 1]);
    println!("{} moments: median {median:.1?}, slowest {slowest:.1?}", seeks.len());
    for back in [1, 60, 300, 599] {
        let at = cluster.now() - Duration::secs(back);
        let then = timed(&format!("{back} s back"), || {
            past.seek(&cluster, past.live(), at).map(Seek::finish)
        });
        let then = then.expect("it is kept");
        for (object, field) in
            [("deployment/app-0000", "status.readyReplicas"), ("node/node-1", "Ready")]
        {
            let place = FieldRef::read(&then, object, field).expect("a place");
            let links =
                timed(&format!("  why {object} {field}"), || past.why(&then, past.live(), &place));
            println!("  in {} links", links.len());
        }
    }
}
