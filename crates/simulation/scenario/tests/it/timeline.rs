//! Tests the order of a scenario's manifests and its early timeline entries.

use base::{Duration, Instant};
use cluster::Cluster;
use scenario::{Scenario, catalog};

const MANIFESTS: &str = "
manifests: |
  {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: NAMESPACE}, data: {k: old}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: nginx}]}
";

/// Applies a scenario's manifests. Returns the cluster, and which of its entries got a later time.
fn start(scenario: &Scenario) -> (Cluster, Vec<bool>) {
    let mut cluster = Cluster::new(scenario.config());
    cluster.apply_start(&scenario.manifests).unwrap();
    let times = cluster.commands().zip(&scenario.timeline);
    let has_waited = times.map(|((_, at, _), event)| at != Instant::START + event.at).collect();
    (cluster, has_waited)
}

/// Checks which entries wait, and that the line `proof` succeeds a minute later.
#[track_caller]
fn check(namespace: &str, entries: &[&str], expected: &[bool], proof: &str) {
    let file = format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\ncluster: {{nodes: 3}}\n\
         timeline: [{{{}}}]{}",
        entries.join("}, {"),
        MANIFESTS.replace("NAMESPACE", namespace)
    );
    let (mut cluster, has_waited) = start(&Scenario::parse(&file).unwrap());
    assert_eq!(has_waited, expected, "{entries:?}");

    cluster.run_for(Duration::secs(60));
    cluster.command(cluster::Command::Terminal(proof.into()));
    cluster.run_for(Duration::secs(1));
    assert_eq!(cluster.outcomes()[0].status, Some(0), "{entries:?}: {:?}", cluster.take_printed());
}

#[test]
fn the_first_command_finds_the_manifests() {
    let scaled = "kubectl get deploy web | grep 3/3";
    for entry in [
        "at: 0, run: kubectl scale deploy web --replicas=3",
        "at: 2s, run: kubectl scale deploy web --replicas=3",
        "at: 2s, run: sleep 2; kubectl scale deploy web --replicas=3; true",
        "at: 2s, run: kubectl scale deploy --all --replicas=3",
    ] {
        check("default", &[entry], &[true], scaled);
    }

    let label = "at: 1s, run: kubectl label pod -l app=web seen=yes";
    check("default", &[label], &[true], "kubectl get pod -l seen=yes | grep web");
    let apply =
        "at: 1s, apply: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: new}}'";
    check("default", &[apply], &[true], "kubectl get cm a -o yaml | grep 'k: new'");
}

#[test]
fn later_entries_keep_their_order() {
    let entries = [
        "at: 1s, run: kubectl get cm a && echo 1 >> order",
        "at: 2s, run: echo 2 >> order",
        "at: 10300ms, run: echo 3 >> order",
        "at: 40s, run: echo 4 >> order",
    ];
    check("default", &entries, &[true, true, true, false], "echo $(cat order) | grep '1 2 3 4'");
}

#[test]
fn an_entry_that_prepares_the_cluster_runs_before_the_manifests() {
    let entries = [
        "at: 1s, run: kubectl create namespace shop",
        "at: 1500ms, run: 'kubectl taint node node-1 a=b:NoSchedule'",
        "at: 1600ms, run: kubectl label cm a -n shop seen=yes",
    ];
    let proof =
        "kubectl get pod -o wide | grep 'node-[23]' && kubectl get cm -n shop -l seen | grep a";
    check("shop", &entries, &[false, false, true], proof);
}

#[test]
fn manifests_still_get_what_a_later_entry_prepares() {
    let entries = ["at: 1s, run: kubectl get deploy web", "at: 2s, run: kubectl create ns shop"];
    check("shop", &entries, &[false, false], "kubectl get cm a -n shop");
}

#[test]
fn the_timelines_of_built_in_lessons_keep_their_times() {
    for name in catalog::names() {
        let lesson = catalog::lesson(name).unwrap();
        if lesson.timeline.iter().any(|event| event.at <= Duration::secs(30)) {
            assert!(!start(&lesson).1.contains(&true), "{name}");
        }
    }
}
