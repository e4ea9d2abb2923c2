//! Services, names and Ingresses.

use crate::{Case, after, deployment, service};

const NGINX: &str = "image: nginx, ports: [{containerPort: 80}]";

/// Runs nginx as `web`, behind a Service.
fn web(name: &str, spec: &str) -> Case {
    after(&[&deployment("web", NGINX, ""), &service(name, spec)])
}

#[test]
fn a_misspelled_selector() {
    let case = web("front", "selector: {app: wep}, ports: [{port: 80}]");
    case.check(
        "service/front",
        "no Pod matches the selector app=wep.",
        "spec.selector",
        r#"{"selector":{"app":"web"}}"#,
    );
}

#[test]
fn a_service_is_never_pointed_at_an_unrelated_workload() {
    let case = web("contacts", "selector: {app: contacts, part-of: shop}, ports: [{port: 80}]");
    case.check("service/contacts", "no Pod matches", "spec.selector", "");
}

#[test]
fn the_label_that_differs_is_named() {
    let case = web("front", "selector: {app: web, tier: front}, ports: [{port: 80}]");
    case.check("service/front", "Deployment web have no label tier.", "spec.selector", "");
}

#[test]
fn a_workload_that_is_scaled_to_zero() {
    let lines = [
        "kubectl create deployment web --image=nginx --replicas=0",
        "kubectl expose deployment web --port=80",
    ];
    after(&lines).check("service/web", "scaled to 0.", "spec.replicas", "--replicas=1");
}

