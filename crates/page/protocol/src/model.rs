//! Typed view models: the data that one diagram needs beyond the common fields of an item.
//!
//! Each diagram has a submodule with its own types. A layout reads those types and never parses
//! display text.

pub mod application;
pub mod autoscaler;
pub mod cluster;
pub mod config;
pub mod cronjob;
pub mod daemonset;
pub mod deployment;
pub mod ingress;
pub mod inside;
pub mod job;
pub mod labels;
pub mod namespace;
pub mod network_policy;
pub mod node_resources;
pub mod pod;
pub mod rbac;
pub mod service;
pub mod statefulset;
pub mod storage;

use serde::{Deserialize, Serialize};

/// The diagram-specific data of an [`Item`](crate::Item).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Model {
    /// The item has only the common fields.
    #[default]
    None,
    /// Objects that the worker counted but didn't send.
    Overflow(Overflow),
    /// The object in focus, which doesn't exist. It's the diagram's only item.
    Absent,
    /// A Pod that was deleted moments ago. It's drawn dashed, and no count includes it.
    DeletedPod,
    // Cluster and Pods.
    PlacedPod(cluster::PlacedPod),
    ClusterNode(cluster::ClusterNode),
    /// A node that runs only the control plane, whose components are drawn instead of its Pods.
    ControlPlaneNode,
    ClusterService(cluster::ClusterService),
    /// The etcd member that is the Raft leader.
    EtcdLeader,
    NodeCount(cluster::NodeCount),
    ListedNode(cluster::ListedNode),
    NodeCapacity(Box<node_resources::NodeCapacity>),
    PodResources(node_resources::PodResources),
    Selection(Box<labels::Selection>),
    Label(labels::Label),
    PodDetail(pod::PodDetail),
    ContainerLane(pod::ContainerLane),
    Timeline(pod::Timeline),

    // Workloads.
    Rollout(Box<deployment::Rollout>),
    Revision(Box<deployment::Revision>),
    DaemonSet(daemonset::DaemonSet),
    DaemonNode(Box<daemonset::DaemonNode>),
    /// A Pod that is only context for the diagram's subject.
    BackgroundPod,
    StatefulSet(Box<statefulset::StatefulSet>),
    Replica(statefulset::Replica),
    Job(Box<job::Job>),
    Completion(job::Completion),
    Attempt(job::Attempt),
    CronJob(Box<cronjob::CronJob>),
    CronRun(Box<cronjob::Run>),
    Autoscaler(Box<autoscaler::Autoscaler>),
    Series(autoscaler::Series),

    // Networking and storage.
    Service(Box<service::Service>),
    Backend(Box<service::Backend>),
    ServiceClient(service::Client),
    Entrypoint(Box<ingress::Entrypoint>),
    Route(Box<ingress::Route>),
    Peer(network_policy::Peer),
    Connection(network_policy::Connection),
    Policy(network_policy::Policy),
    Claim(Box<storage::Claim>),
    Volume(Box<storage::Volume>),
    StorageClass(Box<storage::Class>),
    StorageChain(Box<storage::Chain>),
    // Configuration and access.
    ConfigSource(Box<config::ConfigSource>),
    ConfigKey(config::ConfigKey),
    ConfigReference(config::ConfigReference),
    NamespaceContents(namespace::NamespaceContents),
    WorkloadCard(namespace::WorkloadCard),
    Tile(namespace::Tile),
    AccessTable(rbac::AccessTable),
    Grant(rbac::Grant),
    // The application map.
    Application(application::MapItem),
    // The insides of components.
    Frame(Box<inside::Frame>),
    ApiServer(Box<inside::api_server::Part>),
    Etcd(Box<inside::etcd::Part>),
    Controllers(Box<inside::controllers::Part>),
    Scheduler(Box<inside::scheduler::Part>),
    Cloud(Box<inside::cloud::Part>),
    Kubelet(Box<inside::kubelet::Part>),
    KubeProxy(Box<inside::kube_proxy::Part>),
    RequestPath(Box<inside::request_path::Part>),
}

/// Objects that a diagram counts but doesn't draw. Shown as a "+N more" button.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overflow {
    /// The number of objects left out.
    pub hidden: u32,
    /// How many of them have a problem.
    pub failing: u32,
    /// The table that the button opens.
    pub listing: Listing,
}

/// Selects the objects that the Resources table lists.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listing {
    /// The kind, such as `Pod`.
    pub kind: String,
    /// The namespace. Empty for all namespaces.
    pub namespace: String,
    /// A label selector, as `kubectl get -l` takes it. Empty for all objects.
    pub selector: String,
    /// Text that each row must contain, such as a node name. Empty for all rows.
    pub filter: String,
}
