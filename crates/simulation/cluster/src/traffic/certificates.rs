//! The certificates of servers that have none in a file or a Secret: the API server, stand-ins in Pods
//! and hosts on the internet.

use apiserver::bootstrap::ADDRESS;
use base::{Duration, Instant, Str, lit};
use network::Certificate;

/// The validity period of the certificates issued by the cluster CA at startup.
const CERTIFICATE_VALIDITY: Duration = Duration::secs(365 * 24 * 3600);

/// Returns the API server's serving certificate.
pub fn api_server_certificate(service: core::net::Ipv4Addr) -> Certificate {
    let names = ["kubernetes", "kubernetes.default", "kubernetes.default.svc"].map(Str::from);
    let full =
        [lit!("kubernetes.default.svc.cluster.local"), service.to_string().into(), lit!(ADDRESS)];
    Certificate {
        subject: lit!("CN = kube-apiserver"),
        issuer: lit!("CN = kubernetes"),
        names: names.into_iter().chain(full).collect(),
        not_before: Instant::START,
        not_after: Instant::START + CERTIFICATE_VALIDITY,
        chain: Vec::new(),
        trusted: false,
        is_invented: false,
    }
}

/// Returns a self-signed certificate, as used by servers in Pods.
pub fn self_signed_certificate(name: Str, now: Instant) -> Certificate {
    let subject = Str::from(format!("CN = {name}"));
    Certificate {
        issuer: subject.clone(),
        subject,
        chain: Vec::new(),
        trusted: false,
        is_invented: true,
        ..public_certificate(name, now)
    }
}

/// Returns a currently valid, publicly trusted certificate for an external host.
pub fn public_certificate(name: Str, now: Instant) -> Certificate {
    let month = Duration::secs(30 * 24 * 3600);
    let not_before = Instant(now.0 - now.0.rem_euclid(month.0));
    let authority = Certificate {
        subject: lit!("C = US, O = Let's Encrypt, CN = R12"),
        issuer: lit!("C = US, O = Internet Security Research Group, CN = ISRG Root X1"),
        names: Vec::new(),
        not_before,
        not_after: not_before + month * 36,
        chain: Vec::new(),
        trusted: true,
        is_invented: false,
    };
    Certificate {
        subject: format!("CN = {name}").into(),
        issuer: authority.subject.clone(),
        names: vec![name],
        not_before,
        not_after: not_before + month * 3,
        chain: vec![authority],
        trusted: true,
        is_invented: false,
    }
}
