//! Formats the output of network tools from the results of their calls.

use network::dns::Type;

use super::*;
use crate::database::is_denied;

impl Tool {
    /// Returns the tool's next call and the delay before it, if there is one.
    pub fn next(&mut self, trace: &Trace, files: &Files<'_>) -> Option<(Duration, Call)> {
        let (pause, mut call) = match self {
            Tool::Http(client, _) => client.next(trace)?,
            Tool::Nc(client) => client.next(trace)?,
            Tool::Ping(ping) => ping.next(trace)?,
            Tool::Follows(store, ip) => (Store::POLL_INTERVAL, store.poll_source(*ip, files)?),
            _ => return None,
        };
        apply_resolver_edits(&mut call, files);
        Some((pause, call))
    }

    /// Returns an assumption if the image's real tool would handle this call differently.
    ///
    /// `image` is the last path segment of the image's name, and `container` the container's name.
    pub fn assumption(&self, trace: &Trace, image: &str, container: &str) -> Option<String> {
        match self {
            Tool::Lookup(lookup) if matches!(image, "busybox" | "alpine") => {
                assumption_of_short_name(lookup, trace, container)
            }
            Tool::Tls(_) | Tool::Http(..) => self.assumption_of_issuer(trace, image, container),
            Tool::Asks(ask) => assumption_of_local_login(ask, trace, container),
            _ => None,
        }
    }

    /// Returns the assumption that the client trusts a certificate's issuer, if nothing has checked that.
    fn assumption_of_issuer(&self, trace: &Trace, image: &str, container: &str) -> Option<String> {
        let (certificate, error) = trace.certificate()?;
        let is_unchecked = match self {
            Tool::Tls(client) => client.trusts,
            Tool::Http(HttpClient::Curl(curl), _) => curl.assumes_issuer(certificate),
            Tool::Http(HttpClient::Wget(wget), _) => wget.assumes_issuer(certificate, image),
            _ => false,
        };

        (is_unchecked && error.is_none() && !certificate.trusted).then(|| {
            format!(
                "The simulator assumes that a client in container {container} trusts the issuer of a server's \
                 certificate. A real client fails unless it has that CA."
            )
        })
    }

    /// Returns the URL if the tool took an invented page from the internet for a real file.
    pub fn invented_download(&self, trace: &Trace) -> Option<String> {
        let Tool::Http(client, _) = self else { return None };
        trace.http()?.header(crate::stand_in::HEADER)?;
        trace.place.as_ref().filter(|place| place.node.is_empty())?;

        // A home page that is only printed is a test of the connection.
        let url = client.url();
        let is_home_page = base::Url::parse(&url).path.len() <= 1;
        (!is_home_page || client.saves(trace)).then_some(url)
    }

    /// Returns the tool's stdout, stderr and exit code for a completed call.
    pub fn finish(&self, trace: &Trace, files: &mut Files<'_>) -> (String, String, i32) {
        let says = |out: String, status: i32| (out, String::new(), status);
        let fails = |err: String, status: i32| (String::new(), err, status);

        match self {
            Tool::Http(client, folder) => {
                let mut output =
                    client.finish(trace, &mut http_client::ContainerFiles { files, folder });
                if let Some(url) = self.invented_download(trace).filter(|_| client.saves(trace)) {
                    output.err += &format!(
                        "orrery: saved a placeholder for {url}, because Pods can't reach the real internet.\n"
                    );
                }
                (output.out, output.err, output.status)
            }
            Tool::Socket(_) if trace.connected() => says(String::new(), 0),
            Tool::Socket(path) => {
                let why = match &trace.outcome {
                    Outcome::Unresolved { .. } => "Name or service not known",
                    outcome => reason(outcome),
                };
                fails(format!("bash: connect: {why}\nbash: line 1: {path}: {why}\n"), 1)
            }
            Tool::Nc(client) => client.finish(trace),
            Tool::Telnet(client) => client.finish(trace),
            Tool::Lookup(lookup) => {
                let output = lookup.finish(trace);
                (output.out, output.err, output.status)
            }
            Tool::Ping(ping) => ping.finish(trace),
            Tool::Tls(client) => client.finish(trace, files.now),
            Tool::Asks(question) => question.answered(trace),
            Tool::Requires(..) | Tool::Checks(_) => says(String::new(), 0),
            Tool::Follows(store, _) => {
                store.follow(trace, files);
                says(String::new(), 0)
            }
        }
    }
}

fn assumption_of_short_name(lookup: &Lookup, trace: &Trace, container: &str) -> Option<String> {
    let Lookup::Nslookup(query) = lookup else { return None };
    let name = &query.name;
    let answers = trace.answers();
    let record = answers.iter().find_map(|answer| answer.answers.first())?;
    let is_full_name =
        record.name.trim_end_matches('.').eq_ignore_ascii_case(name.trim_end_matches('.'));
    (!is_full_name && record.kind() != Type::Ptr).then(|| {
        format!(
            "The simulator lets nslookup in container {container} resolve a short name. On a real cluster, the nslookup \
             of BusyBox 1.29 and later exits with 1 for it. Use the full name, or busybox:1.28."
        )
    })
}

/// Returns the assumption that PostgreSQL lets in a client of its own Pod that doesn't use `localhost`.
fn assumption_of_local_login(ask: &client::Ask, trace: &Trace, container: &str) -> Option<String> {
    let is_own_pod = trace.hops.iter().any(|hop| {
        matches!(&hop.what, HopKind::Arrive { place, client, .. } if place.at.ip() == *client)
    });
    let is_accepted =
        matches!(&trace.outcome, Outcome::Answered(Response::Text(text)) if !is_denied(text));
    let is_tcp = !images::address::is_loopback(&ask.host);
    (ask.is_psql() && is_own_pod && is_tcp && is_accepted).then(|| {
        format!(
            "The simulator doesn't check the password of psql in container {container}, because the server is in \
             the same Pod. The real one does, unless the host is localhost."
        )
    })
}

/// Returns the address that the client connected to, before any Service DNAT.
pub fn called(trace: &Trace) -> Option<SocketAddr> {
    // Skip the hops of the DNS lookup.
    let names = trace.hops.iter().position(|hop| matches!(hop.what, HopKind::Resolve { .. }));
    let first = trace.hops.iter().skip(names.unwrap_or(0)).find_map(|hop| match &hop.what {
        HopKind::Tables { to, .. } => Some(*to),
        _ => None,
    });
    first.or(trace.place.as_ref().map(|place| place.at))
}

pub(super) fn reason(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Refused(_) => "Connection refused",
        Outcome::Unresolved { .. } => "bad address",
        _ => "Connection timed out",
    }
}
