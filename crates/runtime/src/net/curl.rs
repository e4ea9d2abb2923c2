//! Simulates curl. URLs are fetched in order, reusing one connection per server.
//!
//! Known deviations:
//! - There is no progress meter, and transfers never run in parallel.
//! - Client certificates aren't sent.

use network::Connection;
use pki::openssl::date;
use shell::urls::REDIRECTS_MAX;

use super::output::called;
use super::*;

/// The options from `--compressed` on can't change a result in the simulator.
const OPTIONS: &str = "o:=output O=remote-name w:=write-out H:=header X:=request d:=data --data-raw: --data-binary: \
    --data-urlencode: --json: T:=upload-file F:=form m:=max-time --connect-timeout: A:=user-agent u:=user b:=cookie \
    e:=referer --retry: --retry-delay: --retry-connrefused --retry-all-errors --resolve: --cacert: k=insecure --url: \
    --rate: D:=dump-header g=globoff s=silent S=show-error f=fail --fail-with-body i=include I=head G=get v=verbose \
    L=location V=version --compressed --no-progress-meter --progress-bar N=no-buffer 4=ipv4 --http1.1 --http2 \
    --tlsv1.2 --tlsv1.3 --proto: --noproxy: --keepalive-time: --no-keepalive Z=parallel E:=cert --key: --retry-max-time:";
/// The status codes that `--retry` treats as transient.
const TRANSIENT: [u16; 6] = [408, 429, 500, 502, 503, 504];
/// The maximum number of idle connections to keep.
const OPEN_MAX: usize = 5;

/// The options and progress of a curl invocation.
#[derive(Clone, Debug, Default)]
pub struct Curl {
    from: Option<IpAddr>,
    folder: Str,
    /// The URL arguments. `outputs` has their output files, where an empty name means `-O`.
    targets: Vec<String>,
    outputs: Vec<String>,
    /// Whether URL globbing is disabled (`-g`).
    literal: bool,
    method: Option<String>,
    headers: Vec<(Str, Str)>,
    body: Option<String>,
    trust: Trust,
    /// The `--resolve` entries, each as `name:port:address`.
    resolve: Vec<String>,
    wait_seconds: f64,
    /// The minimum interval between request starts (`--rate`).
    every: Duration,
    retry: Retry,
    silent: bool,
    /// Whether to print the body of a response that `fail` rejects.
    keeps_body: bool,
    fail: bool,
    /// Whether to print the response headers (`-i`).
    include_headers: bool,
    /// Whether to print only the response headers (`-I`).
    headers_only: bool,
    verbose: bool,
    /// The file to write response headers to (`-D`).
    dump: Option<String>,
    /// Whether to follow redirects (`-L`). `redirects` counts them for the current URL.
    follows: bool,
    redirects: u8,
    format: String,
    /// The index of the next URL argument, and the index within its glob expansion.
    place: (usize, u64),
    /// Idle keep-alive connections, by host and port.
    open: Vec<(String, u16, Arc<Connection>)>,
    /// The output file of the current request.
    file: Option<String>,
    url: Url,
    /// The method of the current request.
    asked: String,
}

/// The `--retry` options.
#[derive(Clone, Debug, Default)]
struct Retry {
    /// The maximum number of retries for each URL, and how many the current one has had.
    limit: u32,
    used: u32,
    /// The fixed delay. If it is zero, the delay starts at one second and doubles.
    delay: Duration,
    on_refusal: bool,
    on_any_error: bool,
}

