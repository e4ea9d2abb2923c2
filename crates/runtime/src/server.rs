//! Programs that listen: what they answer, how long they take, and how they end.

use std::sync::Arc;

use api::time::Civil;
use base::{Duration, Instant, Rng, Str};
use network::{HttpRequest, HttpResponse, IpAddr, Payload, Protocol, Reply, Response, To};

use super::files::Files;
use super::images::fill::{Known, fill};
use super::images::store::{DbProtocol, Store};
use super::log::Log;

/// A program that listens and runs until it is ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Server {
    /// The ports on which it listens.
    pub ports: Vec<(u16, Protocol)>,
    /// It listens on every port that nothing else of the pod has: nobody knows which is its own.
    pub any_port: bool,
    /// What it answers at a path: the first that fits.
    pub rows: Arc<[Row]>,
    /// What it answers where no row fits.
    pub says: DefaultResponse,
    /// What it prints for a request, with places to fill in; nothing if it is empty.
    pub each: Str,
    /// What it keeps for its clients: a database.
    pub store: Option<Arc<Store>>,
    /// Time from its start until it listens.
    pub starts_in: Duration,
    /// What it prints once it listens.
    pub greeting: Vec<Str>,
    /// What it does on the termination signal.
    pub term: Term,
    /// It ends by itself so long after its start, with this code.
    pub ends: Option<(Duration, i32)>,
    /// Requests, in a thousand, that it answers with an error.
    pub errors_per_mille: u32,
    /// Shortest and longest working time of a request.
    pub work: (Duration, Duration),
    /// Processor time of a request.
    pub cost: Duration,
    /// Memory that it takes, if not that of its image.
    pub memory: Option<i64>,
    /// Processors, in thousandths, that it keeps busy.
    pub load: i64,
    /// It takes connections and never answers: a fault.
    pub hangs: bool,
}

/// What a program does on the termination signal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Term {
    /// It ends with this code after this time.
    Ends(i32, Duration),
    /// Nothing: it has to be killed.
    Ignores,
}

/// What a server answers at a path.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The path without its query; `*` at its end stands for any rest. `:80/path` is about that port only.
    pub path: Str,
    /// It holds so long after the start only.
    pub after: Duration,
    /// The answer.
    pub answer: Answer,
}

/// An answer to an HTTP request.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// A status and a text with places to fill in.
    Text(u16, Str),
    /// What a server answers at a host, a port and a path; the request's own path if that is empty.
    Pass(Str, u16, Str),
}

/// What a server answers where no row fits.
#[derive(Clone, Debug, PartialEq)]
pub enum DefaultResponse {
    /// The same text to every HTTP request.
    Text(Str),
    /// Files below a directory, or else a welcome page; the second text is the server's name.
    Files(Str, Str, Str),
    /// HTTP 200 to everything.
    Fine,
    /// Nothing: it only takes connections.
    Connects,
    /// This text, whatever it is sent, which its process prints: `nc -l`.
    Raw {
        /// What it sends.
        text: Str,
        /// It goes on listening after a connection.
        stays: bool,
    },
    /// gRPC health: serving.
    Grpc,
}

impl Server {
    /// A server on TCP ports.
    pub fn new(ports: &[u16], says: DefaultResponse) -> Server {
        Server {
            ports: ports.iter().map(|port| (*port, Protocol::Tcp)).collect(),
            any_port: false,
            rows: Arc::new([]),
            says,
            each: Str::new(),
            store: None,
            starts_in: Duration::millis(50),
            greeting: Vec::new(),
            term: Term::Ends(0, Duration::millis(60)),
            ends: None,
            errors_per_mille: 0,
            work: (Duration::micros(300), Duration::micros(1_500)),
            cost: Duration::micros(800),
            memory: None,
            load: 0,
            hangs: false,
        }
    }

    /// The same with another start time.
    pub fn starts(mut self, millis: i64) -> Server {
        self.starts_in = Duration::millis(millis);
        self
    }

