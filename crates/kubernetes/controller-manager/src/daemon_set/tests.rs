//! Tests for the DaemonSet controller.

use api::core::v1::PodCondition;
use base::list;
use client::Runner;
use client::testing::{Bench, object};

use super::*;
use crate::taints::UNSCHEDULABLE;

type World = Bench<Runner>;

fn node(name: &str, more: &str) -> Node {
    object(&format!(
        r#"{{"metadata": {{"name": "{name}", "labels": {{"kind": "{name}"}}}}{more}}}"#
    ))
}

fn world(nodes: &[&str], spec: &str) -> World {
    let set: DaemonSet = object(&format!(
        r#"{{"metadata": {{"name": "agent", "namespace": "d", "uid": "u", "generation": 1}}, "spec": {{
        "selector": {{"matchLabels": {{"app": "agent"}}}}, "template": {{"metadata": {{"labels":
        {{"app": "agent"}}}}, "spec": {{"containers": [{{"name": "c", "image": "v1"}}]{spec}}}}}}}}}"#
    ));
    let nodes = nodes.iter().map(|name| node(name, "").into());
    Bench::new(Runner::new("kcm", vec![Box::new(DaemonSets::default())]), nodes.chain([set.into()]))
}

/// Simulates the scheduler and kubelet: binds Pods to their target nodes and marks them ready.
fn settle(world: &mut World) {
    for _ in 0..100 {
        let pods = world.api.all::<Pod>();
        let dying = pods.iter().find(|pod| pod.metadata.deletion_timestamp.is_some());
        if let Some(pod) = dying {
            world.remove::<Pod>("d", &pod.metadata.name);
            continue;
        }
        let Some(pod) = pods.iter().find(|pod| !pod.is_ready()) else { return };
        world.edit::<Pod>("d", &pod.metadata.name, |pod| {
            pod.spec.node_name = node_of(pod);
            let status = Arc::make_mut(&mut pod.status);
            status.phase = lit!("Running");
            let ready = PodCondition {
                type_: lit!("Ready"),
                status: lit!("True"),
                ..PodCondition::default()
            };
            status.conditions = list![ready];
        });
        world.run(Duration::millis(10));
    }
    panic!("it does not settle");
}

/// The nodes with Pods, `*` where the Pod is of the newest template, and desired/available of the status.
fn describe(world: &World) -> String {
    let set = world.api.get::<DaemonSet>("d", "agent").expect("the object exists");
    let history = world.api.all::<ControllerRevision>();
    let newest =
        history.iter().max_by_key(|revision| revision.revision).expect("at least one exists");
    let mut pods: Vec<String> = world
        .api
        .all::<Pod>()
        .iter()
        .map(|pod| {
            let new = pod.metadata.labels.get(CONTROLLER_REVISION_HASH)
                == newest.metadata.labels.get(CONTROLLER_REVISION_HASH);
            format!("{}{}", node_of(pod), if new { "*" } else { "" })
        })
        .collect();
    pods.sort();
    let status = &set.status;
    format!("{} {}/{}", pods.join(" "), status.desired_number_scheduled, status.number_available)
}

#[test]
fn every_node_gets_a_pod() {
    let mut world = world(&["a", "b"], "");
    settle(&mut world);
    assert_eq!(describe(&world), "a* b* 2/2");
    world.put(node("c", ""));
    settle(&mut world);
    assert_eq!(describe(&world), "a* b* c* 3/3");
}