/// Parses the command line and starts the first request.
pub(super) fn begin(args: &[&str], ask: &Ask<'_>, ip: IpAddr, files: &Files<'_>) -> ToolStart {
    let (from, folder) = (Some(ip), ask.process.cwd.clone());
    let mut curl =
        Curl { from, folder, trust: Trust::Public, wait_seconds: 300.0, ..Curl::default() };
    let (mut shows, mut kind) = (false, "application/x-www-form-urlencoded");
    let options = match flags(ask, OPTIONS, args) {
        Ok(options) => options,
        Err(usage) => return usage,
    };
    for (name, value) in options.iter().map(|(name, value)| (name, value.as_str())) {
        match name.as_str() {
            "d" | "data-raw" | "data-binary" | "data-urlencode" | "json" | "T" | "F" => {
                let text = match data(value, ask, files) {
                    Ok(text) => text,
                    Err(instead) => return instead,
                };
                if let Some(size) = sparse_size(name, value, ask, files) {
                    curl.headers.push((base::lit!("Content-Length"), size.to_string().into()));
                }
                if name == "json" {
                    kind = "application/json";
                }
                curl.body = Some(curl.body.map_or(text.clone(), |old| format!("{old}&{text}")));
            }
            "rate" => match parse_rate(value) {
                Some(every) => curl.every = every,
                None => return fails("curl: option --rate: is badly used here\n", 2),
            },
            "S" => shows = true,
            "V" => {
                return ToolStart::Said(
                    "curl 8.14.1 (x86_64-pc-linux-gnu)\n".into(),
                    String::new(),
                    0,
                );
            }
            name => curl.set(name, value),
        }
    }
    curl.silent &= !shows;
    if curl.targets.iter().any(|target| url(target).host.is_empty()) {
        return fails("curl: (3) URL rejected: No host part in the URL\n", 3);
    }
    let sends = curl.body.is_some() && curl.method.as_deref() != Some("GET");
    let usual = [("Content-Type", kind), ("User-Agent", "curl/8.14.1"), ("Accept", "*/*")];
    for (name, value) in usual.into_iter().skip(usize::from(!sends)) {
        if curl.header(name).is_none() {
            curl.headers.push((name.into(), value.into()));
        }
    }
    match curl.call() {
        Some(call) => ToolStart::Calls(call, Tool::Curl(Box::new(curl))),
        None => fails("curl: try 'curl --help' or 'curl --manual' for more information\n", 2),
    }
}

/// Resolves a `-d` argument: literal text, `@FILE`, or `@-` for stdin.
fn data(value: &str, ask: &Ask<'_>, files: &Files<'_>) -> Result<String, ToolStart> {
    match value.strip_prefix('@') {
        Some("-") => ask.stdin.map(str::to_string).ok_or(ToolStart::Reads),
        Some(path) => match files.load(&join(&ask.process.cwd, path)) {
            Ok(text) => Ok(text.to_string()),
            Err(_) => Err(fails("curl: option -d: error encountered when reading a file\n", 26)),
        },
        None => Ok(value.to_string()),
    }
}

/// Returns the size of the file that an option uploads, if its contents aren't stored, as with a
/// file that `dd` filled from `/dev/zero`.
fn sparse_size(option: &str, value: &str, ask: &Ask<'_>, files: &Files<'_>) -> Option<u64> {
    let path = match option {
        "T" => value,
        "F" => value.split_once("=@")?.1.split(';').next()?,
        _ => value.strip_prefix('@')?,
    };
    match files.node(&join(&ask.process.cwd, path))?.kind {
        shell::files::Kind::File(ref text, unstored @ 1..) => {
            Some(unstored.saturating_add(shell::bytes::len(text) as u64))
        }
        _ => None,
    }
}

/// Parses a rate such as `10/s` or `1/5m` into an interval. A bare number is per hour.
fn parse_rate(rate: &str) -> Option<Duration> {
    let (count, span) = rate.split_once('/').unwrap_or((rate, "h"));
    let mut units = [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400)].into_iter();
    let (times, unit) =
        units.find_map(|(letter, unit)| Some((span.strip_suffix(letter)?, unit)))?;
    let times = if times.is_empty() { 1 } else { times.parse::<u16>().ok()? };
    let span = Duration::secs(i64::from(times) * unit);
    span.0.checked_div(count.parse::<u32>().ok()?.into()).map(Duration)
}

