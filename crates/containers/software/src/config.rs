//! Applies a server's configuration. Larger formats have a module each. This one reads the parts of
//! `redis.conf` and `my.cnf` that tutorials use.

mod agnhost;
mod coredns;
mod haproxy;
mod mongod;
pub(crate) mod nginx;

use std::sync::Arc;

use base::Str;
use network::Protocol;

use crate::assumption::Assumption;
use crate::invocation::Line;
use crate::server::Server;

const TRAEFIK_ASSUMPTION: &str = "The simulator doesn't run Traefik's routing, so Traefik responds with 404 to requests for \
    any Ingress or IngressRoute.";
const TRAEFIK_ADVICE: &str = "To route Ingresses, use the ingress add-on.";
/// The settings that the simulated Redis reads for each command, or that match its fixed behavior.
const REDIS_SIMULATED: [&str; 7] = [
    "requirepass",
    "replicaof",
    "slaveof",
    "replica-read-only",
    "appendonly yes",
    "daemonize no",
    "protected-mode no",
];

/// Applies configuration files and flags in the given format to a server. Returns the error that
/// the server exits with.
pub fn read(server: &mut Server, format: &str, line: &Line<'_>) -> Result<(), String> {
    match format {
        "nginx" => return nginx::configure(server, line),
        "redis" => redis(server, line),
        "mysql" => mysql(server, line),
        "coredns" => coredns::configure(server, line),
        "mongod" => mongod::configure(server, line),
        "haproxy" => haproxy::configure(server, line),
        "traefik" => {
            line.process_env.assume(Assumption::with_advice(TRAEFIK_ASSUMPTION, TRAEFIK_ADVICE))
        }
        "agnhost" => return agnhost::configure(server, line),
        "porter" => agnhost::porter(server, line),
        _ => {}
    }
    Ok(())
}

/// Returns whether [`read`] takes the ports from configuration in this format.
pub fn sets_ports(format: &str) -> bool {
    !matches!(format, "" | "mysql" | "haproxy" | "traefik")
}

/// Applies MySQL replication settings from `conf.d` and the command line.
fn mysql(server: &mut Server, line: &Line<'_>) {
    let Some(store) = &mut server.store else { return };
    let (process_env, folder) = (line.process_env, "/etc/mysql/conf.d");
    let names = process_env.files.list(folder).into_iter().filter(|name| name.ends_with(".cnf"));
    let texts: Vec<Str> =
        names.filter_map(|name| process_env.config_file(&format!("{folder}/{name}"))).collect();
    let options = line.words.iter().filter_map(|word| word.strip_prefix("--"));
    for setting in texts.iter().flat_map(|text| text.lines()).chain(options) {
        let (name, value) = setting.split_once('=').unwrap_or((setting, "on"));
        let name = name.trim().replace('_', "-");
        let flag = format!("--{name}");
        match name.as_str() {
            "bind-address" => {
                let is_loopback = line.binds_loopback(&name, value.trim());
                if is_loopback {
                    server.loopback = server.ports.iter().map(|(port, _)| *port).collect();
                }
            }
            "server-id" | "read-only" | "super-read-only" => {
                Arc::make_mut(store).set.push(format!("{name} {}", value.to_lowercase()).into());
            }
            // The server's description reads some flags, but not the same settings in a file.
            _ if process_env.inputs.is_read(&flag) && line.option(&flag).is_some() => {}
            _ if name.starts_with(char::is_alphabetic) => process_env.inputs.skip(name),
            _ => {}
        }
    }
    process_env.inputs.note_read("--*");
}

/// Applies the Redis configuration file and `--name value` flags.
fn redis(server: &mut Server, line: &Line<'_>) {
    let Some(store) = &mut server.store else { return };
    let store = Arc::make_mut(store);
    let file = line.words.get(1).filter(|word| !word.starts_with('-'));
    let text = file.and_then(|path| line.required_file(path)).unwrap_or_default();
    let kept =
        text.lines().map(str::trim).filter(|line| !line.starts_with('#') && line.contains(' '));
    store.set.extend(kept.map(Str::from));
    let rest = line.words.join(" ");
    store.set.extend(rest.split(" --").skip(1).map(Str::from));
    let last = |name: &str| {
        line.process_env.inputs.note_read(name);
        let pairs = store.set.iter().rev().filter_map(|line| line.split_once(' '));
        pairs
            .filter(|(setting_name, _)| *setting_name == name)
            .map(|(_, value)| value.trim())
            .next()
    };
    if let Some(port) = last("port").and_then(|port| port.parse().ok()) {
        server.ports = vec![(port, Protocol::Tcp)];
    }
    if last("bind").is_some_and(|addresses| line.binds_loopback("bind", addresses)) {
        server.loopback = server.ports.iter().map(|(port, _)| *port).collect();
    }
    if let Some(folder) = last("dir").filter(|dir| dir.starts_with('/')) {
        store.folder = folder.trim_end_matches('/').into();
    }

    let inputs = &line.process_env.inputs;
    inputs.note_read("--*");
    for (name, value) in store.set.iter().filter_map(|setting| setting.split_once(' ')) {
        let is_simulated = REDIS_SIMULATED.iter().any(|known| match known.split_once(' ') {
            Some(setting) => setting == (name, value.trim()),
            None => *known == name,
        });
        if !is_simulated && !inputs.is_read(name) {
            inputs.skip(name);
        }
    }
}