#[test]
fn only_eligible_nodes_get_a_pod() {
    let mut world = world(&["a", "b"], r#", "nodeSelector": {"kind": "b"}"#);
    settle(&mut world);
    assert_eq!(describe(&world), "b* 1/1");
    world.edit::<Node>("", "b", |node| {
        drop(Arc::make_mut(&mut node.metadata).labels.remove("kind"))
    });
    settle(&mut world);
    assert_eq!(describe(&world), " 0/0");
}

#[test]
fn cordoned_nodes_get_one_and_tainted_nodes_do_not() {
    let taint = |key: &str| {
        format!(r#", "spec": {{"taints": [{{"key": "{key}", "effect": "NoSchedule"}}]}}"#)
    };
    let mut world = world(&[], "");
    world.put(node("a", &taint(UNSCHEDULABLE)));
    world.put(node("b", &taint("special")));
    settle(&mut world);
    assert_eq!(describe(&world), "a* 1/1");
}

#[test]
fn a_new_template_replaces_pods_node_by_node() {
    let mut world = world(&["a", "b"], "");
    settle(&mut world);
    world.edit::<DaemonSet>("d", "agent", |set| {
        Arc::make_mut(&mut set.spec).template.spec.containers[0].image = lit!("v2");
    });
    assert_eq!(
        world.api.all::<Pod>().iter().filter(|p| p.metadata.deletion_timestamp.is_some()).count(),
        1
    );
    settle(&mut world);
    assert_eq!(describe(&world), "a* b* 2/2");
}

#[test]
fn with_surge_the_new_pod_comes_first() {
    let mut world = world(&["a"], "");
    settle(&mut world);
    world.edit::<DaemonSet>("d", "agent", |set| {
        let spec = Arc::make_mut(&mut set.spec);
        spec.template.spec.containers[0].image = lit!("v2");
        spec.update_strategy.rolling_update =
            Some(Box::new(api::apps::v1::RollingUpdateDaemonSet {
                max_surge: Some(1.into()),
                max_unavailable: Some(0.into()),
            }));
    });
    assert_eq!(describe(&world), "a a* 1/1");
    settle(&mut world);
    assert_eq!(describe(&world), "a* 1/1");
}

#[test]
fn a_failed_pod_is_replaced() {
    let mut world = world(&["a"], "");
    settle(&mut world);
    let name = world.api.all::<Pod>()[0].metadata.name.clone();
    world.take_events();
    world.edit::<Pod>("d", &name, |pod| Arc::make_mut(&mut pod.status).phase = lit!("Failed"));
    let events = world.take_events();
    assert!(
        events
            .contains(&format!("Found failed daemon pod d/{name} on node a, will try to kill it")),
        "{events}"
    );
    settle(&mut world);
    assert_eq!(describe(&world), "a* 1/1");
}

#[test]
fn backs_off_replacing_failed_pods() {
    let mut world = world(&["a"], "");
    let mut replaced = Vec::new();
    for _ in 0..600 {
        if world.api.all::<Pod>().iter().all(|pod| pod.status.phase == "Failed") {
            world.run(Duration::millis(100));
            continue;
        }
        replaced.push((world.now - Instant::START).as_secs());
        settle(&mut world);
        let name = world.api.all::<Pod>()[0].metadata.name.clone();
        world.edit::<Pod>("d", &name, |pod| {
            pod.spec.node_name = Str::new();
            Arc::make_mut(&mut pod.status).phase = lit!("Failed");
        });
    }
    assert_eq!(replaced, [0, 0, 1, 3, 7, 15, 31]);
}

#[test]
fn pod_has_node_affinity_and_default_tolerations() {
    let world = world(&["a"], "");
    let pod = &world.api.all::<Pod>()[0];
    assert_eq!(node_of(pod), "a");
    let keys: Vec<&str> = pod.spec.tolerations.iter().map(|known| &*known.key).collect();
    let expect = [
        "not-ready",
        "unreachable",
        "disk-pressure",
        "memory-pressure",
        "pid-pressure",
        "unschedulable",
    ];
    assert_eq!(keys, expect.map(|key| format!("node.kubernetes.io/{key}")));
}

#[test]
fn on_delete_strategy_waits_for_manual_deletion() {
    let mut world = world(&["a"], "");
    settle(&mut world);
    world.edit::<DaemonSet>("d", "agent", |set| {
        let spec = Arc::make_mut(&mut set.spec);
        spec.update_strategy.type_ = lit!("OnDelete");
        spec.template.spec.containers[0].image = lit!("v2");
    });
    world.run(Duration::mins(5));
    assert_eq!(describe(&world), "a 1/1");
    let name = world.api.all::<Pod>()[0].metadata.name.clone();
    world.remove::<Pod>("d", &name);
    settle(&mut world);
    assert_eq!(describe(&world), "a* 1/1");
}

#[test]
fn deletes_revisions_beyond_history_limit() {
    let mut world = world(&["a"], "");
    settle(&mut world);
    for image in ["v2", "v3", "v4"] {
        world.edit::<DaemonSet>("d", "agent", |set| {
            let spec = Arc::make_mut(&mut set.spec);
            spec.revision_history_limit = Some(1);
            spec.template.spec.containers[0].image = image.into();
        });
        settle(&mut world);
    }
    let mut left: Vec<i64> =
        world.api.all::<ControllerRevision>().iter().map(|known| known.revision).collect();
    left.sort_unstable();
    assert_eq!(left, [3, 4]);
}

/// Starts a rolling update on four nodes. Returns the terminating and total Pod counts.
fn begin_update(surge: &str, unavailable: &str) -> (usize, usize) {
    let mut world = world(&["a", "b", "c", "d"], "");
    settle(&mut world);
    let rolling: DaemonSet = object(&format!(
        r#"{{"metadata": {{}}, "spec": {{"selector": {{}}, "template": {{}}, "updateStrategy": {{"rollingUpdate":
        {{"maxSurge": {surge}, "maxUnavailable": {unavailable}}}}}}}}}"#
    ));
    world.edit::<DaemonSet>("d", "agent", |set| {
        let spec = Arc::make_mut(&mut set.spec);
        spec.template.spec.containers[0].image = lit!("v2");
        spec.update_strategy.rolling_update = rolling.spec.update_strategy.rolling_update.clone();
    });
    let pods = world.api.all::<Pod>();
    let going = pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_some()).count();
    let all = pods.len();
    settle(&mut world);
    assert_eq!(describe(&world), "a* b* c* d* 4/4");
    (going, all)
}

