//! Tests of requests over the cluster network, as `orrery trace` and the benchmarks send them.

use api::Json;
use base::Duration;
use cluster::{Cluster, Config, HttpAnswer, trace_text};
use network::{Call, HttpRequest, Payload, To};

const SHOP: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: 10.96.7.7, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: c, image: nginx}]}
";

const DENY: &str = "
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
";

fn cluster() -> Cluster {
    let mut cluster = Cluster::new(Config::default());
    cluster.apply_start(SHOP).unwrap();
    cluster.run_for(Duration::secs(20));
    cluster
}

fn ask(cluster: &mut Cluster, question: &str) -> Result<Json, String> {
    cluster.trace(&Json::parse(question.as_bytes()).unwrap())
}

#[test]
fn a_trace_reports_the_verdict_and_the_alternatives() {
    let mut cluster = cluster();
    let question = r#"{"from": {"pod": "default/client"}, "to": "http://web/"}"#;
    let answer = ask(&mut cluster, question).unwrap();
    assert_eq!(answer.get("verdict").and_then(Json::as_str), Some("ACCEPT"));
    assert_eq!(answer.at(&["response", "status"]).and_then(Json::as_i64), Some(200));
    let endpoints = answer.get("endpoints").map(Json::items).unwrap();
    let shares = endpoints.iter().map(|e| e.get("probability").and_then(Json::as_f64));
    assert_eq!(shares.collect::<Vec<_>>(), [Some(0.5), Some(0.5)]);
    assert!(trace_text(&answer).contains("50.0 %"), "{}", trace_text(&answer));
}

#[test]
fn a_trace_names_the_denying_policy() {
    let mut cluster = cluster();
    cluster.apply_start(DENY).unwrap();
    cluster.run_for(Duration::secs(1));
    let question = r#"{"from": {"pod": "default/client"}, "to": "10.96.7.7:80"}"#;
    let answer = ask(&mut cluster, question).unwrap();
    assert_eq!(answer.get("verdict").and_then(Json::as_str), Some("DROP"));
    assert!(trace_text(&answer).contains("ingress policy default/deny"), "{}", trace_text(&answer));
}

#[test]
fn invalid_trace_requests_are_rejected() {
    let mut cluster = cluster();
    for question in [
        r#"{}"#,
        r#"{"to": "web:80", "from": {"cat": "x"}}"#,
        r#"{"to": "web:80", "from": {"pod": "nobody"}}"#,
    ] {
        assert!(ask(&mut cluster, question).is_err(), "{question}");
    }
}

/// Applies `more` and sends a batch of 100 requests. Returns the number of responses and each
/// server's number of log lines.
fn batch(more: &str) -> (u64, Vec<usize>) {
    let mut cluster = cluster();
    cluster.apply_start(more).unwrap();
    cluster.run_for(Duration::secs(5));
    let (from, to) = (cluster.origin("client").unwrap(), To::Ip("10.96.7.7".parse().unwrap()));
    let call = Call::new(from, to, 80, Payload::Http(HttpRequest::get("web", "/")));
    let tally = cluster.request_many(&call, 100);
    assert_eq!(tally.answered + tally.failed, 100);
    let pods = get(&mut cluster, "/api/v1/pods?labelSelector=app%3Dweb");
    let pods = Json::parse(pods.as_bytes()).unwrap();
    let logged = pods.get("items").unwrap().items().iter().map(|pod| {
        let name = pod.at(&["metadata", "name"]).and_then(Json::as_str).unwrap();
        let log = get(&mut cluster, &format!("/api/v1/namespaces/default/pods/{name}/log"));
        log.matches("GET /").count()
    });
    (tally.answered, logged.collect())
}

fn get(cluster: &mut Cluster, path: &str) -> String {
    match cluster.http(apiserver::http::HttpRequest::local("GET", path)) {
        HttpAnswer::Response(response) => String::from_utf8(response.body).unwrap(),
        HttpAnswer::Watch(_) => panic!("{path} is a watch"),
    }
}

#[test]
fn every_request_of_a_batch_reaches_a_server() {
    let (answered, logged) = batch(SHOP);
    assert_eq!((answered, logged.iter().sum()), (100, 100));
    assert!(logged.iter().all(|lines| *lines > 30), "{logged:?}");
}

#[test]
fn a_policy_stops_every_request_of_a_batch() {
    assert_eq!(batch(DENY), (0, vec![0, 0]));
}

#[test]
fn a_batch_keeps_to_the_affinity_of_its_service() {
    let (_, logged) = batch(&SHOP.replace("{clusterIP", "{sessionAffinity: ClientIP, clusterIP"));
    assert!(logged.contains(&100), "{logged:?}");
}

#[test]
fn a_pod_without_a_valid_token_cannot_read_secrets() {
    let mut cluster = cluster();
    let mut check = |headers: &[(&str, &str)], expected: u16| {
        let request = HttpRequest {
            tls: true,
            headers: headers.iter().map(|&(name, value)| (name.into(), value.into())).collect(),
            ..HttpRequest::get("kubernetes", "/api/v1/secrets")
        };
        let (from, to) = (cluster.origin("client").unwrap(), To::Ip("10.96.0.1".parse().unwrap()));
        let trace = cluster.request(&Call::new(from, to, 443, Payload::Http(request)));
        assert_eq!(trace.http().map(|response| response.status), Some(expected), "{headers:?}");
    };
    check(&[], 403);
    check(&[("Authorization", "Bearer ")], 403);
    check(&[("Authorization", "Basic YTpi")], 403);
    check(&[("Authorization", "Bearer x")], 401);
    let root = [("X-Remote-User", "root"), ("X-Remote-Group", "system:masters")];
    check(&[root[0], root[1], ("Authorization", "Basic YTpi")], 403);
    check(&[("Impersonate-User", "root"), ("Impersonate-Group", "system:masters")], 403);
}

#[test]
fn a_proxy_logs_the_status_of_each_request_in_a_batch() {
    let proxy = "
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data: {default.conf: 'server { listen 80; location / { proxy_pass http://10.96.7.7/missing; } }'}
---
apiVersion: v1
kind: Pod
metadata: {name: proxy, labels: {app: proxy}}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]}]
  volumes: [{name: v, configMap: {name: proxy}}]
---
apiVersion: v1
kind: Service
metadata: {name: proxy}
spec: {clusterIP: 10.96.7.8, selector: {app: proxy}, ports: [{port: 80}]}
";
    let mut cluster = cluster();
    cluster.apply_start(proxy).unwrap();
    cluster.run_for(Duration::secs(30));

    let call = cluster.call_for("client", "10.96.7.8").unwrap();
    cluster.request_many(&call, 60);
    let log = get(&mut cluster, "/api/v1/namespaces/default/pods/proxy/log");
    assert_eq!(log.matches("GET / HTTP/1.1\" 404").count(), 60, "{log}");
}
