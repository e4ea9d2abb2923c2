//! Finds the ports that a known server gets from configuration that the simulator doesn't interpret.
//!
//! A port counts if a `bind` or `listen` line in a mounted file names it, or if the container declares
//! or probes it and its files, arguments or variables mention it. A wrong `containerPort` alone
//! therefore still fails.
//!
//! Known deviations:
//! - The server also keeps its default ports. The assumption says so.

use api::core::v1::{Container, PodSpec};
use base::Str;
use images::address::is_loopback;
use network::Protocol;
use software::assumption::Assumption;
use software::behavior::Behavior;
use software::invocation::{Line, Tree};
use software::server::Server;

use super::context::ImageContext;
use super::description::ANNOTATION;

/// The most paths that are looked at below a container's mounts.
const PATHS_MAX: usize = 48;
/// The most ports that a configuration adds.
const PORTS_MAX: usize = 16;

/// Returns the mount paths that may hold configuration. An init container often writes it to an
/// `emptyDir`.
pub(super) fn config_mounts(pod: &PodSpec, container: &Container) -> Vec<Str> {
    let may_hold_config = |name: &Str| {
        let mut volumes = pod.volumes.iter().filter(|volume| volume.name == *name);
        volumes.any(|volume| {
            volume.config_map.is_some() || volume.secret.is_some() || volume.empty_dir.is_some()
        })
    };
    let mounts = container.volume_mounts.iter().filter(|mount| may_hold_config(&mount.name));
    mounts.map(|mount| mount.mount_path.clone()).collect()
}

/// Adds the configured ports to a server, and records that as an assumption.
pub(super) fn add(
    server: &mut Server,
    behavior: &Behavior,
    context: &ImageContext,
    line: &Line<'_>,
) {
    let are_ports_stated = context.description.as_ref().is_some_and(|it| it.listens.is_some());
    if server.ports.is_empty()
        || are_ports_stated
        || software::config::sets_ports(&behavior.settings)
    {
        return;
    }

    let files = mounted_files(&context.config_mounts, line.process_env.files);
    let files: Vec<Str> = files.into_iter().map(|(_, text)| text).collect();
    let bound = files.iter().flat_map(|text| text.lines()).filter_map(bound_address);

    let knows_variable =
        behavior.ports.iter().flat_map(|port| &port.from).any(|name| name.starts_with('$'));
    let variables =
        line.process_env.env.iter().filter(|(name, _)| !knows_variable && may_set_port(name));
    let texts = files.iter().chain(variables.map(|(_, value)| value)).map(Str::as_str);
    let texts = texts.chain(line.words.iter().map(String::as_str));
    let is_declared = |(port, _): &(u16, bool)| context.ports.contains(&(*port, Protocol::Tcp));
    let mentioned = texts.flat_map(words).filter_map(listen_address).filter(is_declared);

    let mut added = Vec::new();
    for (port, is_local) in bound.chain(mentioned) {
        if added.len() < PORTS_MAX && !server.listens(port, Protocol::Tcp) {
            server.ports.push((port, Protocol::Tcp));
            server.loopback.extend(is_local.then_some(port));
            added.push(port.to_string());
        }
    }

    if !added.is_empty() {
        let statement = format!(
            "The simulator doesn't interpret the configuration of container {}, and assumes that it listens on \
             port {}, which the configuration mentions, and still on its default ports.",
            context.container,
            added.join(" and ")
        );
        let advice = format!("To state its ports, set listens in the annotation {ANNOTATION}.");
        line.process_env.assume(Assumption::with_advice(statement, advice));
    }
}

/// Returns the paths and contents of the files at and below some paths, breadth first.
pub(super) fn mounted_files(roots: &[Str], files: &dyn Tree) -> Vec<(String, Str)> {
    let mut paths: Vec<String> =
        roots.iter().map(|root| root.trim_end_matches('/').into()).collect();
    let mut texts = Vec::new();

    for index in 0..PATHS_MAX {
        let Some(path) = paths.get(index).cloned() else { break };
        match files.read(&path) {
            Some(text) => texts.push((path, text)),
            None => {
                let names = files.list(&path).into_iter().filter(|name| !name.starts_with(".."));
                paths.extend(names.map(|name| format!("{path}/{name}")));
            }
        }
    }
    texts
}

/// Returns whether a variable may set a port. Those that the kubelet adds for Services don't.
fn may_set_port(name: &str) -> bool {
    let mentions = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
    mentions(&["PORT", "ADDR", "LISTEN"]) && !mentions(&["_SERVICE_PORT", "_TCP", "_UDP"])
}

/// Splits text into what could be addresses.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !".:*[]-_".contains(c);
    text.split(is_separator).filter(|word| !word.is_empty())
}

/// Reads a line such as `bind :8404` or `Listen 8080`, or the `:8080 {` of a Caddyfile.
fn bound_address(line: &str) -> Option<(u16, bool)> {
    let mut parts = line.split_whitespace();
    let (first, second) = (parts.next()?, parts.next()?);
    if ["bind", "listen"].iter().any(|keyword| first.eq_ignore_ascii_case(keyword)) {
        return listen_address(second);
    }
    listen_address(first).filter(|_| first.starts_with(':') && second == "{")
}

/// Returns the port of an address that a server can listen on, and whether it's on loopback. An
/// address with another host is one that the server connects to.
fn listen_address(word: &str) -> Option<(u16, bool)> {
    let (host, port) = word.rsplit_once(':').unwrap_or(("", word));
    let port = port.parse().ok().filter(|port| *port > 0)?;
    let is_local = is_loopback(host);
    (is_local || matches!(host, "" | "*" | "0.0.0.0" | "::" | "[::]")).then_some((port, is_local))
}