#[test]
fn a_wrong_target_port() {
    let named = web("web", "selector: {app: web}, ports: [{port: 80, targetPort: http}]");
    named.check("service/web", "has a port named http.", "targetPort", r#""value":80"#);

    let numbered = web("web", "selector: {app: web}, ports: [{port: 80, targetPort: 8080}]");
    numbered
        .check("service/web", "its Pods listen on 80.", "targetPort", r#""value":80"#)
        .lists(&["Wrong targetPort"]);
}

#[test]
fn a_wrong_declared_port_is_harmless() {
    let web = deployment("web", "image: nginx, ports: [{containerPort: 8080}]", "");
    let case = after(&[&web, &service("web", "selector: {app: web}, ports: [{port: 80}]")]);
    case.check("service/web", "", "", "").lists(&[]);
}

#[test]
fn an_unused_port_is_only_a_note() {
    let case =
        web("web", "selector: {app: web}, ports: [{name: a, port: 80}, {name: b, port: 9113}]");
    case.check(
        "service/web",
        "matters only if a client uses that port.",
        "ports[1].targetPort",
        "",
    )
    .lists(&[]);
}

#[test]
fn an_open_metrics_port_does_not_hide_a_wrong_target_port() {
    let ports = "[{name: metrics, port: 9090}, {name: http, port: 80, targetPort: 4181}]";
    let front = service("web", &format!("selector: {{app: web}}, ports: {ports}"));

    // The metrics port is never offered in place of the wrong one.
    for (declared, fix) in [("{containerPort: 4180},", r#""value":4180"#), ("", "")] {
        let container =
            format!("image: example.com/web:1, ports: [{declared} {{containerPort: 9090}}]");
        after(&[&deployment("web", &container, ""), &front])
            .check("service/web", "4181", "ports[1].targetPort", fix)
            .lists(&["Wrong targetPort"]);
    }
}

#[test]
fn a_selector_that_also_matches_a_worker() {
    let worker = deployment("worker", "image: busybox, command: [sleep, '999']", "");
    let service = service("web", "selector: {part-of: shop}, ports: [{port: 80}]");
    let case = after(&[&deployment("web", NGINX, ""), &worker, &service]);
    case.check("service/web", "also matches Deployment worker", "spec.selector", "")
        .lists(&["Selector too wide"]);
}

#[test]
fn a_service_for_the_pods_of_an_operator_is_only_a_note() {
    let definition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: stores.example.com}, \
        spec: {group: example.com, scope: Namespaced, names: {kind: Store, plural: stores}, \
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}";
    let store = "{apiVersion: example.com/v1, kind: Store, metadata: {name: orders}}";
    let case = after(&[
        definition,
        store,
        &service("db", "selector: {store: orders}, ports: [{port: 80}]"),
    ]);
    case.check("service/db", "operators don't run in Orrery.", "", "").lists(&[]);
}

#[test]
fn the_host_network_has_the_resolver_of_its_node() {
    let client = "image: busybox, command: [sh, -c, 'while wget -qO /dev/null http://web; do sleep 5; done; exit 1']";
    let service = service("web", "selector: {app: web}, ports: [{port: 80}]");
    let case = after(&[
        &deployment("web", NGINX, ""),
        &service,
        &deployment("agent", client, "hostNetwork: true"),
    ]);
    case.check(
        "deployment/agent",
        "doesn't use cluster DNS.",
        "spec.dnsPolicy",
        "ClusterFirstWithHostNet",
    );
}

#[test]
fn peers_that_wait_for_their_names() {
    let probed =
        "image: nginx, readinessProbe: {exec: {command: [curl, -sf, 'http://peer-0.peer']}}";
    let peers = deployment("peer", probed, "")
        .replace("Deployment", "StatefulSet")
        .replace("spec: {selector", "spec: {serviceName: peer, selector");
    let case = after(&[&service("peer", "clusterIP: None, selector: {app: peer}"), &peers]);
    case.check(
        "statefulset/peer",
        "doesn't publish peer-0.peer.",
        "publishNotReadyAddresses",
        "publishNotReadyAddresses",
    );
}

#[test]
fn a_policy_that_locks_out_the_ingress_controller() {
    let lines = [
        "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}",
        "kubectl create deployment edge --image=ingress-nginx/controller:v1.14.0 --port=80",
        "kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80",
        "kubectl create ingress web --class=nginx --rule='shop.example/*=web:80'",
        "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lock}, spec: {podSelector: {matchLabels: {app: web}}}}",
    ];
    after(&lines[..4]).check("ingress/web", "", "", "");
    after(&lines).check("ingress/web", "NetworkPolicy default/lock", "spec.policyTypes", "");
}

#[test]
fn an_ingress_with_a_missing_class_can_use_the_only_one() {
    let case = after(&[
        "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}",
        "kubectl create deployment edge --image=ingress-nginx/controller:v1.14.0 --port=80",
        "kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80",
        "kubectl create ingress web --class=traefik --rule='shop.example/*=web:80'",
    ]);
    case.check("ingress/web", "traefik doesn't exist", "spec.ingressClassName", "nginx");
}

#[test]
fn an_ingress_in_another_namespace_than_its_service() {
    let case = after(&[
        "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}",
        "kubectl create deployment edge --image=ingress-nginx/controller:v1.14.0 --port=80",
        "kubectl create namespace shop",
        "kubectl create service clusterip web --tcp=80 -n shop",
        "kubectl create ingress web --class=nginx --rule='shop.example/*=web:80'",
    ]);
    case.check("ingress/web", "is in namespace shop", "metadata.namespace", "");
}

#[test]
fn a_policy_that_denies_the_clients_of_a_healthy_service() {
    let lines = [
        &deployment("web", NGINX, ""),
        &service("web", "clusterIP: 10.96.0.80, selector: {app: web}, ports: [{port: 80}]"),
        "kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- -T 2 10.96.0.80; sleep 3; done'",
        "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lock}, spec: {podSelector: {}, policyTypes: [Ingress]}}",
    ];
    after(&lines[..3]).check("service/web", "", "", "");
    after(&lines).check("service/web", "NetworkPolicy default/lock", "spec.policyTypes", "");
}

#[test]
fn a_cause_on_another_object_names_it_and_the_request_that_failed() {
    let case = after(&[
        "kubectl scale deployment coredns -n kube-system --replicas=0",
        "kubectl run look --image=busybox -- nslookup web",
    ]);

    let place = diagnosis::FieldRef::read(&case.0, "pod/look", "").unwrap();
    let why = diagnosis::explain(&case.0, &diagnosis::findings(&case.0, &place)).unwrap().why;
    assert!(why.starts_with("DNS lookups fail"), "{why}");
    assert!(why.contains("Service kube-system/kube-dns: The selector matches"), "{why}");
}

#[test]
fn a_node_names_the_pod_whose_lookup_failed() {
    let case = after(&[
        "{apiVersion: v1, kind: Pod, metadata: {name: look}, spec: {nodeName: node-1, containers: [{name: look, image: busybox, command: [sleep, '3600']}]}}",
        "kubectl wait pod/look --for=condition=Ready && kubectl exec look -- nslookup none",
    ]);

    let place = diagnosis::FieldRef::read(&case.0, "node/node-1", "").unwrap();
    let explanation = diagnosis::explain(&case.0, &diagnosis::diagnose(&case.0, &place)).unwrap();
    assert!(explanation.text.contains("A request from Pod look"), "{explanation:?}");
}

#[test]
fn a_service_named_kube_dns_in_another_namespace_is_not_cluster_dns() {
    let case = after(&[
        "kubectl create service clusterip kube-dns --tcp=80",
        "kubectl run client --image=busybox -- wget -qO- -T 2 kube-dns",
    ]);

    let place = diagnosis::FieldRef::read(&case.0, "pod/client", "").unwrap();
    let why = diagnosis::explain(&case.0, &diagnosis::findings(&case.0, &place)).unwrap().why;
    assert!(why.contains("kube-dns"), "{why}");
    assert!(!why.contains("DNS lookups fail"), "{why}");
}

/// Runs a StatefulSet whose first Pod is ready after `delay_seconds`, and a Service for one of its Pods.
fn member_service(delay_seconds: u32, pod: &str) -> Case {
    let probe = format!("{{tcpSocket: {{port: 80}}, initialDelaySeconds: {delay_seconds}}}");
    let set = deployment("db", &format!("{NGINX}, readinessProbe: {probe}"), "")
        .replace("Deployment", "StatefulSet")
        .replace("spec: {selector", "spec: {replicas: 2, selector");
    let selector = format!("{{app: db, statefulset.kubernetes.io/pod-name: {pod}}}");
    after(&[&set, &service("member", &format!("selector: {selector}, ports: [{{port: 80}}]"))])
}

#[test]
fn a_service_may_wait_for_the_next_pod_of_a_stateful_set() {
    let case = member_service(200, "db-1");
    let place = diagnosis::FieldRef::read(&case.0, "service/member", "").unwrap();
    let chain = diagnosis::findings(&case.0, &place);

    assert!(chain.iter().any(|it| it.place.kind.kind == "StatefulSet"), "{chain:?}");
    case.lists(&[]);
}

#[test]
fn a_label_that_the_controller_adds_is_not_called_missing() {
    member_service(1, "db-2")
        .check("service/member", "none has the value db-2.", "spec.selector", "")
        .lists(&["No endpoints"]);
}
