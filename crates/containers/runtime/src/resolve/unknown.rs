//! Heuristics for unknown application programs, which assume that the manifest is correct.
//!
//! An init container or Job succeeds after a short time. A server listens on the declared or probed
//! ports, answers as [`software::stand_in`] describes, and periodically calls the Services named in its environment variables.
//! Each guess is recorded as an assumption, unless the Pod describes the image.

use std::sync::Arc;

use base::words::shell_quote;
use base::{Duration, Str};
use images::address::default_port;
use network::Protocol;
use shell::{Env, compile};
use software::assumption::Assumption;
use software::invocation::{ProcessEnv, ProgramAction, ends_with_note};
use software::loopback;
use software::server::{Answer, DefaultResponse, Row, Server, Term};

use super::context::ImageContext;
use super::description::ANNOTATION;
use super::language;
use crate::program::Program;

/// The internal command with which a script starts the container's server. The real command line
/// follows it.
pub const SERVER: &str = "own-server";

/// The time that a stand-in takes to exit after SIGTERM. Real servers take from milliseconds to the
/// whole grace period. This is long enough to see a Pod terminating.
const SHUTDOWN_SECONDS: i64 = 3;

/// Simulates an unknown program.
pub fn act(
    image_context: &ImageContext,
    words: &[String],
    last: bool,
    process_env: &ProcessEnv<'_>,
) -> ProgramAction {
    let is_query =
        |word: &String| matches!(word.as_str(), "--version" | "-v" | "--help" | "version");
    let ImageContext { container, description, .. } = image_context;
    let only_asks = words.len() == 2 && is_query(&words[1]);
    if !only_asks {
        process_env.skip_program();
    }
    if !last || only_asks {
        process_env.assume(not_run(container, words));
        let note = language::skipped_note(image_context, words, process_env);
        return ends_with_note(20, note.into(), "", 0);
    }

    let listens = description.as_ref().is_some_and(|description| description.listens.is_some());
    let mut action = if image_context.runs_to_completion && !listens {
        let text = language::prints(image_context, words, process_env).unwrap_or_default();
        let note = not_run_notice(image_context, words) + "\n";
        ends_with_note(1_500, note.into(), text, 0)
    } else {
        ProgramAction::Serves(Box::new(server(image_context, words, process_env)))
    };

    match description {
        Some(description) => {
            description.apply(&mut action, &image_context.line(words, process_env))
        }
        None => process_env.assume(assumption(image_context, &action)),
    }
    if let ProgramAction::Serves(server) = &mut action
        && server.greeting.is_empty()
    {
        server.greeting.push(greeting(image_context, words, &server.ports));
    }
    action
}

/// Returns the assumption for a command that succeeds without being run.
pub fn not_run(container: &str, words: &[String]) -> Assumption {
    let program: String = words.first().iter().flat_map(|word| word.chars()).take(80).collect();
    let statement = format!(
        "The simulator doesn't run {program} in container {container}, and assumes that it succeeds and \
         changes nothing."
    );
    let advice = "To see what a failure does, replace it with a command such as false.";
    Assumption::with_advice(statement, advice)
}

/// Returns the assumption that an unknown image has the standard tool that a container starts.
pub fn assumption_of_tool(container: &str, tool: &str) -> String {
    format!(
        "The simulator doesn't know the image of container {container}, and assumes that it has {tool}. \
         A minimal image may not, and its container would fail to start."
    )
}

/// Returns the assumption that an unknown image has the standard tools that a user runs in it.
pub fn assumption_of_exec(container: &str) -> String {
    format!(
        "The simulator doesn't know the image of container {container}, and assumes that it has a shell and the \
         standard tools. A distroless image doesn't, so exec fails with \"executable file not found\"."
    )
}

/// Returns what is assumed about a stand-in that takes over from a script.
pub fn assumption_of_server(image_context: &ImageContext, server: &Server) -> Assumption {
    assumption(image_context, &ProgramAction::Serves(Box::new(server.clone())))
}

