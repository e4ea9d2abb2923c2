//! Validates objects, with one file per API group.
//!
//! Follows Kubernetes' validation in its messages and their order. All errors of an object are
//! reported together.
//!
//! The rules are those of the feature gates that are on by default.
//!
//! Known deviations, besides those in each group's file:
//! - The fields of feature gates that are off are kept, where Kubernetes drops them. A Pod's
//!   `schedulingGroup`, `stopSignal`, `clusterTrustBundle` and `podCertificate` record an assumption.
//!   A device's list attributes and `nodeAllocatableResourceMappings`, and a CSIDriver's
//!   `preventPodSchedulingIfMissing` don't. Only a StatefulSet's `maxUnavailable` is dropped.
//! - Some recent status fields aren't checked: a Pod's `allocatedResourcesStatus` and
//!   `extendedResourceClaimStatus`, an allocated device's `shareID`, and a VolumeAttachment's
//!   `errorCode`.
//! - Writing a ResourceClaim's status needs no permission on `resourceclaims/binding` or
//!   `resourceclaims/driver` (DRAResourceClaimGranularStatusAuthorization).

mod admissionregistration;
mod apiextensions;
mod apps;
mod authorization;
mod autoscaling;
mod batch;
mod certificates;
mod check;
mod core;
mod flowcontrol;
mod immutable;
mod ip;
mod meta;
mod networking;
mod path;
mod policy;
mod rbac;
mod resource;
mod selector;
mod small;
mod status;
mod storage;
pub(crate) mod warnings;
mod webhook;

use api::Object;
use api::core::v1::Event;
use api::meta::v1::ObjectMeta;
use api::wire::Subresource;
use base::Instant;

use check::Errors;
pub use check::{BrokenRule, FieldError};
use path::Path;

/// The request context available to validation.
#[derive(Clone, Copy, Debug, Default)]
pub struct Ctx {
    /// The time of the request.
    pub now: Instant,
    /// The subresource being written.
    pub subresource: Subresource,
    /// Whether the object is written through `events.k8s.io`.
    pub new_events: bool,
    /// The changes that apply to the request.
    pub compat: compat::Compat,
}

/// Validates a new object, including its metadata. Returns the errors in upstream's order.
pub fn create(object: &Object, cx: &Ctx) -> Vec<FieldError> {
    let mut errors = Errors::new(cx);
    meta::create(&mut errors, object);
    match object.get::<Event>() {
        Some(event) => core::events::create(&mut errors, event),
        None => validate_kind(&mut errors, object),
    }
    errors.take()
}

/// Validates the metadata of a resource that is embedded in a custom object at the path `at`.
pub fn embedded_metadata(metadata: &ObjectMeta, at: &str) -> Vec<FieldError> {
    let mut errors = Errors::default();
    meta::embedded(&mut errors, metadata, &Path::root(at));
    errors.take()
}

/// Validates an update from `old` to `new` through `cx.subresource`.
pub fn update(new: &Object, old: &Object, cx: &Ctx) -> Vec<FieldError> {
    let mut errors = Errors::new(cx);
    errors.old = Some(old.clone());
    meta::update(&mut errors, new, old);
    if let (Some(new), Some(old)) = (new.get::<Event>(), old.get::<Event>()) {
        core::events::update(&mut errors, new, old);
        return errors.take();
    }
    match cx.subresource {
        Subresource::Status | Subresource::Approval => {
            status::update(&mut errors, new, old, cx.subresource)
        }
        _ => {
            immutable::before(&mut errors, new, old);
            if immutable::is_frozen(new) {
                immutable::after(&mut errors, new, old);
            } else if immutable::rechecks(new, old, cx.subresource) {
                validate_kind(&mut errors, new);
                immutable::after(&mut errors, new, old);
            }
        }
    }
    errors.take()
}

/// Validates only the metadata of a new object, including its name.
///
/// Used instead of [`create`] for replicas whose Pod spec has already been validated.
pub fn metadata(object: &Object, _: &Ctx) -> Vec<FieldError> {
    let mut errors = Errors::default();
    meta::create(&mut errors, object);
    errors.take()
}

/// Validates an object according to its kind, excluding its metadata.
fn validate_kind(errors: &mut Errors, object: &Object) {
    match object.info().group {
        "" => core::validate(errors, object),
        "admissionregistration.k8s.io" => admissionregistration::validate(errors, object),
        "apiextensions.k8s.io" => apiextensions::validate(errors, object),
        "apps" => apps::validate(errors, object),
        "authorization.k8s.io" => authorization::validate(errors, object),
        "autoscaling" => autoscaling::validate(errors, object),
        "batch" => batch::validate(errors, object),
        "certificates.k8s.io" => certificates::validate(errors, object),
        "flowcontrol.apiserver.k8s.io" => flowcontrol::validate(errors, object),
        "networking.k8s.io" => networking::validate(errors, object),
        "policy" => policy::validate(errors, object),
        "rbac.authorization.k8s.io" => rbac::validate(errors, object),
        "resource.k8s.io" => resource::validate(errors, object),
        "storage.k8s.io" => storage::validate(errors, object),
        _ => small::validate(errors, object),
    }
}

#[cfg(test)]
mod tests;
