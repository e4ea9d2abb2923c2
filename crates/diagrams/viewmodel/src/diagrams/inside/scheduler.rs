//! The scheduler: the filters and scores of one scheduling cycle.

mod demo;
mod lanes;
mod requests;
mod summary;

use std::sync::Arc;

use api::core::v1::Pod;
use api::object::Key;
use cluster::decisions::{Decision, Position, Query, Report, SchedulingCycle, Topic};
use cluster::{Body, Cluster, ComponentKind};
use i18n::t;
use protocol::model::inside::scheduler::{BIND, Cycle, FILTER, NODES, Outcome, Part, QUEUE, SCORE};
use protocol::{Answer, Item, Kind, Model, StatusIcon};

use super::{Inside, Picture, pods};
use crate::diagrams::marked;
use crate::item::{fact, of_pod, plain, state};
use lanes::Lanes;

/// The number of Pending Pods that are named while the scheduler is stopped.
const PENDING_MAX: usize = 12;

/// The items of the stages, before they get a cycle's data.
struct Stages {
    queue: Item,
    nodes: Item,
    filter: Item,
    score: Item,
    bind: Item,
}

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let all = Query::all(Topic::Scheduler);
    let has_notable = inside.cluster.last_decided(&all.clone().notable()).is_some();
    let steps = if has_notable { all.notable() } else { all };

    let focus = inside.focus("Pod").and_then(|key| pods::stored(inside.cluster, key));
    let decision = inside.pinned.clone().or_else(|| choose(inside, focus.as_deref(), &steps));
    let is_stopped = !inside.cx.world.infra.runs(Kind::Scheduler) && inside.pinned.is_none();
    let is_news = decision.as_deref().is_some_and(|decision| inside.is_news(decision));

    let stages = Stages::new(inside);
    let (items, answer) = match decision.as_deref().and_then(cycle_of) {
        _ if is_stopped => return picture(stopped(inside, stages, focus.as_deref()), steps),
        Some(cycle) => decided(inside, stages, cycle, is_news),
        None => undecided(inside, stages, focus.as_deref()),
    };
    Picture { decision, ..picture((items, answer), steps) }
}

fn picture((items, answer): (Vec<Item>, Answer), steps: Query) -> Picture {
    Picture { items, ..Picture::new(answer, steps) }
}

fn cycle_of(decision: &Decision) -> Option<&SchedulingCycle> {
    let Report::Scheduling(cycle) = &decision.report else { return None };
    Some(cycle)
}

/// Returns the cycle of the slider's Pod if it's the latest news, or else that of the Pod in focus,
/// or else the latest one.
fn choose(inside: &Inside<'_>, focus: Option<&Pod>, steps: &Query) -> Option<Arc<Decision>> {
    let is_demo = |decision: &Decision| cycle_of(decision).is_some_and(|it| demo::is_demo(&it.pod));
    let since_focus = Query::all(Topic::Scheduler).after(Position::end_of(inside.focused_at));
    let demo = inside.latest(since_focus.filter("the slider's Pod".into(), is_demo));

    if let Some(pod) = focus {
        return demo.or_else(|| inside.latest(cycles_of(pod)?));
    }

    // Replacing the slider's Pod frees resources, so the scheduler retries the Pods that wait.
    let latest = inside.latest(steps.clone());
    let is_superseded = |demo: &Arc<Decision>| {
        let Some(latest) = latest.as_deref() else { return false };
        let created = cycle_of(latest).and_then(|cycle| cycle.pod.metadata.creation_timestamp);
        let is_retry = latest.sort.has_failed
            && created.is_some_and(|created| created.instant() < demo.position.at);
        latest.position > demo.position && !is_retry
    };
    demo.filter(|demo| !is_superseded(demo)).or(latest)
}