/// Returns what is assumed about the main program of a container that isn't described.
fn assumption(image_context: &ImageContext, act: &ProgramAction) -> Assumption {
    let ImageContext { container, declared_ports, .. } = image_context;
    let list = |ports: &[(u16, Protocol)], separator| {
        ports.iter().map(|(port, _)| port.to_string()).collect::<Vec<_>>().join(separator)
    };
    let (mut behavior, example) = match act {
        ProgramAction::Serves(server) if server.any_port => {
            let ports =
                if image_context.alone { "port" } else { "port that no other container uses" };
            (format!("answers with 200 on every {ports}"), "listens: [8080], startsIn: 5s".into())
        }
        ProgramAction::Serves(server) if !server.ports.is_empty() => {
            let (declared, probed) = server.ports.split_at(server.ports.len().min(*declared_ports));
            let mut text = format!("answers with 200 on port {}", list(&server.ports, " and "));
            if !declared.is_empty() && !probed.is_empty() {
                text += &format!(
                    ", although only a probe or hook names port {}",
                    list(probed, " and ")
                );
            }
            let listens = list(if declared.is_empty() { probed } else { declared }, ", ");
            (text, format!("listens: [{listens}], startsIn: 5s"))
        }
        ProgramAction::Serves(_) => (
            "keeps running without listening on a port".into(),
            "listens: [], memory: 100Mi".into(),
        ),
        _ => ("exits with code 0 after 1.5s".into(), "runsFor: 30s, exitCode: 1".into()),
    };

    if matches!(act, ProgramAction::Serves(server) if !server.loopback.is_empty()) {
        behavior += ". Its arguments suggest that it listens on 127.0.0.1, where only the Pod itself reaches it";
    }
    if image_context.is_operator_image {
        behavior += ". As an operator, it reconciles nothing";
    }

    let statement = format!(
        "The simulator doesn't run the program of container {container}, and assumes that it {behavior}."
    );
    let advice = format!(
        "To state its real behavior, add the annotation {ANNOTATION} to the Pod template, such as \
         '{container}: {{{example}}}'."
    );
    Assumption::with_advice(statement, advice)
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
        let port = port.or_else(|| image_context.image.built.as_ref()?.tcp_ports().next());
        let port = port.or_else(|| language::port(source.as_ref()?));
        server.ports.extend(port.map(|port| (port, Protocol::Tcp)));
    }

    let is_described = image_context.description.is_some();
    server.any_port = server.ports.is_empty() && (image_context.alone || !is_described);
    server.sibling_ports.clone_from(&image_context.sibling_ports);

    if let Some(text) = source.as_ref().and_then(|source| language::answer(source, image_context)) {
        let answer = Answer::Text(200, text.into());
        server.rows = Arc::new([Row::new(base::lit!("*"), answer)]);
    }
    loopback::apply(&mut server, words, process_env.env, source.as_deref());

    server.starts_in = Duration::millis(200);
    server.is_start_time_guessed = true;
    server.startup_cpu = image_context.image.startup_cpu;
    server.is_stand_in = true;
    server.each = software::stand_in::ACCESS_LOG.into();
    let shutdown =
        if is_described { Duration::millis(100) } else { Duration::secs(SHUTDOWN_SECONDS) };
    server.term = Term::Ends(0, shutdown);
    server
}

/// Returns the startup log line of a server that substitutes for an unknown program.
pub fn greeting(image_context: &ImageContext, words: &[String], ports: &[(u16, Protocol)]) -> Str {
    let start = not_run_notice(image_context, words);
    match ports.first() {
        Some((port, _)) => format!("{start} A stand-in listens on port {port}.").into(),
        None => start.into(),
    }
}

/// Returns whether a line of a log is the simulator's notice that it doesn't run a program.
pub fn is_not_run_notice(line: &str) -> bool {
    line.starts_with("orrery: ") && line.contains("isn't run")
}

/// Returns the log line that names a main program that isn't run, with the reason if there is one.
/// `words` is empty if a script has already said why.
fn not_run_notice(image_context: &ImageContext, words: &[String]) -> String {
    let ImageContext { image, name, .. } = image_context;
    // The name of a base image says nothing about the program.
    if !image.language && image.built.is_none() {
        return format!("orrery: the program of {name} isn't run.");
    }
    let Some(first) = words.first() else {
        return "orrery: the rest of the program isn't run.".into();
    };

    let program = base::path::base_name(first);
    let reason = if nodejs::knows(program) || nodejs::is_launcher(words) {
        "lacks its script, which a build tool may create, or a feature that it needs"
    } else if name == "node" {
        "doesn't have the programs of most npm packages"
    } else {
        "runs only shell scripts and JavaScript"
    };
    format!("orrery: `{}` isn't run, because the simulator {reason}.", without_arguments(words))
}

