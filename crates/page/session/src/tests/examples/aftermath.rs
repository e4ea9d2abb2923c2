//! Checks that the summary says what the latest action has cost, until the next one.

use base::Duration;
use protocol::{Command, TimeCommand, View};

use super::Page;
use super::problems::{apply, open_on};

const DRAIN: &str = "kubectl drain node-1 --ignore-daemonsets --force";
const DATABASE: &str = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {\
    selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {\
    terminationGracePeriodSeconds: 1, containers: [{name: db, image: nginx, \
    volumeMounts: [{name: data, mountPath: /data}]}]}}, volumeClaimTemplates: [{metadata: {name: data}, \
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}";

fn running(manifests: &str) -> Page {
    let mut page = open_on("{nodes: 2, provider: none, addons: [dns, storage]}", manifests);
    page.until(Duration::secs(40));
    page
}

fn pod(name: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{nodeName: node-1, \
         containers: [{{name: c, image: nginx}}]}}}}\n---\n"
    )
}

/// Runs a command, and returns the summary once the cluster has settled.
fn after(page: &mut Page, line: &str) -> String {
    page.change(line, 40);
    page.answer().text.clone()
}

fn seek(page: &mut Page, to: Duration) -> String {
    page.send(Command::Time(TimeCommand::Go { branch: None, at: to.0 as u64 }));
    for _ in 0..20 {
        page.wall += 100.0;
        page.until(Duration::ZERO);
    }
    page.answer().text.clone()
}

#[test]
fn destroyed_pods_are_named_until_the_next_action_and_at_that_time_again() {
    let lost = "Pod api and Pod db were deleted, and nothing will replace them.";
    let settled = "The cluster matches the desired state.";
    let mut page = running(&(pod("api") + &pod("db")));
    let before = page.at - Duration::secs(1);

    assert_eq!(after(&mut page, DRAIN), lost);
    let drained = page.at;
    assert_eq!(after(&mut page, "kubectl get pods"), lost);
    assert_eq!(after(&mut page, "kubectl uncordon node-1"), settled);

    assert_eq!(seek(&mut page, drained), lost);
    assert_eq!(seek(&mut page, before), settled);
}

#[test]
fn a_pod_that_is_replaced_or_had_finished_is_no_loss() {
    let mut page = running(&pod("api"));
    page.change("kubectl run once --image=busybox --restart=Never -- true", 15);
    for line in [
        "kubectl delete pod once",
        "kubectl delete pod -l app=web",
        "kubectl delete pod api; kubectl run api --image=nginx",
    ] {
        assert_eq!(after(&mut page, line), "The cluster matches the desired state.", "{line}");
    }
}

#[test]
fn a_loss_comes_before_the_problem_that_it_causes() {
    let mut page = running("");
    let lost = "Deployment web was deleted, and nothing will replace it.";
    assert_eq!(after(&mut page, "kubectl delete deployment web"), lost);
    assert_eq!(page.answer().why, "Service web has no ready endpoints.");
}

#[test]
fn a_blocked_drain_names_its_budget() {
    let mut page = running("");
    page.change("kubectl create pdb web --selector=app=web --max-unavailable=0", 5);
    assert_eq!(
        after(&mut page, &format!("{DRAIN} --timeout=20s || true")),
        "PodDisruptionBudget web blocks the drain of node-1: it allows no eviction."
    );
    assert!(after(&mut page, "kubectl delete pdb web").starts_with("node-1 is cordoned"));
}

#[test]
fn data_is_gone_only_if_its_volume_was_reclaimed() {
    let delete = "kubectl delete pvc data-db-0 --wait=false; kubectl delete pod db-0";
    let mut page = running("");
    page.change(&apply(DATABASE), 30);

    for (view, focus) in [(View::StatefulSet, "statefulset/default/db"), (View::Cluster, "")] {
        page.show(view, focus);
        let lost = "The old data of PVC data-db-0 is gone: its volume was deleted.";
        assert_eq!(after(&mut page, delete), lost);
    }

    let retain = r#"kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#;
    page.change(retain, 5);
    assert!(!after(&mut page, delete).contains("is gone"));
    let released = "kubectl get pv | grep Released | cut -d ' ' -f 1 | xargs kubectl delete pv";
    assert!(!after(&mut page, released).contains("is gone"));
}

#[test]
fn a_new_cluster_does_not_report_the_workloads_of_the_one_that_it_replaces() {
    let mut page = running(&pod("api"));
    assert_eq!(after(&mut page, "kind create cluster"), "The cluster matches the desired state.");
}
