//! `kubectl port-forward` and `kubectl proxy`. The terminal's `curl` can connect to the local ports
//! that they open.

use core::net::IpAddr;

use api::Json;
use base::Duration;
use base::posix_regex::Regex;

use super::{Command, Follow, Outcome, Pause, exec};
use crate::cx::Cx;
use crate::failure::{Result, fail, not_simulated, usage};
use crate::flags::{Args, Flag, text};
use crate::home::Port;
use crate::json_ext::JsonExt;
use crate::resource;

pub(crate) const COMMAND: Command = Command {
    name: "port-forward",
    brief: "Forward one or more local ports to a pod",
    usage: "kubectl port-forward POD|TYPE/NAME [LOCAL_PORT:]REMOTE_PORT...   (then `curl localhost:LOCAL_PORT`)",
    flags: &[text("address"), text("pod-running-timeout")],
    run: forward,
};

pub(crate) const PROXY: Command = Command {
    name: "proxy",
    brief: "Run a proxy to the Kubernetes API server",
    usage: "kubectl proxy [--port=8001]   (then `curl localhost:8001/api/`)",
    flags: PROXY_FLAGS,
    run: proxy,
};

const PROXY_FLAGS: &[Flag] =
    &[text("port").short('p'), text("address"), text("api-prefix"), text("accept-hosts")];

const USAGE: &str = "TYPE/NAME and list of ports are required for port-forward";

fn forward(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let [word, ports @ ..] = args.words.as_slice() else { return usage("port-forward", USAGE) };
    if ports.is_empty() {
        return usage("port-forward", USAGE);
    }
    let addresses = addresses(args)?;

    let service = match word.split_once('/').map(|(kind, name)| (resource::find(kind), name)) {
        Some((Some(kind), name)) if kind.kind == "Service" => {
            let namespace = cx.place.namespace.clone();
            Some(cx.object(&kind, &namespace, name)?)
        }
        _ => None,
    };
    let pod = exec::pod(cx, word)?;
    let phase = pod.text("status.phase");
    if phase != "Running" {
        return fail(format!(
            "unable to forward port because pod is not running. Current status={phase}"
        ));
    }

    let pod_name = format!("{}/{}", pod.text("metadata.namespace"), pod.text("metadata.name"));
    let mut listeners = Vec::new();
    for text in ports {
        let (local, remote) = text.split_once(':').unwrap_or((text, text));
        let RemotePort { exposed, target: remote } = remote_port(remote, &pod, service.as_ref())?;
        let local = match local {
            // Pick any free port.
            "" | "0" => (30_001..).find(|port| !is_taken(cx, *port)).unwrap_or(0),
            // A port name without a local port uses the same number locally.
            local if local == text => exposed,
            local => parsed("local", local)?,
        };

        if is_taken(cx, local) {
            release(cx, &listeners);
            explain_taken_port(cx, local);
            return fail(format!(
                "unable to listen on port {local}: Listeners failed to create with the following errors: \
                 [unable to create listener: Error listen tcp4 127.0.0.1:{local}: bind: address already in use]"
            ));
        }

        cx.home.ports.push(Port {
            number: local,
            node: cx.server.node(),
            to: Some((pod_name.clone(), remote)),
            connections: 0,
            credentials: Vec::new(),
        });
        listeners.push(Listener { port: local, reported: 0 });
        for address in &addresses {
            cx.print(&format!("Forwarding from {address}:{local} -> {remote}\n"));
        }
    }
    Ok(Outcome::Follow(Box::new(Forwarding { listeners, pod: Some(pod_name) })))
}

/// Returns the addresses of `--address`, as they are printed. The terminal has only the loopback interface.
fn addresses(args: &Args) -> Result<Vec<String>> {
    let address_list =
        if args.has("address") { args.all("address").join(",") } else { "localhost".into() };
    let address = |text: &str| match text.parse::<IpAddr>() {
        Ok(ip) if !ip.is_loopback() && !ip.is_unspecified() => {
            fail(format!("listen tcp {ip}: bind: cannot assign requested address"))
        }
        Ok(ip) => Ok(if ip.is_ipv6() { format!("[{ip}]") } else { ip.to_string() }),
        Err(_) => fail(format!("{text} is not a valid IP")),
    };
    address_list.replace("localhost", "127.0.0.1,::1").split(',').map(address).collect()
}

/// The remote side of a forwarded port.
struct RemotePort {
    /// The port that the command line names.
    exposed: u16,
    /// The Pod's port, which for a Service is the `targetPort`.
    target: u16,
}

