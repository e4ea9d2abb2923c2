//! Simulates `crictl`, which asks a node's container runtime directly and so needs no API server.
//!
//! Known deviations:
//! - `inspect` and `inspectp` print only the main status fields.
//! - Containers can be stopped, but not created, entered or removed.

use api::Json;
use api::time::Time;
use base::posix_regex::Regex;
use base::{Instant, Str};
use runtime::log::Log;
use runtime::node_files::{SOCKET, no_runtime, sandbox_id};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};
use runtime::{Exit, LogOptions, Machine, Sandbox};

use super::node_tools::{ToolResult, arguments, in_words, running_node};
use crate::ClusterAccess;
use crate::access::Unit;

const OPTIONS: &str = "a|all q|quiet l|latest name= id= p|pod= s|state= namespace= no-trunc \
                       o|output= r|runtime-endpoint=";
const LOG_OPTIONS: &str = "tail= p|previous t|timestamps r|runtime-endpoint=";
const COMMANDS: &str = "ps, pods, logs, inspect, inspectp, images, stop and version";
/// The exit code of a container that SIGTERM has ended.
pub(super) const TERMINATED: i32 = 143;

/// Runs `crictl`.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    let args = arguments(call);
    let spec = if args.contains(&"logs") { LOG_OPTIONS } else { OPTIONS };
    let options = Options::parse("crictl", spec, &args)?;
    let machine = connect(cluster, &node, &options)?;
    check_format(&options)?;

    let now = cluster.now();
    let containers = instances(cluster, &node);
    Ok(ToolOutput::of(match options.words[..] {
        ["ps"] => ps(&containers, &options, now)?,
        ["pods"] => pods(machine, &options, now)?,
        ["images" | "image" | "img"] => images(machine, &options),
        ["logs", id] => logs(cluster, find(&containers, id)?, &options)?,
        ["inspect", id] => inspect(find(&containers, id)?),
        ["inspectp", id] => inspect_pod(machine, id)?,
        ["version"] => version(cluster.container_runtime_version(&node).unwrap_or_default()),
        ["stop", id] => {
            let container = find(&containers, id)?;
            if container.exit.is_none() {
                let pod =
                    api::Key::new(container.pod.namespace.clone(), container.pod.name.clone());
                let name = container.name.to_owned();
                cluster.stop_container(&node, &pod, &name, TERMINATED);
            }
            format!("{id}\n")
        }
        _ => {
            return Err(fatal(format!(
                "the simulator supports {COMMANDS}; logs, inspect and stop take one ID"
            ))
            .not_simulated());
        }
    }))
}

/// Returns the container runtime that listens on the endpoint.
fn connect<'a>(
    cluster: &'a dyn ClusterAccess,
    node: &str,
    options: &Options<'_>,
) -> Result<&'a Machine, ToolOutput> {
    let socket = options.get("runtime-endpoint").unwrap_or(SOCKET).trim_start_matches("unix://");
    let is_listening = cluster.is_unit_running(node, Unit::Containerd)
        && socket.trim_start_matches("/var") == SOCKET;
    cluster
        .container_runtime(node)
        .filter(|_| is_listening)
        .ok_or_else(|| fatal(no_runtime(socket)))
}

/// Fails unless `--output` is the command's default.
fn check_format(options: &Options<'_>) -> Result<(), ToolOutput> {
    let is_inspect = options.words.first().is_some_and(|verb| verb.starts_with("inspect"));
    let format = if is_inspect { "json" } else { "table" };
    if options.get("output").is_some_and(|output| output != format) {
        return Err(fatal(format!("only the output format {format} is simulated")));
    }
    Ok(())
}

/// A current or previous container.
pub(super) struct Instance<'a> {
    pub id: &'a str,
    pub name: &'a str,
    pub image: &'a str,
    image_id: &'a str,
    pub command: &'a str,
    /// The PID of its main process on the node, or 0 if that has ended.
    pid: u32,
    pub attempt: i32,
    pub started: Instant,
    pub exit: Option<&'a Exit>,
    pub log: &'a Log,
    /// The log of the instance before this one.
    previous_log: Option<&'a Log>,
    pod_id: String,
    pub pod_uid: &'a str,
    pub pod: &'a Sandbox,
}

impl Instance<'_> {
    fn state(&self) -> &'static str {
        if self.exit.is_some() { "Exited" } else { "Running" }
    }
}

