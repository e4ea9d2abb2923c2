//! `orrery bench traffic`: measures requests per second through a Service's ClusterIP.

use std::time::Instant;

use anyhow::{Result, anyhow};
use cluster::bench::Traffic;

/// The number of endpoints of the Service.
const PODS: usize = 10;
/// The duration of each measurement, in seconds.
const SPAN: f64 = 2.0;

/// Arguments of `orrery bench traffic`.
#[derive(clap::Args)]
pub struct Args {
    /// Print only one line of JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the benchmark and prints the results.
pub fn main(args: &Args) -> Result<()> {
    let mut traffic = Traffic::new(PODS, 1).map_err(|why| anyhow!(why))?;
    let begun = Instant::now();
    let rates = traffic.rates(SPAN, &|| begun.elapsed().as_secs_f64());
    let (requests, traced) = rates.map_err(|why| anyhow!(why))?;
    if args.json {
        let figures = serde_json::json!({
            "requests_per_s": requests.round(),
            "traced_per_s": traced.round(),
        });
        println!("{figures}");
    } else {
        println!("{requests:.0} requests/s to {PODS} Pods, {traced:.0}/s with iptables tracing");
    }
    Ok(())
}
