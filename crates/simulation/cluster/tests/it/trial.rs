//! Tests that dry-run requests have the same outcome as real ones, with no side effects.

use base::Duration;
use cluster::{Cluster, Command, Config};
use network::{Call, HttpRequest, Origin, Payload, To};

const TEXT: &str = "
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: web, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: client, image: 'busybox:1.36', command: [sleep, 1h]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-in}
spec: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 80}]}]}
";

fn start() -> Cluster {
    let mut cluster = Cluster::new(Config::default());
    cluster.run_for(Duration::secs(10));
    cluster.command(Command::Apply(TEXT.into()));
    cluster.run_for(Duration::secs(30));
    cluster
}

fn calls(cluster: &Cluster) -> Vec<Call> {
    let from = |name: &str| cluster.origin(name).expect("the pod has an address");
    let Origin::Pod(web) = from("default/web") else { panic!("web is a pod") };
    let get = |host: &str| Payload::Http(HttpRequest::get(host, "/"));
    vec![
        Call::new(from("default/client"), To::Name("web".into()), 80, get("web")),
        Call::new(from("default/client"), To::Name("wep".into()), 80, get("wep")),
        Call::new(from("default/client"), To::Ip(web), 81, Payload::Connect),
        Call::new(from("default/client"), To::Name("kubernetes".into()), 443, get("kubernetes")),
        Call::new(from(""), To::Ip(web), 80, Payload::Connect),
    ]
}

#[test]
fn a_trial_ends_like_the_request() {
    let mut cluster = start();
    let calls = calls(&cluster);
    let tried = cluster.try_requests(&calls, true);
    assert_eq!(tried.len(), calls.len());
    for (call, tried) in calls.iter().zip(tried) {
        let real = cluster.request(call);
        assert_eq!(tried.outcome.to_string(), real.outcome.to_string(), "{:?}", call.to);
        assert_eq!(tried.place, real.place);
    }
}

#[test]
fn a_trial_changes_nothing() {
    let (mut plain, mut asked) = (start(), start());
    for _ in 0..5 {
        let calls = calls(&asked);
        asked.try_requests(&calls, true);
        let (baseline, other) = (plain.request(&calls[0]), asked.request(&calls[0]));
        assert_eq!(format!("{baseline:?}"), format!("{other:?}"));
        plain.run_for(Duration::secs(7));
        asked.run_for(Duration::secs(7));
    }
    assert_eq!(plain.trace_hash(), asked.trace_hash());
    assert_eq!(plain.events_done(), asked.events_done());
}
