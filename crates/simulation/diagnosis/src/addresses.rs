//! Finds network addresses in environment values, command lines and configuration files.
//!
//! A word that equals a Service's name proves little: `POSTGRES_USER=postgres` is no call. So each
//! address records how strongly its context says that it is one.

use api::object::Key;
use base::Str;

/// Words in a setting's name that suggest a host, as in `DB_HOST` or `--upstream`.
const HOST_WORDS: [&str; 24] = [
    "host",
    "hosts",
    "hostname",
    "addr",
    "address",
    "addresses",
    "url",
    "urls",
    "uri",
    "server",
    "servers",
    "service",
    "svc",
    "endpoint",
    "endpoints",
    "broker",
    "brokers",
    "upstream",
    "backend",
    "target",
    "master",
    "seeds",
    "dsn",
    "connect",
];
/// Last words of a setting's name that rule out a host to call, as in `OTEL_SERVICE_NAME`.
const OTHER_WORDS: [&str; 15] = [
    "name",
    "user",
    "username",
    "password",
    "type",
    "id",
    "account",
    "namespace",
    "image",
    "mode",
    "driver",
    "database",
    "db",
    "label",
    "version",
];
/// Words in a setting's name that mark the workload's own address, or a list of permitted ones.
const NOT_CALLED_WORDS: [&str; 8] =
    ["listen", "bind", "advertise", "advertised", "allowed", "cors", "origins", "no"];
/// Programs whose arguments name a host.
const CLIENTS: [&str; 10] =
    ["curl", "wget", "nc", "ncat", "telnet", "ping", "nslookup", "dig", "grpcurl", "ab"];
/// The most bytes of one value that are searched.
const TEXT_MAX: usize = 64 * 1024;

/// A possible address of a Service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// The hostname.
    pub host: Str,
    /// The port, if the text gives one or its scheme implies one.
    pub port: Option<u16>,
    /// How sure it is that this is an address.
    pub evidence: Evidence,
    /// The variable, ConfigMap or field that holds the address.
    pub source: Str,
    /// How it reaches a container, if it comes from a ConfigMap or Secret.
    pub setting: Option<Setting>,
}

/// An environment variable or mounted file that has an address from a ConfigMap or Secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The name of the container.
    pub container: Str,
    /// The name of the environment variable, or the path of the file.
    pub name: Str,
    /// Whether the ConfigMap or Secret no longer has the address.
    pub is_outdated: bool,
}

/// How strongly the context says that a word is an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// `name:number`, which could also be an image. Counts if the Service has that port.
    Port,
    /// Counts if the Service exists.
    Likely,
    /// An address even if the Service doesn't exist.
    Certain,
}

/// Appends the addresses in `text`, which is the value of the setting `name`.
pub fn find(name: &str, text: &str, source: &Str, found: &mut Vec<Address>) {
    let name_words = words_of(name);
    if name_words.iter().any(|word| NOT_CALLED_WORDS.contains(&word.as_str())) {
        return;
    }
    let is_value = !text.trim().contains(['\n', '=']) && !text.trim().contains(' ');
    let is_host_setting = suggests_host(name) && (is_value || text.contains(", "));
    let text = &text[..text.floor_char_boundary(TEXT_MAX)];
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    for command in lines.flat_map(|line| line.split([';', '|', '&'])) {
        let separates = |c: char| c.is_whitespace() || "\"'`=,[]<>".contains(c);
        let (mut previous, mut in_client) = ("", false);
        for word in command.split(separates).filter(|word| !word.is_empty() && *word != ":") {
            let is_key = previous.starts_with('-')
                || previous.ends_with(':')
                || command.contains(&format!("{previous}="));
            let after_host_key = previous == "-h" || is_key && suggests_host(previous);
            let is_expected = is_host_setting || after_host_key;
            if let Some((host, port, evidence)) = parse(word, is_expected, in_client) {
                let source = source.clone();
                found.push(Address { host: host.into(), port, evidence, source, setting: None });
            }
            in_client |= CLIENTS.contains(&word.rsplit(['/', '(']).next().unwrap_or(word));
            previous = word;
        }
    }
}

