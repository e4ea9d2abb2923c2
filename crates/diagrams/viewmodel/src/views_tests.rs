//! Tests of the frames that [`Views`] produces from watch events.

use api::object::Key;
use api::wire::{Change, Trigger, WatchEvent};
use api::{Decode, Json, Object};
use base::{Instant, Str};
use protocol::{Kind, Op, Subscription, View, ViewFrame};

use crate::facts::NoFacts;
use crate::infra::{Component, Infra};
use crate::inspect::Write;
use crate::views::Views;

fn object(text: &str) -> Object {
    let json = Json::parse(text.as_bytes()).unwrap();
    let kind = json.get("kind").and_then(|k| k.as_str()).unwrap().to_owned();
    let info = api::KINDS.iter().copied().find(|info| info.kind == kind).unwrap();
    Object::decode(info, json, &mut Decode::new())
}

fn pod(name: &str, node: &str) -> Object {
    object(&format!(
        r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"{name}","namespace":"default"}},
        "spec":{{"nodeName":"{node}"}},"status":{{"phase":"Pending"}}}}"#
    ))
}

fn owned(name: &str, set: &str) -> Object {
    object(&format!(
        r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"{name}","namespace":"default","labels":{{"pod-template-hash":"abc"}},
        "ownerReferences":[{{"kind":"ReplicaSet","name":"{set}","controller":true}}]}},
        "spec":{{"nodeName":"node-1"}},"status":{{"phase":"Pending"}}}}"#
    ))
}

fn node(name: &str) -> Object {
    object(&format!(r#"{{"apiVersion":"v1","kind":"Node","metadata":{{"name":"{name}"}}}}"#))
}

fn change(views: &mut Views, change: Change, object: Object) {
    views.change(Instant::START, &WatchEvent { change, object, revision: 1 });
}

fn subscribed(view: View) -> Views {
    let mut views = Views::default();
    views.subscribe(&[Subscription::new(view, None)]);
    views
}

fn ops(frames: &[ViewFrame], view: View) -> Vec<String> {
    let frame = frames.iter().find(|frame| frame.view == view);
    let ops = frame.map(|frame| frame.ops.as_slice()).unwrap_or_default();
    ops.iter()
        .map(|op| match op {
            Op::Upsert(item) => match &item.parent {
                Some(parent) => format!("+{}@{parent}", item.key),
                None => format!("+{}", item.key),
            },
            Op::Remove(key) => format!("-{key}"),
            Op::Move { key, parent } => format!("{key}>{}", parent.as_deref().unwrap_or("")),
            Op::Pulse(pulse) => format!("*{}", pulse.path.join(">")),
        })
        .collect()
}

#[test]
fn a_scheduled_pod_moves_from_the_queue_to_its_node() {
    let mut views = subscribed(View::Cluster);
    change(&mut views, Change::Added, node("node-1"));
    change(&mut views, Change::Added, pod("a", ""));
    let first = ops(&views.frame(&NoFacts).0, View::Cluster);
    assert!(first.contains(&"+pod/default/a@lane/waiting".to_owned()), "{first:?}");
    change(&mut views, Change::Modified, pod("a", "node-1"));
    let second = ops(&views.frame(&NoFacts).0, View::Cluster);
    assert!(second.iter().any(|op| op == "+pod/default/a@node/node-1"), "{second:?}");
    assert!(
        !second.iter().any(|op| op.contains("node-1/")),
        "nothing else of the node: {second:?}"
    );
}

#[test]
fn a_frame_without_a_change_is_empty() {
    let mut views = subscribed(View::Cluster);
    change(&mut views, Change::Added, node("node-1"));
    views.frame(&NoFacts);
    assert_eq!(views.frame(&NoFacts).0, vec![]);
    change(&mut views, Change::Modified, node("node-1"));
    assert_eq!(views.frame(&NoFacts).0, vec![], "an unchanged object produces no frame");
}

#[test]
fn a_crowded_node_shows_its_share_and_counts_the_rest() {
    let mut views = subscribed(View::Cluster);
    for n in 0..100 {
        change(&mut views, Change::Added, node(&format!("node-{n:03}")));
    }
    for p in 0..20 {
        change(&mut views, Change::Added, pod(&format!("p{p:02}"), "node-001"));
    }
    let frames = views.frame(&NoFacts).0;
    let all = ops(&frames, View::Cluster);
    let shown = all.iter().filter(|op| op.starts_with("+pod/")).count();
    assert_eq!(shown, 6);
    let more = frames[0].ops.iter().find_map(|op| match op {
        Op::Upsert(item) if item.kind == Kind::More => Some(item.label.clone()),
        _ => None,
    });
    assert_eq!(more.as_deref(), Some("+14 more"));
    change(&mut views, Change::Deleted, pod("p00", "node-001"));
    let next = ops(&views.frame(&NoFacts).0, View::Cluster);
    assert!(next.contains(&"-pod/default/p00".to_owned()));
    assert!(next.contains(&"+pod/default/p06@node/node-001".to_owned()), "{next:?}");
}

#[test]
fn a_deployment_brings_its_sets_and_pods_and_nothing_else() {
    let mut views = subscribed(View::Deployment);
    let deployment = r#"{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"default"}}"#;
    let set = r#"{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":"web-abc","namespace":"default",
        "ownerReferences":[{"kind":"Deployment","name":"web","controller":true}]}}"#;
    change(&mut views, Change::Added, object(deployment));
    change(&mut views, Change::Added, object(set));
    change(&mut views, Change::Added, owned("web-abc-x7k2p", "web-abc"));
    change(&mut views, Change::Added, pod("other", "node-1"));

    let (frames, _) = views.frame(&NoFacts);
    assert_eq!(
        ops(&frames, View::Deployment),
        [
            "+deployment/default/web",
            "+replicaset/default/web-abc@deployment/default/web",
            "+pod/default/web-abc-x7k2p@replicaset/default/web-abc",
        ]
    );
    let label = frames[0].ops.iter().find_map(|op| match op {
        Op::Upsert(item) if item.kind == Kind::Pod => Some(item.label.clone()),
        _ => None,
    });
    assert_eq!(label.as_deref(), Some("web-…x7k2p"));

    change(&mut views, Change::Deleted, owned("web-abc-x7k2p", "web-abc"));
    assert_eq!(
        ops(&views.frame(&NoFacts).0, View::Deployment),
        ["+deployment/default/web", "+pod/default/web-abc-x7k2p@replicaset/default/web-abc"],
        "a deleted Pod stays for a moment, but no longer counts"
    );

    views.advance_to(Instant::START + base::Duration::secs(60));
    assert_eq!(ops(&views.frame(&NoFacts).0, View::Deployment), ["-pod/default/web-abc-x7k2p"]);
}

