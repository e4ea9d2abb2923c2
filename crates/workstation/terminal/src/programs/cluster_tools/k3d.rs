//! `k3d`, version 5.
//!
//! Known deviations:
//! - There is no `serverlb` container. A port that is published on it reaches any running node.
//! - `node delete` also deletes the Node object.

mod create;

use base::Str;
use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use kubectl::kubeconfig::HOME;
use shell::ProgramAction;

use super::lifecycle::STARTUP;
use super::{ClusterToolCall, Subcommand, Tool, node_count};
use crate::programs::Launch;

const TOOL: Tool = Tool {
    name: "k3d",
    flags: &[switch("verbose"), switch("trace"), switch("timestamps")],
    subcommands: &[
        Subcommand { words: "cluster create", flags: create::FLAGS, run: create::run },
        Subcommand { words: "cluster delete|cluster rm", flags: &[ALL], run: delete },
        Subcommand { words: "cluster list|cluster ls|cluster get", flags: LIST_FLAGS, run: list },
        Subcommand { words: "cluster stop", flags: &[ALL], run: stop },
        Subcommand { words: "cluster start", flags: &[switch("wait")], run: start },
        Subcommand { words: "node list|node ls|node get", flags: LIST_FLAGS, run: list_nodes },
        Subcommand { words: "node create", flags: NODE_FLAGS, run: create_nodes },
        Subcommand { words: "node delete|node rm", flags: &[], run: delete_node },
        Subcommand { words: "node stop", flags: &[], run: |call, args| power(call, args, false) },
        Subcommand { words: "node start", flags: &[], run: |call, args| power(call, args, true) },
        Subcommand { words: "image import|images import", flags: &[CLUSTER], run: import_images },
        Subcommand { words: "kubeconfig get", flags: &[], run: print_kubeconfig },
        Subcommand { words: "kubeconfig merge|kubeconfig write", flags: MERGE_FLAGS, run: merge },
        Subcommand { words: "version|--version", flags: &[], run: |call, _| call.print(VERSION) },
    ],
};

const VERSION: &str = "k3d version v5.8.3 (simulated by Orrery)\n";
const ALL: Flag = switch("all").short('a');
const CLUSTER: Flag = text("cluster").short('c');
const LIST_FLAGS: &[Flag] = &[switch("no-headers")];
const NODE_FLAGS: &[Flag] = &[CLUSTER, text("role"), text("replicas"), switch("wait")];
const MERGE_FLAGS: &[Flag] = &[
    text("output").short('o'),
    switch("kubeconfig-merge-default").short('d'),
    switch("kubeconfig-switch-context").short('s'),
];

/// Runs `k3d`.
pub(crate) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(TOOL.run(launch))
}

fn name_or_default(call: &ClusterToolCall<'_, '_>, name: Option<&str>) -> Str {
    name.unwrap_or(call.default_name()).into()
}

/// Returns the cluster that the first argument names.
fn first_name(call: &ClusterToolCall<'_, '_>, args: &Args) -> Str {
    name_or_default(call, args.words.first().map(String::as_str))
}

/// Returns the clusters that the arguments name.
fn names(call: &ClusterToolCall<'_, '_>, args: &Args) -> Vec<Str> {
    if args.is("all") {
        return call.clusters().into_iter().map(|cluster| cluster.name).collect();
    }
    match &args.words[..] {
        [] => vec![name_or_default(call, None)],
        words => words.iter().map(|word| word.as_str().into()).collect(),
    }
}

fn delete(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let deleted = call.delete_all(&names(call, args), None)?;
    if deleted.is_empty() {
        return call.print("INFO No clusters found\n");
    }
    let line = |name: &Str| format!("INFO Successfully deleted cluster {name}!\n");
    call.print_deleted(deleted.iter().map(line).collect())
}

fn stop(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let names = names(call, args);
    names.iter().try_for_each(|name| call.stop(name))?;
    call.print(
        names.iter().map(|name| format!("INFO Stopped cluster '{name}'\n")).collect::<String>(),
    )
}

