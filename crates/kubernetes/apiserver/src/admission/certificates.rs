//! The CertificateApproval, CertificateSigning and CertificateSubjectRestriction admission plugins.
//!
//! Upstream: `plugin/pkg/admission/certificates`.
//!
//! Known deviations:
//! - A request that can't be parsed is admitted. The signer then issues no certificate for it.

use api::certificates::v1::CertificateSigningRequest;
use api::object::Kind;
use api::wire::Subresource;

use super::Plugin;
use crate::access::Action;
use crate::errors::{self, Refusal};
use crate::{ApiServer, Write};

const CLIENT_SIGNER: &str = "kubernetes.io/kube-apiserver-client";

/// Rejects a request for a client certificate that would bypass RBAC.
#[cold]
pub(super) fn check_subject(request: &CertificateSigningRequest) -> Result<(), Refusal> {
    if request.spec.signer_name == CLIENT_SIGNER
        && let Some(parsed) = pki::Request::of_pem(&request.spec.request.0)
        && parsed.subject.organizations().any(|group| group == "system:masters")
    {
        let why = format!("use of {CLIENT_SIGNER} signer with system:masters group is not allowed");
        return Err(forbidden(request, &why));
    }
    Ok(())
}

/// Rejects approving or signing a request without that permission for its signer.
#[cold]
pub(super) fn check_signer(
    server: &ApiServer,
    write: &Write,
    old: &CertificateSigningRequest,
    new: &CertificateSigningRequest,
) -> Result<(), Refusal> {
    let (plugin, verb) = match write.subresource {
        Subresource::Approval => (Plugin::CertificateApproval, "approve"),
        Subresource::Status if old.status != new.status => (Plugin::CertificateSigning, "sign"),
        _ => return Ok(()),
    };
    // Components are trusted.
    if !write.is_http || !server.admits(plugin) {
        return Ok(());
    }

    let signer = old.spec.signer_name.as_str();
    let whole_domain = format!("{}/*", signer.split('/').next().unwrap_or_default());
    for name in [signer, whole_domain.as_str()] {
        let group = CertificateSigningRequest::INFO.group;
        let action = Action { verb, group, resource: "signers", name, ..Action::default() };
        if server.decide(&write.user, &action).allowed {
            return Ok(());
        }
    }
    Err(forbidden(
        old,
        &format!("user not permitted to {verb} requests with signerName {signer:?}"),
    ))
}

fn forbidden(request: &CertificateSigningRequest, why: &str) -> Refusal {
    errors::forbidden(CertificateSigningRequest::INFO, &request.metadata.name, why)
}
