//! Deployment scaling: maxSurge, maxUnavailable, proportional scaling and ReplicaSet resizing.
//!
//! Upstream: `pkg/controller/deployment/sync.go` and
//! `pkg/controller/deployment/util/deployment_util.go`.

use std::sync::Arc;

use api::apps::v1::{Deployment, ReplicaSet};
use base::BTreeMap;
use client::EventSpec;

use super::{Rollout, annotations, replicas};

/// Resolves maxSurge and maxUnavailable to Pod counts. At least one is nonzero.
pub(super) fn fenceposts(deployment: &Deployment) -> (i32, i32) {
    let desired_replicas = i64::from(deployment.spec.replicas.unwrap_or(1));
    if deployment.spec.strategy.type_ == "Recreate" {
        return (0, 0);
    }

    let rolling = deployment.spec.strategy.rolling_update.as_deref();
    let surge = rolling.and_then(|rolling| rolling.max_surge.as_ref());
    let unavailable = rolling.and_then(|rolling| rolling.max_unavailable.as_ref());

    // maxSurge rounds up and maxUnavailable rounds down, which favors availability.
    let surge = surge.and_then(|value| value.scaled(desired_replicas, true).ok()).unwrap_or(0);
    let unavailable =
        unavailable.and_then(|value| value.scaled(desired_replicas, false).ok()).unwrap_or(0);

    // With both at zero, a rollout could never take a step.
    if surge == 0 && unavailable == 0 {
        return (0, 1);
    }
    (surge as i32, unavailable as i32)
}

