//! Why a drill failed: the field to blame, and the explanation.
//!
//! These are the only causes outside `diagnosis`, because they explain what a drill measures.

use i18n::t;

/// The reason for a finding.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cause {
    pub kind: CauseKind,
    /// The object that has the field, by its index in the application.
    pub object: usize,
    pub field: String,
    /// What the cluster said, or the name or path that the explanation refers to.
    pub detail: String,
    /// The index of the container or constraint that the cause is about.
    pub index: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CauseKind {
    NotCreated,
    Unschedulable,
    NotRunning,
    /// A probe fails. Holds a port on which the container does listen.
    Probe(Option<u16>),
    NoPreStop,
    ShortPreStop,
    ReadyTooEarly,
    /// Both `NoPreStop` and `ReadyTooEarly`.
    NoPreStopOrProbe,
    Recreate,
    /// Recreate, for a workload that may not be able to run twice.
    RecreateNeeded,
    MaxUnavailable,
    SingleReplica,
    /// A single replica, with no evidence that a second one is safe.
    SingleUnproven,
    /// A single replica that stores data, so that adding one isn't enough.
    SingleStateful,
    /// A single replica with the Recreate strategy, which suggests that there must be only one.
    SingleRecreate,
    SameNode,
    Pinned,
    NoSurgeCapacity,
    SharedVolume,
    /// The volume ties the surge Pod to a node on which it can't run.
    VolumePinsPod,
    SpreadCountsOldPods,
    SpreadIsOptional,
    SpreadSelector,
    Budget,
    /// Like `Budget`, for a single replica with no evidence that a second one is safe.
    BudgetKeepsOnlyPod,
    BudgetsOverlap,
    BudgetSelectsNothing,
    BudgetKeepsUnready,
    /// The budget allows no eviction while another Pod is unschedulable.
    BudgetAwaitsPod,
    ReplicasField,
    EphemeralData,
    /// The data is on a claim, but its PersistentVolume is a different directory on each node.
    UnpinnedVolume,
    LivenessNeedsDependency,
    LivenessUnderLoad,
    ConfigInEnvironment,
    ConfigInSubPath,
    ConfigReadOnce,
    /// An init container wrote the configuration to a shared volume.
    ConfigCopied,
}

impl CauseKind {
    /// Returns whether the cause is that the workload has only one Pod.
    pub fn is_single_replica(self) -> bool {
        matches!(
            self,
            CauseKind::SingleReplica
                | CauseKind::SingleUnproven
                | CauseKind::SingleStateful
                | CauseKind::SingleRecreate
        )
    }
}

impl Cause {
    pub fn new(kind: CauseKind, object: usize, field: impl Into<String>) -> Cause {
        Cause { kind, object, field: field.into(), detail: String::new(), index: 0 }
    }

    pub fn with(self, detail: impl Into<String>) -> Cause {
        Cause { detail: detail.into(), ..self }
    }

    pub fn at(self, index: usize) -> Cause {
        Cause { index, ..self }
    }

    pub fn text(&self) -> String {
        let detail = self.detail.trim();
        match self.kind {
            CauseKind::NotCreated => t!("drill-cause-not-created", detail),
            CauseKind::Unschedulable => t!("drill-cause-unschedulable", detail),
            CauseKind::NotRunning => t!("drill-cause-not-running", detail),
            CauseKind::Probe(_) => t!("drill-cause-probe", detail),
            CauseKind::NoPreStop => t!("drill-cause-no-pre-stop").into(),
            CauseKind::ShortPreStop => t!("drill-cause-short-pre-stop").into(),
            CauseKind::ReadyTooEarly => t!("drill-cause-ready-too-early").into(),
            CauseKind::NoPreStopOrProbe => t!("drill-cause-no-pre-stop-or-probe").into(),
            CauseKind::Recreate => t!("drill-cause-recreate").into(),
            CauseKind::MaxUnavailable => t!("drill-cause-max-unavailable").into(),
            CauseKind::SingleReplica => t!("drill-cause-single-replica").into(),
            CauseKind::SingleUnproven => t!("drill-cause-single-unproven").into(),
            CauseKind::SingleStateful => t!("drill-cause-single-stateful").into(),
            CauseKind::SingleRecreate => t!("drill-cause-single-recreate").into(),
            CauseKind::RecreateNeeded => t!("drill-cause-recreate-needed").into(),
            CauseKind::BudgetSelectsNothing => t!("drill-cause-budget-selects-nothing", detail),
            CauseKind::SameNode => t!("drill-cause-same-node").into(),
            CauseKind::Pinned => t!("drill-cause-pinned").into(),
            CauseKind::NoSurgeCapacity => t!("drill-cause-no-surge-capacity", detail),
            CauseKind::VolumePinsPod => t!("drill-cause-volume-pins-pod", detail),
            CauseKind::SharedVolume => t!("drill-cause-shared-volume", detail),
            CauseKind::SpreadCountsOldPods => t!("drill-cause-spread-old-pods").into(),
            CauseKind::SpreadIsOptional => t!("drill-cause-spread-optional").into(),
            CauseKind::SpreadSelector => t!("drill-cause-spread-selector").into(),
            CauseKind::Budget => t!("drill-cause-budget", detail),
            CauseKind::BudgetKeepsOnlyPod => t!("drill-cause-budget-only-pod", detail),
            CauseKind::BudgetsOverlap => t!("drill-cause-budgets-overlap", detail),
            CauseKind::BudgetKeepsUnready => t!("drill-cause-budget-unready", detail),
            CauseKind::BudgetAwaitsPod => t!("drill-cause-budget-awaits-pod", detail),
            CauseKind::ReplicasField => t!("drill-cause-replicas-field").into(),
            CauseKind::EphemeralData => t!("drill-cause-ephemeral-data").into(),
            CauseKind::UnpinnedVolume => t!("drill-cause-unpinned-volume").into(),
            CauseKind::LivenessNeedsDependency => t!("drill-cause-liveness-dependency", detail),
            CauseKind::LivenessUnderLoad => t!("drill-cause-liveness-load").into(),
            CauseKind::ConfigInEnvironment => t!("drill-cause-config-environment").into(),
            CauseKind::ConfigInSubPath => t!("drill-cause-config-sub-path").into(),
            CauseKind::ConfigCopied => t!("drill-cause-config-copied").into(),
            CauseKind::ConfigReadOnce => t!("drill-cause-config-read-once").into(),
        }
    }
}
