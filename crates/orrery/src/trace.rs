//! `orrery trace`: traces one request through a scenario's cluster, hop by hop.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, anyhow};
use api::Json;
use base::{Duration, Str};

use crate::start::{Options, Start};

/// Arguments of `orrery trace`.
#[derive(clap::Args)]
pub struct Args {
    /// Any file, folder or link that `orrery run` accepts.
    file: PathBuf,
    /// Destination: a URL or HOST:PORT.
    to: String,
    /// Source: a Pod as NAMESPACE/NAME or NAME, a node as node/NAME, or an external IP address
    /// [default: an external client].
    #[arg(long)]
    from: Option<String>,
    /// Simulated time to run the cluster first, such as 90s or 5m [default: 30s]. For a scene, a
    /// script or a recorded run, the time after its end [default: 0s].
    #[arg(long, value_parser = crate::run::span)]
    after: Option<Duration>,
    /// Print JSON, in the format of `POST /orrery/trace` in `orrery serve`.
    #[arg(long)]
    json: bool,
}

/// Runs the cluster, sends the request and prints its path.
pub fn main(args: &Args) -> Result<ExitCode> {
    let mut cluster = Start::open(&args.file, Options::default())?.play(args.after, &mut |_| {})?;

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
