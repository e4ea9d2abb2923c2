//! A process's outgoing HTTP requests, TCP connections and DNS queries.
//!
//! Known deviations:
//! - Each message to a described server is routed again. Only a write detects a broken connection.

use api::json::Json;
use base::{Duration, Str};
use network::dns::{self, Data, Question, Type};
use network::resolver::in_hosts_file;
use network::trace::NoAddress;
use network::{
    Call, CertificateError, HttpRequest, IpAddr, Origin, Outcome, Payload, ResolvConf, Response,
    To, Trace, Transfer, Trust,
};
use shell::Files;
use software::database::{is_gap, resp};
use software::{net, stand_in};

use super::limits::SOCKETS_MAX;
use super::message::{Answer, Code, INVALID, Message};
use super::sockets::{Connection, Kind, SocketTable, error_event};

/// Node.js waits forever, unless the program sets its own timer.
const TIMEOUT: Duration = Duration::mins(60);
const HOST_BYTES_MAX: usize = 255;

/// The state of a connection to a described server.
#[derive(Clone, Debug)]
pub struct Exchange {
    destination: Call,
    pub unsent: String,
    /// Whether to close the connection once everything is answered.
    pub is_ending: bool,
    redis: resp::Session,
}

impl Exchange {
    /// Returns the call that carries what the program has written.
    pub fn next_call(&mut self) -> Option<Box<Call>> {
        let text = self.redis.take_message(&mut self.unsent)?;
        let payload = net::http(&text).unwrap_or_else(|| Payload::Text(text.into()));
        Some(Box::new(Call { payload, ..self.destination.clone() }))
    }
}

impl SocketTable {
    /// Answers the host call that sends an HTTP request.
    pub fn fetch(
        &mut self,
        message: &Message,
        ip: IpAddr,
        extra_authorities: Option<Str>,
        files: &Files<'_>,
    ) -> Answer {
        let mut request = HttpRequest {
            method: message.text("method")?.into(),
            tls: message.flag("tls"),
            host: host(message, "host")?.into(),
            path: message.text("path")?.into(),
            headers: message.headers()?,
            body: message.data()?,
        };
        if !request.path.starts_with('/') {
            request.path = format!("/{}", request.path).into();
        }
        if let Some(index) =
            request.headers.iter().position(|(name, _)| name.eq_ignore_ascii_case("host"))
        {
            request.host = request.headers.remove(index).1;
        }

        let mut call = new_call(message, ip, Payload::Http(request), files)?;
        call.server_name = host(message, "servername").ok().map(Str::from);
        call.authorities = message.text("ca").ok().map(Str::from).or(extra_authorities);
        call.trust = match call.authorities {
            _ if message.flag("insecure") => Trust::AnyCertificate,
            Some(_) => Trust::Given,
            None => Trust::Public,
        };
        call.over = message.integer("over").ok().and_then(|earlier| self.kept.remove(&earlier));
        self.open(message, call, Kind::Fetch { keeps: message.flag("keep") })
    }

    /// Answers the host call that opens a TCP connection.
    pub fn connect(&mut self, message: &Message, ip: IpAddr, files: &Files<'_>) -> Answer {
        let call = new_call(message, ip, Payload::Connect, files)?;
        self.open(message, call.clone(), Kind::Connecting(Box::new(call)))
    }

    /// Answers the host call that looks up a name.
    pub fn resolve(&mut self, message: &Message, ip: IpAddr, files: &Files<'_>) -> Answer {
        self.check_capacity()?;
        let name = host(message, "name")?;
        let record_type = match message.text("kind")? {
            "lookup" => None,
            kind => Some(Type::parse(kind).ok_or(INVALID)?),
        };

        let read = |path| files.read(path).unwrap_or_default();
        let names = match record_type {
            Some(Type::Ptr) if let Ok(address) = name.parse() => vec![dns::reverse(address)],
            // Unlike `dns.lookup`, `dns.resolve` uses neither the hosts file nor the search list.
            Some(_) => vec![format!("{}.", name.trim_end_matches('.'))],
            None if let Some(address) = in_hosts_file(&read("/etc/hosts"), name).first() => {
                let event = Message::event("resolved").with("id", message.integer("id")?);
                self.events.push(event.with_list("records", &[address.to_string()]));
                return Ok(Message::empty());
            }
            None => ResolvConf::parse(&read("/etc/resolv.conf")).candidates(name),
        };

        let kind = record_type.unwrap_or(Type::A);
        let questions = names.into_iter().map(|name| Question { name: name.into(), kind });
        let mut call = dns::call(Origin::Pod(ip), None, questions.collect());
        net::apply_resolver_edits(&mut call, files);
        self.open(message, call, Kind::Lookup(name.into(), record_type))
    }