#[test]
fn a_write_sends_watch_pulses_only_to_running_components() {
    let check = |scheduler: bool, want: &[&str]| {
        let mut views = subscribed(View::Cluster);
        let part = |kind, name: &str, running| Component {
            kind,
            name: Str::from(name),
            running,
            member: None,
        };
        views.set_infra(Infra {
            parts: vec![
                part(Kind::ApiServer, "kube-apiserver", true),
                part(Kind::Scheduler, "kube-scheduler", scheduler),
            ],
            ..Infra::default()
        });

        change(&mut views, Change::Added, pod("a", ""));
        views.frame(&NoFacts);

        views.write(&Write {
            revision: 5,
            kind: api::KINDS.iter().find(|info| info.kind == "Pod").unwrap(),
            key: Key::new("default", "a"),
            verb: "create",
            actor: "replicaset-controller".into(),
            trigger: Trigger::Start,
            by_hand: false,
            is_restore: false,
            at: Instant::START,
        });
        assert_eq!(ops(&views.frame(&NoFacts).0, View::Cluster), want);
    };

    let ticket = "*part/kube-controller-manager>part/kube-apiserver>part/etcd";
    check(true, &[ticket, "*part/kube-apiserver>part/kube-scheduler"]);
    check(false, &[ticket]);
}

#[test]
fn a_write_marker_shows_the_previous_replica_count() {
    let mut views = subscribed(View::Cluster);
    let web = |revision: i64, pods: usize| {
        object(&format!(
            r#"{{"apiVersion":"apps/v1","kind":"Deployment","metadata":{{"name":"web",
            "namespace":"default","resourceVersion":"{revision}"}},"spec":{{"replicas":{pods}}}}}"#
        ))
    };
    change(&mut views, Change::Added, web(4, 3));
    change(&mut views, Change::Modified, web(5, 4));
    for (revision, word) in [(5, "web: 3 → 4"), (6, "web: 4 Pods")] {
        views.write(&Write {
            revision,
            kind: api::KINDS.iter().find(|info| info.kind == "Deployment").unwrap(),
            key: Key::new("default", "web"),
            verb: "patch",
            actor: "kubectl".into(),
            trigger: Trigger::Start,
            by_hand: true,
            is_restore: false,
            at: Instant::START,
        });
        let ops = views.frame(&NoFacts).0.into_iter().flat_map(|frame| frame.ops);
        let words = ops.filter_map(|op| match op {
            Op::Pulse(pulse) if !pulse.word.is_empty() => Some(pulse.word),
            _ => None,
        });
        assert_eq!(words.collect::<Vec<_>>(), [word]);
    }
}

#[test]
fn the_activity_log_reports_pod_changes() {
    let mut views = Views::default();
    change(&mut views, Change::Added, pod("a", ""));
    change(&mut views, Change::Modified, pod("a", "node-1"));
    change(&mut views, Change::Deleted, pod("a", "node-1"));
    let text: Vec<String> = views.frame(&NoFacts).1.into_iter().map(|line| line.text).collect();
    assert_eq!(
        text,
        [
            "Pod default/a was created.",
            "Pod default/a was scheduled on node-1.",
            "Pod default/a was deleted."
        ]
    );
}