fn start(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let [name] = &names(call, args)[..] else { return fail("Orrery runs one cluster at a time") };
    call.start(name)?;
    call.print_after(STARTUP, format!("INFO Started cluster '{name}'\n"))
}

fn list(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    args.words.iter().try_for_each(|name| call.find(name).map(drop))?;
    let mut clusters = call.clusters();
    clusters.retain(|cluster| {
        args.words.is_empty() || args.words.iter().any(|name| cluster.name == **name)
    });

    let mut rows = header(args, "NAME\tSERVERS\tAGENTS\tLOADBALANCER\n");
    for cluster in clusters {
        let servers_running = usize::from(cluster.is_running);
        let agents = cluster.nodes.saturating_sub(1);
        let agents_running = match call.is_current(&cluster.name) {
            true => call.nodes().iter().skip(1).filter(|node| call.cluster.has_power(node)).count(),
            false => 0,
        };
        rows +=
            &format!("{}\t{servers_running}/1\t{agents_running}/{agents}\ttrue\n", cluster.name);
    }
    call.print_table(&rows)
}

fn list_nodes(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let cluster = &*call.cluster;
    let platform = cluster.current_cluster();

    let mut rows = header(args, "NAME\tROLE\tCLUSTER\tSTATUS\n");
    for node in call.nodes().iter().filter(|_| platform.is(call.tool)) {
        let role = if node == cluster.control_plane_host() { "server" } else { "agent" };
        let status = if cluster.has_power(node) { "running" } else { "exited" };
        rows += &format!("{node}\t{role}\t{}\t{status}\n", platform.name);
    }
    call.print_table(&rows)
}

fn header(args: &Args, text: &str) -> String {
    if args.is("no-headers") { String::new() } else { text.into() }
}

fn create_nodes(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    call.require_current(&name_or_default(call, args.text("cluster")))?;
    let [name] = &args.words[..] else { return fail("specify one name for the node") };
    super::lifecycle::check_name(name)?;
    if args.text("role").is_some_and(|role| role != "agent") {
        return fail("Orrery simulates clusters with exactly one server; add an agent instead");
    }

    let count = node_count(args.int("replicas")?.unwrap_or(1), 1)?;
    for index in 0..count {
        call.add_node(Some(format!("k3d-{name}-{index}").into()))?;
    }
    call.print_after(STARTUP, format!("INFO Successfully created {count} node(s)!\n"))
}

/// Returns the node that the only argument names, with or without the prefix `k3d-`.
fn named_node(call: &ClusterToolCall<'_, '_>, args: &Args) -> Result<Str> {
    let [name] = &args.words[..] else { return fail("specify one node") };
    if !call.cluster.current_cluster().is(call.tool) {
        return fail("no k3d cluster is running");
    }
    call.node(&format!("k3d-{name}")).or_else(|_| call.node(name))
}

fn delete_node(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let node = named_node(call, args)?;
    call.delete_node(&node, "INFO Successfully deleted 1 node(s)!")
}

fn power(call: &mut ClusterToolCall<'_, '_>, args: &Args, is_on: bool) -> Result<ProgramAction> {
    let node = named_node(call, args)?;
    call.set_power(&node, is_on);
    call.print("")
}

fn import_images(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    call.require_usable(&name_or_default(call, args.text("cluster")))?;
    call.load_images(&args.words, &call.nodes())?;
    let count = args.words.len();
    call.print(format!("INFO Successfully imported {count} image(s) into 1 cluster(s)\n"))
}

fn print_kubeconfig(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let text = call.kubeconfig_of(&first_name(call, args))?;
    call.print(text)
}

/// Writes a cluster's entries to a kubeconfig, and prints that file's path.
fn merge(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = first_name(call, args);
    let path = match args.text("output") {
        Some("-") => return print_kubeconfig(call, args),
        Some(path) => path.to_owned(),
        None if args.is("kubeconfig-merge-default") => call.kubeconfig_path(None),
        None => format!("{HOME}/.config/k3d/kubeconfig-{name}.yaml"),
    };

    let access = call.find(&name)?.access;
    call.select(&access, Some(&path))?;
    call.print(path + "\n")
}
