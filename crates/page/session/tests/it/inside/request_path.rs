//! Checks the request path diagram against what clients print.

use base::Rng;
use diagram::{Board, Size};
use protocol::model::inside::request_path::{Failure, Link, Part, Path, Role};
use protocol::{Command, FollowCommand, HandleKind, Model, Subscription, View};

use super::kube_proxy::{WHOAMI, disturb, server_of};
use super::{assert_fits, random_cluster, seeds};
use crate::handles::Demo;
use crate::page::Page;
use crate::panes::{PANES, Pane, WINDOW};

const VIEW: View = View::RequestPath;
const DENY_ALL: &str = "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, \
                        spec: {podSelector: {}}}' | kubectl apply -f -";

/// A server that calls `whoami`, and another that calls this one.
const SHOP: &str = "
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: shop}
cluster: {nodes: 3, addons: [dns, ingress]}
outside: [{name: pay.example, says: paid}]
images:
- name: shop/front
  listens: [80]
  routes: [{path: /, calls: [{name: a, url: 'http://whoami/'}, {name: b, url: 'http://api/'}], onFailure: {status: 503}}]
- name: shop/api
  listens: [80]
  routes: [{path: /, calls: [{name: a, url: 'http://db/'}], onFailure: {status: 503}}]
";

fn path(board: &Board) -> &Path {
    let path = board.items().find_map(|item| match &item.model {
        Model::RequestPath(part) if let Part::Request(path) = &**part => Some(path),
        _ => None,
    });
    path.expect("the diagram has a path")
}

/// Starts `whoami` and its client.
fn whoami() -> Demo {
    Demo::new(&WHOAMI, VIEW, None)
}

/// Runs a command, and checks the layout, the summary and the labels of the stops. `!` marks the cross.
#[track_caller]
fn check(demo: &mut Demo, command: &str, stops: &str, summary: &str) {
    demo.page.run(command);
    demo.page.pass(200);
    let board = &demo.page.boards[&VIEW];
    let path = path(board);

    let mut labels = Vec::new();
    for (index, stop) in path.stops.iter().enumerate() {
        let label = &board.item(&stop.key).unwrap().label;
        let label = label.split_once("-…").map_or(label.as_str(), |(workload, _)| workload);
        labels.push(match path.failure {
            Some(Failure::At(at)) if at == index => format!("{label}!"),
            Some(Failure::Before(at)) if at == index => format!("! {label}"),
            _ => label.to_owned(),
        });
    }
    assert_eq!(labels.join(", "), stops, "{}", board.answer.text);
    assert!(board.answer.text.contains(summary), "{}", board.answer.text);
    assert_fits(VIEW, board);
    let above_terminal = Pane { name: "typing", size: Size { w: 918.0, h: 220.0 } };
    assert_eq!(above_terminal.errors(VIEW, board), [""; 0]);
}

fn curl(url: &str) -> String {
    format!("kubectl exec caller -- curl -s -m 1 {url}")
}

fn change(demo: &mut Demo, command: &str) {
    demo.run(command);
    demo.page.pass(8_000);
}

#[test]
fn the_path_ends_at_the_pod_that_answered_or_at_a_cross() {
    let (mut answered, mut failed) = (0, 0);
    for seed in seeds() {
        let (mut page, mut rng) = (random_cluster(seed), Rng::new(seed));
        WHOAMI.iter().for_each(|command| _ = page.run(command));
        page.pass(10_000);
        page.show(vec![Subscription::new(VIEW, None)]);
        let (_, port) =
            page.run("kubectl get service whoami -o jsonpath='{.spec.ports[0].nodePort}'");

        for _ in 0..12 {
            let command = match rng.below(6) {
                0 => curl("whoami:81"),
                1 => curl("nobody"),
                2 => format!("curl -s -m 1 172.18.0.11:{}", port.trim()),
                _ => curl("whoami"),
            };
            let (code, output) = page.run(&command);
            page.pass(200);
            let board = &page.boards[&VIEW];
            let path = path(board);
            let context = format!("seed {seed}: {command}: {}\n{output}", board.answer.text);

            assert_eq!(path.failure.is_some(), code != 0, "{context}");
            assert!(
                PANES.iter().all(|pane| pane.draw(VIEW, board).0.overlaps().is_empty()),
                "{context}"
            );
            match server_of(&output) {
                Some(pod) => {
                    assert_eq!(
                        path.stops.last().unwrap().key,
                        format!("pod/default/{pod}"),
                        "{context}"
                    );
                    answered += 1;
                }
                None => failed += 1,
            }
            disturb(&mut page, &mut rng);
        }
    }
    println!("{answered} answered and {failed} failed requests");
    assert!(answered > 0 && failed > 0);
}

