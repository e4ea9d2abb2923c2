//! Streams into containers: `exec`, `attach`, the connections of a `port-forward`, and logs that are followed.
//!
//! The API server checks the request, the kubelet of the pod's node begins what it asks for. What comes from outside
//! is noted in the log, so a replay repeats it; what goes out changes nothing in the model.

use apiserver::http::{HttpAnswer, HttpRequest, Response};
use base::{BTreeMap, Str};
use client::{Input, Outbox};
use runtime::bytes;

use crate::edge::{plain, refused};
use crate::process::Pid;
use crate::{Body, Cluster, Command};

/// A running exec or attach, one connection of a port-forward, or a log that is followed.
pub type StreamId = u32;

/// Every stream that is open.
#[derive(Clone, Debug, Default)]
pub(crate) struct Opened {
    /// The kubelet that has it, with the life of its process, and the number that it gave it.
    streams: BTreeMap<StreamId, (Pid, u32, u32)>,
    last: StreamId,
}

/// What a client hears over a WebSocket of a stream that a kubelet refuses: the API server has agreed to it by then,
/// and speaks SPDY to the kubelet. `None` for what the API server itself refuses.
pub fn refused_late(refusal: &Response) -> Option<Vec<u8>> {
    let is_text = |(name, value): &(Str, Str)| name == "content-type" && value == "text/plain";
    refusal.headers.iter().find(|header| is_text(header))?;
    let text = String::from_utf8_lossy(&refusal.body);
    let before = match text.starts_with("error sending request") {
        true => "Internal error occurred: ",
        false => "Internal error occurred: unable to upgrade connection: ",
    };
    Some(kubelet::failure(&format!("{before}{text}"), "InternalError", 500))
}

/// So many streams are kept; what the oldest one had to say is lost then.
const STREAMS_MAX: usize = 1_000;

impl Cluster {
    /// Opens what a request to `pods/NAME/exec|attach|portforward` asks for, or `pods/NAME/log?follow=true`.
    ///
    /// The query is kubectl's: `command=…&container=…&stdin=true&tty=true`, or `port=80` (one connection a stream).
    /// The error is the response to send in the place of an upgrade.
    pub fn open_stream(&mut self, request: &HttpRequest) -> Result<StreamId, Response> {
        let id = self.begin_stream(request)?;
        let path = format!("{}?{}", request.path, request.query).into();
        self.note(Command::Open { path, who: request.identity().into() });
        Ok(id)
    }

    /// Bytes from the client. Channel 0 is its input (stdin, or the connection's bytes), 4 a change of the window's
    /// size, 255 closes the channel named by the byte.
    pub fn feed_stream(&mut self, id: StreamId, channel: u8, bytes: &[u8]) {
        let text = bytes::text(bytes).into();
        self.command(Command::Feed { stream: id, channel, text });
    }

    /// What came since: 1 output, 2 errors, and at the end once 3: a `v1.Status` as JSON, as the protocol
    /// `v5.channel.k8s.io` has it.
    pub fn take_stream(&mut self, id: StreamId) -> Vec<(u8, Vec<u8>)> {
        let Some((pid, epoch, session)) = self.opened.streams.get(&id).copied() else {
            return Vec::new();
        };
        let process = &mut self.processes[pid];
        let out = match &mut process.body {
            Body::Kubelet(kubelet) if process.epoch == epoch => kubelet.take(session),
            _ => vec![(3, kubelet::failure("error dialing backend: EOF", "InternalError", 500))],
        };
        if out.iter().any(|(channel, _)| *channel == 3) {
            self.opened.streams.remove(&id);
        }
        out
    }

    /// The client went away.
    pub fn close_stream(&mut self, id: StreamId) {
        self.command(Command::Close(id));
    }

    /// What the streams have to say is for nobody: a replay has no clients.
    pub(crate) fn drop_output(&mut self) {
        let open: Vec<StreamId> = self.opened.streams.keys().copied().collect();
        open.into_iter().for_each(|id| drop(self.take_stream(id)));
    }

    /// Opens a stream without noting it.
    pub(crate) fn begin_stream(&mut self, request: &HttpRequest) -> Result<StreamId, Response> {
        if !self.server_running {
            return Err(refused());
        }
        if let Some(response) = self.refused_by_store(request) {
            return Err(response);
        }
        let forward = match self.server.http(self.now, request) {
            HttpAnswer::Kubelet(forward) => forward,
            HttpAnswer::Response(response) => return Err(response),
            HttpAnswer::Watch(stream) => {
                self.server.unwatch(stream.id);
                return Err(plain(400, "a watch is no stream into a container".into()));
            }
        };
        let pid = self.kubelet_of(&forward)?;
        let now = self.now;
        let opened = self
            .at_node(pid, |kubelet| kubelet.open(now, &forward.pod, &forward.what, &forward.query));
        let session = match opened {
            Some(Ok(session)) => session,
            Some(Err((code, why))) => return Err(plain(code, why)),
            None => return Err(plain(500, "the node has no kubelet".into())),
        };
        if self.opened.streams.len() == STREAMS_MAX {
            self.opened.streams.pop_first();
        }
        self.opened.last += 1;
        self.opened.streams.insert(self.opened.last, (pid, self.processes[pid].epoch, session));
        Ok(self.opened.last)
    }

    pub(crate) fn carry_bytes(&mut self, id: StreamId, channel: u8, bytes: &[u8]) {
        let now = self.now;
        if let Some((pid, session)) = self.session(id) {
            self.at_node(pid, |kubelet| kubelet.feed(now, session, channel, bytes));
        }
    }

    pub(crate) fn end_stream(&mut self, id: StreamId) {
        let now = self.now;
        if let Some((pid, session)) = self.session(id) {
            self.at_node(pid, |kubelet| kubelet.close(now, session));
        }
        self.opened.streams.remove(&id);
    }

    /// The kubelet of a stream and its number there, as long as that process lives.
    fn session(&self, id: StreamId) -> Option<(Pid, u32)> {
        let (pid, epoch, session) = self.opened.streams.get(&id).copied()?;
        (self.processes[pid].epoch == epoch).then_some((pid, session))
    }

    /// Has a kubelet do something now, and takes up what it wants done then.
    fn at_node<R>(&mut self, pid: Pid, act: impl FnOnce(&mut kubelet::Kubelet) -> R) -> Option<R> {
        let epoch = self.processes[pid].epoch;
        self.input(pid, epoch, Input::Wake);
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return None };
        let result = act(kubelet);
        self.input(pid, epoch, Input::Wake);
        self.take_up(pid, Outbox::default());
        Some(result)
    }
}
