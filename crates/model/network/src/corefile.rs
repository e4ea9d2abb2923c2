//! Parses a Corefile, the configuration of CoreDNS.
//!
//! The container runtime uses it to decide whether CoreDNS starts, and cluster DNS to answer queries.
//!
//! Known deviations:
//! - Snippets and `import` aren't expanded, and neither are environment variables.
//! - Of all plugins, only `forward` has its arguments validated.
//! - Cluster DNS reports what relies on either as unread inputs.

use core::net::{IpAddr, SocketAddr};

use base::Str;

/// The plugins in the official CoreDNS image, and the `import` directive.
const PLUGINS: &str = "acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug \
    dns64 dnssec dnstap erratic errors etcd file forward geoip grpc grpc_server header health hosts \
    https https3 import k8s_external kubernetes loadbalance local log loop metadata minimal \
    multisocket nomad nsid on pprof prometheus quic ready reload rewrite root route53 secondary sign \
    template timeouts tls trace transfer tsig view whoami";
/// The plugins that are simulated, or that don't change any answer.
const SIMULATED: &str =
    "cache errors forward health hosts kubernetes loadbalance loop prometheus ready reload rewrite";

/// A parsed Corefile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Corefile {
    /// One server block for each zone.
    pub servers: Vec<ServerBlock>,
    /// Whether the file imports server blocks from other files.
    imports: bool,
}

/// The plugins that serve a zone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerBlock {
    /// The zone in lowercase, with a trailing dot.
    pub zone: Str,
    /// The listening port.
    pub port: u16,
    /// The plugins, in file order.
    pub plugins: Vec<Plugin>,
}

/// A plugin's directive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plugin {
    /// The plugin's name.
    pub name: Str,
    /// The rest of the directive's line.
    pub args: Vec<Str>,
    /// The words of each line in the directive's block.
    pub options: Vec<Vec<Str>>,
}

impl Corefile {
    /// Parses the text of the file at `path`. The error is the line that CoreDNS exits with.
    pub fn parse(path: &str, text: &str) -> Result<Corefile, String> {
        let mut servers: Vec<ServerBlock> = Vec::new();
        let (mut keys, mut plugins, mut depth) = (Vec::new(), Vec::<Plugin>::new(), 0_usize);
        let (mut last, mut imports) = (0, false);
        for (line, words, end) in statements(text) {
            last = line;
            let error = |why: String| format!("{path}:{line} - Error during parsing: {why}");
            match (depth, words.split_first()) {
                (_, None) => {}
                (0, Some((name, _))) if *name == "import" => imports = true,
                (0, Some(_)) => keys.extend(words),
                (1, Some((name, _))) if !listed(PLUGINS, name) => {
                    return Err(error(format!("Unknown directive '{name}'")));
                }
                (1, Some((name, args))) => {
                    let (name, args) = (name.clone(), args.to_vec());
                    plugins.push(Plugin { name, args, options: Vec::new() });
                }
                (_, Some(_)) => {
                    if let Some(plugin) = plugins.last_mut() {
                        plugin.options.push(words);
                    }
                }
            }
            match (end, depth) {
                (Some('{'), _) => depth += 1,
                (Some(_), 0) => {
                    return Err(error("Unexpected '}' because no matching opening brace".into()));
                }
                (Some(_), 1) => {
                    add_servers(&mut servers, &keys, &plugins)?;
                    (keys, plugins, depth) = (Vec::new(), Vec::new(), 0);
                }
                (Some(_), _) => depth -= 1,
                (None, _) => {}
            }
        }
        if depth > 0 {
            return Err(format!("{path}:{last} - Error during parsing: Unexpected EOF"));
        }
        add_servers(&mut servers, &keys, &[])?;
        Ok(Corefile { servers, imports })
    }

    /// Returns the server block on port 53 with the longest zone that contains a name.
    pub fn server_for(&self, name: &str) -> Option<&ServerBlock> {
        let serving = self.servers.iter().filter(|it| it.port == 53 && in_zone(name, &it.zone));
        serving.max_by_key(|server| server.zone.len())
    }

    /// Returns whether any server block has the plugin.
    pub fn has(&self, plugin: &str) -> bool {
        self.servers.iter().any(|server| server.all(plugin).next().is_some())
    }

    /// Returns the names of the plugins that have no effect in the simulator.
    pub fn ignored_plugins(&self) -> Vec<Str> {
        let mut names = Vec::from_iter(self.imports.then(|| Str::from("import")));
        for plugin in self.servers.iter().flat_map(|server| &server.plugins) {
            if !listed(SIMULATED, &plugin.name) && !names.contains(&plugin.name) {
                names.push(plugin.name.clone());
            }
        }
        names
    }

    /// Returns a server block whose `loop` plugin finds that it forwards its zone to itself.
    pub fn forwarding_loop(&self) -> Option<&ServerBlock> {
        self.servers.iter().find(|server| {
            let is_self = |at: SocketAddr| at.ip().is_loopback() && at.port() == server.port;
            let mut targets = server.all("forward").flat_map(|it| it.args.iter().skip(1));
            server.all("loop").next().is_some()
                && targets.any(|target| upstream(target).is_some_and(is_self))
        })
    }
}

