//! `curl` and `wget` in the terminal, which is outside the cluster.
//!
//! Known deviations:
//! - If a host is unreachable from outside, the request is retried from a Pod in the namespace,
//!   with a notice. This makes cluster DNS names and IP addresses usable.
//! - Multiple URLs (at most [`URLS_MAX`]) are requested at the same virtual time, and `-o` applies
//!   to all of them.
//! - A failed request isn't retried. With `--retry`, curl says so.

use base::Str;
use shell::urls::{REDIRECTS_MAX, redirected, written};

use super::{Outcome, encoded};
use crate::cx::Cx;
use crate::failure::{Failure, Result};
use crate::json_ext::JsonExt;
use crate::resource;
use crate::server::{Question, Reply, Trust};

/// The maximum number of URLs per command.
const URLS_MAX: usize = 1_000;

/// The parsed options of `curl` or `wget`.
#[derive(Default)]
struct Options {
    question: Question,
    /// The URL arguments, before globbing.
    targets: Vec<String>,
    literal: bool,
    /// The last host for which the notice about retrying from a Pod was printed.
    told: String,
    silent: bool,
    /// Whether to print errors despite `-s`.
    errors: bool,
    fail: bool,
    /// Whether to print the response headers.
    head: bool,
    only_head: bool,
    /// Whether to print the response headers to stdout even if the body goes to a file.
    dumps: bool,
    verbose: bool,
    /// Whether to follow redirects.
    follows: bool,
    file: Option<String>,
    format: String,
    /// Whether `--retry` is given.
    retries: bool,
    /// The value of `--max-time`, in milliseconds.
    max_time_ms: Option<u64>,
    /// The value of `--connect-timeout`, in milliseconds.
    connect_timeout_ms: Option<u64>,
    /// The values of `--resolve NAME:PORT:ADDRESS`.
    resolve: Vec<String>,
    /// The request body's parts, each with the flag that gave it.
    data: Vec<(String, String)>,
}

/// The options from `--compressed` on can't change a result in the simulator.
const CURL: &str = "o:=output O=remote-name w:=write-out H:=header X:=request d:=data --data-raw: --data-binary: \
    --json: m:=max-time --connect-timeout: A:=user-agent u:=user b:=cookie e:=referer --resolve: --cacert: k=insecure \
    --url: D:=dump-header g=globoff s=silent S=show-error f=fail i=include I=head v=verbose L=location --retry: \
    --retry-delay: --retry-max-time: --retry-connrefused --retry-all-errors --compressed --no-progress-meter \
    --progress-bar N=no-buffer 4=ipv4 --http1.1 --http2 --tlsv1.2 --tlsv1.3 --proto: --noproxy: --no-keepalive --rate:";
const WGET: &str = "O:=output-document T:=timeout --header: --post-data: U:=user-agent --spider q=quiet \
    S=server-response t:=tries --no-check-certificate --ca-certificate: --no-verbose --no-cache --no-proxy 4";

impl Options {
    fn set(&mut self, name: &str, flag: &str, value: String) {
        let headers = &mut self.question.headers;
        match (name, flag) {
            (_, "" | "url") => {
                self.question.url.clone_from(&value);
                self.targets.push(value);
            }
            (_, "s" | "q") => self.silent = true,
            (_, "S") => self.errors = true,
            (_, "g") => self.literal = true,
            (_, "f") => self.fail = true,
            (_, "i") => self.head = true,
            (_, "D") => self.dumps = value == "-",
            (_, "v") => self.verbose = true,
            (_, "L") => self.follows = true,
            (_, "u") => {
                let basic = format!("Basic {}", encoded(&value).as_str().unwrap_or(""));
                headers.push(("Authorization".into(), basic.into()));
            }
            (_, "A" | "U") => headers.push(("User-Agent".into(), value.into())),
            (_, "b") => headers.push(("Cookie".into(), value.into())),
            (_, "e") => headers.push(("Referer".into(), value.into())),
            (_, "H" | "header") => {
                let header = value.split_once(':');
                headers
                    .extend(header.map(|(name, value)| (name.trim().into(), value.trim().into())));
            }
            (_, "I") => (self.head, self.only_head) = (true, true),
            ("curl", "o") | ("wget", "O") => self.file = Some(value).filter(|file| file != "-"),
            ("curl", "O") => self.file = Some(String::new()),
            (_, "spider") => self.file = Some("/dev/null".into()),
            (_, "w") => self.format = shell::tools::unescape(&value),
            (_, "m" | "T") => self.max_time_ms = millis(&value),
            (_, "connect-timeout") => self.connect_timeout_ms = millis(&value),
            (_, "resolve") => self.resolve.push(value),
            (_, "retry") => self.retries = value != "0",
            (_, "k" | "no-check-certificate") => self.question.trust = Trust::AnyCertificate,
            (_, "cacert" | "ca-certificate") => self.question.trust = Trust::Given,
            (_, "X") => self.question.method = value,
            (_, "d") => self.data.push(("-d".into(), value)),
            (_, "data-raw" | "data-binary" | "json" | "post-data") => {
                self.data.push((format!("--{flag}"), value));
            }
            _ => {}
        }
    }
}

