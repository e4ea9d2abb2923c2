//! `etcdctl lease`, with the output of `etcdctl/ctlv3/command/lease_command.go`.

use base::{Instant, Str};
use etcd::LeaseId;
use runtime::node_tools::etcdctl::is_repeated;

use super::{BAD_ARGUMENTS, Options, ToolOutput, ToolResult, UserKeys, failure, parse_int};
use crate::ClusterAccess;

/// Like real IDs, ours have a fixed prefix for the member and end in a request counter.
const FIRST_ID: i64 = 0x694d_77aa_9e38_2601;

/// etcdctl's exit status for a failed keep-alive.
const BAD_CONNECTION: i32 = 2;

/// Runs a `lease` subcommand.
pub(super) fn run(cluster: &mut dyn ClusterAccess, options: &Options<'_>) -> ToolResult {
    let now = cluster.now();
    let keys = cluster.user_keys_mut();

    let text = match options.words[1..] {
        ["grant", ttl] => grant(keys, ttl, now)?,
        ["revoke", id] => revoke(keys, parse_id(id)?)?,
        ["timetolive", id] => time_to_live(keys, parse_id(id)?, options, now),
        ["keep-alive", id] => keep_alive(keys, parse_id(id)?, options, now)?,
        ["list", ..] => {
            let lines: Vec<_> =
                keys.etcd.store().leases().map(|id| format!("\n{:016x}", id.0)).collect();
            format!("found {} leases{}", lines.len(), lines.concat())
        }
        _ => return Err(failure(usage(options.words.get(1).copied()), BAD_ARGUMENTS)),
    };
    Ok(ToolOutput::of(text + "\n"))
}

fn usage(subcommand: Option<&str>) -> &'static str {
    match subcommand {
        Some("grant") => "lease grant command needs TTL argument",
        Some("revoke") => "lease revoke command needs 1 argument",
        Some("timetolive") => "lease timetolive command needs lease ID as argument",
        Some("keep-alive") => "lease keep-alive command needs lease ID as argument",
        _ => "lease needs a subcommand: grant, revoke, timetolive, list or keep-alive",
    }
}

fn parse_id(text: &str) -> Result<LeaseId, ToolOutput> {
    parse_int(text, 16).map(LeaseId).map_err(|error| {
        failure(format!("bad lease ID arg ({error}), expecting ID in Hex"), BAD_ARGUMENTS)
    })
}

fn grant(keys: &mut UserKeys, ttl: &str, now: Instant) -> Result<String, ToolOutput> {
    let ttl =
        parse_int(ttl, 10).map_err(|error| failure(format!("bad TTL ({error})"), BAD_ARGUMENTS))?;
    keys.check_quota()?;

    let granted = keys.etcd.lease_grant(LeaseId(FIRST_ID + keys.writes as i64), ttl, now);
    let (id, ttl) =
        granted.map_err(|error| failure(format!("failed to grant lease ({error})"), 1))?;
    keys.writes += 1;
    Ok(format!("lease {:016x} granted with TTL({ttl}s)", id.0))
}

fn revoke(keys: &mut UserKeys, id: LeaseId) -> Result<String, ToolOutput> {
    keys.etcd
        .lease_revoke(id)
        .map_err(|error| failure(format!("failed to revoke lease ({error})"), 1))?;
    keys.writes += 1;
    Ok(format!("lease {:016x} revoked", id.0))
}

fn time_to_live(keys: &UserKeys, id: LeaseId, options: &Options<'_>, now: Instant) -> String {
    let Ok(lease) = keys.etcd.lease(id) else {
        return format!("lease {:016x} already expired", id.0);
    };

    let ttl = lease.granted_seconds;
    let remaining = (lease.expires - now).as_secs();
    let mut text = format!("lease {:016x} granted with TTL({ttl}s), remaining({remaining}s)", id.0);
    if options.has("keys") {
        let attached: Vec<&str> = lease.keys.iter().map(Str::as_str).collect();
        text += &format!(", attached keys([{}])", attached.join(" "));
    }
    text
}

fn keep_alive(
    keys: &mut UserKeys,
    id: LeaseId,
    options: &Options<'_>,
    now: Instant,
) -> Result<String, ToolOutput> {
    match keys.etcd.lease_keep_alive(id, now) {
        Ok(ttl) => {
            // A renewal in the background must not make another command look like a write.
            keys.writes += u64::from(!is_repeated(options));
            Ok(format!("lease {:016x} keepalived with TTL({ttl})", id.0))
        }
        Err(_) if is_repeated(options) => Ok(format!("lease {:016x} expired or revoked.", id.0)),
        Err(error) => Err(failure(error, BAD_CONNECTION)),
    }
}
