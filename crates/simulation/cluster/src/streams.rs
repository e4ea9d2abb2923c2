//! Streams to containers: `exec`, `attach`, `port-forward` connections and followed logs.
//!
//! The API server validates the request, and the kubelet on the Pod's node runs it. Client input is
//! recorded in the input log for replay. Reading output has no effect on the simulation.

use apiserver::http::{HttpAnswer, HttpRequest, Response};
use base::{BTreeMap, Str};
use client::{Input, Outbox};
use runtime::bytes;

use crate::edge::{plain, refused};
use crate::parked::{ApiRequest, ParkedId, ParkedResult};
use crate::process::Pid;
use crate::webhooks::Admission;
use crate::{Body, Cluster, Command};

/// Identifies an exec or attach session, a port-forward connection, or a followed log.
pub type StreamId = u32;

/// The open streams.
#[derive(Clone, Debug, Default)]
pub(crate) struct Opened {
    /// The kubelet's process ID, its epoch and its session ID, for each stream.
    streams: BTreeMap<StreamId, (Pid, u32, u32)>,
    last: StreamId,
}

impl Opened {
    /// Makes every stream end as if its kubelet had restarted, for when all processes are replaced.
    pub fn disconnect(&mut self) {
        // No process reaches this epoch.
        self.streams.values_mut().for_each(|stream| *stream = (0, u32::MAX, 0));
    }
}

/// Returns the `Status` that a WebSocket client receives when the kubelet rejects a stream. By
/// then, the API server has already accepted the upgrade and uses SPDY to reach the kubelet.
///
/// Returns `None` if the API server itself rejected the request.
pub fn refused_late(refusal: &Response) -> Option<Vec<u8>> {
    let is_text = |(name, value): &(Str, Str)| name == "content-type" && value == "text/plain";
    refusal.headers.iter().find(|header| is_text(header))?;
    let text = String::from_utf8_lossy(&refusal.body);
    let prefix = match text.starts_with("error sending request") {
        true => "Internal error occurred: ",
        false => "Internal error occurred: unable to upgrade connection: ",
    };
    Some(kubelet::failure(&format!("{prefix}{text}"), "InternalError", 500))
}

/// The maximum number of open streams. The oldest one is dropped beyond that.
const STREAMS_MAX: usize = 1_000;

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
            self.note(Command::Open { path, who: request.identity().into() });
        }

        begun.unwrap_or_else(|parked| {
            loop {
                if let Some(result) = self.take_parked_result(parked) {
                    return result;
                }
                self.run_until(self.next_event().expect("a webhook call has a timeout"));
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

    /// Closes a stream after the client disconnected.
    pub fn close_stream(&mut self, id: StreamId) {
        self.command(Command::Close(id));
    }

    /// Discards the output of all streams, because a replay has no clients.
    pub(crate) fn drop_output(&mut self) {
        let open: Vec<StreamId> = self.opened.streams.keys().copied().collect();
        open.into_iter().for_each(|id| drop(self.take_stream(id)));
    }

    /// Opens a stream without logging it, or parks the request if it waits for guest code.
    pub(crate) fn begin_stream(&mut self, request: &HttpRequest) -> Result<ParkedResult, ParkedId> {
        if !self.server_running {
            return Ok(Err(refused()));
        }
        if let Some(response) = self.refused_by_store(request) {
            return Ok(Err(response));
        }

        let mut admission = self.begin_admission();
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
        Some(self.connect_stream(answer))
    }

    /// Opens the stream at the kubelet, if the API server has admitted it.
    fn connect_stream(&mut self, answer: HttpAnswer) -> Result<StreamId, Response> {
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

    pub(crate) fn write_stream(&mut self, id: StreamId, channel: u8, bytes: &[u8]) {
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

    /// Returns a stream's kubelet and session ID, unless that kubelet has restarted.
    fn session(&self, id: StreamId) -> Option<(Pid, u32)> {
        let (pid, epoch, session) = self.opened.streams.get(&id).copied()?;
        (self.processes[pid].epoch == epoch).then_some((pid, session))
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
