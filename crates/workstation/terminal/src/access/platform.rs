//! Access to the platform that runs the cluster, for minikube, kind and k3d.

use base::{BTreeMap, Str};
use kubectl::kubeconfig::Access;

use super::PortMapping;

/// A cluster of this run: the simulated one, or one that it has replaced.
#[derive(Clone, Debug)]
pub struct ClusterInfo {
    /// The name of its preset, which is also that of its tool.
    pub preset: Option<&'static str>,
    /// The name by which that tool knows the cluster.
    pub name: Str,
    /// Its entries in a kubeconfig.
    pub access: Access,
    /// The number of worker nodes that it starts with.
    pub workers: usize,
    /// Whether the tool created it. Otherwise, a course's setup may still create it.
    pub is_from_tool: bool,
    /// Whether it runs only because a tool deleted the one that had replaced it.
    pub follows_deletion: bool,
}

impl ClusterInfo {
    /// Returns whether the cluster belongs to this preset, and so to the tool of the same name.
    pub fn is(&self, preset: &str) -> bool {
        self.preset == Some(preset)
    }
}

/// What a tool can choose about a new cluster.
#[derive(Clone, Debug)]
pub struct ClusterSpec {
    /// The name of the preset that decides everything else.
    pub preset: &'static str,
    /// The cluster's name.
    pub name: Str,
    /// Its entries in a kubeconfig, which follow from the preset and the name.
    pub access: Access,
    /// The number of worker nodes.
    pub workers: usize,
    /// The settings of single nodes, by number. The control plane node is 0.
    pub nodes: BTreeMap<usize, NodeSettings>,
    /// The published ports.
    pub ports: Vec<PortMapping>,
    /// Whether it has cluster DNS.
    pub has_dns: bool,
    /// Whether it has an ingress controller.
    pub has_ingress: bool,
    /// Whether it has metrics-server.
    pub has_metrics: bool,
    /// Whether it has a default StorageClass.
    pub has_storage: bool,
    /// Whether it has the preset's load balancer.
    pub has_load_balancer: bool,
}

/// What a cluster tool has set for one node.
#[derive(Clone, Debug, Default)]
pub struct NodeSettings {
    /// Additional labels.
    pub labels: Vec<(Str, Str)>,
    /// The kubelet's `maxPods`.
    pub pods_max: Option<i64>,
}

/// An add-on that can be installed in a running cluster.
#[derive(Clone, Copy, Debug)]
pub enum Addon {
    /// ingress-nginx
    Ingress,
    /// metrics-server
    Metrics,
    /// The platform's StorageClass.
    Storage,
}

/// The platform. One cluster runs at a time, and it's replaced once the shells have blocked,
/// because they use its nodes' files.
pub trait PlatformAccess {
    /// Returns the simulated cluster.
    fn current_cluster(&self) -> ClusterInfo;

    /// Returns the clusters that have been replaced, oldest first.
    fn replaced_clusters(&self) -> Vec<ClusterInfo>;

    /// Returns whether the cluster must not be replaced, as in a lesson.
    fn is_cluster_fixed(&self) -> bool;

    /// Returns the name that a preset gives a cluster by default.
    fn default_cluster_name(&self, preset: &str) -> &'static str;

    /// Returns a preset's defaults for a cluster with this name.
    fn default_cluster_spec(&self, preset: &'static str, name: &str) -> ClusterSpec;

    /// Replaces the simulated cluster with a new one, and remembers it unless it has the same name.
    fn create_cluster(&mut self, spec: ClusterSpec);

    /// Like [`PlatformAccess::create_cluster`], with the configuration of a replaced cluster.
    fn restore_cluster(&mut self, preset: &str, name: &str);

    /// Forgets a replaced cluster.
    fn forget_cluster(&mut self, preset: &str, name: &str);

    /// Deletes the simulated cluster. The most recently replaced one takes its place, or else one
    /// without a platform.
    fn delete_current_cluster(&mut self);

    /// Returns the manifest of an add-on for the simulated cluster.
    fn addon_manifest(&self, addon: Addon) -> String;

    /// Returns the name of the StorageClass in [`Addon::Storage`].
    fn storage_class_name(&self) -> &'static str;

    /// Returns whether LoadBalancer Services get an address without a tunnel.
    fn has_own_load_balancers(&self) -> bool;

    /// Returns whether LoadBalancer Services are published as by `minikube tunnel`.
    fn has_tunnel(&self) -> bool;

    /// Opens that tunnel, unless it's open.
    fn open_tunnel(&mut self);

    /// Closes that tunnel.
    fn close_tunnel(&mut self);
}
