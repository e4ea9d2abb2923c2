//! What can be broken, and mended again.

use std::fmt;

use base::Str;

/// A kind of process that can be unplugged.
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
    /// The agents that enforce network policies.
    Policies,
    /// The ingress controller.
    Ingress,
    /// One of several members of etcd, counted from 1.
    Etcd(u8),
}

/// The names of etcd's members.
const MEMBERS: [&str; etcd::members::MEMBERS_MAX as usize] =
    ["etcd-1", "etcd-2", "etcd-3", "etcd-4", "etcd-5", "etcd-6", "etcd-7"];

impl ComponentKind {
    /// Every component that can be unplugged, with its name, control plane first. The others run as pods: break those.
    /// Members of etcd are not among them, as most clusters have but one.
    pub const ALL: &'static [(ComponentKind, &'static str)] = &[
        (ComponentKind::ApiServer, "kube-apiserver"),
        (ComponentKind::ControllerManager, "kube-controller-manager"),
        (ComponentKind::Scheduler, "kube-scheduler"),
        (ComponentKind::CloudControllerManager, "cloud-controller-manager"),
        (ComponentKind::Kubelet, "kubelet"),
        (ComponentKind::KubeProxy, "kube-proxy"),
        (ComponentKind::Dns, "coredns"),
    ];

    /// The component's name.
    pub fn as_str(self) -> &'static str {
        match self {
            ComponentKind::Etcd(number) => MEMBERS[usize::from(number) - 1],
            _ => Self::ALL.iter().find(|(c, _)| *c == self).map_or("", |(_, name)| name),
        }
    }

    /// The component with this name.
    pub fn parse(name: &str) -> Option<ComponentKind> {
        let member = (1..).zip(MEMBERS).find(|(_, known)| *known == name);
        let known = Self::ALL.iter().find(|(_, known)| *known == name).map(|(c, _)| *c);
        known.or(member.map(|(number, _)| ComponentKind::Etcd(number)))
    }
}

/// A fault, or its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The machine loses power: kubelet, containers and network are gone at once.
    NodeOff(Str),
    /// The machine comes back and its kubelet starts anew.
    NodeOn(Str),
    /// The node's link to the control plane is cut; its containers run on. Of a member of etcd, the link to all that
    /// are not cut off.
    CutLink(Str),
    /// The link is mended.
    MendLink(Str),
    /// A process is killed. Without a node, every replica of the control plane.
    Unplug(ComponentKind, Str),
    /// A process is told to end, as by SIGTERM, and ends after what it does then.
    ShutDown(ComponentKind, Str),
    /// It is started again with empty memory.
    Plug(ComponentKind, Str),
    /// The cloud machine of a node is stopped, as at the provider's console.
    StopMachine(Str),
    /// A stopped cloud machine is started.
    StartMachine(Str),
    /// The cloud machine of a node is terminated: it never comes back.
    TerminateMachine(Str),
    /// The cloud provider's API does not answer.
    CutCloud,
    /// It answers again.
    MendCloud,
    /// A container's main process dies with an exit code.
    Crash {
        /// The pod's namespace.
        namespace: Str,
        /// The pod's name.
        pod: Str,
        /// The container; empty for the first.
        container: Str,
        /// The exit code.
        code: i32,
    },
}

impl fmt::Display for Fault {
    /// What was done, as a sentence.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::NodeOff(node) => write!(f, "{node} lost its power."),
            Fault::NodeOn(node) => write!(f, "{node} is switched on."),
            Fault::CutLink(name) if is_member(name) => {
                write!(f, "{name} is cut off from the other members.")
            }
            Fault::MendLink(name) if is_member(name) => {
                write!(f, "{name} is joined to the other members again.")
            }
            Fault::CutLink(node) => write!(f, "{node} is cut off from the control plane."),
            Fault::MendLink(node) => write!(f, "{node} is joined to the control plane again."),
            Fault::Unplug(part, node) => write!(f, "{} is unplugged.", place(*part, node)),
            Fault::ShutDown(part, node) => write!(f, "{} is shut down.", place(*part, node)),
            Fault::Plug(part, node) => write!(f, "{} is plugged in.", place(*part, node)),
            Fault::StopMachine(node) => write!(f, "The machine of {node} is stopped."),
            Fault::StartMachine(node) => write!(f, "The machine of {node} is started."),
            Fault::TerminateMachine(node) => write!(f, "The machine of {node} is terminated."),
            Fault::CutCloud => write!(f, "The cloud provider does not answer."),
            Fault::MendCloud => write!(f, "The cloud provider answers again."),
            Fault::Crash { namespace, pod, .. } => {
                write!(f, "The process of {namespace}/{pod} was killed.")
            }
        }
    }
}

/// Whether this is the name of one of several members of etcd.
pub fn is_member(name: &str) -> bool {
    matches!(ComponentKind::parse(name), Some(ComponentKind::Etcd(_)))
}

fn place(component: ComponentKind, node: &str) -> String {
    let name = component.as_str();
    if node.is_empty() { name.into() } else { format!("{name} of {node}") }
}
