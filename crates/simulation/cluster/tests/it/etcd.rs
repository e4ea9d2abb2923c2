//! Tests of the API server with a multi-member etcd.

use apiserver::http::HttpRequest;
use base::{Duration, Str};
use cluster::{Cluster, Command, ComponentKind, Config, Fault, HttpAnswer};

fn three() -> Cluster {
    let mut cluster = Cluster::new(Config { nodes: 1, etcd_members: 3, ..Config::default() });
    cluster.run_for(Duration::secs(20));
    cluster
}

fn unplug(cluster: &mut Cluster, members: &[u8]) {
    for member in members {
        cluster.command(Command::Fault(Fault::Unplug(ComponentKind::Etcd(*member), Str::new())));
    }
}

/// Sends an external request and returns its status code, body and latency.
fn ask(cluster: &mut Cluster, request: HttpRequest) -> (u16, String, Duration) {
    let before = cluster.now();
    let HttpAnswer::Response(response) = cluster.http(request) else { panic!("it is no watch") };
    let body = String::from_utf8_lossy(&response.body).into_owned();
    (response.code, body, cluster.now() - before)
}

fn config_map(name: &str) -> HttpRequest {
    let body =
        format!(r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"{name}"}}}}"#);
    let request = HttpRequest::local("POST", "/api/v1/namespaces/default/configmaps");
    request.header("content-type", "application/json").body(body.as_bytes())
}

#[test]
fn writes_wait_for_a_quorum() {
    let mut cluster = three();
    let (code, _, took) = ask(&mut cluster, config_map("a"));
    assert_eq!(code, 201);
    assert!((Duration::millis(1)..Duration::millis(5)).contains(&took), "{took:?}");
    let (code, _, took) =
        ask(&mut cluster, HttpRequest::local("GET", "/api/v1/namespaces/default/configmaps/a"));
    assert_eq!((code, took), (200, Duration::ZERO));
}

#[test]
fn requests_fail_as_upstream_without_a_quorum() {
    let mut cluster = three();
    unplug(&mut cluster, &[2]);
    assert_eq!(ask(&mut cluster, config_map("a")).0, 201);
    unplug(&mut cluster, &[3]);
    cluster.run_for(Duration::secs(3));
    let (code, body, took) = ask(&mut cluster, config_map("b"));
    assert_eq!((code, took), (500, Duration::secs(7)));
    assert!(body.contains(r#""message":"etcdserver: request timed out""#), "{body}");
    let pods = "/api/v1/pods";
    assert_eq!(ask(&mut cluster, HttpRequest::local("GET", pods)).0, 504);
    let (code, body, _) = ask(&mut cluster, HttpRequest::local("GET", "/readyz"));
    assert!(code == 500 && body.contains("[-]etcd failed: reason withheld\n"), "{code} {body}");
    assert_eq!(ask(&mut cluster, HttpRequest::local("GET", "/version")).0, 200);
    let cached = HttpRequest::local("GET", "/api/v1/pods?resourceVersion=0");
    assert_eq!(ask(&mut cluster, cached).0, 200, "the cache still answers");
    let back = Fault::Plug(ComponentKind::Etcd(3), Str::new());
    cluster.command(Command::Fault(back));
    cluster.run_for(Duration::secs(3));
    assert_eq!(ask(&mut cluster, config_map("b")).0, 201);
    assert_eq!(ask(&mut cluster, HttpRequest::local("GET", "/readyz")).0, 200);
}

#[test]
fn a_replay_of_the_log_repeats_every_write() {
    let mut cluster = three();
    cluster.command(Command::Terminal("kubectl create deployment web --image=nginx".into()));
    cluster.run_for(Duration::millis(500));
    unplug(&mut cluster, &[1]);
    ask(&mut cluster, config_map("a"));
    cluster.command(Command::Fault(Fault::CutLink("etcd-3".into())));
    ask(&mut cluster, config_map("b"));
    cluster.command(Command::Fault(Fault::MendLink("etcd-3".into())));
    cluster.run_for(Duration::secs(20));
    let mut again = Cluster::new(cluster.config().clone());
    again.replay(cluster.log());
    again.run_until(cluster.now());
    assert_eq!(again.trace_hash(), cluster.trace_hash());
    assert_eq!(again.etcd_members(), cluster.etcd_members());
    assert_eq!(cluster.pods_running(), 1);
}
