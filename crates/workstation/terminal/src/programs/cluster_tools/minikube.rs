//! `minikube`, as with the Docker driver on Linux.
//!
//! Known deviations:
//! - `tunnel` returns at once and stays open until `tunnel --cleanup`. As on macOS and Windows, it
//!   publishes Services on 127.0.0.1.
//! - `service` prints the URL and doesn't open it.
//! - `dashboard` installs nothing and returns at once. The page shows its Resources table instead.
//! - Of the settings of `config`, only `profile` has an effect.

mod addons;
mod config;
mod logs;
mod services;

use base::Str;
use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use shell::ProgramAction;

use super::docker::ACTIVE_DAEMON;
use super::lifecycle::STARTUP;
use super::{ClusterToolCall, Subcommand, Tool, node_count, port_mapping};
use crate::access::Unit;
use crate::programs::Launch;

const TOOL: Tool = Tool {
    name: "minikube",
    flags: &[text("profile").short('p'), switch("alsologtostderr")],
    subcommands: &[
        Subcommand { words: "start", flags: START_FLAGS, run: start },
        Subcommand { words: "stop", flags: &[], run: stop },
        Subcommand { words: "delete", flags: &[switch("all"), switch("purge")], run: delete },
        Subcommand { words: "status", flags: &[], run: status },
        Subcommand { words: "profile list", flags: &[], run: list_profiles },
        Subcommand { words: "profile", flags: &[], run: select_profile },
        Subcommand { words: "config set", flags: &[], run: config::set },
        Subcommand { words: "config get", flags: &[], run: config::get },
        Subcommand { words: "config unset", flags: &[], run: config::unset },
        Subcommand { words: "config view", flags: &[], run: config::view },
        Subcommand { words: "dashboard", flags: DASHBOARD_FLAGS, run: dashboard },
        Subcommand { words: "logs", flags: logs::FLAGS, run: logs::run },
        Subcommand { words: "update-context", flags: &[], run: update_context },
        Subcommand { words: "addons list", flags: &[], run: addons::list },
        Subcommand { words: "addons enable", flags: &[], run: addons::enable },
        Subcommand { words: "addons disable", flags: &[], run: addons::disable },
        Subcommand { words: "ip", flags: NODE_FLAGS, run: ip },
        Subcommand { words: "service list", flags: services::FLAGS, run: services::list },
        Subcommand { words: "service", flags: services::FLAGS, run: services::show },
        Subcommand { words: "tunnel", flags: services::TUNNEL_FLAGS, run: services::tunnel },
        Subcommand { words: "ssh", flags: NODE_FLAGS, run: ssh },
        Subcommand { words: "docker-env", flags: DOCKER_ENV_FLAGS, run: docker_env },
        Subcommand { words: "image load|cache add", flags: LOAD_FLAGS, run: load_images },
        Subcommand { words: "image build", flags: BUILD_FLAGS, run: build_image },
        Subcommand { words: "image ls|image list", flags: &[], run: list_images },
        Subcommand { words: "image rm|image remove", flags: &[], run: remove_images },
        Subcommand { words: "node list", flags: &[], run: list_nodes },
        Subcommand { words: "node add", flags: &[switch("worker")], run: add_node },
        Subcommand { words: "node delete", flags: &[], run: delete_node },
        Subcommand { words: "node stop", flags: &[], run: |call, args| power(call, args, false) },
        Subcommand { words: "node start", flags: &[], run: |call, args| power(call, args, true) },
        Subcommand { words: "kubectl", flags: &[], run: kubectl },
        Subcommand { words: "version", flags: &[], run: |call, _| call.print(VERSION) },
    ],
};

const VERSION: &str = "minikube version: v1.38.0 (simulated by Orrery)\n";
const NODE_FLAGS: &[Flag] = &[text("node").short('n')];
const DASHBOARD_FLAGS: &[Flag] = &[switch("url"), text("port")];
const DOCKER_ENV_FLAGS: &[Flag] = &[switch("unset").short('u'), text("shell")];
const LOAD_FLAGS: &[Flag] = &[switch("overwrite"), switch("daemon"), switch("remote")];
const BUILD_FLAGS: &[Flag] =
    &[text("tag").short('t'), text("file").short('f'), text("build-opt"), switch("all")];
const START_FLAGS: &[Flag] = &[
    text("nodes").short('n'),
    text("addons"),
    text("ports"),
    // These only say how the real machine is provided.
    text("driver").short('d'),
    text("vm-driver"),
    text("container-runtime").short('c'),
    text("cpus"),
    text("memory").short('m'),
    text("disk-size"),
    text("wait"),
    switch("force"),
    switch("vm"),
    switch("embed-certs"),
    // These are ignored with a note.
    text("kubernetes-version"),
    text("cni"),
    text("network-plugin"),
    text("extra-config"),
    text("feature-gates"),
    text("insecure-registry"),
];

/// Runs `minikube`.
pub(crate) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(TOOL.run(launch))
}

