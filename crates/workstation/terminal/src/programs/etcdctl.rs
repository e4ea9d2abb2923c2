//! Simulates `etcdctl` and `etcdutl`: keys, transactions, leases, the state of the members, and snapshots.
//!
//! Known deviations:
//! - Values are printed as JSON, whereas a real API server stores most kinds as protobuf.
//! - All members are queried, as with `--cluster`, and status output is always a table.
//! - The ID, version and size columns of `endpoint status` are omitted.
//! - In the terminal itself, the certificate flags are optional.
//! - Keys under `/registry/` are read-only, and other keys have their own revision counter.
//! - Leases also expire while etcd has no leader, and a keep-alive ends at its first timeout.
//! - `txn` reads all of stdin first, so `--interactive` prints its prompts at the end.

mod lease;
mod request;
mod snapshot;
mod txn;
mod usage;
mod user_keys;

use base::{Duration, Str};
use etcd::members::MemberState;
use runtime::components::etcd_error;
use runtime::node_tools::etcdctl::OPTIONS;
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::node_tools::{ToolResult, arguments};
use crate::ClusterAccess;

pub use user_keys::UserKeys;

/// The timeout for an unresponsive member.
const TIMEOUT: Duration = Duration::secs(5);
/// etcdctl's exit status for a wrong command line.
const BAD_ARGUMENTS: i32 = 128;

/// Runs `etcdctl` or `etcdutl` on a node, or with `None` in the terminal.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let now = cluster.now();
    cluster.user_keys_mut().expire_leases(now);

    let writes = cluster.user_keys().writes();
    let result = run_subcommand(cluster, node, call);
    if cluster.user_keys().writes() > writes {
        cluster.note_key_change();
    }
    result
}

fn run_subcommand(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let args = arguments(call);
    let options = Options::parse(&call.name, OPTIONS, &args)?;
    if cluster.compat().has(compat::Change::EtcdFlags) {
        usage::check(&call.name, &options)?;
    }

    let is_online = call.name == "etcdctl";
    match options.words[..] {
        ["version"] => {
            let text = format!("{} version: 3.6.6\nAPI version: 3.6\n", call.name);
            Ok(after_asking_members(cluster, ToolOutput::of(text)))
        }
        ["snapshot", "status", path] => snapshot::status(call, path, options.get("write-out")),
        ["snapshot", "status", ..] => {
            Err(failure("snapshot status requires exactly one argument", BAD_ARGUMENTS))
        }
        ["snapshot", "restore", ..] if !is_online => {
            snapshot::restore(cluster, node, call, &options)
        }
        ["snapshot", "save", path] if is_online => {
            connect(cluster, node, call, &options)?;
            Ok(snapshot::save(cluster, path))
        }
        ["snapshot", "save", ..] if is_online => {
            Err(failure("snapshot save expects one argument", BAD_ARGUMENTS))
        }
        ["get" | "put" | "del" | "txn" | "lease", ..] if is_online => {
            connect(cluster, node, call, &options)?;
            require_quorum(cluster)?;
            run_on_keys(cluster, &options, call.stdin.as_deref())
        }
        ["member", "list"] if is_online => {
            connect(cluster, node, call, &options)?;
            require_quorum(cluster)?;
            Ok(ToolOutput::of(member_list(cluster, options.get("write-out"))))
        }
        ["endpoint", query @ ("status" | "health")] if is_online => {
            connect(cluster, node, call, &options)?;
            Ok(query_endpoints(cluster, query))
        }
        _ => {
            let commands = if is_online {
                "`get`, `put`, `del`, `txn`, `lease`, `member list`, `endpoint status|health` and `snapshot save FILE`"
            } else {
                "`snapshot status FILE` and `snapshot restore FILE`"
            };
            let reason = format!("the simulator supports only {commands}");
            Err(ToolOutput::error(format!("{}: {reason}", call.name), 1).not_simulated())
        }
    }
}

/// Runs `get`, `put`, `del`, `txn` or `lease`.
fn run_on_keys(
    cluster: &mut dyn ClusterAccess,
    options: &Options<'_>,
    stdin: Option<&str>,
) -> ToolResult {
    match (options.words[0], options.get("write-out").unwrap_or("simple")) {
        ("get", _) | ("put" | "del", "simple") => request::run(cluster, options, stdin),
        ("txn", "simple") => txn::run(cluster, options, stdin),
        (_, "simple") => lease::run(cluster, options),
        (_, format) => {
            Err(failure(format!("the format {format} is not simulated"), 1).not_simulated())
        }
    }
}

