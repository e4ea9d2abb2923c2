//! `etcdctl get`, and where etcd has several members `endpoint status` and `endpoint health`.
//!
//! Known deviations:
//! - A value is printed as JSON; a real API server keeps most kinds in protobuf, whose texts are as readable.
//! - All members are asked, as with `--cluster`, and the answer is always a table.
//! - The columns for identities, versions and sizes are left out: the model has none.

use base::Duration;
use etcd::Range;
use shell::Act;

use crate::{Cluster, ComponentKind, MemberState};

/// So long it takes until one is given up that does not answer.
const TIMEOUT: Duration = Duration::secs(5);
/// So many keys are printed.
const KEYS_MAX: usize = 1_000;
/// Flags whose value may stand apart.
const TAKES: [&str; 6] = ["-w", "--write-out", "--endpoints", "--cacert", "--cert", "--key"];

/// What `etcdctl` says to these arguments.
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
            return refused("this etcd has a single member; a new cluster can have three");
        }
        ["endpoint", "status"] => status(&members, answers),
        ["endpoint", "health"] => health(&members, answers),
        _ => {
            return refused(
                "here it knows `get KEY [--prefix] [--keys-only]`, `endpoint status` and `endpoint health`",
            );
        }
    };
    let took = if members.iter().all(is_reached) { Duration::ZERO } else { TIMEOUT };
    let code = i32::from(!errors.is_empty());
    Act::Ends(took, out, errors, code)
}

/// Keys with their values, and a word on those that are left out.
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
    let note = (more > 0).then(|| format!("etcdctl: {more} more keys; ask for a longer prefix\n"));
    (out, note.unwrap_or_default())
}

/// Whether somebody beside the API server gets an answer from it.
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

/// Rows in a frame; the first one is the head.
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
