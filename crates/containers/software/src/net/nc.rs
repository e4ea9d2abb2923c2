//! Simulates nc, telnet and bash's `/dev/tcp` redirections.
//!
//! Known deviations:
//! - A listener needs its whole response before it listens. Its stdin must be closed, and a program
//!   given with `-e` runs before the connection and cannot read from it.

use base::words::shell_quote;
use images::address::is_loopback;
use shell::compile;

use super::output::reason;
use super::*;
use crate::server::{DefaultResponse, Term};

const OPTIONS: &str = "l=listen k=keep-open v=verbose z u=udp w:=wait p: s: i: q: n N d 4 --send-only --recv-only \
    --max-conns:";

/// A parsed command line.
struct Options<'a> {
    /// The host and the port.
    operands: Vec<&'a str>,
    /// How often `-l` is given. BusyBox keeps listening for `-ll`.
    listens: u32,
    keeps_listening: bool,
    is_verbose: bool,
    /// Whether to connect without sending anything (`-z`).
    only_connects: bool,
    protocol: Protocol,
    timeout_seconds: f64,
    local_address: Option<&'a str>,
    local_port: Option<u16>,
}

impl<'a> Options<'a> {
    fn new(flags: &'a [(String, String)]) -> Options<'a> {
        let mut options = Options {
            operands: Vec::new(),
            listens: 0,
            keeps_listening: false,
            is_verbose: false,
            only_connects: false,
            protocol: Protocol::Tcp,
            timeout_seconds: 30.0,
            local_address: None,
            local_port: None,
        };

        for (name, value) in flags {
            match name.as_str() {
                "" => options.operands.push(value),
                "l" => options.listens += 1,
                "k" => options.keeps_listening = true,
                "v" => options.is_verbose = true,
                "s" => options.local_address = Some(value),
                "z" => options.only_connects = true,
                "u" => options.protocol = Protocol::Udp,
                "w" => options.timeout_seconds = value.parse().unwrap_or(options.timeout_seconds),
                "p" => options.local_port = value.parse().ok(),
                _ => {}
            }
        }
        options
    }
}

pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr) -> ToolStart {
    // The arguments after `-e` are the program to run.
    let exec = args.iter().position(|arg| matches!(*arg, "-e" | "--exec" | "-c" | "--sh-exec"));
    let (args, program) = args.split_at(exec.unwrap_or(args.len()));
    let flags = match flags(ask, OPTIONS, args) {
        Ok(flags) => flags,
        Err(usage) => return usage,
    };
    let options = Options::new(&flags);

    if ask.stdin.is_none() && ask.piped && !options.only_connects {
        ToolStart::Reads
    } else if options.listens > 0 {
        begin_listener(&options, program, ask)
    } else {
        begin_client(&options, ask, ip)
    }
}

fn begin_client(options: &Options<'_>, ask: &Ask<'_>, ip: IpAddr) -> ToolStart {
    let [host, rest @ ..] = options.operands.as_slice() else {
        return fails("nc: bad address\n", 1);
    };
    let port = rest.first().and_then(|port| port.split('-').next()?.parse().ok());
    let port = port.unwrap_or(if ask.words[0].ends_with("telnet") { 23 } else { 0 });

    let payload = match ask.stdin.filter(|text| !options.only_connects && !text.is_empty()) {
        Some(text) => http(text).unwrap_or(Payload::Text(text.into())),
        None => Payload::Connect,
    };
    let mut call = call(ip, host, port, payload, options.timeout_seconds);
    call.protocol = options.protocol;
    ToolStart::Calls(call, Tool::Nc(host.to_string(), port, options.is_verbose))
}

