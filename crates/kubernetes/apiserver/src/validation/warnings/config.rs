//! Warnings for Secrets, ServiceAccounts and ResourceQuotas.

use api::core::v1::{ResourceQuota, Secret, ServiceAccount};

const ENFORCE_SECRETS: &str = "kubernetes.io/enforce-mountable-secrets";

/// Warns about a TLS Secret that holds no certificate or no key, as Go's `tls.X509KeyPair` does.
pub fn secret(list: &mut Vec<String>, secret: &Secret) {
    if secret.type_ == "kubernetes.io/tls" {
        let (certificate, key) = (pem_types(secret, "tls.crt"), pem_types(secret, "tls.key"));
        let fault = certificate_fault(&certificate).or_else(|| key_fault(&key));
        list.extend(fault.map(|fault| format!("tls: {fault}")));
    }
}

/// Returns the types of the PEM blocks in one of a Secret's values.
fn pem_types(secret: &Secret, key: &str) -> Vec<String> {
    let Some(bytes) = secret.data.get(key) else { return Vec::new() };
    let text = String::from_utf8_lossy(&bytes.0);

    let mut types = Vec::new();
    let mut open = None;
    for line in text.lines() {
        let Some(marker) = line.trim_end().strip_suffix("-----") else { continue };
        if let Some(begun) = marker.strip_prefix("-----BEGIN ") {
            open = Some(begun);
        } else if let Some(ended) = marker.strip_prefix("-----END ")
            && open.take() == Some(ended)
        {
            types.push(ended.to_owned());
        }
    }
    types
}

fn certificate_fault(types: &[String]) -> Option<String> {
    if types.iter().any(|name| name == pki::CERTIFICATE) {
        return None;
    }
    Some(match types {
        [] => "failed to find any PEM data in certificate input".into(),
        [only] if only.ends_with("PRIVATE KEY") => {
            "failed to find certificate PEM data in certificate input, but did find a private key; \
             PEM inputs may have been switched"
                .into()
        }
        _ => format!(
            "failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM \
             blocks of the following types: [{}]",
            types.join(" ")
        ),
    })
}

fn key_fault(types: &[String]) -> Option<String> {
    if types.iter().any(|name| name.ends_with("PRIVATE KEY")) {
        return None;
    }
    Some(match types {
        [] => "failed to find any PEM data in key input".into(),
        [only] if only == pki::CERTIFICATE => {
            "found a certificate rather than a key in the PEM for the private key".into()
        }
        _ => format!(
            "failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after \
             skipping PEM blocks of the following types: [{}]",
            types.join(" ")
        ),
    })
}

/// Warns when a ServiceAccount gets the annotation that limits its Pods' Secrets.
pub fn service_account(
    list: &mut Vec<String>,
    account: &ServiceAccount,
    old: Option<&ServiceAccount>,
) {
    let is_annotated =
        |account: &ServiceAccount| account.metadata.annotations.contains_key(ENFORCE_SECRETS);
    if is_annotated(account) && !old.is_some_and(is_annotated) {
        list.push(format!(
            "metadata.annotations[{ENFORCE_SECRETS}]: deprecated in v1.32+; prefer separate \
             namespaces to isolate access to mounted secrets"
        ));
    }
}

/// Warns about a new quota that allows more requests than limits.
pub fn quota(list: &mut Vec<String>, quota: &ResourceQuota) {
    let hard = &quota.spec.hard;
    for resource in ["cpu", "memory", "storage", "ephemeral-storage"] {
        let limits = format!("limits.{resource}");
        let mut requests = format!("requests.{resource}");
        if !hard.contains_key(&requests) && matches!(resource, "cpu" | "memory") {
            requests = resource.into();
        }

        if let (Some(request), Some(limit)) = (hard.get(&requests), hard.get(&limits))
            && request > limit
        {
            list.push(format!(
                "ResourceQuota {requests} ({request}) should be less than {limits} ({limit})"
            ));
        }
    }
}
