//! Forks a small cluster with one client, and compares the two sides.

use protocol::{Clock, Command, Fault, FutureSide, FuturesCommand, Start, TimeCommand};

use super::*;
use crate::tests::page::Page;

const SCENARIO: &str = "
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: futures}
cluster: {nodes: 1, provider: none, addons: [dns]}
opens: 30s
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: nginx}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80}]}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client}
  spec:
    containers:
    - {name: client, image: busybox, command: [sh, -c, 'while true; do wget -T 1 -qO- web; sleep 0.5; done']}
";
const BREAK: &str = "kubectl scale deployment web --replicas=0";

fn send(page: &mut Page, command: FuturesCommand) {
    page.send(Command::Time(TimeCommand::Futures(command)));
    page.pass(30.0);
}

fn started() -> Page {
    let mut page = Page::open(Start::File(SCENARIO.into()));
    page.pass(100.0);
    page
}

/// Returns a paused page, a few seconds after [`BREAK`] became the change.
fn broken() -> Page {
    let mut page = started();
    send(&mut page, FuturesCommand::Open);
    page.finish("kubectl get pods");
    page.finish(BREAK);
    page.pass(4_000.0);
    page.send(Command::Clock(Clock::Pause));
    page.pass(30.0);
    page
}

fn sides(page: &Page) -> [FutureSide; 2] {
    page.futures.clone().unwrap().sides
}

/// Returns the run's own cluster and the other one.
fn clusters(page: &Page) -> [&Cluster; 2] {
    let run = page.host.run().unwrap();
    [&run.cluster, &run.beside.futures().unwrap().other.cluster]
}

fn traces(page: &Page) -> [u64; 2] {
    clusters(page).map(Cluster::trace_hash)
}

fn objects(cluster: &Cluster, kind: &str) -> Vec<String> {
    let kind = crate::observe::feed::kind_named(kind).unwrap();
    let all = cluster.server().list(&api::wire::WatchSpec::all(kind)).unwrap().items;
    let own = all.iter().map(|object| object.meta()).filter(|meta| meta.namespace == "default");
    own.map(|meta| meta.name.to_string()).collect()
}

#[test]
fn the_first_action_is_the_change_and_only_its_side_loses_requests() {
    let page = broken();
    let [without, with] = sides(&page);

    assert_eq!(page.futures.as_ref().unwrap().change.as_deref(), Some(BREAK));
    assert_eq!((without.is_on, with.is_on), (false, true));
    assert!(without.requests.all >= 7 && without.requests.lost == 0, "{without:?}");
    assert!(with.requests.lost >= 4, "{with:?}");
    assert_eq!(clusters(&page)[0].now(), clusters(&page)[1].now());

    for side in [without, with] {
        assert_eq!(side.seconds.len(), 5);
        assert!(side.seconds.iter().all(|second| second.all <= 2), "{side:?}");
        assert_eq!(side.seconds.iter().map(|it| it.lost).sum::<u64>(), side.requests.lost);
        assert_eq!(side.seconds.iter().map(|it| it.all).sum::<u64>(), side.requests.all);
    }
}

#[test]
fn a_switch_replays_its_side_to_what_the_other_side_shows() {
    let mut page = broken();
    let [without, with] = sides(&page);
    let [changed, unchanged] = traces(&page);
    let now = page.at;

    send(&mut page, FuturesCommand::Toggle(0));
    assert_eq!((sides(&page), traces(&page)), ([with.clone(), with.clone()], [changed; 2]));

    send(&mut page, FuturesCommand::Toggle(1));
    assert_eq!((sides(&page), traces(&page)), ([with.clone(), without], [unchanged, changed]));

    send(&mut page, FuturesCommand::Toggle(1));
    assert_eq!((sides(&page), traces(&page)), ([with.clone(), with], [changed; 2]));
    assert_eq!((page.at, page.branches.1.len()), (now, 2));
    assert_eq!(page.undo[0], Some(short(BREAK)));
}

#[test]
fn later_commands_reach_both_sides_and_survive_a_replay() {
    let mut page = started();
    send(&mut page, FuturesCommand::Open);
    page.send(Command::Fault(Fault::KillPod("pod/default/client".into())));
    page.finish("kubectl create configmap before");
    send(&mut page, FuturesCommand::Toggle(1));
    page.finish("kubectl create configmap after");
    send(&mut page, FuturesCommand::Toggle(0));

    for cluster in clusters(&page) {
        assert_eq!(objects(cluster, "ConfigMap"), ["after", "before", "kube-root-ca.crt"]);
    }
    assert_eq!(clusters(&page).map(|cluster| cluster.log().len()), [2, 3]);
}

