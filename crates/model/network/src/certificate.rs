//! TLS server certificates and their verification by clients.

use std::fmt;

use base::{Instant, Str};

/// A TLS server certificate, as the client sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// The subject: `O = Acme Co, CN = shop.example`.
    pub subject: Str,
    /// The issuer. Equal to the subject for a self-signed certificate.
    pub issuer: Str,
    /// The subject alternative names. A wildcard such as `*.example.com` matches one label.
    pub names: Vec<Str>,
    /// The start of the validity period.
    pub not_before: Instant,
    /// The end of the validity period.
    pub not_after: Instant,
    /// The rest of the chain that the server sends, in order.
    pub chain: Vec<Certificate>,
    /// Whether the issuer is a publicly trusted CA.
    pub trusted: bool,
    /// Whether it stands for that of a server in a Pod, whose real issuer and names are unknown.
    pub is_invented: bool,
}

/// The reason a client rejects a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CertificateError {
    /// The certificate is self-signed.
    SelfSigned,
    /// The client doesn't trust the issuer.
    UnknownIssuer,
    /// The certificate is not yet valid.
    NotYet,
    /// The certificate has expired.
    Expired,
    /// The certificate doesn't match the hostname.
    WrongName(Str),
}

impl Certificate {
    /// Verifies the certificate for `host` at time `now`, returning the error if any. `trusts`
    /// means that the client trusts the issuer.
    pub fn fault(&self, host: &str, now: Instant, trusts: bool) -> Option<CertificateError> {
        if !trusts && !self.trusted {
            let alone = self.subject == self.issuer;
            return Some(if alone {
                CertificateError::SelfSigned
            } else {
                CertificateError::UnknownIssuer
            });
        }
        if now < self.not_before {
            return Some(CertificateError::NotYet);
        }
        if now > self.not_after {
            return Some(CertificateError::Expired);
        }
        (!self.is_for(host)).then(|| CertificateError::WrongName(host.into()))
    }

    /// Returns whether the certificate matches a hostname.
    pub fn is_for(&self, host: &str) -> bool {
        let parent = host.split_once('.').map(|(_, parent)| parent);
        self.names.iter().any(|name| match name.strip_prefix("*.") {
            Some(rest) => parent.is_some_and(|parent| parent.eq_ignore_ascii_case(rest)),
            None => name.eq_ignore_ascii_case(host),
        })
    }
}

/// The advice that curl prints after a verification error.
const ADVICE: &str = "More details here: https://curl.se/docs/sslcerts.html\n\n\
    curl failed to verify the legitimacy of the server and therefore could not\n\
    establish a secure connection to it. To learn more about this situation and\n\
    how to fix it, please visit the webpage mentioned above.";

impl CertificateError {
    /// Returns curl's exit code and full error message.
    pub fn of_curl(&self) -> (i32, String) {
        (60, format!("{self}\n{ADVICE}"))
    }
}

impl fmt::Display for CertificateError {
    /// Formats the error in the wording of OpenSSL and curl.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CertificateError::SelfSigned => {
                f.write_str("SSL certificate problem: self-signed certificate")
            }
            CertificateError::UnknownIssuer => {
                f.write_str("SSL certificate problem: unable to get local issuer certificate")
            }
            CertificateError::NotYet => {
                f.write_str("SSL certificate problem: certificate is not yet valid")
            }
            CertificateError::Expired => {
                f.write_str("SSL certificate problem: certificate has expired")
            }
            CertificateError::WrongName(host) => write!(
                f,
                "SSL: no alternative certificate subject name matches target host name '{host}'"
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use base::Duration;

    fn check(host: &str, after: i64, trusts: bool, want: &str) {
        let at = |days: i64| Instant::START + Duration::secs(days * 86_400);
        let certificate = Certificate {
            subject: "CN = shop.io".into(),
            issuer: "CN = Some CA".into(),
            names: vec!["shop.io".into(), "*.shop.io".into()],
            not_before: at(0),
            not_after: at(90),
            chain: Vec::new(),
            trusted: false,
            is_invented: false,
        };
        let fault = certificate.fault(host, at(after), trusts);
        let text = fault.map(|fault| fault.to_string()).unwrap_or_default();
        assert!(text.ends_with(want) && text.is_empty() == want.is_empty(), "{host}: {text}");
    }

    #[test]
    fn a_certificate_is_valid_for_its_names_and_dates() {
        check("shop.io", 1, true, "");
        check("API.shop.io", 1, true, "");
        check("a.b.shop.io", 1, true, "host name 'a.b.shop.io'");
        check("shop.io", 91, true, "certificate has expired");
        check("shop.io", -1, true, "certificate is not yet valid");
        check("shop.io", 1, false, "unable to get local issuer certificate");
    }
}
