//! Runs `docker` and `podman` in the terminal, where a local cluster's nodes are containers too and
//! may share the engine's images.
//!
//! After `minikube docker-env`, and in `minikube ssh`, a command is for the node's daemon.
//!
//! Known deviations of that daemon:
//! - It lists the terminal's images, and no `pause` containers.
//! - A Pod's container supports only `ps`, `logs`, and `stop`, `kill` or `rm -f` with one name.
//! - Pods can't reach the ports that it publishes.

use api::Kind as _;
use api::core::v1::Node;
use base::words::shell_quote;
use base::{Duration, Str};
use docker::{NodeContainer, PodContainer};
use kubectl::failure::{Result, fail, not_simulated};
use runtime::Reference;
use shell::ProgramAction;

use super::{ClusterToolCall, invoke};
use crate::ClusterAccess;
use crate::programs::Launch;
use crate::programs::crictl::{Instance, TERMINATED, instances};
use crate::workstation::containers::{take_engine, wake_containers};

/// The environment variable that `minikube docker-env` sets in a shell.
pub(super) const ACTIVE_DAEMON: &str = "MINIKUBE_ACTIVE_DOCKERD";
/// The engine's response time for a blocking command. Nonzero, so that a loop advances the clock.
const LATENCY: Duration = Duration::millis(20);
/// The exit code of a container that SIGKILL has ended.
const KILLED: i32 = 137;

/// Runs `docker` or `podman`.
pub(crate) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(invoke("docker", launch, &dispatch))
}

fn dispatch(call: &mut ClusterToolCall<'_, '_>) -> Result<ProgramAction> {
    let daemon = daemon_node(call);
    if let Some(node) = daemon.as_ref().filter(|node| !call.cluster.has_power(node)) {
        return fail(format!(
            "Cannot connect to the Docker daemon, because {node} is stopped. Run `minikube start` or `eval $(minikube docker-env -u)`."
        ));
    }

    let words = &call.ask.words[1..];
    let texts: Vec<&str> = words.iter().map(String::as_str).collect();
    match texts.strip_prefix(&["container"]).unwrap_or(&texts) {
        ["exec", args @ ..] if let Some(action) = exec_on_node(call, args) => return Ok(action),
        [verb @ ("stop" | "kill"), name] | [verb @ "rm", "-f" | "--force", name] => {
            let exit_code = if *verb == "stop" { TERMINATED } else { KILLED };
            if let Some(node) = &daemon
                && stop_pod_container(call.cluster, node, name, exit_code)
            {
                return call.print_after(LATENCY, format!("{name}\n"));
            }
        }
        _ if call.files.root.is_some() && daemon.is_none() => {
            return not_simulated(
                "Docker isn't simulated on a node that runs containerd; list its containers with `crictl ps`",
            );
        }
        _ => {}
    }

    let is_shared = call.cluster.current_cluster().is("docker-desktop")
        || call.variable(ACTIVE_DAEMON).is_some();
    let nodes = if is_shared { call.nodes() } else { Vec::from_iter(daemon) };
    Ok(run_engine(call, words, &nodes))
}

/// Runs a command of the engine, and puts the images that it tags on `nodes`.
pub(super) fn run_engine(
    call: &mut ClusterToolCall<'_, '_>,
    words: &[String],
    nodes: &[Str],
) -> ProgramAction {
    let now = call.cluster.now();
    let daemon = daemon_node(call);
    let mut engine = take_engine(call.cluster);
    engine.containers.machine.compat = call.cluster.compat();
    let (action, errors) = engine.run(docker::DockerCall {
        words,
        ask: call.ask,
        nodes: if daemon.is_some() { Vec::new() } else { node_containers(call) },
        pods: match &daemon {
            Some(node) => instances(&*call.cluster, node).iter().map(pod_container).collect(),
            None => Vec::new(),
        },
        daemon,
        files: call.files,
        now,
        internet: call.cluster.internet(),
        may_assume_build: !nodes.is_empty(),
        assumes_every_build: !call.cluster.compat().has(compat::Change::RealPrograms),
        reaches_every_registry: !call.cluster.compat().has(compat::Change::ImageNames),
    });

    errors.into_iter().for_each(|error| call.report(error));

    call.cluster.publish_images(&mut engine);
    for name in engine.take_tagged() {
        if let Ok(reference) = Reference::parse(&name) {
            call.load_image(&reference, engine.tags().get(&name), nodes);
        }
    }
    if let Some(terminal) = call.ask.process.terminal
        && engine.containers.reads(terminal)
    {
        // The page learns from the next output that the line reads input.
        call.cluster.workstation_mut().print(terminal as usize, "");
    }

    call.cluster.workstation_mut().docker = Some(engine);
    call.cluster.connect_local_containers();
    wake_containers(call.cluster, now + LATENCY);
    action
}

