//! Shares a node's CPUs between its containers in proportion to their requests, like `cpu.weight`.

use base::{Duration, Instant};
use network::IpAddr;

use super::Machine;
use crate::container::{Container, Settings};
use crate::cpu::share;

/// A measurement that stays valid until a container changes, because no work was queued.
#[derive(Clone, Copy, Debug)]
pub(super) struct Idle {
    pods_version: u64,
    /// An upper bound for the total demand, in millicores.
    demand: i64,
    measured: Instant,
    /// The time of the last measurement that was skipped.
    skipped: Instant,
}

impl Machine {
    /// Measures what the containers demand, and limits each to its share if that exceeds
    /// `capacity` millicores.
    pub fn share_cpu(&mut self, now: Instant, capacity: i64) {
        if self.is_cpu_settled(capacity)
            && let Some(idle) = &mut self.cpu_idle
        {
            idle.skipped = now;
            return;
        }
        let (level, idle) = (self.cpu_level, self.cpu_idle.take());
        let mut demands: Vec<(i64, i64)> = Vec::new();
        let mut has_backlog = false;
        for container in self.running_containers() {
            if let Some(account) = container.cpu_account() {
                idle.inspect(|idle| account.postpone_sample(idle.measured, idle.skipped));
                has_backlog |= account.has_backlog(now);
            }
            let demand = container.cpu_demand(now, level);
            demands.extend((demand > 0).then_some((demand, container.set.cpu_weight)));
        }
        self.cpu_level = fair_level(&mut demands, capacity);
        if level.is_some() || self.cpu_level.is_some() {
            let level = self.cpu_level;
            self.running_containers().for_each(|container| container.limit_load(now, level));
        } else if !has_backlog {
            let demand = demands.iter().map(|(demand, _)| demand).sum();
            let pods_version = self.pods.version();
            self.cpu_idle = Some(Idle { pods_version, demand, measured: now, skipped: now });
        }
    }

    /// Returns whether all demands fit in `capacity`, and none has changed since it was measured.
    pub fn is_cpu_settled(&self, capacity: i64) -> bool {
        self.cpu_idle
            .is_some_and(|idle| idle.pods_version == self.pods.version() && idle.demand <= capacity)
    }

    /// Returns the millicores that a container can use at present.
    pub fn cpu_share(&self, set: &Settings) -> i64 {
        share(set, self.cpu_level)
    }

    /// Charges CPU time to the Pod with this IP address, for work that a cluster add-on does in its name.
    pub fn charge_cpu(&mut self, ip: IpAddr, cost: Duration) {
        let pod = self.by_ip.get(&ip).and_then(|uid| self.pods.get_mut(uid));
        if let Some(container) = pod.and_then(|pod| pod.slots.last_mut()?.current.as_mut()) {
            container.charge_cpu(cost);
        }
    }

    fn running_containers(&mut self) -> impl Iterator<Item = &mut Container> {
        let slots = self.pods.values_mut().flat_map(|pod| &mut pod.slots);
        slots.filter_map(|slot| slot.current.as_deref_mut()).filter(|container| container.running())
    }
}

/// Returns the millicores per unit of weight at which the demands, each with its weight, use up the
/// capacity. Returns `None` if all of them fit.
fn fair_level(demands: &mut [(i64, i64)], mut capacity: i64) -> Option<f64> {
    if demands.iter().map(|(demand, _)| demand).sum::<i64>() <= capacity {
        return None;
    }
    base::sort::by_key(demands, |(demand, weight)| demand * 1_000 / weight);
    let mut weights: i64 = demands.iter().map(|(_, weight)| weight).sum();
    for (demand, weight) in demands.iter() {
        if demand * weights > capacity * weight {
            break;
        }
        (capacity, weights) = (capacity - demand, weights - weight);
    }
    Some(capacity as f64 / weights.max(1) as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_modest_containers_leave_is_split_by_weight() {
        assert_eq!(fair_level(&mut [(1_000, 2), (3_000, 2)], 4_000), None);
        assert_eq!(fair_level(&mut [(4_000, 100), (4_000, 300)], 4_000), Some(10.0));
        assert_eq!(fair_level(&mut [(4_000, 100), (400, 100), (4_000, 200)], 4_000), Some(12.0));
    }
}
