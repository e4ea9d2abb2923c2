//! Answers the requests of `curl` and `wget` to public hosts with real downloads.

use base::Str;
use kubectl::DownloadError;
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result};
use network::{Call, HttpResponse, Outcome, Payload, Response, Trace};
use software::net::HttpClient;

/// The headers that a download can leave out without the user expecting another response.
const DEFAULT_HEADERS: [&str; 2] = ["user-agent", "accept"];
/// curl's exit code for a failed connection.
const CURL_CANNOT_CONNECT: i32 = 7;

/// Returns the trace of the client's current call. Without a real response, it ends the command.
pub(super) fn request(cx: &mut Cx<'_>, client: &HttpClient, call: &Call) -> Result<Trace> {
    let url = client.url();
    // A client that gives up after connecting, as curl does without its CA file, downloads nothing.
    if matches!(call.payload, Payload::Connect) && url.starts_with("https:") {
        return Ok(trace(200, Str::new()));
    }

    let download = is_plain_get(call).then(|| cx.download(&url));
    let reason = match download {
        Some(Ok(body)) => return Ok(trace(200, body)),
        // The body of an error isn't kept, so it can't be saved.
        Some(Err(DownloadError::Status(status))) if client.rejects_errors() => {
            return Ok(trace(status, Str::new()));
        }
        Some(Err(error)) => match kubectl::example_text(&url, cx.server.compat()) {
            Some(text) if !matches!(error, DownloadError::Status(_)) => {
                let note = "# This is Orrery's offline stand-in for the example, not a download.";
                return Ok(trace(200, format!("{note}\n{text}").into()));
            }
            _ => error.to_string(),
        },
        None => {
            let note = "the simulator sends only GET requests to the internet, without headers or credentials";
            cx.report_gap_note(note);
            note.into()
        }
    };

    // Print this even with `curl -s` or `wget -q`, because a real download would have succeeded.
    let (program, status) = match client {
        HttpClient::Curl(_) => (format!("curl: ({CURL_CANNOT_CONNECT})"), CURL_CANNOT_CONNECT),
        HttpClient::Wget(_) => ("wget:".into(), 1),
    };
    cx.eprint(&format!("{program} can't download {url}: {reason}\n"));
    Err(Failure::Code(status))
}

fn is_plain_get(call: &Call) -> bool {
    let Payload::Http(request) = &call.payload else { return false };
    let is_default = |name: &Str| DEFAULT_HEADERS.contains(&name.to_ascii_lowercase().as_str());
    request.method == "GET" && request.headers.iter().all(|(name, _)| is_default(name))
}

fn trace(status: u16, body: Str) -> Trace {
    let outcome = Outcome::Answered(Response::Http(HttpResponse::new(status, body)));
    Trace::local(outcome)
}
