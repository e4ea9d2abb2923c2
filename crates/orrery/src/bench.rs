//! `orrery bench`: measures Pod startup rate, memory use and simulation speed.

mod traffic;

use std::process::ExitCode;
use std::time::Instant as WallInstant;

use anyhow::Result;
use base::Duration;
use cluster::bench::{Scale, fill};

/// Arguments of `orrery bench`.
#[derive(clap::Args)]
pub struct Args {
    #[command(subcommand)]
    what: Option<What>,
}

#[derive(clap::Subcommand)]
enum What {
    /// Benchmark the API server alone, in process and over HTTP.
    Api(crate::bench_api::Args),
    /// Benchmark the scheduler alone.
    Scheduler(crate::bench_scheduler::Args),
    /// Benchmark requests from one Pod to a Service with ten endpoints.
    Traffic(traffic::Args),
    /// Measure how long a cluster of a given size takes to get all Pods Running.
    Scale {
        /// Number of nodes.
        #[arg(long)]
        nodes: usize,
        /// Number of Pods.
        #[arg(long)]
        pods: usize,
        /// Print only one line of JSON.
        #[arg(long)]
        json: bool,
        /// Random seed.
        #[arg(long, default_value_t = 1)]
        seed: u64,
    },
}

const TABLE: &[(usize, usize)] =
    &[(10, 100), (50, 1_000), (100, 3_000), (500, 5_000), (1_000, 30_000)];

/// Runs one benchmark, or a table of cluster sizes. Each size runs in its own process, to measure
/// peak memory separately.
pub fn main(args: Args) -> Result<ExitCode> {
    match args.what {
        Some(What::Api(args)) => crate::bench_api::main(&args)?,
        Some(What::Scheduler(args)) => crate::bench_scheduler::main(&args),
        Some(What::Traffic(args)) => traffic::main(&args)?,
        Some(What::Scale { nodes, pods, json, seed }) => {
            let figures = measure(nodes, pods, seed)?;
            if !json {
                eprintln!(
                    "{nodes} nodes, {pods} pods: {:.2} s to all Running, {:.0} pods/s, peak {} MiB, \
                     {:.1} virtual s, idle {:.0} virtual s per s",
                    figures.wall_s,
                    pods as f64 / figures.wall_s,
                    figures.peak_bytes >> 20,
                    figures.virtual_s,
                    figures.idle_speed
                );
            }
            println!("{}", figures.line(nodes, pods));
        }
        None => table()?,
    }
    Ok(ExitCode::SUCCESS)
}

fn table() -> Result<()> {
    println!(
        "| nodes | pods | wall s to all Running | pods/s | peak MiB | virtual s | idle: virtual s per s |"
    );
    println!("|--:|--:|--:|--:|--:|--:|--:|");
    let program = std::env::current_exe()?;
    for (nodes, pods) in TABLE {
        let out = std::process::Command::new(&program)
            .args([
                "bench",
                "scale",
                "--json",
                "--nodes",
                &nodes.to_string(),
                "--pods",
                &pods.to_string(),
            ])
            .output()?;
        anyhow::ensure!(out.status.success(), "{}", String::from_utf8_lossy(&out.stderr));
        let row: serde_json::Value = serde_json::from_slice(&out.stdout)?;
        let number = |key: &str| row[key].as_f64().unwrap_or(f64::NAN);
        println!(
            "| {nodes} | {pods} | {:.2} | {:.0} | {:.0} | {:.1} | {:.0} |",
            number("wall_s"),
            number("pods_per_s"),
            number("peak_bytes") / f64::from(1 << 20),
            number("virtual_s"),
            number("idle_speed"),
        );
    }
    Ok(())
}

struct Measurements {
    wall_s: f64,
    virtual_s: f64,
    peak_bytes: u64,
    idle_speed: f64,
}

impl Measurements {
    fn line(&self, nodes: usize, pods: usize) -> String {
        serde_json::json!({
            "nodes": nodes,
            "pods": pods,
            "wall_s": round(self.wall_s),
            "pods_per_s": round(pods as f64 / self.wall_s),
            "peak_bytes": self.peak_bytes,
            "virtual_s": round(self.virtual_s),
            "idle_speed": round(self.idle_speed),
        })
        .to_string()
    }
}

fn round(value: f64) -> f64 {
    (value * 1e3).round() / 1e3
}

fn measure(nodes: usize, pods: usize, seed: u64) -> Result<Measurements> {
    let mut bench = Scale::new(nodes, pods, seed);
    let begun = WallInstant::now();
    let virtual_s = fill(&mut bench).map_err(|why| anyhow::anyhow!(why))?.as_secs_f64();
    let wall_s = begun.elapsed().as_secs_f64();
    let peak_bytes = peak_bytes();
    let idle = WallInstant::now();
    let mut span = Duration::ZERO;
    while idle.elapsed().as_secs_f64() < 0.5 {
        bench.cluster.run_for(Duration::secs(10));
        span = span + Duration::secs(10);
    }
    let idle_speed = span.as_secs_f64() / idle.elapsed().as_secs_f64();
    Ok(Measurements { wall_s, virtual_s, peak_bytes, idle_speed })
}

/// Returns this process's peak resident set size in bytes, or 0 if the OS doesn't report it.
fn peak_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kib = line.and_then(|rest| rest.split_whitespace().next()?.parse::<u64>().ok());
    kib.unwrap_or(0) * 1024
}
