//! A process's connections, with the events that it has yet to handle and the traffic that it has yet to send.

use std::collections::VecDeque;
use std::sync::Arc;

use base::{BTreeMap, Str};
use network::{Call, HttpRequest, Payload, Segment};

use super::Wire;
use super::client::Exchange;
use super::limits::{MESSAGE_BYTES_MAX, QUEUED_BYTES_MAX, SOCKETS_MAX};
use super::message::{Answer, Code, Message};
use super::server::{Listener, Probes};

/// The network state of one process.
#[derive(Clone, Debug, Default)]
pub struct SocketTable {
    pub listeners: Vec<Listener>,
    pub connections: Vec<Connection>,
    /// The idle HTTP connections, each by the ID of its latest request.
    pub kept: BTreeMap<i64, Arc<network::Connection>>,
    pub events: EventQueue,
    pub probes: Probes,
    /// Whether the latest response came from a stand-in, or lacked a feature of the real server.
    pub has_invented_response: bool,
    /// The number of queued events that are results of the process's own calls.
    pub queued_results: usize,
    pub unsent: Vec<(u64, Segment)>,
    /// Whether the traffic of the latest event still waits for its CPU time.
    pub is_held: bool,
}

/// A request, connection or lookup in progress.
#[derive(Clone, Debug)]
pub struct Connection {
    /// The guest's ID, which is negative for what the process has accepted.
    pub id: i64,
    /// The machine's ID, while traffic is under way.
    pub socket: Option<u64>,
    /// The call that has yet to leave.
    pub call: Option<Box<Call>>,
    pub kind: Kind,
}

#[derive(Clone, Debug)]
pub enum Kind {
    /// An accepted HTTP request.
    Request,
    /// An accepted TCP connection.
    Accepted,
    /// An HTTP request to a TCP server, with the response so far.
    RawRequest(String),
    /// An outgoing HTTP request, with whether the client keeps its connection afterward.
    Fetch { keeps: bool },
    /// A DNS query for this name. Without a record type, it's that of `getaddrinfo`.
    Lookup(Str, Option<network::dns::Type>),
    /// A TCP connection that is being opened with this call.
    Connecting(Box<Call>),
    /// A TCP connection to another program that runs.
    Stream,
    /// A TCP connection to a described server, which answers one message at a time.
    Messages(Box<Exchange>),
}

/// Serialized events, oldest first.
#[derive(Clone, Debug, Default)]
pub struct EventQueue {
    events: VecDeque<Str>,
    bytes: usize,
}

impl EventQueue {
    pub fn push(&mut self, event: Message) {
        let text = event.0.to_string();
        self.bytes += text.len();
        self.events.push_back(text.into());
    }

    pub fn pop(&mut self) -> Option<Str> {
        self.events.pop_front().inspect(|event| self.bytes -= event.len())
    }

    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }

    pub fn is_full(&self) -> bool {
        self.bytes > QUEUED_BYTES_MAX
    }

    pub fn push_data(&mut self, id: i64, data: &str, is_end: bool) {
        self.push(Message::event("data").with("id", id).with_data(data).with("end", is_end));
    }
}

pub fn error_event(id: i64, code: Code, syscall: &str) -> Message {
    Message::event("error").with("id", id).with("code", code).with("syscall", syscall)
}

impl SocketTable {
    pub fn check_capacity(&self) -> Result<(), Code> {
        let has_room = self.connections.len() + self.listeners.len() < SOCKETS_MAX;
        if has_room && !self.events.is_full() { Ok(()) } else { Err("EMFILE") }
    }

    /// Returns the index of the connection that a host call names, unless the peer has closed it.
    pub fn named(&self, call: &Message) -> Result<Option<usize>, Code> {
        let id = call.integer("id")?;
        Ok(self.connections.iter().position(|connection| connection.id == id))
    }

    pub fn with_socket(&self, socket: u64) -> Option<usize> {
        self.connections.iter().position(|connection| connection.socket == Some(socket))
    }

    pub fn queue(&mut self, index: usize, segment: Segment) {
        self.unsent.extend(self.connections[index].socket.map(|socket| (socket, segment)));
    }

    /// Sends a connection's last segment, and forgets the connection.
    pub fn finish(&mut self, index: usize, segment: Segment) {
        self.queue(index, segment);
        self.connections.remove(index);
    }

