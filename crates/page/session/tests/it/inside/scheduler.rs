//! Checks the diagram against the outcome of each decision, and its handles.

use std::collections::BTreeMap;

use base::Rng;
use diagram::Board;
use protocol::model::inside::scheduler::{Cycle, Lane, NODES, Outcome, Part, QUEUE, Verdict};
use protocol::{Command, DecisionCommand, HandleKind, Item, Kind, Model, Subscription, View};

use super::{assert_fits, frame_of, random_cluster, recent_decisions, seeds};
use crate::handles::Demo;
use crate::page::Page;

const VIEW: View = View::Scheduler;

fn part(item: &Item) -> &Part {
    let Model::Scheduler(part) = &item.model else { panic!("{} has no model", item.key) };
    part
}

fn cycle(board: &Board) -> &Cycle {
    let Part::Cycle(cycle) = part(board.item(QUEUE).unwrap()) else { panic!("no cycle") };
    cycle
}

fn lanes(board: &Board) -> Vec<(&Item, &Lane)> {
    let items = board.children(Some(NODES), Kind::Node).map(|slot| &*slot.item);
    let lanes = items.map(|item| match part(item) {
        Part::Lane(lane) => (item, lane),
        Part::Cycle(_) => panic!("{} is no lane", item.key),
    });
    lanes.collect()
}

fn pod(board: &Board) -> &Item {
    &board.root(Kind::Pod).expect("the cycle has a Pod").item
}

/// Returns a command that creates a Pod. `container` and `spec` are further fields, in YAML.
pub fn create(name: &str, container: &str, spec: &str) -> String {
    format!(
        "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{containers: \
         [{{name: app, image: \"nginx:1.27\", {container}}}], {spec}}}}}' | kubectl create -f -"
    )
}

/// Runs commands on three equal nodes without add-ons, and shows a diagram.
pub fn bare_cluster(commands: &[&str], view: View, focus: Option<&str>) -> Demo {
    let scenario = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: bare}\n\
                    cluster: {nodes: 3, addons: []}\n";
    let mut page = Page::open(scenario.into());
    for command in commands {
        let (code, output) = page.run(command);
        assert_eq!(code, 0, "{command}\n{output}");
    }
    page.pass(12_000);
    Demo::of(page, view, focus)
}

fn requesting(name: &str, requests: &str, spec: &str) -> String {
    create(name, &format!("resources: {{requests: {{{requests}}}}}"), spec)
}

/// Checks that the chosen node has the highest total, and is the one that the Pod runs on.
fn check_binding(page: &mut Page, board: &Board) -> bool {
    let Item { name, namespace, .. } = pod(board);
    let (code, node) =
        page.run(&format!("kubectl get pod {name} -n {namespace} -o jsonpath={{.spec.nodeName}}"));
    if code != 0 {
        return false;
    }

    let lanes = lanes(board);
    let (item, chosen) = lanes.iter().find(|(_, lane)| lane.verdict == Verdict::Chosen).unwrap();
    assert_eq!((item.name.as_str(), cycle(board).node.as_str()), (node.trim(), node.trim()));
    for (_, lane) in &lanes {
        let sum: u32 = lane.scores.iter().map(|score| score.value * score.weight).sum();
        assert_eq!(lane.total.unwrap_or(0), sum, "{name}");
        assert!(lane.total <= chosen.total, "{name}");
    }

    let tied = lanes.iter().filter(|(_, lane)| lane.total.is_some() && lane.total == chosen.total);
    assert_eq!(board.answer.text.contains("at random"), tied.count() > 1, "{name}");
    true
}

