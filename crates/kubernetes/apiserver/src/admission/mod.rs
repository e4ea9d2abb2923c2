//! The admission chain: one file per plugin, called in upstream's order.
//!
//! Upstream: `pkg/kubeapiserver/options/plugins.go`.
//!
//! Known deviations:
//! - Plugins that are off by default don't exist, nor do those that act only with a feature gate that
//!   is off: ClusterTrustBundleAttest, JobValidation, PodGroupProtection and PodGroupWorkloadExists.

mod certificates;
mod claim_resize;
mod default_ingress_class;
mod default_storage_class;
mod default_toleration_seconds;
pub(crate) mod dynamic;
mod limit_ranger;
mod memo;
mod namespace_lifecycle;
mod plugins;
mod pod_resize;
mod pod_security;
pub(crate) mod pod_topology_labels;
mod priority;
mod resource_quota;
mod runtime_class;
mod service_account;
mod storage_object_in_use;
mod taint_nodes;

use api::certificates::v1::CertificateSigningRequest;
use api::core::v1::{Namespace, Node, PersistentVolumeClaim, Pod};
use api::networking::v1::Ingress;
use api::scheduling::v1::PriorityClass;
use api::wire::Subresource;
use api::{Kind as _, Object};

use crate::errors::Refusal;
use crate::registry::{self, Row};
use crate::stages::Stage;
use crate::{ApiServer, Write};

use dynamic::Attributes;
pub use memo::SpecMemo;
pub(crate) use memo::SubmittedSpec;
pub(crate) use plugins::Plugin;
pub use plugins::Plugins;

/// Runs the checks that every create must pass, even on a cache hit in `memo`.
pub(crate) fn gate(
    server: &ApiServer,
    _: &Write,
    row: &Row,
    object: &Object,
) -> Result<(), Refusal> {
    match server.admits(Plugin::NamespaceLifecycle) {
        true => namespace_lifecycle::create(server, row, object),
        false => Ok(()),
    }
}

/// Runs the mutating plugins on a new object.
pub(crate) fn admit_create(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    object: &mut Object,
) -> Result<(), Refusal> {
    admit_new(server, write, row, object)?;
    mutate(server, write, row, None, object, &|server, write, object| {
        admit_new(server, write, row, object)
    })
}

/// Runs the mutating policies and webhooks, and `built_in` again if they change the object.
fn mutate(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    old: Option<&Object>,
    new: &mut Object,
    built_in: &dyn Fn(&mut ApiServer, &Write, &mut Object) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    if write.is_request && server.dynamic.mutates() {
        let mut request = Attributes::new(write, row, old, Some(new));
        server.mutate_dynamically(write, &mut request, built_in)?;
        *new = request.object.expect("mutations keep the object");
    }
    Ok(())
}

/// Runs the validating policies and webhooks.
fn validate(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    old: Option<&Object>,
    new: &Object,
) -> Result<(), Refusal> {
    if !server.has_dynamic_admission(write, row.info) {
        return Ok(());
    }
    let request = Attributes::new(write, row, old, Some(new));
    server.validate_dynamically(write, &request)
}

fn admit_new(
    server: &mut ApiServer,
    write: &Write,
    row: &'static Row,
    object: &mut Object,
) -> Result<(), Refusal> {
    gate(server, write, row, object)?;
    if object.get::<Pod>().is_some() {
        return admit_pod(server, write, object);
    }

    if object.get::<Node>().is_some() {
        if server.admits(Plugin::TaintNodesByCondition) {
            taint_nodes::admit(object);
        }
    } else if object.get::<Ingress>().is_some() {
        if server.admits(Plugin::DefaultIngressClass) {
            default_ingress_class::admit(server, object)?;
        }
    } else if object.get::<PriorityClass>().is_some() {
        if server.admits(Plugin::Priority) {
            priority::check_class(server, object)?;
        }
    } else if object.get::<PersistentVolumeClaim>().is_some()
        && server.admits(Plugin::DefaultStorageClass)
    {
        default_storage_class::admit(server, object);
    }

    if server.admits(Plugin::StorageObjectInUseProtection) {
        storage_object_in_use::admit(object);
    }
    Ok(())
}

fn admit_pod(server: &mut ApiServer, write: &Write, object: &mut Object) -> Result<(), Refusal> {
    if server.admits(Plugin::LimitRanger) {
        limit_ranger::admit_pod(server, object)?;
    }
    if server.admits(Plugin::ServiceAccount) {
        service_account::admit(server, write, object)?;
    }
    if server.admits(Plugin::Priority) {
        priority::admit(server, object)?;
    }
    if server.admits(Plugin::DefaultTolerationSeconds) {
        default_toleration_seconds::admit(object);
    }
    if server.admits(Plugin::RuntimeClass) {
        runtime_class::admit(server, object)?;
    }
    pod_topology_labels::admit(server, object);
    Ok(())
}

/// Returns the node that a Pod is assigned to, if it exists.
fn node_of<'a>(server: &'a ApiServer, pod: &Pod) -> Option<&'a Node> {
    let row = registry::of(Node::INFO).expect("registered");
    server.stored(row, "", &pod.spec.node_name)?.get::<Node>()
}