/// Parses the command line. The error is the message for an unsupported option.
fn read(name: &str, words: &[String]) -> std::result::Result<Options, String> {
    let is_wget = name == "wget";
    // An empty file name stands for the last part of the URL.
    let mut options =
        Options { follows: is_wget, file: is_wget.then(String::new), ..Options::default() };
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    for (flag, value) in shell::parse_options(name, if is_wget { WGET } else { CURL }, &words)? {
        options.set(name, &flag, value);
    }
    if options.file.as_deref() == Some("") {
        let url = &options.question.url;
        let url = url.split_once("://").map_or(url.as_str(), |(_, rest)| rest);
        let name =
            url.split_once('/').map_or("", |(_, path)| path).rsplit('/').next().unwrap_or("");
        options.file = Some(if name.is_empty() { "index.html" } else { name }.into());
    }
    if options.question.method.is_empty() {
        let method = if options.only_head {
            "HEAD"
        } else if options.data.is_empty() {
            "GET"
        } else {
            "POST"
        };
        options.question.method = method.into();
    }
    Ok(options)
}

/// Parses a time limit in seconds. Zero means no limit.
fn millis(seconds: &str) -> Option<u64> {
    seconds.parse::<f64>().ok().map(|seconds| (seconds * 1e3) as u64).filter(|ms| *ms > 0)
}

/// Returns a request's error code and message, taking the user's time limits into account.
fn error_of(reply: &Reply, options: &Options) -> Option<(i32, String)> {
    let connect_ms = options.max_time_ms.into_iter().chain(options.connect_timeout_ms).min();
    match (&reply.error, connect_ms, options.max_time_ms) {
        (Some((28, why)), Some(ms), _) if why.starts_with("Connection timed out") => {
            Some((28, format!("Connection timed out after {ms} milliseconds")))
        }
        (None, _, Some(ms)) if reply.took.as_secs_f64() * 1e3 > ms as f64 => {
            Some((28, format!("Operation timed out after {ms} milliseconds with 0 bytes received")))
        }
        (error, ..) => error.clone(),
    }
}

fn has_type(headers: &[(Str, Str)]) -> bool {
    headers.iter().any(|(name, _)| name.eq_ignore_ascii_case("Content-Type"))
}

/// Builds the request body from literals, `@file` and `@-` (stdin). The error is the flag whose
/// file is missing.
fn body(
    cx: &mut Cx<'_>,
    data: &[(String, String)],
    input: Option<&str>,
) -> std::result::Result<String, String> {
    let mut parts = Vec::new();
    for (flag, value) in data {
        let file =
            value.strip_prefix('@').filter(|_| !matches!(&**flag, "--data-raw" | "--post-data"));
        parts.push(match file {
            None => value.clone(),
            Some(file) => {
                let text = match file {
                    "-" => Some(input.unwrap_or_default().to_string()),
                    file => cx.server.file(file),
                };
                let text = text.ok_or_else(|| flag.clone())?;
                // Plain `-d` strips newlines from a file.
                if flag == "-d" { text.replace(['\r', '\n'], "") } else { text }
            }
        });
    }
    Ok(parts.join("&"))
}