/// Resolves a port number or name.
fn remote_port(text: &str, pod: &Json, service: Option<&Json>) -> Result<RemotePort> {
    let is_name = text.parse::<i64>().is_err();
    let Some(service) = service else {
        let port = if is_name { container_port(pod, text)? } else { parsed("remote", text)? };
        if port == 0 {
            return fail("remote port must be > 0");
        }
        return Ok(RemotePort { exposed: port, target: port });
    };

    let name = service.text("metadata.name");
    let mut ports = service.list("spec.ports").iter();
    let found = ports.find(|port| match is_name {
        true => port.text("name") == text,
        false => port.int("port").to_string() == text,
    });
    let Some(port) = found else {
        return fail(match is_name {
            true => format!("Service '{name}' does not have a named port '{text}'"),
            false => format!("Service {name} does not have a service port {text}"),
        });
    };

    let exposed = u16::try_from(port.int("port")).unwrap_or(0);
    let target = match port.look("targetPort") {
        Json::Str(name) => container_port(pod, name)?,
        number => number.as_i64().and_then(|port| port.try_into().ok()).unwrap_or(exposed),
    };
    Ok(RemotePort { exposed, target })
}

/// Returns the number of a Pod's named port.
fn container_port(pod: &Json, name: &str) -> Result<u16> {
    let mut ports =
        pod.list("spec.containers").iter().flat_map(|container| container.list("ports"));
    match ports.find(|port| port.text("name") == name) {
        Some(port) => Ok(u16::try_from(port.int("containerPort")).unwrap_or(0)),
        None => {
            fail(format!("Pod '{}' does not have a named port '{name}'", pod.text("metadata.name")))
        }
    }
}

/// Parses a port number, with Go's error message if it is invalid.
fn parsed(side: &str, text: &str) -> Result<u16> {
    text.parse().or_else(|_| {
        let is_number = text.bytes().all(|byte| byte.is_ascii_digit()) && !text.is_empty();
        let cause = if is_number { "value out of range" } else { "invalid syntax" };
        fail(format!(
            "error parsing {side} port '{text}': strconv.ParseUint: parsing {text:?}: {cause}"
        ))
    })
}

fn is_taken(cx: &Cx<'_>, port: u16) -> bool {
    cx.home.ports.iter().any(|known| known.number == port)
}

/// Says how to free a port. After a reload, the page no longer shows the command that has it as running.
fn explain_taken_port(cx: &mut Cx<'_>, port: u16) {
    // `port-forward 80 80` fails on its own listener, which it has released by now.
    if is_taken(cx, port) {
        cx.eprint(&format!(
            "# An earlier kubectl command still listens on port {port}. Find it with `ps`, and end it with `kill PID`.\n"
        ));
    }
}

fn proxy(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let port = match args.int("port")?.map(u16::try_from) {
        None => 8001,
        Some(Ok(port)) => port,
        Some(Err(_)) => return fail("invalid port"),
    };
    let address = addresses(args)?.remove(0).replace("0.0.0.0", "[::]");
    let accepts_localhost =
        |pattern: &str| Regex::new(pattern, false).is_ok_and(|regex| regex.is_match("localhost"));
    if args.text("accept-hosts").is_some_and(|list| !list.split(',').any(accepts_localhost)) {
        return not_simulated("in the simulator, --accept-hosts must match localhost");
    }
    if is_taken(cx, port) {
        explain_taken_port(cx, port);
        return fail(format!("listen tcp 127.0.0.1:{port}: bind: address already in use"));
    }

    cx.home.ports.push(Port {
        number: port,
        node: cx.server.node(),
        to: None,
        connections: 0,
        credentials: cx.place.who.clone(),
    });
    cx.print(&format!("Starting to serve on {address}:{port}\n"));
    let listeners = vec![Listener { port, reported: 0 }];
    Ok(Outcome::Follow(Box::new(Forwarding { listeners, pod: None })))
}

fn release(cx: &mut Cx<'_>, listeners: &[Listener]) {
    cx.home.ports.retain(|port| !listeners.iter().any(|listener| listener.port == port.number));
}

/// A local port that this command has opened.
#[derive(Clone, Debug)]
struct Listener {
    port: u16,
    /// The number of connections already reported.
    reported: u32,
}

const POLL_INTERVAL: Duration = Duration::secs(1);

/// Keeps local ports open until Ctrl-C.
#[derive(Clone, Debug)]
struct Forwarding {
    listeners: Vec<Listener>,
    pod: Option<String>,
}

impl Follow for Forwarding {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        for Listener { port: number, reported } in &mut self.listeners {
            let port = cx.home.ports.iter().find(|port| port.number == *number);
            let connections =
                port.filter(|port| port.to.is_some()).map_or(0, |port| port.connections);
            let new = connections.saturating_sub(*reported);
            *reported = connections;
            cx.print(&format!("Handling connection for {number}\n").repeat(new as usize));
        }

        if let Some((namespace, name)) = self.pod.as_deref().and_then(|pod| pod.split_once('/')) {
            let is_lost = match cx.object(&resource::known("pods"), namespace, name) {
                Ok(pod) => pod.text("status.phase") != "Running",
                Err(failure) => failure.is_not_found(),
            };
            if is_lost {
                return fail("lost connection to pod");
            }
        }
        Ok(Pause::Until(cx.now + POLL_INTERVAL))
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        release(cx, &self.listeners);
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