impl ServerBlock {
    /// Returns the directives of a plugin.
    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Plugin> {
        self.plugins.iter().filter(move |plugin| plugin.name == name)
    }
}

impl Plugin {
    /// Returns the arguments of an option in the directive's block.
    pub fn option(&self, name: &str) -> Option<&[Str]> {
        let mut lines = self.options.iter().filter_map(|words| words.split_first());
        lines.find(|(first, _)| **first == name).map(|(_, args)| args)
    }
}

/// Returns whether a lowercase name with a trailing dot is in a zone, written with or without one.
pub fn in_zone(name: &str, zone: &str) -> bool {
    let zone = zone.trim_end_matches('.').to_ascii_lowercase();
    let below = name.trim_end_matches('.').strip_suffix(&zone);
    zone.is_empty() || below.is_some_and(|below| below.is_empty() || below.ends_with('.'))
}

/// Parses a target of `forward`, such as `tls://9.9.9.9` or `10.0.0.2:5353`. A file has no address.
pub fn upstream(target: &str) -> Option<SocketAddr> {
    let address = base::url::split_scheme(target).1;
    let with_default_port = || address.parse().ok().map(|ip: IpAddr| SocketAddr::new(ip, 53));
    address.parse().ok().or_else(with_default_port)
}

fn listed(list: &str, name: &str) -> bool {
    list.split(' ').any(|known| known == name)
}

/// Adds a server block for each key, such as `.:53` or `dns://corp.test`.
fn add_servers(
    servers: &mut Vec<ServerBlock>,
    keys: &[Str],
    plugins: &[Plugin],
) -> Result<(), String> {
    let targets = plugins.iter().filter(|it| it.name == "forward").flat_map(|it| it.args.get(1..));
    let is_valid = |target: &&Str| target.starts_with(['/', '{']) || upstream(target).is_some();
    if let Some(target) = targets.flatten().find(|target| !is_valid(target)) {
        return Err(format!("plugin/forward: not an IP address or file: \"{target}\""));
    }
    for key in keys.iter().filter(|key| !key.starts_with('(')) {
        let key = key.trim_start_matches("dns://").trim_end_matches(',').to_ascii_lowercase();
        let (zone, port) = key.rsplit_once(':').unwrap_or((&key, ""));
        let zone = Str::from(format!("{}.", zone.trim_end_matches('.')));
        let port = port.parse().unwrap_or(53);
        let has_view = plugins.iter().any(|plugin| plugin.name == "view");
        if servers.iter().any(|known| known.zone == zone && known.port == port) {
            return Err(format!("cannot serve dns://{zone}:{port} - it is already defined"));
        }
        // A view applies only to some clients, so the zone's general block answers instead.
        if !has_view {
            servers.push(ServerBlock { zone, port, plugins: plugins.to_vec() });
        }
    }
    Ok(())
}

/// Splits the text at line ends and braces. Each statement has its line number, its words and the
/// brace that ends it.
fn statements(text: &str) -> Vec<(usize, Vec<Str>, Option<char>)> {
    let mut all = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let (mut words, mut rest) = (Vec::new(), line.trim());
        while !rest.is_empty() && !rest.starts_with('#') {
            let (word, after) = match rest.strip_prefix('"') {
                Some(quoted) => quoted.split_once('"').unwrap_or((quoted, "")),
                None => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
            };
            match word {
                "{" | "}" => all.push((index + 1, std::mem::take(&mut words), word.chars().next())),
                _ => words.push(Str::from(word)),
            }
            rest = after.trim_start();
        }
        all.push((index + 1, words, None));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        let describe = |server: &ServerBlock| {
            let plugins =
                server.plugins.iter().map(|it| format!(" {}/{}", it.name, it.options.len()));
            format!("{}:{}{}", server.zone, server.port, plugins.collect::<String>())
        };
        let got = Corefile::parse("f", text)
            .map(|file| file.servers.iter().map(describe).collect::<Vec<_>>().join("; "));
        assert_eq!(got.unwrap_or_else(|why| why), want);
    }

    #[test]
    fn reads_blocks_zones_and_options() {
        check(". {\n hosts { # mine\n 1.2.3.4 a\n fallthrough\n }\n log\n}", ".:53 hosts/2 log/0");
        check("A.test:54, dns://b.test. { whoami }", "a.test.:54 whoami/0; b.test.:53 whoami/0");
        check("(shared) {\n errors\n}\nimport more/*.server", "");
    }

    #[test]
    fn rejects_what_coredns_rejects() {
        check(
            ". {\n\n proxy . 1.1.1.1\n}",
            "f:3 - Error during parsing: Unknown directive 'proxy'",
        );
        check(". {\n errors", "f:2 - Error during parsing: Unexpected EOF");
        check("}", "f:1 - Error during parsing: Unexpected '}' because no matching opening brace");
        check(
            ". {\n forward . dns.test\n}",
            "plugin/forward: not an IP address or file: \"dns.test\"",
        );
        check(". { log }\n.:53 { log }", "cannot serve dns://.:53 - it is already defined");
    }

    #[test]
    fn a_zone_contains_whole_labels() {
        assert!(in_zone("a.corp.test.", "Corp.test") && in_zone("corp.test.", "corp.test."));
        assert!(in_zone("a.", ".") && !in_zone("mycorp.test.", "corp.test"));
    }
}
