//! The lanes of a scheduling cycle: which nodes are drawn, their filter columns and their scores.

use std::cmp::Reverse;

use base::BTreeMap;
use cluster::Cluster;
use cluster::decisions::{EvaluatedNode, Reason, SchedulingCycle};
use i18n::t;
use protocol::model::inside::scheduler::{Lane, NODES, Part, Score, Scorer, Verdict};
use protocol::{Item, Kind, Model, State, StatusIcon};

use super::requests::Requests;
use crate::diagrams::node_resources::{gib_of, short_cores};
use crate::item::{fact, plain, state};

/// The number of lanes that fit in the smallest pane.
const LANES_MAX: usize = 6;
/// The number of feasible nodes that are drawn if not all nodes fit.
const BEST_MAX: usize = 3;
const RESOURCES_FIT: &str = "NodeResourcesFit";
const BALANCED_ALLOCATION: &str = "NodeResourcesBalancedAllocation";

/// What is drawn of a cycle's nodes.
pub struct Lanes<'a> {
    /// The number of nodes that passed every filter.
    pub feasible: usize,
    cycle: &'a SchedulingCycle,
    /// The cluster whose requests the bars show, instead of those in the cycle.
    present: Option<&'a Cluster>,
    /// The nodes of each lane. Only rejected nodes share one.
    groups: Vec<Vec<&'a EvaluatedNode>>,
    /// The filter plugins that have a column of their own.
    columns: Vec<&'static str>,
    /// The resource that the bars show.
    resource: &'a str,
    /// The score plugins of each segment of a bar.
    segments: Vec<Segment>,
}

/// A part of a score bar.
struct Segment {
    plugins: Vec<&'static str>,
    /// Whether its score is the same in every lane.
    is_equal: bool,
}

/// Says how many of the cluster's nodes a cycle evaluated.
pub fn evaluated(cycle: &SchedulingCycle) -> String {
    t!("scheduler-view-evaluated", evaluated = cycle.nodes.len(), total = cycle.nodes_total)
}

impl<'a> Lanes<'a> {
    /// Chooses the lanes and columns.
    pub fn of(cycle: &'a SchedulingCycle, present: Option<&'a Cluster>) -> Lanes<'a> {
        let groups = groups(cycle);
        let rejections = || groups.iter().filter_map(|group| group[0].report.rejected.as_ref());

        let matters = |plugin: &&str| {
            *plugin == RESOURCES_FIT || rejections().any(|(rejecting, _)| rejecting == plugin)
        };
        let columns = cycle.filters.iter().copied().filter(matters).collect();

        let lacking =
            rejections().flat_map(|(_, reasons)| reasons).find_map(Reason::lacking_resource);
        let asks_only_memory = cycle.requests.cpu == 0 && cycle.requests.memory > 0;
        let resource = lacking.unwrap_or(if asks_only_memory { "memory" } else { "cpu" });

