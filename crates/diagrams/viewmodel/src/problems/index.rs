//! Finds the problems of an object among all that the last scan reported.

use api::object::Key;
use base::{BTreeMap, Str};
use diagnosis::problems::{BlockedDrain, Problem, Symptom, Target};

use super::{object_key, target_key};

/// A problem's position in the order of seriousness. The most serious one has rank 0.
pub type Rank = usize;

/// How a problem involves an object, from the closest relation to the loosest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Involvement {
    /// The object is what has to be fixed.
    Target,
    /// The object shows the problem, as a workload's failing Pod does.
    Evidence,
    /// The object suffers from the problem.
    Impact,
}

/// All problems that aren't withheld, including those past the list's limit.
#[derive(Default)]
pub struct ProblemIndex {
    problems: Vec<Problem>,
    links: Links,
    /// The number of problems that a lesson withholds.
    pub withheld: u32,
    /// The first object that isn't in its desired state, with its symptom.
    pub unsettled: Option<String>,
    /// The drains that a PodDisruptionBudget holds up.
    pub blocked_drains: Vec<BlockedDrain>,
}

#[derive(Default, PartialEq)]
struct Links {
    by_object: BTreeMap<protocol::Key, Vec<(Involvement, Rank)>>,
    /// Thousands of Pods can fail at once, so their item keys aren't formatted.
    by_pod: BTreeMap<Key, Rank>,
    nodes_down: BTreeMap<Str, Rank>,
}

impl ProblemIndex {
    /// Indexes problems that are sorted by rank.
    pub fn new(problems: Vec<Problem>) -> ProblemIndex {
        let mut links = Links::default();
        for (rank, problem) in problems.iter().enumerate() {
            let mut link = |key, involvement| {
                links.by_object.entry(key).or_default().push((involvement, rank));
            };
            link(target_key(&problem.target), Involvement::Target);
            if let Some(evidence) = &problem.evidence {
                link(object_key(evidence), Involvement::Evidence);
            }
            for (object, _) in &problem.impacts {
                link(object_key(object), Involvement::Impact);
            }
            links.by_pod.extend(problem.pods.iter().map(|pod| (pod.clone(), rank)));
            if let (Target::Object(node), Symptom::NodeDown) = (&problem.target, problem.symptom) {
                links.nodes_down.insert(node.name().clone(), rank);
            }
        }
        ProblemIndex { problems, links, ..ProblemIndex::default() }
    }

    /// Returns all problems, by rank.
    pub fn all(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns whether the same objects have problems of the same ranks in both, and the same
    /// drains are blocked.
    pub fn has_links_of(&self, other: &ProblemIndex) -> bool {
        self.links == other.links && self.blocked_drains == other.blocked_drains
    }

    /// Returns the problems that involve the object or component of an item.
    pub fn of(&self, item_key: &str) -> impl Iterator<Item = (Involvement, Rank)> {
        let object = protocol::object_of(item_key);
        let pod = pod_key(object).and_then(|pod| self.links.by_pod.get(&pod));
        let named = self.links.by_object.get(object).into_iter().flatten().copied();
        named.chain(pod.map(|rank| (Involvement::Evidence, *rank)))
    }

    /// Returns the problem of each node that is down.
    pub fn nodes_down(&self) -> &BTreeMap<Str, Rank> {
        &self.links.nodes_down
    }
}

/// Returns the namespace and name in the key of a Pod's item.
pub fn pod_key(item_key: &str) -> Option<Key> {
    let (namespace, name) = protocol::object_of(item_key).strip_prefix("pod/")?.split_once('/')?;
    Some(Key::new(namespace, name))
}