/// Checks that a FailedScheduling Event counts the nodes of each reason as the lanes do.
///
/// Returns false if the cycle only added to an Event's series, which keeps its first message.
fn check_reasons(page: &mut Page, board: &Board) -> bool {
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for (item, lane) in lanes(board) {
        assert!(matches!(lane.verdict, Verdict::Rejected(_) | Verdict::Excluded));
        let nodes = item.name.split_once(' ').map_or(1, |(count, _)| count.parse().unwrap());
        let nodes = if lane.verdict == Verdict::Excluded { 0 } else { nodes };
        for reason in item.facts.iter().filter(|fact| fact.name == "reason") {
            *counts.entry(&reason.value).or_default() += nodes;
        }
    }

    let Item { name, namespace, .. } = pod(board);
    let (_, events) = page.run(&format!(
        "kubectl get events -n {namespace} --field-selector \
         involvedObject.name={name},reason=FailedScheduling -o custom-columns=:.message,:.series.count --no-headers"
    ));
    let is_counted = |event: &str, reason: &str, count: u32| match count {
        0 => event.contains(reason),
        _ => event.contains(&format!(" {count} {reason}")),
    };
    let matches = |event: &str| counts.iter().all(|(reason, n)| is_counted(event, reason, *n));
    let is_found = !counts.is_empty() && events.lines().any(matches);

    let has_series = events.lines().any(|event| event.ends_with(|c: char| c.is_ascii_digit()));
    assert!(is_found || has_series, "{name}: {counts:?}\n{events}");
    is_found
}

#[test]
fn the_best_node_is_bound_and_the_reasons_are_those_of_the_event() {
    let (mut bindings, mut failures) = (0, 0);
    for seed in seeds() {
        let mut page = random_cluster(seed);
        let mut rng = Rng::new(seed);
        let mut boards = recent_decisions(&mut page, Subscription::new(VIEW, None), 5);
        for index in 0..6 {
            match rng.below(5) {
                0 => page.run(&format!("kubectl taint node node-{} a=b:NoSchedule", index + 1)),
                1 => page.run(&format!("kubectl cordon node-{}", index + 1)),
                _ => Default::default(),
            };
            let cpu = if index == 3 { 900_000 } else { 100 + rng.below(2_500) };
            let requests = format!("cpu: {cpu}m, memory: {}Mi", 64 << rng.below(9));
            page.run(&requesting(&format!("extra-{index}"), &requests, ""));
            page.pass(500);

            let shown = Subscription::new(VIEW, Some(format!("pod/default/extra-{index}")));
            boards.extend(recent_decisions(&mut page, shown, 1));
        }

        for board in boards {
            if cycle(&board).outcome == Outcome::Requeued {
                failures += u32::from(check_reasons(&mut page, &board));
            } else {
                bindings += u32::from(check_binding(&mut page, &board));
            }
        }
    }
    println!("{bindings} bindings and {failures} failures");
    assert!(bindings > 0 && failures > 0);
}

/// Checks the summary and a text of the drawing, and that the drawing fits.
#[track_caller]
fn check(demo: &Demo, summary: &str, drawn: &str) {
    assert!(demo.summary().text.contains(summary), "{}", demo.summary().text);
    assert!(demo.drawn_text().contains(drawn), "{}", demo.drawn_text());
    assert_fits(VIEW, &demo.page.boards[&VIEW]);
}

/// Creates the Pod `web`, and checks the diagram that focuses on it.
#[track_caller]
fn check_pod(requests: &str, spec: &str, summary: &str, drawn: &str) {
    let commands = [&*requesting("web", requests, spec), &requesting("later", "cpu: 10m", "")];
    check(&bare_cluster(&commands, VIEW, Some("pod/default/web")), summary, drawn);
}

#[test]
fn equal_nodes_tie() {
    check_pod("cpu: 1", "", "3 nodes tied for the top score", "100 × 3");
}

#[test]
fn a_single_feasible_node_is_not_scored() {
    let selector = "nodeSelector: {kubernetes.io/hostname: node-2}";
    check_pod("cpu: 1", selector, "Only node-2 could take the Pod", "No scoring");
}