    /// Answers the host call that writes to a response or a connection.
    pub fn send(&mut self, call: &Message) -> Answer {
        let Some(index) = self.named(call)? else { return Ok(Message::empty()) };
        let data = call.data()?;
        let is_end = call.flag("end");

        let Connection { id, kind, .. } = &mut self.connections[index];
        let id = *id;
        match kind {
            Kind::Fetch { .. } | Kind::Lookup(..) | Kind::Connecting(_) => return Err("ENOTCONN"),
            Kind::Messages(exchange) => {
                append(&mut exchange.unsent, &data)?;
                exchange.is_ending |= is_end;
            }
            Kind::RawRequest(text) => {
                append(text, &data)?;
                if is_end {
                    let request = Payload::Http(HttpRequest::default());
                    let response = software::net::answer(&text.as_str().into(), &request);
                    self.finish(index, Segment::Response(response));
                    self.events.push_data(id, "", true);
                }
            }
            Kind::Request | Kind::Accepted | Kind::Stream => {
                self.send_segments(index, data, is_end)
            }
        }
        Ok(Message::empty())
    }

    fn send_segments(&mut self, index: usize, data: Str, is_end: bool) {
        if !data.is_empty() {
            self.queue(index, Segment::Data(data));
        }

        match self.connections[index].kind {
            _ if !is_end => {}
            // A client only closes its own direction.
            Kind::Stream => self.queue(index, Segment::End),
            Kind::Accepted => {
                self.events.push_data(self.connections[index].id, "", true);
                self.finish(index, Segment::End);
            }
            _ => self.finish(index, Segment::End),
        }
    }

    /// Answers the host call that aborts a request or a connection.
    pub fn close(&mut self, call: &Message) -> Answer {
        self.kept.remove(&call.integer("id")?);
        if let Some(index) = self.named(call)? {
            self.finish(index, Segment::Reset);
        }
        Ok(Message::empty())
    }

    /// Turns a peer's segment into an event. Returns `false` if the socket isn't this process's.
    pub fn received(&mut self, socket: u64, segment: &Segment) -> bool {
        let Some(index) = self.with_socket(socket) else { return false };
        let Connection { id, ref kind, .. } = self.connections[index];

        match (segment, kind) {
            (Segment::Data(data), _) if !self.events.is_full() => {
                self.events.push_data(id, data, false)
            }
            (Segment::End, Kind::Request) => {}
            (Segment::End, Kind::Accepted) => self.events.push_data(id, "", true),
            // A client that goes away closes its connection in the ordinary way.
            (Segment::End, _) | (Segment::Reset, Kind::Accepted | Kind::RawRequest(_)) => {
                self.events.push_data(id, "", true);
                self.connections.remove(index);
            }
            (_, Kind::Request) => {
                self.events.push(Message::event("aborted").with("id", id));
                self.connections.remove(index);
            }
            _ => {
                self.events.push(error_event(id, "ECONNRESET", "read"));
                self.finish(index, Segment::Reset);
            }
        }
        true
    }

    /// Hands the waiting traffic to the network.
    pub fn flush(&mut self, wire: &mut Wire<'_>) {
        self.is_held = false;
        for (socket, segment) in self.unsent.drain(..) {
            wire.sockets.send(socket, segment);
        }

        self.connections.retain_mut(|connection| {
            if let (Kind::Messages(exchange), None) = (&mut connection.kind, connection.socket) {
                connection.call = exchange.next_call();
                if connection.call.is_none() && exchange.is_ending {
                    self.events.push_data(connection.id, "", true);
                    return false;
                }
            }

            if let Some(call) = connection.call.take() {
                connection.socket = Some(*wire.next_call);
                wire.calls.push((*wire.next_call, *call));
                *wire.next_call += 1;
            }
            true
        });
    }

    /// Drops the traffic of an event that the process didn't live to finish.
    pub fn discard_unsent(&mut self) {
        self.connections.retain(|connection| connection.socket.is_some());
        for (_, segment) in &mut self.unsent {
            *segment = Segment::Reset;
        }
    }

    /// Resets the connections of a process that has ended.
    pub fn reset_all(&self, wire: &mut Wire<'_>) {
        let open = self.connections.iter().filter_map(|connection| connection.socket);
        for socket in open.chain(self.unsent.iter().map(|(socket, _)| *socket)) {
            wire.sockets.send(socket, Segment::Reset);
        }
    }

    /// Returns the size of the data that is buffered for the process.
    pub fn buffered_bytes(&self) -> usize {
        let buffers = self.connections.iter().map(|connection| match &connection.kind {
            Kind::Messages(exchange) => exchange.unsent.len(),
            Kind::RawRequest(text) => text.len(),
            _ => 0,
        });
        self.events.bytes + buffers.sum::<usize>()
    }
}

fn append(buffer: &mut String, data: &str) -> Result<(), Code> {
    if buffer.len() + data.len() > MESSAGE_BYTES_MAX {
        return Err("EMSGSIZE");
    }
    buffer.push_str(data);
    Ok(())
}
