//! Chooses the node, the Pod and the step that the kubelet diagram shows.

use std::sync::Arc;

use api::core::v1::Pod;
use base::{Duration, Str};
use cluster::decisions::{Decision, PodStep, Position, Query, Report, Topic};

use super::{Node, orphans};
use crate::diagrams::inside::{Inside, pods};
use crate::status::pod_problem;

/// How long the diagram stays with a Pod when the latest step is about another.
const HOLD: Duration = Duration::secs(4);
/// How far back a focus looks for a step. The steps are drawn from the state, so none is needed.
const SEARCH_MAX: Duration = Duration::secs(150);

/// What the diagram is about.
pub struct Choice {
    /// The node.
    pub node: Str,
    /// The pinned or latest step.
    pub decision: Option<Arc<Decision>>,
    /// Whether that step gives the caption.
    pub is_news: bool,
    /// The steps that Previous and Next go through.
    pub steps: Query,
    focus: Option<Arc<Pod>>,
}

impl Choice {
    /// Chooses from the pin, the focus or the latest step, in that order.
    pub fn new(inside: &Inside<'_>) -> Choice {
        let focus = inside.focus("Pod").and_then(|key| pods::stored(inside.cluster, key));
        let focus = focus.filter(|pod| !pod.spec.node_name.is_empty());
        let has_focus = focus.is_some() || inside.focus("Node").is_some();

        let steps = steps_of(inside, focus.as_deref());
        let recent = if has_focus {
            steps.clone().after(Position::start_of(inside.focused_at - SEARCH_MAX))
        } else {
            steps.clone()
        };
        let latest = inside.decision([recent.clone()]);

        let age = |decision: &Decision| inside.cluster.now().since(decision.position.at);
        let held = inside.previous.clone().filter(|previous| {
            inside.pinned.is_none()
                && recent.matches(previous)
                && age(previous) < HOLD
                && latest.as_deref().map(uid_of) != Some(uid_of(previous))
        });
        // The held Pod may have had further steps since.
        let is_news = held.is_none() && latest.as_deref().is_some_and(|it| inside.is_news(it));
        let decision = held.or(latest);

        let deleted =
            if focus.is_none() && inside.pinned.is_none() { inside.focus("Pod") } else { None };
        let node = match decision.as_deref().map(|decision| &decision.report) {
            _ if let Some(node) = deleted.and_then(|key| orphans::node_of(inside, key)) => node,
            Some(Report::PodStep(node, _)) if inside.pinned.is_some() || exists(inside, node) => {
                node.clone()
            }
            _ => inside.node(),
        };
        Choice { node, decision, is_news, steps, focus }
    }

    /// Returns the step of the decision.
    pub fn step(&self) -> Option<&PodStep> {
        step_of(self.decision.as_deref()?)
    }

    /// Returns the Pod whose steps are drawn.
    pub fn pod<'a>(&'a self, node: &'a Node<'_>) -> Option<&'a Pod> {
        let Node { inside, assigned, orphans, .. } = node;
        let stepped = self.step().map(|step| &step.pod).filter(|pod| {
            pod.spec.node_name == node.name
                && (self.is_news || assigned.iter().any(|it| it.metadata.name == pod.metadata.name))
        });
        if inside.pinned.is_some() {
            return stepped.map(Arc::as_ref);
        }

        // A StatefulSet's next Pod has the same name, so once it starts, that name means it.
        let successor = stepped.and_then(|stepped| {
            assigned.iter().find(|pod| {
                api::Key::of(&pod.metadata) == api::Key::of(&stepped.metadata)
                    && node.kubelet.runtime().pod(&pod.metadata.uid).is_some()
            })
        });
        let stepped = successor.or(stepped);

        let is_in_focus =
            |pod: &&Arc<Pod>| inside.focus("Pod") == Some(&api::Key::of(&pod.metadata));
        let orphan = orphans.iter().find(is_in_focus).or(orphans.first());
        let failing = || assigned.iter().find(|pod| pod_problem(pod).is_some());
        let pod = self.focus.as_ref().or(orphan).or(stepped).or_else(failing).or(assigned.first());
        pod.map(Arc::as_ref)
    }
}

fn exists(inside: &Inside<'_>, node: &Str) -> bool {
    inside.cx.world.object("Node", &api::Key::new("", node.clone())).is_some()
}

fn step_of(decision: &Decision) -> Option<&PodStep> {
    let Report::PodStep(_, step) = &decision.report else { return None };
    Some(step)
}

fn uid_of(decision: &Decision) -> Option<&Str> {
    step_of(decision).map(|step| &step.pod.metadata.uid)
}

/// Returns the steps of the Pod or node in focus, or else of all nodes.
fn steps_of(inside: &Inside<'_>, focus: Option<&Pod>) -> Query {
    let all = Query::all(Topic::Kubelet);
    if let Some(pod) = focus {
        // The kubelet knows a static Pod by another UID, so compare the names.
        let key = api::Key::of(&pod.metadata);
        let node = pod.spec.node_name.clone();
        return all.filter(format!("Pod {key} on {node}"), move |decision| {
            matches!(&decision.report, Report::PodStep(on, step)
                if *on == node && api::Key::of(&step.pod.metadata) == key)
        });
    }

    let has_notable = inside.cluster.last_decided(&all.clone().notable()).is_some();
    let steps = if has_notable { all.notable() } else { all };
    if inside.focus("Node").is_none() {
        return steps;
    }

    let node = inside.node();
    steps.filter(
        format!("node {node}"),
        move |decision| matches!(&decision.report, Report::PodStep(on, _) if *on == node),
    )
}
