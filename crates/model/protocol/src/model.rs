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
pub mod shop;
pub mod statefulset;
pub mod storage;

use serde::{Deserialize, Serialize};

use crate::modules;

/// The diagram-specific data of an [`Item`](crate::Item). The page reads it with code in that
/// diagram's [module](crate::modules).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Model {
    /// The item has only the common fields.
    #[default]
    None,
    /// Objects that the worker counted but didn't send.
    Overflow(Overflow),
    /// The object in focus, which doesn't exist. The diagram's other items are its orphans.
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
    #[serde(deserialize_with = "modules::NodeResources::read")]
    NodeCapacity(Box<node_resources::NodeCapacity>),
    #[serde(deserialize_with = "modules::NodeResources::read")]
    PodResources(node_resources::PodResources),
    #[serde(deserialize_with = "modules::Labels::read")]
    Selection(Box<labels::Selection>),
    #[serde(deserialize_with = "modules::Labels::read")]
    Label(labels::Label),
    #[serde(deserialize_with = "modules::Pod::read")]
    PodDetail(pod::PodDetail),
    #[serde(deserialize_with = "modules::Pod::read")]
    ContainerLane(pod::ContainerLane),
    #[serde(deserialize_with = "modules::Rest::read")]
    Timeline(pod::Timeline),

    // Workloads.
    #[serde(deserialize_with = "modules::Deployment::read")]
    Rollout(Box<deployment::Rollout>),
    #[serde(deserialize_with = "modules::Deployment::read")]
    Revision(Box<deployment::Revision>),
    #[serde(deserialize_with = "modules::Daemonset::read")]
    DaemonSet(daemonset::DaemonSet),
    #[serde(deserialize_with = "modules::Daemonset::read")]
    DaemonNode(Box<daemonset::DaemonNode>),
    /// A Pod that is only context for the diagram's subject.
    BackgroundPod,
    #[serde(deserialize_with = "modules::Statefulset::read")]
    StatefulSet(Box<statefulset::StatefulSet>),
    #[serde(deserialize_with = "modules::Statefulset::read")]
    Replica(statefulset::Replica),
    #[serde(deserialize_with = "modules::Job::read")]
    Job(Box<job::Job>),
    #[serde(deserialize_with = "modules::Job::read")]
    Completion(job::Completion),
    #[serde(deserialize_with = "modules::Job::read")]
    Attempt(job::Attempt),
    #[serde(deserialize_with = "modules::Job::read")]
    CronJob(Box<cronjob::CronJob>),
    #[serde(deserialize_with = "modules::Job::read")]
    CronRun(Box<cronjob::Run>),
    #[serde(deserialize_with = "modules::Autoscaler::read")]
    Autoscaler(Box<autoscaler::Autoscaler>),
    #[serde(deserialize_with = "modules::Autoscaler::read")]
    Series(autoscaler::Series),

    // Networking and storage.
    #[serde(deserialize_with = "modules::Service::read")]
    Service(Box<service::Service>),
    #[serde(deserialize_with = "modules::Labels::read")]
    Backend(Box<service::Backend>),
    #[serde(deserialize_with = "modules::Service::read")]
    ServiceClient(service::Client),
    #[serde(deserialize_with = "modules::Ingress::read")]
    Entrypoint(Box<ingress::Entrypoint>),
    #[serde(deserialize_with = "modules::Ingress::read")]
    Route(Box<ingress::Route>),
    #[serde(deserialize_with = "modules::NetworkPolicy::read")]
    Peer(network_policy::Peer),
    #[serde(deserialize_with = "modules::NetworkPolicy::read")]
    Connection(network_policy::Connection),
    #[serde(deserialize_with = "modules::NetworkPolicy::read")]
    Policy(network_policy::Policy),
    #[serde(deserialize_with = "modules::Storage::read")]
    Claim(Box<storage::Claim>),
    #[serde(deserialize_with = "modules::Storage::read")]
    Volume(Box<storage::Volume>),
    #[serde(deserialize_with = "modules::Storage::read")]
    StorageClass(Box<storage::Class>),
    #[serde(deserialize_with = "modules::Storage::read")]
    StorageChain(Box<storage::Chain>),
    // Configuration and access.
    #[serde(deserialize_with = "modules::Config::read")]
    ConfigSource(Box<config::ConfigSource>),
    #[serde(deserialize_with = "modules::Config::read")]
    ConfigKey(config::ConfigKey),
    #[serde(deserialize_with = "modules::Config::read")]
    ConfigReference(config::ConfigReference),
    #[serde(deserialize_with = "modules::Namespace::read")]
    NamespaceContents(namespace::NamespaceContents),
    #[serde(deserialize_with = "modules::WorkloadCards::read")]
    WorkloadCard(namespace::WorkloadCard),
    #[serde(deserialize_with = "modules::WorkloadCards::read")]
    Tile(namespace::Tile),
    #[serde(deserialize_with = "modules::Rbac::read")]
    AccessTable(rbac::AccessTable),
    #[serde(deserialize_with = "modules::Rbac::read")]
    Grant(rbac::Grant),
    // The application map.
    #[serde(deserialize_with = "modules::Application::read")]
    Application(application::MapItem),
    #[serde(deserialize_with = "modules::Shop::read")]
    Shop(Box<shop::Part>),
    // The insides of components.
    Frame(Box<inside::Frame>),
    #[serde(deserialize_with = "modules::ApiServer::read")]
    ApiServer(Box<inside::api_server::Part>),
    #[serde(deserialize_with = "modules::Etcd::read")]
    Etcd(Box<inside::etcd::Part>),
    #[serde(deserialize_with = "modules::Controllers::read")]
    Controllers(Box<inside::controllers::Part>),
    #[serde(deserialize_with = "modules::Scheduler::read")]
    Scheduler(Box<inside::scheduler::Part>),
    #[serde(deserialize_with = "modules::Cloud::read")]
    Cloud(Box<inside::cloud::Part>),
    #[serde(deserialize_with = "modules::Kubelet::read")]
    Kubelet(Box<inside::kubelet::Part>),
    #[serde(deserialize_with = "modules::KubeProxy::read")]
    KubeProxy(Box<inside::kube_proxy::Part>),
    #[serde(deserialize_with = "modules::RequestPath::read")]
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