/// Returns the name of the cluster that a command is for.
fn profile(call: &ClusterToolCall<'_, '_>, args: &Args) -> Str {
    let chosen = args.text("profile").map(Str::from).or_else(|| call.variable("MINIKUBE_PROFILE"));
    let chosen = chosen.or_else(|| config::selected_profile(call));
    chosen.unwrap_or_else(|| call.default_name().into())
}

/// Fails unless the command's cluster is running.
fn require_running(call: &ClusterToolCall<'_, '_>, args: &Args) -> Result<()> {
    call.require_usable(&profile(call, args))
}

/// Returns the node with this name, which may leave out the profile as in `m02`, or the first node.
fn node(call: &ClusterToolCall<'_, '_>, args: &Args, name: Option<&str>) -> Result<Str> {
    match name {
        Some(name) => {
            call.node(&format!("{}-{name}", profile(call, args))).or_else(|_| call.node(name))
        }
        None => call.nodes().into_iter().next().map_or_else(|| fail("there are no nodes"), Ok),
    }
}

fn start(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = profile(call, args);
    let values = |flag| args.all(flag).into_iter().flat_map(|list| list.split(','));
    values("addons").try_for_each(|addon| addons::find(addon).map(drop))?;
    call.note_ignored(args, &["kubernetes-version", "cni", "network-plugin"]);
    call.note_ignored(args, &["extra-config", "feature-gates", "insecure-registry"]);

    let changes_nodes = args.has("nodes") || args.has("ports");
    let existing = call.find(&name).ok();
    if let Some(cluster) = existing.filter(|cluster| cluster.is_from_tool || !changes_nodes) {
        if changes_nodes {
            call.note("--nodes and --ports don't change an existing cluster; delete it first");
        }
        call.select(&cluster.access, None)?;
        call.start(&name)?;
    } else {
        let mut spec = call.new_spec(&name)?;
        spec.workers = node_count(args.int("nodes")?.unwrap_or(1), 1)? - 1;
        for text in values("ports") {
            let mut mapping = port_mapping(call, text, &spec.ports)?;
            mapping.node = Some(0);
            spec.ports.push(mapping);
        }
        call.create(spec, None)?;
    }

    let mut steps = vec![
        format!("echo '* Starting \"{name}\" primary control-plane node in \"{name}\" cluster'"),
        format!("sleep {}", STARTUP.as_secs()),
    ];
    steps.extend(values("addons").map(|addon| format!("minikube -p {name} addons enable {addon}")));
    steps.push(format!(
        "echo '* Done! kubectl is now configured to use \"{name}\" cluster and \"default\" namespace by default'"
    ));
    call.run_script(&steps.join(" && "))
}

fn stop(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = profile(call, args);
    call.stop(&name)?;
    call.print(format!("* Stopped \"{name}\".\n"))
}

fn delete(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let names: Vec<Str> = match args.is("all") {
        true => call.clusters().into_iter().map(|cluster| cluster.name).collect(),
        false => vec![profile(call, args)],
    };
    call.delete_all(&names, None)?;
    if config::selected_profile(call).is_some_and(|name| names.contains(&name)) {
        config::store(call, config::PROFILE, None)?;
    }

    let line = |name: &Str| format!("* Removed all traces of the \"{name}\" cluster.\n");
    call.print_deleted(names.iter().map(line).collect())
}

fn status(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = profile(call, args);
    call.require_addressed(&name)?;

    let cluster = &*call.cluster;
    let state = |is_running: bool| if is_running { "Running" } else { "Stopped" };
    let mut text = String::new();
    let lacks_etcd = cluster.is_api_server_without_etcd();
    let mut is_healthy = cluster.is_api_server_running() && !lacks_etcd;
    for (index, node) in call.nodes().iter().enumerate() {
        let host = state(cluster.has_power(node));
        let has_kubelet = cluster.is_unit_running(node, Unit::Kubelet);
        let role = if index == 0 { "Control Plane" } else { "Worker" };
        is_healthy &= has_kubelet;

        text += &format!("{node}\ntype: {role}\nhost: {host}\nkubelet: {}\n", state(has_kubelet));
        if index == 0 {
            // minikube finds the process, and then asks its `/healthz`.
            let server = if lacks_etcd { "Error" } else { state(cluster.is_api_server_running()) };
            text += &format!("apiserver: {server}\nkubeconfig: Configured\n");
        }
        text.push('\n');
    }
    let status = if is_healthy { 0 } else { 7 };
    Ok(ProgramAction::Ends { after: base::Duration::ZERO, out: text, err: String::new(), status })
}

fn list_profiles(call: &mut ClusterToolCall<'_, '_>, _: &Args) -> Result<ProgramAction> {
    let mut rows = String::from("PROFILE\tDRIVER\tIP\tSTATUS\tNODES\n");
    for cluster in call.clusters() {
        let status = if cluster.is_running { "OK" } else { "Stopped" };
        let ip = call.cluster.api_server_address();
        rows += &format!("{}\tdocker\t{ip}\t{status}\t{}\n", cluster.name, cluster.nodes);
    }
    call.print_table(&rows)
}

