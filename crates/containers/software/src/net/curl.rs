//! Simulates curl. URLs are fetched in order, reusing one connection per server.
//!
//! Known deviations:
//! - There is no progress meter, and transfers never run in parallel.
//! - Client certificates aren't sent.
//! - `--capath` trusts every issuer, and `--cacert` that of an invented certificate. A container
//!   records that as an assumption.
//! - A CA file with other text than certificates gives the exit code 60 instead of 77.
//! - In a container, `--connect-timeout` also limits the wait for the response.

mod body;
mod output;

use network::Connection;
use shell::urls::REDIRECTS_MAX;

use super::http_client::{HttpUrl, TimeLimits, request};
use super::*;
use body::Body;

/// The options from `--compressed` on are ignored. Of those, only a client certificate could change a
/// result: without it, the API server sees an anonymous user.
const OPTIONS: &str = "o:=output O=remote-name w:=write-out H:=header X:=request d:=data --data-raw: --data-binary: \
    --data-urlencode: --json: T:=upload-file F:=form m:=max-time --connect-timeout: A:=user-agent u:=user b:=cookie \
    e:=referer --retry: --retry-delay: --retry-connrefused --retry-all-errors --resolve: --cacert: k=insecure --url: \
    --rate: D:=dump-header g=globoff s=silent S=show-error f=fail --fail-with-body i=include I=head G=get v=verbose \
    L=location V=version h=help L=location-trusted d:=data-ascii --interface: --connect-to: --max-redirs: \
    --oauth2-bearer: --url-query: --output-dir: --create-dirs --remote-name-all --fail-early --capath: \
    --compressed q=disable --no-progress-meter #=progress-bar N=no-buffer 4=ipv4 0=http1.0 --http1.1 --http2 --http0.9 \
    1=tlsv1 --tlsv1.0 --tlsv1.1 --tlsv1.2 --tlsv1.3 --proto: --proto-redir: --noproxy: --keepalive-time: --no-keepalive \
    Z=parallel --parallel-max: --parallel-immediate E:=cert --cert-type: --key: --key-type: --pass: --retry-max-time: \
    --basic --anyauth --path-as-is --tcp-nodelay --tcp-fastopen --false-start --no-alpn --no-npn --no-sessionid \
    --ssl-no-revoke --ssl-revoke-best-effort --ca-native --styled-output --no-styled-output --tr-encoding --xattr \
    --expect100-timeout: --happy-eyeballs-timeout-ms: --ignore-content-length --suppress-connect-headers \
    --netrc-optional --remove-on-error j=junk-session-cookies R=remote-time B=use-ascii i=show-headers \
    | 2 3 6 : a c C J K l M n p P Q r t U x y Y z --abstract --alt-svc --append --aws --cert-status --ciphers \
    --compressed-ssh --config --continue-at --cookie-jar --create-file --crl --curves --delegation --digest --disa \
    --dns --doh --ech --egd --engine --etag --expand --form- --ftp --haproxy --hostpub --hsts --http --ip --krb \
    --libcurl --limit-rate --list-only --local-port --login --mail --manual --max-filesize --metalink --mptcp \
    --negotiate --netrc --next --no- --ntlm --pinned --post30 --preproxy --proto- --proxy --pubkey --quote \
    --random --range --raw --remote-header --request-target --sasl --service --skip --socks --speed --ssl --stderr \
    --telnet --tftp --time-cond --tls --trace --unix --variable --vlan";
/// The distributions' bundles of public CAs, which simulated file systems don't contain.
const SYSTEM_BUNDLES: [&str; 3] =
    ["/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/cert.pem", "/etc/pki/tls/certs/ca-bundle.crt"];
/// The status codes that `--retry` treats as transient.
const TRANSIENT: [u16; 6] = [408, 429, 500, 502, 503, 504];
/// The maximum number of idle connections to keep.
const OPEN_MAX: usize = 5;

