//! What a server knows while it handles a request, and the template placeholders that read it.

use api::time::Civil;
use base::url::percent_decode;
use base::{Instant, Rng, Str};
use images::fill::{Known, fill};
use network::{HttpRequest, HttpResponse, IpAddr, Refusal};
use shell::files::Files;

use super::{Turns, field};
use crate::stand_in::{self, Subject};

/// The context in which a server handles a request, or a batch of identical requests.
pub struct RequestContext<'a> {
    /// The current virtual time.
    pub now: Instant,
    /// The container's start time.
    pub started: Instant,
    /// The client's IP address.
    pub client: IpAddr,
    /// The destination port.
    pub port: u16,
    /// The random number generator.
    pub rng: &'a mut Rng,
    /// The container's filesystem.
    pub files: Files<'a>,
    /// The container log.
    pub log: &'a mut dyn AccessLog,
    /// The Pod's hostname.
    pub hostname: &'a str,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// The container, as a stand-in describes it.
    pub subject: Subject<'a>,
    /// Whose turn it is on the routes that have several URLs.
    pub turns: &'a mut Turns,
    /// Values cached from the previous request in the batch.
    pub cache: BatchCache,
    /// The latest reply in the batch that is about one of the simulator's limits.
    pub gap_note: Option<&'static str>,
    /// The notes about what this container's server has accepted without enforcing it. Each new one
    /// becomes an assumption.
    pub unenforced: &'a mut Vec<&'static str>,
    /// Why the server refuses the requests, if it does.
    pub refusal: Option<Refusal>,
    /// The changes that apply to the run's latest command.
    pub compat: compat::Compat,
}

impl RequestContext<'_> {
    /// Records a note as an assumption, once for each container. Returns whether it's new.
    pub fn assume(&mut self, note: &'static str) -> bool {
        let is_new = !self.unenforced.contains(&note);
        if is_new {
            self.unenforced.push(note);
        }
        is_new
    }

    /// Returns the response of a stand-in.
    pub(super) fn stand_in_response(&mut self, request: &HttpRequest) -> HttpResponse {
        if stand_in::is_probe(request) {
            return stand_in::response(base::lit!("OK\n"));
        }

        let page = || self.subject.page(request, self.client, &self.files);
        let page = self.cache.page.get_or_insert_with(page);
        stand_in::response(page.clone())
    }

    /// Expands the placeholders of a response template, except for the results of dependencies.
    pub(crate) fn fill(&self, text: &str, request: &HttpRequest, status: u16) -> Str {
        let know = |name: &str| match name.starts_with('@') {
            true => Known::Later,
            false => Known::Value(self.know(name, request, status, 0)),
        };
        fill(text, &know).into()
    }

    /// Returns the value of a template placeholder.
    pub(super) fn know(
        &self,
        name: &str,
        request: &HttpRequest,
        status: u16,
        bytes: usize,
    ) -> String {
        let text = |text: Option<&Str>| text.map(Str::to_string).unwrap_or_default();
        match name {
            "host" => self.hostname.into(),
            "ip" => self.ip.map(|ip| ip.to_string()).unwrap_or_default(),
            "client" => self.client.to_string(),
            "method" => request.method.to_string(),
            "path" => request.path.to_string(),
            "server_name" => request.hostname().into(),
            "server_port" => self.port.to_string(),
            "scheme" => if request.tls { "https" } else { "http" }.into(),
            "authority" => request.host.to_string(),
            "agent" => request.header("User-Agent").map_or("-", |agent| agent.as_str()).into(),
            "body" => request.body.to_string(),
            "headers" => {
                let lines = request.headers.iter().map(|(name, value)| format!("{name}: {value}"));
                lines.collect::<Vec<_>>().join("\n")
            }
            "now" => format!("{}Z", Civil::from(self.now)),
            "age" => self.now.since(self.started).as_secs_f64().to_string(),
            "clock" => clock(self.now),
            "status" => status.to_string(),
            "bytes" => bytes.to_string(),
            _ if name.starts_with('?') => percent_decode(field(request, &name[1..]), true),
            _ if name.starts_with('/') => text(self.files.read(name).as_ref()).trim_end().into(),
            _ => text(request.header(name)),
        }
    }
}

/// Where a server logs its requests, unless it writes them to a file.
pub trait AccessLog {
    /// Appends a complete line.
    fn line(&mut self, now: Instant, line: Str);
}

/// Values cached across a batch of identical requests.
#[derive(Default)]
pub struct BatchCache {
    /// The status and body for the requested file.
    pub(super) file: Option<(u16, Str)>,
    /// The access log line, keyed by response status and length.
    pub(super) line: Option<((u16, usize), Str)>,
    /// The body of a stand-in's response.
    page: Option<Str>,
    /// Whether the path is one of [`super::Server::guessed_paths`].
    pub(super) is_guessed: Option<bool>,
}

/// Formats a time for an access log, as in `02/Jan/2026:15:04:05 +0000`.
fn clock(now: Instant) -> String {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let time = Civil::from(now);
    let push_two_digits = |text: &mut String, number: u8| {
        text.push(char::from(b'0' + number / 10));
        text.push(char::from(b'0' + number % 10));
    };

    // Every request logs this, and padding with `format!` is slow.
    let mut text = String::with_capacity(32);
    push_two_digits(&mut text, time.day as u8);
    text.push('/');
    text.push_str(MONTHS[(time.month as usize + 11) % 12]);
    text.push('/');
    text.push_str(&time.year.to_string());
    for number in [time.hour, time.minute, time.second] {
        text.push(':');
        push_two_digits(&mut text, number as u8);
    }
    text + " +0000"
}
