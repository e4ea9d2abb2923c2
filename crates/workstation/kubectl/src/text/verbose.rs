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
/// The lowest level that logs a request as a curl command.
const CURL_LEVEL: i64 = 9;

/// A request to log.
pub(crate) struct LoggedRequest<'a> {
    /// The API server's URL.
    pub server: &'a str,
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
    let head = klog_header('I', now, "round_trippers.go");
    let url = format!("{}{}", request.server, request.path);
    let target = format!("verb=\"{}\" url=\"{url}\"", request.method);
    let logs_bodies = level > FROM + 1;

    let mut out = String::new();
    if logs_bodies {
        out += &body_lines(&head, "Request", request.body, level);
    }
    if level >= CURL_LEVEL {
        out += &format!("{head} \"Request\" curlCommand=<\n\tcurl -v -X{} ", request.method);
        for (name, value) in request.headers {
            out += &format!(" -H {:?}", header(name, value));
        }
        out += &format!(" '{url}'\n >\n");
    } else if level > FROM {
        out += &format!("{head} \"Request\" {target} headers=<\n");
        for (name, value) in request.headers {
            out += &format!("\t{}\n", header(name, value));
        }
        out += " >\n";
    }

    let status =
        format!("{} {}", response.code, network::HttpResponse::new(response.code, "").reason());
    out += &format!("{head} \"Response\" {target} status=\"{status}\"");
    if logs_bodies {
        out += " headers=<\n";
        for (name, value) in &response.headers {
            out += &format!("\t{}\n", header(name, value));
        }
        out += " >";
    }
    out += " milliseconds=0\n";
    if logs_bodies {
        out += &body_lines(&head, "Response", &response.body, level);
    }
    out
}

/// Formats the start of a line of klog: its severity, time, process ID and source file.
pub(crate) fn klog_header(severity: char, now: Instant, source: &str) -> String {
    format!("{severity}{} 1 {source}]", shell::commands::date(now, "%m%d %T.%6N"))
}

/// Formats a header with Go's capitalization, and without credentials.
fn header(name: &str, value: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        let starts_word = text.is_empty() || text.ends_with('-');
        text.push(if starts_word { letter.to_ascii_uppercase() } else { letter });
    }

    let value = if name.eq_ignore_ascii_case("authorization") { "Bearer <masked>" } else { value };
    format!("{text}: {value}")
}

/// Formats the start of a body, unless it is empty.
fn body_lines(head: &str, direction: &str, body: &[u8], level: i64) -> String {
    if body.is_empty() {
        return String::new();
    }

    let bytes_max = match level {
        ..CURL_LEVEL => 1_024,
        CURL_LEVEL => 10_240,
        _ => usize::MAX,
    };
    let text = String::from_utf8_lossy(&body[..body.len().min(bytes_max)]);
    let notice = match body.len().saturating_sub(bytes_max) {
        0 => String::new(),
        omitted => format!(" [truncated {omitted} chars]"),
    };
    format!("{head} \"{direction} Body\" body=<\n\t{}{notice}\n >\n", text.trim_end())
}
