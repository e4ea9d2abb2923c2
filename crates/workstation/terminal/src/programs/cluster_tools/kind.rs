//! `kind`.
//!
//! Known deviations:
//! - Of `kubeadmConfigPatches`, only `node-labels` has an effect.

use api::Json;
use base::Str;
use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use kubectl::json_ext::{JsonExt, scalar};
use shell::ProgramAction;

use super::lifecycle::STARTUP;
use super::{ClusterToolCall, Subcommand, Tool, node_count, node_label, port_mapping};
use crate::access::ClusterSpec;
use crate::programs::Launch;

const TOOL: Tool = Tool {
    name: "kind",
    flags: &[switch("quiet").short('q'), text("verbosity").short('v')],
    subcommands: &[
        Subcommand { words: "create cluster", flags: CREATE_FLAGS, run: create },
        Subcommand { words: "delete cluster", flags: &[NAME, KUBECONFIG], run: delete },
        Subcommand { words: "delete clusters", flags: &[ALL, KUBECONFIG], run: delete_several },
        Subcommand { words: "get clusters", flags: &[], run: list_clusters },
        Subcommand { words: "get nodes", flags: &[NAME], run: list_nodes },
        Subcommand { words: "get kubeconfig", flags: &[NAME], run: print_kubeconfig },
        Subcommand { words: "export kubeconfig", flags: &[NAME, KUBECONFIG], run: export },
        Subcommand {
            words: "load docker-image|load image-archive",
            flags: &[NAME, text("nodes")],
            run: load_images,
        },
        Subcommand { words: "version|--version", flags: &[], run: |call, _| call.print(VERSION) },
    ],
};

const VERSION: &str = "kind v0.31.0 (simulated by Orrery)\n";
const NAME: Flag = text("name").short('n');
const KUBECONFIG: Flag = text("kubeconfig");
const ALL: Flag = switch("all").short('A');
const CREATE_FLAGS: &[Flag] =
    &[NAME, KUBECONFIG, text("config"), text("image"), text("wait"), switch("retain")];

/// The fields of a configuration file that are valid but have no effect.
const IGNORED_FIELDS: [&str; 8] = [
    "containerdConfigPatches",
    "containerdConfigPatchesJSON6902",
    "extraMounts",
    "featureGates",
    "image",
    "kubeadmConfigPatches",
    "kubeadmConfigPatchesJSON6902",
    "runtimeConfig",
];

/// Runs `kind`.
pub(crate) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(TOOL.run(launch))
}

/// Returns the cluster name that the flag or the environment gives.
fn chosen_name(call: &ClusterToolCall<'_, '_>, args: &Args) -> Option<Str> {
    args.text("name").map(Str::from).or_else(|| call.variable("KIND_CLUSTER_NAME"))
}

fn name(call: &ClusterToolCall<'_, '_>, args: &Args) -> Str {
    chosen_name(call, args).unwrap_or_else(|| call.default_name().into())
}

fn create(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    if call.awaits_config(args) {
        return Ok(ProgramAction::Reads);
    }
    if let Some(word) = args.words.first() {
        return fail(format!("unexpected argument \"{word}\"; name the cluster with --name"));
    }

    let file = args.text("config").map(|path| call.read_config(path)).transpose()?;
    let name_in_file = file.as_ref().and_then(|file| file.look("name").as_str()).map(Str::from);
    let name = chosen_name(call, args).or(name_in_file).unwrap_or_else(|| name(call, args));
    let mut spec = call.new_spec(&name)?;
    if let Some(file) = &file {
        configure(call, file, &mut spec)?;
    }
    call.note_ignored(args, &["image"]);
    call.create(spec, args.text("kubeconfig"))?;

    let text = format!(
        "Creating cluster \"{name}\" ...\nSet kubectl context to \"kind-{name}\"\n\
         You can now use your cluster with:\n\nkubectl cluster-info --context kind-{name}\n"
    );
    call.print_after(STARTUP, if args.is("quiet") { "" } else { &text })
}

/// Applies a configuration file.
fn configure(
    call: &mut ClusterToolCall<'_, '_>,
    file: &Json,
    spec: &mut ClusterSpec,
) -> Result<()> {
    if file.text("kind") != "Cluster" || file.text("apiVersion") != "kind.x-k8s.io/v1alpha4" {
        return fail(
            "the configuration needs kind: Cluster and apiVersion: kind.x-k8s.io/v1alpha4",
        );
    }
    check_fields(call, file, &["apiVersion", "kind", "name", "networking", "nodes"])?;

    for (key, value) in file.look("networking").fields() {
        match (key.as_str(), value.as_str()) {
            // Nothing outside the terminal connects to the API server.
            ("apiServerAddress" | "apiServerPort", _) | ("ipFamily", Some("ipv4")) => {}
            ("ipFamily", _) => return fail("only the IP family ipv4 is simulated"),
            _ => call.note(&format!("networking.{key} has no effect in Orrery")),
        }
    }

    let nodes = file.list("nodes");
    let is_worker = |node: &&Json| node.text("role") == "worker";
    let (workers, others): (Vec<&Json>, Vec<&Json>) = nodes.iter().partition(is_worker);
    if let Some(node) =
        others.iter().find(|node| !matches!(node.text("role"), "" | "control-plane"))
    {
        return fail(format!("\"{}\" is not a valid node role", node.text("role")));
    }
    if !nodes.is_empty() && others.len() != 1 {
        return fail("Orrery simulates clusters with exactly one control-plane node");
    }

    spec.workers = node_count(workers.len() as i64, 0)?;
    for (number, node) in others.into_iter().chain(workers).enumerate() {
        configure_node(call, node, number, spec)?;
    }
    Ok(())
}

