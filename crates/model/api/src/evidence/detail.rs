//! The typed part of a piece of evidence, so that no reader has to parse a component's message.

use base::Str;

use super::Input;
use crate::Quantity;

/// What a component found when it decided.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Detail {
    /// The reason and the inputs say everything.
    #[default]
    None,
    /// No node fits the Pod.
    Unschedulable {
        /// The number of nodes in the cluster.
        nodes: usize,
        /// Why nodes were rejected, the most frequent reason first.
        rejections: Vec<Rejection>,
    },
    /// The container's image can't be pulled.
    Pull(PullError),
    /// A required object, or a key in it, doesn't exist.
    Missing {
        /// The object, without a field.
        object: Input,
        /// The key, if the object itself exists.
        key: Option<Str>,
    },
    /// `runAsNonRoot` is set, but the container would run as root.
    RunsAsRoot,
    /// The container's command names a program that its file system doesn't have.
    MissingProgram(Str),
    /// The container failed to start, exited or failed a probe right after this access failed.
    File {
        /// The absolute path in the container.
        path: Str,
        /// Why the access failed.
        error: FileError,
    },
    /// The container exited because this environment variable isn't set.
    MissingVariable(Str),
    /// A process that runs as root needs these dropped capabilities, which commas separate.
    MissingCapabilities(Str),
    /// The container exited because another server has locked this data directory.
    LockedDirectory(Str),
    /// The container exited with this code, and no failed access explains that.
    Exit(i32),
    /// A probe failed.
    Probe {
        /// Which probe.
        kind: ProbeKind,
        /// How it failed.
        failure: ProbeFailure,
    },
    /// These files were discarded with their container or their Pod.
    Discarded(Vec<DiscardedFile>),
    /// The rollout is paused.
    Paused,
    /// The Job or CronJob is suspended.
    Suspended,
    /// The PVC's StorageClass doesn't exist, or it names none.
    NoStorageClass(Option<Str>),
    /// Only its StorageClass keeps a free PersistentVolume from the PVC.
    OtherClass {
        /// The name of the PersistentVolume.
        volume: Str,
        /// Its StorageClass, which may be empty.
        class: Str,
    },
    /// The PVC was bound to this PersistentVolume, which no longer exists.
    VolumeLost(Str),
    /// The PersistentVolume still refers to this deleted PVC, given as `namespace/name`.
    VolumeReleased(String),
    /// A controller holds back the Pods with these names.
    Withheld(Vec<Str>),
    /// A controller replaces outdated Pods only once they are deleted, even if they fail.
    KeptOutdated {
        /// The names of those Pods.
        kept: Vec<Str>,
        /// The names of the Pods that it holds back meanwhile, as in [`Detail::Withheld`].
        withheld: Vec<Str>,
    },
    /// A rollout keeps Pods that occupy what their replacements ask for. Holds the name of each such
    /// field, and the path of the workload's setting that would free it.
    Occupied(Vec<(&'static str, &'static str)>),
    /// The object would exceed a ResourceQuota. Holds what it needs of each exceeded resource.
    QuotaExceeded(Vec<(Str, Quantity)>),
    /// A ResourceQuota requires these requests or limits, such as `limits.cpu`, of every container.
    QuotaRequires(Vec<Str>),
    /// An HPA can't compute a utilization, because a container doesn't request this resource.
    MissingRequest(Str),
    /// An HPA is at `maxReplicas`, and a resource metric asks for more.
    AboveTarget {
        /// The resource, such as `cpu`.
        resource: Str,
        /// The current and the target utilization in percent, for a utilization target.
        utilization: Option<(i32, i32)>,
    },
}

/// A file or directory that didn't outlast its container or its Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiscardedFile {
    /// The absolute path in the container.
    pub path: Str,
    /// The `emptyDir` volume that it was in. Empty for the container's writable layer.
    pub volume: Str,
}

/// One of the scheduler's reasons, and how many nodes it rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// The constraint that the nodes failed.
    pub filter: Filter,
    /// The number of nodes.
    pub nodes: usize,
}

/// A constraint on the nodes of a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Filter {
    /// The node has too little of this resource left.
    Insufficient(Str),
    /// The node runs its maximum number of Pods.
    TooManyPods,
    /// The Pod doesn't tolerate one of the node's taints.
    Taint,
    /// The node doesn't match `nodeSelector` or the node affinity.
    NodeAffinity,
    /// The node is cordoned.
    Cordoned,
    /// The Pod's or another Pod's anti-affinity forbids the node.
    PodAntiAffinity,
    /// The node's topology domain lacks the Pods that the Pod's affinity requires.
    PodAffinity,
    /// A host port is in use.
    HostPort,
    /// A topology spread constraint forbids the node.
    TopologySpread,
    /// A bound volume isn't accessible from the node.
    VolumeAffinity,
    /// No volume can be bound on the node.
    NoVolume,
    /// Any other reason, in the scheduler's words.
    Other(Str),
}

/// Why an image can't be pulled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PullError {
    /// The reference is malformed.
    InvalidName,
    /// `imagePullPolicy` is Never, and the node lacks the image.
    NeverPull,
    /// The repository doesn't exist, or needs credentials. Registries don't say which.
    Denied,
    /// The repository has no such tag.
    NoSuchTag,
}

/// Why a file access failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileError {
    /// `ENOENT`
    NotFound,
    /// `EISDIR`
    IsDirectory,
    /// `ENOTDIR`, also when a directory is mounted on a file.
    NotADirectory,
    /// `EACCES` from `execve`: the file has no execute bit for the user.
    NotExecutable,
    /// Any other `EACCES` or `EPERM`.
    PermissionDenied,
    /// `EROFS`
    ReadOnly,
    /// `ENOSPC`
    NoSpace,
}

/// A container's probes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProbeKind {
    /// `startupProbe`
    Startup,
    /// `livenessProbe`
    Liveness,
    /// `readinessProbe`
    Readiness,
}

/// How a probe failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProbeFailure {
    /// Nothing listens on this port.
    Refused(u16),
    /// The server will listen on the port, but is still starting.
    Starting,
    /// The server responded with this HTTP status.
    Status(u16),
    /// Any other failure, in the kubelet's words. Empty for a command that printed nothing.
    Other(Str),
}
