//! Node and kubelet configuration.
//!
//! Upstream: `pkg/kubelet/apis/config/types.go`.

use api::core::v1::Taint;
use api::{Map, Quantity};
use base::{Duration, Str};
use network::IpAddr;

/// The configuration of a node and its kubelet.
#[derive(Clone, Debug)]
pub struct NodeConfig {
    /// The node's name, which is also its hostname.
    pub name: Str,
    /// The node's internal IP address.
    pub internal_ip: IpAddr,
    /// The CPU capacity.
    pub cpu: Quantity,
    /// The memory capacity.
    pub memory: Quantity,
    /// The maximum number of Pods.
    pub pods: i64,
    /// The ephemeral storage capacity.
    pub ephemeral_storage: Quantity,
    /// Additional resources, such as `nvidia.com/gpu` or `hugepages-2Mi`.
    pub extended: Map<Quantity>,
    /// The resources subtracted from capacity to get allocatable.
    pub reserved: Map<Quantity>,
    /// Labels in addition to the standard node labels.
    pub labels: Map<Str>,
    /// The taints to register with.
    pub taints: Vec<Taint>,
    /// The provider ID, such as `aws:///…`. Empty without a cloud provider.
    pub provider_id: Str,
    /// Whether the cloud-controller-manager must initialize the node.
    pub external_cloud: bool,
    /// The CPU architecture, such as `amd64` or `arm64`.
    pub arch: Str,
    /// Operating system as `kubectl get nodes -o wide` shows it.
    pub os_image: Str,
    /// The kernel version.
    pub kernel: Str,
    /// The kubelet version.
    pub kubelet_version: Str,
    /// The container runtime version.
    pub runtime_version: Str,
    /// The DNS servers for Pods (`clusterDNS`).
    pub cluster_dns: Vec<IpAddr>,
    /// The flags and configuration fields that were given but have no effect.
    pub ignored_settings: Vec<String>,
    /// The names and patterns of the unsafe sysctls that Pods may set (`allowedUnsafeSysctls`).
    pub allowed_unsafe_sysctls: Vec<Str>,
    /// The cluster's DNS domain.
    pub cluster_domain: Str,
    /// The directory of the static Pod manifests, or empty for none.
    pub static_pod_path: Str,
    /// Whether container statuses include `user`, as with runtimes that support
    /// `supplementalGroupsPolicy`.
    pub container_users: bool,
    /// The durations of runtime operations.
    pub times: Times,
}

/// The simulated durations of container runtime operations.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Times {
    /// The time to create a sandbox and set up its network.
    pub sandbox: Duration,
    /// The time to create and start a container.
    pub start: Duration,
    /// The relist period of the Pod lifecycle event generator (PLEG).
    pub relist: Duration,
    /// The delay of the on-demand relist after a sync that changed the runtime.
    pub inspect: Duration,
    /// The delay before retrying a failed sync, plus up to 50% jitter.
    pub retry: Duration,
}

impl Default for Times {
    fn default() -> Times {
        Times {
            sandbox: Duration::millis(120),
            start: Duration::millis(45),
            relist: Duration::secs(1),
            inspect: Duration::millis(60),
            retry: Duration::secs(10),
        }
    }
}

impl NodeConfig {
    /// Returns the configuration of a node with 4 CPUs, 8 GiB of memory and up to 110 Pods.
    pub fn new(name: impl Into<Str>, internal_ip: IpAddr) -> NodeConfig {
        NodeConfig {
            name: name.into(),
            internal_ip,
            cpu: Quantity::units(4),
            memory: Quantity::bytes(8 << 30),
            pods: 110,
            ephemeral_storage: Quantity::bytes(100 << 30),
            extended: Map::new(),
            // The hard eviction threshold for memory.
            reserved: [(base::lit!("memory"), Quantity::bytes(100 << 20))].into_iter().collect(),
            labels: Map::new(),
            taints: Vec::new(),
            provider_id: Str::new(),
            external_cloud: false,
            arch: base::lit!("amd64"),
            os_image: base::lit!("Debian GNU/Linux 12 (bookworm)"),
            kernel: base::lit!("6.1.0-generic"),
            kubelet_version: base::intern(api::version::FULL),
            runtime_version: base::lit!("containerd://2.1.4"),
            cluster_dns: vec!["10.96.0.10".parse().expect("a constant address")],
            ignored_settings: Vec::new(),
            allowed_unsafe_sysctls: Vec::new(),
            cluster_domain: base::lit!("cluster.local"),
            static_pod_path: base::lit!("/etc/kubernetes/manifests"),
            container_users: true,
            times: Times::default(),
        }
    }

    /// Returns the node's `status.capacity`.
    pub fn capacity(&self) -> Map<Quantity> {
        let mut capacity = self.extended.clone();
        capacity.insert("cpu", self.cpu.clone());
        capacity.insert("ephemeral-storage", self.ephemeral_storage.clone());
        capacity.insert("memory", self.memory.clone());
        capacity.insert("pods", Quantity::units(self.pods));
        capacity
    }

    /// Returns the node's `status.allocatable`.
    pub fn allocatable(&self) -> Map<Quantity> {
        let mut allocatable = self.capacity();
        for (name, amount) in self.reserved.iter() {
            if let Some(remaining) = allocatable.get_mut(name) {
                remaining.sub(amount);
            }
        }
        allocatable
    }
}