    /// The same with lines printed at the start.
    pub fn greets(mut self, lines: &[&str]) -> Server {
        self.greeting = lines.iter().map(|line| Str::from(*line)).collect();
        self
    }

    /// The same with another reaction to the termination signal.
    pub fn on_term(mut self, term: Term) -> Server {
        self.term = term;
        self
    }

    /// Whether it listens on a port.
    pub fn listens(&self, port: u16, protocol: Protocol) -> bool {
        self.any_port && protocol == Protocol::Tcp || self.ports.contains(&(port, protocol))
    }

    /// What it keeps, if it speaks this language.
    pub fn store_of(&self, speaks: DbProtocol) -> Option<&Arc<Store>> {
        self.store.as_ref().filter(|store| store.speaks == speaks)
    }

    /// Whether a probe would always see the same.
    pub fn steady(&self) -> bool {
        let changes = |row: &Row| row.after > Duration::ZERO;
        !matches!(self.says, DefaultResponse::Raw { .. })
            && self.errors_per_mille == 0
            && !self.hangs
            && !self.rows.iter().any(changes)
    }

    /// What it does with a request. Prints to the log as the real program does.
    pub fn answer(&self, payload: &Payload, at: &mut Desk<'_>) -> Reply {
        if self.hangs {
            return Reply::Hang;
        }
        let (low, high) = (self.work.0.as_micros(), self.work.1.as_micros());
        let after = Duration::micros(at.rng.between(low, high.max(low)));
        if let DefaultResponse::Raw { text, .. } = &self.says {
            return Reply::Respond { after, response: super::net::answer(text, payload) };
        }
        let response = match payload {
            Payload::Connect => match self.store_of(DbProtocol::Backup) {
                Some(store) => Response::Text(store.backup(&at.files).into()),
                None => Response::Connected,
            },
            Payload::Http(request) => {
                let failing = self.errors_per_mille > 0
                    && at.rng.below(1_000) < u64::from(self.errors_per_mille);
                let response = if failing {
                    HttpResponse::new(500, "Internal Server Error\n")
                } else {
                    match self.http(request, at) {
                        Some(Ok(response)) => response,
                        Some(Err((to, port, next))) => {
                            self.print(request, 200, 0, at);
                            let payload = Payload::Http(next);
                            return Reply::Forward { after, to, port, payload };
                        }
                        None => return Reply::Reset,
                    }
                };
                self.print(request, response.status, response.body.len(), at);
                Response::Http(response)
            }
            Payload::GrpcHealth(_) => match self.says {
                DefaultResponse::Grpc | DefaultResponse::Fine => {
                    Response::GrpcHealth(base::lit!("SERVING"))
                }
                _ => return Reply::Reset,
            },
            Payload::Text(text) => match &self.store {
                Some(store) => match store.answer(text, at) {
                    Ok(text) => Response::Text(text.into()),
                    Err((host, port)) => {
                        let (to, payload) = (To::Name(host), payload.clone());
                        return Reply::Forward { after, to, port, payload };
                    }
                },
                // The words of the test server that answers to UDP.
                None if text.trim().eq_ignore_ascii_case("hostname") => {
                    Response::Text(at.hostname.into())
                }
                None => Response::Text(text.strip_prefix("echo ").unwrap_or_default().into()),
            },
        };
        Reply::Respond { after, response }
    }

