//! The TLS certificates that the ingress controller presents.

use api::core::v1::Secret;
use base::{Duration, Instant, lit};
use network::Certificate;
use pki::{AlternativeName, CERTIFICATE, Certificate as Read, pem};

/// The lifetime of the self-signed fallback certificate.
const VALIDITY: Duration = Duration::secs(365 * 24 * 3600);

/// The controller's own certificate, which no client trusts.
pub fn fake(now: Instant) -> Certificate {
    let name = lit!("O = Acme Co, CN = Kubernetes Ingress Controller Fake Certificate");
    Certificate {
        subject: name.clone(),
        issuer: name,
        names: vec![lit!("ingress.local")],
        not_before: now,
        not_after: now + VALIDITY,
        chain: Vec::new(),
        trusted: false,
        is_invented: false,
    }
}

/// A certificate for the hosts directly below a domain, which every client trusts.
pub fn wildcard(domain: &str, now: Instant) -> Certificate {
    Certificate {
        subject: format!("CN = *.{domain}").into(),
        issuer: lit!("O = Orrery, CN = Simulated Public CA"),
        names: vec![format!("*.{domain}").into()],
        trusted: true,
        ..fake(now)
    }
}

/// The certificate in a Secret that holds one with its key, as clients see it.
pub fn of_secret(secret: &Secret) -> Option<Certificate> {
    let data = |name: &str| secret.data.get(name).map(|data| &data.0[..]).unwrap_or_default();
    of_pem(data("tls.crt")).filter(|_| !data("tls.key").is_empty())
}

/// The certificate at the start of a PEM chain, as clients see it.
pub fn of_pem(text: &[u8]) -> Option<Certificate> {
    let chain = pem(text, CERTIFICATE);
    let leaf = Read::read(chain.first()?)?;
    let others = chain[1..].iter().filter_map(|der| Read::read(der)).map(|issuer| seen(&issuer));
    Some(Certificate { chain: others.collect(), ..seen(&leaf) })
}

fn seen(leaf: &Read) -> Certificate {
    let names = leaf.names.iter().filter_map(|name| match name {
        AlternativeName::Dns(name) => Some(name.as_str().into()),
        AlternativeName::Ip(ip) => Some(ip.to_string().into()),
        _ => None,
    });
    Certificate {
        subject: leaf.subject.to_string().into(),
        issuer: leaf.issuer.to_string().into(),
        names: names.collect(),
        not_before: leaf.not_before,
        not_after: leaf.not_after,
        chain: Vec::new(),
        trusted: false,
        is_invented: false,
    }
}