fn configure_node(
    call: &mut ClusterToolCall<'_, '_>,
    node: &Json,
    number: usize,
    spec: &mut ClusterSpec,
) -> Result<()> {
    check_fields(call, node, &["extraPortMappings", "kubeadmConfigPatches", "labels", "role"])?;

    for ports in node.list("extraPortMappings") {
        // Both 0 and -1 ask for a free port.
        let host_port = Some(ports.int("hostPort")).filter(|port| *port != -1).unwrap_or(0);
        let text = format!("{host_port}:{}", ports.int("containerPort"));
        let mut mapping = port_mapping(call, &text, &spec.ports)?;
        mapping.node = Some(number);
        spec.ports.push(mapping);
    }

    let labels = node.look("labels").fields().iter();
    let mut labels: Vec<String> =
        labels.map(|(key, value)| format!("{key}={}", scalar(value))).collect();
    for patch in node.list("kubeadmConfigPatches") {
        let lines = patch.as_str().unwrap_or_default().lines();
        let lists = lines.filter_map(|line| line.trim().strip_prefix("node-labels:"));
        let count = labels.len();
        labels.extend(
            lists.flat_map(|list| list.trim_matches([' ', '"', '\'']).split(',')).map(String::from),
        );
        if labels.len() == count {
            call.note("of kubeadmConfigPatches, only node-labels has an effect in Orrery");
        }
    }

    let labels = labels.iter().map(|label| node_label(label)).collect::<Result<_>>()?;
    spec.nodes.entry(number).or_default().labels = labels;
    Ok(())
}

/// Rejects unknown fields, and notes the ones that have no effect.
fn check_fields(
    call: &mut ClusterToolCall<'_, '_>,
    object: &Json,
    simulated: &[&str],
) -> Result<()> {
    for (key, _) in object.fields().iter().filter(|(key, _)| !simulated.contains(&key.as_str())) {
        if !IGNORED_FIELDS.contains(&key.as_str()) {
            return fail(format!("unable to decode config: field {key} not found"));
        }
        call.note(&format!("{key} has no effect in Orrery"));
    }
    Ok(())
}

fn delete(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = name(call, args);
    call.delete_all(std::slice::from_ref(&name), args.text("kubeconfig"))?;
    call.print_deleted(format!("Deleting cluster \"{name}\" ...\n"))
}

fn delete_several(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let names: Vec<Str> = match args.is("all") {
        true => call.clusters().into_iter().map(|cluster| cluster.name).collect(),
        false if args.words.is_empty() => return fail("no cluster names provided"),
        false => args.words.iter().map(|word| word.as_str().into()).collect(),
    };
    let deleted = call.delete_all(&names, args.text("kubeconfig"))?;
    call.print_deleted(deleted.iter().map(|name| format!("Deleted cluster \"{name}\"\n")).collect())
}

fn list_clusters(call: &mut ClusterToolCall<'_, '_>, _: &Args) -> Result<ProgramAction> {
    let lines: String =
        call.clusters().iter().map(|cluster| format!("{}\n", cluster.name)).collect();
    if lines.is_empty() {
        call.notes += "No kind clusters found.\n";
    }
    call.print(lines)
}

fn list_nodes(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    call.require_usable(&name(call, args))?;
    let lines: String = call.nodes().iter().map(|node| format!("{node}\n")).collect();
    call.print(lines)
}

fn print_kubeconfig(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let text = call.kubeconfig_of(&name(call, args))?;
    call.print(text)
}

fn export(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let access = call.find(&name(call, args))?.access;
    call.select(&access, args.text("kubeconfig"))?;
    call.print(format!("Set kubectl context to \"{}\"\n", access.context))
}

fn load_images(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    call.require_usable(&name(call, args))?;
    let nodes = match args.text("nodes") {
        Some(list) => list.split(',').map(|name| call.node(name)).collect::<Result<_>>()?,
        None => call.nodes(),
    };
    call.load_images(&args.words, &nodes)?;

    let mut text = String::new();
    for image in &args.words {
        for node in &nodes {
            text += &format!("Image: \"{image}\" not yet present on node \"{node}\", loading...\n");
        }
    }
    call.print(text)
}
