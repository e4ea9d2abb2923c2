//! Simulates BusyBox wget.

use super::output::{called, reason};
use super::*;

/// As in BusyBox, `-t` is accepted, but there is only one attempt. Certificates are never checked.
const OPTIONS: &str = "O:=output-document P:=directory-prefix T:=timeout --header: --post-data: U:=user-agent --spider \
    q=quiet S=server-response t:=tries --no-check-certificate --no-verbose --no-cache --no-proxy Y: c=continue 4 n:";
/// The maximum number of redirects to follow.
const REDIRECTS_MAX: u8 = 16;

/// The options and progress of a wget invocation.
#[derive(Clone, Debug)]
pub struct Wget {
    from: IpAddr,
    url: Url,
    headers: Vec<(Str, Str)>,
    wait_seconds: f64,
    /// The output file, or `-` for stdout.
    file: String,
    quiet: bool,
    /// Whether to print the response headers (`-S`).
    shows: bool,
    redirects: u8,
}

/// Parses the command line and starts the first request.
pub(super) fn begin(args: &[&str], ask: &Ask<'_>, from: IpAddr) -> ToolStart {
    let (mut file, mut quiet, mut wait, mut target, mut shows) = (None, false, 900.0, None, false);
    let (mut body, mut headers, mut spider, mut agent) = (None, Vec::new(), false, "Wget");
    let mut folder = ask.process.cwd.to_string();
    let options = match flags(ask, OPTIONS, args) {
        Ok(options) => options,
        Err(usage) => return usage,
    };
    for (name, value) in options.iter().map(|(name, value)| (name, value.as_str())) {
        match name.as_str() {
            "" => target = Some(value),
            "O" => file = Some(value),
            "q" => quiet = true,
            "S" => shows = true,
            "T" => wait = value.parse().unwrap_or(wait),
            "U" => agent = value,
            "header" => headers.extend(header(value)),
            "post-data" => body = Some(value),
            "P" => folder = join(&folder, value),
            "spider" => spider = true,
            _ => {}
        }
    }
    let Some(target) = target else { return fails("wget: missing URL\n", 1) };
    let url = url(target);
    let last = url.path.rsplit('/').next().filter(|name| !name.is_empty()).unwrap_or("index.html");
    let last = join(&folder, last);
    let file = file.unwrap_or(if spider { "/dev/null" } else { &last });
    let file = if file == "-" { file.into() } else { join(&ask.process.cwd, file) };
    headers.push((base::lit!("User-Agent"), agent.into()));
    let wget = Wget { from, url, headers, wait_seconds: wait, file, quiet, shows, redirects: 0 };
    ToolStart::Calls(wget.call(body), Tool::Wget(Box::new(wget)))
}

impl Wget {
    fn call(&self, body: Option<&str>) -> Box<Call> {
        let method = if body.is_some() { "POST" } else { "GET" };
        let payload = request(&self.url, method, self.headers.clone(), body.unwrap_or_default());
        call(self.from, &self.url.host, self.url.port, payload, self.wait_seconds)
    }

    /// Returns the call that follows a redirect, if any.
    pub(super) fn next(&mut self, trace: &Trace) -> Option<Call> {
        self.url = self.url.next(trace).filter(|_| self.redirects < REDIRECTS_MAX)?;
        self.redirects += 1;
        Some(*self.call(None))
    }

    /// Returns the stdout, stderr and exit code for one response.
    pub(super) fn finish(&self, trace: &Trace, files: &mut Files<'_>) -> (String, String, i32) {
        let Wget { url, file, .. } = self;
        let at = called(trace).map(|at| format!(" ({at})")).unwrap_or_default();
        // wget resolves the name before it prints "Connecting to".
        let silent = self.quiet || matches!(trace.outcome, Outcome::Unresolved { .. });
        let mut err =
            if silent { String::new() } else { format!("Connecting to {}{at}\n", url.authority) };
        let Some(response) = trace.http() else {
            return (String::new(), format!("{err}wget: {}\n", failure(&trace.outcome)), 1);
        };
        if self.shows {
            let head = raw(response, true);
            head.lines()
                .filter(|line| !line.is_empty())
                .for_each(|line| err += &format!("  {line}\n"));
        }
        let failed = match response.status {
            _ if url.next(trace).is_some() => match self.redirects < REDIRECTS_MAX {
                true => return (String::new(), err, 0),
                false => "too many redirections".into(),
            },
            status @ 400.. => {
                format!("server returned error: HTTP/1.1 {status} {}", response.reason())
            }
            _ if file == "-" => return (response.body.to_string(), err, 0),
            _ => match files.write(file, &response.body, false) {
                Err(why) => format!("can't open '{file}': {why}"),
                Ok(()) if self.quiet || file == "/dev/null" => return (String::new(), err, 0),
                Ok(()) => {
                    return (
                        String::new(),
                        format!("{err}saving to '{file}'\n'{file}' saved\n"),
                        0,
                    );
                }
            },
        };
        (String::new(), format!("{err}wget: {failed}\n"), 1)
    }
}

/// Returns wget's error message for a failed request.
fn failure(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Answered(_) => "error getting response".into(),
        Outcome::AnswerTimeout(_) => "download timed out".into(),
        Outcome::Unresolved { name, .. } => format!("bad address '{name}'"),
        Outcome::Reset(_) => "error getting response: Connection reset by peer".into(),
        Outcome::Refused(at) | Outcome::ConnectTimeout(at) => {
            format!("can't connect to remote host ({}): {}", at.ip(), reason(outcome))
        }
    }
}
