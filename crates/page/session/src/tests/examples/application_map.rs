//! Checks the Application map's view model against running clusters.

use std::collections::BTreeSet;

use base::Duration;
use diagram::{Size, layout, svg};
use protocol::model::application::{CallStatus, Card, MapItem};
use protocol::{Command, Item, Kind, Model, StatusIcon, Subscription, View};

use super::{Page, layout_errors};

const HEALTHY: &str = "ingress/library>portal loans>catalog loans>records portal>catalog \
    portal>loans reader>portal";

/// Opens the example before its fault, without its timeline.
pub(super) fn library() -> Page {
    let text = include_str!("../../../../../../content/examples/application.yaml");
    let (before, timeline) = text.split_once("timeline:").unwrap();
    let manifests = &timeline[timeline.find("manifests:").unwrap()..];
    let mut page = Page::open(&format!("{before}{manifests}"));
    page.until(Duration::secs(30));
    page
}

fn card(item: &Item) -> Option<&Card> {
    if let Model::Application(MapItem::Card(card)) = &item.model { Some(card) } else { None }
}

/// Lists the calls whose status is wanted as `from>to`, with the status unless it is `Ok`.
pub(super) fn calls(page: &Page, wanted: fn(CallStatus) -> bool) -> String {
    let mut all = Vec::new();
    for (item, card) in page.board.items().filter_map(|item| Some((item, card(item)?))) {
        let kind = match item.kind {
            Kind::Ingress | Kind::Service => format!("{}/", card.kind.to_lowercase()),
            _ => String::new(),
        };
        for call in card.calls.iter().filter(|call| wanted(call.status)) {
            let status = format!("={:?}", call.status).replace("=Ok", "");
            all.push(format!("{kind}{}>{}{status}", item.name, call.name));
        }
    }
    all.sort();
    all.join(" ")
}

/// Runs a command, and waits until exactly the calls in `want` have a problem.
fn check(page: &mut Page, line: &str, want: &str) {
    page.run(line).unwrap();
    page.until(page.at + Duration::secs(2));
    let broken = |page: &Page| calls(page, |status| status != CallStatus::Ok);
    page.waits(Duration::secs(45), |page| broken(page) == want);
    assert_eq!(broken(page), want, "after {line}");
    assert_eq!(layout_errors("", page.view, &page.board), [""; 0]);
}

fn apply(yaml: &str) -> String {
    format!("echo '{yaml}' | kubectl apply -f -")
}

fn policy(spec: &str) -> String {
    let head = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: p}";
    apply(&format!("{head}\nspec: {spec}"))
}

fn state<'a>(page: &'a Page, key: &str) -> (StatusIcon, &'a str) {
    let item = page.board.item(key).unwrap_or_else(|| panic!("{key} isn't on the map"));
    (item.state.mark, &item.state.word)
}

#[test]
fn calls_come_from_variables_config_maps_secrets_and_commands() {
    let page = library();
    assert_eq!(calls(&page, |_| true), HEALTHY);
    assert_eq!(page.answer().text, "5 workloads · 8 of 8 Pods ready");
    assert!(
        page.board
            .item("persistentvolumeclaim/default/data-records-0#statefulset/default/records")
            .is_some()
    );
    assert!(!format!("{:?}", page.board).contains("s3cret"));
}

#[test]
fn a_broken_call_names_its_cause() {
    let mut page = library();
    let set = |value: &str| format!("kubectl set env deployment/loans CATALOG_ADDR={value}");
    check(&mut page, &set("catalog:81"), "loans>catalog=WrongPort");
    check(&mut page, &set("catalgo:80"), "loans>catalgo=MissingService");
    check(&mut page, &set("optional:80"), "loans>optional=Unresolved");
    assert!(page.answer().text.starts_with("5 workloads"), "{}", page.answer().text);
    check(&mut page, &set("catalog:80"), "");
    check(&mut page, "kubectl scale deployment loans --replicas=0", "portal>loans=NoEndpoints");
    check(&mut page, "kubectl delete service loans", "portal>loans=MissingService");
    page.until(page.at + Duration::secs(5));
    assert_eq!(page.answer().text, "portal calls Service loans, which doesn't exist.");
}

