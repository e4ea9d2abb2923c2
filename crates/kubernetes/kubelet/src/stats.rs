//! Container resource usage, as read by metrics-server.
//!
//! Upstream: `pkg/kubelet/stats/provider.go`.
//!
//! Known deviations:
//! - A process uses 1 millicore when idle, plus the cost of its requests and loops. Memory usage is
//!   a constant of its image, plus what its scripts and Node.js programs hold.

use api::usage::Usage;
use base::{Duration, Instant, Str};

use crate::kubelet::Kubelet;

/// The resource usage of a running container.
#[derive(Clone, Debug, PartialEq)]
pub struct ContainerStats {
    /// The Pod's namespace.
    pub namespace: Str,
    /// The Pod's name.
    pub pod: Str,
    /// The container's name.
    pub container: Str,
    /// The container's start time.
    pub started: Instant,
    /// The CPU time used since the start.
    pub cpu: Duration,
    /// The current constant CPU load in millicores.
    pub rate: i64,
    /// The CPU limit in millicores.
    pub limit: i64,
    /// Resident memory in bytes.
    pub memory: i64,
}

/// The base CPU usage of the OS, runtime and kubelet, in nanocores.
const SYSTEM: i64 = 35_000_000;
/// The additional system CPU usage per Pod, in nanocores.
const EACH_POD: i64 = 400_000;

impl Kubelet {
    /// Returns the node's system overhead, excluding containers.
    pub fn system_use(&self) -> Usage {
        let pods = self.agent.workers.len() as i64;
        Usage { cpu: SYSTEM + EACH_POD * pods, memory: self.system_memory() }
    }

    /// Shares the CPUs that the system leaves between the containers.
    pub(crate) fn share_cpu(&mut self) {
        self.machine.share_cpu(self.now, self.cpu_for_pods());
    }

    /// Returns whether sharing the CPU again would give the same result.
    pub(crate) fn is_cpu_settled(&self) -> bool {
        self.machine.is_cpu_settled(self.cpu_for_pods())
    }

    fn cpu_for_pods(&self) -> i64 {
        (self.config.cpu.milli_value() - self.system_use().cpu / 1_000_000).max(1)
    }

    /// Charges CPU time to the Pod with this IP address, for work that a cluster add-on does in its name.
    pub fn charge_cpu(&mut self, ip: network::IpAddr, cost: Duration) {
        self.machine.charge_cpu(ip, cost);
    }

    /// Syncs the node's limits on guest code with the cluster's. Call this before and after running anything on the node.
    pub fn share_quota(&mut self, cluster: &mut nodejs::Quota) {
        self.machine.quota.sync(cluster);
    }

    /// Returns the system's memory usage in bytes.
    pub(crate) fn system_memory(&self) -> i64 {
        runtime::machine::system_memory(self.config.memory.value())
    }

    /// Returns the usage of each running container up to `now`, ordered by Pod UID.
    pub fn stats(&self, now: Instant) -> Vec<ContainerStats> {
        let mut out = Vec::new();
        for (uid, worker) in self.agent.workers.iter() {
            for index in 0..worker.containers.len() {
                let Some(container) = self.machine.container(uid, index).filter(|c| c.running())
                else {
                    continue;
                };

                let spec = worker.spec(index);
                let limit = container.set.cpu;
                let rate = container.steady_rate().min(self.machine.cpu_share(&container.set));

                out.push(ContainerStats {
                    namespace: worker.pod.metadata.namespace.clone(),
                    pod: worker.pod.metadata.name.clone(),
                    container: spec.name.clone(),
                    started: container.started,
                    cpu: container.cpu_time(now),
                    rate,
                    limit,
                    memory: container.memory_used(),
                });
            }
        }
        out
    }
}