/// Returns a node's containers, newest first.
pub(super) fn instances<'a>(cluster: &'a dyn ClusterAccess, node: &str) -> Vec<Instance<'a>> {
    let Some(machine) = cluster.container_runtime(node) else { return Vec::new() };

    let mut containers = Vec::new();
    for (uid, pod) in machine.pods() {
        for slot in &pod.slots {
            let Some(current) = &slot.current else { continue };
            let instance = || Instance {
                id: current.id.trim_start_matches("containerd://"),
                name: &current.set.name,
                image: &current.image,
                image_id: &current.image_id,
                command: &current.set.title,
                pid: if current.running() { current.node_pid } else { 0 },
                attempt: current.attempt,
                started: current.started,
                exit: current.exit.as_ref(),
                log: &current.log,
                previous_log: slot.previous.as_ref().map(|previous| &previous.log),
                pod_id: sandbox_id(uid),
                pod_uid: uid,
                pod,
            };

            containers.push(instance());
            containers.extend(slot.previous.as_ref().map(|previous| Instance {
                id: previous.id.trim_start_matches("containerd://"),
                pid: 0,
                attempt: current.attempt - 1,
                started: previous.started,
                exit: Some(&previous.exit),
                log: &previous.log,
                previous_log: None,
                ..instance()
            }));
        }
    }

    base::sort::by_key(&mut containers, |instance| -instance.started.0);
    containers
}

/// Finds the newest container whose ID starts with `id`.
fn find<'a>(containers: &'a [Instance<'a>], id: &str) -> Result<&'a Instance<'a>, ToolOutput> {
    let found = containers.iter().find(|instance| !id.is_empty() && instance.id.starts_with(id));
    found.ok_or_else(|| {
        fatal(format!(
            "rpc error: code = NotFound desc = an error occurred when try to find container {id:?}: not found"
        ))
    })
}

fn version(runtime_version: &str) -> String {
    let version = runtime_version.trim_start_matches("containerd://");
    format!("RuntimeName:  containerd\nRuntimeVersion:  v{version}\nRuntimeApiVersion:  v1\n")
}

fn fatal(why: impl std::fmt::Display) -> ToolOutput {
    ToolOutput::error(format!("FATA[0000] {why}"), 1)
}

/// Returns a test for a filter option, whose value is a regular expression.
fn filter(options: &Options<'_>, name: &str) -> Result<impl Fn(&str) -> bool, ToolOutput> {
    let regex = Regex::new(options.get(name).unwrap_or("^"), name == "state")
        .map_err(|error| fatal(&error).caused_by(&error))?;
    Ok(move |text: &str| regex.find(text).is_some())
}

fn short(id: &str, options: &Options<'_>) -> String {
    let id = id.rsplit(':').next().unwrap_or_default();
    id.chars().take(if options.has("no-trunc") || options.has("quiet") { 64 } else { 13 }).collect()
}

