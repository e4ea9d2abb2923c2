//! Simulates `etcdctl snapshot save`, and `etcdutl snapshot status` and `restore`.
//!
//! Known deviations:
//! - Only a single member on a control plane node can be restored. Its name and URLs are checked
//!   against each other, but not stored.
//! - Every damaged file is an "invalid database", and a failed restore leaves no files behind.
//! - A restore logs one line instead of several, and a save logs none.

use base::Str;
use runtime::etcd_files::{EtcdFile, Summary};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::files::join;

use super::{BAD_ARGUMENTS, ToolResult, failure, table};
use crate::ClusterAccess;
use crate::workstation::node_mounts::is_shared;

const DEFAULT_PEER_URL: &str = "http://localhost:2380";
/// The version of the data format, which has no patch level.
const STORAGE_VERSION: &str = "3.6.0";

/// Runs `snapshot save`.
pub(super) fn save(cluster: &mut dyn ClusterAccess, path: &str) -> ToolOutput {
    let snapshot = Some(Box::new((path.into(), EtcdFile::Snapshot(cluster.save_snapshot()))));
    let text = format!("Snapshot saved at {path}\nServer version {STORAGE_VERSION}\n");
    ToolOutput { snapshot, ..ToolOutput::of(text) }
}

/// Runs `snapshot status`.
pub(super) fn status(call: &ToolCall, path: &str, format: Option<&str>) -> ToolResult {
    let SnapshotFile { summary, bump, .. } = read(call, path, "stat")?;
    let [hash, revision, keys, size] =
        Summary { revision: summary.revision + bump, ..summary }.cells();
    if format == Some("json") {
        let bytes = summary.size_kb() * 1_000;
        return Ok(ToolOutput::of(format!(
            "{{\"hash\":{},\"revision\":{revision},\"totalKey\":{keys},\"totalSize\":{bytes},\"version\":{STORAGE_VERSION:?}}}\n",
            summary.hash
        )));
    }

    let head = ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"].map(String::from);
    let cells = [hash, revision, keys, size, STORAGE_VERSION.into()];
    match format {
        None | Some("simple") => Ok(ToolOutput::of(cells.join(", ") + "\n")),
        Some("table") => Ok(ToolOutput::of(table(&[head, cells]))),
        Some(other) => {
            Err(failure(format!("the format {other} is not simulated"), 1).not_simulated())
        }
    }
}

/// Runs `snapshot restore`, which only writes a data directory. The cluster changes when etcd starts with it.
pub(super) fn restore(
    cluster: &dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
    options: &Options<'_>,
) -> ToolResult {
    let [_, _, path] = options.words[..] else {
        return Err(failure("snapshot restore requires exactly one argument", BAD_ARGUMENTS));
    };
    let bump = revision_bump(options)?;
    let name = options.get("name").unwrap_or("default");
    check_members(name, options)?;

    let file = read(call, path, "open")?;
    if !file.has_hash && !options.has("skip-hash-check") {
        return Err(failure("snapshot missing hash but --skip-hash-check=false", 1));
    }
    let total_bump = file.bump.saturating_add(bump);
    check_simulated(cluster, file.summary, total_bump)?;

    let directory = options.get("data-dir").filter(|directory| !directory.is_empty());
    let directory = directory.map_or_else(|| format!("{name}.etcd"), String::from);
    let mut log = format!(
        "{{\"level\":\"info\",\"msg\":\"restored snapshot\",\"path\":{path:?},\"data-dir\":{directory:?}}}\n"
    );
    if bump == 0 {
        log += "Note: in the simulator, revisions keep counting up after a restore. On a real cluster they go \
                back, unless you add --bump-revision and --mark-compacted.\n";
    }
    if node.is_none() && !is_shared(&join(&call.cwd, &directory)) {
        log += "Note: this directory is on the terminal's disk, where etcd can't read it. Move it to \
                /var/lib, which the terminal shares with the control plane node.\n";
    }

    let data_directory = Some(Box::new((directory, EtcdFile::Database(file.summary, total_bump))));
    let gap_note_line = (bump == 0).then_some(1);
    Ok(ToolOutput { err: log, data_directory, gap_note_line, ..ToolOutput::default() })
}