impl Curl {
    fn set(&mut self, flag: &str, value: &str) {
        match flag {
            "" | "url" => self.targets.push(value.into()),
            "o" | "O" => self.outputs.push(value.into()),
            "g" => self.literal = true,
            "w" => self.format = value.into(),
            "H" => self.headers.extend(header(value)),
            "X" => self.method = Some(value.into()),
            "m" | "connect-timeout" => {
                self.wait_seconds = self.wait_seconds.min(value.parse().unwrap_or(f64::MAX));
            }
            "k" => self.trust = Trust::AnyCertificate,
            "cacert" => self.trust = Trust::Given,
            "resolve" => self.resolve.push(value.into()),
            "A" => self.headers.push((base::lit!("User-Agent"), value.into())),
            "u" => {
                let basic = format!("Basic {}", encoded(value));
                self.headers.push((base::lit!("Authorization"), basic.into()));
            }
            "b" => self.headers.push((base::lit!("Cookie"), value.into())),
            "e" => self.headers.push((base::lit!("Referer"), value.into())),
            "retry" => self.retry.limit = value.parse().unwrap_or(0),
            "retry-delay" => {
                self.retry.delay = Duration::secs(value.parse::<u16>().unwrap_or(0).into())
            }
            "retry-connrefused" => self.retry.on_refusal = true,
            "retry-all-errors" => self.retry.on_any_error = true,
            "fail-with-body" => (self.fail, self.keeps_body) = (true, true),
            "s" => self.silent = true,
            "f" => self.fail = true,
            "i" => self.include_headers = true,
            "I" => {
                self.include_headers = true;
                self.headers_only = true;
                self.method = Some("HEAD".into());
            }
            "G" => self.method = Some("GET".into()),
            "v" => self.verbose = true,
            "L" => self.follows = true,
            "D" => self.dump = Some(value.into()),
            _ => {}
        }
    }

    fn header(&self, name: &str) -> Option<&Str> {
        self.headers
            .iter()
            .find(|(header_name, _)| header_name.eq_ignore_ascii_case(name))
            .map(|(_, value)| value)
    }

    /// Keeps the response's connection for reuse, and returns the next call with the delay before
    /// it.
    pub(super) fn next(&mut self, trace: &Trace) -> Option<(Duration, Call)> {
        let closes = self.header("Connection").is_some_and(|is| is.eq_ignore_ascii_case("close"));
        if let Some(connection) = trace.connection().filter(|_| !closes) {
            self.open.insert(0, (self.url.host.clone(), self.url.port, connection));
            self.open.truncate(OPEN_MAX);
        }
        if let Some(url) = self.redirect_target(trace).filter(|_| self.redirects < REDIRECTS_MAX) {
            self.redirects += 1;
            let repeats = trace.http().is_some_and(|answer| answer.status >= 307);
            return Some((PAUSE_MIN, *self.call_to(url, repeats)?));
        }
        if self.retry.used < self.retry.limit && self.is_retriable(trace) {
            let backoff = Duration::secs((1_i64 << self.retry.used.min(10)).min(600));
            self.retry.used += 1;
            let delay = if self.retry.delay == Duration::ZERO { backoff } else { self.retry.delay };
            return Some((delay, *self.call_to(self.url.clone(), true)?));
        }
        Some(((self.every - trace.latency).max(PAUSE_MIN), *self.call()?))
    }

