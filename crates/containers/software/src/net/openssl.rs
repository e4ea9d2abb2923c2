//! Simulates the certificate output of `openssl s_client`. Other subcommands are in
//! [`pki::openssl`].
//!
//! Known deviations:
//! - Printed certificates are regenerated from the names and dates that the simulator stores.
//! - With `-CAfile`, every issuer is trusted and the file is not read. A note says so if that decides.

mod questions;

use std::cell::Cell;

use base::{Instant, Rng};
use network::Certificate;
use pki::openssl::{OpensslEnv, OpensslError, date};
use pki::{AlternativeName, CERTIFICATE, Name, Terms};

use super::output::reason;
use super::*;

const UNREAD_AUTHORITIES: &str = "orrery: the simulator doesn't read -CAfile, and assumes that it has the certificate's issuer.\n";

/// The options of `s_client`.
#[derive(Clone, Debug)]
pub struct Client {
    target: String,
    /// Whether to print every certificate in the chain (`-showcerts`).
    shows_all: bool,
    /// Whether `-CAfile` was given.
    pub(super) trusts: bool,
}

/// Starts an openssl subcommand.
pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr, files: &mut Files<'_>) -> ToolStart {
    if args.first() != Some(&"s_client") {
        return on_files(args, ask, files);
    }
    let value = |name: &str| {
        let at = args.iter().position(|arg| *arg == name)?;
        args.get(at + 1).copied()
    };
    let target = value("-connect").unwrap_or("localhost:4433");
    let (host, port) = target.rsplit_once(':').unwrap_or((target, "443"));
    let name = value("-servername").unwrap_or(host);
    let mut asked = HttpRequest::get(name, "/");
    asked.tls = true;
    let mut call = call(ip, host, port.parse().unwrap_or(443), Payload::Http(asked), 10.0);
    (call.server_name, call.trust) = (Some(name.into()), Trust::AnyCertificate);
    let (shows_all, trusts) = (args.contains(&"-showcerts"), value("-CAfile").is_some());
    ToolStart::Calls(call, Tool::Tls(Client { target: target.into(), shows_all, trusts }))
}

/// Runs a subcommand that doesn't use the network.
fn on_files(args: &[&str], ask: &Ask<'_>, files: &mut Files<'_>) -> ToolStart {
    let place = |path: &str| join(&ask.process.cwd, path);
    let lacks_input = Cell::new(false);
    let read = |path: &str| match path {
        "-" | "/dev/stdin" => {
            lacks_input.set(ask.stdin.is_none() && ask.piped);
            Some(ask.stdin.unwrap_or_default().to_string())
        }
        path => files.read(&place(path)).map(|text| text.to_string()),
    };
    let rng = Rng::stream(files.now.0 as u64, &format!("openssl {} {}", ask.id, args.join(" ")));
    let made = pki::openssl::run(args, OpensslEnv { now: files.now, rng, read: &read });
    let made = match made {
        _ if lacks_input.get() => return ToolStart::Reads,
        Ok(made) => made,
        Err(OpensslError::NoAnswers) if !ask.piped => {
            let script = questions::script(ask.words);
            return script.map_or_else(|why| fails(format!("{why}\n"), 1), ToolStart::Runs);
        }
        Err(error) => {
            let message = error.to_string();
            return match error {
                OpensslError::MissingFile(path) => {
                    ToolStart::Fails(ErrorKind::MissingFile(path.into()), message, 1)
                }
                OpensslError::NoAnswers | OpensslError::NotSimulated(_) => {
                    not_simulated(message, 1)
                }
                OpensslError::Other(_) => fails(message, 1),
            };
        }
    };
    for (path, text) in made.files.iter().filter(|(path, _)| path != "/dev/null") {
        if let Err(why) = files.write(&place(path), text, false) {
            return fails(format!("Can't open \"{path}\" for writing, {why}\n"), 1);
        }
    }
    ToolStart::Said(made.out, String::new(), 0)
}

impl Client {
    /// Returns the stdout, stderr and exit code for a TLS handshake.
    pub(super) fn finish(&self, trace: &Trace, now: Instant) -> (String, String, i32) {
        let Some((leaf, _)) = trace.certificate() else {
            let why =
                if trace.connected() { "wrong version number" } else { reason(&trace.outcome) };
            return (String::new(), format!("connect:errno=111\n{}: {why}\n", self.target), 1);
        };
        let mut out = String::from("CONNECTED(00000003)\n---\nCertificate chain\n");
        for (depth, certificate) in std::iter::once(&**leaf).chain(&leaf.chain).enumerate() {
            out += &format!("{depth:>2} s:{}\n   i:{}\n", certificate.subject, certificate.issuer);
            out += &format!(
                "   v:NotBefore: {}; NotAfter: {}\n",
                date(certificate.not_before),
                date(certificate.not_after)
            );
            if self.shows_all {
                out += &pem(certificate);
            }
        }
        out += "---\nServer certificate\n";
        if !self.shows_all {
            out += &pem(leaf);
        }
        out += &format!("subject={}\nissuer={}\n---\n", leaf.subject, leaf.issuer);
        out += "New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\n";
        out += &format!("Verify return code: {}\n---\n", self.verdict(leaf, now));

        let note = if self.trusts && !leaf.trusted { UNREAD_AUTHORITIES } else { "" };
        (out, note.into(), 0)
    }

    /// Returns the verify return code for a certificate chain. Hostnames are not checked.
    fn verdict(&self, leaf: &Certificate, now: Instant) -> &'static str {
        let all = || std::iter::once(leaf).chain(&leaf.chain);
        match leaf.chain.last() {
            _ if all().any(|certificate| now > certificate.not_after) => {
                "10 (certificate has expired)"
            }
            _ if all().any(|certificate| now < certificate.not_before) => {
                "9 (certificate is not yet valid)"
            }
            _ if leaf.trusted || self.trusts => "0 (ok)",
            None if leaf.subject == leaf.issuer => "18 (self-signed certificate)",
            None => "21 (unable to verify the first certificate)",
            Some(top) if top.subject == top.issuer => {
                "19 (self-signed certificate in certificate chain)"
            }
            Some(_) => "20 (unable to get local issuer certificate)",
        }
    }
}

fn pem(certificate: &Certificate) -> String {
    let Certificate { subject, issuer, not_before, not_after, .. } = certificate;
    let [subject, issuer] = [subject, issuer].map(|name| Name::parse(name.split(", ")));
    let names = certificate.names.iter().filter_map(|name| {
        AlternativeName::parse("IP", name).or_else(|| AlternativeName::parse("DNS", name))
    });
    let terms = Terms { serial: &[1], not_before: *not_before, not_after: *not_after, usages: &[] };
    pki::to_pem(&pki::like(subject, issuer, names.collect(), &terms), CERTIFICATE)
}
