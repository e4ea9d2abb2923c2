//! The keys of the well-known labels and annotations that several crates read or write.

/// The label of an EndpointSlice that names its Service.
pub const SERVICE_NAME: &str = "kubernetes.io/service-name";
/// The annotation in which the LimitRanger admission plugin lists the defaults that it set in a Pod.
pub const LIMIT_RANGER: &str = "kubernetes.io/limit-ranger";
/// The label of a StatefulSet's or a DaemonSet's Pod that identifies its ControllerRevision.
pub const CONTROLLER_REVISION_HASH: &str = "controller-revision-hash";
/// The label of an EndpointSlice that names the controller that writes it.
pub const SLICE_MANAGED_BY: &str = "endpointslice.kubernetes.io/managed-by";
/// The value of [`SLICE_MANAGED_BY`] in the slices that follow a Service's selector.
pub const SLICE_CONTROLLER: &str = "endpointslice-controller.k8s.io";
/// The annotation with the time that a CronJob's Job was scheduled for. The Job may start much later.
pub const SCHEDULED_TIMESTAMP: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";
