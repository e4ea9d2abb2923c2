//! Checks the kube-proxy diagram against what clients and kubectl print.

use base::Rng;
use diagram::Board;
use protocol::model::inside::kube_proxy::{Action, Branch, Kernel, Part};
use protocol::{Command, Fault, HandleKind, Model, Subscription, View};

use super::{assert_fits, random_cluster, seeds};
use crate::handles::Demo;
use crate::page::Page;

const VIEW: View = View::KubeProxy;
const SEND: &str = "kubectl exec client -- curl -s -m 2 http://web";

/// The commands that start a server that prints its Pod's name, and a client on node-1.
pub const WHOAMI: [&str; 3] = [
    "kubectl create deployment whoami --image=traefik/whoami --replicas=3",
    "kubectl expose deployment whoami --port=80 --type=NodePort",
    r#"kubectl run caller --image=curlimages/curl --overrides='{"spec":{"nodeName":"node-1"}}' --command -- sleep infinity"#,
];

/// Changes the `whoami` application at random, or breaks it.
pub fn disturb(page: &mut Page, rng: &mut Rng) {
    let proxy = || "part/kube-proxy/node-1".to_owned();
    let scale = |replicas: u64| format!("kubectl scale deployment whoami --replicas={replicas}");
    match rng.below(8) {
        0 => page.send(Command::Fault(Fault::Unplug(proxy()))),
        1 | 2 => page.send(Command::Fault(Fault::Plug(proxy()))),
        3 => _ = page.run("kubectl rollout restart deployment whoami"),
        4 => _ = page.run(&scale(rng.below(2))),
        _ => _ = page.run(&scale(2 + rng.below(5))),
    }
    page.pass(5_000);
}

/// Returns the name of the Pod that wrote a response of `traefik/whoami`.
pub fn server_of(output: &str) -> Option<&str> {
    output.lines().find_map(|line| line.trim().strip_prefix("Hostname: "))
}

fn kernel(board: &Board) -> &Kernel {
    let kernel = board.items().find_map(|item| match &item.model {
        Model::KubeProxy(part) if let Part::Kernel(kernel) = &**part => Some(&**kernel),
        _ => None,
    });
    kernel.expect("the diagram has a kernel")
}

fn taken(kernel: &Kernel) -> Option<&Branch> {
    kernel.branches.iter().find(|branch| branch.has_matched == Some(true))
}

/// Runs commands in the example, and checks the summary and the layout.
#[track_caller]
fn check(commands: &[&str], want: &str) -> Kernel {
    let mut page = Page::example("inside-kube-proxy");
    for command in commands {
        page.run(command);
        page.pass(4_000);
    }

    let board = &page.boards[&VIEW];
    assert!(board.answer.text.contains(want), "{}", board.answer.text);
    assert_fits(VIEW, board);
    kernel(board).clone()
}