impl ApiServer {
    /// Returns whether a plugin is enabled. The chain asks just before it runs the plugin, so a
    /// refusal is reported as that of the last one asked about.
    fn admits(&self, plugin: Plugin) -> bool {
        self.report(|report| report.last_plugin = Some(plugin));
        let is_too_recent = plugin.change().is_some_and(|change| !self.compat.has(change));
        !is_too_recent && !self.options.disabled.has(plugin)
    }
}

/// Runs the validating plugins on a new object and charges it to quotas.
pub(crate) fn validate_create(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    object: &Object,
    is_cached: bool,
) -> Result<(), Refusal> {
    if server.admits(Plugin::LimitRanger) {
        limit_ranger::validate(server, object)?;
    }

    // A cached spec has already passed this check; see `memo`.
    if row.info.namespaced && !is_cached && server.admits(Plugin::PodSecurity) {
        write.warnings.extend(pod_security::validate(server, object)?);
    }
    if !is_cached && server.admits(Plugin::RuntimeClass) {
        runtime_class::validate(server, object)?;
    }
    if let Some(namespace) =
        object.get::<Namespace>().filter(|_| server.admits(Plugin::PodSecurity))
    {
        pod_security::check_labels(None, namespace)?;
    }
    if let Some(request) = object.get::<CertificateSigningRequest>()
        && server.admits(Plugin::CertificateSubjectRestriction)
    {
        certificates::check_subject(request)?;
    }
    validate(server, write, row, None, object)?;

    // A request that waits for its conversion is submitted again, and must not be charged twice.
    if write.is_converted
        && let Err(status) = server.round_trip(write, row, object)
        && server.webhook_calls.is_waiting()
    {
        return Err(status);
    }

    // ResourceQuota comes last, so that a request that another plugin rejects isn't charged.
    match server.admits(Plugin::ResourceQuota) {
        true => resource_quota::charge(server, write, row, None, object),
        false => Ok(()),
    }
}

/// Runs the mutating plugins on an updated object.
pub(crate) fn admit_update(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    old: &Object,
    new: &mut Object,
) -> Result<(), Refusal> {
    admit_changed(server, write, old, new)?;
    mutate(server, write, row, Some(old), new, &|server, write, new| {
        admit_changed(server, write, old, new)
    })
}

fn admit_changed(
    server: &mut ApiServer,
    write: &Write,
    old: &Object,
    new: &mut Object,
) -> Result<(), Refusal> {
    if write.subresource != Subresource::None {
        return Ok(());
    }

    if server.admits(Plugin::DefaultTolerationSeconds) {
        default_toleration_seconds::admit(new);
    }
    if new.get::<PersistentVolumeClaim>().is_some() {
        if server.admits(Plugin::DefaultStorageClass) {
            default_storage_class::admit(server, new);
        }
    } else if server.admits(Plugin::Priority) {
        if new.get::<Pod>().is_some() {
            priority::keep(old, new);
        } else if new.get::<PriorityClass>().is_some() {
            priority::check_class(server, new)?;
        }
    }
    Ok(())
}

/// Runs the validating plugins on an updated object and charges it to quotas.
pub(crate) fn validate_update(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    old: &Object,
    new: &Object,
) -> Result<(), Refusal> {
    if new.get::<PersistentVolumeClaim>().is_some() {
        if server.admits(Plugin::PersistentVolumeClaimResize) {
            claim_resize::validate(server, old, new)?;
        }
        if server.admits(Plugin::LimitRanger) {
            limit_ranger::validate(server, new)?;
        }
    }

    if server.admits(Plugin::PodSecurity) && pod_security::matters(write, old, new) {
        write.warnings.extend(pod_security::validate(server, new)?);
    }
    if let (Some(before), Some(after)) = (old.get::<Namespace>(), new.get::<Namespace>())
        && server.admits(Plugin::PodSecurity)
    {
        pod_security::check_labels(Some(before), after)?;
        write.warnings.extend(pod_security::of_namespace(server, before, after));
    }

    if write.subresource == Subresource::Resize {
        if server.compat.has(compat::Change::ResizeLimits) && server.admits(Plugin::LimitRanger) {
            limit_ranger::validate(server, new)?;
        }
        pod_resize::validate(server, old, new)?;
    } else if let Some(before) = old.get::<CertificateSigningRequest>()
        && let Some(after) = new.get::<CertificateSigningRequest>()
    {
        certificates::check_signer(server, write, before, after)?;
    }

    validate(server, write, row, Some(old), new)?;
    match write.subresource {
        Subresource::None | Subresource::Resize if server.admits(Plugin::ResourceQuota) => {
            resource_quota::charge(server, write, row, Some(old), new)
        }
        _ => Ok(()),
    }
}

/// Runs the admission chain on a deletion.
pub(crate) fn validate_delete(
    server: &mut ApiServer,
    write: &mut Write,
    row: &'static Row,
    old: &Object,
) -> Result<(), Refusal> {
    let lifecycle = match server.admits(Plugin::NamespaceLifecycle) {
        true => namespace_lifecycle::delete(row, old),
        false => Ok(()),
    };
    server.report_stage(Stage::MutatingAdmission, row.info, lifecycle)?;
    write.warnings.extend(crate::access::lockout_warning(old));

    if server.has_dynamic_admission(write, row.info) {
        let request = Attributes::new(write, row, Some(old), None);
        server.admit_dynamically(write, request)?;
    }
    server.report_stage(Stage::ValidatingAdmission, row.info, Ok(()))
}