/// Returns the node whose daemon a command is for, or `None` for that of the user's machine.
fn daemon_node(call: &ClusterToolCall<'_, '_>) -> Option<Str> {
    if let Some(root) = &call.files.root {
        return call.cluster.current_cluster().is("minikube").then(|| root.hostname.clone());
    }

    call.variable(ACTIVE_DAEMON)?;
    call.nodes().into_iter().next()
}

/// Describes a container under the name that cri-dockerd gives it.
fn pod_container<'a>(instance: &Instance<'a>) -> PodContainer<'a> {
    let Instance { name, pod, pod_uid, attempt, .. } = instance;
    PodContainer {
        id: instance.id,
        name: format!("k8s_{name}_{}_{}_{pod_uid}_{attempt}", pod.name, pod.namespace),
        image: instance.image,
        command: instance.command,
        started: instance.started,
        exit: instance.exit,
        log: instance.log,
    }
}

/// Ends a running container of a Pod, given its name or ID. Returns whether the node has one.
fn stop_pod_container(
    cluster: &mut dyn ClusterAccess,
    node: &str,
    name: &str,
    exit_code: i32,
) -> bool {
    let found = instances(cluster, node)
        .iter()
        .find(|instance| instance.exit.is_none() && pod_container(instance).is_named(name))
        .map(|Instance { pod, name, .. }| {
            (api::Key::new(pod.namespace.clone(), pod.name.clone()), Str::from(*name))
        });
    let Some((pod, container)) = found else { return false };

    cluster.stop_container(node, &pod, &container, exit_code);
    true
}

fn node_containers(call: &ClusterToolCall<'_, '_>) -> Vec<NodeContainer> {
    let (image, command) = match call.cluster.current_cluster().preset {
        Some("kind") => ("kindest/node", "/usr/local/bin/entrypoint /sbin/init"),
        Some("k3d") => ("rancher/k3s", "/bin/k3d-entrypoint.sh"),
        Some("minikube") if call.variable(ACTIVE_DAEMON).is_none() => {
            ("gcr.io/k8s-minikube/kicbase", "/usr/local/bin/entrypoint /sbin/init")
        }
        _ => return Vec::new(),
    };

    let container = |name: Str| {
        let node = call.cluster.get_object(Node::INFO, "", &name);
        let registered = node.and_then(|node| node.meta().creation_timestamp);
        let created = registered.map_or(call.cluster.now(), |time| time.instant());
        NodeContainer { is_running: call.cluster.has_power(&name), name, image, command, created }
    };
    call.nodes().into_iter().map(container).collect()
}

fn exec_on_node(call: &mut ClusterToolCall<'_, '_>, args: &[&str]) -> Option<ProgramAction> {
    if !matches!(call.cluster.current_cluster().preset, Some("minikube" | "kind" | "k3d")) {
        return None;
    }

    let is_switch = |word: &&&str| matches!(**word, "-i" | "-t" | "-it" | "-ti" | "--privileged");
    let (node, command) = args[args.iter().take_while(is_switch).count()..].split_first()?;
    let node = call.node(node).ok()?;
    let command: Vec<String> = match command {
        [] => return None,
        ["sh" | "bash" | "/bin/sh" | "/bin/bash"] => Vec::new(),
        words => words.iter().map(|word| shell_quote(word)).collect(),
    };
    Some(call.ssh(&node, &command))
}
