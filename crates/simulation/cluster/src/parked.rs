//! API requests that wait for guest code: a webhook, or the target of a `proxy` request.
//!
//! Once its webhooks have responded, a request is submitted again with their responses.
//!
//! Known deviations:
//! - With several etcd members, a write waits for its quorum before its webhooks, not after them.
//! - A request goes on after its client has disconnected, unless that is kubectl.

use api::meta::v1::Status;
use api::wire::{Request, failure};
use apiserver::http::{HttpRequest, Response};
use base::{BTreeMap, Duration, Instant};
use network::Trace;
use terminal::workstation;

use crate::process::Pid;
use crate::traffic::{Client, ExchangeId, Side};
use crate::webhooks::Admission;
use crate::{ApiServerState, Cluster, StreamId};

/// The API server's time limit for a write, which all its webhooks share.
const WRITE_TIMEOUT: Duration = Duration::secs(34);
/// The maximum number of uncollected results kept.
const RESULTS_MAX: usize = 1_000;

/// Identifies a parked request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ParkedId(pub u64);

/// The result of a parked HTTP request: the stream that it has opened, or else its response.
pub(crate) type ParkedResult = Result<StreamId, Response>;

/// The parked requests, and the results that their clients haven't collected yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct ParkedRequests {
    waiting: BTreeMap<ParkedId, Parked>,
    results: BTreeMap<ParkedId, ParkedResult>,
    last: u64,
    /// Whether a conversion of watch events is scheduled or waiting. One runs at a time.
    pub is_converting_events: bool,
}

#[derive(Clone, Debug)]
struct Parked {
    request: ApiRequest,
    admission: Admission,
    recipient: Recipient,
    deadline: Instant,
}

/// A request to the API server.
#[derive(Clone, Debug)]
pub(crate) enum ApiRequest {
    /// A component's typed request.
    Typed { from: Pid, epoch: u32, id: u64, request: Box<Request> },
    /// An HTTP request for a response.
    Http(Box<HttpRequest>),
    /// An HTTP request for a stream to a container.
    Stream(Box<HttpRequest>),
    /// The API server's own conversion of watch events.
    WatchEvents,
}

/// Where the result of a parked HTTP request goes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Recipient {
    /// To a caller of [`ParkedRequests::take_result`].
    Polling,
    /// To a client on the cluster network.
    Exchange(ExchangeId),
    /// To the external client of this etcd write.
    EtcdWrite(u64),
    Nobody,
}

impl ParkedRequests {
    /// Starts the admission of a new request.
    pub fn begin_admission(&mut self) -> Admission {
        self.last += 1;
        Admission::new(ParkedId(self.last))
    }

    pub fn set_recipient(&mut self, id: ParkedId, recipient: Recipient) {
        if let Some(parked) = self.waiting.get_mut(&id) {
            parked.recipient = recipient;
        }
    }

    /// Removes the result of a parked request, if it has ended. A request that was dropped with its cluster is refused.
    pub fn take_result(&mut self, id: ParkedId) -> Option<ParkedResult> {
        let has_ended = !self.waiting.contains_key(&id);
        has_ended.then(|| self.results.remove(&id).unwrap_or_else(|| Err(crate::edge::refused())))
    }

    /// Drops all waiting requests, for when the whole cluster is replaced.
    pub fn drop_waiting(&mut self) {
        self.waiting.clear();
        self.is_converting_events = false;
    }

    fn keep_result(&mut self, id: ParkedId, result: ParkedResult) {
        self.results.insert(id, result);
        if self.results.len() > RESULTS_MAX {
            self.results.pop_first();
        }
    }
}

impl Cluster {
    /// Keeps a request until the guest code that it waits for has replied.
    pub(crate) fn park(&mut self, request: ApiRequest, admission: Admission) -> ParkedId {
        let id = admission.id;
        let deadline = self.now + WRITE_TIMEOUT;
        let recipient = Recipient::Polling;
        self.parked.waiting.insert(id, Parked { request, admission, recipient, deadline });

        // A request that deletes a collection may have written already.
        self.pump();
        id
    }

    /// Drops a parked request, and resets the calls that it waits for.
    pub(crate) fn cancel_parked(&mut self, id: ParkedId) {
        self.parked.waiting.remove(&id);
        self.reset_exchanges(Side::Client, &|client, _| {
            matches!(client, Client::Webhook { request, .. } | Client::Proxy(request) if request == id)
        });
    }

    /// Records a webhook's response, and submits its request again if that was the last one missing.
    pub(crate) fn webhook_responded(&mut self, id: ParkedId, number: usize, trace: &Trace) {
        let Some(mut parked) = self.parked.waiting.remove(&id) else { return };
        self.finish_webhook_call(&mut parked.admission, number, trace);

        let server = self.api_server_state();
        if server == ApiServerState::Stopped {
            let status = failure(503, "ServiceUnavailable", "connect: connection refused");
            self.fail_parked(&parked, status);
        } else if server == ApiServerState::WithoutEtcd || self.now > parked.deadline {
            let message = "Timeout: request did not complete within requested timeout - context deadline exceeded";
            self.fail_parked(&parked, failure(504, "Timeout", message));
        } else if self.resubmit(&mut parked).is_none() {
            self.parked.waiting.insert(id, parked);
            self.pump();
        }
    }

    /// Ends a `proxy` request with the reply of its target.
    pub(crate) fn proxy_target_responded(&mut self, id: ParkedId, trace: &Trace) {
        self.failures.note_api_server_request(self.now, trace);
        if let Some(parked) = self.parked.waiting.remove(&id)
            && let ApiRequest::Http(request) = &parked.request
        {
            self.finish_parked(&parked, Err(crate::proxy::response_of(request, trace)));
        }
    }

    /// Submits a request again and sends its result. Returns `None` if it has to wait on.
    fn resubmit(&mut self, parked: &mut Parked) -> Option<()> {
        let admission = &mut parked.admission;
        let result = match &parked.request {
            ApiRequest::Typed { from, epoch, id, request } => {
                let reply = self.submit_typed(admission, request)?;
                self.pump();
                self.reply(*from, *epoch, *id, reply);
                return Some(());
            }
            ApiRequest::Http(request) => {
                let answer = self.submit_http(admission, request)?;
                Err(self.without_watch(answer))
            }
            ApiRequest::Stream(request) => self.submit_stream(admission, request)?,
            ApiRequest::WatchEvents => return self.submit_watch_events(admission),
        };
        self.finish_parked(parked, result);
        Some(())
    }

    fn fail_parked(&mut self, parked: &Parked, status: Box<Status>) {
        match &parked.request {
            ApiRequest::Typed { from, epoch, id, .. } => {
                self.reply(*from, *epoch, *id, Err(status))
            }
            ApiRequest::Http(request) | ApiRequest::Stream(request) => {
                self.finish_parked(parked, Err(apiserver::http::refusal(request, &status)));
            }
            ApiRequest::WatchEvents => self.end_watch_conversion(),
        }
    }

    fn finish_parked(&mut self, parked: &Parked, result: ParkedResult) {
        match (parked.recipient, result) {
            (Recipient::Polling, result) => {
                self.parked.keep_result(parked.admission.id, result);
                workstation::resume_waiting_commands(self);
            }
            (Recipient::Exchange(exchange), Err(response)) => {
                self.send_api_response(exchange, response)
            }
            (Recipient::EtcdWrite(number), Err(response)) => {
                if let Some(quorum) = &mut self.quorum {
                    quorum.keep_answer(number, response);
                }
            }
            (Recipient::Nobody, _) | (_, Ok(_)) => {}
        }
    }
}