/// Runs `curl` or `wget`.
pub(super) fn curl(
    cx: &mut Cx<'_>,
    name: &str,
    words: &[String],
    input: Option<&str>,
) -> Result<Outcome> {
    let mut options = read(name, words).map_err(|why| {
        cx.eprint(&why);
        Failure::Code(2)
    })?;
    options.question.body = match body(cx, &options.data, input) {
        Ok(body) => body,
        Err(flag) => {
            cx.eprint(&format!("{name}: option {flag}: error encountered when reading a file\n"));
            return Err(Failure::Code(26));
        }
    };
    if !options.data.is_empty() && !has_type(&options.question.headers) {
        let json = options.data.iter().any(|(flag, _)| flag == "--json");
        let kind = if json { "application/json" } else { "application/x-www-form-urlencoded" };
        options.question.headers.push(("Content-Type".into(), kind.into()));
    }
    if options.question.url.is_empty() {
        return Err(Failure::Raw(format!("{name}: try '{name} URL'\n")));
    }
    let mut urls = std::mem::take(&mut options.targets);
    if name == "curl" && !options.literal {
        let all = urls.iter().flat_map(|word| (0..).map_while(|n| shell::urls::nth(word, n)));
        urls = all.take(URLS_MAX + 1).collect();
    }
    if urls.len() > URLS_MAX {
        let text = format!("{name}: this terminal asks {URLS_MAX} URLs at most; a pod asks more\n");
        return Err(Failure::Raw(text));
    }
    // A failed URL doesn't stop the remaining ones.
    let mut last = Ok(Outcome::Done);
    for url in urls {
        last = fetch(cx, name, &mut options, url);
    }
    if options.retries && last.is_err() {
        cx.eprint("curl: the terminal doesn't retry; use `until curl …; do sleep 1; done`\n");
    }
    last
}

/// Requests one URL and prints the response.
fn fetch(cx: &mut Cx<'_>, name: &str, options: &mut Options, url: String) -> Result<Outcome> {
    let mut url = if url.contains("://") { url } else { format!("http://{url}") };
    let (mut asks, mut text, mut redirects) = (options.question.clone(), String::new(), 0);
    let (reply, leads_to) = loop {
        let reply = one(cx, name, options, Question { url: url.clone(), ..asks.clone() })?;
        if options.dumps {
            cx.print(&head(&reply));
        }
        if options.head {
            text += &head(&reply);
        }
        match redirected(&url, reply.status, &reply.headers) {
            Some(_) if options.follows && redirects == REDIRECTS_MAX => {
                cx.eprint(&format!("{name}: (47) Maximum ({REDIRECTS_MAX}) redirects followed\n"));
                return Err(Failure::Code(47));
            }
            Some(next) if options.follows => {
                if reply.status < 307 && asks.method == "POST" {
                    (asks.method, asks.body) = ("GET".into(), String::new());
                }
                // A TLS server name from --resolve doesn't carry over to a different host.
                if next.split('/').nth(2) != url.split('/').nth(2) {
                    asks.headers.retain(|(name, _)| !name.eq_ignore_ascii_case("host"));
                }
                (url, redirects) = (next, redirects + 1);
            }
            leads_to => break (reply, leads_to),
        }
    };
    if options.fail && reply.status >= 400 {
        cx.eprint(&format!("curl: (22) The requested URL returned error: {}\n", reply.status));
        return Err(Failure::Code(22));
    }
    if !options.only_head {
        text += &reply.body;
    }
    match &options.file {
        Some(file) if file == "/dev/null" => {}
        Some(file) => {
            if let Err(why) = cx.server.write(file, &text) {
                return Err(Failure::Raw(format!("{name}: {file}: {why}\n")));
            }
            if name == "wget" && !options.silent {
                cx.eprint(&format!("'{file}' saved\n"));
            }
        }
        None => cx.print(&text),
    }
    cx.print(&written(&options.format, |name| match name {
        "http_code" | "response_code" => Some(format!("{:03}", reply.status)),
        "size_download" => Some(reply.body.len().to_string()),
        "num_redirects" => Some(redirects.to_string()),
        "url_effective" | "url" => Some(url.clone()),
        "redirect_url" => leads_to.clone(),
        _ => name.starts_with("time_").then(|| format!("{:.6}", reply.took.as_secs_f64())),
    }));
    if options.file.is_none()
        && options.format.is_empty()
        && !text.is_empty()
        && !text.ends_with('\n')
    {
        cx.print("\n");
    }
    Ok(Outcome::Done)
}

