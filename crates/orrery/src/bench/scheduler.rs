//! `orrery bench scheduler`: measures the scheduler's throughput in isolation.

use bench::scheduling::{Constraints, Load};

use super::timed;

/// Arguments of `orrery bench scheduler`.
#[derive(clap::Args)]
pub struct Args {
    /// Number of nodes [default: a table of several sizes].
    #[arg(long)]
    nodes: Option<usize>,
    /// Number of Pods, used with --nodes.
    #[arg(long, default_value_t = 10_000)]
    pods: usize,
    /// Print only JSON, one line per cluster size and scheduling constraint.
    #[arg(long)]
    json: bool,
    /// Random seed.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

const TABLE: [(usize, usize); 3] = [(100, 1_000), (1_000, 10_000), (5_000, 10_000)];

/// Runs one size or the table of sizes, once for each type of scheduling constraint.
pub fn main(args: &Args) {
    let requested_sizes = args.nodes.map(|nodes| vec![(nodes, args.pods)]);
    if !args.json {
        println!("| pods with | nodes | pods | pods/s | µs per pod |");
        println!("|--|--:|--:|--:|--:|");
    }

    for (nodes, pods) in requested_sizes.unwrap_or_else(|| TABLE.to_vec()) {
        for (name, constraints) in Constraints::ALL {
            let mut load = Load::new(args.seed, nodes, pods, constraints);
            let (done, seconds) = timed(|| load.run());
            let rate = done.placed as f64 / seconds;

            if args.json {
                let line = serde_json::json!({
                    "bench": "scheduler", "wish": name, "nodes": nodes, "pods": pods,
                    "placed": done.placed, "wall_s": seconds, "pods_per_s": rate,
                    "virtual_s": done.took.as_secs_f64(),
                    "fingerprint": format!("{:016x}", done.fingerprint),
                });
                println!("{line}");
            } else {
                println!("| {name} | {nodes} | {} | {rate:.0} | {:.1} |", done.placed, 1e6 / rate);
            }
        }
    }
}
