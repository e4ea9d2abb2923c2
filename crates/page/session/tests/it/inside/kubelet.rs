//! Checks the diagram against the outcome of each decision, and its handles.

use base::Rng;
use diagram::Board;
use protocol::model::inside::kubelet::{Creates, Part, Progress, Step};
use protocol::{Command, Fault, HandleKind, Item, Kind, Model, Subscription, View};

use super::scheduler::{bare_cluster, create};
use super::{assert_fits, frame_of, random_cluster, recent_decisions, seeds};
use crate::handles::Demo;
use crate::page::{Object, Page};

const VIEW: View = View::Kubelet;
const ON_NODE: &str = "nodeSelector: {kubernetes.io/hostname: node-2}";
const MOUNTS: &str = "volumeMounts: [{name: config, mountPath: /config}]";
const PROBED: &str = "readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}";

/// Returns each step with the name of what it creates.
fn steps(board: &Board) -> Vec<(Step, String)> {
    let step = |item: &Item| {
        let Model::Kubelet(part) = &item.model else { return None };
        let Part::Step(step) = **part else { return None };
        let created = board.items().find(|child| child.parent.as_ref() == Some(&item.key))?;
        Some((step, created.name.clone()))
    };
    board.items().filter_map(|item| step(item)).collect()
}

/// Compares a Pod's steps with its status and Events. Returns the number of steps, or 0 if they
/// changed meanwhile, since the status lags behind.
fn check_steps(page: &mut Page, pod: &Object) -> usize {
    let Object { name, namespace, .. } = pod;
    page.show(vec![Subscription::new(VIEW, Some(pod.key.clone()))]);
    let before = steps(&page.boards[&VIEW]);
    page.pass(1_500);

    let path = "{range .status.initContainerStatuses[*]}{.name}={.state}{\"\\n\"}{end}\
                {range .status.containerStatuses[*]}{.name}={.state}{\"\\n\"}{end}{.status.podIP}";
    let (code, status) =
        page.run(&format!("kubectl get pod {name} -n {namespace} -o jsonpath='{path}'"));
    let (_, events) = page.run(&format!(
        "kubectl get events -n {namespace} --field-selector involvedObject.name={name} \
         -o custom-columns=:.involvedObject.fieldPath,:.reason"
    ));
    if code != 0 || before != steps(&page.boards[&VIEW]) {
        return 0;
    }

    for (step, created) in &before {
        let context = format!("{name}: {created} {step:?}\n{status}\n{events}");
        let state = status.lines().find_map(|line| line.strip_prefix(&format!("{created}=")));
        let has = |word: &str| state.unwrap_or_default().contains(word);
        let has_event = |reason: &str| {
            events.lines().any(|it| it.contains(&format!("{{{created}}}")) && it.ends_with(reason))
        };

        let agrees = match (step.creates, step.pull, step.progress) {
            (Creates::Volumes, _, Progress::Failed) => events.contains("FailedMount"),
            (Creates::Sandbox, _, Progress::Done) => {
                status.trim().ends_with(created.as_str()) || created == "hostNetwork"
            }
            (Creates::Volumes | Creates::Sandbox, _, Progress::Ended) => {
                !status.contains("running")
            }
            (Creates::Volumes, _, Progress::Done) => events.contains("Pull"),
            (Creates::Volumes | Creates::Sandbox, ..) => !events.contains("Started"),
            (_, Some(Progress::Failed), _) => has("Image") && has_event("Failed"),
            (_, _, Progress::Waiting) => has("ContainerCreating") || has("PodInitializing"),
            (_, _, Progress::Done) => (has("running") || has("Completed")) && has_event("Started"),
            (_, _, Progress::Failed) if has("running") => has_event("Unhealthy"),
            (_, _, Progress::Failed) => has("terminated") || has("BackOff") || has("Error"),
            (_, _, Progress::Working(_)) => has_event("Pulled"),
            (_, _, Progress::Ended) => !has("running"),
        };
        assert!(agrees, "{context}");
    }
    before.len()
}

