//! HTTP request logging for `-v=6` and above.
//!
//! Known deviations:
//! - There are no discovery requests, watches and streams aren't logged, and responses take no
//!   time.

use base::Instant;

use crate::server::{Headers, Response};

/// The lowest level that logs responses. The next level adds requests and headers, and the one
/// after that adds bodies.
pub(crate) const FROM: i64 = 6;
const SERVER: &str = "https://kubernetes.default:6443";
/// The maximum number of body bytes to log.
const BODY_MAX: usize = 1_024;

/// A request to log.
pub(crate) struct LoggedRequest<'a> {
    pub method: &'a str,
    pub path: &'a str,
    pub headers: Headers<'a>,
    pub body: &'a [u8],
}

/// Formats the log lines for a request and its response.
pub(crate) fn log_lines(
    level: i64,
    now: Instant,
    request: &LoggedRequest<'_>,
    response: &Response,
) -> String {
    let head = format!("I{} 1 round_trippers.go]", shell::commands::date(now, "%m%d %T.%6N"));
    let target = format!("verb=\"{}\" url=\"{SERVER}{}\"", request.method, request.path);
    let logs_bodies = level > FROM + 1;

    let mut out = String::new();
    if logs_bodies {
        out += &body_lines(&head, "Request", request.body);
    }
    if level > FROM {
        out += &format!("{head} \"Request\" {target} headers=<\n");
        for (name, value) in request.headers {
            let value =
                if name.eq_ignore_ascii_case("authorization") { "Bearer <masked>" } else { value };
            out += &format!("\t{name}: {value}\n");
        }
        out += " >\n";
    }

    let status =
        format!("{} {}", response.code, network::HttpResponse::new(response.code, "").reason());
    out += &format!("{head} \"Response\" {target} status=\"{status}\" milliseconds=0\n");
    if logs_bodies {
        out += &body_lines(&head, "Response", &response.body);
    }
    out
}

/// Formats the start of a body, unless it is empty.
fn body_lines(head: &str, direction: &str, body: &[u8]) -> String {
    if body.is_empty() {
        return String::new();
    }

    let text = String::from_utf8_lossy(&body[..body.len().min(BODY_MAX)]);
    let notice = match body.len().saturating_sub(BODY_MAX) {
        0 => String::new(),
        omitted => format!(" [truncated {omitted} chars]"),
    };
    format!("{head} \"{direction} Body\" body=<\n\t{}{notice}\n >\n", text.trim_end())
}
