//! Prints and saves the responses that curl receives.

use network::Transfer;
use pki::openssl::date;

use super::*;
use crate::net::output::called;

impl Curl {
    /// Prints or saves one response.
    pub(in crate::net) fn finish(&self, trace: &Trace, files: &mut dyn ClientFiles) -> Output {
        let is_redirected = self.redirect_target(trace).is_some();
        let mut error = self.error(trace, is_redirected);
        let mut out = match &trace.outcome {
            _ if let (Transfer::Partial(response), None) = (&trace.transfer, &self.file) => {
                if self.include_headers { raw(response, false) } else { response.body.to_string() }
            }
            _ if error.is_some() && !self.keeps_body => String::new(),
            Outcome::Answered(Response::Http(response)) if self.include_headers => {
                raw(response, self.headers_only || is_redirected)
            }
            Outcome::Answered(Response::Http(response)) if !is_redirected => {
                response.body.to_string()
            }
            Outcome::Answered(Response::Text(text)) => text.to_string(),
            _ => String::new(),
        };

        if let Some(file) = self.file.as_ref().filter(|_| error.is_none()) {
            let saved = self.save(file, &std::mem::take(&mut out), files);
            error = saved
                .err()
                .map(|why| (23, format!("Failure writing output to destination: {why}")));
        }
        match (self.dump.as_deref(), trace.http()) {
            (Some("-"), Some(response)) => out.insert_str(0, &raw(response, true)),
            (Some(file), Some(response)) => {
                // Ignore errors in writing the header file.
                let _ = self.save(file, &raw(response, true), files);
            }
            _ => {}
        }

        let (status, message) = error.unwrap_or_default();
        if !is_redirected || status != 0 {
            out += &self.written(trace, status);
        }
        let mut err = if self.verbose { self.verbose_output(trace) } else { String::new() };
        if status != 0 && !self.silent {
            err += &format!("curl: ({status}) {message}\n");
        }
        Output { out, err, status, ..Output::default() }
    }

    /// Writes a file, after the headers of the redirects that led to this response.
    fn save(&self, file: &str, text: &str, files: &mut dyn ClientFiles) -> Result<(), String> {
        if let Some((directory, _)) = file.rsplit_once('/').filter(|_| self.creates_directories) {
            files.make_directory(directory);
        }
        let earlier = if self.redirects > 0 { files.read(file) } else { None };
        files.write(file, &(earlier.unwrap_or_default() + text))
    }

    /// Returns the exit code and message of a failed request.
    pub(super) fn error(&self, trace: &Trace, is_redirected: bool) -> Option<(i32, String)> {
        if let Some(path) = &self.unusable_ca_file
            && self.url.tls
            && trace.connected()
        {
            return Some((77, format!("error setting certificate file: {path}")));
        }

        let HttpUrl { host, port, .. } = &self.url;
        let millis = trace.latency.as_millis();
        let received = match &trace.transfer {
            Transfer::Partial(response) => base::bytes::len(&response.body),
            _ => 0,
        };

        Some(match &trace.outcome {
            Outcome::Answered(Response::Http(response)) if self.fail && response.status >= 400 => {
                (22, format!("The requested URL returned error: {}", response.status))
            }
            _ if is_redirected && self.redirects == self.redirects_max => {
                (47, format!("Maximum ({}) redirects followed", self.redirects_max))
            }
            Outcome::Answered(Response::Http(_) | Response::Text(_)) => return None,
            Outcome::Answered(_) => (52, "Empty reply from server".into()),
            Outcome::Unresolved { name, .. } => (6, format!("Could not resolve host: {name}")),
            Outcome::Refused(_) => {
                let cause = "Could not connect to server";
                (7, format!("Failed to connect to {host} port {port} after {millis} ms: {cause}"))
            }
            Outcome::Reset(_) => match (trace.certificate(), &trace.transfer) {
                (Some((_, Some(error))), _) => error.of_curl(),
                (_, Transfer::NotTls) => (
                    35,
                    "TLS connect error: error:0A00010B:SSL routines::wrong version number".into(),
                ),
                (_, Transfer::Partial(_)) => {
                    (18, "transfer closed with outstanding read data remaining".into())
                }
                // The server had read the request, so its kernel closed the connection normally.
                (_, Transfer::Awaited) => (52, "Empty reply from server".into()),
                _ => (56, "Recv failure: Connection reset by peer".into()),
            },
            Outcome::ConnectTimeout(_) => {
                (28, format!("Connection timed out after {millis} milliseconds"))
            }
            Outcome::AnswerTimeout(_) => (
                28,
                format!(
                    "Operation timed out after {millis} milliseconds with {received} bytes received"
                ),
            ),
        })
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
                "remote_port" => called(trace)
                    .filter(|_| !self.connect_to.is_empty())
                    .map_or(self.url.port, |at| at.port())
                    .to_string(),
                "local_ip" => {
                    self.source.or(self.from).filter(|ip| !ip.is_unspecified())?.to_string()
                }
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
        let HttpUrl { host, port, path, authority, .. } = &self.url;
        let mut log = match called(trace) {
            _ if matches!(trace.outcome, Outcome::Unresolved { .. }) => return String::new(),
            _ if trace.reused => format!("* Re-using existing connection with host {host}\n"),
            Some(at) if trace.connected() => {
                format!("*   Trying {at}...\n* Connected to {host} ({}) port {port}\n", at.ip())
            }
            Some(at) => format!("*   Trying {at}...\n"),
            None => String::new(),
        };

        if self.url.tls && self.unusable_ca_file.is_some() {
            return log;
        }

        log += &certificate_lines(trace);
        if trace.connected()
            && trace.certificate().is_none_or(|(_, certificate_error)| certificate_error.is_none())
        {
            let host = self.header("Host").map_or(authority.as_str(), Str::as_str);
            log += &format!("> {} {path} HTTP/1.1\n> Host: {host}\n>\n", self.asked);
        }
        if let Some(response) = trace.http() {
            raw(response, true).lines().for_each(|line| log += &format!("< {line}\n"));
        }
        log
    }
}

/// Returns the `curl -v` lines about the server certificate, or an empty string without TLS.
fn certificate_lines(trace: &Trace) -> String {
    let Some((leaf, _)) = trace.certificate() else { return String::new() };
    let (from, to) = (date(leaf.not_before), date(leaf.not_after));
    format!(
        "* Server certificate:\n*  subject: {}\n*  start date: {from}\n*  expire date: {to}\n*  issuer: {}\n",
        leaf.subject.replace(" = ", "=").replace(", ", "; "),
        leaf.issuer.replace(" = ", "=").replace(", ", "; "),
    )
}
