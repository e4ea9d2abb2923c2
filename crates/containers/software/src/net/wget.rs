//! Simulates BusyBox wget.
//!
//! Known deviations:
//! - Like GNU Wget, it can check certificates, and continues with the next URL after a failure.
//! - In a container, it checks none without `--ca-certificate`. Outside BusyBox, that is an assumption.

use super::http_client::{HttpUrl, TimeLimits, request};
use super::output::{called, reason};
use super::*;

/// As in BusyBox, `-t` is accepted, but there is only one attempt.
const OPTIONS: &str = "O:=output-document P:=directory-prefix T:=timeout --header: --post-data: U:=user-agent --spider \
    q=quiet S=server-response t:=tries --no-check-certificate --ca-certificate: \
    --no-verbose --no-cache --no-proxy Y: c=continue 4 n:";
/// The maximum number of redirects to follow.
const REDIRECTS_MAX: u8 = 16;

/// The options and progress of a wget invocation.
#[derive(Clone, Debug, Default)]
pub struct Wget {
    from: Option<IpAddr>,
    /// The URL arguments, and the index of the current one.
    pub(super) targets: Vec<HttpUrl>,
    index: usize,
    /// The URL of the current request, after `redirects` redirects.
    pub(super) url: HttpUrl,
    redirects: u8,
    headers: Vec<(Str, Str)>,
    body: Option<String>,
    trust: Trust,
    /// Whether `--no-check-certificate` was given.
    is_insecure: bool,
    /// The contents of the file that `--ca-certificate` names.
    authorities: Option<Str>,
    pub(super) limits: TimeLimits,
    /// The output file (`-O`), or `-` for stdout.
    file: Option<String>,
    /// The directory for downloads that keep their names (`-P`), with a trailing slash.
    folder: String,
    quiet: bool,
    /// Whether to print the response headers (`-S`).
    shows_headers: bool,
}

/// Parses the command line and builds the first request.
pub(super) fn start(
    invocation: &HttpClientCall<'_>,
    files: &mut dyn ClientFiles,
) -> Result<(HttpClient, Box<Call>), Output> {
    let options = shell::parse_options("wget", OPTIONS, invocation.args)
        .map_err(|usage| Output::not_simulated(usage, 2))?;

    let mut wget =
        Wget { from: Some(invocation.from), trust: invocation.wget_trust, ..Wget::default() };
    let mut agent = base::lit!("Wget");
    for (option, value) in options {
        match option.as_str() {
            "" if HttpUrl::has_bad_port(&value) => {
                let address = base::Url::parse(&value).address;
                return Err(Output::error(format!("wget: bad port spec '{address}'\n"), 1));
            }
            "" => wget.targets.push(HttpUrl::new(&value)),
            "O" => wget.file = Some(value),
            "P" => wget.folder = format!("{}/", value.trim_end_matches('/')),
            "spider" if wget.file.is_none() => wget.file = Some("/dev/null".into()),
            "q" => wget.quiet = true,
            "S" => wget.shows_headers = true,
            "T" => wget.limits.total = TimeLimits::parse(&value),
            "U" => agent = value.into(),
            "header" => wget.headers.extend(header(&value)),
            "post-data" => wget.body = Some(value),
            "no-check-certificate" => {
                wget.trust = Trust::AnyCertificate;
                wget.is_insecure = true;
            }
            "ca-certificate" => {
                wget.trust = Trust::Given;
                wget.authorities = Some(files.read(&value).unwrap_or_default().into());
            }
            _ => {}
        }
    }

    wget.add_default_header("User-Agent", agent);
    if wget.body.is_some() {
        wget.add_default_header("Content-Type", base::lit!("application/x-www-form-urlencoded"));
    }

    let call = wget.call_target(0).ok_or_else(|| Output::error("wget: missing URL\n", 1))?;
    Ok((HttpClient::Wget(Arc::new(wget)), call))
}

impl Wget {
    /// Returns whether it trusts a certificate's issuer without a check, although the real wget has one.
    pub(super) fn assumes_issuer(&self, certificate: &network::Certificate, image: &str) -> bool {
        match self.trust {
            Trust::AnyCertificate => !self.is_insecure && image != "busybox",
            Trust::Given => certificate.is_invented,
            Trust::Public => false,
        }
    }

    fn add_default_header(&mut self, name: &str, value: Str) {
        if !self.headers.iter().any(|(existing, _)| existing.eq_ignore_ascii_case(name)) {
            self.headers.push((name.into(), value));
        }
    }

