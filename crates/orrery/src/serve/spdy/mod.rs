//! A sans-IO SPDY/3.1 server connection, as Kubernetes clients use the protocol.
//!
//! Known deviations:
//! - There is no flow control. Windows are neither announced nor enforced, as in the library that
//!   kubectl uses.
//! - Priorities and settings are parsed but ignored. Only the client opens streams.

mod dictionary;
mod headers;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use headers::Headers;

/// An event caused by the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The client opened a stream. Respond with [`Connection::accept`] or [`Connection::refuse`].
    Opened(u32, Headers),
    /// The client sent data on a stream.
    Data(u32, Vec<u8>),
    /// The client half-closed a stream.
    Ended(u32),
    /// The client reset a stream.
    Reset(u32),
    /// The client sent GOAWAY and will open no more streams.
    Leaving,
}

/// A fatal protocol error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Broken(pub &'static str);

const SYN_STREAM: u16 = 1;
const SYN_REPLY: u16 = 2;
const RST_STREAM: u16 = 3;
const PING: u16 = 6;
const GOAWAY: u16 = 7;
const HEADERS: u16 = 8;
const VERSION: u16 = 3;
/// The flag that marks the last frame of a stream.
const FIN: u8 = 1;
/// The REFUSED_STREAM status code.
const REFUSED: u32 = 3;
/// The INVALID_STREAM status code, for a frame on an unknown stream.
const INVALID: u32 = 2;

const HEAD: usize = 8;
/// Maximum size of a control frame. Data frames may be larger, because they are forwarded as they
/// arrive.
const CONTROL_MAX: usize = 64 * 1024;
/// Maximum payload of an outgoing data frame.
const DATA_MAX: usize = 32 * 1024;

/// The server side of a SPDY connection.
pub struct Connection {
    /// The buffered start of an incomplete frame.
    partial: Vec<u8>,
    /// The data frame being forwarded: its stream ID, remaining length and FIN flag.
    data: Option<(u32, usize, bool)>,
    reader: headers::Reader,
    writer: headers::Writer,
    streams: BTreeMap<u32, Sides>,
    output: Vec<u8>,
}

/// Which directions of a stream are still open.
#[derive(Clone, Copy, Debug)]
struct Sides {
    theirs: bool,
    ours: bool,
}

impl Connection {
    /// Creates a connection in its initial state.
    pub fn new() -> Connection {
        Connection {
            partial: Vec::new(),
            data: None,
            reader: headers::Reader::new(),
            writer: headers::Writer::default(),
            streams: BTreeMap::new(),
            output: Vec::new(),
        }
    }

    /// Returns the number of open streams.
    pub fn streams(&self) -> usize {
        self.streams.len()
    }

    /// Processes received bytes. After an error, the connection is unusable.
    pub fn receive(&mut self, mut bytes: &[u8]) -> Result<Vec<Event>, Broken> {
        let mut events = Vec::new();
        while !bytes.is_empty() {
            if let Some((stream, left, ends)) = self.data {
                let (part, rest) = bytes.split_at(left.min(bytes.len()));
                bytes = rest;
                self.data = Some((stream, left - part.len(), ends)).filter(|data| data.1 > 0);
                self.data_came(stream, part, ends && part.len() == left, &mut events);
                continue;
            }
            let wanted = self.wanted()?;
            let (part, rest) = bytes.split_at((wanted - self.partial.len()).min(bytes.len()));
            self.partial.extend_from_slice(part);
            bytes = rest;
            if self.partial.len() == self.wanted()? {
                let frame = std::mem::take(&mut self.partial);
                self.frame(&frame, &mut events)?;
            }
        }
        Ok(events)
    }

    /// Returns how many bytes of the current frame must be buffered before it can be processed.
    fn wanted(&self) -> Result<usize, Broken> {
        let Some(head) = self.partial.get(..HEAD) else { return Ok(HEAD) };
        if head[0] & 0x80 == 0 {
            return Ok(HEAD);
        }
        match HEAD + length(head) {
            long if long > CONTROL_MAX => Err(Broken("a control frame that is too long")),
            whole => Ok(whole),
        }
    }

