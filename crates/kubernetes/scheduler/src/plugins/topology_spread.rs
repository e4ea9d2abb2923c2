//! PodTopologySpread: spreads Pods evenly over zones, nodes or other domains.
//!
//! Pods without constraints get the system defaults, which are soft: a maxSkew of 3 over hostnames
//! and 5 over zones.
//!
//! Upstream: `pkg/scheduler/framework/plugins/podtopologyspread/filtering.go` and
//! `pkg/scheduler/framework/plugins/podtopologyspread/scoring.go`.

use std::sync::Arc;

use api::Map;
use api::core::v1::TopologySpreadConstraint;
use api::node_fit::tolerates;
use api::selector::{Operator, Requirement, Selector};
use base::{HashMap, Str, lit};

use super::{Incoming, Plugin, Prepared, SCORE_MAX, Scope, State, Verdict, node};
use crate::cache::{Cache, ClassId, Move, NodeId};
use crate::plugins::node_affinity;
use crate::topology::Tally;

/// The PodTopologySpread plugin.
pub struct PodTopologySpread {
    /// The constraints for Pods that have none. They select the Pods of the same Services and
    /// controller.
    pub defaults: Vec<DefaultConstraint>,
    /// Whether the defaults were configured explicitly. If so, nodes need all the topology labels,
    /// as with a Pod's own constraints. The system defaults also score nodes without a zone.
    pub strict: bool,
}

/// A default topology spread constraint.
pub struct DefaultConstraint {
    /// The node label that defines the domains.
    pub topology_key: Str,
    /// The maximum difference in Pod count between domains.
    pub max_skew: i64,
    /// Whether the constraint is `DoNotSchedule`.
    pub hard: bool,
}

impl Default for PodTopologySpread {
    /// The system defaults.
    fn default() -> PodTopologySpread {
        let soft =
            |topology_key, max_skew| DefaultConstraint { topology_key, max_skew, hard: false };
        PodTopologySpread {
            defaults: vec![
                soft(lit!("kubernetes.io/hostname"), 3),
                soft(lit!("topology.kubernetes.io/zone"), 5),
            ],
            strict: false,
        }
    }
}

/// The reason for a node that would violate maxSkew.
pub const REASON: &str = "node(s) didn't match pod topology spread constraints";
/// The reason for a node without the topology label.
pub const REASON_NO_LABEL: &str =
    "node(s) didn't match pod topology spread constraints (missing required label)";

const HOSTNAME: &str = "kubernetes.io/hostname";

/// A compiled constraint.
#[derive(Clone, Debug)]
struct Constraint {
    max_skew: i64,
    topology_key: Str,
    selector: Selector,
    min_domains: i64,
    honor_affinity: bool,
    honor_taints: bool,
}

/// A constraint and the Pods that it counts.
#[derive(Clone, Debug)]
struct Counter {
    constraint: Constraint,
    /// The matching Pods on eligible nodes, by domain.
    tally: Tally,
    /// Which nodes are eligible under the constraint's node affinity and taint policies.
    counted: Vec<bool>,
    /// Which domains have an eligible node, and how many do.
    present: Vec<bool>,
    present_count: usize,
    /// The matching Pods on each node, kept only if scoring needs them.
    per_node: Vec<i64>,
    /// 1 if the incoming Pod matches the selector, and otherwise 0.
    self_match: i64,
    /// The minimum count across domains, used in filtering.
    least: i64,
    /// The weight of each matching Pod, used in scoring.
    weight: f64,
}

/// The spread counts for a class of incoming Pods, updated incrementally between cycles.
#[derive(Clone, Debug)]
pub struct SpreadState {
    topology: u64,
    seen: u64,
    source: Option<Arc<Selector>>,
    namespace: Str,
    hard: Vec<Counter>,
    soft: Vec<Counter>,
    /// The soft constraints are the system's defaults, for which nodes need not have all labels.
    lenient: bool,
    /// For each class, a bitmask of the counters that match it, with hard constraints first.
    counters_by_class: HashMap<ClassId, u64>,
    /// Nodes that lack a label of the soft constraints and score nothing.
    ignored: Vec<bool>,
}