fn require_quorum(cluster: &dyn ClusterAccess) -> Result<(), ToolOutput> {
    if cluster.is_etcd_available() { Ok(()) } else { Err(timed_out("")) }
}

/// Runs `endpoint status` or `endpoint health`.
fn query_endpoints(cluster: &dyn ClusterAccess, query: &str) -> ToolOutput {
    let members = cluster.etcd_member_states();
    let output = match query {
        _ if members.is_empty() => ToolOutput::of(single_endpoint(cluster, query)),
        "status" => status(cluster, &members),
        _ => health(cluster, &members),
    };
    after_asking_members(cluster, ToolOutput { status: (!output.err.is_empty()).into(), ..output })
}

/// Delays an output by the timeout if a member doesn't respond.
fn after_asking_members(cluster: &dyn ClusterAccess, output: ToolOutput) -> ToolOutput {
    let is_prompt = cluster.etcd_member_states().iter().all(is_reached);
    ToolOutput { takes: if is_prompt { Duration::ZERO } else { TIMEOUT }, ..output }
}

fn failure(reason: impl std::fmt::Display, status: i32) -> ToolOutput {
    ToolOutput::error(format!("Error: {reason}"), status)
}

/// Parses a number, with the error of Go's `strconv.ParseInt`.
fn parse_int(text: &str, radix: u32) -> Result<i64, String> {
    use std::num::IntErrorKind::{NegOverflow, PosOverflow};

    i64::from_str_radix(text, radix).map_err(|error| {
        let reason = match error.kind() {
            PosOverflow | NegOverflow => "value out of range",
            _ => "invalid syntax",
        };
        format!("strconv.ParseInt: parsing {text:?}: {reason}")
    })
}

fn timed_out(warning: &str) -> ToolOutput {
    let error = ToolOutput::error(format!("{warning}Error: context deadline exceeded"), 1);
    ToolOutput { takes: TIMEOUT, ..error }
}

/// Checks the endpoint and the certificates, if etcd runs on a control plane node.
fn connect(
    cluster: &dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
    options: &Options<'_>,
) -> Result<(), ToolOutput> {
    if !cluster.has_static_control_plane() {
        return Ok(());
    }

    let ca = read_setting(call, options, "cacert")?;
    let certificate = read_setting(call, options, "cert")?;
    let key = read_setting(call, options, "key")?;
    let endpoints = setting(call, options, "endpoints").unwrap_or("127.0.0.1:2379");

    let host = cluster.control_plane_host();
    let is_local = endpoints.contains("127.0.0.1") || endpoints.contains("localhost");
    let is_down = !cluster.has_power(host) || cluster.is_etcd_pod_broken();
    let error = if is_down || is_local && node.is_some_and(|node| node != host) {
        let address = endpoints.trim_start_matches("https://");
        Some(format!("dial tcp {address}: connect: connection refused"))
    } else if node.is_none() && ca.or(certificate).or(key).is_none() {
        None
    } else {
        etcd_error(endpoints, ca, certificate.zip(key))
    };

    let Some(error) = error else { return Ok(()) };
    let warning = "retrying of unary invoker failed";
    Err(timed_out(&format!("{{\"level\":\"warn\",\"msg\":{warning:?},\"error\":{error:?}}}\n")))
}

/// Returns a flag's value, or else that of its environment variable.
fn setting<'a>(call: &'a ToolCall, options: &Options<'a>, name: &str) -> Option<&'a str> {
    let variable = format!("ETCDCTL_{}", name.to_uppercase());
    options.get(name).or_else(|| call.env.get(variable.as_str()).map(Str::as_str))
}

/// Returns the contents of the file that a setting names.
fn read_setting<'a>(
    call: &'a ToolCall,
    options: &Options<'a>,
    name: &str,
) -> Result<Option<&'a str>, ToolOutput> {
    let Some(path) = setting(call, options, name) else { return Ok(None) };
    match call.files.get(path) {
        Some(text) => Ok(Some(text)),
        None => Err(failure(format!("open {path}: no such file or directory"), BAD_ARGUMENTS)),
    }
}

