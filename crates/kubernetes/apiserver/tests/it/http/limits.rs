//! Tests of ResourceQuotas, PodDisruptionBudgets and evictions.

use apiserver::ApiServer;
use apiserver::http::HttpRequest;

use crate::http::{MAPS, ask, make, server, text};

#[test]
fn a_quota_tracks_usage_and_rejects_excess() {
    let mut server = server();
    let quota = r#"{"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"q"},"spec":{"hard":{"configmaps":"1"}}}"#;
    let path = "/api/v1/namespaces/default/resourcequotas";
    assert_eq!(ask(&mut server, HttpRequest::local("POST", path).body(quota)).0, 201);
    let status = HttpRequest::local("PATCH", &format!("{path}/q/status"))
        .header("Content-Type", "application/merge-patch+json")
        .body(r#"{"status":{"hard":{"configmaps":"1"},"used":{"configmaps":"0"}}}"#);
    assert_eq!(ask(&mut server, status).0, 200);
    make(&mut server, "a", "x");
    let body = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"b"}}"#;
    let (code, json, _) = ask(&mut server, HttpRequest::local("POST", MAPS).body(body));
    assert_eq!(code, 403);
    assert_eq!(
        text(&json, &["message"]),
        "configmaps \"b\" is forbidden: exceeded quota: q, requested: configmaps=1, used: \
         configmaps=1, limited: configmaps=1"
    );
}

/// Evicts a Pod under a budget with this policy and status. Checks the status code, and the Pod's
/// condition if it still exists.
fn check_eviction(policy: &str, ready: &str, counts: (i32, i32, i32), expect: u16) -> String {
    let mut server = server();
    let space = "/api/v1/namespaces/default";
    let mut send = |method: &str, path: &str, body: &str| {
        let request = HttpRequest::local(method, path)
            .header("Content-Type", if method == "PATCH" { PATCH } else { "application/json" });
        let (code, json, _) = ask(&mut server, request.body(body));
        (code, json)
    };
    const PATCH: &str = "application/merge-patch+json";
    let account = r#"{"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"default"}}"#;
    send("POST", &format!("{space}/serviceaccounts"), account);
    let pod = r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","labels":{"a":"b"}},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#;
    assert_eq!(send("POST", &format!("{space}/pods"), pod).0, 201);
    let status = format!(
        r#"{{"status":{{"phase":"Running","conditions":[{{"type":"Ready","status":"{ready}"}}]}}}}"#
    );
    assert_eq!(send("PATCH", &format!("{space}/pods/p/status"), &status).0, 200);
    let budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";
    let budget = format!(
        r#"{{"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{{"name":"b"}},"spec":{{"minAvailable":1,
        "unhealthyPodEvictionPolicy":"{policy}","selector":{{"matchLabels":{{"a":"b"}}}}}}}}"#
    );
    assert_eq!(send("POST", budgets, &budget).0, 201);
    let (healthy, desired, allowed) = counts;
    let status = format!(
        r#"{{"status":{{"observedGeneration":1,"currentHealthy":{healthy},"desiredHealthy":{desired},
        "expectedPods":1,"disruptionsAllowed":{allowed}}}}}"#
    );
    assert_eq!(send("PATCH", &format!("{budgets}/b/status"), &status).0, 200);
    let evict = r#"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"p"}}"#;
    let (code, json) = send("POST", &format!("{space}/pods/p/eviction"), evict);
    assert_eq!(code, expect, "{policy} {ready} {counts:?}: {json}");
    let (_, pod) = send("GET", &format!("{space}/pods/p"), "");
    let conditions = pod.at(&["status", "conditions"]).map(api::Json::items).unwrap_or_default();
    let target = conditions.iter().find(|known| text(known, &["type"]) == "DisruptionTarget");
    target.map(|known| text(known, &["reason"]).to_string()).unwrap_or_default()
}

#[test]
fn a_disruption_budget_limits_evictions() {
    assert_eq!(check_eviction("IfHealthyBudget", "True", (2, 1, 1), 201), "EvictionByEvictionAPI");
    assert_eq!(check_eviction("IfHealthyBudget", "True", (1, 1, 0), 429), "");
}

#[test]
fn unready_pods_follow_the_unhealthy_pod_eviction_policy() {
    check_eviction("IfHealthyBudget", "False", (1, 1, 0), 201);
    check_eviction("IfHealthyBudget", "False", (0, 1, 0), 429);
    check_eviction("AlwaysAllow", "False", (0, 1, 0), 201);
    check_eviction("AlwaysAllow", "True", (0, 1, 0), 429);
}

#[test]
fn an_eviction_waits_for_the_budget() {
    let mut server = server();
    let space = "/api/v1/namespaces/default";
    let post = |server: &mut ApiServer, path: &str, body: &str| {
        let (code, json, _) = ask(server, HttpRequest::local("POST", path).body(body));
        (code, json)
    };
    let account = r#"{"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"default"}}"#;
    post(&mut server, &format!("{space}/serviceaccounts"), account);
    let pod = r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","labels":{"a":"b"}},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#;
    assert_eq!(post(&mut server, &format!("{space}/pods"), pod).0, 201);
    let status = HttpRequest::local("PATCH", &format!("{space}/pods/p/status"))
        .header("Content-Type", "application/merge-patch+json")
        .body(r#"{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}"#);
    assert_eq!(ask(&mut server, status).0, 200);
    let budget = r#"{"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"name":"b"},"spec":{"minAvailable":1,"selector":{"matchLabels":{"a":"b"}}}}"#;
    post(&mut server, "/apis/policy/v1/namespaces/default/poddisruptionbudgets", budget);
    let seen = HttpRequest::local(
        "PATCH",
        "/apis/policy/v1/namespaces/default/poddisruptionbudgets/b/status",
    )
    .header("Content-Type", "application/merge-patch+json")
    .body(r#"{"status":{"observedGeneration":1,"currentHealthy":1,"desiredHealthy":1,"expectedPods":1}}"#);
    assert_eq!(ask(&mut server, seen).0, 200);
    let evict = r#"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"p"}}"#;
    let (code, json) = post(&mut server, &format!("{space}/pods/p/eviction"), evict);
    assert_eq!(code, 429, "{json}");
    assert_eq!(
        text(&json, &["message"]),
        "Cannot evict pod as it would violate the pod's disruption budget."
    );
    let budget = "/apis/policy/v1/namespaces/default/poddisruptionbudgets/b";
    assert_eq!(ask(&mut server, HttpRequest::local("DELETE", budget)).0, 200);
    assert_eq!(post(&mut server, &format!("{space}/pods/p/eviction"), evict).0, 201);
    let (_, pod, _) = ask(&mut server, HttpRequest::local("GET", &format!("{space}/pods/p")));
    let pod = pod.to_string();
    assert!(pod.contains("deletionTimestamp") && pod.contains("EvictionByEvictionAPI"), "{pod}");
}
