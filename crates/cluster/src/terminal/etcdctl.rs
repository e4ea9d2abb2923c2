//! Simulates `etcdctl get`, and `endpoint status` and `endpoint health` for a multi-member etcd.
//!
//! Known deviations:
//! - Values are printed as JSON, whereas a real API server stores most kinds as protobuf.
//! - All members are queried, as with `--cluster`, and status output is always a table.
//! - The ID, version and size columns are omitted, because they are not simulated.

use base::Duration;
use etcd::Range;
use shell::Act;

use crate::{Cluster, ComponentKind, MemberState};

/// The timeout for an unresponsive member.
const TIMEOUT: Duration = Duration::secs(5);
/// The maximum number of keys printed.
const KEYS_MAX: usize = 1_000;
/// The flags that take a separate value argument.
const TAKES: [&str; 6] = ["-w", "--write-out", "--endpoints", "--cacert", "--cert", "--key"];

/// Runs `etcdctl` with the given arguments.
pub(super) fn answer(cluster: &Cluster, words: &[String]) -> Act {
    let members = cluster.etcd_members();
    let answers = cluster.store_answers();
    let is_plain = |at: &usize| {
        !words[*at].starts_with('-') && (*at == 0 || !TAKES.contains(&words[at - 1].as_str()))
    };
    let plain: Vec<&str> = (0..words.len()).filter(is_plain).map(|at| words[at].as_str()).collect();
    let refused =
        |why: &str| Act::Ends(Duration::ZERO, String::new(), format!("etcdctl: {why}\n"), 1);
    let (out, errors) = match plain[..] {
        ["get", _] if !answers => {
            return Act::Ends(
                TIMEOUT,
                String::new(),
                "Error: context deadline exceeded\n".into(),
                1,
            );
        }
        ["get", key] => {
            let (out, errors) = get(cluster, key, |flag| words.iter().any(|word| word == flag));
            return Act::Ends(Duration::ZERO, out, errors, 0);
        }
        ["endpoint", _] if members.is_empty() => {
            return refused(
                "this command needs a multi-member etcd; create a cluster with three members",
            );
        }
        ["endpoint", "status"] => status(&members, answers),
        ["endpoint", "health"] => health(&members, answers),
        _ => {
            return refused(
                "the simulator supports only `get KEY [--prefix] [--keys-only]`, `endpoint status` and `endpoint health`",
            );
        }
    };
    let took = if members.iter().all(is_reached) { Duration::ZERO } else { TIMEOUT };
    let code = i32::from(!errors.is_empty());
    Act::Ends(took, out, errors, code)
}

/// Returns the matching keys and values, and a notice if some were omitted.
fn get(cluster: &Cluster, key: &str, has: impl Fn(&str) -> bool) -> (String, String) {
    let store = cluster.server.etcd().store();
    let range = if has("--prefix") { Range::prefix(key) } else { Range::key(key) };
    let mut out = String::new();
    for entry in store.iter(&range).take(KEYS_MAX) {
        if !has("--print-value-only") {
            out += &format!("{}\n", entry.key);
        }
        if !has("--keys-only") {
            out += &entry.value.to_json().to_string();
        }
        out.push('\n');
    }
    let more = store.count(&range).saturating_sub(KEYS_MAX);
    let note = (more > 0).then(|| format!("etcdctl: {more} more keys; use a longer prefix\n"));
    (out, note.unwrap_or_default())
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
