//! Checks that "routes to" and a green arrow need a request that reached the Service's own Pods.

use base::Duration;
use protocol::{Command, Fault, Kind, View};

use super::problems::{apply, open_on};
use super::summaries::app;
use super::{Page, fits};

const SERVICE: &str = "service/default/web";
const ROUTES: &str = "web routes to both Pods.";

/// Returns a page with the Deployment and Service `web`, and more.
fn running(addons: &str, manifests: &str) -> Page {
    let cluster = format!("{{nodes: 2, provider: none, addons: [dns, {addons}]}}");
    let mut page = open_on(&cluster, manifests);
    page.until(Duration::secs(40));
    page
}

/// Checks a diagram's summary, followed by its second sentence.
#[track_caller]
fn check(page: &mut Page, view: View, focus: &str, want: &str) {
    page.show(view, focus);
    let said = format!("{} {}", page.answer().text, page.answer().why);
    assert!(fits(said.trim_end(), want), "says {said:?}, not {want:?}");
}

/// Lists the Services of the Ingress diagram that have a green arrow.
fn reached(page: &Page) -> Vec<&str> {
    let rules = page.board.items().filter(|item| item.kind == Kind::Rule);
    let edges = rules.flat_map(|rule| &rule.edges).filter(|edge| edge.live);
    edges.map(|edge| protocol::object_of(&edge.to)).collect()
}

fn ingress(metadata: &str, service: &str) -> String {
    format!(
        "{{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {{{metadata}}}, spec: {{\
         ingressClassName: nginx, rules: [{{host: shop.example, http: {{paths: [{{path: /, pathType: Prefix, \
         backend: {{service: {{name: {service}, port: {{number: 80}}}}}}}}]}}}}]}}}}\n"
    )
}

#[test]
fn an_ingress_whose_host_is_taken_names_the_one_that_gets_the_requests() {
    let mut page = running("ingress", &ingress("name: shop", "web"));
    page.change("kubectl create namespace prod", 1);
    page.change("kubectl create deployment web -n prod --image=nginx:1.27", 1);
    page.change("kubectl expose deployment web -n prod --port=80", 10);
    // The webhook would reject the second Ingress.
    page.change("kubectl delete validatingwebhookconfiguration ingress-nginx-admission", 1);
    page.change(&apply(&ingress("name: shop, namespace: prod", "web")), 20);

    for replicas in [1, 0] {
        page.change(&format!("kubectl scale deployment web -n prod --replicas={replicas}"), 10);
        check(
            &mut page,
            View::Ingress,
            "ingress/prod/shop",
            "The Ingress in default gets these requests.…",
        );
        assert_eq!(reached(&page), [""; 0]);
    }
    check(
        &mut page,
        View::Ingress,
        "ingress/default/shop",
        "shop.example routes to the Service web.",
    );
    assert_eq!(reached(&page), [SERVICE]);
}

#[test]
fn a_canary_shares_its_host_without_a_problem() {
    let annotations = "name: canary, annotations: {nginx.ingress.kubernetes.io/canary: 'true', \
                       nginx.ingress.kubernetes.io/canary-weight: '20'}";
    let ingresses =
        format!("{}---\n{}", ingress("name: shop", "web"), ingress(annotations, "next"));
    let mut page = running("ingress", &(app("next", 80) + &ingresses));

    check(
        &mut page,
        View::Ingress,
        "ingress/default/canary",
        "shop.example routes to the Service next.",
    );
    check(
        &mut page,
        View::Ingress,
        "ingress/default/shop",
        "shop.example routes to the Service web.",
    );
    assert_eq!(page.problems.total, 0);
}

#[test]
fn each_backend_of_a_gateway_needs_a_request_of_its_own() {
    let route = "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: front}, \
        spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}}\n---\n\
        {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop}, spec: {\
        parentRefs: [{name: front}], rules: [{backendRefs: [{name: web, port: 80, weight: 90}, \
        {name: next, port: 80, weight: 10}, {name: idle, port: 80, weight: 0}]}]}}";
    let mut page = running("gateway", &(app("next", 80) + &app("idle", 80) + route));

    check(&mut page, View::Ingress, "gateway/default/front", "any host routes to the Service web.");
    assert_eq!(reached(&page), [SERVICE, "service/default/next"]);

    let other_class = r#"'{"spec":{"gatewayClassName":"other"}}'"#;
    page.change(&format!("kubectl patch gateway front --type=merge -p {other_class}"), 10);
    check(
        &mut page,
        View::Ingress,
        "gateway/default/front",
        "…GatewayClass other, which doesn't exist…",
    );
    assert_eq!(reached(&page), [""; 0]);
}

#[test]
fn a_service_routes_only_if_policies_let_some_client_through() {
    let mut page = running("", &app("api", 80));
    let policy = |rules: &str| {
        apply(&format!(
            "{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: fence}}, \
             spec: {{podSelector: {{}}, policyTypes: [Ingress], ingress: [{rules}]}}}}"
        ))
    };

    page.change(&policy(""), 2);
    let blocked = "A NetworkPolicy blocks connections to web. fence denies all ingress.";
    check(&mut page, View::Service, SERVICE, blocked);

    page.change(&policy("{from: [{podSelector: {matchLabels: {app: api}}}]}"), 2);
    check(&mut page, View::Service, SERVICE, ROUTES);
}

#[test]
fn a_stopped_component_ends_the_reassurance() {
    let mut page = running("", "");
    let proxy = viewmodel::component_key("kube-proxy", "node-2");
    page.send(Command::Fault(Fault::Unplug(proxy.clone())));
    check(&mut page, View::Service, SERVICE, ROUTES);

    page.change("kubectl scale deployment web --replicas=3", 10);
    check(&mut page, View::Service, SERVICE, "web has 3 ready endpoints. …rules on node-2…");
    page.send(Command::Fault(Fault::Plug(proxy)));
    check(&mut page, View::Service, SERVICE, "web routes to all 3 Pods.");

    page.send(Command::Fault(Fault::Unplug("part/kube-controller-manager".into())));
    page.change("kubectl delete pod -l app=web", 10);
    check(
        &mut page,
        View::Service,
        SERVICE,
        "The EndpointSlices of web haven't caught up with the Pods.",
    );
}

#[test]
fn a_bound_claim_does_not_hide_its_pending_pod() {
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n---\n";
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {terminationGracePeriodSeconds: 1, \
        containers: [{name: db, image: nginx}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}";
    let mut page = running("storage", &format!("{claim}{pod}"));
    let focus = "persistentvolumeclaim/default/data";
    check(&mut page, View::Storage, focus, "The PersistentVolumeClaim is Bound.");

    page.change("kubectl cordon $(kubectl get pod db -o jsonpath='{.spec.nodeName}')", 1);
    page.change(&format!("kubectl delete pod db; {}", apply(pod)), 0);
    check(&mut page, View::Storage, focus, "The PVC data is Bound, but its Pod db is Pending.");
    page.until(page.at + Duration::secs(10));
    check(&mut page, View::Storage, focus, "Pod db can't be scheduled.…");
}