#[test]
fn the_bars_show_the_resource_that_is_lacking() {
    check_pod("cpu: 1, memory: 900Gi", "", "returned to the queue", "900 GiB memory");
}

#[test]
fn prefilter_rejects_a_pod_without_its_claim() {
    let volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";
    check_pod("cpu: 1", volumes, "No node could take web", "not found");
}

#[test]
fn a_pod_without_a_cycle_says_why() {
    for (spec, summary) in [
        ("schedulingGates: [{name: quota}]", "waits for the scheduling gate quota"),
        ("schedulerName: custom", "waits for another scheduler, custom"),
        ("nodeName: node-1", "bypassed the scheduler"),
    ] {
        check_pod("cpu: 1", spec, summary, "No scheduling cycle");
    }
}

#[test]
fn preemption_names_its_victim() {
    let on_node = "nodeSelector: {kubernetes.io/hostname: node-1}";
    let commands =
        ["kubectl create priorityclass high --value=9", &requesting("low", "cpu: 3", on_node)];
    let mut demo = bare_cluster(&commands, VIEW, None);
    demo.run(&requesting("web", "cpu: 3", &format!("priorityClassName: high, {on_node}")));
    demo.page.pass(10_000);
    check(&demo, "its nominated node", "node-1");

    let boards = recent_decisions(&mut demo.page, Subscription::new(VIEW, None), 4);
    let preempts = |board: &&Board| board.answer.text.contains("preempted a Pod on node-1");
    let board = boards.iter().find(preempts).unwrap();
    assert!(lanes(board).iter().any(|(item, _)| item.state.note == "preempts low"));
    assert_fits(VIEW, board);
}

#[test]
fn a_large_cluster_counts_its_rejected_nodes() {
    let scenario = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: large}\n\
                    cluster: {nodes: 12, addons: []}\n";
    let mut demo = Demo::of(Page::open(scenario.into()), VIEW, None);
    demo.run("kubectl cordon node-1 node-2 node-3");
    demo.run(&requesting("web", "cpu: 1", ""));
    demo.page.pass(1_000);

    check(&demo, "9 nodes tie", "12 of 12 evaluated");
    let lanes = lanes(&demo.page.boards[&VIEW]);
    assert_eq!(lanes.len(), 4);
    assert!(lanes.iter().any(|(item, _)| item.name == "3 nodes"));
}

#[test]
fn pending_pods_accumulate_while_the_scheduler_is_stopped() {
    let mut demo = bare_cluster(&[], VIEW, None);
    demo.inject(HandleKind::Unplug, "kube-scheduler");
    demo.run("kubectl create deployment web --image=nginx:1.27 --replicas=20");
    demo.page.pass(3_000);
    check(&demo, "so 20 Pods stay Pending", "more");

    demo.inject(HandleKind::Plug, "kube-scheduler");
    assert_eq!(cycle(&demo.page.boards[&VIEW]).outcome, Outcome::Bound);
}

#[test]
fn the_slider_shows_its_pod_although_another_waits_or_is_in_focus() {
    for focus in [None, Some("pod/default/huge")] {
        let mut demo = bare_cluster(&[&requesting("huge", "cpu: 9", "")], VIEW, focus);
        assert_eq!(pod(&demo.page.boards[&VIEW]).name, "huge");

        for (cpu, summary, drawn) in
            [("1500m", "3 nodes tie", "1.5 CPU"), ("5000m", "No node could take report", "5 CPU")]
        {
            let command =
                demo.handle(HandleKind::Amount, "report").command(cpu, "default").unwrap();
            assert!(command.ends_with("| kubectl replace --force -f -"), "{command}");
            demo.page.send(Command::Decision(DecisionCommand::Preview(Some(command))));
            demo.page.pass(1);
            assert!(frame_of(&demo.page.boards[&VIEW]).is_preview);
            check(&demo, summary, drawn);

            demo.page.send(Command::Decision(DecisionCommand::Preview(None)));
            demo.press(HandleKind::Amount, "report", cpu);
            check(&demo, summary, drawn);
        }
    }
}

