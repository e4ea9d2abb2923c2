//! Measures the memory of a busy cluster over days of virtual time.

use base::Duration;
use cluster::{Cluster, Command, Config};
use history::{Limits, RunHistory};

use crate::heap;

/// A CronJob that runs every minute, a crash loop, steady traffic and a command that keeps printing.
const COMMANDS: &[&str] = &[
    "kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- echo tick",
    "kubectl create deployment crash --image=busybox -- sh -c 'echo failing; exit 1'",
    "kubectl create deployment web --image=nginx --replicas=2",
    "kubectl expose deployment web --port=80",
    "kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- web; sleep 5; done'",
    "kubectl get pods --watch",
];
/// The slowest buffer, the API server's cache of Pod specs, fills in this many days. It is then
/// emptied, so memory rises and falls with this period.
const PERIOD_DAYS: usize = 6;
/// The growth from one period's peak to the next above which the check fails.
const GROWTH_MAX: f64 = 0.05;

/// Prints the memory in use after each day. Returns false if the checkpoints exceed their budget, or
/// if the cluster still grows in a run of at least two periods.
pub fn measure(days: i64) -> bool {
    println!("Without checkpoints");
    let peaks = run(days, false);
    println!("With checkpoints");
    let budget = Limits::default().checkpoint_bytes as f64;
    let fits = run(days, true).iter().zip(&peaks).all(|(with, without)| with - without <= budget);
    let peak = |days: &[f64]| days.iter().copied().fold(0.0, f64::max);
    let (earlier, last) = peaks.split_at(peaks.len().saturating_sub(PERIOD_DAYS));
    if earlier.len() < PERIOD_DAYS {
        println!("Use --days {} to check that memory levels off.", 2 * PERIOD_DAYS);
        return fits;
    }
    fits && peak(last) <= peak(earlier) * (1.0 + GROWTH_MAX)
}

/// Runs the cluster, and returns the peak bytes in use on each day.
fn run(days: i64, has_checkpoints: bool) -> Vec<f64> {
    let mut cluster = Cluster::new(Config::default());
    COMMANDS.iter().for_each(|line| cluster.command(Command::Terminal((*line).into())));
    let (mut history, mut peaks) = (RunHistory::new(&cluster, "main"), Vec::new());
    println!("day  objects     writes  requests    peak MB  of which checkpoints (estimate)");
    for day in 1..=days {
        let mut peak = 0;
        for _ in 0..24 * 60 {
            cluster.run_for(Duration::mins(1));
            // A session takes this output before each checkpoint.
            drop((
                cluster.take_printed(),
                cluster.take_request_records(),
                cluster.take_pod_events(),
            ));
            if has_checkpoints {
                history.keep(&cluster);
            }
            peak = peak.max(heap::used());
        }
        let (objects, writes) =
            (cluster.server().etcd().store().len(), cluster.server().revision());
        let (used, kept) = (peak as f64 / 1e6, history.bytes() as f64 / 1e6);
        println!("{day:3} {objects:8} {writes:10} {:9} {used:10.1}  {kept:.1}", cluster.asked().0);
        peaks.push(peak as f64);
    }
    peaks
}
