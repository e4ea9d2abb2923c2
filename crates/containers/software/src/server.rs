//! Simulated servers: their responses, latency and shutdown behavior.

pub mod dependencies;
pub mod error_log;
pub(crate) mod files;
mod proxy;
mod raw;
mod request_context;
pub mod triggers;

use std::sync::Arc;

use base::{BTreeMap, Duration, Str};
use images::fill::{Known, fill};
use images::{Condition, RootStep};
use network::{
    HttpRequest, HttpResponse, IpAddr, Payload, Protocol, Refusal, Reply, Response, SocketAddr, To,
};

use super::stand_in::{self, GuessedPaths};
use super::startup::{DataDir, Requirement};
use crate::config::nginx::Filter;
use crate::database::{DbProtocol, Store, is_query};
use crate::server::dependencies::{Dependency, DependentRoute};
use crate::server::triggers::Trigger;
pub use proxy::Turns;
pub(crate) use raw::RAW_METHOD;
pub use request_context::{AccessLog, BatchCache, RequestContext};

/// The size in bytes at which an access log file is rotated.
const LOG_FILE_MAX: u64 = 32 << 10;

/// The processes of a server that has a master and workers.
#[derive(Debug, PartialEq)]
pub struct ProcessTitles {
    /// The master's title, which ends with its command line.
    pub master: Str,
    /// The title of each worker.
    pub worker: Str,
    /// The number of workers, or `None` for one per CPU of the node.
    pub worker_count: Option<usize>,
    /// The user that workers switch to if the master runs as root.
    pub worker_user: Str,
}

/// A program that listens on ports and runs until it is terminated.
#[derive(Clone, Debug, PartialEq)]
pub struct Server {
    /// The listening ports.
    pub ports: Vec<(u16, Protocol)>,
    /// Whether to accept any TCP port that the Pod doesn't otherwise use, because the real port is
    /// unknown.
    pub any_port: bool,
    /// The ports that `any_port` leaves to the Pod's other containers.
    pub sibling_ports: Vec<u16>,
    /// The ports that are bound to the loopback interface, so that only the Pod itself reaches them.
    /// 0 stands for all ports.
    pub loopback: Vec<u16>,
    /// Whether it is bound to the Pod's IP address only, so that `localhost` doesn't reach it.
    pub refuses_loopback: bool,
    /// Whether a port has TLS, for the ports whose configuration says so. Others accept both.
    pub tls: Option<Arc<[(u16, bool)]>>,
    /// The HTTP routes. The first match wins.
    pub rows: Arc<[Row]>,
    /// The routes that go first once the server drains after SIGTERM.
    pub draining_rows: Vec<Row>,
    /// The headers and caches of nginx's locations.
    pub filters: Vec<Filter>,
    /// The requests that change the server's behavior.
    pub triggers: Vec<Trigger>,
    /// The response when no route matches.
    pub says: DefaultResponse,
    /// The template of the access log line. Empty to disable access logging.
    pub each: Str,
    /// The log files, access log first. The image links them to stdout, unless a volume hides them.
    pub logs: Vec<Str>,
    /// Whether the access log is a real file even without a volume.
    pub logs_to_file: bool,
    /// The paths that the server creates at startup, each with the error if it can't.
    pub writes: Vec<(Str, Str)>,
    /// What the server needs capabilities for if root starts it.
    pub root_steps: Arc<[RootStep]>,
    /// The error if a port is in use, with `{{port}}`.
    pub bind_error: Str,
    /// The command line, if the server reads its configuration again on SIGHUP.
    pub reload_command: Vec<String>,
    /// The text of the user's configuration files when the server read them, by path. The simulation
    /// never reads it.
    pub loaded_files: BTreeMap<Str, Str>,
    /// How `ps` lists the server, if it renames its process and starts workers.
    pub processes: Option<Arc<ProcessTitles>>,
    /// The database, if the server is one.
    pub store: Option<Arc<Store>>,
    /// The delay between starting and listening.
    pub starts_in: Duration,
    /// Whether that delay is a default for an unknown program. Only the resilience test reads it.
    pub is_start_time_guessed: bool,
    /// The CPU time that starting takes. A low CPU limit stretches the delay.
    pub startup_cpu: Duration,
    /// The data directory, if the server has one.
    pub data: Option<Arc<DataDir>>,
    /// The hosts that the server contacts before it listens.
    pub requires: Vec<Requirement>,
    /// The lines logged once the server is listening.
    pub greeting: Vec<Str>,
    /// The reaction to SIGTERM.
    pub term: Term,
    /// The run time and exit code, if the server exits on its own.
    pub ends: Option<(Duration, i32)>,
    /// The number of requests per thousand that fail with HTTP 500.
    pub errors_per_mille: u32,
    /// The minimum and maximum processing time of a request.
    pub work: (Duration, Duration),
    /// The CPU time per request.
    pub cost: Duration,
    /// The memory usage in bytes, overriding the image's default.
    pub memory: Option<i64>,
    /// The constant CPU load in millicores.
    pub load: i64,
    /// Whether the server stands in for an unknown program.
    pub is_stand_in: bool,
    /// The paths that get a stand-in's response instead of 403 or 404.
    pub guessed_paths: Vec<GuessedPaths>,
    /// Whether the server accepts connections but never responds.
    pub hangs: bool,
}