impl Plugin for PodTopologySpread {
    fn name(&self) -> &'static str {
        "PodTopologySpread"
    }

    fn scope(&self) -> Scope {
        Scope::Cluster
    }

    fn pre_filter(&self, pod: &Incoming, cache: &Cache, state: &mut State) -> Prepared {
        if !self.update(pod, cache, state) {
            return Prepared::Skip;
        }
        let Some(spread) = &mut state.spread else { return Prepared::Skip };
        if spread.hard.is_empty() {
            return Prepared::Skip;
        }
        spread.find_least();
        Prepared::Run
    }

    fn filter(&self, _: &Incoming, _: &Cache, id: NodeId, state: &State) -> Verdict {
        let Some(spread) = &state.spread else { return Verdict::Pass };
        for counter in &spread.hard {
            let Some(domain_count) = counter.tally.at(id) else {
                return Verdict::unresolvable(REASON_NO_LABEL);
            };

            // The skew is how far this domain would be ahead of the emptiest one, with the Pod
            // added.
            if domain_count + counter.self_match - counter.least > counter.constraint.max_skew {
                return Verdict::unschedulable(REASON);
            }
        }
        Verdict::Pass
    }

    fn pre_score(
        &self,
        pod: &Incoming,
        cache: &Cache,
        nodes: &[NodeId],
        state: &mut State,
    ) -> bool {
        if !self.update(pod, cache, state) {
            return false;
        }
        let Some(spread) = &mut state.spread else { return false };
        if spread.soft.is_empty() {
            return false;
        }
        spread.weigh(nodes);
        true
    }

    #[inline]
    fn score(&self, _: &Incoming, _: &Cache, id: NodeId, state: &State) -> i64 {
        let Some(spread) = &state.spread else { return 0 };
        if spread.ignored.get(id as usize) == Some(&true) {
            return 0;
        }

        let mut score = 0.0;
        for counter in &spread.soft {
            let Some(count) = counter.tally.at(id) else { continue };
            let count = if counter.per_node.is_empty() {
                count
            } else {
                counter.per_node.get(id as usize).copied().unwrap_or(0)
            };
            score += count as f64 * counter.weight + (counter.constraint.max_skew - 1) as f64;
        }
        // Rounds to the nearest integer, without the library call that `round` makes.
        (score + 0.5_f64.copysign(score)) as i64
    }

    fn normalize(&self, nodes: &[NodeId], scores: &mut [i64], state: &State) {
        let Some(spread) = &state.spread else { return };
        let ignored = |id: &NodeId| spread.ignored.get(*id as usize) == Some(&true);

        let mut lowest = i64::MAX;
        let mut highest = i64::MIN;
        for (_, score) in nodes.iter().zip(scores.iter()).filter(|(id, _)| !ignored(id)) {
            lowest = lowest.min(*score);
            highest = highest.max(*score);
        }
        if lowest > highest {
            // Every node is ignored.
            return scores.fill(0);
        }

        // A raw score grows with the matching Pods, so the lowest one is the best.
        let scaled = |score: i64| match highest {
            0 => SCORE_MAX,
            _ => SCORE_MAX * (highest + lowest - score) / highest,
        };

        // Most nodes have the lowest score, and a division for each of them is slow.
        let best = scaled(lowest);
        for (id, score) in nodes.iter().zip(scores.iter_mut()) {
            *score = match *score {
                _ if ignored(id) => 0,
                score if score == lowest => best,
                score => scaled(score),
            };
        }
    }
}

impl PodTopologySpread {
    /// Brings the state of a class up to date; false if there is nothing to count.
    fn update(&self, pod: &Incoming, cache: &Cache, state: &mut State) -> bool {
        let declared = &pod.needs.spec.topology_spread_constraints;
        if declared.is_empty() && (pod.spread.is_none() || self.defaults.is_empty()) {
            state.spread = None;
            return false;
        }

        let is_current = state.spread.as_mut().is_some_and(|spread| {
            spread.topology == cache.topology && spread.source == pod.spread && spread.follow(cache)
        });
        if !is_current {
            state.spread = Some(self.count(pod, cache));
        }
        true
    }