fn member_list(cluster: &dyn ClusterAccess, format: Option<&str>) -> String {
    let row = |name: &str, host: &str| {
        let id = format!("{:x}", base::fnv::extend(base::fnv::OFFSET_64, name.as_bytes()));
        let url = |port: u16| format!("https://{host}:{port}");
        [id, "started".into(), name.into(), url(2380), url(2379), "false".into()]
    };

    let members = cluster.etcd_member_states();
    let names = members.iter().map(|member| cluster.etcd_member_name(member));
    let mut rows: Vec<_> = names.map(|name| row(name, name)).collect();
    if rows.is_empty() {
        rows.push(row(cluster.control_plane_host(), cluster.api_server_address()));
    }

    if format != Some("table") {
        return rows.iter().map(|row| row.join(", ") + "\n").collect();
    }
    let head = ["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"];
    rows.insert(0, head.map(String::from));
    table(&rows)
}

/// Returns the status or health of an etcd that has one member.
fn single_endpoint(cluster: &dyn ClusterAccess, query: &str) -> String {
    let endpoint = "127.0.0.1:2379";
    if query == "health" {
        return format!("{endpoint} is healthy: successfully committed proposal: took = 1.6ms\n");
    }
    let revision = cluster.registry_keys().revision().to_string();
    table(
        &[["ENDPOINT", "IS LEADER", "REVISION"], [endpoint, "true", &revision]]
            .map(|row| row.map(String::from)),
    )
}

/// Returns whether a client can reach the member.
fn is_reached(member: &MemberState) -> bool {
    member.running && !member.cut
}

fn endpoint(cluster: &dyn ClusterAccess, member: &MemberState) -> String {
    format!("https://{}:2379", cluster.etcd_member_name(member))
}

fn status(cluster: &dyn ClusterAccess, members: &[MemberState]) -> ToolOutput {
    let has_leader = cluster.is_etcd_available();
    let head = ["ENDPOINT", "IS LEADER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS"];
    let mut rows = vec![head.map(String::from)];
    let mut errors = String::new();
    for member in members {
        let endpoint = endpoint(cluster, member);
        if !is_reached(member) {
            let why = "context deadline exceeded";
            errors += &format!("Failed to get the status of endpoint {endpoint} ({why})\n");
            continue;
        }
        rows.push([
            endpoint,
            member.leads.to_string(),
            member.term.to_string(),
            member.index.to_string(),
            member.applied.to_string(),
            if has_leader { String::new() } else { "etcdserver: no leader".into() },
        ]);
    }
    ToolOutput { err: errors, ..ToolOutput::of(table(&rows)) }
}

fn health(cluster: &dyn ClusterAccess, members: &[MemberState]) -> ToolOutput {
    let has_leader = cluster.is_etcd_available();
    let mut out = String::new();
    let mut errors = String::new();
    for member in members {
        let endpoint = endpoint(cluster, member);
        match is_reached(member) && has_leader {
            true => out += &format!("{endpoint} is healthy: successfully committed proposal\n"),
            false => {
                let why = "failed to commit proposal: context deadline exceeded";
                errors += &format!("{endpoint} is unhealthy: {why}\n");
            }
        }
    }
    if !errors.is_empty() {
        errors += "Error: unhealthy cluster\n";
    }
    ToolOutput { err: errors, ..ToolOutput::of(out) }
}

/// Formats rows as a table with borders. The first row is the header.
fn table<const N: usize>(rows: &[[String; N]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: [usize; N] = std::array::from_fn(width);
    let line: String = widths.iter().map(|width| format!("+{}", "-".repeat(width + 2))).collect();
    let mut text = format!("{line}+\n");
    for (number, row) in rows.iter().enumerate() {
        for (cell, width) in row.iter().zip(widths) {
            text += &match (number, cell.parse::<u64>()) {
                (0, _) => format!("| {cell:^width$} "),
                (_, Ok(_)) => format!("| {cell:>width$} "),
                _ => format!("| {cell:<width$} "),
            };
        }
        text += "|\n";
        if number == 0 {
            text += &format!("{line}+\n");
        }
    }
    text + &line + "+\n"
}