        let feasible = cycle.nodes.iter().filter(|node| node.report.rejected.is_none()).count();
        let segments = segments(&groups);
        Lanes { feasible, cycle, present, groups, columns, resource, segments }
    }

    /// Returns the caption above the nodes.
    pub fn caption(&self) -> String {
        let Some(first) = self.groups.first() else { return evaluated(self.cycle) };
        if self.groups.len() < self.cycle.nodes_total {
            return evaluated(self.cycle);
        }

        let resource = resource_name(self.resource);
        let allocatable = first[0].allocatable.get(self.resource);
        let mut nodes = self.cycle.nodes.iter();
        if self.present.is_some() {
            t!("scheduler-view-requested-now", resource)
        } else if nodes.all(|node| node.allocatable.get(self.resource) == allocatable) {
            t!("scheduler-view-requested-of", resource, all = amount(self.resource, allocatable))
        } else {
            t!("scheduler-view-requested", resource)
        }
    }

    /// Returns the Pod's request of the resource that the bars show.
    pub fn request(&self) -> String {
        self.request_of(self.resource)
    }

    /// Returns the Pod's request of a second resource, or nothing.
    pub fn other_request(&self) -> String {
        let other = if self.resource == "cpu" { "memory" } else { "cpu" };
        if self.cycle.requests.get(other) == 0 { String::new() } else { self.request_of(other) }
    }

    fn request_of(&self, resource: &str) -> String {
        format!(
            "{} {}",
            amount(resource, self.cycle.requests.get(resource)),
            resource_name(resource)
        )
    }

    /// Returns the captions of the filter columns. The plugins that passed every node share the
    /// last, which only feasible nodes reach.
    pub fn filter_captions(&self) -> Vec<String> {
        let mut captions: Vec<String> =
            self.columns.iter().map(|plugin| short_name(plugin).into()).collect();

        let count = self.cycle.filters.len() - self.columns.len();
        if count > 0 && self.feasible > 0 {
            captions.push(t!("scheduler-view-more-filters", count));
        }
        captions
    }

    /// Returns the legend of the score bars.
    pub fn scorers(&self) -> Vec<Scorer> {
        let scorer = |segment: &Segment| {
            let (name, short_name) = match segment.plugins[..] {
                [BALANCED_ALLOCATION] => {
                    ("BalancedAllocation".into(), t!("scheduler-view-balance"))
                }
                [RESOURCES_FIT] => (RESOURCES_FIT.into(), t!("scheduler-view-resource-fit")),
                [plugin] => (plugin.into(), short_name(plugin)),
                _ => (
                    t!("scheduler-view-equal-scores", count = segment.plugins.len()),
                    t!("scheduler-view-equal"),
                ),
            };
            Scorer { name, short_name: short_name.into(), is_equal: segment.is_equal }
        };
        self.segments.iter().map(scorer).collect()
    }

    /// Returns the lanes' items, from top to bottom.
    pub fn items(&self) -> Vec<Item> {
        let lanes = self.groups.iter().enumerate().map(|(index, group)| self.item(index, group));
        let lanes = lanes.chain(excluded_item(self.cycle)).zip(0..);
        lanes.map(|(item, rank)| Item { parent: Some(NODES.into()), rank, ..item }).collect()
    }

    fn item(&self, index: usize, group: &[&EvaluatedNode]) -> Item {
        let report = &group[0].report;
        let mut lane = Lane::default();
        let mut item = match group {
            [node] => {
                let requests = match self.present {
                    Some(cluster) => {
                        Requests::now(cluster, self.cycle, &report.node, self.resource)
                    }
                    None => Some(Requests::in_cycle(self.cycle, node, self.resource)),
                };
                lane.load = requests.as_ref().and_then(Requests::load);
                self.node_item(&report.node, requests)
            }
            _ => counted_item(&format!("rejected-{index}"), group.len()),
        };

        if let Some((plugin, _)) = &report.rejected {
            let column = self.columns.iter().position(|column| column == plugin);
            lane.verdict = column.map_or(Verdict::Excluded, |at| Verdict::Rejected(at as u8));
            self.add_rejection(&mut item, plugin, group);
        } else if self.cycle.chosen.as_ref() == Some(&report.node) {
            lane.verdict = Verdict::Chosen;
            item.state = state(StatusIcon::Ready, t!("scheduler-view-chosen"));
        } else {
            lane.verdict = Verdict::Feasible;
            item.state = state(StatusIcon::Plain, t!("scheduler-view-passed"));
        }

        if report.rejected.is_none() && self.feasible > 1 {
            lane.scores = self.segments.iter().map(|it| it.score(group[0])).collect();
            lane.total = Some(report.total as u32);
            for (plugin, _, score, weight) in &report.scores {
                item.facts.push(fact(plugin, format!("{score} × {weight}")));
            }
            item.facts.push(fact(t!("scheduler-view-fact-total"), report.total.to_string()));
        }
        Item { model: Model::Scheduler(Box::new(Part::Lane(lane))), ..item }
    }

    fn node_item(&self, name: &str, requests: Option<Requests>) -> Item {
        let caption = t!("scheduler-view-requested", resource = resource_name(self.resource));
        let share = requests.map(|requests| {
            let requested = amount(self.resource, requests.total);
            t!("scheduler-view-share", requested, all = amount(self.resource, requests.allocatable))
        });

        Item {
            spoken: format!("node {name}"),
            facts: share.map(|share| fact(&caption, share)).into_iter().collect(),
            ..plain(&format!("node/{name}"), Kind::Node, name)
        }
    }

    fn add_rejection(&self, item: &mut Item, plugin: &str, group: &[&EvaluatedNode]) {
        let mut reasons: Vec<&Reason> = group.iter().flat_map(|node| reasons_of(node)).collect();
        base::sort::naturally(&mut reasons);
        reasons.dedup();

        let note = match group {
            [node] => self.detail(node),
            _ => None,
        };
        let word = headline(&reasons);
        item.state = State { mark: StatusIcon::Failed, word, note: note.unwrap_or_default() };
        item.facts.push(fact(t!("scheduler-view-fact-plugin"), plugin));
        for reason in reasons {
            item.facts.push(fact(t!("scheduler-view-fact-reason"), reason.as_str()));
        }
    }

    /// Returns the victims on a rejected node, or the amounts of the resource that it lacks.
    fn detail(&self, node: &EvaluatedNode) -> Option<String> {
        if let Some((nominated, victims)) = &self.cycle.preemption
            && *nominated == node.report.node
        {
            let names: Vec<&str> = victims.iter().map(|victim| victim.name.as_str()).collect();
            return Some(t!("scheduler-view-victims", pods = names.join(", ")));
        }

        let resource = reasons_of(node).iter().find_map(Reason::lacking_resource)?;
        let needed = self.cycle.requests.get(resource);
        let left = (node.allocatable.get(resource) - node.requested.get(resource)).max(0);
        // The filter also counts the Pods that are nominated to the node, which the report lacks.
        (left < needed).then(|| {
            t!(
                "scheduler-view-needs",
                needed = amount(resource, needed),
                left = amount(resource, left)
            )
        })
    }
}