/// Sends one request and reports any error.
fn one(
    cx: &mut Cx<'_>,
    name: &str,
    options: &mut Options,
    mut question: Question,
) -> Result<Reply> {
    options.resolve.iter().for_each(|given| resolve(&mut question, given));
    let reply = ask(cx, &question, &mut options.told);
    if let Some((code, why)) = error_of(&reply, options) {
        if !options.silent || options.errors {
            cx.eprint(&format!("{name}: ({code}) {why}\n"));
        }
        if name == "curl" {
            cx.print(&written(&options.format, |name| {
                name.ends_with("_code").then(|| "000".into())
            }));
        }
        return Err(Failure::Code(code));
    }
    if options.verbose {
        let rest = question.url.split_once("://").map_or("", |(_, rest)| rest);
        let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
        let given = question.headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("host"));
        let (method, host) = (&question.method, given.map_or(host, |(_, host)| host));
        cx.eprint(&format!("{}> {method} /{path} HTTP/1.1\n> Host: {host}\n>\n", reply.greeting));
        head(&reply).lines().for_each(|line| cx.eprint(&format!("< {line}\n")));
    }
    Ok(reply)
}

/// Formats a response's status line and headers, followed by an empty line.
fn head(reply: &Reply) -> String {
    let fields = reply.headers.iter().map(|(name, value)| format!("{name}: {value}\n"));
    format!("HTTP/1.1 {} {}\n{}\n", reply.status, reply.reason, fields.collect::<String>())
}