#[test]
fn the_steps_agree_with_the_statuses_and_events() {
    let mut checked = 0;
    for seed in seeds() {
        let mut page = random_cluster(seed);
        let mut rng = Rng::new(seed);
        page.run(&create(
            "unmounted",
            MOUNTS,
            "volumes: [{name: config, configMap: {name: none}}]",
        ));
        page.run(&create("unhealthy", "readinessProbe: {tcpSocket: {port: 81}}", ""));
        page.pass(12_000);

        // A failed node reports nothing.
        let nodes = page.list("node", "", |columns| columns[0] != "Ready");
        let mut pods = page.list("pod", "-o wide", |columns| columns[1] != "Running");
        pods.retain(|pod| nodes.iter().any(|node| !node.failing && node.name == pod.columns[5]));
        pods.sort_by_cached_key(|pod| {
            (!pod.name.starts_with("un"), rng.below(3) > u64::from(pod.failing))
        });

        for pod in pods.iter().take(8) {
            if rng.below(3) == 0 {
                page.send(Command::Fault(Fault::KillPod(pod.key.clone())));
                page.pass(2_000);
            }
            checked += check_steps(&mut page, pod);
        }
    }
    println!("{checked} steps");
    assert!(checked > 10);
}

/// Checks the summary and a text of the drawing, and that the drawing fits.
#[track_caller]
fn check(demo: &Demo, summary: &str, drawn: &str) {
    assert!(demo.summary().text.contains(summary), "{}", demo.summary().text);
    assert!(demo.drawn_text().contains(drawn), "{}", demo.drawn_text());
    assert_fits(VIEW, &demo.page.boards[&VIEW]);
}

fn demo_of(commands: &[&str], focus: Option<&str>) -> Demo {
    bare_cluster(commands, VIEW, focus)
}

/// Shows the Pod `web`, which runs on node-2.
fn web(container: &str, spec: &str) -> Demo {
    let command = create("web", container, &format!("{ON_NODE}, {spec}"));
    demo_of(&[&command], Some("pod/default/web"))
}

#[test]
fn a_missing_config_map_fails_the_volumes() {
    let demo = web(MOUNTS, "volumes: [{name: config, configMap: {name: none}}]");
    check(&demo, "can't mount a volume of web", "FailedMount");
}

#[test]
fn a_wrong_image_fails_the_pull() {
    let demo = demo_of(&["kubectl run web --image=ngnix:1.27"], None);
    check(&demo, "can't get the image of the web container", "ImagePull");
}

#[test]
fn a_failed_probe_fails_its_container() {
    let demo = web("readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 2}", "");
    check(&demo, "has failed its readiness probe", "GET /ready");
}

#[test]
fn termination_shows_at_the_container() {
    let mut demo = web("command: [sleep, \"9999\"]", "");
    demo.run("kubectl delete pod web --wait=false");
    demo.page.pass(5_000);
    check(&demo, "stops the app container", "Stopping");
}

#[test]
fn folding_keeps_the_failing_container() {
    let init = |index| {
        let program = if index == 6 { "false" } else { "true" };
        format!("{{name: init-{index}, image: busybox, command: [\"{program}\"]}}")
    };
    let inits: Vec<String> = (0..10).map(init).collect();
    let mut demo = web("", &format!("initContainers: [{}]", inits.join(", ")));
    demo.page.pass(20_000);

    check(&demo, "init-6", "more");
    for pane in crate::panes::PANES {
        let (scene, _) = pane.draw(VIEW, &demo.page.boards[&VIEW]);
        assert!(scene.items().any(|item| item.name == "init-6"), "{}", pane.name);
    }
}