fn ps(
    containers: &[Instance<'_>],
    options: &Options<'_>,
    now: Instant,
) -> Result<String, ToolOutput> {
    let name = filter(options, "name")?;
    let state = filter(options, "state")?;
    let namespace = filter(options, "namespace")?;
    let starts = |id: &str, option| id.starts_with(options.get(option).unwrap_or_default());
    let has_exited = options.has("all") || options.has("latest") || options.has("state");

    let shown = containers.iter().filter(|container| {
        (has_exited || container.exit.is_none())
            && name(container.name)
            && state(container.state())
            && namespace(&container.pod.namespace)
            && starts(container.id, "id")
            && starts(&container.pod_id, "pod")
    });

    let rows = shown.map(|container| {
        vec![
            short(container.id, options),
            short(container.image_id, options),
            format!("{} ago", in_words(now.since(container.started))),
            container.state().into(),
            container.name.into(),
            container.attempt.to_string(),
            short(&container.pod_id, options),
            container.pod.name.to_string(),
            container.pod.namespace.to_string(),
        ]
    });
    let head = "CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE";
    Ok(table(head, rows.collect(), 0, options))
}

fn pods(machine: &Machine, options: &Options<'_>, now: Instant) -> Result<String, ToolOutput> {
    let name = filter(options, "name")?;
    let namespace = filter(options, "namespace")?;
    let state = |pod: &Sandbox| if pod.ready { "Ready" } else { "NotReady" };

    let mut pods: Vec<_> = machine.pods().map(|(uid, pod)| (sandbox_id(uid), pod)).collect();
    pods.retain(|(id, pod)| {
        name(&pod.name)
            && namespace(&pod.namespace)
            && options.get("state").is_none_or(|wanted| wanted.eq_ignore_ascii_case(state(pod)))
            && id.starts_with(options.get("id").unwrap_or_default())
    });
    base::sort::by_key(&mut pods, |(_, pod)| -pod.created.0);

    let rows = pods.iter().map(|(id, pod)| {
        vec![
            short(id, options),
            format!("{} ago", in_words(now.since(pod.created))),
            state(pod).into(),
            pod.name.to_string(),
            pod.namespace.to_string(),
            pod.attempt.to_string(),
            "(default)".into(),
        ]
    });
    Ok(table("POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME", rows.collect(), 0, options))
}

fn images(machine: &Machine, options: &Options<'_>) -> String {
    let rows = machine.images.iter().map(|(name, image)| {
        let (repository, tag) = name.rsplit_once(':').unwrap_or((name, "<none>"));
        let size = format!("{}.{}MB", image.size / 1_000_000, image.size / 100_000 % 10);
        vec![repository.into(), tag.into(), short(&image.id, options), size]
    });
    table("IMAGE,TAG,IMAGE ID,SIZE", rows.collect(), 2, options)
}

fn logs(
    cluster: &dyn ClusterAccess,
    instance: &Instance<'_>,
    options: &Options<'_>,
) -> Result<String, ToolOutput> {
    let log = if options.has("previous") { instance.previous_log } else { Some(instance.log) };
    let name = instance.name;
    let log =
        log.ok_or_else(|| fatal(format!("previous terminated container {name} not found")))?;
    let (tail, timestamps) = (options.number("tail")?, options.has("timestamps"));
    let options =
        LogOptions { tail, timestamps, until: Some(cluster.now()), ..LogOptions::default() };
    Ok(cluster.complete_log(log).text(&options))
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    let mut object = Json::object();
    fields.into_iter().for_each(|(name, value)| object.set(name, value));
    object
}

fn inspect(instance: &Instance<'_>) -> String {
    let Instance { exit, pod, .. } = instance;
    let time = |at: Instant| Json::str(Time::from(at).to_string());
    let labels = object([
        ("io.kubernetes.container.name", instance.name.into()),
        ("io.kubernetes.pod.name", pod.name.as_str().into()),
        ("io.kubernetes.pod.namespace", pod.namespace.as_str().into()),
    ]);

    let attempt = i64::from(instance.attempt).into();
    let status = object([
        ("exitCode", exit.map_or(0, |exit| i64::from(exit.code)).into()),
        ("finishedAt", exit.map_or("0001-01-01T00:00:00Z".into(), |exit| time(exit.at))),
        ("id", instance.id.into()),
        ("image", object([("image", instance.image.into())])),
        ("imageRef", instance.image_id.into()),
        ("labels", labels),
        ("message", exit.map_or("", |exit| &exit.message).into()),
        ("metadata", object([("attempt", attempt), ("name", instance.name.into())])),
        ("reason", exit.map_or("", |exit| &exit.reason).into()),
        ("startedAt", time(instance.started)),
        ("state", Json::str(format!("CONTAINER_{}", instance.state().to_uppercase()))),
    ]);

    let info = object([
        ("pid", i64::from(instance.pid).into()),
        ("runtimeType", "io.containerd.runc.v2".into()),
        ("sandboxID", instance.pod_id.as_str().into()),
    ]);
    object([("info", info), ("status", status)]).pretty() + "\n"
}

fn inspect_pod(machine: &Machine, id: &str) -> Result<String, ToolOutput> {
    let found = machine.pods().find(|(uid, _)| sandbox_id(uid).starts_with(id));
    let (uid, pod) = found.ok_or_else(|| fatal(format!("sandbox {id:?}: not found")))?;
    let metadata = object([
        ("name", pod.name.as_str().into()),
        ("namespace", pod.namespace.as_str().into()),
        ("uid", uid.as_str().into()),
    ]);
    let ip = pod.ip.filter(|_| !pod.host_network).map(|ip| ip.to_string()).unwrap_or_default();
    let status = object([
        ("id", Json::str(sandbox_id(uid))),
        ("metadata", metadata),
        ("network", object([("ip", Json::str(ip))])),
        ("state", if pod.ready { "SANDBOX_READY" } else { "SANDBOX_NOTREADY" }.into()),
    ]);
    Ok(object([("status", status)]).pretty() + "\n")
}

/// Formats rows below comma-separated headings. With `--quiet`, prints only the column `id`.
fn table(head: &str, mut rows: Vec<Vec<String>>, id: usize, options: &Options<'_>) -> String {
    if options.has("latest") {
        rows.truncate(1);
    }
    if options.has("quiet") {
        return rows.iter().map(|row| format!("{}\n", row[id])).collect();
    }

    rows.insert(0, head.split(',').map(String::from).collect());
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0) + 3;
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}"));
        format!("{}\n", cells.collect::<String>().trim_end())
    };
    rows.iter().map(line).collect()
}
