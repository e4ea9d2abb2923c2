//! An index of all Pods by controller and status, updated one changed Pod at a time.

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, HashMap, HashSet};
use diagnosis::verdict::{PodCounts, PodState};
use i18n::t;
use protocol::{Count, StatusIcon};

use crate::diagrams::Subject;
use crate::world::World;

/// The kinds that control Pods directly.
const CONTROLLERS: [&str; 4] = ["ReplicaSet", "StatefulSet", "DaemonSet", "Job"];

/// Returns the icon and the legend's word for a Pod. One that the scheduler hasn't tried yet is
/// starting.
pub fn look(state: PodState) -> (StatusIcon, &'static str) {
    let word = match state {
        PodState::NotObserved | PodState::Creating => {
            return (StatusIcon::Creating, t!("map-pods-starting"));
        }
        PodState::Failing => t!("map-pods-failing"),
        PodState::Unschedulable => "Pending",
        PodState::Unknown => "Unknown",
        PodState::NotReady => t!("object-status-not-ready"),
        PodState::Ready => "Running",
        PodState::Terminating => "Terminating",
        PodState::Failed => "Failed",
        PodState::Succeeded => "Completed",
    };
    (state.icon(), word)
}

/// Returns the number of Pods with each look, most urgent first.
pub fn legend(pods: &PodCounts) -> Vec<Count> {
    let mut counts: Vec<Count> = Vec::new();
    for (state, number) in pods.by_state() {
        let (mark, word) = look(state);
        match counts.last_mut() {
            Some(last) if last.mark == mark => last.number += number,
            _ => counts.push(Count { mark, word: word.into(), number }),
        }
    }
    counts
}

/// The Pods of one controller, or the standalone Pods of one namespace.
#[derive(Clone, Default)]
pub struct Group {
    pub census: PodCounts,
    /// The Pods, most severe first.
    pub members: BTreeSet<(PodState, Key)>,
}

/// All Pods, grouped by controller.
#[derive(Default)]
pub struct PodIndex {
    /// The groups. Standalone Pods are under a subject with an empty kind and name.
    pub groups: BTreeMap<Subject, Group>,
    /// The group and state under which each Pod is counted.
    known: HashMap<Key, (Subject, PodState)>,
    changed: HashSet<Key>,
    is_filled: bool,
}

impl PodIndex {
    /// Notes that a Pod was added, changed or deleted.
    pub fn touch(&mut self, pod: &Key) {
        if self.is_filled {
            self.changed.insert(pod.clone());
        }
    }

    /// Indexes the Pods that changed since the last call, or all of them on the first call.
    pub fn update(&mut self, world: &World) {
        if !self.is_filled {
            self.is_filled = true;
            self.changed.extend(world.keys("Pod").cloned());
        }

        for key in std::mem::take(&mut self.changed) {
            self.remove(&key);
            let Some(pod) = world.get::<Pod>(&key) else { continue };

            let controller = world.controller(&Subject { kind: "Pod", key: key.clone() });
            let owner = controller
                .filter(|owner| CONTROLLERS.contains(&owner.kind))
                .unwrap_or_else(|| Subject { kind: "", key: Key::new(key.namespace.clone(), "") });

            let group = self.groups.entry(owner.clone()).or_default();
            let state = PodState::of(pod);
            group.census.add(state);
            group.members.insert((state, key.clone()));
            self.known.insert(key, (owner, state));
        }
    }

    fn remove(&mut self, pod: &Key) {
        let Some((owner, state)) = self.known.remove(pod) else { return };
        let Some(group) = self.groups.get_mut(&owner) else { return };
        group.census.remove(state);
        group.members.remove(&(state, pod.clone()));
        if group.members.is_empty() {
            self.groups.remove(&owner);
        }
    }
}