/// The options and progress of a curl invocation.
#[derive(Clone, Debug, Default)]
pub struct Curl {
    from: Option<IpAddr>,
    /// The address of `--interface`.
    source: Option<IpAddr>,
    /// The URL arguments. `outputs` has their output files, where an empty name means `-O`.
    targets: Vec<String>,
    outputs: Vec<String>,
    /// Whether `-O` applies to the URLs without an output file (`--remote-name-all`).
    saves_all: bool,
    /// The directory of the output files (`--output-dir`), with a trailing slash.
    directory: String,
    /// Whether to create the directories of an output file (`--create-dirs`).
    creates_directories: bool,
    /// Whether URL globbing is disabled (`-g`).
    literal: bool,
    method: Option<String>,
    headers: Vec<(Str, Str)>,
    body: Option<Body>,
    /// The data that `-G` and `--url-query` append to each URL.
    query: Option<String>,
    trust: Trust,
    /// The contents of the file that `--cacert` names.
    authorities: Option<Str>,
    /// The path that `--cacert` names, if that file is missing or empty.
    unusable_ca_file: Option<String>,
    /// The `--resolve` entries, each as `name:port:address`.
    resolve: Vec<String>,
    /// The `--connect-to` entries, each as `host:port:host:port`.
    connect_to: Vec<String>,
    pub(super) limits: TimeLimits,
    /// The minimum interval between request starts (`--rate`).
    every: Duration,
    retry: Retry,
    silent: bool,
    /// Whether to print the body of a response that `fail` rejects.
    keeps_body: bool,
    pub(super) fail: bool,
    /// Whether a failed URL ends the command (`--fail-early`).
    fails_early: bool,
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
    redirects_max: u8,
    pub(super) format: String,
    /// The index of the next URL argument, and the index within its glob expansion.
    place: (usize, u64),
    /// Idle keep-alive connections, by host and port.
    open: Vec<(String, u16, Arc<Connection>)>,
    /// The output file of the current request.
    file: Option<String>,
    pub(super) url: HttpUrl,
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

/// Returns whether a command line uploads stdin.
pub(super) fn reads_input(args: &[&str]) -> bool {
    // Most commands are ruled out without parsing them twice.
    args.iter().any(|arg| arg.ends_with('-') || arg.contains("-;"))
        && shell::parse_options("curl", OPTIONS, args).is_ok_and(|options| {
            options.iter().any(|(option, value)| body::source(option, value) == Some("-"))
        })
}

/// Parses the command line and builds the first request.
pub(super) fn start(
    invocation: &HttpClientCall<'_>,
    files: &mut dyn ClientFiles,
) -> Result<(HttpClient, Box<Call>), Output> {
    let options = shell::parse_options("curl", OPTIONS, invocation.args)
        .map_err(|usage| Output::not_simulated(usage, 2))?;
    let has = |name: &str| options.iter().any(|(option, _)| option == name);
    if has("V") {
        return Err(Output {
            out: "curl 8.14.1 (x86_64-pc-linux-gnu)\n".into(),
            ..Output::default()
        });
    }
    if has("h") {
        return Err(Output { out: shell::supported_options("curl", OPTIONS), ..Output::default() });
    }

    let mut curl = Curl {
        from: Some(invocation.from),
        trust: Trust::Public,
        redirects_max: REDIRECTS_MAX,
        ..Curl::default()
    };
    let mut query = Vec::new();
    for (option, value) in &options {
        if body::OPTIONS.contains(&option.as_str()) {
            curl.body.get_or_insert_default().add(option, value, invocation.stdin, files)?;
        } else if option == "rate" {
            let usage = "curl: option --rate: is badly used here\n";
            curl.every = parse_rate(value).ok_or_else(|| Output::error(usage, 2))?;
        } else if option == "cacert" {
            curl.authorities = Some(files.read(value).unwrap_or_default().into());
            curl.unusable_ca_file =
                (!has("k") && lacks_bundle(value, files)).then(|| value.to_string());
            curl.set(option, value);
        } else if option == "b" && !value.is_empty() && !value.contains('=') {
            let usage = "curl: cookie files aren't simulated, so use -b NAME=VALUE\n";
            return Err(Output::not_simulated(usage, 2));
        } else if option == "interface" {
            curl.source = Some(bind(value, invocation.from)?);
        } else if let ("url-query", Some(encoded)) = (option.as_str(), value.strip_prefix('+')) {
            query.push(encoded.to_string());
        } else if option == "url-query" {
            let mut field = Body::default();
            field.add("data-urlencode", value, invocation.stdin, files)?;
            query.push(field.text());
        } else {
            curl.set(option, value);
        }
    }
    curl.silent &= !has("S");
    query.extend(curl.body.take_if(|_| has("G")).map(|body| body.text()));
    curl.query = (!query.is_empty()).then(|| query.join("&"));

    for url in curl.targets.iter().filter_map(|target| curl.expand(target, 0)) {
        let rejected = |problem| Output::error(format!("curl: (3) URL rejected: {problem}\n"), 3);
        if base::Url::parse(&url).host.is_empty() {
            return Err(rejected("No host part in the URL"));
        }
        if HttpUrl::has_bad_port(&url) {
            return Err(rejected("Port number was not a decimal number between 0 and 65535"));
        }
    }

    let default_headers = [
        ("Content-Length", curl.body.as_ref().and_then(Body::declared_length)),
        ("Content-Type", curl.body.as_ref().and_then(Body::content_type)),
        ("User-Agent", Some("curl/8.14.1".into())),
        ("Accept", Some("*/*".into())),
    ];
    for (name, value) in default_headers {
        if let Some(value) = value.filter(|_| curl.header(name).is_none()) {
            curl.headers.push((name.into(), value.into()));
        }
    }

    let usage = "curl: try 'curl --help' or 'curl --manual' for more information\n";
    let call = curl.call().ok_or_else(|| Output::error(usage, 2))?;
    Ok((HttpClient::Curl(Box::new(curl)), call))
}

/// Returns whether a CA file is missing or empty. A stand-in's has other text than certificates, so
/// that doesn't count.
fn lacks_bundle(path: &str, files: &mut dyn ClientFiles) -> bool {
    match files.read(path) {
        // A file that is only assumed to be in an unknown image is empty, and has no entry.
        Some(text) => text.trim().is_empty() && files.kind(path).is_some(),
        None => !SYSTEM_BUNDLES.contains(&path),
    }
}

/// Returns the source address for `--interface`.
fn bind(interface: &str, own_ip: IpAddr) -> Result<IpAddr, Output> {
    // The terminal chooses the sender of each request later.
    if own_ip.is_unspecified() {
        return Err(Output::not_simulated(
            "curl: --interface is simulated only in containers\n",
            2,
        ));
    }

    let name = interface.rsplit('!').next().unwrap_or_default();
    source::bind(name, own_ip).ok_or_else(|| {
        let reason = match name.parse::<IpAddr>() {
            Ok(_) => format!("bind failed with errno 99: {}", source::NOT_AVAILABLE),
            Err(_) => format!("Couldn't bind to '{name}'"),
        };
        Output::error(format!("curl: (45) {reason}\n"), 45)
    })
}

/// Returns the host and port that a `--connect-to` entry replaces those of a URL with, if it applies.
/// An empty field matches anything, or changes nothing.
fn connect_target<'a>(entry: &'a str, url: &'a HttpUrl) -> Option<(&'a str, u16)> {
    let fields: Vec<&str> = entry.split(':').collect();
    let [host, port, new_host, new_port] = fields[..] else { return None };
    let applies = (host.is_empty() || host == url.host)
        && (port.is_empty() || port.parse::<u16>() == Ok(url.port));

    let new_host = if new_host.is_empty() { url.host.as_str() } else { new_host };
    applies.then(|| (new_host, new_port.parse().unwrap_or(url.port)))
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
    /// Returns whether it trusts a certificate's issuer without a check, although the real curl has one.
    pub(super) fn assumes_issuer(&self, certificate: &network::Certificate) -> bool {
        self.trust == Trust::Given && (self.authorities.is_none() || certificate.is_invented)
    }

    fn set(&mut self, flag: &str, value: &str) {
        match flag {
            "" | "url" => self.targets.push(value.into()),
            "o" | "O" => self.outputs.push(value.into()),
            "g" => self.literal = true,
            "w" => self.format = value.into(),
            "H" => self.headers.extend(header(value)),
            "X" => self.method = Some(value.into()),
            "m" => self.limits.total = TimeLimits::parse(value),
            "connect-timeout" => self.limits.connect = TimeLimits::parse(value),
            "k" => self.trust = Trust::AnyCertificate,
            "cacert" | "capath" if self.trust == Trust::Public => self.trust = Trust::Given,
            "connect-to" => self.connect_to.push(value.into()),
            "max-redirs" => self.redirects_max = value.parse().unwrap_or(u8::MAX),
            "output-dir" => self.directory = format!("{}/", value.trim_end_matches('/')),
            "create-dirs" => self.creates_directories = true,
            "remote-name-all" => self.saves_all = true,
            "fail-early" => self.fails_early = true,
            "oauth2-bearer" => {
                let bearer = format!("Bearer {value}");
                self.headers.push((base::lit!("Authorization"), bearer.into()));
            }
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
        if let Some(url) =
            self.redirect_target(trace).filter(|_| self.redirects < self.redirects_max)
        {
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
        if self.fails_early && self.error(trace, self.redirect_target(trace).is_some()).is_some() {
            return None;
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
    fn redirect_target(&self, trace: &Trace) -> Option<HttpUrl> {
        self.url.next(trace).filter(|_| self.follows)
    }

    /// Returns the URL at `index` of an argument's glob expansion.
    fn expand(&self, target: &str, index: u64) -> Option<String> {
        match self.literal {
            true => (index == 0).then(|| target.into()),
            false => shell::urls::nth(target, index),
        }
    }

    /// Returns every URL of the command line.
    pub(super) fn urls(&self) -> impl Iterator<Item = String> {
        self.targets.iter().flat_map(|target| (0..).map_while(|index| self.expand(target, index)))
    }

    fn next_url(&mut self) -> Option<HttpUrl> {
        loop {
            let (word, nth) = self.place;
            let target = self.targets.get(word)?;
            let found = self.expand(target, nth);
            self.place = if found.is_some() { (word, nth + 1) } else { (word + 1, 0) };
            if let Some(found) = found {
                return Some(HttpUrl::new(&found));
            }
        }
    }

    /// Builds the call for the next URL, if there is one.
    fn call(&mut self) -> Option<Box<Call>> {
        let mut url = self.next_url()?;
        if let Some(query) = &self.query {
            url.path.push(if url.path.contains('?') { '&' } else { '?' });
            url.path.push_str(query);
        }

        self.redirects = 0;
        self.retry.used = 0;
        self.file = match self.outputs.get(self.place.0).map(String::as_str) {
            None if !self.saves_all => None,
            Some("-") => None,
            None | Some("") => Some(format!("{}{}", self.directory, url.file_name())),
            Some(file) => Some(format!("{}{file}", self.directory)),
        };
        self.call_to(url, true)
    }

    /// Builds the call for a URL, including the body if `sends` is set.
    fn call_to(&mut self, url: HttpUrl, sends: bool) -> Option<Box<Call>> {
        let body = self.body.as_ref().filter(|_| sends);
        let method = self.method.as_deref().unwrap_or(body.map_or("GET", Body::method));
        let body = body.map(Body::text).unwrap_or_default();

        // Drop a custom `Host` header when redirected to another host.
        let moved = self.redirects > 0 && url.host != self.url.host;
        let headers =
            self.headers.iter().filter(|(name, _)| !moved || !name.eq_ignore_ascii_case("host"));
        let payload = request(&url, method, headers.cloned().collect(), &body);
        let wait_seconds = self.limits.shortest().unwrap_or(f64::MAX).min(300.0);
        let target = self.connect_to.iter().find_map(|entry| connect_target(entry, &url));
        let (host, port) = target.unwrap_or((url.host.as_str(), url.port));
        let mut made = call(self.from?, host, port, payload, wait_seconds);
        made.source = self.source;
        made.server_name = target.map(|_| url.host.as_str().into());
        made.reply_timeout = Some(self.limits.reply_timeout());
        if url.tls {
            made.trust = self.trust;
            made.authorities.clone_from(&self.authorities);
        }
        // curl loads the CA file after it has connected, and then sends nothing.
        if url.tls && self.unusable_ca_file.is_some() {
            made.payload = network::Payload::Connect;
        }
        if let Some(address) = self.resolve.iter().find_map(|text| {
            let (name, rest) = text.split_once(':')?;
            let (number, address) = rest.split_once(':')?;
            let fits = name == host && (number == "*" || number == port.to_string());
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
}
