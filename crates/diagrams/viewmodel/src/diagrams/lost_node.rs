//! What diagrams say about a node that has stopped reporting: that its Pods' status is only the last
//! report, and the two timers that run before they are replaced.

use api::core::v1::{Node, Pod};
use api::object::Key;
use base::{BTreeSet, Duration, Instant};
use controller_manager::node_lifecycle::MONITOR_GRACE;
use controller_manager::taints::{Stay, stay};
use i18n::t;
use protocol::{Item, Kind, State, StatusIcon, TimeRange};

use super::DiagramContext;
use super::config::spoken;
use crate::canvas::Canvas;
use crate::changes::micros;
use crate::item::{fact, state};
use crate::problems::pod_key;
use crate::world::World;

/// Marks the Pods and containers that the API calls Running although their node has no power.
pub fn mark_last_reports(world: &World, canvas: &mut Canvas) {
    if world.infra.machines.values().all(|machine| machine.powered) {
        return;
    }
    let is_running =
        |item: &&Item| matches!(item.state.mark, StatusIcon::Ready | StatusIcon::NotReady);

    let mut changed = Vec::new();
    for item in canvas.items().filter(is_running).filter(|item| item.kind == Kind::Pod) {
        // The name is only a label, which may include the namespace.
        let named = || Key::new(item.namespace.as_str(), item.name.as_str());
        let key = pod_key(&item.key).unwrap_or_else(named);
        let Some(pod) = world.get::<Pod>(&key) else { continue };
        if world.infra.machine(&pod.spec.node_name).powered {
            continue;
        }

        let note = t!("lost-node-last-report").into();
        let state = State { mark: StatusIcon::Off, note, ..item.state.clone() };
        changed.push(Item { state, ..item.clone() });
    }

    let pods: BTreeSet<protocol::Key> = changed.iter().map(|pod| pod.key.clone()).collect();
    for item in canvas.items().filter(is_running).filter(|item| item.kind == Kind::Container) {
        if item.parent.as_ref().is_some_and(|pod| pods.contains(pod)) {
            let state = state(StatusIcon::Off, t!("lost-node-no-power"));
            changed.push(Item { state, ..item.clone() });
        }
    }
    for item in changed {
        canvas.put(item);
    }
}

/// A wait of the control plane.
#[derive(Clone, Copy)]
pub struct Timer {
    from: Instant,
    to: Instant,
}

impl Timer {
    /// Returns the remaining time, or `None` once it has passed.
    pub fn left(self, now: Instant) -> Option<Duration> {
        (now < self.to).then(|| self.to.since(now))
    }

    fn length(self) -> String {
        spoken(self.to.since(self.from))
    }
}

/// The timers of a node that is down.
#[derive(Default)]
pub struct Timers {
    /// From the last heartbeat until the node is NotReady.
    pub not_ready: Option<Timer>,
    /// From the NoExecute taint until the next Pod is evicted, or else until the Pods were.
    pub eviction: Option<Timer>,
}

impl Timers {
    /// Reads the timers from the node's Lease and taints, and from the tolerations of its `pods`.
    pub fn of(
        cx: &DiagramContext<'_>,
        node: &Node,
        pods: &mut dyn Iterator<Item = &Key>,
    ) -> Timers {
        // The controller manager keeps both timers.
        let infra = &cx.world.infra;
        if !infra.runs(Kind::ControllerManager) || !infra.runs(Kind::ApiServer) {
            return Timers::default();
        }
        Timers { not_ready: not_ready_timer(cx, node), eviction: eviction_timer(cx, node, pods) }
    }

    /// Adds the timers to the node's item: as spans for the layout, and as facts.
    pub fn add_to(&self, item: &mut Item, now: Instant) {
        let mut add = |name: &str, timer: Timer, word: String| {
            item.facts.push(fact(name, word.as_str()));
            let to = Some(micros(timer.to));
            item.spans.push(TimeRange {
                from: micros(timer.from),
                to,
                mark: StatusIcon::Pending,
                word,
            });
        };

        if let Some(timer) = self.not_ready {
            let text = match timer.left(now) {
                Some(left) => t!("lost-node-not-ready-in", time = spoken(left)),
                None => t!("lost-node-not-ready-after", time = timer.length()),
            };
            add("node-monitor-grace-period", timer, text);
        }
        if let Some(timer) = self.eviction {
            let text = match timer.left(now) {
                Some(left) => t!("lost-node-evicted-in", time = spoken(left)),
                None => t!("lost-node-evicted-after", time = timer.length()),
            };
            add("tolerationSeconds", timer, text);
        }
    }
}

fn not_ready_timer(cx: &DiagramContext<'_>, node: &Node) -> Option<Timer> {
    let ready = node.ready_condition()?;
    let reported = ready.last_heartbeat_time.map(|time| time.instant());
    let from = cx.facts.lease_renewed(&node.metadata.name).max(reported)?;
    let due = from + MONITOR_GRACE;

    match ready.status.as_str() {
        "True" if cx.now < due => Some(Timer { from, to: due }),
        "Unknown" if cx.now >= due => {
            Some(Timer { from, to: ready.last_transition_time?.instant().max(due) })
        }
        _ => None,
    }
}

fn eviction_timer(
    cx: &DiagramContext<'_>,
    node: &Node,
    pods: &mut dyn Iterator<Item = &Key>,
) -> Option<Timer> {
    let taints = &node.spec.taints;
    let mut evicting = taints.iter().filter(|taint| taint.effect == "NoExecute");
    let from = evicting.find_map(|taint| taint.time_added)?.instant();

    let deadlines = pods.filter_map(|key| {
        let pod = cx.world.get::<Pod>(key)?;
        let to = match stay(taints, &pod.spec.tolerations) {
            Stay::Forever => return None,
            Stay::For(span) => from + span,
            Stay::No => from,
        };
        let is_deleted = pod.metadata.deletion_timestamp.is_some();
        let is_evicted =
            pod.status.conditions.iter().any(|it| it.reason == "DeletionByTaintManager");
        (is_evicted || !is_deleted).then_some((is_evicted, to))
    });
    deadlines.min().map(|(_, to)| Timer { from, to })
}
