//! Tests of Service type changes and of IP and port allocation.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::HttpRequest;

use crate::http::{post, send, server, text};

const SERVICES: &str = "/api/v1/namespaces/default/services";

fn make(server: &mut ApiServer, name: &str, spec: &str) -> (u16, Json) {
    let body = format!(
        r#"{{"apiVersion":"v1","kind":"Service","metadata":{{"name":"{name}"}},"spec":{spec}}}"#
    );
    post(server, SERVICES, &body)
}

fn patch(server: &mut ApiServer, name: &str, body: &str) -> (u16, Json) {
    let request = HttpRequest::local("PATCH", &format!("{SERVICES}/{name}"))
        .header("content-type", "application/merge-patch+json")
        .body(body);
    send(server, request)
}

/// Checks that these fields are cleared when a Service's type changes.
fn check_gone(spec: &str, change: &str, gone: &[&str]) {
    let mut server = server();
    let (code, before) = make(&mut server, "a", spec);
    assert_eq!(code, 201, "{before}");
    let (code, after) = patch(&mut server, "a", change);
    assert_eq!(code, 200, "{change}: {after}");
    for field in gone {
        assert!(before.at(&["spec", field]).is_some(), "{field} was never there: {before}");
        assert!(after.at(&["spec", field]).is_none(), "{field} is left: {after}");
    }
    let ports = after.at(&["spec", "ports"]).map_or(&[][..], Json::items);
    assert!(!ports.is_empty() && ports.iter().all(|port| port.get("nodePort").is_none()));
}

fn check_refused(spec: &str, change: &str, expect: &str) {
    let mut server = server();
    assert_eq!(make(&mut server, "a", spec).0, 201);
    let (code, json) = patch(&mut server, "a", change);
    assert_eq!((code, text(&json, &["message"])), (422, expect));
}

const NODE_PORT: &str = r#"{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}"#;
const LOCAL: &str = r#"{"type":"LoadBalancer","externalTrafficPolicy":"Local",
    "loadBalancerClass":"x.io/y","healthCheckNodePort":31000,"ports":[{"port":80}]}"#;

#[test]
fn changing_to_cluster_ip_clears_external_fields() {
    let inward = r#"{"spec":{"type":"ClusterIP"}}"#;
    check_gone(NODE_PORT, inward, &["externalTrafficPolicy"]);
    let balanced = [
        "externalTrafficPolicy",
        "healthCheckNodePort",
        "allocateLoadBalancerNodePorts",
        "loadBalancerClass",
    ];
    check_gone(LOCAL, inward, &balanced);
}

#[test]
fn changing_to_external_name_also_clears_cluster_ips() {
    let named = r#"{"spec":{"type":"ExternalName","externalName":"example.com"}}"#;
    let gone = ["externalTrafficPolicy", "clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"];
    check_gone(NODE_PORT, named, &gone);
}

#[test]
fn the_traffic_policy_stays_with_external_addresses() {
    let mut server = server();
    make(&mut server, "a", NODE_PORT);
    let change = r#"{"spec":{"type":"ClusterIP","externalIPs":["192.0.2.7"]}}"#;
    let (code, json) = patch(&mut server, "a", change);
    let policy = json.at(&["spec", "externalTrafficPolicy"]).and_then(Json::as_str);
    assert_eq!((code, policy), (200, Some("Cluster")), "{json}");
}

#[test]
fn fields_changed_along_with_the_type_are_rejected_not_cleared() {
    check_refused(
        NODE_PORT,
        r#"{"spec":{"type":"ClusterIP","externalTrafficPolicy":"Local"}}"#,
        "Service \"a\" is invalid: spec.externalTrafficPolicy: Invalid value: \"Local\": may only \
         be set for externally-accessible services",
    );
    check_refused(
        NODE_PORT,
        r#"{"spec":{"type":"ClusterIP","ports":[{"port":80,"nodePort":30081}]}}"#,
        "Service \"a\" is invalid: spec.ports[0].nodePort: Forbidden: may not be used when `type` \
         is 'ClusterIP'",
    );
}

#[test]
fn released_node_ports_can_be_reused() {
    let mut server = server();
    make(&mut server, "a", NODE_PORT);
    assert_eq!(make(&mut server, "b", NODE_PORT).0, 422);
    patch(&mut server, "a", r#"{"spec":{"type":"ClusterIP"}}"#);
    assert_eq!(make(&mut server, "b", NODE_PORT).0, 201);
}

#[test]
fn load_balancer_status_is_cleared_with_the_type() {
    let mut server = server();
    make(&mut server, "a", LOCAL);
    let request = HttpRequest::local("PATCH", &format!("{SERVICES}/a/status"))
        .header("content-type", "application/merge-patch+json")
        .body(r#"{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.1"}]}}}"#);
    assert_eq!(send(&mut server, request).0, 200);
    let (_, json) = patch(&mut server, "a", r#"{"metadata":{"labels":{"x":"y"}}}"#);
    assert!(json.at(&["status", "loadBalancer", "ingress"]).is_some(), "{json}");
    let (_, json) = patch(&mut server, "a", r#"{"spec":{"type":"ClusterIP"}}"#);
    assert!(json.at(&["status", "loadBalancer", "ingress"]).is_none(), "{json}");
}

#[test]
fn a_health_check_port_belongs_to_one_service() {
    let mut server = server();
    assert_eq!(make(&mut server, "a", LOCAL).0, 201);
    let (code, json) = make(&mut server, "b", LOCAL);
    let taken = "Internal error occurred: failed to allocate requested HealthCheck NodePort 31000: \
        provided port is already allocated";
    assert_eq!((code, text(&json, &["message"])), (500, taken));
    let (code, json) = patch(&mut server, "a", r#"{"metadata":{"labels":{"x":"y"}}}"#);
    assert_eq!(code, 200, "its own port is no obstacle: {json}");
}
