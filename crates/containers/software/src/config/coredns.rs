//! Starts CoreDNS from its Corefile, or makes it exit as the real one does.

use base::{Duration, Str};
use network::corefile::Corefile;
use network::{Protocol, ResolvConf};

use crate::invocation::Line;
use crate::server::Server;

/// The time until CoreDNS exits with an error.
const FAILS_IN: Duration = Duration::millis(100);
/// The file with the upstream servers, which a Pod with `dnsPolicy: Default` gets from its node.
const RESOLV_CONF: &str = "/etc/resolv.conf";

/// Applies the file that `-conf` names. Cluster DNS answers the queries.
pub(super) fn configure(server: &mut Server, line: &Line<'_>) {
    let Some(path) = line.option("-conf") else { return };
    match load(path, line) {
        Ok(corefile) => {
            // This plugin reads the file again whenever it changes.
            if corefile.has("reload") {
                line.process_env.take_loaded_files();
            }

            server.ports.retain(|(port, _)| *port != 53);
            for block in corefile.servers.iter().rev() {
                for port in [(block.port, Protocol::Udp), (block.port, Protocol::Tcp)] {
                    if !server.ports.contains(&port) {
                        server.ports.insert(0, port);
                    }
                }
                server.greeting.insert(0, format!("{}:{}", block.zone, block.port).into());
            }
        }
        Err(why) => {
            server.ports.clear();
            server.greeting = vec![Str::from(why)];
            server.ends = Some((FAILS_IN, 1));
        }
    }
}

fn load(path: &str, line: &Line<'_>) -> Result<Corefile, String> {
    let missing = || {
        line.process_env.fail_on_file(path);
        format!("loading Caddyfile via flag: open {path}: no such file or directory")
    };
    let mut text = line.process_env.config_file(path).ok_or_else(missing)?.to_string();

    let resolver = ResolvConf::parse(&line.process_env.files.read(RESOLV_CONF).unwrap_or_default());
    let upstreams: Vec<String> = resolver.servers.iter().map(ToString::to_string).collect();
    if !upstreams.is_empty() {
        text = text.replace(RESOLV_CONF, &upstreams.join(" "));
    }

    let corefile = Corefile::parse(path, &text)?;
    match corefile.forwarding_loop() {
        None => Ok(corefile),
        Some(block) => Err(format!(
            "[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :{}) detected for zone \"{}\", see \
             https://coredns.io/plugins/loop#troubleshooting.",
            block.port, block.zone
        )),
    }
}
