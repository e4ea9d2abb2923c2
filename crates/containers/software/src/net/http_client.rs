//! The interface through which containers and the terminal run curl and wget.

use shell::files::Kind;

use super::curl::Curl;
use super::wget::Wget;
use super::*;

/// The longest that a client waits for a handler.
const REPLY_SECONDS_MAX: f64 = 300.0;

/// A running curl or wget, which does no I/O.
///
/// The host sends each [`Call`], passes its trace to [`Self::finish`], and then asks [`Self::next`]
/// for another.
#[derive(Clone, Debug)]
pub enum HttpClient {
    /// curl.
    Curl(Box<Curl>),
    /// wget.
    Wget(Arc<Wget>),
}

/// What a client is started with.
pub struct HttpClientCall<'a> {
    /// The arguments, without the program's name.
    pub args: &'a [&'a str],
    /// The whole of stdin, if [`HttpClient::reads_input`] asks for it.
    pub stdin: &'a str,
    /// The client's IP address.
    pub from: IpAddr,
    /// The certificates that wget accepts by default. BusyBox's accepts any, unlike GNU's.
    pub wget_trust: Trust,
}

/// What a client prints, and its exit code if it ends there.
#[derive(Debug, Default)]
pub struct Output {
    /// The text for stdout.
    pub out: String,
    /// The text for stderr.
    pub err: String,
    /// The exit code.
    pub status: i32,
    /// Whether `err` is about something that the real client may support.
    pub is_not_simulated: bool,
    /// The index of the line of `err` that is a note about a gap in the simulator.
    pub gap_note_line: Option<u8>,
}

impl Output {
    pub(super) fn error(message: impl Into<String>, status: i32) -> Output {
        Output { err: message.into(), status, ..Output::default() }
    }

    pub(super) fn not_simulated(message: impl Into<String>, status: i32) -> Output {
        Output { is_not_simulated: true, ..Output::error(message, status) }
    }
}

/// The files that a client uploads and saves. Paths are relative to its working directory.
pub trait ClientFiles {
    /// Reads a file.
    fn read(&mut self, path: &str) -> Option<String>;
    /// Returns the type and contents of the directory entry at a path.
    fn kind(&mut self, path: &str) -> Option<Kind>;
    /// Writes a file. The error is a message for the user.
    fn write(&mut self, path: &str, text: &str) -> Result<(), String>;
    /// Creates a directory and its parents. A failure shows when a file is written there.
    fn make_directory(&mut self, _path: &str) {}
}

/// Files that only note whether one of them would be written.
struct DryRun {
    has_saved: bool,
}

impl ClientFiles for DryRun {
    fn read(&mut self, _: &str) -> Option<String> {
        None
    }

    fn kind(&mut self, _: &str) -> Option<Kind> {
        None
    }

    fn write(&mut self, path: &str, _: &str) -> Result<(), String> {
        self.has_saved |= !path.starts_with("/dev/");
        Ok(())
    }
}

impl HttpClient {
    /// Returns whether a command line uploads stdin.
    pub fn reads_input(name: &str, args: &[&str]) -> bool {
        name == "curl" && curl::reads_input(args)
    }

    /// Starts `curl` or `wget`, and returns its first call. The error is the output of a command
    /// that makes none, such as `curl --version`.
    pub fn start(
        name: &str,
        invocation: &HttpClientCall<'_>,
        files: &mut dyn ClientFiles,
    ) -> Result<(HttpClient, Box<Call>), Output> {
        match name {
            "wget" => wget::start(invocation, files),
            _ => curl::start(invocation, files),
        }
    }

    /// Prints or saves the response to the current call.
    pub fn finish(&self, trace: &Trace, files: &mut dyn ClientFiles) -> Output {
        match self {
            HttpClient::Curl(curl) => curl.finish(trace, files),
            HttpClient::Wget(wget) => wget.finish(trace, files),
        }
    }

    /// Returns whether the client writes the response to a file.
    pub(super) fn saves(&self, trace: &Trace) -> bool {
        let mut files = DryRun { has_saved: false };
        self.finish(trace, &mut files);
        files.has_saved
    }

    /// Returns the call for a redirect, a retry or the next URL, and the delay before it.
    pub fn next(&mut self, trace: &Trace) -> Option<(Duration, Call)> {
        match self {
            HttpClient::Curl(curl) => curl.next(trace),
            HttpClient::Wget(wget) if wget.is_done(trace) => None,
            HttpClient::Wget(wget) => Some((PAUSE_MIN, *Arc::make_mut(wget).next(trace)?)),
        }
    }

    /// Returns the URL of the current call.
    pub fn url(&self) -> String {
        match self {
            HttpClient::Curl(curl) => curl.url.to_string(),
            HttpClient::Wget(wget) => wget.url.to_string(),
        }
    }

    /// Returns whether the command line names more than `limit` URLs, after globbing.
    pub fn has_more_urls_than(&self, limit: usize) -> bool {
        match self {
            HttpClient::Curl(curl) => curl.urls().nth(limit).is_some(),
            HttpClient::Wget(wget) => wget.targets.len() > limit,
        }
    }

    /// Returns whether the user formats the end of the output, with `--write-out`.
    pub fn has_format(&self) -> bool {
        matches!(self, HttpClient::Curl(curl) if !curl.format.is_empty())
    }

    /// Returns whether an HTTP error status fails the command, and its body is dropped.
    pub fn rejects_errors(&self) -> bool {
        match self {
            HttpClient::Curl(curl) => curl.fail,
            HttpClient::Wget(_) => true,
        }
    }

