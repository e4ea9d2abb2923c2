//! `ssh` and `scp`. A session on a node is a shell whose root directory is the node's filesystem.
//!
//! Known deviations:
//! - Every node accepts root without a key, and has most of the terminal's tools and its kubeconfig.
//! - A session outlives its node's power, although the node's own tools then fail.

use std::sync::Arc;

use kubectl::kubeconfig::HOME;
use shell::files::{Kind, MISSING, Root, join};
use shell::{Files, ProgramAction};

use super::{Launch, failed};
use crate::ClusterAccess;
use crate::access::HOSTS_FILE;
use crate::workstation::node_mounts;

/// The options without a value that each program accepts.
const SSH_SWITCHES: &str = "qtTnAC46";
const SCP_SWITCHES: &str = "rpqC346";
/// The `ssh` options that take a value. None of them matters in the simulator.
const WITH_VALUE: [&str; 4] = ["-o", "-i", "-l", "-F"];
/// The exit code for an error of `ssh` itself.
const SSH_ERROR: i32 = 255;

/// A path and the root directory that it is in, or `None` for the terminal's.
struct Location {
    root: Option<Arc<Root>>,
    path: String,
}

/// Runs `ssh`.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(
        ssh(launch.cluster, &launch.ask.words[1..], launch.files).unwrap_or_else(|failure| failure),
    )
}

/// Runs `scp`.
pub(super) fn run_scp(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(scp(launch).unwrap_or_else(|failure| failure))
}

/// Runs `su`, which only starts another shell, since the user is root already.
pub(super) fn run_su(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(ProgramAction::Enters(launch.files.root.clone()?, vec!["bash".into()]))
}

/// Runs `ssh` with these arguments.
pub(super) fn ssh(
    cluster: &mut dyn ClusterAccess,
    args: &[String],
    files: &mut Files<'_>,
) -> Result<ProgramAction, ProgramAction> {
    let (_, args) = options("ssh", SSH_SWITCHES, args)?;
    let Some((destination, rest)) = args.split_first() else {
        return Err(failed("usage: ssh [USER@]NODE [COMMAND]\n".into(), SSH_ERROR));
    };
    let (_, command) = options("ssh", SSH_SWITCHES, rest)?;

    let root = connect(cluster, destination, files)?;
    let mut words = vec!["bash".to_string()];
    if !command.is_empty() {
        words.extend(["-c".into(), command.join(" ")]);
    }
    Ok(ProgramAction::Enters(root, words))
}

/// Connects to `[USER@]HOST`, and returns the node's root directory.
fn connect(
    cluster: &mut dyn ClusterAccess,
    destination: &str,
    files: &mut Files<'_>,
) -> Result<Arc<Root>, ProgramAction> {
    let error = |reason: &str| failed(format!("ssh: {reason}\n"), SSH_ERROR);

    let host = destination.rsplit('@').next().unwrap_or_default();
    let hosts_file = files.read(HOSTS_FILE).unwrap_or_default();
    let ip = host.parse().ok().or_else(|| cluster.resolve_host(host, &hosts_file));
    let Some(node) = ip.and_then(|ip| cluster.node_with_ip(ip)) else {
        return Err(error(&format!(
            "Could not resolve hostname {host}: Name or service not known"
        )));
    };

    if !cluster.has_power(&node) || cluster.is_partitioned(&node) {
        return Err(error(&format!("connect to host {host} port 22: No route to host")));
    }
    node_mounts::log_in(cluster, files, node).ok_or_else(|| error("too many open connections"))
}