#[test]
fn a_request_from_the_browser_tab_isnt_attributed_to_its_client_pod() {
    let mut page = library();
    page.run("kubectl run idle --image=busybox -- sleep infinity").unwrap();
    page.until(page.at + Duration::secs(10));

    for url in ["http://loans", "http://lons", "http://loans:81"].repeat(2) {
        page.send(protocol::Command::Browser(protocol::BrowserCommand::Open(url.into())));
        let cluster = page.host.run().unwrap().cluster();
        let clients = Vec::from_iter(cluster.failed_requests().filter_map(|it| it.from.clone()));
        assert!(url == "http://loans" || clients.iter().any(|pod| pod.name == "idle"), "{url}");

        page.until(page.at + Duration::secs(12));
        assert!(!calls(&page, |_| true).contains("idle>"), "{}", calls(&page, |_| true));
        assert_eq!(page.problems.total, 0, "{:?}", page.problems);
    }
}

#[test]
fn two_swapped_letters_are_a_typo_even_in_a_short_name() {
    let mut page = library();
    page.run("kubectl create service externalname web --external-name=example.com").unwrap();
    let set = |value: &str| format!("kubectl set env deployment/loans WEB_ADDR={value}");
    check(&mut page, &set("wbe:80"), "loans>wbe=MissingService");
    check(&mut page, &set("wiz:80"), "loans>wiz=Unresolved");
}

#[test]
fn each_wrong_port_is_a_problem_of_its_own_since_its_rollout() {
    let mut page = library();
    page.until(Duration::mins(5));
    page.run("kubectl set env deployment/loans CATALOG_ADDR=catalog:81").unwrap();
    let line = "kubectl set env deployment/portal OTHER_ADDR=catalog:82";
    check(&mut page, line, "loans>catalog=WrongPort portal>catalog=WrongPort");

    page.until(page.at + Duration::secs(5));
    assert_eq!(page.problems.total, 2, "{:?}", page.problems);
    for problem in &page.problems.problems {
        assert!(Duration::micros(problem.since as i64) >= Duration::mins(5), "{problem:?}");
    }
}

