//! The handles of the Shop diagram, what it shows of requests and files, and its layout with any
//! items omitted.

use diagram::{Board, Size};
use protocol::model::shop::{Flow, Part, Strip};
use protocol::{Command, HandleKind, Model, StageOutline, Step, TimeCommand, View};

use super::Demo;
use crate::page::Page;
use crate::panes::{PANES, Pane, WINDOW};

/// One Pod, and a customer that reaches it through its node's address. Version 2 answers with errors,
/// and version 3 after the customer has given up.
const SCENARIO: &str = r#"
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: shop}
cluster: {nodes: 3, cpu: 1, addons: [storage]}
images:
- name: shop
  tags: [v1, v2, v3]
  listens: [8080]
  onSigterm: 1s
  routes: [{path: "*", body: coffee}]
  perTag:
  - {tag: v2, routes: [{path: "*", status: 500, body: sorry}]}
  - {tag: v3, routes: [{path: "*", body: coffee, requestCpu: 3s}]}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: shop-1, labels: {app: shop}}
  spec:
    nodeName: node-1
    containers: [{name: shop, image: "shop:v1", ports: [{containerPort: 8080, hostPort: 80}]}]
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: customers, namespace: street}
  spec:
    selector: {matchLabels: {app: customers}}
    template:
      metadata: {labels: {app: customers}}
      spec:
        nodeName: node-3
        terminationGracePeriodSeconds: 0
        containers:
        - name: customers
          image: busybox:1.36
          env: [{name: SHOP, value: 172.18.0.11}]
          command: [sh, -c, 'sleep 5; while true; do wget -q -T 2 -O /dev/null $SHOP; sleep 0.5; done']
"#;

const ORDERS: &str = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, spec: {\
    strategy: {type: Recreate}, selector: {matchLabels: {app: orders}}, template: {\
    metadata: {labels: {app: orders}, annotations: {orrery.dev/show-file: /tmp/orders}}, \
    spec: {terminationGracePeriodSeconds: 0, containers: [{name: orders, image: busybox, \
    command: [sleep, infinity]}]}}}}";
const CLAIM: &str = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}, \
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
const MOUNT_CLAIM: &str = r#"kubectl patch deployment orders -p '{"spec":{"template":{"spec":{
    "containers":[{"name":"orders","volumeMounts":[{"name":"data","mountPath":"/tmp"}]}],
    "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"orders"}}]}}}}'"#;
const ORDER: &str = "kubectl exec deployment/orders -- sh -c 'echo latte >> /tmp/orders'";

/// The panes of a story: its wide figure, a chapter's, and those of a low and a high phone.
const STORY_PANES: [Pane; 4] = [
    Pane { name: "story", size: Size { w: 800.0, h: 540.0 } },
    Pane { name: "chapter", size: Size { w: 880.0, h: 480.0 } },
    Pane { name: "low phone", size: Size { w: 390.0, h: 300.0 } },
    Pane { name: "high phone", size: Size { w: 390.0, h: 340.0 } },
];

fn one_copy() -> Demo {
    let mut page = Page::open(SCENARIO.into());
    page.pass(20_000);
    Demo::of(page, View::Shop, Some("service/default/shop"))
}

/// Returns the shop with its Service, through which the customer goes.
fn with_service() -> Demo {
    let mut demo = one_copy();
    demo.run("kubectl create service clusterip shop --tcp=80:8080 --clusterip=10.96.0.80");
    step(&mut demo, "kubectl set env deployment/customers -n street SHOP=10.96.0.80");
    demo
}

fn with_deployment() -> Demo {
    let mut demo = with_service();
    demo.run("kubectl create deployment shop --image=shop:v1 --replicas=3");
    demo.run("kubectl set resources deployment shop --requests=cpu=400m");
    step(&mut demo, "kubectl delete pod shop-1");
    demo
}

fn step(demo: &mut Demo, command: &str) {
    demo.run(command);
    demo.page.pass(15_000);
}

fn board(demo: &Demo) -> &Board {
    &demo.page.boards[&View::Shop]
}

fn part<'a>(demo: &'a Demo, key: &str) -> &'a Part {
    match &board(demo).item(key).unwrap_or_else(|| panic!("there is no {key}")).model {
        Model::Shop(part) => part,
        other => panic!("{key} has {other:?}"),
    }
}

fn strip(demo: &Demo) -> Strip {
    let Part::Strip(strip) = part(demo, "strip") else { panic!("that is no strip") };
    strip.clone()
}

/// Checks the name at the end of each of an item's lines, and its flow.
#[track_caller]
fn check_lines(demo: &Demo, key: &str, expected: &[(&str, Flow)]) {
    let (Part::Customers { routes, .. } | Part::Service { routes }) = part(demo, key) else {
        panic!("{key} has no lines")
    };
    let ends = routes.iter().map(|it| (it.to.as_deref().unwrap_or_default(), it.flow));
    let lines = ends.map(|(to, flow)| (to.rsplit('/').next().unwrap(), flow));
    assert_eq!(Vec::from_iter(lines), expected);
}

