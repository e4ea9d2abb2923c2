//! Cluster configuration.

use base::{Instant, Str};
pub use cloud_controller_manager::{NodeGroup, Provider};
use compat::{Compat, Releases};
pub use scheduler::Config as SchedulerConfig;

use crate::command::Entry;
use crate::platform::Platform;

/// The initial configuration of a cluster.
#[derive(Clone, Debug)]
pub struct Config {
    /// The names, StorageClass and published ports of the platform that runs the cluster.
    pub platform: Platform,
    /// Whether the terminal's cluster tools must not replace the cluster, as in a lesson.
    pub is_fixed: bool,
    /// The random seed. Equal seeds give identical runs.
    pub seed: u64,
    /// The virtual time at startup.
    pub start: Instant,
    /// The initial number of worker nodes.
    pub nodes: usize,
    /// The CPU capacity per node in millicores.
    pub node_cpu_milli: i64,
    /// The memory capacity per node in bytes.
    pub node_memory: i64,
    /// The maximum number of Pods per node.
    pub node_pods: i64,
    /// The zones to spread nodes across. If empty, nodes have no zone label.
    pub zones: Vec<Str>,
    /// The scheduler configuration.
    pub scheduler: SchedulerConfig,
    /// The cloud provider.
    pub provider: Provider,
    /// The minimum and maximum size of the default node group, or `None` for the default limits.
    pub machines: Option<(usize, usize)>,
    /// Additional node groups. Their nodes are numbered after the default group's.
    pub groups: Vec<NodeGroup>,
    /// The enabled components.
    pub parts: Components,
    /// The number of kube-controller-manager and kube-scheduler replicas. Leader election is used
    /// only with more than one.
    pub control_plane_replicas: usize,
    /// The number of etcd members. With more than one, every write needs a quorum.
    pub etcd_members: u8,
    /// Whether control plane components run as static Pods on a dedicated node.
    pub control_plane_node: bool,
    /// The API server options.
    pub api_server: apiserver::Options,
    /// The cluster CIDR for Pod IP addresses. Defaults to a range large enough for all nodes.
    pub cluster_range: Option<network::Cidr>,
    /// The hosts outside the cluster.
    pub outside: network::Outside,
    /// The domain for whose hosts the ingress controller has a trusted default certificate.
    pub wildcard_domain: Option<Str>,
    /// Images to add to the built-in catalog.
    pub images: Vec<runtime::ScenarioImage>,
    /// The maximum delay before kube-proxy applies new iptables rules on a node. Zero updates all
    /// nodes immediately.
    pub proxy_delay: base::Duration,
    /// A fixed duration for all image pulls, or `None` to derive it from the image size.
    pub pull: Option<base::Duration>,
    /// Commands that the scenario runs on a schedule. [`Instant::START`] means the cluster's start
    /// time.
    pub timeline: Vec<Entry>,
    /// The names and contents of the files that the terminal's home directory starts with.
    pub files: Vec<(Str, Str)>,
    /// The changes that apply. From the first command on, they are those of the latest command's release.
    pub compat: Compat,
    /// The releases in which the commands were entered. This and `compat` also apply to every cluster
    /// that replaces this one.
    pub releases: Releases,
}

/// The enabled control plane components and add-ons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Components {
    /// kube-controller-manager
    pub controller_manager: bool,
    /// The controllers that a namespace needs to accept Pods. Used when kube-controller-manager is
    /// disabled.
    pub namespace_basics: bool,
    /// kube-scheduler
    pub scheduler: bool,
    /// cloud-controller-manager, if there is a cloud provider
    pub cloud_controller_manager: bool,
    /// kube-proxy on every node
    pub kube_proxy: bool,
    /// Cluster DNS
    pub dns: bool,
    /// Whether an ingress controller is preinstalled. One can also be installed later.
    pub ingress: bool,
    /// Whether the Gateway API CRDs and a GatewayClass, served by the ingress controller, are
    /// preinstalled.
    pub gateway: bool,
    /// Whether metrics-server is preinstalled. It can also be installed later.
    pub metrics: bool,
    /// Whether there is a default StorageClass, backed by node-local directories.
    pub storage: bool,
}