/// A program's reaction to SIGTERM.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Term {
    /// Exits with this code after this delay.
    Ends(i32, Duration),
    /// Keeps serving for this long, and then exits with code 0.
    Drains(Duration),
    /// Ignores the signal and has to be killed.
    Ignores,
}

/// An HTTP route of a server.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The path, without a query. A trailing `*` matches any suffix, and `:80/path` matches only on
    /// that port.
    pub path: Str,
    /// The route is active only once the server has run for this long.
    pub after: Duration,
    /// The method. Empty matches any.
    pub method: Str,
    /// How the server must have been started. Rows for which it doesn't hold are dropped at startup.
    pub when: Condition,
    /// Overrides [`Server::work`].
    pub work: Option<(Duration, Duration)>,
    /// Overrides [`Server::cost`].
    pub cost: Option<Duration>,
    /// The action for matching requests.
    pub answer: Answer,
}

impl Row {
    /// Creates a route that matches every request for a path.
    pub fn new(path: Str, answer: Answer) -> Row {
        Row {
            path,
            after: Duration::ZERO,
            method: Str::new(),
            when: Condition::default(),
            work: None,
            cost: None,
            answer,
        }
    }

    /// Returns whether the response depends on another server.
    pub fn relays(&self) -> bool {
        !matches!(self.answer, Answer::Text(..))
    }
}

/// The action of an HTTP route.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// Responds with a status code and a body template.
    Text(u16, Str),
    /// Proxies to a host, port and path. An empty path keeps the request's path, and one that ends in
    /// `*` replaces the prefix that the route matched.
    Pass(Str, u16, Str),
    /// Proxies to each of these URL templates in turn. There is at least one.
    Proxy(Vec<Str>),
    /// Proxies any kind of request to each of these hosts and ports in turn.
    Balance(Arc<[(Str, u16)]>),
    /// Calls other services, and then responds.
    Calls(Arc<DependentRoute>),
}

/// A server's response when no route matches.
#[derive(Clone, Debug, PartialEq)]
pub enum DefaultResponse {
    /// Responds to every HTTP request with the same text.
    Text(Str),
    /// Serves static files. Holds the document root, the default welcome page and the server name.
    Files(Str, Str, Str),
    /// Responds to everything with HTTP 200.
    Fine,
    /// Accepts connections but serves nothing.
    Connects,
    /// Sends fixed text and prints whatever it receives, like `nc -l`.
    Raw {
        /// The text to send.
        text: Str,
        /// Whether to keep listening after the first connection.
        stays: bool,
    },
    /// Responds to gRPC health checks with `SERVING`.
    Grpc,
}

