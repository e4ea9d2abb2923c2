//! The flags and variables of agnhost's servers that a description can't express.
//!
//! Upstream: `test/images/agnhost`.
//!
//! Known deviations:
//! - A certificate only has to exist. Clients don't see its contents.
//! - `serve-hostname --tcp` responds once the client has sent something.

use std::sync::Arc;

use base::{Duration, Str};
use network::Protocol;

use crate::invocation::Line;
use crate::server::{Answer, RAW_METHOD, Row, Server, Term};

/// Configures the server of a subcommand. Returns the error that it exits with.
#[cold]
pub(super) fn configure(server: &mut Server, line: &Line<'_>) -> Result<(), String> {
    match line.words.get(1).map(String::as_str) {
        Some("netexec") => netexec(server, line),
        Some("serve-hostname") => serve_hostname(server, line),
        _ => Ok(()),
    }
}

/// Applies variables such as `SERVE_PORT_80=text`, each of which defines a port and its response.
#[cold]
pub(super) fn porter(server: &mut Server, line: &Line<'_>) {
    let is_json = is_on(line, "--json-response", false);
    let mut rows = Vec::new();
    server.ports.clear();

    for (name, value) in line.process_env.env {
        let Some((prefix, port)) = name.split_once("_PORT_") else { continue };
        let Ok(port) = port.parse::<u16>() else { continue };
        let protocol = match prefix {
            "SERVE" | "SERVE_TCP" | "SERVE_TLS" => Protocol::Tcp,
            "SERVE_UDP" => Protocol::Udp,
            "SERVE_SCTP" => Protocol::Sctp,
            _ => continue,
        };
        server.ports.push((port, protocol));

        let path = format!(":{port}/*");
        if protocol != Protocol::Tcp {
            rows.insert(0, raw_route(&path, value));
        } else if is_json {
            let body = format!(r#"{{"Method":"{{{{method}}}}","Body":"{value}"}}"#);
            rows.push(route(&path, 200, &body));
        } else {
            rows.push(route(&path, 200, value));
        }
    }
    server.rows = rows.into();
}

fn netexec(server: &mut Server, line: &Line<'_>) -> Result<(), String> {
    if line.option("--udp-port") == Some("-1") {
        server.ports.retain(|(_, protocol)| *protocol != Protocol::Udp);
        server.greeting.retain(|text| !text.contains("UDP"));
    }
    if let Some(port) = line.option("--sctp-port").and_then(|port| port.parse::<u16>().ok()) {
        server.ports.push((port, Protocol::Sctp));
    }

    let key = line.option("--tls-private-key-file").unwrap_or_default();
    if let Some(certificate) = line.option("--tls-cert-file").filter(|path| !path.is_empty()) {
        for name in [certificate, key] {
            let path = shell::files::join(line.folder, name);
            if line.process_env.config_file(&path).is_none() {
                line.process_env.fail_on_file(&path);
                return Err(format!("open {name}: no such file or directory"));
            }
        }
        server.tls = Some(Arc::new([(first_port(server), true)]));
    }

    let delay = line.option("--delay-shutdown").and_then(|seconds| seconds.parse::<u32>().ok());
    if let Some(seconds @ 1..) = delay {
        server.term = Term::Drains(Duration::secs(i64::from(seconds)));
        server.draining_rows = vec![route("/readyz", 503, "shutting down")];
    }

    let commands =
        [raw_route("/clientip", "{{client}}:40000"), raw_route("/serverport", "{{server_port}}")];
    server.rows = commands.into_iter().chain(server.rows.iter().cloned()).collect();
    Ok(())
}

fn serve_hostname(server: &mut Server, line: &Line<'_>) -> Result<(), String> {
    let mut ports = Vec::new();
    for (flag, protocol) in [("--tcp", Protocol::Tcp), ("--udp", Protocol::Udp)] {
        if is_on(line, flag, false) {
            ports.push((first_port(server), protocol));
        }
    }

    if !is_on(line, "--http", true) {
        server.ports = ports;
        server.rows = Arc::new([raw_route("*", "{{host}}")]);
    } else if !ports.is_empty() {
        return Err("Can't server TCP/UDP mode and HTTP mode at the same time".to_owned());
    }
    Ok(())
}

/// Reads a boolean flag, which is `--name` or `--name=VALUE`.
fn is_on(line: &Line<'_>, flag: &str, default: bool) -> bool {
    line.has_flag(flag)
        || line.option(flag).map_or(default, |value| value.starts_with(['t', 'T', '1']))
}

fn first_port(server: &Server) -> u16 {
    server.ports.first().map_or(0, |(port, _)| *port)
}

fn route(path: &str, status: u16, body: &str) -> Row {
    Row::new(path.into(), Answer::Text(status, body.into()))
}

fn raw_route(path: &str, reply: &str) -> Row {
    Row { method: Str::from(RAW_METHOD), ..route(path, 200, reply) }
}
