//! Scenarios and the shared check for the native and wasm fork tests.

use base::Duration;
use cluster::{Cluster, Command, Config, Fault};
use history::{RunHistory, Seek, compare};

/// The commands of each scenario, run two seconds apart.
pub const SCENARIOS: [&[&str]; 10] = [
    &["kubectl create deployment web --image=nginx:1.27 --replicas=3"],
    &[
        "kubectl create deployment web --image=nginx:1.27",
        "kubectl scale deployment web --replicas=4",
    ],
    &[
        "kubectl create deployment web --image=nginx:1.27",
        "kubectl set image deployment/web nginx=ngnix",
    ],
    &["kubectl run web --image=nginx:1.27", "kubectl delete pod web --wait=false"],
    &["kubectl create job once --image=busybox:1.36 -- sleep 2"],
    &["kubectl create job never --image=busybox:1.36 -- false"],
    &["kubectl create cronjob often --image=busybox:1.36 --schedule='* * * * *' -- true"],
    &[
        "kubectl run web --image=nginx:1.27 --port=80 --expose",
        "kubectl label pod web run=other --overwrite",
    ],
    &["kubectl create namespace shop", "kubectl delete namespace shop --wait=false"],
    &["off", "kubectl create deployment web --image=nginx:1.27 --replicas=2", "on"],
];

const STEP: Duration = Duration::secs(2);

/// Runs a scenario, forks at its midpoint, replays the rest and asserts that nothing differs.
pub fn check(scenario: &[&str], seed: u64) {
    let mut cluster = Cluster::new(Config { seed, nodes: 2, ..Config::default() });
    let mut past = RunHistory::new(&cluster, "main");
    for line in scenario {
        cluster.run_for(STEP);
        cluster.command(match *line {
            "off" => Command::Fault(Fault::NodeOff("node-2".into())),
            "on" => Command::Fault(Fault::NodeOn("node-2".into())),
            line => Command::Terminal(line.into()),
        });
    }
    let (middle, end) = (cluster.now() + STEP, cluster.now() + STEP * 3);
    cluster.run_until(end);
    let live = past.live();
    let mut fork = past.seek(&cluster, live, middle).map(Seek::finish).expect("it was there");
    past.fork(&cluster, live, &fork, "the same");
    fork.run_until(end);
    let found = compare(&cluster, &fork);
    assert!(found.is_empty(), "{scenario:?} with seed {seed}: {found:?}");
    assert_eq!(cluster.trace_hash(), fork.trace_hash(), "{scenario:?} with seed {seed}");
}