#[test]
fn a_handle_makes_the_change_on_its_own_side() {
    let mut page = started();
    send(&mut page, FuturesCommand::Open);
    send(&mut page, FuturesCommand::Use(0));
    page.finish(BREAK);
    page.pass(100.0);

    assert_eq!(sides(&page).map(|side| side.is_on), [true, false]);
}

#[test]
fn a_handle_of_a_pod_that_only_the_other_side_has_works_and_is_counted() {
    let mut page = broken();
    let pod = objects(clusters(&page)[1], "Pod").pop().unwrap();

    send(&mut page, FuturesCommand::Use(0));
    page.finish(&format!("kubectl delete pod {pod} --wait=false"));
    page.pass(100.0);

    assert!(page.terminal.contains("deleted"), "{}", page.terminal);
    assert_eq!(sides(&page).map(|side| side.own_actions), [1, 0]);
}

#[test]
fn rewinding_moves_both_sides_and_shows_one_cluster_before_the_fork() {
    let mut page = broken();
    let at_end = sides(&page);
    let forked = page.futures.as_ref().unwrap().forked;
    let mut go = |at| {
        page.send(Command::Time(TimeCommand::Go { branch: None, at }));
        page.pass(100.0);
        page.futures.clone().map(|futures| futures.sides)
    };

    for (earlier, later) in go(forked + 2_000_000).unwrap().iter().zip(&at_end) {
        assert_eq!(earlier.seconds, later.seconds[..2]);
    }
    assert_eq!(go(forked - 1_000_000), None);
    assert_eq!(go(u64::MAX / 4), Some(at_end));
}

#[test]
fn a_past_moment_forks_without_what_came_after_it() {
    let mut page = started();
    let at = page.at;
    page.pass(200.0);
    page.finish(BREAK);
    page.pass(2_000.0);

    page.send(Command::Time(TimeCommand::Go { branch: None, at }));
    send(&mut page, FuturesCommand::Open);
    page.pass(2_000.0);

    assert_eq!((page.futures.as_ref().unwrap().forked, &page.look), (at, &None));
    assert!(sides(&page).iter().all(|side| side.requests.all > 0 && side.requests.lost == 0));
    assert_eq!(traces(&page)[0], traces(&page)[1]);
}

#[test]
fn the_other_side_stays_as_a_branch_that_can_be_compared_and_resumed() {
    let mut page = broken();
    let [_, unchanged] = traces(&page);
    assert_eq!(page.branches.1.len(), 1);

    send(&mut page, FuturesCommand::Close);
    assert_eq!(page.futures, None);
    let other = page.branches.1[1].id;

    page.send(Command::Time(TimeCommand::Compare(Some(other))));
    page.until("the comparison", |page| page.compared.is_some());
    let [here, there] = page.compared.as_ref().unwrap().requests;
    assert!(here.lost > 0 && there.lost == 0);

    page.send(Command::Time(TimeCommand::Switch(other)));
    assert_eq!(page.host.run().unwrap().cluster.trace_hash(), unchanged);
}

#[test]
fn closing_before_a_change_leaves_no_branch_and_undo_closes() {
    let mut page = started();
    send(&mut page, FuturesCommand::Open);
    send(&mut page, FuturesCommand::Toggle(0));
    send(&mut page, FuturesCommand::Close);
    assert_eq!(page.branches.1.len(), 1);

    let mut page = broken();
    page.send(Command::Time(TimeCommand::Undo));
    page.until("one cluster", |page| page.futures.is_none());
}

#[test]
fn a_slow_machine_never_shows_the_sides_at_different_times() {
    let mut page = broken();
    page.send(Command::Clock(Clock::Speed(protocol::Speed::Max)));
    page.send(Command::Clock(Clock::Play));
    let start = page.at;

    for _ in 0..60 {
        page.run_slow_slice();
        let [left, right] = sides(&page);
        assert_eq!(left.seconds.len(), right.seconds.len());
    }
    assert!(page.at > start + 2_000_000);
}

#[test]
fn requests_from_outside_count_and_a_server_error_is_a_failure() {
    let mut page = Page::open(Start::File(SCENARIO.replace("[dns]", "[dns, ingress]")));
    page.finish("kubectl delete pod client --now");
    page.finish("kubectl create ingress web --class=nginx --rule=shop.example/=web:80; sleep 3");
    send(&mut page, FuturesCommand::Open);
    page.finish(BREAK);
    page.finish("sleep 3; curl http://shop.example/");
    page.pass(500.0);

    assert_eq!(sides(&page).map(|side| (side.requests.all, side.requests.lost)), [(1, 0), (1, 1)]);
}
