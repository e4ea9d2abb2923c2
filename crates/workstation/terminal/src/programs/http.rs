//! Runs the `curl` and `wget` of [`software::net`] in the terminal, which is outside the cluster.
//!
//! Known deviations:
//! - Unless guest code answers it, a request takes virtual time only if it times out, which it does
//!   after 30 seconds at the latest.
//! - A chunked response is printed when it ends.
//! - A command requests at most [`URLS_MAX`] URLs.
//! - A public host is really contacted, but only with a plain GET request. The response has no
//!   headers, and redirects are always followed. If the host can't be reached, the URL of a bundled
//!   example gives what kubectl reads for it.
//! - A response that is printed gets a final newline, unless `--write-out` is set.

mod curlrc;
mod internet;
mod route;

use base::{Duration, Instant};
use kubectl::Server;
use kubectl::commands::{Follow, Outcome, Pause};
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result};
use kubectl::report::ErrorKind;
use network::{Call, Ipv4Addr, Payload, Protocol, Trace, Trust};
use shell::files::Kind;
use software::net::{ClientFiles, HttpClient, HttpClientCall, Output, PAUSE_MIN};

use route::Router;

/// The maximum number of URLs per command.
const URLS_MAX: usize = 1_000;
/// The timeout of every call. The user's own limits are applied to its result.
const TIMEOUT: Duration = Duration::secs(30);

/// A running `curl` or `wget`.
#[derive(Clone, Debug)]
struct Transfer {
    client: HttpClient,
    router: Router,
    /// The next call, and when to send it.
    call: Call,
    due: Instant,
    /// The result of a call that times out, which is reported at `due`.
    pending: Option<Trace>,
}

/// Returns whether the command reads stdin.
pub(super) fn reads_input(words: &[String]) -> bool {
    HttpClient::reads_input(&words[0], &words[1..].iter().map(String::as_str).collect::<Vec<_>>())
}

/// Runs `curl` or `wget`.
pub(super) fn run(cx: &mut Cx<'_>, command: &kubectl::Call) -> Result<Outcome> {
    let name = command.words[0].as_str();
    let words = &command.words[1..];
    let words =
        if name == "curl" { curlrc::with_defaults(cx.server, words) } else { words.to_vec() };
    let args: Vec<&str> = words.iter().map(String::as_str).collect();
    let invocation = HttpClientCall {
        args: &args,
        stdin: command.stdin.as_deref().unwrap_or_default(),
        // The router chooses the sender of each call.
        from: Ipv4Addr::UNSPECIFIED.into(),
        wget_trust: Trust::Public,
    };
    let (client, call) = match HttpClient::start(name, &invocation, &mut TerminalFiles(cx.server)) {
        Ok(started) => started,
        Err(output) => return report(cx, &output).map(|()| Outcome::Done),
    };

    if client.has_more_urls_than(URLS_MAX) {
        let text = format!("{name}: this terminal asks {URLS_MAX} URLs at most; a pod asks more\n");
        return Err(Failure::Raw(text));
    }
    let transfer =
        Transfer { client, router: Router::default(), call: *call, due: cx.now, pending: None };
    Ok(Outcome::Follow(Box::new(transfer)))
}

impl Follow for Transfer {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while self.due <= cx.now {
            let is_new = self.pending.is_none();
            let mut trace = self.pending.take().map_or_else(|| self.send(cx), Ok)?;
            let times_out = matches!(
                trace.outcome,
                network::Outcome::ConnectTimeout(_) | network::Outcome::AnswerTimeout(_)
            );
            if is_new && times_out && !trace.has_waited() {
                self.due = cx.now + trace.latency;
                self.pending = Some(trace);
                continue;
            }

            let mut output = self.client.finish(&trace, &mut TerminalFiles(cx.server));
            if !output.out.is_empty() && !output.out.ends_with('\n') && !self.client.has_format() {
                output.out.push('\n');
            }
            let result = report(cx, &output);

            // Only time that has passed counts toward the interval of `--rate`.
            if !times_out && !trace.has_waited() {
                trace.latency = Duration::ZERO;
            }
            let Some((delay, call)) = self.client.next(&trace) else {
                return result.map(|()| Pause::Over);
            };
            self.call = call;
            // After a wait, `cx.now` is in the past, so the next request needs a new step.
            if trace.has_waited() {
                self.due = cx.now + trace.latency + delay.max(PAUSE_MIN);
            } else if delay > PAUSE_MIN {
                self.due = cx.now + delay;
            }
        }
        Ok(Pause::Until(self.due))
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

impl Transfer {
    /// Sends the next call.
    fn send(&mut self, cx: &mut Cx<'_>) -> Result<Trace> {
        let url = self.client.url();
        let call = self.call_for(&url)?;
        let only_connects = matches!(call.payload, Payload::Connect);
        let mut trace = match cx.server.is_internet(&call) && !route::is_api_server(cx, &url) {
            true => internet::request(cx, &self.client, &call)?,
            false => self.router.send(cx, &url, &call),
        };
        self.client.apply_time_limits(&mut trace);
        if only_connects && let network::Outcome::Answered(response) = &mut trace.outcome {
            *response = network::Response::Text(base::lit!("connected\n"));
        }
        Ok(trace)
    }

    /// Returns the call to send. As in the Traffic tab, `tcp://` and `udp://` only test a port.
    fn call_for(&self, url: &str) -> Result<Call> {
        let reply_timeout = self.call.reply_timeout.or(Some(self.call.timeout));
        let call = Call { timeout: TIMEOUT, reply_timeout, ..self.call.clone() };
        match base::Url::parse(url).scheme.unwrap_or_default() {
            "http" | "https" => Ok(call),
            "tcp" | "telnet" => Ok(Call { payload: Payload::Connect, ..call }),
            "udp" => Ok(Call { payload: Payload::Connect, protocol: Protocol::Udp, ..call }),
            scheme => Err(Failure::Raw(match self.client {
                HttpClient::Curl(_) => format!("curl: (1) Protocol \"{scheme}\" not supported"),
                HttpClient::Wget(_) => format!("wget: not an http url: {url}"),
            })),
        }
    }
}

/// Prints a client's output, and returns its exit code as an error unless it is zero.
fn report(cx: &mut Cx<'_>, output: &Output) -> Result<()> {
    if output.is_not_simulated {
        cx.print_error(&Failure::Raw(output.err.clone()).with_kind(ErrorKind::NotSimulated));
    } else {
        cx.eprint(&output.err);
    }
    cx.print(&output.out);
    if output.status == 0 { Ok(()) } else { Err(Failure::Code(output.status)) }
}

struct TerminalFiles<'a>(&'a mut dyn Server);

impl ClientFiles for TerminalFiles<'_> {
    fn read(&mut self, path: &str) -> Option<String> {
        self.0.file(path)
    }

    fn kind(&mut self, path: &str) -> Option<Kind> {
        Some(self.0.entry(path)?.kind)
    }

    fn write(&mut self, path: &str, text: &str) -> std::result::Result<(), String> {
        self.0.write(path, text)
    }

    fn make_directory(&mut self, path: &str) {
        self.0.make_folder(path);
    }
}