    fn frame(&mut self, frame: &[u8], events: &mut Vec<Event>) -> Result<(), Broken> {
        let (head, body) = frame.split_at(HEAD);
        let flags = head[4];
        if head[0] & 0x80 == 0 {
            let stream = number(head)?;
            match length(head) {
                0 => self.data_came(stream, &[], flags & FIN != 0, events),
                left => self.data = Some((stream, left, flags & FIN != 0)),
            }
            return Ok(());
        }
        if u16::from_be_bytes([head[0] & 0x7f, head[1]]) != VERSION {
            return Err(Broken("another version of SPDY"));
        }
        match u16::from_be_bytes([head[2], head[3]]) {
            SYN_STREAM => {
                let stream = number(body)?;
                let block = body.get(10..).ok_or(Broken("a frame that is cut off"))?;
                let headers = self.reader.read(block)?;
                let theirs = flags & FIN == 0;
                if self.streams.insert(stream, Sides { theirs, ours: true }).is_some() {
                    return Err(Broken("a stream that is begun twice"));
                }
                events.push(Event::Opened(stream, headers));
                if !theirs {
                    events.push(Event::Ended(stream));
                }
            }
            // These headers are ignored, but must be decompressed to keep the zlib stream in sync.
            SYN_REPLY | HEADERS => {
                self.reader.read(body.get(4..).ok_or(Broken("a frame that is cut off"))?)?;
            }
            RST_STREAM => {
                let stream = number(body)?;
                if self.streams.remove(&stream).is_some() {
                    events.push(Event::Reset(stream));
                }
            }
            // Only answer client pings, which have odd IDs.
            PING if number(body)? % 2 == 1 => self.control(PING, 0, &body[..4]),
            GOAWAY => events.push(Event::Leaving),
            _ => {}
        }
        Ok(())
    }

    fn data_came(&mut self, stream: u32, bytes: &[u8], ends: bool, events: &mut Vec<Event>) {
        match self.streams.get_mut(&stream) {
            Some(sides) if sides.theirs => {
                sides.theirs = !ends;
                if !bytes.is_empty() {
                    events.push(Event::Data(stream, bytes.to_vec()));
                }
                if ends {
                    events.push(Event::Ended(stream));
                    self.forget(stream);
                }
            }
            // Frames for a stream that was reset may still be in flight.
            _ if ends => self.reset(stream, INVALID),
            _ => {}
        }
    }

    /// Accepts a stream.
    pub fn accept(&mut self, stream: u32) {
        let block = self.writer.write(&[]);
        self.control(SYN_REPLY, 0, &[&stream.to_be_bytes()[..], &block].concat());
    }

    /// Rejects a stream.
    pub fn refuse(&mut self, stream: u32) {
        self.reset(stream, REFUSED);
    }

    /// Sends data on a stream, unless it is closed or reset.
    pub fn send(&mut self, stream: u32, bytes: &[u8]) {
        if self.streams.get(&stream).is_some_and(|sides| sides.ours) {
            bytes.chunks(DATA_MAX).for_each(|part| self.data_frame(stream, 0, part));
        }
    }

    /// Half-closes a stream.
    pub fn end(&mut self, stream: u32) {
        if let Some(sides) = self.streams.get_mut(&stream)
            && std::mem::replace(&mut sides.ours, false)
        {
            self.data_frame(stream, FIN, &[]);
            self.forget(stream);
        }
    }

    /// Returns and clears the bytes waiting to be sent.
    pub fn take_output(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.output)
    }

    /// Removes a stream once both sides have closed it.
    fn forget(&mut self, stream: u32) {
        if self.streams.get(&stream).is_some_and(|sides| !sides.ours && !sides.theirs) {
            self.streams.remove(&stream);
        }
    }

    fn reset(&mut self, stream: u32, status: u32) {
        self.streams.remove(&stream);
        self.control(RST_STREAM, 0, &[stream.to_be_bytes(), status.to_be_bytes()].concat());
    }

    fn data_frame(&mut self, stream: u32, flags: u8, bytes: &[u8]) {
        self.output.extend_from_slice(&stream.to_be_bytes());
        self.rest_of_frame(flags, bytes);
    }

    fn control(&mut self, kind: u16, flags: u8, body: &[u8]) {
        self.output.extend_from_slice(&(VERSION | 0x8000).to_be_bytes());
        self.output.extend_from_slice(&kind.to_be_bytes());
        self.rest_of_frame(flags, body);
    }

    fn rest_of_frame(&mut self, flags: u8, body: &[u8]) {
        let length = (body.len() as u32).to_be_bytes();
        self.output.extend_from_slice(&[flags, length[1], length[2], length[3]]);
        self.output.extend_from_slice(body);
    }
}

/// Reads the length field of a frame header.
fn length(head: &[u8]) -> usize {
    u32::from_be_bytes([0, head[5], head[6], head[7]]) as usize
}

/// Reads the 31-bit number at the start of `bytes`, masking the top bit.
fn number(bytes: &[u8]) -> Result<u32, Broken> {
    let first = bytes.first_chunk::<4>().ok_or(Broken("a frame that is cut off"))?;
    Ok(u32::from_be_bytes(*first) & 0x7fff_ffff)
}