    fn count(&self, pod: &Incoming, cache: &Cache) -> SpreadState {
        let declared = &pod.needs.spec.topology_spread_constraints;
        let hard = self.constraints(pod, true);
        let soft = self.constraints(pod, false);
        let lenient = declared.is_empty() && !self.strict;

        let mut state = SpreadState {
            topology: cache.topology,
            seen: cache.moves_end(),
            source: pod.spread.clone(),
            namespace: pod.namespace().clone(),
            hard: counters(hard, pod, cache, true, false),
            soft: counters(soft, pod, cache, !lenient, true),
            lenient,
            counters_by_class: HashMap::default(),
            ignored: Vec::new(),
        };

        // Terminating Pods don't count toward the skew.
        for (id, class) in cache.classes.iter().enumerate() {
            if class.on_node.is_empty() {
                continue;
            }
            let mask = state.matching_counters(cache, id as ClassId);
            for (node, (_, live)) in &class.on_node {
                state.add(mask, *node, i64::from(*live));
            }
        }
        state
    }

    /// Returns the Pod's hard or soft constraints, or the defaults if it declares none at all.
    fn constraints(&self, pod: &Incoming, hard: bool) -> Vec<Constraint> {
        let declared = &pod.needs.spec.topology_spread_constraints;
        if declared.is_empty()
            && let Some(selector) = &pod.spread
        {
            let defaults = self.defaults.iter().filter(|default| default.hard == hard);
            return defaults
                .map(|default| Constraint {
                    max_skew: default.max_skew,
                    topology_key: default.topology_key.clone(),
                    selector: (**selector).clone(),
                    min_domains: 1,
                    honor_affinity: true,
                    honor_taints: false,
                })
                .collect();
        }

        let action = if hard { "DoNotSchedule" } else { "ScheduleAnyway" };
        declared
            .iter()
            .filter(|constraint| constraint.when_unsatisfiable == action)
            .map(|constraint| Constraint::of(constraint, pod.labels()))
            .collect()
    }
}

fn counters(
    constraints: Vec<Constraint>,
    pod: &Incoming,
    cache: &Cache,
    all_labels: bool,
    for_scores: bool,
) -> Vec<Counter> {
    let domains: Vec<_> =
        constraints.iter().map(|constraint| cache.domains_of(&constraint.topology_key)).collect();
    let has_labels =
        |id: NodeId| !all_labels || domains.iter().all(|topology| topology.of(id).is_some());

    let mut counters = Vec::with_capacity(constraints.len());
    for (constraint, domains) in constraints.into_iter().zip(&domains) {
        let mut counted = vec![false; cache.nodes.len()];
        let mut present = vec![false; domains.count];
        for id in &cache.order {
            if has_labels(*id) && constraint.counts(pod, cache, *id) {
                counted[*id as usize] = true;
                if let Some(domain) = domains.of(*id) {
                    present[domain] = true;
                }
            }
        }

        let per_node = for_scores && constraint.topology_key == HOSTNAME;
        counters.push(Counter {
            self_match: i64::from(constraint.selector.matches(|key| pod.labels().text(key))),
            tally: Tally::new(domains.clone()),
            counted,
            present_count: present.iter().filter(|is_present| **is_present).count(),
            present,
            per_node: if per_node { vec![0; cache.nodes.len()] } else { Vec::new() },
            least: 0,
            weight: 0.0,
            constraint,
        });
    }
    counters
}

impl Constraint {
    fn of(constraint: &TopologySpreadConstraint, labels: &Map<Str>) -> Constraint {
        let mut selector =
            constraint.label_selector.as_deref().map_or_else(Selector::nothing, |s| {
                Selector::of(s).unwrap_or_else(|_| Selector::nothing())
            });

        for key in &constraint.match_label_keys {
            if let Some(value) = labels.get(key)
                && let Ok(requirement) =
                    Requirement::new(key.clone(), Operator::In, vec![value.clone()])
            {
                selector = selector.and(requirement);
            }
        }

        Constraint {
            max_skew: i64::from(constraint.max_skew),
            topology_key: constraint.topology_key.clone(),
            selector,
            min_domains: constraint.min_domains.map_or(1, i64::from),
            honor_affinity: constraint.node_affinity_policy.as_deref() != Some("Ignore"),
            honor_taints: constraint.node_taints_policy.as_deref() == Some("Honor"),
        }
    }

