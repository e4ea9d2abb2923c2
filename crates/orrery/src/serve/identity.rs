//! Who is at the other end of a connection.
//!
//! Models the x509 and the anonymous authenticator of kube-apiserver. A certificate comes before a token, as there.

use apiserver::access::{REMOTE_GROUP, REMOTE_USER, admin, unauthorized};
use apiserver::http::{HttpRequest, Response};
use base::Instant;
use pki::Certificate;

use super::certificates::Certificates;

/// What a connection says of its client.
#[derive(Clone)]
pub enum Peer {
    /// Nothing: without TLS everybody is the administrator, unless they show a token.
    Plain,
    /// Nothing, over TLS.
    Unknown,
    /// This server made the certificate for whoever has its kubeconfig.
    Admin,
    /// The certificate of somebody else; `None` if it cannot be read.
    Somebody(Option<Box<Certificate>>),
}

impl Peer {
    /// The client that showed this certificate, in DER, and has its key.
    pub fn over_tls(own: &Certificates, shown: Option<&[u8]>) -> Peer {
        match shown {
            None => Peer::Unknown,
            Some(bytes) if own.is_admin(bytes) => Peer::Admin,
            Some(bytes) => Peer::Somebody(Certificate::read(bytes).map(Box::new)),
        }
    }

    /// Whether the client is the administrator unless it shows a token.
    pub fn is_admin(&self) -> bool {
        matches!(self, Peer::Plain | Peer::Admin)
    }

    /// The request with the name of who asks; the error is the answer for a client that nobody knows.
    pub fn identify(&self, request: HttpRequest, now: Instant) -> Result<HttpRequest, Response> {
        let mut request = request;
        request.headers.retain(|(name, _)| !name.to_ascii_lowercase().starts_with("x-remote-"));
        let has_token = request.value("authorization").is_some();
        let named = |request: HttpRequest, name: &str, groups: &mut dyn Iterator<Item = &str>| {
            let request = request.header(REMOTE_USER, name);
            groups.fold(request, |request, group| request.header(REMOTE_GROUP, group))
        };
        Ok(match self {
            Peer::Plain => request,
            Peer::Admin => {
                let admin = admin();
                named(request, &admin.username, &mut admin.groups.iter().map(|group| &**group))
            }
            Peer::Somebody(Some(known)) if is_valid(known, now) => {
                let mut groups = known.subject.organizations().chain(["system:authenticated"]);
                named(request, known.subject.common_name(), &mut groups)
            }
            _ if has_token => request,
            Peer::Unknown => {
                named(request, "system:anonymous", &mut ["system:unauthenticated"].into_iter())
            }
            Peer::Somebody(_) => {
                return Err(apiserver::http::refusal(&request, &unauthorized()));
            }
        })
    }
}

/// Whether the cluster issued a certificate that names a user and holds now.
fn is_valid(certificate: &Certificate, now: Instant) -> bool {
    let holds = (certificate.not_before..=certificate.not_after).contains(&now);
    certificate.is_sealed && holds && !certificate.subject.common_name().is_empty()
}

#[cfg(test)]
mod tests {
    use base::Duration;

    use super::*;

    /// The user and the groups that the API server is told, or the code of the refusal.
    fn check(peer: &Peer, headers: &[(&str, &str)], expected: &str) {
        let request = HttpRequest::new("GET", "/api/v1/pods");
        let request =
            headers.iter().fold(request, |request, (name, value)| request.header(name, value));
        let told = match peer.identify(request, Instant::START) {
            Ok(request) => {
                let groups = request.values(REMOTE_GROUP).collect::<Vec<_>>().join(",");
                format!("{} {groups}", request.value(REMOTE_USER).unwrap_or_default())
            }
            Err(refusal) => refusal.code.to_string(),
        };
        assert_eq!(told, expected, "{headers:?}");
    }

    /// A client with a certificate of the cluster, which holds so many minutes from the start.
    fn client(minutes: i64) -> Peer {
        let end = Instant::START + Duration::mins(minutes);
        let bytes = pki::authority(Instant::START - Duration::mins(5), end);
        Peer::Somebody(Certificate::read(&bytes).map(Box::new))
    }

    #[test]
    fn a_certificate_of_the_cluster_names_its_user() {
        check(&client(1), &[], "kubernetes system:authenticated");
        check(&client(1), &[("authorization", "Bearer a")], "kubernetes system:authenticated");
        check(&client(-1), &[], "401");
        check(&client(-1), &[("authorization", "Bearer a")], " ");
        check(&Peer::Somebody(None), &[], "401");
    }

    #[test]
    fn nobody_says_by_a_header_who_they_are() {
        let claims = [("X-Remote-User", "root"), ("x-remote-group", "system:masters")];
        check(&Peer::Plain, &claims, " ");
        check(&Peer::Unknown, &claims, "system:anonymous system:unauthenticated");
        check(&Peer::Admin, &claims, "kubernetes-admin system:masters,system:authenticated");
    }
}