impl Components {
    /// All standard components, without the optional add-ons.
    pub const ALL: Components = Components {
        controller_manager: true,
        namespace_basics: false,
        scheduler: true,
        cloud_controller_manager: true,
        kube_proxy: true,
        dns: true,
        ingress: false,
        gateway: false,
        metrics: false,
        storage: false,
    };
    /// Only the API server and the controllers that create a namespace's ServiceAccount and root CA
    /// ConfigMap.
    pub const API_SERVER: Components = Components {
        controller_manager: false,
        namespace_basics: true,
        scheduler: false,
        cloud_controller_manager: false,
        kube_proxy: false,
        dns: false,
        ingress: false,
        gateway: false,
        metrics: false,
        storage: false,
    };
}

/// The maximum supported number of nodes.
const NODES_MAX: usize = 5_000;

impl Config {
    /// The names that [`Config::restrict_to`] accepts, for error messages.
    pub const PART_NAMES: &str = "apiserver, controller-manager, scheduler, cloud-controller-manager, kube-proxy, dns or kubelet (the kube- prefix is optional)";

    /// Disables all but the named components and the API server. Without `kubelet`, there are no
    /// nodes.
    ///
    /// Returns the first unknown name as the error, leaving the configuration unchanged.
    pub fn restrict_to<'a>(&mut self, names: &'a [String]) -> Result<(), &'a str> {
        let mut parts = Components::API_SERVER;
        let mut nodes = 0;
        let mut machines = Some((0, 0));
        let mut groups = Vec::new();

        for name in names {
            match name.strip_prefix("kube-").unwrap_or(name) {
                "apiserver" => {}
                "controller-manager" => {
                    parts.controller_manager = true;
                    parts.namespace_basics = false;
                }
                "scheduler" => parts.scheduler = true,
                "proxy" => parts.kube_proxy = true,
                "dns" | "coredns" => parts.dns = true,
                "cloud-controller-manager" => parts.cloud_controller_manager = true,
                "let" | "kubelet" => {
                    nodes = self.nodes;
                    machines = self.machines;
                    groups = self.groups.clone();
                }
                _ => return Err(name),
            }
        }

        self.parts = parts;
        self.nodes = nodes;
        self.machines = machines;
        self.groups = groups;
        Ok(())
    }

    /// Returns the name of a node by its number. The control plane node is 0.
    pub(crate) fn node_name(&self, number: usize) -> Str {
        match number {
            0 => self.platform.control_plane.clone(),
            _ => self.platform.workers.of(number, crate::boot::node_ip(number)),
        }
    }

    /// Returns whether the control plane has a node, with or without static Pods.
    pub(crate) fn has_control_plane_node(&self) -> bool {
        self.control_plane_node || self.platform.is_self_hosted && self.provider == Provider::None
    }

    /// Returns the minimum and maximum size of the default node group.
    pub fn group_limits(&self) -> (usize, usize) {
        let usual = (self.nodes, (self.nodes * 2).clamp(10, NODES_MAX).max(self.nodes));
        self.machines.unwrap_or(usual)
    }
}

impl Default for Config {
    fn default() -> Config {
        Config {
            platform: Platform::default(),
            is_fixed: false,
            seed: 1,
            start: Instant::START,
            nodes: 3,
            node_cpu_milli: 4_000,
            node_memory: 8 << 30,
            node_pods: 110,
            zones: Vec::new(),
            scheduler: SchedulerConfig::default(),
            provider: Provider::None,
            machines: None,
            groups: Vec::new(),
            parts: Components::ALL,
            control_plane_replicas: 1,
            etcd_members: 1,
            control_plane_node: false,
            api_server: apiserver::Options::default(),
            cluster_range: None,
            outside: network::Outside::default(),
            wildcard_domain: None,
            images: Vec::new(),
            proxy_delay: base::Duration::ZERO,
            pull: None,
            timeline: Vec::new(),
            files: Vec::new(),
            compat: Compat::default(),
            releases: Releases::default(),
        }
    }
}
