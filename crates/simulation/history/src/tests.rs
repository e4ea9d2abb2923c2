//! Tests of seeking, branching and explaining.

use base::{Duration, Instant};
use cluster::{Cluster, Command, Config};

use super::*;

/// Runs a cluster for `until` seconds, with a command every ten seconds.
fn run(until: i64) -> (Cluster, RunHistory) {
    let mut cluster = Cluster::new(Config::default());
    let mut past = RunHistory::new(&cluster, "main");
    for second in 0..until {
        if second % 10 == 5 {
            cluster
                .command(Command::Terminal(format!("kubectl create configmap at-{second}").into()));
        }
        cluster.run_for(Duration::secs(1));
        past.keep(&cluster);
    }
    (cluster, past)
}

fn at(second: i64) -> Instant {
    Instant::START + Duration::secs(second)
}

#[test]
fn seeking_restores_the_exact_state() {
    let (cluster, past) = run(60);
    let (then, _) = run(32);
    let found = past.seek(&cluster, past.live(), at(32)).map(Seek::finish).unwrap();
    assert_eq!((found.now(), found.trace_hash()), (then.now(), then.trace_hash()));
    assert_eq!(found.log(), then.log());
    assert!(past.seek(&cluster, past.live(), at(61)).is_none());
}

#[test]
fn an_object_without_a_fault_has_no_problem() {
    let (cluster, past) = run(10);
    let place = FieldRef::read(&cluster, "configmap/at-5", "").unwrap();

    let links = past.why(&cluster, past.live(), &place);
    assert_eq!(links[0].end.as_ref().map(|end| end.act), Some(CauseKind::Healthy));
}

#[test]
fn a_restored_field_leads_to_the_restore() {
    let script = "kubectl create configmap a --from-literal=k=old; etcdctl snapshot save a.db; \
        kubectl delete configmap a; etcdutl snapshot restore a.db --data-dir /var/lib/new; \
        sed -i s,/var/lib/etcd,/var/lib/new, /etc/kubernetes/manifests/etcd.yaml";
    let mut cluster =
        Cluster::new(Config { nodes: 1, control_plane_node: true, ..Config::default() });
    let mut past = RunHistory::new(&cluster, "main");

    cluster.run_for(Duration::secs(30));
    cluster.command(Command::Terminal(script.into()));
    cluster.run_for(Duration::secs(60));
    past.keep(&cluster);

    let place = FieldRef::read(&cluster, "configmap/a", "data.k").unwrap();
    let links = past.why(&cluster, past.live(), &place);
    assert_eq!(links[0].end.as_ref().map(|end| end.act), Some(CauseKind::Restore));
}

#[test]
fn a_fork_keeps_the_old_branch_resumable() {
    let (mut cluster, mut past) = run(60);
    let main = past.live();
    let mut then = past.seek(&cluster, main, at(30)).map(Seek::finish).unwrap();
    let other = past.fork(&cluster, main, &then, "other");
    then.command(Command::Terminal("kubectl create configmap other".into()));
    then.run_for(Duration::secs(5));
    let back = past.switch(&then, main).unwrap();
    assert_eq!(back.trace_hash(), cluster.trace_hash());
    // Seek in the other branch: before the fork, and at its end.
    for (second, hash) in [(20, run(20).0.trace_hash()), (35, then.trace_hash())] {
        let found = past.seek(&back, other, at(second)).map(Seek::finish).unwrap();
        assert_eq!(found.trace_hash(), hash, "at {second}");
    }
    cluster.run_for(Duration::secs(30));
    let mut back = back;
    back.run_for(Duration::secs(30));
    assert_eq!(back.trace_hash(), cluster.trace_hash());
}

#[test]
fn removing_a_parent_keeps_its_childs_history() {
    let (cluster, mut past) = run(60);
    let main = past.live();
    let mut then = past.seek(&cluster, main, at(30)).map(Seek::finish).unwrap();
    let other = past.fork(&cluster, main, &then, "other");
    then.run_for(Duration::secs(5));
    assert!(!past.forget(other), "it runs");
    assert!(past.forget(main) && past.branch(main).is_none());
    let found = past.seek(&then, other, at(20)).map(Seek::finish).unwrap();
    assert_eq!(found.trace_hash(), run(20).0.trace_hash());
}

#[test]
fn a_branch_rewinds_after_its_ancestors_are_unloaded() {
    let (mut cluster, mut past) = run(10);
    for number in 0..40 {
        let then = past.seek(&cluster, past.live(), at(9)).map(Seek::finish).unwrap();
        past.fork(&cluster, past.live(), &then, &format!("try {number}"));
        cluster = then;
        cluster.run_for(Duration::secs(1));
    }
    for id in 0..40 {
        past.unload(BranchId(id));
    }
    assert_eq!(past.branches().count(), 41);
    assert!(past.switch(&cluster, BranchId(0)).is_none());
    assert!(past.seek(&cluster, past.live(), at(5)).is_some());
}

#[test]
fn a_refused_pod_is_traced_to_the_latest_change_of_its_template() {
    let lines = [
        "kubectl create quota team --hard=limits.cpu=20",
        "kubectl create deployment web --image=nginx",
        "kubectl set resources deployment/web --limits=cpu=200m",
        r#"kubectl patch deployment web -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"prepare","image":"busybox"}]}}}}'"#,
    ];
    let (mut cluster, mut past) = run(10);
    for line in lines {
        cluster.command(Command::Terminal(line.into()));
        cluster.run_for(Duration::secs(30));
        past.keep(&cluster);
    }

    let place = diagnosis::FieldRef::read(&cluster, "deployment/web", "").unwrap();
    let links = past.why(&cluster, past.live(), &place);
    assert!(links.last().unwrap().place.path.has("initContainers"), "{links:#?}");
}

#[test]
fn an_answer_about_a_pod_has_no_value_of_a_secret() {
    let manifests = "---\n{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {a: hunter2}}\n\
        ---\n{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {volumes: [{name: v, secret: {secretName: keys}}], \
        containers: [{name: c, image: busybox, command: [cat, /keys/b], volumeMounts: [{name: v, mountPath: /keys}]}]}}";
    let (mut cluster, mut past) = run(10);
    cluster.command(Command::Apply(manifests.into()));
    cluster.run_for(Duration::secs(60));
    past.keep(&cluster);

    let place = FieldRef::read(&cluster, "pod/app", "").unwrap();
    let links = past.why(&cluster, past.live(), &place);
    let answer: String = links.iter().map(|link| link.to_json().to_string()).collect();
    assert!(answer.contains("secret/default/keys"), "{answer}");
    assert!(!answer.contains("aHVudGVyMg"), "{answer}");
}
