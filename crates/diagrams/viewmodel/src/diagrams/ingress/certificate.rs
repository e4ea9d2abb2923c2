//! Reads the TLS certificates of an Ingress or Gateway from their Secrets, and checks their
//! hostnames and expiry.

use api::core::v1::Secret;
use api::object::Key;
use base::{Duration, Instant, Str};
use i18n::t;
use network::{Certificate, CertificateError};
use protocol::{Help, Item, Kind, State, StatusIcon};

use super::routing::{Routing, TlsHost, host_label};
use crate::diagrams::{DiagramContext, in_namespace, query};
use crate::item::{fact, key_of, plain, state};

/// The diagram warns about a certificate that expires in fewer than this many days.
const EXPIRY_WARNING_DAYS: i64 = 21;
const MICROS_PER_DAY: i64 = 86_400_000_000;

/// The status of the certificate served for one host.
pub struct CertificateStatus {
    host: Str,
    secret: Key,
    state: State,
    /// Whether the Secret has a `deletionTimestamp`.
    is_terminating: bool,
    names: Vec<Str>,
    days: Option<i64>,
    /// A command that helps if the certificate is missing or invalid.
    pub help: Option<Help>,
}

/// Returns the certificate status of each TLS host.
pub fn all(cx: &DiagramContext<'_>, routing: &Routing) -> Vec<CertificateStatus> {
    let mut found: Vec<CertificateStatus> = Vec::new();
    for tls_host in &routing.tls_hosts {
        if !found.iter().any(|known| known.host == tls_host.host) {
            found.push(status(cx, &routing.namespace, tls_host));
        }
    }
    found
}

/// Returns one item for each Secret, as a child of `head`. It has the status of its worst host.
pub fn items(certificates: &[CertificateStatus], head: &str) -> Vec<Item> {
    let mut worst: Vec<&CertificateStatus> = certificates.iter().collect();
    base::sort::by_key(&mut worst, |it| (it.secret.name.clone(), it.is_valid()));
    worst.dedup_by(|a, b| a.secret == b.secret);
    worst.into_iter().map(|certificate| certificate.item(head)).collect()
}

/// Returns the status of the certificate for one host.
pub fn status(
    cx: &DiagramContext<'_>,
    namespace: &Str,
    TlsHost { host, secret, field }: &TlsHost,
) -> CertificateStatus {
    let key = Key::new(namespace.clone(), secret.clone());
    let certificate = cx.facts.certificate(&key);
    let server_name = match certificate.as_ref().and_then(|certificate| certificate.names.first()) {
        // A listener without a hostname accepts any name on its certificate.
        Some(name) if host.is_empty() => name.to_string(),
        _ => host.to_string(),
    };

    // Any name will do in place of a wildcard.
    let server_name = match server_name.strip_prefix('*') {
        Some(rest) => format!("www{rest}"),
        None => server_name,
    };

    let days = certificate.as_ref().map(|certificate| whole_days(certificate.not_after - cx.now));
    let object = cx.world.object("Secret", &key);
    let exists = object.is_some();
    let is_terminating = object.is_some_and(|object| object.meta().deletion_timestamp.is_some());
    let problem = match &certificate {
        None if !exists => Some(t!("ingress-view-no-secret", secret)),
        None => Some(t!("ingress-view-empty-secret", secret)),
        Some(certificate) => certificate
            .fault(&server_name, cx.now, true)
            .map(|fault| describe_error(certificate, &fault, cx.now)),
    };

    let state = match &problem {
        Some(word) => state(StatusIcon::Failed, word.as_str()),
        None => {
            let days = days.unwrap_or(0);
            let mark =
                if days < EXPIRY_WARNING_DAYS { StatusIcon::NotReady } else { StatusIcon::Ready };
            state(mark, t!("ingress-view-expires", days))
        }
    };

    let help = problem.and_then(|_| {
        let describe = || {
            let line = format!("kubectl describe secret {secret}{}", in_namespace(&key.namespace));
            query(t!("ingress-view-describe-secret"), line)
        };
        let fix = valid_secret(cx, &key, &server_name).and_then(|other| {
            field.put(cx, t!("ingress-view-use-secret", name = other), "", &format!("\"{other}\""))
        });
        fix.or_else(|| exists.then(describe))
    });

    let names = certificate.map(|certificate| certificate.names).unwrap_or_default();
    CertificateStatus { host: host.clone(), secret: key, state, is_terminating, names, days, help }
}

/// Returns the status of a certificate that clients reject.
fn describe_error(certificate: &Certificate, fault: &CertificateError, now: Instant) -> String {
    match fault {
        CertificateError::Expired => {
            t!("ingress-view-expired", days = whole_days(now - certificate.not_after).max(0))
        }
        CertificateError::NotYet => t!(
            "ingress-view-not-yet-valid",
            days = whole_days(certificate.not_before - now).max(0) + 1
        ),
        _ => {
            let name =
                certificate.names.first().map_or(t!("ingress-view-no-name"), |name| name.as_str());
            t!("ingress-view-wrong-name", name)
        }
    }
}

fn whole_days(time: Duration) -> i64 {
    time.as_micros().div_euclid(MICROS_PER_DAY)
}

/// Returns another Secret in the namespace whose certificate is valid for `host`.
fn valid_secret(cx: &DiagramContext<'_>, except: &Key, host: &str) -> Option<Str> {
    const SCANNED_MAX: usize = 200;
    let all = cx.world.within::<Secret>(&except.namespace).take(SCANNED_MAX);
    let tls = all.filter(|(key, secret)| *key != except && secret.type_ == "kubernetes.io/tls");
    let fits = |key: &Key| {
        let certificate = cx.facts.certificate(key);
        certificate.is_some_and(|certificate| certificate.fault(host, cx.now, true).is_none())
    };
    tls.map(|(key, _)| key).find(|key| fits(key)).map(|key| key.name.clone())
}

impl CertificateStatus {
    /// Returns the host that the certificate is served for. Empty means any host.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns the host as it is displayed.
    pub fn label(&self) -> &str {
        host_label(&self.host)
    }

    /// Returns whether this certificate is served for requests to `host`.
    pub fn covers(&self, host: &str) -> bool {
        if self.host.is_empty() {
            return true;
        }
        let parent = host.split_once('.').map(|(_, parent)| parent);
        match self.host.strip_prefix("*.") {
            Some(rest) => parent.is_some_and(|parent| parent.eq_ignore_ascii_case(rest)),
            None => self.host.eq_ignore_ascii_case(host),
        }
    }

    /// Returns whether the certificate exists, and clients accept it for the host.
    pub fn is_valid(&self) -> bool {
        self.state.mark != StatusIcon::Failed
    }

    /// Returns the whole days that are left, if a valid certificate expires soon.
    pub fn expires_in_days(&self) -> Option<i64> {
        self.days.filter(|days| self.is_valid() && *days < EXPIRY_WARNING_DAYS)
    }

    /// Returns the certificate's item, as a child of `head`.
    fn item(&self, head: &str) -> Item {
        let key = format!("{}#{}", key_of(<Secret as api::Kind>::INFO, &self.secret), self.host);
        let names: Vec<&str> = self.names.iter().map(|name| name.as_str()).collect();
        Item {
            parent: Some(head.to_owned()),
            namespace: self.secret.namespace.to_string(),
            spoken: t!("ingress-view-certificate-spoken", host = self.label()),
            state: self.state.clone(),
            is_terminating: self.is_terminating,
            facts: vec![fact("Secret", self.secret.name.as_str()), fact("hosts", names.join(", "))],
            ..plain(&key, Kind::Secret, &self.secret.name)
        }
    }
}
