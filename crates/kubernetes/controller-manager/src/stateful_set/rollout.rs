//! Rolling updates of StatefulSets: from the highest ordinal down to the partition.
//!
//! Upstream: `pkg/controller/statefulset/stateful_set_control.go`.

use api::core::v1::Pod;
use api::evidence::Outcome;
use base::Str;

use super::{Revision, StatefulSetSync, identity};

impl StatefulSetSync<'_> {
    /// The first ordinal that is updated.
    fn partition(&self) -> i32 {
        let rolling = self.set.spec.update_strategy.rolling_update.as_ref();
        self.start() + rolling.and_then(|rolling| rolling.partition).unwrap_or(0)
    }

    /// The revision that a new Pod of this ordinal gets.
    pub(super) fn revision_for(&self, ordinal: i32) -> Revision {
        let is_rolling = self.set.spec.update_strategy.type_ != "OnDelete";
        let strategy = &self.set.spec.update_strategy;
        let keeps_current = match &strategy.rolling_update {
            None => ordinal < self.start().saturating_add(self.set.status.current_replicas),
            Some(_) => ordinal < self.partition(),
        };
        if is_rolling && keeps_current { self.current.clone() } else { self.update.clone() }
    }

    /// Replaces outdated Pods one at a time, unless the strategy is OnDelete.
    pub(super) fn roll(&mut self) -> Outcome {
        let outdated = self.replicas.values().filter(|pod| self.is_outdated(pod)).count();
        if self.set.spec.update_strategy.type_ == "OnDelete" {
            return if outdated > 0 {
                crate::revisions::on_delete(self.set, self.outdated_names())
            } else {
                Outcome::DONE
            };
        }

        let count = self.replicas.len();
        self.plan.counted(client::Counted::UpdatedPods, count, count - outdated);

        self.replace_highest_outdated()
    }

    /// Replaces the highest outdated Pod, provided that every ordinal above it has a healthy Pod.
    fn replace_highest_outdated(&mut self) -> Outcome {
        let partition = self.partition();
        for ordinal in self.ordinals().rev() {
            // With Parallel Pod management, this reconcile has only just created a missing Pod.
            let Some(pod) = self.replicas.get(&ordinal).copied() else {
                return Outcome::DONE;
            };

            if ordinal < partition {
                if self.is_outdated(pod) {
                    let field = "spec.updateStrategy.rollingUpdate.partition";
                    let message =
                        format!("The partition keeps the Pods below {partition} as they are");
                    return Outcome::waiting(self.set, field, &message);
                }
                break;
            }
            if self.is_outdated(pod) {
                self.delete(pod);
                break;
            }
            if !self.is_healthy(pod) {
                let mut lower = self.replicas.range(partition..ordinal);
                if lower.any(|(_, pod)| self.is_outdated(pod)) {
                    let message = format!(
                        "The controller updates the next Pod only once {} is ready",
                        pod.metadata.name
                    );
                    return Outcome::waiting(self.set, "spec.updateStrategy.type", &message);
                }
                break;
            }
        }
        Outcome::DONE
    }

    /// Whether the rollout should replace this Pod. Terminal Pods are recreated regardless.
    pub(super) fn is_outdated(&self, pod: &Pod) -> bool {
        pod.metadata.deletion_timestamp.is_none()
            && !pod.has_finished()
            && identity::revision_of(pod) != Some(&*self.update.name)
    }

    /// Returns the names of the Pods that the rollout should replace.
    pub(super) fn outdated_names(&self) -> Vec<Str> {
        let outdated = self.replicas.values().filter(|pod| self.is_outdated(pod));
        outdated.map(|pod| pod.metadata.name.clone()).collect()
    }

    /// Makes the update revision current once all Pods are updated and ready.
    pub(super) fn complete_rollout(&mut self) {
        let status = &mut self.status;
        let done = self.set.spec.update_strategy.type_ != "OnDelete"
            && status.current_revision != status.update_revision
            && status.updated_replicas == status.replicas
            && status.ready_replicas == status.replicas
            && status.replicas == self.set.spec.replicas.unwrap_or(1);
        if done {
            status.current_replicas = status.updated_replicas;
            status.current_revision = status.update_revision.clone();
        }
    }
}