    fn open(&mut self, message: &Message, call: Call, kind: Kind) -> Answer {
        self.check_capacity()?;
        let id = message.integer("id")?;
        if id < 0 || self.named(message)?.is_some() {
            return Err(INVALID);
        }

        self.connections.push(Connection { id, socket: None, call: Some(Box::new(call)), kind });
        Ok(Message::empty())
    }

    /// Turns the result of a call into an event. Returns `false` if the call isn't this process's.
    pub fn called(&mut self, socket: u64, trace: &Trace) -> bool {
        let Some(index) = self.with_socket(socket) else { return false };
        let Connection { id, kind, .. } = self.connections.remove(index);
        self.queued_results += 1;
        let is_open = trace.transfer == Transfer::Open;
        self.has_invented_response =
            trace.http().is_some_and(|response| response.header(stand_in::HEADER).is_some());

        let next = match (kind, &trace.outcome) {
            (Kind::Lookup(name, record_type), _) => {
                self.events.push(lookup_event(id, name, record_type, trace));
                None
            }
            (Kind::Fetch { keeps }, Outcome::Answered(Response::Http(response)))
                if !self.events.is_full() =>
            {
                if keeps {
                    self.keep(id, trace);
                }
                let event = Message::event("response")
                    .with("id", id)
                    .with("status", i64::from(response.status))
                    .with("statusText", response.reason())
                    .with_headers(&response.headers)
                    .with_data(&response.body);
                self.events.push(event.with("end", !is_open));
                is_open.then_some(Kind::Fetch { keeps })
            }
            (Kind::Connecting(call), Outcome::Answered(response)) => {
                let address = net::called(trace).map(|at| at.ip().to_string()).unwrap_or_default();
                let event = Message::event("connected").with("id", id).with("address", address);
                self.events.push(event.with("port", i64::from(call.port)));
                if let Response::Text(greeting) = response {
                    self.events.push_data(id, greeting, false);
                }
                Some(if is_open { Kind::Stream } else { Kind::Messages(exchange(*call, trace)) })
            }
            (Kind::Messages(mut exchange), Outcome::Answered(response)) => {
                self.message_answered(id, &mut exchange, response);
                Some(Kind::Messages(exchange))
            }
            (Kind::Messages(_), _) => {
                self.events.push(error_event(id, "ECONNRESET", "read"));
                None
            }
            _ => {
                self.events.push(failure_event(id, trace));
                None
            }
        };

        match next {
            Some(kind) => self.connections.push(Connection {
                id,
                socket: is_open.then_some(socket),
                call: None,
                kind,
            }),
            None if is_open => self.unsent.push((socket, network::Segment::Reset)),
            None => {}
        }
        true
    }

    /// Keeps the connection of a request, for a later one that names it. The oldest makes room.
    fn keep(&mut self, id: i64, trace: &Trace) {
        if self.kept.len() >= SOCKETS_MAX {
            self.kept.pop_first();
        }
        self.kept.extend(trace.connection().map(|connection| (id, connection)));
    }

    fn message_answered(&mut self, id: i64, exchange: &mut Exchange, response: &Response) {
        match response {
            Response::Http(response) => {
                self.events.push_data(id, &net::raw(response, false), false);
                exchange.is_ending = true;
            }
            Response::Text(text) if !text.is_empty() => {
                self.has_invented_response = is_gap(text);
                self.events.push_data(id, exchange.redis.own_replies(text), false);
                exchange.is_ending |= exchange.redis.has_quit;
            }
            // The server doesn't simulate this protocol.
            _ => self.has_invented_response = true,
        }
    }
}

fn host<'a>(message: &'a Message, field: &str) -> Result<&'a str, Code> {
    Some(message.text(field)?)
        .filter(|name| (1..=HOST_BYTES_MAX).contains(&name.len()))
        .ok_or(INVALID)
}