    /// Whether a node is eligible under the node affinity and taint policies.
    fn counts(&self, pod: &Incoming, cache: &Cache, id: NodeId) -> bool {
        let info = node(cache, id);
        let Some(object) = &info.node else { return false };
        if self.honor_affinity
            && !node_affinity::required(&pod.needs, &object.metadata.labels, &info.name)
        {
            return false;
        }

        let tolerated = || {
            object.spec.taints.iter().all(|taint| {
                !matches!(taint.effect.as_str(), "NoSchedule" | "NoExecute")
                    || pod.needs.tolerations().iter().any(|toleration| tolerates(toleration, taint))
            })
        };
        !self.honor_taints || tolerated()
    }
}

impl SpreadState {
    /// Applies the moves since the last call. Returns `false` if they are no longer available.
    pub fn follow(&mut self, cache: &Cache) -> bool {
        let Some(moves) = cache.moves_since(self.seen) else { return false };
        for Move { class, node, live, .. } in moves {
            if *live != 0 {
                let mask = self.matching_counters(cache, *class);
                self.add(mask, *node, *live);
            }
        }
        self.seen = cache.moves_end();
        self.find_least();
        true
    }

    /// Returns the bitmask of the counters whose selector matches a class.
    fn matching_counters(&mut self, cache: &Cache, id: ClassId) -> u64 {
        if let Some(mask) = self.counters_by_class.get(&id) {
            return *mask;
        }

        let class = &cache.classes[id as usize];
        let mut mask = 0;
        if class.namespace == self.namespace {
            for (bit, counter) in self.hard.iter().chain(&self.soft).enumerate().take(64) {
                if counter.constraint.selector.matches(|key| class.labels.text(key)) {
                    mask |= 1 << bit;
                }
            }
        }
        self.counters_by_class.insert(id, mask);
        mask
    }

    fn add(&mut self, mask: u64, node: NodeId, by: i64) {
        if mask == 0 {
            return;
        }
        for (bit, counter) in self.hard.iter_mut().chain(&mut self.soft).enumerate().take(64) {
            if mask & (1 << bit) == 0 {
                continue;
            }
            if counter.counted.get(node as usize) == Some(&true) {
                counter.tally.add(node, by);
            }
            if let Some(count) = counter.per_node.get_mut(node as usize) {
                *count += by;
            }
        }
    }

    /// Computes each hard constraint's minimum count, which is zero with fewer than `minDomains`
    /// domains.
    fn find_least(&mut self) {
        for counter in &mut self.hard {
            let counts = counter.tally.counts.iter().zip(&counter.present);
            let least = counts.filter(|(_, present)| **present).map(|(count, _)| *count).min();
            let too_few_domains = (counter.present_count as i64) < counter.constraint.min_domains;
            counter.least = if too_few_domains { 0 } else { least.unwrap_or(i64::from(i32::MAX)) };
        }
    }

    /// Computes each soft constraint's weight, which grows with the number of domains among the
    /// feasible nodes.
    fn weigh(&mut self, nodes: &[NodeId]) {
        self.ignored.clear();
        let mut ignored_count = 0;
        if !self.lenient {
            for id in nodes {
                if self.soft.iter().any(|counter| counter.tally.domains.of(*id).is_none()) {
                    self.ignored.resize(self.ignored.len().max(*id as usize + 1), false);
                    self.ignored[*id as usize] = true;
                    ignored_count += 1;
                }
            }
        }

        for counter in &mut self.soft {
            let domains = &counter.tally.domains;
            let size = if counter.constraint.topology_key == HOSTNAME {
                nodes.len() - ignored_count
            } else {
                // Nodes without the label share one domain.
                let mut seen = vec![false; domains.count + 1];
                for id in nodes {
                    if self.ignored.get(*id as usize) != Some(&true) {
                        seen[domains.of(*id).unwrap_or(domains.count)] = true;
                    }
                }
                seen.iter().filter(|seen| **seen).count()
            };
            counter.weight = (size as f64 + 2.0).ln();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::PodTopologySpread;
    use crate::plugins::Incoming;
    use crate::testing::{cluster, pod, scores, scores_for, verdicts};
    use api::selector::Selector;
    use std::sync::Arc;

    const NODES: [&str; 4] = ["a zone=x", "b zone=x", "c zone=y", "d"];

    fn constraint(key: &str, skew: i32, when: &str, more: &str) -> String {
        format!(
            r#"{{"maxSkew":{skew},"topologyKey":"{key}","whenUnsatisfiable":"{when}",
               "labelSelector":{{"matchLabels":{{"app":"w"}}}}{more}}}"#
        )
    }

