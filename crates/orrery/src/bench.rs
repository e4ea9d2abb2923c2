//! `orrery bench`: measures Pod startup rate, memory use and simulation speed.

mod api;
mod history;
mod scale;
mod scheduler;
mod traffic;

use std::process::ExitCode;

use anyhow::Result;

/// Arguments of `orrery bench`.
#[derive(clap::Args)]
pub struct Args {
    #[command(subcommand)]
    what: Option<Benchmark>,
}

#[derive(clap::Subcommand)]
enum Benchmark {
    /// Benchmark the API server alone, in process and over HTTP.
    Api(api::Args),
    /// Benchmark the scheduler alone.
    Scheduler(scheduler::Args),
    /// Benchmark requests from one Pod to a Service with ten endpoints.
    Traffic(traffic::Args),
    /// Measure how long a cluster of a given size takes to get all Pods Running.
    Scale(scale::Args),
    /// Measure the time and memory that rewinding and causal analysis take.
    History(history::Args),
}

/// Runs one benchmark, or a table of cluster sizes. Each size runs in its own process, to measure
/// peak memory separately.
pub fn main(args: Args) -> Result<ExitCode> {
    match args.what {
        Some(Benchmark::Api(args)) => api::main(&args)?,
        Some(Benchmark::Scheduler(args)) => scheduler::main(&args),
        Some(Benchmark::Traffic(args)) => traffic::main(&args)?,
        Some(Benchmark::Scale(args)) => scale::main(&args)?,
        Some(Benchmark::History(args)) => history::main(&args)?,
        None => table()?,
    }
    Ok(ExitCode::SUCCESS)
}

/// Starts a clock that returns the wall-clock seconds since this call.
fn stopwatch() -> impl Fn() -> f64 {
    let start = std::time::Instant::now();
    move || start.elapsed().as_secs_f64()
}

/// Returns the result of `work`, and the wall-clock seconds that it took.
fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let clock = stopwatch();
    (work(), clock())
}

/// Sorts measurements, and returns their median.
fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

fn round(value: f64, decimals: i32) -> f64 {
    let factor = 10_f64.powi(decimals);
    (value * factor).round() / factor
}

fn table() -> Result<()> {
    println!(
        "| nodes | pods | wall s to all Running | pods/s | peak MiB | virtual s | idle: virtual s per s |"
    );
    println!("|--:|--:|--:|--:|--:|--:|--:|");

    let program = std::env::current_exe()?;
    for (nodes, pods) in bench::workload::SIZES {
        let mut scale = std::process::Command::new(&program);
        scale.args(["bench", "scale", "--json"]);
        let out = scale.args([format!("--nodes={nodes}"), format!("--pods={pods}")]).output()?;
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
