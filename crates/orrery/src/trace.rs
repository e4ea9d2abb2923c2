//! `orrery trace`: traces one request through a scenario's cluster, hop by hop.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, anyhow};
use api::Json;
use base::{Duration, Str};
use cluster::Cluster;

/// Arguments of `orrery trace`.
#[derive(clap::Args)]
pub struct Args {
    /// Scenario file.
    file: PathBuf,
    /// Destination: a URL or HOST:PORT.
    to: String,
    /// Source: a Pod as NAMESPACE/NAME or NAME, a node as node/NAME, or an external IP address
    /// [default: an external client].
    #[arg(long)]
    from: Option<String>,
    /// Simulated time to run the cluster first, such as 90s or 5m.
    #[arg(long, default_value = "30s", value_parser = crate::run::span)]
    after: Duration,
    /// Print JSON, in the format of `POST /orrery/trace` in `orrery serve`.
    #[arg(long)]
    json: bool,
}

/// Runs the cluster, sends the request and prints its path.
pub fn main(args: &Args) -> Result<ExitCode> {
    let file = crate::files::StartFile::read(&args.file)?;
    let mut cluster = Cluster::new(file.scenario.config());
    cluster.apply_start(&file.scenario.manifests).map_err(|error| file.rejection(&error))?;
    cluster.run_for(args.after);
    let mut question = Json::object();
    question.set("to", args.to.as_str());
    if let Some(from) = &args.from {
        question.set("from", origin(from));
    }
    let answer = cluster.trace(&question).map_err(|why| anyhow!(why))?;
    match args.json {
        true => println!("{}", answer.pretty()),
        false => print!("{}", cluster::trace_text(&answer)),
    }
    Ok(ExitCode::SUCCESS)
}

fn origin(from: &str) -> Json {
    let (kind, who) = match from.strip_prefix("node/") {
        Some(node) => ("node", node),
        None if from.parse::<std::net::IpAddr>().is_ok() => ("ip", from),
        None => ("pod", from),
    };
    Json::Object(vec![(Str::from(kind), who.into())])
}