impl Segment {
    fn score(&self, node: &EvaluatedNode) -> Score {
        match self.plugins[..] {
            [plugin] => score_of(node, plugin),
            _ => {
                let scores = self.plugins.iter().map(|plugin| score_of(node, plugin));
                Score { value: scores.map(|it| it.value * it.weight).sum(), weight: 1 }
            }
        }
    }
}

fn score_of(node: &EvaluatedNode, plugin: &str) -> Score {
    let found = node.report.scores.iter().find(|(name, ..)| *name == plugin);
    found.map_or(Score::default(), |&(_, _, value, weight)| Score {
        value: value as u32,
        weight: weight as u32,
    })
}

/// Gives each node a lane if they fit. Otherwise the rejected nodes are counted by reason, and only
/// the best of the others are drawn.
fn groups(cycle: &SchedulingCycle) -> Vec<Vec<&EvaluatedNode>> {
    let capacity = LANES_MAX - usize::from(excluded_count(cycle) > 0);
    if cycle.nodes.len() <= capacity {
        let mut nodes: Vec<&EvaluatedNode> = cycle.nodes.iter().collect();
        base::sort::by_key(&mut nodes, |node| &node.report.node);
        return nodes.into_iter().map(|node| vec![node]).collect();
    }

    let (mut best, rejected): (Vec<_>, Vec<_>) =
        cycle.nodes.iter().partition(|node| node.report.rejected.is_none());
    base::sort::by_key(&mut best, |node| {
        (Reverse(node.report.total), cycle.chosen.as_ref() != Some(&node.report.node))
    });
    best.truncate(BEST_MAX);

    // The nominated node keeps its own lane, for its victims.
    let is_nominated = |node: &EvaluatedNode| {
        cycle.preemption.as_ref().is_some_and(|(nominated, _)| *nominated == node.report.node)
    };
    let by_reason = |node| (is_nominated(node), plugin_of(node), reasons_of(node));
    let mut groups = grouped(&rejected, by_reason);
    if groups.len() + best.len() > capacity {
        groups = grouped(&rejected, |node| (is_nominated(node), plugin_of(node)));
    }
    base::sort::by_key(&mut groups, |group| {
        cycle.filters.iter().position(|it| *it == plugin_of(group[0]))
    });

    best.truncate(capacity.saturating_sub(groups.len()).max(1));
    groups.extend(best.into_iter().rev().map(|node| vec![node]));
    groups
}

fn grouped<'a, K: Clone + Ord>(
    nodes: &[&'a EvaluatedNode],
    key: impl Fn(&'a EvaluatedNode) -> K,
) -> Vec<Vec<&'a EvaluatedNode>> {
    let mut groups: BTreeMap<K, Vec<&EvaluatedNode>> = BTreeMap::new();
    for node in nodes {
        groups.entry(key(node)).or_default().push(node);
    }
    groups.into_values().collect()
}

fn plugin_of(node: &EvaluatedNode) -> &'static str {
    node.report.rejected.as_ref().map_or("", |(plugin, _)| plugin)
}

fn reasons_of(node: &EvaluatedNode) -> &[Reason] {
    node.report.rejected.as_ref().map_or(&[], |(_, reasons)| reasons)
}