/// Splits a name such as `DB_HOST`, `--db-host` or `dbHost` into lowercase words.
fn words_of(name: &str) -> Vec<String> {
    let (mut spaced, mut after_lowercase) = (String::new(), false);
    for c in name.chars() {
        if c.is_ascii_uppercase() && after_lowercase {
            spaced.push(' ');
        }
        after_lowercase = c.is_ascii_lowercase();
        spaced.push(if c.is_ascii_alphabetic() { c.to_ascii_lowercase() } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

fn suggests_host(name: &str) -> bool {
    let words = words_of(name);
    let is_host = |word: &String| HOST_WORDS.contains(&word.as_str()) || word.ends_with("host");
    words.iter().any(is_host)
        && !words.iter().any(|word| NOT_CALLED_WORDS.contains(&word.as_str()))
        && words.last().is_some_and(|last| !OTHER_WORDS.contains(&last.as_str()))
}

/// Parses one word as a URL, `host:port` or host. `is_expected` says that a host is due here, and
/// `in_client` that the word is an argument of a network client.
fn parse(word: &str, is_expected: bool, in_client: bool) -> Option<(&str, Option<u16>, Evidence)> {
    let (scheme, rest) = word.split_once("://").unwrap_or(("", word));
    if matches!(scheme, "file" | "unix" | "s3" | "gs" | "sqlite") {
        return None;
    }
    // gRPC targets have an empty authority: `dns:///cart:7070`.
    let rest = if scheme == "dns" { rest.trim_start_matches('/') } else { rest };
    let authority = base::Url::parse(rest).address;
    // The MySQL driver for Go writes `user@tcp(db:3306)/name`.
    let wrapped = authority.strip_prefix("tcp(");
    let authority = wrapped.unwrap_or(authority).trim_end_matches([')', '}']);
    let (host, port) = match authority.split_once(':') {
        Some((host, port)) if port.starts_with('$') => (host, None),
        Some((host, port)) => (host, Some(port.parse::<u16>().ok().filter(|port| *port > 0)?)),
        None => (authority, None),
    };
    let host = host.trim_end_matches('.');
    let is_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    if !host.starts_with(|c: char| c.is_ascii_lowercase())
        || !host.chars().all(is_name)
        || host == "localhost"
    {
        return None;
    }
    let is_url = !scheme.is_empty() || wrapped.is_some();
    let evidence = match port {
        _ if is_url || host.split('.').any(|label| label == "svc") => Evidence::Certain,
        Some(_) if is_expected || in_client => Evidence::Certain,
        Some(_) => Evidence::Port,
        None if is_expected || in_client => Evidence::Likely,
        None => return None,
    };
    let default_port = match scheme {
        "http" | "ws" if !authority.contains(':') => Some(80),
        "https" | "wss" if !authority.contains(':') => Some(443),
        _ => None,
    };
    Some((host, port.or(default_port), evidence))
}

/// Returns the Services that a hostname could name for a Pod in `namespace`, in the order of the
/// DNS search path. The flag says that the hostname can't name anything else.
pub fn candidates(host: &str, namespace: &Str) -> (Vec<Key>, bool) {
    let labels: Vec<&str> = host.trim_end_matches('.').split('.').collect();
    let local = |name: &str| Key::new(namespace.clone(), name);
    match labels[..] {
        [name] => (vec![local(name)], true),
        [.., name, space, "svc"] | [.., name, space, "svc", "cluster", "local"] => {
            (vec![Key::new(space, name)], true)
        }
        // Either `pod.service` or `service.namespace`. Only a StatefulSet's Pod is likely here.
        [first, second] if first.ends_with(|c: char| c.is_ascii_digit()) => {
            (vec![local(second), Key::new(second, first)], false)
        }
        [name, space] | [_, name, space] => (vec![Key::new(space, name)], false),
        _ => (Vec::new(), false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the addresses in a setting. `!` marks a certain one, and `?` one that needs its port.
    fn check(name: &str, text: &str, want: &str) {
        let mut found = Vec::new();
        find(name, text, &Str::new(), &mut found);
        let show = |address: &Address| {
            let port = address.port.map(|port| format!(":{port}")).unwrap_or_default();
            format!("{}{port}{}", address.host, ["?", "", "!"][address.evidence as usize])
        };
        assert_eq!(found.iter().map(show).collect::<Vec<_>>().join(" "), want, "{name}={text}");
    }

    #[test]
    fn finds_hosts_in_settings_that_name_one() {
        check("DB_HOST", "db", "db");
        check("PGHOST", "db", "db");
        check("redisHost", "cache", "cache");
        check("CART_ADDR", "cart:7070", "cart:7070!");
        check("KAFKA_BROKERS", "k-0.k:9092,k-1.k:9092", "k-0.k:9092! k-1.k:9092!");
        check("TRACING", "zipkin.ops.svc.cluster.local", "zipkin.ops.svc.cluster.local!");
        check("MONGO", "users:27017", "users:27017?");
    }
    #[test]
    fn finds_hosts_in_urls_and_connection_strings() {
        check("A", "http://api/v1?x=1", "api:80!");
        check("A", "postgres://app:s3cret@db:5432/shop", "db:5432!");
        check("A", "jdbc:mysql://db/shop", "db!");
        check("A", "app:pw@tcp(db:3306)/shop", "db:3306!");
        check("A", "dns:///cart:7070", "cart:7070!");
        check("A", "Server=db;User Id=postgres;Database=shop", "db");
        check("A", "host=db port=5432 user=postgres", "db");
        check("A", "http://api:$(PORT)/", "api!");
    }
    #[test]
    fn finds_hosts_in_commands() {
        check("", "until nc -z db 5432; do echo waiting for cache; done", "db");
        check("", "redis-cli -h cache ping", "cache");
        check("", "app --upstream=api:8080 --name web", "api:8080!");
        check("", "while true; do wget -qO- web:8080/x; done", "web:8080!");
    }
    #[test]
    fn ignores_words_that_are_not_addresses() {
        check("POSTGRES_USER", "postgres", "");
        check("OTEL_SERVICE_NAME", "cart", "");
        check("DB_TYPE", "mysql", "");
        check("IMAGE", "nginx:1.27", "");
        check("URL", "http://localhost:8080", "");
        check("URL", "http://10.0.0.1/", "");
        check("URL", "http://${API}/", "");
        check("CORS_ORIGINS", "http://web", "");
        check("NO_PROXY", "db.shop.svc", "");
        check("", "redis-server redis", "");
        check("", "# proxy_pass http://old;", "");
        check("JAVA_OPTS", "-Djava.security.egd=file:/dev/urandom", "");
    }
    #[test]
    fn resolves_names_like_the_search_path() {
        let check = |host: &str, want: &str| {
            let (keys, _) = candidates(host, &"shop".into());
            assert_eq!(keys.iter().map(Key::to_string).collect::<Vec<_>>().join(" "), want);
        };
        check("db", "shop/db");
        check("db.data", "data/db");
        check("db-0.db", "shop/db db/db-0");
        check("db-0.db.data.svc.cluster.local.", "data/db");
        check("a.b.example.com", "");
    }
}