fn scp(launch: &mut Launch<'_, '_>) -> Result<ProgramAction, ProgramAction> {
    let (switches, operands) = options("scp", SCP_SWITCHES, &launch.ask.words[1..])?;
    let Some((target_operand, source_operands @ [_, ..])) = operands.split_last() else {
        return Err(failed("usage: scp [-r] [NODE:]SOURCE... [NODE:]TARGET\n".into(), 1));
    };

    let target = locate(launch, target_operand)?;
    let mut sources = Vec::new();
    for operand in source_operands {
        sources.push(locate(launch, operand)?);
    }

    let files = &mut *launch.files;
    let own_root = std::mem::replace(&mut files.root, target.root.clone());
    let is_directory = files.is_dir(&target.path);
    let needs_directory = sources.len() > 1 || target_operand.ends_with('/');
    let is_recursive = switches.contains('r');

    let mut errors = String::new();
    for source in &sources {
        let copied = if is_directory {
            let name = source.path.rsplit('/').next().unwrap_or_default();
            let inside = Location { root: target.root.clone(), path: join(&target.path, name) };
            copy(files, source, &inside, is_recursive)
        } else if needs_directory {
            Err(missing(files, &target.path))
        } else {
            copy(files, source, &target, is_recursive)
        };
        errors.extend(copied.err().map(|error| format!("scp: {error}\n")));
    }
    files.root = own_root;

    let status = i32::from(!errors.is_empty());
    Ok(failed(errors, status))
}

/// Resolves `[NODE:]PATH`, and connects to the node.
fn locate(launch: &mut Launch<'_, '_>, operand: &str) -> Result<Location, ProgramAction> {
    let Some((host, path)) = operand.split_once(':').filter(|(host, _)| !host.contains('/')) else {
        let path = join(&launch.ask.process.cwd, operand);
        return Ok(Location { root: launch.files.root.clone(), path });
    };

    let root = connect(launch.cluster, host, launch.files)?;
    let path = join(HOME, path.strip_prefix("~/").unwrap_or(path.trim_start_matches('~')));
    Ok(Location { root: Some(root), path })
}

/// Copies a file, or with `recursive` a directory.
fn copy(
    files: &mut Files<'_>,
    from: &Location,
    to: &Location,
    recursive: bool,
) -> Result<(), String> {
    files.root.clone_from(&from.root);
    // List everything first, in case the target is inside the source.
    let mut entries = Vec::new();
    let mut pending = vec![String::new()];
    while let Some(rest) = pending.pop() {
        let path = format!("{}{rest}", from.path);
        let node = if rest.is_empty() { files.node(&path) } else { files.link(&path) };
        let node = node.ok_or_else(|| missing(files, &path))?;
        files.open(&node).map_err(|why| format!("{path}: {why}"))?;
        if node.is_dir() && !recursive {
            return Err(format!("{path}: not a regular file"));
        } else if node.is_dir() {
            pending.extend(files.list(&path).iter().map(|name| format!("{rest}/{name}")));
        }
        entries.push((format!("{}{rest}", to.path), node));
    }

    files.root.clone_from(&to.root);
    for (path, node) in entries {
        let written = match node.kind {
            Kind::File(text, more) => files
                .write_more(&path, &text, more, false)
                .and_then(|()| files.change(&path, |copy| copy.mode = node.mode)),
            Kind::Dir if files.is_dir(&path) => Ok(()),
            kind => files.make(&path, kind, node.mode),
        };
        written.map_err(|why| format!("{path}: {why}"))?;
    }
    Ok(())
}

/// Returns the error for a missing file, and records it for the shell to report.
fn missing(files: &Files<'_>, path: &str) -> String {
    files.fail(path, MISSING);
    format!("{path}: {MISSING}")
}

/// Splits off the leading options. Returns the letters of the switches and the other arguments.
fn options<'a>(
    tool: &str,
    switches: &str,
    mut args: &'a [String],
) -> Result<(String, &'a [String]), ProgramAction> {
    let mut letters = String::new();
    while let [option, rest @ ..] = args
        && option.starts_with('-')
    {
        args = rest;
        if option == "--" {
            break;
        } else if WITH_VALUE.iter().any(|name| option.starts_with(name)) {
            args = rest.get(usize::from(option.len() == 2)..).unwrap_or_default();
        } else if option[1..].chars().all(|letter| switches.contains(letter)) {
            letters.push_str(&option[1..]);
        } else {
            return Err(ProgramAction::not_simulated(
                format!("{tool}: option {option} is unknown or not simulated\n"),
                SSH_ERROR,
            ));
        }
    }
    Ok((letters, args))
}
