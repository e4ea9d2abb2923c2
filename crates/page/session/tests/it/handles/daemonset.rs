//! The handles of the DaemonSet diagram.

use protocol::{HandleKind, StatusIcon, View};

use super::Demo;
use crate::panes::{PANES, WINDOW};

const SET: &str = "echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {\
    selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, \
    spec: {containers: [{name: agent, image: nginx}]}}}}' | kubectl apply -f -";
const NODES: &str = ".items[*].spec.nodeName";

fn agent() -> Demo {
    Demo::new(&[SET], View::DaemonSet, Some("daemonset/default/agent"))
}

#[test]
fn labels_and_the_selector_choose_the_nodes() {
    let mut demo = agent();
    let command = demo.press(HandleKind::AddLabel, "node-1", "logs=on");
    assert_eq!(command, "kubectl label node node-1 logs=on");

    let command = demo.press(HandleKind::Selector, "", "logs=on");
    let patch = r#"[{"op":"add","path":"/spec/template/spec/nodeSelector","value":{"logs":"on"}}]"#;
    assert_eq!(command, format!("kubectl patch daemonset agent --type=json -p '{patch}'"));
    assert_eq!(demo.get("pods", NODES), "node-1");

    assert_eq!(demo.press(HandleKind::AddLabel, "node-2", ""), "kubectl label node node-2 logs=on");
    assert_eq!(
        demo.press(HandleKind::RemoveLabel, "node-1", ""),
        "kubectl label node node-1 logs-"
    );
    assert_eq!(demo.get("pods", NODES), "node-2");
}

#[test]
fn a_new_selector_replaces_the_old_one() {
    let mut demo = agent();
    demo.run("kubectl label node node-3 disk=hdd");
    demo.press(HandleKind::Selector, "", "logs=on");
    demo.press(HandleKind::Selector, "", "disk=ssd");

    let command = demo.press(HandleKind::AddLabel, "node-3", "");
    assert_eq!(command, "kubectl label node node-3 disk=ssd --overwrite");
    assert_eq!(demo.get("pods", NODES), "node-3");

    demo.press(HandleKind::Selector, "", "");
    assert_eq!(demo.get("daemonset agent", ".status.desiredNumberScheduled"), "3");
}

#[test]
fn the_control_plane_is_explained_and_needs_no_fix() {
    let mut demo = agent();
    demo.run("kubectl label node node-1 node-role.kubernetes.io/control-plane=");
    demo.run("kubectl taint node node-1 node-role.kubernetes.io/control-plane:NoExecute");
    demo.page.pass(super::SETTLE_MS);

    let summary = demo.summary();
    assert_eq!(
        summary.text,
        "agent is ready on both workers. A taint keeps it off the control plane."
    );
    assert_eq!((summary.mark, summary.help.len()), (StatusIcon::Ready, 0));
    assert!(demo.drawn_text().contains("No Pod Control plane taint"), "{}", demo.drawn_text());
}

#[test]
fn a_diagnosis_step_shows_neither_labels_nor_reasons() {
    let mut demo = agent();
    demo.press(HandleKind::Selector, "", "logs=on");
    assert!(demo.drawn_text().contains("Labels don't match"));

    let board = demo.page.boards.get_mut(&View::DaemonSet).unwrap();
    *board = diagram::symptoms_only(View::DaemonSet, board);
    let text = demo.drawn_text();
    assert_eq!((text.matches("logs=on").count(), text.contains("match")), (1, false), "{text}");
}

#[test]
fn the_taint_that_evicts_a_pod_is_large_and_has_its_effect() {
    let mut demo = agent();
    demo.run("kubectl taint node node-2 team=a:NoSchedule gpu=true:NoExecute");
    demo.page.pass(super::SETTLE_MS);

    let board = &demo.page.boards[&View::DaemonSet];
    let (scene, _) = WINDOW.draw(View::DaemonSet, board);
    let texts = scene.texts();
    let (_, taint) = texts.iter().find(|(text, _)| text == "gpu=true:NoExecute").unwrap();
    assert!(taint.w > 180.0, "{taint:?}");
    for pane in PANES {
        assert_eq!(pane.errors(View::DaemonSet, board), [""; 0]);
    }

    let board = demo.page.boards.get_mut(&View::DaemonSet).unwrap();
    *board = diagram::symptoms_only(View::DaemonSet, board);
    assert!(!demo.drawn_text().contains("gpu"));
}
