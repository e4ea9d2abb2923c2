//! Counts Pods by their state, one added or removed Pod at a time.

use std::ops::AddAssign;

use api::core::v1::Pod;
use api::well_known::CONTROLLER_REVISION_HASH;
use base::{BTreeMap, HashMap, Str};

use super::{PodState, controller_uid};

/// The number of Pods in each [`PodState`]. Every count of Pods that a user reads is one of these.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PodCounts([u32; PodState::ALL.len()]);

impl PodCounts {
    /// Counts one more Pod.
    pub fn add(&mut self, state: PodState) {
        self.0[state as usize] += 1;
    }

    /// Takes back an [`add`](PodCounts::add) of the same state.
    pub fn remove(&mut self, state: PodState) {
        self.0[state as usize] -= 1;
    }

    /// Returns the number of Pods in one state.
    pub fn of(&self, state: PodState) -> u32 {
        self.0[state as usize]
    }

    /// Returns the states that occur, the most urgent first, each with its number of Pods.
    pub fn by_state(&self) -> impl Iterator<Item = (PodState, u32)> + use<> {
        PodState::ALL.into_iter().zip(self.0).filter(|(_, count)| *count > 0)
    }

    /// Counts all Pods, as `kubectl get pods` lists them.
    pub fn existing(&self) -> u32 {
        self.0.iter().sum()
    }

    /// Counts the Pods that have neither finished nor been deleted. "2 of 3 ready" counts these.
    pub fn live(&self) -> u32 {
        self.existing() - self.terminating() - self.finished()
    }

    /// Counts the live Pods that are ready.
    pub fn ready(&self) -> u32 {
        self.of(PodState::Ready)
    }

    /// Counts the live Pods that aren't ready, for whatever reason.
    pub fn unready(&self) -> u32 {
        self.live() - self.ready()
    }

    /// Counts the Pods that wait for the scheduler's first attempt, or for their containers.
    pub fn starting(&self) -> u32 {
        self.of(PodState::NotObserved) + self.of(PodState::Creating)
    }

    /// Counts the live Pods with a container that has exited or can't start.
    pub fn failing(&self) -> u32 {
        self.of(PodState::Failing)
    }

    /// Counts the Pods that are being deleted.
    pub fn terminating(&self) -> u32 {
        self.of(PodState::Terminating)
    }

    /// Counts the Pods that have succeeded or failed for good.
    pub fn finished(&self) -> u32 {
        self.of(PodState::Succeeded) + self.of(PodState::Failed)
    }
}

impl AddAssign for PodCounts {
    fn add_assign(&mut self, other: PodCounts) {
        for (sum, count) in self.0.iter_mut().zip(other.0) {
            *sum += count;
        }
    }
}

impl<'a> FromIterator<&'a Pod> for PodCounts {
    fn from_iter<I: IntoIterator<Item = &'a Pod>>(pods: I) -> PodCounts {
        let mut counts = PodCounts::default();
        for pod in pods {
            counts.add(PodState::of(pod));
        }
        counts
    }
}

/// The [`PodCounts`] of every controller, by its UID and then by the Pods' revision label.
#[derive(Clone, Debug, Default)]
pub struct PodIndex(HashMap<Str, BTreeMap<Str, PodCounts>>);

impl PodIndex {
    /// Counts a Pod for its controller, if it has one.
    pub fn add(&mut self, pod: &Pod) {
        let Some(owner) = controller_uid(&pod.metadata) else { return };
        let revisions = self.0.entry(owner.clone()).or_default();
        revisions.entry(revision(pod)).or_default().add(PodState::of(pod));
    }

    /// Takes back an [`add`](PodIndex::add) of the same version of a Pod.
    pub fn remove(&mut self, pod: &Pod) {
        let Some(owner) = controller_uid(&pod.metadata) else { return };
        let Some(revisions) = self.0.get_mut(owner) else { return };
        let revision = revision(pod);
        let Some(counts) = revisions.get_mut(&revision) else { return };

        counts.remove(PodState::of(pod));
        if counts.existing() == 0 {
            revisions.remove(&revision);
        }
        if revisions.is_empty() {
            self.0.remove(owner);
        }
    }

    /// Counts a controller's Pods: all of them, or those of one revision.
    pub fn counts(&self, owner_uid: &Str, revision: Option<&str>) -> PodCounts {
        let mut sum = PodCounts::default();
        for (label, counts) in self.0.get(owner_uid).into_iter().flatten() {
            if revision.is_none_or(|revision| label == revision) {
                sum += *counts;
            }
        }
        sum
    }
}

fn revision(pod: &Pod) -> Str {
    pod.metadata.labels.get(CONTROLLER_REVISION_HASH).cloned().unwrap_or_default()
}