/// Redirects a request to the IP address that `--resolve` gives for its host.
fn resolve(question: &mut Question, given: &str) {
    let mut parts = given.splitn(3, ':');
    let (Some(name), Some(port), Some(address)) = (parts.next(), parts.next(), parts.next()) else {
        return;
    };
    let Some((scheme, rest)) = question.url.split_once("://") else { return };
    let (authority, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let usual = if scheme == "https" { "443" } else { "80" };
    let (host, url_port) = authority.split_once(':').unwrap_or((authority, usual));
    if host != name || port != url_port && port != "*" {
        return;
    }
    if !question.headers.iter().any(|(name, _)| name.eq_ignore_ascii_case("host")) {
        question.headers.push(("Host".into(), authority.into()));
    }
    question.server_name = name.into();
    question.url = format!("{scheme}://{address}:{url_port}{path}");
}

/// Sends a request through a forwarded port, from outside the cluster, or failing that from a Pod.
fn ask(cx: &mut Cx<'_>, question: &Question, told: &mut String) -> Reply {
    let (scheme, rest) = question.url.split_once("://").unwrap_or(("http", &question.url));
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let (host, port) = authority.rsplit_once(':').unwrap_or((authority, ""));
    if matches!(host, "localhost" | "127.0.0.1" | "[::1]") {
        let number = port.parse().unwrap_or(if scheme == "https" { 443 } else { 80 });
        let forwarded = cx.home.ports.iter_mut().find(|port| port.number == number);
        let Some(forwarded) = forwarded else {
            // On a node, a node port also answers on the loopback address.
            let on_node = (30_000..=32_767).contains(&number).then(|| cx.server.curl("", question));
            if let Some(reply) = on_node.filter(|reply| reply.error.is_none()) {
                return reply;
            }
            let why = format!(
                "Failed to connect to {host} port {number} after 0 ms: Could not connect to server"
            );
            return Reply { error: Some((7, why)), ..Reply::default() };
        };
        forwarded.connections += 1;
        return match forwarded.to.clone() {
            Some((pod, port)) => {
                let url = format!("{scheme}://localhost:{port}{path}");
                cx.server.curl(&pod, &Question { url, ..question.clone() })
            }
            None => {
                let credentials = forwarded.credentials.clone();
                through_proxy(cx, question, path, &credentials)
            }
        };
    }
    let outside = cx.server.curl("", question);
    // Only retry for an unknown host, a failed connection or a timeout.
    if !matches!(outside.error, Some((6 | 7 | 28, _))) {
        return outside;
    }
    // Nodes are reachable from outside, so a failure to reach one is final.
    let nodes = cx.list(&resource::known("nodes"), "", &[]).unwrap_or_default();
    let is_target = |node: &api::Json| {
        node.list("status.addresses").iter().any(|address| address.text("address") == host)
    };
    if nodes.iter().any(is_target) {
        return outside;
    }
    let namespace = cx.place.namespace.clone();
    let pods =
        cx.list(&resource::known("pods"), &namespace, &[("fieldSelector", "status.phase=Running")]);
    let Some(pod) =
        pods.unwrap_or_default().first().map(|pod| pod.text("metadata.name").to_string())
    else {
        return outside;
    };
    let inside = cx.server.curl(&format!("{namespace}/{pod}"), question);
    // Use the Pod's result, unless it can't resolve the name either.
    if matches!(inside.error, Some((6, _))) {
        return outside;
    }
    if std::mem::replace(told, host.into()) != host {
        cx.eprint(&format!(
            "# {host} is only reachable inside the cluster; sent the request from pod/{pod}\n"
        ));
    }
    inside
}

fn through_proxy(
    cx: &mut Cx<'_>,
    question: &Question,
    path: &str,
    credentials: &[(base::Str, base::Str)],
) -> Reply {
    let path = if path.is_empty() { "/" } else { path };
    let mut headers = vec![
        ("accept", "application/json"),
        ("content-type", "application/json"),
        ("user-agent", "curl/8.14.1"),
    ];
    for (name, value) in &question.headers {
        headers.retain(|(existing, _)| !existing.eq_ignore_ascii_case(name));
        headers.push((name, value));
    }
    // The proxy authenticates with its own kubeconfig user, which a client cannot override by naming another.
    headers.retain(|(name, _)| !name.to_ascii_lowercase().starts_with("x-remote-"));
    headers.extend(credentials.iter().map(|(name, value)| (name.as_str(), value.as_str())));
    let response = cx.server.http(&question.method, path, &headers, question.body.as_bytes());
    Reply {
        status: response.code,
        reason: reason(response.code).into(),
        headers: response.headers,
        body: String::from_utf8_lossy(&response.body).into_owned(),
        ..Reply::default()
    }
}

/// Returns the HTTP reason phrase for an API server status code.
pub(crate) fn reason(code: u16) -> &'static str {
    match code {
        200 => "OK",
        201 => "Created",
        301 => "Moved Permanently",
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        405 => "Method Not Allowed",
        409 => "Conflict",
        415 => "Unsupported Media Type",
        422 => "Unprocessable Entity",
        429 => "Too Many Requests",
        503 => "Service Unavailable",
        _ => "Internal Server Error",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(line: &str, want: &str) {
        let words: Vec<String> = line.split(' ').map(String::from).collect();
        let options = read(&words[0], &words[1..]).unwrap();
        let Question { url, method, headers, trust, .. } = options.question;
        let body =
            options.data.iter().map(|(_, value)| value.as_str()).collect::<Vec<_>>().join("&");
        let insecure = trust == Trust::AnyCertificate;
        let flags =
            [(options.silent, 's'), (options.head, 'i'), (options.fail, 'f'), (insecure, 'k')];
        let flags: String = flags.iter().filter(|(on, _)| *on).map(|(_, flag)| *flag).collect();
        let file = options.file.unwrap_or_default();
        let told = format!("{method} {url} {} {body} {file} {flags}", headers.len());
        assert_eq!(told.split_whitespace().collect::<Vec<_>>().join(" "), want, "{line}");
    }

    #[test]
    fn parses_curl_and_wget_flags() {
        check("curl web", "GET web 0");
        check("curl -sSfo out http://web/a -m 3", "GET http://web/a 0 out sf");
        check("curl -sk https://web", "GET https://web 0 sk");
        check("curl -I -H Host:a.example web", "HEAD web 1 i");
        check("curl -XPOST -d x=1 web", "POST web 0 x=1");
        check("wget -qO- web", "GET web 0 s");
        check("wget http://web", "GET http://web 0 index.html");
    }

    #[test]
    fn curl_reports_its_own_time_limit() {
        let error = |reply: &Reply, flag: &str| {
            error_of(reply, &read("curl", &[flag.into()]).unwrap()).map(|error| error.1)
        };
        let why = "Connection timed out after 30000 milliseconds";
        let dropped = Reply { error: Some((28, why.into())), ..Reply::default() };
        assert_eq!(error(&dropped, "-m2").unwrap(), "Connection timed out after 2000 milliseconds");
        assert_eq!(error(&dropped, "-m0").unwrap(), why);
        let slow = Reply { took: base::Duration::secs(3), ..Reply::default() };
        assert!(
            error(&slow, "--max-time=0.5").unwrap().starts_with("Operation timed out after 500 ")
        );
        assert_eq!(error(&slow, "--connect-timeout=1"), None);
    }
}
