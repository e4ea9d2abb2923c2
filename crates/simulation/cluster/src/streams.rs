//! Streams to containers: `exec`, `attach`, `port-forward` connections and followed logs.
//!
//! The API server validates the request, and the kubelet on the Pod's node runs it. Client input is
//! recorded in the input log for replay. Reading output has no effect on the simulation.

use std::sync::Arc;

use apiserver::http::{HttpAnswer, HttpRequest, Response};
use base::{BTreeMap, Str, bytes};
use client::{Input, Outbox};

use crate::component_logs::FollowedLog;
use crate::edge::plain;
use crate::effects::WatchedStream;
use crate::local_changes::PodContents;
use crate::parked::{ApiRequest, ParkedId, ParkedResult};
use crate::process::{Pid, Processes};
use crate::webhooks::Admission;
use crate::{Body, Cluster, Command};

/// The maximum number of open streams. The oldest one is dropped beyond that.
const STREAMS_MAX: usize = 1_000;
/// The channel of a command's output, and of a log.
const STDOUT_CHANNEL: u8 = 1;
/// The channel of the final `v1.Status`.
const STATUS_CHANNEL: u8 = 3;

/// Identifies an exec or attach session, a port-forward connection, or a followed log.
pub type StreamId = u32;

/// The open streams.
#[derive(Clone, Debug, Default)]
pub(crate) struct Streams {
    open: BTreeMap<StreamId, OpenStream>,
    /// The streams that follow a component's log.
    component_logs: BTreeMap<StreamId, FollowedLog>,
    last: StreamId,
}

/// The kubelet's end of a stream.
#[derive(Clone, Copy, Debug)]
struct OpenStream {
    kubelet: Pid,
    /// The kubelet's epoch when the stream was opened.
    epoch: u32,
    /// The kubelet's ID for the stream.
    session: u32,
}

impl Streams {
    /// Makes every stream end as if its kubelet had restarted, for when all processes are replaced.
    pub fn disconnect(&mut self) {
        // No process reaches this epoch.
        let disconnected = OpenStream { kubelet: 0, epoch: u32::MAX, session: 0 };
        self.open.values_mut().for_each(|stream| *stream = disconnected);
    }

    /// Discards the output of all streams, because a replay has no clients.
    pub fn discard_output(&mut self, processes: &mut Processes) {
        let ids: Vec<StreamId> = self.open.keys().copied().collect();
        for id in ids {
            self.take_output(id, processes);
        }
    }

    /// Returns what a command waits to read from a stream.
    pub fn question(&self, id: StreamId, processes: &Processes) -> Option<shell::Question> {
        let stream = self.connected(id, processes)?;
        let Body::Kubelet(kubelet) = &processes[stream.kubelet].body else { return None };
        kubelet.question(stream.session)
    }

    /// Returns whether a stream is open.
    pub fn is_open(&self, id: StreamId) -> bool {
        self.open.contains_key(&id)
    }

    fn insert(&mut self, stream: OpenStream) -> StreamId {
        if self.open.len() == STREAMS_MAX {
            self.open.pop_first();
        }

        self.last += 1;
        self.open.insert(self.last, stream);
        self.last
    }

    /// Returns a stream, unless its kubelet has restarted.
    fn connected(&self, id: StreamId, processes: &Processes) -> Option<OpenStream> {
        self.open.get(&id).copied().filter(|stream| processes[stream.kubelet].epoch == stream.epoch)
    }

    /// Drains a stream's output, and removes the stream if that ends it.
    fn take_output(&mut self, id: StreamId, processes: &mut Processes) -> Vec<(u8, Vec<u8>)> {
        let Some(stream) = self.open.get(&id).copied() else { return Vec::new() };
        let process = &mut processes[stream.kubelet];
        let output = match &mut process.body {
            Body::Kubelet(kubelet) if process.epoch == stream.epoch => kubelet.take(stream.session),
            _ => {
                let status = kubelet::failure("error dialing backend: EOF", "InternalError", 500);
                vec![(STATUS_CHANNEL, status)]
            }
        };

        if output.iter().any(|(channel, _)| *channel == STATUS_CHANNEL) {
            self.open.remove(&id);
        }
        output
    }
}

/// How the response to a stream request starts if the kubelet is unreachable. The response is plain
/// text, so nothing else tells it from the kubelet's own rejection.
pub(crate) const SEND_FAILED: &str = "error sending request";

/// Returns the `Status` that a WebSocket client receives when the kubelet rejects a stream. By
/// then, the API server has already accepted the upgrade and uses SPDY to reach the kubelet.
///
/// Returns `None` if the API server itself rejected the request.
pub fn refused_late(refusal: &Response) -> Option<Vec<u8>> {
    let is_text = |(name, value): &(Str, Str)| name == "content-type" && value == "text/plain";
    refusal.headers.iter().find(|header| is_text(header))?;
    let text = String::from_utf8_lossy(&refusal.body);
    let prefix = match text.starts_with(SEND_FAILED) {
        true => "Internal error occurred: ",
        false => "Internal error occurred: unable to upgrade connection: ",
    };
    Some(kubelet::failure(&format!("{prefix}{text}"), "InternalError", 500))
}

impl Cluster {
    /// Opens a stream for `pods/NAME/exec|attach|portforward` or `pods/NAME/log?follow=true`.
    ///
    /// The query is the one kubectl sends: `command=…&container=…&stdin=true&tty=true`, or
    /// `port=80` (one connection per stream). The error is the response to send instead of
    /// upgrading the connection. The clock advances while a webhook's code reviews the request.
    pub fn open_stream(&mut self, request: &HttpRequest) -> Result<StreamId, Response> {
        let begun = self.begin_stream(request);
        if !matches!(begun, Ok(Err(_))) {
            let path = format!("{}?{}", request.path, request.query).into();
            self.inputs.record(self.now, Command::Open { path, who: request.identity().into() });
        }

        begun.unwrap_or_else(|parked| {
            loop {
                if let Some(result) = self.parked.take_result(parked) {
                    return result;
                }
                self.wait_until(self.next_event().expect("a webhook call has a timeout"));
            }
        })
    }