/// Checks whether the requests of the next ten seconds are served.
#[track_caller]
fn check_served(demo: &mut Demo, is_served: bool) {
    let before = strip(demo).counts;
    demo.page.pass(10_000);

    let Strip { counts, latest } = strip(demo);
    let (sent, failed) = (counts.all - before.all, counts.lost - before.lost);
    assert!(sent >= 3 && failed == if is_served { 0 } else { sent }, "{failed} of {sent} failed");
    assert!(latest.iter().rev().take(sent as usize).all(|tick| *tick == is_served));
}

fn offers(demo: &Demo, kind: HandleKind, key: &str) -> bool {
    board(demo).handles().any(|(item, handle)| item.key == key && handle.kind == kind)
}

#[test]
fn an_unplugged_computer_turns_its_customers_away() {
    let mut demo = one_copy();
    check_lines(&demo, "customers", &[("shop-1", Flow::Served)]);
    check_served(&mut demo, true);
    assert!(demo.page.pulses > 0);

    demo.inject(HandleKind::Power, "Unplug node-1");
    check_lines(&demo, "customers", &[("node-1", Flow::Failed)]);
    check_served(&mut demo, false);
    assert!(demo.drawn_text().contains("Lost with its node"), "{}", demo.drawn_text());
    assert!(!offers(&demo, HandleKind::Delete, "pod/default/shop-1"));
    assert!(!offers(&demo, HandleKind::StartPod, "node/node-1"));

    demo.inject(HandleKind::Power, "Plug in node-1");
    check_served(&mut demo, true);
}

#[test]
fn a_new_copy_takes_the_first_free_number_and_gets_no_customers() {
    let mut demo = one_copy();
    let command = demo.press(HandleKind::StartPod, "node-2", "");
    let overrides = r#"'--overrides={"spec":{"nodeName":"node-2"}}'"#;
    assert_eq!(
        command,
        format!("kubectl run shop-2 --image=shop:v1 --labels=app=shop {overrides}")
    );
    assert_eq!(demo.get("pod shop-2", ".spec.nodeName"), "node-2");
    check_lines(&demo, "customers", &[("shop-1", Flow::Served)]);

    assert_eq!(demo.press(HandleKind::Delete, "shop-1", ""), "kubectl delete pod shop-1");
    assert!(demo.press(HandleKind::StartPod, "node-3", "").starts_with("kubectl run shop-1 "));
}

#[test]
fn the_service_routes_to_a_dead_pod_until_kubernetes_notices() {
    let mut demo = with_service();
    let service = "service/default/shop";
    demo.inject(HandleKind::Power, "Unplug node-1");
    check_lines(&demo, service, &[("shop-1", Flow::Failed)]);

    demo.page.pass(45_000);
    check_lines(&demo, service, &[]);
    check_lines(&demo, "customers", &[("shop", Flow::Failed)]);

    demo.press(HandleKind::StartPod, "node-2", "");
    check_lines(&demo, service, &[("shop-2", Flow::Served)]);
    check_lines(&demo, "customers", &[("shop", Flow::Served)]);
}

#[test]
fn an_error_and_a_late_response_are_turned_away_although_the_pod_is_ready() {
    for (tag, word) in [("v2", "failing"), ("v3", "too slow")] {
        let mut demo = with_service();
        step(&mut demo, &format!("kubectl set image pod/shop-1 shop=shop:{tag}"));
        check_served(&mut demo, false);

        let text = demo.text_in(WINDOW).to_lowercase();
        let labels = [format!("{tag} · ready, but {word}"), format!("{tag} · {word}")];
        assert!(labels.iter().any(|label| text.contains(label)), "{text}");
    }
}

#[test]
fn the_strip_of_an_earlier_time_is_what_it_was_then() {
    let mut demo = one_copy();
    demo.inject(HandleKind::Power, "Unplug node-1");
    let (earlier, then) = (demo.page.at, strip(&demo));
    assert!(then.latest.contains(&true) && then.latest.contains(&false));
    assert_eq!(then.counts, demo.page.requests);

    demo.inject(HandleKind::Power, "Plug in node-1");
    demo.page.pass(90_000);
    assert!(!strip(&demo).latest.contains(&false));

    demo.page.send(Command::Time(TimeCommand::Go { branch: None, at: earlier }));
    demo.page.pass(1_000);
    assert_eq!((demo.page.at, strip(&demo)), (earlier, then));
}

