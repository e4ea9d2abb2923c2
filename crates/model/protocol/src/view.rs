//! The list of diagrams with their names, order and titles, and the summary that each one shows.

use i18n::{Message, msg};
use serde::{Deserialize, Serialize};

use crate::{Example, Key, StatusIcon};

/// A diagram. Each has an entry in [`ROWS`], a module in `viewmodel` that turns cluster state into
/// items, and a layout in `diagram`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum View {
    /// The control plane, nodes and all Pods. Always sent, because the object tree is built from
    /// it.
    Cluster,
    /// Node resources: the requests, usage and limits on one node.
    #[serde(rename = "Shelf")]
    NodeResources,
    /// All nodes: a grid with one cell per node, for large clusters.
    #[serde(rename = "Dense")]
    AllNodes,
    Pod,
    Labels,
    Deployment,
    DaemonSet,
    StatefulSet,
    Autoscaler,
    Service,
    /// Routing of external requests by host and path.
    Ingress,
    /// PVCs and their volumes.
    Storage,
    ConfigMap,
    Secret,
    Job,
    CronJob,
    Namespace,
    /// Network policies: which Pods can connect to which.
    #[serde(rename = "Reach")]
    NetworkPolicies,
    /// Pod timeline: the steps of a Pod's startup or termination, and the requests that failed.
    #[serde(rename = "Race")]
    PodTimeline,
    /// RBAC: the permissions of each subject.
    #[serde(rename = "Rights")]
    Rbac,
    /// The Application map: all workloads, and the calls between them.
    Application,
    /// One namespace as its customers see it, with every request that was served or turned away.
    Shop,
    /// The API server: the stages of one request.
    ApiServer,
    /// etcd: the latest revisions, and the members that stored one.
    Etcd,
    /// The controller manager: one reconcile of one controller.
    Controllers,
    /// The scheduler: the filters and scores of one scheduling cycle.
    Scheduler,
    /// The cloud controller manager, between the API server and the provider.
    Cloud,
    /// A kubelet: the steps that start a Pod, and its probes.
    Kubelet,
    /// kube-proxy: the iptables rules that one connection passed.
    KubeProxy,
    /// The hops of one network request.
    RequestPath,
}

/// The static description of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The diagram.
    pub view: View,
    /// The name used in scenario files, links and file names.
    pub name: &'static str,
    /// Where its tab is.
    pub place: TabPlace,
    /// The title.
    pub title: Message,
    /// The question that the diagram answers.
    pub asks: Message,
    /// The text shown when the diagram has nothing to draw.
    pub empty: Message,
}

/// Where a diagram's tab is in the bar above the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TabPlace {
    /// It is the first tab of its own group.
    First,
    /// It is a further tab in another diagram's group, in the order of [`ROWS`].
    Beside(View),
    /// It has no tab, and opens from a component in the Cluster diagram.
    Component,
    /// It has no tab and isn't in the gallery. Scenes and links open it by its name.
    Unlisted,
}