/// Returns the query for a Pod's cycles, or `None` if it can't have had one.
fn cycles_of(pod: &Pod) -> Option<Query> {
    /// How long a binding may follow its cycle, unless it waits for volumes.
    const BINDING_MAX: base::Duration = base::Duration::secs(10);
    /// API timestamps are rounded down to seconds.
    const ROUNDING: base::Duration = base::Duration::secs(1);

    if !pod.spec.scheduling_gates.is_empty() {
        return None;
    }

    let uid = pod.metadata.uid.clone();
    let created = pod.metadata.creation_timestamp?.instant();
    let query = Query::all(Topic::Scheduler).after(Position::start_of(created));
    let query = query.filter(format!("Pod {uid}"), move |decision| {
        cycle_of(decision).is_some_and(|cycle| cycle.pod.metadata.uid == uid)
    });

    let scheduled = pod.true_condition("PodScheduled");
    let Some(bound) = scheduled.and_then(|it| it.last_transition_time) else { return Some(query) };

    let query = query.succeeded().before(Position::end_of(bound.instant() + ROUNDING));
    let has_claims = pod.spec.volumes.iter().any(|it| it.persistent_volume_claim.is_some());
    Some(if has_claims {
        query
    } else {
        query.after(Position::start_of(bound.instant() - BINDING_MAX))
    })
}

impl Stages {
    fn new(inside: &Inside<'_>) -> Stages {
        let stage = |key: &str, title: &str| plain(key, Kind::Object, title);
        let queue = stage(QUEUE, t!("scheduler-view-queue"));
        Stages {
            queue: Item { handles: vec![demo::slider(inside.cluster)], ..queue },
            nodes: stage(NODES, t!("scheduler-view-nodes")),
            filter: stage(FILTER, t!("scheduler-view-filter")),
            score: stage(SCORE, t!("scheduler-view-score")),
            bind: stage(BIND, t!("scheduler-view-bind")),
        }
    }

    fn into_items(mut self, cycle: Cycle, is_requeued: bool) -> Vec<Item> {
        let count = cycle.waiting + u32::from(is_requeued);
        self.queue.state.word = t!("scheduler-view-waiting", count);
        self.queue.model = Model::Scheduler(Box::new(Part::Cycle(cycle)));
        vec![self.queue, self.nodes, self.filter, self.score, self.bind]
    }
}

/// Draws a cycle. Once that is no longer news, the queue and the bars show the present.
fn decided(
    inside: &Inside<'_>,
    mut stages: Stages,
    cycle: &SchedulingCycle,
    is_news: bool,
) -> (Vec<Item>, Answer) {
    let lanes = Lanes::of(cycle, (!is_news).then_some(inside.cluster));
    stages.nodes.state.word = lanes.caption();
    stages.nodes.facts.push(fact(t!("scheduler-view-fact-evaluated"), lanes::evaluated(cycle)));
    stages.filter.state.word = t!("scheduler-view-feasible", count = lanes.feasible);
    stages.filter.facts.push(fact(t!("scheduler-view-fact-plugins"), cycle.filters.join(", ")));
    stages.score.state.word = match lanes.feasible {
        0 | 1 => t!("scheduler-view-skipped").into(),
        count => t!("scheduler-view-scored", count),
    };

    let current = pods::current(inside.cluster, &cycle.pod);
    let (outcome, word) = outcome(cycle, current.as_deref());
    let nominated = cycle.preemption.as_ref().map(|(node, _)| node);
    let node = cycle.chosen.as_ref().or(nominated).map(|node| node.to_string());
    stages.bind.state.word = word.into();
    stages.bind.facts.push(fact(t!("scheduler-view-fact-event"), cycle.message.as_str()));

    // The cycle counts the other Pods that waited. Its own is among them if it's back in the queue.
    let is_queued = current.is_some_and(|pod| pod.spec.node_name.is_empty());
    let is_requeued = outcome == Outcome::Requeued && (is_news || is_queued);
    let waiting = if is_news {
        cycle.waiting
    } else {
        queue_length(inside.cluster).saturating_sub(usize::from(is_requeued))
    };

    let model = Cycle {
        waiting: waiting as u32,
        is_demo: demo::is_demo(&cycle.pod),
        request: lanes.request(),
        other_request: lanes.other_request(),
        filters: lanes.filter_captions(),
        scorers: lanes.scorers(),
        outcome,
        node: node.unwrap_or_default(),
    };

    let mut items = stages.into_items(model, is_requeued);
    // The queue has the Pod as the scheduler took it, whatever has become of it since.
    items.push(Item { is_deletable: false, ..of_pod(&cycle.pod) });
    if is_news {
        let next = cycle.next.iter().zip(0..);
        items.extend(next.filter_map(|(key, rank)| next_item(inside, key, rank)));
    }
    items.extend(lanes.items());
    (items, summary::of_cycle(cycle))
}