#[test]
fn rolling_update_limits_accept_counts_and_percentages() {
    assert_eq!(begin_update("0", "2"), (2, 4));
    assert_eq!(begin_update("0", r#""75%""#), (3, 4));
    assert_eq!(begin_update("0", r#""30%""#), (2, 4), "a share is rounded up");
    assert_eq!(begin_update("2", "0"), (0, 6));
    assert_eq!(begin_update(r#""30%""#, "0"), (0, 6));
    assert_eq!(begin_update(r#""100%""#, "0"), (0, 8));
}

#[test]
fn rolling_update_waits_for_min_ready_seconds() {
    let mut world = world(&["a", "b"], "");
    settle(&mut world);
    world.edit::<DaemonSet>("d", "agent", |set| {
        let spec = Arc::make_mut(&mut set.spec);
        spec.min_ready_seconds = 30;
        spec.template.spec.containers[0].image = lit!("v2");
    });
    // The first old Pod terminates and its replacement becomes ready.
    let going = world.api.all::<Pod>();
    let going = going.iter().find(|pod| pod.metadata.deletion_timestamp.is_some());
    world.remove::<Pod>("d", &going.expect("a Pod is terminating").metadata.name);
    let since = world.now;
    let pods = world.api.all::<Pod>();
    let new = pods.iter().find(|pod| !pod.is_ready()).expect("a new Pod exists");
    world.edit::<Pod>("d", &new.metadata.name, |pod| {
        pod.spec.node_name = node_of(pod);
        let status = Arc::make_mut(&mut pod.status);
        status.phase = lit!("Running");
        let ready = PodCondition {
            type_: lit!("Ready"),
            status: lit!("True"),
            last_transition_time: Some(since.into()),
            ..PodCondition::default()
        };
        status.conditions = list![ready];
    });
    let going = |world: &World| {
        let pods = world.api.all::<Pod>();
        pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_some()).count()
    };
    world.run(Duration::secs(28));
    assert_eq!(going(&world), 0);
    world.run(Duration::secs(4));
    assert_eq!(going(&world), 1);
}

#[test]
fn network_unavailable_node_gets_only_host_network_pods() {
    let taint = r#", "spec": {"taints": [{"key": "node.kubernetes.io/network-unavailable", "effect": "NoSchedule"}]}"#;
    let pods = |spec: &str| {
        let mut world = world(&[], spec);
        world.put(node("a", taint));
        settle(&mut world);
        let pods = world.api.all::<Pod>();
        let tolerates = |pod: &Arc<Pod>| {
            let mut known = pod.spec.tolerations.iter();
            known.any(|known| known.key == "node.kubernetes.io/network-unavailable")
        };
        pods.iter().map(tolerates).collect::<Vec<bool>>()
    };
    assert_eq!(pods(r#", "hostNetwork": true"#), [true]);
    assert_eq!(pods(""), [] as [bool; 0]);
}