    fn spreading(list: &[String]) -> String {
        format!(r#"p app=w | {{"topologySpreadConstraints":[{}]}}"#, list.join(","))
    }

    fn check(pods: &[&str], constraints: &[String], expect: &str) {
        let got = verdicts("PodTopologySpread", &NODES, pods, &spreading(constraints));
        let short = got
            .replace("node(s) didn't match pod topology spread constraints", "uneven")
            .replace("uneven (missing required label)!", "unlabelled");
        assert_eq!(short, expect);
    }

    fn by_zone(skew: i32, more: &str) -> String {
        constraint("topology.kubernetes.io/zone", skew, "DoNotSchedule", more)
    }

    #[test]
    fn enforces_max_skew() {
        check(&["1 on=a app=w"], &[by_zone(1, "")], "a:uneven b:uneven c:ok d:unlabelled");
        check(&["1 on=a app=w"], &[by_zone(2, "")], "a:ok b:ok c:ok d:unlabelled");
    }

    #[test]
    fn other_pods_and_other_namespaces_do_not_count() {
        let pods = ["1 on=a app=v", "2 on=a app=w ns=other"];
        check(&pods, &[by_zone(1, "")], "a:ok b:ok c:ok d:unlabelled");
    }

    #[test]
    fn minimum_is_zero_below_min_domains() {
        let pods = ["1 on=a app=w", "2 on=c app=w"];
        check(&pods, &[by_zone(1, "")], "a:ok b:ok c:ok d:unlabelled");
        let three = [by_zone(1, r#","minDomains":3"#)];
        check(&pods, &three, "a:uneven b:uneven c:uneven d:unlabelled");
    }

    #[test]
    fn every_constraint_must_hold() {
        let both = [by_zone(1, ""), constraint("kubernetes.io/hostname", 1, "DoNotSchedule", "")];
        let pods = ["1 on=a app=w", "2 on=c app=w"];
        check(&pods, &both, "a:uneven b:ok c:uneven d:unlabelled");
    }

    #[test]
    fn match_label_keys_use_incoming_pods_values() {
        let pods = ["1 on=a app=w rev=1"];
        let text = spreading(&[by_zone(1, r#","matchLabelKeys":["rev"]"#)]);
        let got = verdicts(
            "PodTopologySpread",
            &NODES[..3],
            &pods,
            &text.replace("p app", "p rev=2 app"),
        );
        assert_eq!(got, "a:ok b:ok c:ok");
    }

    /// Checks a Pod that selects zone `x` or `y`, where zone `z` isn't selected and node `t` is
    /// tainted.
    fn check_policies(more: &str, expect: &str) {
        let nodes = [
            "a zone=x pool=in",
            "b zone=y pool=in",
            "o zone=z",
            "t zone=t pool=in taint=k:NoSchedule",
        ];
        let pods = ["1 on=a app=w", "2 on=b app=w"];
        let text = format!(
            r#"p app=w | {{"nodeSelector":{{"pool":"in"}},"topologySpreadConstraints":[{}]}}"#,
            by_zone(1, more)
        );
        let got = verdicts("PodTopologySpread", &nodes, &pods, &text);
        let short = got.replace("node(s) didn't match pod topology spread constraints", "uneven");
        assert_eq!(short, expect, "{more}");
    }

    #[test]
    fn inclusion_policies_select_eligible_nodes() {
        // The tainted node's zone counts as empty unless taints are honored. An unselected zone
        // counts only if the node selector is ignored.
        check_policies("", "a:uneven b:uneven o:ok t:ok");
        check_policies(r#","nodeTaintsPolicy":"Honor""#, "a:ok b:ok o:ok t:ok");
        let all = r#","nodeTaintsPolicy":"Honor","nodeAffinityPolicy":"Ignore""#;
        check_policies(all, "a:uneven b:uneven o:ok t:ok");
    }

    #[test]
    fn soft_constraints_filter_nothing_and_score_the_emptier_zone_higher() {
        let soft = [constraint("topology.kubernetes.io/zone", 1, "ScheduleAnyway", "")];
        let pods = ["1 on=a app=w", "2 on=b app=w"];
        check(&pods, &soft, "a:ok b:ok c:ok d:ok");
        let got = scores("PodTopologySpread", &NODES[..3], &pods, &spreading(&soft));
        assert_eq!(got, "a:0 b:0 c:100");
    }

    #[test]
    fn nodes_without_the_label_score_nothing() {
        let soft = [constraint("topology.kubernetes.io/zone", 1, "ScheduleAnyway", "")];
        let got = scores("PodTopologySpread", &NODES, &["1 on=a app=w"], &spreading(&soft));
        assert!(got.ends_with("d:0"), "{got}");
    }

    fn defaults(selector: Option<&str>) -> String {
        let mut cache = cluster(&NODES, &["1 on=a app=w"]);
        let spread = selector.map(|text| Arc::new(Selector::parse(text).expect("a selector")));
        let incoming = Incoming::new(&mut cache, &Arc::new(pod("p app=w")), spread);
        scores_for(&PodTopologySpread::default(), &cache, &incoming)
    }

    /// Raw: 9 for `a` (a Pod on itself, one in its zone), 8 for `b`, 6 for `c`, 2 for `d`, which
    /// has no zone.
    #[test]
    fn pods_of_a_service_are_spread_by_default() {
        assert_eq!(defaults(Some("app=w")), "a:22 b:33 c:55 d:100");
    }

    /// Only the hostname constraint has an effect.
    #[test]
    fn nodes_without_zones_are_spread_over_by_default() {
        let pods = ["1 on=a app=w", "2 on=a app=w", "3 on=b app=w", "4 on=d app=w"];
        let mut cache = cluster(&["a", "b", "c", "d"], &pods);
        let spread = Some(Arc::new(Selector::parse("app=w").expect("a selector")));
        let incoming = Incoming::new(&mut cache, &Arc::new(pod("p app=w")), spread);
        let got = scores_for(&PodTopologySpread::default(), &cache, &incoming);
        assert_eq!(got, "a:33 b:66 c:100 d:66");
    }

    /// With configured defaults, a node without a zone scores zero, and a hard constraint rejects
    /// Pods.
    #[test]
    fn configured_defaults_act_like_pod_constraints() {
        use crate::plugins::State;
        use crate::profile::configured;
        let plugin = |when: &str| {
            let args = format!(
                r#"{{"defaultingType":"List","defaultConstraints":[
                {{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"{when}"}}]}}"#
            );
            let args = api::Json::parse(args.as_bytes()).expect("JSON");
            configured("PodTopologySpread", &args).expect("valid input").expect("a plugin")
        };
        let mut cache = cluster(&NODES, &["1 on=a app=w"]);
        let spread = Some(Arc::new(Selector::parse("app=w").expect("a selector")));
        let incoming = Incoming::new(&mut cache, &Arc::new(pod("p app=w")), spread);
        assert_eq!(scores_for(&*plugin("ScheduleAnyway"), &cache, &incoming), "a:0 b:0 c:100 d:0");
        let (hard, mut state) = (plugin("DoNotSchedule"), State::default());
        hard.pre_filter(&incoming, &cache, &mut state);
        let id = |name: &str| cache.by_name[name];
        let passes = |name| hard.filter(&incoming, &cache, id(name), &state).reasons().is_empty();
        assert_eq!(["a", "b", "c", "d"].map(passes), [false, false, true, false]);
    }

    #[test]
    fn standalone_pods_get_no_default_spread() {
        assert_eq!(defaults(None), "");
    }
}
