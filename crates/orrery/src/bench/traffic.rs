//! `orrery bench traffic`: requests a second through the address of a Service.

use std::time::Instant;

use anyhow::{Result, anyhow};
use cluster::bench::Traffic;

/// Pods behind the Service.
const PODS: usize = 10;
/// How long each figure is measured, in seconds.
const SPAN: f64 = 2.0;

/// `orrery bench traffic`
#[derive(clap::Args)]
pub struct Args {
    /// Prints one JSON line and nothing else.
    #[arg(long)]
    json: bool,
}

/// Measures and prints.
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
        println!(
            "{requests:.0} requests/s to {PODS} Pods, {traced:.0}/s with iptables tracing"
        );
    }
    Ok(())
}