impl Server {
    /// Creates a server that listens on the given TCP ports.
    pub fn new(ports: &[u16], says: DefaultResponse) -> Server {
        Server {
            ports: ports.iter().map(|port| (*port, Protocol::Tcp)).collect(),
            any_port: false,
            sibling_ports: Vec::new(),
            loopback: Vec::new(),
            refuses_loopback: false,
            tls: None,
            startup_cpu: Duration::ZERO,
            data: None,
            requires: Vec::new(),
            rows: Arc::new([]),
            draining_rows: Vec::new(),
            filters: Vec::new(),
            triggers: Vec::new(),
            says,
            each: Str::new(),
            logs: Vec::new(),
            logs_to_file: false,
            writes: Vec::new(),
            root_steps: Arc::default(),
            bind_error: base::lit!("listen tcp :{{port}}: bind: address already in use"),
            reload_command: Vec::new(),
            loaded_files: BTreeMap::new(),
            processes: None,
            store: None,
            starts_in: Duration::millis(50),
            is_start_time_guessed: false,
            greeting: Vec::new(),
            term: Term::Ends(0, Duration::millis(60)),
            ends: None,
            errors_per_mille: 0,
            work: (Duration::micros(300), Duration::micros(1_500)),
            cost: Duration::micros(800),
            memory: None,
            load: 0,
            is_stand_in: false,
            guessed_paths: Vec::new(),
            hangs: false,
        }
    }

    /// Sets the startup delay.
    pub fn starts(mut self, millis: i64) -> Server {
        self.starts_in = Duration::millis(millis);
        self
    }

    /// Sets the lines logged at startup.
    pub fn with_startup_log(mut self, lines: &[&str]) -> Server {
        self.greeting = lines.iter().map(|line| Str::from(*line)).collect();
        self
    }

    /// Sets the reaction to SIGTERM.
    pub fn on_term(mut self, term: Term) -> Server {
        self.term = term;
        self
    }

    /// Stretches the startup delay to the time that its work takes at a CPU limit in millicores.
    pub fn throttle_startup(&mut self, limit: i64) {
        self.starts_in = self.starts_in.max(self.startup_work_at(limit));
    }

    /// Returns how long the work of starting takes at a CPU limit in millicores.
    pub fn startup_work_at(&self, limit: i64) -> Duration {
        Duration(self.startup_cpu.0.saturating_mul(1_000) / limit.clamp(1, 1_000))
    }

    /// Returns the error for a port that is in use.
    pub fn cannot_bind(&self, port: u16) -> String {
        fill(&self.bind_error, &|_| Known::Value(port.to_string())) + "\n"
    }

    /// Returns whether the server listens on a port.
    pub fn listens(&self, port: u16, protocol: Protocol) -> bool {
        let is_guessed = self.any_port && !self.sibling_ports.contains(&port);
        is_guessed && protocol == Protocol::Tcp || self.ports.contains(&(port, protocol))
    }

    /// Returns the server's database if it uses the given protocol.
    pub fn store_of(&self, speaks: DbProtocol) -> Option<&Arc<Store>> {
        self.store.as_ref().filter(|store| store.speaks == speaks)
    }

    /// Returns whether a probe would always get the same result.
    pub fn steady(&self) -> bool {
        let changes = |row: &Row| row.after > Duration::ZERO;
        !matches!(self.says, DefaultResponse::Raw { .. })
            && self.errors_per_mille == 0
            && !self.hangs
            && self.triggers.is_empty()
            && self.draining_rows.is_empty()
            && !self.rows.iter().any(changes)
    }

    /// Handles a request and writes the access log line.
    pub fn answer(&self, payload: &Payload, at: &mut RequestContext<'_>) -> Reply {
        if let Payload::Relayed(exchange) = payload {
            return self.relay(&exchange.0, exchange.1.clone(), at);
        }

        let Payload::Http(request) = payload else { return self.unfiltered_answer(payload, at) };
        let has_tls = self.has_tls(at.port);
        if has_tls == Some(!request.tls) {
            return self.reject_scheme(request, at);
        }

        let mut reply = self.unfiltered_answer(payload, at);
        if has_tls == Some(true)
            && let Reply::Forward { payload: Payload::Http(next), .. } = &mut reply
        {
            // The client's TLS connection ends here.
            next.tls = false;
        }
        self.filter(request, reply, at)
    }

