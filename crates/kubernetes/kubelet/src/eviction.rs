//! Simulates the kubelet's eviction manager with its default thresholds, and ephemeral storage
//! limits.
//!
//! Upstream: `pkg/kubelet/eviction/eviction_manager.go` and `pkg/kubelet/eviction/helpers.go`.
//!
//! Known deviations:
//! - Thresholds are checked whenever the node's Lease is renewed.
//! - Inodes and PIDs never run out, and there are no soft thresholds.
//! - Terminated containers are removed only with their Pod.

use api::core::v1::{Pod, PodSpec};
use api::qos;
use api::{Map, Quantity};
use base::{Duration, Instant, Str};
use runtime::Sandbox;
use runtime::machine::NodeUsage;
use shell::files::size;

use crate::evidence::container_field;
use crate::kubelet::Kubelet;
use crate::worker::{Stage, Worker};

/// The hard eviction threshold for `memory.available`, in bytes.
const MEMORY_MIN: i64 = 100 << 20;
/// The hard eviction threshold for `nodefs.available`, in percent.
const DISK_MIN: i64 = 10;
/// The percentage of the disk used by the system.
const DISK_SYSTEM: i64 = 20;
/// How long a pressure condition persists after its cause (`evictionPressureTransitionPeriod`).
const TRANSITION: Duration = Duration::mins(5);
/// The lowest priority of system-critical Pods, which are not evicted for node pressure.
const CRITICAL: i32 = 2_000_000_000;
/// The grace period of an evicted Pod, in seconds.
const GRACE: i64 = 1;

/// The last time each eviction threshold was crossed.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Pressure {
    memory: Option<Instant>,
    disk: Option<Instant>,
    /// The conditions at the last check, with which the next one notices that a pressure has ended.
    checked: PressureConditions,
}

/// The values of the `MemoryPressure` and `DiskPressure` node conditions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct PressureConditions {
    pub memory: bool,
    pub disk: bool,
}

impl Pressure {
    /// Returns the node's current pressure conditions.
    pub fn conditions(&self, now: Instant) -> PressureConditions {
        let holds = |since: Option<Instant>| since.is_some_and(|at| now.since(at) < TRANSITION);
        PressureConditions { memory: holds(self.memory), disk: holds(self.disk) }
    }
}

/// The memory and disk usage of all Pods, in bytes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TotalUsage {
    /// The versions of the Pod workers and of the runtime's sandboxes that were measured.
    versions: (u64, u64),
    memory: i64,
    /// Includes the files that were written on the node itself.
    disk: i64,
}

/// The memory and disk usage of a Pod.
struct PodUsage {
    uid: Str,
    /// The index, memory usage and disk usage of each container.
    containers: Vec<(usize, i64, i64)>,
    /// The disk usage of `emptyDir` volumes.
    volumes: i64,
}

impl PodUsage {
    fn measure(uid: &Str, sandbox: &Sandbox) -> PodUsage {
        let running = sandbox.slots.iter().enumerate().filter_map(|(index, slot)| {
            let container = slot.current.as_deref().filter(|container| container.running())?;
            let disk = container.layer_bytes() + container.log.size();
            Some((index, container.memory_used(), disk as i64))
        });
        let volumes = empty_dir_volumes(sandbox).map(|(_, _, size)| size);
        PodUsage { uid: uid.clone(), containers: running.collect(), volumes: volumes.sum() }
    }

    fn of_container(&self, index: usize, starved: PressureResource) -> i64 {
        let usage = self.containers.iter().find(|(other, ..)| *other == index);
        usage.map_or(0, |(_, memory, disk)| match starved {
            PressureResource::Memory => *memory,
            PressureResource::Disk => *disk,
        })
    }

    fn of(&self, starved: PressureResource) -> i64 {
        let usage = self.containers.iter().map(|(_, memory, disk)| match starved {
            PressureResource::Memory => *memory,
            PressureResource::Disk => *disk,
        });
        usage.sum::<i64>() + if starved == PressureResource::Disk { self.volumes } else { 0 }
    }
}

/// A resource that can be under pressure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PressureResource {
    Memory,
    Disk,
}

impl PressureResource {
    fn resource(self) -> &'static str {
        match self {
            PressureResource::Memory => "memory",
            PressureResource::Disk => "ephemeral-storage",
        }
    }
}

