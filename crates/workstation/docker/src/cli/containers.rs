//! Lists, stops and removes containers, and shows their logs.

use base::words::shell_quote;
use base::{Duration, Instant, Str};
use runtime::log::Log;
use runtime::{Exit, LogOptions};
use shell::ProgramAction;

use super::format::{self, Column, age, short_id};
use super::{Args, Command};
use crate::containers::LocalContainer;
use crate::sessions::SessionKind;
use crate::store::familiar;
use crate::{Error, Result};

pub const LIST_FLAGS: &str = "a,all q,quiet l,latest no-trunc f,filter= format=";

const COLUMNS: [Column; 8] = [
    ("ID", "CONTAINER ID"),
    ("Image", "IMAGE"),
    ("Command", "COMMAND"),
    ("RunningFor", "CREATED"),
    ("Status", "STATUS"),
    ("Ports", "PORTS"),
    ("Names", "NAMES"),
    ("State", "STATE"),
];

/// A node of a local cluster, as `docker ps` shows it.
pub struct NodeContainer {
    /// The node's name.
    pub name: Str,
    /// The name of the cluster tool's image.
    pub image: &'static str,
    /// That image's entrypoint.
    pub command: &'static str,
    /// When the node registered.
    pub created: Instant,
    /// Whether the node is powered on.
    pub is_running: bool,
}

/// A container that a kubelet has started on the daemon's node.
pub struct PodContainer<'a> {
    /// The full ID, without the runtime's prefix.
    pub id: &'a str,
    /// The name in Docker, which starts with `k8s_`.
    pub name: String,
    /// The image's full name.
    pub image: &'a str,
    /// The command line.
    pub command: &'a str,
    /// The start time.
    pub started: Instant,
    /// The termination status, or `None` while running.
    pub exit: Option<&'a Exit>,
    /// The container log.
    pub log: &'a Log,
}

impl PodContainer<'_> {
    /// Returns whether `name` is its name or the start of its ID. A name as short as `db` is taken
    /// for that of another container.
    pub fn is_named(&self, name: &str) -> bool {
        self.name == name || name.len() > 2 && self.id.starts_with(name)
    }
}

/// Returns whether a container is a node or belongs to a Pod.
pub fn is_of_cluster(command: &Command<'_, '_>, name: &str) -> bool {
    is_node(command, name) || command.call.pods.iter().any(|pod| pod.is_named(name))
}

fn is_node(command: &Command<'_, '_>, name: &str) -> bool {
    command
        .call
        .nodes
        .iter()
        .any(|node| node.name == name || runtime::registry::hex(&node.name)[..12] == *name)
}

pub fn find(command: &Command<'_, '_>, name: &str) -> Result<LocalContainer> {
    if is_node(command, name) {
        return Err(Error::not_simulated(format!(
            "docker: this command is not simulated for a node such as {name}; use `ssh NODE` or the cluster's tool"
        )));
    }
    if is_of_cluster(command, name) {
        return Err(Error::not_simulated(format!(
            "docker: this command is not simulated for a Pod's container such as {name}; use kubectl or crictl"
        )));
    }
    command.containers.find(name).cloned()
}

pub fn state(command: &Command<'_, '_>, container: &LocalContainer) -> &'static str {
    match command.containers.instance(&container.id) {
        Some(instance) if instance.running() => "running",
        Some(_) => "exited",
        None => "created",
    }
}

pub fn list(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let mut rows: Vec<Vec<String>> =
        command.containers.visible().rev().map(|container| row(command, container, args)).collect();
    rows.extend(command.call.pods.iter().map(|pod| pod_row(pod, command.call.now, args)));
    rows.extend(command.call.nodes.iter().map(|node| {
        let (status, state) =
            if node.is_running { ("Up", "running") } else { ("Exited", "exited") };
        let id = short_id(&runtime::registry::hex(&node.name), args);
        let created = age(command.call.now - node.created) + " ago";
        [&id, node.image, &quoted(node.command, args), &created, status, "", &node.name, state]
            .map(String::from)
            .to_vec()
    }));

    let mut filters = args.all("filter");
    if !args.is("all")
        && !args.is("latest")
        && !filters.iter().any(|filter| filter.starts_with("status="))
    {
        filters.push("status=running");
    }
    for filter in filters {
        let (field, pattern) = match filter.split_once('=') {
            Some(("id", id)) => ("ID", format!("^{id:.12}")),
            Some(("name", name)) => ("Names", name.replace("^/", "^")),
            Some(("status", state)) => ("State", format!("^{state}$")),
            Some(("ancestor", image)) => ("Image", format!("^{image}(:latest)?$")),
            _ => {
                return Err(Error::not_simulated(format!(
                    "the filter \"{filter}\" is invalid or not simulated"
                )));
            }
        };
        let column = COLUMNS.iter().position(|(name, _)| *name == field).expect("a known field");
        rows.retain(|row| base::go_regex::matches(&pattern, &row[column]) == Ok(true));
    }
    if args.is("latest") {
        rows.truncate(1);
    }

    command.out = format::table(&COLUMNS, rows, "State", args)?;
    Ok(())
}

fn quoted(command_line: &str, args: &Args) -> String {
    format!(
        "\"{}\"",
        format::truncate(command_line, if args.is("no-trunc") { usize::MAX } else { 20 })
    )
}

fn status(started: Instant, exit: Option<&Exit>, now: Instant) -> String {
    match exit {
        Some(exit) => format!("Exited ({}) {} ago", exit.code, age(now - exit.at)),
        None => format!("Up {}", age(now - started)),
    }
}