#[test]
fn a_request_between_pods_fails_at_each_hop() {
    let demo = &mut whoami();
    check(demo, &curl("whoami"), "Cluster IP, whoami", "Service whoami routed to whoami-…");
    check(demo, &curl("api"), "! api", "DNS had no address for api");
    check(demo, &curl("whoami:81"), "! Cluster IP", "Service whoami had no port 81");

    change(
        demo,
        r#"kubectl patch service whoami -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#,
    );
    check(demo, &curl("whoami"), "Cluster IP, whoami!", "wasn't listening on port 81");

    change(demo, DENY_ALL);
    check(demo, &curl("whoami"), "Cluster IP, NetworkPolicy!, whoami", "NetworkPolicy deny");

    change(demo, "kubectl scale deployment whoami --replicas=0");
    check(demo, &curl("whoami"), "Cluster IP, ! No endpoint", "The selector matches no Pod");

    change(demo, "kubectl scale deployment coredns -n kube-system --replicas=0");
    check(demo, &curl("whoami"), "Cluster IP, ! No endpoint", "DNS lookup failed");
}

#[test]
fn tcp_and_port_forward_have_paths() {
    let demo = &mut whoami();
    check(
        demo,
        "kubectl exec caller -- nc -z whoami 80",
        "Cluster IP, whoami",
        "accepted the connection",
    );

    change(demo, "kubectl port-forward service/whoami 8080:80 &");
    check(demo, "curl -s localhost:8080", "port-forward, whoami", "kubectl port-forward tunneled");
}

#[test]
fn a_failed_dependency_is_never_folded_away() {
    let mut page = Page::open(SHOP.into());
    for (name, image) in [("front", "shop/front"), ("api", "shop/api"), ("db", "nginx")] {
        page.run(&format!("kubectl run {name} --image={image} --port=80 --expose"));
    }
    WHOAMI.iter().for_each(|command| _ = page.run(command));
    page.run("kubectl create ingress shop --class=nginx --rule='shop.example/=front:80'");
    page.pass(70_000);

    let demo = &mut Demo::of(page, VIEW, None);
    check(demo, &curl("pay.example"), "External host", "answered 200");
    check(demo, &curl("front"), "Cluster IP, front, 2 calls", "front, which answered 200");

    change(demo, "kubectl delete pod db --now");
    let stops = "Host port, Ingress controller, front, Cluster IP, api, Cluster IP, ! No endpoint";
    check(demo, "curl -s shop.example", stops, "The selector of Service db matches no Pod");
}

#[test]
fn an_ingress_request_is_repaired_and_sent_again_with_the_handles() {
    let mut demo = Demo::of(Page::example("request-path"), VIEW, None);
    assert!(demo.text_in(WINDOW).contains("Last success"));
    assert_eq!(
        demo.press(HandleKind::Selector, "cart", "app=cart"),
        "kubectl set selector service cart app=cart"
    );
    assert!(demo.summary().text.ends_with("Send it again."));

    assert_eq!(demo.press(HandleKind::Send, "", ""), "curl -k https://shop.example/cart");
    let links: Vec<Link> =
        path(&demo.page.boards[&VIEW]).stops.iter().map(|stop| stop.link).collect();
    assert_eq!(links, [Link::Tls, Link::Tls, Link::Tls, Link::Http]);

    let command =
        demo.handle(HandleKind::Url, "").command("https://shop.example/", "default").unwrap();
    let stops = "Load balancer, Node port, Ingress controller!";
    check(
        &mut demo,
        &command,
        stops,
        "No rule matched shop.example/, so the Ingress controller answered 404.",
    );
    check(
        &mut demo,
        "curl https://shop.example/cart",
        stops,
        "rejected the server's TLS certificate",
    );
}

#[test]
fn without_a_request_a_working_url_is_offered() {
    let mut demo = whoami();
    assert_fits(VIEW, &demo.page.boards[&VIEW]);
    assert_eq!(demo.press(HandleKind::Send, "", ""), "kubectl exec caller -- curl http://whoami");
    assert_eq!(path(&demo.page.boards[&VIEW]).status, Some(200));
}

#[test]
fn follow_finds_each_of_its_steps_in_the_path() {
    let mut demo = whoami();
    let from = "pod/default/caller".to_owned();
    demo.page.send(Command::Request { from, url: "http://whoami/".into() });
    demo.page.send(Command::Follow(FollowCommand::Request(1)));
    demo.page.pass(1);

    let board = &demo.page.boards[&VIEW];
    let (scene, _) = PANES[0].draw(VIEW, board);
    let keys: Vec<_> =
        demo.page.story.iter().flat_map(|it| &it.stops).flat_map(|it| &it.about).collect();
    for key in &keys {
        assert_eq!(scene.figure(key).and_then(|figure| figure.key()), Some(key.as_str()));
    }

    let last = path(board).stops.last().unwrap();
    assert!(last.role == Role::Pod && keys.contains(&&last.key));
}