/// Starts a listener. `program` has the flag `-e` and its arguments, or is empty.
fn begin_listener(options: &Options<'_>, program: &[&str], ask: &Ask<'_>) -> ToolStart {
    let port = options.local_port.or_else(|| options.operands.last()?.parse().ok()).unwrap_or(0);
    let stays = options.keeps_listening || options.listens > 1 || options.protocol == Protocol::Udp;
    if let [flag, words @ ..] = program {
        return with_program(port, flag, words, stays);
    }

    let address = options.local_address.or(options.operands.first().copied());
    let text = ask.stdin.unwrap_or_default().into();
    let server = Server {
        ports: vec![(port, options.protocol)],
        loopback: address.is_some_and(is_loopback).then_some(port).into_iter().collect(),
        ..Server::new(&[], DefaultResponse::Raw { text, stays })
    };
    ToolStart::Listens(Box::new(server.starts(0).on_term(Term::Ignores)))
}

/// Starts a listener that responds with a program's output.
fn with_program(port: u16, flag: &str, words: &[&str], stays: bool) -> ToolStart {
    let program = match (flag, words) {
        ("-c" | "--sh-exec" | "--exec", [line, ..]) | (_, [line]) => {
            format!("sh -c {}", shell_quote(line))
        }
        _ => words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" "),
    };
    let once = format!("{program} </dev/null | nc -l -p {port} >/dev/null");
    match compile(&if stays { format!("while {once}; do :; done") } else { once }) {
        Ok(script) => ToolStart::Runs(script),
        Err(why) => fails(format!("{why}\n"), 1),
    }
}

/// Returns a client's stdout, stderr and exit code for a completed call.
pub(super) fn finish(
    trace: &Trace,
    host: &str,
    port: u16,
    is_verbose: bool,
) -> (String, String, i32) {
    let fails = |error: String| (String::new(), error, 1);
    match &trace.outcome {
        Outcome::Answered(response) => {
            let text = match response {
                Response::Http(response) => raw(response, false),
                Response::Text(text) => text.to_string(),
                _ => String::new(),
            };
            let diagnostics =
                if is_verbose { format!("{host} ({host}:{port}) open\n") } else { String::new() };
            (text, diagnostics, 0)
        }
        _ if trace.connected() => (String::new(), String::new(), 0),
        Outcome::Unresolved { .. } => fails(format!("nc: bad address '{host}'\n")),
        outcome => fails(format!("nc: {host} ({host}:{port}): {}\n", reason(outcome))),
    }
}

/// Connects to `/dev/tcp/HOST/PORT`.
pub(super) fn socket(path: &str, ip: IpAddr) -> ToolStart {
    let ends = path.strip_prefix("/dev/tcp/").and_then(|rest| rest.split_once('/'));
    match ends.and_then(|(host, port)| Some((host, port.parse().ok()?))) {
        Some((host, port)) => ToolStart::Calls(
            call(ip, host, port, Payload::Connect, 127.0),
            Tool::Socket(path.into()),
        ),
        None => fails(format!("bash: line 1: {path}: Invalid argument\n"), 1),
    }
}

/// Returns what a listener prints for a received payload.
pub fn received_text(payload: &Payload) -> String {
    match payload {
        Payload::Text(text) => text.to_string(),
        Payload::Http(request) => {
            let HttpRequest { method, path, host, body, .. } = request;
            let more = request.headers.iter().map(|(name, value)| format!("{name}: {value}\r\n"));
            let more: String = more.collect();
            format!("{method} {path} HTTP/1.1\r\nHost: {host}\r\n{more}\r\n{body}")
        }
        Payload::Connect | Payload::GrpcHealth(_) | Payload::Relayed(_) => String::new(),
    }
}

/// Converts a listener's fixed text into a response, parsing it as HTTP for HTTP clients.
pub fn answer(text: &Str, payload: &Payload) -> Response {
    let as_http = matches!(payload, Payload::Http(_)).then(|| {
        let (head, body) = split_http_message(text);
        let mut lines = head.lines();
        let status = lines.next()?.strip_prefix("HTTP/")?.split(' ').nth(1)?.parse().ok()?;
        let mut response = HttpResponse::new(status, Str::from(body));
        response.headers.extend(lines.filter_map(header));
        Some(Response::Http(response))
    });
    match as_http.flatten() {
        Some(response) => response,
        None if text.is_empty() => Response::Connected,
        None => Response::Text(text.clone()),
    }
}