/// Returns a command's program with its script, module or subcommand. The other arguments may hold a
/// Secret's value.
fn without_arguments(words: &[String]) -> String {
    const CHARS_MAX: usize = 60;

    let is_name = |word: &str| !word.starts_with('-') && !word.contains([':', '=', ' ']);
    let count = match words {
        [_, flag, _, ..] if flag == "-m" => 3,
        [_, operand, ..] if is_name(operand.as_str()) => 2,
        _ => words.len().min(1),
    };
    words[..count].join(" ").chars().take_while(|c| *c != '\n').take(CHARS_MAX).collect()
}

/// Wraps a server in a script that periodically calls the Services named in its environment, if
/// there are any.
pub fn with_calls(server: Server, words: &[String], env: &Env) -> Program {
    let calls = calls(env);
    if calls.is_empty() {
        return Program::Server(Arc::new(server));
    }
    let words: Vec<String> = words.iter().map(|word| shell_quote(word)).collect();
    let text = format!(
        "trap 'kill -9 $server; sleep {SHUTDOWN_SECONDS}; exit 0' TERM\n{SERVER} {} &\nserver=$!\n\
         while true; do sleep 30\n{}done >/dev/null 2>&1 &\nwait\n",
        words.join(" "),
        calls.concat()
    );
    match compile(&text) {
        Ok(script) => Program::Script(script, Vec::new()),
        Err(_) => Program::Server(Arc::new(server)),
    }
}

/// The maximum number of Services that a program calls.
const CALLS_MAX: usize = 8;

/// Returns shell commands that call the Services named in environment variables.
fn calls(env: &Env) -> Vec<String> {
    let mut all = Vec::new();
    for (name, value) in env {
        let names_host = ["HOST", "ADDR", "ADDRESS", "SERVER", "URL", "URI", "ENDPOINT"];
        let base::Url { scheme, host, port, .. } = base::Url::parse(value);
        let scheme = scheme.unwrap_or_default();
        let port = port.unwrap_or_default();
        let is_address =
            !scheme.is_empty() || !port.is_empty() || names_host.iter().any(|e| name.ends_with(e));
        if !is_address || !service(host) {
            continue;
        }
        let words = format!("{scheme} {name} {host}").to_lowercase();
        let usual = default_port(&words);
        let companion = base::url::port_variable(name).and_then(|name| env.get(name.as_str()));
        let port = port.parse().ok().or_else(|| companion?.parse().ok()).or(usual);
        let Some(port) = port.filter(|port| *port >= 80) else { continue };
        all.push(match scheme {
            "http" | "https" => format!("fetch --guess {host}:{port}/\n"),
            _ => format!("reach --guess {host} {port}\n"),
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
        check(&[("CATALOG", "http://catalog:8080/v1")], "fetch --guess catalog:8080/\n");
        check(&[("DATABASE_URL", "postgres://me:secret@db/shop")], "reach --guess db 5432\n");
        check(&[("CARTS_SERVICE_ADDR", "carts:7070")], "reach --guess carts 7070\n");
        check(&[("DB_HOST", "store"), ("DB_PORT", "3307")], "reach --guess store 3307\n");
        check(
            &[("CART_ADDR", "cart.shop.svc.cluster.local:7070")],
            "reach --guess cart.shop.svc.cluster.local 7070\n",
        );
    }

    #[test]
    fn a_servers_own_port_is_not_the_port_of_a_call() {
        check(&[("HOST", "shop"), ("PORT", "3000")], "");
        check(&[("HOST", "redis"), ("PORT", "3000")], "reach --guess redis 6379\n");
    }

    #[test]
    fn other_values_are_left_alone() {
        check(&[("SHOP_SERVICE_HOST", "10.96.0.7"), ("SHOP_PORT", "tcp://10.96.0.7:80")], "");
        check(&[("API", "https://api.example.com"), ("MODE", "fast"), ("LEVEL", "info:7")], "");
        check(&[("GREETING", "hello"), ("SELF_HOST", "localhost")], "");
    }
}
