//! Checks the command lines of the control plane components and the kubelet, as they do at startup.
//!
//! Known deviations:
//! - A valid flag changes nothing, unless it names etcd's data directory, an address to listen on, or
//!   a file, a port or a server that is then wrong. An assumption names the other flags that were
//!   added, changed or removed.
//! - The API server listens on all addresses, whatever its `--bind-address` is.

use core::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use base::{Duration, Instant, Str};
use shell::Files;
use software::server::{DefaultResponse, Server};

use crate::container::Sandbox;
use crate::node_files::{etcd_handshake, server_of, unreachable};
use crate::program::Program;

/// The components that kubeadm runs as static Pods.
const NAMES: [&str; 4] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
/// The flags of those components that the simulator follows.
const FOLLOWED: [&str; 8] = [
    "data-dir",
    "listen-client-urls",
    "etcd-servers",
    "etcd-cafile",
    "etcd-certfile",
    "etcd-keyfile",
    "secure-port",
    "kubeconfig",
];
/// The endings of the flags whose value is a file.
const FILE_FLAG_SUFFIXES: [&str; 4] = ["file", "config", "-certificate", "-key"];
const ETCD_PEER_PORT: u16 = 2_380;
const AUTHORIZERS: [&str; 6] = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"];

/// The flags of a command line, as names without dashes and their values.
pub struct Flags<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Flags<'a> {
    /// Parses the arguments of `program`, or returns the error of its flag parser.
    pub fn parse(program: &str, args: &[&'a str]) -> Result<Flags<'a>, String> {
        let (mut flags, mut args) = (Vec::new(), args.iter().copied());
        while let Some(arg) = args.next() {
            if !arg.starts_with('-') {
                return Err(format!("{program:?} does not take any arguments, got [{arg:?}]"));
            }
            let flag = arg.trim_start_matches('-');
            let (name, value) = flag.split_once('=').map_or((flag, None), |(n, v)| (n, Some(v)));
            // The list of flags is a separate download, which an unchanged cluster doesn't need.
            let is_boolean = match is_stock(program, arg) {
                true => false,
                false => is_boolean(program, name).ok_or_else(|| match program {
                    "etcd" => format!("flag provided but not defined: -{name}"),
                    _ => format!("unknown flag: --{name}"),
                })?,
            };
            let value = value.or_else(|| if is_boolean { Some("true") } else { args.next() });
            let value = value.ok_or_else(|| format!("flag needs an argument: --{name}"))?;
            let booleans = ["true", "false", "t", "f", "1", "0"];
            if is_boolean && !booleans.contains(&value.to_lowercase().as_str()) {
                return Err(format!(
                    "invalid argument {value:?} for \"--{name}\" flag: \
                     strconv.ParseBool: parsing {value:?}: invalid syntax"
                ));
            }
            flags.push((name, value));
        }
        Ok(Flags(flags))
    }

    /// Returns the last value of a flag.
    pub fn get(&self, name: &str) -> Option<&'a str> {
        self.0.iter().rfind(|(flag, _)| *flag == name).map(|(_, value)| *value)
    }

    /// Returns the content of the file that a flag names.
    fn read(&self, name: &str, files: &Files<'_>) -> Option<Str> {
        files.read(&clean(self.get(name)?))
    }

    /// Returns all flags but those named in `followed`, each as `--name=value`.
    pub fn except(&self, followed: &[&str]) -> Vec<String> {
        let flags = self.0.iter().filter(|(name, _)| !followed.contains(name));
        flags.map(|(name, value)| format!("--{name}={value}")).collect()
    }
}

/// Returns whether the program's default manifest has this argument.
fn is_stock(program: &str, arg: &str) -> bool {
    let name = arg.trim_start_matches('-').split('=').next().unwrap_or_default();
    let manifest = stock_manifest(program);
    manifest.contains(&format!("- {arg}\n"))
        || arg.contains("172.18.0.2") && manifest.contains(&format!("--{name}="))
}

/// Returns the default manifest of a control plane component, or an empty string for another program.
fn stock_manifest(program: &str) -> &'static str {
    let mut manifests = assets::text("control-plane.yaml").split("---\n");
    manifests.find(|manifest| manifest.contains(&format!("- {program}\n"))).unwrap_or_default()
}

/// Returns the assumption for a control plane component whose command line has changed flags that
/// the simulator ignores.
pub fn ignored_flags(words: &[&str]) -> Option<String> {
    let (program, args) = words.split_first()?;
    let program = program.rsplit('/').next().filter(|name| NAMES.contains(name))?;

    let given = Flags::parse(program, args).ok()?;
    let mut followed = FOLLOWED.to_vec();
    if bind_address(program, &given).is_some() {
        followed.push("bind-address");
    }
    let mut flags = given.except(&followed);
    flags.retain(|flag| !is_stock(program, flag));

    // Removing a flag changes as little as adding one.
    let stock = stock_manifest(program).lines().filter_map(|line| line.trim().strip_prefix("- --"));
    for name in stock.filter_map(|flag| flag.split('=').next()) {
        if given.get(name).is_none() && !followed.contains(&name) {
            flags.push(format!("the removal of --{name}"));
        }
    }
    api::unread::message(&flags)
}

