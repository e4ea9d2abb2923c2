//! DaemonSet rolling updates, node by node, within maxSurge and maxUnavailable.
//!
//! Upstream: `pkg/controller/daemon/update.go`.

use api::apps::v1::DaemonSet;
use api::core::v1::Pod;
use api::evidence::Outcome;
use base::Str;

use super::DaemonSetSync;

/// Resolves maxSurge and maxUnavailable to Pod counts. At least one is nonzero.
pub fn fenceposts(set: &DaemonSet, desired: i64) -> (i32, i32) {
    let rolling = set.spec.update_strategy.rolling_update.as_ref();
    let scaled = |value: Option<&api::int_or_string::IntOrString>| {
        value.and_then(|value| value.scaled(desired, true).ok()).unwrap_or(0) as i32
    };

    let surge = scaled(rolling.and_then(|rolling| rolling.max_surge.as_ref()));
    let unavailable = match rolling.and_then(|rolling| rolling.max_unavailable.as_ref()) {
        None if surge == 0 => 1,
        value => scaled(value),
    };
    if surge == 0 && unavailable == 0 && desired > 0 { (0, 1) } else { (surge, unavailable) }
}

impl DaemonSetSync<'_> {
    /// Replaces outdated Pods, unless the strategy is OnDelete.
    pub(super) fn roll(&mut self) -> Outcome {
        let should_run = self.nodes.iter().filter(|(_, eligibility)| eligibility.should_run);
        let nodes: Vec<Str> = should_run.map(|(node, _)| node.metadata.name.clone()).collect();

        let has_current = |node: &&Str| {
            self.by_node.get(*node).is_some_and(|pods| pods.iter().any(|pod| self.is_current(pod)))
        };
        let updated = nodes.iter().filter(has_current).count();
        if self.set.spec.update_strategy.type_ == "OnDelete" {
            return if updated < nodes.len() {
                let pods = self.by_node.values().flatten();
                let kept = pods.filter(|pod| pod.is_active() && !self.is_current(pod));
                let names = kept.map(|pod| pod.metadata.name.clone()).collect();
                crate::revisions::on_delete(self.set, names)
            } else {
                Outcome::DONE
            };
        }
        self.plan.counted(client::Counted::UpdatedPods, nodes.len(), updated);

        let (surge, unavailable) = fenceposts(self.set, nodes.len() as i64);
        if surge == 0 { self.replace(&nodes, unavailable) } else { self.surge(&nodes, surge) }
    }

    /// Deletes old Pods up to maxUnavailable. The next reconcile creates their replacements.
    fn replace(&mut self, nodes: &[Str], unavailable_max: i32) -> Outcome {
        let mut to_delete: Vec<&Pod> = Vec::new();
        let mut candidates: Vec<&Pod> = Vec::new();
        let mut unavailable = 0;

        for node in nodes {
            let pods = self.by_node.get(node).map(Vec::as_slice).unwrap_or_default();
            let all_terminating = pods.iter().all(|pod| pod.metadata.deletion_timestamp.is_some());
            let live_pods =
                || pods.iter().copied().filter(|pod| pod.metadata.deletion_timestamp.is_none());
            let new = live_pods().find(|pod| self.is_current(pod));
            let old = live_pods().find(|pod| !self.is_current(pod));
            match (new, old) {
                _ if all_terminating => unavailable += 1,
                (Some(new), _) => unavailable += i32::from(!self.is_available(new)),
                // Deleting an unavailable Pod costs no availability, so the budget doesn't limit
                // it.
                (None, Some(old)) if !self.is_available(old) => {
                    unavailable += 1;
                    to_delete.push(old);
                }
                (None, Some(old)) => candidates.push(old),
                (None, None) => unavailable += 1,
            }
        }

        let budget = usize::try_from(unavailable_max - unavailable).unwrap_or(0);
        let is_spent = budget == 0 && !candidates.is_empty();
        to_delete.extend(candidates.into_iter().take(budget));
        self.delete(to_delete);
        if is_spent {
            self.wait_for_budget("maxUnavailable", unavailable_max)
        } else {
            Outcome::DONE
        }
    }

    /// Creates new Pods beside old ones, and deletes an old one when its successor is available.
    fn surge(&mut self, nodes: &[Str], surge_max: i32) -> Outcome {
        let mut to_delete: Vec<&Pod> = Vec::new();
        let mut candidates: Vec<Str> = Vec::new();
        let mut surging = 0;
        let mut to_create: Vec<Str> = Vec::new();

        for node in nodes {
            let pods = self.by_node.get(node).map(Vec::as_slice).unwrap_or_default();
            let live_pods =
                || pods.iter().copied().filter(|pod| pod.metadata.deletion_timestamp.is_none());
            let new = live_pods().find(|pod| self.is_current(pod));
            let Some(old) = live_pods().find(|pod| !self.is_current(pod)) else { continue };
            match new {
                Some(new) if self.is_available(new) => to_delete.push(old),
                Some(_) => surging += 1,
                // An unavailable Pod is replaced regardless of maxSurge.
                None if !self.is_available(old) => to_create.push(node.clone()),
                None => candidates.push(node.clone()),
            }
        }

        let budget = usize::try_from(surge_max - surging).unwrap_or(0);
        let is_spent = budget == 0 && !candidates.is_empty();
        to_create.extend(candidates.into_iter().take(budget));
        self.create(&to_create);
        self.delete(to_delete);
        if is_spent { self.wait_for_budget("maxSurge", surge_max) } else { Outcome::DONE }
    }

    fn wait_for_budget(&self, setting: &str, max: i32) -> Outcome {
        let field = format!("spec.updateStrategy.rollingUpdate.{setting}");
        let message = format!(
            "The rollout has used up its {setting} of {max}, and goes on once more Pods are available"
        );
        Outcome::waiting(self.set, &field, &message)
    }
}
