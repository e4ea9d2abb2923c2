//! The InterPodAffinity plugin: Pod affinity and anti-affinity.
//!
//! Upstream: `pkg/scheduler/framework/plugins/interpodaffinity/filtering.go` and
//! `pkg/scheduler/framework/plugins/interpodaffinity/scoring.go`.

use base::{HashMap, Str};

use super::{Incoming, Plugin, Prepared, SCORE_MAX, Scope, State, Verdict};
use crate::cache::{Cache, ClassId, Move, NodeId};
use crate::needs::Terms;
use crate::topology::Tally;

/// The InterPodAffinity plugin.
pub struct InterPodAffinity {
    /// How much a required affinity of an existing Pod counts in scoring.
    pub hard_weight: i64,
}

impl Default for InterPodAffinity {
    fn default() -> InterPodAffinity {
        InterPodAffinity { hard_weight: 1 }
    }
}

/// The reason when an existing Pod's anti-affinity excludes the incoming Pod.
pub const REASON_EXISTING: &str = "node(s) didn't satisfy existing pods anti-affinity rules";
/// The reason when the incoming Pod's affinity isn't satisfied.
pub const REASON_AFFINITY: &str = "node(s) didn't match pod affinity rules";
/// The reason when the incoming Pod's anti-affinity isn't satisfied.
pub const REASON_ANTI: &str = "node(s) didn't match pod anti-affinity rules";

/// The affinity counts for a class of incoming Pods, updated incrementally between cycles.
#[derive(Clone, Debug)]
pub struct AffinityState {
    topology: u64,
    seen: u64,
    hard_weight: i64,
    namespace: Str,
    class: ClassId,
    terms: std::sync::Arc<Terms>,
    /// For each required affinity term, the Pods that match all such terms.
    affinity: Vec<Tally>,
    /// For each required anti-affinity term, the Pods that match it.
    anti: Vec<Tally>,
    /// For each topology key, the Pods whose anti-affinity matches the incoming Pod.
    existing: Vec<Tally>,
    /// For each topology key, the score of each domain.
    domain_scores: Vec<Tally>,
    /// The cluster-wide number of Pods that match the affinity terms.
    matching_pods: i64,
    /// Whether the incoming Pod matches its own affinity terms.
    self_affine: bool,
    /// Each class's contribution to the counts.
    relations: HashMap<ClassId, Relation>,
}

/// How the Pods of one class contribute to the counts.
#[derive(Clone, Debug, Default)]
struct Relation {
    matches_affinity: bool,
    avoided: Vec<usize>,
    avoids: Vec<usize>,
    domain_scores: Vec<(usize, i64)>,
}

impl AffinityState {
    fn new(pod: &Incoming, cache: &Cache, hard_weight: i64) -> AffinityState {
        let tallies = |terms: &[crate::needs::Term]| -> Vec<Tally> {
            terms.iter().map(|term| Tally::new(cache.domains_of(&term.topology_key))).collect()
        };
        let namespace = pod.namespace().clone();
        let namespace_labels = cache.namespaces.get(&namespace);
        let self_affine = pod
            .terms
            .affinity
            .iter()
            .all(|term| term.matches(&namespace, &namespace, namespace_labels, pod.labels()));

        let mut state = AffinityState {
            topology: cache.topology,
            seen: cache.moves_end(),
            hard_weight,
            namespace,
            class: pod.class,
            affinity: tallies(&pod.terms.affinity),
            anti: tallies(&pod.terms.anti_affinity),
            terms: pod.terms.clone(),
            existing: Vec::new(),
            domain_scores: Vec::new(),
            matching_pods: 0,
            self_affine,
            relations: HashMap::default(),
        };

        // Even a Pod without terms is subject to the terms of existing Pods.
        let has_terms = !state.terms.is_empty();
        for (id, class) in cache.classes.iter().enumerate() {
            if class.on_node.is_empty() || !(has_terms || class.needs.has_pod_affinity()) {
                continue;
            }
            let relation = state.relation(cache, id as ClassId);
            for (node, (all, _)) in &class.on_node {
                state.add(&relation, *node, i64::from(*all));
            }
            state.relations.insert(id as ClassId, relation);
        }
        state
    }