/// Returns the addresses to which a control plane component's command line binds one of its ports,
/// or `None` if the simulator doesn't follow that.
pub(crate) fn listen_addresses(words: &[&str], port: u16) -> Option<Vec<IpAddr>> {
    let (program, args) = words.split_first()?;
    let program = program.rsplit('/').next().filter(|name| NAMES.contains(name))?;
    let flags = Flags::parse(program, args).ok()?;
    if program != "etcd" {
        return Some(vec![bind_address(program, &flags)?]);
    }

    let flag = if port == ETCD_PEER_PORT { "listen-peer-urls" } else { "listen-client-urls" };
    let Some(urls) = flags.get(flag) else { return Some(vec![Ipv4Addr::LOCALHOST.into()]) };
    let suffix = format!(":{port}");
    let mut addresses = Vec::new();
    for url in urls.split(',') {
        let authority = base::url::split_scheme(url).1.trim_end_matches('/');
        addresses.extend(authority.strip_suffix(&suffix).and_then(own_address));
    }
    (!addresses.is_empty()).then_some(addresses)
}

/// Makes a control plane component's server refuse connections to the addresses that it isn't bound to.
pub fn bind(server: &mut Server, words: &[&str]) {
    for &(port, _) in &server.ports {
        let Some(addresses) = listen_addresses(words, port) else { continue };
        if addresses.iter().all(IpAddr::is_loopback) {
            server.loopback.push(port);
        }
    }
}

/// Returns the `--bind-address` of the scheduler or the controller manager, if their node has it.
fn bind_address(program: &str, flags: &Flags<'_>) -> Option<IpAddr> {
    if !matches!(program, "kube-controller-manager" | "kube-scheduler") {
        return None;
    }
    own_address(flags.get("bind-address").unwrap_or("0.0.0.0"))
}

/// Parses a host to which a process on the control plane node can bind.
fn own_address(host: &str) -> Option<IpAddr> {
    if host == "localhost" {
        return Some(Ipv4Addr::LOCALHOST.into());
    }
    let ip: IpAddr = host.trim_matches(['[', ']']).parse().ok()?;
    (ip.is_loopback() || ip.is_unspecified() || host == "172.18.0.2").then_some(ip)
}

/// Returns whether a flag is a Boolean, or `None` if the program has no such flag.
fn is_boolean(program: &str, name: &str) -> Option<bool> {
    let rows = assets::text("component-flags.txt").lines().filter_map(|line| line.split_once(": "));
    let rows = rows.filter(|(programs, _)| programs.split(' ').any(|known| known == program));
    let matches = |known: &&str| match known.strip_suffix('*') {
        Some(prefix) => name.starts_with(prefix),
        None => known.trim_end_matches('?') == name,
    };
    rows.flat_map(|(_, flags)| flags.split(' ')).find(matches).map(|known| known.ends_with('?'))
}

/// Returns the program of the component that a new container of a Pod stands for, if it does its job.
pub(crate) fn served_by(pod: &Sandbox, image: &str, program: &Program) -> Option<&'static str> {
    let is_serving = matches!(program, Program::Server(server) if !server.ports.is_empty());
    if !is_serving || !pod.host_network || pod.namespace != "kube-system" {
        return None;
    }
    NAMES.into_iter().chain(["kube-proxy"]).find(|name| *name == image)
}

/// Formats a line of klog, the logging library of Kubernetes. `level` is `I`, `W` or `E`.
pub fn klog(level: char, now: Instant, source: &str, message: &str) -> String {
    let time = shell::commands::date(now, "%m%d %H:%M:%S");
    format!("{level}{time}.{:06}       1 {source}] {message}", now.0.rem_euclid(1_000_000))
}

/// Returns what a control plane component does instead of serving, if its command line is wrong.
pub fn misconfigured(image: &str, words: &[Str], files: &Files<'_>) -> Option<Program> {
    let (program, args) = words.split_first()?;
    if !NAMES.contains(&image) || program.rsplit('/').next() != Some(image) {
        return None;
    }

    let args: Vec<&str> = args.iter().map(Str::as_str).collect();
    let flags = match Flags::parse(image, &args) {
        Ok(flags) => flags,
        Err(error) if image == "etcd" => return Some(exits(0, format!("{error}\n"), 2)),
        Err(error) => return Some(exits(0, format!("Error: {error}\n"), 1)),
    };

    for (name, path) in &flags.0 {
        let is_file = FILE_FLAG_SUFFIXES.iter().any(|suffix| name.ends_with(suffix));
        if is_file
            && path.starts_with('/')
            && let Err(error) = files.load(&clean(path))
        {
            let error = format!("open {path}: {}", error.to_lowercase());
            return Some(command_failed(files.now, &error));
        }
    }

    match image {
        "etcd" => misconfigured_etcd(&flags),
        "kube-apiserver" => misconfigured_api_server(&flags, files),
        _ => misconfigured_client(&flags, files),
    }
}

