//! Heuristics for unknown application programs, which assume that the manifest is correct.
//!
//! An init container or Job succeeds after a short time. A server listens on the declared or probed
//! ports, logs one line, and periodically calls the Services named in its environment variables.

use std::sync::Arc;

use base::{Duration, Str};
use network::Protocol;

use super::context::{Act, ImageContext, ProcessEnv, ends};
use super::language;
use crate::program::{Program, quote};
use crate::server::{Answer, DefaultResponse, Row, Server, Term};
use crate::shell::compile;
use crate::shell::vm::Env;

/// The internal command with which a script starts the container's server. The real command line
/// follows it.
pub const SERVER: &str = "own-server";

/// Simulates an unknown program.
pub fn act(
    image_context: &ImageContext,
    words: &[String],
    last: bool,
    process_env: &ProcessEnv<'_>,
) -> Act {
    let asks = |word: &String| matches!(word.as_str(), "--version" | "-v" | "--help" | "version");
    if !last || words.len() == 2 && asks(&words[1]) {
        return ends(20, "", 0);
    }
    if image_context.runs_to_completion {
        let text = language::prints(image_context, words, process_env);
        let done = || format!("{}: done\n", image_context.name);
        return ends(1_500, text.unwrap_or_else(done), 0);
    }
    Act::Serves(Box::new(server(image_context, words, process_env)))
}

/// Builds the server for a long-running container.
pub fn server(
    image_context: &ImageContext,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> Server {
    let mut server = Server::new(&[], DefaultResponse::Fine);
    server.ports.clone_from(&image_context.ports);
    let source = language::source(image_context, words, process_env);
    if server.ports.is_empty() {
        let option = words.iter().find_map(|word| word.strip_prefix("--port="));
        let named = option.or(process_env.env.get("PORT").map(Str::as_str));
        let port = named.and_then(|port| port.parse().ok());
        let port = port.or_else(|| language::port(source.as_ref()?));
        server.ports.extend(port.map(|port| (port, Protocol::Tcp)));
    }
    server.any_port = server.ports.is_empty() && image_context.alone;
    if let Some(text) = source.as_ref().and_then(|source| language::answer(source)) {
        let answer = Answer::Text(200, text.into());
        server.rows = Arc::new([Row { path: base::lit!("*"), after: Duration::ZERO, answer }]);
    }
    server.starts_in = Duration::millis(200);
    server.term = Term::Ends(0, Duration::millis(100));
    server.greeting.push(greeting(image_context, &server.ports));
    if image_context.is_operator_image {
        let text = "this cluster is simulated: the operator runs, but does not reconcile its custom resources";
        server.greeting.push(text.into());
    }
    server
}

/// Returns the generic startup log line of an unknown server.
pub fn greeting(image_context: &ImageContext, ports: &[(u16, Protocol)]) -> Str {
    match ports.first() {
        Some((port, _)) => format!("{} is ready on port {port}", image_context.name).into(),
        None => format!("{} is ready", image_context.name).into(),
    }
}

/// Wraps a server in a script that periodically calls the Services named in its environment, if
/// there are any.
pub fn with_calls(server: Server, words: &[String], env: &Env) -> Program {
    let calls = calls(env);
    if calls.is_empty() {
        return Program::Server(Arc::new(server));
    }
    let words: Vec<String> = words.iter().map(|word| quote(word)).collect();
    let text = format!(
        "trap 'exit 0' TERM\n{SERVER} {} &\nwhile true; do sleep 30\n{}done >/dev/null 2>&1 &\nwait\n",
        words.join(" "),
        calls.concat()
    );
    match compile(&text) {
        Ok(script) => Program::Script(script, Vec::new()),
        Err(_) => Program::Server(Arc::new(server)),
    }
}

/// Default ports, by keyword in the URL or variable name.
const PORTS: &[(&str, u16)] = &[
    ("https", 443),
    ("http", 80),
    ("postgres", 5432),
    ("pg", 5432),
    ("mysql", 3306),
    ("mariadb", 3306),
    ("redis", 6379),
    ("mongo", 27017),
    ("amqp", 5672),
    ("rabbit", 5672),
    ("nats", 4222),
    ("kafka", 9092),
    ("memcache", 11211),
];
/// The maximum number of Services that a program calls.
const CALLS_MAX: usize = 8;

/// Returns shell commands that call the Services named in environment variables.
fn calls(env: &Env) -> Vec<String> {
    let mut all = Vec::new();
    for (name, value) in env {
        let names_host = ["HOST", "ADDR", "ADDRESS", "SERVER", "URL", "URI", "ENDPOINT"];
        let (scheme, rest) = value.split_once("://").unwrap_or(("", value));
        let authority = rest.split('/').next().unwrap_or_default();
        let authority = authority.rsplit('@').next().unwrap_or_default();
        let (host, port) = authority.split_once(':').unwrap_or((authority, ""));
        let is_address =
            !scheme.is_empty() || !port.is_empty() || names_host.iter().any(|e| name.ends_with(e));
        if !is_address || !service(host) {
            continue;
        }
        let words = format!("{scheme} {name} {host}").to_lowercase();
        let usual = PORTS.iter().find(|(word, _)| words.contains(word)).map(|(_, port)| *port);
        let companion =
            name.strip_suffix("HOST").and_then(|start| env.get(format!("{start}PORT").as_str()));
        let port = port.parse().ok().or_else(|| companion?.parse().ok()).or(usual);
        let Some(port) = port.filter(|port| *port >= 80) else { continue };
        all.push(match scheme {
            "http" | "https" => format!("fetch {host}:{port}/\n"),
            _ => format!("reach {host} {port}\n"),
        });
    }
    base::sort::naturally(&mut all);
    all.dedup();
    all.truncate(CALLS_MAX);
    all
}

/// Returns whether a host could be a Service: a single label or a `.svc` name.
fn service(host: &str) -> bool {
    let sound =
        host.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c));
    let near = !host.contains('.') || host.contains(".svc");
    sound && near && host.starts_with(|c: char| c.is_ascii_lowercase()) && host != "localhost"
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(env: &[(&str, &str)], want: &str) {
        let env = env.iter().map(|(name, value)| (Str::from(*name), Str::from(*value))).collect();
        assert_eq!(calls(&env).concat(), want);
    }

    #[test]
    fn addresses_of_services_are_called() {
        check(&[("CATALOG", "http://catalog:8080/v1")], "fetch catalog:8080/\n");
        check(&[("DATABASE_URL", "postgres://me:secret@db/shop")], "reach db 5432\n");
        check(&[("CARTS_SERVICE_ADDR", "carts:7070")], "reach carts 7070\n");
        check(&[("DB_HOST", "store"), ("DB_PORT", "3307")], "reach store 3307\n");
        check(
            &[("CART_ADDR", "cart.shop.svc.cluster.local:7070")],
            "reach cart.shop.svc.cluster.local 7070\n",
        );
    }

    #[test]
    fn other_values_are_left_alone() {
        check(&[("SHOP_SERVICE_HOST", "10.96.0.7"), ("SHOP_PORT", "tcp://10.96.0.7:80")], "");
        check(&[("API", "https://api.example.com"), ("MODE", "fast"), ("LEVEL", "info:7")], "");
        check(&[("GREETING", "hello"), ("SELF_HOST", "localhost")], "");
    }
}