    /// The answer, or whom it asks for one.
    fn http(&self, request: &HttpRequest, at: &mut Desk<'_>) -> Option<Result<HttpResponse, Next>> {
        let path = request.bare_path();
        let age = at.now.since(at.started);
        let by_port = self.rows.iter().any(|row| row.path.starts_with(':'));
        let full = if by_port { format!(":{}{path}", at.port) } else { String::new() };
        let fits = |row: &&Row| {
            let path = if row.path.starts_with(':') { full.as_str() } else { path };
            let hit = match row.path.strip_suffix('*') {
                Some(start) => path.starts_with(start),
                None => path == row.path,
            };
            hit && (row.after == Duration::ZERO || age > row.after)
        };
        if let Some(row) = self.rows.iter().find(fits) {
            return Some(match &row.answer {
                Answer::Text(status, text) if text.contains("{{") => {
                    let know = |name: &str| Known::Value(at.know(name, request, *status, 0));
                    Ok(typed(*status, fill(text, &know).into()))
                }
                Answer::Text(status, text) => Ok(typed(*status, text.clone())),
                Answer::Pass(host, port, path) => {
                    let mut next = request.clone();
                    next.host = host.clone();
                    if !path.is_empty() {
                        next.path = path.clone();
                    }
                    let to = host.parse().map_or_else(|_| To::Name(host.clone()), To::Ip);
                    Err((to, *port, next))
                }
            });
        }
        if let Some(store) = self.store_of(DbProtocol::Guestbook) {
            return Some(store.guestbook(request, at).map_err(|next| *next));
        }
        Some(Ok(match &self.says {
            DefaultResponse::Text(text) => typed(200, text.clone()),
            DefaultResponse::Files(root, welcome, name) => {
                self.file(request, root, welcome, name, at)
            }
            DefaultResponse::Fine => typed(200, base::lit!("OK\n")),
            DefaultResponse::Connects | DefaultResponse::Grpc | DefaultResponse::Raw { .. } => {
                return None;
            }
        }))
    }

    fn file(
        &self,
        request: &HttpRequest,
        root: &str,
        welcome: &Str,
        name: &Str,
        at: &mut Desk<'_>,
    ) -> HttpResponse {
        let path = request.bare_path();
        let index = if path.ends_with('/') { "index.html" } else { "" };
        let mounted = at.files.mounts.iter().any(|mount| mount.path == root);
        let found =
            at.kept.file.get_or_insert_with(|| at.files.read(&[root, path, index].concat()));
        let (status, body) = match found {
            Some(text) => (200, text.clone()),
            None if welcome.is_empty() => (404, Str::from(BARE_404)),
            None if matches!(path, "/" | "/index.html") && !mounted => (200, welcome.clone()),
            None if path == "/" && mounted => (403, error_page(403, "Forbidden", name)),
            None => (404, error_page(404, "Not Found", name)),
        };
        let mut response = HttpResponse::new(status, body);
        if !name.is_empty() {
            response.headers.push((base::lit!("Server"), name.clone()));
        }
        response.headers.push((base::lit!("Content-Type"), base::lit!("text/html")));
        response
    }

    fn print(&self, request: &HttpRequest, status: u16, bytes: usize, at: &mut Desk<'_>) {
        if self.each.is_empty() {
            return;
        }
        if let Some((_, line)) = at.kept.line.as_ref().filter(|(of, _)| *of == (status, bytes)) {
            return at.log.line(at.now, line.clone());
        }
        let know = |name: &str| Known::Value(at.know(name, request, status, bytes));
        let line = Str::from(fill(&self.each, &know));
        at.kept.line = Some(((status, bytes), line.clone()));
        at.log.line(at.now, line);
    }
}

/// Whom a server asks for an answer, and what.
pub type Next = (To, u16, HttpRequest);

/// The value of a field in the query of a request; empty if there is none.
pub(super) fn field<'a>(request: &'a HttpRequest, name: &str) -> &'a str {
    let fields = request.path.split_once('?').map_or("", |(_, fields)| fields);
    let mut pairs = fields.split('&').filter_map(|field| field.split_once('='));
    pairs.find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

/// A response whose type is what its text looks like.
fn typed(status: u16, body: Str) -> HttpResponse {
    let kind = match body.as_bytes().first() {
        Some(b'{' | b'[') => base::lit!("application/json"),
        Some(b'<') => base::lit!("text/html; charset=utf-8"),
        _ => base::lit!("text/plain; charset=utf-8"),
    };
    let mut response = HttpResponse::new(status, body);
    response.headers.push((base::lit!("Content-Type"), kind));
    response
}

