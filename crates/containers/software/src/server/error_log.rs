//! Words a [`Refusal`] as a line of a web server's error log.
//!
//! Known deviations:
//! - Process IDs and connection numbers are fixed, and `error_log` and `LogLevel` have no effect.
//! - A proxy's upstream errors always go to the container's log.

use api::time::Civil;
use base::{Instant, Str};
use network::{HttpRequest, IpAddr, Outcome, Refusal};

use super::{DefaultResponse, LOG_FILE_MAX, RequestContext, Server};

/// A web server whose responses and errors are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flavor {
    /// nginx.
    Nginx,
    /// Apache httpd.
    Apache,
    /// Python's `http.server`.
    Python,
}

/// A refused request.
pub struct ErrorEntry<'a> {
    /// When it was refused.
    pub now: Instant,
    /// The client's IP address.
    pub client: IpAddr,
    /// The request.
    pub request: &'a HttpRequest,
    /// Why it was refused.
    pub refusal: &'a Refusal,
}

impl Flavor {
    /// Recognizes a file server by its `Server` header.
    pub fn of(server: &Server) -> Option<Flavor> {
        let DefaultResponse::Files(_, _, name) = &server.says else { return None };
        match name.split('/').next()? {
            "nginx" => Some(Flavor::Nginx),
            "Apache" => Some(Flavor::Apache),
            "SimpleHTTP" => Some(Flavor::Python),
            _ => None,
        }
    }
}

impl ErrorEntry<'_> {
    /// Returns the line that a server logs at its default level, if it logs one.
    pub fn line(&self, flavor: Flavor) -> Option<Str> {
        let client = self.client;
        let line = match (flavor, self.refusal) {
            (Flavor::Nginx, _) => self.of_nginx()?,
            (Flavor::Apache, Refusal::Unreadable { path, obstacle, .. }) => {
                let error = if path == obstacle {
                    format!("AH00132: file permissions deny server access: {path}")
                } else {
                    format!(
                        "AH00035: access to {} denied (filesystem path '{path}') because search \
                         permissions are missing on a component of the path",
                        self.request.bare_path()
                    )
                };
                format!("[core:error] [pid 8] (13)Permission denied: [client {client}] {error}")
            }
            _ => return None,
        };
        Some(line.into())
    }

    /// Returns whether a line of a log is such an entry.
    pub fn is_line(line: &str) -> bool {
        line.contains(", request: \"") || line.starts_with("[core:error] [pid 8]")
    }

    fn of_nginx(&self) -> Option<String> {
        let is_index = self.request.bare_path().ends_with('/');
        let mut upstream = String::new();
        let error = match self.refusal {
            Refusal::NoIndex { directory, .. } => {
                format!("directory index of \"{directory}/\" is forbidden")
            }
            Refusal::NoFile { path, .. } if is_index => {
                format!("\"{path}\" is not found (2: No such file or directory)")
            }
            Refusal::NoFile { path, .. } => {
                format!("open() \"{path}\" failed (2: No such file or directory)")
            }
            Refusal::Unreadable { path, obstacle, .. } if is_index && path != obstacle => {
                format!("\"{path}\" is forbidden (13: Permission denied)")
            }
            Refusal::Unreadable { path, .. } => {
                format!("open() \"{path}\" failed (13: Permission denied)")
            }
            Refusal::BodyTooLarge { size, .. } => {
                format!("client intended to send too large body: {size} bytes")
            }
            Refusal::SourceDenied { .. } => "access forbidden by rule".into(),
            Refusal::Upstream(Outcome::Unresolved { name, .. }) => {
                format!("{} could not be resolved (3: Host not found)", name.trim_end_matches('.'))
            }
            Refusal::Upstream(outcome) => {
                let timed_out = "upstream timed out (110: Connection timed out)";
                let (to, error) = match outcome {
                    Outcome::Refused(to) => (to, "connect() failed (111: Connection refused)"),
                    Outcome::Reset(to) => (to, "recv() failed (104: Connection reset by peer)"),
                    Outcome::ConnectTimeout(to) | Outcome::AnswerTimeout(to) => (to, timed_out),
                    Outcome::Answered(_) | Outcome::Unresolved { .. } => return None,
                };
                let phase = match outcome {
                    Outcome::Refused(_) | Outcome::ConnectTimeout(_) => "connecting to",
                    _ => "reading response header from",
                };
                upstream = format!(", upstream: \"http://{to}\"");
                format!("{error} while {phase} upstream")
            }
            _ => return None,
        };

        let Civil { year, month, day, hour, minute, second, .. } = Civil::from(self.now);
        let HttpRequest { method, path, host, .. } = self.request;
        Some(format!(
            "{year}/{month:02}/{day:02} {hour:02}:{minute:02}:{second:02} [error] 29#29: *1 {error}, \
             client: {}, server: localhost, request: \"{method} {path} HTTP/1.1\"{upstream}, \
             host: \"{host}\"",
            self.client
        ))
    }
}

impl Server {
    /// Writes the context's refusal to the error log, which is a file if a volume hides the image's link.
    #[cold]
    pub(super) fn log_refusal(&self, request: &HttpRequest, at: &mut RequestContext<'_>) {
        let Some((refusal, flavor)) = at.refusal.as_ref().zip(Flavor::of(self)) else { return };
        let entry = ErrorEntry { now: at.now, client: at.client, request, refusal };
        let Some(line) = entry.line(flavor) else { return };

        match self.logs.get(1).filter(|path| at.files.mounted(path).is_some()) {
            Some(path) => append(at, path, &line),
            None => at.log.line(at.now, line),
        }
    }
}

/// Appends a line to a log file. A log that can't be written doesn't stop the server.
pub(super) fn append(at: &mut RequestContext<'_>, path: &str, line: &str) {
    let is_full = at.files.node(path).is_some_and(|node| node.size() > LOG_FILE_MAX);
    let _ = at.files.write(path, &format!("{line}\n"), !is_full);
}