fn new_call(
    message: &Message,
    ip: IpAddr,
    payload: Payload,
    files: &Files<'_>,
) -> Result<Call, Code> {
    let host = host(message, "host")?;
    let to = match host.parse::<IpAddr>() {
        Ok(ip) if ip.is_unspecified() || ip.is_loopback() => {
            To::Ip(network::Ipv4Addr::LOCALHOST.into())
        }
        Ok(ip) => To::Ip(ip),
        Err(_) => To::Name(host.into()),
    };

    let mut call = Call::new(Origin::Pod(ip), to, message.port()?, payload);
    call.timeout = TIMEOUT;
    call.streams = true;
    net::apply_resolver_edits(&mut call, files);
    Ok(call)
}

fn exchange(call: Call, trace: &Trace) -> Box<Exchange> {
    // An open connection doesn't depend on DNS.
    let resolved = trace.hops.iter().find_map(|hop| match &hop.what {
        network::HopKind::Resolve { found, server: Some(_), .. } => {
            found.first().copied().map(To::Ip)
        }
        _ => None,
    });
    let destination = Call { to: resolved.unwrap_or(call.to), streams: false, ..call };
    Box::new(Exchange {
        destination,
        unsent: String::new(),
        is_ending: false,
        redis: resp::Session::default(),
    })
}

fn failure_event(id: i64, trace: &Trace) -> Message {
    if let Some((_, Some(error))) = trace.certificate() {
        let code = match error {
            CertificateError::SelfSigned => "DEPTH_ZERO_SELF_SIGNED_CERT",
            CertificateError::UnknownIssuer => "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
            CertificateError::NotYet => "CERT_NOT_YET_VALID",
            CertificateError::Expired => "CERT_HAS_EXPIRED",
            CertificateError::WrongName(_) => "ERR_TLS_CERT_ALTNAME_INVALID",
        };
        return Message::event("error").with("id", id).with("code", code);
    }

    let (code, peer) = match &trace.outcome {
        _ if trace.transfer == Transfer::NotTls => return error_event(id, "EPROTO", "write"),
        Outcome::Unresolved { name, why, .. } => {
            let code = if *why == NoAddress::NoSuchHost { "ENOTFOUND" } else { "EAI_AGAIN" };
            return error_event(id, code, "getaddrinfo").with("hostname", name.clone());
        }
        Outcome::Answered(_) | Outcome::Reset(_) => return error_event(id, "ECONNRESET", "read"),
        Outcome::AnswerTimeout(_) => return error_event(id, "ETIMEDOUT", "read"),
        Outcome::Refused(peer) => ("ECONNREFUSED", peer),
        Outcome::ConnectTimeout(peer) => ("ETIMEDOUT", peer),
    };
    error_event(id, code, "connect")
        .with("address", peer.ip().to_string())
        .with("port", i64::from(peer.port()))
}

fn lookup_event(id: i64, name: Str, record_type: Option<Type>, trace: &Trace) -> Message {
    let answers = trace.answers();
    let found = answers.iter().find(|answer| !answer.answers.is_empty());
    let records = found.into_iter().flat_map(|answer| &answer.answers);
    let wanted = records.filter(|record| record.kind() == record_type.unwrap_or(Type::A));
    let records: Vec<Json> = wanted.map(|record| record_json(&record.data)).collect();
    if !records.is_empty() {
        return Message::event("resolved").with("id", id).with("records", records);
    }

    let code = match (answers.last().map(|answer| answer.code), record_type) {
        (Some(dns::Code::Success), Some(_)) => "ENODATA",
        (Some(dns::Code::Success | dns::Code::NameError), _) => "ENOTFOUND",
        (_, None) => "EAI_AGAIN",
        (Some(_), _) => "ESERVFAIL",
        (None, _) if matches!(trace.outcome, Outcome::Refused(_)) => "ECONNREFUSED",
        (None, _) => "ETIMEOUT",
    };
    Message::event("error").with("id", id).with("code", code).with("hostname", name)
}

fn record_json(data: &Data) -> Json {
    match data {
        Data::Address(ip) => ip.to_string().into(),
        Data::Text(text) => text.clone().into(),
        Data::Alias(name)
        | Data::Pointer(name)
        | Data::NameServer(name)
        | Data::Authority { zone: name, .. } => name.trim_end_matches('.').into(),
        Data::Service { weight, port, target } => {
            let record = Message::empty()
                .with("name", target.trim_end_matches('.'))
                .with("port", i64::from(*port));
            record.with("priority", 0_i64).with("weight", i64::from(*weight)).0
        }
    }
}
