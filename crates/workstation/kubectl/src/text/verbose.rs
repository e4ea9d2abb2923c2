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
    asked: &LoggedRequest<'_>,
    answer: &Response,
) -> String {
    let head = format!("I{} 1 round_trippers.go]", shell::commands::date(now, "%m%d %T.%6N"));
    let about = format!("verb=\"{}\" url=\"{SERVER}{}\"", asked.method, asked.path);
    let body = |what: &str, bytes: &[u8]| {
        let text = String::from_utf8_lossy(&bytes[..bytes.len().min(BODY_MAX)]);
        let cut = bytes.len().saturating_sub(BODY_MAX);
        let more = if cut > 0 { format!(" [truncated {cut} chars]") } else { String::new() };
        match level > FROM + 1 && !bytes.is_empty() {
            true => format!("{head} \"{what} Body\" body=<\n\t{}{more}\n >\n", text.trim_end()),
            false => String::new(),
        }
    };
    let mut out = body("Request", asked.body);
    if level > FROM {
        out += &format!("{head} \"Request\" {about} headers=<\n");
        for (name, value) in asked.headers {
            let value =
                if name.eq_ignore_ascii_case("authorization") { "Bearer <masked>" } else { value };
            out += &format!("\t{name}: {value}\n");
        }
        out += " >\n";
    }
    let status =
        format!("{} {}", answer.code, network::HttpResponse::new(answer.code, "").reason());
    out += &format!("{head} \"Response\" {about} status=\"{status}\" milliseconds=0\n");
    out + &body("Response", &answer.body)
}