/// Returns the number of Pods that the scheduler has in its queue at the displayed time.
fn queue_length(cluster: &Cluster) -> usize {
    let process = cluster.process(ComponentKind::Scheduler, "");
    let Some(Body::Scheduler(scheduler)) = process.map(|process| &process.body) else { return 0 };
    let (active, in_backoff, unschedulable) = scheduler.queue_lengths();
    active + in_backoff + unschedulable
}

/// Compares a cycle's result with the Pod at the displayed time.
fn outcome(cycle: &SchedulingCycle, current: Option<&Pod>) -> (Outcome, &'static str) {
    let bound_to = current.map(|pod| &pod.spec.node_name);
    match (&cycle.chosen, bound_to) {
        (None, None) => (Outcome::Requeued, t!("scheduler-view-pod-deleted")),
        (None, _) if cycle.preemption.is_some() => {
            (Outcome::Requeued, t!("scheduler-view-nominated"))
        }
        (None, _) => (Outcome::Requeued, t!("scheduler-view-no-node")),
        (Some(_), None) => (Outcome::Chosen, t!("scheduler-view-pod-deleted")),
        (Some(chosen), Some(node)) if chosen == node => {
            (Outcome::Bound, t!("scheduler-view-bound"))
        }
        (Some(_), Some(_)) => (Outcome::Chosen, t!("scheduler-view-not-bound")),
    }
}

/// Returns the item of a Pod that was next in the queue, as it was then.
fn next_item(inside: &Inside<'_>, key: &Key, rank: i64) -> Option<Item> {
    let pod = pods::stored(inside.cluster, key)?;
    let queued = state(StatusIcon::Pending, t!("scheduler-view-was-next"));
    Some(Item { parent: Some(QUEUE.into()), state: queued, rank, ..of_pod(&pod) })
}

/// Draws the empty stages, with the Pod in focus if there is one.
fn undecided(inside: &Inside<'_>, mut stages: Stages, focus: Option<&Pod>) -> (Vec<Item>, Answer) {
    let answer = summary::without_cycle(inside.cluster, focus);
    stages.nodes.state.note = t!("scheduler-view-no-cycle").into();

    let mut items = stages.into_items(Cycle::default(), false);
    items.extend(focus.map(of_pod));
    (items, answer)
}

/// Draws the Pods that accumulate while the scheduler is stopped.
fn stopped(inside: &Inside<'_>, stages: Stages, focus: Option<&Pod>) -> (Vec<Item>, Answer) {
    // Nothing indexes the Pods without a node. The slider's Pod may exist only in a preview.
    let demo = demo::find(inside.cluster).1;
    let others = inside.cx.world.all::<Pod>().map(|(_, pod)| pod).filter(|it| !demo::is_demo(it));
    let is_pending = |pod: &&Pod| pod.spec.node_name.is_empty() && pod.status.phase == "Pending";
    let mut pending: Vec<&Pod> = others.chain(demo.as_deref()).filter(is_pending).collect();

    let focus = focus.filter(|pod| pod.spec.node_name.is_empty());
    let is_focus = |pod: &Pod| focus.is_some_and(|focus| focus.metadata.uid == pod.metadata.uid);
    let is_wanted = |pod: &Pod| is_focus(pod) || demo::is_demo(pod);
    base::sort::by_key(&mut pending, |pod| (!is_wanted(pod), pod.metadata.creation_timestamp));

    let text = t!("summary-scheduler-stopped", count = pending.len());
    let model =
        Cycle { waiting: pending.len() as u32, outcome: Outcome::Stopped, ..Cycle::default() };

    let mut items = stages.into_items(model, false);
    items.retain(|item| item.key == QUEUE);
    let named = pending.iter().take(PENDING_MAX).zip(0..);
    items.extend(named.map(|(pod, rank)| Item { parent: Some(QUEUE.into()), rank, ..of_pod(pod) }));
    (items, marked(StatusIcon::Off, text))
}
