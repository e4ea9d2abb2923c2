//! Parses server configuration: the parts of `nginx.conf`, `redis.conf` and `my.cnf` that tutorials
//! use, and the variables of agnhost's `porter`.
//!
//! Known deviations:
//! - For nginx, only `server` (`listen`, `root`) and `location` (`return`, `proxy_pass`, `root`)
//!   blocks are read. Locations are matched literally, exact matches first, and `server_name` is
//!   ignored.

use std::sync::Arc;

use base::{Duration, Str};
use network::Protocol;

use super::behavior::Line;
use crate::server::{Answer, DefaultResponse, Row, Server};

/// Applies configuration files and flags in the given format to a server.
pub fn read(server: &mut Server, format: &str, line: &Line<'_>) {
    match format {
        "nginx" => nginx(server, line),
        "redis" => redis(server, line),
        "mysql" => mysql(server, line),
        "porter" => porter(server, line),
        _ => {}
    }
}

/// Applies `SERVE_PORT_80=text` variables, each of which defines a port and its response.
fn porter(server: &mut Server, line: &Line<'_>) {
    let json = line.words.iter().any(|word| word == "--json-response");
    let (mut ports, mut rows) = (Vec::new(), Vec::new());
    for (name, value) in line.process_env.env {
        let port = ["SERVE_PORT_", "SERVE_TLS_PORT_"].iter().find_map(|p| name.strip_prefix(p));
        let Some(port) = port.and_then(|port| port.parse::<u16>().ok()) else { continue };
        let text = match json {
            true => format!(r#"{{"Method":"{{{{method}}}}","Body":"{value}"}}"#).into(),
            false => value.clone(),
        };
        ports.push((port, Protocol::Tcp));
        let (path, answer) = (format!(":{port}/*").into(), Answer::Text(200, text));
        rows.push(Row { path, after: Duration::ZERO, answer });
    }
    (server.ports, server.rows) = (ports, rows.into());
}

/// Applies MySQL replication settings from `conf.d` and the command line.
fn mysql(server: &mut Server, line: &Line<'_>) {
    let Some(store) = &mut server.store else { return };
    let (files, folder) = (line.process_env.files, "/etc/mysql/conf.d");
    let names = files.list(folder).into_iter().filter(|name| name.ends_with(".cnf"));
    let texts: Vec<Str> =
        names.filter_map(|name| files.read(&format!("{folder}/{name}"))).collect();
    let options = line.words.iter().filter_map(|word| word.strip_prefix("--"));
    for setting in texts.iter().flat_map(|text| text.lines()).chain(options) {
        let (name, value) = setting.split_once('=').unwrap_or((setting, "on"));
        let name = name.trim().replace('_', "-");
        if matches!(name.as_str(), "server-id" | "read-only" | "super-read-only") {
            Arc::make_mut(store).set.push(format!("{name} {}", value.to_lowercase()).into());
        }
    }
}

/// Applies the Redis configuration file and `--name value` flags.
fn redis(server: &mut Server, line: &Line<'_>) {
    let Some(store) = &mut server.store else { return };
    let store = Arc::make_mut(store);
    let file = line.words.get(1).filter(|word| !word.starts_with('-'));
    let text = file.and_then(|path| line.process_env.files.read(path)).unwrap_or_default();
    let kept =
        text.lines().map(str::trim).filter(|line| !line.starts_with('#') && line.contains(' '));
    store.set.extend(kept.map(Str::from));
    let rest = line.words.join(" ");
    store.set.extend(rest.split(" --").skip(1).map(Str::from));
    let last = |name: &str| {
        let pairs = store.set.iter().rev().filter_map(|line| line.split_once(' '));
        pairs
            .filter(|(setting_name, _)| *setting_name == name)
            .map(|(_, value)| value.trim())
            .next()
    };
    if let Some(port) = last("port").and_then(|port| port.parse().ok()) {
        server.ports = vec![(port, Protocol::Tcp)];
    }
    if let Some(folder) = last("dir").filter(|dir| dir.starts_with('/')) {
        store.folder = folder.trim_end_matches('/').into();
    }
}

/// Applies the directives of a mounted nginx configuration.
fn nginx(server: &mut Server, line: &Line<'_>) {
    let files = line.process_env.files;
    let folder = "/etc/nginx/conf.d";
    let config_path = line.option("-c").unwrap_or("/etc/nginx/nginx.conf");
    let mut text = files.read(config_path).unwrap_or_default().to_string();
    if text.is_empty() || text.contains("conf.d/") {
        let names = files.list(folder);
        for name in names.iter().filter(|name| name.ends_with(".conf")) {
            text += &files.read(&format!("{folder}/{name}")).unwrap_or_default();
        }
    }
    let (mut ports, mut rows, mut place) = (Vec::new(), Vec::new(), None::<String>);
    let mut here = Vec::new();
    for words in directives(&text) {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match words[..] {
            ["server", "{"] => here.clear(),
            ["listen", at, ..] => {
                let port = at.rsplit(':').next().and_then(|port| port.parse::<u16>().ok());
                here.extend(port.filter(|_| !at.starts_with('[')));
                ports.extend(&here);
            }
            ["location", "=", path, "{"] => place = Some(path.into()),
            ["location", "^~", path, "{"] | ["location", path, "{"] => {
                place = Some(format!("{path}*"))
            }
            ["}"] => place = None,
            ["return", status, ref rest @ ..] => {
                let status = status.parse().unwrap_or(200);
                let text = rest.join(" ").replace("\\n", "\n");
                let text =
                    text.replace("$hostname", "{{host}}").replace("$request_uri", "{{path}}");
                rows.push((here.clone(), place.clone(), Answer::Text(status, text.into())));
            }
            ["proxy_pass", url] => {
                let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
                let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
                let (host, port) = authority.rsplit_once(':').unwrap_or((authority, "80"));
                let path = if path == "/" { "" } else { path };
                let answer = Answer::Pass(host.into(), port.parse().unwrap_or(80), path.into());
                rows.push((here.clone(), place.clone(), answer));
            }
            ["root", path] => {
                if let DefaultResponse::Files(root, ..) = &mut server.says {
                    *root = path.trim_end_matches('/').into();
                }
            }
            _ => {}
        }
    }
    if !ports.is_empty() {
        base::sort::naturally(&mut ports);
        ports.dedup();
        server.ports = ports.into_iter().map(|port| (port, Protocol::Tcp)).collect();
    }
    if !rows.is_empty() {
        server.rows = ordered(rows, server.ports.len() > 1);
    }
}

/// Sorts routes into match order: exact paths first, then the longest prefix. With several ports, a
/// route matches only the ports of its own `server` block.
fn ordered(places: Vec<(Vec<u16>, Option<String>, Answer)>, several: bool) -> Arc<[Row]> {
    let mut rows = Vec::new();
    for (ports, path, answer) in places {
        let path = path.unwrap_or_else(|| "/*".into());
        let row = |path: String| (path, answer.clone());
        match several && !ports.is_empty() {
            true => rows.extend(ports.iter().map(|port| row(format!(":{port}{path}")))),
            false => rows.push(row(path)),
        }
    }
    base::sort::by_key(&mut rows, |(path, _)| (path.ends_with('*'), usize::MAX - path.len()));
    let row =
        |(path, answer): (String, _)| Row { path: path.into(), after: Duration::ZERO, answer };
    rows.into_iter().map(row).collect()
}

/// Splits an nginx configuration into directives. A block header ends with `{`, and `}` is a
/// directive of its own.
fn directives(text: &str) -> Vec<Vec<String>> {
    let (mut all, mut words, mut word, mut quote) = (Vec::new(), Vec::new(), String::new(), None);
    let mut comment = false;
    for c in text.chars() {
        match (quote, c) {
            _ if comment => comment = c != '\n',
            (Some(open), _) if open == c => quote = None,
            (Some(_), _) => word.push(c),
            (None, '\'' | '"') => quote = Some(c),
            (None, '#') if word.is_empty() => comment = true,
            (None, ';' | '{' | '}') => {
                words.extend((!word.is_empty()).then(|| std::mem::take(&mut word)));
                words.extend((c != ';').then(|| c.to_string()));
                all.push(std::mem::take(&mut words));
            }
            (None, c) if c.is_whitespace() => {
                words.extend((!word.is_empty()).then(|| std::mem::take(&mut word)));
            }
            (None, c) => word.push(c),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directives_are_split_at_delimiters() {
        let text = "server { # mine\n listen 8080;\n location / { return 200 'a; b\\n'; } }";
        let all: Vec<String> = directives(text).iter().map(|words| words.join(" ")).collect();
        assert_eq!(
            all,
            ["server {", "listen 8080", "location / {", "return 200 a; b\\n", "}", "}"]
        );
    }
}
