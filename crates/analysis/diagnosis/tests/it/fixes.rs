//! The size of a cluster in which fixes are tried.

use api::Kind as _;
use api::core::v1::Pod;
use base::Duration;
use cluster::Command;

use crate::{Case, after, deployment};

/// Scales up a Deployment in the namespace `team` until the cluster has `total` Pods.
fn grow(Case(cluster): &mut Case, total: usize) {
    let others = cluster.server().count(Pod::INFO, "") - cluster.server().count(Pod::INFO, "team");
    let line = format!("kubectl scale deployment idle -n team --replicas={}", total - others);
    cluster.command(Command::Terminal(line.into()));

    cluster.run_for(Duration::mins(3));
    assert_eq!(cluster.server().count(Pod::INFO, ""), total);
}

#[test]
fn the_pods_of_every_namespace_count_toward_the_limit() {
    // No scheduler takes these Pods, which keeps the test quick.
    let idle = deployment("idle", "image: nginx", "schedulerName: none");
    let mut case = after(&[
        "kubectl create namespace team",
        &idle.replace("{name: idle}", "{name: idle, namespace: team}"),
        &deployment("app", "image: 'ngnix:1.27'", ""),
    ]);

    grow(&mut case, 2_000);
    case.check("deployment/app", "ngnix:1.27 can't be pulled.", "image", "main=nginx:1.27");

    grow(&mut case, 2_001);
    case.check("deployment/app", "ngnix:1.27 can't be pulled.", "image", "");
}