    /// Returns whether a port has TLS, if that is known.
    pub fn has_tls(&self, port: u16) -> Option<bool> {
        let mut ports = self.tls.as_deref()?.iter();
        ports.find(|(number, _)| *number == port).map(|(_, has_tls)| *has_tls)
    }

    /// Handles plain HTTP on a TLS port, or the reverse. Only a web server explains the first.
    fn reject_scheme(&self, request: &HttpRequest, at: &mut RequestContext<'_>) -> Reply {
        at.refusal = Some(Refusal::Scheme { port: at.port, has_tls: !request.tls });
        let DefaultResponse::Files(_, _, name) = &self.says else { return Reply::Reset };
        if request.tls {
            return Reply::Reset;
        }

        let page = files::error_page(400, "The plain HTTP request was sent to HTTPS port", name);
        self.print(request, 400, page.len(), at);
        Reply::Respond { after: self.work.0, response: Response::Http(typed(400, page)) }
    }

    fn unfiltered_answer(&self, payload: &Payload, at: &mut RequestContext<'_>) -> Reply {
        if self.hangs {
            return Reply::Hang;
        }

        let work = self.costly_route(payload, at).and_then(|row| row.work).unwrap_or(self.work);
        let (low, high) = (work.0.as_micros(), work.1.as_micros());
        let after = Duration::micros(at.rng.between(low, high.max(low)));
        if let DefaultResponse::Raw { text, .. } = &self.says {
            return Reply::Respond { after, response: super::net::answer(text, payload) };
        }
        if let Some((to, port)) = self.next_backend(payload, at) {
            let payload = payload.clone();
            return Reply::Forward { after, to, port, payload, sees_response: false };
        }

        let response = match payload {
            Payload::Http(request) => return self.answer_http(request, after, at),
            Payload::Text(text) => return self.answer_text(text, after, at),
            Payload::Relayed(_) => return Reply::Reset,
            Payload::Connect => match self.store_of(DbProtocol::Backup) {
                Some(store) => Response::Text(store.backup(&at.files).into()),
                None => Response::Connected,
            },
            Payload::GrpcHealth(_) => match self.says {
                DefaultResponse::Grpc | DefaultResponse::Fine => {
                    Response::GrpcHealth(base::lit!("SERVING"))
                }
                _ => return Reply::Reset,
            },
        };
        Reply::Respond { after, response }
    }

    /// Handles an HTTP request whose processing takes `after`.
    fn answer_http(
        &self,
        request: &HttpRequest,
        after: Duration,
        at: &mut RequestContext<'_>,
    ) -> Reply {
        let is_failing =
            self.errors_per_mille > 0 && at.rng.below(1_000) < u64::from(self.errors_per_mille);
        if !is_failing
            && let Some(Row { answer: Answer::Calls(route), .. }) = self.route_of(request, at)
        {
            let route = route.expanded(&|text| at.fill(text, request, route.response.0));
            self.print(request, route.response.0, 0, at);
            let calls = route.calls.iter().filter_map(Dependency::request).collect();
            return Reply::Calls { after, calls, responder: Arc::new(route) };
        }

        let response = if is_failing {
            HttpResponse::new(500, "Internal Server Error\n")
        } else {
            match self.http(request, at) {
                Some(Ok(response)) if self.guesses(request, &response, at) => {
                    at.refusal = None;
                    at.stand_in_response(request)
                }
                Some(Ok(response)) => response,
                Some(Err((to, port, next))) => {
                    self.print(request, 200, 0, at);
                    let payload = Payload::Http(next);
                    return Reply::Forward { after, to, port, payload, sees_response: false };
                }
                None => return Reply::Reset,
            }
        };

        if at.refusal.is_some() {
            self.log_refusal(request, at);
        }
        self.print(request, response.status, response.body.len(), at);
        Reply::Respond { after, response: Response::Http(response) }
    }

