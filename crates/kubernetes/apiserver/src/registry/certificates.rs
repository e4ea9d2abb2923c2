//! Registry entries for `certificates.k8s.io`.
//!
//! Known deviations:
//! - A condition's missing timestamps aren't filled in.

use std::sync::Arc;

use api::certificates::v1::CertificateSigningRequest;
use api::object::{Kind, Object};
use api::wire::Subresource;
use base::Str;

use super::{Cx, Row};
use crate::access;

/// The registry entries of this module's kinds.
pub static ROWS: &[Row] = &[Row {
    subresources: &[Subresource::Approval, Subresource::Status],
    prepare_create,
    prepare_update,
    selectable: &["spec.signerName"],
    read,
    ..Row::new(CertificateSigningRequest::INFO)
}];

fn prepare_create(object: &mut Object, cx: &Cx) {
    let Some(request) = object.edit_as::<CertificateSigningRequest>() else { return };
    let user = if cx.user.username.is_empty() { access::admin() } else { cx.user.clone() };
    let spec = Arc::make_mut(&mut request.spec);
    (spec.username, spec.groups) = (user.username, user.groups);
    (spec.uid, spec.extra) = (user.uid, user.extra);
}

/// Keeps the certificate on a write to `approval`, and the decision on a write to `status`.
fn prepare_update(object: &mut Object, old: &Object, cx: &Cx) {
    let Some(old) = old.get::<CertificateSigningRequest>() else { return };
    if cx.subresource == Subresource::None {
        return;
    }
    let Some(request) = object.edit_as::<CertificateSigningRequest>() else { return };
    let status = Arc::make_mut(&mut request.status);

    if cx.subresource == Subresource::Approval {
        status.certificate = old.status.certificate.clone();
        return;
    }

    // Validation reports a decision that was added or removed.
    for condition in status.conditions.iter_mut() {
        if matches!(condition.type_.as_str(), "Approved" | "Denied")
            && let Some(stored) = old.condition(&condition.type_)
        {
            *condition = stored.clone();
        }
    }
}

fn read(object: &Object, path: &str) -> Option<Str> {
    let request = object.get::<CertificateSigningRequest>()?;
    (path == "spec.signerName").then(|| request.spec.signer_name.clone())
}
