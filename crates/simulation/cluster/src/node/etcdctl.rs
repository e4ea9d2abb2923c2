//! Simulates `etcdctl` and `etcdutl`: keys, transactions, leases, the state of the members, and snapshots.
//!
//! Known deviations:
//! - Values are printed as JSON, whereas a real API server stores most kinds as protobuf.
//! - All members are queried, as with `--cluster`, and status output is always a table.
//! - The ID, version and size columns of `endpoint status` are omitted.
//! - A snapshot holds only what `snapshot status` prints, so it can't be restored.
//! - In the terminal itself, the certificate flags are optional.
//! - Keys under `/registry/` are read-only, and other keys have their own revision counter.
//! - Leases also expire while etcd has no leader, and a keep-alive ends at its first timeout.
//! - `txn` reads all of stdin first, so `--interactive` prints its prompts at the end.

mod lease;
mod request;
mod txn;
mod user_keys;

use base::{Duration, Str};
use runtime::components::etcd_error;
use runtime::node_tools::etcdctl::OPTIONS;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::ToolResult;
use super::options::Options;
use crate::{Cluster, ComponentKind, MemberState};

pub(crate) use user_keys::UserKeys;

/// The timeout for an unresponsive member.
const TIMEOUT: Duration = Duration::secs(5);
/// etcdctl's exit status for a wrong command line.
const BAD_ARGUMENTS: i32 = 128;
/// The first line of a snapshot file.
const SNAPSHOT: &str = "simulated etcd snapshot\n";

/// Runs `etcdctl` or `etcdutl` on a node, or with `None` in the terminal.
pub(super) fn run(cluster: &mut Cluster, node: Option<&Str>, call: &ToolCall) -> ToolResult {
    let args: Vec<&str> = call.args.iter().map(String::as_str).collect();
    if args.contains(&"snapshot") && args.contains(&"restore") {
        let why =
            "restoring a snapshot needs a real cluster; in the simulator, rewind the timeline";
        return Err(ToolOutput::error(format!("{}: {why}", call.name), 1));
    }

    cluster.user_keys.expire_leases(cluster.now);

    let options = Options::parse(&call.name, OPTIONS, &args)?;
    let as_table = options.get("write-out") == Some("table");
    let is_online = call.name == "etcdctl";
    let connect = || connect(cluster, node, call, &options);
    let (members, answers) = (cluster.etcd_members(), cluster.store_answers());
    let needs_quorum =
        || connect().and_then(|()| if answers { Ok(()) } else { Err(timed_out("")) });
    let (out, err) = match options.words[..] {
        ["version"] => (format!("{} version: 3.6.6\nAPI version: 3.6\n", call.name), String::new()),
        ["snapshot", "status", path] => {
            return snapshot_status(call, path, options.get("write-out"));
        }
        ["snapshot", "save", path] if is_online => return connect().map(|()| save(cluster, path)),
        [command @ ("get" | "put" | "del" | "txn" | "lease"), ..] if is_online => {
            needs_quorum()?;
            return match (command, options.get("write-out")) {
                ("get", _) | ("put" | "del", None | Some("simple")) => {
                    request::run(cluster, &options, call.stdin.as_deref())
                }
                ("txn", None | Some("simple")) => {
                    txn::run(cluster, &options, call.stdin.as_deref())
                }
                (_, None | Some("simple")) => lease::run(cluster, &options),
                (_, Some(format)) => {
                    Err(failure(format!("the format {format} is not simulated"), 1))
                }
            };
        }
        ["member", "list"] if is_online => {
            return needs_quorum().map(|()| {
                ToolOutput::of(member_list(cluster.control_plane(), &members, as_table))
            });
        }
        ["endpoint", what @ ("status" | "health")] if is_online => {
            connect()?;
            match what {
                _ if members.is_empty() => (single_endpoint(cluster, what), String::new()),
                "status" => status(&members, answers),
                _ => health(&members, answers),
            }
        }
        _ => {
            let why = "the simulator supports only `get`, `put`, `del`, `txn`, `lease`, `member list`, \
                       `endpoint status|health` and `snapshot save|status FILE`";
            return Err(ToolOutput::error(format!("{}: {why}", call.name), 1));
        }
    };
    let takes = if members.iter().all(is_reached) { Duration::ZERO } else { TIMEOUT };
    Ok(ToolOutput { out, status: (!err.is_empty()).into(), err, takes, ..ToolOutput::default() })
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
    cluster: &Cluster,
    node: Option<&Str>,
    call: &ToolCall,
    options: &Options<'_>,
) -> Result<(), ToolOutput> {
    if !cluster.config.control_plane_node {
        return Ok(());
    }
    let setting = |name: &str| {
        let variable = || call.env.get(&*format!("ETCDCTL_{}", name.to_uppercase()));
        options.get(name).or_else(|| variable().map(Str::as_str))
    };
    let read = |name: &str| {
        let missing =
            |path| ToolOutput::error(format!("Error: open {path}: no such file or directory"), 128);
        let text = |path| call.files.get(path).map(Str::as_str).ok_or_else(|| missing(path));
        setting(name).map(text).transpose()
    };
    let (ca, certificate, key) = (read("cacert")?, read("cert")?, read("key")?);
    let endpoints = setting("endpoints").unwrap_or("127.0.0.1:2379");
    let is_local = endpoints.contains("127.0.0.1") || endpoints.contains("localhost");
    let host = cluster.control_plane();
    let is_down = !cluster.has_power(host) || cluster.static_pod_is_broken("etcd");
    let error = match () {
        () if is_down || is_local && node.is_some_and(|node| node != host) => Some(format!(
            "dial tcp {}: connect: connection refused",
            endpoints.trim_start_matches("https://")
        )),
        () if node.is_none() && ca.or(certificate).or(key).is_none() => None,
        () => etcd_error(endpoints, ca, certificate.zip(key)),
    };
    error.map_or(Ok(()), |why| {
        let warning = "retrying of unary invoker failed";
        Err(timed_out(&format!("{{\"level\":\"warn\",\"msg\":{warning:?},\"error\":{why:?}}}\n")))
    })
}