fn pod_row(container: &PodContainer<'_>, now: Instant, args: &Args) -> Vec<String> {
    vec![
        short_id(container.id, args),
        familiar(container.image).trim_end_matches(":latest").into(),
        quoted(container.command, args),
        age(now - container.started) + " ago",
        status(container.started, container.exit, now),
        String::new(),
        container.name.clone(),
        if container.exit.is_some() { "exited" } else { "running" }.into(),
    ]
}

fn row(command: &Command<'_, '_>, container: &LocalContainer, args: &Args) -> Vec<String> {
    let now = command.call.now;
    let status = match command.containers.instance(&container.id) {
        Some(instance) => status(instance.started, instance.exit.as_ref(), now),
        None => "Created".into(),
    };
    let ports = container.ports.iter().filter(|_| command.containers.is_running(&container.id));
    let ports: Vec<String> =
        ports.map(|port| format!("0.0.0.0:{}->{}/tcp", port.host, port.container)).collect();

    vec![
        short_id(&container.id, args),
        container.launch.image_name.to_string(),
        quoted(&container.launch.command_line(), args),
        age(now - container.created) + " ago",
        status,
        ports.join(", "),
        container.name.to_string(),
        state(command, container).into(),
    ]
}

pub fn ports(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    for port in find(command, &args.operands[0])?.ports {
        let address = format!("0.0.0.0:{}", port.host);
        match args.operands.get(1).map(|wanted| wanted.trim_end_matches("/tcp")) {
            None => command.print(&format!("{}/tcp -> {address}", port.container)),
            Some(wanted) if wanted.parse() == Ok(port.container) => command.print(&address),
            Some(_) => {}
        }
    }
    Ok(())
}

pub fn logs(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let name = &args.operands[0];
    let tail: Option<usize> = args.text("tail").and_then(|lines| lines.parse().ok());
    let now = command.call.now;
    let timestamps = args.is("timestamps");
    let options = LogOptions { tail, timestamps, until: Some(now), ..LogOptions::default() };

    if !args.is("follow")
        && let Some(container) = command.call.pods.iter().find(|pod| pod.is_named(name))
    {
        command.out = container.log.text(&options);
        return Ok(());
    }

    let id = find(command, name)?.id;
    let Some(container) = command.containers.instance(&id) else { return Ok(()) };
    if args.is("follow") {
        let start = container.log.before(tail.map_or(u64::MAX, |lines| lines as u64), now);
        command.attach(&id, SessionKind::Logs(start), false);
    } else {
        command.out = container.log.text(&options);
    }
    Ok(())
}

pub fn start(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.duration = Duration::secs(1);
    command.for_each(args, &|command, name| {
        let id = find(command, name)?.id;
        command
            .containers
            .start(&id, command.call.now)
            .map_err(|why| why.with_prefix("Error response from daemon"))?;
        command.print(name);
        Ok(())
    })
}

fn grace_seconds(args: &Args) -> Result<u32> {
    let text = args.text("timeout").or(args.text("time")).unwrap_or("10");
    text.parse().map_err(|_| format!("invalid timeout \"{text}\"; give a number of seconds").into())
}

pub fn stop(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let seconds = grace_seconds(args)?;
    let [name] = &args.operands[..] else {
        return run_for_each(command, args, &format!("docker stop -t {seconds} \"$name\""));
    };

    let id = find(command, name)?.id;
    let now = command.call.now;
    command.containers.stop(&id, now, now + Duration::secs(seconds.into()));
    command.attach(&id, SessionKind::Stop(format!("{name}\n")), false);
    Ok(())
}

pub fn restart(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let seconds = grace_seconds(args)?;
    run_for_each(
        command,
        args,
        &format!("docker stop -t {seconds} \"$name\" >/dev/null && docker start \"$name\""),
    )
}

/// Continues as a script that waits for one container after another.
fn run_for_each(command: &mut Command<'_, '_>, args: &Args, step: &str) -> Result<()> {
    let names: Vec<String> = args.operands.iter().map(|name| shell_quote(name)).collect();
    let script = format!(
        "status=0; for name in {}; do {step} || status=1; done; exit $status",
        names.join(" ")
    );
    command.action =
        Some(ProgramAction::Runs(shell::compile(&script).map_err(String::from)?, Vec::new()));
    Ok(())
}

pub fn kill(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.for_each(args, &|command, name| {
        let id = find(command, name)?.id;
        if !command.containers.is_running(&id) {
            return Err(format!("Error response from daemon: cannot kill container: {name}: container is not running").into());
        }
        command.containers.machine.kill(&id, 0, command.call.now, 137, "");
        command.print(name);
        Ok(())
    })
}

pub fn remove(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.for_each(args, &|command, name| {
        let id = match find(command, name) {
            Err(_) if args.is("force") && !is_of_cluster(command, name) => return Ok(()),
            found => found?.id,
        };
        if command.containers.is_running(&id) && !args.is("force") {
            return Err(format!(
                "Error response from daemon: cannot remove container \"{name}\": container is running: stop the container before removing or force remove"
            ).into());
        }
        command.containers.remove(&id, command.call.now);
        command.print(name);
        Ok(())
    })
}

pub fn prune(command: &mut Command<'_, '_>, _: &Args) -> Result<()> {
    for LocalContainer { id, node, .. } in command.containers.all.clone() {
        if node == command.call.daemon && !command.containers.is_running(&id) {
            command.containers.remove(&id, command.call.now);
            command.print(&format!("Deleted: {id}"));
        }
    }
    Ok(())
}
