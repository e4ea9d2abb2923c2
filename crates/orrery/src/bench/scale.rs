//! `orrery bench scale`: measures startup, idle speed, a rollout and node loss in one cluster.

use anyhow::{Result, anyhow};
use bench::{Phase, Scale, Workload};
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use serde_json::json;

use super::{round, stopwatch, timed};

/// Arguments of `orrery bench scale`.
#[derive(clap::Args)]
pub struct Args {
    /// Number of nodes.
    #[arg(long)]
    nodes: usize,
    /// Number of Pods.
    #[arg(long)]
    pods: usize,
    /// The manifests to apply.
    #[arg(long, default_value = "plain", value_parser = workload_parser())]
    workload: Workload,
    /// Also measure a rolling restart of every Deployment.
    #[arg(long)]
    rollout: bool,
    /// Also measure the recovery from losing a tenth of the nodes.
    #[arg(long)]
    node_loss: bool,
    /// Print only one line of JSON.
    #[arg(long)]
    json: bool,
    /// Random seed.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

fn workload_parser() -> impl TypedValueParser<Value = Workload> {
    let values = Workload::ALL.map(|(name, workload)| {
        PossibleValue::new(name).help(match workload {
            Workload::Plain => "nginx Deployments of 500 replicas",
            Workload::Mixed => {
                "Applications of 100 Pods, with Deployments, a StatefulSet, probes and Services"
            }
        })
    });
    PossibleValuesParser::new(values).try_map(|name| {
        let mut workloads = Workload::ALL.into_iter().map(|(_, workload)| workload);
        workloads.find(|workload| workload.name() == name).ok_or("unknown workload")
    })
}

/// Runs the benchmark and prints the results.
pub fn main(args: &Args) -> Result<()> {
    let Args { nodes, pods, seed, workload, .. } = *args;
    let mut scale = Scale::with_workload(nodes, pods, seed, workload);
    let (wall_s, virtual_s) = run_phase(&mut scale, Scale::fill)?;
    let pods_per_s = pods as f64 / wall_s;
    let peak_bytes = peak_bytes();

    // The idle run covers a different span each time, so the later phases start from a copy.
    let started = (args.rollout || args.node_loss).then(|| scale.clone());
    let idle_speed = scale.idle_speed(&stopwatch());
    scale = started.unwrap_or(scale);

    if !args.json {
        eprintln!(
            "{nodes} nodes, {pods} pods: {wall_s:.2} s to all Running, {pods_per_s:.0} pods/s, \
             peak {} MiB, {virtual_s:.1} virtual s, idle {idle_speed:.0} virtual s per s",
            peak_bytes >> 20,
        );
    }
    let mut line = json!({
        "nodes": nodes,
        "pods": pods,
        "wall_s": round(wall_s, 3),
        "pods_per_s": round(pods_per_s, 3),
        "peak_bytes": peak_bytes,
        "virtual_s": round(virtual_s, 3),
        "idle_speed": round(idle_speed, 3),
    });

    let phases: [(bool, &str, Phase); 2] = [
        (args.rollout, "rollout", Scale::roll_out),
        (args.node_loss, "node_loss", Scale::lose_nodes),
    ];
    for (_, name, phase) in phases.into_iter().filter(|(is_wanted, ..)| *is_wanted) {
        run_phase(&mut scale, Scale::settle)?;
        let (wall_s, virtual_s) = run_phase(&mut scale, phase)?;
        if !args.json {
            eprintln!("{}: {wall_s:.2} s, {virtual_s:.0} virtual s", name.replace('_', " "));
        }
        line[format!("{name}_wall_s")] = round(wall_s, 3).into();
        line[format!("{name}_virtual_s")] = round(virtual_s, 3).into();
    }

    println!("{line}");
    Ok(())
}

/// Runs a phase, and returns its wall-clock and virtual durations in seconds.
fn run_phase(scale: &mut Scale, phase: Phase) -> Result<(f64, f64)> {
    let (span, wall_s) = timed(|| phase(scale));
    Ok((wall_s, span.map_err(|error| anyhow!(error))?.as_secs_f64()))
}

/// Returns this process's peak resident set size in bytes, or 0 if the OS doesn't report it.
fn peak_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kib = line.and_then(|rest| rest.split_whitespace().next()?.parse::<u64>().ok());
    kib.unwrap_or(0) * 1024
}