/// What a server has at hand when it answers a request, or equal ones of one moment.
pub struct Desk<'a> {
    /// The moment.
    pub now: Instant,
    /// When its container started.
    pub started: Instant,
    /// Who asks.
    pub client: IpAddr,
    /// At which port.
    pub port: u16,
    /// Chance.
    pub rng: &'a mut Rng,
    /// Its files.
    pub files: Files<'a>,
    /// Its log.
    pub log: &'a mut Log,
    /// The pod's host name.
    pub hostname: &'a str,
    /// The pod's address.
    pub ip: Option<IpAddr>,
    /// What the request before has left.
    pub kept: Kept,
}

/// What a server need not work out again for an equal request of the same moment.
#[derive(Default)]
pub struct Kept {
    /// The file that is asked for, once it was looked for.
    file: Option<Option<Str>>,
    /// The line of the log for an answer of this status and length.
    line: Option<((u16, usize), Str)>,
}

/// What the web server of busybox says of files that are not there.
const BARE_404: &str = "<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\n\
    The requested URL was not found\n</BODY></HTML>\n";

fn error_page(status: u16, reason: &str, name: &str) -> Str {
    format!(
        "<html>\r\n<head><title>{status} {reason}</title></head>\r\n<body>\r\n<center><h1>{status} \
         {reason}</h1></center>\r\n<hr><center>{name}</center>\r\n</body>\r\n</html>\r\n"
    )
    .into()
}

impl Desk<'_> {
    /// What a place in a server's text stands for.
    fn know(&self, name: &str, request: &HttpRequest, status: u16, bytes: usize) -> String {
        let text = |text: Option<&Str>| text.map(Str::to_string).unwrap_or_default();
        match name {
            "host" => self.hostname.into(),
            "ip" => self.ip.map(|ip| ip.to_string()).unwrap_or_default(),
            "client" => self.client.to_string(),
            "method" => request.method.to_string(),
            "path" => request.path.to_string(),
            "authority" => request.host.to_string(),
            "agent" => request.header("User-Agent").map_or("-", |agent| agent.as_str()).into(),
            "body" => request.body.to_string(),
            "headers" => {
                let lines = request.headers.iter().map(|(name, value)| format!("{name}: {value}"));
                lines.collect::<Vec<_>>().join("\n")
            }
            "now" => format!("{}Z", Civil::from(self.now)),
            "age" => self.now.since(self.started).as_secs_f64().to_string(),
            "clock" => clock(self.now),
            "status" => status.to_string(),
            "bytes" => bytes.to_string(),
            _ if name.starts_with('?') => field(request, &name[1..]).into(),
            _ => text(request.header(name)),
        }
    }
}

/// `02/Jan/2026:15:04:05 +0000`, as access logs have it.
fn clock(now: Instant) -> String {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let c = Civil::from(now);
    let month = MONTHS[(c.month as usize + 11) % 12];
    let (day, year, hour, minute, second) = (c.day, c.year, c.hour, c.minute, c.second);
    format!("{day:02}/{month}/{year}:{hour:02}:{minute:02}:{second:02} +0000")
}

#[cfg(test)]
pub(crate) mod testing {
    use shell::files::{Anything, Tree};

    use super::*;

    /// Lets something happen at a desk whose files are these.
    pub fn at_desk<R>(own: &mut Tree, act: impl FnOnce(&mut Desk<'_>) -> R) -> R {
        act(&mut Desk {
            now: Instant::START + Duration::secs(5),
            started: Instant::START,
            client: "10.244.0.9".parse().expect("an address"),
            port: 80,
            rng: &mut Rng::stream(1, "desk"),
            files: Files { below: &Anything, ..Files::of(own, Instant::START) },
            log: &mut Log::default(),
            hostname: "web-0",
            ip: "10.244.1.2".parse().ok(),
            kept: Kept::default(),
        })
    }
}