/// A snapshot, or a database from a data directory.
struct SnapshotFile {
    summary: Summary,
    /// How far an earlier restore has raised the revision.
    bump: i64,
    /// Whether it has the integrity hash that only `snapshot save` appends.
    has_hash: bool,
}

/// Reads a file. `operation` is the system call that fails if it's missing.
fn read(call: &ToolCall, path: &str, operation: &str) -> Result<SnapshotFile, ToolOutput> {
    let missing = || failure(format!("{operation} {path}: no such file or directory"), 1);
    let text = call.files.get(path).ok_or_else(missing)?;

    match EtcdFile::parse(text) {
        Some(EtcdFile::Snapshot(summary)) => Ok(SnapshotFile { summary, bump: 0, has_hash: true }),
        Some(EtcdFile::Database(summary, bump)) => {
            Ok(SnapshotFile { summary, bump, has_hash: false })
        }
        Some(EtcdFile::InUse(_)) => {
            let reason = "reading the database of a running etcd, or a copy of it, isn't simulated; \
                          use `etcdctl snapshot save`";
            Err(failure(reason, 1).not_simulated())
        }
        None => Err(failure("invalid database", 1)),
    }
}

/// Returns `--bump-revision`, which is allowed only together with `--mark-compacted`.
fn revision_bump(options: &Options<'_>) -> Result<i64, ToolOutput> {
    let text = options.get("bump-revision").unwrap_or("0");
    let invalid = |_| failure(format!("invalid argument {text:?} for \"--bump-revision\" flag"), 1);
    let bump = text.parse::<u64>().map_err(invalid)?;

    if (bump > 0) != options.has("mark-compacted") {
        return Err(failure("--mark-compacted required if --revision-bump > 0", BAD_ARGUMENTS));
    }
    Ok(i64::try_from(bump).unwrap_or(i64::MAX))
}

/// Checks that `--initial-cluster` lists this member with its peer URL, and no other member.
fn check_members(name: &str, options: &Options<'_>) -> Result<(), ToolOutput> {
    let advertised = options.get("initial-advertise-peer-urls").unwrap_or(DEFAULT_PEER_URL);
    let default = format!("default={DEFAULT_PEER_URL}");
    let members = options.get("initial-cluster").unwrap_or(&default).split(',');
    let members = members.map(|member| member.split_once('=').unwrap_or((member, "")));

    let urls: Vec<&str> =
        members.clone().filter(|(member, _)| *member == name).map(|(_, url)| url).collect();
    let reason = if urls.is_empty() {
        format!("couldn't find local name {name:?} in the initial cluster configuration")
    } else if let Some(url) = urls.iter().find(|url| !advertised.split(',').any(|own| own == **url))
    {
        format!(
            "--initial-cluster has {name}={url} but missing from --initial-advertise-peer-urls={advertised}"
        )
    } else if members.count() > urls.len() {
        let reason =
            "restoring several members isn't simulated; list only this one in --initial-cluster";
        return Err(failure(reason, 1).not_simulated());
    } else {
        return Ok(());
    };
    Err(failure(reason, 1))
}

/// Fails if the cluster's etcd couldn't start with the restored directory.
fn check_simulated(
    cluster: &dyn ClusterAccess,
    summary: Summary,
    bump: i64,
) -> Result<(), ToolOutput> {
    let reason = if cluster.has_etcd_members() {
        "restoring several members isn't simulated; use a cluster with `controlPlane: node`"
    } else if !cluster.has_static_control_plane() {
        "this cluster's etcd has no data directory to replace; use a cluster with `controlPlane: node`"
    } else if !cluster.has_snapshot(summary) {
        "the simulator keeps the keys of only the latest snapshots of this run; save a new one"
    } else if !summary.allows_bump(bump) {
        "a revision that large isn't simulated; use a smaller --bump-revision, such as 1000000000"
    } else {
        return Ok(());
    };
    Err(failure(reason, 1).not_simulated())
}