    /// Matches a class against the incoming Pod's terms, and vice versa.
    fn relation(&mut self, cache: &Cache, id: ClassId) -> Relation {
        let class = &cache.classes[id as usize];
        let incoming_class = &cache.classes[self.class as usize];
        let class_namespace_labels = cache.namespaces.get(&class.namespace);
        let incoming_namespace_labels = cache.namespaces.get(&self.namespace);
        let terms = self.terms.clone();

        let selects_class = |term: &crate::needs::Term| {
            term.matches(&self.namespace, &class.namespace, class_namespace_labels, &class.labels)
        };
        let selects_incoming = |term: &&crate::needs::Term| {
            term.matches(
                &class.namespace,
                &self.namespace,
                incoming_namespace_labels,
                &incoming_class.labels,
            )
        };

        let matches_affinity =
            !terms.affinity.is_empty() && terms.affinity.iter().all(selects_class);
        let avoided = terms.anti_affinity.iter().enumerate();
        let avoided =
            avoided.filter(|(_, term)| selects_class(term)).map(|(index, _)| index).collect();

        // Anti-affinity is symmetric: an existing Pod's term also keeps the incoming Pod away.
        let avoids: Vec<Str> = class
            .terms
            .anti_affinity
            .iter()
            .filter(selects_incoming)
            .map(|term| term.topology_key.clone())
            .collect();

        let mut domain_scores: Vec<(Str, i64)> = Vec::new();
        for (weight, term) in terms.preferred.iter().filter(|(_, term)| selects_class(term)) {
            domain_scores.push((term.topology_key.clone(), *weight));
        }

        // An existing Pod's required affinity only attracts the incoming Pod.
        let hard = class.terms.affinity.iter().map(|term| (self.hard_weight, term));
        let soft = class.terms.preferred.iter().map(|(weight, term)| (*weight, term));
        for (weight, term) in hard.chain(soft).filter(|(_, term)| selects_incoming(term)) {
            domain_scores.push((term.topology_key.clone(), weight));
        }

        Relation {
            matches_affinity,
            avoided,
            avoids: avoids.iter().map(|key| tally_of(&mut self.existing, cache, key)).collect(),
            domain_scores: domain_scores
                .iter()
                .map(|(key, weight)| (tally_of(&mut self.domain_scores, cache, key), *weight))
                .collect(),
        }
    }

    fn add(&mut self, relation: &Relation, node: NodeId, by: i64) {
        if relation.matches_affinity {
            for tally in &mut self.affinity {
                tally.add(node, by);
            }
            if self.affinity.iter().any(|tally| tally.domains.of(node).is_some()) {
                self.matching_pods += by;
            }
        }

        for index in &relation.avoided {
            self.anti[*index].add(node, by);
        }
        for index in &relation.avoids {
            self.existing[*index].add(node, by);
        }
        for (index, weight) in &relation.domain_scores {
            self.domain_scores[*index].add(node, weight * by);
        }
    }

    /// Applies the moves since the last call. Returns `false` if they are no longer available.
    pub fn follow(&mut self, cache: &Cache) -> bool {
        let Some(moves) = cache.moves_since(self.seen) else { return false };
        for Move { class, node, all, .. } in moves {
            let relation = match self.relations.remove(class) {
                Some(cached) => cached,
                None => self.relation(cache, *class),
            };
            self.add(&relation, *node, *all);
            self.relations.insert(*class, relation);
        }
        self.seen = cache.moves_end();
        true
    }

    fn affinity_holds(&self, id: NodeId) -> bool {
        if self.affinity.iter().any(|tally| tally.domains.of(id).is_none()) {
            return false;
        }
        // The first Pod of a group with self-affinity can be scheduled anywhere.
        self.affinity.iter().all(|tally| tally.is_positive(id))
            || (self.matching_pods == 0 && self.self_affine)
    }
}

/// Returns the index of the tally for a topology key, creating it if needed.
fn tally_of(tallies: &mut Vec<Tally>, cache: &Cache, key: &Str) -> usize {
    if let Some(index) = tallies.iter().position(|tally| tally.domains.key == *key) {
        return index;
    }
    tallies.push(Tally::new(cache.domains_of(key)));
    tallies.len() - 1
}

impl InterPodAffinity {
    /// Brings the state of a class up to date; false if no Pod affinity matters to it.
    fn update(&self, pod: &Incoming, cache: &Cache, state: &mut State) -> bool {
        if cache.affine.is_empty() && pod.terms.is_empty() {
            state.affinity = None;
            return false;
        }

        let is_current = state
            .affinity
            .as_mut()
            .is_some_and(|affinity| affinity.topology == cache.topology && affinity.follow(cache));
        if !is_current {
            state.affinity = Some(AffinityState::new(pod, cache, self.hard_weight));
        }
        true
    }
}