impl Kubelet {
    /// Enforces storage limits, updates the pressure conditions, and evicts at most one Pod for
    /// node pressure.
    pub(crate) fn check_eviction(&mut self) {
        // Reuse the totals while no Pod has changed, so that an idle node costs the same with any
        // number of Pods.
        let versions = (self.agent.workers.version(), self.machine.pods_version());
        let mut measured = None;
        let total =
            self.agent.usage.filter(|usage| usage.versions == versions).unwrap_or_else(|| {
                let usages = measured.insert(self.measure_pods());
                self.enforce_storage_limits(usages);
                self.total_usage(usages, versions)
            });
        self.agent.usage = Some(total);

        let memory_available = self.memory_available(total);
        let disk = self.config.ephemeral_storage.value();
        let disk_available = self.disk_available(total);
        let disk_available = disk_available + self.collect_images(disk, disk_available);
        self.machine.free = disk_available.max(0) as u64;

        if memory_available < MEMORY_MIN {
            self.agent.pressure.memory = Some(self.now);
        }
        if disk_available < disk / 100 * DISK_MIN {
            self.agent.pressure.disk = Some(self.now);
        }
        let after = self.agent.pressure.conditions(self.now);
        let before = std::mem::replace(&mut self.agent.pressure.checked, after);
        if before != after {
            self.pressure_changed(before, after);
        }

        // Memory is reclaimed before disk. Only one Pod is evicted per check, because that may be
        // enough.
        let (starved, threshold, available) = if memory_available < MEMORY_MIN {
            (PressureResource::Memory, MEMORY_MIN, memory_available)
        } else {
            (PressureResource::Disk, disk / 100 * DISK_MIN, disk_available)
        };
        if available < threshold {
            let usages = measured.unwrap_or_else(|| self.measure_pods());
            self.evict_for(starved, &usages, threshold, available);
        }
    }

    /// Measures the node as an eviction check would now. This needs no running kubelet.
    pub fn usage(&self, now: Instant) -> NodeUsage {
        let total = self.total_usage(&self.measure_pods(), (0, 0));
        let memory_bytes = self.config.memory.value();
        NodeUsage {
            millicores: self.config.cpu.milli_value(),
            millicores_used: self.machine.cpu_used(now),
            memory_bytes,
            memory_bytes_used: self.machine.memory_used(memory_bytes),
            disk_bytes: self.config.ephemeral_storage.value(),
            disk_bytes_free: self.disk_available(total).max(0),
            booted: self.machine.booted(),
        }
    }

    /// Returns the bytes of the disk that the system leaves for images, Pods and other files.
    pub fn usable_disk(&self) -> i64 {
        self.config.ephemeral_storage.value() / 100 * (100 - DISK_SYSTEM)
    }

    fn total_usage(&self, usages: &[PodUsage], versions: (u64, u64)) -> TotalUsage {
        let sum = |starved| usages.iter().map(|usage| usage.of(starved)).sum::<i64>();
        let disk = sum(PressureResource::Disk).saturating_add(self.machine.written_bytes());
        TotalUsage { versions, memory: sum(PressureResource::Memory), disk }
    }

    /// Returns whether eviction checks have no effect until a Pod or an image changes.
    pub(crate) fn has_steady_headroom(&self) -> bool {
        let versions = (self.agent.workers.version(), self.machine.pods_version());
        let Some(total) = self.agent.usage.filter(|usage| usage.versions == versions) else {
            return false;
        };

        // Image garbage collection starts before disk pressure does.
        let disk_available = self.disk_available(total);
        self.agent.pressure.checked == PressureConditions::default()
            && self.memory_available(total) >= MEMORY_MIN
            && crate::image_gc::has_room(self.config.ephemeral_storage.value(), disk_available)
            && self.machine.free == disk_available as u64
    }

    fn memory_available(&self, total: TotalUsage) -> i64 {
        self.config.memory.value() - self.system_memory() - total.memory
    }

    fn disk_available(&self, total: TotalUsage) -> i64 {
        let images = self.machine.images.values().map(|image| image.size).sum::<i64>();
        self.usable_disk() - images - total.disk
    }

    fn measure_pods(&self) -> Vec<PodUsage> {
        let running = self.machine.pods().filter(|(_, sandbox)| sandbox.ready);
        running.map(|(uid, sandbox)| PodUsage::measure(uid, sandbox)).collect()
    }

    /// Records a SystemOOM Event if a container was killed at `at` because the node itself, not
    /// the container's limit, ran out of memory.
    pub(crate) fn report_system_oom(&mut self, uid: &Str, at: Instant) {
        let slots = self.machine.pod(uid).into_iter().flat_map(|pod| &pod.slots);
        let victim = slots.filter_map(|slot| slot.current.as_deref()).find(|container| {
            let exit = container.exit.as_ref().filter(|exit| exit.at == at);
            exit.is_some_and(|exit| exit.reason == "OOMKilled")
                && container.set.memory >= container.set.node.1
        });

        if let Some(victim) = victim {
            let name =
                base::path::base_name(victim.set.title.split(' ').next().unwrap_or_default());
            let pid = victim.node_pid;
            let text = format!("System OOM encountered, victim process: {name}, pid: {pid}");
            self.node_event_of("Warning", "SystemOOM", text);
        }
    }

