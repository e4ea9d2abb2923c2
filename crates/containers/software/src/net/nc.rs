//! Simulates nc and bash's `/dev/tcp` redirections.
//!
//! Known deviations:
//! - A listener needs its whole response before it listens. Its stdin must be closed, and a program
//!   given with `-e` runs before the connection and cannot read from it.
//! - The options of BusyBox's nc, OpenBSD's nc and Ncat are accepted under every name. In BusyBox
//!   and Alpine, an assumption names one that the real nc lacks.
//! - `-lU` creates a file that stands for the socket, and nothing can connect to it.
//! - A client's source port can't be chosen, and it tries at most [`PORTS_MAX`] ports, in order.

use base::words::shell_quote;
use images::address::{default_port, is_loopback};
use shell::compile;

use super::output::reason;
use super::*;
use crate::server::{DefaultResponse, Term};

/// The options from `-i` on can't change a result in the simulator.
const OPTIONS: &str = "l=listen k=keep-open v=verbose z u=udp w:=wait p:=source-port s:=source C=crlf d h=help \
    i:=idle-timeout q: n=nodns N t=telnet b D r I: O: T: W: 4 --send-only --recv-only --max-conns: --no-shutdown \
    | 6 F M m P S U V X x Z f g G o --allow --append --broker --chat --delay --deny --hex --output --proxy --sctp \
    --ssl --unixsock --version --vsock";
/// The maximum number of ports that one command tries.
const PORTS_MAX: usize = 1_024;

/// A client, which connects to one port after another.
#[derive(Clone, Debug)]
pub struct Client {
    host: String,
    /// The current port, and the later ones in reverse order.
    port: u16,
    remaining: Vec<u16>,
    /// The first call, if there are several ports.
    template: Option<Call>,
    /// Whether an earlier port accepted the connection.
    has_connected: bool,
    is_verbose: bool,
}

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
    /// Whether stdin is left unread (`-d`).
    ignores_input: bool,
    /// Whether lines are sent with CRLF (`-C`).
    sends_crlf: bool,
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
            ignores_input: false,
            sends_crlf: false,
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
                "d" => options.ignores_input = true,
                "C" => options.sends_crlf = true,
                "u" => options.protocol = Protocol::Udp,
                "w" => options.timeout_seconds = value.parse().unwrap_or(options.timeout_seconds),
                "p" => options.local_port = first_port(value),
                _ => {}
            }
        }
        options
    }
}

pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr) -> ToolStart {
    if let ["-lU" | "-Ul" | "-lkU", path] | ["-l", "-U", path] | ["-U", "-l", path] = args {
        let text = format!("printf '{UNIX_SOCKET}' > {} && sleep infinity", shell_quote(path));
        if let Ok(script) = compile(&text) {
            return ToolStart::Runs(script);
        }
    }

    // The arguments after `-e` are the program to run.
    let exec = args.iter().position(|arg| matches!(*arg, "-e" | "--exec" | "-c" | "--sh-exec"));
    let (args, program) = args.split_at(exec.unwrap_or(args.len()));
    let flags = match flags(ask, OPTIONS, args) {
        Ok(flags) => flags,
        Err(usage) => return usage,
    };
    if flags.iter().any(|(name, _)| name == "h") {
        return fails(shell::supported_options(base_name(&ask.words[0]), OPTIONS), 0);
    }
    let options = Options::new(&flags);

    // A listener's only operand is its port, unless `-p` gives that.
    let has_host =
        options.listens == 0 || options.local_port.is_some() || options.operands.len() > 1;
    let operands = options.operands.iter().skip(usize::from(has_host)).copied();
    let local_ports = flags.iter().filter(|(name, _)| name == "p").map(|(_, port)| port.as_str());
    let mut ports = local_ports.chain(operands);
    if let Some(port) = ports.find(|word| port_range(word).is_none()) {
        return fails(format!("nc: bad port '{port}'\n"), 1);
    }

    if ask.stdin.is_none() && ask.piped && !options.only_connects && !options.ignores_input {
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
    let mut ports: Vec<u16> =
        rest.iter().filter_map(|word| port_range(word)).flatten().take(PORTS_MAX + 1).collect();
    if ports.len() > PORTS_MAX {
        return not_simulated(
            format!("nc: the simulator tries at most {PORTS_MAX} ports at a time\n"),
            1,
        );
    }
    ports.reverse();
    let port = ports.pop().unwrap_or(0);

    let payload = match ask.stdin.filter(|text| !options.only_connects && !text.is_empty()) {
        Some(text) => http(text).unwrap_or_else(|| match options.sends_crlf {
            true => Payload::Text(text.replace("\r\n", "\n").replace('\n', "\r\n").into()),
            false => Payload::Text(text.into()),
        }),
        None => Payload::Connect,
    };
    let mut call = call(ip, host, port, payload, options.timeout_seconds);
    call.protocol = options.protocol;
    if let Some(address) = options.local_address {
        call.source = source::bind(address, ip);
        if call.source.is_none() {
            return fails(format!("nc: bind failed: {}\n", source::NOT_AVAILABLE), 1);
        }
    }

    let client = Client {
        host: host.to_string(),
        port,
        template: (!ports.is_empty()).then(|| Call::clone(&call)),
        remaining: ports,
        has_connected: false,
        is_verbose: options.is_verbose,
    };
    ToolStart::Calls(call, Tool::Nc(Box::new(client)))
}

pub(super) fn first_port(word: &str) -> Option<u16> {
    port_range(word)?.next()
}

/// Parses `PORT`, `LOW-HIGH` or the name of a well-known service.
fn port_range(word: &str) -> Option<std::ops::RangeInclusive<u16>> {
    if matches!(word, "http" | "https" | "mysql" | "postgresql" | "redis") {
        return default_port(word).map(|port| port..=port);
    }

    let (low, high) = word.split_once('-').unwrap_or((word, word));
    let (low, high) = (low.parse::<u16>().ok()?, high.parse::<u16>().ok()?);
    Some(low.min(high)..=low.max(high))
}

/// Starts a listener. `program` has the flag `-e` and its arguments, or is empty.
fn begin_listener(options: &Options<'_>, program: &[&str], ask: &Ask<'_>) -> ToolStart {
    let port = options.local_port.or_else(|| first_port(options.operands.last()?)).unwrap_or(0);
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

impl Client {
    /// Returns the stdout, stderr and exit code after one more port.
    pub(super) fn finish(&self, trace: &Trace) -> (String, String, i32) {
        let Client { host, port, .. } = self;
        let fails = |error: String| (String::new(), error, i32::from(!self.has_connected));
        match &trace.outcome {
            Outcome::Answered(_) => {
                let diagnostics = self.is_verbose.then(|| format!("{host} ({host}:{port}) open\n"));
                (response_text(&trace.outcome), diagnostics.unwrap_or_default(), 0)
            }
            _ if trace.connected() => (String::new(), String::new(), 0),
            Outcome::Unresolved { .. } => fails(format!("nc: bad address '{host}'\n")),
            _ if self.template.is_some() && !self.is_verbose => fails(String::new()),
            outcome => fails(format!("nc: {host} ({host}:{port}): {}\n", reason(outcome))),
        }
    }

    /// Returns the call to the next port and the delay before it, if there is one.
    pub(super) fn next(&mut self, trace: &Trace) -> Option<(Duration, Call)> {
        if matches!(trace.outcome, Outcome::Unresolved { .. }) {
            return None;
        }
        self.has_connected |= trace.connected();
        self.port = self.remaining.pop()?;
        Some((PAUSE_MIN, Call { port: self.port, ..self.template.clone()? }))
    }
}

/// Returns what the server has sent.
pub(super) fn response_text(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Answered(Response::Http(response)) => raw(response, false),
        Outcome::Answered(Response::Text(text)) => text.to_string(),
        _ => String::new(),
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