/// Prints the cluster that commands are for, or selects another.
fn select_profile(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = match &args.words[..] {
        [] => {
            let current = profile(call, args);
            return call.print(format!("{current}\n"));
        }
        [name] if name == "default" => call.default_name(),
        [name] => name.as_str(),
        _ => return fail("usage: minikube profile [MINIKUBE_PROFILE_NAME]"),
    };

    if let Ok(cluster) = call.find(name) {
        call.select(&cluster.access, None)?;
    } else if name != call.default_name() {
        return call.print(format!(
            "X profile \"{name}\" not found\n* Create it with `minikube start -p {name}`.\n"
        ));
    }
    config::store(call, config::PROFILE, Some(name.into()))?;
    call.print(format!("* minikube profile was successfully set to {name}\n"))
}

/// A run is the same in every host, so the notes have to be true with and without a page.
fn dashboard(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    if let Some(terminal) = call.ask.process.terminal {
        call.cluster.workstation_mut().request_resources(terminal as usize);
    }

    call.note(addons::NO_DASHBOARD);
    call.note("there is no URL to open; in a terminal, `kubectl get all -A` gives an overview");
    call.print("")
}

fn update_context(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = profile(call, args);
    let access = call.find(&name)?.access;
    call.select(&access, None)?;
    call.print(format!("* Current context is \"{name}\"\n"))
}

fn ip(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    let node = node(call, args, args.text("node"))?;
    let ip = call.cluster.node_ip(&node).expect("a node has an address");
    call.print(format!("{ip}\n"))
}

fn ssh(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let node = node(call, args, args.text("node"))?;
    Ok(call.ssh(&node, &operands(args)))
}

fn kubectl(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let words = [vec!["kubectl".to_owned()], operands(args)].concat();
    let script: Vec<String> = words.iter().map(|word| base::words::shell_quote(word)).collect();
    call.run_script(&script.join(" "))
}

/// Returns the arguments on both sides of `--`.
fn operands(args: &Args) -> Vec<String> {
    args.words.iter().chain(args.after_dashes.iter().flatten()).cloned().collect()
}

fn docker_env(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    if args.text("shell").is_some_and(|shell| !matches!(shell, "bash" | "sh" | "zsh")) {
        return fail("this terminal's shell is bash");
    }
    if args.is("unset") {
        return call.print(format!("unset DOCKER_HOST;\nunset {ACTIVE_DAEMON};\n"));
    }

    require_running(call, args)?;
    let name = base::words::shell_quote(&profile(call, args));
    let ip = call.cluster.api_server_address();
    // No comment follows, because an unquoted `eval $(…)` makes one line of this.
    call.print(format!("export DOCKER_HOST=\"tcp://{ip}:2376\"\nexport {ACTIVE_DAEMON}={name}\n"))
}

fn load_images(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    call.load_images(&args.words, &call.nodes())?;
    call.print("")
}

fn build_image(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    let nodes = if args.is("all") { call.nodes() } else { vec![node(call, args, None)?] };

    let mut words = vec!["build".to_owned()];
    for flag in ["tag", "file"] {
        words.extend(args.all(flag).iter().map(|value| format!("--{flag}={value}")));
    }
    words.extend(args.all("build-opt").iter().map(|option| format!("--{option}")));
    words.extend(args.words.iter().cloned());
    Ok(super::docker::run_engine(call, &words, &nodes))
}

fn remove_images(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    call.remove_images(&args.words)?;
    call.print("")
}

fn list_images(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    let nodes = call.nodes();
    let runtimes = nodes.iter().filter_map(|node| call.cluster.container_runtime(node));
    let names = runtimes.flat_map(|runtime| runtime.images.keys());
    let lines: base::BTreeSet<String> = names.map(|name| format!("{name}\n")).collect();
    call.print(lines.into_iter().collect::<String>())
}

fn list_nodes(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    let line = |node: &Str| Some(format!("{node}\t{}\n", call.cluster.node_ip(node)?));
    let text: String = call.nodes().iter().filter_map(line).collect();
    call.print(text)
}

fn add_node(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let name = profile(call, args);
    call.require_current(&name)?;
    let node = call.add_node(None)?;
    call.print_after(STARTUP, format!("* Successfully added {node} to {name}!\n"))
}

/// Returns the node that a `node` subcommand names.
fn named_node(call: &ClusterToolCall<'_, '_>, args: &Args) -> Result<Str> {
    call.require_current(&profile(call, args))?;
    let [name] = &args.words[..] else { return fail("specify one node") };
    node(call, args, Some(name))
}

fn delete_node(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let node = named_node(call, args)?;
    call.delete_node(&node, &format!("* Node {node} was successfully deleted."))
}

fn power(call: &mut ClusterToolCall<'_, '_>, args: &Args, is_on: bool) -> Result<ProgramAction> {
    let node = named_node(call, args)?;
    call.set_power(&node, is_on);
    let verb = if is_on { "started" } else { "stopped" };
    call.print(format!("* Successfully {verb} node {node}\n"))
}