    /// Evicts Pods that exceed their ephemeral storage limits.
    fn enforce_storage_limits(&mut self, usages: &[PodUsage]) {
        for usage in usages {
            let worker = self.agent.workers.get(&usage.uid);
            let Some(worker) = worker.filter(|it| it.stage == Stage::Syncing) else { continue };
            if let Some((field, why)) = self.storage_limit_error(usage, worker) {
                self.record_eviction(&usage.uid, &field, &why);
                self.evict(&usage.uid, why);
            }
        }
    }

    /// Returns the field of a storage limit that a Pod exceeds, and the message.
    fn storage_limit_error(&self, usage: &PodUsage, worker: &Worker) -> Option<(String, String)> {
        let spec = &worker.pod.spec;
        for (name, limit, used) in empty_dir_volumes(self.machine.pod(&usage.uid)?) {
            if let Some(limit) = limit.filter(|limit| used > limit.value()) {
                let name = &**name;
                let why =
                    format!("Usage of EmptyDir volume {name:?} exceeds the limit \"{limit}\". ");
                return Some((format!("spec.volumes[{name}].emptyDir.sizeLimit"), why));
            }
        }

        let limit = |limits: &Map<Quantity>| limits.get("ephemeral-storage").cloned();
        let field = |index| container_field(worker, index, "resources.limits.ephemeral-storage");
        let mut pod_limit = Quantity::ZERO;
        for container_spec in &spec.containers {
            limit(&container_spec.resources.limits).iter().for_each(|limit| pod_limit.add(limit));
        }
        if !pod_limit.is_zero() && usage.of(PressureResource::Disk) > pod_limit.value() {
            let why = "Pod ephemeral local storage usage exceeds the total limit of containers";
            let limited = (0..worker.containers.len()).filter_map(|index| {
                let limit = limit(&worker.spec(index).resources.limits)?;
                Some((usage.of_container(index, PressureResource::Disk) - limit.value(), index))
            });
            let index = limited.max().map_or(worker.init_count(), |(_, index)| index);
            return Some((field(index), format!("{why} {pod_limit}. ")));
        }

        usage.containers.iter().find_map(|(index, _, disk)| {
            let container_spec = worker.spec(*index);
            let limit =
                limit(&container_spec.resources.limits).filter(|limit| *disk > limit.value())?;
            let name = &container_spec.name;
            let why = format!(
                "Container {name} exceeded its local ephemeral storage limit \"{limit}\". "
            );
            Some((field(*index), why))
        })
    }

    /// Evicts one Pod, ranked as upstream: usage above requests first, then lowest priority, then
    /// largest excess.
    fn evict_for(
        &mut self,
        starved: PressureResource,
        usages: &[PodUsage],
        threshold: i64,
        available: i64,
    ) {
        let resource = starved.resource();
        let text = format!("Attempting to reclaim {resource}");
        self.node_event_of("Warning", "EvictionThresholdMet", text);
        let field = format!("resourceName={resource:?}");
        self.log_eviction(381, "attempting to reclaim", &field);

        // Remove unused images before evicting a Pod.
        if starved == PressureResource::Disk
            && available + self.remove_images(i64::MAX) >= threshold
        {
            let text = "able to reduce resource pressure without evicting pods.";
            return self.log_eviction(388, text, &field);
        }
        self.log_eviction(392, "must evict pod(s) to reclaim", &field);

        let rank = |usage: &&PodUsage| {
            let worker = &self.agent.workers[&usage.uid];
            let request = requested(&worker.pod.spec, resource);
            let excess = usage.of(starved) - request;
            (excess <= 0, priority(&worker.pod), -excess, usage.uid.clone())
        };
        let is_evictable = |usage: &&PodUsage| {
            let worker = self.agent.workers.get(&usage.uid);
            worker.is_some_and(|w| w.stage == Stage::Syncing && priority(&w.pod) < CRITICAL)
        };
        let Some(victim) = usages.iter().filter(is_evictable).min_by_key(rank) else {
            return self.log_eviction(444, "unable to evict any pods from the node", "");
        };

        // The message gives whole KiB.
        let [threshold, available] =
            [threshold, available.max(0)].map(|bytes| Quantity::bytes(bytes >> 10 << 10));
        let mut message = format!(
            "The node was low on resource: {resource}. Threshold quantity: {threshold}, available: {available}. "
        );
        let worker = &self.agent.workers[&victim.uid];
        let mut excesses = Vec::new();
        for (index, ..) in &victim.containers {
            let used = victim.of_container(*index, starved);
            let container_spec = worker.spec(*index);
            let request =
                container_spec.resources.requests.get(resource).cloned().unwrap_or(Quantity::ZERO);
            excesses.push((used - request.value(), *index));
            if used > request.value() {
                let used = Quantity::bytes(used >> 10 << 10);
                message += &format!(
                    "Container {} was using {used}, request is {request}, has larger consumption of {resource}. ",
                    container_spec.name
                );
            }
        }

        let index = excesses.iter().max().map_or(worker.init_count(), |(_, index)| *index);
        let field = container_field(worker, index, &format!("resources.requests.{resource}"));
        let uid = victim.uid.clone();
        self.record_eviction(&uid, &field, &message);
        self.evict(&uid, message);
    }

