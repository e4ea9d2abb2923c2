//! The cgroup v2 files of containers and Pods, as the kubelet's systemd driver lays them out.
//!
//! Upstream: `pkg/kubelet/cm/helpers_linux.go` and `pkg/kubelet/cm/pod_container_manager_linux.go`.
//!
//! Known deviations:
//! - The files are read-only, and cover only CPU and memory. The slices of QoS classes have none.
//! - The pause container has no cgroup, and a Pod's has no `cpu.stat` or `memory.events`.
//! - `memory.events` is all zeros: there is no page cache to reclaim, and an OOM kill ends the cgroup.

use api::Quantity;
use api::core::v1::PodSpec;
use base::Instant;
use shell::files::{Kind, Node, Tree};

use crate::container::{Sandbox, Settings};
use crate::cpu::CpuUsage;
use crate::resources;

/// The directory of all Pods' cgroups in a node's filesystem.
pub(crate) const PODS_DIRECTORY: &str = "sys/fs/cgroup/kubepods.slice/";

/// The files of a container's cgroup.
pub(crate) const FILES: [&str; 7] = [
    "cgroup.controllers",
    "cpu.max",
    "cpu.stat",
    "cpu.weight",
    "memory.current",
    "memory.events",
    "memory.max",
];

/// The settings and usage of a cgroup, in millicores and bytes.
pub(crate) struct Cgroup {
    cpu_request: i64,
    cpu_limit: Option<i64>,
    memory_limit: Option<i64>,
    memory_used: i64,
    /// The CPU usage, if the cgroup is a container's.
    cpu: Option<CpuUsage>,
}

impl Cgroup {
    pub fn of_container(settings: &Settings, memory_used: i64, cpu: CpuUsage) -> Cgroup {
        let (node_cpu, node_memory) = settings.node;
        Cgroup {
            cpu_request: settings.cpu_weight,
            cpu_limit: (settings.cpu != node_cpu).then_some(settings.cpu),
            memory_limit: (settings.memory != node_memory).then_some(settings.memory),
            memory_used,
            cpu: Some(cpu),
        }
    }

    fn of_pod(pod: &PodSpec, memory_used: i64) -> Cgroup {
        let total = resources::of_pod(pod);

        // One container without a limit leaves the Pod without one. The kubelet appends the ephemeral
        // containers to the others, and they don't count.
        let limit = |name: &str| {
            let count = pod.containers.len().saturating_sub(pod.ephemeral_containers.len());
            let mut containers =
                pod.init_containers.iter().chain(pod.containers.iter().take(count));
            if containers.all(|spec| resources::limit(pod, spec, name).is_some()) {
                total.limits.get(name)
            } else {
                None
            }
        };
        Cgroup {
            cpu_request: total.requests.get("cpu").map_or(0, Quantity::milli_value),
            cpu_limit: limit("cpu").map(Quantity::milli_value),
            memory_limit: limit("memory").map(Quantity::value),
            memory_used,
            cpu: None,
        }
    }

    /// Returns the content of one of the cgroup's files.
    pub fn file(&self, name: &str) -> Option<String> {
        let limit = |value: Option<i64>| value.map_or("max".to_string(), |value| value.to_string());
        Some(match name {
            "cgroup.controllers" => "cpuset cpu io memory hugetlb pids\n".into(),
            "cpu.max" => {
                let quota_micros = self.cpu_limit.map(|cpu| cpu.saturating_mul(100).max(1_000));
                format!("{} 100000\n", limit(quota_micros))
            }
            "cpu.stat" => self.cpu?.stat(self.cpu_limit),
            "cpu.weight" => format!("{}\n", weight(self.cpu_request)),
            "memory.current" => format!("{}\n", self.memory_used),
            "memory.events" if self.cpu.is_some() => {
                "low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0\n".into()
            }
            "memory.max" => format!("{}\n", limit(self.memory_limit)),
            _ => return None,
        })
    }

    fn add_files(&self, directory: &str, tree: &mut Tree) {
        for name in FILES {
            let Some(text) = self.file(name) else { continue };
            let file = Kind::File(text.into(), 0);
            tree.insert(format!("{directory}/{name}").into(), Node::new(file, 0o444));
        }
    }
}

/// Adds the cgroups of a running Pod and its containers to a node's files.
pub(crate) fn add_pod(uid: &str, sandbox: &Sandbox, now: Instant, tree: &mut Tree) {
    let Some(pod) = &sandbox.cgroup_spec else { return };
    let parent = match api::qos::class_of(pod).to_ascii_lowercase().as_str() {
        "guaranteed" => "kubepods".to_string(),
        class => format!("kubepods-{class}.slice/kubepods-{class}"),
    };
    let directory = format!("{PODS_DIRECTORY}{parent}-pod{}.slice", uid.replace('-', "_"));

    let mut memory_used = 0;
    let containers = sandbox.slots.iter().filter_map(|slot| slot.current.as_deref());
    for container in containers.filter(|container| container.running()) {
        let id = container.id.trim_start_matches("containerd://");
        let cgroup =
            Cgroup::of_container(&container.set, container.memory_used(), container.cpu_usage(now));
        cgroup.add_files(&format!("{directory}/cri-containerd-{id}.scope"), tree);
        memory_used += cgroup.memory_used;
    }
    Cgroup::of_pod(pod, memory_used).add_files(&directory, tree);
}

/// Converts a CPU request to `cpu.weight`: the kubelet turns it into cgroup v1 shares, which runc
/// up to 1.3.1 maps linearly to the range from 1 to 10,000.
fn weight(millicores: i64) -> i64 {
    let shares = (millicores.saturating_mul(1_024) / 1_000).clamp(2, 262_144);
    1 + (shares - 2) * 9_999 / 262_142
}