    /// Builds the call for the URL argument at `index`, if there is one.
    fn call_target(&mut self, index: usize) -> Option<Box<Call>> {
        self.url = self.targets.get(index)?.clone();
        self.index = index;
        self.redirects = 0;
        self.call(self.body.as_deref())
    }

    fn call(&self, body: Option<&str>) -> Option<Box<Call>> {
        // A custom `Host` header doesn't apply after a redirect to another host.
        let mut headers = self.headers.clone();
        if self.url.host != self.targets[self.index].host {
            headers.retain(|(name, _)| !name.eq_ignore_ascii_case("host"));
        }

        let method = if body.is_some() { "POST" } else { "GET" };
        let payload = request(&self.url, method, headers, body.unwrap_or_default());
        let wait_seconds = self.limits.total.unwrap_or(900.0);
        let mut call = call(self.from?, &self.url.host, self.url.port, payload, wait_seconds);
        call.trust = self.trust;
        call.authorities.clone_from(&self.authorities);
        Some(call)
    }

    /// Returns whether neither a redirect nor another URL follows a response.
    pub(super) fn is_done(&self, trace: &Trace) -> bool {
        self.index + 1 >= self.targets.len() && self.url.next(trace).is_none()
    }

    /// Returns the call for a redirect or for the next URL, if any.
    pub(super) fn next(&mut self, trace: &Trace) -> Option<Box<Call>> {
        let Some(url) = self.url.next(trace).filter(|_| self.redirects < REDIRECTS_MAX) else {
            return self.call_target(self.index + 1);
        };

        self.url = url;
        self.redirects += 1;
        let repeats_body = trace.http()?.status >= 307;
        self.call(self.body.as_deref().filter(|_| repeats_body))
    }

    /// Prints or saves one response.
    pub(super) fn finish(&self, trace: &Trace, files: &mut dyn ClientFiles) -> Output {
        let mut output = Output::default();

        // wget resolves the name before it prints "Connecting to".
        if !self.quiet && !matches!(trace.outcome, Outcome::Unresolved { .. }) {
            let address = called(trace).map(|address| format!(" ({address})")).unwrap_or_default();
            output.err = format!("Connecting to {}{address}\n", self.url.authority);
        }
        if let Some(response) = trace.http().filter(|_| self.shows_headers) {
            for line in raw(response, true).lines().filter(|line| !line.is_empty()) {
                output.err += &format!("  {line}\n");
            }
        }

        if let Err(message) = self.receive(trace, files, &mut output) {
            output.err += &format!("wget: {message}\n");
            output.status = 1;
        }
        output
    }

    /// Delivers the body of a final response to stdout or its file.
    fn receive(
        &self,
        trace: &Trace,
        files: &mut dyn ClientFiles,
        output: &mut Output,
    ) -> Result<(), String> {
        let response = trace.http().ok_or_else(|| match trace.certificate() {
            Some((_, Some(error))) => error.of_curl().1,
            _ => failure(&trace.outcome, &self.url.authority),
        })?;
        if self.url.next(trace).is_some() {
            return if self.redirects < REDIRECTS_MAX {
                Ok(())
            } else {
                Err("too many redirections".into())
            };
        }
        if let status @ 400.. = response.status {
            return Err(format!("server returned error: HTTP/1.1 {status} {}", response.reason()));
        }

        let default_file = || format!("{}{}", self.folder, self.targets[self.index].file_name());
        let file = self.file.clone().unwrap_or_else(default_file);
        if file == "-" {
            output.out = response.body.to_string();
            return Ok(());
        }

        // With `-O`, all the documents go into one file.
        let earlier = if self.index > 0 && self.file.is_some() { files.read(&file) } else { None };
        let text = earlier.unwrap_or_default() + response.body.as_str();
        files.write(&file, &text).map_err(|why| format!("can't open '{file}': {why}"))?;
        if !self.quiet && file != "/dev/null" {
            output.err += &format!("saving to '{file}'\n'{file}' saved\n");
        }
        Ok(())
    }
}

/// Returns wget's error message for a failed request. `authority` is the URL's host and port.
fn failure(outcome: &Outcome, authority: &str) -> String {
    match outcome {
        Outcome::Answered(_) => "error getting response".into(),
        Outcome::AnswerTimeout(_) => "download timed out".into(),
        Outcome::Unresolved { .. } => format!("bad address '{authority}'"),
        Outcome::Reset(_) => "error getting response: Connection reset by peer".into(),
        Outcome::Refused(at) | Outcome::ConnectTimeout(at) => {
            format!("can't connect to remote host ({}): {}", at.ip(), reason(outcome))
        }
    }
}