impl Plugin for InterPodAffinity {
    fn name(&self) -> &'static str {
        "InterPodAffinity"
    }

    fn scope(&self) -> Scope {
        Scope::Cluster
    }

    fn pre_filter(&self, pod: &Incoming, cache: &Cache, state: &mut State) -> Prepared {
        if !self.update(pod, cache, state) {
            return Prepared::Skip;
        }

        let has_no_constraints = state.affinity.as_ref().is_none_or(|affinity| {
            affinity.affinity.is_empty()
                && affinity.anti.is_empty()
                && affinity
                    .existing
                    .iter()
                    .all(|tally| tally.counts.iter().all(|count| *count == 0))
        });
        if has_no_constraints { Prepared::Skip } else { Prepared::Run }
    }

    fn filter(&self, _: &Incoming, _: &Cache, id: NodeId, state: &State) -> Verdict {
        let Some(affinity) = &state.affinity else { return Verdict::Pass };

        // Preemption can remove a conflicting Pod, but can't supply a missing one.
        if !affinity.affinity.is_empty() && !affinity.affinity_holds(id) {
            return Verdict::unresolvable(REASON_AFFINITY);
        }
        if affinity.anti.iter().any(|tally| tally.is_positive(id)) {
            return Verdict::unschedulable(REASON_ANTI);
        }
        if affinity.existing.iter().any(|tally| tally.is_positive(id)) {
            return Verdict::unschedulable(REASON_EXISTING);
        }
        Verdict::Pass
    }

    fn pre_score(&self, pod: &Incoming, cache: &Cache, _: &[NodeId], state: &mut State) -> bool {
        self.update(pod, cache, state)
            && state.affinity.as_ref().is_some_and(|affinity| {
                affinity
                    .domain_scores
                    .iter()
                    .any(|tally| tally.counts.iter().any(|score| *score != 0))
            })
    }

    fn score(&self, _: &Incoming, _: &Cache, id: NodeId, state: &State) -> i64 {
        let Some(affinity) = &state.affinity else { return 0 };
        affinity.domain_scores.iter().filter_map(|tally| tally.at(id)).sum()
    }

    fn normalize(&self, _: &[NodeId], scores: &mut [i64], _: &State) {
        let lowest = scores.iter().copied().min().unwrap_or(0);
        let highest = scores.iter().copied().max().unwrap_or(0);
        for score in scores {
            *score = match highest - lowest {
                0 => 0,
                span => (SCORE_MAX as f64 * ((*score - lowest) as f64 / span as f64)) as i64,
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::{cluster, scores, verdicts, verdicts_in};

    const NODES: [&str; 3] = ["a zone=x", "b zone=x", "c zone=y"];

    fn term(app: &str, key: &str, more: &str) -> String {
        format!(
            r#"{{"labelSelector":{{"matchLabels":{{"app":"{app}"}}}},"topologyKey":"{key}"{more}}}"#
        )
    }

    fn zone(app: &str) -> String {
        term(app, "topology.kubernetes.io/zone", "")
    }

    /// A spec with a required term of `podAffinity` or `podAntiAffinity`.
    fn required(which: &str, terms: &[String]) -> String {
        format!(
            r#"{{"affinity":{{"{which}":{{"requiredDuringSchedulingIgnoredDuringExecution":[{}]}}}}}}"#,
            terms.join(",")
        )
    }

    fn short(got: &str) -> String {
        got.replace("node(s) didn't match pod affinity rules!", "alone")
            .replace("node(s) didn't match pod anti-affinity rules", "avoided")
            .replace("node(s) didn't satisfy existing pods anti-affinity rules", "unwelcome")
    }

    fn check(pods: &[&str], pod: &str, expect: &str) {
        assert_eq!(short(&verdicts("InterPodAffinity", &NODES, pods, pod)), expect);
    }

    #[test]
    fn affinity_requires_matching_pod_in_domain() {
        let near_db = format!("p app=web | {}", required("podAffinity", &[zone("db")]));
        check(&["1 on=a app=db"], &near_db, "a:ok b:ok c:alone");
        check(&[], &near_db, "a:alone b:alone c:alone");
    }

    #[test]
    fn first_self_affine_pod_can_go_anywhere() {
        let near_own = format!("p app=web | {}", required("podAffinity", &[zone("web")]));
        check(&[], &near_own, "a:ok b:ok c:ok");
        check(&["1 on=c app=web"], &near_own, "a:alone b:alone c:ok");
    }

    #[test]
    fn one_pod_must_match_all_terms() {
        let both = required("podAffinity", &[zone("db"), zone("cache")]);
        check(
            &["1 on=a app=db", "2 on=a app=cache"],
            &format!("p | {both}"),
            "a:alone b:alone c:alone",
        );
    }

    #[test]
    fn anti_affinity_keeps_away_from_the_domain() {
        let apart = format!("p app=web | {}", required("podAntiAffinity", &[zone("web")]));
        check(&["1 on=a app=web"], &apart, "a:avoided b:avoided c:ok");
        check(&["1 on=a app=web ns=other"], &apart, "a:ok b:ok c:ok");
    }

    #[test]
    fn existing_anti_affinity_excludes_incoming_pod() {
        let there = format!("1 on=c app=db | {}", required("podAntiAffinity", &[zone("web")]));
        check(&[&there], "p app=web", "a:ok b:ok c:unwelcome");
        check(&[&there], "p app=db", "a:ok b:ok c:ok");
    }

    #[test]
    fn supports_namespace_selector() {
        let more = r#","namespaceSelector":{"matchLabels":{"team":"red"}}"#;
        let terms = [term("web", "topology.kubernetes.io/zone", more)];
        let mut cache = cluster(&NODES, &["1 on=a app=web ns=red", "2 on=c app=web ns=blue"]);
        for name in ["red", "blue"] {
            let mut namespace = api::core::v1::Namespace::default();
            let meta = std::sync::Arc::make_mut(&mut namespace.metadata);
            meta.name = name.into();
            meta.labels.insert("team", name.into());
            cache.set_namespace(&namespace);
        }
        let pod = format!("p | {}", required("podAntiAffinity", &terms));
        let got = verdicts_in("InterPodAffinity", &mut cache, &pod);
        assert_eq!(short(&got), "a:avoided b:avoided c:ok");
    }

    #[test]
    fn match_label_keys_use_incoming_pods_values() {
        let pods = ["1 on=a app=web rev=1", "2 on=c app=web rev=2"];
        let check = |keys: &str, expect: &str| {
            let terms = [term("web", "topology.kubernetes.io/zone", keys)];
            let pod = format!("p app=web rev=2 | {}", required("podAntiAffinity", &terms));
            assert_eq!(short(&verdicts("InterPodAffinity", &NODES, &pods, &pod)), expect, "{keys}");
        };
        check("", "a:avoided b:avoided c:avoided");
        check(r#","matchLabelKeys":["rev"]"#, "a:ok b:ok c:avoided");
        check(r#","mismatchLabelKeys":["rev"]"#, "a:avoided b:avoided c:ok");
    }

    fn preferring(which: &str, weight: i32, app: &str) -> String {
        format!(
            r#"{{"affinity":{{"{which}":{{"preferredDuringSchedulingIgnoredDuringExecution":[
               {{"weight":{weight},"podAffinityTerm":{}}}]}}}}}}"#,
            zone(app)
        )
    }

    #[test]
    fn preferred_affinity_adds_and_anti_affinity_subtracts() {
        let pods = ["1 on=a app=db"];
        let near = format!("p | {}", preferring("podAffinity", 10, "db"));
        assert_eq!(scores("InterPodAffinity", &NODES, &pods, &near), "a:100 b:100 c:0");
        let apart = format!("p | {}", preferring("podAntiAffinity", 10, "db"));
        assert_eq!(scores("InterPodAffinity", &NODES, &pods, &apart), "a:0 b:0 c:100");
    }

    #[test]
    fn existing_pods_affinity_affects_score() {
        let soft = format!("1 on=a app=db | {}", preferring("podAffinity", 4, "web"));
        let hard = format!("2 on=c app=db | {}", required("podAffinity", &[zone("web")]));
        let got = scores("InterPodAffinity", &NODES, &[&soft, &hard], "p app=web");
        assert_eq!(
            got, "a:100 b:100 c:0",
            "a preference of 4 outweighs a requirement, which counts 1"
        );
    }

    #[test]
    fn without_any_affinity_nothing_is_scored() {
        assert_eq!(scores("InterPodAffinity", &NODES, &["1 on=a app=db"], "p app=web"), "");
    }
}
