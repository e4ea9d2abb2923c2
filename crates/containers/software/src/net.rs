//! Network tools in containers: curl, wget, nc, ping, telnet, DNS clients, ip and openssl.

mod curl;
mod http_client;
pub mod ip;
mod lookup;
mod nc;
mod openssl;
mod output;
mod ping;
mod recent_commands;
mod source;
mod telnet;
mod wget;

use std::sync::Arc;

use base::path::base_name;
use base::{Duration, Str};
use network::resolver::{ResolvConf, in_hosts_file};
use network::trace::HopKind;
use network::{
    Call, HttpRequest, HttpResponse, IpAddr, Origin, Outcome, Payload, Protocol, Response,
    SocketAddr, To, Trace, Trust,
};
use shell::files::{Files, join};
use shell::parse::CONNECT;
use shell::report::ErrorKind;
use shell::{Ask, Script, tools};

use super::server::Server;
use crate::database::{Store, client};

pub use http_client::{ClientFiles, HttpClient, HttpClientCall, Output};

pub use crate::old_paths::net::*;
use crate::precheck::Precheck;
use lookup::Lookup;
pub use nc::{answer, received_text};
pub use output::called;

/// The contents of a file that stands for a Unix socket.
pub const UNIX_SOCKET: &str = "#socket";

/// A network tool that is waiting for the result of a call.
#[derive(Clone, Debug)]
pub enum Tool {
    /// curl or wget, with its working directory.
    Http(HttpClient, Str),
    /// nc.
    Nc(Box<nc::Client>),
    /// telnet.
    Telnet(Box<telnet::Client>),
    /// A bash redirection to this path under `/dev/tcp`.
    Socket(String),
    /// nslookup, dig, host or getent.
    Lookup(Box<Lookup>),
    /// ping.
    Ping(Box<ping::Ping>),
    /// openssl s_client.
    Tls(openssl::Client),
    /// A database client.
    Asks(Box<client::Ask>),
    /// A database replica at this IP address, polling its source in the background.
    Follows(Arc<Store>, IpAddr),
    /// A starting server that checks a requirement: its PID (0 for the main process) and the index.
    Requires(u32, usize),
    /// A program that looks up the first name of its check.
    Checks(Box<Precheck>),
}

/// The result of starting a network tool.
pub enum ToolStart {
    /// The tool finished, with its stdout, stderr and exit code.
    Said(String, String, i32),
    /// The tool failed for a cause that callers tell apart, with its stderr and exit code.
    Fails(ErrorKind, String, i32),
    /// The tool makes a network call.
    Calls(Box<Call>, Tool),
    /// The tool starts a server.
    Listens(Box<Server>),
    /// The tool runs as a shell script.
    Runs(Arc<Script>),
    /// The tool must read stdin first.
    Reads,
}

impl From<Output> for ToolStart {
    fn from(output: Output) -> ToolStart {
        if output.is_not_simulated {
            not_simulated(output.err, output.status)
        } else {
            ToolStart::Said(output.out, output.err, output.status)
        }
    }
}

/// The minimum delay between a response and the next request.
pub const PAUSE_MIN: Duration = Duration::millis(1);

const NAMES: &[&str] = &[
    "curl", "dig", "getent", "host", "nc", "ncat", "netcat", "nslookup", "openssl", "ping",
    "telnet", "wget", CONNECT,
];

/// Returns whether `name` is a network tool.
pub fn knows(name: &str) -> bool {
    NAMES.contains(&name) || ip::NAMES.contains(&name)
}

/// Returns the names of all network tools.
pub fn names() -> impl Iterator<Item = &'static str> {
    NAMES.iter().copied().chain(ip::NAMES)
}

fn fails(why: impl Into<String>, status: i32) -> ToolStart {
    ToolStart::Said(String::new(), why.into(), status)
}

/// Fails on something that the real tool may support.
fn not_simulated(why: String, status: i32) -> ToolStart {
    ToolStart::Fails(ErrorKind::NotSimulated, why, status)
}

