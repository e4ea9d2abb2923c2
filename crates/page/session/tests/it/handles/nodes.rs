//! The handles of the Cluster, All nodes and Node resources diagrams.

use protocol::{HandleKind, View};

use super::Demo;
use crate::panes::PLAY;

const POD: &str =
    "kubectl run web --image=nginx:1.27 --overrides='{\"spec\":{\"nodeName\":\"node-2\"}}'";

/// Checks that a diagram cordons and uncordons `node-2`, and deletes the only Pod that has a knob.
fn check(view: View, focus: Option<&str>) {
    let mut demo = Demo::new(&[POD], view, focus);

    assert_eq!(demo.press(HandleKind::Cordon, "node-2", ""), "kubectl cordon node-2");
    assert_eq!(demo.get("node node-2", ".spec.unschedulable"), "true");
    assert_eq!(demo.press(HandleKind::Cordon, "node-2", ""), "kubectl uncordon node-2");
    assert_eq!(demo.get("node node-2", ".spec.unschedulable"), "");

    assert_eq!(demo.press(HandleKind::Delete, "", ""), "kubectl delete pod web");
    assert_eq!(demo.get("pods", ".items[*].metadata.name"), "");

    let (scene, _) = PLAY.draw(view, &demo.page.boards[&view]);
    let mut kinds = scene.knobs().into_iter().map(|placed| placed.knob.handle.kind);
    assert!(kinds.all(|kind| kind == HandleKind::Cordon), "system Pods have no knobs");
}

#[test]
fn cluster_cordons_nodes_and_deletes_pods() {
    check(View::Cluster, None);
}

#[test]
fn all_nodes_cordons_nodes_and_deletes_pods() {
    check(View::AllNodes, None);
}

#[test]
fn node_resources_cordons_its_node_and_deletes_pods() {
    check(View::NodeResources, Some("node/node-2"));
}

#[test]
fn node_resources_shows_usage_above_a_request_and_the_limit_that_ends_it() {
    let resources = "{requests: {cpu: 100m}, limits: {cpu: '1'}}";
    let container = format!(
        "{{name: busy, image: polinux/stress, command: [stress, --cpu, '2'], resources: {resources}}}"
    );
    let spec = format!("{{nodeName: node-2, containers: [{container}]}}");
    let pod = format!("{{apiVersion: v1, kind: Pod, metadata: {{name: busy}}, spec: {spec}}}");
    let create = format!("echo \"{pod}\" | kubectl apply -f -");

    let text = Demo::new(&[&create], View::NodeResources, Some("node/node-2")).drawn_text();
    assert!(text.contains("busy +0.9 CPU at its limit"), "{text}");
}