/// Returns the default focus of the ConfigMap diagram, given these ConfigMaps and a Pod that mounts
/// `used`.
fn opens_on(maps: &[&str], used: &str) -> Option<String> {
    let mut views = subscribed(View::ConfigMap);
    for map in maps {
        let (namespace, name) = map.split_once('/').unwrap();
        let meta = format!(r#"{{"name":"{name}","namespace":"{namespace}"}}"#);
        let map = format!(r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{meta}}}"#);
        change(&mut views, Change::Added, object(&map));
    }
    let (namespace, name) = used.split_once('/').unwrap();
    change(
        &mut views,
        Change::Added,
        object(&format!(
            r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"p","namespace":"{namespace}"}},"spec":{{
            "volumes":[{{"name":"v","configMap":{{"name":"{name}"}}}}],
            "containers":[{{"name":"c","volumeMounts":[{{"name":"v","mountPath":"/etc/c"}}]}}]}}}}"#
        )),
    );
    let frame = views.frame(&NoFacts).0.into_iter().find(|frame| frame.view == View::ConfigMap);
    frame.and_then(|frame| frame.reset).and_then(|reset| reset.focus)
}

#[test]
fn config_maps_in_use_are_shown_first() {
    let system = ["default/kube-root-ca.crt", "kube-system/a", "kube-system/coredns"];
    let shown = opens_on(&system, "kube-system/coredns");
    assert_eq!(shown.as_deref(), Some("configmap/kube-system/coredns"));
    let made = ["default/a", "default/web", "kube-system/coredns"];
    assert_eq!(opens_on(&made, "default/web").as_deref(), Some("configmap/default/web"));
    let idle = opens_on(&made, "kube-system/coredns");
    assert_eq!(idle.as_deref(), Some("configmap/default/a"), "user objects come first");
}

/// Adds an object that has only a namespace and a name.
fn add_named(views: &mut Views, version: &str, kind: &str, key: &str) {
    let (namespace, name) = key.split_once('/').unwrap();
    let meta = format!(r#"{{"name":"{name}","namespace":"{namespace}"}}"#);
    let text = format!(r#"{{"apiVersion":"{version}","kind":"{kind}","metadata":{meta}}}"#);
    change(views, Change::Added, object(&text));
}

#[test]
fn a_relative_that_appears_later_is_marked() {
    let subject = protocol::Subject::object(Some("replicaset/default/web-abc".into()));
    let mut views = Views::default();
    views.subscribe(&[Subscription { subject, ..Subscription::new(View::Cluster, None) }]);
    change(&mut views, Change::Added, node("node-1"));
    add_named(&mut views, "apps/v1", "ReplicaSet", "default/web-abc");
    views.frame(&NoFacts);
    assert!(!views.drawn(View::Cluster).any(|item| item.is_subject));

    change(&mut views, Change::Added, owned("a", "web-abc"));
    views.frame(&NoFacts);
    assert!(views.drawn(View::Cluster).any(|item| item.is_subject && item.key == "pod/default/a"));
}

#[test]
fn an_application_without_config_maps_does_not_show_the_systems() {
    assert_eq!(
        opens_on(&["default/kube-root-ca.crt", "kube-system/coredns"], "default/kube-root-ca.crt"),
        None
    );
}

#[test]
fn a_system_object_gives_way_to_the_users_unless_it_was_picked() {
    for (view, version, kind) in [
        (View::ConfigMap, "v1", "ConfigMap"),
        (View::Service, "v1", "Service"),
        (View::DaemonSet, "apps/v1", "DaemonSet"),
    ] {
        let system = format!("{}/kube-system/a", kind.to_lowercase());
        let users = format!("{}/shop/web", kind.to_lowercase());

        for (focus, expected) in [(None, &users), (Some(system.clone()), &system)] {
            let mut views = Views::default();
            views.subscribe(&[Subscription::new(view, focus)]);
            add_named(&mut views, version, kind, "kube-system/a");
            views.frame(&NoFacts);
            assert_eq!(views.shown(view).as_ref(), Some(&system));

            add_named(&mut views, version, kind, "shop/web");
            views.frame(&NoFacts);
            assert_eq!(views.shown(view).as_ref(), Some(expected));
        }
    }
}

#[test]
fn a_kind_is_lacking_until_it_has_an_object_that_isnt_the_systems() {
    let mut views = Views::default();
    for (namespace, name, is_lacking) in [
        ("default", "kubernetes", true),
        ("kube-system", "kube-dns", true),
        ("orrery-examples", "shop", false),
    ] {
        let service = object(&format!(
            r#"{{"apiVersion":"v1","kind":"Service","metadata":{{"name":"{name}","namespace":"{namespace}"}}}}"#
        ));
        change(&mut views, Change::Added, service);
        assert_eq!(views.lacking().contains(&View::Service), is_lacking, "{name}");
    }
    assert!(!views.lacking().contains(&View::Cluster));
}