/// All diagrams in course order.
pub static ROWS: [Row; 30] = [
    row(
        View::Cluster,
        "cluster",
        TabPlace::First,
        [msg!("view-cluster-title"), msg!("view-cluster-question"), msg!("view-cluster-empty")],
    ),
    row(
        View::AllNodes,
        "dense",
        TabPlace::Beside(View::Cluster),
        [
            msg!("view-all-nodes-title"),
            msg!("view-all-nodes-question"),
            msg!("view-all-nodes-empty"),
        ],
    ),
    row(
        View::NodeResources,
        "shelf",
        TabPlace::Beside(View::Cluster),
        [
            msg!("view-node-resources-title"),
            msg!("view-node-resources-question"),
            msg!("view-node-resources-empty"),
        ],
    ),
    row(
        View::Pod,
        "pod",
        TabPlace::First,
        [msg!("view-pod-title"), msg!("view-pod-question"), msg!("view-pod-empty")],
    ),
    row(
        View::Labels,
        "labels",
        TabPlace::Beside(View::Service),
        [msg!("view-labels-title"), msg!("view-labels-question"), msg!("view-labels-empty")],
    ),
    row(
        View::Deployment,
        "deployment",
        TabPlace::First,
        [
            msg!("view-deployment-title"),
            msg!("view-deployment-question"),
            msg!("view-deployment-empty"),
        ],
    ),
    row(
        View::DaemonSet,
        "daemonset",
        TabPlace::First,
        [
            msg!("view-daemonset-title"),
            msg!("view-daemonset-question"),
            msg!("view-daemonset-empty"),
        ],
    ),
    row(
        View::StatefulSet,
        "statefulset",
        TabPlace::First,
        [
            msg!("view-statefulset-title"),
            msg!("view-statefulset-question"),
            msg!("view-statefulset-empty"),
        ],
    ),
    row(
        View::Autoscaler,
        "autoscaler",
        TabPlace::Beside(View::Deployment),
        [
            msg!("view-autoscaler-title"),
            msg!("view-autoscaler-question"),
            msg!("view-autoscaler-empty"),
        ],
    ),
    row(
        View::Service,
        "service",
        TabPlace::First,
        [msg!("view-service-title"), msg!("view-service-question"), msg!("view-service-empty")],
    ),
    row(
        View::Ingress,
        "ingress",
        TabPlace::First,
        [msg!("view-ingress-title"), msg!("view-ingress-question"), msg!("view-ingress-empty")],
    ),
    row(
        View::NetworkPolicies,
        "reach",
        TabPlace::Beside(View::Service),
        [
            msg!("view-network-policies-title"),
            msg!("view-network-policies-question"),
            msg!("view-network-policies-empty"),
        ],
    ),
    row(
        View::PodTimeline,
        "race",
        TabPlace::Beside(View::Pod),
        [
            msg!("view-pod-timeline-title"),
            msg!("view-pod-timeline-question"),
            msg!("view-pod-timeline-empty"),
        ],
    ),
    row(
        View::Storage,
        "storage",
        TabPlace::First,
        [msg!("view-storage-title"), msg!("view-storage-question"), msg!("view-storage-empty")],
    ),
    row(
        View::ConfigMap,
        "configmap",
        TabPlace::First,
        [
            msg!("view-configmap-title"),
            msg!("view-configmap-question"),
            msg!("view-configmap-empty"),
        ],
    ),
    row(
        View::Secret,
        "secret",
        TabPlace::Beside(View::ConfigMap),
        [msg!("view-secret-title"), msg!("view-secret-question"), msg!("view-secret-empty")],
    ),
    row(
        View::Job,
        "job",
        TabPlace::First,
        [msg!("view-job-title"), msg!("view-job-question"), msg!("view-job-empty")],
    ),
    row(
        View::CronJob,
        "cronjob",
        TabPlace::Beside(View::Job),
        [msg!("view-cronjob-title"), msg!("view-cronjob-question"), msg!("view-cronjob-empty")],
    ),
    row(
        View::Namespace,
        "namespace",
        TabPlace::First,
        [
            msg!("view-namespace-title"),
            msg!("view-namespace-question"),
            msg!("view-namespace-empty"),
        ],
    ),
    row(
        View::Rbac,
        "rights",
        TabPlace::Beside(View::Namespace),
        [msg!("view-rbac-title"), msg!("view-rbac-question"), msg!("view-rbac-empty")],
    ),
    row(
        View::Application,
        "application",
        TabPlace::First,
        [
            msg!("view-application-title"),
            msg!("view-application-question"),
            msg!("view-application-empty"),
        ],
    ),
    row(
        View::Shop,
        "shop",
        TabPlace::Unlisted,
        [msg!("view-shop-title"), msg!("view-shop-question"), msg!("view-shop-empty")],
    ),
    row(
        View::ApiServer,
        "inside-apiserver",
        TabPlace::Component,
        [
            msg!("view-api-server-title"),
            msg!("view-api-server-question"),
            msg!("view-inside-empty"),
        ],
    ),
    row(
        View::Etcd,
        "inside-etcd",
        TabPlace::Component,
        [msg!("view-etcd-title"), msg!("view-etcd-question"), msg!("view-inside-empty")],
    ),
    row(
        View::Controllers,
        "inside-controllers",
        TabPlace::Component,
        [
            msg!("view-controllers-title"),
            msg!("view-controllers-question"),
            msg!("view-inside-empty"),
        ],
    ),
    row(
        View::Scheduler,
        "inside-scheduler",
        TabPlace::Component,
        [msg!("view-scheduler-title"), msg!("view-scheduler-question"), msg!("view-inside-empty")],
    ),
    row(
        View::Cloud,
        "inside-cloud",
        TabPlace::Component,
        [msg!("view-cloud-title"), msg!("view-cloud-question"), msg!("view-inside-empty")],
    ),
    row(
        View::Kubelet,
        "inside-kubelet",
        TabPlace::Component,
        [msg!("view-kubelet-title"), msg!("view-kubelet-question"), msg!("view-inside-empty")],
    ),
    row(
        View::KubeProxy,
        "inside-kube-proxy",
        TabPlace::Component,
        [
            msg!("view-kube-proxy-title"),
            msg!("view-kube-proxy-question"),
            msg!("view-inside-empty"),
        ],
    ),
    row(
        View::RequestPath,
        "request-path",
        TabPlace::Beside(View::Service),
        [
            msg!("view-request-path-title"),
            msg!("view-request-path-question"),
            msg!("view-inside-empty"),
        ],
    ),
];