    /// Handles a database query or other plain text, whose processing takes `after`.
    fn answer_text(&self, text: &Str, after: Duration, at: &mut RequestContext<'_>) -> Reply {
        at.files.user = self.data_user(at.files.user);
        let answer = match &self.store {
            Some(store) => match store.answer(text, at) {
                Ok(answer) => answer.into(),
                Err((host, port)) => {
                    let to = To::Name(host);
                    let payload = Payload::Text(text.clone());
                    return Reply::Forward { after, to, port, payload, sees_response: false };
                }
            },
            None if is_query(text) && self.may_be_database() => stand_in::NO_DATABASE.into(),
            None => self.raw_reply(text, at),
        };
        Reply::Respond { after, response: Response::Text(answer) }
    }

    /// Returns whether every HTTP request gets a 404, apart from one for a welcome page.
    pub fn answers_not_found(&self) -> bool {
        let rows = match &self.rows[..] {
            [first, others @ ..] if first.path == "/" => others,
            all => all,
        };
        matches!(rows, [Row { path, answer: Answer::Text(404, _), .. }] if path == "*")
    }

    /// Returns whether the real server might understand a database client.
    fn may_be_database(&self) -> bool {
        matches!(self.says, DefaultResponse::Fine | DefaultResponse::Connects)
    }

    /// Returns whether a response is an error that the real server might not give.
    fn guesses(
        &self,
        request: &HttpRequest,
        response: &HttpResponse,
        at: &mut RequestContext<'_>,
    ) -> bool {
        let is_guessed =
            || self.guessed_paths.iter().any(|paths| paths.contain(request.bare_path()));
        matches!(response.status, 403 | 404) && *at.cache.is_guessed.get_or_insert_with(is_guessed)
    }

    /// Returns the route of a request, unless no route has a latency or CPU cost of its own.
    pub fn costly_route(&self, payload: &Payload, at: &RequestContext<'_>) -> Option<&Row> {
        let is_costly = |row: &Row| row.work.is_some() || row.cost.is_some();
        match payload {
            Payload::Http(request) if self.rows.iter().any(is_costly) => self.route_of(request, at),
            _ => None,
        }
    }

    fn route_of(&self, request: &HttpRequest, at: &RequestContext<'_>) -> Option<&Row> {
        self.route(&request.method, request.bare_path(), at.port, at.now.since(at.started))
    }

    /// Returns the first route that matches a request, once the server has run for `age`.
    pub fn route(&self, method: &str, path: &str, port: u16, age: Duration) -> Option<&Row> {
        let by_port = self.rows.iter().any(|row| row.path.starts_with(':'));
        let full = if by_port { format!(":{port}{path}") } else { String::new() };
        let fits = |row: &&Row| {
            let path = if row.path.starts_with(':') { full.as_str() } else { path };
            let hit = match row.path.strip_suffix('*') {
                Some(start) => path.starts_with(start),
                None => path == row.path,
            };
            let has_method = row.method.is_empty() || row.method.eq_ignore_ascii_case(method);
            hit && has_method && (row.after == Duration::ZERO || age > row.after)
        };
        self.rows.iter().find(fits)
    }