    /// Writes client data to a stream. Channel 0 is stdin or connection data, 4 is a terminal
    /// resize, and 255 closes the channel given in `bytes`.
    pub fn feed_stream(&mut self, id: StreamId, channel: u8, bytes: &[u8]) {
        let text = bytes::text(bytes).into();
        self.command(Command::Feed { stream: id, channel, text });
    }

    /// Drains a stream's output. As in `v5.channel.k8s.io`, channel 1 is stdout, 2 is stderr, and 3
    /// is the final `v1.Status` as JSON.
    pub fn take_stream(&mut self, id: StreamId) -> Vec<(u8, Vec<u8>)> {
        let mut output = self.streams.take_output(id, &mut self.processes);
        if let Some(mut followed) = self.streams.component_logs.remove(&id) {
            let text = self.read_followed_log(&mut followed);
            if !text.is_empty() {
                output.insert(0, (STDOUT_CHANNEL, text.into_bytes()));
            }
            if self.streams.is_open(id) {
                self.streams.component_logs.insert(id, followed);
            }
        }

        // A shell prints its prompt after each command, so an idle one needs no check.
        if !output.is_empty() {
            self.check_stream_effect(id);
        }
        output
    }

    /// Closes a stream after the client disconnected.
    pub fn close_stream(&mut self, id: StreamId) {
        self.command(Command::Close(id));
    }

    /// Opens a stream without logging it, or parks the request if it waits for guest code.
    pub(crate) fn begin_stream(&mut self, request: &HttpRequest) -> Result<ParkedResult, ParkedId> {
        if let Some(response) = self.outage_response() {
            return Ok(Err(response));
        }
        if let Some(response) = self.refused_by_store(request) {
            return Ok(Err(response));
        }

        self.inputs.note_http_request(request);
        let mut admission = self.parked.begin_admission();
        let result = self.submit_stream(&mut admission, request);
        result.ok_or_else(|| self.park(ApiRequest::Stream(Box::new(request.clone())), admission))
    }

    /// Submits a request for a stream. Returns `None` if it waits for guest code.
    pub(crate) fn submit_stream(
        &mut self,
        admission: &mut Admission,
        request: &HttpRequest,
    ) -> Option<ParkedResult> {
        let now = self.now;
        let answer = self.with_webhooks(admission, &mut |server| server.http(now, request))?;
        Some(self.connect_stream(answer, request.command))
    }

    /// Opens the stream at the kubelet, if the API server has admitted it.
    fn connect_stream(&mut self, answer: HttpAnswer, command: u32) -> Result<StreamId, Response> {
        let now = self.now;
        let forward = match answer {
            HttpAnswer::Kubelet(forward) => forward,
            HttpAnswer::Response(response) => return Err(response),
            HttpAnswer::Watch(stream) => {
                self.server.unwatch(stream.id);
                return Err(plain(400, "a watch cannot be opened as a container stream".into()));
            }
        };

        let pid = self.kubelet_of(&forward)?;
        let mut before = None;
        let opened = self.at_node(pid, |kubelet| {
            if matches!(forward.what.as_str(), "exec" | "attach") {
                let contents = PodContents::find(kubelet.runtime(), &forward.pod);
                before = contents.map(|contents| Arc::new(contents.into_owned()));
            }
            kubelet.open(now, &forward.pod, &forward.what, &forward.query)
        });
        let session = match opened {
            Some(Ok(session)) => session,
            Some(Err((code, message))) => return Err(plain(code, message)),
            None => return Err(plain(500, "the node has no kubelet".into())),
        };

        let epoch = self.processes[pid].epoch;
        let id = self.streams.insert(OpenStream { kubelet: pid, epoch, session });
        if let Some(followed) = self.follow_component_log(&forward) {
            self.streams.component_logs.insert(id, followed);
        }
        if let Some(before) = before {
            let stream = WatchedStream { command, node: forward.node, pod: forward.pod, before };
            self.inputs.effects.watch(id, stream);
            self.check_stream_effect(id);
        }
        Ok(id)
    }

    pub(crate) fn write_stream(&mut self, id: StreamId, channel: u8, bytes: &[u8]) {
        let now = self.now;
        if let Some(OpenStream { kubelet: pid, session, .. }) =
            self.streams.connected(id, &self.processes)
        {
            self.at_node(pid, |kubelet| kubelet.feed(now, session, channel, bytes));
        }
    }

    pub(crate) fn end_stream(&mut self, id: StreamId) {
        let now = self.now;
        if let Some(OpenStream { kubelet: pid, session, .. }) =
            self.streams.connected(id, &self.processes)
        {
            self.at_node(pid, |kubelet| kubelet.close(now, session));
        }
        self.streams.open.remove(&id);
        self.streams.component_logs.remove(&id);
        self.check_stream_effect(id);
    }

    /// Calls `act` with an up-to-date kubelet, then schedules its output.
    fn at_node<R>(&mut self, pid: Pid, act: impl FnOnce(&mut kubelet::Kubelet) -> R) -> Option<R> {
        let epoch = self.processes[pid].epoch;
        self.input(pid, epoch, Input::Wake);
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return None };
        let result = act(kubelet);
        self.input(pid, epoch, Input::Wake);
        self.schedule_output(pid, Outbox::default());
        Some(result)
    }
}
