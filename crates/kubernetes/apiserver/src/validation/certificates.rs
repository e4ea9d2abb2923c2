//! Validation for `certificates.k8s.io`: CertificateSigningRequests.
//!
//! Follows `pkg/apis/certificates/validation` of Kubernetes.
//!
//! Known deviations:
//! - The request is read as a PEM block; its contents are not parsed.
//! - `status.certificate` may have any content.

use api::Object;
use api::certificates::v1::CertificateSigningRequest;
use api::names;
use api::wire::Subresource;

use super::check::Errors;
use super::path::Path;

/// The conditions that can only be true, and can't be removed.
const FINAL_CONDITIONS: [&str; 3] = ["Approved", "Denied", "Failed"];

const USAGES: &[&str] = &[
    "any",
    "cert sign",
    "client auth",
    "code signing",
    "content commitment",
    "crl sign",
    "data encipherment",
    "decipher only",
    "digital signature",
    "email protection",
    "encipher only",
    "ipsec end system",
    "ipsec tunnel",
    "ipsec user",
    "key agreement",
    "key encipherment",
    "microsoft sgc",
    "netscape sgc",
    "ocsp signing",
    "s/mime",
    "server auth",
    "signing",
    "timestamping",
];

/// Validates an object according to its kind, excluding its metadata.
pub fn validate(e: &mut Errors, object: &Object) {
    let Some(request) = object.get::<CertificateSigningRequest>() else { return };
    let (spec, at) = (&request.spec, Path::root("spec"));
    let pem = String::from_utf8_lossy(&spec.request.0);
    if !pem.contains("-----BEGIN CERTIFICATE REQUEST-----") {
        let why = "PEM block type must be CERTIFICATE REQUEST";
        e.invalid(&at.child("request"), "", why);
    }
    if spec.usages.is_empty() {
        e.required(&at.child("usages"), "");
    }
    let mut seen = base::HashSet::default();
    for (i, usage) in spec.usages.iter().enumerate() {
        let at = at.child("usages");
        if !USAGES.contains(&usage.as_str()) {
            e.unsupported(&at.index(i), usage, USAGES);
        }
        if !seen.insert(usage) {
            e.duplicate(&at.index(i), usage);
        }
    }
    signer(e, &spec.signer_name, &at.child("signerName"));
    if let Some(seconds) = spec.expiration_seconds.filter(|seconds| *seconds < 600) {
        let why = "may not specify a duration less than 600 seconds (10 minutes)";
        e.invalid(&at.child("expirationSeconds"), &seconds, why);
    }
}

/// Validates a write to the `status` or the `approval` subresource.
///
/// The registry has already restored what that subresource can't change.
pub fn status(
    e: &mut Errors,
    new: &CertificateSigningRequest,
    old: &CertificateSigningRequest,
    subresource: Subresource,
) {
    if !e.is_strict() {
        return;
    }
    let status = Path::root("status");
    let at = status.child("conditions");
    conditions(e, new, old, &at);

    for type_ in FINAL_CONDITIONS {
        if count(new, type_) < count(old, type_) {
            e.forbidden(&at, &format!("updates may not remove a condition of type {type_:?}"));
        }
    }
    for type_ in ["Approved", "Denied"] {
        if subresource != Subresource::Approval && count(new, type_) > count(old, type_) {
            e.forbidden(&at, &format!("updates may not add a condition of type {type_:?}"));
        }
    }

    if !old.status.certificate.0.is_empty() && new.status.certificate != old.status.certificate {
        let why = "updates may not modify existing certificate content";
        e.forbidden(&status.child("certificate"), why);
    }
}

/// Validates the list of conditions. As upstream does, it tolerates a fault of the list that `old` has too.
fn conditions(
    e: &mut Errors,
    new: &CertificateSigningRequest,
    old: &CertificateSigningRequest,
    at: &Path,
) {
    let allows_empty = count(old, "") > 0;
    let allows_both = count(old, "Approved") > 0 && count(old, "Denied") > 0;
    let allows_duplicates =
        old.status.conditions.iter().any(|condition| count(old, &condition.type_) > 1);

    let mut seen = base::HashSet::default();
    for (i, condition) in new.status.conditions.iter().enumerate() {
        let item = at.index(i);
        let type_ = condition.type_.as_str();
        if type_.is_empty() && !allows_empty {
            e.required(&item.child("type"), "");
        }

        let statuses: &[&str] = if FINAL_CONDITIONS.contains(&type_) {
            &["True"]
        } else {
            &["False", "True", "Unknown"]
        };
        if condition.status.is_empty() {
            e.required(&item.child("status"), "");
        } else if !statuses.contains(&condition.status.as_str()) {
            e.unsupported(&item.child("status"), &condition.status, statuses);
        }

        let contradicts = match type_ {
            "Approved" => seen.contains("Denied"),
            "Denied" => seen.contains("Approved"),
            _ => false,
        };
        if contradicts && !allows_both {
            e.invalid(at, type_, "Approved and Denied conditions are mutually exclusive");
        }
        if !seen.insert(type_) && !allows_duplicates {
            e.duplicate(&item.child("type"), type_);
        }
    }
}

fn count(request: &CertificateSigningRequest, type_: &str) -> usize {
    request.status.conditions.iter().filter(|condition| condition.type_ == type_).count()
}

fn signer(e: &mut Errors, name: &str, at: &Path) {
    if name.is_empty() {
        e.required(at, "");
        return;
    }
    let Some((domain, path)) = name.split_once('/') else {
        e.invalid(
            at,
            name,
            "must be a fully qualified domain and path of the form 'example.com/signer-name'",
        );
        return;
    };
    e.complaints(at, domain, names::dns1123_subdomain(domain));
    if !domain.contains('.') {
        let why = "should be a domain with at least two segments separated by dots";
        e.invalid(at, domain, why);
    }
    for part in path.split('.') {
        e.complaints(at, part, names::dns1123_label(part));
    }
    if name.len() > 571 {
        e.too_long(at, 571);
    }
}