    /// Handles an HTTP request. Returns a response, an upstream request to proxy (`Err`), or `None`
    /// to reset the connection.
    fn http(
        &self,
        request: &HttpRequest,
        at: &mut RequestContext<'_>,
    ) -> Option<Result<HttpResponse, Next>> {
        let row = self.route_of(request, at);
        match row.map(|row| &row.answer) {
            Some(Answer::Text(status, text)) if text.contains("{{") => {
                return Some(Ok(typed(*status, at.fill(text, request, *status))));
            }
            Some(Answer::Text(status, text)) => return Some(Ok(typed(*status, text.clone()))),
            Some(Answer::Pass(host, port, path)) => {
                return Some(Err(row?.forward(request, host, *port, path)));
            }
            Some(Answer::Proxy(urls)) => {
                let url = row?.next_target(urls, at.turns);
                let (host, port, path) = proxy::target(&at.fill(url, request, 200));
                return Some(Err(row?.forward(request, &host, port, &path)));
            }
            Some(Answer::Calls(_) | Answer::Balance(_)) | None => {}
        }

        if let Some(store) = self.store_of(DbProtocol::Guestbook) {
            return Some(store.guestbook(request, at).map_err(|next| *next));
        }

        Some(Ok(match &self.says {
            DefaultResponse::Text(text) => typed(200, text.clone()),
            DefaultResponse::Files(root, welcome, name) => {
                self.file(request, root, welcome, name, at)
            }
            DefaultResponse::Fine if self.is_stand_in => at.stand_in_response(request),
            DefaultResponse::Fine => stand_in::response(base::lit!("OK\n")),
            DefaultResponse::Connects | DefaultResponse::Grpc | DefaultResponse::Raw { .. } => {
                return None;
            }
        }))
    }

    fn print(&self, request: &HttpRequest, status: u16, bytes: usize, at: &mut RequestContext<'_>) {
        // Probes would bury the requests that a user looks for.
        if self.each.is_empty() || self.is_stand_in && stand_in::is_probe(request) {
            return;
        }

        let know = |name: &str| Known::Value(at.know(name, request, status, bytes));
        if let Some(path) = self.logs.first().filter(|_| self.logs_to_file) {
            let line = fill(&self.each, &know);
            return error_log::append(at, path, &line);
        }

        if let Some((_, line)) = at.cache.line.as_ref().filter(|(of, _)| *of == (status, bytes)) {
            return at.log.line(at.now, line.clone());
        }

        let line = Str::from(fill(&self.each, &know));
        at.cache.line = Some(((status, bytes), line.clone()));
        at.log.line(at.now, line);
    }
}

/// A request to proxy: the upstream host, port and request.
pub type Next = (To, u16, HttpRequest);

/// Returns the value of a query parameter, or an empty string.
pub(super) fn field<'a>(request: &'a HttpRequest, name: &str) -> &'a str {
    let fields = request.path.split_once('?').map_or("", |(_, fields)| fields);
    let mut pairs = fields.split('&').filter_map(|field| field.split_once('='));
    pairs.find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

/// Builds a response, inferring its `Content-Type` from the body. The body of a redirect is its
/// `Location`, or a link to it.
pub(super) fn typed(status: u16, body: Str) -> HttpResponse {
    let kind = match body.as_bytes().first() {
        Some(b'{' | b'[') => base::lit!("application/json"),
        Some(b'<') => base::lit!("text/html; charset=utf-8"),
        _ => base::lit!("text/plain; charset=utf-8"),
    };
    let mut response = HttpResponse::new(status, body);
    response.headers.push((base::lit!("Content-Type"), kind));
    if matches!(status, 301..=303 | 307 | 308) && !response.body.is_empty() {
        let body = response.body.trim();
        let link = body.strip_prefix("<a href=\"").and_then(|rest| rest.split('"').next());
        let location = Str::from(link.unwrap_or(body));
        response.headers.push((base::lit!("Location"), location));
    }
    response
}

/// A batch of identical requests that arrive at the same time. Usually there is just one.
#[derive(Clone, Copy, Debug)]
pub struct Requests<'a> {
    /// The destination address and port.
    pub at: SocketAddr,
    /// The transport protocol.
    pub protocol: Protocol,
    /// The client's IP address, as the server sees it.
    pub client: IpAddr,
    /// The payload of each request.
    pub payload: &'a Payload,
    /// The number of requests.
    pub count: u32,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_redirect_has_its_body_as_the_location() {
        let location = (Str::from("Location"), Str::from("/new"));
        let redirects = |status: &u16| typed(*status, "/new".into()).headers.contains(&location);
        assert_eq!(Vec::from_iter((200..600).filter(redirects)), [301, 302, 303, 307, 308]);
    }
}