fn misconfigured_etcd(flags: &Flags<'_>) -> Option<Program> {
    let urls = flags.get("listen-client-urls").unwrap_or("http://localhost:2379");
    let line = format!(r#"{{"level":"info","msg":"serving client traffic","urls":"{urls}"}}"#);
    (!urls.split(',').any(is_etcd)).then(|| idles(line))
}

fn misconfigured_api_server(flags: &Flags<'_>, files: &Files<'_>) -> Option<Program> {
    let mut modes = flags.get("authorization-mode").unwrap_or("AlwaysAllow").split(',');
    if let Some(mode) = modes.find(|mode| !AUTHORIZERS.contains(mode)) {
        let error = format!("authorization-mode {mode:?} is not a valid mode");
        return Some(command_failed(files.now, &error));
    }

    let Some(servers) = flags.get("etcd-servers") else {
        return Some(command_failed(files.now, "--etcd-servers must be specified"));
    };
    let authority = flags.read("etcd-cafile", files);
    let certificate = flags.read("etcd-certfile", files);
    let key = flags.read("etcd-keyfile", files);
    let client = certificate.as_deref().zip(key.as_deref());
    if let Some(error) = etcd_error(servers, authority.as_deref(), client) {
        let warning = klog('W', files.now, "logging.go:55", &error);
        let message =
            "Error creating leases: error creating storage factory: context deadline exceeded";
        let fatal = klog('F', files.now + Duration::secs(20), "instance.go:232", message);
        return Some(exits(20, format!("{warning}\n{fatal}\n"), 1));
    }

    let port = flags.get("secure-port").filter(|port| *port != "6443")?;
    let line = format!("Serving securely on [::]:{port}");
    Some(idles(klog('I', files.now, "secure_serving.go:211", &line)))
}

/// Checks a component that reaches the API server through a kubeconfig.
fn misconfigured_client(flags: &Flags<'_>, files: &Files<'_>) -> Option<Program> {
    let kubeconfig = flags.read("kubeconfig", files).unwrap_or_default();
    let Some(server) = server_of(&kubeconfig) else {
        let error = "invalid configuration: no configuration has been provided";
        return flags.get("config").is_none().then(|| command_failed(files.now, error));
    };

    let error = unreachable(&server.replace("127.0.0.1", "172.18.0.2"))?;
    let line = format!("\"Error retrieving lease lock\" err=\"Get {server}: {error}\"");
    Some(idles(klog('E', files.now, "leaderelection.go:452", &line)))
}

/// Returns a program that logs a component's startup error and exits.
fn command_failed(now: Instant, error: &str) -> Program {
    let line = klog('E', now, "run.go:72", &format!("\"command failed\" err={error:?}\n"));
    exits(0, line, 1)
}

fn clean(path: &str) -> String {
    shell::files::join("/", path)
}

/// Returns whether a URL is the one at which etcd serves its clients on the control plane node.
pub fn is_etcd(url: &str) -> bool {
    let address = url.strip_prefix("https://").unwrap_or(url).trim_end_matches('/');
    let hosts = ["127.0.0.1", "localhost", "[::1]", "0.0.0.0", "172.18.0.2", "control-plane"];
    address.strip_suffix(":2379").is_some_and(|host| hosts.contains(&host))
}

/// Returns the gRPC error of a client that can't connect to etcd with these URLs and PEM files.
pub fn etcd_error(urls: &str, ca: Option<&str>, client: Option<(&str, &str)>) -> Option<String> {
    let address = urls.split(',').next().unwrap_or_default();
    let address = base::url::split_scheme(address).1;
    let why = match urls.split(',').any(is_etcd) {
        true => format!("authentication handshake failed: {}", etcd_handshake(ca, client).err()?),
        false => format!("Error while dialing: dial tcp {address}: connect: connection refused"),
    };
    Some(format!(
        "grpc: addrConn.createTransport failed to connect to {{Addr: \"{address}\"}}. \
         Err: connection error: desc = \"transport: {why}\""
    ))
}

/// Returns a program that prints `text` and exits after a number of seconds.
fn exits(seconds: i64, text: String, code: i32) -> Program {
    let takes = Duration::secs(seconds) + Duration::millis(300);
    Program::Task { takes, prints: text.into(), code }
}

/// Returns a program that logs a line and keeps running without doing its job.
fn idles(line: String) -> Program {
    let server = Server { greeting: vec![line.into()], ..Server::new(&[], DefaultResponse::Fine) };
    Program::Server(Arc::new(server))
}
