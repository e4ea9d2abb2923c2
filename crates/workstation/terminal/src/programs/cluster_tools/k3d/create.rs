//! `k3d cluster create`, with its flags and its configuration file.

use api::Json;
use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use kubectl::json_ext::{JsonExt, scalar};
use shell::ProgramAction;

use super::super::lifecycle::STARTUP;
use super::super::{ClusterToolCall, node_count, node_label, port_mapping};
use crate::access::ClusterSpec;

pub(super) const FLAGS: &[Flag] = &[
    text("agents").short('a'),
    text("servers").short('s'),
    text("port").short('p'),
    text("config").short('c'),
    text("k3s-arg"),
    text("k3s-node-label"),
    // These only say how the real containers are provided.
    text("api-port"),
    text("network"),
    text("timeout"),
    switch("wait"),
    switch("no-lb"),
    // These are ignored with a note.
    text("image").short('i'),
    text("volume").short('v'),
    text("agents-memory"),
    text("servers-memory"),
];

/// The lists of a configuration file: their path, the field of an item, and the equivalent flag.
const LISTS: [(&str, &str, &str); 4] = [
    ("ports", "port", "port"),
    ("volumes", "volume", "volume"),
    ("options.k3s.extraArgs", "arg", "k3s-arg"),
    ("options.k3s.nodeLabels", "label", "k3s-node-label"),
];

pub(super) fn run(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    if call.awaits_config(args) {
        return Ok(ProgramAction::Reads);
    }
    let mut args = args.clone();
    if let Some(file) = args.text("config").map(|path| call.read_config(path)).transpose()? {
        add_file_as_flags(call, &file, &mut args)?;
    }
    if args.int("servers")?.is_some_and(|servers| servers != 1) {
        return fail("Orrery simulates clusters with exactly one server; use --servers 1");
    }

    let name = super::first_name(call, &args);
    let mut spec = call.new_spec(&name)?;
    spec.workers = node_count(args.int("agents")?.unwrap_or(0), 0)?;
    configure(call, &args, &mut spec)?;
    if spec.has_ingress {
        call.note("ingress-nginx stands in for Traefik, and also serves the IngressClass traefik");
    }
    call.note_ignored(&args, &["image", "volume", "agents-memory", "servers-memory"]);
    call.create(spec, None)?;

    let text = format!(
        "INFO Cluster '{name}' created successfully!\nINFO You can now use it like this:\nkubectl cluster-info\n"
    );
    call.print_after(STARTUP, text)
}

/// Adds the settings of a configuration file. The command line takes precedence.
fn add_file_as_flags(
    call: &mut ClusterToolCall<'_, '_>,
    file: &Json,
    args: &mut Args,
) -> Result<()> {
    if file.text("kind") != "Simple" || !file.text("apiVersion").starts_with("k3d.io/") {
        return fail("the configuration needs kind: Simple and apiVersion: k3d.io/v1alpha5");
    }

    for (key, value) in file.fields() {
        let flag = ["agents", "servers", "image"].into_iter().find(|flag| key == flag);
        match (key.as_str(), flag) {
            (_, Some(flag)) if !args.has(flag) => args.set(flag, scalar(value)),
            (_, Some(_)) => {}
            ("apiVersion" | "kind" | "metadata" | "name" | "options" | "ports" | "volumes", _) => {}
            ("kubeAPI" | "network", _) => {}
            _ => call.note(&format!("{key} has no effect in Orrery")),
        }
    }

    let name = file.look("metadata.name").as_str().or(file.look("name").as_str());
    args.words.extend(name.map(String::from));
    for (path, field, flag) in LISTS {
        for item in file.list(path) {
            let filters: Vec<String> = item.list("nodeFilters").iter().map(scalar).collect();
            args.set(flag, format!("{}@{}", item.text(field), filters.join(";")));
        }
    }
    Ok(())
}

fn configure(
    call: &mut ClusterToolCall<'_, '_>,
    args: &Args,
    spec: &mut ClusterSpec,
) -> Result<()> {
    for flag in args.all("port") {
        let (ports, nodes) = split_filters(flag, spec.workers)?;
        let mut mapping = port_mapping(call, ports, &spec.ports)?;
        mapping.node = nodes.first().copied().filter(|_| nodes.len() == 1);
        spec.ports.push(mapping);
    }

    for flag in args.all("k3s-node-label") {
        let (label, nodes) = split_filters(flag, spec.workers)?;
        let label = node_label(label)?;
        for node in nodes {
            spec.nodes.entry(node).or_default().labels.push(label.clone());
        }
    }

    for flag in args.all("k3s-arg") {
        let (argument, nodes) = split_filters(flag, spec.workers)?;
        if !apply_k3s_argument(argument, &nodes, spec) {
            call.note(&format!("the k3s argument {argument} has no effect in Orrery"));
        }
    }
    Ok(())
}

/// Applies an argument of k3s on these nodes. Returns `false` if it isn't simulated.
fn apply_k3s_argument(argument: &str, nodes: &[usize], spec: &mut ClusterSpec) -> bool {
    let pods_max = argument.strip_prefix("--kubelet-arg=max-pods=");
    if let Some(pods_max) = pods_max.and_then(|count| count.parse::<u16>().ok()) {
        for node in nodes {
            spec.nodes.entry(*node).or_default().pods_max = Some(pods_max.into());
        }
        return true;
    }

    let Some(components) = argument.strip_prefix("--disable=") else { return false };
    let mut is_simulated = true;
    for component in components.split(',') {
        match component {
            "coredns" => spec.has_dns = false,
            "local-storage" => spec.has_storage = false,
            "metrics-server" => spec.has_metrics = false,
            "servicelb" => spec.has_load_balancer = false,
            "traefik" => spec.has_ingress = false,
            _ => is_simulated = false,
        }
    }
    is_simulated
}

/// Splits `VALUE@FILTER;FILTER` into the value and the numbers of the nodes that it applies to.
fn split_filters(flag: &str, agents: usize) -> Result<(&str, Vec<usize>)> {
    let (value, filters) = flag.split_once('@').unwrap_or((flag, ""));
    let mut nodes = Vec::new();
    for filter in filters.split(';') {
        let Some(selected) = filtered_nodes(filter, agents) else {
            return fail(format!("the node filter \"{filter}\" is invalid or matches no node"));
        };
        nodes.extend(selected);
    }
    Ok((value, nodes))
}

/// Returns the numbers of the nodes that a filter such as `agent:0,2` or `server:*` selects.
fn filtered_nodes(filter: &str, agents: usize) -> Option<Vec<usize>> {
    let mut parts = filter.split(':');
    let group: Vec<usize> = match parts.next()? {
        "" | "all" | "loadbalancer" => return Some((0..=agents).collect()),
        "server" | "servers" => vec![0],
        "agent" | "agents" => (1..=agents).collect(),
        _ => return None,
    };

    let indexes = parts.next().unwrap_or("*");
    if indexes == "*" {
        return Some(group);
    }
    let mut nodes = Vec::new();
    for range in indexes.split(',') {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        nodes.extend(group.get(first.parse::<usize>().ok()?..=last.parse().ok()?)?);
    }
    Some(nodes)
}
