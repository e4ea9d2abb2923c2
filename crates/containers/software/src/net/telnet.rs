//! Simulates the telnet of GNU Inetutils and that of BusyBox, as tests of a port.
//!
//! Known deviations:
//! - The input is sent at once, and the connection then ends. In an interactive session, a note says so.
//! - BusyBox's telnet exits with 0 even if the server is the first to close the connection.

use network::trace::NoAddress;

use super::output::reason;
use super::*;

/// None of the options can change a result in the simulator.
const OPTIONS: &str = "4 8 a E K L c d r e: l: | 6 b k n x X";
const DEFAULT_PORT: u16 = 23;
/// The time after which Linux gives up connecting. Telnet has no limit of its own.
const TIMEOUT_SECONDS: f64 = 127.0;
const NO_SESSION: &str =
    "orrery: the simulator's telnet keeps no session. To send text, pipe it to telnet.\n";

/// A running telnet.
#[derive(Clone, Debug)]
pub struct Client {
    host: String,
    port: u16,
    /// Whether a user could type into the real one.
    is_interactive: bool,
    /// Whether it has BusyBox's messages.
    pub is_busybox: bool,
}

pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr) -> ToolStart {
    let flags = match flags(ask, OPTIONS, args) {
        Ok(flags) => flags,
        Err(usage) => return usage,
    };
    let mut operands = flags.iter().filter(|(name, _)| name.is_empty()).map(|(_, value)| value);
    let Some(host) = operands.next() else {
        return not_simulated(
            "telnet: the prompt isn't simulated; use telnet HOST PORT\n".into(),
            1,
        );
    };
    let port = match operands.next() {
        None => DEFAULT_PORT,
        Some(word) if let Some(port) = nc::first_port(word) => port,
        Some(word) => return fails(format!("telnet: bad port '{word}'\n"), 1),
    };
    if ask.stdin.is_none() && ask.piped {
        return ToolStart::Reads;
    }

    let payload = match ask.stdin.filter(|text| !text.trim().is_empty()) {
        Some(text) => http(text).unwrap_or_else(|| Payload::Text(text.into())),
        None => Payload::Connect,
    };
    let is_interactive = ask.open && ask.stdin.is_none();
    let client = Client { host: host.clone(), port, is_interactive, is_busybox: false };
    ToolStart::Calls(call(ip, host, port, payload, TIMEOUT_SECONDS), Tool::Telnet(Box::new(client)))
}

impl Client {
    /// Returns the stdout, stderr and exit code.
    pub(super) fn finish(&self, trace: &Trace) -> (String, String, i32) {
        let host = &self.host;
        let address = match &trace.outcome {
            Outcome::Unresolved { why, .. } => return (String::new(), self.lookup_error(*why), 1),
            Outcome::Refused(at) | Outcome::ConnectTimeout(at) => at.ip().to_string(),
            _ => called(trace).map_or_else(|| host.clone(), |at| at.ip().to_string()),
        };

        let mut out =
            if self.is_busybox { String::new() } else { format!("Trying {address}...\n") };
        if !trace.connected() {
            let why = reason(&trace.outcome);
            let err = if self.is_busybox {
                format!("telnet: can't connect to remote host ({address}): {why}\n")
            } else {
                format!("telnet: Unable to connect to remote host: {why}\n")
            };
            return (out, err, 1);
        }

        out += &if self.is_busybox {
            format!("Connected to {host}\n")
        } else {
            format!("Connected to {host}.\nEscape character is '^]'.\n")
        };
        out += &nc::response_text(&trace.outcome);

        let err = if self.is_interactive {
            NO_SESSION
        } else if self.is_busybox {
            ""
        } else {
            "Connection closed by foreign host.\n"
        };
        (out, err.into(), 0)
    }

    fn lookup_error(&self, why: NoAddress) -> String {
        let Client { host, port, .. } = self;
        if self.is_busybox {
            return format!("telnet: bad address '{host}'\n");
        }

        let why = match why {
            NoAddress::NoSuchHost => "Name or service not known",
            _ => "Temporary failure in name resolution",
        };
        format!("Server lookup failure:  {host}:{port}, {why}\n")
    }
}
