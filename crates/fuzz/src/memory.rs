//! Measures the memory of a busy cluster over days of virtual time.

use base::Duration;
use cluster::{Cluster, Command, Config};
use history::RunHistory;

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
/// The growth during the last day above which the check fails.
const DAILY_GROWTH_MAX: f64 = 0.05;

/// Prints the memory in use after each day, and returns whether the cluster's has leveled off.
pub fn measure(days: i64) -> bool {
    let mut cluster = Cluster::new(Config::default());
    COMMANDS.iter().for_each(|line| cluster.command(Command::Terminal((*line).into())));
    let (mut history, mut sizes) = (RunHistory::new(&cluster, "main"), Vec::new());
    println!("day  objects     writes  requests  MB in use  of which checkpoints (estimate)");
    for day in 1..=days {
        for _ in 0..24 * 60 {
            cluster.run_for(Duration::mins(1));
            cluster.take_printed();
            history.keep(&cluster);
        }
        let (objects, writes) =
            (cluster.server().etcd().store().len(), cluster.server().revision());
        let (used, kept) = (heap::used() as f64 / 1e6, history.bytes() as f64 / 1e6);
        println!("{day:3} {objects:8} {writes:10} {:9} {used:10.1}  {kept:.1}", cluster.asked().0);
        sizes.push(used);
    }
    drop(history);
    println!("without checkpoints: {:.1} MB", heap::used() as f64 / 1e6);
    !matches!(sizes[..], [.., before, last] if last > before * (1.0 + DAILY_GROWTH_MAX))
}