/// Starts a network tool in the Pod with the given IP address. See [`ip`] for the others.
pub fn begin(name: &str, ask: &Ask<'_>, ip: IpAddr, files: &mut Files<'_>) -> ToolStart {
    let args: Vec<&str> = ask.words[1..].iter().map(String::as_str).collect();
    let mut begun = match name {
        "curl" | "wget" => http_client::begin(name, &args, ask, ip, files),
        "nc" | "ncat" | "netcat" => nc::begin(&args, ask, ip),
        "telnet" => telnet::begin(&args, ask, ip),
        CONNECT => nc::socket(args.first().copied().unwrap_or_default(), ip),
        "ping" => ping::begin(&args, ask, ip),
        "openssl" => openssl::begin(&args, ask, ip, files),
        name => lookup::begin(name, &args, ip, files),
    };
    if let ToolStart::Calls(call, _) = &mut begun {
        apply_resolver_edits(call, files);
    }
    begun
}

/// Applies manual edits of `/etc/hosts` and `/etc/resolv.conf` to a call.
pub fn apply_resolver_edits(call: &mut Call, files: &Files<'_>) {
    let changed = |path: &str| {
        let node = files.node(path).filter(|node| node.time.0 != 0)?;
        node.text().cloned()
    };
    if let (To::Name(name), Some(text)) = (&call.to, changed("/etc/hosts"))
        && let Some(ip) = in_hosts_file(&text, name).first()
    {
        // TLS still asks for the name.
        call.server_name.get_or_insert(name.clone());
        call.to = To::Ip(*ip);
    }
    call.resolver = changed("/etc/resolv.conf").map(|text| ResolvConf::parse(&text).into());
}

fn call(ip: IpAddr, host: &str, port: u16, payload: Payload, seconds: f64) -> Box<Call> {
    let to = host.parse().map_or_else(|_| To::Name(host.into()), To::Ip);
    let mut call = Call::new(Origin::Pod(ip), to, port, payload);
    call.timeout = Duration::micros((seconds.clamp(0.001, 1e5) * 1e6) as i64);
    Box::new(call)
}

fn header(text: &str) -> Option<(Str, Str)> {
    text.split_once(':').map(|(name, value)| (name.trim().into(), value.trim().into()))
}

/// Parses a tool's arguments by a specification for [`shell::parse_options`], or fails with its usage error.
fn flags(
    ask: &Ask<'_>,
    spec: &'static str,
    args: &[&str],
) -> Result<Vec<(String, String)>, ToolStart> {
    let name = base_name(&ask.words[0]);
    shell::parse_options(name, spec, args).map_err(|why| not_simulated(why, 2))
}

/// Encodes text as Base64, like `base64 -w0`.
pub fn encoded(text: &str) -> String {
    let read = |_: &str| Some(text.to_string());
    tools::run("base64", &["-w", "0"], &read)
        .map(|done| done.out.trim_end().to_string())
        .unwrap_or_default()
}

/// Splits an HTTP message into its head and body.
fn split_http_message(text: &str) -> (&str, &str) {
    let ends = ["\r\n\r\n", "\n\r\n", "\n\n"];
    ends.iter().find_map(|end| text.split_once(end)).unwrap_or((text, ""))
}

/// Parses a raw HTTP request, such as one piped to `nc` or received through a port-forward.
pub fn http(text: &str) -> Option<Payload> {
    let (head, body) = split_http_message(text);
    let mut lines = head.lines();
    let mut first = lines.next()?.split(' ');
    let (method, path, version) = (first.next()?, first.next()?, first.next()?);
    if !version.starts_with("HTTP/") || !method.chars().all(|c| c.is_ascii_uppercase()) {
        return None;
    }
    let mut request = HttpRequest {
        method: method.into(),
        path: path.into(),
        body: body.into(),
        ..Default::default()
    };
    for (name, value) in lines.filter_map(header) {
        if name.eq_ignore_ascii_case("host") {
            request.host = value;
        } else {
            request.headers.push((name, value));
        }
    }
    Some(Payload::Http(request))
}

/// Serializes an HTTP response in wire format.
pub fn raw(response: &network::HttpResponse, head_only: bool) -> String {
    let mut out = format!("HTTP/1.1 {} {}\r\n", response.status, response.reason());
    response.headers.iter().for_each(|(name, value)| out += &format!("{name}: {value}\r\n"));
    if response.header("Content-Length").or(response.header("Transfer-Encoding")).is_none() {
        out += &format!("Content-Length: {}\r\n", base::bytes::len(&response.body));
    }
    out += "\r\n";
    if !head_only {
        out += &response.body;
    }
    out
}