fn patch(spec: &str) -> String {
    format!(r#"kubectl patch service web -p '{{"spec":{spec}}}'"#)
}

#[test]
fn the_chosen_rule_leads_to_the_pod_that_answered() {
    let (mut answered, mut failed) = (0, 0);
    for seed in seeds() {
        let (mut page, mut rng) = (random_cluster(seed), Rng::new(seed));
        WHOAMI.iter().for_each(|command| _ = page.run(command));
        page.pass(10_000);
        page.show(vec![Subscription::new(VIEW, Some("service/default/whoami".into()))]);

        for _ in 0..10 {
            let (code, output) = page.run("kubectl exec caller -- curl -s -m 1 http://whoami");
            page.pass(200);
            let board = &page.boards[&VIEW];
            let kernel = kernel(board);
            let context = format!("seed {seed}: {}\n{output}", board.answer.text);

            match server_of(&output) {
                Some(pod) if kernel.packet.is_some() => {
                    let backend = &taken(kernel).expect(&context).backend;
                    assert_eq!(backend.key, format!("pod/default/{pod}"), "{context}");
                    assert!(output.contains(&format!("IP: {}", backend.ip)), "{context}");
                    answered += 1;
                }
                // curl's code 6 is a failed lookup, after which no packet goes to the Service.
                None if code != 6 && kernel.packet.is_some() => {
                    assert!(kernel.packet.iter().all(|it| !it.is_accepted), "{context}");
                    failed += 1;
                }
                _ => {}
            }
            disturb(&mut page, &mut rng);
        }
    }
    println!("{answered} answered and {failed} failed requests");
    assert!(answered > 0);
}

#[test]
fn each_of_three_endpoints_gets_a_third() {
    let kernel = check(&[], "one of 3 endpoints");
    assert_eq!(kernel.branches.iter().map(|it| it.one_in).collect::<Vec<_>>(), [3, 2, 1]);
}

#[test]
fn many_endpoints_are_counted() {
    let create =
        "kubectl create deployment web --image=traefik/whoami --replicas=20 -- /whoami --port 8080";
    let kernel = check(&[create, "sleep 10", SEND], "");
    assert_eq!((kernel.branches.len(), kernel.branch_count), (3, 23));
    assert!(taken(&kernel).is_some());
}

#[test]
fn a_service_without_endpoints_rejects() {
    let kernel = check(&["kubectl set selector service web app=wep", SEND], "rejected");
    assert_eq!(kernel.action, Action::Reject);
}

#[test]
fn a_port_without_a_rule_loses_the_packet() {
    check(&[&format!("{SEND}:81")], "No rule on node-1 matched");
}

#[test]
fn session_affinity_skips_the_random_rules() {
    check(&[&patch(r#"{"sessionAffinity":"ClientIP"}"#), SEND, SEND], "Session affinity");
}

#[test]
fn a_reused_connection_tries_no_rule() {
    check(&[&format!("{SEND} http://web")], "conntrack");
}

#[test]
fn a_local_policy_uses_only_the_nodes_endpoints() {
    let ports = r#""ports":[{"port":80,"nodePort":30080}]"#;
    let local = patch(&format!(r#"{{"type":"NodePort","externalTrafficPolicy":"Local",{ports}}}"#));

    let kernel = check(&[&local, "curl -s -m 1 172.18.0.12:30080"], "3 local endpoints");
    assert_eq!((kernel.entry_chain.as_str(), kernel.is_client_local), ("KUBE-NODEPORTS", false));
    check(&[&local, "curl -s -m 1 172.18.0.11:30080"], "packet dropped");
}

#[test]
fn a_stopped_kube_proxy_leaves_stale_rules() {
    let mut demo = Demo::of(Page::example("inside-kube-proxy"), VIEW, None);
    demo.inject(HandleKind::Unplug, "kube-proxy");
    assert!(demo.summary().text.contains("keeps following its rules"));

    demo.run("kubectl delete pod web-a web-b web-c");
    demo.page.pass(5_000);
    demo.page.run(SEND);
    demo.page.pass(200);
    let board = &demo.page.boards[&VIEW];
    assert!(board.answer.text.starts_with("A stale rule sent"), "{}", board.answer.text);
    assert!(kernel(board).branches.iter().all(|branch| branch.is_stale));
    assert_fits(VIEW, board);

    demo.inject(HandleKind::Plug, "kube-proxy");
    assert!(demo.summary().text.contains("rejects connections"));
}

#[test]
fn a_label_can_be_pulled_off_and_put_back() {
    let mut demo = Demo::of(Page::example("inside-kube-proxy"), VIEW, None);
    assert_eq!(demo.press(HandleKind::RemoveLabel, "web-c", ""), "kubectl label pod web-c app-");
    assert!(demo.summary().text.ends_with("to 2 endpoints."));
    assert_fits(VIEW, &demo.page.boards[&VIEW]);

    assert_eq!(demo.press(HandleKind::Send, "", ""), "kubectl exec client -- curl http://web/");
    assert!(demo.summary().text.contains("one of 2 endpoints"));

    assert_eq!(demo.press(HandleKind::AddLabel, "web-c", ""), "kubectl label pod web-c app=web");
    assert!(demo.summary().text.ends_with("to 3 endpoints."));
}

#[test]
fn send_starts_a_pod_if_none_has_a_client_program() {
    let mut demo = Demo::new(&WHOAMI[..2], VIEW, Some("node/node-3"));
    assert!(demo.summary().text.starts_with("The rules on node-3 now route"));
    assert_fits(VIEW, &demo.page.boards[&VIEW]);

    assert!(demo.press(HandleKind::Send, "", "").starts_with("kubectl run tmp-client"));
    let kernel = kernel(&demo.page.boards[&VIEW]);
    assert_eq!((kernel.node.as_str(), kernel.packet.is_some()), ("node/node-3", true));
}

#[test]
fn a_pods_requests_replace_each_other_slowly() {
    let client = "kubectl run loop --image=busybox:1.36 -- sh -c 'while true; do wget -qO- whoami; sleep 0.1; done'";
    let mut demo = Demo::new(&[WHOAMI[0], WHOAMI[1], client], VIEW, None);
    assert!(demo.handle(HandleKind::Send, "").words.contains(&"wget".to_owned()));

    let mut shown = Vec::new();
    for _ in 0..20 {
        demo.page.pass(500);
        shown.push(super::frame_of(&demo.page.boards[&VIEW]).decision);
    }
    shown.dedup();
    assert!((3..=5).contains(&shown.len()), "{shown:?}");
}

#[test]
fn the_packet_travels_and_no_rule_or_pod_fades() {
    let page = Page::example("inside-kube-proxy");
    let (scene, _) = crate::panes::PLAY.draw(VIEW, &page.boards[&VIEW]);
    assert!(scene.figures().all(|figure| !figure.class.contains("revealed")));

    let lines = scene.parts.iter().map(|part| match part {
        diagram::Part::Loose(shapes) => diagram::markup("", shapes.as_slice()),
        diagram::Part::Figure(_) => String::new(),
    });
    let svg: String = lines.collect();
    // From the client, to the Service's rule, the first choice, the DNAT rule and the Pod.
    for step in [1, 2, 3, 6, 7] {
        assert!(svg.contains(&format!("traveler is-ready revealed at-{step}")), "{step}");
    }
}

#[test]
fn the_counts_of_the_pods_add_up_to_the_requests() {
    let mut demo = Demo::new(&WHOAMI, VIEW, Some("service/default/whoami"));
    demo.run("kubectl exec caller -- sh -c 'for i in $(seq 30); do curl -s whoami; done'");
    demo.page.pass(1_000);

    let branches = &kernel(&demo.page.boards[&VIEW]).branches;
    assert_eq!(branches.iter().map(|branch| branch.backend.requests).sum::<u32>(), 30);
}