    fn is_retriable(&self, trace: &Trace) -> bool {
        let is_wanted = self.retry.on_any_error;
        match (&trace.outcome, trace.http()) {
            (_, Some(answer)) => {
                TRANSIENT.contains(&answer.status) || is_wanted && self.fail && answer.status >= 400
            }
            (
                Outcome::Unresolved { .. } | Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_),
                _,
            ) => true,
            _ => is_wanted || self.retry.on_refusal && !trace.connected(),
        }
    }

    /// Returns the redirect target if redirects are followed.
    fn redirect_target(&self, trace: &Trace) -> Option<Url> {
        self.url.next(trace).filter(|_| self.follows)
    }

    fn next_url(&mut self) -> Option<Url> {
        loop {
            let (word, nth) = self.place;
            let target = self.targets.get(word)?;
            let found = match self.literal {
                true => (nth == 0).then(|| target.clone()),
                false => shell::urls::nth(target, nth),
            };
            self.place = if found.is_some() { (word, nth + 1) } else { (word + 1, 0) };
            if let Some(found) = found {
                return Some(url(&found));
            }
        }
    }

    /// Builds the call for the next URL, if there is one.
    fn call(&mut self) -> Option<Box<Call>> {
        let url = self.next_url()?;
        (self.redirects, self.retry.used) = (0, 0);
        let remote_name = url.path.split('?').next().and_then(|path| path.rsplit('/').next());
        let file = self.outputs.get(self.place.0).map(String::as_str);
        let file = if file == Some("") { remote_name } else { file };
        self.file =
            file.filter(|file| !matches!(*file, "" | "-")).map(|file| join(&self.folder, file));
        self.call_to(url, true)
    }

    /// Builds the call for a URL, including the body if `sends` is set.
    fn call_to(&mut self, mut url: Url, sends: bool) -> Option<Box<Call>> {
        let mut body = self.body.as_deref().filter(|_| sends);
        let method = self.method.as_deref().unwrap_or(if body.is_none() { "GET" } else { "POST" });
        if let Some(text) = body.take_if(|_| method == "GET") {
            let glue = if url.path.contains('?') { '&' } else { '?' };
            url.path = format!("{}{glue}{text}", url.path);
        }
        // Drop a custom `Host` header when redirected to another host.
        let moved = self.redirects > 0 && url.host != self.url.host;
        let headers =
            self.headers.iter().filter(|(name, _)| !moved || !name.eq_ignore_ascii_case("host"));
        let payload = request(&url, method, headers.cloned().collect(), body.unwrap_or_default());
        let mut made = call(self.from?, &url.host, url.port, payload, self.wait_seconds);
        if url.tls {
            made.trust = self.trust;
        }
        if let Some(address) = self.resolve.iter().find_map(|text| {
            let (name, rest) = text.split_once(':')?;
            let (port, address) = rest.split_once(':')?;
            let fits = name == url.host && (port == "*" || port == url.port.to_string());
            fits.then(|| address.trim_matches(['[', ']']).parse::<IpAddr>().ok())?
        }) {
            made.to = To::Ip(address);
            made.server_name = Some(url.host.as_str().into());
        }
        let open =
            self.open.iter().position(|(host, port, _)| (host, *port) == (&url.host, url.port));
        made.over = open.map(|at| self.open.remove(at).2);
        (self.asked, self.url) = (method.into(), url);
        Some(made)
    }

    /// Returns the stdout, stderr and exit code for one response.
    pub(super) fn finish(&self, trace: &Trace, files: &mut Files<'_>) -> (String, String, i32) {
        let (host, port, millis) = (&self.url.host, self.url.port, trace.latency.as_millis());
        let (mut out, mut err, mut code) = (String::new(), String::new(), 0);
        let goes_on = self.redirect_target(trace).is_some();
        let certificate_error =
            trace.certificate().and_then(|(_, certificate_error)| certificate_error);
        match &trace.outcome {
            Outcome::Answered(Response::Http(response)) => {
                let status = response.status;
                if self.fail && status >= 400 {
                    err = format!("curl: (22) The requested URL returned error: {status}\n");
                    code = 22;
                    if self.keeps_body {
                        out = response.body.to_string();
                    }
                } else if goes_on && self.redirects == REDIRECTS_MAX {
                    err = format!("curl: (47) Maximum ({REDIRECTS_MAX}) redirects followed\n");
                    code = 47;
                } else if self.include_headers {
                    out = raw(response, self.headers_only || goes_on);
                } else if !goes_on {
                    out = response.body.to_string();
                }
            }
            Outcome::Answered(Response::Text(text)) => out += text,
            Outcome::Answered(_) => {
                err = "curl: (52) Empty reply from server\n".into();
                code = 52;
            }
            Outcome::Unresolved { name, .. } => {
                err = format!("curl: (6) Could not resolve host: {name}\n");
                code = 6;
            }
            Outcome::Refused(_) => {
                err = format!(
                    "curl: (7) Failed to connect to {host} port {port} after {millis} ms: Could not connect to server\n"
                );
                code = 7;
            }
            Outcome::Reset(_) => {
                (err, code) = match certificate_error {
                    Some(why) => {
                        let (code, words) = why.of_curl();
                        (format!("curl: ({code}) {words}\n"), code)
                    }
                    None => ("curl: (56) Recv failure: Connection reset by peer\n".into(), 56),
                };
            }
            Outcome::ConnectTimeout(_) => {
                err = format!("curl: (28) Connection timed out after {millis} milliseconds\n");
                code = 28;
            }
            Outcome::AnswerTimeout(_) => {
                err = format!(
                    "curl: (28) Operation timed out after {millis} milliseconds with 0 bytes received\n"
                );
                code = 28;
            }
        }
        if let Some(file) = &self.file
            && code == 0
        {
            if let Err(why) = files.write(file, &out, false) {
                err = format!("curl: (23) Failure writing output to destination: {why}\n");
                code = 23;
            }
            out.clear();
        }
        match (self.dump.as_deref(), trace.http()) {
            (Some("-"), Some(response)) => out.insert_str(0, &raw(response, true)),
            // Ignore errors in writing the header file.
            (Some(file), Some(response)) => {
                let _ = files.write(
                    &join(&self.folder, file),
                    &raw(response, true),
                    self.redirects > 0,
                );
            }
            _ => {}
        }
        if !goes_on || code != 0 {
            out += &self.written(trace, code);
        }
        if self.silent {
            err.clear();
        }
        if self.verbose {
            err.insert_str(0, &self.verbose_output(trace));
        }
        (out, err, code)
    }

    /// Expands the `--write-out` format.
    fn written(&self, trace: &Trace, code: i32) -> String {
        let answer = trace.http();
        let header = |name| answer.and_then(|answer| answer.header(name)).map(Str::to_string);
        shell::urls::written(&tools::unescape(&self.format), |name| {
            Some(match name {
                "http_code" | "response_code" => format!("{:03}", answer.map_or(0, |a| a.status)),
                "size_download" => answer.map_or(0, |answer| answer.body.len()).to_string(),
                "num_connects" => u8::from(trace.connected() && !trace.reused).to_string(),
                "num_redirects" => self.redirects.to_string(),
                "remote_ip" => called(trace)?.ip().to_string(),
                "remote_port" => self.url.port.to_string(),
                "local_ip" => self.from?.to_string(),
                "url_effective" | "url" => self.url.to_string(),
                "redirect_url" => self.url.next(trace)?.to_string(),
                "content_type" => header("Content-Type")?,
                "exitcode" => code.to_string(),
                _ if name.starts_with("time_") => format!("{:.6}", trace.latency.as_secs_f64()),
                _ => return None,
            })
        })
    }

    /// Returns the `--verbose` output.
    fn verbose_output(&self, trace: &Trace) -> String {
        let Url { host, port, path, authority, .. } = &self.url;
        let Some(at) =
            called(trace).filter(|_| !matches!(trace.outcome, Outcome::Unresolved { .. }))
        else {
            return String::new();
        };
        let mut said = format!("*   Trying {at}...\n");
        if trace.reused {
            said = format!("* Re-using existing connection with host {host}\n");
        } else if trace.connected() {
            said += &format!("* Connected to {host} ({}) port {port}\n", at.ip());
        }
        said += &greeting(trace);
        if trace.connected()
            && trace.certificate().is_none_or(|(_, certificate_error)| certificate_error.is_none())
        {
            let host = self.header("Host").map_or(authority.as_str(), Str::as_str);
            said += &format!("> {} {path} HTTP/1.1\n> Host: {host}\n>\n", self.asked);
        }
        if let Some(response) = trace.http() {
            raw(response, true).lines().for_each(|line| said += &format!("< {line}\n"));
        }
        said
    }
}

/// Returns the `curl -v` lines about the server certificate, or an empty string without TLS.
pub fn greeting(trace: &Trace) -> String {
    let Some((leaf, _)) = trace.certificate() else { return String::new() };
    let (from, to) = (date(leaf.not_before), date(leaf.not_after));
    format!(
        "* Server certificate:\n*  subject: {}\n*  start date: {from}\n*  expire date: {to}\n*  issuer: {}\n",
        leaf.subject.replace(" = ", "=").replace(", ", "; "),
        leaf.issuer.replace(" = ", "=").replace(", ", "; "),
    )
}