fn save(cluster: &Cluster, path: &str) -> ToolOutput {
    let store = cluster.server.etcd().store();
    let hash = cluster.trace_hash() as u32;
    let revision = store.revision();
    let keys = store.len() + cluster.user_keys.etcd.store().len();

    let summary = format!("{SNAPSHOT}{hash:x}, {revision}, {keys}, {} kB\n", 20 + 4 * keys);
    let file = Some((path.into(), summary));
    ToolOutput { file, ..ToolOutput::of(format!("Snapshot saved at {path}\n")) }
}

fn snapshot_status(call: &ToolCall, path: &str, format: Option<&str>) -> ToolResult {
    let missing = || ToolOutput::error(format!("Error: stat {path}: no such file or directory"), 1);
    let text = call.files.get(path).ok_or_else(missing)?;
    let summary = text.strip_prefix(SNAPSHOT).unwrap_or_default();
    let cells: Vec<String> = summary.trim_end().split(", ").map(String::from).collect();
    let cells = cells.try_into().map_err(|_| ToolOutput::error("Error: invalid database", 1))?;
    let head = ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"].map(String::from);
    match format {
        None | Some("simple") => Ok(ToolOutput::of(summary)),
        Some("table") => Ok(ToolOutput::of(table(&[head, cells]))),
        Some(other) => {
            Err(ToolOutput::error(format!("Error: the format {other} is not simulated"), 1))
        }
    }
}

fn member_list(host: &str, members: &[MemberState], as_table: bool) -> String {
    let row = |name: &str, host: &str| {
        let id = format!("{:x}", base::fnv::extend(base::fnv::OFFSET_64, name.as_bytes()));
        let url = |port: u16| format!("https://{host}:{port}");
        [id, "started".into(), name.into(), url(2380), url(2379), "false".into()]
    };
    let names = members.iter().map(|member| ComponentKind::Etcd(member.id).as_str());
    let mut rows: Vec<_> = names.map(|name| row(name, name)).collect();
    if rows.is_empty() {
        rows.push(row(host, apiserver::bootstrap::ADDRESS));
    }
    if !as_table {
        return rows.iter().map(|row| row.join(", ") + "\n").collect();
    }
    let head = ["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"];
    rows.insert(0, head.map(String::from));
    table(&rows)
}

/// Returns the status or health of an etcd that has one member.
fn single_endpoint(cluster: &Cluster, what: &str) -> String {
    let endpoint = "127.0.0.1:2379";
    if what == "health" {
        return format!("{endpoint} is healthy: successfully committed proposal: took = 1.6ms\n");
    }
    let revision = cluster.server.revision().to_string();
    table(
        &[["ENDPOINT", "IS LEADER", "REVISION"], [endpoint, "true", &revision]]
            .map(|row| row.map(String::from)),
    )
}

/// Returns whether a client can reach the member.
fn is_reached(member: &MemberState) -> bool {
    member.running && !member.cut
}

fn endpoint(member: &MemberState) -> String {
    format!("https://{}:2379", ComponentKind::Etcd(member.id).as_str())
}

fn status(members: &[MemberState], has_leader: bool) -> (String, String) {
    let head = ["ENDPOINT", "IS LEADER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS"];
    let mut rows = vec![head.map(String::from)];
    let mut errors = String::new();
    for member in members {
        let endpoint = endpoint(member);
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
    (table(&rows), errors)
}

fn health(members: &[MemberState], has_leader: bool) -> (String, String) {
    let (mut out, mut errors) = (String::new(), String::new());
    for member in members {
        let endpoint = endpoint(member);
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
    (out, errors)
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