#[test]
fn the_stepper_stops_at_eight_and_the_pods_without_room_wait() {
    let mut demo = with_deployment();
    assert!(!offers(&demo, HandleKind::StartPod, "node/node-1"));

    step(&mut demo, "kubectl scale deployment shop --replicas=7");
    let more = HandleKind::Replicas(Step::Up);
    assert_eq!(demo.press(more, "shop", ""), "kubectl scale deployment/shop --replicas=8");
    assert!(demo.handle(more, "shop").command("", "default").is_err());

    let text = demo.drawn_text();
    assert!(text.contains("Waiting for a node Insufficient cpu"), "{text}");
    assert_eq!(part(&demo, "node/node-1"), &Part::Node { cpu_percent: 80 });
}

#[test]
fn each_component_can_be_unplugged_while_the_shop_stays_open() {
    let mut demo = with_service();
    for name in ["kube-scheduler", "kube-controller-manager", "kube-apiserver"] {
        demo.inject(HandleKind::Unplug, name);
        assert!(demo.drawn_text().contains("Unplugged"));
        check_served(&mut demo, true);
        demo.inject(HandleKind::Plug, name);
        assert!(!demo.drawn_text().contains("Unplugged"));
    }
}

#[test]
fn a_file_goes_with_its_pod_unless_it_is_on_a_volume() {
    let mut demo = with_service();
    step(&mut demo, &format!("echo '{ORDERS}' | kubectl apply -f -"));
    step(&mut demo, ORDER);
    assert!(demo.drawn_text().contains("latte"));
    step(&mut demo, "kubectl delete pod -l app=orders");
    assert!(!demo.drawn_text().contains("latte"));

    demo.run(&format!("echo '{CLAIM}' | kubectl apply -f -"));
    step(&mut demo, MOUNT_CLAIM);
    demo.run(ORDER);
    step(&mut demo, "kubectl scale deployment orders --replicas=0");
    let Part::Claim { file: Some(file) } = part(&demo, "persistentvolumeclaim/default/orders")
    else {
        panic!("the volume has no file")
    };
    assert_eq!(file.lines, Some(vec!["latte".into()]));
}

#[test]
fn without_names_it_uses_plain_words() {
    let demo = one_copy();
    let omit = ["names", "versions", "capacity", "control-plane", "node/node-2", "node/node-3"];
    let stage = StageOutline { omit: omit.map(Into::into).into(), ..Default::default() };
    let (scene, _) = STORY_PANES[0].draw(View::Shop, &board(&demo).for_stage(&stage));

    let texts = Vec::from_iter(scene.texts().into_iter().map(|(text, _)| text));
    assert_eq!(texts[..5], ["Unplug", "computer", "Start a copy", "shop", "Open"]);
}

/// Lays a board out with every subset of these items omitted.
fn layout_errors(board: &Board) -> Vec<String> {
    const OPTIONAL: [&str; 9] = [
        "control-plane",
        "*/orders*",
        "customers",
        "service/*",
        "deployment/*",
        "node/node-1",
        "node/node-2",
        "capacity",
        "names",
    ];

    let mut errors = Vec::new();
    for subset in 0..1 << OPTIONAL.len() {
        let is_omitted = |index: &usize| subset >> index & 1 == 1;
        let omitted = (0..OPTIONAL.len()).filter(is_omitted).map(|index| OPTIONAL[index]);
        let omit = omitted.chain(["deployment/default/orders"]).map(Into::into).collect();
        let stage = StageOutline { omit, ..Default::default() };
        let shown = board.for_stage(&stage);

        for pane in STORY_PANES.into_iter().chain([PANES[2]]) {
            let (scene, scale) = pane.draw(View::Shop, &shown);
            let mut found = [scene.faults(), scene.overlaps()].concat();
            if !scene.fits(pane.size, scale) {
                found.push("needs scrolling".into());
            }
            errors.extend(found.iter().map(|it| format!("{} {:?}: {it}", pane.name, stage.omit)));
        }
    }
    errors
}

#[test]
fn every_subset_of_the_items_fits_a_story_s_panes() {
    let mut demo = with_deployment();
    step(&mut demo, "kubectl scale deployment shop --replicas=7");
    let mut errors = layout_errors(board(&demo));

    demo.run("kubectl scale deployment shop --replicas=4");
    step(&mut demo, &format!("echo '{ORDERS}' | kubectl apply -f -"));
    step(&mut demo, ORDER);
    errors.extend(layout_errors(board(&demo)));

    demo.run(&format!("echo '{CLAIM}' | kubectl apply -f -"));
    step(&mut demo, MOUNT_CLAIM);
    demo.inject(HandleKind::Power, "Unplug node-1");
    errors.extend(layout_errors(board(&demo)));

    let count = errors.len();
    errors.truncate(30);
    assert!(errors.is_empty(), "{count} errors:\n{}", errors.join("\n"));
}