    fn evict(&mut self, uid: &Str, why: String) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing {
            return;
        }

        worker.failed = Some((EVICTED, why.clone().into()));
        worker.grace = GRACE;
        let meta = &worker.pod.metadata;
        let field = format!("pod=\"{}/{}\"", meta.namespace, meta.name);
        self.log_eviction(635, "pod is evicted successfully", &field);
        self.pod_event(uid, None, "Warning", "Evicted", why);
        self.terminate(uid);
    }

    /// Returns the eviction manager's latest log lines, oldest first.
    pub fn eviction_log(&self) -> &[(Instant, Str)] {
        &self.eviction_log
    }

    /// Logs the message that upstream's `eviction_manager.go` has at this line.
    fn log_eviction(&mut self, line: u32, text: &str, fields: &str) {
        let source = format!("eviction_manager.go:{line}");
        let message = format!("\"Eviction manager: {text}\" {fields}");
        let entry = runtime::components::klog('I', self.now, &source, message.trim_end());

        let log = std::sync::Arc::make_mut(&mut self.eviction_log);
        if log.len() == LOG_LINES_MAX {
            // Lasting pressure repeats its lines with every check, so keep those that name a Pod longest.
            let repeated =
                log[..LOG_LINES_MAX / 2].iter().position(|(_, old)| !old.contains(" pod="));
            log.remove(repeated.unwrap_or(0));
        }
        log.push((self.now, entry.into()));
    }

    /// Returns the reason and message if node pressure prevents admitting the Pod.
    pub(crate) fn under_pressure(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let PressureConditions { memory, disk } = self.agent.pressure.conditions(self.now);
        let tolerates_pressure = pod.spec.tolerations.iter().any(|toleration| {
            matches!(&*toleration.key, "" | "node.kubernetes.io/memory-pressure")
        });
        let is_best_effort = qos::class_of(&pod.spec) == "BestEffort";

        // Disk pressure keeps out all but critical Pods. Memory pressure keeps out only BestEffort
        // Pods that don't tolerate it.
        let condition = match (disk, memory && is_best_effort && !tolerates_pressure) {
            _ if priority(pod) >= CRITICAL => return None,
            (true, _) => "DiskPressure",
            (false, true) => "MemoryPressure",
            (false, false) => return None,
        };
        Some(("Evicted", format!("The node had condition: [{condition}]. ")))
    }
}

/// The type of the condition set on an evicted Pod.
pub(crate) const DISRUPTED: Str = base::lit!("DisruptionTarget");
/// The status reason of an evicted Pod.
pub(crate) const EVICTED: Str = base::lit!("Evicted");
/// The number of the eviction manager's log lines that a node keeps.
const LOG_LINES_MAX: usize = 200;

fn priority(pod: &Pod) -> i32 {
    pod.spec.priority.unwrap_or(0)
}

fn requested(spec: &PodSpec, resource: &str) -> i64 {
    runtime::resources::of_pod(spec).requests.get(resource).map_or(0, Quantity::value)
}

/// Returns the name, size limit and usage of each disk-backed `emptyDir` volume.
fn empty_dir_volumes(sandbox: &Sandbox) -> impl Iterator<Item = (&Str, Option<&Quantity>, i64)> {
    sandbox.empty_dirs().map(|(spec, tree)| {
        let limit = spec.empty_dir.as_ref().and_then(|empty_dir| empty_dir.size_limit.as_ref());
        // An empty volume contains only its root directory.
        let used = if tree.len() > 1 { size(tree) as i64 } else { 0 };
        (&spec.name, limit, used)
    })
}