#[test]
fn a_closed_target_port_is_wrong_and_an_undefined_one_leaves_no_endpoints() {
    let mut page = library();
    let target = |port: &str| {
        let patch = format!(r#"{{"spec":{{"ports":[{{"port":80,"targetPort":{port}}}]}}}}"#);
        format!("kubectl patch service loans -p '{patch}'")
    };
    check(&mut page, &target("5005"), "portal>loans=WrongTargetPort");
    check(&mut page, &target(r#""missing""#), "portal>loans=NoEndpoints");
}

#[test]
fn a_service_counts_its_other_ports() {
    let mut page = library();
    page.run("kubectl create deployment queue --image=nginx").unwrap();
    page.run("kubectl create service clusterip queue --tcp=5672:80 --tcp=15672:80").unwrap();
    page.until(page.at + Duration::secs(20));

    let model = Model::Application(MapItem::Service { ports: "5672 +1".into() });
    assert!(page.board.items().any(|item| item.name == "queue" && item.model == model));
}

#[test]
fn a_deleted_service_without_known_callers_marks_its_workload() {
    let mut page = library();
    let create =
        "kubectl create deployment hidden --image=nginx; kubectl expose deploy hidden --port=80";
    check(&mut page, create, "");
    page.until(page.at + Duration::secs(20));
    check(&mut page, "kubectl delete service hidden", "");
    page.until(page.at + Duration::secs(5));
    assert_eq!(page.answer().text, "The Service of Deployment hidden was deleted.");
    let scene = layout(page.view, &page.board, Size { w: 1_400.0, h: 900.0 });
    assert!(svg(&scene, &Default::default(), "").contains(">Service deleted</text>"));
    check(&mut page, "kubectl expose deployment hidden --name=renamed --port=80", "");
    assert_eq!(page.answer().text, "6 workloads · 9 of 9 Pods ready");
}

#[test]
fn network_policies_break_exactly_the_calls_that_they_deny() {
    let mut page = library();
    let from_portal = "ingress: [{from: [{podSelector: {matchLabels: {app: portal}}}]}]";
    let only_portal =
        policy(&format!("{{podSelector: {{matchLabels: {{app: catalog}}}}, {from_portal}}}"));
    check(&mut page, &only_portal, "loans>catalog=Denied");
    assert!(page.run("kubectl exec deploy/loans -- curl -s -m 2 catalog").is_err());
    page.run("kubectl exec deploy/portal -- curl -s -m 2 catalog").unwrap();
    let no_dns = "policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]";
    let no_dns = policy(&format!("{{podSelector: {{matchLabels: {{app: reader}}}}, {no_dns}}}"));
    check(&mut page, &no_dns, "reader>portal=DnsDenied");
    let closed = policy("{podSelector: {matchLabels: {app: portal}}, policyTypes: [Ingress]}");
    check(&mut page, &closed, "ingress/library>portal=Denied reader>portal=Denied");
    check(&mut page, "kubectl delete networkpolicy p", "");
}

#[test]
fn an_observed_call_is_kept_for_a_minute_and_may_close_a_cycle() {
    let mut page = library();
    check(&mut page, "kubectl exec deploy/catalog -- curl -s portal", "");
    page.until(page.at + Duration::secs(50));
    assert_eq!(calls(&page, |_| true), format!("catalog>portal {HEALTHY}"));
    page.until(page.at + Duration::secs(12));
    assert_eq!(calls(&page, |_| true), HEALTHY);
}

/// Returns the Pod `front`, which forwards every request to `url`. Only the description of its image
/// has that address.
pub(super) fn proxy_pod(url: &str) -> String {
    let description = format!("{{front: {{listens: [80], routes: [{{path: /, proxy: {url}}}]}}}}");
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: front, labels: {{app: front}}, \
         annotations: {{orrery.dev/images: \"{description}\"}}}}, \
         spec: {{containers: [{{name: front, image: shop/front}}]}}}}"
    )
}

/// Adds a [`proxy_pod`] and its Service.
fn library_with_proxy(url: &str) -> Page {
    let mut page = library();
    page.run(&apply(&proxy_pod(url))).unwrap();
    page.run("kubectl create service nodeport front --tcp=80 --node-port=30080").unwrap();
    page.until(page.at + Duration::secs(20));
    page
}

/// Runs a command, and checks the calls that the map has gained since the example started.
#[track_caller]
fn check_new_calls(page: &mut Page, line: &str, want: &str) {
    page.run(line).unwrap();
    page.until(page.at + Duration::secs(1));

    let all = calls(page, |_| true);
    let new = all.split(' ').filter(|call| !HEALTHY.split(' ').any(|known| known == *call));
    assert_eq!(Vec::from_iter(new).join(" "), want);
}

#[test]
fn a_forwarded_request_is_a_call_of_the_proxy() {
    let from_pod = "kubectl exec deploy/catalog -- curl -s front";
    let from_outside = "curl -s node-1:30080";
    for (url, line, want) in [
        ("http://loans", from_pod, "catalog>front front>loans"),
        ("http://loans", from_outside, "front>loans"),
        ("http://loans:81", from_outside, "front>loans=WrongPort"),
        ("http://laons", from_outside, "front>laons=MissingService"),
        ("http://laons", from_pod, "catalog>front=RequestFailed front>laons=MissingService"),
    ] {
        check_new_calls(&mut library_with_proxy(url), line, want);
    }
}

#[test]
fn a_call_stays_marked_while_its_client_waits_for_the_next_timeout() {
    let mut page = library_with_proxy("http://loans:81");
    let script = "while true; do wget -qO- http://front; sleep 2; done";
    page.run(&format!("kubectl run visitor --image=busybox -- sh -c '{script}'")).unwrap();
    page.until(page.at + Duration::secs(30));

    for _ in 0..15 {
        check_new_calls(&mut page, "true", "front>loans=WrongPort visitor>front=RequestFailed");
    }
}

#[test]
fn a_failed_request_marks_its_call_until_the_call_leaves_the_map() {
    let mut page = library_with_proxy("http://127.0.0.1:5679");
    let line = "kubectl exec deploy/catalog -- curl -s front";
    check_new_calls(&mut page, line, "catalog>front=RequestFailed");

    page.until(page.at + Duration::secs(50));
    check_new_calls(&mut page, "true", "catalog>front=RequestFailed");
    assert!(!page.problems.is_all_clear());

    page.until(page.at + Duration::secs(10));
    check_new_calls(&mut page, "true", "");
}

#[test]
fn a_failed_request_stops_marking_its_call_after_a_repair() {
    let mut page = library_with_proxy("http://127.0.0.1:5679");
    let line = "kubectl exec deploy/catalog -- curl -s front";
    check_new_calls(&mut page, line, "catalog>front=RequestFailed");

    page.run("kubectl delete pod front --now").unwrap();
    page.run(&apply(&proxy_pod("http://loans"))).unwrap();
    page.until(page.at + Duration::secs(10));
    check_new_calls(&mut page, "true", "catalog>front");
}

#[test]
fn a_policy_that_denies_a_proxy_doesnt_deny_the_call_of_its_client() {
    let mut page = library_with_proxy("http://loans");
    let from_portal = "ingress: [{from: [{podSelector: {matchLabels: {app: portal}}}]}]";
    page.run(&policy(&format!("{{podSelector: {{matchLabels: {{app: loans}}}}, {from_portal}}}")))
        .unwrap();
    let line = "kubectl exec deploy/catalog -- curl -s front; sleep 12";
    check_new_calls(&mut page, line, "catalog>front=RequestFailed front>loans=Denied");
}

#[test]
fn a_service_that_selects_nothing_or_several_workloads_has_its_own_card() {
    let mut page = library();
    let nothing = "loans>catalog=NoEndpoints portal>catalog=NoEndpoints";
    check(&mut page, "kubectl set selector service catalog app=none", nothing);
    page.until(page.at + Duration::secs(5));
    assert_eq!(state(&page, "service/default/catalog"), (StatusIcon::Failed, "Selects no Pods"));
    let label = r#"-p '{"spec":{"template":{"metadata":{"labels":{"app2":"x"}}}}}'"#;
    page.run(&format!("kubectl patch deployment catalog {label}")).unwrap();
    page.run(&format!("kubectl patch deployment portal {label}")).unwrap();
    check(&mut page, "kubectl set selector service catalog app2=x", "");
    assert!(calls(&page, |_| true).ends_with("service/catalog>catalog service/catalog>portal"));
    check(&mut page, "kubectl expose deployment loans --name=second --port=80", "");
    assert_eq!(page.board.children(Some("deployment/default/loans"), Kind::Service).count(), 2);
}

#[test]
fn every_kind_of_workload_has_a_card_and_missing_objects_are_marked() {
    let mut page = library();
    page.run("kubectl run solo --image=ngnix").unwrap();
    page.run("kubectl create job once --image=busybox -- true").unwrap();
    page.run("kubectl create cronjob yearly --image=busybox --schedule='0 0 1 7 *' -- true")
        .unwrap();
    page.run("kubectl apply -f https://k8s.io/examples/controllers/frontend.yaml").unwrap();
    page.run("kubectl delete secret loans-db; kubectl rollout restart deployment loans").unwrap();
    page.until(page.at + Duration::secs(20));
    assert_eq!(state(&page, "pod/default/solo").0, StatusIcon::CrashLoop);
    assert_eq!(state(&page, "job/default/once"), (StatusIcon::Succeeded, "Complete"));
    assert_eq!(state(&page, "cronjob/default/yearly"), (StatusIcon::Plain, "Not run yet"));
    assert!(page.board.item("replicaset/default/frontend").is_some());
    assert_eq!(state(&page, "deployment/default/loans").1, "CreateContainerConfigError");
    assert_eq!(
        state(&page, "secret/default/loans-db#deployment/default/loans").0,
        StatusIcon::Failed
    );

    // The map marks and counts exactly what Problems lists.
    let mut marked = Vec::new();
    for item in page.board.items() {
        match &item.model {
            Model::Application(MapItem::Card(card)) if card.is_failing() => marked.push(&item.key),
            Model::Application(MapItem::Namespace { workloads, failing, .. }) => {
                assert_eq!((*workloads, *failing), (9, page.problems.total));
            }
            _ => {}
        }
    }
    let listed = page.problems.problems.iter().map(|problem| &problem.key);
    assert_eq!(BTreeSet::from_iter(marked), listed.collect());
}

#[test]
fn system_namespaces_appear_only_when_chosen() {
    let mut page = library();
    let namespaces = |page: &Page| {
        let trays = page.board.items().filter(|item| item.kind == Kind::Namespace);
        trays.map(|item| item.name.clone()).collect::<Vec<_>>()
    };
    assert_eq!(namespaces(&page), ["default"]);
    assert!(page.board.choices.iter().any(|choice| choice.key == "namespace/kube-system"));
    let focus = Some("namespace/kube-system".to_owned());
    page.send(Command::Subscribe(vec![Subscription::new(View::Application, focus.clone())]));
    page.until(page.at + Duration::secs(1));
    assert_eq!((namespaces(&page), &page.board.focus), (vec!["kube-system".into()], &focus));
}

#[test]
fn a_gateway_leads_through_its_routes_to_their_backends() {
    let text = include_str!("../../../../../../content/examples/gateway.yaml");
    let mut page = Page::open(text);
    page.view = View::Application;
    page.board = Default::default();
    page.send(Command::Subscribe(vec![Subscription::new(View::Application, None)]));
    page.until(Duration::secs(40));
    let all = calls(&page, |_| true);
    assert!(all.starts_with("gateway/") && all.contains(" httproute/"), "{all}");
    assert_eq!(layout_errors("", page.view, &page.board), [""; 0]);
}