/// Returns the segments of the score bars: first all scores that are equal in the lanes, then each
/// other one, and those about resources last. A plugin that gave only zeros has none.
fn segments(groups: &[Vec<&EvaluatedNode>]) -> Vec<Segment> {
    let scored = || groups.iter().map(|group| group[0]).filter(|it| !it.report.scores.is_empty());
    let Some(first) = scored().next() else { return Vec::new() };

    let mut plugins: Vec<&str> = first.report.scores.iter().map(|(name, ..)| *name).collect();
    plugins.retain(|plugin| scored().any(|node| score_of(node, plugin).value > 0));
    base::sort::by_key(&mut plugins, |plugin| {
        (*plugin == RESOURCES_FIT, *plugin == BALANCED_ALLOCATION)
    });

    // The slider changes the scores about resources, so they stay visible even in a tie.
    let (equal, others): (Vec<&str>, Vec<&str>) = plugins.into_iter().partition(|plugin| {
        !matches!(*plugin, RESOURCES_FIT | BALANCED_ALLOCATION)
            && scored().all(|node| score_of(node, plugin) == score_of(first, plugin))
    });
    let equal = (!equal.is_empty()).then_some(Segment { plugins: equal, is_equal: true });
    let others = others.into_iter().map(|it| Segment { plugins: vec![it], is_equal: false });
    equal.into_iter().chain(others).collect()
}

/// Returns the number of nodes that PreFilter ruled out.
fn excluded_count(cycle: &SchedulingCycle) -> usize {
    let has_excluded = cycle.rejected.is_some() || !cycle.narrowed_by.is_empty();
    if has_excluded { cycle.nodes_total.saturating_sub(cycle.nodes.len()) } else { 0 }
}

fn excluded_item(cycle: &SchedulingCycle) -> Option<Item> {
    let count = excluded_count(cycle);
    if count == 0 {
        return None;
    }

    let mut item = counted_item("excluded", count);

    let (word, plugin) = match &cycle.rejected {
        Some((plugin, reasons)) => {
            let label = t!("scheduler-view-fact-reason");
            item.facts.extend(reasons.iter().map(|reason| fact(label, reason.as_str())));
            (headline(&reasons.iter().collect::<Vec<_>>()), (*plugin).to_owned())
        }
        None => (t!("scheduler-view-not-evaluated").into(), cycle.narrowed_by.join(", ")),
    };
    item.state = State { mark: StatusIcon::Failed, word, note: format!("PreFilter: {plugin}") };
    item.facts.push(fact(t!("scheduler-view-fact-plugin"), plugin));
    Some(Item { model: Model::Scheduler(Box::new(Part::Lane(Lane::default()))), ..item })
}

fn counted_item(name: &str, count: usize) -> Item {
    let label = t!("scheduler-view-node-count", count);
    plain(&format!("part/kube-scheduler#{name}"), Kind::Node, &label)
}

/// Shortens the scheduler's reasons, which stay in its own words: `Untolerated taint`.
fn headline(reasons: &[&Reason]) -> String {
    let lacking: Vec<&str> =
        reasons.iter().filter_map(|reason| reason.lacking_resource()).collect();
    if lacking.len() == reasons.len() {
        return format!("Insufficient {}", lacking.join(", "));
    }

    let shorten = |reason: &&Reason| {
        let rest = reason.as_str().strip_prefix("node(s) ").unwrap_or(reason.as_str());
        let rest = ["had ", "were "].iter().find_map(|it| rest.strip_prefix(it)).unwrap_or(rest);
        let mut text = rest.replace("(s)", "");
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        text
    };
    reasons.iter().map(shorten).collect::<Vec<_>>().join(", ")
}

fn short_name(plugin: &'static str) -> &'static str {
    match plugin {
        "TaintToleration" => t!("scheduler-view-taints"),
        RESOURCES_FIT => t!("scheduler-view-resources"),
        "NodeUnschedulable" => t!("scheduler-view-cordon"),
        "NodeAffinity" => t!("scheduler-view-node-affinity"),
        "InterPodAffinity" => t!("scheduler-view-pod-affinity"),
        "PodTopologySpread" => t!("scheduler-view-spread"),
        "NodePorts" => t!("scheduler-view-ports"),
        "VolumeBinding" => t!("scheduler-view-volumes"),
        "ImageLocality" => t!("scheduler-view-images"),
        _ => plugin,
    }
}

fn resource_name(resource: &str) -> &str {
    match resource {
        "cpu" => "CPU",
        "memory" => t!("scheduler-view-memory"),
        _ => resource,
    }
}

fn amount(resource: &str, amount: i64) -> String {
    let amount = amount.max(0) as u64;
    match resource {
        "cpu" if (1..10).contains(&amount) => format!("{amount}m"),
        "cpu" => short_cores(amount),
        "memory" | "ephemeral-storage" => gib_of(amount),
        _ if resource.starts_with("hugepages-") => gib_of(amount),
        _ => amount.to_string(),
    }
}
