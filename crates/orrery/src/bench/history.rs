//! `orrery bench history`: measures the time and memory cost of history.
//!
//! The run lasts ten minutes, during which each Deployment is rolled out once, in sequence.

use anyhow::{Context, Result, anyhow, ensure};
use base::Duration;
use bench::{Scale, Workload, workload};
use cluster::{Cluster, Command};
use history::{FieldRef, RunHistory, Seek};

use super::{median, timed};

/// Arguments of `orrery bench history`.
#[derive(clap::Args)]
pub struct Args {
    /// Number of nodes.
    #[arg(long, default_value_t = 100)]
    nodes: usize,
    /// Number of Pods.
    #[arg(long, default_value_t = 1_000)]
    pods: usize,
}

/// The objects and fields whose values the benchmark explains.
const QUESTIONS: [(&str, &str); 2] =
    [("deployment/app-0000", "status.readyReplicas"), ("node/node-1", "Ready")];

/// Runs the benchmark and prints the results.
pub fn main(args: &Args) -> Result<()> {
    ensure!(args.nodes > 0 && args.pods > 0, "--nodes and --pods must be at least 1");
    let mut scale = Scale::new(args.nodes, args.pods, 1);
    scale.fill().map_err(|error| anyhow!(error))?;
    let mut cluster = scale.cluster;
    drop(report("a copy of the cluster", || cluster.clone()));

    let deployments = Workload::Plain.manifests(args.pods).len();
    let revision = cluster.server().revision();
    let past = report(&format!("ten minutes with {deployments} rollouts"), || {
        record_rollouts(&mut cluster, deployments)
    });
    let writes = cluster.server().revision() - revision;
    println!("kept: {:.1} MB, after {writes} writes", past.bytes() as f64 / 1e6);

    let rewind = |seconds| {
        let at = cluster.now() - Duration::secs(seconds);
        past.seek(&cluster, past.live(), at)
            .map(Seek::finish)
            .context("the history doesn't reach back that far")
    };
    let mut seeks_ms = Vec::new();
    for seconds in (1..600).step_by(7) {
        let (copy, seek_s) = timed(|| rewind(seconds));
        copy?;
        seeks_ms.push(seek_s * 1e3);
    }

    let median = median(&mut seeks_ms);
    let count = seeks_ms.len();
    println!("{count} seeks: median {median:.1} ms, slowest {:.1} ms", seeks_ms[count - 1]);

    for seconds in [1, 60, 300, 599] {
        let copy = report(&format!("{seconds} s back"), || rewind(seconds))?;
        for (object, field) in QUESTIONS {
            let subject = FieldRef::read(&copy, object, field)?;
            let links = report(&format!("  why {object} {field}"), || {
                past.why(&copy, past.live(), &subject)
            });
            println!("  in {} links", links.len());
        }
    }
    Ok(())
}

fn record_rollouts(cluster: &mut Cluster, deployments: usize) -> RunHistory {
    let mut past = RunHistory::new(cluster, "main");
    let interval = Duration(Duration::mins(10).0 / deployments as i64);

    for number in 0..deployments {
        cluster.command(Command::Terminal(format!("{} app-{number:04}", workload::ROLLOUT).into()));

        let end = cluster.now() + interval;
        while cluster.step_before(end) {
            past.keep(cluster);
        }
        cluster.run_until(end);
    }
    past
}

/// Runs `work`, and prints how long it took.
fn report<T>(label: &str, work: impl FnOnce() -> T) -> T {
    let (result, seconds) = timed(work);
    println!("{label}: {:.1} ms", seconds * 1e3);
    result
}