#[test]
fn the_bars_of_an_earlier_cycle_show_the_present_requests() {
    let on_node = |number: u8| format!("nodeName: node-{number}");
    let commands =
        [&*requesting("db", "cpu: 3", &on_node(1)), &requesting("cache", "cpu: 1", &on_node(2))];
    let mut demo = bare_cluster(&commands, VIEW, None);
    let bars = |demo: &Demo| -> Vec<(u32, u32)> {
        let loads = lanes(&demo.page.boards[&VIEW]).into_iter().filter_map(|(_, lane)| lane.load);
        loads.map(|load| (load.requested, load.added)).collect()
    };

    demo.run(&requesting("api", "cpu: 2", ""));
    demo.page.pass(500);
    assert_eq!(bars(&demo), [(750, 500), (250, 500), (0, 500)]);

    demo.run("kubectl delete pod cache");
    demo.page.pass(4_000);
    assert_eq!(bars(&demo), [(750, 0), (0, 0), (0, 500)]);
    check(&demo, "node-3 scored highest", "CPU requested now");
}

#[test]
fn a_new_focus_replaces_the_pod_of_the_slider() {
    let mut demo = bare_cluster(&[&requesting("huge", "cpu: 9", "")], VIEW, None);
    demo.press(HandleKind::Amount, "report", "1000m");
    demo.page.show(vec![Subscription::new(VIEW, Some("pod/default/huge".into()))]);
    check(&demo, "No node could take huge", "Try a Pod");
}

#[test]
fn the_slider_keeps_a_pod_of_the_user_with_its_name() {
    let mut demo = bare_cluster(&["kubectl run report --image=redis:7"], VIEW, None);
    let uid = demo.get("pod report", ".metadata.uid");
    demo.press(HandleKind::Amount, "report", "2000m");

    assert_eq!(demo.get("pod report", ".metadata.uid"), uid);
    assert_eq!(demo.get("pod report-demo2", ".spec.containers[0].resources.requests.cpu"), "2");
}

#[test]
fn the_queue_counts_the_pods_that_went_back_to_it() {
    let mut demo = bare_cluster(&[], VIEW, None);
    for (name, cpu, want) in [
        ("small", "100m", "0 waiting"),
        ("large", "99", "1 waiting"),
        ("larger", "100", "2 waiting"),
        ("tiny", "50m", "2 waiting"),
    ] {
        demo.run(&requesting(name, &format!("cpu: {cpu}"), ""));
        demo.page.pass(3_000);
        assert!(demo.drawn_text().contains(want), "{name}: {}", demo.drawn_text());
    }
}

#[test]
fn present_can_hide_a_command_that_has_run_but_not_a_preview() {
    let mut demo = bare_cluster(&["kubectl run web --image=nginx:1.27"], VIEW, None);
    let markup = |demo: &Demo| {
        let board = &demo.page.boards[&VIEW];
        diagram::svg(&crate::panes::PLAY.draw(VIEW, board).0, &board.answer, "")
    };
    assert!(markup(&demo).contains("past-command"));

    let command = demo.handle(HandleKind::Amount, "report").command("1000m", "default").unwrap();
    demo.page.send(Command::Decision(DecisionCommand::Preview(Some(command))));
    demo.page.pass(1);
    assert!(demo.drawn_text().contains("$ kubectl") && !markup(&demo).contains("past-command"));
}

#[test]
fn the_pod_in_the_queue_is_as_the_scheduler_took_it() {
    let mut demo = bare_cluster(&["kubectl run web --image=nginx:1.27"], VIEW, None);
    demo.run("kubectl wait pod web --for=condition=Ready");
    demo.page.pass(250);

    let board = &demo.page.boards[&VIEW];
    assert_eq!((&*pod(board).state.word, cycle(board).outcome), ("Pending", Outcome::Bound));
}
