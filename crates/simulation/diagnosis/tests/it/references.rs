//! References and selectors that match nothing, and the reasons of the router and the resolver.

use base::Duration;
use cluster::{Cluster, Command, Config};
use diagnosis::FieldRef;

use crate::{Case, deployment};

const WEB: &str =
    "kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80";
const GATEWAY: &str = "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: door}, \
    spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}}";
const BACKEND: &str = "backend: {service: {name: web, port: {number: 80}}}";

/// Runs the lines 30 seconds apart, in a cluster with an ingress controller and the Gateway API.
fn after(lines: &[&str]) -> Case {
    let mut config = Config { nodes: 2, ..Config::default() };
    config.parts.ingress = true;
    config.parts.gateway = true;
    let mut cluster = Cluster::new(config);
    cluster.run_for(Duration::secs(30));

    for line in lines {
        cluster.command(if line.starts_with('{') {
            Command::Apply(format!("---\n{line}").into())
        } else {
            Command::Terminal((*line).into())
        });
        cluster.run_for(Duration::secs(30));
    }
    Case(cluster)
}

/// Checks that the answer has `text`, and that its first deciding input ends with `field`.
#[track_caller]
fn check(case: &Case, object: &str, text: &str, field: &str) {
    let chain = diagnosis::diagnose(&case.0, &FieldRef::read(&case.0, object, "").unwrap());
    let answer = diagnosis::explain(&case.0, &chain).map(|it| it.sentences()).unwrap_or_default();
    assert!(answer.contains(text) && text.is_empty() == answer.is_empty(), "says {answer:?}");

    let input = chain.last().and_then(|last| last.inputs.first());
    let input = input.map(ToString::to_string).unwrap_or_default();
    assert!(input.ends_with(field) && field.is_empty() == input.is_empty(), "blames {input:?}");
}

fn route(spec: &str) -> String {
    format!(
        "{{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {{name: shop}}, \
         spec: {{hostnames: [shop.example], {spec}}}}}"
    )
}

fn ingress(rules: &str) -> String {
    format!(
        "{{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {{name: shop}}, \
         spec: {{ingressClassName: nginx, rules: [{rules}]}}}}"
    )
}

#[test]
fn placement_rules_that_select_nothing() {
    let apart = |app: &str| {
        format!(
            "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: \
             [{{labelSelector: {{matchLabels: {{app: {app}}}}}, topologyKey: kubernetes.io/hostname}}]}}}}"
        )
    };
    let spread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, \
        whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {name: even}}}]";
    let prefers = "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: \
        [{weight: 1, preference: {matchExpressions: [{key: disk, operator: Exists}]}}]}}";
    let workloads = [
        ("queue", &*apart("broker")),
        ("good", &apart("good")),
        ("even", spread),
        ("fast", prefers),
    ]
    .map(|(name, spec)| deployment(name, "image: nginx", spec));
    let case = after(&[&workloads.join("\n---\n")]);

    let text = "In podAntiAffinity, the selector app=broker matches no Pod.";
    check(&case, "deployment/queue", text, "[0].labelSelector");
    check(
        &case,
        "deployment/even",
        "The Pods of Deployment even have the label app=even.",
        "[0].labelSelector",
    );
    check(&case, "deployment/fast", "no node has a label that matches disk", "[0].preference");
    check(&case, "deployment/good", "", "");
    case.lists(&[]);
}

#[test]
fn a_route_that_names_no_gateway() {
    let route =
        route("parentRefs: [{name: gate}], rules: [{backendRefs: [{name: web, port: 80}]}]");
    let case = after(&[WEB, GATEWAY, &route, "curl -s shop.example"]);

    let text = "refers to Gateway gate, which doesn't exist. There is another Gateway, named door.";
    check(&case, "httproute/shop", text, "spec.parentRefs[0].name");
    check(&case, "gateway/door", text, "spec.parentRefs[0].name");
    case.lists(&["NoMatchingParent"]);
}

#[test]
fn a_route_that_requires_a_header() {
    let route = route(
        "parentRefs: [{name: door}], \
         rules: [{matches: [{headers: [{name: tier, value: gold}]}], backendRefs: [{name: web, port: 80}]}]",
    );
    let case = after(&[WEB, GATEWAY, &route, "curl -s shop.example"]);
    check(&case, "httproute/shop", "requires a header", "spec.rules[0].matches[0].headers");
}

#[test]
fn rules_without_a_host_are_not_blamed_for_a_host_that_has_its_own() {
    let paths = |path| format!("http: {{paths: [{{path: {path}, pathType: Prefix, {BACKEND}}}]}}");
    let visit = |rules: String| after(&[WEB, &ingress(&rules), "curl -s shop.example"]);

    let case = visit(format!("{{host: shop.example}}, {{{}}}", paths("/")));
    check(&case, "ingress/shop", "for shop.example has no paths", "spec.rules[0]");
    let case = visit(format!("{{{}}}, {{host: shop.example, {}}}", paths("/"), paths("/cart")));
    check(&case, "ingress/shop", "\"shop.example/cart\"", "spec.rules[1].http.paths");
}

#[test]
fn a_path_type_that_excludes_the_request() {
    let rule = format!(
        "{{host: shop.example, http: {{paths: [{{path: /, pathType: Exact, {BACKEND}}}]}}}}"
    );
    let case = after(&[WEB, &ingress(&rule), "curl -s shop.example/index.html"]);
    check(&case, "ingress/shop", "The pathType of / excludes", "paths[0].pathType");
}

#[test]
fn a_node_asks_its_own_nameserver() {
    let case = after(&[WEB, "ssh node-1 curl -sS -m 5 http://web.default.svc.cluster.local"]);
    check(&case, "service/web", "Node node-1 asked its own nameserver", "");
}

#[test]
fn a_pod_that_chooses_another_nameserver_does_not_blame_its_dns_policy() {
    let client = "kubectl run client --image=busybox -- sleep 999";
    let lookup = "kubectl exec client -- nslookup web.default.svc.cluster.local 8.8.8.8";
    check(&after(&[WEB, client, lookup]), "pod/client", "8.8.8.8, which isn't cluster DNS", "");
}
