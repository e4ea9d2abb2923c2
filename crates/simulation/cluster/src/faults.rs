//! Fault injection: the faults that can be applied and cleared.

use std::fmt;

use base::Str;

/// A cluster component that can be stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ComponentKind {
    /// kube-apiserver
    ApiServer,
    /// kube-controller-manager
    ControllerManager,
    /// kube-scheduler
    Scheduler,
    /// cloud-controller-manager
    CloudControllerManager,
    /// A node's kubelet.
    Kubelet,
    /// A node's kube-proxy.
    KubeProxy,
    /// Cluster DNS.
    Dns,
    /// The agents that enforce NetworkPolicies.
    Policies,
    /// The ingress controller.
    Ingress,
    /// An etcd member, numbered from 1.
    Etcd(u8),
}

/// The names of the etcd members.
const MEMBERS: [&str; etcd::members::MEMBERS_MAX as usize] =
    ["etcd-1", "etcd-2", "etcd-3", "etcd-4", "etcd-5", "etcd-6", "etcd-7"];

impl ComponentKind {
    /// The components that users can stop, with their names, control plane first. Excludes add-ons,
    /// which are stopped through their Pods, and etcd members, because most clusters have only one.
    pub const ALL: &'static [(ComponentKind, &'static str)] = &[
        (ComponentKind::ApiServer, "kube-apiserver"),
        (ComponentKind::ControllerManager, "kube-controller-manager"),
        (ComponentKind::Scheduler, "kube-scheduler"),
        (ComponentKind::CloudControllerManager, "cloud-controller-manager"),
        (ComponentKind::Kubelet, "kubelet"),
        (ComponentKind::KubeProxy, "kube-proxy"),
        (ComponentKind::Dns, "coredns"),
    ];

    /// Returns the component's name.
    pub fn as_str(self) -> &'static str {
        match self {
            ComponentKind::Etcd(number) => MEMBERS[usize::from(number) - 1],
            _ => Self::ALL.iter().find(|(c, _)| *c == self).map_or("", |(_, name)| name),
        }
    }

    /// Looks up a component by name.
    pub fn parse(name: &str) -> Option<ComponentKind> {
        let member = (1..).zip(MEMBERS).find(|(_, known)| *known == name);
        let known = Self::ALL.iter().find(|(_, known)| *known == name).map(|(c, _)| *c);
        known.or(member.map(|(number, _)| ComponentKind::Etcd(number)))
    }
}

/// A fault, or the recovery from one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Powers off a node, which stops its kubelet, containers and network at once.
    NodeOff(Str),
    /// Powers on a node and restarts its kubelet.
    NodeOn(Str),
    /// Partitions a node from the control plane while its containers keep running. For an etcd
    /// member, partitions it from all members that are not partitioned.
    CutLink(Str),
    /// Ends a network partition.
    MendLink(Str),
    /// Kills a process. With an empty node name, kills all replicas of the component.
    Unplug(ComponentKind, Str),
    /// Shuts down a process gracefully, as SIGTERM does.
    ShutDown(ComponentKind, Str),
    /// Restarts a stopped process with empty state.
    Plug(ComponentKind, Str),
    /// Stops a node's VM, as from the cloud provider's console.
    StopMachine(Str),
    /// Starts a stopped VM.
    StartMachine(Str),
    /// Terminates a node's VM permanently.
    TerminateMachine(Str),
    /// Makes the cloud provider's API unreachable.
    CutCloud,
    /// Restores the cloud provider's API.
    MendCloud,
    /// Makes a container's main process exit with the given code.
    Crash {
        /// The Pod's namespace.
        namespace: Str,
        /// The Pod's name.
        pod: Str,
        /// The container name, or empty for the first container.
        container: Str,
        /// The exit code.
        code: i32,
    },
}

impl fmt::Display for Fault {
    /// Describes the fault as a sentence.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::NodeOff(node) => write!(f, "{node} lost power."),
            Fault::NodeOn(node) => write!(f, "{node} is powered on."),
            Fault::CutLink(name) if is_member(name) => {
                write!(f, "{name} is partitioned from the other etcd members.")
            }
            Fault::MendLink(name) if is_member(name) => {
                write!(f, "{name} is reconnected to the other etcd members.")
            }
            Fault::CutLink(node) => write!(f, "{node} is partitioned from the control plane."),
            Fault::MendLink(node) => write!(f, "{node} is reconnected to the control plane."),
            Fault::Unplug(component, node) => {
                write!(f, "{} is unplugged.", process_name(*component, node))
            }
            Fault::ShutDown(component, node) => {
                write!(f, "{} is shut down.", process_name(*component, node))
            }
            Fault::Plug(component, node) => {
                write!(f, "{} is plugged in.", process_name(*component, node))
            }
            Fault::StopMachine(node) => write!(f, "The VM of {node} is stopped."),
            Fault::StartMachine(node) => write!(f, "The VM of {node} is started."),
            Fault::TerminateMachine(node) => write!(f, "The VM of {node} is terminated."),
            Fault::CutCloud => write!(f, "The cloud provider API is unreachable."),
            Fault::MendCloud => write!(f, "The cloud provider API is reachable again."),
            Fault::Crash { namespace, pod, .. } => {
                write!(f, "The main process of {namespace}/{pod} was killed.")
            }
        }
    }
}

/// Returns whether `name` is the name of an etcd member, such as `etcd-1`.
pub fn is_member(name: &str) -> bool {
    matches!(ComponentKind::parse(name), Some(ComponentKind::Etcd(_)))
}

fn process_name(component: ComponentKind, node: &str) -> String {
    let name = component.as_str();
    if node.is_empty() { name.into() } else { format!("{name} of {node}") }
}