impl Rollout<'_> {
    pub(super) fn surge(&self) -> i32 {
        fenceposts(&self.deployment).0
    }

    pub(super) fn unavailable_max(&self) -> i32 {
        let desired_replicas = self.desired_replicas();
        if desired_replicas == 0 { 0 } else { fenceposts(&self.deployment).1.min(desired_replicas) }
    }

    /// Returns the total desired replicas of all ReplicaSets.
    pub(super) fn total(&self) -> i32 {
        self.new.iter().chain(&self.old).map(replicas).sum()
    }

    /// Returns the size that the new ReplicaSet can scale to from `current` replicas.
    pub(super) fn new_count(&self, current: i32) -> i32 {
        let desired_replicas = self.desired_replicas();
        if self.deployment.spec.strategy.type_ == "Recreate" {
            return desired_replicas;
        }
        let headroom = desired_replicas + self.surge() - self.total();
        if headroom <= 0 { current } else { current + headroom.min(desired_replicas - current) }
    }

    /// Distributes a change in replicas across the ReplicaSets.
    pub(super) fn scale(&mut self) {
        let desired_replicas = self.desired_replicas();
        let active = self.old.iter().chain(&self.new).filter(|set| replicas(set) > 0).count();
        if active <= 1 {
            return self.scale_active_or_latest(desired_replicas);
        }

        // Several active ReplicaSets mean that a rollout is in progress. Unless the new one is
        // already complete, keep their proportions, so that scaling doesn't advance the rollout.
        let saturated = self.new.as_ref().is_some_and(|set| {
            replicas(set) == desired_replicas
                && annotations::number(set, annotations::DESIRED) == Some(desired_replicas)
                && set.status.available_replicas == desired_replicas
        });
        if saturated {
            for index in 0..self.old.len() {
                if replicas(&self.old[index]) > 0 {
                    self.resize_old(index, 0);
                }
            }
        } else if self.deployment.spec.strategy.type_ != "Recreate" {
            self.scale_in_proportion();
        }
    }

    /// Resizes the only active ReplicaSet, or the newest if none is active.
    fn scale_active_or_latest(&mut self, desired_replicas: i32) {
        let active_old = self.old.iter().position(|set| replicas(set) > 0);
        if self.new.is_some() && active_old.is_none() {
            if self.new.as_ref().is_some_and(|set| replicas(set) != desired_replicas) {
                self.resize_new(desired_replicas);
            }
        } else if let Some(index) = active_old.or_else(|| self.old.len().checked_sub(1))
            && replicas(&self.old[index]) != desired_replicas
        {
            self.resize_old(index, desired_replicas);
        }
    }

    fn scale_in_proportion(&mut self) {
        let desired_replicas = self.desired_replicas();
        let allowed = if desired_replicas > 0 { desired_replicas + self.surge() } else { 0 };
        let mut active: Vec<ReplicaSet> =
            self.old.iter().chain(&self.new).filter(|set| replicas(set) > 0).cloned().collect();
        let to_add = allowed - active.iter().map(replicas).sum::<i32>();

        base::sort::by(&mut active, |a, b| {
            let age = (a.metadata.creation_timestamp, &a.metadata.name);
            let age = age.cmp(&(b.metadata.creation_timestamp, &b.metadata.name));
            // On a tie, the newer ReplicaSet grows first and the older one shrinks first.
            replicas(b).cmp(&replicas(a)).then(if to_add > 0 { age.reverse() } else { age })
        });

        let mut added = 0;
        let mut sizes = BTreeMap::new();
        for set in &active {
            let share = proportion(set, &self.deployment, self.surge(), to_add, added);
            added += share;
            sizes.insert(set.metadata.name.clone(), replicas(set) + share);
        }

        // The largest ReplicaSet absorbs the rounding error.
        if let Some(largest) = active.first()
            && let Some(size) = sizes.get_mut(&largest.metadata.name)
        {
            *size = (*size + to_add - added).max(0);
        }

        for set in &active {
            let size = sizes[&set.metadata.name];
            match self.old.iter().position(|old| old.metadata.name == set.metadata.name) {
                Some(index) => self.resize_old(index, size),
                None => drop(self.resize_new(size)),
            }
        }
    }

    /// Resizes the new set; true if its size changed.
    pub(super) fn resize_new(&mut self, size: i32) -> bool {
        let Some(mut set) = self.new.take() else { return false };
        let changed = self.resize(&mut set, size);
        self.new = Some(set);
        changed
    }

    /// Resizes an old set.
    pub(super) fn resize_old(&mut self, index: usize, size: i32) {
        let mut set = std::mem::take(&mut self.old[index]);
        self.resize(&mut set, size);
        self.old[index] = set;
    }

    fn resize(&mut self, set: &mut ReplicaSet, size: i32) -> bool {
        let desired_replicas = self.desired_replicas();
        let max = self.desired_replicas() + self.surge();
        let before = replicas(set);
        let annotations_changed = annotations::set_counts(set, desired_replicas, max);
        if before == size && !annotations_changed {
            return false;
        }

        Arc::make_mut(&mut set.spec).replicas = Some(size);
        let name = &set.metadata.name;
        let write = self.plan.update(set.clone());
        if before != size {
            let direction = if size > before { "up" } else { "down" };
            let message = format!("Scaled {direction} replica set {name} from {before} to {size}");
            write.on_success(EventSpec::new(
                &self.deployment,
                "Normal",
                "ScalingReplicaSet",
                message,
            ));
        }
        before != size
    }
}

/// Returns the ReplicaSet's share of the replicas still to add or remove.
fn proportion(
    set: &ReplicaSet,
    deployment: &Deployment,
    surge: i32,
    to_add: i32,
    added: i32,
) -> i32 {
    if replicas(set) == 0 || to_add == 0 || to_add == added {
        return 0;
    }
    let share = fraction(set, deployment, surge);
    let remaining = to_add - added;
    if to_add > 0 { share.min(remaining) } else { share.max(remaining) }
}

fn fraction(set: &ReplicaSet, deployment: &Deployment, surge: i32) -> i32 {
    let desired_replicas = deployment.spec.replicas.unwrap_or(1);
    if desired_replicas == 0 {
        return -replicas(set);
    }

    // The ReplicaSet keeps the share of the total that it had when it was last sized.
    let previous_max = annotations::number(set, annotations::MAX)
        .filter(|max| *max != 0)
        .unwrap_or(deployment.status.replicas);
    if previous_max == 0 {
        return 0;
    }
    let scaled =
        f64::from(replicas(set)) * f64::from(desired_replicas + surge) / f64::from(previous_max);
    scaled.round() as i32 - replicas(set)
}