    /// Applies the user's time limits to a call that the host sent with a timeout of its own.
    pub fn apply_time_limits(&self, trace: &mut Trace) {
        let limits = match self {
            HttpClient::Curl(curl) => curl.limits,
            HttpClient::Wget(wget) => wget.limits,
        };
        let duration = |seconds: f64| Duration::micros((seconds * 1e6) as i64);

        if let Outcome::ConnectTimeout(_) = trace.outcome {
            trace.latency = limits.shortest().map_or(trace.latency, duration);
        } else if let Some(limit) = limits.total.map(duration)
            && trace.connected()
            && trace.latency > limit
        {
            let address = output::called(trace).unwrap_or(SocketAddr::from(([0; 4], 0)));
            trace.outcome = Outcome::AnswerTimeout(address);
            trace.latency = limit;
        }
    }
}

/// The user's time limits for one request, in seconds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TimeLimits {
    pub connect: Option<f64>,
    pub total: Option<f64>,
}

impl TimeLimits {
    /// Parses a limit. Zero means none.
    pub fn parse(seconds: &str) -> Option<f64> {
        seconds.parse().ok().filter(|seconds| *seconds > 0.0)
    }

    /// Returns how long to wait for a handler, which the connect timeout doesn't limit.
    pub fn reply_timeout(self) -> Duration {
        let seconds = self.total.unwrap_or(REPLY_SECONDS_MAX).min(REPLY_SECONDS_MAX);
        Duration::micros((seconds * 1e6) as i64)
    }

    pub fn shortest(self) -> Option<f64> {
        self.connect.into_iter().chain(self.total).reduce(f64::min)
    }
}

/// Starts a client in a container.
pub(super) fn begin(
    name: &str,
    args: &[&str],
    ask: &Ask<'_>,
    from: IpAddr,
    files: &mut Files<'_>,
) -> ToolStart {
    if ask.stdin.is_none() && HttpClient::reads_input(name, args) {
        return ToolStart::Reads;
    }

    let stdin = ask.stdin.unwrap_or_default();
    let invocation = HttpClientCall { args, stdin, from, wget_trust: Trust::AnyCertificate };
    let folder = &ask.process.cwd;
    match recent_commands::start(name, &invocation, &mut ContainerFiles { files, folder }) {
        Ok((client, call)) => ToolStart::Calls(call, Tool::Http(client, folder.clone())),
        Err(output) => output.into(),
    }
}

/// A container's files, as seen from a working directory.
pub(super) struct ContainerFiles<'a, 'b> {
    pub files: &'a mut Files<'b>,
    pub folder: &'a str,
}

impl ClientFiles for ContainerFiles<'_, '_> {
    fn read(&mut self, path: &str) -> Option<String> {
        self.files.load(&join(self.folder, path)).ok().map(|text| text.to_string())
    }

    fn kind(&mut self, path: &str) -> Option<Kind> {
        Some(self.files.node(&join(self.folder, path))?.kind)
    }

    fn write(&mut self, path: &str, text: &str) -> Result<(), String> {
        self.files.write(&join(self.folder, path), text, false).map_err(String::from)
    }

    fn make_directory(&mut self, path: &str) {
        let path = join(self.folder, path) + "/";
        for (end, _) in path.match_indices('/').skip(1) {
            // Most of the parents exist already.
            let _ = self.files.make(&path[..end], Kind::Dir, 0o750);
        }
    }
}

/// The URL of a request, with its defaults filled in.
#[derive(Clone, Debug, Default)]
pub(super) struct HttpUrl {
    scheme: String,
    pub tls: bool,
    pub host: String,
    pub port: u16,
    pub authority: String,
    /// The path and query.
    pub path: String,
}

impl HttpUrl {
    pub fn new(text: &str) -> HttpUrl {
        let url = base::Url::parse(text);
        let scheme = url.scheme.unwrap_or("http").to_ascii_lowercase();
        let tls = scheme == "https";
        let default_port = if tls { 443 } else { 80 };
        HttpUrl {
            scheme,
            tls,
            host: url.host.into(),
            port: url.port_or(default_port).unwrap_or(default_port),
            authority: url.address.into(),
            path: url.request_target(),
        }
    }

    /// Returns whether a URL has a port that isn't a 16-bit number.
    pub fn has_bad_port(text: &str) -> bool {
        base::Url::parse(text)
            .port
            .is_some_and(|port| !port.is_empty() && port.parse::<u16>().is_err())
    }

    /// Returns the redirect target of a response to this URL, if any.
    pub fn next(&self, trace: &Trace) -> Option<HttpUrl> {
        let response = trace.http().filter(|response| matches!(response.status, 300..400))?;
        let target =
            shell::urls::redirected(&self.to_string(), response.status, &response.headers)?;
        Some(HttpUrl::new(&target))
    }

    /// Returns the name under which a download is saved by default.
    pub fn file_name(&self) -> &str {
        let name = self.path.split('?').next().and_then(|path| path.rsplit('/').next());
        name.filter(|name| !name.is_empty()).unwrap_or("index.html")
    }
}

impl std::fmt::Display for HttpUrl {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}://{}{}", self.scheme, self.authority, self.path)
    }
}

/// Builds the request for a URL. A `Host` header replaces the URL's host.
pub(super) fn request(
    url: &HttpUrl,
    method: &str,
    headers: Vec<(Str, Str)>,
    body: &str,
) -> Payload {
    let mut host: Str = url.authority.as_str().into();
    let mut rest = Vec::new();
    for (name, value) in headers {
        if name.eq_ignore_ascii_case("host") {
            host = value;
        } else {
            rest.push((name, value));
        }
    }
    Payload::Http(HttpRequest {
        method: method.into(),
        tls: url.tls,
        host,
        path: url.path.as_str().into(),
        headers: rest,
        body: body.into(),
    })
}