#[test]
fn crash_restarts_the_container_of_the_second_pod() {
    let mut demo = demo_of(&[&create("web", PROBED, ON_NODE)], None);
    demo.run(&create("shop", "", ON_NODE));
    demo.page.pass(10_000);
    check(&demo, "has started shop", "and probes web");

    demo.inject(HandleKind::Crash, "of web");
    assert_eq!(demo.get("pod web", ".status.containerStatuses[0].restartCount"), "1");
    check(&demo, "has started web", "1 restart");
}

#[test]
fn containers_outlive_a_stopped_kubelet() {
    let mut demo = web(PROBED, "");
    demo.inject(HandleKind::Unplug, "kubelet");
    check(&demo, "containers keep running", "1 of 1 container running");
    assert!(!demo.drawn_text().contains("Heartbeat NotReady"));

    demo.page.pass(45_000);
    check(&demo, "containers keep running", "Heartbeat NotReady");
    demo.inject(HandleKind::Plug, "kubelet");
    check(&demo, "has started web", "readiness");
}

#[test]
fn containers_stop_with_their_node() {
    let mut demo = web("", "");
    demo.page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    demo.page.pass(1_000);
    check(&demo, "node-2 is powered off", "0 of 1 container running");

    demo.inject(HandleKind::Plug, "Power on node-2");
    check(&demo, "web", "1 of 1 container running");
}

#[test]
fn a_partitioned_kubelet_keeps_working() {
    let mut demo = web(PROBED, "");
    let cut = Fault::CutLink("node/node-2".into(), "part/kube-apiserver".into());
    demo.page.send(Command::Fault(cut));
    demo.page.pass(60_000);
    check(&demo, "partitioned", "Heartbeat NotReady");
    assert!(demo.drawn_text().contains("readiness"));
}

#[test]
fn a_forced_deletion_leaves_the_containers_of_a_node_that_is_cut_off() {
    let cut = Fault::CutLink("node/node-2".into(), "part/kube-apiserver".into());
    let stop = || Fault::Unplug("part/kubelet/node-2".into());
    let restart = Fault::Plug("part/kubelet/node-2".into());

    for faults in [vec![cut.clone()], vec![stop()], vec![cut, stop(), restart]] {
        let mut demo = web("", "");
        for fault in faults {
            demo.page.send(Command::Fault(fault));
        }
        demo.run("kubectl delete pod web --force --grace-period=0");
        demo.page.pass(60_000);

        for focus in ["pod/default/web", "node/node-2"] {
            demo.page.show(vec![Subscription::new(VIEW, Some(focus.into()))]);
            check(
                &demo,
                "doesn't have web, but its containers still run",
                "1 of 1 container running",
            );
        }
    }
}

#[test]
fn previous_goes_through_the_steps_of_a_pod() {
    let mut demo = web("", "");
    let shown = Subscription::new(VIEW, Some("pod/default/web".into()));
    let boards = recent_decisions(&mut demo.page, shown, 9);

    let summaries: Vec<&str> = boards.iter().rev().map(|board| &*board.answer.text).collect();
    let want =
        ["volumes", "sandbox", "pulls its image", "has pulled", "has created", "has started"];
    assert_eq!(summaries.len(), want.len(), "{summaries:?}");
    for ((summary, want), board) in summaries.iter().zip(want).zip(boards.iter().rev()) {
        assert!(summary.contains(want), "{summaries:?}");
        assert_fits(VIEW, board);
    }
}

#[test]
fn a_rollout_does_not_make_the_diagram_jump() {
    let mut demo = demo_of(&[], None);
    demo.run("kubectl create deployment web --image=nginx:1.27 --replicas=30");

    let mut shown = Vec::new();
    for _ in 0..30 {
        demo.page.pass(200);
        let board = &demo.page.boards[&VIEW];
        let first = board.items().find(|item| item.key.ends_with("#status"));
        shown.push((frame_of(board).node.clone(), first.map(|item| item.name.clone())));
    }
    shown.dedup();
    assert!(shown.len() <= 4, "{shown:?}");
    assert!(demo.page.boards[&VIEW].root(Kind::Kubelet).is_some());
}
