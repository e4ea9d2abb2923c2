//! The DaemonSet diagram: every node with its daemon Pod, or the reason that it has none.

use api::apps::v1::DaemonSet;
use api::core::v1::{Node, Pod};
use api::node_fit;
use api::object::Key;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::{Edge, Fit, Item, StatusIcon, Tag};

use super::{DiagramContent, DiagramContext, help, marked};
use crate::item::{fact, of_object, of_pod, state};
use crate::order::counted;
use crate::status::{node_state, pod_state};

/// The maximum number of nodes shown.
const NODES_MAX: usize = 200;
/// In clusters of up to this many nodes, each node's other Pods are shown too.
const DETAILED_NODES_MAX: usize = 8;
const OTHER_PODS_MAX: usize = 3;

/// Builds the items and summary of the DaemonSet diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, key) = (cx.world, &cx.about.key);
    let Some(set) = world.get::<DaemonSet>(key) else { return DiagramContent::default() };
    let spec = &set.spec.template.spec;
    let mut head = of_object(set, key);
    head.facts.push(fact("summary", t!("daemonset-view-summary")));
    let daemon_pods: BTreeMap<Str, &Pod> = world
        .owned::<DaemonSet, Pod>(key)
        .filter(|(_, pod)| !pod.spec.node_name.is_empty())
        .map(|(_, pod)| (pod.spec.node_name.clone(), pod))
        .collect();
    let mut nodes: Vec<(&Key, &Node)> = world.all::<Node>().collect();
    base::sort::by(&mut nodes, |a, b| counted(&a.0.name, &b.0.name));
    let mut others: BTreeMap<Str, Vec<&Pod>> = BTreeMap::new();
    if nodes.len() <= DETAILED_NODES_MAX {
        for (_, pod) in world.all::<Pod>().filter(|(_, pod)| !pod.spec.node_name.is_empty()) {
            let on = others.entry(pod.spec.node_name.clone()).or_default();
            let ours = daemon_pods
                .get(&pod.spec.node_name)
                .is_some_and(|daemon| daemon.metadata.uid == pod.metadata.uid);
            if !ours && on.len() < OTHER_PODS_MAX {
                on.push(pod);
            }
        }
    }
    let (mut items, mut have, mut ready, mut tainted) = (vec![], 0, 0, None);
    for (i, (name, node)) in nodes.iter().enumerate() {
        let powered = world.infra.machine(&name.name).powered;
        let mut item = of_object(*node, name);
        item.state = node_state(node, powered);
        let node_key = item.key.clone();
        let pod = daemon_pods.get(&name.name);
        if pod.is_none() {
            let taint = node.spec.taints.iter().find(|taint| {
                !taint.key.starts_with("node.kubernetes.io/")
                    && taint.effect != "PreferNoSchedule"
                    && !spec
                        .tolerations
                        .iter()
                        .any(|toleration| node_fit::tolerates(toleration, taint))
            });
            if let Some(taint) = taint {
                let value = taint.value.to_string();
                item.tags.push(Tag { key: taint.key.to_string(), value, fit: Fit::Differs });
                item.state.note = t!("daemonset-view-not-tolerated").into();
                tainted = tainted.or(Some((&name.name, taint.key.clone())));
            } else if !node_fit::fits_affinity(spec, node) {
                item.state.note = t!("daemonset-view-not-selected").into();
            } else {
                item.state.note = t!("daemonset-view-no-pod").into();
            }
        }
        have += usize::from(pod.is_some());
        ready += usize::from(pod.is_some_and(|pod| pod_state(pod).mark == StatusIcon::Ready));
        if i >= NODES_MAX {
            continue;
        }
        items.push(item);
        if let Some(pod) = pod {
            let tie = Edge { to: head.key.clone(), word: String::new(), live: true };
            items.push(Item { parent: Some(node_key.clone()), edges: vec![tie], ..of_pod(pod) });
        }
        let near = others.get(&name.name).into_iter().flatten();
        items.extend(near.map(|pod| Item { parent: Some(node_key.clone()), ..of_pod(pod) }));
    }
    head.state =
        state(StatusIcon::Plain, t!("shared-view-ratio", count = have, total = nodes.len()));
    items.insert(0, head);
    let name = &key.name;
    let answer = match tainted {
        Some((node, taint)) => {
            let text = t!("daemonset-view-tainted", name, node);
            let line = format!("kubectl taint node {node} {taint}-");
            let mut answer = marked(StatusIcon::Plain, text);
            answer.help.push(help(t!("daemonset-view-untaint"), line));
            answer
        }
        None if have < nodes.len() && set.status.desired_number_scheduled as usize <= have => {
            marked(
                StatusIcon::Plain,
                t!("daemonset-view-selected", total = nodes.len(), name, have),
            )
        }
        None if ready < nodes.len() => marked(
            StatusIcon::Creating,
            t!("daemonset-view-starting", total = nodes.len(), name, ready),
        ),
        None => marked(StatusIcon::Ready, t!("daemonset-view-ready", total = nodes.len(), name)),
    };
    DiagramContent { items, answer, ..DiagramContent::default() }
}
