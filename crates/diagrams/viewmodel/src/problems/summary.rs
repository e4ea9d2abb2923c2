//! The rule that all diagrams of objects share: if the subject or anything drawn has a problem, the
//! summary is that problem. An empty diagram has the problem that an object of its kind is missing.
//!
//! A component's diagram is exempt, because it shows what that component knows. Only what the latest
//! action has cost comes before a problem.

use api::Object;
use api::core::v1::Pod;
use api::object::Key;
use diagnosis::FieldRef;
use diagnosis::problems::{Problem, Target};
use protocol::{Answer, ClusterProblem, Help, StatusIcon, View};

use super::index::{Involvement, Rank, pod_key};
use super::{Problems, explanation_cost, target_key};
use crate::canvas::Canvas;
use crate::diagrams::{DiagramContext, Extent, entry, next_step};
use crate::facts::Facts;
use crate::world::World;

/// A problem's cause and fixes, which are looked up when a summary first needs them.
#[derive(Clone, Default)]
pub struct Details {
    cause: Option<String>,
    fixes: Option<Vec<Help>>,
    /// What that has cost, in visits.
    pub visits: usize,
}

impl Problems {
    /// Returns the summary of a diagram that shows a problem. `own` is what the diagram would say, and
    /// `covers` accepts what it stands for without drawing it.
    pub fn summary(
        &self,
        cx: &DiagramContext<'_>,
        canvas: &Canvas,
        covers: &dyn Fn(Extent<'_>) -> bool,
        own: &Answer,
    ) -> Option<Answer> {
        let Some(rank) = self.shown(cx, canvas, covers) else {
            return self.summary_of_empty(cx, canvas);
        };
        let problem = &self.index.all()[rank];
        let why = self.cause(cx.world, cx.facts, rank);

        // These layouts draw no buttons, so their frames don't wait for trials.
        let mut help = Vec::new();
        let has_buttons = !matches!(canvas.view(), View::Cluster | View::Application | View::Shop);
        if has_buttons {
            let mut details = self.details.borrow_mut();
            let Details { fixes, visits, .. } = details.entry(rank).or_default();
            help.clone_from(fixes.get_or_insert_with(|| {
                *visits += cost(cx.world, problem);
                tried_fixes(cx, problem)
            }));
        }
        // A diagram that has noticed the fault may know a command that the diagnosis doesn't.
        if help.is_empty() && !matches!(own.mark, StatusIcon::Plain | StatusIcon::Ready) {
            help.clone_from(&own.help);
        }
        if help.is_empty() && has_buttons {
            help.extend(problem.evidence.as_ref().and_then(Object::get::<Pod>).map(next_step));
        }

        Some(Answer {
            mark: problem.mark,
            text: problem.sentence(),
            why,
            problem: Some(target_key(&problem.target)),
            help,
            counts: own.counts.clone(),
            example: None,
        })
    }

    /// Returns a problem's cause, or an empty string if it isn't known.
    pub(super) fn cause(&self, world: &World, facts: &dyn Facts, rank: Rank) -> String {
        let problem = &self.index.all()[rank];
        if let Some(listed) = self.entry_of(problem) {
            return listed.cause.clone();
        }

        let mut details = self.details.borrow_mut();
        let Details { cause, visits, .. } = details.entry(rank).or_default();
        let cause = cause.get_or_insert_with(|| {
            *visits += cost(world, problem);
            facts.cause_of(problem).unwrap_or_default()
        });
        cause.clone()
    }

    /// Returns the entry of the list that has a problem's own object and title.
    fn entry_of(&self, problem: &Problem) -> Option<&ClusterProblem> {
        let id = problem.id();
        self.list.problems.iter().find(|listed| listed.id == id)
    }

    /// Returns the first listed problem whose cause is a missing object that an empty diagram would draw.
    fn summary_of_empty(&self, cx: &DiagramContext<'_>, canvas: &Canvas) -> Option<Answer> {
        if canvas.keys().next().is_some() {
            return None;
        }

        let kinds = entry(canvas.view()).example.as_ref()?.kinds;
        self.index.all().iter().find_map(|problem| {
            let listed = self.entry_of(problem)?;
            let missing = self.missing(cx, problem).filter(|missing| {
                let kind = missing.kind.kind;
                kinds.contains(&kind) && cx.world.object(kind, &missing.key).is_none()
            })?;
            Some(Answer {
                mark: problem.mark,
                text: problem.sentence_about(missing),
                why: listed.cause.clone(),
                problem: Some(listed.key.clone()),
                ..Answer::default()
            })
        })
    }

    /// Returns the object whose absence causes a listed problem.
    fn missing<'a>(
        &'a self,
        cx: &DiagramContext<'_>,
        problem: &'a Problem,
    ) -> Option<&'a FieldRef> {
        if problem.cause.is_some() {
            return problem.missing.as_ref();
        }

        // This costs as much as an explanation, so it waits for one and shares its budget.
        let known = self.known.get(&problem.id()).filter(|known| known.explained.is_some())?;
        known.missing.get_or_init(|| cx.facts.missing_object(problem)).as_ref()
    }

    /// Returns the subject's own problem, or else the most serious one that the diagram shows.
    fn shown(
        &self,
        cx: &DiagramContext<'_>,
        canvas: &Canvas,
        covers: &dyn Fn(Extent<'_>) -> bool,
    ) -> Option<Rank> {
        if self.index.all().is_empty() {
            return None;
        }
        if let Some((_, rank)) = canvas.focus().and_then(|key| self.closest(cx.world, key)) {
            return Some(rank);
        }

        let drawn = canvas.keys().flat_map(|key| self.of_item(cx.world, key)).map(|(_, rank)| rank);
        let covered = self.index.all().iter().position(|problem| covers(extent(problem)));
        drawn.chain(covered).min()
    }

    /// Returns the problem that involves an item most closely. A minor problem of its own gives way to
    /// another object's that makes it fail.
    pub(super) fn closest(&self, world: &World, key: &str) -> Option<(Involvement, Rank)> {
        let problems = self.of_item(world, key);
        problems.min_by_key(|&(how, rank)| (self.index.all()[rank].is_minor, how, rank))
    }

    /// Returns the problems of an item. The scan skips ready Pods, even if their node is down and
    /// that status is only its last report.
    fn of_item(&self, world: &World, key: &str) -> impl Iterator<Item = (Involvement, Rank)> {
        let nodes = self.index.nodes_down();
        let pod = if nodes.is_empty() { None } else { pod_key(key) };
        let pod = pod.and_then(|pod| world.get::<Pod>(&pod)).filter(|pod| !pod.has_finished());
        let node = pod.and_then(|pod| nodes.get(&pod.spec.node_name));
        self.index.of(key).chain(node.map(|rank| (Involvement::Impact, *rank)))
    }
}

/// Estimates what looking up a problem's cause or fixes takes, in visits.
fn cost(world: &World, problem: &Problem) -> usize {
    problem.evidence.as_ref().map_or(0, |evidence| explanation_cost(world, evidence.namespace()))
}

fn extent(problem: &Problem) -> Extent<'_> {
    let namespace = match &problem.target {
        Target::Object(object) => object.namespace().as_str(),
        Target::Component(..) => "",
    };
    Extent { namespace, has_pods: !problem.pods.is_empty() }
}

fn tried_fixes(cx: &DiagramContext<'_>, problem: &Problem) -> Vec<Help> {
    let Some(evidence) = &problem.evidence else { return Vec::new() };
    cx.facts.fixes(evidence.info(), &Key::of(evidence.meta()))
}
