//! Simulates nc, telnet and bash's `/dev/tcp` redirections.
//!
//! Known deviations:
//! - A listener needs its whole response before it listens. Its stdin must be closed, and a program
//!   given with `-e` runs before the connection and cannot read from it.

use base::words::shell_quote;
use shell::compile;

use super::*;
use crate::server::{DefaultResponse, Term};
use crate::startup::is_loopback;

const OPTIONS: &str = "l=listen k=keep-open v=verbose z u=udp w:=wait p: s: i: q: n N d 4 --send-only --recv-only \
    --max-conns:";

pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr) -> ToolStart {
    // The arguments after `-e` are the program to run.
    let runs = args.iter().position(|arg| matches!(*arg, "-e" | "--exec" | "-c" | "--sh-exec"));
    let (args, program) = args.split_at(runs.unwrap_or(args.len()));
    let (mut listens, mut stays, mut verbose, mut looks) = (0, false, false, false);
    let (mut wait, mut plain, mut local_port, mut protocol) =
        (30.0, Vec::new(), None, Protocol::Tcp);
    let mut source = None;
    let options = match flags(ask, OPTIONS, args) {
        Ok(options) => options,
        Err(usage) => return usage,
    };
    for (name, value) in options.iter().map(|(name, value)| (name, value.as_str())) {
        match name.as_str() {
            "" => plain.push(value),
            "l" => listens += 1,
            "k" => stays = true,
            "v" => verbose = true,
            "s" => source = Some(value),
            "z" => looks = true,
            "u" => protocol = Protocol::Udp,
            "w" => wait = value.parse().unwrap_or(wait),
            "p" => local_port = value.parse::<u16>().ok(),
            _ => {}
        }
    }
    if ask.stdin.is_none() && ask.piped && !looks {
        return ToolStart::Reads;
    }
    if listens > 0 {
        let port = local_port.or_else(|| plain.last()?.parse().ok()).unwrap_or(0);
        let stays = stays || listens > 1 || protocol == Protocol::Udp;
        return match program {
            [] => {
                let is_local = source.or(plain.first().copied()).is_some_and(is_loopback);
                listen((port, protocol), is_local, ask.stdin.unwrap_or_default(), stays)
            }
            [flag, words @ ..] => with_program(port, flag, words, stays),
        };
    }
    let [host, rest @ ..] = plain.as_slice() else { return fails("nc: bad address\n", 1) };
    let port = rest.first().and_then(|port| port.split('-').next()?.parse().ok());
    let port = port.unwrap_or(if ask.words[0].ends_with("telnet") { 23 } else { 0 });
    let payload = match ask.stdin.filter(|text| !looks && !text.is_empty()) {
        Some(text) => http(text).unwrap_or(Payload::Text(text.into())),
        None => Payload::Connect,
    };
    let mut call = call(ip, host, port, payload, wait);
    call.protocol = protocol;
    ToolStart::Calls(call, Tool::Nc(host.to_string(), port, verbose))
}

fn listen(port: (u16, Protocol), is_local: bool, text: &str, stays: bool) -> ToolStart {
    let server = Server::new(&[], DefaultResponse::Raw { text: text.into(), stays });
    let loopback = is_local.then_some(port.0).into_iter().collect();
    ToolStart::Listens(Box::new(
        Server { ports: vec![port], loopback, ..server }.starts(0).on_term(Term::Ignores),
    ))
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