const fn row(
    view: View,
    name: &'static str,
    place: TabPlace,
    [title, asks, empty]: [Message; 3],
) -> Row {
    Row { view, name, place, title, asks, empty }
}

impl View {
    /// Returns the diagram's entry in [`ROWS`].
    pub fn row(self) -> &'static Row {
        let found = ROWS.iter().find(|row| row.view == self);
        found.expect("a test checks that every diagram has a row")
    }

    /// Returns the diagram with this current or former name.
    pub fn named(name: &str) -> Option<View> {
        let name = if name == "architecture" { "cluster" } else { name };
        ROWS.iter().find(|row| row.name == name).map(|row| row.view)
    }

    /// Returns whether the diagram shows one decision of a component, or one request.
    pub fn is_inside(self) -> bool {
        self >= View::ApiServer
    }

    /// Returns the diagram that opens a component, and the node that the component runs on.
    pub fn opening(key: &str) -> Option<(View, Option<Key>)> {
        let mut parts = key.strip_prefix("part/")?.split('/');
        let view = match parts.next()? {
            "kube-apiserver" => View::ApiServer,
            "kube-controller-manager" => View::Controllers,
            "kube-scheduler" => View::Scheduler,
            "cloud-controller-manager" => View::Cloud,
            "kubelet" => View::Kubelet,
            "kube-proxy" => View::KubeProxy,
            name if name.starts_with("etcd") && !name.contains('#') => View::Etcd,
            _ => return None,
        };

        // A `#` suffix marks something inside the component.
        match parts.next() {
            Some(node) if node.contains('#') => None,
            node => Some((view, node.map(|node| format!("node/{node}")))),
        }
    }

    /// Returns the diagram that shows an object best, based on the kind in its key.
    pub fn fitting(key: &str) -> Option<View> {
        Some(match key.split('/').next()? {
            "node" => View::NodeResources,
            "replicaset" => View::Deployment,
            "horizontalpodautoscaler" => View::Autoscaler,
            "endpointslice" => View::Service,
            "gateway" | "httproute" => View::Ingress,
            "networkpolicy" => View::NetworkPolicies,
            "resourcequota" => View::Namespace,
            "persistentvolume" | "persistentvolumeclaim" | "storageclass" => View::Storage,
            "role" | "clusterrole" | "rolebinding" | "clusterrolebinding" => View::Rbac,
            kind => return View::named(kind),
        })
    }
}

/// A summary that answers the diagram's question for the current state. Also the diagram's text
/// alternative.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The overall status. `Plain` if it is neither good nor bad.
    pub mark: StatusIcon,
    /// One sentence that describes the state, or the problem and its cause.
    pub text: String,
    /// An optional second sentence about the cause: `The registry has no such tag.`
    pub why: String,
    /// The object or component whose problem the summary states.
    pub problem: Option<Key>,
    /// Up to two suggested commands.
    pub help: Vec<Help>,
    /// The number of objects with each status, including those that are not drawn.
    pub counts: Vec<Count>,
    /// The example to offer, if the diagram has nothing of the user's to show.
    pub example: Option<Box<Example>>,
}

/// The number of objects with one status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// The status icon.
    pub mark: StatusIcon,
    /// The status text, such as `Running`.
    pub word: String,
    /// The number of objects.
    pub number: u32,
}

/// A suggested command, shown as a button.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    /// The button label, such as `Raise the quota`.
    pub label: String,
    /// The command that the button runs in the terminal.
    pub line: String,
    /// Whether the command changes nothing, so that it's useless without a terminal.
    pub only_prints: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn diagram_names_round_trip() {
        for row in &ROWS {
            assert_eq!(View::named(row.name), Some(row.view));
            assert_eq!(row.view.row(), row);
        }
        assert_eq!(View::named("architecture"), Some(View::Cluster));
        assert_eq!(View::named("deployment-tree"), None);
    }

    #[test]
    fn a_component_opens_its_diagram() {
        assert_eq!(View::opening("part/etcd-2"), Some((View::Etcd, None)));
        let node = Some("node/node-1".to_owned());
        assert_eq!(View::opening("part/kubelet/node-1"), Some((View::Kubelet, node)));
        assert_eq!(View::opening("part/kubelet/node-1#probes"), None);
        assert_eq!(View::opening("part/kube-scheduler#filter"), None);
        assert_eq!(View::opening("pod/default/etcd"), None);
    }

    #[test]
    fn an_object_has_the_diagram_of_its_kind() {
        assert_eq!(View::fitting("cronjob/shop/report"), Some(View::CronJob));
        assert_eq!(View::fitting("persistentvolume/disk"), Some(View::Storage));
        assert_eq!(View::fitting("lease/kube-system/leader"), None);
    }
}
